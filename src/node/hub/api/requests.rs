//! The durable steps of sending requests to other nodes through a hub, and of answering theirs.

use knackmesh_protocol::{
    hub::{
        HubAddress,
        request::{Action, Stored},
    },
    id::{Id, NodeId},
};
use serde::{Deserialize, Serialize};

use crate::api::{
    carried::{Bytes, Cbor},
    method::methods,
};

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

methods! {
    /// What waits for other nodes, in the order in which each is to get it.
    ListUnanswered "list_unanswered" {} -> Vec<Unanswered> => |node, _| node.unanswered();
    /// One of the requests of a subject; `None` when it is no longer to be sent.
    GetRequest "get_request" { to: NodeId, subject: Subject, step: usize } -> Option<Bytes> => |node, p| node.request_about(&p);
    /// Records the receiver's response; without one, that a hub has taken the request.
    NoteResponse "note_response" { to: NodeId, subject: Subject, response: Option<Bytes> } -> ()
        => |node, p| node.note_response(&p);
    /// Handles requests that waited at a hub, and returns the actions that answer them.
    AnswerRequests "answer_requests" { messages: Cbor<Vec<Stored>> } -> Cbor<Vec<Action>>
        => |node, p| Box::pin(node.answer_requests(&p)).await;
    /// Remembers where a node is a member.
    NoteNodeHub "note_node_hub" { node: NodeId, hub: HubAddress } -> () => |home, p| home.note_node_hub(p.node, p.hub);
    /// The hubs of a node, as far as they are known.
    GetNodeHubs "get_node_hubs" { node: NodeId } -> Vec<HubAddress> => |home, p| home.hubs_of_node(&p.node);
}
