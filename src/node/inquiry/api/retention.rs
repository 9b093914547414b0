//! The status of an application, how long its employer keeps it, and what a recruiter is reminded of.

use std::fmt;

use knackmesh_protocol::{
    decision::Decision,
    interview::Step,
    key::PublicKey,
    time::{Day, Timestamp},
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::{Code, jobs::PostingOptions, rfc3339, schemas};

const DAY_MS: u64 = 24 * 3600 * 1000;

impl Code {
    /// A retention period or the day of an extension is out of bounds.
    pub const RETENTION_INVALID: Code = Code::new("retention_invalid");
    /// The employer has not asked to keep the application until this day, or has erased it.
    pub const EXTENSION_NOT_REQUESTED: Code = Code::new("extension_not_requested");
}

/// What a candidate knows of an application, or of a reply to a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum ApplicationStatus {
    /// The employer has not decided.
    Applied,
    /// An interview is proposed, or was agreed.
    Interview,
    /// The employer has turned the candidate down.
    NotSelected,
    /// The candidate has got the job.
    Hired,
    /// The job or the retention period has ended without a decision.
    Closed,
    /// The candidate has ended the conversation, or asked for erasure.
    Withdrawn,
}

impl ApplicationStatus {
    /// Its name in JSON.
    pub const fn as_str(self) -> &'static str {
        match self {
            ApplicationStatus::Applied => "applied",
            ApplicationStatus::Interview => "interview",
            ApplicationStatus::NotSelected => "not_selected",
            ApplicationStatus::Hired => "hired",
            ApplicationStatus::Closed => "closed",
            ApplicationStatus::Withdrawn => "withdrawn",
        }
    }

    /// Whether it has ended without a hire.
    pub const fn is_over(self) -> bool {
        matches!(self, Self::NotSelected | Self::Closed | Self::Withdrawn)
    }
}

impl From<Decision> for ApplicationStatus {
    fn from(decision: Decision) -> Self {
        match decision {
            Decision::Hired => ApplicationStatus::Hired,
            Decision::NotSelected => ApplicationStatus::NotSelected,
            Decision::Reopened => ApplicationStatus::Applied,
            _ => ApplicationStatus::Closed,
        }
    }
}

impl fmt::Display for ApplicationStatus {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(&self.as_str().replace('_', " "))
    }
}

/// How long the employer keeps an accepted conversation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Retention {
    /// When it is erased. Its day in UTC is the deletion date, in both homes.
    #[serde(with = "rfc3339")]
    #[schemars(with = "schemas::DateTime")]
    pub until: Timestamp,
    /// The last day that the employer has asked for, while the candidate can agree; in days since 1970-01-01.
    #[schemars(with = "Option<u32>")]
    pub requested: Option<Day>,
}

impl Retention {
    /// The deletion date.
    pub fn day(&self) -> Day {
        knackmesh_protocol::retention::day(self.until)
    }

    /// The day that a request names by default: 180 days more, and at most a year from now.
    #[doc(hidden)]
    pub fn usual_extension(&self) -> Day {
        let latest = knackmesh_protocol::retention::latest_day(crate::clock::now());
        Day::in_utc(self.until.plus_ms(u64::from(PostingOptions::KEEP_DAYS) * DAY_MS)).min(latest)
    }

    /// From when recruiters are warned. It is the start of a day, so that one e-mail covers that day's conversations.
    #[doc(hidden)]
    pub fn warning_at(end: Timestamp) -> Timestamp {
        let at = end.minus_ms(knackmesh_protocol::limits::RETENTION_WARNING_MS);
        at.minus_ms(at.unix_ms() % DAY_MS)
    }
}

/// A conversation that is erased soon.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Expiring {
    pub inquiry: u64,
    pub name: Option<String>,
    pub role: String,
    pub until: Timestamp,
}

/// An applicant who may not know that the employer has written.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Unreached {
    pub inquiry: u64,
    pub view: PublicKey,
    pub name: Option<String>,
    pub role: String,
    /// As she typed it.
    pub contact: String,
    pub news: News,
    /// How many letters the conversation has.
    pub letters: usize,
    pub has_profile: bool,
    pub mail: ApplicantMail,
}

/// What the employer's last letter does.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum News {
    Message,
    /// With the time as the letter states it.
    Interview(Step, String),
    Decision(Decision),
    /// The conversation has ended with the employer's key.
    KeyReplaced,
}

/// The e-mail by which a hosted workspace tells an applicant of a letter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ApplicantMail {
    Due,
    Sent,
    /// Her own hub notifies her, or she has stopped its e-mails.
    Needless,
    Impossible,
}

#[derive(Clone, Serialize, Deserialize)]
pub struct SettleApplicantMail {
    pub inquiry: u64,
    pub letters: usize,
    pub mail: ApplicantMail,
}
