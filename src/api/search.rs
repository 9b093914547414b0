//! Searching the network.

pub(crate) mod report;
pub(crate) mod shortlist;

use knackmesh_protocol::time::Timestamp;
use serde::{Deserialize, Serialize};

use crate::api::rfc3339;

/// A query to run.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct QueryOrder {
    /// The query's text.
    pub query: String,
    /// At most so many results.
    pub top: usize,
    /// The deadline.
    pub deadline_ms: u64,
    /// For what presentations are asked.
    pub purpose: String,
    /// For how many days they are kept.
    pub retention_days: u32,
    /// Where holders exercise their rights.
    pub contact: String,
    /// Whether servers that holders' credentials name may be asked for what verifications lack.
    #[serde(default)]
    pub fetch: bool,
}

/// A record of the distributed hash table.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct RecordReport {
    /// The view.
    pub view: String,
    /// `summary`, `tombstone`, or null when there is none.
    pub record: Option<String>,
    /// Its sequence or ceiling.
    pub sequence: Option<u64>,
    /// When it ends.
    #[serde(with = "rfc3339::optional")]
    pub expires: Option<Timestamp>,
    /// The summary's content.
    pub content: Option<knackmesh_protocol::summary::Content>,
}
