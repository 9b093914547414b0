//! A hub's copies of its partners' status lists, which it shares with its workspaces.

use knackmesh_protocol::{key::PublicKey, retrieval::Tag};

use crate::{
    api::{Error, carried::Cbor, hub::mirror::MirrorLists},
    clock::now,
    fetch::share_mirrored_list,
    node::Node,
};

impl Node {
    pub(crate) fn count_status_changes(&mut self, partners: &[PublicKey]) -> Result<(u64, Vec<u64>), Error> {
        let own = self.own.identity.node.public();
        let (server, store) = self.operated_hub()?;
        let count = |hub: &PublicKey| server.hub.status_changes(&store.mailboxes(), hub);
        Ok((count(&own)?, partners.iter().map(count).collect::<Result<Vec<u64>, _>>()?))
    }

    pub(crate) fn mirrored_tags(&mut self, partner: &PublicKey) -> Result<Option<Cbor<Vec<Tag>>>, Error> {
        Ok(self.moderate(|hub, table| hub.mirrored_tags(table, partner))?.map(Cbor))
    }

    pub(crate) fn mirror_lists(&mut self, page: MirrorLists) -> Result<(), Error> {
        let kept =
            self.moderate(|hub, table| hub.mirror_lists(table, now(), &page.hub, &page.sender, page.lists))?;
        if let Some(server) = self.hub_server.as_mut().filter(|server| server.settings.workspaces.is_some()) {
            for (url, signed, text) in kept {
                share_mirrored_list(self.own.home.served_lists(), &url, signed, text);
                server.statuses += 1;
            }
        }
        Ok(())
    }
}
