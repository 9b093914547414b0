//! Gathering leads from connected nodes and joined hubs.

use std::collections::BTreeSet;

use rand_core::Rng;

use super::Search;
use crate::{
    id::NodeId,
    key::PublicKey,
    limits::{LEAD_CARDS_MAX, LEADS_MAX, SEARCH_PEERS_MAX},
    message::{Envelope, Item, Leads, Replica, Response},
    peer::{
        CommandId, Failure, Lent, Peer, Pending, admission::Source, catalogue::Holding, party::Party,
        routing::HEDGE_MS,
    },
    ranking,
    request::{Request, TypedRequest},
    retrieval::{PackedQuery, Refresh},
    signed::{self, Signed},
    summary::Summary,
    time::Timestamp,
};

impl Search {
    /// A complete replica stands in for the own index, and so is asked for as many leads.
    fn limit_for(&self, node: &NodeId) -> u16 {
        let of_index = if self.replicas.has_asked(node) { self.leads_wanted().min(LEADS_MAX) } else { 0 };
        self.leads_limit().max(of_index as u16)
    }
}

impl Peer {
    /// Asks every joined hub that has not searched already, connected or not.
    pub(super) fn ask_joined_hubs(&mut self, id: CommandId, search: &mut Search, lent: &Lent<'_>) {
        search.hubs_awaited = self.audience.joined() - &search.delegates;
        let hubs = search.hubs_awaited.iter().cloned().collect();
        self.ask_for_leads(id, search, hubs, lent);
    }

    pub(super) fn ask_for_leads(
        &mut self,
        id: CommandId,
        search: &mut Search,
        nodes: Vec<NodeId>,
        lent: &Lent<'_>,
    ) {
        search.coverage.asked += nodes.len();
        search.waiting += nodes.len();
        let (mut packed, mut find) = (None, None);
        for node in nodes {
            let (query, limit) = (&search.specification.query, search.limit_for(&node));
            if let Some(known) = search.repetition.known_to(&node).cloned() {
                let query = packed.get_or_insert_with(|| PackedQuery::new(query, lent.vocabulary)).clone();
                let request = Refresh { query, limit, known }.to_request();
                self.send_bytes(node.clone(), request, Pending::Refresh { search: id, node });
            } else {
                let request =
                    find.get_or_insert_with(|| Request::find(query.clone(), limit).encode()).clone();
                self.send_bytes(node.clone(), request, Pending::Find { search: id, node });
            }
        }
    }

    /// Asks for whole summaries where a node does not understand a repeated search.
    pub(in crate::peer) fn ask_afresh(&mut self, id: CommandId, node: NodeId) {
        if let Some(search) = self.searches.get(&id).filter(|search| search.is_gathering()) {
            let request = Request::find(search.specification.query.clone(), search.limit_for(&node));
            self.send(node.clone(), &request, Pending::Find { search: id, node });
        }
    }

    /// Asks the shards if that is wanted and the query has any, and otherwise the connected nodes.
    pub(super) fn ask_shards_or_neighbours(
        &mut self,
        now: Timestamp,
        id: CommandId,
        search: &mut Search,
        wants_shards: bool,
        lent: &Lent<'_>,
    ) {
        if wants_shards {
            self.begin_routing(now, id, search, lent);
        }
        if search.routing.is_over() {
            self.ask_connected(now, id, search, lent);
        }
    }

    /// Asks the nodes that are connected, whatever they keep.
    pub(super) fn ask_connected(
        &mut self,
        now: Timestamp,
        id: CommandId,
        search: &mut Search,
        lent: &Lent<'_>,
    ) {
        search.has_asked_connected = true;
        let mut asked: Vec<NodeId> = self
            .connected
            .difference(&search.delegates)
            .filter(|node| !self.has_joined(node) && !search.replicas.has_asked(node))
            .cloned()
            .collect();
        // Which of too many are asked is chance: an id that sorts first is no advantage.
        while asked.len() > SEARCH_PEERS_MAX {
            let at = self.rng.next_u32() as usize % asked.len();
            asked.swap_remove(at);
        }
        search.silent_at = (self.replica == Replica::Full).then(|| now.plus_ms(HEDGE_MS));
        self.ask_for_leads(id, search, asked, lent);
    }

    /// When the connected nodes have answered: a full replica without evidence asks the shards, unless a complete one was among
    /// them. Says whether the gathering goes on.
    pub(super) fn fall_back_to_shards(&mut self, now: Timestamp, id: CommandId, lent: &Lent<'_>) -> bool {
        let Some(mut search) = self.searches.remove(&id) else { return false };
        // A node that says `full` is not believed if a sharded one holds twice as much.
        if search.largest.0 < search.largest.1 / 2 {
            search.coverage.full_replicas = 0;
        }
        let has_peers = !self.connected.is_empty();
        let is_unproven = search.coverage.replica == Replica::Full
            && search.coverage.full_replicas == 0
            && !self.is_complete_replica(now)
            && (has_peers || self.delegation.is_for_client(id));
        let mut goes_on = false;
        if is_unproven {
            search.coverage.replica = Replica::Cells;
            if search.coverage.answered > 0
                && search.has_asked_connected
                && !search.routing.is_used()
                && now < search.gathers_until()
            {
                self.begin_routing(now, id, &mut search, lent);
                goes_on = !search.routing.is_over();
                search.silent_at = None;
            }
        }
        self.searches.insert(id, search);
        goes_on
    }

    /// Leads from another node. Those we hold are not verified again; new ones are admitted like any other item.
    pub(in crate::peer) fn leads(
        &mut self,
        now: Timestamp,
        id: CommandId,
        from: &NodeId,
        response: Result<Response, Failure>,
        lent: &Lent<'_>,
    ) {
        // Who answers after the gathering has been counted as not reached in time.
        if !self.searches.get(&id).is_some_and(|search| search.is_gathering()) {
            return;
        }
        let Some(mut search) = self.searches.remove(&id) else { return };
        search.waiting = search.waiting.saturating_sub(1);
        search.silent_at = search.silent_at.map(|_| now.plus_ms(HEDGE_MS));
        search.hubs_awaited.remove(from);
        let is_further_page = search.replicas.has_answered(from);
        self.note_replica(now, id, &mut search, from, &response);
        match response {
            Ok(Response::Leads(leads)) if is_further_page => {
                _ = self.take_leads(now, &mut search, from, &leads, lent)
            }
            Ok(Response::Leads(mut leads)) => {
                search.repetition.take_references(from, &mut leads.summaries);
                search.coverage.answered += 1;
                search.coverage.largest_index = search.coverage.largest_index.max(leads.held as usize);
                search.coverage.full_replicas += usize::from(leads.replica == Replica::Full);
                match leads.replica {
                    Replica::Full => search.largest.0 = search.largest.0.max(leads.held),
                    Replica::Cells => search.largest.1 = search.largest.1.max(leads.held),
                    Replica::None => {}
                }
                self.take_leads(now, &mut search, from, &leads, lent);
            }
            Ok(_) => search.coverage.refused += 1,
            Err(_) => search.coverage.unreachable += 1,
        }
        self.searches.insert(id, search);
    }

    /// Takes those leads that match, and says whom the others named.
    pub(in crate::peer) fn take_leads(
        &mut self,
        now: Timestamp,
        search: &mut Search,
        from: &NodeId,
        leads: &Leads,
        lent: &Lent<'_>,
    ) -> BTreeSet<PublicKey> {
        let (mut named, summaries) = self.admit_leads(now, search, from, leads, lent);
        for summary in summaries {
            let stated = ranking::stated(summary.body(), lent.trust);
            let query = &search.specification.query;
            if ranking::matches(query, summary.body(), &stated, lent.vocabulary) {
                named.insert(summary.body().view());
                search.offer(summary);
            }
        }
        named.retain(|view| !search.cards.contains_key(view));
        named
    }

    /// Whom of the leads the search has already, and the summaries of the others. Those that we do not hold are verified together.
    fn admit_leads(
        &mut self,
        now: Timestamp,
        search: &Search,
        from: &NodeId,
        leads: &Leads,
        lent: &Lent<'_>,
    ) -> (BTreeSet<PublicKey>, Vec<Signed<Summary>>) {
        let (mut named, mut summaries) = (BTreeSet::new(), Vec::new());
        let (mut new, mut unverified) = (Vec::new(), Vec::<&[u8]>::new());
        let cards = leads.cards.iter().take(LEAD_CARDS_MAX);
        for Envelope(envelope) in leads.summaries.iter().take(LEADS_MAX).chain(cards) {
            let id = signed::peek_id(envelope);
            if let Some(view) = id.and_then(|id| search.known.get(&id)) {
                named.insert(*view);
                continue;
            }
            // Held, but perhaps only since the own index was asked.
            match id.and_then(|id| self.catalogue.holding(&id)) {
                Some(Holding::Summary(view)) => summaries.extend(lent.index.summary(&view)),
                _ => {
                    let verified = lent.index.verified_lead(envelope);
                    if verified.is_none() {
                        unverified.push(envelope);
                    }
                    new.push(verified);
                }
            }
        }
        let mut decoded = signed::decode_all(&unverified).into_iter();
        let new = new.into_iter().filter_map(|verified| verified.or_else(|| decoded.next()?.ok()));
        let (unkept, new): (Vec<_>, Vec<_>) = new.partition(Signed::is_restricted);
        summaries.extend(unkept.into_iter().filter(|summary| self.accept_unkept_lead(now, from, summary)));
        let new: Vec<Item> = new.into_iter().map(Item::Summary).collect();
        let admitted = self.admit_all(now, &new, &Source::told(Party::SEARCHES, lent));
        for (item, admission) in new.into_iter().zip(admitted) {
            if let (Item::Summary(summary), Ok(_)) = (item, admission) {
                self.note_republished(summary.body());
                summaries.push(summary);
            }
        }
        (named, summaries)
    }
}
