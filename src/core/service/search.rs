//! The searcher's shortlist.

pub(crate) mod shortlist;
