//! Whether a node replicates everything or only shards, and whether its full replica is complete.
//!
//! A node in automatic mode changes to shards when the network outgrows its capacity or its budget. A full replica is complete only
//! on evidence: in a sharded network a new node receives almost nothing by gossip, and so never fills up.
//!
//! Specification: `spec/cell.md`, "Keeping".

use super::{Keeping, Output, Peer, cells::REVIEW_MS};
use crate::{
    limits::{CELL_TEND_MS, REPLICA_FRESH_MS, SUMMARY_ENVELOPE_BYTES_MAX},
    message::{Replica, Scope},
    time::Timestamp,
};

const DAY_MS: u64 = 24 * 3600 * 1000;
/// Summaries by which two complete replicas may differ while news spreads, besides a tenth.
const LEEWAY: usize = 25;
/// A summary of about twenty claims.
const TYPICAL_BYTES: u64 = 2000;
/// The largest summary and its words, with their share of the store's and the index's overhead.
const DISK_BYTES: u64 = 16_000;
const _: () = assert!(SUMMARY_ENVELOPE_BYTES_MAX as u64 <= DISK_BYTES);
/// A full replica receives a gossip message about seven times, and forwards it as often.
const GOSSIP_TRANSFERS: u64 = 14;
/// A shard's replica receives a renewal, and receives and sends it once more when the epoch changes.
const SHARD_TRANSFERS: u64 = 3;

/// The disk space and traffic that a node spends on other people's summaries.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReplicaBudget {
    /// Bytes on disk.
    pub disk_bytes: u64,
    /// Bytes a day, in both directions together.
    pub daily_bytes: u64,
}

impl ReplicaBudget {
    /// A budget of so many bytes on disk, and so many a day.
    pub const fn new(disk_bytes: u64, daily_bytes: u64) -> Self {
        ReplicaBudget { disk_bytes, daily_bytes }
    }

    /// How many summaries fit, in either mode.
    pub fn summaries(self) -> usize {
        count((self.disk_bytes / DISK_BYTES).min(self.daily_bytes / (SHARD_TRANSFERS * TYPICAL_BYTES)))
    }

    /// How many people can be replicated in full, if each renews once a day.
    pub fn full_summaries(self) -> usize {
        count(self.daily_bytes / (GOSSIP_TRANSFERS * TYPICAL_BYTES)).min(self.summaries())
    }
}

fn count(number: u64) -> usize {
    usize::try_from(number).unwrap_or(usize::MAX).max(1)
}

/// What the choice of the mode depends on.
#[derive(Default)]
pub(super) struct Replication {
    budget: Option<ReplicaBudget>,
    /// The capacity of the full replica that the network outgrew.
    outgrown: Option<usize>,
    /// When that happened, unless it was before the start.
    outgrown_since: Timestamp,
    /// How many summaries a complete replica said that it holds, and when.
    total: Option<(usize, Timestamp)>,
    /// The gossip traffic of the day that began at `day`.
    spent_bytes: u64,
    day: Timestamp,
    /// Whether it is no newcomer: it held summaries at its start, has heard an announcement with no sharded node in sight, or has
    /// compared with a complete replica. Newcomers do not confirm each other.
    pub is_established: bool,
    is_server: bool,
    /// Whether it was told of nobody to join, whomever it remembers.
    has_no_bootstrap: bool,
}

impl Replication {
    /// The clock was set back.
    pub fn set_back(&mut self, by_ms: u64) {
        [&mut self.outgrown_since, &mut self.day].into_iter().for_each(|at| *at = at.minus_ms(by_ms));
    }

    pub fn learn_total(&mut self, held: usize, now: Timestamp) {
        self.total = Some((held, now));
    }

    /// Counts a gossip message. The peer sees it once, so its duplicates are estimated.
    pub fn spend(&mut self, bytes: usize, now: Timestamp) {
        if self.day.plus_ms(DAY_MS) <= now {
            (self.day, self.spent_bytes) = (now, 0);
        }
        self.spent_bytes += GOSSIP_TRANSFERS * bytes as u64;
    }

    fn is_overspent(&self, now: Timestamp) -> bool {
        now < self.day.plus_ms(DAY_MS)
            && self.budget.is_some_and(|budget| self.spent_bytes > budget.daily_bytes)
    }
}

impl Peer {
    /// Has the peer keep as much of the network as `keeping` says.
    pub fn keeping(mut self, keeping: Keeping) -> Self {
        self.set_keeping(keeping);
        self
    }

    /// The same for a peer that runs. Its caller subscribes to [`Peer::topics`] anew.
    pub fn set_keeping(&mut self, keeping: Keeping) {
        self.keeping = keeping;
        let capacity = self.full_capacity();
        self.replication.outgrown = self.replication.outgrown.filter(|outgrown| capacity <= *outgrown);
        let automatic = if self.replication.outgrown.is_some() { Replica::Cells } else { Replica::Full };
        self.replica = keeping.replica.unwrap_or(automatic);
        self.catalogue.set_room(self.capacity());
    }

    /// Limits a peer in automatic mode. Its caller subscribes to [`Peer::topics`] anew.
    pub fn set_budget(&mut self, budget: Option<ReplicaBudget>) {
        self.replication.budget = budget;
        self.set_keeping(self.keeping);
    }

    /// How much of the network's summaries is kept now.
    pub fn replica(&self) -> Replica {
        self.replica
    }

    /// The capacity that the network has outgrown, if it has. It changes with each [`Output::Subscribe`]: store it then.
    pub fn outgrown(&self) -> Option<usize> {
        self.replication.outgrown
    }

    /// Restores [`Peer::outgrown`] after a start, once the capacity is set. A peer with a larger capacity is a full replica again.
    pub fn recall_outgrown(&mut self, capacity: Option<usize>) {
        self.replication.outgrown = capacity;
        self.set_keeping(self.keeping);
    }

    /// Tells the peer whether it is a server, which is always online, and whether its operator has named nodes to join by.
    pub fn set_footing(&mut self, is_server: bool, has_bootstrap: bool) {
        (self.replication.is_server, self.replication.has_no_bootstrap) = (is_server, !has_bootstrap);
    }

    /// Whether there is evidence that the own index has everybody.
    ///
    /// A node that had nobody to join may be the whole network, until it meets a sharded node. A server that was told of nobody
    /// remains so, however many laptops are sharded or away.
    pub fn is_complete_replica(&self, now: Timestamp) -> bool {
        let Replication { is_established, is_server, has_no_bootstrap, .. } = self.replication;
        let is_fresh = self.reconciled().is_some_and(|at| now.since_ms(at) < REPLICA_FRESH_MS);
        let is_founder = !self.joining.expected_anybody() && !self.sessions.has_met_shards();
        let has_evidence = self.indexing.service().is_some()
            || is_founder
            || is_server && has_no_bootstrap
            || is_fresh && (is_established || has_no_bootstrap);
        self.may_be_complete(now) && has_evidence
    }

    /// Whether this is a full replica, and nothing speaks against its being complete. An index hub goes by its own pulls: otherwise
    /// anybody could stop it by claiming to hold more.
    pub(super) fn may_be_complete(&self, now: Timestamp) -> bool {
        let is_up_to_date = match self.indexing.service() {
            // With a margin, so that a few withdrawals do not make up for those whom it had to refuse.
            Some(_) => {
                self.has_caught_up(now, self.replication.has_no_bootstrap)
                    && self.summaries() < self.capacity() - self.capacity() / 50
            }
            None => !self.misses_announcements(),
        };
        self.replica == Replica::Full && self.has_spare_capacity() && is_up_to_date
    }

    /// Whether gossip cannot be relied on here, or another node holds clearly more.
    pub(super) fn misses_announcements(&self) -> bool {
        let largest = self.sessions.largest_neighbour().max(self.indexing.largest());
        let is_cut_off = !self.replication.is_server && self.sessions.is_mostly_sharded();
        self.indexing.service().is_none() && (is_cut_off || largest > self.summaries() / 10 * 11 + LEEWAY)
    }

    pub(super) fn note_announcement(&mut self) {
        self.replication.is_established |= !self.sessions.has_met_shards();
    }

    pub(super) fn is_server(&self) -> bool {
        self.replication.is_server
    }

    pub(super) fn has_spare_capacity(&self) -> bool {
        self.summaries() < self.capacity()
    }

    /// What other nodes are told. They rely on `full`, so it needs evidence.
    pub(super) fn stated_replica(&self, now: Timestamp) -> Replica {
        match self.replica {
            Replica::Full if !self.is_complete_replica(now) => Replica::Cells,
            replica => replica,
        }
    }

    fn budget(&self) -> Option<ReplicaBudget> {
        self.replication.budget.filter(|_| self.keeping.replica.is_none())
    }

    fn capacity(&self) -> usize {
        self.budget().map_or(usize::MAX, ReplicaBudget::summaries).min(self.keeping.summaries_max)
    }

    fn full_capacity(&self) -> usize {
        self.budget().map_or(usize::MAX, ReplicaBudget::full_summaries).min(self.keeping.summaries_max)
    }

    /// When [`Peer::review_replica`] may next change something.
    pub(super) fn review_at(&self) -> Option<Timestamp> {
        let is_automatic = self.replica == Replica::Cells && self.keeping.replica.is_none();
        (is_automatic || self.cells.has_splits()).then_some(self.cells.review_at)
    }

    /// Changes to shards when the network has outgrown this node, and back when it has shrunk.
    pub(super) fn review_replica(&mut self, now: Timestamp) {
        let (is_automatic, capacity) = (self.keeping.replica.is_none(), self.full_capacity());
        let is_overspent = self.replication.is_overspent(now);
        let is_outgrown =
            is_automatic && self.replica == Replica::Full && (self.summaries() >= capacity || is_overspent);
        if now < self.cells.review_at && !is_outgrown {
            return;
        }
        self.cells.review_at = now.plus_ms(REVIEW_MS);
        self.cells.review(now, self.keeping.merge_below);
        // Hysteresis, in time and in size.
        let has_shrunk = self.replication.total.is_some_and(|(total, at)| {
            at >= self.replication.outgrown_since.plus_ms(CELL_TEND_MS) && total < capacity / 10 * 7
        });
        if is_outgrown {
            self.replica = Replica::Cells;
            (self.replication.outgrown, self.replication.outgrown_since) = (Some(capacity), now);
            self.let_go_of_the_rest();
            self.outputs.push(Output::Subscribe { topics: self.topics() });
        } else if is_automatic && self.replica == Replica::Cells && has_shrunk && !is_overspent {
            self.replica = Replica::Full;
            (self.replication.outgrown, self.replication.total) = (None, None);
            self.sessions.forget_completed();
            self.outputs.push(Output::Subscribe { topics: self.topics() });
            for node in self.connected.clone() {
                self.sessions.due(node, Scope::All, now);
            }
        }
    }
}
