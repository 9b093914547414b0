//! The best matches of a query so far. A match is scored only if its ceiling lets it be among them.

use std::{cell::OnceCell, cmp::Reverse, collections::BinaryHeap};

use super::Shuffle;

/// A document that matches.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Match {
    /// At least its score.
    pub ceiling: u32,
    pub segment: u32,
    pub document: u32,
}

/// The best documents so far.
pub(super) struct Best {
    limit: usize,
    shuffle: Shuffle,
    lots: OnceCell<Vec<(u64, u8)>>,
    /// The worst on top.
    entries: BinaryHeap<Entry>,
    /// The score and the place of the worst, once there are `limit` of them.
    worst: (Reverse<u64>, u64),
}

/// By score, then by the shuffle, then by segment and document.
type Entry = (Reverse<u64>, u64, u32, u32);

impl Best {
    /// Keeps at most `limit` of them.
    pub fn new(limit: usize, shuffle: Shuffle) -> Self {
        Best {
            limit,
            shuffle,
            lots: OnceCell::new(),
            entries: BinaryHeap::new(),
            worst: (Reverse(0), u64::MAX),
        }
    }

    pub fn limit(&self) -> usize {
        self.limit
    }

    pub fn shuffle(&self) -> Shuffle {
        self.shuffle
    }

    /// The lot whose turn it is: see [`Shuffle::lots`].
    pub fn lot(&self, turn: usize) -> Option<(u64, u8)> {
        self.lots.get_or_init(|| self.shuffle.lots()).get(turn).copied()
    }

    /// A score below this cannot be among the best.
    #[inline]
    pub fn floor(&self) -> u64 {
        self.worst.0.0
    }

    /// Whether somebody with this score and this place among equals can be among the best.
    pub fn may_take(&self, points: u64, place: u64) -> bool {
        (Reverse(points), place) <= self.worst
    }

    /// Takes a match with its score and the first bytes of its view.
    pub fn add(&mut self, found: Match, points: u64, prefix: u64) {
        self.entries.push((Reverse(points), self.shuffle.of(prefix), found.segment, found.document));
        if self.entries.len() > self.limit {
            self.entries.pop();
        }
        if let Some((points, place, ..)) = self.entries.peek().filter(|_| self.entries.len() == self.limit) {
            self.worst = (*points, *place);
        }
    }

    /// Segment, document and score of each, best first.
    pub fn into_sorted(self) -> impl Iterator<Item = (u32, u32, u64)> {
        self.entries
            .into_sorted_vec()
            .into_iter()
            .map(|(Reverse(points), _, segment, document)| (segment, document, points))
    }
}
