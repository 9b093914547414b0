//! Selections of postings. The home searches its own index, so that only the results travel to the client.

use knackmesh_protocol::{
    growth::{Demand, Holding},
    id::Id,
    job_search::{ByText, JobSearch, Met},
    key::{Did, PublicKey},
    place::Within,
    skill::SkillId,
    summary::Wishes,
    terms::Region,
};
use serde::{Deserialize, Serialize};

use super::postings::Listing;
use crate::api::{Error, Exit};

/// The most postings in one answer. So many of the largest fit into `CONTROL_BYTES_MAX`.
pub const PAGE: usize = 500;

/// Which postings, and in what order. The default order is by key.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Selection {
    /// All jobs or all courses, or only the home's own.
    Kind { are_jobs: bool, only_own: bool },
    /// The job or course with this key.
    Key(PublicKey),
    /// The jobs with this title, and those whose id begins so.
    Named(String),
    /// Jobs that require one of these skills or occupations, newest first.
    Requiring(Vec<SkillId>),
    /// Jobs by readiness, from so many percent.
    Readiest { seeker: Seeker, least_percent: u64 },
    /// The jobs that meet a search, in the order of the holder's list.
    Listed { seeker: Seeker, within: Option<Within>, filter: JobFilter },
    /// Others' jobs that fit her work or her other titles, go against no wish and are not known to be too far, newest first.
    Newest { seeker: Seeker, within: Option<Within> },
    /// Jobs that meet a search and are not known to be too far: the best first, and then the newest.
    Searched { filter: JobFilter, within: Option<Within> },
}

/// The person whom jobs are scored for.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Seeker {
    pub holdings: Vec<Holding>,
    /// The organisations on the trust list, without the distrusted.
    pub listed: Vec<Did>,
    /// They decide which of the newest jobs fit.
    #[serde(default)]
    pub wishes: Wishes,
    /// Only jobs of this region count.
    pub region: Option<Region>,
    /// The digest of the client's vocabulary.
    pub vocabulary: Id,
}

/// A search for jobs. The default finds all.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct JobFilter {
    /// As it was typed.
    pub text: String,
    /// Whether that is an alert which was saved up to 0.6.0.
    pub is_former: bool,
    /// What a hub has said about the jobs' texts, if one has answered.
    pub by_text: Option<ByText>,
    /// How far a job may be from a town that the text names, if that was chosen.
    pub town_km: Option<u32>,
}

/// One page of a selection.
#[derive(Debug, Serialize, Deserialize)]
pub struct Selected {
    pub listings: Vec<Listing>,
    /// The size of the whole selection.
    pub total: usize,
}

/// What some jobs ask for.
#[derive(Debug, Serialize, Deserialize)]
pub struct DemandCounts {
    pub roles: usize,
    pub organisations: usize,
    /// The fields of each [`Demand`], in their order.
    pub skills: Vec<(SkillId, usize, usize)>,
}

impl Selection {
    pub fn seeker(&self) -> Option<&Seeker> {
        match self {
            Selection::Readiest { seeker, .. }
            | Selection::Listed { seeker, .. }
            | Selection::Newest { seeker, .. } => Some(seeker),
            Selection::Kind { .. }
            | Selection::Key(_)
            | Selection::Named(_)
            | Selection::Requiring(_)
            | Selection::Searched { .. } => None,
        }
    }
}

impl JobFilter {
    pub fn new(text: &str) -> JobFilter {
        JobFilter { text: text.to_owned(), ..JobFilter::default() }
    }

    /// The same for a text that may be refused.
    pub fn checked(text: &str) -> Result<JobFilter, Error> {
        match JobSearch::parse(text) {
            Ok(_) => Ok(JobFilter::new(text)),
            Err(mut error) => {
                // The parser's examples are a recruiter's.
                error.hint.clear();
                Err(Error::new(Exit::Usage, error.render(text).trim_end(), "see `knack job search --help`"))
            }
        }
    }

    pub fn search(&self) -> JobSearch {
        let search = JobSearch::of_alert(&self.text, self.is_former);
        let km = self.town_km.unwrap_or(search.town_km());
        search.within(km)
    }

    /// Corrects how a job meets the search by what the hub has said.
    pub fn correct(&self, key: &PublicKey, met: Option<Met>) -> Option<Met> {
        self.by_text.as_ref().map_or(met, |by_text| by_text.correct(key, met))
    }
}

impl DemandCounts {
    pub fn new(roles: usize, organisations: usize, skills: Vec<Demand>) -> Self {
        let skills = skills.into_iter().map(|row| (row.skill, row.organisations, row.opens)).collect();
        DemandCounts { roles, organisations, skills }
    }
}

/// Identifies a job by its employer and title, which stay the same when it is posted again.
pub fn job_digest(by: &Did, title: &str) -> u64 {
    text_digest(&format!("{by} {title}"))
}

pub(crate) fn text_digest(text: &str) -> u64 {
    let hash = Id::of(text.as_bytes()).0;
    u64::from_le_bytes(std::array::from_fn(|at| hash[at]))
}

// `None` stands for a node that lacks the client's vocabulary.
/// Asks for a part of a selection, of at most [`PAGE`] postings.
#[derive(Clone, Serialize, Deserialize)]
pub struct SelectPostings {
    pub selection: Selection,
    pub skip: usize,
    pub most: usize,
}
