//! The best matches of a query, with exact scores for as few as possible.
//!
//! Every match comes with a ceiling of its score. Matches wait in a batch, of which the highest ceilings are scored first,
//! until the next one is below the worst of the best. The result is that of scoring everybody.

use std::{cmp::Reverse, collections::BinaryHeap};

use knackmesh_protocol::key::PublicKey;

use super::schema::prefix_of;

/// Matches that wait at least. Each batch raises the floor for the next.
const BATCH: usize = if cfg!(test) { 8 } else { 1024 };

/// An order of equals, by a keyed hash of the view, so that no one is always last.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Shuffle(pub(super) u64);

impl Shuffle {
    /// Where a view stands among its equals: before those with more.
    pub fn place(self, view: &PublicKey) -> u64 {
        self.of(prefix_of(view))
    }

    fn of(self, prefix: u64) -> u64 {
        mixed(prefix ^ self.0)
    }
}

/// A document that matches.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Match {
    /// At least its score.
    pub ceiling: u32,
    pub segment: u32,
    pub document: u32,
    /// Which of the query's phrases it has, a bit each.
    pub texts: u64,
}

/// The best documents so far.
pub(super) struct Best {
    limit: usize,
    shuffle: Shuffle,
    waiting: Vec<Match>,
    /// The worst on top.
    entries: BinaryHeap<Entry>,
    floor: u64,
}

/// By score, then by the shuffle, then by segment and document.
type Entry = (Reverse<u64>, u64, u32, u32);

impl Best {
    /// Keeps at most `limit` of them.
    pub fn new(limit: usize, shuffle: Shuffle) -> Self {
        Best { limit, shuffle, waiting: Vec::new(), entries: BinaryHeap::new(), floor: 0 }
    }

    pub fn limit(&self) -> usize {
        self.limit
    }

    /// A score below this cannot be among the best.
    #[inline]
    pub fn floor(&self) -> u64 {
        self.floor
    }

    pub fn offer(&mut self, found: Match) {
        self.waiting.push(found);
    }

    /// Whether enough matches wait for [`Best::settle`].
    pub fn is_due(&self) -> bool {
        self.waiting.len() >= BATCH.max(8 * self.limit)
    }

    /// Scores those that wait, as far as they can be among the best. `score` is told the floor, and gives the score with
    /// the first bytes of the view, or `None` below the floor.
    pub fn settle(
        &mut self,
        mut score: impl FnMut(Match, u64) -> tantivy::Result<Option<(u64, u64)>>,
    ) -> tantivy::Result<()> {
        let mut waiting = BinaryHeap::from(std::mem::take(&mut self.waiting));
        while let Some(next) = waiting.pop().filter(|next| u64::from(next.ceiling) >= self.floor) {
            let Some((points, prefix)) = score(next, self.floor)? else { continue };
            self.entries.push((Reverse(points), self.shuffle.of(prefix), next.segment, next.document));
            if self.entries.len() > self.limit {
                self.entries.pop();
            }
            if let Some((Reverse(worst), ..)) =
                self.entries.peek().filter(|_| self.entries.len() == self.limit)
            {
                self.floor = *worst;
            }
        }
        waiting.clear();
        self.waiting = waiting.into_vec();
        Ok(())
    }

    /// Segment, document and score of each, best first.
    pub fn into_sorted(self) -> impl Iterator<Item = (u32, u32, u64)> {
        self.entries
            .into_sorted_vec()
            .into_iter()
            .map(|(Reverse(points), _, segment, document)| (segment, document, points))
    }
}

/// The finaliser of SplitMix64 (Steele, Lea, Flood 2014): every bit of the input changes half of the output.
fn mixed(n: u64) -> u64 {
    let n = (n ^ n >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let n = (n ^ n >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
    n ^ n >> 31
}
