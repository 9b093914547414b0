//! The notices that a node holds: all that it learns of, within bounds of their own.
//!
//! It is a state machine beside the peer and like it: what happens goes in, what is to be done comes out in order. Nothing here
//! touches summaries, so a flood of notices hides nobody, and nodes that know none see no change.
//!
//! Invariants: of each key at most its newest notice and its highest tombstone are held; a tombstone beats every notice up to its
//! ceiling; nothing past its signed expiry is held; once there is no room, whoever brought most makes room for whoever brought less.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use flate2::{Compress, Compression, Decompress, FlushCompress, FlushDecompress};
use negentropy::{Negentropy, NegentropyStorageVector};

use super::{
    Contact, Failure, Group, RequestId, Verdict,
    budget::Budgets,
    party::{Party, Rate, Turns},
    reconciliation::storage_of,
    room::{Origin, Room, Standing},
};
use crate::{
    hub::{directory::Blocklist, following::Takedowns},
    id::{Id, NodeId},
    key::{Did, PublicKey},
    limits::{
        BUDGETS_MAX, CLOCK_SKEW_MAX_MS, FETCH_IDS_MAX, GOSSIP_BYTES_MAX, LEADS_BYTES_MAX, NOTICES_MAX,
        NOTICES_PER_MINUTE, RECONCILE_AGAIN_MS, RECONCILE_EVERY_MS, RECONCILE_FRAME_TARGET_BYTES,
        RECONCILE_NEED_MAX, RECONCILE_ROUNDS_MAX, RECONCILE_SESSION_MAX_MS, RECONCILE_SESSIONS_MAX,
        RECONCILE_SUMMARIES_PER_REQUEST, REFUSED_IDS_MAX,
    },
    message::{Frame, Refusal},
    notice::{NoticeItem, NoticeRequest, NoticeResponse},
    request::TypedRequest,
    time::Timestamp,
};

/// What one party may forward by gossip: as many at once as in ten minutes.
const GOSSIP: Rate = Rate { burst: 10 * NOTICES_PER_MINUTE, every_ms: 60_000 / NOTICES_PER_MINUTE };

/// What is to be done.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Act {
    /// Keep an item beyond the process: it replaces what is kept of its key.
    Keep(NoticeItem),
    /// Forget what is kept of a key.
    Forget(PublicKey),
    /// Spread an item by gossip.
    Gossip(Vec<u8>),
    /// Ask a connected node; the response comes back to [`Notices::answered`].
    Send {
        /// For the response.
        request: RequestId,
        /// To whom.
        to: NodeId,
        /// An encoded [`NoticeRequest`].
        bytes: Vec<u8>,
    },
}

#[derive(Clone, Debug)]
struct Held {
    id: Id,
    sequence: u64,
    expires: Timestamp,
    /// Compressed: most of a notice is the beginnings of URIs.
    bytes: Box<[u8]>,
    standing: Standing,
}

/// What is held of one key; at least one of the two.
#[derive(Clone, Debug, Default)]
struct View {
    notice: Option<Held>,
    tombstone: Option<Held>,
}

/// A comparison with another node.
struct Session {
    as_of: Timestamp,
    deadline: Timestamp,
    awaiting: RequestId,
    items: Arc<NegentropyStorageVector>,
    rounds: u32,
    need: BTreeSet<Id>,
    /// Ids of the last fetch, in order.
    asked: Vec<Id>,
    /// Whether it brought anything new.
    useful: bool,
}

/// The state.
pub struct Notices {
    views: BTreeMap<PublicKey, View>,
    ids: BTreeMap<Id, PublicKey>,
    expiries: BTreeSet<(Timestamp, Id)>,
    notices: usize,
    tombstones: usize,
    /// Changes whenever an item comes or goes.
    version: u64,
    room: Room,
    gossip: Turns,
    budgets: Budgets,
    connected: BTreeSet<NodeId>,
    due: BTreeMap<NodeId, Timestamp>,
    sessions: BTreeMap<NodeId, Session>,
    refused: BTreeSet<Id>,
    sealed: Option<(u64, Timestamp, Arc<NegentropyStorageVector>)>,
    next_request: u64,
    acts: Vec<Act>,
    blocklist: Blocklist,
    takedowns: Arc<Takedowns>,
}

impl Notices {
    /// Requests that were over a rate limit since the start.
    pub fn rate_limited(&self) -> u64 {
        self.budgets.refused
    }

    /// With what was kept before.
    pub fn new(kept: &[NoticeItem], now: Timestamp) -> Self {
        let mut notices = Notices {
            views: BTreeMap::new(),
            ids: BTreeMap::new(),
            expiries: BTreeSet::new(),
            notices: 0,
            tombstones: 0,
            version: 0,
            room: Room::new(NOTICES_MAX),
            gossip: Turns::default(),
            budgets: Budgets::default(),
            connected: BTreeSet::new(),
            due: BTreeMap::new(),
            sessions: BTreeMap::new(),
            refused: BTreeSet::new(),
            sealed: None,
            next_request: 0,
            acts: Vec::new(),
            blocklist: Blocklist::default(),
            takedowns: Arc::default(),
        };
        for item in kept {
            if !notices.admit(now, item, Some(Party::view(&item.view()))) {
                notices.acts.push(Act::Forget(item.view()));
            }
        }
        // What was kept is kept.
        notices.acts.retain(|act| !matches!(act, Act::Keep(_)));
        notices
    }

    /// Refuses what a blocklist names from now on, except what is announced here.
    pub fn with_blocklist(self, blocklist: Blocklist) -> Self {
        Notices { blocklist, ..self }
    }

    /// Changes the blocklist, and forgets what it names except the postings of `own`. Says whether it has let anything go free.
    pub fn set_blocklist(&mut self, now: Timestamp, blocklist: Blocklist, own: &Did) -> bool {
        let earlier = std::mem::replace(&mut self.blocklist, blocklist);
        let covers = |one: &Blocklist, other: &Blocklist| {
            one.barred.is_superset(&other.barred) && one.removed.is_superset(&other.removed)
        };
        self.reconsider(now, own, !covers(&earlier, &self.blocklist), !covers(&self.blocklist, &earlier))
    }

    /// The same for the postings that partner hubs have taken down.
    pub fn set_takedowns(&mut self, now: Timestamp, takedowns: &Arc<Takedowns>, own: &Did) -> bool {
        let earlier = std::mem::replace(&mut self.takedowns, takedowns.clone());
        !Arc::ptr_eq(&earlier, takedowns)
            && self.reconsider(now, own, !earlier.covers(takedowns), !takedowns.covers(&earlier))
    }

    fn blocks(&self, notice: &crate::notice::Notice) -> bool {
        self.blocklist.blocks(notice) || self.takedowns.blocks(notice)
    }

    fn reconsider(&mut self, now: Timestamp, own: &Did, blocks_more: bool, has_freed: bool) -> bool {
        if blocks_more {
            let is_blocked = |item: &NoticeItem| matches!(item, NoticeItem::Notice(notice) if notice.body().by() != own && self.blocks(notice.body()));
            let blocked: Vec<PublicKey> =
                self.alive(now, 0, usize::MAX).filter(is_blocked).map(|item| item.view()).collect();
            for view in blocked {
                self.remove_notice(&view);
                self.settle(&view);
            }
        }
        if has_freed {
            self.refused.clear();
            self.due.extend(self.connected.iter().map(|node| (node.clone(), now)));
            self.tend(now);
        }
        has_freed
    }

    /// What is to be done since this was last asked.
    pub fn take_acts(&mut self) -> Vec<Act> {
        std::mem::take(&mut self.acts)
    }

    /// At most `most` notices that are alive, in no order that means anything. The first `skip` are passed over unread.
    pub fn alive(&self, now: Timestamp, skip: usize, most: usize) -> impl Iterator<Item = NoticeItem> + '_ {
        let held = self.views.values().filter_map(|view| view.notice.as_ref());
        let alive = held.filter(move |held| now < held.expires).skip(skip).take(most);
        alive.filter_map(|held| read(&held.bytes))
    }

    /// The key and the id of each notice that is held, by ascending key.
    pub fn ids(&self) -> impl Iterator<Item = (PublicKey, Id)> {
        self.views.iter().filter_map(|(key, view)| Some((*key, view.notice.as_ref()?.id)))
    }

    /// The notice of a key, as an encoded [`NoticeItem`].
    pub fn encoded(&self, view: &PublicKey) -> Option<Vec<u8>> {
        inflated(&self.views.get(view)?.notice.as_ref()?.bytes)
    }

    /// How many notices are held.
    pub fn count(&self) -> usize {
        self.notices
    }

    /// The sequence above which a key has to sign next.
    pub fn sequence(&self, view: &PublicKey) -> u64 {
        let held = self.views.get(view).into_iter().flat_map(|view| [&view.notice, &view.tombstone]);
        held.flatten().map(|held| held.sequence).max().unwrap_or_default()
    }

    /// Announces an item of our own.
    pub fn announce(&mut self, now: Timestamp, item: &NoticeItem) {
        self.admit(now, item, None);
        self.acts.push(Act::Gossip(item.encode()));
    }

    /// Announces an item that a hub hosts. It takes the room of its `owner`, not that of the hub's own.
    pub fn announce_for(&mut self, now: Timestamp, item: &NoticeItem, owner: &PublicKey) {
        if self.admit(now, item, Some(Party::view(owner))) {
            self.acts.push(Act::Gossip(item.encode()));
        }
    }

    /// Holds an item that a hub listed, without spreading it.
    pub fn learn(&mut self, now: Timestamp, item: &NoticeItem) {
        self.admit(now, item, Some(Party::view(&item.view())));
    }

    /// The keys of which a notice or a tombstone is held.
    pub fn keys(&self) -> impl Iterator<Item = PublicKey> {
        self.views.keys().copied()
    }

    /// The notice of a key, or else its tombstone.
    pub fn newest(&self, view: &PublicKey) -> Option<NoticeItem> {
        let held = self.views.get(view)?;
        read(&held.notice.as_ref().or(held.tombstone.as_ref())?.bytes)
    }

    /// A node is connected. Whether it knows notices shows when it is asked.
    pub fn connected(&mut self, now: Timestamp, node: NodeId) {
        if self.connected.insert(node.clone()) {
            self.due.insert(node, now);
        }
        self.tend(now);
    }

    /// It no longer is.
    pub fn disconnected(&mut self, node: &NodeId) {
        self.connected.remove(node);
        self.due.remove(node);
        self.sessions.remove(node);
    }

    /// An item that a neighbour forwarded.
    pub fn gossiped(&mut self, now: Timestamp, from: &Contact, bytes: &[u8]) -> Verdict {
        let party = Party::of(from);
        // Before anything is verified. What is lost so comes when nodes compare what they hold.
        if self.gossip.take(party, 1, GOSSIP, now, BUDGETS_MAX) != Some(true) {
            return Verdict::Ignore;
        }
        let Ok(item) = NoticeItem::decode(bytes) else { return Verdict::Reject };
        if self.ids.contains_key(&item.id()) || !self.admit(now, &item, Some(party)) {
            return Verdict::Ignore;
        }
        Verdict::Accept
    }

    /// Answers another node.
    pub fn respond(&mut self, now: Timestamp, from: &Contact, bytes: &[u8]) -> Vec<u8> {
        let more = (self.ids.len() / RECONCILE_SUMMARIES_PER_REQUEST) as u64;
        if !self.budgets.take(from, 1 + more, now) {
            return NoticeRequest::response(Err(Refusal::Busy));
        }
        NoticeRequest::response(match NoticeRequest::from_request(bytes) {
            Some(NoticeRequest::Reconcile { as_of, frame }) => self.compare(now, as_of, &frame),
            Some(NoticeRequest::Fetch { ids }) if ids.len() <= FETCH_IDS_MAX => Ok(self.fetch(&ids)),
            _ => Err(Refusal::Malformed),
        })
    }

    /// The response to a request of ours, with the group of the address that it came from.
    pub fn answered(
        &mut self,
        now: Timestamp,
        request: RequestId,
        result: Result<(Group, Vec<u8>), Failure>,
    ) {
        let with = self.sessions.iter().find(|(_, session)| session.awaiting == request);
        let Some(with) = with.map(|(node, _)| node.clone()) else { return };
        match result.map(|(group, bytes)| (group, NoticeRequest::read_response(&bytes))) {
            Ok((_, Ok(NoticeResponse::Reconciled(frame)))) => self.compared(now, &with, &frame),
            Ok((group, Ok(NoticeResponse::Items(items)))) => {
                self.fetched(now, &Contact { node: with, group }, &items)
            }
            Ok((_, Err(Refusal::Busy))) => {
                self.sessions.remove(&with);
                self.due.insert(with, now.plus_ms(RECONCILE_EVERY_MS / 2));
            }
            // It knows no notices, or is of no use.
            Ok((_, Err(_))) | Err(_) => drop(self.sessions.remove(&with)),
        }
        self.tend(now);
    }

    /// Time has passed.
    pub fn tend(&mut self, now: Timestamp) {
        self.expire(now);
        self.sessions.retain(|_, session| now < session.deadline);
        let due: Vec<NodeId> =
            self.due.iter().filter(|(_, at)| **at <= now).map(|(node, _)| node.clone()).collect();
        for node in due {
            if self.sessions.len() >= RECONCILE_SESSIONS_MAX {
                break;
            }
            if !self.sessions.contains_key(&node) {
                self.due.remove(&node);
                self.open(now, &node);
            }
        }
    }

    /// The next instant at which [`Notices::tend`] would change anything.
    pub fn wake_at(&self) -> Option<Timestamp> {
        let free = self.due.iter().filter(|(node, _)| !self.sessions.contains_key(node)).map(|(_, at)| *at);
        let due = free.min().filter(|_| self.sessions.len() < RECONCILE_SESSIONS_MAX);
        let deadline = self.sessions.values().map(|session| session.deadline).min();
        let expiry = self.expiries.first().map(|(at, _)| *at);
        [due, deadline, expiry].into_iter().flatten().min()
    }

    /// Whether an item is held now that was not before.
    fn admit(&mut self, now: Timestamp, item: &NoticeItem, party: Option<Party>) -> bool {
        if !item.is_current(now) || self.ids.contains_key(&item.id()) {
            return false;
        }
        if party.is_some() && matches!(item, NoticeItem::Notice(notice) if self.blocks(notice.body())) {
            return false;
        }
        let origin = Origin { party, issuer: None };
        let (view, (notice, withdrawn)) = (item.view(), self.sequences(&item.view()));
        let (sequence, is_admitted) = match item {
            NoticeItem::Notice(signed) => {
                let sequence = signed.body().sequence();
                (
                    sequence,
                    Some(sequence) > notice.max(withdrawn) && self.make_room(item, &origin, notice.is_some()),
                )
            }
            NoticeItem::Tombstone(signed) => {
                let has_room = withdrawn.is_some() || self.tombstones < NOTICES_MAX;
                (signed.body().ceiling(), Some(signed.body().ceiling()) > withdrawn && has_room)
            }
        };
        if !is_admitted {
            return false;
        }
        let is_notice = matches!(item, NoticeItem::Notice(_));
        if is_notice || notice <= Some(sequence) {
            self.remove_notice(&view);
        }
        if !is_notice {
            self.remove_tombstone(&view);
        }
        let standing = self.room.standing(&origin);
        let (id, expires) = (item.id(), item.expires());
        let held = Held { id, sequence, expires, bytes: written(item), standing };
        let entry = self.views.entry(view).or_default();
        if is_notice {
            entry.notice = Some(held);
            self.notices += 1;
            self.room.enter(&origin, standing);
        } else {
            entry.tombstone = Some(held);
            self.tombstones += 1;
        }
        self.ids.insert(id, view);
        self.expiries.insert((expires, id));
        self.version += 1;
        let is_newest = is_notice || self.views.get(&view).is_some_and(|view| view.notice.is_none());
        if is_newest {
            self.acts.push(Act::Keep(item.clone()));
        }
        true
    }

    /// The sequence of the notice of a key, and the ceiling of its tombstone.
    fn sequences(&self, view: &PublicKey) -> (Option<u64>, Option<u64>) {
        let view = self.views.get(view);
        let sequence = |held: Option<&Held>| held.map(|held| held.sequence);
        (sequence(view.and_then(|v| v.notice.as_ref())), sequence(view.and_then(|v| v.tombstone.as_ref())))
    }

    /// Makes room for a notice, if others can be expected to give way to it.
    fn make_room(&mut self, newcomer: &NoticeItem, origin: &Origin, replaces: bool) -> bool {
        if self.notices < self.room.summaries_max || replaces {
            return true;
        }
        let held = || self.views.iter().filter_map(|(view, v)| Some((view, v.notice.as_ref()?)));
        if !self.room.is_pressed() {
            let standings: Vec<Standing> = held().map(|(_, held)| held.standing).collect();
            self.room.begin_pressure(standings.into_iter());
        }
        let Some(yields) = self.room.yields_to(self.room.standing(origin)) else { return false };
        // Which of a party's goes is chance, as nobody can say in advance which ids there will be.
        let mut after = self.ids.range(newcomer.id()..).chain(self.ids.range(..newcomer.id()));
        let goes = |(id, view): &(&Id, &PublicKey)| {
            let held = self.views.get(view).and_then(|v| v.notice.as_ref());
            held.is_some_and(|held| held.id == **id && held.standing == yields)
        };
        let Some(view) = after.find(goes).map(|(_, view)| *view) else { return false };
        self.remove_notice(&view);
        self.settle(&view);
        true
    }

    fn remove_notice(&mut self, view: &PublicKey) {
        if let Some(held) = self.views.get_mut(view).and_then(|v| v.notice.take()) {
            self.notices -= 1;
            self.room.leave(held.standing, self.notices);
            self.leave(&held);
        }
    }

    fn remove_tombstone(&mut self, view: &PublicKey) {
        if let Some(held) = self.views.get_mut(view).and_then(|v| v.tombstone.take()) {
            self.tombstones -= 1;
            self.leave(&held);
        }
    }

    fn leave(&mut self, held: &Held) {
        self.ids.remove(&held.id);
        self.expiries.remove(&(held.expires, held.id));
        self.version += 1;
    }

    /// Has what is left of a key kept, or forgotten.
    fn settle(&mut self, view: &PublicKey) {
        let Some(held) = self.views.get(view) else { return };
        match (&held.notice, &held.tombstone) {
            (None, None) => {
                self.views.remove(view);
                self.acts.push(Act::Forget(*view));
            }
            (None, Some(tombstone)) => self.acts.extend(read(&tombstone.bytes).map(Act::Keep)),
            (Some(_), _) => {}
        }
    }

    fn expire(&mut self, now: Timestamp) {
        while let Some((_, id)) = self.expiries.first().copied().filter(|(at, _)| *at <= now) {
            self.expiries.pop_first();
            let Some(view) = self.ids.get(&id).copied() else { continue };
            let is_notice =
                self.views.get(&view).and_then(|v| v.notice.as_ref()).is_some_and(|held| held.id == id);
            if is_notice {
                self.remove_notice(&view)
            } else {
                self.remove_tombstone(&view)
            }
            self.settle(&view);
        }
    }

    /// What is held as of an instant. Sealing sorts it all, so the last one is used again while it is the same.
    fn sealed(&mut self, as_of: Timestamp) -> Arc<NegentropyStorageVector> {
        let after = |at: Timestamp| (at.plus_ms(1), Id([0; 32]));
        if let Some((version, at, items)) = &self.sealed {
            let (from, to) = (after(as_of.min(*at)), after(as_of.max(*at)));
            if *version == self.version && self.expiries.range(from..to).next().is_none() {
                return items.clone();
            }
        }
        let items = Arc::new(storage_of(self.expiries.range(after(as_of)..).copied()));
        self.sealed = Some((self.version, as_of, items.clone()));
        items
    }

    fn compare(
        &mut self,
        now: Timestamp,
        as_of: Timestamp,
        frame: &Frame,
    ) -> Result<NoticeResponse, Refusal> {
        if as_of > now.plus_ms(CLOCK_SKEW_MAX_MS) {
            return Err(Refusal::NotCurrent);
        }
        let items = self.sealed(as_of);
        let answer = Negentropy::borrowed(&*items, RECONCILE_FRAME_TARGET_BYTES)
            .and_then(|mut negentropy| negentropy.reconcile(frame.as_bytes()));
        let frame = answer.ok().and_then(|bytes| Frame::new(bytes).ok());
        frame.map(NoticeResponse::Reconciled).ok_or(Refusal::Malformed)
    }

    fn fetch(&self, ids: &[Id]) -> NoticeResponse {
        let (mut room, mut items) = (LEADS_BYTES_MAX, Vec::new());
        for id in ids {
            let view = self.ids.get(id).and_then(|view| self.views.get(view));
            let held = view.into_iter().flat_map(|view| [&view.notice, &view.tombstone]).flatten();
            let Some(item) = held.into_iter().find(|held| held.id == *id).and_then(|held| read(&held.bytes))
            else {
                continue;
            };
            let bytes = item.encode().len();
            if bytes > room {
                break;
            }
            room -= bytes;
            items.push(item);
        }
        NoticeResponse::Items(items)
    }

    fn open(&mut self, now: Timestamp, with: &NodeId) {
        let items = self.sealed(now);
        let opening = Negentropy::borrowed(&*items, RECONCILE_FRAME_TARGET_BYTES);
        let frame = opening.and_then(|mut negentropy| negentropy.initiate());
        let Some(frame) = frame.ok().and_then(|bytes| Frame::new(bytes).ok()) else { return };
        let session = Session {
            as_of: now,
            deadline: now.plus_ms(RECONCILE_SESSION_MAX_MS),
            awaiting: RequestId(self.next_request),
            items,
            rounds: 1,
            need: BTreeSet::new(),
            asked: Vec::new(),
            useful: false,
        };
        self.sessions.insert(with.clone(), session);
        self.send(with, &NoticeRequest::Reconcile { as_of: now, frame });
    }

    fn send(&mut self, to: &NodeId, request: &NoticeRequest) {
        let id = RequestId(self.next_request);
        self.next_request += 1;
        if let Some(session) = self.sessions.get_mut(to) {
            session.awaiting = id;
        }
        self.acts.push(Act::Send { request: id, to: to.clone(), bytes: request.to_request() });
    }

    fn compared(&mut self, now: Timestamp, with: &NodeId, frame: &Frame) {
        let Some(session) = self.sessions.get_mut(with) else { return };
        let (mut have, mut need) = (Vec::new(), Vec::new());
        let compared = Negentropy::borrowed(&*session.items, RECONCILE_FRAME_TARGET_BYTES);
        let next = compared.and_then(|mut negentropy| {
            negentropy.set_initiator();
            negentropy.reconcile_with_ids(frame.as_bytes(), &mut have, &mut need)
        });
        let is_lacking = |id: &Id| !self.refused.contains(id) && !self.ids.contains_key(id);
        let new = need.iter().map(|id| Id(id.to_bytes())).filter(is_lacking);
        session.need.extend(new.take(RECONCILE_NEED_MAX.saturating_sub(session.need.len())));
        session.rounds += 1;
        let as_of = session.as_of;
        match next {
            Ok(Some(bytes)) if session.rounds <= RECONCILE_ROUNDS_MAX => match Frame::new(bytes) {
                Ok(frame) => self.send(with, &NoticeRequest::Reconcile { as_of, frame }),
                Err(_) => drop(self.sessions.remove(with)),
            },
            Ok(_) => self.fetch_next(now, with),
            Err(_) => drop(self.sessions.remove(with)),
        }
    }

    fn fetch_next(&mut self, now: Timestamp, with: &NodeId) {
        let Some(session) = self.sessions.get_mut(with) else { return };
        let ids: Vec<Id> = std::iter::from_fn(|| session.need.pop_first()).take(FETCH_IDS_MAX).collect();
        session.asked.clone_from(&ids);
        if !ids.is_empty() {
            self.send(with, &NoticeRequest::Fetch { ids });
            return;
        }
        // What was announced while gossip was not formed yet would else be missed.
        let again = if session.useful { RECONCILE_AGAIN_MS } else { RECONCILE_EVERY_MS };
        self.sessions.remove(with);
        self.due.insert(with.clone(), now.plus_ms(again));
    }

    fn fetched(&mut self, now: Timestamp, from: &Contact, items: &[NoticeItem]) {
        let with = &from.node;
        let mut is_useful = false;
        for item in items {
            let is_new = self.admit(now, item, Some(Party::of(from)));
            is_useful |= is_new;
            if !is_new && self.refused.len() < REFUSED_IDS_MAX {
                self.refused.insert(item.id());
            }
        }
        if let Some(session) = self.sessions.get_mut(with) {
            session.useful |= is_useful;
            // They come in the order in which they were asked for, as many as fit: the rest is asked for again.
            let last = items.last().and_then(|last| session.asked.iter().position(|id| *id == last.id()));
            session.need.extend(last.into_iter().flat_map(|last| session.asked[last + 1..].iter().copied()));
        }
        self.fetch_next(now, with);
    }
}

/// A notice as it is kept: compressed, since thousands are kept and few are read.
fn written(item: &NoticeItem) -> Box<[u8]> {
    let bytes = item.encode();
    // What does not compress grows by five bytes for each block that is stored as it is.
    let mut kept = Vec::with_capacity(bytes.len() + bytes.len() / 100 + 64);
    let done =
        Compress::new(Compression::fast(), false).compress_vec(&bytes, &mut kept, FlushCompress::Finish);
    debug_assert!(matches!(done, Ok(flate2::Status::StreamEnd)), "{done:?}");
    kept.into_boxed_slice()
}

fn read(kept: &[u8]) -> Option<NoticeItem> {
    NoticeItem::decode_kept(&inflated(kept)?).ok()
}

fn inflated(kept: &[u8]) -> Option<Vec<u8>> {
    let mut bytes = Vec::with_capacity(GOSSIP_BYTES_MAX);
    Decompress::new(false).decompress_vec(kept, &mut bytes, FlushDecompress::Finish).ok()?;
    Some(bytes)
}

#[cfg(test)]
mod tests;
