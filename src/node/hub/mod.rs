//! What an open home does about hubs.

pub mod api;
pub(crate) mod backups;
mod confirmations;
pub(crate) mod directory;
mod employer;
mod following;
pub mod membership;
pub(crate) mod node;
mod nodes;
mod observed;
mod series;
