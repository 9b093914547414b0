//! Hubs: always-on nodes that store sealed messages for their members, and announce the leases that members signed beforehand.
//!
//! A hub holds no key of a member. Specification: `spec/hub.md`.

pub mod alerts;
pub mod audience;
pub mod card;
pub mod cases;
pub mod directory;
pub mod endings;
pub mod federation;
pub mod following;
pub mod memory;
pub mod mirror;
#[doc(hidden)]
pub mod moderation;
pub mod moves;
pub mod pass;
pub mod postings;
pub mod profiles;
pub mod request;
pub mod rules;
pub mod sealed;
pub mod series;
pub mod signing;
pub mod storage;
pub mod succession;
#[doc(hidden)]
pub mod trends;
pub mod withdrawals;

use serde::{Deserialize, Serialize};

use crate::{
    id::NodeId,
    limits::{ADDRESS_BYTES_MAX, ADDRESSES_MAX, HUB_TEXT_BYTES_MAX},
    posting::Details,
};

/// Where a hub is.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct HubAddress {
    /// Its peer id, which is its identity.
    pub node: NodeId,
    /// Its multiaddresses. Without any, it is looked up in the DHT.
    pub addresses: Vec<String>,
    /// The origin of its HTTPS server, such as `https://guild.example`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub url: Option<String>,
}

impl Details {
    /// The hub that hosts the posting. Only its peer id is stated, so that no posting can direct a reader to a URL or an address.
    pub fn hub(&self) -> Option<HubAddress> {
        self.hub_node.clone().map(HubAddress::of)
    }
}

impl HubAddress {
    /// A hub of which only the peer id is known.
    pub fn of(node: NodeId) -> Self {
        HubAddress { node, addresses: Vec::new(), url: None }
    }

    /// Whether it is within its bounds.
    pub fn is_legal(&self) -> bool {
        self.addresses.len() <= ADDRESSES_MAX
            && self.addresses.iter().all(|address| address.len() <= ADDRESS_BYTES_MAX)
            && self.url.as_ref().is_none_or(|url| url.len() <= HUB_TEXT_BYTES_MAX)
    }
}
