//! Placing members' leases in cells, a batch for each cell at a time.
//!
//! A node that keeps a cell takes [`CELL_PARTY_BURST`] summaries from one party, and then one every [`CELL_PARTY_EVERY_MS`]. Beyond
//! that it refuses a lease and drops the one before it too, so the hub counts its own turns and never sends more. New leases go first,
//! then those that were tried longest ago. Every lease is due again when the day's keys change.

use std::collections::{BTreeMap, BTreeSet};

use super::{
    Failure, Lent, Peer, Pending, contact::Reach, crowding::Neighbourhood, look_ups::LookUp, placing::Target,
};
use crate::{
    cell::{Cell, Epoch, Half, Path},
    id::{Id, NodeId},
    key::PublicKey,
    limits::{CELL_PARTY_BURST, CELL_PARTY_EVERY_MS, EPOCH_OVERLAP_MS, PLACE_AGAIN_MS, STORE_ITEMS_MAX},
    message::{Item, Placed, Response},
    request::Request,
    signed::Signed,
    skill::SkillId,
    summary::Summary,
    time::Timestamp,
};

/// Batches that are under way at once.
const BATCHES_MAX: usize = 4;
/// Time between the beginnings of two batches, so that a node that keeps every cell is asked within its request budget.
const BATCH_EVERY_MS: u64 = 1_000;

const _: () = assert!(CELL_PARTY_BURST <= STORE_ITEMS_MAX as u64);

/// A cell, whatever its half and epoch.
type Shard = (SkillId, Path);

fn shard_of(cell: &Cell) -> Shard {
    (cell.skill.clone(), cell.path.clone())
}

/// The latest epoch for which leases are placed now.
fn wanted_epoch(now: Timestamp) -> Epoch {
    let epoch = Epoch::of(now);
    if epoch.is_ending(now) { epoch.next() } else { epoch }
}

#[derive(Clone, Copy, Default)]
struct Progress {
    tried: Timestamp,
    placed: Option<Epoch>,
}

/// The members of one shard. Those of a part of a split cell stay only until they are placed.
#[derive(Default)]
struct Queue {
    members: BTreeMap<PublicKey, Progress>,
    /// `None` while a batch is under way.
    due: Option<Timestamp>,
    /// When the keepers take a whole burst again.
    full_at: Timestamp,
    /// Some were left over, so that the next batch waits until it can be a full one.
    is_behind: bool,
    failures: u32,
}

struct Batch {
    leases: Vec<Signed<Summary>>,
    epoch: Epoch,
    targets: BTreeMap<Cell, Target>,
    looking: usize,
    asking: usize,
    /// Leases that a keeper signed for, or sent on to a part of the cell.
    settled: BTreeSet<Id>,
}

/// What is to be placed, by shard.
#[derive(Default)]
pub(super) struct Shards {
    queues: BTreeMap<Shard, Queue>,
    due: BTreeSet<(Timestamp, Shard)>,
    batches: BTreeMap<Shard, Batch>,
    next_batch_at: Timestamp,
}

impl Shards {
    pub fn add_lease(&mut self, now: Timestamp, lease: &Summary) {
        for claim in lease.content().claims() {
            self.add(now, (claim.skill().clone(), Path::ALL), lease.view());
        }
    }

    pub fn wake_at(&self) -> Option<Timestamp> {
        let (due, _) = self.due.first().filter(|_| self.batches.len() < BATCHES_MAX)?;
        Some(self.next_batch_at.max(*due))
    }

    fn add(&mut self, now: Timestamp, shard: Shard, view: PublicKey) {
        let queue = self.queues.entry(shard.clone()).or_default();
        queue.members.insert(view, Progress::default());
        let at = now.max(queue.full_at.minus_ms((CELL_PARTY_BURST - 1) * CELL_PARTY_EVERY_MS));
        if !queue.is_behind && !self.batches.contains_key(&shard) && queue.due.is_none_or(|due| at < due) {
            self.schedule(shard, at);
        }
    }

    fn schedule(&mut self, shard: Shard, at: Timestamp) {
        let Some(queue) = self.queues.get_mut(&shard) else { return };
        if let Some(former) = queue.due.replace(at) {
            self.due.remove(&(former, shard.clone()));
        }
        self.due.insert((at, shard));
    }
}

impl Peer {
    /// Begins the next batch, if one is due.
    pub(super) fn tend_shards(&mut self, now: Timestamp, lent: &Lent<'_>) {
        let shards = &mut self.hosting.shards;
        // The clock may have been set back.
        shards.next_batch_at = shards.next_batch_at.min(now.plus_ms(BATCH_EVERY_MS));
        if shards.wake_at().is_none_or(|at| now < at) {
            return;
        }
        let Some((_, shard)) = shards.due.pop_first() else { return };
        shards.next_batch_at = now.plus_ms(BATCH_EVERY_MS);
        let (leases, epoch) = (self.next_leases(now, &shard, lent), wanted_epoch(now));
        let mut targets = BTreeMap::new();
        for half in Half::BOTH.iter().copied().filter(|_| !leases.is_empty()) {
            for epoch in [Epoch::of(now), epoch] {
                let cell = Cell { skill: shard.0.clone(), path: shard.1.clone(), half, epoch };
                targets.insert(cell, Target::default());
            }
        }
        for cell in targets.keys() {
            self.look_up(now, cell, Reach::Network, LookUp::Host(cell.clone()));
        }
        let batch =
            Batch { leases, epoch, looking: targets.len(), targets, asking: 0, settled: BTreeSet::new() };
        self.hosting.shards.batches.insert(shard.clone(), batch);
        self.ask_keepers(now, shard);
    }

    /// As many waiting leases as the keepers take. Members who no longer belong to the shard are dropped on the way.
    fn next_leases(&mut self, now: Timestamp, shard: &Shard, lent: &Lent<'_>) -> Vec<Signed<Summary>> {
        let Some(mut queue) = self.hosting.shards.queues.remove(shard) else { return Vec::new() };
        let turns =
            CELL_PARTY_BURST.saturating_sub(queue.full_at.since_ms(now).div_ceil(CELL_PARTY_EVERY_MS));
        let wanted = Some(wanted_epoch(now));
        let waiting = queue.members.iter().filter(|(_, progress)| progress.placed < wanted);
        let mut waiting: Vec<_> = waiting.map(|(view, progress)| (progress.tried, *view)).collect();
        waiting.sort_unstable();
        let belongs = |lease: &Signed<Summary>| {
            lease.body().content().claim(&shard.0).is_some() && shard.1.covers(lease.body())
        };
        let mut leases = Vec::new();
        for (_, view) in waiting {
            if leases.len() as u64 >= turns {
                break;
            }
            match self.hosted_lease(&view, lent).filter(belongs) {
                Some(lease) => {
                    queue.members.entry(view).or_default().tried = now;
                    leases.push(lease);
                }
                None => drop(queue.members.remove(&view)),
            }
        }
        queue.due = None;
        self.hosting.shards.queues.insert(shard.clone(), queue);
        leases
    }

    /// The nodes nearest to a cell of a batch are known.
    pub(super) fn found_keepers(&mut self, now: Timestamp, cell: &Cell, found: &Neighbourhood) {
        let shard = shard_of(cell);
        let Some(batch) = self.hosting.shards.batches.get_mut(&shard) else { return };
        batch.looking = batch.looking.saturating_sub(1);
        if let Some(target) = batch.targets.get_mut(cell) {
            target.aim_at(found, &self.identity.node_id);
        }
        self.ask_keepers(now, shard);
    }

    /// When everything is looked up: asks as many nodes as are lacking, or ends the batch.
    fn ask_keepers(&mut self, now: Timestamp, shard: Shard) {
        let Some(batch) = self.hosting.shards.batches.get_mut(&shard).filter(|batch| batch.looking == 0)
        else {
            return;
        };
        let asked = Target::next_keepers(&mut batch.targets);
        batch.asking += asked.len();
        if batch.asking == 0 {
            self.end_batch(now, shard);
            return;
        }
        let items: Vec<Item> = batch.leases.iter().cloned().map(Item::Summary).collect();
        for (to, cells) in asked {
            let request = Request::Store { cells: cells.clone(), items: items.clone() };
            self.send(to.clone(), &request, Pending::Host { to, cells });
        }
    }

    /// A node's answer to a request to keep a batch.
    pub(super) fn batch_stored(
        &mut self,
        now: Timestamp,
        to: &NodeId,
        cells: &[Cell],
        response: Result<Response, Failure>,
    ) {
        let Some(shard) = cells.first().map(shard_of) else { return };
        let Some(batch) = self.hosting.shards.batches.get_mut(&shard) else { return };
        batch.asking = batch.asking.saturating_sub(1);
        let (signed_for, outcomes) = match response {
            Ok(Response::Stored { receipt, cells }) if NodeId::of(receipt.body().node()) == *to => {
                (receipt.body().items().to_vec(), cells)
            }
            _ => (Vec::new(), Vec::new()),
        };
        let (kept, others): (Vec<_>, Vec<_>) =
            batch.leases.iter().cloned().partition(|lease| signed_for.contains(&lease.id()));
        batch.settled.extend(kept.iter().map(Signed::id));
        let mut is_split = false;
        for (place, cell) in cells.iter().enumerate() {
            let Some(target) = batch.targets.get_mut(cell) else { continue };
            let Some(contact) = target.answered(to) else { continue };
            if let Some(Placed::Split(_)) = outcomes.get(place) {
                (target.is_split, is_split) = (true, true);
            } else if !kept.is_empty() {
                // One lease that is withdrawn there has the whole cell reported as refused; the receipt says more.
                target.keepers.push(contact);
            }
        }
        let mut sent_on = others;
        sent_on.retain(|_| is_split);
        batch.settled.extend(sent_on.iter().map(Signed::id));
        for lease in sent_on {
            if let Some(part) = shard.1.child(lease.body()) {
                self.hosting.shards.add(now, (shard.0.clone(), part), lease.body().view());
            }
        }
        self.ask_keepers(now, shard);
    }

    fn end_batch(&mut self, now: Timestamp, shard: Shard) {
        let Some(mut batch) = self.hosting.shards.batches.remove(&shard) else { return };
        let wanted = wanted_epoch(now);
        let jitter_ms = self.jitter_ms(EPOCH_OVERLAP_MS / 2);
        let (sent, has_failed) = (batch.leases.len() as u64, batch.settled.is_empty());
        // A lease that was replaced meanwhile leaves its member waiting.
        batch.leases.retain(|one| {
            batch.settled.contains(&one.id()) && self.hosting.has(&one.body().view(), one.id())
        });
        let Some(queue) = self.hosting.shards.queues.get_mut(&shard) else { return };
        for view in batch.leases.iter().map(|lease| lease.body().view()) {
            if shard.1 == Path::ALL {
                queue.members.entry(view).or_default().placed = Some(batch.epoch);
            } else {
                queue.members.remove(&view);
            }
        }
        queue.full_at = queue.full_at.max(now).plus_ms(sent * CELL_PARTY_EVERY_MS);
        queue.failures = if has_failed && sent > 0 { queue.failures.saturating_add(1) } else { 0 };
        queue.is_behind = queue.members.values().any(|progress| progress.placed < Some(wanted));
        let at = if queue.is_behind {
            queue.full_at.max(now.plus_ms(PLACE_AGAIN_MS << queue.failures.min(6)))
        } else if !queue.members.is_empty() {
            wanted.ends().minus_ms(EPOCH_OVERLAP_MS).plus_ms(jitter_ms)
        } else if now < queue.full_at {
            queue.full_at
        } else {
            self.hosting.shards.queues.remove(&shard);
            return;
        };
        self.hosting.shards.schedule(shard, at);
    }
}
