//! What a sponsor does besides signing: it decides which node gets which parts, and who is e-mailed.
//!
//! A workspace is always online, so its contracts are *private*: applicants exchange parts with the sponsor alone.

use std::collections::BTreeSet;

use knackmesh_protocol::{
    credential::{Credential, presentation},
    id::{Id, NodeId},
    key::PublicKey,
    limits::{TEAM_JOINS_MAX, TEAM_PARTS_MAX},
    signed::Signed,
    team::{Held, Join, Part, State, TeamResult, Why},
    text::shown,
    wire,
};
use serde::{Deserialize, Serialize};

use super::contract::awards::{awards_for, standing_of};
use crate::{
    api::{
        Error, Standing,
        lifetimes::{Ending, Kind},
        workspace::Waiting,
    },
    clock::now,
    open_home::OpenHome,
    store::{
        StoreError,
        records::{self, Prefix},
    },
};

pub(super) const SETTING: Prefix<Sponsorship> = records::SPONSORSHIPS.of();

/// The sponsor's unsigned state of one contract.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Sponsorship {
    pub is_private: bool,
    /// Whether it is over, and needs no more upkeep.
    pub is_closed: bool,
    /// The node from which each applicant's join came.
    pub applicants: BTreeSet<(NodeId, PublicKey)>,
    /// The number under which a workspace's hub brings each applicant's requests.
    pub parties: BTreeSet<(u64, PublicKey)>,
    /// The steps for which a hub has been asked to send an e-mail, oldest first.
    pub notified: Vec<Id>,
    /// Erased parts, which other members may offer again.
    pub erased: Vec<Id>,
    /// The last roster that was signed because a member withdrew.
    pub vacated: Option<Id>,
}

impl Sponsorship {
    fn is_from(&self, node: &NodeId, join: &Signed<Join>) -> bool {
        self.applicants.contains(&(node.clone(), join.body().member()))
    }
}

pub(super) fn is_running(held: &Held) -> bool {
    matches!(held.standing(now()).state, State::Open | State::Active | State::Suspended)
}

/// The joins of the team: on the roster that succeeded, or else on the newest.
pub(super) fn seated(held: &Held) -> Vec<&Signed<Join>> {
    let outcomes = held.standing(now()).outcomes;
    let roster = BTreeSet::from_iter(held.roster().into_iter().flat_map(|one| one.body().joins().flatten()));
    let is_seated = |join: &&Signed<Join>| match outcomes.is_empty() {
        true => roster.contains(&join.id()),
        false => outcomes.iter().any(|due| (due.to, due.seat) == (join.body().member(), join.body().seat())),
    };
    held.joins().filter(is_seated).collect()
}

/// A digest of what a member must read or do now. Each new one causes an e-mail.
fn step_of(held: &Held, standing: &knackmesh_protocol::team::Standing, join: &Signed<Join>) -> Option<Id> {
    let member = join.body().member();
    let finish = held.result().map(TeamResult::id).or(held.finish().map(Signed::id));
    let (step, about) = match (standing.state, standing.seats.get(join.body().seat())?, finish) {
        (State::Complete, ..) => {
            let due = standing.outcomes.iter().find(|due| due.to == member)?;
            let is_revoked = |award: &&Credential| standing_of(held, award) == Some(Standing::Revoked);
            match awards_for(held, *due).find(is_revoked) {
                Some(award) => ("revoked", award.id()),
                None => ("awarded", awards_for(held, *due).next()?.id()),
            }
        }
        (_, Some(Why::Revoked | Why::Suspended), _) => ("suspended", join.id()),
        (State::Active, _, Some(finish)) if !held.agreed(finish).contains(&member) => ("finished", finish),
        (_, None, None) => ("assigned", join.id()),
        _ => return None,
    };
    Some(Id::of(&wire::encode(&(step, about, member))))
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// The default for another sponsor's contract.
    pub(crate) fn sponsorship(&self, contract: Id) -> Result<Sponsorship, StoreError> {
        Ok(self.store.get(&SETTING.at(contract))?.unwrap_or_default())
    }

    pub(super) fn change_sponsorship(
        &self,
        contract: Id,
        change: impl FnOnce(&mut Sponsorship),
    ) -> Result<(), StoreError> {
        let old = self.sponsorship(contract)?;
        let mut new = old.clone();
        change(&mut new);
        for ids in [&mut new.notified, &mut new.erased] {
            ids.drain(..ids.len().saturating_sub(TEAM_PARTS_MAX));
        }
        if new == old { Ok(()) } else { self.store.put(&SETTING.at(contract), &new) }
    }

    /// `None` until the contract has arrived.
    pub(super) fn sponsor_of(&self, contract: Id) -> Result<Option<PublicKey>, StoreError> {
        Ok(match self.store.teams.part(contract, contract)? {
            Some(Part::Contract(terms)) => Some(terms.body().sponsor()),
            _ => None,
        })
    }

    /// The owner's contracts that are not closed.
    fn sponsored(&self) -> Result<Vec<Held>, StoreError> {
        self.sponsored_by(|key| key == self.identity.root.public())
    }

    fn sponsored_by(&self, is_wanted: impl Fn(PublicKey) -> bool) -> Result<Vec<Held>, StoreError> {
        let mut all = Vec::new();
        for (contract, _) in self.store.teams.all()? {
            if !self.sponsorship(contract)?.is_closed && self.sponsor_of(contract)?.is_some_and(&is_wanted) {
                all.extend(self.held(contract)?);
            }
        }
        Ok(all)
    }

    /// The ids of the parts, and the other nodes, that a node may learn of. `None` stands for anybody with the invitation.
    pub(crate) fn shared_with(
        &self,
        contract: Id,
        node: Option<&NodeId>,
    ) -> Result<(Vec<Id>, Vec<NodeId>), StoreError> {
        let sponsorship = self.sponsorship(contract)?;
        if !sponsorship.is_private {
            let mut nodes = self.store.teams.get(contract)?.unwrap_or_default().nodes;
            nodes.retain(|other| Some(other) != node);
            return Ok((self.store.teams.ids(contract)?, nodes));
        }
        let parts = self.store.teams.parts(contract)?;
        let held = node.and_then(|_| Held::of(&parts, &self.verifier()));
        let is_hers = |join: &&Signed<Join>| node.is_some_and(|node| sponsorship.is_from(node, join));
        let mut joins = held.as_ref().map(seated).unwrap_or_default();
        let is_member = joins.iter().any(is_hers);
        if !is_member {
            joins.clear();
        }
        joins.extend(held.iter().flat_map(|held| held.joins()).filter(is_hers));
        let is_shown =
            |one: &Credential| joins.iter().any(|join| join.body().credentials().contains(&one.id()));
        let is_shared = |part: &&Part| match part {
            Part::Contract(_) | Part::Roster(_) => true,
            _ if joins.is_empty() => false,
            Part::Join(join) => joins.contains(&join),
            Part::Presentation(text) => {
                presentation::credentials(text).is_ok_and(|all| all.iter().all(is_shown))
            }
            Part::Agree(agree) => joins.iter().any(|join| join.body().member() == agree.body().member),
            Part::Finish(_) | Part::Result(_) | Part::Outcome(_) => is_member,
            Part::StatusList(_) => true,
        };
        Ok((parts.iter().filter(is_shared).map(Part::id).collect(), Vec::new()))
    }

    /// Notes whose node has brought `parts`, and returns the nodes that are new. `known` are the parts from before.
    pub(crate) fn meet_sender(
        &self,
        contract: Id,
        from: &NodeId,
        parts: &[Part],
        known: &[Id],
        nodes: Vec<NodeId>,
    ) -> Result<Vec<NodeId>, StoreError> {
        let Sponsorship { is_private, is_closed, mut applicants, .. } = self.sponsorship(contract)?;
        if !is_private && self.sponsor_of(contract)? != Some(self.identity.root.public()) {
            return self.meet(contract, nodes);
        }
        // After a restore, another member may have brought her join first. Only she and the team have ever had it.
        // In a closed contract, an unknown node with a known join is a former member who was erased.
        let has_returned = is_private
            && !is_closed
            && self.store.restored()?.is_some()
            && applicants.iter().all(|(node, _)| node != from);
        let kept = self.store.teams.ids(contract)?;
        for part in parts {
            if let Part::Join(join) = part
                && kept.contains(&join.id())
                && (has_returned || !known.contains(&join.id()))
                && applicants.len() < TEAM_PARTS_MAX
            {
                applicants.insert((from.clone(), join.body().member()));
            }
        }
        let has_applied = applicants.iter().any(|(node, _)| node == from);
        self.change_sponsorship(contract, |own| own.applicants = applicants)?;
        if !is_private {
            return self.meet(contract, nodes);
        }
        let mut team = self.store.teams.get(contract)?.unwrap_or_default();
        if !has_applied || team.nodes.contains(from) || team.nodes.len() >= TEAM_JOINS_MAX {
            return Ok(Vec::new());
        }
        team.nodes.push(from.clone());
        self.store.teams.put(contract, &team)?;
        Ok(vec![from.clone()])
    }

    /// The members' nodes with a step of which no e-mail has told yet.
    pub(crate) fn unnotified_steps(&self, contract: Id) -> Result<Vec<(NodeId, Id)>, StoreError> {
        let sponsorship = self.sponsorship(contract)?;
        let held = if sponsorship.applicants.is_empty() { None } else { self.held(contract)? };
        let Some(held) = held else { return Ok(Vec::new()) };
        let (standing, mut steps) = (held.standing(now()), Vec::new());
        for join in seated(&held) {
            let step = step_of(&held, &standing, join).filter(|step| !sponsorship.notified.contains(step));
            let nodes = sponsorship.applicants.iter().filter(|(_, key)| *key == join.body().member());
            steps.extend(nodes.filter_map(|(node, _)| Some((node.clone(), step?))));
        }
        Ok(steps)
    }

    pub(crate) fn note_notified(&self, contract: Id, step: Id) -> Result<(), StoreError> {
        if self.store.teams.get(contract)?.is_some() {
            self.change_sponsorship(contract, |own| own.notified.push(step))?;
        }
        self.store.flush()
    }

    /// Qualified applicants for seats that are to be filled, and seats that have lost their member or a credential.
    #[operation(name = ListWaitingInContracts, Computer, Internal)]
    pub(crate) fn waiting_in_contracts(&self) -> Result<Vec<Waiting>, Error> {
        let mut items: Vec<(Id, Option<Why>)> = Vec::new();
        for held in self.sponsored()?.iter().filter(|held| is_running(held)) {
            let (seats, team) = (held.standing(now()).seats, seated(held));
            for join in held.joins() {
                let seat = join.body().seat();
                let Some(why) = seats.get(seat).copied().flatten() else { continue };
                if team.contains(&join) {
                    items.push((join.id(), Some(why)));
                } else if held.unfit_under(join.body(), seat, now(), &self.trust.list).is_none() {
                    items.push((join.id(), None));
                }
            }
            let vacated = self.sponsorship(held.contract().id())?.vacated;
            items.extend(vacated.filter(|_| vacated == held.roster().map(Signed::id)).map(|id| (id, None)));
        }
        let number = |digest: Id| digest.0[..6].iter().fold(0, |all, byte| (all << 8) | u64::from(*byte));
        Ok(items.iter().map(|item| Waiting::Project(number(Id::of(&wire::encode(item))))).collect())
    }

    pub(crate) fn contract_endings(&self) -> Result<Vec<Ending>, Error> {
        let ending = |held: &Held| {
            let terms = held.contract().body();
            Ending::new(Kind::Project, held.contract().id(), shown(terms.title()), terms.ends())
        };
        Ok(self.sponsored()?.iter().filter(|held| is_running(held)).map(ending).collect())
    }

    /// What was presented for the owner's running contracts, from the issuers that these accept.
    pub(crate) fn seat_credentials(&self) -> Result<Vec<Credential>, Error> {
        let mut all = Vec::new();
        for held in self.sponsored()?.iter().filter(|held| is_running(held)) {
            let accepted = held.contract().body().issuers();
            let is_accepted = |one: &&Credential| one.issuer_did().is_some_and(|did| accepted.contains(did));
            all.extend(held.credentials().values().filter(is_accepted).cloned());
        }
        Ok(all)
    }

    /// Adds fetched status lists to the owner's contracts, and closes those that are over. Returns whether any is running.
    #[operation(Computer, Internal)]
    pub(crate) async fn review_contracts(&mut self) -> Result<bool, Error> {
        let mut has_running = false;
        for held in self.sponsored_by(|key| self.root_for(key).public() == key)? {
            let contract = held.contract().id();
            // Under a replaced key it cannot go on.
            if is_running(&held) && held.contract().body().sponsor() == self.identity.root.public() {
                has_running = true;
                self.hold(contract).await?;
                continue;
            }
            if self.sponsorship(contract)?.is_private {
                // Awards rest on the team's joins, and there are none without a result.
                let has_result = held.finish().is_some() || held.result().is_some();
                let team = seated(&held).into_iter().filter(|_| has_result);
                let team = Vec::from_iter(team.map(|join| join.body().member()));
                for key in held.joins().map(|join| join.body().member()).filter(|key| !team.contains(key)) {
                    self.erase_applicant(&held, key)?;
                }
            }
            self.change_sponsorship(contract, |own| own.is_closed = true)?;
            self.untold.insert(contract);
        }
        Ok(has_running)
    }
}
