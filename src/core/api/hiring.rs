//! Saved jobs and their candidates.

pub(crate) mod methods;

use std::{fmt, str::FromStr};

use knackmesh_protocol::{
    keywords::OwnWords,
    place::{Area, Hours, Within},
    ranking::{ScoreLine, Term},
    skill::{Level, SkillId},
    summary::Terms,
    terms::WorkMode,
    time::Timestamp,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::{
    Code, Error, Exit, InviteOrder, inquiry::details::JobDetails, jobs::Advert, rfc3339, schemas,
};

/// The type of the webhook's event for new matches.
pub(crate) const MATCHED_EVENT: &str = "job.matched";

impl Code {
    /// There is no saved job with this number.
    pub const SAVED_JOB_NOT_FOUND: Code = Code::new("saved_job_not_found");
    /// The job has no usable title, asks for nothing, or is too large.
    pub const SAVED_JOB_INVALID: Code = Code::new("saved_job_invalid");
    /// The home has as many saved jobs as it can keep.
    pub const SAVED_JOBS_FULL: Code = Code::new("saved_jobs_full");
    /// The position is filled, so the job is no longer searched, edited or offered.
    pub const POSITION_FILLED: Code = Code::new("position_filled");
    /// The person is not a candidate of the job, or has withdrawn their profile.
    pub const NOT_A_CANDIDATE: Code = Code::new("not_a_candidate");
    /// The person was contacted about the job before.
    pub const ALREADY_CONTACTED: Code = Code::new("already_contacted");
}

/// What a saved job looks for.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct JobDraft {
    /// The job.
    pub advert: Advert,
    /// How far from the advert's town people may live; `None` for any distance.
    pub distance_km: Option<u32>,
}

impl JobDraft {
    /// Looks within 30 km of the advert's town, or anywhere for a job that is only remote.
    pub fn new(advert: Advert) -> JobDraft {
        JobDraft { distance_km: (advert.modes != [WorkMode::Remote]).then_some(Within::KM_DEFAULT), advert }
    }

    /// The place that candidates are filtered by.
    pub fn within(&self) -> Option<Within> {
        Some(Within::new(self.advert.town?, self.distance_km?))
    }
}

/// A saved job.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct SavedJob {
    /// Its number in this home.
    pub number: u64,
    /// The job title.
    pub title: String,
    /// Where the work is.
    pub town: Option<String>,
    /// How far from there people may live; null for any distance.
    pub distance_km: Option<u32>,
    /// The names of the required skills.
    pub required: Vec<String>,
    /// The names of the preferred skills.
    pub preferred: Vec<String>,
    /// Requirement lines of the advert in which no skill was recognised.
    pub unread: Vec<String>,
    /// The key of its latest posting, which may have closed since.
    pub posting: Option<String>,
    /// When it was last searched.
    #[serde(with = "rfc3339::optional")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub searched: Option<Timestamp>,
    /// When the position was filled.
    #[serde(with = "rfc3339::optional")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub filled: Option<Timestamp>,
    /// How many candidates are at each stage.
    pub counts: StageCounts,
    /// Whether people who match may be missing, because its last search of the network did not reach all of it.
    #[serde(default)]
    pub partial: bool,
    /// Whether more people match than a job keeps.
    pub has_more: bool,
    /// How many people in the local index fit, but live farther away.
    pub farther_away: usize,
}

/// How many candidates a job has.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct StageCounts {
    /// Published profiles that match, contacted or not.
    pub matches: usize,
    /// Matches that were found since the last visit, and are not contacted.
    pub new: usize,
    /// People who have not answered yet.
    pub contacted: usize,
    /// People who said yes or applied, and are not shortlisted.
    pub interested: usize,
    /// People on the shortlist.
    pub shortlist: usize,
    /// People who declined or did not answer in time, and conversations that ended.
    pub closed: usize,
    /// Conversations with an unread reply.
    pub unread: usize,
}

impl StageCounts {
    /// The count of one stage.
    pub fn of(&self, stage: Stage) -> usize {
        match stage {
            Stage::Matches => self.matches,
            Stage::Contacted => self.contacted,
            Stage::Interested => self.interested,
            Stage::Shortlist => self.shortlist,
            Stage::Closed => self.closed,
        }
    }
}

/// A stage of a job's pipeline. A contacted person remains among the matches, and is in exactly one other stage.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Stage {
    /// Their published profile matches.
    #[default]
    Matches,
    /// They have not answered yet.
    Contacted,
    /// They said yes, or applied.
    Interested,
    /// They are on the shortlist.
    Shortlist,
    /// They declined or did not answer, or the conversation ended.
    Closed,
}

impl Stage {
    #[doc(hidden)]
    pub const ALL: [Stage; 5] =
        [Stage::Matches, Stage::Contacted, Stage::Interested, Stage::Shortlist, Stage::Closed];

    /// Its name in JSON and on the command line.
    pub const fn as_str(self) -> &'static str {
        match self {
            Stage::Matches => "matches",
            Stage::Contacted => "contacted",
            Stage::Interested => "interested",
            Stage::Shortlist => "shortlist",
            Stage::Closed => "closed",
        }
    }
}

impl FromStr for Stage {
    type Err = Error;

    fn from_str(text: &str) -> Result<Stage, Error> {
        Stage::ALL.into_iter().find(|stage| stage.as_str() == text).ok_or_else(|| {
            let message = format!("the stages are {}", Stage::ALL.map(Stage::as_str).join(", "));
            Error::new(Exit::Usage, message, "name one of them")
        })
    }
}

/// Which candidates of a job to list.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Selection {
    /// The stage.
    pub stage: Stage,
    /// If not empty, these pseudonyms instead, whatever their stage.
    pub people: Vec<String>,
    /// How many to skip.
    pub skip: usize,
    /// At most so many.
    pub most: usize,
    /// When the present visit began: matches first seen since then still count as new.
    pub since: Option<Timestamp>,
}

impl Selection {
    /// The first 20 of a stage.
    pub fn of(stage: Stage) -> Selection {
        Selection { stage, most: 20, ..Selection::default() }
    }

    /// These people.
    pub fn people(people: Vec<String>) -> Selection {
        Selection { most: people.len(), people, ..Selection::default() }
    }
}

/// One page of a job's candidates.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct CandidatePage {
    /// The job.
    pub job: SavedJob,
    /// How many there are on all pages.
    pub total: usize,
    /// Of matches: those not contacted first, then nearby ones, new ones, and the best. Otherwise the latest first.
    pub candidates: Vec<Candidate>,
}

/// A person in a job's pipeline.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct Candidate {
    /// Their pseudonym.
    pub view: String,
    /// Their name, once they gave it.
    pub name: Option<String>,
    /// Where they stand.
    pub state: CandidateState,
    /// Whether they were found since the last visit.
    pub is_new: bool,
    /// Whether a request can be sent to them for this job.
    pub can_be_contacted: bool,
    /// The number of the conversation.
    pub inquiry: Option<u64>,
    /// Whether it has an unread reply.
    pub unread: bool,
    /// The notes on a shortlisted person.
    pub note: Option<String>,
    /// Null once it is withdrawn, expired or erased.
    pub profile: Option<CandidateProfile>,
}

/// Where a candidate stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum CandidateState {
    /// Not contacted.
    Matched,
    /// The request is waiting to be sent.
    Queued,
    /// The request was delivered.
    Waiting,
    /// The request could not be delivered.
    Undeliverable,
    /// No answer came in time. A silent no looks the same.
    Unanswered,
    /// They said yes.
    Interested,
    /// They applied to the posting.
    Applied,
    /// They are on the shortlist.
    Shortlisted,
    /// They said no.
    Declined,
    /// The conversation was ended.
    Ended,
    /// Their data was erased, on request or at the end of retention.
    Erased,
}

impl CandidateState {
    /// The stage that it belongs to.
    pub const fn stage(self) -> Stage {
        match self {
            Self::Matched => Stage::Matches,
            Self::Queued | Self::Waiting => Stage::Contacted,
            Self::Interested | Self::Applied => Stage::Interested,
            Self::Shortlisted => Stage::Shortlist,
            Self::Undeliverable | Self::Unanswered | Self::Declined | Self::Ended | Self::Erased => {
                Stage::Closed
            }
        }
    }
}

impl fmt::Display for CandidateState {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(&format!("{self:?}").to_lowercase())
    }
}

/// A candidate's profile, compared with the job.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct CandidateProfile {
    /// Occupations and skills.
    pub claims: Vec<CandidateClaim>,
    /// Region, languages, modes of work and availability.
    #[schemars(with = "schemas::Terms")]
    pub terms: Terms,
    /// The coarse area in which they live.
    #[schemars(with = "Option<String>")]
    pub area: Option<Area>,
    /// About how far that is from the job.
    pub distance_km: Option<u32>,
    /// The hours that they want.
    #[schemars(with = "Option<String>")]
    pub hours: Option<Hours>,
    /// When they last confirmed their profile, if a hub announces it for them.
    #[serde(default, with = "rfc3339::optional")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub confirmed: Option<Timestamp>,
    /// The job's required skills.
    pub required: Vec<RequirementFit>,
    /// The job's preferred skills.
    pub preferred: Vec<RequirementFit>,
    /// The terms of their score; empty unless they are among the matches.
    #[schemars(with = "Vec<schemas::Points>")]
    pub explanation: Vec<Term>,
    /// The same terms as data.
    #[serde(default)]
    #[schemars(with = "Vec<schemas::ScoreLine>")]
    pub score_lines: Vec<ScoreLine>,
    /// Their own job titles and keywords.
    #[serde(default, skip_serializing_if = "OwnWords::is_empty")]
    #[schemars(with = "schemas::OwnWords")]
    pub own_words: OwnWords,
}

impl CandidateProfile {
    /// How many of the required skills they list.
    pub fn met(&self) -> usize {
        self.required.iter().filter(|fit| fit.met_by.is_some()).count()
    }
}

/// An occupation or skill of a candidate.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct CandidateClaim {
    /// Its URI.
    #[schemars(with = "String")]
    pub skill: SkillId,
    /// Its name.
    pub label: String,
    /// Its level.
    #[schemars(with = "schemas::Level")]
    pub level: Level,
    /// What stands behind it.
    pub support: Support,
}

/// What stands behind a claim.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Support {
    /// A credential that was verified.
    Certificate,
    /// A credential that the candidate has not shown.
    OnRequest,
    /// Their own word.
    SelfDeclared,
}

/// A skill that a job asks for, and the claim that meets it.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct RequirementFit {
    /// The skill's URI.
    #[schemars(with = "String")]
    pub skill: SkillId,
    /// Its name.
    pub label: String,
    /// The URIs of skills that do as well.
    #[schemars(with = "Vec<String>")]
    pub alternatives: Vec<SkillId>,
    /// Null if the profile does not list it.
    pub met_by: Option<CandidateClaim>,
    /// If it is not listed: the most similar skill that is. It does not count as meeting the requirement.
    pub similar: Option<CandidateClaim>,
}

/// A request to matches of a saved job.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Contact {
    /// Their pseudonyms.
    pub people: Vec<String>,
    /// The message; `None` for one that is made from the job.
    pub message: Option<String>,
    /// Place, hours and pay in the sender's words; `None` for those of the job, in English.
    pub details: Option<JobDetails>,
    /// How long an answer is waited for.
    pub reply_by_ms: u64,
    /// For how many days the answer is kept.
    pub retention_days: u32,
}

impl Contact {
    /// With the message from the job, open for seven days, and kept for 30.
    pub fn new(people: Vec<String>) -> Contact {
        let (reply_by_ms, retention_days) = (InviteOrder::REPLY_BY_MS, InviteOrder::RETENTION_DAYS);
        Contact { people, message: None, details: None, reply_by_ms, retention_days }
    }
}
