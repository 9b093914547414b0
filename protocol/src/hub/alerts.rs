//! Job alerts, and requests for a few jobs instead of a hub's whole list.
//!
//! Specification: `spec/hub-postings.md`, "Job alerts".

use serde::{Deserialize, Serialize};

use crate::{key::PublicKey, limits::ALERT_WORDS_BYTES_MAX, place::Within, skill::SkillId, time::Timestamp};

/// A request about jobs. A member or a visitor signs it, unless a variant says otherwise.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum JobRequest {
    /// Signed by any key: asks for the newest lease or tombstone of one posting. Answered by `Postings`.
    Posting(PublicKey),
    /// Asks for the newest jobs that require one of these occupations. Answered by `Postings`.
    Requiring(Vec<SkillId>),
    /// Asks for the newest jobs that fit the signer's published profile or alert. Answered by `Postings`.
    Suggestions,
    /// Signed by any key: asks what the adverts that the hub has change about a [search](crate::job_search). Answered by `ByText`.
    Search(String),
    /// Asks for the jobs for which the signer's card was invited, the newest invitation first. Answered by `Postings`.
    Invitations,
    /// Asks for the signer's alert. Answered by `Alert` or `Absent`.
    Alert,
    /// Starts or replaces it. The signer needs a confirmed e-mail address.
    Subscribe(Alert),
    /// Ends it.
    Unsubscribe,
    /// Signed by any key: asks which of the hub's own jobs are on its board. Answered by `Board`.
    Board {
        /// The last key of the page before.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        after: Option<PublicKey>,
    },
    /// Signed by any key that may search: asks for a report from the hub's counts of jobs. Answered by `Trends`.
    #[doc(hidden)]
    Trends(super::trends::TrendQuery),
}

/// Which jobs a weekly e-mail names.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Alert {
    /// A [search](crate::job_search). Without one, jobs are matched with the published profile.
    pub words: String,
    /// A GeoNames id. Without one, matches for a profile are measured from its published area.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub town: Option<u32>,
    /// The greatest distance, if there is one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub km: Option<u32>,
}

impl Alert {
    /// An alert with these fields.
    pub fn new(words: &str, town: Option<u32>, km: Option<u32>) -> Alert {
        Alert { words: Vec::from_iter(words.split_whitespace()).join(" "), town, km }
    }

    /// Whether it is within its bounds.
    pub fn is_legal(&self) -> bool {
        self.words.len() <= ALERT_WORDS_BYTES_MAX
            && self.words.trim() == self.words
            && !self.words.contains(char::is_control)
            && self.km.is_none_or(|km| km <= Within::KM_MAX)
    }
}

/// An alert as its hub keeps it.
#[doc(hidden)]
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Subscription {
    pub view: PublicKey,
    pub alert: Alert,
    /// Ends the alert, and nothing else.
    pub token: String,
    /// Hashes of what its e-mails have reported, the latest first.
    pub reported: Vec<u64>,
    pub due: Timestamp,
    /// False for words that were saved up to 0.6.0.
    #[serde(default)]
    pub is_search: bool,
}

/// What a weekly e-mail reports.
#[doc(hidden)]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Digest {
    /// As in its [`Alert`].
    pub words: String,
    pub jobs: Vec<DigestJob>,
    /// How many further jobs are new.
    pub more: usize,
    /// How many employers have newly invited her card.
    #[serde(default)]
    pub invitations: usize,
    /// Those of their jobs that the hub may name in an e-mail.
    #[serde(default)]
    pub invited: Vec<DigestJob>,
    /// Sentences about what ends soon, in the recipient's language.
    pub endings: Vec<String>,
    /// The end of the published profile, if that is near.
    pub profile_ends: Option<Timestamp>,
    /// As in its [`Subscription`].
    pub token: String,
}

/// A job in a weekly e-mail.
#[doc(hidden)]
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DigestJob {
    pub key: PublicKey,
    pub title: String,
    pub employer: Option<String>,
    /// A GeoNames id.
    pub town: Option<u32>,
    pub closes: Option<crate::time::Day>,
    pub is_on_board: bool,
}
