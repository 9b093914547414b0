//! The parts of a contract that a home stores, and what it gives to other members.

use std::collections::BTreeSet;

use knackmesh_protocol::{
    hub::HubAddress,
    id::{Id, NodeId},
    limits::{TEAM_MESSAGE_BYTES_MAX, TEAM_NODES_MAX},
    request::Request,
    team::{Answer, Exchange, Held, Part, State},
    wire,
};
use tracing::debug;

use crate::{
    api::{Error, carried::Bytes},
    clock::now,
    open_home::OpenHome,
    store::StoreError,
};

#[knackmesh_macros::operations]
impl OpenHome {
    /// What a member's node lacks, and what this home does; `None` where it does not hold the contract.
    pub(crate) fn answer_member(&self, exchange: &Exchange) -> Option<Answer> {
        let contract = exchange.contract;
        let own = self.store.teams.ids(contract).ok().filter(|ids| ids.contains(&contract))?;
        let (shared, nodes) = self.shared_with(contract, None).ok()?;
        let theirs: BTreeSet<Id> = exchange.has.iter().copied().collect();
        let given: BTreeSet<Id> = exchange.parts.iter().map(Part::id).collect();
        let lacks = theirs.iter().filter(|id| !own.contains(id) && !given.contains(id)).copied().collect();
        let missing = shared.into_iter().filter(|id| !theirs.contains(id) && !given.contains(id));
        Some(Answer { parts: self.some_parts(contract, missing).ok()?, lacks, nodes })
    }

    /// Parts of a contract, as many as fit into a message.
    pub(crate) fn some_parts(
        &self,
        contract: Id,
        ids: impl Iterator<Item = Id>,
    ) -> Result<Vec<Part>, StoreError> {
        let (mut parts, mut room) = (Vec::new(), TEAM_MESSAGE_BYTES_MAX);
        for id in ids {
            let Some(part) = self.store.teams.part(contract, id)? else { continue };
            match room.checked_sub(wire::encode(&part).len()) {
                Some(left) => room = left,
                None => break,
            }
            parts.push(part);
        }
        Ok(parts)
    }

    /// What is held of a contract, as far as it verifies by what is known here; `None` until the contract has come.
    pub(crate) fn held(&self, contract: Id) -> Result<Option<Held>, StoreError> {
        Ok(Held::of(&self.store.teams.parts(contract)?, &self.verifier()))
    }

    /// Keeps what of `parts` is new and has a place in the contract; whether anything was.
    pub(crate) fn take_parts(&mut self, contract: Id, parts: &[Part]) -> Result<bool, Error> {
        if parts.is_empty() || self.store.teams.get(contract)?.is_none() {
            return Ok(false);
        }
        let own: BTreeSet<Id> = self.store.teams.ids(contract)?.into_iter().collect();
        let mut new: Vec<&Part> = parts.iter().filter(|part| !own.contains(&part.id())).collect();
        self.drop_erased(contract, &mut new)?;
        new.sort_by_key(|part| part.rank());
        let mut is_new = false;
        if !own.contains(&contract) {
            let Some(part) = new.iter().find(|part| part.id() == contract && part.rank() == 0) else {
                return Ok(false);
            };
            is_new |= self.store.teams.add(contract, part)?;
        }
        let Some(mut held) = self.held(contract)? else { return Ok(is_new) };
        for part in new {
            match held.admit(part, &self.verifier()) {
                Ok(()) => is_new |= self.store.teams.add(contract, part)?,
                Err(why) => debug!(%why, "a contract update was not saved"),
            }
        }
        for id in held.outdated() {
            self.store.teams.drop_part(contract, id)?;
        }
        Ok(is_new)
    }

    /// Whether the owner is a contract's sponsor, and has a seat to fill.
    pub(crate) fn is_inviting(&self, contract: Id) -> Result<bool, StoreError> {
        let Some(Part::Contract(terms)) = self.store.teams.part(contract, contract)? else {
            return Ok(false);
        };
        let is_open = |held: Held| matches!(held.standing(now()).state, State::Open | State::Suspended);
        Ok(terms.body().sponsor() == self.identity.root.public() && self.held(contract)?.is_some_and(is_open))
    }

    /// The contracts that are followed and have not arrived, with the hubs that their invitations name.
    #[operation(name = ListAwaited)]
    pub(crate) fn awaited_contracts(&self) -> Result<Vec<(Id, Vec<HubAddress>)>, Error> {
        let mut awaited = Vec::new();
        for (contract, team) in self.store.teams.all()? {
            if !self.store.teams.ids(contract)?.contains(&contract) {
                let hubs: Result<Vec<_>, _> = team.nodes.iter().map(|node| self.hubs_of_node(node)).collect();
                awaited.push((contract, hubs?.concat()));
            }
        }
        Ok(awaited)
    }

    /// Takes a contract out of the requests that waited for its invitees, and returns whether it was new.
    ///
    /// Anybody with the id can leave a request for the invitees, but only the contract has that id.
    #[operation]
    pub(crate) fn take_awaited(&mut self, contract: Id, requests: &[Bytes]) -> Result<bool, Error> {
        let parts = requests.iter().flat_map(|bytes| match Request::decode(&bytes.0) {
            Ok(Request::Team(exchange)) => exchange.parts,
            _ => Vec::new(),
        });
        let parts: Vec<Part> = parts.filter(|part| part.id() == contract).collect();
        let is_new = self.take_parts(contract, &parts)?;
        self.untold.extend(is_new.then_some(contract));
        Ok(is_new)
    }

    /// Remembers nodes that hold a contract, too; those that are new.
    pub(crate) fn meet(&self, contract: Id, nodes: Vec<NodeId>) -> Result<Vec<NodeId>, StoreError> {
        let Some(mut team) = self.store.teams.get(contract)? else { return Ok(Vec::new()) };
        let mut met = Vec::new();
        for node in nodes {
            let is_new = node != self.identity.node_id && !team.nodes.contains(&node);
            if is_new && team.nodes.len() < TEAM_NODES_MAX {
                team.nodes.push(node.clone());
                met.push(node);
            }
        }
        if !met.is_empty() {
            self.store.teams.put(contract, &team)?;
        }
        Ok(met)
    }
}
