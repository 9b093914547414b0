//! Issuing credentials, and their status.

pub(crate) mod escrow;
pub(crate) mod issuance;
pub(crate) mod register;
