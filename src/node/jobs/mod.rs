//! Job postings, and the claims that are compared with them.

pub mod api;
pub mod applicants;
pub(crate) mod applications;
pub(crate) mod checklist;
pub(crate) mod enrolments;
pub(crate) mod holdings;
pub(crate) mod hosting;
pub(crate) mod index;
pub(crate) mod invitations;
pub(crate) mod node;
pub(crate) mod postings;
pub(crate) mod trends;
