//! The request by which a holder gets [copies](crate::credential::copy) of a credential from its issuer.
//!
//! It travels only in a sealed message, whose signature shows that the sender is the credential's subject.
//!
//! Specification: `spec/copies.md`.

use serde::{Deserialize, Serialize};

use crate::{key::PublicKey, pickup::Secret};

/// The credential to be copied.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Original {
    /// Its text.
    Credential(String),
    /// The one that the sender collects with this secret, so that claim and request can wait at a hub together.
    Pickup(Secret),
}

/// Asks for the copies of a credential.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetCopies {
    /// The key that they are bound to.
    pub key: PublicKey,
    /// What they copy.
    pub original: Original,
}

impl GetCopies {
    /// The request for copies of `original` that are bound to `key`.
    pub fn new(key: PublicKey, original: Original) -> GetCopies {
        GetCopies { key, original }
    }
}

/// The issuer's answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Copies {
    /// Their texts. The same key gets the same texts again.
    Issued(Vec<String>),
    /// This node issued no such credential to the sender.
    Unknown,
    /// It is revoked or has expired, or a copy would prove nothing.
    Unprovable,
    /// It has copies for as many keys as it may.
    Exhausted,
    /// Not now: it is not collected or not valid yet, or the issuer cannot sign.
    Unavailable,
}
