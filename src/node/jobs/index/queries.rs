//! Selections and demand, computed on the index. Only the postings of the page that is asked for are decoded.
//!
//! The orders are those of `Board::ranked` and `Market::rows` in `client/jobs`, which a property test compares with these.

use std::{borrow::Cow, cmp::Reverse, collections::BTreeSet};

use knackmesh_protocol::{
    growth::{Coverage, Scorer, Totals},
    id::Id,
    job_search::Met,
    key::{Did, PublicKey},
    notice::NoticeItem,
    place::{Town, Within},
    time::Timestamp,
    vocabulary::Vocabulary,
};

use super::{Entry, Hit, PostingIndex, searching::Matcher};
use crate::{
    api::{
        Error,
        jobs::{
            postings::Listing,
            selection::{
                DemandCounts, PAGE, Seeker, SelectPostings, Selected, Selection, job_digest, text_digest,
            },
        },
    },
    clock::now,
    open_home::OpenHome,
    taxonomies,
};

/// An index with the source of its postings.
pub(crate) struct Postings<'p> {
    pub(super) index: &'p PostingIndex,
    encoded: Box<Source<'p>>,
    now: Timestamp,
}

/// The encoded notice of a key.
type Source<'p> = dyn Fn(&PublicKey) -> Option<Vec<u8>> + 'p;

/// The jobs of a seeker's region, and which of them the seeker recognises.
struct Scope<'p> {
    jobs: Vec<&'p Entry>,
    /// For each organisation, whether its DID states its key, and whether it is on the trust list.
    organisations: Vec<(bool, bool)>,
    own: &'p BTreeSet<Id>,
}

/// A job, and how the seeker fits it.
struct Scored<'p> {
    job: &'p Entry,
    totals: Totals,
    is_recognised: bool,
    is_near: bool,
    /// How well it meets a search.
    met: Met,
}

impl<'p> Postings<'p> {
    pub(super) fn new(index: &'p PostingIndex, encoded: impl Fn(&PublicKey) -> Option<Vec<u8>> + 'p) -> Self {
        Postings { index, encoded: Box::new(encoded), now: now() }
    }

    /// A page of a selection; `None` if the home does not have the seeker's vocabulary.
    pub fn select(&self, home: &OpenHome, asked: &SelectPostings) -> Result<Option<Selected>, Error> {
        let Some(vocabulary) = vocabulary(home, asked.selection.seeker()) else { return Ok(None) };
        let (own, end) = (home.own_posting_ids()?, asked.skip.saturating_add(asked.most.min(PAGE)));
        let (first, total) = self.first(end, &asked.selection, &own, (home, &vocabulary));
        let listing = |entry: &Entry| match NoticeItem::decode_kept(&(self.encoded)(&entry.key)?).ok()? {
            NoticeItem::Notice(notice) => Some(Listing::new(&notice, own.contains(&entry.id))),
            NoticeItem::Tombstone(_) => None,
        };
        let listings = first.into_iter().take(end).skip(asked.skip).filter_map(listing).collect();
        Ok(Some(Selected { listings, total }))
    }

    /// The first of a selection that a hub makes for somebody else, so that its own jobs count too.
    pub fn hits(&self, selection: &Selection, most: usize, home: &OpenHome) -> Vec<Hit> {
        let own = BTreeSet::new();
        let (first, _) = self.first(most, selection, &own, (home, &home.vocabulary));
        let hit = |job: &Entry| Hit { key: job.key, digest: text_digest(&job.key.to_string()) };
        first.into_iter().take(most).map(hit).collect()
    }

    /// The demand of vouched jobs, and that of recognised organisations.
    pub fn demand(&self, home: &OpenHome, seeker: &Seeker) -> Result<Option<[DemandCounts; 2]>, Error> {
        let Some(vocabulary) = vocabulary(home, Some(seeker)) else { return Ok(None) };
        let (own, coverage) = (home.own_posting_ids()?, Coverage::new(&seeker.holdings, &vocabulary));
        let (scope, scorer) = (self.scope(seeker, &own), Scorer::new(&coverage, &self.index.skills.values));
        let of = |counts: &dyn Fn(&Entry) -> bool| {
            let jobs: Vec<_> =
                scope.jobs.iter().filter(|job| counts(job)).map(|job| (job.by, &*job.must)).collect();
            let organisations: BTreeSet<usize> = jobs.iter().map(|(by, _)| *by).collect();
            DemandCounts::new(jobs.len(), organisations.len(), scorer.demand(jobs))
        };
        Ok(Some([of(&|job| scope.organisations[job.by].0), of(&|job| scope.recognises(job))]))
    }

    pub fn job_digests(&self, home: &OpenHome) -> Result<Vec<u64>, Error> {
        let own = home.own_posting_ids()?;
        let others = self.jobs().filter(|job| !own.contains(&job.id));
        Ok(others.map(|job| job_digest(&self.index.organisations.values[job.by], &job.title)).collect())
    }

    /// At least the first `most` of a selection, and its size.
    fn first<'s>(
        &'s self,
        most: usize,
        selection: &Selection,
        own: &'s BTreeSet<Id>,
        (home, vocabulary): (&OpenHome, &Vocabulary),
    ) -> (Vec<&'s Entry>, usize) {
        let by_key = |is_selected: &dyn Fn(&Entry) -> bool| {
            let selected: Vec<&Entry> = self.alive().filter(|entry| is_selected(entry)).collect();
            let total = selected.len();
            (selected, total)
        };
        match selection {
            Selection::Kind { are_jobs, only_own } => {
                by_key(&|entry| entry.is_job == *are_jobs && (!only_own || own.contains(&entry.id)))
            }
            Selection::Key(key) => by_key(&|entry| entry.key == *key),
            Selection::Named(name) => by_key(&|entry| {
                entry.is_job && (entry.title.eq_ignore_ascii_case(name) || begins_with(entry.id, name))
            }),
            Selection::Requiring(skills) => {
                let is_wanted = Vec::from_iter(self.index.skills.values.iter().map(|id| skills.contains(id)));
                let (mut jobs, total) =
                    by_key(&|entry| entry.is_job && entry.must.iter().any(|term| is_wanted[term.skill]));
                jobs.sort_by_key(|job| Reverse(job.posted));
                (jobs, total)
            }
            Selection::Searched { filter, within } => {
                let matcher = Matcher::new(self.index, home, filter);
                let near = self.jobs().filter(|job| !job.is_beyond(*within));
                let met = |job: &Entry| filter.correct(&job.key, matcher.with_text(job));
                let mut jobs = Vec::from_iter(near.filter_map(|job| Some((met(job)?, job))));
                jobs.sort_by_key(|(met, job)| (*met, Reverse(job.posted)));
                let total = jobs.len();
                (jobs.into_iter().map(|(_, job)| job).collect(), total)
            }
            Selection::Readiest { seeker, least_percent } => {
                let mut jobs = self.scored(self.scope(seeker, own), seeker, None, vocabulary);
                jobs.retain(|one| one.totals.percent >= *least_percent);
                least(most, jobs, Scored::rank)
            }
            Selection::Listed { seeker, within, filter } => {
                let (matcher, mut scope) = (Matcher::new(self.index, home, filter), self.scope(seeker, own));
                let found = scope.jobs.iter().filter_map(|job| Some((*job, matcher.without_text(job)?)));
                let (found, places): (Vec<&Entry>, Vec<Met>) = found.unzip();
                scope.jobs = found;
                let mut jobs = self.scored(scope, seeker, *within, vocabulary);
                jobs.iter_mut().zip(places).for_each(|(one, met)| one.met = met);
                least(most, jobs, Scored::list_position)
            }
            Selection::Newest { seeker, within } => {
                let mut jobs = self.scored(self.scope(seeker, own), seeker, *within, vocabulary);
                jobs.retain(|Scored { job, totals, .. }| {
                    let fits =
                        totals.is_own_occupation || (totals.met > 0 && 2 * totals.met >= totals.required);
                    (fits || seeker.wishes.name(&job.title))
                        && !own.contains(&job.id)
                        && !job.is_beyond(*within)
                        && seeker.wishes.allow(&job.title, job.hours, job.pay.as_ref())
                });
                least(most, jobs, |one| (Reverse(one.job.posted), one.list_position()))
            }
        }
    }

    fn alive(&self) -> impl Iterator<Item = &Entry> {
        self.index.entries.iter().filter(|entry| self.now < entry.expires)
    }

    pub(super) fn jobs(&self) -> impl Iterator<Item = &Entry> {
        self.alive().filter(|entry| entry.is_job)
    }

    fn scope<'s>(&'s self, seeker: &Seeker, own: &'s BTreeSet<Id>) -> Scope<'s> {
        let is_there = |job: &&Entry| {
            let both = seeker.region.as_ref().zip(job.region.as_ref());
            both.is_none_or(|(wanted, place)| wanted.contains(place) || place.contains(wanted))
        };
        let listed: BTreeSet<&Did> = seeker.listed.iter().collect();
        let standing = |did: &Did| (did.public_key().is_some(), listed.contains(did));
        let organisations = self.index.organisations.values.iter().map(standing).collect();
        Scope { jobs: self.jobs().filter(is_there).collect(), organisations, own }
    }

    fn scored<'s>(
        &self,
        scope: Scope<'s>,
        seeker: &Seeker,
        within: Option<Within>,
        vocabulary: &Vocabulary,
    ) -> Vec<Scored<'s>> {
        let coverage = Coverage::new(&seeker.holdings, vocabulary);
        let scorer = Scorer::new(&coverage, &self.index.skills.values);
        let scored = |&job: &&'s Entry| Scored {
            job,
            totals: scorer.totals(&job.must),
            is_recognised: scope.recognises(job),
            met: Met::HEADING,
            is_near: job.is_remote
                || within.is_some_and(|within| job.town().is_some_and(|town| within.contains(town))),
        };
        scope.jobs.iter().map(scored).collect()
    }
}

impl Scope<'_> {
    fn recognises(&self, job: &Entry) -> bool {
        let (is_vouched, is_listed) = self.organisations[job.by];
        is_vouched && (is_listed || self.own.contains(&job.id))
    }
}

impl Entry {
    fn is_beyond(&self, within: Option<Within>) -> bool {
        !self.is_remote && within.is_some_and(|within| self.town().is_some_and(|town| !within.contains(town)))
    }

    pub(super) fn town(&self) -> Option<Town> {
        self.town.and_then(Town::by_id)
    }
}

impl<'p> Scored<'p> {
    fn rank(&self) -> (Reverse<(u64, bool, u64)>, &'p Id) {
        (Reverse((self.totals.percent, self.is_recognised, self.totals.ready)), &self.job.id)
    }

    fn list_position(&self) -> impl Ord + use<'p> {
        let Totals { met, required, is_own_occupation, .. } = self.totals;
        let share = (!self.job.must.is_empty()).then(|| (100 * met).checked_div(required).unwrap_or(100));
        (!self.is_near, self.met, !is_own_occupation, Reverse(share.unwrap_or(0)), self.rank())
    }
}

/// The `most` jobs with the least keys, in order, and how many there were to choose from.
fn least<'p, K: Ord>(
    most: usize,
    mut jobs: Vec<Scored<'p>>,
    key: impl Fn(&Scored<'p>) -> K,
) -> (Vec<&'p Entry>, usize) {
    let total = jobs.len();
    if most < total {
        jobs.select_nth_unstable_by_key(most, &key);
        jobs.truncate(most);
    }
    jobs.sort_unstable_by_key(key);
    (jobs.into_iter().map(|one| one.job).collect(), total)
}

/// Whether four or more of the id's hexadecimal digits are given.
fn begins_with(id: Id, digits: &str) -> bool {
    // Few ids need to be written out.
    digits.get(..4).and_then(|head| u16::from_str_radix(head, 16).ok())
        == Some(u16::from_be_bytes([id.0[0], id.0[1]]))
        && id.to_string().starts_with(digits)
}

/// The vocabulary that a seeker's client has. A classification may have been imported since the home was opened.
fn vocabulary<'h>(home: &'h OpenHome, seeker: Option<&Seeker>) -> Option<Cow<'h, Vocabulary>> {
    match seeker.map(|seeker| seeker.vocabulary).filter(|digest| *digest != home.vocabulary.digest()) {
        None => Some(Cow::Borrowed(&*home.vocabulary)),
        Some(digest) => {
            Some(taxonomies::vocabulary(&home.home)).filter(|one| one.digest() == digest).map(Cow::Owned)
        }
    }
}
