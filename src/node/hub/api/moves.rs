//! The durable steps by which conversations follow a member to another hub.

use knackmesh_protocol::{
    hub::{HubAddress, moves::Moved},
    id::NodeId,
    key::PublicKey,
};
use serde::{Deserialize, Serialize};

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
