//! Issuing credentials, and their status.

pub(crate) mod addresses;
pub mod api;
mod authority;
pub(crate) mod check_links;
pub(crate) mod classes;
pub mod collections;
pub(crate) mod confirmations;
pub(crate) mod copies;
mod corrections;
pub(crate) mod erasure;
pub(crate) mod escrow;
mod holders;
pub(crate) mod issuance;
pub(crate) mod mailing;
pub(crate) mod node;
pub(crate) mod notices;
pub(crate) mod once;
pub(crate) mod openid4vci;
pub(crate) mod pickups;
pub(crate) mod register;
pub(crate) mod roll;
pub(crate) mod versions;
