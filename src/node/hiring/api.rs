//! Saved jobs and their candidates.

pub mod applicants;
pub mod export;
pub mod methods;
mod requirement;

use std::{fmt, str::FromStr};

use knackmesh_protocol::{
    inquiry::Job,
    keywords::OwnWords,
    place::{Area, Hours, Within},
    query::Condition,
    ranking::{Band, ScoreLine, Term},
    skill::{Level, SkillId},
    summary::{CareerStage, Content, Introduction, Particulars, Terms},
    terms::{Region, WorkMode},
    time::Timestamp,
    vocabulary::licence,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use self::applicants::{Milestone, MilestoneCounts, OtherApplication};
pub use self::requirement::RequirementFit;
use crate::api::{Code, Error, Exit, InviteOrder, jobs::Advert, rfc3339, schemas, search::feedback::Thumb};

crate::api::method::operations! {
    hiring, hiring::applications, hiring::candidates, hiring::exports, hiring::marks, hiring::node,
}

/// The type of the webhook's event for new matches.
pub const MATCHED_EVENT: &str = "job.matched";

impl Code {
    /// There is no saved job with this number.
    pub const SAVED_JOB_NOT_FOUND: Code = Code::new("saved_job_not_found");
    /// The job has no usable title, asks for nothing, or is too large.
    pub const SAVED_JOB_INVALID: Code = Code::new("saved_job_invalid");
    /// A question for applicants is about the person, and not the work.
    pub const SCREENING_ABOUT_PERSON: Code = Code::new("screening_about_person");
    /// The job has as many questions for applicants as it can have.
    pub const SCREENING_FULL: Code = Code::new("screening_full");
    /// A question for applicants is missing, empty, too long or repeated, or has invisible characters.
    pub const SCREENING_INVALID: Code = Code::new("screening_invalid");
    /// The home has as many saved jobs as it can keep.
    pub const SAVED_JOBS_FULL: Code = Code::new("saved_jobs_full");
    /// The position is filled, so the job is no longer searched, edited or offered.
    pub const POSITION_FILLED: Code = Code::new("position_filled");
    /// The person is not a candidate of the job, or has withdrawn their profile.
    pub const NOT_A_CANDIDATE: Code = Code::new("not_a_candidate");
    /// The person was contacted about the job before.
    pub const ALREADY_CONTACTED: Code = Code::new("already_contacted");
    /// The person is hired for the job, and so cannot be turned down.
    pub const CANDIDATE_HIRED: Code = Code::new("candidate_hired");
    /// A note on a candidate is too long.
    pub const NOTE_TOO_LONG: Code = Code::new("note_too_long");
}

/// What a saved job looks for.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct JobDraft {
    /// The job.
    pub advert: Advert,
    /// How far from the advert's town people may live; `None` for any distance.
    pub distance_km: Option<u32>,
    /// An edit with `None` keeps those that the job has.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub filters: Option<SearchFilters>,
}

/// The filters of the search that a job was saved from. They narrow its matches, and not its applicants.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SearchFilters {
    /// Where people must live.
    pub region: Option<Region>,
    /// Experience, education, contract, work permit and pay.
    pub conditions: Vec<Condition>,
    /// What was typed, if it says more than a job title. It decides who is a match.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub search: Option<String>,
    /// The least level of the skills that `search` names.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub level: Option<Level>,
}

impl SearchFilters {
    /// Each as a query writes it.
    pub fn terms(&self) -> Vec<String> {
        let region = self.region.iter().map(|region| format!("region:{region}"));
        region.chain(self.conditions.iter().map(ToString::to_string)).collect()
    }

    pub(crate) fn keep(&self, profile: &Content) -> bool {
        let home = profile.terms().region.as_ref();
        self.region.as_ref().is_none_or(|region| home.is_some_and(|home| region.contains(home)))
            && self.conditions.iter().all(|condition| condition.keeps(profile.particulars()))
    }
}

impl JobDraft {
    /// Looks within 30 km of the advert's town, or anywhere for a job that is only remote.
    pub fn new(advert: Advert) -> JobDraft {
        let distance_km = (advert.modes != [WorkMode::Remote]).then_some(Within::KM_DEFAULT);
        JobDraft { advert, distance_km, filters: None }
    }

    pub(crate) fn filter_terms(&self) -> Vec<String> {
        self.filters.iter().flat_map(SearchFilters::terms).collect()
    }

    pub(crate) fn search(&self) -> Option<&str> {
        self.filters.as_ref()?.search.as_deref()
    }

    /// The place that candidates are filtered by.
    pub fn within(&self) -> Option<Within> {
        Some(Within::new(self.advert.town?, self.distance_km?))
    }
}

/// A saved job.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct SavedJob {
    /// Its number in this home.
    pub number: u64,
    /// The job title.
    pub title: String,
    /// Where the work is.
    pub town: Option<String>,
    /// Whether all of the work is remote.
    #[serde(default)]
    pub is_remote: bool,
    /// How far from there people may live; null for any distance.
    pub distance_km: Option<u32>,
    /// The filters of the search that it was saved from, as a query writes them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub filters: Vec<String>,
    /// The names of the required skills.
    pub required: Vec<String>,
    /// The names of the preferred skills.
    pub preferred: Vec<String>,
    /// Requirement lines of the advert in which no skill was recognised.
    pub unread: Vec<String>,
    /// The advert's own words for names in `required` and `preferred`.
    #[serde(default)]
    pub wordings: std::collections::BTreeMap<String, String>,
    /// The requirements that were not read as skills, with what was decided about each.
    #[serde(default)]
    pub conditions: Vec<crate::api::jobs::JobCondition>,
    /// What it pays.
    #[serde(default)]
    pub pay: Option<String>,
    /// What its advert leaves in doubt, and the job therefore lacks.
    #[serde(default)]
    pub questions: Vec<String>,
    /// The key of its latest posting, which may have closed since.
    pub posting: Option<String>,
    /// When that posting ends or has ended, also by its withdrawal.
    #[serde(default, with = "rfc3339::optional")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub posting_ends: Option<Timestamp>,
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
    /// The hubs that were asked for their members' profiles, each as it last answered.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub hubs: Vec<crate::api::hub::search::HubSearch>,
    /// Whether members' profiles are missing because no hub has confirmed the searcher as an employer.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub unconfirmed: bool,
    /// Whether more people match than a job keeps.
    pub has_more: bool,
    /// How many people in the local index fit, but live farther away.
    pub farther_away: usize,
}

/// How many candidates a job has.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct StageCounts {
    /// Published profiles that match, and are neither contacted nor dismissed.
    pub matches: usize,
    /// Those of them that were found since the last visit.
    pub new: usize,
    /// People who have not answered yet.
    pub contacted: usize,
    /// People who said yes or applied, and are not shortlisted.
    pub interested: usize,
    /// People on the shortlist.
    pub shortlist: usize,
    /// People who declined or did not answer in time, and conversations that ended.
    pub closed: usize,
    /// Matches that were dismissed.
    #[serde(default)]
    pub not_a_fit: usize,
    /// Conversations with an unread reply.
    pub unread: usize,
    /// Those of them whose person is at the stage `interested`.
    #[serde(default)]
    pub unread_applicants: usize,
    /// Applications by their milestone.
    #[serde(default)]
    pub milestones: MilestoneCounts,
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
            Stage::NotAFit => self.not_a_fit,
        }
    }
}

/// A stage of a job's pipeline. Each candidate is in exactly one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Stage {
    /// Their published profile matches, and they are not contacted.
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
    /// They were dismissed, and are not told.
    NotAFit,
}

impl Stage {
    #[doc(hidden)]
    pub const ALL: [Stage; 6] = [
        Stage::Matches,
        Stage::Contacted,
        Stage::Interested,
        Stage::Shortlist,
        Stage::Closed,
        Stage::NotAFit,
    ];

    /// Its name in JSON and on the command line.
    pub const fn as_str(self) -> &'static str {
        match self {
            Stage::Matches => "matches",
            Stage::Contacted => "contacted",
            Stage::Interested => "interested",
            Stage::Shortlist => "shortlist",
            Stage::Closed => "closed",
            Stage::NotAFit => "not_a_fit",
        }
    }
}

/// Reads the name that a value has in JSON, also with hyphens.
fn named<T: serde::de::DeserializeOwned>(text: &str) -> Result<T, Error> {
    serde_json::from_value(text.replace('-', "_").into())
        .map_err(|e| Error::new(Exit::Usage, e.to_string(), "name one of them"))
}

impl FromStr for Order {
    type Err = Error;

    fn from_str(text: &str) -> Result<Order, Error> {
        named(text)
    }
}

impl FromStr for Support {
    type Err = Error;

    fn from_str(text: &str) -> Result<Support, Error> {
        named(text)
    }
}

impl FromStr for Stage {
    type Err = Error;

    fn from_str(text: &str) -> Result<Stage, Error> {
        Stage::ALL.into_iter().find(|stage| stage.as_str() == text.replace('-', "_")).ok_or_else(|| {
            let message = format!("the stages are {}", Stage::ALL.map(Stage::as_str).join(", "));
            Error::new(Exit::Usage, message, "name one of them")
        })
    }
}

/// Which candidates of a job to list.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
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
    /// Which of them are listed.
    #[serde(default)]
    pub filter: Filter,
    /// Their order.
    #[serde(default)]
    pub order: Order,
}

/// Conditions on candidates. The default has none.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Filter {
    /// At least so many required skills.
    pub meets: usize,
    /// At least this stands behind something that the job asks for.
    pub proof: Option<Support>,
    /// An area within so many kilometres.
    pub within_km: Option<u32>,
    /// This career stage.
    pub career: Option<CareerStage>,
    /// This milestone.
    #[serde(default)]
    pub milestone: Option<Milestone>,
    /// Nobody who answered no to a screening question. People who skipped one stay.
    #[serde(default)]
    pub without_no: bool,
}

/// An order of candidates. The best meet the most requirements; among equals, good fits and people like them come first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "CandidateOrder")]
#[serde(rename_all = "snake_case")]
pub enum Order {
    /// New matches, then the best. Of people with a conversation: unread ones, then the latest.
    #[default]
    New,
    /// The best first.
    Best,
    /// The nearest first.
    Nearest,
    /// The latest profile first.
    Updated,
    /// Good fits, then the best.
    GoodFits,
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
pub struct CandidatePage {
    /// The job.
    pub job: SavedJob,
    /// How many there are on all pages.
    pub total: usize,
    /// In the order that was asked for.
    pub candidates: Vec<Candidate>,
    /// At the stage `matches`: the other people whom the search found. They fill the pages after the last match.
    #[serde(default)]
    pub further: Vec<Candidate>,
    /// How many of those there are on all pages. `total` does not include them.
    #[serde(default)]
    pub further_total: usize,
}

/// A person in a job's pipeline.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct Candidate {
    /// Their pseudonym.
    pub view: String,
    /// Their name, once they gave it.
    pub name: Option<String>,
    /// Whether a credential that they presented was issued to another name.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub name_differs: bool,
    /// Where they stand.
    pub state: CandidateState,
    /// Whether they were found since the last visit.
    pub is_new: bool,
    /// Whether the search found them, but not as a match.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_further: bool,
    /// Whether a request can be sent to them for this job.
    pub can_be_contacted: bool,
    /// The number of the conversation.
    pub inquiry: Option<u64>,
    /// Whether it has an unread reply.
    pub unread: bool,
    /// The notes on them; never null for a shortlisted person.
    pub note: Option<String>,
    /// `up` for a good fit, `down` for not a fit.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fit: Option<Thumb>,
    /// Whether they have said yes, and are not shortlisted.
    #[serde(default)]
    pub can_be_shortlisted: bool,
    /// How far their application has come.
    #[serde(default)]
    #[schemars(with = "Option<schemas::Milestone>")]
    pub milestone: Option<Milestone>,
    /// Whether they sent a CV.
    #[serde(default)]
    pub has_cv: bool,
    /// Their own answers to the screening questions. None turns anybody down.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(with = "Vec<crate::api::schemas::ScreeningAnswer>")]
    pub answers: Vec<knackmesh_protocol::screening::Answer>,
    /// Their applications for other jobs that have a milestone or notes, the newest job first.
    #[serde(default)]
    pub other_jobs: Vec<OtherApplication>,
    /// Null once it is withdrawn, expired or erased.
    pub profile: Option<CandidateProfile>,
}

impl Candidate {
    /// Whether they got this job.
    pub fn is_hired(&self) -> bool {
        self.milestone == Some(Milestone::Hired)
    }

    /// Whether this home has hired them for another job.
    pub fn is_hired_elsewhere(&self) -> bool {
        self.other_jobs.iter().any(|other| other.milestone == Some(Milestone::Hired))
    }
}

/// Where a candidate stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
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
    /// They are not a fit, and were not contacted.
    Dismissed,
}

impl CandidateState {
    /// The stage that it belongs to.
    pub const fn stage(self) -> Stage {
        match self {
            Self::Matched => Stage::Matches,
            Self::Dismissed => Stage::NotAFit,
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
pub struct CandidateProfile {
    /// Occupations and skills. Empty for somebody who applied without a profile.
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
    /// Whether the advert requires more than was compared, such as a degree.
    #[serde(default)]
    pub is_partly_compared: bool,
    /// How near their work is to the job: `close`, `partial` or `distant`. Null unless the search found them.
    #[serde(default)]
    #[schemars(with = "Option<String>")]
    pub band: Option<Band>,
    /// The terms of their score; empty unless the search found them.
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
    /// Their introduction and career stage.
    #[serde(default, skip_serializing_if = "Introduction::is_empty")]
    #[schemars(with = "schemas::Introduction")]
    pub introduction: Introduction,
    /// Their experience, education and wishes. None of them earns points.
    #[serde(default, skip_serializing_if = "Particulars::is_empty")]
    #[schemars(with = "schemas::Particulars")]
    pub particulars: Particulars,
    /// What was read from their CV besides the claims. It meets the requirements that these do not.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub read_from_cv: Vec<CandidateClaim>,
}

impl CandidateProfile {
    /// Whether nothing is known of their skills, which is not the same as lacking them.
    pub fn is_blank(&self) -> bool {
        self.claims.is_empty() && self.read_from_cv.is_empty()
    }

    /// How many of the required skills they list.
    pub fn met(&self) -> usize {
        self.required.iter().filter(|fit| fit.is_met()).count()
    }

    /// Whether the job requires skills, and they list none at all: only occupations and licences.
    pub fn lists_no_skills(&self) -> bool {
        self.required.iter().any(|fit| is_skill(&fit.skill) && !fit.is_met())
            && !self.claims.iter().chain(&self.read_from_cv).any(|claim| is_skill(&claim.skill))
            && !self.required.iter().any(|fit| fit.in_words.is_some() && is_skill(&fit.skill))
    }

    /// The requirements that are named as met, or as missing. Without skills, only a licence is missing.
    #[doc(hidden)]
    pub fn required_named(&self, is_met: bool) -> impl Iterator<Item = &RequirementFit> {
        let names_skills = is_met || !self.lists_no_skills();
        self.required
            .iter()
            .filter(move |fit| fit.is_met() == is_met && (names_skills || !is_skill(&fit.skill)))
    }

    /// How many requirements they meet, and of how many; `None` where that would mislead.
    pub fn fraction(&self) -> Option<(usize, usize)> {
        let misleads = self.is_partly_compared || self.is_blank() || self.lists_no_skills();
        (!misleads && !self.required.is_empty()).then(|| (self.met(), self.required.len()))
    }

    /// Whether they list at least half of the required skills, and so may be selected without a closer look.
    pub fn meets_half(&self) -> bool {
        2 * self.met() >= self.required.len()
    }
}

pub(crate) fn is_skill(id: &SkillId) -> bool {
    !id.is_occupation() && !licence::is_exact(id)
}

/// An occupation or skill of a candidate.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct CandidateClaim {
    /// Its URI.
    #[schemars(with = "String")]
    pub skill: SkillId,
    /// Its name.
    pub label: String,
    /// Its level; null unless the candidate or an issuer stated one.
    #[schemars(with = "Option<schemas::Level>")]
    pub level: Option<Level>,
    /// 1 or 2 for an occupation that is earlier or lesser work.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<schemas::Level>")]
    pub weight: Option<Level>,
    /// What stands behind it.
    pub support: Support,
    /// The credential behind it, if this home has seen one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub proof: Option<crate::api::search::proof::ClaimProof>,
    /// The words of the CV from which it was read, if it is not from a profile.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub quote: Option<String>,
}

impl CandidateClaim {
    /// The main occupation among a candidate's claims. An earlier one comes first in them if a certificate backs it.
    #[doc(hidden)]
    pub fn main_occupation<'c>(claims: impl IntoIterator<Item = &'c Self>) -> Option<&'c Self> {
        let occupations = claims.into_iter().filter(|claim| claim.skill.is_occupation());
        occupations.min_by_key(|claim| std::cmp::Reverse(Level::counted(claim.level.or(claim.weight))))
    }
}

/// What stands behind a claim.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Support {
    /// A credential whose signature and status were verified. The claim's `proof` says whether its issuer is recognised.
    Certificate,
    /// A credential that the candidate has not shown.
    OnRequest,
    /// Their own word.
    SelfDeclared,
}

/// A request to matches of a saved job.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Contact {
    /// Their pseudonyms.
    pub people: Vec<String>,
    /// The message; `None` for one that is made from the job.
    pub message: Option<String>,
    /// Place, hours and pay; `None` for those of the job.
    pub details: Option<Job>,
    /// How long an answer is waited for.
    pub reply_by_ms: u64,
    /// For how many days the answer is kept.
    pub retention_days: u32,
}

impl Contact {
    /// As [`Contact::retention_days`]: while the job is open, and then for the employer's period.
    pub const RETENTION_OF_JOB: u32 = u32::MAX;

    /// With the message from the job, open for seven days, and kept like an application.
    pub fn new(people: Vec<String>) -> Contact {
        let (reply_by_ms, retention_days) = (InviteOrder::REPLY_BY_MS, Contact::RETENTION_OF_JOB);
        Contact { people, message: None, details: None, reply_by_ms, retention_days }
    }
}
