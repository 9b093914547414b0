//! The hubs of other nodes, as their postings, invitations and sealed requests named them.

use knackmesh_protocol::{
    hub::HubAddress,
    id::NodeId,
    limits::{HUBS_MAX, NODE_HUBS_KEPT_MAX},
};

use crate::{
    api::{Error, hub::requests::with_hub},
    open_home::OpenHome,
    store::{StoreError, records},
};

#[knackmesh_macros::operations]
impl OpenHome {
    pub(crate) fn node_hubs(&self) -> Result<Vec<(NodeId, Vec<HubAddress>)>, StoreError> {
        Ok(self.store.get(records::NODE_HUBS)?.unwrap_or_default())
    }

    /// The hubs of a node, as far as they are known.
    #[operation(name = GetNodeHubs)]
    pub(crate) fn hubs_of_node(&self, node: &NodeId) -> Result<Vec<HubAddress>, Error> {
        Ok(self
            .node_hubs()?
            .into_iter()
            .find(|(known, _)| known == node)
            .map(|(_, hubs)| hubs)
            .unwrap_or_default())
    }

    /// Remembers where a node is a member.
    ///
    /// Adds a hub that somebody named. It comes first, and keeps addresses that are known already.
    #[operation(role = Anyone)]
    pub(crate) fn note_node_hub(&mut self, node: NodeId, mut hub: HubAddress) -> Result<(), Error> {
        let mut hubs = self.hubs_of_node(&node)?;
        let known = hubs.iter().position(|known| known.node == hub.node).map(|at| hubs.remove(at));
        if let Some(known) = known.filter(|_| hub.addresses.is_empty()) {
            hub = known;
        }
        hubs.insert(0, hub);
        self.set_node_hubs(node, hubs)
    }

    /// Their URLs are dropped: another node must not make this one ask a web server of its choice.
    pub(crate) fn set_node_hubs(&mut self, node: NodeId, mut hubs: Vec<HubAddress>) -> Result<(), Error> {
        hubs.truncate(HUBS_MAX);
        hubs.iter_mut().for_each(|hub| hub.url = None);
        let (mut all, entry) = (self.node_hubs()?, (node, hubs));
        if entry.0 == self.identity.node_id || all.contains(&entry) {
            return Ok(());
        }
        all.retain(|(known, _)| *known != entry.0);
        all.push(entry);
        all.drain(..all.len().saturating_sub(NODE_HUBS_KEPT_MAX));
        self.has_posted = true;
        Ok(self.store.put(records::NODE_HUBS, &all)?)
    }

    /// An invitation that ends in this node's peer id, with the hub at which it is reached.
    pub(crate) fn invitation_text(&self, invitation: &impl ToString) -> Result<String, Error> {
        Ok(with_hub(invitation.to_string(), self.inviting_hub()?))
    }

    /// The hub that the home's invitations name.
    pub(crate) fn inviting_hub(&self) -> Result<Option<NodeId>, Error> {
        let used = self.used_hubs()?.into_iter().map(|one| one.hub.node);
        Ok(used.chain(self.joined_hubs()?.into_iter().map(|one| one.hub.node)).next())
    }
}
