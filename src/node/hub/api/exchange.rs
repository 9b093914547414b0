//! The durable steps of exchanging messages with hubs.

use knackmesh_protocol::{
    hub::{HubAddress, request::Stored},
    id::{Id, NodeId},
    key::PublicKey,
    time::Timestamp,
};
use serde::{Deserialize, Serialize};

use crate::api::carried::Cbor;

/// What one key sends and fetches at one hub.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Channel {
    pub hub: HubAddress,
    /// Whose mailbox it is.
    pub member: PublicKey,
    /// The sent inquiry whose conversation it carries; `None` for the owner's mailbox.
    pub inquiry: Option<Id>,
    /// Whether messages are expected, and not only erasure requests.
    pub is_open: bool,
    /// The parcels to leave there, oldest first, each with its inquiry.
    pub parcels: Vec<(u64, Id)>,
}

/// The conversations of a workspace that have changed.
#[derive(Debug, Serialize, Deserialize)]
pub struct ChannelChanges {
    /// Each inquiry, and whether the hub has a message for it.
    pub inquiries: Vec<(Id, bool)>,
    /// All their channels.
    pub channels: Vec<Channel>,
}

/// What duties wait for. Each counter grows when its event happens.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Signals {
    /// The channels may have changed.
    pub changed: u64,
    /// In a workspace: single conversations have changed, or have news at its hub.
    pub conversations: u64,
    /// The owner looked at inquiries, or a workspace's hub rang.
    pub asked: u64,
    /// A hub was connected.
    pub connected: u64,
    /// The home's own records changed.
    pub stored: u64,
    /// A peer came or went, or a hub began or ceased to answer over HTTPS.
    pub peers: u64,
    pub has_peers: bool,
    /// A summary or a tombstone was admitted or removed.
    pub summaries: u64,
    /// A request or the operator changed what this node's hub holds.
    pub served: u64,
    /// An issuer changed a status list at this node's hub.
    pub statuses: u64,
    /// The hub queued an e-mail with a code.
    pub codes: u64,
    /// When the hub's next notification is due.
    pub mail_at: Option<Timestamp>,
    /// The settings were reloaded or the wall clock jumped, so any due time may be wrong.
    pub reset: u64,
}

/// One of the actions that leave a parcel at a hub, and how many there are; `None` when it no longer goes there.
#[derive(Clone, Serialize, Deserialize)]
pub struct SealParcel {
    pub number: u64,
    pub hub: NodeId,
    pub step: usize,
}

/// Makes fetched messages durable, and returns the actions that answer them.
#[derive(Clone, Serialize, Deserialize)]
pub struct TakeMessages {
    pub hub: NodeId,
    pub inquiry: Option<Id>,
    pub messages: Cbor<Vec<Stored>>,
}
