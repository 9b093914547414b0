//! An employer's decision on an application.
//!
//! Specification: `spec/letter.md`, "Decisions".

use serde::{Deserialize, Serialize};

/// How an application ends, or that it has not ended after all.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Decision {
    /// The candidate gets the job.
    Hired,
    /// The employer turns the candidate down.
    NotSelected,
    /// It ends without a decision about the candidate.
    Closed,
    /// The employer takes its last decision back.
    Reopened,
}
