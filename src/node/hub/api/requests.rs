//! The durable steps of sending requests to other nodes through a hub, and of answering theirs.

use knackmesh_protocol::{
    hub::HubAddress,
    id::{Id, NodeId},
};
use serde::{Deserialize, Serialize};

/// What a request is about.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub enum Subject {
    /// The item of the outbox with this number.
    Parcel(u64),
    /// A contract, as of this change.
    Team(Id, u64),
}

/// Something for another node that a hub can carry.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Unanswered {
    pub to: NodeId,
    /// The receiver's hubs, where they are known.
    pub hubs: Vec<HubAddress>,
    pub subject: Subject,
    /// How many requests it takes. Only the last one's response counts.
    pub steps: usize,
    /// Whether a hub has taken it. Stated only for a contract.
    pub is_at_hub: bool,
    /// Whether a contract has a step for the receiver, of which her hub is to e-mail her.
    #[serde(default)]
    pub has_step: bool,
}

/// An invitation as a member writes it: `/HUB` follows the peer id that ends it.
pub(crate) fn with_hub(invitation: String, hub: Option<NodeId>) -> String {
    match hub {
        Some(hub) => format!("{invitation}/{hub}"),
        None => invitation,
    }
}

/// Reads the end of an invitation, `PEER` or `PEER/HUB`.
pub fn node_and_hub(text: &str) -> Option<(NodeId, Option<NodeId>)> {
    match text.split_once('/') {
        Some((node, hub)) => Some((node.parse().ok()?, Some(hub.parse().ok()?))),
        None => Some((text.parse().ok()?, None)),
    }
}
