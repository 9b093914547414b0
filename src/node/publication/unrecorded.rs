//! Erasure for a restored home, which does not know whom its owner answered after the backup.

use std::collections::BTreeSet;

use knackmesh_protocol::{
    id::NodeId,
    key::PublicKey,
    limits::INVITATION_CLOCK_SKEW_MAX_MS,
    message::Response,
    recall::{self, Recall},
    signed::Signed,
    time::Timestamp,
};

use crate::{
    api::{DeletionRow, Error},
    clock::now,
    open_home::OpenHome,
    store::{Act, Deletion, Recipient, StoreError, records},
};

impl OpenHome {
    /// Asks every connected node but hubs, which receive no presentations. A member's request also stays pending.
    pub(crate) fn request_erasure_of_unrecorded(
        &mut self,
        connected: &BTreeSet<NodeId>,
    ) -> Result<(), Error> {
        if self.record_gap()?.is_none() {
            return Ok(());
        }
        let mut hubs: BTreeSet<NodeId> = self.memberships()?.into_iter().map(|one| one.hub.node).collect();
        if !hubs.is_empty() {
            self.store.put(records::UNRECORDED_ERASURE, &now())?;
        }
        hubs.extend(self.all_joined_hubs()?.into_iter().map(|one| one.hub.node));
        for node in connected.difference(&hubs) {
            let Some(seeker) = node.key() else { continue };
            self.request_erasure(&Recipient { seeker, node: node.clone() }, true, now())?;
        }
        Ok(())
    }

    /// The pending request to all whom the home does not know. Nobody can confirm it for all of them.
    pub(super) fn unrecorded_deletion(&self) -> Result<Option<DeletionRow>, StoreError> {
        Ok(self.unrecorded_asked()?.map(|since| DeletionRow {
            node: DeletionRow::UNKNOWN_NODE.to_owned(),
            what: "presented".to_owned(),
            to: None,
            since,
            confirmed: None,
            trouble: None,
        }))
    }

    /// That request for a searcher who writes in a conversation that the home does not know, unless the owner has consented since.
    pub(crate) fn unrecorded_erasure(
        &self,
        searcher: &PublicKey,
    ) -> Result<Option<Signed<Recall>>, StoreError> {
        let Some(asked) = self.unrecorded_asked()? else { return Ok(None) };
        let last = self.store.consents.last(searcher.did().as_str())?;
        let has_consented = last.is_some_and(|last| last.act != Act::Withdrawn && last.at > asked);
        let at = asked.plus_ms(INVITATION_CLOCK_SKEW_MAX_MS);
        Ok((!has_consented).then(|| recall::sign(&self.identity.view, *searcher, at)))
    }

    /// Records a searcher's response if it confirms that request.
    pub(crate) fn confirm_unrecorded_erasure(
        &self,
        searcher: &PublicKey,
        response: &[u8],
    ) -> Result<(), StoreError> {
        let (Some(since), Ok(Response::Deleted(word))) =
            (self.unrecorded_asked()?, Response::decode(response))
        else {
            return Ok(());
        };
        let word = word.body();
        if self.unrecorded_erasure(searcher)?.is_some_and(|recall| recall.id() == word.tombstone) {
            let deletion = Deletion { seeker: Some(*searcher), since, confirmed: Some(now()), trouble: None };
            // Under one key, so that further signatures add no rows.
            self.store.consents.ask(word.tombstone, &NodeId::of(searcher), &deletion)?;
        }
        Ok(())
    }

    fn unrecorded_asked(&self) -> Result<Option<Timestamp>, StoreError> {
        if self.record_gap()?.is_none() { Ok(None) } else { self.store.get(records::UNRECORDED_ERASURE) }
    }
}
