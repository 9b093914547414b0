//! The trust list and the witness policy.

pub(crate) mod list;
pub(crate) mod witness_policy;
