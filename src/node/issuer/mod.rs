//! Issuing credentials, and their status.

mod addresses;
pub mod api;
mod authority;
mod check_links;
mod classes;
pub mod collections;
pub(crate) mod copies;
mod erasure;
pub(crate) mod escrow;
mod holders;
pub(crate) mod issuance;
mod mailing;
pub(crate) mod node;
mod notices;
mod once;
mod openid4vci;
pub(crate) mod pickups;
pub(crate) mod register;
mod roll;
mod versions;
