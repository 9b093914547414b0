//! The results of operations on a log.

use knackmesh_protocol::time::Timestamp;
use serde::{Deserialize, Serialize};

use crate::api::rfc3339;

/// A new log.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct StartReport {
    /// The log's name and public key.
    pub log: String,
    /// The key that can disavow entries after a theft, as 24 words. It is stored nowhere.
    pub recovery_words: String,
}

/// A published checkpoint.
#[derive(Clone, Debug, Serialize)]
pub struct PublishReport {
    /// The log's name.
    pub log: String,
    /// Its number of entries.
    pub entries: u64,
    /// How many witnesses signed.
    pub cosigners: usize,
    /// How many witnesses the log has.
    pub of: usize,
    /// When enough of them had signed.
    #[serde(with = "rfc3339::optional")]
    pub by: Option<Timestamp>,
    /// Proofs, each beside its credential.
    pub proofs: Vec<String>,
    /// Credentials that are not where they were written: `knack issuer log proof FILE` writes their proofs.
    pub moved: usize,
    /// Witnesses who say that they mirror all of it.
    pub copies: Vec<String>,
}

/// An audit of the log.
#[derive(Clone, Debug, Serialize)]
pub struct CheckReport {
    /// The log's name and public key.
    pub log: String,
    /// Its number of entries.
    pub entries: u64,
    /// How much was issued since the last checkpoint.
    pub pending: u64,
    /// Witnesses who said now that they know of nothing newer.
    pub cosigners: Vec<String>,
    /// What is wrong, in words.
    pub wrong: Vec<String>,
    /// Entries that are no padding, and of which this home has no record.
    pub unrecorded: usize,
}

/// This home as a witness.
#[derive(Clone, Debug, Serialize)]
pub struct CosignReport {
    /// The name of the log that it witnesses from now on.
    pub log: Option<String>,
    /// Its name and public key.
    pub cosigner: String,
    /// What `knack issuer log start --cosigner` takes to ask this home's node.
    pub at_node: String,
}

/// A recovered log.
#[derive(Clone, Debug, Serialize)]
pub struct RecoverReport {
    /// The log's name.
    pub log: String,
    /// Its number of entries.
    pub entries: u64,
    /// How many of them this home lacked.
    pub recovered: u64,
}

/// An exported mirror.
#[derive(Clone, Debug, Serialize)]
pub struct ExportReport {
    /// The log's name.
    pub log: String,
    /// Its number of entries.
    pub entries: u64,
}

/// What a disavowal leaves standing.
#[derive(Clone, Debug, Serialize)]
pub struct DisavowReport {
    /// The log's name.
    pub log: String,
    /// The first entry that falls.
    pub from: u64,
    /// When those before it were cosigned.
    #[serde(with = "rfc3339::optional")]
    pub by: Option<Timestamp>,
    /// Null when nothing was signed.
    pub file: Option<String>,
    /// Witnesses who were told.
    pub told: Vec<String>,
}
