//! Searching through complete replicas: two are asked in place of all shards, and their answers merged.
//!
//! One that fails, is silent for long or says that it is incomplete is replaced by the next. The shards are asked if no complete one
//! answers, or if only replicas that nobody vouches for have answered and named nobody.
//!
//! Specification: `spec/index-hub.md`, "Searching".

use super::Search;
use crate::{
    id::NodeId,
    limits::{FIND_SKIP_MAX, LEADS_MAX, SEARCH_REPLICA_TRIES_MAX, SEARCH_REPLICAS},
    message::{Refusal, Replica, Response},
    peer::{CommandId, Coverage, Failure, Lent, Peer, Pending, routing::HEDGE_MS},
    request::Request,
    time::Timestamp,
};

/// A complete replica that a search has asked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AskedReplica {
    /// Who.
    pub node: NodeId,
    /// What came of it.
    pub outcome: ReplicaOutcome,
    /// How many matched there, by its own account.
    pub matched: usize,
    /// How many of them it named.
    pub named: usize,
}

/// What came of asking a complete replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplicaOutcome {
    /// It answered, and says that it holds everybody.
    Complete,
    /// It answered, and says that it may not.
    Incomplete,
    /// It has too many searches.
    Busy,
    /// It did not answer, or not in time.
    Silent,
}

#[derive(Default)]
pub(super) struct Replicas {
    pub asked: Vec<AskedReplica>,
    /// Those that may still be asked, the last first.
    spare: Vec<NodeId>,
    /// Those that were asked and are not late.
    awaited: Vec<NodeId>,
    /// When they are late.
    pub hedge_at: Option<Timestamp>,
    has_fallen_back: bool,
}

impl Replicas {
    fn complete(&self) -> impl Iterator<Item = &AskedReplica> {
        self.asked.iter().filter(|one| one.outcome == ReplicaOutcome::Complete)
    }

    pub fn has_asked(&self, node: &NodeId) -> bool {
        self.asked.iter().any(|one| one.node == *node)
    }

    /// Whether a response of this node is a further page.
    pub fn has_answered(&self, node: &NodeId) -> bool {
        self.asked.iter().any(|one| one.node == *node && one.named > 0)
    }
}

impl Peer {
    /// Whether a search has reached everybody. Where an index hub is known, the network may have outgrown its shards, so that only
    /// a complete replica counts.
    pub fn has_covered(&self, coverage: &Coverage) -> bool {
        let has_replica = coverage.replica == Replica::Full || coverage.full_replicas > 0;
        has_replica || coverage.is_complete() && !self.indexing.has_index_hub()
    }

    /// Asks complete replicas; false if none is known.
    pub(super) fn ask_replicas(
        &mut self,
        now: Timestamp,
        id: CommandId,
        search: &mut Search,
        lent: &Lent<'_>,
    ) -> bool {
        let mut nodes = self.index_hubs_to_ask();
        // A full replica that may be complete asks all its neighbours, which tells it whether it is.
        if !self.may_be_complete(now) {
            let is_full = |node: &&NodeId| self.sessions.is_full(node, now) && !self.knows_index_hub(node);
            let mut others: Vec<NodeId> = self.connected.iter().filter(is_full).cloned().collect();
            self.shuffle(&mut others);
            nodes.extend(others);
        }
        nodes.retain(|node| !search.delegates.contains(node));
        search.replicas.spare = nodes.into_iter().take(SEARCH_REPLICA_TRIES_MAX).rev().collect();
        self.ask_spare_replicas(now, id, search, lent);
        !search.replicas.asked.is_empty()
    }

    fn ask_spare_replicas(&mut self, now: Timestamp, id: CommandId, search: &mut Search, lent: &Lent<'_>) {
        while search.replicas.complete().count() + search.replicas.awaited.len() < SEARCH_REPLICAS
            && let Some(node) = search.replicas.spare.pop()
        {
            let (replicas, outcome) = (&mut search.replicas, ReplicaOutcome::Silent);
            replicas.asked.push(AskedReplica { node: node.clone(), outcome, matched: 0, named: 0 });
            replicas.awaited.push(node.clone());
            replicas.hedge_at = Some(now.plus_ms(HEDGE_MS));
            search.hubs_awaited.insert(node.clone());
            // Every search asks the joined hubs anyway.
            if !self.has_joined(&node) {
                self.ask_for_leads(id, search, vec![node], lent);
            }
        }
    }

    /// Records a replica's response, and asks for its next page while the search lacks results.
    pub(super) fn note_replica(
        &mut self,
        now: Timestamp,
        id: CommandId,
        search: &mut Search,
        from: &NodeId,
        response: &Result<Response, Failure>,
    ) {
        let Some(one) = search.replicas.asked.iter_mut().find(|one| one.node == *from) else { return };
        search.replicas.awaited.retain(|node| node != from);
        let leads = match response {
            Ok(Response::Leads(leads)) => leads,
            Ok(Response::Refused(Refusal::Busy)) => {
                one.outcome = ReplicaOutcome::Busy;
                return;
            }
            _ => {
                one.outcome = ReplicaOutcome::Silent;
                return self.note_index_hub_down(now, from);
            }
        };
        let is_complete = leads.replica == Replica::Full;
        one.outcome = if is_complete { ReplicaOutcome::Complete } else { ReplicaOutcome::Incomplete };
        (one.matched, one.named) = (leads.matched as usize, one.named + leads.summaries.len());
        let lacks = one.named < one.matched.min(search.specification.top).min(FIND_SKIP_MAX);
        if lacks && is_complete && !leads.summaries.is_empty() && !search.specification.is_leads_only() {
            let (query, limit, skip) =
                (search.specification.query.clone(), LEADS_MAX as u16, one.named as u16);
            search.waiting += 1;
            let request = Request::Find { query, limit, skip, cell: None };
            self.send(from.clone(), &request, Pending::Find { search: id, node: from.clone() });
        }
    }

    pub(super) fn tend_replicas(&mut self, now: Timestamp, id: CommandId, lent: &Lent<'_>) {
        let is_open =
            |s: &Search| s.is_gathering() && !s.replicas.asked.is_empty() && !s.replicas.has_fallen_back;
        if !self.searches.get(&id).is_some_and(|search| is_open(search)) {
            return;
        }
        let Some(mut search) = self.searches.remove(&id) else { return };
        if search.replicas.hedge_at.take_if(|at| *at <= now).is_some() {
            search.replicas.awaited.clear();
        }
        if now < search.gathers_until() {
            self.ask_spare_replicas(now, id, &mut search, lent);
            let is_believed = |one: &AskedReplica| one.named > 0 || self.is_vouched_index_hub(&one.node);
            if search.replicas.awaited.is_empty() && !search.replicas.complete().any(is_believed) {
                (search.replicas.has_fallen_back, search.replicas.hedge_at) = (true, None);
                self.ask_shards_or_neighbours(now, id, &mut search, true, lent);
            }
        }
        self.searches.insert(id, search);
    }
}
