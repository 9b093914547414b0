//! A hub's statement that an organisation has replaced its key.
//!
//! Specification: `spec/hub-succession.md`.

use serde::{Deserialize, Serialize};

use crate::{
    key::{Did, PublicKey},
    limits::HOSTED_STATUS_LIST_VALID_MS,
    time::Timestamp,
};

/// One replacement. It counts as an entry of its hub's [manifest](super::federation::Manifest).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Succession {
    /// The DID that was replaced.
    pub old: Did,
    /// The DID that replaces it.
    pub new: Did,
    /// The new node key, which holders ask for their certificates.
    pub node: PublicKey,
    /// The name of the new key's folder at the hub.
    pub folder: String,
    /// The node key of the hub whose operator approved it.
    pub hub: PublicKey,
    /// When it was approved.
    pub at: Timestamp,
    /// Whether the old key is merely lost, so that nobody else has it.
    pub is_lost: bool,
}

impl Succession {
    /// A proposal. The hub sets `hub` and `at` when its operator approves.
    pub fn new(old: Did, new: Did, node: PublicKey, folder: String, is_lost: bool) -> Self {
        Succession { old, new, node, folder, hub: node, at: Timestamp::EPOCH, is_lost }
    }

    /// Whether it names two different Ed25519 `did:key`s and a folder.
    pub fn is_legal(&self) -> bool {
        self.old != self.new
            && [&self.old, &self.new].iter().all(|did| did.public_key().is_some())
            && self.folder.len() == 32
            && self.folder.bytes().all(|digit| matches!(digit, b'0'..=b'9' | b'a'..=b'f'))
    }

    /// Whether the old key's certificates still count: it is lost, and its last status lists may not have expired.
    pub fn is_recognised(&self, now: Timestamp) -> bool {
        self.is_lost && now < self.at.plus_ms(HOSTED_STATUS_LIST_VALID_MS)
    }
}

/// The last replacement in the chain that begins at `did`. `None` if there is none, or the chain is a cycle.
///
/// Of two entries for one DID, the first counts.
pub fn latest<'a>(all: &'a [Succession], did: &Did) -> Option<&'a Succession> {
    let of = |did: &Did| all.iter().find(|one| one.old == *did);
    let mut last = of(did)?;
    for _ in all {
        match of(&last.new) {
            Some(next) => last = next,
            None => return Some(last),
        }
    }
    None
}
