//! The requests around index hubs: servers that hold everybody, pull their leases from the hubs, and answer searches.
//!
//! Specification: `spec/index-hub.md`.

use serde::{Deserialize, Serialize};

use crate::{
    id::NodeId,
    message::{Envelope, Item},
};

/// The key under which index hubs are providers in the DHT.
pub const PROVIDER_KEY: &[u8] = b"/knack/index-hubs";

/// A place in a hub's feed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Position {
    /// Drawn at each start of the hub. A position of another epoch stands for the beginning.
    pub epoch: u64,
    /// The number of the last change before this place.
    pub serial: u64,
}

/// Asks a node whether it is an index hub, and which ones it uses.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Probe {
    /// The end of the sender's feed, if it is a hub.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub head: Option<Position>,
    /// The sender's own summary or tombstone.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub item: Option<Item>,
    /// Whether the sender is an index hub.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_index: bool,
    /// Whether it asks for the hubs that the receiver pulls from.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub wants_hubs: bool,
}

/// The answer to a [`Probe`].
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Status {
    /// What it holds, if it is an index hub.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub index: Option<Holdings>,
    /// The index hubs that it uses, if it is a hub.
    pub index_hubs: Vec<NodeId>,
    /// The hubs that it pulls from, if they were asked for.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub hubs: Vec<NodeId>,
}

/// What an index hub says of itself. Nothing of it is verified.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Holdings {
    /// The name that its operator gave it.
    pub name: String,
    /// Its summaries.
    pub held: u32,
    /// Whether it has room, and has caught up with its hubs since its start.
    pub complete: bool,
    /// How far it has pulled the sender's feed.
    pub pulled: Position,
    /// Whether it has left out leases of the sender because of its quota.
    pub over_quota: bool,
}

/// Asks a hub for a page of its feed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetChanges {
    /// [`Changes::reached`] of the last page.
    pub after: Position,
}

/// The current items of the members who have changed after a position.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Changes {
    /// Signed summaries.
    pub leases: Vec<Envelope>,
    /// Signed tombstones.
    pub tombstones: Vec<Envelope>,
    /// Where the page ends.
    pub reached: Position,
    /// Whether another follows.
    pub more: bool,
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use proptest::prelude::*;

    use super::*;
    use crate::{limits::MESSAGE_BYTES_MAX, wire};

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn a_changed_probe_is_refused_or_another_one(epoch: u64, serial: u64, at: prop::sample::Index, flip in 1..=255_u8) {
            let probe = Probe { head: Some(Position { epoch, serial }), is_index: true, ..Probe::default() };
            let mut bytes = wire::encode(&probe);
            prop_assert_eq!(&wire::decode::<Probe>(&bytes, MESSAGE_BYTES_MAX).unwrap(), &probe);
            let at = at.index(bytes.len());
            bytes[at] ^= flip;
            prop_assert_ne!(wire::decode::<Probe>(&bytes, MESSAGE_BYTES_MAX).ok(), Some(probe));
        }
    }
}
