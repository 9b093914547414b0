//! The board as it was last read. Visitors share it until the node reports another revision.

use std::{
    collections::BTreeSet,
    sync::{Arc, OnceLock},
    time::Duration,
};

use knackmesh_protocol::{job_search::mark, key::PublicKey, limits::NOTICES_MAX, time::Timestamp};
use maud::Markup;
use tokio::time::Instant;

use super::{
    State,
    board::{self, Job},
};
use crate::{
    api::{
        Error,
        hub::{GetBoardPage, GetBoardRevision, GetPartnerJobs, SearchJobs, site::job_code},
        jobs::{
            hosting::{BoardRevision, PartnerBoard},
            postings::Listing,
        },
        party::Party,
    },
    words::Language,
};

/// A board of this many jobs is listed from a reading that may be a few seconds behind.
const LARGE: usize = 200;
const LARGE_FRESH: Duration = Duration::from_secs(5);

/// Its lock lets one request read at a time.
#[derive(Clone, Default)]
pub(super) struct Cache(Arc<tokio::sync::Mutex<Option<Snapshot>>>);

struct Snapshot {
    read: Instant,
    revision: BoardRevision,
    entries: Arc<[Entry]>,
}

/// A job, with its card in each language once a visitor has needed it.
pub(super) struct Entry {
    pub listing: Listing,
    /// The end of its link.
    pub code: String,
    pub edited: Timestamp,
    pub partner: Option<PartnerBoard>,
    party: Party,
    cards: [OnceLock<Markup>; Language::ALL.len()],
}

impl Entry {
    fn new(((listing, party), edited): ((Listing, Party), Timestamp)) -> Entry {
        let code = job_code(&listing.key);
        Entry { listing, code, edited, partner: None, party, cards: Default::default() }
    }

    pub fn job(&self) -> Option<Job<'_>> {
        Job::of(&self.listing, &self.party, self.partner.as_ref())
    }

    pub fn card(&self, language: Language) -> &Markup {
        self.cards[language as usize]
            .get_or_init(|| self.job().map(|job| job.card(language)).unwrap_or_default())
    }
}

/// Those of the jobs that meet a search. Jobs that only mention its words in their text come last.
pub(super) async fn found<'e>(
    state: &State,
    all: &'e [Entry],
    text: &str,
    town_km: u32,
) -> Result<Vec<&'e Entry>, Error> {
    if text.is_empty() {
        return Ok(all.iter().collect());
    }
    let marks = loop {
        if let Some(marks) = state.client.call(SearchJobs { text: text.to_owned(), town_km }).await? {
            break marks;
        }
    };
    let met = |entry: &Entry| {
        let at = marks.binary_search_by_key(&mark(&entry.listing.key), |(mark, _)| *mark).ok()?;
        Some(marks[at].1)
    };
    let mut found = Vec::from_iter(all.iter().filter_map(|entry| Some((met(entry)?, entry))));
    found.sort_by_key(|(met, _)| *met);
    Ok(found.into_iter().map(|(_, entry)| entry).collect())
}

/// The whole board, newest first.
pub(super) async fn all(state: &State) -> Result<Arc<[Entry]>, Error> {
    read(state, |last| last.entries.len() >= LARGE && last.read.elapsed() < LARGE_FRESH).await
}

/// The key of the job whose short link ends in `code`. A link works as soon as its job is posted.
pub(super) async fn key_of(state: &State, code: &str) -> Result<Option<PublicKey>, Error> {
    let find =
        |entries: &[Entry]| entries.iter().find(|entry| entry.code == code).map(|entry| entry.listing.key);
    Ok(find(&read(state, |last| find(&last.entries).is_some()).await?))
}

/// Sorts them in among the hub's own, whose short links they cannot take.
async fn add_partner_jobs(state: &State, entries: &mut Vec<Entry>) -> Result<(), Error> {
    let (own, mut after) = (BTreeSet::from_iter(entries.iter().map(|entry| entry.code.clone())), None);
    while entries.len() < NOTICES_MAX {
        let part = state.client.call(GetPartnerJobs { after }).await?;
        let jobs = part.jobs.into_iter().map(|(listing, party, partner)| {
            let edited = listing.issued;
            Entry { partner: Some(partner), ..Entry::new(((listing, party), edited)) }
        });
        entries.extend(jobs.filter(|entry| !own.contains(&entry.code)));
        after = part.next;
        if after.is_none() {
            break;
        }
    }
    if entries.len() > own.len() {
        entries.sort_by_cached_key(|entry| std::cmp::Reverse(entry.job().map(|job| job.posted())));
    }
    Ok(())
}

async fn read(state: &State, is_enough: impl Fn(&Snapshot) -> bool) -> Result<Arc<[Entry]>, Error> {
    let mut cache = state.board.0.lock().await;
    if let Some(last) = cache.as_ref().filter(|last| is_enough(last)) {
        return Ok(last.entries.clone());
    }
    // Before the pages, so that a change between them causes another reading.
    let revision = state.client.call(GetBoardRevision {}).await?;
    if let Some(last) = cache.as_ref().filter(|last| last.revision == revision) {
        return Ok(last.entries.clone());
    }
    let (mut entries, mut after) = (Vec::new(), None);
    while board::is_open(&state.settings) {
        let part = state.client.call(GetBoardPage { after }).await?;
        entries.extend(part.jobs.into_iter().zip(part.parties).zip(part.edited).map(Entry::new));
        after = part.next;
        if after.is_none() || entries.len() >= NOTICES_MAX {
            break;
        }
    }
    add_partner_jobs(state, &mut entries).await?;
    Ok(cache.insert(Snapshot { read: Instant::now(), revision, entries: entries.into() }).entries.clone())
}
