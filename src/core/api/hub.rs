//! Requests and reports about hubs.

pub mod employer;
pub(crate) mod exchange;
pub mod membership;
pub mod observed;
pub mod operation;
pub(crate) mod requests;
pub mod search;
pub mod series;
pub mod site;
mod vault;
