//! The tables of hubs and of their members.

pub(crate) mod mailboxes;
pub(crate) mod routes;
mod series;
