//! A browser without scripts, which finds links, fields and buttons by the words that a person sees.

pub mod forms;

use std::{collections::BTreeMap, time::Duration};

use axum::http::{Request, Response, header};
use html5gum::{Token, Tokenizer};
use knackmesh_node::clock::now;
use knackmesh_protocol::{time::Timestamp, vault::APP_PATH};
use url::{Position, Url};

use super::phone::Phone;
use crate::harness::world;

const VOID: [&str; 8] = ["input", "meta", "link", "br", "hr", "img", "col", "wbr"];
const FIELDS: [&str; 3] = ["input", "select", "textarea"];
/// Stands for the bytes of an attached picture until its form is sent.
const PICTURE: &str = "\0picture\0";
/// A person's time for one click.
const CLICK: Duration = Duration::from_secs(2);
/// As in `app.js`.
const SYNC_EVERY_MS: u64 = 30_000;

#[derive(Clone, Default)]
struct Element {
    tag: String,
    attributes: BTreeMap<String, String>,
    text: String,
    ancestors: Vec<usize>,
}

impl Element {
    fn get(&self, name: &str) -> Option<&str> {
        self.attributes.get(name).map(String::as_str)
    }

    fn words(&self) -> String {
        Vec::from_iter(self.text.split_whitespace()).join(" ")
    }
}

/// The elements in their order, after one for the whole document.
fn parse(html: &[u8]) -> Vec<Element> {
    let (mut all, mut open) = (vec![Element::default()], vec![0]);
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    for token in Tokenizer::new(html).flatten() {
        match token {
            Token::StartTag(start) => {
                let attributes =
                    start.attributes.iter().map(|(name, value)| (text(name), text(value))).collect();
                let element = Element {
                    tag: text(&start.name),
                    attributes,
                    text: String::new(),
                    ancestors: open.clone(),
                };
                open.extend((!start.self_closing && !VOID.contains(&&*element.tag)).then_some(all.len()));
                all.push(element);
            }
            Token::EndTag(_) => {
                open.pop();
                open.iter().for_each(|at| all[*at].text.push(' '));
            }
            Token::String(part) => open.iter().for_each(|at| all[*at].text.push_str(&text(&part))),
            _ => {}
        }
    }
    all
}

pub struct Browser {
    pub url: Url,
    page: Vec<Element>,
    cookies: BTreeMap<String, String>,
    app: Option<Phone>,
    sync_at: Timestamp,
    expected_status: Option<u16>,
    picture: &'static [u8],
}

impl Browser {
    /// Opens a link in an empty browser.
    #[track_caller]
    pub fn open(link: &str) -> Browser {
        let url: Url = link.parse().expect("a link");
        let mut browser = Browser {
            url,
            page: Vec::new(),
            cookies: BTreeMap::new(),
            app: None,
            sync_at: now(),
            expected_status: None,
            picture: &[],
        };
        browser.go(link);
        browser
    }

    /// Opens a link, and does with its fragment what the pages' scripts do.
    #[track_caller]
    pub fn go(&mut self, link: &str) -> &mut Self {
        self.load(link.parse().expect("a link"), None);
        let fragment = link.split_once('#').unwrap_or_default().1;
        let onward =
            self.page.iter().find(|one| one.get("data-for").is_some_and(|start| fragment.starts_with(start)));
        if let Some(to) = onward.and_then(|link| link.get("href")) {
            return self.go(&format!("{to}#{fragment}"));
        }
        let taker = self.page.iter().position(|one| one.get("data-from-fragment").is_some());
        for field in self.page.iter_mut().filter(|one| taker.is_some_and(|at| one.ancestors.contains(&at))) {
            field.attributes.insert("value".to_owned(), fragment.to_owned());
        }
        self
    }

    /// As `page.js` does at a workspace.
    pub fn set_zone(&mut self, zone: &str) {
        self.cookies.insert("knack-zone".to_owned(), zone.to_owned());
    }

    /// A second tab with this page as it is filled in.
    pub fn tab(&self) -> Browser {
        let (url, page, cookies) = (self.url.clone(), self.page.clone(), self.cookies.clone());
        Browser {
            url,
            page,
            cookies,
            app: None,
            sync_at: self.sync_at,
            expected_status: None,
            picture: self.picture,
        }
    }

    pub fn app(&mut self) -> &mut Phone {
        self.app.as_mut().expect("the app is open")
    }

    /// The link that an element shows as text.
    #[track_caller]
    pub fn link_in(&self, id: &str) -> String {
        self.text_of(id).split(' ').find(|word| word.starts_with("https:")).expect("a link").to_owned()
    }

    /// Where a link leads.
    #[track_caller]
    pub fn target(&self, words: &str) -> String {
        self.url
            .join(self.page[self.named("a", words)].get("href").unwrap_or_default())
            .expect("a link")
            .into()
    }

    /// The file that a link downloads.
    #[track_caller]
    pub fn file_behind(&mut self, words: &str) -> Vec<u8> {
        self.file_at(&self.target(words))
    }

    /// The name under which a link's file is saved.
    #[track_caller]
    pub fn name_behind(&mut self, words: &str) -> String {
        let response = self.send(&self.target(words).parse().expect("a link"), None);
        let disposition = response.headers()[header::CONTENT_DISPOSITION].to_str().expect("ASCII");
        disposition.split('"').nth(1).expect("a name").to_owned()
    }

    /// What an address answers, whatever its status.
    pub fn file_at(&mut self, link: &str) -> Vec<u8> {
        self.send(&link.parse().expect("a link"), None).into_body()
    }

    /// Every page and file that links lead to from here, by its path and query. Two of a path are enough.
    pub fn crawl(&mut self) -> BTreeMap<String, Vec<u8>> {
        let (mut found, mut open) = (BTreeMap::<String, Vec<u8>>::new(), vec![self.url.clone()]);
        while let Some(url) = open.pop() {
            let place = url[Position::BeforePath..Position::AfterQuery].to_owned();
            let variants =
                found.keys().filter(|known| known.starts_with(&format!("{}?", url.path()))).count();
            if url.origin() != self.url.origin()
                || found.contains_key(&place)
                || (url.query().is_some() && variants >= 2)
            {
                continue;
            }
            world::sleep(CLICK);
            let response = self.send(&url, None);
            let moved = response.headers().get(header::LOCATION).and_then(|to| to.to_str().ok());
            let page = parse(response.body());
            let links = page.iter().filter(|one| one.tag == "a").filter_map(|one| one.get("href"));
            open.extend(links.chain(moved).filter_map(|link| url.join(link).ok()));
            found.insert(place, response.into_body());
        }
        found
    }

    /// The pseudonyms in a search's list, each with whether it is under Further people.
    pub fn results(&self) -> Vec<(String, bool)> {
        let is_further =
            |at: &usize| self.page[*at].get("class").is_some_and(|names| names.contains("further"));
        let ticks = self.page.iter().filter(|one| one.get("name") == Some("person"));
        ticks
            .filter_map(|one| Some((one.get("value")?.to_owned(), one.ancestors.iter().any(is_further))))
            .collect()
    }

    pub fn results_with(&self, words: &str) -> usize {
        self.page
            .iter()
            .filter(|one| one.get("class") == Some("panel match") && one.words().contains(words))
            .count()
    }

    pub fn text(&self) -> String {
        self.page[0].words()
    }

    /// The words of the main area that are in view without opening a fold or a list.
    pub fn words_in_view(&self) -> usize {
        let count = |one: &Element| {
            one.text.split_whitespace().filter(|word| word.contains(char::is_alphanumeric)).count()
        };
        let is_out = |at: usize| {
            let one = &self.page[at];
            let is_quiet = one.get("class").is_some_and(|all| all.split(' ').any(|name| name == "quiet"));
            one.get("hidden").is_some()
                || is_quiet
                || one.tag == "select"
                || one.tag == "details" && one.get("open").is_none()
        };
        let main = self.find("main", |one| one.tag == "main");
        let mut words = count(&self.page[main]);
        for (at, one) in self.page.iter().enumerate() {
            if !one.ancestors.contains(&main) || one.ancestors.iter().any(|above| is_out(*above)) {
                continue;
            }
            if is_out(at) {
                let summary = self.page.get(at + 1).filter(|next| next.tag == "summary");
                let chosen = self.options(at).min_by_key(|option| option.get("selected").is_none());
                let left = if one.tag == "select" { chosen } else { summary };
                words = words + left.map_or(0, count) - count(one);
            } else if one.tag == "input" && matches!(one.get("type"), Some("text" | "email")) {
                words += one.get("value").unwrap_or_default().split_whitespace().count();
            }
        }
        words
    }

    /// What a field would send, if anything.
    #[track_caller]
    pub fn value_of(&self, label: &str) -> Option<&str> {
        self.value(self.field(label))
    }

    #[track_caller]
    pub fn sees(&mut self, words: &str) -> &mut Self {
        assert!(self.text().contains(words), "no `{words}` at {}: {}", self.url, self.text());
        self
    }

    #[track_caller]
    pub fn text_of(&self, id: &str) -> String {
        self.page[self.find(id, |one| one.get("id") == Some(id))].words()
    }

    #[track_caller]
    pub fn follow(&mut self, words: &str) -> &mut Self {
        let link = &self.page[self.named("a", words)];
        let mut url = self.url.join(link.get("href").unwrap_or_default()).expect("a link");
        // As `join.js`.
        if link.ancestors.iter().any(|at| self.page[*at].get("data-not-for").is_some()) {
            url.set_fragment(self.url.fragment());
        }
        self.load(url, None)
    }

    #[track_caller]
    pub fn fill(&mut self, label: &str, value: &str) -> &mut Self {
        let field = self.field(label);
        let option = self.options(field).find(|option| option.text.contains(value));
        let value = option.and_then(|option| option.get("value")).unwrap_or(value).to_owned();
        self.page[field].attributes.insert("value".to_owned(), value);
        self
    }

    #[track_caller]
    pub fn attach(&mut self, label: &str, name: &str, content: &str) -> &mut Self {
        let field = self.field(label);
        self.page[field].attributes.insert("filename".to_owned(), name.to_owned());
        self.fill(label, content)
    }

    #[track_caller]
    pub fn attach_picture(&mut self, label: &str, name: &str, bytes: &'static [u8]) -> &mut Self {
        self.picture = bytes;
        self.attach(label, name, PICTURE)
    }

    #[track_caller]
    pub fn tick(&mut self, label: &str) -> &mut Self {
        let field = self.field(label);
        let name = self.page[field].get("name").map(str::to_owned);
        for other in self
            .page
            .iter_mut()
            .filter(|one| one.get("type") == Some("radio") && one.get("name") == name.as_deref())
        {
            other.attributes.remove("checked");
        }
        self.page[field].attributes.insert("checked".to_owned(), String::new());
        self
    }

    #[track_caller]
    pub fn untick(&mut self, label: &str) -> &mut Self {
        let field = self.field(label);
        assert!(self.page[field].attributes.remove("checked").is_some(), "`{label}` is not ticked");
        self
    }

    #[track_caller]
    pub fn press(&mut self, words: &str) -> &mut Self {
        self.submit(self.named("button", words))
    }

    /// Presses the last of several buttons with these words.
    #[track_caller]
    pub fn press_last(&mut self, words: &str) -> &mut Self {
        let last = self.page.iter().rposition(|one| one.tag == "button" && one.words() == words);
        self.submit(last.unwrap_or(self.named("button", words)))
    }

    /// Fills one of several fields with the same label.
    #[track_caller]
    pub fn fill_id(&mut self, id: &str, value: &str) -> &mut Self {
        let field = self.find(id, |one| one.get("id") == Some(id));
        self.page[field].attributes.insert("value".to_owned(), value.to_owned());
        self
    }

    /// The next form must come back with a fault.
    pub fn expect_refusal(&mut self) -> &mut Self {
        self.expect_status(422)
    }

    pub fn expect_status(&mut self, status: u16) -> &mut Self {
        self.expected_status = Some(status);
        self
    }

    /// Presses the main button.
    #[track_caller]
    pub fn proceed(&mut self) -> &mut Self {
        let is_main = |one: &Element| {
            one.tag == "button" && one.get("class").is_some_and(|all| all.contains("main-action"))
        };
        self.submit(self.find("main button", is_main))
    }

    #[track_caller]
    fn find(&self, what: &str, is_meant: impl Fn(&Element) -> bool) -> usize {
        let Some(found) = self.page.iter().position(is_meant) else {
            panic!("no `{what}` at {}: {}", self.url, self.text())
        };
        found
    }

    /// The element with just these words, or else the first that contains them.
    #[track_caller]
    fn named(&self, tag: &str, words: &str) -> usize {
        let first = self.find(words, |one| one.tag == tag && one.words().contains(words));
        self.page.iter().position(|one| one.tag == tag && one.words() == words).unwrap_or(first)
    }

    #[track_caller]
    fn field(&self, label: &str) -> usize {
        if let Some(id) = label.strip_prefix('#') {
            return self.find(id, |one| one.get("id") == Some(id));
        }
        let is_named = |one: &Element| FIELDS.contains(&&*one.tag) && one.get("aria-label") == Some(label);
        if let Some(field) = self.page.iter().position(is_named) {
            return field;
        }
        let at = self.named("label", label);
        match self.page[at].get("for") {
            Some(id) => self.find(id, |one| one.get("id") == Some(id)),
            None => self.find(label, |one| FIELDS.contains(&&*one.tag) && one.ancestors.contains(&at)),
        }
    }

    fn options(&self, select: usize) -> impl Iterator<Item = &Element> {
        self.page.iter().filter(move |one| one.tag == "option" && one.ancestors.contains(&select))
    }

    fn form_of(&self, at: usize) -> Option<usize> {
        match self.page[at].get("form") {
            Some(id) => self.page.iter().position(|one| one.get("id") == Some(id)),
            None => self.page[at].ancestors.iter().copied().find(|at| self.page[*at].tag == "form"),
        }
    }

    /// What a field sends, if anything.
    fn value(&self, at: usize) -> Option<&str> {
        let field = Some(&self.page[at]).filter(|field| field.get("disabled").is_none())?;
        if matches!(field.get("type"), Some("checkbox" | "radio")) {
            return field.get("checked").map(|_| field.get("value").unwrap_or("on"));
        }
        let option = self.options(at).min_by_key(|option| option.get("selected").is_none()).unwrap_or(field);
        field.get("value").or(option.get("value")).or(Some(&option.text))
    }

    #[track_caller]
    fn submit(&mut self, button: usize) -> &mut Self {
        let form = self.form_of(button).expect("the button's form");
        let stated = |name: &str| self.page[button].get(&format!("form{name}")).or(self.page[form].get(name));
        let is_sent = |at: &usize| {
            *at == button || FIELDS.contains(&&*self.page[*at].tag) && self.form_of(*at) == Some(form)
        };
        let (mut query, mut parts) = (form_urlencoded::Serializer::new(String::new()), String::new());
        for at in (0..self.page.len()).filter(is_sent) {
            let (field, Some((name, value))) =
                (&self.page[at], self.page[at].get("name").zip(self.value(at)))
            else {
                continue;
            };
            let file = match field.get("type") {
                Some("file") => format!("; filename=\"{}\"", field.get("filename").unwrap_or_default()),
                _ => String::new(),
            };
            query.append_pair(name, value);
            parts += &format!(
                "--part\r\nContent-Disposition: form-data; name=\"{name}\"{file}\r\n\r\n{value}\r\n"
            );
        }
        let mut url = self.url.join(stated("action").unwrap_or_default()).expect("an action");
        let body = match (stated("method"), stated("enctype")) {
            (Some("post"), Some(_)) => Some(("multipart/form-data; boundary=part", parts + "--part--\r\n")),
            (Some("post"), None) => Some(("application/x-www-form-urlencoded", query.finish())),
            _ => {
                url.set_query(Some(&query.finish()));
                None
            }
        };
        self.load(url, body)
    }

    #[track_caller]
    fn load(&mut self, mut url: Url, mut body: Option<(&str, String)>) -> &mut Self {
        world::sleep(CLICK);
        let response = loop {
            // As `app.js`.
            if let Some(path) = url[Position::BeforePath..Position::AfterQuery].strip_prefix(APP_PATH) {
                let fields = [("path", path), ("fragment", url.fragment().unwrap_or_default())];
                let form = form_urlencoded::Serializer::new(String::new()).extend_pairs(fields).finish();
                body = Some(("application/x-www-form-urlencoded", form));
                self.app.get_or_insert_with(|| Phone::start(url.origin().ascii_serialization()));
                url = url.join("/open").expect("a path");
            }
            let response = self.send(&url, body.take());
            let Some(to) = response.headers().get(header::LOCATION) else { break response };
            url = url.join(to.to_str().expect("ASCII")).expect("a location");
        };
        (self.url, self.page) = (url, parse(response.body()));
        let status = response.status();
        let is_expected =
            self.expected_status.take().map_or(status.is_success(), |expected| status == expected);
        assert!(is_expected, "{status} at {}: {}", self.url, self.text());
        let has_news = self.app.is_some() && self.page.iter().any(|one| one.get("data-news").is_some());
        if has_news && self.sync_at <= now() {
            self.sync_at = now().plus_ms(SYNC_EVERY_MS);
            self.send(&self.url.join("/sync").expect("a path"), Some(("text/plain", String::new())));
        }
        self
    }

    /// The status and the body of a request that accepts only HTML.
    pub fn get_as_html(&self, link: &str) -> (u16, String) {
        let request =
            Request::get(link).header(header::COOKIE, self.cookie_line()).header(header::ACCEPT, "text/html");
        let response = world::request(request.body(Vec::new()).expect("a request"));
        (response.status().as_u16(), String::from_utf8_lossy(response.body()).into_owned())
    }

    fn cookie_line(&self) -> String {
        Vec::from_iter(self.cookies.iter().map(|(name, value)| format!("{name}={value}"))).join("; ")
    }

    fn send(&mut self, url: &Url, body: Option<(&str, String)>) -> Response<Vec<u8>> {
        let from = if self.app.is_some() { Position::BeforePath } else { Position::BeforeScheme };
        let request = Request::builder()
            .uri(&url[from..Position::AfterQuery])
            .header(header::COOKIE, self.cookie_line());
        let request = request
            .header(header::ORIGIN, url.origin().ascii_serialization())
            .header(header::ACCEPT_LANGUAGE, "en-GB");
        let request = match body {
            Some((kind, body)) => {
                let bytes = Vec::from_iter(body.split(PICTURE).map(str::as_bytes)).join(self.picture);
                request.method("POST").header(header::CONTENT_TYPE, kind).body(bytes)
            }
            None => request.body(Vec::new()),
        };
        let response = match (&self.app, request.expect("a request")) {
            (Some(app), request) => app.serve(request),
            (None, request) => world::request(request),
        };
        for cookie in response.headers().get_all(header::SET_COOKIE) {
            let pair = cookie.to_str().ok().and_then(|line| line.split(';').next()?.split_once('='));
            self.cookies.extend(pair.map(|(name, value)| (name.to_owned(), value.to_owned())));
        }
        response
    }
}
