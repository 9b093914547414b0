//! A job seeker's search on the index. Only a hub has the adverts' texts.

use std::{
    borrow::Cow,
    collections::{HashMap, HashSet},
};

use knackmesh_protocol::{
    id::Id,
    job_search::{ByText, JobFacts, JobKeys, JobSearch, KeySet, Met, mark},
    key::{Did, PublicKey},
    limits::JOB_SEARCH_MARKS_MAX,
    peer::Notices,
};

use super::{Entry, PostingIndex, Postings};
use crate::{api::jobs::selection::JobFilter, open_home::OpenHome};

/// The work of one step, in attempts to read a text. The node answers others between two steps.
const STEP: usize = 5000;
/// What a posting's keys cost in that unit, and what those of a text do.
const KEYS_COST: usize = 4;
const TEXT_COST: usize = 50;

/// The keys of the adverts that a hub has.
#[derive(Default)]
pub(super) struct Texts {
    /// By digest, which renewals keep.
    keys: HashMap<Id, KeySet>,
    /// The revision of the hub's adverts at which the last reading began, unless the postings have changed since.
    revision: Option<u64>,
    /// The posting at which an unfinished reading goes on.
    next: Option<PublicKey>,
}

impl Texts {
    pub fn outdate(&mut self) {
        self.revision = None;
    }
}

/// Compares jobs with one search.
pub(super) struct Matcher<'m> {
    index: &'m PostingIndex,
    home: &'m OpenHome,
    filter: &'m JobFilter,
    search: JobSearch,
    /// For each organisation, its name in a hub's directory.
    names: Vec<Option<String>>,
}

impl PostingIndex {
    /// One step of computing the keys of new jobs and adverts. Returns whether that is done.
    pub fn read_texts(
        &mut self,
        (notices, home): (&Notices, &OpenHome),
        revision: u64,
        advert: &dyn Fn(Id) -> Option<String>,
    ) -> bool {
        self.follow(notices);
        let from = match self.texts.next.take() {
            Some(next) => self.entries.partition_point(|entry| entry.key < next),
            None if self.texts.revision.replace(revision) == Some(revision) => return true,
            None => 0,
        };
        let mut spent = 0;
        for job in self.entries[from..].iter().filter(|entry| entry.is_job) {
            if spent >= STEP {
                self.texts.next = Some(job.key);
                return false;
            }
            spent += if job.keys.get().is_none() { KEYS_COST } else { 0 };
            self.kept_keys(job, home);
            let Some(digest) = job.text.filter(|digest| !self.texts.keys.contains_key(digest)) else {
                continue;
            };
            let text = advert(digest);
            spent += if text.is_some() { TEXT_COST } else { 1 };
            self.texts.keys.extend(text.map(|text| (digest, KeySet::of_text(&text))));
        }
        let stated: HashSet<Id> = self.entries.iter().filter_map(|entry| entry.text).collect();
        self.texts.keys.retain(|digest, _| stated.contains(digest));
        true
    }

    fn kept_keys<'e>(&self, job: &'e Entry, home: &OpenHome) -> &'e JobKeys {
        job.keys.get_or_init(|| Box::new(self.keys(job, None, home)))
    }

    fn keys(&self, job: &Entry, name: Option<&str>, home: &OpenHome) -> JobKeys {
        let asked = job.must.iter().filter(|term| !term.is_alternative);
        let facts = JobFacts {
            title: &job.title,
            employer: [job.organisation.as_deref(), name],
            town: job.town(),
            region: job.region.as_ref(),
            hours: job.hours,
            is_remote: job.is_remote,
            skills: asked.map(|term| &self.skills.values[term.skill]).collect(),
        };
        JobKeys::new(&facts, &home.vocabulary)
    }
}

impl Postings<'_> {
    /// The marks of the jobs that meet a search with their texts, ascending.
    pub fn search(&self, home: &OpenHome, filter: &JobFilter) -> Vec<(u64, Met)> {
        let matcher = Matcher::new(self.index, home, filter);
        let mut found =
            Vec::from_iter(self.jobs().filter_map(|job| Some((mark(&job.key), matcher.with_text(job)?))));
        found.sort_unstable();
        found
    }

    /// What the texts change about a search.
    pub fn by_text(&self, home: &OpenHome, filter: &JobFilter) -> ByText {
        let (matcher, mut changes) = (Matcher::new(self.index, home, filter), ByText::default());
        for job in self.jobs() {
            match (matcher.with_text(job), matcher.without_text(job)) {
                (Some(_), None) => changes.found.push(mark(&job.key)),
                (None, Some(_)) => changes.excluded.push(mark(&job.key)),
                _ => {}
            }
        }
        for marks in [&mut changes.found, &mut changes.excluded] {
            marks.sort_unstable();
            marks.truncate(JOB_SEARCH_MARKS_MAX);
        }
        changes
    }
}

impl<'m> Matcher<'m> {
    pub fn new(index: &'m PostingIndex, home: &'m OpenHome, filter: &'m JobFilter) -> Self {
        let (search, mut names) = (filter.search(), Vec::new());
        if !search.is_empty() {
            let vouching = home.vouching();
            let name = |did: &Did| {
                vouching.party(did.as_str(), None, None, None).name.filter(|_| did.public_key().is_some())
            };
            names.extend(index.organisations.values.iter().map(name));
        }
        Matcher { index, home, filter, search, names }
    }

    /// As a hub compares.
    pub fn with_text(&self, job: &Entry) -> Option<Met> {
        self.met(job, job.text.and_then(|digest| self.index.texts.keys.get(&digest)))
    }

    /// As any other home does, with what its hub has said.
    pub fn without_text(&self, job: &Entry) -> Option<Met> {
        self.filter.correct(&job.key, self.met(job, None))
    }

    fn met(&self, job: &Entry, text: Option<&KeySet>) -> Option<Met> {
        if self.search.is_empty() {
            return Some(Met::HEADING);
        }
        // Few employers have another name in a directory, and that may change at any time.
        let keys =
            match self.names[job.by].as_deref().filter(|name| Some(*name) != job.organisation.as_deref()) {
                Some(name) => Cow::Owned(self.index.keys(job, Some(name), self.home)),
                None => Cow::Borrowed(self.index.kept_keys(job, self.home)),
            };
        self.search.met_by(&keys, text)
    }
}
