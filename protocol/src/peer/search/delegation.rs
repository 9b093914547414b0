//! Searches that a hub runs for its clients, as the hub's peer and the client's peer see them.
//!
//! The hub gathers leads and asks no holder. The client verifies, filters and ranks them like any others, so a hub can only omit.
//!
//! Specification: `spec/hub.md`, "Searching for clients".

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
    mem,
};

use super::{AskedReplica, Ranked, Scoring, Search, Specification};
use crate::{
    hub::{
        directory::Blocklist,
        request::{self, Denial, Found, Response},
    },
    id::{Id, NodeId},
    limits::{HUB_SEARCHES_MAX, KNOWN_LEADS_MAX, LEAD_CARDS_MAX, LEADS_MAX},
    message::Envelope,
    peer::{
        CommandId, Lent, Peer,
        answer::{card_envelopes, count, envelopes},
    },
    ranking::{self, Ranker},
    retrieval::Tag,
    signed::{self, Kept, Signed},
    summary::Summary,
    time::Timestamp,
    wire,
};

/// The summaries that each node named when a search was last run.
pub type KnownLeads = BTreeMap<NodeId, BTreeSet<Tag>>;

/// What a search's [`Outcome`](super::Outcome) has no field for.
#[derive(Clone, Debug, Default)]
pub struct SearchTrace {
    /// The complete replicas that were asked.
    pub replicas: Vec<AskedReplica>,
    /// For a repeated search, what each node named. Summaries that were known are not among the results.
    pub named: KnownLeads,
    /// After [`Peer::defer_explanations`], the results, best first. `None` if the search had no leads.
    pub ranked: Option<(Scoring, Vec<Ranked>)>,
    /// The cards that match, best first. They are never results.
    pub cards: Vec<Signed<Summary>>,
    is_deferred: bool,
}

/// What a repeated search has from earlier answers.
#[derive(Default)]
pub(super) struct Repetition {
    /// `Some` for the operator's search. Each node is told only what it has named itself.
    known: Option<KnownLeads>,
    /// What a hub's client has.
    of_client: BTreeSet<Tag>,
    named: KnownLeads,
}

impl Repetition {
    pub fn known_to(&self, node: &NodeId) -> Option<&BTreeSet<Tag>> {
        self.known
            .as_ref()
            .map_or(Some(&self.of_client), |known| known.get(node))
            .filter(|tags| !tags.is_empty())
    }

    /// Records what an answer names, and takes its references out.
    pub fn take_references(&mut self, from: &NodeId, envelopes: &mut Vec<Envelope>) {
        if self.known.is_none() && self.of_client.is_empty() {
            return;
        }
        let known = self.known_to(from);
        let tag = |envelope: &Envelope| match Tag::referenced_by(envelope) {
            Some(tag) => known?.get(&tag).copied(),
            None => self.known.as_ref().and_then(|_| signed::peek_id(&envelope.0)).map(|id| Tag::of(&id)),
        };
        let named = envelopes.iter().take(KNOWN_LEADS_MAX).filter_map(tag).collect();
        self.named.insert(from.clone(), named);
        envelopes.retain(|envelope| Tag::referenced_by(envelope).is_none());
    }
}

/// What is special about some searches, by their commands.
#[derive(Default)]
pub(in crate::peer) struct Delegation {
    /// What hubs found for searches that have not begun.
    found: BTreeMap<CommandId, Vec<(NodeId, Found)>>,
    /// The profiles for employers that hubs have delivered for them.
    profiles: BTreeMap<CommandId, Vec<Signed<Summary>>>,
    /// The hubs that have just failed to answer them.
    silent: BTreeMap<CommandId, Vec<NodeId>>,
    /// The searches for clients, each with its response once it has ended.
    for_clients: BTreeMap<CommandId, Option<Response>>,
    /// Of searches that have not begun.
    repetitions: BTreeMap<CommandId, Repetition>,
    pub(super) traces: BTreeMap<CommandId, SearchTrace>,
    /// The hub in whose process this peer runs.
    host: Option<NodeId>,
    /// What the followed hubs' operators have removed. It has the profiles that searches leave out.
    removed: BTreeSet<Id>,
}

impl Delegation {
    /// A search was not begun.
    pub fn refuse(&mut self, id: CommandId) {
        self.found.remove(&id);
        self.profiles.remove(&id);
        self.silent.remove(&id);
        self.repetitions.remove(&id);
        self.for_clients.entry(id).and_modify(|response| *response = Some(Response::Denied(Denial::Busy)));
    }

    pub fn has_found(&self, id: CommandId) -> bool {
        self.found.contains_key(&id) || self.profiles.contains_key(&id)
    }

    pub(super) fn take_repetition(&mut self, id: CommandId) -> Repetition {
        self.repetitions.remove(&id).unwrap_or_default()
    }

    pub(super) fn keep_trace(&mut self, id: CommandId, search: &mut Search) {
        if let Some(trace) = self.traces.get_mut(&id) {
            trace.replicas = mem::take(&mut search.replicas.asked);
            trace.named = mem::take(&mut search.repetition.named);
        }
    }

    pub(super) fn is_deferred(&self, id: CommandId) -> bool {
        self.traces.get(&id).is_some_and(|trace| trace.is_deferred)
    }

    pub(super) fn keep_ranked(&mut self, id: CommandId, scoring: Scoring, results: Vec<Ranked>) {
        self.traces.entry(id).and_modify(|trace| trace.ranked = Some((scoring, results)));
    }

    pub fn is_for_client(&self, id: CommandId) -> bool {
        self.for_clients.contains_key(&id)
    }
}

impl Search {
    /// The cards that it has found, best first.
    pub(super) fn best_cards(&self, now: Timestamp, lent: &Lent<'_>) -> Vec<Signed<Summary>> {
        let mut cards = Vec::from_iter(self.cards.values().cloned());
        if cards.len() > 1 {
            let ranker = Ranker::new(&self.specification.query, lent.vocabulary, now);
            cards.sort_by_cached_key(|card| {
                let points = ranker.points(card.body(), &ranking::stated_for_anyone(card.body()));
                (Reverse(points), ranking::tie_break(&self.seed, card.body()))
            });
        }
        cards
    }
}

impl Peer {
    /// Gives a search what hubs found for it. It does not ask those hubs again. Call it before the search's command.
    pub fn offer_found(&mut self, search: CommandId, found: Vec<(NodeId, Found)>) {
        if !found.is_empty() {
            self.delegation.found.insert(search, found);
        }
    }

    /// Gives a search the profiles that [`delivered_by`](super::delivered_by) has accepted. They enter no catalogue. Call it before
    /// the search's command.
    pub fn offer_profiles(&mut self, search: CommandId, profiles: Vec<Signed<Summary>>) {
        if !profiles.is_empty() {
            self.delegation.profiles.insert(search, profiles);
        }
    }

    /// Names hubs that have just failed to answer, so that a search does not wait for them again. Call it before its command.
    pub fn pass_over(&mut self, search: CommandId, hubs: Vec<NodeId>) {
        if !hubs.is_empty() {
            self.delegation.silent.insert(search, hubs);
        }
    }

    /// Those of such profiles that no tombstone or later summary here has ended.
    pub fn believed_profiles(
        &mut self,
        now: Timestamp,
        mut profiles: Vec<Signed<Summary>>,
    ) -> Vec<Signed<Summary>> {
        profiles.retain(|one| self.catalogue.is_believed(one, now));
        profiles.iter().for_each(|one| self.note_republished(one.body()));
        profiles
    }

    /// A node without connections hears of no withdrawal. So it lets go of a hub's members whom that hub would have named.
    fn let_go_of_unnamed(&mut self, hub: &NodeId, found: &Found, search: &mut Search) {
        if !found.complete || !self.connected.is_empty() {
            return;
        }
        search.cards.retain(|_, card| card.body().reach().node() != hub);
        let tag =
            |one: &Envelope| Tag::referenced_by(one).or_else(|| Some(Tag::of(&signed::peek_id(&one.0)?)));
        let named: BTreeSet<Tag> = found.summaries.iter().filter_map(tag).collect();
        let is_whole = found.summaries.len() >= found.matched as usize;
        let is_unnamed =
            |one: &Signed<Summary>| one.body().reach().node() == hub && !named.contains(&Tag::of(&one.id()));
        let own =
            search.leads.iter().filter(|(_, lead)| lead.own_place.is_some() && is_unnamed(&lead.summary));
        let unnamed = Vec::from_iter(own.map(|(view, _)| *view).filter(|view| *view != self.view()));
        // Beyond the hub's best, somebody may be missing for that reason alone, and is then no result either.
        if is_whole || found.summaries.len() >= search.specification.top {
            for view in &unnamed {
                search.leads.remove(view);
            }
            search.known.retain(|_, view| search.leads.contains_key(view));
        }
        if is_whole {
            search.coverage.matched = search.coverage.matched.saturating_sub(unnamed.len());
            unnamed.iter().for_each(|view| self.let_go(view));
        }
    }

    /// Names the hub in whose process this peer runs. What that hub finds was verified there, and is not verified again.
    #[doc(hidden)]
    pub fn set_host(&mut self, hub: NodeId) {
        self.delegation.host = Some(hub);
    }

    /// Has searches leave out the profiles among a blocklist's `removed`. Returns the earlier digests.
    #[doc(hidden)]
    pub fn set_hidden(&mut self, removed: BTreeSet<Id>) -> BTreeSet<Id> {
        mem::replace(&mut self.delegation.removed, removed)
    }

    pub(super) fn drop_hidden(&self, search: &mut Search) {
        let (removed, before) = (&self.delegation.removed, search.leads.len());
        if !removed.is_empty() {
            search.leads.retain(|view, _| !removed.contains(&Blocklist::profile_digest(view)));
            search.cards.retain(|view, _| !removed.contains(&Blocklist::profile_digest(view)));
            search.coverage.matched = search.coverage.matched.saturating_sub(before - search.leads.len());
        }
    }

    /// Has a search traced, and with `known` ask only for news. Call it before the search's command, and [`Peer::take_trace`] after
    /// its reply.
    pub fn trace_search(&mut self, search: CommandId, known: Option<KnownLeads>) {
        self.delegation.repetitions.insert(search, Repetition { known, ..Repetition::default() });
        self.delegation.traces.insert(search, SearchTrace::default());
    }

    /// Has the results of a search put into its trace unexplained, and none into its outcome. Call it after [`Peer::trace_search`].
    pub fn defer_explanations(&mut self, search: CommandId) {
        self.delegation.traces.entry(search).or_default().is_deferred = true;
    }

    /// The trace of a search that has ended.
    pub fn take_trace(&mut self, search: CommandId) -> SearchTrace {
        self.delegation.traces.remove(&search).unwrap_or_default()
    }

    /// What to command under `id` for a client's search; `None` while too many run. Its response is among
    /// [`Peer::client_responses`], and its reply has no results.
    pub fn search_for_client(&mut self, id: CommandId, search: request::Search) -> Option<Specification> {
        (self.delegation.for_clients.len() < HUB_SEARCHES_MAX).then(|| {
            self.delegation.for_clients.insert(id, None);
            self.delegation
                .repetitions
                .insert(id, Repetition { of_client: search.known, ..Repetition::default() });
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
        for (hub, mut found) in self.delegation.found.remove(&id).unwrap_or_default() {
            self.let_go_of_unnamed(&hub, &found, search);
            search.repetition.take_references(&hub, &mut found.summaries);
            let coverage = &mut search.coverage;
            (coverage.asked, coverage.answered) = (coverage.asked + 1, coverage.answered + 1);
            coverage.largest_index = coverage.largest_index.max(found.held as usize);
            let sent = found.summaries.iter().take(LEADS_MAX).chain(found.cards.iter().take(LEAD_CARDS_MAX));
            let envelopes: Vec<&[u8]> = sent.map(|one| &one.0[..]).collect();
            let is_host = self.delegation.host.as_ref() == Some(&hub);
            let summaries: Vec<_> = match is_host {
                true => envelopes.into_iter().flat_map(wire::decode_kept).map(|Kept(one)| one).collect(),
                false => signed::decode_all::<Summary>(&envelopes).into_iter().flatten().collect(),
            };
            for summary in summaries {
                let (query, stated) =
                    (&search.specification.query, ranking::stated(summary.body(), lent.trust));
                if ranking::matches(query, summary.body(), &stated, lent.vocabulary)
                    && (is_host || self.accept_unkept_lead(now, &hub, &summary))
                {
                    search.offer(summary);
                }
            }
            search.delegates.insert(hub);
        }
        for hub in self.delegation.silent.remove(&id).unwrap_or_default() {
            if (self.has_joined(&hub) || self.connected.contains(&hub)) && search.delegates.insert(hub) {
                search.coverage.asked += 1;
                search.coverage.unreachable += 1;
            }
        }
        let profiles = self.delegation.profiles.remove(&id).unwrap_or_default();
        for summary in self.believed_profiles(now, profiles) {
            let stated = ranking::stated(summary.body(), lent.trust);
            if ranking::matches(&search.specification.query, summary.body(), &stated, lent.vocabulary) {
                search.offer(summary);
            }
        }
    }

    /// Whether a hub's own index has everybody whom its clients may find.
    pub(super) fn answers_clients_alone(&self, now: Timestamp) -> bool {
        self.is_complete_replica(now)
    }

    /// Whether a search of a hub's own index misses nobody.
    #[doc(hidden)]
    pub fn holds_everybody(&self, now: Timestamp) -> bool {
        self.answers_clients_alone(now) && self.has_spare_capacity()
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
        let elsewhere =
            search.replicas.asked.iter().map(|replica| replica.matched).chain([search.routing.matched()]);
        let matched = elsewhere.fold(search.coverage.matched.max(search.leads.len()), usize::max);
        let mut leads: Vec<_> = mem::take(&mut search.leads).into_values().collect();
        leads.retain(|lead| self.catalogue.is_believed(&lead.summary, now) && !lead.summary.is_restricted());
        if leads.iter().all(|lead| lead.own_place.is_some()) {
            leads.sort_by_key(|lead| lead.own_place);
        } else {
            let ranker = Ranker::new(&search.specification.query, lent.vocabulary, now);
            leads.sort_by_cached_key(|lead| {
                let summary = lead.summary.body();
                let points = ranker.points(summary, &ranking::stated_for_anyone(summary));
                (Reverse(points), ranking::tie_break(&search.seed, summary))
            });
        }
        let best = leads.iter().take(search.leads_wanted().min(LEADS_MAX)).map(|lead| &lead.summary);
        let mut summaries = envelopes(best, &search.repetition.of_client);
        // What other nodes named by its tag alone cannot be scored here, and so follows the rest.
        let mut confirmed: BTreeSet<Tag> = search.repetition.named.values().flatten().copied().collect();
        summaries.iter().filter_map(Tag::referenced_by).for_each(|tag| _ = confirmed.remove(&tag));
        summaries.extend(confirmed.into_iter().map(Tag::reference).take(KNOWN_LEADS_MAX - LEADS_MAX));
        search.coverage.cells = search.routing.coverage();
        let complete = self.has_covered(&search.coverage);
        let (matched, held) = (count(matched), count(self.summaries()));
        let is_first = search.repetition.of_client.is_empty();
        let cards =
            if is_first { card_envelopes(search.best_cards(now, lent).iter(), now) } else { Vec::new() };
        let found = Found { summaries, matched, held, complete, limit_until: None, cards };
        self.delegation.for_clients.insert(id, Some(Response::Found(found)));
    }
}
