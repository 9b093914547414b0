//! The searcher's last query, shortlist and feedback.

pub mod api;
pub(crate) mod feedback;
pub(crate) mod last_query;
pub(crate) mod listing;
pub(crate) mod node;
pub(crate) mod proofs;
pub(crate) mod shortlist;
pub mod typed;
mod verdicts;
