//! An employer's connections to the hubs that it has joined.

use knackmesh_protocol::id::NodeId;
use tracing::warn;

use crate::{
    api::{Error, hub::employer::Admission},
    network,
    runtime::Node,
};

#[knackmesh_macros::operations]
impl Node {
    /// Remembers a hub that has admitted this node, and connects to it.
    #[operation(Computer, role = Anyone)]
    pub(crate) async fn add_joined_hub(&mut self, admission: Admission) -> Result<(), Error> {
        let added = self.own.add_joined_hub(admission);
        self.own.commit(added)?;
        self.connect_joined_hubs().await;
        Ok(())
    }

    /// Forgets a joined hub.
    #[operation(Computer, role = Owner)]
    pub(crate) async fn remove_joined_hub(&mut self, node: NodeId) -> Result<(), Error> {
        let removed = self.own.remove_joined_hub(&node);
        self.own.commit(removed)?;
        self.connect_joined_hubs().await;
        Ok(())
    }

    /// Has every search ask the joined hubs, and the network dial them as it dials bootstrap nodes.
    pub(crate) async fn connect_joined_hubs(&mut self) {
        let hubs = match self.own.joined_hubs() {
            Ok(hubs) => hubs,
            Err(error) => return warn!(%error, "the joined hubs cannot be read, so searches do not ask them"),
        };
        self.peer.set_joined_hubs(hubs.iter().map(|joined| joined.hub.node.clone()));
        let addresses: Vec<String> = hubs.into_iter().flat_map(|joined| joined.hub.addresses).collect();
        if !addresses.is_empty()
            && let Err(error) = self.send(network::Command::Join { addresses }).await
        {
            warn!(%error, "the joined hubs are not dialled");
        }
    }

    /// Where to dial a node if it is a joined hub, which a search asks also while it is not connected.
    pub(crate) fn joined_hub_addresses(&self, node: &NodeId) -> Vec<String> {
        if !self.peer.has_joined(node) {
            return Vec::new();
        }
        // Without them the network looks the hub up.
        let hubs = self.own.joined_hubs().unwrap_or_default();
        hubs.into_iter()
            .filter(|joined| joined.hub.node == *node)
            .flat_map(|joined| joined.hub.addresses)
            .collect()
    }
}
