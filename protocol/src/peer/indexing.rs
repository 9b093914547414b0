//! Index hubs, as every node sees them: which ones it knows, how they stand, and which of them a search asks.
//!
//! A node probes each of them now and then, and whenever it has news: a hub with the end of its `feed`, which the index hub then
//! pulls (`pulling`); another node with its own item. A hub uses and names only those that pass its `audit`.
//!
//! Specification: `spec/index-hub.md`.

mod audit;
mod feed;
mod pulling;

use std::collections::BTreeMap;

use rand_core::Rng;

pub use self::pulling::{IndexService, Source};
use self::{audit::Audit, feed::Feed, pulling::Sources};
use super::{ChannelId, Contact, Failure, Lent, Output, Peer, Pending, answer::count};
use crate::{
    id::{Id, NodeId},
    index_hub::{GetChanges, Holdings, Position, Probe, Status},
    key::PublicKey,
    limits::{INDEX_HUBS_MAX, INDEX_PROBE_MS, INDEX_REFRESH_MS, PEER_TEXT_BYTES_MAX, RECONCILE_EVERY_MS},
    message::{Item, Refusal},
    request::TypedRequest,
    text::shown,
    time::Timestamp,
};

/// The least time between two probes that bring news.
const NEWS_MS: u64 = 500;
/// The first neighbours, which are asked as they connect.
const FIRST_NEIGHBOURS: usize = 3;
/// From the first connection until the first lookup, so that the routing table is not empty.
const LOOKUP_AFTER_MS: u64 = 1000;
/// For how long an index hub that does not answer is remembered.
const FORGET_MS: u64 = 24 * 3600 * 1000;
/// What a page of the feed costs, in requests, besides the one that it is.
const PAGE_COST: u64 = 3;

/// A node's part in the network of index hubs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct IndexRole {
    /// Whether it is a hub, which has a feed and audits.
    pub is_hub: bool,
    /// The index hubs that its operator has chosen. They are asked first.
    pub chosen: Vec<NodeId>,
    /// `Some` if it is an index hub itself.
    pub service: Option<IndexService>,
}

/// How an index hub stands, as a node sees it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KnownIndexHub {
    /// Who.
    pub node: NodeId,
    /// What it said last. The name is fit to be shown.
    pub holdings: Option<Holdings>,
    /// Whether it answered last time.
    pub is_up: bool,
    /// Whether searches ask it.
    pub is_used: bool,
    /// The members whom it left out in the last audit.
    pub omitted: usize,
}

/// What a request was for.
#[derive(Clone, Debug)]
pub(super) enum Asked {
    Probe { head: Option<Position>, item: Option<Id>, wants_hubs: bool },
    Changes,
    Audit(PublicKey),
}

#[derive(Default)]
struct Known {
    holdings: Option<Holdings>,
    is_down: bool,
    /// `None` while a probe is under way.
    due: Option<Timestamp>,
    probed: Timestamp,
    answered: Timestamp,
    /// The news that it has been told.
    told: (Option<Position>, Option<Id>),
    /// When an index hub next asks it for its hubs.
    hubs_at: Timestamp,
    audit: Audit,
}

#[derive(Default)]
pub(super) struct Indexing {
    /// `None` for a node that takes no part.
    role: Option<IndexRole>,
    known: BTreeMap<NodeId, Known>,
    /// The index hubs that each joined hub names.
    vouched: BTreeMap<NodeId, Vec<NodeId>>,
    neighbours_asked: usize,
    /// When the next neighbour is asked, while there are any.
    neighbour_at: Option<Timestamp>,
    /// When providers are looked up, from the first connection on.
    lookup_at: Option<Timestamp>,
    is_lookup_due: bool,
    pub feed: Feed,
    sources: Sources,
}

impl Indexing {
    pub fn is_hub(&self) -> bool {
        self.role.as_ref().is_some_and(|role| role.is_hub)
    }

    pub fn service(&self) -> Option<&IndexService> {
        self.role.as_ref()?.service.as_ref()
    }

    fn is_chosen(&self, node: &NodeId) -> bool {
        self.role.as_ref().is_some_and(|role| role.chosen.contains(node))
    }

    /// Whether nothing speaks against an index hub but that it may be down. Anybody can call itself one, so a hub audits it first.
    fn is_accepted(&self, node: &NodeId, known: &Known) -> bool {
        known.audit.omitted == 0 && (known.audit.has_passed || self.is_chosen(node) || !self.is_hub())
    }

    fn accepted(&self) -> impl Iterator<Item = (&NodeId, &Known)> {
        self.known.iter().filter(|(node, known)| self.is_accepted(node, known))
    }

    /// Whether an accepted index hub has answered. What it held then says nothing of what the network holds now.
    pub fn has_index_hub(&self) -> bool {
        self.accepted().any(|(_, known)| known.holdings.is_some())
    }

    /// The most summaries that a complete index hub has said that it holds.
    pub fn largest(&self) -> usize {
        let said = self.accepted().filter_map(|(_, known)| known.holdings.as_ref());
        said.filter(|said| said.complete).map(|said| said.held as usize).max().unwrap_or(0)
    }

    /// The clock was set back.
    pub fn set_back(&mut self, by_ms: u64) {
        let of_known = self.known.values_mut().flat_map(|known| {
            [&mut known.probed, &mut known.hubs_at, &mut known.audit.due].into_iter().chain(&mut known.due)
        });
        let moments = of_known.chain(&mut self.neighbour_at).chain(&mut self.lookup_at);
        moments.for_each(|at| *at = at.minus_ms(by_ms));
        self.sources.set_back(by_ms);
    }
}

impl Peer {
    /// Has the peer take part in the network of index hubs, or with `None` no longer. Without a call it takes no part.
    pub fn set_index_role(&mut self, now: Timestamp, role: Option<IndexRole>) {
        if self.indexing.feed.epoch == 0 {
            self.indexing.feed.epoch = self.rng.next_u64() | 1;
        }
        let chosen = role.iter().flat_map(|role| role.chosen.clone()).collect();
        if role.is_none() {
            (self.indexing.known, self.indexing.neighbour_at, self.indexing.lookup_at) = Default::default();
        }
        self.indexing.role = role;
        self.indexing.sources.begin(now, self.indexing.role.as_ref().and_then(|role| role.service.as_ref()));
        self.offer_index_hubs(now, chosen);
    }

    /// Whether the providers of [`PROVIDER_KEY`](crate::index_hub::PROVIDER_KEY) are to be looked up now, for
    /// [`Peer::offer_index_hubs`]. An index hub announces itself as one at the same times.
    pub fn take_provider_lookup(&mut self) -> bool {
        std::mem::take(&mut self.indexing.is_lookup_due)
    }

    /// Tells the peer of nodes that may be index hubs.
    pub fn offer_index_hubs(&mut self, now: Timestamp, nodes: Vec<NodeId>) {
        let indexing = &mut self.indexing;
        for node in nodes.into_iter().take(INDEX_HUBS_MAX) {
            if indexing.role.is_none() || node == self.identity.node_id || indexing.known.contains_key(&node)
            {
                continue;
            }
            let is_preferred = |node: &NodeId| {
                indexing.is_chosen(node) || indexing.vouched.values().flatten().any(|n| n == node)
            };
            if indexing.known.len() >= INDEX_HUBS_MAX {
                let spare = indexing.known.iter().filter(|(other, _)| !is_preferred(other));
                let spare =
                    spare.map(|(other, known)| (known.is_down || known.audit.omitted > 0, other)).max();
                let Some((_, spare)) = spare.filter(|(is_useless, _)| *is_useless || is_preferred(&node))
                else {
                    continue;
                };
                let spare = spare.clone();
                indexing.known.remove(&spare);
            }
            indexing.known.insert(node, Known { due: Some(now), answered: now, ..Known::default() });
        }
    }

    /// The index hubs that the peer knows.
    pub fn index_hubs(&self) -> Vec<KnownIndexHub> {
        let state = |(node, known): (&NodeId, &Known)| KnownIndexHub {
            node: node.clone(),
            holdings: known.holdings.clone(),
            is_up: !known.is_down && known.holdings.is_some(),
            is_used: self.indexing.is_accepted(node, known),
            omitted: known.audit.omitted,
        };
        self.indexing.known.iter().map(state).collect()
    }

    pub(super) fn knows_index_hub(&self, node: &NodeId) -> bool {
        self.indexing.known.contains_key(node)
    }

    /// Whether the operator, an own audit or a joined hub speaks for an index hub.
    pub(super) fn is_vouched_index_hub(&self, node: &NodeId) -> bool {
        let indexing = &self.indexing;
        indexing.is_chosen(node)
            || indexing.known.get(node).is_some_and(|known| known.audit.has_passed)
            || indexing.vouched.values().flatten().any(|named| named == node)
    }

    /// Those that are up, the best first and equals in random order.
    pub(super) fn index_hubs_to_ask(&mut self) -> Vec<NodeId> {
        let up = self.indexing.accepted().filter(|(_, known)| !known.is_down);
        let rank = |(node, known): (&NodeId, &Known)| {
            let is_complete = known.holdings.as_ref().is_some_and(|said| said.complete);
            ((!is_complete, !self.indexing.is_chosen(node), !self.is_vouched_index_hub(node)), node.clone())
        };
        let mut nodes: Vec<_> = up.map(rank).collect();
        self.shuffle(&mut nodes);
        nodes.sort_by_key(|(rank, _)| *rank);
        nodes.into_iter().map(|(_, node)| node).collect()
    }

    pub(super) fn note_index_hub_down(&mut self, now: Timestamp, node: &NodeId) {
        if let Some(known) = self.indexing.known.get_mut(node) {
            known.is_down = true;
            known.due = known.due.map(|due| due.min(now.plus_ms(INDEX_PROBE_MS)));
        }
    }

    pub(super) fn meet_for_indexing(&mut self, now: Timestamp, node: &NodeId) {
        if self.indexing.role.is_none() {
            return;
        }
        let is_asked = self.has_joined(node) || self.indexing.service().is_some();
        let indexing = &mut self.indexing;
        indexing.neighbour_at.get_or_insert(now.plus_ms(INDEX_PROBE_MS));
        indexing.lookup_at.get_or_insert(now.plus_ms(LOOKUP_AFTER_MS));
        if let Some(known) = indexing.known.get_mut(node) {
            known.due = known.due.map(|due| if known.is_down { due.min(now) } else { due });
        } else if is_asked || indexing.neighbours_asked < FIRST_NEIGHBOURS {
            indexing.neighbours_asked += 1;
            self.probe(now, node.clone());
        }
    }

    pub(super) fn indexing_at(&self) -> Option<Timestamp> {
        let indexing = &self.indexing;
        indexing.role.as_ref()?;
        let of_known = indexing.known.values().flat_map(|known| [self.probe_at(known), self.audit_at(known)]);
        of_known
            .chain([indexing.neighbour_at, indexing.lookup_at, indexing.sources.wake_at()])
            .flatten()
            .min()
    }

    pub(super) fn tend_indexing(&mut self, now: Timestamp, lent: &Lent<'_>) {
        if self.indexing.role.is_none() {
            return;
        }
        if let Some(at) = self.indexing.lookup_at.as_mut().filter(|at| **at <= now) {
            (*at, self.indexing.is_lookup_due) = (now.plus_ms(INDEX_REFRESH_MS), true);
        }
        if self.connected.is_empty() {
            self.indexing.neighbour_at = None;
        }
        if let Some(at) = self.indexing.neighbour_at.as_mut().filter(|at| **at <= now) {
            *at = now.plus_ms(RECONCILE_EVERY_MS);
            let others = self.connected.iter().filter(|node| !self.indexing.known.contains_key(node));
            let (joined, mut others): (Vec<_>, Vec<_>) =
                others.cloned().partition(|node| self.has_joined(node));
            self.shuffle(&mut others);
            joined.into_iter().chain(others.pop()).for_each(|node| self.probe(now, node));
        }
        let due = |at: &dyn Fn(&Known) -> Option<Timestamp>| -> Vec<NodeId> {
            let due = self.indexing.known.iter().filter(|(_, known)| at(known).is_some_and(|at| at <= now));
            due.map(|(node, _)| node.clone()).collect()
        };
        let (probes, audits) = (due(&|known| self.probe_at(known)), due(&|known| self.audit_at(known)));
        probes.into_iter().for_each(|node| self.probe(now, node));
        audits.iter().for_each(|node| self.begin_audit(now, node, lent));
        self.pull_due(now);
    }

    /// What an index hub is to be told: the end of the feed, and the own item unless a hub announces it.
    fn news(&self) -> (Option<Position>, Option<Item>) {
        let summary = self.publication.as_ref().filter(|own| !own.is_series()).map(|own| own.summary.clone());
        let tombstone = || self.catalogue.tombstone(&self.view()).cloned().map(Item::Tombstone);
        let item = summary
            .map(Item::Summary)
            .or_else(tombstone)
            .filter(|item| !super::admission::is_restricted(item));
        (self.indexing.is_hub().then(|| self.indexing.feed.head()), item)
    }

    fn probe_at(&self, known: &Known) -> Option<Timestamp> {
        let (due, (head, item)) = (known.due?, self.news());
        let has_news =
            known.holdings.is_some() && !known.is_down && known.told != (head, item.map(|item| item.id()));
        Some(if has_news { due.min(known.probed.plus_ms(NEWS_MS)) } else { due })
    }

    fn probe(&mut self, now: Timestamp, node: NodeId) {
        let (head, item) = self.news();
        let mut probe = Probe { is_index: self.indexing.service().is_some(), ..Probe::default() };
        let mut item_id = None;
        if let Some(known) = self.indexing.known.get_mut(&node) {
            (known.due, known.probed) = (None, now);
            probe.wants_hubs = probe.is_index && known.hubs_at <= now;
            if known.holdings.is_some() {
                item_id = item.as_ref().map(Item::id);
                (probe.head, probe.item) = (head, item.filter(|_| known.told.1 != item_id));
            }
        }
        let asked = Asked::Probe { head: probe.head, item: item_id, wants_hubs: probe.wants_hubs };
        self.send_bytes(node.clone(), probe.to_request(), Pending::Indexing(node, asked));
    }

    pub(super) fn take_indexing_response(
        &mut self,
        now: Timestamp,
        from: &NodeId,
        asked: Asked,
        result: Result<Vec<u8>, Failure>,
        lent: &Lent<'_>,
    ) {
        match asked {
            _ if self.indexing.role.is_none() => {}
            Asked::Probe { head, item, wants_hubs } => {
                let status = result.map_or(Err(Refusal::Busy), |bytes| Probe::read_response(&bytes));
                self.take_status(now, from, status, (head, item), wants_hubs);
            }
            Asked::Changes => self.take_changes(now, from, result, lent),
            Asked::Audit(member) => self.take_audit(now, from, &member, result, lent),
        }
    }

    fn take_status(
        &mut self,
        now: Timestamp,
        from: &NodeId,
        status: Result<Status, Refusal>,
        told: (Option<Position>, Option<Id>),
        wanted_hubs: bool,
    ) {
        let is_busy = status == Err(Refusal::Busy);
        let Status { index, mut index_hubs, hubs } = status.unwrap_or_default();
        index_hubs.truncate(INDEX_HUBS_MAX);
        index_hubs.splice(..0, index.is_some().then(|| from.clone()));
        if self.has_joined(from) && !is_busy {
            self.indexing.vouched.insert(from.clone(), index_hubs.clone());
        }
        self.offer_index_hubs(now, index_hubs);
        let (is_chosen, is_hub) = (self.indexing.is_chosen(from), self.indexing.is_hub());
        let Some(known) = self.indexing.known.get_mut(from) else { return };
        let Some(mut holdings) = index else {
            (known.is_down, known.due, known.told) = (true, Some(now.plus_ms(INDEX_PROBE_MS)), (None, None));
            let is_remembered =
                is_busy && known.holdings.is_some() && now < known.answered.plus_ms(FORGET_MS);
            if !is_chosen && !is_remembered {
                self.indexing.known.remove(from);
            }
            return;
        };
        holdings.name = shown(&holdings.name.chars().take(PEER_TEXT_BYTES_MAX).collect::<String>());
        let is_behind = is_hub && !known.audit.has_passed && known.audit.omitted == 0;
        let pause = match holdings.complete {
            // An index hub that has just started, or is pulling, is usable in a moment.
            _ if known.audit.is_young(now) && (is_behind || !holdings.complete) => 4 * NEWS_MS,
            true if !is_hub => INDEX_REFRESH_MS,
            _ => INDEX_PROBE_MS,
        };
        known.audit.note_holdings(now, &holdings, known.is_down);
        (known.holdings, known.is_down, known.answered, known.told) = (Some(holdings), false, now, told);
        known.due = Some(now.plus_ms(pause));
        if wanted_hubs {
            known.hubs_at = now.plus_ms(INDEX_REFRESH_MS);
            self.adopt_sources(now, hubs);
        }
    }

    pub(super) fn answer_index(
        &mut self,
        now: Timestamp,
        from: &Contact,
        channel: ChannelId,
        probe: Probe,
        lent: &Lent<'_>,
    ) -> Result<(), Refusal> {
        if self.indexing.role.is_none() {
            return Err(Refusal::NotKept);
        }
        let bytes = Probe::response(Ok(self.answer_probe(now, from, probe, lent)));
        self.outputs.push(Output::Respond { channel, bytes });
        Ok(())
    }

    pub(super) fn answer_changes(
        &mut self,
        now: Timestamp,
        from: &Contact,
        channel: ChannelId,
        after: Position,
        lent: &Lent<'_>,
    ) -> Result<(), Refusal> {
        if self.indexing.role.is_none() || !self.indexing.is_hub() {
            return Err(Refusal::NotKept);
        }
        if !self.budgets.take(from, PAGE_COST, now) {
            return Err(Refusal::Busy);
        }
        let bytes = GetChanges::response(Ok(self.changes(after, lent)));
        self.outputs.push(Output::Respond { channel, bytes });
        Ok(())
    }

    fn answer_probe(&mut self, now: Timestamp, from: &Contact, probe: Probe, lent: &Lent<'_>) -> Status {
        let mut status = Status::default();
        if self.indexing.is_hub() {
            // Other nodes do not audit, so nobody becomes their index hub by saying so.
            self.offer_index_hubs(now, Vec::from_iter(probe.is_index.then(|| from.node.clone())));
            let named =
                self.indexing.accepted().filter(|(_, known)| known.holdings.is_some() && !known.is_down);
            status.index_hubs = named.map(|(node, _)| node.clone()).collect();
        }
        let Some(name) = self.indexing.service().map(|service| service.name.clone()) else { return status };
        if let Some(item) = &probe.item {
            self.take_handed(now, from, item, lent);
        }
        let (pulled, over_quota) = probe.head.map(|head| self.note_head(now, from, head)).unwrap_or_default();
        let (held, complete) = (count(self.summaries()), self.is_complete_replica(now));
        status.index = Some(Holdings { name, held, complete, pulled, over_quota });
        status.hubs = if probe.wants_hubs { self.indexing.sources.productive() } else { Vec::new() };
        status
    }
}
