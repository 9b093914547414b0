//! From a feed's entry to a job. Nobody answers the advert reader's questions, so what it doubts stays text.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    id::Id,
    limits::NOTICE_TEXT_BYTES_MAX,
    linking::Linker,
    place,
    terms::{Region, WorkMode},
    text::shown,
    vocabulary::Vocabulary,
};
use url::Url;

use super::links;
use crate::{
    api::hub::feeds::{Feed, JobOrigin, OutsideDraft},
    files::document::feed::FeedEntry,
    jobs::Advert,
    readers::advert::Reading,
};

/// A longer line about pay is prose.
const PAY_LINE_CHARS_MAX: usize = 80;

/// An entry with what tells it from others.
pub struct Identified {
    pub origin: JobOrigin,
    pub title: String,
    pub link: Option<Url>,
    employer: String,
    source: String,
    entry: FeedEntry,
}

pub fn identify(feed: &Feed, url: &Url, mut entries: Vec<FeedEntry>) -> Vec<Identified> {
    if feed.employer.is_none() {
        split_titles(&mut entries);
    }
    for entry in entries.iter_mut().filter(|entry| feed.remote && entry.mode.is_empty()) {
        entry.mode = "Remote";
    }
    let mut uses = BTreeMap::<String, usize>::new();
    for name in entries.iter().flat_map(|entry| [format!("id {}", entry.id), format!("link {}", entry.link)])
    {
        *uses.entry(name).or_default() += 1;
    }
    let identified = |entry: FeedEntry| {
        let link =
            url.join(&entry.link).ok().filter(|_| !entry.link.is_empty()).and_then(links::for_applying);
        let page = link.as_ref().unwrap_or(url);
        let account =
            || links::public_list(url).or_else(|| links::public_list(page)).map(|(account, _)| account);
        let publisher = Some(entry.publisher.clone()).filter(|name| !name.is_empty());
        let stated = Some(shown(&entry.employer)).filter(|name| !name.is_empty());
        let employer = stated
            .or_else(|| feed.employer.clone())
            .or_else(account)
            .or(publisher)
            .unwrap_or_else(|| links::domain(page));
        let mut title = shown(&entry.title);
        while title.len() > NOTICE_TEXT_BYTES_MAX {
            title.pop();
        }
        // Some feeds give all their jobs one id, or one link.
        let names =
            [("id", &entry.id), ("link", &entry.link)].into_iter().filter(|(_, value)| !value.is_empty());
        let unique =
            names.map(|(kind, value)| format!("{kind} {value}")).find(|name| uses.get(name) == Some(&1));
        let name = unique.unwrap_or_else(|| format!("{employer}\n{title}\n{}", entry.places.join("\n")));
        let origin = JobOrigin {
            id: Id::of(format!("{url}\n{name}").as_bytes()),
            feed: Some(feed.id.clone()),
            digest: Id::of(serde_json::json!([entry, employer, feed.id]).to_string().as_bytes()),
            fingerprints: fingerprints(
                &title,
                page,
                &employer,
                entry.places.first().map_or("", String::as_str),
            ),
        };
        Identified { origin, title, link, employer, source: links::domain(url), entry }
    };
    entries.into_iter().map(identified).collect()
}

/// RSS has no element for the employer, so job boards write `Employer: Title` throughout.
fn split_titles(entries: &mut [FeedEntry]) {
    let parts = |entry: &FeedEntry| {
        let (employer, title) = entry
            .title
            .split_once(": ")
            .filter(|_| entry.employer.is_empty() && !entry.publisher.is_empty())?;
        Some((employer.to_owned(), title.to_owned()))
    };
    let names: Vec<String> = entries.iter().filter_map(parts).map(|(employer, _)| employer).collect();
    if 10 * names.len() < 9 * entries.len() || names.iter().all(|name| *name == names[0]) {
        return;
    }
    for entry in entries {
        if let Some(split) = parts(entry) {
            (entry.employer, entry.title) = split;
        }
    }
}

/// The title with the link, and with the employer and the town.
pub(super) fn fingerprints(title: &str, link: &Url, employer: &str, place: &str) -> [Id; 2] {
    let town = place.split(',').next().unwrap_or_default();
    [format!("{title}\n{link}"), format!("{title}\n{employer}\n{town}")]
        .map(|text| Id::of(text.to_lowercase().as_bytes()))
}

impl Identified {
    pub fn read(self, linker: &mut Linker, vocabulary: &Vocabulary) -> OutsideDraft {
        let Identified { origin, title, link, employer, source, entry } = self;
        let main = entry.places.first().map_or("", String::as_str);
        let facts = [
            ("Location", main),
            ("Workplace", entry.mode),
            ("Salary", entry.pay.as_str()),
            ("Job type", entry.hours.as_str()),
            ("Closing date", entry.closes.as_str()),
        ];
        let head = format!("{title}\n{}", labelled(&facts));
        let mut advert =
            Reading::of_text(format!("{head}\n{}", entry.description), linker, vocabulary).advert;
        drop_guesses(&mut advert, head.lines().count(), main);
        let title = with_unknown_town(title, &advert, main);
        let places = entry.places.join("; ");
        let unread = [
            ("Location", if advert.town.is_none() || entry.places.len() > 1 { places.as_str() } else { "" }),
            ("Salary", if advert.pay.is_none() { entry.pay.as_str() } else { "" }),
        ];
        let text = format!("{}\n{}", labelled(&unread), entry.formatted());
        advert.text = if text.trim().is_empty() { title.clone() } else { text };
        (advert.title, advert.apply_url) = (title, link.map(String::from));
        OutsideDraft { origin, employer, source, region: region(&entry.places), advert }
    }
}

/// The prose also names head offices, other people's salaries and past dates. The first `stated` lines are the feed's fields.
fn drop_guesses(advert: &mut Advert, stated: usize, main: &str) {
    let in_prose = |line: Option<usize>| line.filter(|line| *line > stated);
    if in_prose(advert.sources.closes).is_some() {
        advert.closes = None;
    }
    let is_labelled = |line: &str| line.contains(':') && line.chars().count() <= PAY_LINE_CHARS_MAX;
    if in_prose(advert.sources.pay).is_some_and(|line| !advert.line(line).is_some_and(is_labelled)) {
        (advert.pay, advert.pay_wording) = (None, None);
    }
    let is_placed = !main.is_empty() || advert.modes == [WorkMode::Remote];
    if is_placed && (advert.town.is_none() || in_prose(advert.sources.town).is_some()) {
        advert.town = place::find(main)
            .found()
            .filter(|_| advert.modes != [WorkMode::Remote] && place::country(main).found().is_none());
    }
}

/// Lists show only towns of the gazetteer, so any other place goes into the title.
fn with_unknown_town(title: String, advert: &Advert, main: &str) -> String {
    let name = shown(main.split([',', '(']).next().unwrap_or_default());
    let is_shown = advert.town.is_some()
        || advert.modes == [WorkMode::Remote]
        || title.contains(name.as_str())
        || place::country(&name).found().is_some();
    let longer = format!("{title} ({name})");
    if is_shown || longer.len() > NOTICE_TEXT_BYTES_MAX { title } else { longer }
}

fn labelled(facts: &[(&str, &str)]) -> String {
    let stated = facts.iter().filter(|(_, value)| !value.is_empty());
    stated.map(|(label, value)| [*label, ": ", shown(value).as_str(), "\n"].concat()).collect()
}

/// The one country or state that all places name.
fn region(places: &[String]) -> Option<Region> {
    let parts = places.iter().flat_map(|place| place.split([',', '(', ')', '-', '/', '|'])).map(str::trim);
    // `CA` is California too.
    let is_state = |code: &str| {
        ["US", "CA", "AU"]
            .iter()
            .any(|country| place::country(&format!("{country}-{code}")).found().is_some())
    };
    let names = parts.filter(|part| part.len() > 3 || part.len() > 1 && !is_state(part));
    let regions: Vec<Region> = names.filter_map(|name| place::country(name).found()).collect();
    regions
        .iter()
        .find(|one| regions.len() >= places.len() && regions.iter().all(|other| one.contains(other)))
        .cloned()
}
