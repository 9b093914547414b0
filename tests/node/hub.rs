//! Hubs, with real nodes.

pub(crate) mod fixture;
mod leases;
pub(crate) mod mailbox;
mod member;
mod members_only;
mod ninety_days;
mod server;
