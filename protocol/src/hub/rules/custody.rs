//! Which orders count in an organisation's name: none by a replaced key, and for a hosted one only those of its workspace.
//!
//! A workspace's backup has its keys, so a signature alone does not show that the organisation is acting.
//!
//! Specification: `spec/hub-succession.md`.

use std::collections::BTreeSet;

use super::{Failure, Hub, Outcome, Result, folders, hosting, organisations, require, succession};
use crate::{
    hub::{
        request::{Action, Denial, Order},
        storage::Storage,
    },
    id::NodeId,
    key::Did,
    notice::NoticeItem,
    peer::Contact,
    time::Timestamp,
};

#[derive(Default)]
pub(super) struct Custody {
    /// The nodes of the workspaces that are hosted and not moving out.
    workspaces: BTreeSet<NodeId>,
    /// Whether the present request is a call from one of the hub's workspaces.
    is_local: bool,
}

impl Hub {
    /// Names the workspaces that are hosted and not moving out.
    #[doc(hidden)]
    pub fn set_workspaces(&mut self, nodes: BTreeSet<NodeId>) {
        self.custody.workspaces = nodes;
    }

    /// [`Hub::handle`] for a call from a workspace, which has not crossed a network.
    #[doc(hidden)]
    pub fn handle_hosted(
        &mut self,
        storage: &mut dyn Storage,
        now: Timestamp,
        from: &Contact,
        bytes: &[u8],
    ) -> Result<Outcome> {
        self.custody.is_local = true;
        let outcome = self.handle(storage, now, from, bytes);
        self.custody.is_local = false;
        outcome
    }

    pub(super) fn check_custody(
        &self,
        storage: &dyn Storage,
        from: &Contact,
        order: &Order,
    ) -> Result<(), Failure> {
        use Action::{Host, Introduce, Notify, Proxy, Put, Receive, Respond, Search, Send, Unhost, Upload};
        let (is_statement, mut dids) = match &order.action {
            Host(posting) => {
                (true, Vec::from_iter(posting.leases.first().map(|one| one.body().by().clone())))
            }
            Introduce(introduction) => (true, vec![introduction.body().root.did()]),
            Upload { .. } | Put { .. } | Search(_) | Send { notifies: true, .. } => (true, Vec::new()),
            Action::Scores(_) | Action::Profiles { .. } | Action::Summaries(_) | Action::Outdated(_) => {
                (true, vec![order.signer.did()])
            }
            Receive { .. } | Respond { .. } => (false, vec![order.signer.did()]),
            Unhost { .. } | Notify { .. } | Proxy { .. } | Send { .. } => (false, Vec::new()),
            _ => return Ok(()),
        };
        let is_outside = !self.custody.is_local && !self.custody.workspaces.is_empty();
        for node in [&NodeId::of(&order.signer), &from.node] {
            require(!(is_outside && self.custody.workspaces.contains(node)), Denial::NotMember)?;
            dids.extend(succession::did_of(storage, node)?);
        }
        for mut did in dids {
            if succession::is_replaced(storage, &did)? {
                require(!is_statement, Denial::NotMember)?;
                did = succession::lineage(storage, &did)?.swap_remove(0);
            }
            require(!(is_outside && self.has_workspace(storage, &did)?), Denial::NotMember)?;
        }
        // The folder's key is enough to end a link or to replace a status list.
        if let Upload { folder, .. } = &order.action {
            let name = folder.name();
            require(!succession::is_frozen(storage, &name)?, Denial::NotMember)?;
            for node in self.custody.workspaces.iter().filter(|_| is_outside) {
                require(folders::name_of(storage, node)?.as_ref() != Some(&name), Denial::NotMember)?;
            }
        }
        Ok(())
    }

    /// Whether this is a posting in a hosted organisation's name that its workspace has not brought.
    pub(super) fn bypasses_workspace(&self, storage: &dyn Storage, item: &NoticeItem) -> Result<bool> {
        let NoticeItem::Notice(lease) = item else { return Ok(false) };
        Ok(self.has_workspace(storage, lease.body().by())? && !hosting::has_lease(storage, lease)?)
    }

    fn has_workspace(&self, storage: &dyn Storage, did: &Did) -> Result<bool> {
        let workspaces = &self.custody.workspaces;
        Ok(!workspaces.is_empty()
            && organisations::load(storage, did)?
                .is_some_and(|record| record.keys.iter().any(|key| workspaces.contains(&NodeId::of(key)))))
    }
}
