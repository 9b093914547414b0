//! What a running node does about postings and applications.

mod applications;
pub(crate) mod postings;
pub(crate) mod trends;
