//! Which of the summaries that replicas offer are fetched, and from whom.
//!
//! A replica's scores are claims. An offer takes one of the places among the best only if two nodes make it, and keeps the place
//! only at the score that the searcher computes from the verified summary. So a false offer costs a round trip, and displaces
//! nobody.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use super::HEDGE_MS;
use crate::{
    id::{Id, NodeId},
    limits::SUMMARY_IDS_MAX,
    time::Timestamp,
};

/// How long offers are collected before the best are fetched, while other replicas are still awaited.
const COLLECT_MS: u64 = 500;
/// The least time that a fetch is given before others are asked as well.
const PATIENCE_MIN_MS: u64 = 300;
/// A round is spread over about so many nodes, so that a slow one delays few summaries.
const SOURCES: usize = 8;

/// What the searcher computes from a verified summary.
#[derive(Clone, Copy, Debug)]
pub(super) struct Points {
    /// What an honest replica offers it for.
    pub attainable: u32,
    /// The same, less what it owes to issuers that the searcher distrusts.
    pub trusted: u32,
}

/// How many summaries a search is after.
#[derive(Clone, Copy, Debug)]
pub(super) struct Demand {
    /// Results.
    pub top: usize,
    /// Leads, among which the results are chosen by what they prove.
    pub leads: usize,
}

/// The rankings of one search, and what became of their entries.
#[derive(Default)]
pub(super) struct Offers {
    lists: Vec<List>,
    pub scored: BTreeMap<Id, Points>,
    /// Authentic, but no leads: withdrawn, replaced or no match.
    useless: BTreeSet<Id>,
    fetches: Vec<Fetch>,
    /// Nodes that did not deliver what they offered.
    failed: BTreeSet<NodeId>,
    /// When the next round is planned at the latest, if anything has changed since the last.
    due: Option<Timestamp>,
    /// A round did not bring what was offered.
    is_wary: bool,
}

struct List {
    node: NodeId,
    latency_ms: u64,
    entries: Vec<(Id, u32)>,
}

struct Fetch {
    node: NodeId,
    ids: Vec<Id>,
    state: State,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    Awaited(Timestamp),
    Late,
    Ended,
}

/// What the nodes say of one summary: the score and latency of each.
type Claims<'a> = BTreeMap<&'a NodeId, (u32, u64)>;

impl Offers {
    pub fn add(&mut self, now: Timestamp, node: NodeId, latency_ms: u64, entries: Vec<(Id, u32)>) {
        self.lists.push(List { node, latency_ms, entries });
        self.due.get_or_insert(now.plus_ms(COLLECT_MS));
    }

    /// When a fetch becomes late, or the next round is due.
    pub fn wake_at(&self) -> Option<Timestamp> {
        self.late_at().or(self.due)
    }

    fn late_at(&self) -> Option<Timestamp> {
        let until = |fetch: &Fetch| if let State::Awaited(until) = fetch.state { Some(until) } else { None };
        self.fetches.iter().filter_map(until).min()
    }

    /// Whether no round is under way or due.
    pub fn is_idle(&self) -> bool {
        self.wake_at().is_none()
    }

    /// Whether a late node may still bring a summary that nobody else has brought.
    pub fn awaits_late(&self) -> bool {
        let mut late = self.fetches.iter().filter(|fetch| fetch.state == State::Late);
        late.any(|fetch| fetch.ids.iter().any(|id| self.is_open(id)))
    }

    /// Notes which fetches are late, and says whether to plan a round. `is_complete`: no more offers are waited for.
    pub fn is_due(&mut self, now: Timestamp, is_complete: bool) -> bool {
        for fetch in &mut self.fetches {
            if matches!(fetch.state, State::Awaited(until) if until <= now) {
                (fetch.state, self.is_wary, self.due) = (State::Late, true, Some(now));
            }
        }
        self.late_at().is_none() && self.due.is_some_and(|due| is_complete || due <= now)
    }

    /// Plans a round: the number, node and ids of each request. `left_ms` is the time that remains for all rounds.
    pub fn plan(
        &mut self,
        now: Timestamp,
        left_ms: u64,
        demand: Demand,
        seed: &[u8; 32],
    ) -> Vec<(usize, NodeId, Vec<Id>)> {
        self.due = None;
        self.is_wary |= self
            .lists
            .iter()
            .flat_map(|list| &list.entries)
            .any(|(id, claimed)| self.scored.get(id).is_some_and(|points| points.attainable < *claimed));
        let state = State::Awaited(now.plus_ms((left_ms / 2).clamp(PATIENCE_MIN_MS, HEDGE_MS)));
        let mut requests = Vec::new();
        for (node, ids) in self.assign(demand, seed) {
            for ids in ids.chunks(SUMMARY_IDS_MAX) {
                requests.push((self.fetches.len(), node.clone(), ids.to_vec()));
                self.fetches.push(Fetch { node: node.clone(), ids: ids.to_vec(), state });
            }
        }
        requests
    }

    /// The node of a request.
    pub fn source(&self, fetch: usize) -> Option<&NodeId> {
        self.fetches.get(fetch).map(|fetch| &fetch.node)
    }

    /// A request has ended. Its summaries were scored, apart from those that are `useless`.
    pub fn fetched(&mut self, now: Timestamp, fetch: usize, useless: BTreeSet<Id>) {
        self.is_wary |= !useless.is_empty();
        self.useless.extend(useless);
        let Some(one) = self.fetches.get(fetch) else { return };
        if one.ids.iter().any(|id| self.is_open(id)) {
            self.failed.insert(one.node.clone());
            (self.is_wary, self.due) = (true, Some(now));
        }
        self.fetches[fetch].state = State::Ended;
        self.due.get_or_insert(now.plus_ms(COLLECT_MS));
    }

    /// The best verified summaries that two nodes offer, best first.
    pub fn best(&self, count: usize) -> Vec<Id> {
        let mut places = self.places(&self.claims());
        places.retain(|(_, id)| self.scored.contains_key(id));
        places.into_iter().take(count).map(|(_, id)| id).collect()
    }

    /// How many summaries are known to match, or offered by nodes that have not failed.
    pub fn matched(&self) -> usize {
        self.claims().len()
    }

    fn is_open(&self, id: &Id) -> bool {
        !self.scored.contains_key(id) && !self.useless.contains(id)
    }

    /// The entries of a list that still count, with their places in it.
    fn entries<'a>(&'a self, list: &'a List) -> impl Iterator<Item = (usize, Id, u32)> + 'a {
        let is_late = |fetch: &Fetch| fetch.state == State::Late && fetch.node == list.node;
        let is_source = !self.failed.contains(&list.node) && !self.fetches.iter().any(is_late);
        // A list is best first, so a verified entry bounds all after it. That also corrects a replica with other weights.
        let mut bound = u32::MAX;
        list.entries.iter().enumerate().filter_map(move |(place, (id, claimed))| {
            let verified = self.scored.get(id).map(|points| points.attainable);
            bound = bound.min(verified.unwrap_or(*claimed));
            (verified.is_some() || is_source && self.is_open(id)).then_some((place, *id, bound))
        })
    }

    fn claims(&self) -> BTreeMap<Id, Claims<'_>> {
        let mut claims: BTreeMap<Id, Claims<'_>> = BTreeMap::new();
        for list in &self.lists {
            for (_, id, points) in self.entries(list) {
                claims.entry(id).or_default().insert(&list.node, (points, list.latency_ms));
            }
        }
        claims
    }

    /// The summaries that two nodes offer, best first: by their verified score, or else by the second highest claim.
    fn places(&self, claims: &BTreeMap<Id, Claims<'_>>) -> Vec<(u32, Id)> {
        let place = |(id, claims): (&Id, &Claims<'_>)| {
            let mut claimed: Vec<u32> = claims.values().map(|(points, _)| *points).collect();
            claimed.sort_unstable();
            let second = claimed.into_iter().nth_back(1)?;
            Some((self.scored.get(id).map_or(second, |points| points.trusted), *id))
        };
        let mut places: Vec<(u32, Id)> = claims.iter().filter_map(place).collect();
        // Of equals the verified ones come first, so that ties cause no further round.
        places.sort_by_key(|(points, id)| (Reverse(*points), self.is_open(id)));
        places
    }

    /// What is to be fetched now.
    fn wanted(&self, claims: &BTreeMap<Id, Claims<'_>>, demand: Demand) -> BTreeSet<Id> {
        let places = self.places(claims);
        let floor = places.get(demand.leads.saturating_sub(1)).map(|(points, _)| *points);
        let mut wanted: BTreeSet<Id> = places.iter().take(demand.leads).map(|(_, id)| *id).collect();
        let is_above = |claims: &Claims<'_>| claims.values().any(|(points, _)| Some(*points) > floor);
        wanted.extend(claims.iter().filter(|(_, claims)| is_above(claims)).map(|(id, _)| *id));
        if self.is_wary {
            // Liars who confirm each other could fill every round, so now only verified scores keep a possible result waiting.
            let mut verified = places.iter().filter(|(_, id)| self.scored.contains_key(id));
            let floor = verified.nth(demand.top.saturating_sub(1)).map(|(points, _)| *points);
            let entries = self.lists.iter().flat_map(|list| self.entries(list));
            let entries = entries.filter(|(place, _, points)| *place < demand.top && Some(*points) > floor);
            wanted.extend(entries.map(|(_, id, _)| id));
        }
        wanted.retain(|id| self.is_open(id));
        wanted
    }

    /// Whom to ask for what: first one quick node, and after each failure twice as many, drawn so that no node can arrange to be one.
    fn assign(&self, demand: Demand, seed: &[u8; 32]) -> BTreeMap<NodeId, Vec<Id>> {
        let claims = self.claims();
        let wanted = self.wanted(&claims, demand);
        let share = wanted.len().div_ceil(SOURCES).max(4);
        let mut tried: BTreeMap<&Id, usize> = BTreeMap::new();
        self.fetches.iter().flat_map(|fetch| &fetch.ids).for_each(|id| *tried.entry(id).or_default() += 1);
        let mut assigned: BTreeMap<NodeId, Vec<Id>> = BTreeMap::new();
        for (id, claims) in claims.iter().filter(|(id, _)| wanted.contains(id)) {
            let tries = tried.get(id).copied().unwrap_or(0);
            let mut sources: Vec<(&NodeId, u64)> =
                claims.iter().map(|(node, (_, ms))| (*node, *ms)).collect();
            sources.sort_by_cached_key(|(node, latency_ms)| {
                let load = assigned.get(*node).map_or(0, Vec::len) / share;
                let drawn = (tries > 0).then(|| *blake3::keyed_hash(seed, node.as_bytes()).as_bytes());
                (*latency_ms >= HEDGE_MS, drawn, load, *latency_ms)
            });
            for (node, _) in sources.into_iter().take(1 + tries) {
                assigned.entry(node.clone()).or_default().push(*id);
            }
        }
        assigned
    }
}
