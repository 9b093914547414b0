//! What a running node does about postings and applications.

pub(crate) mod applications;
pub(crate) mod postings;
pub(crate) mod trends;
