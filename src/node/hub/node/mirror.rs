//! A hub's copies of its partners' status lists, which it shares with its workspaces.

use knackmesh_protocol::{key::PublicKey, retrieval::Tag, time::Timestamp};

use crate::{
    api::{Error, carried::Cbor, hub::mirror::MirrorLists},
    clock::now,
    fetch::share_mirrored_list,
    runtime::Node,
};

#[knackmesh_macros::operations]
impl Node {
    /// How often the lists of this hub's issuers have changed, and those of each of these partners.
    #[operation(Computer, WithoutIndex, Internal)]
    pub(crate) fn count_status_changes(&mut self, hubs: &[PublicKey]) -> Result<(u64, Vec<u64>), Error> {
        let own = self.own.identity.node.public();
        let (server, store) = self.operated_hub()?;
        let count = |hub: &PublicKey| server.hub.status_changes(&store.mailboxes(), hub);
        Ok((count(&own)?, hubs.iter().map(count).collect::<Result<Vec<u64>, _>>()?))
    }

    /// The tags of the lists that are held of a partner's issuers; `None` if it has no issuers.
    #[operation(name = GetMirroredTags, Computer, WithoutIndex, Internal)]
    pub(crate) fn mirrored_tags(&mut self, hub: &PublicKey) -> Result<Option<Cbor<Vec<Tag>>>, Error> {
        Ok(self.moderate(|rules, table| rules.mirrored_tags(table, hub))?.map(Cbor))
    }

    #[operation(Computer, WithoutIndex, Internal)]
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

    /// The members whose certificates soon stop verifying, with the issuer's name and the end.
    #[operation(Computer, WithoutIndex, Internal)]
    fn list_ending_statuses(
        &mut self,
        view: Option<PublicKey>,
    ) -> Result<Vec<(PublicKey, String, Timestamp)>, Error> {
        self.moderate(|hub, table| hub.ending_statuses(table, crate::clock::now(), view))
    }
}
