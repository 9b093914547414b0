//! At a hub: the erased members, until each workspace has erased them too, and the search for their issuers before that.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    hub::{
        moderation::MemberRecord,
        request::{HostedIssuer, Response},
    },
    id::{Id, NodeId},
    key::PublicKey,
    limits::{HOSTED_ISSUERS_MAX, ISSUER_LOOKUP_TTL_MS, ISSUER_LOOKUP_WAIT_MS},
    time::Timestamp,
};
use serde::{Deserialize, Serialize};

use crate::{
    api::{
        Error,
        privacy::{ErasedMember, RegisterMatch},
        workspace::Hosted,
    },
    clock::now,
    open_home::OpenHome,
    store::records::{self, Prefix},
};

const PENDING: Prefix<Pending> = records::ERASED_MEMBERS.of();

#[derive(Serialize, Deserialize)]
struct Pending {
    view: PublicKey,
    addresses: Vec<String>,
    node: Option<NodeId>,
    own_request: Option<Id>,
    /// The workspaces that have yet to erase her, each with the number by which it knows her.
    workspaces: BTreeMap<String, u64>,
}

/// A search for a member's addresses in the registers of the workspaces. It is only in memory.
pub(crate) struct Lookup {
    began: Timestamp,
    addresses: Vec<String>,
    unanswered: BTreeMap<String, Hosted>,
    found: Vec<HostedIssuer>,
}

impl Lookup {
    /// `Done` while workspaces are waited for.
    pub fn response(&self) -> Response {
        if !self.unanswered.is_empty() && now().since_ms(self.began) < ISSUER_LOOKUP_WAIT_MS {
            return Response::Done;
        }
        Response::Issuers {
            found: self.found.iter().take(HOSTED_ISSUERS_MAX).cloned().collect(),
            complete: self.unanswered.is_empty() && self.found.len() <= HOSTED_ISSUERS_MAX,
        }
    }
}

fn addresses_of(member: &MemberRecord) -> Vec<String> {
    let for_recovery = member.vault.as_ref().and_then(|vault| vault.recovery_address.as_ref());
    member.address.iter().chain(for_recovery).map(|one| one.to_lowercase()).collect()
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// The lookup for a member, unless it is too old to be repeated.
    pub(crate) fn lookup_of(&mut self, view: &PublicKey) -> Option<&Lookup> {
        self.expire_lookups();
        self.erasures.lookups.get(view)
    }

    fn expire_lookups(&mut self) {
        self.erasures.lookups.retain(|_, one| now().since_ms(one.began) < ISSUER_LOOKUP_TTL_MS);
    }

    pub(crate) fn begin_lookup(&mut self, member: &MemberRecord) -> Result<(), Error> {
        let addresses = addresses_of(member);
        let open = self
            .hosted_workspaces()?
            .into_values()
            .filter(|hosted| !hosted.is_closed && !addresses.is_empty());
        let unanswered = BTreeMap::from_iter(open.map(|hosted| (hosted.id.clone(), hosted)));
        self.erasures
            .lookups
            .insert(member.view, Lookup { began: now(), addresses, unanswered, found: Vec::new() });
        Ok(())
    }

    /// At a hub: the members and addresses that a workspace has yet to look for, after its `answers`.
    ///
    /// Records a workspace's answers, and returns what it has not answered.
    #[operation(Computer, Internal)]
    pub(crate) fn settle_lookups(
        &mut self,
        id: &str,
        answers: Vec<(PublicKey, Option<RegisterMatch>)>,
    ) -> Result<Vec<(PublicKey, Vec<String>)>, Error> {
        self.expire_lookups();
        for (view, answer) in answers {
            if let Some(lookup) = self.erasures.lookups.get_mut(&view)
                && let Some((hosted, found)) = lookup.unanswered.remove(id).zip(answer)
            {
                lookup.found.push(HostedIssuer::new(
                    found.issuer,
                    hosted.name,
                    hosted.node,
                    found.is_collected,
                ));
            }
        }
        let open = self.erasures.lookups.iter().filter(|(_, one)| one.unanswered.contains_key(id));
        Ok(open.map(|(view, one)| (*view, one.addresses.clone())).collect())
    }

    /// The caller commits.
    pub(crate) fn pass_erasure_on(
        &self,
        member: &MemberRecord,
        own_request: Option<Id>,
        party_at: impl Fn(&NodeId) -> u64,
    ) -> Result<(), Error> {
        let (view, addresses, node) = (member.view, addresses_of(member), member.node.parse().ok());
        let open = self.hosted_workspaces()?.into_values().filter(|hosted| !hosted.is_closed);
        let workspaces = BTreeMap::from_iter(open.map(|hosted| (hosted.id, party_at(&hosted.node))));
        // Her own request must not replace the operator's, which goes further.
        let is_covered =
            own_request.is_some() && (addresses.is_empty() || self.store.has(&PENDING.at(view))?);
        if !workspaces.is_empty() && !is_covered {
            self.store.put(&PENDING.at(view), &Pending { view, addresses, node, own_request, workspaces })?;
        }
        Ok(())
    }

    pub(crate) fn cancel_passed_erasure(&self, view: &PublicKey) -> Result<(), Error> {
        Ok(self.store.remove(&PENDING.at(view))?)
    }

    /// At a hub: whom a workspace has yet to erase, after those that are `done`.
    ///
    /// Records whom a workspace has erased, and returns whom it has not.
    #[operation(Computer, Internal)]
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
            let Pending { view, addresses, node, own_request, workspaces } = one;
            let party = workspaces.get(id).copied();
            due.extend(party.map(|party| ErasedMember { view, addresses, party, node, own_request }));
        }
        Ok(due)
    }
}
