//! Requests and reports about hubs.

pub mod backups;
pub mod confirmations;
pub mod console;
pub mod directory;
pub mod employer;
pub mod exchange;
pub mod feeds;
pub mod health;
pub mod index;
pub mod membership;
pub mod mirror;
pub mod moves;
pub mod observed;
pub mod operation;
pub mod partners;
pub mod referrals;
pub mod requests;
pub mod search;
pub mod series;
pub mod site;
pub mod statistics;
mod vault;
