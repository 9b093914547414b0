//! Hubs, with real nodes.

mod bars;
mod board;
mod capacity;
pub(crate) mod fixture;
mod index;
mod leases;
pub(crate) mod mailbox;
mod member;
mod ninety_days;
mod outage;
mod postings;
mod search;
mod server;
mod table;
mod team;
mod truth;
mod versions;
