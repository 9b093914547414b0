//! Job postings, and the claims that are compared with them.

pub(crate) mod holdings;
pub(crate) mod postings;
