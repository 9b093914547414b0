//! The durable steps of exchanging messages with hubs.

use knackmesh_protocol::{
    hub::{
        HubAddress,
        request::{Action, Denial, Stored},
    },
    id::{Id, NodeId},
    key::PublicKey,
    time::Timestamp,
};
use serde::{Deserialize, Serialize};

use crate::api::{carried::Cbor, method::methods};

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

methods! {
    ListChannels "list_channels" {} -> Vec<Channel> where Internal => |node, _| node.channels().await;
    TakeChannelChanges "take_channel_changes" {} -> ChannelChanges where Computer, Internal => |node, _| node.channel_changes();
    /// Answers when the signals differ from `seen`.
    AwaitSignals "await_signals" { seen: Signals } -> Signals where Internal => |node, p, sender| node.await_signals(p.seen, sender);
    /// Has every channel fetched; with `waits`, it answers when that is done.
    FetchNow "fetch_now" { waits: bool } -> () => |node, p, sender| node.fetch_now(p.waits, sender);
    /// Says that everything was fetched since `Signals::asked` had this value.
    NoteFetched "note_fetched" { asked: u64 } -> () where Internal => |node, p| node.note_fetched(p.asked);
    /// One of the actions that leave a parcel at a hub, and how many there are; `None` when it no longer goes there.
    SealParcel "seal_parcel" { number: u64, hub: NodeId, step: usize } -> Option<(Cbor<Action>, usize)> where Internal
        => |node, p| node.seal_parcel(&p);
    /// Records that a hub took a parcel, or that it is too large for it.
    NoteParcel "note_parcel" { number: u64, is_too_large: bool } -> () where Internal => |node, p| node.note_parcel(&p);
    /// Records why a hub has not taken a message of a sent inquiry.
    NoteDenial "note_denial" { inquiry: Id, denial: Denial } -> () where Internal => |home, p| home.note_denial(p.inquiry, p.denial);
    /// Makes fetched messages durable, and returns the actions that answer them.
    TakeMessages "take_messages" { hub: NodeId, inquiry: Option<Id>, messages: Cbor<Vec<Stored>> } -> Cbor<Vec<Action>> where Internal
        => |node, p| node.take_messages(&p).await;
}
