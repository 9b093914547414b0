//! Search: its form, and the searches that were begun.
//!
//! A search asks others, so it begins with a POST. It goes on when the browser leaves, and has an address to come back to.

use std::{
    collections::VecDeque,
    sync::{Arc, Mutex, PoisonError},
    time::Duration,
};

use knackmesh_protocol::{
    growth::Need,
    limits::{PAGE_SEARCHES_MAX, TITLE_BYTES_MAX},
    place::Within,
    skill::{Level, Tier},
    titles,
    vocabulary::licence,
};
use maud::{Markup, html};
use tokio::sync::watch;

use super::{
    form::Form,
    frame::sentence,
    labels::{self, Labels, Picked, Wanted},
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
            finding::{Find, Findings},
        },
        jobs::{Advert, Input},
    },
};

const FIELDS: [&str; 9] =
    ["skill", "town", "distance", "language", "level", "region", "advert", "project", "position"];
/// How long the POST waits for the results. After that, their screen follows the search.
const PATIENCE: Duration = Duration::from_secs(10);
/// Names in one search. Each unknown one costs a search for similar names.
const NAMES_MAX: usize = 20;

/// A search that was begun.
#[derive(Clone, Debug)]
pub(super) struct Search {
    number: u64,
    pub values: [(&'static str, String); FIELDS.len()],
    pub find: Find,
    /// For each word that names nothing, a sentence with similar names.
    pub unknown: Vec<String>,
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

    fn reread(&self, number: u64, find: Find) {
        let mut searches = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(search) = searches.iter_mut().find(|search| search.number == number) {
            search.find = find;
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
    let [.., (_, project), (_, position)] = site.searches().get(number)?.values;
    (!project.is_empty()).then_some((project, position))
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
            details open[is_set("level") || is_set("region")] {
                summary { (language.say("find-more")) }
                div.line {
                    (form.field("level", "find-least-level").options([("0".to_owned(), language.say("find-any-level"))].into_iter().chain(levels)))
                    (places::country_field(form, "region", "places-country"))
                }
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

    let mut find = Find::default();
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
    let language = form.language;
    let typed_bytes = typed.iter().map(|(text, _)| text.len()).sum();
    let (find, read) = site
        .work_on(typed_bytes, move |site| {
            let read = read_names(Labels::new(site, language), language, &typed, &mut find);
            (find, read)
        })
        .await?;
    let Names { unknown, as_text } = read.unwrap_or_else(|sentence| {
        form.fault("skill", sentence);
        Names::default()
    });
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
        outcome: outcome.clone(),
    });
    let site = site.clone();
    tokio::spawn(async move {
        done.send_replace(Some(run(&site, number, &find, as_text).await.map(Arc::new)));
    });
    let _ = tokio::time::timeout(PATIENCE, outcome.changed()).await;
    Ok(Answer::Go(format!("/find/{number}")))
}

/// Searches, and takes the reading `as_text` if only that finds a match.
async fn run(site: &Site, number: u64, find: &Find, as_text: Option<Find>) -> Result<Findings, Error> {
    let (client, vocabulary) = (site.client(), site.vocabulary());
    let findings = client.hiring().find(find, vocabulary).await?;
    let Some(as_text) = as_text.filter(|_| findings.listing.matches() == 0) else { return Ok(findings) };
    let mentions = client.hiring().find(&as_text, vocabulary).await?;
    if mentions.listing.matches() > 0 {
        site.searches().reread(number, as_text);
        return Ok(mentions);
    }
    // Only people of the last query can be contacted.
    if findings.listing.entries.is_empty() {
        Ok(findings)
    } else {
        client.hiring().find(find, vocabulary).await
    }
}

/// What typed names come to, besides the search.
#[derive(Default)]
struct Names {
    /// A sentence for each unknown word.
    unknown: Vec<String>,
    /// If the job title is only a synonym, the same search with it as text.
    as_text: Option<Find>,
}

/// Adds typed titles and skills to a search. A fault is returned as a sentence.
fn read_names(
    labels: Labels<'_>,
    language: Language,
    typed: &[(String, Level)],
    find: &mut Find,
) -> Result<Names, String> {
    let mut names = Vec::new();
    for (text, level) in typed {
        let parts = match text.contains(',') && labels.resolve(text, Wanted::Either).is_ok() {
            true => vec![text.clone()],
            false => labels.requirement_names(text, Wanted::Either),
        };
        names.extend(parts.into_iter().map(|name| (name, *level)));
    }
    if names.len() > NAMES_MAX || (names.is_empty() && !typed.is_empty()) {
        return Err(language.with("find-names-count", [("most", NAMES_MAX.into())]));
    }
    let (mut unknown, mut occupations, mut synonyms) = (Vec::new(), Vec::new(), Vec::new());
    for (name, level) in &names {
        match labels.requirement(name, Wanted::Either) {
            Ok(picked) if labels.is_only_synonym(name, &picked) => synonyms.push((name.clone(), picked.id)),
            Ok(Picked { id, is_occupation: true, .. }) => occupations.push(id),
            Ok(Picked { id, .. }) => {
                let level = if licence::is_exact(&id) { Level::MIN } else { *level };
                let need = Need::new(id.clone(), Vec::new(), level, Tier::Claimed)
                    .unwrap_or_else(|_| Advert::need(id));
                find.advert.required.retain(|known| known.skill() != need.skill());
                find.advert.preferred.retain(|known| known.skill() != need.skill());
                find.advert.required.push(need);
            }
            Err(sentence) => match titles::is_title(name)
                .then(|| titles::read(name, None).occupations.into_iter().next())
            {
                Some(Some((id, _))) => occupations.push(id),
                _ => {
                    find.words.push(name.clone());
                    unknown.push(sentence);
                }
            },
        }
    }
    let mut as_text = None;
    if occupations.is_empty() {
        if !synonyms.is_empty() {
            as_text.insert(find.clone()).words.extend(synonyms.iter().map(|(name, _)| name.clone()));
        }
        occupations.extend(synonyms.into_iter().map(|(_, id)| id));
    } else {
        find.words
            .extend(synonyms.into_iter().filter(|(_, id)| !occupations.contains(id)).map(|(name, _)| name));
    }
    occupations.dedup();
    if occupations.len() > 1 {
        return Err(language.say("find-one-title"));
    }
    find.advert.occupation = occupations.pop().or(find.advert.occupation.take());
    if let Some((first, _)) = names.first().filter(|_| find.advert.title.is_empty()) {
        find.advert.title = sentence(first);
        as_text.iter_mut().for_each(|other| other.advert.title = sentence(first));
    }
    Ok(Names { unknown, as_text })
}

/// Saves a search as a job.
pub(super) async fn save(site: &Site, language: Language, number: u64) -> Outcome {
    let Some(search) = site.searches().get(number) else { return Ok(Answer::Go("/find".to_owned())) };
    let Find { mut advert, within, languages, .. } = search.find.clone();
    if !languages.is_empty() {
        advert.languages = languages;
    }
    match site
        .client()
        .hiring()
        .save(update!(JobDraft { distance_km: within.map(|within| within.km), ..JobDraft::new(advert) }))
        .await
    {
        Ok(job) => to_job(job.number),
        Err(error) => {
            let mut form = search.form(language);
            form.error("", &error);
            show(site, &form, None)
        }
    }
}
