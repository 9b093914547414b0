//! Searches that a hub runs for its clients, as the hub's peer and the client's peer see them.
//!
//! The hub gathers leads and asks no holder. The client verifies, filters and ranks them like any others, so a hub can only omit.
//!
//! Specification: `spec/hub.md`, "Searching for clients".

use std::{cmp::Reverse, collections::BTreeMap, mem};

use super::{Search, Specification};
use crate::{
    hub::request::{self, Denial, Found, Response},
    id::NodeId,
    limits::{HUB_SEARCHES_MAX, LEADS_BYTES_MAX, LEADS_MAX},
    message::Envelope,
    peer::{CommandId, Lent, Peer},
    ranking::{self, Ranker},
    signed,
    summary::Summary,
    time::Timestamp,
};

/// What is special about some searches, by their commands.
#[derive(Default)]
pub(in crate::peer) struct Delegation {
    /// What hubs found for searches that have not begun.
    found: BTreeMap<CommandId, Vec<(NodeId, Found)>>,
    /// The searches for clients, each with its response once it has ended.
    for_clients: BTreeMap<CommandId, Option<Response>>,
}

impl Delegation {
    /// A search was not begun.
    pub fn refuse(&mut self, id: CommandId) {
        self.found.remove(&id);
        self.for_clients.entry(id).and_modify(|response| *response = Some(Response::Denied(Denial::Busy)));
    }

    pub fn has_found(&self, id: CommandId) -> bool {
        self.found.contains_key(&id)
    }

    pub(super) fn is_for_client(&self, id: CommandId) -> bool {
        self.for_clients.contains_key(&id)
    }
}

impl Peer {
    /// Gives a search what hubs found for it. It does not ask those hubs again. Call it before the search's command.
    pub fn offer_found(&mut self, search: CommandId, found: Vec<(NodeId, Found)>) {
        if !found.is_empty() {
            self.delegation.found.insert(search, found);
        }
    }

    /// What to command under `id` for a client's search; `None` while too many run. Its response is among
    /// [`Peer::client_responses`], and its reply has no results.
    pub fn search_for_client(&mut self, id: CommandId, search: request::Search) -> Option<Specification> {
        (self.delegation.for_clients.len() < HUB_SEARCHES_MAX).then(|| {
            self.delegation.for_clients.insert(id, None);
            Specification::leads_only(search.query, search.top.into(), search.deadline_ms)
        })
    }

    /// Takes the responses of the clients' searches that have ended.
    pub fn client_responses(&mut self) -> Vec<(CommandId, Response)> {
        let searches = &mut self.delegation.for_clients;
        let ended: Vec<_> = searches.iter_mut().filter_map(|(id, one)| Some((*id, one.take()?))).collect();
        for (id, _) in &ended {
            searches.remove(id);
        }
        ended
    }

    /// Takes what hubs found as leads. They stay out of the catalogue, since a node that reaches only its hub learns of no
    /// withdrawal.
    pub(super) fn take_found(&mut self, now: Timestamp, id: CommandId, search: &mut Search, lent: &Lent<'_>) {
        for (hub, found) in self.delegation.found.remove(&id).unwrap_or_default() {
            let coverage = &mut search.coverage;
            (coverage.asked, coverage.answered) = (coverage.asked + 1, coverage.answered + 1);
            coverage.largest_index = coverage.largest_index.max(found.held as usize);
            let envelopes: Vec<&[u8]> =
                found.summaries.iter().take(LEADS_MAX).map(|one| &one.0[..]).collect();
            for summary in signed::decode_all::<Summary>(&envelopes).into_iter().flatten() {
                let (query, stated) =
                    (&search.specification.query, ranking::stated(summary.body(), lent.trust));
                if ranking::matches(query, summary.body(), &stated, lent.vocabulary)
                    && self.accept_unkept_lead(now, &hub, &summary)
                {
                    search.offer(summary);
                }
            }
            search.delegates.insert(hub);
        }
    }

    /// Whether a hub's own index has everybody whom its clients may find.
    pub(super) fn answers_clients_alone(&self, now: Timestamp) -> bool {
        self.is_complete_replica(now) || self.is_members_only()
    }

    /// Makes the leads of a client's search into its response.
    pub(super) fn respond_to_client(
        &mut self,
        now: Timestamp,
        id: CommandId,
        search: &mut Search,
        lent: &Lent<'_>,
    ) {
        if !self.delegation.is_for_client(id) {
            return;
        }
        let matched = search.coverage.matched.max(search.leads.len()).max(search.routing.matched());
        let mut leads: Vec<_> = mem::take(&mut search.leads).into_values().map(|lead| lead.summary).collect();
        leads.retain(|lead| {
            self.catalogue.is_believed(lead, now) && (self.is_members_only() || !lead.is_restricted())
        });
        let ranker = Ranker::new(&search.specification.query, lent.vocabulary, now);
        leads.sort_by_cached_key(|lead| {
            let points = ranker.points(lead.body(), &ranking::stated_for_anyone(lead.body()));
            (Reverse(points), ranking::tie_break(&search.seed, lead.body()))
        });
        let mut bytes = 0;
        let best =
            leads.iter().take(search.leads_wanted().min(LEADS_MAX)).map(|lead| Envelope(lead.encode()));
        let summaries = best.take_while(|envelope| {
            bytes += envelope.0.len();
            bytes <= LEADS_BYTES_MAX
        });
        search.coverage.cells = search.routing.coverage();
        let complete =
            if self.is_members_only() { self.has_spare_capacity() } else { search.coverage.is_complete() };
        let count = |number: usize| u32::try_from(number).unwrap_or(u32::MAX);
        let (matched, held) = (count(matched), count(self.summaries()));
        let found = Found { summaries: summaries.collect(), matched, held, complete };
        self.delegation.for_clients.insert(id, Some(Response::Found(found)));
    }
}
