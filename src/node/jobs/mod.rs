//! Job postings, and the claims that are compared with them.

pub mod api;
pub mod applicants;
mod applications;
mod checklist;
mod enrolments;
pub(crate) mod holdings;
mod hosting;
pub(crate) mod index;
pub(crate) mod node;
pub(crate) mod postings;
mod trends;
