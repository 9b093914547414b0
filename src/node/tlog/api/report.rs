//! What is known of a credential from the log that it names: a fact of its own, beside the six checks.

use std::fmt;

use knackmesh_protocol::{
    credential::Credential,
    log::{Finding, VerifierKey},
    text::{counted, shown},
    time::Timestamp,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::{rfc3339, schemas};

/// What is known of a credential from the log that it names.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Log")]
pub struct LogRow {
    /// What was found.
    pub state: LogFound,
    /// The log's name.
    pub log: String,
    /// Its name and public key.
    pub key: String,
    /// The number of the credential's entry.
    pub entry: Option<u64>,
    /// The instant by which enough cosigners had seen it.
    #[serde(with = "rfc3339::optional")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub by: Option<Timestamp>,
    /// The date that the credential itself states.
    #[serde(with = "rfc3339::optional")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub stated: Option<Timestamp>,
    /// Whether that is long before it was logged.
    pub late: bool,
    /// Whether the log has shown two histories, as far as this home knows.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub forked: bool,
    /// The first entry that is a thief's, by the word of the log's recovery key.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub disavowed_from: Option<u64>,
    /// Whether somebody with the log's key or its recovery key has said that it was stolen, whether or not that concerns this credential.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub stolen: bool,
    /// How many cosigners saw it.
    pub cosigners: usize,
    /// Of how many that the verifier trusts.
    pub of: usize,
    /// Why what came with it proves nothing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
}

/// What was found in a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum LogFound {
    /// It is in the log, and enough cosigners saw it.
    Logged,
    /// It is in the log, and too few cosigners saw it.
    TooFew,
    /// It is in the log, among the entries of a thief.
    Disavowed,
    /// It names a log, and no proof came with it.
    NoProof,
    /// What came with it proves nothing.
    Refused,
}

impl LogRow {
    /// Reports what was found of `credential` in `log`.
    pub fn new(credential: &Credential, log: &VerifierKey, found: &Finding) -> Self {
        let row = LogRow {
            state: LogFound::NoProof,
            log: shown(log.name()),
            key: log.to_string(),
            entry: None,
            by: None,
            stated: credential.valid_from(),
            late: false,
            forked: false,
            disavowed_from: None,
            stolen: false,
            cosigners: 0,
            of: 0,
            reason: None,
        };
        match found {
            Finding::Logged { entry, by, cosigners, of, is_late } => LogRow {
                state: LogFound::Logged,
                entry: Some(*entry),
                by: *by,
                late: *is_late,
                cosigners: *cosigners,
                of: *of,
                ..row
            },
            Finding::TooFew { cosigners, of } => {
                LogRow { state: LogFound::TooFew, cosigners: *cosigners, of: *of, ..row }
            }
            Finding::Disavowed { entry, from } => {
                LogRow { state: LogFound::Disavowed, entry: Some(*entry), disavowed_from: Some(*from), ..row }
            }
            Finding::NoProof => row,
            Finding::Refused(e) => LogRow { state: LogFound::Refused, reason: Some(e.to_string()), ..row },
        }
    }
}

impl fmt::Display for LogRow {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let LogRow { log, cosigners, of, .. } = self;
        let day = |at: Option<Timestamp>| at.map(|at| at.to_string().chars().take(10).collect::<String>());
        match (self.state, self.entry, self.by) {
            (LogFound::Logged, Some(entry), Some(by)) => {
                if let Some(stated) = day(self.stated).filter(|_| self.late) {
                    write!(f, "states {stated}, and was ")?;
                }
                let by = by.to_rfc3339_seconds();
                write!(f, "logged by {by}, entry {entry} of {log}, {cosigners} of {}", counted(of, "witness"))
            }
            (LogFound::Logged, entry, _) => {
                let entry = entry.unwrap_or_default();
                write!(
                    f,
                    "entry {entry} of {log}; only witnesses can confirm when it was logged: name yours with --cosigners or `knack trust witnesses`"
                )
            }
            (LogFound::TooFew, ..) => {
                write!(
                    f,
                    "in the log {log}, and only {cosigners} of {} saw it, which is too few",
                    counted(of, "witness")
                )
            }
            (LogFound::Disavowed, entry, _) => {
                let (entry, from) = (entry.unwrap_or_default(), self.disavowed_from.unwrap_or_default());
                write!(
                    f,
                    "entry {entry} of {log}, whose owner disavows all from entry {from} on: its key was stolen"
                )
            }
            (LogFound::NoProof, ..) => write!(f, "names the log {log}, and no proof came with it"),
            (LogFound::Refused, ..) => {
                let reason = self.reason.as_deref().unwrap_or_default();
                write!(f, "names the log {log}, and its proof is refused: {reason}")
            }
        }
    }
}
