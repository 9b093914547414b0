//! Team contracts.

pub mod api;
pub(crate) mod contract;
mod erasure;
pub(crate) mod node;
pub(crate) mod replication;
pub(crate) mod sponsorship;
