//! What the walk enters in forms, and how it makes one stale.

use std::sync::atomic::{AtomicU64, Ordering};

use knackmesh_http::internals::RouteRow;
use toml::{Table, Value};
use url::Url;

use super::super::{
    browser::forms::{Field, Submission},
    hiring::date,
};

/// The only site that a typed address leads to, besides the hub. `samples.toml` names it.
pub const FEED_PORT: u16 = 9001;

/// `samples.toml`, which explains its entries.
pub struct Samples(Table);

impl Samples {
    pub fn read() -> Samples {
        let path = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/node/year/walk/samples.toml");
        Samples(std::fs::read_to_string(path).expect("a file").parse().expect("TOML"))
    }

    pub fn number(&self, name: &str) -> usize {
        self.0[name].as_integer().expect("a number") as usize
    }

    pub fn list(&self, name: &str) -> impl Iterator<Item = &str> + use<'_> {
        texts(&self.0[name])
    }

    /// Whether a list has an action, or its route.
    pub fn names(&self, list: &str, action: &str) -> bool {
        self.list(list).any(|entry| covers(entry, action))
    }

    /// Where an action comes in its round.
    pub fn rank(&self, action: &str) -> Option<usize> {
        self.list("late").chain(self.list("last")).position(|entry| covers(entry, action))
    }

    pub fn is_read_by(&self, reader: &str, path: &str) -> bool {
        let has = |list: &str| texts(&self.0["readers"][reader][list]).any(|start| path.starts_with(start));
        has("inside") && !has("outside")
    }

    /// Who sends it, where, and its fields.
    pub fn seeds(&self) -> impl Iterator<Item = (&str, &str, Vec<(&str, String)>)> {
        self.0["seeds"].as_array().expect("a list").iter().map(|seed| {
            let fields = seed["fields"].as_table().expect("a table").iter();
            let word = |name: &str| seed[name].as_str().expect("text");
            (word("by"), word("to"), fields.map(|(name, value)| (name.as_str(), entered(value))).collect())
        })
    }

    /// Enters the action's own values, and others where one is missing. `is_eager` ticks the first box of each name too.
    pub fn fill(&self, action: &str, submission: &mut Submission, is_eager: bool) {
        let tables = self.0["values"].as_table().expect("a table").iter().rev();
        let own = Vec::from_iter(tables.filter(|(entry, _)| covers(entry, action)).map(|(_, values)| values));
        let is_tick = |field: &Field| ["checkbox", "radio"].contains(&&*field.kind);
        let on = submission.fields.iter().filter(|field| is_tick(field) && !field.is_off);
        let mut ticked = Vec::from_iter(on.map(|field| field.name.clone()));
        for field in
            submission.fields.iter_mut().filter(|field| !["hidden", "button"].contains(&&*field.kind))
        {
            let given = own.iter().find_map(|values| values.get(&field.name));
            let is_first = !ticked.contains(&field.name);
            match given {
                Some(Value::Boolean(is_on)) if is_first || !is_on => field.is_off = !is_on,
                Some(Value::Boolean(_)) => {}
                Some(value) if is_tick(field) => field.is_off = field.value != entered(value),
                Some(Value::Array(file)) => {
                    (field.file_name, field.value) = (entered(&file[0]), entered(&file[1]))
                }
                Some(value) => field.value = entered(value),
                None if is_tick(field) => {
                    field.is_off &= !(is_first && (is_eager || field.is_required || field.kind == "radio"));
                }
                None if field.value.is_empty() && field.is_required => self.invent(field),
                None => {}
            }
            ticked.extend((is_tick(field) && !field.is_off).then(|| field.name.clone()));
        }
    }

    fn invent(&self, field: &mut Field) {
        let kinds = &self.0["required"];
        let option = field.options.iter().find(|option| !option.is_empty()).cloned();
        field.value = option.unwrap_or_else(|| entered(kinds.get(&field.kind).unwrap_or(&kinds["text"])));
        if field.kind == "file" {
            "sample.txt".clone_into(&mut field.file_name);
        }
    }
}

fn texts(list: &Value) -> impl Iterator<Item = &str> {
    list.as_array().expect("a list").iter().filter_map(Value::as_str)
}

/// A number stands for that day of the world.
fn entered(value: &Value) -> String {
    value.as_integer().map_or_else(|| value.as_str().expect("text").to_owned(), |day| date(day as u64))
}

fn covers(entry: &str, action: &str) -> bool {
    action.strip_prefix(entry).is_some_and(|rest| rest.is_empty() || rest.starts_with(' '))
}

/// The route that answers an address.
pub fn route_of<'r>(routes: &'r [RouteRow], url: &Url, is_change: bool) -> Option<&'r RouteRow> {
    let segments = Vec::from_iter(url.path().split('/'));
    let fits = |route: &&RouteRow| {
        let own = Vec::from_iter(route.path.split('/'));
        let is_same = |(own, sent): (&&str, &&str)| own == sent || own.starts_with('{');
        route.is_change == is_change && own.len() == segments.len() && own.iter().zip(&segments).all(is_same)
    };
    routes.iter().filter(fits).min_by_key(|route| route.path.matches('{').count())
}

/// A word, and no number or name of one item.
fn is_word(value: &str) -> bool {
    value.len() < 24 && value.bytes().all(|byte| byte.is_ascii_lowercase() || b"-_".contains(&byte))
}

/// The route, and what tells this button from its other buttons but not from the same button of another item.
pub fn action_of(path: &str, submission: &Submission) -> String {
    let is_telling = |field: &&Field| {
        field.kind == "button" || (field.kind == "hidden" && ["do", "what"].contains(&&*field.name))
    };
    let word = |field: &Field| match is_word(&field.value) {
        true => format!("{}={}", field.name, field.value),
        false => field.name.clone(),
    };
    let words = Vec::from_iter(submission.fields.iter().filter(is_telling).map(word)).join(" ");
    let first = submission.words.split([' ', ':']).next().unwrap_or_default();
    let file = submission.fields.iter().find(|field| field.kind == "file").map_or("", |field| &field.name);
    format!("{path} {} {file}", if words.is_empty() { first } else { &words }).trim_end().to_owned()
}

/// The same for pages that differ only in the item that a query names.
pub fn variant(url: &Url) -> String {
    let pairs = url
        .query_pairs()
        .map(|(name, value)| format!("{name}={}", if is_word(&value) { &*value } else { "" }));
    format!("{} {}", url.path(), String::from_iter(pairs))
}

/// The form as it is on a page that was loaded at another time.
pub fn renew_ticket(submission: &mut Submission) {
    static NEXT: AtomicU64 = AtomicU64::new(0);
    if let Some(ticket) = submission.field("ticket") {
        let rest = ticket.value.split_once(' ').unwrap_or_default().1;
        ticket.value = format!("{:032x} {rest}", NEXT.fetch_add(1, Ordering::Relaxed));
    }
}

/// The form as it is on a page that showed something else, with each stored text edited. `None` if it carries nothing.
pub fn stale(submission: &Submission) -> Option<Submission> {
    let (mut old, mut keys) = (submission.clone(), Vec::new());
    let mut carries = false;
    for field in old.fields.iter_mut().filter(|field| field.name.starts_with("as-shown")) {
        let own = Vec::from_iter(
            field.value.split(' ').filter_map(|pair| Some(pair.split_once('.')?.0.to_owned())),
        );
        field.value = Vec::from_iter(own.iter().map(|key| format!("{key}.0"))).join(" ");
        if field.name == "as-shown" {
            field.value += " gone.0";
            carries = true;
        } else {
            keys.extend(own);
        }
    }
    for field in old.fields.iter_mut().filter(|field| ["text", "textarea"].contains(&&*field.kind)) {
        let key = blake3::hash(format!("\"{}\"", field.name).as_bytes()).to_hex();
        if keys.iter().any(|stamped| key.starts_with(stamped.as_str())) {
            field.value += " edited";
            carries = true;
        }
    }
    carries.then_some(old)
}
