//! Job feeds, and the outside jobs that a hub lists for employers who have no account.

use knackmesh_protocol::{id::Id, key::PublicKey, terms::Region, time::Timestamp};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::{Code, jobs::Advert, rfc3339, schemas};

/// Skipped jobs whose titles are kept.
const SKIPPED_NAMED: usize = 20;

impl Code {
    /// A job feed could not be fetched.
    pub const FEED_UNREACHABLE: Code = Code::new("feed_unreachable");
    /// What a URL gives is no job feed, is incomplete, or has no job with a title and a link.
    pub const FEED_INVALID: Code = Code::new("feed_invalid");
    /// A job feed that had jobs has none.
    pub const FEED_EMPTY: Code = Code::new("feed_empty");
    /// The operator has taken this job down, or barred its employer.
    pub const JOB_BLOCKED: Code = Code::new("job_blocked");
    /// The link at which people apply is no web address, or is too long.
    pub const APPLY_LINK_INVALID: Code = Code::new("apply_link_invalid");
}

/// A job feed, and the result of reading it.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct Feed {
    /// Names it in other operations.
    pub id: String,
    /// What is fetched.
    pub url: String,
    /// The employer of the jobs for which the feed names none.
    pub employer: Option<String>,
    /// Whether the operator says that all its jobs are remote.
    #[serde(default)]
    pub remote: bool,
    /// When it was last asked.
    #[serde(with = "rfc3339")]
    #[schemars(with = "schemas::DateTime")]
    pub checked: Timestamp,
    /// Its jobs that the hub lists.
    pub jobs: usize,
    /// Its jobs that the running hub has yet to read.
    pub waiting: usize,
    /// Its jobs that are left out.
    pub skipped: usize,
    /// The first of those.
    pub skipped_jobs: Vec<SkippedJob>,
    /// Why the last reading changed nothing.
    pub failure: Option<FeedFailure>,
}

impl Feed {
    pub fn new(id: String, url: String) -> Feed {
        Feed {
            id,
            url,
            employer: None,
            remote: false,
            checked: crate::clock::now(),
            jobs: 0,
            waiting: 0,
            skipped: 0,
            skipped_jobs: Vec::new(),
            failure: None,
        }
    }

    /// Adds a job to `skipped_jobs`, unless that has it or is full.
    pub fn name_skipped(&mut self, title: String, reason: SkipReason) {
        let is_named = self.skipped_jobs.iter().any(|job| job.title == title && job.reason == reason);
        if !is_named && self.skipped_jobs.len() < SKIPPED_NAMED {
            self.skipped_jobs.push(SkippedJob { title, reason });
        }
    }
}

/// Why a feed was not read.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct FeedFailure {
    /// The error's code.
    pub code: Code,
    /// The error in words.
    pub message: String,
    /// Since when it has failed with this code.
    #[serde(with = "rfc3339")]
    #[schemars(with = "schemas::DateTime")]
    pub since: Timestamp,
    /// Whether the operator has had an e-mail.
    pub is_reported: bool,
}

/// A job of a feed that is not listed.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct SkippedJob {
    /// Its title.
    pub title: String,
    /// Why.
    pub reason: SkipReason,
}

/// Why a job is not listed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[schemars(rename = "JobSkipReason")]
pub enum SkipReason {
    /// It has no title, or exceeds the bounds of a posting.
    Invalid,
    /// Its link is missing, is no web address, or is too long.
    Link,
    /// The hub has it already.
    Duplicate,
    /// Its closing date has passed.
    Expired,
    /// The operator has taken it down, or barred its employer.
    Removed,
    /// The hub has no room.
    Full,
}

impl SkipReason {
    /// The id of the message that words it.
    pub const fn wording(self) -> &'static str {
        match self {
            SkipReason::Invalid => "feed-skip-invalid",
            SkipReason::Link => "feed-skip-link",
            SkipReason::Duplicate => "feed-skip-duplicate",
            SkipReason::Expired => "feed-skip-expired",
            SkipReason::Removed => "feed-skip-removed",
            SkipReason::Full => "feed-skip-full",
        }
    }
}

/// What identifies an outside job between two readings.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct JobOrigin {
    /// Its key is derived from this.
    pub id: Id,
    /// `None` if the operator has posted it.
    pub feed: Option<String>,
    /// Of all that the feed states.
    pub digest: Id,
    /// Two jobs that share one of these are the same.
    pub fingerprints: [Id; 2],
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct OutsideJob {
    pub origin: JobOrigin,
    pub key: PublicKey,
    pub is_listed: bool,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct OutsideDraft {
    pub origin: JobOrigin,
    pub employer: String,
    /// The domain that it comes from.
    pub source: String,
    /// For a job without a town.
    pub region: Option<Region>,
    pub advert: Advert,
}
