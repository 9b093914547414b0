//! What an employer does with applicants, and what it knows of them besides their profiles.

use knackmesh_protocol::skill::SkillId;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::{Error, schemas};
pub use crate::store::Milestone;

/// Where applicants are moved. They are not told.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "ApplicantStep")]
#[serde(rename_all = "snake_case")]
pub enum Step {
    /// Back among the applicants.
    Interested,
    /// To the shortlist.
    Shortlist,
    /// To the shortlist, marked as interviewed.
    Interview,
    /// To the shortlist, marked as having an offer.
    Offer,
}

impl std::str::FromStr for Step {
    type Err = Error;

    fn from_str(text: &str) -> Result<Step, Error> {
        super::named(text)
    }
}

/// How many of a job's applications have each milestone as their last. Erased ones still count.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct MilestoneCounts {
    /// People with an interview.
    pub interview: usize,
    /// People with an offer.
    pub offer: usize,
    /// People who were hired.
    pub hired: usize,
    /// People who were turned down.
    pub rejected: usize,
}

impl MilestoneCounts {
    pub(crate) fn add(&mut self, milestone: Milestone, count: usize) {
        match milestone {
            Milestone::Interview => self.interview += count,
            Milestone::Offer => self.offer += count,
            Milestone::Hired => self.hired += count,
            Milestone::Rejected => self.rejected += count,
        }
    }
}

/// A candidate's application for another job of this home, while it may be kept.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct OtherApplication {
    /// The number of that job.
    pub job: u64,
    /// Its title.
    pub title: String,
    /// How far they came.
    #[schemars(with = "Option<schemas::Milestone>")]
    pub milestone: Option<Milestone>,
    /// The notes on them; may be empty.
    pub note: String,
}

/// What was read from an applicant's CV. All is empty if it could not be read.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct CvReading {
    pub text: String,
    /// Whether the file has more than `text`.
    pub is_partial: bool,
    pub is_picture: bool,
    /// Occupations and skills, each with the words that state it.
    pub skills: Vec<(SkillId, String)>,
}

/// What filling a position has done.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct FilledPosition {
    /// The numbers of the inquiries that were ended.
    pub ended: Vec<u64>,
    /// The pseudonyms of the people who got the job, also before it was reopened.
    pub hired: Vec<String>,
}

/// What turning people down has ended.
#[derive(Clone, Debug, Serialize, Deserialize, schemars::JsonSchema)]
pub struct EndedInquiries {
    /// The numbers of the inquiries that were ended.
    pub ended: Vec<u64>,
}
