//! The series of tombstones that a node keeps, so that a withdrawal outlasts every lease that was signed beforehand.
//!
//! It is a state machine beside the peer. A node that holds any series compares them with each neighbour and offers what that one
//! lacks; a node that holds none sends nothing. The series are in an [`Archive`], and only their [`Head`]s in memory.
//!
//! Anybody can cut a series short, and a hub holds series with a higher ceiling for "Hide me". So a higher ceiling alone replaces
//! nothing: of each view, the series with the highest ceiling and the one with the latest end are kept, which are usually the same.
//!
//! A node that stores only a part of the network is selective: it keeps the series of the views whose leases it held. Of the others it
//! remembers the ids, so that they are not offered again.
//!
//! Specification: `spec/series.md`.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use negentropy::{Negentropy, NegentropyStorageVector};
use serde::{Deserialize, Serialize};

use super::series::Tombstones;
use crate::{
    id::{Id, NodeId},
    key::PublicKey,
    limits::{
        CLOCK_SKEW_MAX_MS, LEASE_MAX_MS, RECONCILE_AGAIN_MS, RECONCILE_EVERY_MS,
        RECONCILE_FRAME_TARGET_BYTES, RECONCILE_ROUNDS_MAX, RECONCILE_SESSION_MAX_MS, RECONCILE_SESSIONS_MAX,
        SERIES_LENGTH_MAX, SERIES_STEP_MS, TOMBSTONE_DELAY_MAX_MS, TOMBSTONE_SERIES_COMPARE_MS,
        TOMBSTONE_SERIES_MAX, TOMBSTONE_SERIES_PER_OFFER, TOMBSTONE_SERIES_PER_PARTY,
    },
    message::{Frame, Refusal},
    peer::{Contact, RequestId, party_of, storage_of},
    request::TypedRequest,
    signed::{Kept, Signed},
    summary::Tombstone,
    time::Timestamp,
    wire,
};

/// How long a series from a neighbour waits for others before it is passed on.
const PASS_ON_MS: u64 = 1_000;
/// Series that one call of [`Withdrawals::tend`] reads; after a start all are due.
const READ_AT_ONCE: usize = 64;
/// No series that has begun ends later than this.
const HORIZON_MS: u64 = SERIES_LENGTH_MAX as u64 * SERIES_STEP_MS + LEASE_MAX_MS;

/// The request `withdrawals`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Request {
    /// A frame of a reconciliation over the ends and ids of series.
    Compare(Frame),
    /// Series that the receiver lacks, at most [`TOMBSTONE_SERIES_PER_OFFER`].
    Offer(Vec<Tombstones>),
}

/// The answer to a [`Request`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Response {
    /// The next frame.
    Compared(Frame),
    /// The series are kept, as far as they are current and not outdated.
    Taken,
    /// There is no room for more from this party.
    Full,
}

/// What is remembered of a series.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Head {
    /// The hash of the ids of its tombstones.
    pub id: Id,
    view: PublicKey,
    ceiling: u64,
    kept_until: Timestamp,
    /// Who brought it; `None` for the owner and the owner's members.
    party: Option<u64>,
}

impl Head {
    fn of(series: &Tombstones, party: Option<u64>) -> Self {
        let ids: Vec<u8> = series.all().iter().flat_map(|tombstone| tombstone.id().0).collect();
        let (view, ceiling, kept_until) = (series.view(), series.ceiling(), series.kept_until());
        Head { id: Id::of(&ids), view, ceiling, kept_until, party }
    }
}

/// Where the series are.
pub trait Archive {
    /// A series by its id.
    fn series(&self, id: &Id) -> Option<Tombstones>;
    /// Keeps a series, and its head for the next start.
    fn keep(&mut self, head: &Head, series: &Tombstones);
    /// Forgets both.
    fn forget(&mut self, id: &Id);
}

/// Reads a series that this node verified before it kept it; `None` when the bytes are damaged.
pub fn decode_kept(bytes: &[u8]) -> Option<Tombstones> {
    let kept: Vec<Kept<Tombstone>> = wire::decode_kept(bytes).ok()?;
    kept.into_iter().map(|Kept(tombstone)| tombstone).collect::<Vec<_>>().try_into().ok()
}

struct Held {
    head: Head,
    due: Timestamp,
}

/// A comparison with a neighbour, and the offers that follow.
struct Session {
    with: NodeId,
    deadline: Timestamp,
    ids: Arc<NegentropyStorageVector>,
    rounds: u32,
    lacking: BTreeSet<Id>,
}

/// At most [`TOMBSTONE_SERIES_MAX`] keys, each until a time.
struct Expiring<K> {
    keys: BTreeMap<K, Timestamp>,
    ends: BTreeSet<(Timestamp, K)>,
}

impl<K: Copy + Ord> Expiring<K> {
    fn new() -> Self {
        Expiring { keys: BTreeMap::new(), ends: BTreeSet::new() }
    }

    /// False when there is no room.
    fn insert(&mut self, now: Timestamp, key: K, until: Timestamp) -> bool {
        while let Some((_, ended)) = self.ends.first().copied().filter(|(end, _)| *end <= now) {
            self.remove(&ended);
        }
        self.remove(&key);
        let has_room = self.keys.len() < TOMBSTONE_SERIES_MAX;
        if has_room {
            self.keys.insert(key, until);
            self.ends.insert((until, key));
        }
        has_room
    }

    fn remove(&mut self, key: &K) {
        if let Some(until) = self.keys.remove(key) {
            self.ends.remove(&(until, *key));
        }
    }
}

/// The state.
pub struct Withdrawals {
    held: BTreeMap<Id, Held>,
    views: BTreeSet<(PublicKey, Id)>,
    due: BTreeSet<(Timestamp, Id)>,
    brought: BTreeMap<u64, usize>,
    series_max: usize,
    is_selective: bool,
    /// Views whose leases a tombstone ended here, and until when their series are awaited.
    awaited: Expiring<PublicKey>,
    /// Series that were offered and not kept, until they end.
    declined: Expiring<Id>,
    /// Each node has a delay of its own, so that the first one's gossip saves the others theirs.
    delay_ms: u64,
    /// Neighbours that may keep series, and when each is compared with next.
    neighbours: BTreeMap<NodeId, Timestamp>,
    /// By the request whose response each awaits.
    sessions: BTreeMap<RequestId, Session>,
    sealed: Option<Arc<NegentropyStorageVector>>,
    next_request: u64,
    tombstones: Vec<(Signed<Tombstone>, bool)>,
    requests: Vec<(RequestId, NodeId, Vec<u8>)>,
}

impl Withdrawals {
    /// With the heads that were kept before, and a random number.
    pub fn new(heads: Vec<Head>, random: u64, now: Timestamp) -> Self {
        let mut withdrawals = Withdrawals {
            held: BTreeMap::new(),
            views: BTreeSet::new(),
            due: BTreeSet::new(),
            brought: BTreeMap::new(),
            series_max: TOMBSTONE_SERIES_MAX,
            is_selective: false,
            awaited: Expiring::new(),
            declined: Expiring::new(),
            delay_ms: random % TOMBSTONE_DELAY_MAX_MS,
            neighbours: BTreeMap::new(),
            sessions: BTreeMap::new(),
            sealed: None,
            next_request: 0,
            tombstones: Vec::new(),
            requests: Vec::new(),
        };
        heads.into_iter().for_each(|head| withdrawals.insert(head, now));
        withdrawals
    }

    /// With room for fewer series than [`TOMBSTONE_SERIES_MAX`].
    #[must_use]
    pub fn with_room(self, series_max: usize) -> Self {
        Withdrawals { series_max: series_max.min(TOMBSTONE_SERIES_MAX), ..self }
    }

    /// Whether series from neighbours are kept only for the views of [`Withdrawals::await_series`].
    pub fn set_selective(&mut self, is_selective: bool) {
        if std::mem::replace(&mut self.is_selective, is_selective) && !is_selective {
            (self.declined, self.sealed) = (Expiring::new(), None);
        }
    }

    /// A lease of this view is or was held here, so its series is kept if one is offered.
    pub fn await_series(&mut self, now: Timestamp, view: PublicKey) {
        if self.is_selective {
            self.awaited.insert(now, view, now.plus_ms(LEASE_MAX_MS));
        }
    }

    /// How many series are held.
    pub fn count(&self) -> usize {
        self.held.len()
    }

    /// The highest ceiling of a view; 0 without a series.
    pub fn ceiling(&self, view: &PublicKey) -> u64 {
        self.heads_of(view).map(|head| head.ceiling).max().unwrap_or(0)
    }

    /// Whether the owner or a member brought a series of this view.
    pub fn is_own(&self, view: &PublicKey) -> bool {
        self.heads_of(view).any(|head| head.party.is_none())
    }

    /// For [`Peer::apply_tombstone`](crate::peer::Peer::apply_tombstone): the tombstones that became due, and whether each is news.
    pub fn take_due(&mut self) -> Vec<(Signed<Tombstone>, bool)> {
        std::mem::take(&mut self.tombstones)
    }

    /// Requests to connected nodes. Each must come back to [`Withdrawals::answered`].
    pub fn take_requests(&mut self) -> Vec<(RequestId, NodeId, Vec<u8>)> {
        std::mem::take(&mut self.requests)
    }

    /// Makes a view's current tombstone due again: something that kept it out of the catalogue has ended.
    pub fn review(&mut self, now: Timestamp, view: &PublicKey) {
        let heads: Vec<Head> = self.heads_of(view).collect();
        heads.into_iter().for_each(|head| self.schedule(head.id, now));
    }

    /// Takes a series from the owner or from a member. There is always room for it.
    pub fn take(&mut self, now: Timestamp, series: &Tombstones, archive: &mut dyn Archive) {
        if now < series.kept_until() {
            self.admit(now, series, None, archive);
            self.tombstones.extend(current(series, now).map(|tombstone| (tombstone.clone(), true)));
        }
    }

    /// A node is connected. Whether it keeps series shows when it is asked.
    pub fn connected(&mut self, now: Timestamp, node: NodeId) {
        self.neighbours.entry(node).or_insert(now);
    }

    /// It no longer is.
    pub fn disconnected(&mut self, node: &NodeId) {
        self.neighbours.remove(node);
        self.sessions.retain(|_, session| session.with != *node);
    }

    /// Answers another node, whose request is within its budget.
    ///
    /// # Errors
    /// `Malformed` for an illegal frame, or too many series.
    pub fn respond(
        &mut self,
        now: Timestamp,
        from: &Contact,
        request: &Request,
        archive: &mut dyn Archive,
    ) -> Result<Response, Refusal> {
        match request {
            Request::Compare(frame) => {
                let ids = self.sealed();
                let answer = Negentropy::borrowed(&*ids, RECONCILE_FRAME_TARGET_BYTES)
                    .and_then(|mut negentropy| negentropy.reconcile(frame.as_bytes()));
                let frame = answer.ok().and_then(|bytes| Frame::new(bytes).ok());
                frame.map(Response::Compared).ok_or(Refusal::Malformed)
            }
            Request::Offer(all) if all.len() > TOMBSTONE_SERIES_PER_OFFER => Err(Refusal::Malformed),
            Request::Offer(all) => {
                let mut had_room = true;
                for series in all {
                    // One that has not begun could replace one that has, and leave a gap.
                    if current(series, now).is_none() || series.kept_until() > now.plus_ms(HORIZON_MS) {
                        continue;
                    }
                    had_room &= if self.wants(&series.view()) {
                        self.admit(now, series, Some(party_of(from)), archive)
                    } else {
                        self.sealed = None;
                        self.declined.insert(now, Head::of(series, None).id, series.kept_until())
                    };
                }
                Ok(if had_room { Response::Taken } else { Response::Full })
            }
        }
    }

    /// The response to a request of ours; `None` when there was none.
    pub fn answered(
        &mut self,
        now: Timestamp,
        request: RequestId,
        response: Option<&[u8]>,
        archive: &dyn Archive,
    ) {
        let Some(session) = self.sessions.remove(&request) else { return };
        match response.map_or(Err(Refusal::Busy), Request::read_response) {
            Ok(Response::Full) => {}
            // Others wait for their turn meanwhile.
            Ok(_) if session.deadline <= now => {
                self.compare_by(&session.with, now.plus_ms(RECONCILE_AGAIN_MS))
            }
            Ok(Response::Compared(frame)) => self.compared(session, &frame, archive),
            Ok(Response::Taken) => self.offer(session, archive),
            Err(Refusal::Busy) => self.compare_by(&session.with, now.plus_ms(RECONCILE_EVERY_MS / 2)),
            // A node that keeps no series is not asked again while it stays connected.
            Err(_) => drop(self.neighbours.remove(&session.with)),
        }
    }

    /// Time has passed.
    pub fn tend(&mut self, now: Timestamp, archive: &mut dyn Archive) {
        for _ in 0..READ_AT_ONCE {
            let Some((_, id)) = self.due.first().copied().filter(|(at, _)| *at <= now) else { break };
            self.advance(now, id, archive);
        }
        while let Some((_, node)) = self.next_neighbour().filter(|(at, _)| *at <= now) {
            let with = node.clone();
            self.neighbours.insert(with.clone(), now.plus_ms(TOMBSTONE_SERIES_COMPARE_MS));
            let ids = self.sealed();
            let opening = Negentropy::borrowed(&*ids, RECONCILE_FRAME_TARGET_BYTES)
                .and_then(|mut negentropy| negentropy.initiate());
            if let Some(frame) = opening.ok().and_then(|bytes| Frame::new(bytes).ok()) {
                let deadline = now.plus_ms(RECONCILE_SESSION_MAX_MS);
                let session = Session { with, deadline, ids, rounds: 0, lacking: BTreeSet::new() };
                self.send(session, &Request::Compare(frame));
            }
        }
    }

    /// The next instant at which [`Withdrawals::tend`] would change anything.
    pub fn wake_at(&self) -> Option<Timestamp> {
        let times = [self.due.first().map(|(at, _)| *at), self.next_neighbour().map(|(at, _)| at)];
        times.into_iter().flatten().min()
    }

    fn heads_of(&self, view: &PublicKey) -> impl Iterator<Item = Head> + '_ {
        let ids = self.views.range((*view, Id([0; 32]))..=(*view, Id([u8::MAX; 32])));
        ids.filter_map(|(_, id)| self.held.get(id)).map(|held| held.head)
    }

    fn wants(&self, view: &PublicKey) -> bool {
        !self.is_selective || self.awaited.keys.contains_key(view) || self.heads_of(view).next().is_some()
    }

    /// Keeps a series unless it is outdated. False when there is no room for it.
    fn admit(
        &mut self,
        now: Timestamp,
        series: &Tombstones,
        party: Option<u64>,
        archive: &mut dyn Archive,
    ) -> bool {
        let head = Head::of(series, party);
        let rivals: Vec<Head> = self.heads_of(&head.view).collect();
        let all = || rivals.iter().chain([&head]);
        let highest = all().max_by_key(|one| (one.ceiling, one.kept_until, one.id));
        let latest = all().max_by_key(|one| (one.kept_until, one.ceiling, one.id));
        let wins = |id: Id| [highest, latest].into_iter().flatten().any(|one| one.id == id);
        if self.held.contains_key(&head.id) || !wins(head.id) {
            return true;
        }
        let outdated: Vec<Id> = rivals.iter().map(|rival| rival.id).filter(|id| !wins(*id)).collect();
        if outdated.is_empty() && !self.make_room(party, archive) {
            return false;
        }
        archive.keep(&head, series);
        for id in outdated {
            self.remove(&id);
            archive.forget(&id);
        }
        self.insert(head, now);
        let pass_on_at = if party.is_some() { now.plus_ms(PASS_ON_MS) } else { now };
        self.neighbours.values_mut().for_each(|at| *at = pass_on_at.min(*at));
        true
    }

    /// Once there is no room, whoever brought most gives up the series that ends first, for whoever brought less.
    fn make_room(&mut self, party: Option<u64>, archive: &mut dyn Archive) -> bool {
        let own = party.and_then(|party| self.brought.get(&party)).copied().unwrap_or(0);
        if own >= TOMBSTONE_SERIES_PER_PARTY {
            return false;
        }
        if self.held.len() < self.series_max {
            return true;
        }
        let largest = self.brought.iter().max_by_key(|(_, count)| **count);
        if party.is_some() && largest.is_none_or(|(_, most)| own + 1 >= *most) {
            return false;
        }
        let largest = largest.map(|(party, _)| *party);
        let theirs = self.held.values().map(|held| held.head).filter(|head| head.party == largest);
        if let Some(Head { id, .. }) = theirs.min_by_key(|head| head.kept_until) {
            self.remove(&id);
            archive.forget(&id);
        }
        true
    }

    fn insert(&mut self, head: Head, due: Timestamp) {
        self.declined.remove(&head.id);
        self.views.insert((head.view, head.id));
        self.due.insert((due, head.id));
        if let Some(party) = head.party {
            *self.brought.entry(party).or_default() += 1;
        }
        self.held.insert(head.id, Held { head, due });
        self.sealed = None;
    }

    fn remove(&mut self, id: &Id) {
        let Some(Held { head, due }) = self.held.remove(id) else { return };
        self.views.remove(&(head.view, head.id));
        self.due.remove(&(due, head.id));
        if let Some(party) = head.party {
            match self.brought.get_mut(&party) {
                Some(count) if *count > 1 => *count -= 1,
                _ => drop(self.brought.remove(&party)),
            }
        }
        self.sealed = None;
    }

    fn schedule(&mut self, id: Id, at: Timestamp) {
        if let Some(held) = self.held.get_mut(&id) {
            self.due.remove(&(std::mem::replace(&mut held.due, at), id));
            self.due.insert((at, id));
        }
    }

    /// Has the current tombstone of a series announced, or forgets a series that has ended.
    fn advance(&mut self, now: Timestamp, id: Id, archive: &mut dyn Archive) {
        let Some(head) = self.held.get(&id).map(|held| held.head) else { return };
        if head.kept_until <= now {
            self.remove(&id);
            archive.forget(&id);
            self.review(now, &head.view);
            return;
        }
        let Some(series) = archive.series(&id) else {
            // A neighbour offers it again.
            self.remove(&id);
            return;
        };
        if let Some(tombstone) = current(&series, now) {
            let is_news = now.since_ms(tombstone.body().issued()) < 2 * TOMBSTONE_DELAY_MAX_MS;
            self.tombstones.push((tombstone.clone(), is_news));
        }
        let next = series.next_at(now.plus_ms(CLOCK_SKEW_MAX_MS)).map(|at| at.plus_ms(self.delay_ms));
        self.schedule(id, next.map_or(head.kept_until, |at| at.min(head.kept_until)));
    }

    fn sealed(&mut self) -> Arc<NegentropyStorageVector> {
        let ids = self.held.values().map(|held| (held.head.kept_until, held.head.id));
        let ids = ids.chain(self.declined.ends.iter().copied());
        self.sealed.get_or_insert_with(|| Arc::new(storage_of(ids))).clone()
    }

    /// The neighbour that is compared with next, if there is anything to offer and room for a session.
    fn next_neighbour(&self) -> Option<(Timestamp, &NodeId)> {
        if self.held.is_empty() || self.sessions.len() >= RECONCILE_SESSIONS_MAX {
            return None;
        }
        let is_free = |node: &NodeId| self.sessions.values().all(|session| session.with != *node);
        self.neighbours.iter().filter(|(node, _)| is_free(node)).map(|(node, at)| (*at, node)).min()
    }

    fn compare_by(&mut self, node: &NodeId, latest: Timestamp) {
        if let Some(at) = self.neighbours.get_mut(node) {
            *at = latest.min(*at);
        }
    }

    fn compared(&mut self, mut session: Session, frame: &Frame, archive: &dyn Archive) {
        let (mut have, mut need) = (Vec::new(), Vec::new());
        let next =
            Negentropy::borrowed(&*session.ids, RECONCILE_FRAME_TARGET_BYTES).and_then(|mut negentropy| {
                negentropy.set_initiator();
                negentropy.reconcile_with_ids(frame.as_bytes(), &mut have, &mut need)
            });
        session.lacking.extend(have.iter().map(|id| Id(id.to_bytes())));
        session.rounds += 1;
        match next.map(|bytes| bytes.and_then(|bytes| Frame::new(bytes).ok())) {
            Ok(Some(frame)) if session.rounds < RECONCILE_ROUNDS_MAX => {
                self.send(session, &Request::Compare(frame))
            }
            Ok(_) => self.offer(session, archive),
            Err(_) => {}
        }
    }

    fn offer(&mut self, mut session: Session, archive: &dyn Archive) {
        let lacking = std::iter::from_fn(|| session.lacking.pop_first());
        let series: Vec<Tombstones> =
            lacking.filter_map(|id| archive.series(&id)).take(TOMBSTONE_SERIES_PER_OFFER).collect();
        if !series.is_empty() {
            self.send(session, &Request::Offer(series));
        }
    }

    fn send(&mut self, session: Session, request: &Request) {
        let id = RequestId(self.next_request);
        self.next_request += 1;
        self.requests.push((id, session.with.clone(), request.to_request()));
        self.sessions.insert(id, session);
    }
}

/// The latest tombstone that the catalogue admits now, which allows for a signer's clock that was slightly ahead.
fn current(series: &Tombstones, now: Timestamp) -> Option<&Signed<Tombstone>> {
    series.all().iter().rfind(|tombstone| tombstone.body().is_current(now))
}
