//! The trust list, the trust anchors and the witness policy.

pub(crate) mod anchors;
pub mod api;
pub(crate) mod list;
pub(crate) mod witness_policy;
