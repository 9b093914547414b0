//! Issuing credentials, and their status.

pub(crate) mod collections;
pub(crate) mod escrow;
pub(crate) mod issuance;
mod once;
mod openid4vci;
mod pickups;
pub(crate) mod register;
