//! `knack credential`.

pub(super) mod disclosures;
pub(super) mod export;
pub(super) mod keys;
pub(super) mod list;
pub(super) mod portfolio;
pub(super) mod present;
pub(super) mod redeem;
pub(super) mod remove;
