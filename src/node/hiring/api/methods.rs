//! The typed methods of saved jobs.

use serde::{Deserialize, Serialize};

use super::Selection;

#[derive(Clone, Serialize, Deserialize)]
pub struct ListCandidates {
    pub number: u64,
    pub selection: Selection,
}

#[derive(Serialize, Deserialize)]
pub struct Activity {
    pub open_jobs: Vec<u64>,
    /// How many summaries the node has admitted since it started.
    pub admitted: u64,
    /// Changes when an operator has ceased to hide somebody.
    pub shown_again: u64,
    pub is_connected: bool,
    /// When the next match is to be deleted.
    pub next_expiry: Option<knackmesh_protocol::time::Timestamp>,
}
