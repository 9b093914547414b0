//! What an open home does about hubs.

pub mod api;
pub(crate) mod backups;
pub(crate) mod confirmations;
pub(crate) mod contacts;
pub(crate) mod directory;
pub(crate) mod employer;
pub(crate) mod following;
pub(crate) mod held;
pub mod membership;
pub(crate) mod node;
pub(crate) mod nodes;
pub(crate) mod observed;
pub(crate) mod reading;
mod series;
