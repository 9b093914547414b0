//! The board as it was last read. Visitors share it until the node reports another revision.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{Arc, OnceLock},
    time::Duration,
};

use knackmesh_protocol::{
    key::PublicKey,
    limits::{BOARD_WORDS_BYTES_MAX, NOTICES_MAX},
    time::Timestamp,
};
use maud::Markup;
use tokio::time::Instant;

use super::{
    State,
    board::{self, Job},
};
use crate::{
    api::{
        Error,
        hub::{GetBoardJob, GetBoardPage, GetBoardRevision, GetPartnerJobs, site::job_code},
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

/// A job, with its texts in each language once a visitor has needed them.
pub(super) struct Entry {
    pub listing: Listing,
    /// The end of its link.
    pub code: String,
    pub edited: Timestamp,
    pub partner: Option<PartnerBoard>,
    party: Party,
    cards: [OnceLock<Markup>; Language::ALL.len()],
    searched: [OnceLock<String>; Language::ALL.len()],
    /// The distinct words of its advert in lower case, each after a space. The first search reads them.
    words: tokio::sync::OnceCell<Arc<str>>,
}

impl Entry {
    fn new(((listing, party), edited): ((Listing, Party), Timestamp)) -> Entry {
        let code = job_code(&listing.key);
        Entry {
            listing,
            code,
            edited,
            partner: None,
            party,
            cards: Default::default(),
            searched: Default::default(),
            words: Default::default(),
        }
    }

    pub fn job(&self) -> Option<Job<'_>> {
        Job::of(&self.listing, &self.party, self.partner.as_ref())
    }

    pub fn card(&self, language: Language) -> &Markup {
        self.cards[language as usize]
            .get_or_init(|| self.job().map(|job| job.card(language)).unwrap_or_default())
    }

    /// Whether each of these words is in what is [searched](Entry::searched), or begins a word of the advert.
    pub async fn mentions(&self, state: &State, words: &str, language: Language) -> Result<bool, Error> {
        let read = || async {
            let job = state.client.call(GetBoardJob { posting: self.listing.key }).await?;
            Ok::<_, Error>(distinct_words(&job.map(|job| job.text).unwrap_or_default()).into())
        };
        let missing: Vec<&str> =
            words_of(words).filter(|word| !self.searched(language).contains(word)).collect();
        for word in missing {
            if !self.words.get_or_try_init(read).await?.contains(&format!(" {word}")) {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// What a search looks at, in lower case.
    pub fn searched(&self, language: Language) -> &str {
        self.searched[language as usize]
            .get_or_init(|| self.job().map(|job| job.searched(language).to_lowercase()).unwrap_or_default())
    }
}

/// The words of an advert or a search, without the punctuation around them.
pub(super) fn words_of(text: &str) -> impl Iterator<Item = &str> {
    text.split_whitespace()
        .map(|piece| piece.trim_matches(|c: char| !c.is_alphanumeric() && !"+#".contains(c)))
}

fn distinct_words(text: &str) -> String {
    let text = text.to_lowercase();
    let (mut seen, mut all) = (BTreeSet::new(), String::new());
    // `month-end` is found as a whole, and by either part.
    for word in words_of(&text)
        .flat_map(|piece| [piece].into_iter().chain(piece.split(|c: char| !c.is_alphanumeric())))
    {
        if all.len() + word.len() < BOARD_WORDS_BYTES_MAX && seen.insert(word) {
            all.extend([" ", word]);
        }
    }
    all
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
    let earlier = cache.iter().flat_map(|last| last.entries.iter());
    let known: BTreeMap<_, _> =
        earlier.filter_map(|entry| Some((entry.listing.row.id, entry.words.get()?.clone()))).collect();
    for entry in &mut entries {
        entry.words = tokio::sync::OnceCell::new_with(known.get(&entry.listing.row.id).cloned());
    }
    Ok(cache.insert(Snapshot { read: Instant::now(), revision, entries: entries.into() }).entries.clone())
}
