//! Search: its form, and the searches that were begun.
//!
//! A search asks others, so it begins with a POST. It goes on when the browser leaves, and has an address to come back to.

use std::{
    collections::VecDeque,
    sync::{Arc, Mutex, PoisonError},
    time::Duration,
};

use knackmesh_protocol::{
    limits::{PAGE_SEARCHES_MAX, SEARCH_PROFILES},
    place::Within,
    query::Condition,
    skill::Level,
    summary::Education,
};
use maud::{Markup, html};
use tokio::sync::watch;

use super::{
    facts,
    form::Form,
    frame::sentence,
    labels::{self, Wanted},
    parts, places, review,
    site::{Answer, Outcome, Screen, Site},
    to_job,
    words::{Language, Translate},
};
use crate::{
    api::Error,
    client::{
        hiring::{
            JobDraft,
            finding::{Find, Findings, ReadFind},
        },
        jobs::Input,
    },
    page::profile::wishes,
};

/// [`position_of`] reads the last two.
const FIELDS: [&str; 15] = [
    "skill",
    "town",
    "distance",
    "language",
    "level",
    "region",
    "advert",
    "experience",
    "education",
    "contract",
    "sponsor",
    "pay",
    "per",
    "project",
    "position",
];
/// The fields that filter by particulars, each named as its key in a query, with its label.
const CONDITIONS: [(&str, &str); 4] = [
    ("experience", "find-experience"),
    ("education", "find-education"),
    ("contract", "particular-contracts"),
    ("sponsor", "particular-sponsor"),
];
/// How long the POST waits for the results. After that, their screen follows the search.
const PATIENCE: Duration = Duration::from_secs(10);

/// A search that was begun.
#[derive(Clone, Debug)]
pub(super) struct Search {
    number: u64,
    pub values: [(&'static str, String); FIELDS.len()],
    pub asked: Arc<ReadFind>,
    pub outcome: watch::Receiver<Option<Result<Arc<Findings>, Error>>>,
}

/// The last searches.
#[derive(Debug, Default)]
pub(crate) struct Searches(Mutex<VecDeque<Search>>);

impl Searches {
    pub(super) fn get(&self, number: u64) -> Option<Search> {
        let searches = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        searches.iter().find(|search| search.number == number).cloned()
    }

    fn add(&self, search: Search) -> u64 {
        let mut searches = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let number = searches.back().map_or(1, |last| last.number + 1);
        searches.push_back(Search { number, ..search });
        while searches.len() > PAGE_SEARCHES_MAX {
            searches.pop_front();
        }
        number
    }
}

/// Repeats a search, so that its people are those of the last query: in a workspace a colleague may have searched since.
pub(crate) async fn repeat(site: &Site, number: u64) -> Result<(), Error> {
    match site.searches().get(number) {
        Some(search) => site.client().hiring().find(&search.asked, site.vocabulary()).await.map(drop),
        None => Ok(()),
    }
}

/// The id of the project, and the name of its position, for which a search was begun.
pub(crate) fn position_of(site: &Site, number: u64) -> Option<(String, String)> {
    let values = site.searches().get(number)?.values;
    let value = |field: &str| values.iter().find(|(name, _)| *name == field).map(|(_, value)| value.clone());
    value("project").filter(|project| !project.is_empty()).zip(value("position"))
}

impl Search {
    pub fn findings(&self) -> Option<Arc<Findings>> {
        self.outcome.borrow().as_ref()?.as_ref().ok().cloned()
    }

    pub fn form(&self, language: Language) -> Form {
        let mut form = Form::new(language);
        self.values.iter().for_each(|(name, value)| form.sent.set(name, value.as_str()));
        form
    }

    /// A button that repeats the search with another value in one field.
    pub fn again(&self, field: &str, value: &str, label: &str, is_link: bool) -> Markup {
        html! {
            form method="post" action="/find" {
                @for (name, value) in self.values.iter().filter(|(name, _)| *name != field) {
                    input type="hidden" name=(name) value=(value);
                }
                button.as-link[is_link] name=(field) value=(value) { (label) }
            }
        }
    }
}

/// `None` for a condition that everybody passes.
fn condition_text(language: Language, condition: &Condition) -> Option<String> {
    Some(match condition {
        Condition::Experience(least) if least.least_years() > 0 => {
            language.with("find-years", [("n", least.least_years().into())])
        }
        Condition::Education(least) if *least > Education::School => {
            language.say(&format!("education-{least}"))
        }
        Condition::Contract(kind) => language.say(&format!("engagement-{kind}")),
        Condition::NoSponsor => language.say("particular-sponsor-no"),
        Condition::Pay(most) => facts::pay_text(&most.as_pay(), language),
        _ => return None,
    })
}

/// A saved job's filters in the words of the search form; `None` if it has none.
pub(super) fn filters_text(language: Language, draft: &JobDraft) -> Option<String> {
    let filters = draft.filters.as_ref()?;
    let labelled = |condition: &Condition| {
        let field = CONDITIONS.iter().find(|(name, _)| condition.to_string().starts_with(name));
        let label = language.say(field.map_or("find-pay", |(_, label)| *label));
        Some(format!("{label}: {}", condition_text(language, condition)?))
    };
    let region = filters.region.iter().map(|region| places::region(language, region));
    let search = filters.search.iter().map(|text| format!("{}: {text}", language.say("nav-search")));
    let level = filters
        .level
        .map(|level| format!("{}: {}", language.say("find-least-level"), parts::level(language, level)));
    let all = Vec::from_iter(
        search.chain(level).chain(region).chain(filters.conditions.iter().filter_map(labelled)),
    );
    (!all.is_empty()).then(|| all.join(" · "))
}

/// The choices of one of [`CONDITIONS`].
fn condition_options(language: Language, name: &str) -> Vec<(String, String)> {
    let option = |condition: Condition| {
        Some((condition.to_string(), condition_text(language, &condition)?))
            .filter(|(value, _)| value.starts_with(name))
    };
    let any = (String::new(), language.say("find-any"));
    std::iter::once(any).chain(Condition::choices().filter_map(option)).collect()
}

/// The form, with what was found below it. Where the results have a filled button, the form has none.
pub(super) fn show(site: &Site, form: &Form, found: Option<(Markup, bool)>) -> Outcome {
    let language = form.language;
    let (found, has_main_action) = found.unwrap_or_default();
    let levels = (2..=5).filter_map(|number: u8| Level::try_from(number).ok());
    let levels = levels.map(|level| (level.get().to_string(), parts::level(language, level)));
    let is_set = |name: &str| !["", "0"].contains(&form.sent.get(name));
    let title = language.say("nav-search");
    let body = html! {
        div.head { h1 { (title) } }
        (form.summary())
        form.panel method="post" action="/find" {
            @if is_set("project") {
                p { b { (language.with("project-finding", [("position", form.sent.get("position").into())])) } }
                @for name in ["project", "position"] { input type="hidden" name=(name) value=(form.sent.get(name)); }
            }
            (labels::picker(form, "skill", "find-what", Wanted::Either).hint("find-what-hint"))
            div.line {
                (places::town_field(form, "town", "places-town"))
                (places::distance_field(form, "distance", "places-distance"))
                (places::languages_field(form, "language", "places-languages"))
            }
            details open[is_set("level") || is_set("region") || is_set("pay") || CONDITIONS.iter().any(|(name, _)| is_set(name))] {
                summary { (language.say("find-more")) }
                div.line {
                    (form.field("level", "find-least-level").options([("0".to_owned(), language.say("find-any-level"))].into_iter().chain(levels)))
                    (places::country_field(form, "region", "places-country"))
                }
                div.line {
                    @for (name, label) in CONDITIONS { (form.field(name, label).options(condition_options(language, name))) }
                }
                div.line { (wishes::pay_fields(form, "find-pay")) }
                p.hint { (language.say("find-conditions-hint")) }
            }
            details open[is_set("advert")] {
                summary { (language.say("find-by-advert")) }
                (form.field("advert", "hire-advert").lines(8))
            }
            p.actions { button.main-action[!has_main_action] { (language.say("find-search")) } }
        }
        (found)
        @if site.seat().is_none() { p.small { a href="/wallet-check" { (language.say("wallet-check")) } } }
    };
    Screen::with_form(title, "/find", form, body)
}

/// Begins a search. Its text goes to the parser as it was typed.
pub(super) async fn begin(site: &Site, mut form: Form) -> Outcome {
    let mut text = form.sent.get("skill").to_owned();
    if Find::is_advert(&text) && form.sent.get("advert").is_empty() {
        form.sent.set("skill", "");
        form.sent.set("advert", std::mem::take(&mut text));
    }
    let more = usize::from(form.sent.get("more").parse::<u8>().unwrap_or(0));
    let level = form.sent.get("level").parse::<u8>().ok().and_then(|level| Level::try_from(level).ok());
    let mut find = Find { text, more, level: level.filter(|level| *level > Level::MIN), ..Find::default() };
    match form.sent.get("advert").to_owned() {
        advert if advert.is_empty() && find.text.is_empty() => {
            form.fault("skill", form.language.say("find-what-missing"))
        }
        advert if advert.is_empty() => {}
        advert => match review::read(site, Input::new("advert.txt", advert.as_bytes())?).await {
            Ok(draft) => find.advert = Some(draft.advert),
            Err(error) => form.error("advert", &error),
        },
    }
    if let Some(town) =
        find.advert.as_ref().and_then(|advert| advert.town).filter(|_| form.sent.get("town").is_empty())
    {
        form.sent.set("town", places::town_value(form.language, town));
    }
    find.town = places::read_town(&mut form, "town");
    let distance = places::read_distance(&mut form, "distance");
    find.within = find.town.zip(distance).map(|(town, km)| Within::new(town, km));
    find.languages = places::read_languages(&mut form, "language");
    find.region = places::read_country(&mut form, "region");
    let is_chosen =
        |one: &Condition| CONDITIONS.iter().any(|(name, _)| form.sent.get(name) == one.to_string());
    find.conditions = Condition::choices().filter(is_chosen).collect();
    find.conditions.extend(wishes::pay(&mut form, find.town).map(Condition::Pay));
    let (language, is_empty) = (form.language, find.text.is_empty());
    let needs_occupation =
        |find: &Find| find.advert.as_ref().is_some_and(|advert| advert.check_searchable().is_err());
    if is_empty && needs_occupation(&find) && !form.has_faults() {
        form.fault("skill", language.say("hire-occupation-needed"));
    }
    if is_empty && form.has_faults() {
        return show(site, &form, None);
    }
    let asked = match site.work_on(find.text.len(), move |site: &Site| find.read(site.vocabulary())).await? {
        Ok(asked) => Arc::new(asked),
        Err(unreadable) if unreadable.text == form.sent.get("skill") => {
            form.mistake("skill", &unreadable.text, &unreadable.error);
            return show(site, &form, None);
        }
        Err(unreadable) => {
            form.error("skill", &unreadable.into());
            return show(site, &form, None);
        }
    };
    if needs_occupation(&asked.find) && !form.has_faults() {
        form.fault("skill", language.say("hire-occupation-needed"));
    }
    if form.has_faults() {
        return show(site, &form, None);
    }

    let (done, mut outcome) = watch::channel(None);
    let values = FIELDS.map(|name| (name, form.sent.get(name).to_owned()));
    let number =
        site.searches().add(Search { number: 0, values, asked: asked.clone(), outcome: outcome.clone() });
    let site = site.clone();
    tokio::spawn(async move {
        done.send_replace(Some(site.client().hiring().find(&asked, site.vocabulary()).await.map(Arc::new)));
    });
    let _ = tokio::time::timeout(PATIENCE, outcome.changed()).await;
    // Show more goes on at the page where the earlier profiles ended.
    let total =
        outcome.borrow().iter().flatten().map(|findings| findings.listing.entries.len()).sum::<usize>();
    let page = (more * SEARCH_PROFILES).min(total.saturating_sub(1)) / super::cards::PAGE;
    Ok(Answer::Go(if page > 0 {
        format!("/find/{number}?page={}", page + 1)
    } else {
        format!("/find/{number}")
    }))
}

pub(super) async fn save(site: &Site, language: Language, number: u64) -> Outcome {
    let Some(search) = site.searches().get(number) else { return Ok(Answer::Go("/find".to_owned())) };
    let mut draft = search.asked.draft();
    draft.advert.title = sentence(&draft.advert.title);
    match site.client().hiring().save(draft).await {
        Ok(job) => to_job(job.number),
        Err(error) => {
            let mut form = search.form(language);
            form.error("", &error);
            show(site, &form, None)
        }
    }
}
