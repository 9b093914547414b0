//! Search: its form, and the searches that were begun.
//!
//! A search asks others, so it begins with a POST. It goes on when the browser leaves, and has an address to come back to.

use std::{
    collections::VecDeque,
    sync::{Arc, Mutex, PoisonError},
    time::Duration,
};

use knackmesh_protocol::{
    limits::{PAGE_SEARCHES_MAX, SEARCH_PROFILES, TITLE_BYTES_MAX},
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
    labels::{self, Labels, Wanted},
    parts, places, review,
    search_terms::{self, Reading},
    site::{Answer, Outcome, Screen, Site},
    to_job,
    words::{Language, Translate},
};
use crate::{
    api::{Error, Exit},
    client::{
        hiring::{
            JobDraft, SearchFilters,
            finding::{Find, Findings},
        },
        jobs::Input,
        partial::Partial,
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
    pub find: Find,
    /// For each word that names nothing, a sentence with similar names.
    pub unknown: Vec<String>,
    /// Words that are also searched for as text if `find` has no match.
    pub ambiguous: Vec<String>,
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

    fn reread(&self, number: u64, reading: Reading) {
        let mut searches = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(search) = searches.iter_mut().find(|search| search.number == number) {
            Reading { find: search.find, unknown: search.unknown, ambiguous: search.ambiguous } = reading;
        }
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
        Some(search) => site.client().hiring().find(&search.find, site.vocabulary()).await.map(drop),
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
    let all = Vec::from_iter(region.chain(filters.conditions.iter().filter_map(labelled)));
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

/// Begins a search. Earlier forms sent `skill` and `level` once for each skill, and `add` or `drop` to change the list.
pub(super) async fn begin(site: &Site, mut form: Form) -> Outcome {
    let dropped: Option<usize> = form.sent.get("drop").parse().ok();
    let level =
        |text: &str| Level::try_from(text.parse::<u8>().unwrap_or(1).clamp(1, 5)).unwrap_or(Level::MIN);
    let levels = form.sent.all("level").map(level).chain(std::iter::repeat(Level::MIN));
    let typed = form.sent.all("skill").map(str::to_owned).zip(levels).enumerate();
    let mut typed: Vec<_> = typed
        .filter(|(at, (text, _))| Some(*at) != dropped && !text.is_empty())
        .map(|(_, one)| one)
        .collect();
    let joined = typed.iter().map(|(text, _)| text.as_str()).collect::<Vec<_>>().join(", ");
    form.sent.set("skill", joined.as_str());
    if !form.sent.get("add").is_empty() || dropped.is_some() {
        return show(site, &form, None);
    }
    if joined.len() > TITLE_BYTES_MAX && form.sent.get("advert").is_empty() {
        typed.clear();
        form.sent.set("skill", "");
        form.sent.set("advert", joined);
    }

    let more = usize::from(form.sent.get("more").parse::<u8>().unwrap_or(0));
    let mut find = Find { more, ..Find::default() };
    match form.sent.get("advert").to_owned() {
        advert if advert.is_empty() && typed.is_empty() => {
            form.fault("skill", form.language.say("find-what-missing"))
        }
        advert if advert.is_empty() => {}
        advert => match review::read(site, Input::new("advert.txt", advert.as_bytes())?).await {
            Ok(draft) => find.advert = draft.advert,
            Err(error) => form.error("advert", &error),
        },
    }
    if let Some(town) = find.advert.town.filter(|_| form.sent.get("town").is_empty()) {
        form.sent.set("town", places::town_value(form.language, town));
    }
    find.advert.town = places::read_town(&mut form, "town");
    let distance = places::read_distance(&mut form, "distance");
    find.within = find.advert.town.zip(distance).map(|(town, km)| Within::new(town, km));
    find.languages = places::read_languages(&mut form, "language");
    find.region = places::read_country(&mut form, "region");
    let is_chosen =
        |one: &Condition| CONDITIONS.iter().any(|(name, _)| form.sent.get(name) == one.to_string());
    find.conditions = Condition::choices().filter(is_chosen).collect();
    find.conditions.extend(wishes::pay(&mut form, find.advert.town).map(Condition::Pay));
    let language = form.language;
    let typed_bytes = typed.iter().map(|(text, _)| text.len()).sum();
    let read = move |site: &Site| search_terms::read(Labels::new(site, language), language, &typed, &find);
    let (first, mut later) = match site.work_on(typed_bytes, read).await? {
        Ok(readings) => readings,
        Err(sentence) => {
            form.fault("skill", sentence);
            return show(site, &form, None);
        }
    };
    let is_text = !form.sent.get("as-text").is_empty() && !later.is_empty();
    let Reading { find, unknown, ambiguous } = if is_text { later.remove(0) } else { first };
    if !form.has_faults() && !find.advert.text.is_empty() && find.advert.check_searchable().is_err() {
        form.fault("skill", language.say("hire-occupation-needed"));
    }
    if form.has_faults() {
        return show(site, &form, None);
    }

    let (done, mut outcome) = watch::channel(None);
    let values = FIELDS.map(|name| (name, form.sent.get(name).to_owned()));
    let number = site.searches().add(Search {
        number: 0,
        values,
        find: find.clone(),
        unknown,
        ambiguous,
        outcome: outcome.clone(),
    });
    let site = site.clone();
    tokio::spawn(async move {
        done.send_replace(Some(run(&site, number, &find, later).await.map(Arc::new)));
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

/// Searches, and takes the first of the `later` readings that has a match if `find` has none.
async fn run(site: &Site, number: u64, find: &Find, later: Vec<Reading>) -> Result<Findings, Error> {
    let (client, vocabulary) = (site.client(), site.vocabulary());
    let findings = client.hiring().find(find, vocabulary).await?;
    if findings.listing.matches() > 0 || later.is_empty() {
        return Ok(findings);
    }
    for reading in later {
        let found = match client.hiring().find(&reading.find, vocabulary).await {
            // Not every title of a certificate is a valid phrase.
            Err(error) if error.exit == Exit::Usage => None,
            found => found.or_log("another reading of a search"),
        };
        if let Some(found) = found
            && found.listing.matches() > 0
        {
            site.searches().reread(number, reading);
            return Ok(found);
        }
    }
    // Only people of the last query can be contacted.
    if findings.listing.entries.is_empty() {
        Ok(findings)
    } else {
        client.hiring().find(find, vocabulary).await
    }
}

/// Saves a search as a job. What it searched for as text is listed there as not compared.
pub(super) async fn save(site: &Site, language: Language, number: u64) -> Outcome {
    let Some(search) = site.searches().get(number) else { return Ok(Answer::Go("/find".to_owned())) };
    let Find { mut advert, within, languages, words, region, conditions, .. } = search.find.clone();
    if !words.is_empty() {
        advert.set_conditions(advert.conditions().into_iter().map(|one| one.text).chain(words).collect());
    }
    if !languages.is_empty() {
        advert.languages = languages;
    }
    let filters = Some(SearchFilters { region, conditions }).filter(|one| *one != SearchFilters::default());
    let draft = JobDraft { advert, distance_km: within.map(|within| within.km), filters };
    match site.client().hiring().save(draft).await {
        Ok(job) => to_job(job.number),
        Err(error) => {
            let mut form = search.form(language);
            form.error("", &error);
            show(site, &form, None)
        }
    }
}
