//! An index hub's side: the hubs that it pulls from, how far it has got with each, and their quotas.
//!
//! Past a hub's quota its leases are left out and its feed is still read, so that a withdrawal never waits behind a flood.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::Asked;
use crate::{
    hub::series,
    id::NodeId,
    index_hub::{Changes, GetChanges, Position},
    limits::{
        FEED_PAGE_MAX, INDEX_PROBE_MS, INDEX_PULLS_MAX, INDEX_QUOTA_DEFAULT, INDEX_REFRESH_MS,
        INDEX_SOURCES_MAX, INDEX_SOURCES_PER_PARTY_MAX, LEASE_MAX_MS,
    },
    message::{Envelope, Item, Refusal},
    peer::{Contact, Failure, Lent, Peer, Pending, admission, party::Party},
    request::TypedRequest,
    signed,
    summary::{Summary, Tombstone},
    time::Timestamp,
};

const DAY_MS: u64 = 24 * 3600 * 1000;
/// Between two pages of a feed, and after a hub has said that it is busy.
const PAGE_PAUSE_MS: u64 = 20;
const BUSY_PAUSE_MS: u64 = 2000;
/// After a start: the time until the first hubs are known, and the time in which a new hub is one to catch up with.
const SETTLING_MS: u64 = 3000;
const STARTING_MS: u64 = 60_000;

/// What the operator of an index hub has set.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct IndexService {
    /// The name that searchers see.
    pub name: String,
    /// New items that it takes from one hub in a day.
    pub quota: u32,
    /// Other quotas, by hub.
    pub quotas: BTreeMap<NodeId, u32>,
}

impl Default for IndexService {
    fn default() -> Self {
        IndexService { name: String::new(), quota: INDEX_QUOTA_DEFAULT, quotas: BTreeMap::new() }
    }
}

impl IndexService {
    fn quota_of(&self, hub: &NodeId) -> u32 {
        self.quotas.get(hub).copied().unwrap_or(self.quota)
    }
}

/// What an index hub remembers of a hub. Store it only once the items that were pulled before are durable.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Source {
    pulled: Position,
    /// Where the first lease was left out because of the quota.
    skipped_from: Option<Position>,
    /// The items that it has brought on the day that began at `day`.
    taken: u32,
    day: Timestamp,
    /// When it last answered, or was first heard of.
    heard: Timestamp,
    is_productive: bool,
    /// The address group that it came from, if it made itself known.
    party: Option<u64>,
}

impl Source {
    /// Whether some of its leases are left out because of its quota.
    pub fn is_over_quota(&self) -> bool {
        self.skipped_from.is_some()
    }
}

struct Pull {
    source: Source,
    /// `None` while a request is under way.
    due: Option<Timestamp>,
    /// It has told of news since that request was sent.
    has_news: bool,
    /// It is not asked before, whatever it tells.
    not_before: Timestamp,
    /// The pages for which the index hub still counts as catching up with it.
    first_pages: u32,
}

#[derive(Default)]
pub(super) struct Sources {
    hubs: BTreeMap<NodeId, Pull>,
    due: BTreeSet<(Timestamp, NodeId)>,
    under_way: usize,
    catching_up: usize,
    started: Option<Timestamp>,
}

impl Sources {
    /// Begins to serve, applies other quotas, or stops serving.
    pub fn begin(&mut self, now: Timestamp, service: Option<&IndexService>) {
        let Some(service) = service else { return *self = Sources::default() };
        self.started.get_or_insert(now);
        let raised = self.hubs.iter().filter(|(hub, pull)| {
            pull.source.is_over_quota() && pull.source.taken < service.quota_of(hub) && pull.due.is_some()
        });
        let raised: Vec<NodeId> = raised.map(|(hub, _)| hub.clone()).collect();
        raised.iter().for_each(|hub| self.schedule(hub, now));
    }

    pub fn wake_at(&self) -> Option<Timestamp> {
        self.due.first().filter(|_| self.under_way < INDEX_PULLS_MAX).map(|(at, _)| *at)
    }

    /// The clock was set back.
    pub fn set_back(&mut self, by_ms: u64) {
        let of_hubs = self
            .hubs
            .values_mut()
            .flat_map(|pull| [&mut pull.not_before, &mut pull.source.day].into_iter().chain(&mut pull.due));
        of_hubs.chain(&mut self.started).for_each(|at| *at = at.minus_ms(by_ms));
        self.due = self.hubs.iter().filter_map(|(hub, pull)| Some((pull.due?, hub.clone()))).collect();
    }

    /// The hubs that have brought somebody.
    pub fn productive(&self) -> Vec<NodeId> {
        self.hubs.iter().filter(|(_, pull)| pull.source.is_productive).map(|(hub, _)| hub.clone()).collect()
    }

    fn schedule(&mut self, hub: &NodeId, at: Timestamp) {
        let Some(pull) = self.hubs.get_mut(hub) else { return };
        let at = at.max(pull.not_before);
        if let Some(earlier) = pull.due.replace(at) {
            self.due.remove(&(earlier, hub.clone()));
        }
        self.due.insert((at, hub.clone()));
    }

    fn add(&mut self, now: Timestamp, hub: NodeId, source: Source, quota: u32) {
        if self.hubs.len() >= INDEX_SOURCES_MAX || self.hubs.contains_key(&hub) {
            return;
        }
        if self.hubs.is_empty() {
            self.started = Some(now);
        }
        // Bounded in time and in pages, so that no hub can keep the index hub from being complete.
        let is_starting = self.started.is_some_and(|started| now < started.plus_ms(STARTING_MS));
        let first_pages = if is_starting { quota / 20 + 10 } else { 0 };
        self.catching_up += usize::from(is_starting);
        let pull = Pull { source, due: None, has_news: false, not_before: now, first_pages };
        self.hubs.insert(hub.clone(), pull);
        self.schedule(&hub, now);
    }

    /// Makes room by forgetting a hub that has brought nobody.
    fn make_room(&mut self) {
        let idle = self.hubs.iter().filter(|(_, pull)| !pull.source.is_productive && pull.due.is_some());
        if self.hubs.len() >= INDEX_SOURCES_MAX
            && let Some(hub) = idle.min_by_key(|(_, pull)| pull.source.heard).map(|(hub, _)| hub.clone())
        {
            self.remove(&hub);
        }
    }

    fn remove(&mut self, hub: &NodeId) {
        if let Some(pull) = self.hubs.remove(hub) {
            self.catching_up -= usize::from(pull.first_pages > 0);
            pull.due.into_iter().for_each(|at| _ = self.due.remove(&(at, hub.clone())));
        }
    }
}

impl Peer {
    /// The hubs that an index hub pulls from.
    pub fn index_sources(&self) -> Vec<(NodeId, Source)> {
        self.indexing.sources.hubs.iter().map(|(hub, pull)| (hub.clone(), pull.source.clone())).collect()
    }

    /// Restores [`Peer::index_sources`] after a start, once the role is set.
    pub fn recall_index_sources(&mut self, now: Timestamp, sources: Vec<(NodeId, Source)>) {
        for (hub, source) in sources {
            self.add_source(now, hub, source);
        }
    }

    pub(in crate::peer) fn has_caught_up(&self, now: Timestamp, is_founder: bool) -> bool {
        let sources = &self.indexing.sources;
        let has_joined = is_founder || !sources.hubs.is_empty();
        has_joined
            && sources.catching_up == 0
            && sources.started.is_some_and(|at| at.plus_ms(SETTLING_MS) <= now)
    }

    fn add_source(&mut self, now: Timestamp, hub: NodeId, source: Source) {
        if let Some(quota) = self.indexing.service().map(|service| service.quota_of(&hub))
            && hub != self.identity.node_id
        {
            self.indexing.sources.add(now, hub, source, quota);
        }
    }

    /// Takes the hubs that another index hub names.
    pub(super) fn adopt_sources(&mut self, now: Timestamp, hubs: Vec<NodeId>) {
        for hub in hubs.into_iter().take(INDEX_SOURCES_MAX) {
            self.add_source(now, hub, Source { heard: now, ..Source::default() });
        }
    }

    /// A hub has told where its feed ends. Returns how far it was pulled, and whether it is over its quota.
    pub(super) fn note_head(&mut self, now: Timestamp, from: &Contact, head: Position) -> (Position, bool) {
        if !self.indexing.sources.hubs.contains_key(&from.node) {
            let party = Some(Party::of(from).number());
            let of_party =
                self.indexing.sources.hubs.values().filter(|pull| pull.source.party == party).count();
            let is_listed =
                self.indexing.service().is_some_and(|service| service.quotas.contains_key(&from.node));
            if is_listed || of_party < INDEX_SOURCES_PER_PARTY_MAX {
                self.indexing.sources.make_room();
                self.add_source(now, from.node.clone(), Source { heard: now, party, ..Source::default() });
            }
        }
        let sources = &mut self.indexing.sources;
        let Some(pull) = sources.hubs.get_mut(&from.node) else { return (Position::default(), true) };
        let state = (pull.source.pulled, pull.source.is_over_quota());
        match pull.due {
            _ if pull.source.pulled == head => {}
            Some(_) => sources.schedule(&from.node, now),
            None => pull.has_news = true,
        }
        state
    }

    pub(super) fn pull_due(&mut self, now: Timestamp) {
        while self.indexing.sources.wake_at().is_some_and(|at| at <= now)
            && let Some((_, hub)) = self.indexing.sources.due.pop_first()
        {
            let quota = self.indexing.service().map_or(0, |service| service.quota_of(&hub));
            let Some(pull) = self.indexing.sources.hubs.get_mut(&hub) else { continue };
            let source = &mut pull.source;
            if source.day.plus_ms(DAY_MS) <= now {
                (source.day, source.taken) = (now, 0);
            }
            if source.taken < quota {
                source.pulled = source.skipped_from.take().unwrap_or(source.pulled);
            }
            let request = GetChanges { after: source.pulled }.to_request();
            (pull.due, pull.has_news) = (None, false);
            self.indexing.sources.under_way += 1;
            self.send_bytes(hub.clone(), request, Pending::Indexing(hub, Asked::Changes));
        }
    }

    pub(super) fn take_changes(
        &mut self,
        now: Timestamp,
        from: &NodeId,
        result: Result<Vec<u8>, Failure>,
        lent: &Lent<'_>,
    ) {
        let sources = &mut self.indexing.sources;
        sources.under_way = sources.under_way.saturating_sub(1);
        let Some(mut source) = sources.hubs.get(from).map(|pull| pull.source.clone()) else { return };
        // The pause until the next request, the least pause even if there is news, and whether the hub has more.
        let (pause, least, has_more) = match result.map(|bytes| GetChanges::read_response(&bytes)) {
            Ok(Ok(page)) => {
                self.admit_changes(now, from, &page, &mut source, lent);
                (source.pulled, source.heard) = (page.reached, now);
                (if page.more { 0 } else { INDEX_REFRESH_MS }, PAGE_PAUSE_MS, page.more)
            }
            Ok(Err(Refusal::Busy)) => (0, BUSY_PAUSE_MS, true),
            Ok(Err(_)) => return self.indexing.sources.remove(from),
            Err(_) if !source.is_productive || source.heard.plus_ms(LEASE_MAX_MS) <= now => {
                return self.indexing.sources.remove(from);
            }
            Err(Failure::Unreachable) => (INDEX_REFRESH_MS, PAGE_PAUSE_MS, false),
            Err(Failure::Timeout) => (0, INDEX_PROBE_MS, false),
        };
        let sources = &mut self.indexing.sources;
        let Some(pull) = sources.hubs.get_mut(from) else { return };
        let was_catching_up = pull.first_pages > 0;
        pull.first_pages = if has_more { pull.first_pages.saturating_sub(1) } else { 0 };
        sources.catching_up -= usize::from(was_catching_up && pull.first_pages == 0);
        (pull.source, pull.not_before) = (source, now.plus_ms(least));
        let at = if pull.has_news { now } else { now.plus_ms(pause) };
        sources.schedule(from, at);
    }

    fn admit_changes(
        &mut self,
        now: Timestamp,
        from: &NodeId,
        page: &Changes,
        source: &mut Source,
        lent: &Lent<'_>,
    ) {
        let quota = self.indexing.service().map_or(0, |service| service.quota_of(from));
        let mut take = || {
            let has_room = source.taken < quota;
            source.taken += u32::from(has_room);
            source.skipped_from = source.skipped_from.or((!has_room).then_some(source.pulled));
            has_room
        };
        let mut items = Vec::new();
        for tombstone in
            signed::decode_all::<Tombstone>(&self.unknown(&page.tombstones)).into_iter().flatten()
        {
            if self.catalogue.summary_of(&tombstone.body().view()).is_some() || take() {
                items.push(Item::Tombstone(tombstone));
            }
        }
        let mut leases = self.unknown(&page.leases);
        leases.retain(|_| take());
        let leases = signed::decode_all::<Summary>(&leases).into_iter().flatten();
        items.extend(leases.filter(|lease| series::hub_of(lease.body()) == Some(from)).map(Item::Summary));
        let party = Party::node(from);
        self.admit_all(now, &items, &admission::Source::told(party, lent));
        source.is_productive |= !page.leases.is_empty();
    }

    /// The items of a page that are not held, and so have to be verified.
    fn unknown<'p>(&self, envelopes: &'p [Envelope]) -> Vec<&'p [u8]> {
        let is_new =
            |bytes: &&[u8]| signed::peek_id(bytes).is_some_and(|id| self.catalogue.holding(&id).is_none());
        envelopes.iter().take(FEED_PAGE_MAX).map(|envelope| &envelope.0[..]).filter(is_new).collect()
    }

    /// Takes the own item of a node without a hub, as if it had come by gossip.
    pub(super) fn take_handed(&mut self, now: Timestamp, from: &Contact, item: &Item, lent: &Lent<'_>) {
        let party = Party::of(from);
        if self.takes_gossip_of(party, now) {
            // What is refused would be refused again.
            let _ = self.admit(now, item, &admission::Source::told(party, lent));
        }
    }
}
