//! A job seeker's search. A hub's board, her own list of jobs or courses, and job alerts all use it.
//!
//! The grammar is that of [`query`](crate::query), and the words are those of [`wording`](crate::wording). A job's keys are
//! computed once, as [`JobKeys`] and the [`KeySet`] of its text.
//!
//! Specification: `spec/job-search.md`.

mod keys;
mod terms;
#[cfg(test)]
mod tests;

use serde::{Deserialize, Serialize};

pub use self::keys::{JobFacts, JobKeys, KeySet};
use self::terms::Reader;
use crate::{
    key::PublicKey,
    limits::{JOB_SEARCH_BYTES_MAX, JOB_SEARCH_TOWN_KM},
    place::{Hours, Town},
    query::{self, Mistake, QueryError, QueryErrorKind, ReadTerm, Reading, TermKind, Tree},
    skill::SkillId,
    terms::Region,
    text::shown,
    wording::Key,
};

/// A search as it was read. The default finds every job.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct JobSearch {
    terms: Tree<Term>,
    town_km: u32,
}

/// Words of a search that belong together.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Term {
    /// As they were typed.
    pub text: String,
    /// What they mean besides themselves.
    pub sense: Sense,
    /// Each must be there.
    words: Vec<Spellings>,
    /// One of these in a job's heading does as well.
    in_heading: Vec<Key>,
    /// What its text must have besides: the words of a title in a row.
    in_text: Vec<Key>,
}

/// The keys of each way to write a word.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Spellings(Vec<Vec<Key>>);

/// What a term means.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Sense {
    /// Nothing but its words.
    Words,
    /// A title, a field or a licence, with the occupations and licences that it names.
    Work(Vec<SkillId>),
    /// One of the towns of that name.
    Town(Vec<Town>),
    /// A country, or a part of one.
    Region(Region),
    /// Full or part time.
    Hours(Hours),
    /// Remote work.
    Remote,
}

/// How well a job meets a search, the least being the best: the sum over the terms that are required.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Met(u32);

impl Met {
    /// In its title, employer or place.
    pub const HEADING: Met = Met(0);
    /// By its occupation.
    pub const OCCUPATION: Met = Met(1);
    /// Only in its text.
    pub const TEXT: Met = Met(3);
}

/// What the texts that a hub has change about a search, for a reader who has only the postings.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ByText {
    /// The [marks](mark) of the jobs that meet it only with their text, ascending.
    pub found: Vec<u64>,
    /// Those of the jobs that meet it only without.
    pub excluded: Vec<u64>,
}

/// The last 64 bits of a posting's key.
pub fn mark(key: &PublicKey) -> u64 {
    key.as_bytes().last_chunk().map_or(0, |bytes| u64::from_be_bytes(*bytes))
}

impl ByText {
    /// Corrects how a job meets the search without its text.
    pub fn correct(&self, key: &PublicKey, met: Option<Met>) -> Option<Met> {
        match met {
            Some(_) => met.filter(|_| self.excluded.binary_search(&mark(key)).is_err()),
            None => self.found.binary_search(&mark(key)).ok().map(|_| Met::TEXT),
        }
    }
}

impl Default for JobSearch {
    fn default() -> Self {
        JobSearch::of(Tree::All(Vec::new()))
    }
}

impl JobSearch {
    /// Reads what a job seeker has typed.
    ///
    /// # Errors
    /// For a bracket or a quotation mark without its partner, and beyond [`JOB_SEARCH_BYTES_MAX`].
    pub fn parse(text: &str) -> Result<JobSearch, QueryError> {
        Reader { has_fragments: false }.read(text).map(JobSearch::of)
    }

    /// Reads the words of a stored alert, which is never refused. Up to 0.6.0 these were compared with parts of words, so in
    /// such a `former` one a word that names nothing also counts inside a word of the heading.
    pub fn of_alert(words: &str, is_former: bool) -> JobSearch {
        let reader = Reader { has_fragments: is_former };
        JobSearch::of(reader.read(words).unwrap_or_else(|_| reader.run(words)))
    }

    fn of(terms: Tree<Term>) -> JobSearch {
        JobSearch { terms, town_km: JOB_SEARCH_TOWN_KM }
    }

    /// The same with another distance from the towns that it names.
    #[must_use]
    pub fn within(self, town_km: u32) -> JobSearch {
        JobSearch { town_km, ..self }
    }

    /// How far a job may be from a town that it names.
    pub fn town_km(&self) -> u32 {
        self.town_km
    }

    /// Its terms under their operators.
    pub fn terms(&self) -> &Tree<Term> {
        &self.terms
    }

    /// The same in the form of a recruiter's reading.
    pub fn reading(&self) -> Reading {
        self.terms.map(&Term::read)
    }

    /// Whether it asks for nothing, and so finds every job.
    pub fn is_empty(&self) -> bool {
        terms::is_empty(&self.terms)
    }

    /// How well a job meets it, if it does. Without a `text`, the names of the job's required skills stand in.
    pub fn met_by(&self, job: &JobKeys, text: Option<&KeySet>) -> Option<Met> {
        met(&self.terms, job, text.unwrap_or(&job.skills), self.town_km)
    }
}

fn met(search: &Tree<Term>, job: &JobKeys, text: &KeySet, town_km: u32) -> Option<Met> {
    match search {
        Tree::All(parts) => parts
            .iter()
            .try_fold(Met::HEADING, |sum, part| Some(Met(sum.0 + met(part, job, text, town_km)?.0))),
        Tree::Any(parts) => parts.iter().filter_map(|part| met(part, job, text, town_km)).min(),
        Tree::Not(part) => met(part, job, text, town_km).is_none().then_some(Met::HEADING),
        Tree::Term(term) => term.met_by(job, text, town_km),
    }
}

impl Reader {
    fn read(self, text: &str) -> Result<Tree<Term>, QueryError> {
        if text.len() > JOB_SEARCH_BYTES_MAX {
            let at = (0..=JOB_SEARCH_BYTES_MAX).rfind(|at| text.is_char_boundary(*at)).unwrap_or(0);
            return Err(QueryError {
                kind: QueryErrorKind::TooLarge,
                at,
                length: text.len() - at,
                found: Mistake::LongJobSearch,
                expected: Vec::new(),
                hint: "fewer words".to_owned(),
            });
        }
        // In `OR nurse` the operator is a word. Nothing is lost by that unless the text groups or excludes.
        let excludes =
            |word: &str| word.starts_with(['-', '–']) || word.eq_ignore_ascii_case("not") || word == "NICHT";
        let is_plain = !text.contains(['(', ')', '"', '“', '”', '„', '«', '»'])
            && !text.split_whitespace().any(excludes);
        match query::outline(text) {
            Ok(outline) => Ok(self.whole(&outline)),
            Err(_) if is_plain => Ok(self.run(text)),
            Err(error) => Err(error),
        }
    }
}

impl Sense {
    /// Whether it is about the place, the hours or the mode of the work.
    pub fn is_filter(&self) -> bool {
        !matches!(self, Sense::Words | Sense::Work(_))
    }
}

impl Term {
    /// As a term of a [`Reading`], without its place in the text.
    pub fn read(&self) -> ReadTerm {
        let kind = match self.sense {
            Sense::Words => TermKind::Words,
            Sense::Work(_) => TermKind::Job,
            _ => TermKind::Filter,
        };
        ReadTerm::new(shown(&self.text), 0, kind)
    }

    fn met_by(&self, job: &JobKeys, text: &KeySet, town_km: u32) -> Option<Met> {
        let is_in = |has: &dyn Fn(&Key) -> bool| {
            self.words.iter().all(|word| word.0.iter().any(|keys| keys.iter().all(has)))
        };
        let is_in_heading =
            || is_in(&|key| job.heading.has(key)) || self.in_heading.iter().any(|key| job.heading.has(key));
        // What a job states beats what its text mentions.
        let (is_met, text_counts) = match &self.sense {
            Sense::Words | Sense::Work(_) => (is_in_heading(), true),
            Sense::Town(towns) => {
                let is_near = |own: Town| towns.iter().any(|town| town.km_to(own) <= town_km);
                (job.town.is_some_and(is_near) || is_in_heading(), job.town.is_none())
            }
            Sense::Region(region) => (
                job.region.as_ref().is_some_and(|own| region.contains(own)) || is_in_heading(),
                // The gazetteer does not know every county of a town.
                job.region.is_none() || region.country() != region.as_str(),
            ),
            Sense::Hours(hours) => match job.hours {
                Some(own) => ([*hours, Hours::Either].contains(&own), false),
                None => (is_in_heading(), true),
            },
            Sense::Remote => (job.is_remote || is_in_heading(), false),
        };
        if is_met {
            Some(Met::HEADING)
        } else if matches!(&self.sense, Sense::Work(ids) if job.work.iter().any(|id| ids.contains(id))) {
            Some(Met::OCCUPATION)
        } else {
            let has = |key: &Key| job.heading.has(key) || text.has(key);
            (text_counts && self.in_text.iter().all(has) && is_in(&has)).then_some(Met::TEXT)
        }
    }
}
