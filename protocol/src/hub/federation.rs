//! What partner hubs exchange: the lists that each has signed.
//!
//! Specification: `spec/hub-federation.md`.

use serde::{Deserialize, Serialize};

use super::{HubAddress, directory::Directory, succession::Succession};
use crate::{
    id::NodeId,
    key::PublicKey,
    limits::{HUB_TEXT_BYTES_MAX, MANIFEST_BYTES_MAX, MANIFEST_SUCCESSORS_MAX, PARTNERS_MAX},
    signed::{Signed, Statement},
    time::Timestamp,
};

/// Where a hub is, whom it follows, and which keys it has replaced. The hub's node key signs it.
///
/// It does not expire, so a hub that has ended still connects its partners.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Manifest {
    /// The hub's node key.
    pub hub: PublicKey,
    /// When it was signed. A later one replaces an earlier one.
    pub issued: Timestamp,
    /// Where the hub is.
    pub address: HubAddress,
    /// The node keys of its direct partners, and for each whether it follows that hub's partners too.
    pub partners: Vec<(PublicKey, bool)>,
    /// Organisations' keys that were replaced.
    pub successors: Vec<Succession>,
}

impl Statement for Manifest {
    const DOMAIN: &'static str = "hub manifest";
    const BYTES_MAX: usize = MANIFEST_BYTES_MAX;

    fn signer(&self) -> PublicKey {
        self.hub
    }
}

impl Manifest {
    /// Whether it is within its bounds, and the address is its signer's.
    pub fn is_legal(&self) -> bool {
        self.address.is_legal()
            && self.address.node == NodeId::of(&self.hub)
            && self.partners.len() <= PARTNERS_MAX
            && self.successors.len() <= MANIFEST_SUCCESSORS_MAX
            && self.successors.iter().all(|one| one.hub == self.hub && one.is_legal())
    }
}

/// A hub's node key, and `issued` of the directory and of the manifest that are held of it.
pub type Version = (PublicKey, Option<Timestamp>, Option<Timestamp>);

/// What a hub tells a hub that it follows.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Greeting {
    /// Where the sender is.
    pub address: HubAddress,
    /// The sender's name.
    pub name: String,
    /// Whether it asks the receiver's operator to follow it in return.
    pub asks: bool,
    /// Its own lists, and those of all hubs that it follows.
    pub versions: Vec<Version>,
}

impl Greeting {
    /// Whether it is within its bounds.
    pub fn is_legal(&self) -> bool {
        self.address.is_legal()
            && self.name.len() <= HUB_TEXT_BYTES_MAX
            && self.versions.len() <= 1 + PARTNERS_MAX
    }
}

/// The answer to a [`Greeting`]: the lists of which the receiver holds a later version.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Update {
    /// Whether the receiver follows the sender, and so reports its changes to it.
    pub follows: bool,
    /// Each is signed by its own hub.
    pub directories: Vec<Signed<Directory>>,
    /// Likewise.
    pub manifests: Vec<Signed<Manifest>>,
    /// Whether further ones did not fit.
    pub more: bool,
}
