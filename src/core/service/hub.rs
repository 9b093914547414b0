//! What an open home does about hubs.

mod employer;
pub(crate) mod membership;
mod observed;
mod nodes;
mod series;
