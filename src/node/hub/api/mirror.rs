//! Status lists that hubs mirror for their partners, and their use by a holder.

use knackmesh_protocol::key::PublicKey;

#[derive(Clone, serde::Serialize, serde::Deserialize)]
pub struct MirrorLists {
    pub hub: PublicKey,
    pub sender: PublicKey,
    pub lists: Vec<String>,
}

pub use crate::{
    hub::node::mirror::{CountStatusChanges, GetMirroredTags, ListEndingStatuses},
    search::proofs::ListMirrors,
    wallet::status::ListStaleCredentials,
};
