//! At a hub: the members whom the operator has erased, until each workspace has erased them too.

use std::collections::BTreeMap;

use knackmesh_protocol::{id::NodeId, key::PublicKey};
use serde::{Deserialize, Serialize};

use crate::{
    api::{Error, privacy::ErasedMember},
    service::OpenHome,
    store::records::{self, Prefix},
};

const PENDING: Prefix<Pending> = records::ERASED_MEMBERS.of();

#[derive(Serialize, Deserialize)]
struct Pending {
    view: PublicKey,
    addresses: Vec<String>,
    /// The workspaces that have yet to erase her, each with the number by which it knows her.
    workspaces: BTreeMap<String, u64>,
}

impl OpenHome {
    /// The caller commits.
    pub(crate) fn pass_erasure_on(
        &self,
        view: PublicKey,
        addresses: Vec<String>,
        party_at: impl Fn(&NodeId) -> u64,
    ) -> Result<(), Error> {
        let open = self.hosted_workspaces()?.into_values().filter(|hosted| !hosted.is_closed);
        let workspaces = BTreeMap::from_iter(open.map(|hosted| (hosted.id, party_at(&hosted.node))));
        if !workspaces.is_empty() {
            self.store.put(&PENDING.at(view), &Pending { view, addresses, workspaces })?;
        }
        Ok(())
    }

    pub(crate) fn cancel_passed_erasure(&self, view: &PublicKey) -> Result<(), Error> {
        Ok(self.store.remove(&PENDING.at(view))?)
    }

    /// Records whom a workspace has erased, and returns whom it has not.
    pub(crate) fn settle_erased_members(
        &mut self,
        id: &str,
        done: &[PublicKey],
    ) -> Result<Vec<ErasedMember>, Error> {
        let mut due = Vec::new();
        for (key, mut one) in self.store.settings_under(PENDING)? {
            let (hosted, before, is_done) =
                (self.hosted_workspaces()?, one.workspaces.len(), done.contains(&one.view));
            one.workspaces.retain(|other, _| {
                !(is_done && other == id) && hosted.get(other).is_some_and(|hosted| !hosted.is_closed)
            });
            if one.workspaces.is_empty() {
                self.store.remove(&PENDING.at(key))?;
                self.store.flush_erased()?;
                self.erasures.has_stale_copies = true;
            } else if one.workspaces.len() < before {
                self.store.put(&PENDING.at(key), &one)?;
            }
            let Pending { view, addresses, workspaces } = one;
            due.extend(workspaces.get(id).map(|party| ErasedMember { view, addresses, party: *party }));
        }
        Ok(due)
    }
}
