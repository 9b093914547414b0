//! `did:ebsi`: legal entities in the DID Registry of the European Blockchain Services Infrastructure.
//!
//! The identifier names no server, so the verifier chooses the registry that it asks.
//!
//! Source: EBSI, "DID Method for Legal Entities".

use super::{DidMethod, Source};
use crate::{base58, key::Did};

/// The method, for the list of methods.
pub(super) const METHOD: DidMethod = DidMethod { name: "ebsi", source: Source::Registered(is_legal_entity) };

/// The identifier is multibase of the version, 1, and 16 random bytes.
fn is_legal_entity(did: &Did) -> bool {
    let bytes = did.as_str().strip_prefix("did:ebsi:z").and_then(base58::decode);
    matches!(bytes.as_deref(), Some([1, subject @ ..]) if subject.len() == 16)
}
