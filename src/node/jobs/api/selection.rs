//! Selections of postings. The home searches its own index, so that only the results travel to the client.

use knackmesh_protocol::{
    growth::{Demand, Holding},
    id::Id,
    key::{Did, PublicKey},
    place::Within,
    skill::SkillId,
    summary::Wishes,
    terms::Region,
};
use serde::{Deserialize, Serialize};

use super::postings::Listing;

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
    /// Jobs in the order of the holder's list.
    Listed { seeker: Seeker, within: Option<Within>, words: Words },
    /// Others' jobs that fit her work or her other titles, go against no wish and are not known to be too far, newest first.
    Newest { seeker: Seeker, within: Option<Within> },
    /// Jobs whose title or organisation has each word, and that are not known to be too far, newest first.
    Searched { words: String, within: Option<Within> },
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

/// A text to find in a job's title, organisation or town.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Words {
    /// In lower case; empty for all jobs.
    pub text: String,
    /// Whether towns have their German names.
    pub german: bool,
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

impl Words {
    pub fn occur_in(&self, text: &str) -> bool {
        self.text.is_empty() || text.to_lowercase().contains(&self.text)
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
