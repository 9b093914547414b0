//! The durable steps by which conversations follow a member to another hub.

use knackmesh_protocol::{
    hub::{HubAddress, moves::Moved, request::Found},
    id::NodeId,
    key::PublicKey,
};
use serde::{Deserialize, Serialize};

use crate::api::{carried::Cbor, method::methods};

/// A change of address that a searcher's node has not confirmed.
#[derive(Clone, Serialize, Deserialize)]
pub struct UnconfirmedMove {
    pub to: NodeId,
    /// That node's hubs, where they are known.
    pub hubs: Vec<HubAddress>,
    pub moved: Moved,
    /// Its open conversations, as the key of the searcher and that of the conversation.
    pub open: Vec<(PublicKey, PublicKey)>,
}

methods! {
    ListUnconfirmedMoves "list_unconfirmed_moves" {} -> Vec<UnconfirmedMove> where Internal => |home, _| home.unconfirmed_moves();
    ConfirmMove "confirm_move" (UnconfirmedMove) -> () where Internal => |home, p| home.confirm_move(&p.0);
    /// The views in conversations that go on, and whose last known hub is this one.
    ListViewsAtHub "list_views_at_hub" { hub: NodeId } -> Vec<PublicKey> where Computer, Internal => |home, p| home.views_at_hub(&p.hub);
    /// Lets conversations follow the summaries that a hub has found.
    FollowSummaries "follow_summaries" { found: Cbor<Found> } -> () where Computer, Internal => |home, p| home.follow_summaries(&p.found.0);
}
