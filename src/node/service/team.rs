//! Team contracts.

pub(crate) mod contract;
mod erasure;
pub(crate) mod replication;
pub(crate) mod sponsorship;
