//! Searching the network.

pub mod candidate;
pub mod cards;
pub mod confirmation;
pub mod explanation;
pub mod feedback;
pub mod listing;
pub mod number;
pub mod proof;
pub mod reading;
pub mod report;
pub mod shortlist;

use knackmesh_protocol::{
    inquiry::{OrText, Purpose},
    skill::Level,
    time::Timestamp,
};
use serde::{Deserialize, Serialize};

use crate::api::{Code, rfc3339};

crate::api::method::operations! {
    search::feedback, search::last_query, search::listing, search::node, search::proofs, search::shortlist,
}

impl Code {
    /// The shortlist has no such number.
    pub const NOT_SHORTLISTED: Code = Code::new("not_shortlisted");
    /// The candidate has not accepted the inquiry, or their presentation does not verify.
    pub const CANDIDATE_UNVERIFIED: Code = Code::new("candidate_unverified");
}

/// A query to run.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct QueryOrder {
    /// The query's text.
    pub query: String,
    #[doc(hidden)]
    #[serde(default)]
    pub beside: Beside,
    /// At most so many results.
    pub top: usize,
    /// The deadline.
    pub deadline_ms: u64,
    /// For what presentations are asked.
    pub purpose: OrText<Purpose>,
    /// For how many days they are kept.
    pub retention_days: u32,
    /// Where holders exercise their rights.
    pub contact: String,
    /// Whether servers that holders' credentials name may be asked for what verifications lack.
    #[serde(default)]
    pub fetch: bool,
}

/// What a form or a command's options add to a query's text.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Beside {
    /// The query of an advert, which the text narrows.
    pub job: String,
    /// Each as a query writes it.
    pub filters: Vec<String>,
    /// The least level of the skills that the text names.
    pub level: Option<Level>,
    /// Whether people who have only related skills are left out.
    pub only_matches: bool,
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
