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
pub mod readers;
pub mod referrals;
pub mod requests;
pub mod search;
pub mod series;
pub mod site;
pub mod statistics;
mod vault;

crate::api::method::operations! {
    hub::backups, hub::confirmations, hub::contacts, hub::directory, hub::employer, hub::following,
    hub::membership, hub::node::alerts, hub::node::audience, hub::node::bars, hub::node::client_mode,
    hub::node::console, hub::node::directory, hub::node::erasure, hub::node::exchange, hub::node::feeds,
    hub::node::hidden, hub::node::inbox, hub::node::mails, hub::node::maintenance, hub::node::mirror,
    hub::node::operation, hub::node::partners, hub::node::passes, hub::node::postings, hub::node::readers, hub::node::reports,
    hub::node::requests, hub::node::searching, hub::node::series, hub::node::server, hub::node::statistics,
    hub::node::syndication, hub::node::trends, hub::node::trial, hub::node::validity, hub::node::workspaces,
    hub::held, hub::node::held, hub::nodes, hub::observed, hub::reading,
}

pub use crate::hub::contacts::{HubNote, OwnHubs};
