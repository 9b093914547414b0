//! Status lists that hubs mirror for their partners, and their use by a holder.

use knackmesh_protocol::key::PublicKey;

#[derive(Clone, serde::Serialize, serde::Deserialize)]
pub struct MirrorLists {
    pub hub: PublicKey,
    pub sender: PublicKey,
    pub lists: Vec<String>,
}
