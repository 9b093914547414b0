//! Hosting: announcing leases and tombstones that others signed beforehand.
//!
//! An item is admitted here at once. Gossip and records follow at a pace that stays far below the rate limits of other nodes. Of a
//! member only an id and a time are in memory: the lease is read from the index when its turn comes.
//!
//! Specification: `spec/series.md`.

use std::collections::{BTreeMap, BTreeSet};

use super::{
    Admission, Change, Contact, Lent, Output, Peer, admission::Source, hosting_cells::Shards, party::Party,
};
use crate::{
    id::Id,
    key::PublicKey,
    limits::{EPOCH_MS, HOSTED_ANNOUNCE_EVERY_MS},
    message::Item,
    signed::Signed,
    summary::{Summary, Tombstone},
    time::Timestamp,
};

/// Announcements that may leave at once.
const BURST: u64 = 32;

/// For how long the network tries to put a record. It would repeat a longer one every hour, and has room for only a few thousand.
/// The receivers keep a record until its signed expiry.
const PUT_MS: u64 = 300_000;

struct Member {
    lease: Id,
    record_at: Timestamp,
}

/// What is announced for others.
#[derive(Default)]
pub(super) struct Hosting {
    members: BTreeMap<PublicKey, Member>,
    /// When each member's record is put next.
    records: BTreeSet<(Timestamp, PublicKey)>,
    /// Views whose tombstone is not gossiped yet. They go first.
    new_tombstones: BTreeSet<PublicKey>,
    new_leases: BTreeSet<PublicKey>,
    /// When a whole burst may leave again.
    full_at: Timestamp,
    pub shards: Shards,
}

impl Hosting {
    /// Whether this is the lease that is announced for a view.
    pub fn has(&self, view: &PublicKey, lease: Id) -> bool {
        self.members.get(view).is_some_and(|member| member.lease == lease)
    }

    /// Whether a lease is announced for a view.
    pub fn is_public(&self, view: &PublicKey) -> bool {
        self.members.contains_key(view)
    }

    fn insert(&mut self, view: PublicKey, member: Member) {
        self.remove(&view);
        self.records.insert((member.record_at, view));
        self.members.insert(view, member);
    }

    fn remove(&mut self, view: &PublicKey) -> Option<Member> {
        let member = self.members.remove(view)?;
        self.records.remove(&(member.record_at, *view));
        Some(member)
    }

    fn turn_at(&self) -> Timestamp {
        self.full_at.minus_ms((BURST - 1) * HOSTED_ANNOUNCE_EVERY_MS)
    }
}

/// The party of a node, as a number that can be stored.
pub(crate) fn party_of(contact: &Contact) -> u64 {
    Party::of(contact).number()
}

impl Peer {
    /// Announces a member's lease that is due, unless it is withdrawn or outdated. It is never evicted here.
    /// Returns the changes to persist; the rest follows from [`Peer::wake_at`].
    pub fn host(&mut self, now: Timestamp, lease: &Signed<Summary>) -> Vec<Output> {
        let (view, item) = (lease.body().view(), Item::Summary(lease.clone()));
        self.expire_items(now);
        let is_hosted = self.hosting.has(&view, lease.id()) && self.catalogue.is_alive(lease);
        if is_hosted || self.catalogue.would_admit(&item, now).is_err() {
            return self.take_item_changes();
        }
        self.hosting.insert(view, Member { lease: lease.id(), record_at: now });
        match self.admit(now, &item, &Source::OWN) {
            Ok(admission) => {
                self.catalogue.adopt(&view);
                self.feed(now, view);
                self.hosting.shards.add_lease(now, lease.body());
                self.hosting.new_leases.extend((admission == Admission::New).then_some(view));
            }
            Err(_) => drop(self.hosting.remove(&view)),
        }
        self.take_item_changes()
    }

    /// Drops the lease of a view that is no member any more. Returns the changes to persist.
    pub fn stop_hosting(&mut self, view: &PublicKey) -> Vec<Output> {
        if self.is_lease_held(view) {
            self.let_go(view);
        }
        self.hosting.remove(view);
        self.take_item_changes()
    }

    /// The same for a lease that may have been announced before the start.
    pub fn drop_lease(&mut self, view: &PublicKey) -> Vec<Output> {
        self.let_go(view);
        self.stop_hosting(view)
    }

    /// Admits the due tombstone of a series. If it `is_news` and no other node was first, it is also gossiped and recorded; otherwise
    /// neighbours get it by reconciliation. Returns the changes to persist.
    pub fn apply_tombstone(
        &mut self,
        now: Timestamp,
        tombstone: &Signed<Tombstone>,
        is_news: bool,
    ) -> Vec<Output> {
        let (view, item) = (tombstone.body().view(), Item::Tombstone(tombstone.clone()));
        self.expire_items(now);
        let is_new = self.admit(now, &item, &Source::OWN) == Ok(Admission::New);
        let has_left = !self.is_lease_held(&view) && self.hosting.remove(&view).is_some();
        if is_news && (is_new || has_left) {
            self.hosting.new_tombstones.insert(view);
        }
        self.take_item_changes()
    }

    /// The ceiling of the tombstone that is held of a view; 0 without one.
    pub fn ceiling(&self, view: &PublicKey) -> u64 {
        self.catalogue.tombstone(view).map_or(0, |tombstone| tombstone.body().ceiling())
    }

    /// Drops what has expired, so that it outranks nothing.
    fn expire_items(&mut self, now: Timestamp) {
        let left = self.catalogue.expire(now);
        self.outputs.extend(left.into_iter().map(|left| Output::Persist(left.into())));
    }

    /// With those that still wait since the start: applied later, the end of a former lease would delete the new one.
    fn take_item_changes(&mut self) -> Vec<Output> {
        let is_change =
            |output: &mut Output| matches!(output, Output::Persist(Change::Keep(_) | Change::Forget(_)));
        self.outputs.extract_if(.., is_change).collect()
    }

    fn is_lease_held(&self, view: &PublicKey) -> bool {
        self.catalogue.summary_of(view).is_some_and(|(id, _)| self.hosting.has(view, id))
    }

    /// A member's lease, unless it has ended, or was withdrawn or replaced.
    pub(super) fn hosted_lease(&self, view: &PublicKey, lent: &Lent<'_>) -> Option<Signed<Summary>> {
        let lease = self.is_lease_held(view).then(|| lent.index.summary(view))??;
        self.hosting.has(view, lease.id()).then_some(lease)
    }

    /// When there is next something to announce or to place.
    pub(super) fn hosting_at(&self) -> Option<Timestamp> {
        let hosting = &self.hosting;
        let has_news = !hosting.new_tombstones.is_empty() || !hosting.new_leases.is_empty();
        let due = if has_news { Some(Timestamp::EPOCH) } else { hosting.records.first().map(|(at, _)| *at) };
        let times = [due.map(|due| due.max(hosting.turn_at())), hosting.shards.wake_at()];
        times.into_iter().flatten().min().filter(|_| !self.connected.is_empty())
    }

    pub(super) fn tend_hosting(&mut self, now: Timestamp, lent: &Lent<'_>) {
        if self.connected.is_empty() {
            return;
        }
        // The clock may have been set back.
        self.hosting.full_at = self.hosting.full_at.min(now.plus_ms(BURST * HOSTED_ANNOUNCE_EVERY_MS));
        while self.hosting.turn_at() <= now {
            let (item, is_new) = if let Some(view) = self.hosting.new_tombstones.pop_first() {
                (self.catalogue.tombstone(&view).cloned().map(Item::Tombstone), true)
            } else if let Some(view) = self.hosting.new_leases.pop_first() {
                (self.lease_to_record(now, view, lent), true)
            } else if let Some((_, view)) = self.hosting.records.first().copied().filter(|(at, _)| *at <= now)
            {
                (self.lease_to_record(now, view, lent), false)
            } else {
                break;
            };
            if let Some(item) = item {
                self.hosting.full_at = self.hosting.full_at.max(now).plus_ms(HOSTED_ANNOUNCE_EVERY_MS);
                self.send_hosted(now, &item, is_new);
            }
        }
        self.tend_shards(now, lent);
    }

    /// A member's lease, whose record is then due again in a day. A member without a lease is forgotten.
    fn lease_to_record(&mut self, now: Timestamp, view: PublicKey, lent: &Lent<'_>) -> Option<Item> {
        let lease = self.hosted_lease(&view, lent);
        let (member, lease) = self.hosting.remove(&view).zip(lease)?;
        self.hosting.insert(view, Member { record_at: now.plus_ms(EPOCH_MS), ..member });
        Some(Item::Summary(lease))
    }

    fn send_hosted(&mut self, now: Timestamp, item: &Item, is_new: bool) {
        let (key, value, expires) = (item.record_key(), item.encode(), item.expires());
        if is_new {
            self.outputs.push(Output::Gossip { topic: item.topic(), bytes: value.clone() });
        }
        if self.catalogue.is_newest(item) {
            let until = expires.min(now.plus_ms(PUT_MS));
            self.outputs.push(Output::PutRecord { key: key.clone(), value: value.clone(), expires: until });
            self.outputs.push(Output::KeepRecord { key, value, expires });
        }
    }
}
