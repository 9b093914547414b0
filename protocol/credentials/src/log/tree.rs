//! Merkle trees (RFC 6962, section 2.1): roots, and the paths that prove an entry to be in a tree and a tree to hold an earlier one.
//!
//! A complete subtree of 2^h leaves never changes, so its hash is kept. All others are made of these.

use sha2::{Digest, Sha256};

/// A SHA-256 hash: of an entry, or of a part of the tree.
pub type Hash = [u8; 32];

/// The root of a tree without leaves.
pub fn empty() -> Hash {
    Sha256::digest([]).into()
}

/// The leaf of an entry.
pub fn leaf(entry: &[u8]) -> Hash {
    Sha256::new().chain_update([0]).chain_update(entry).finalize().into()
}

fn node(left: &Hash, right: &Hash) -> Hash {
    Sha256::new().chain_update([1]).chain_update(left).chain_update(right).finalize().into()
}

/// A tree with all its leaves.
#[derive(Clone, Debug, Default)]
pub struct Tree {
    /// The hashes of complete subtrees of 1, 2, 4 and more leaves, from left to right.
    levels: Vec<Vec<Hash>>,
}

impl Tree {
    /// How many leaves it has.
    pub fn size(&self) -> u64 {
        self.levels.first().map_or(0, Vec::len) as u64
    }

    /// Adds a leaf.
    pub fn push(&mut self, leaf: Hash) {
        let mut hash = leaf;
        for level in 0.. {
            if self.levels.len() == level {
                self.levels.push(Vec::new());
            }
            let hashes = &mut self.levels[level];
            hashes.push(hash);
            match hashes.as_slice() {
                [.., left, right] if hashes.len().is_multiple_of(2) => hash = node(left, right),
                _ => return,
            }
        }
    }

    /// The hashes of the complete subtrees of `2^height` leaves.
    pub fn subtrees(&self, height: usize) -> &[Hash] {
        self.levels.get(height).map_or(&[], Vec::as_slice)
    }

    /// The root that the tree had with `size` leaves; `None` when it has fewer.
    pub fn root(&self, size: u64) -> Option<Hash> {
        match size {
            0 => Some(empty()),
            size if size <= self.size() => Some(self.hash(0, size)),
            _ => None,
        }
    }

    /// The path from the leaf at `index` to the root with `size` leaves; `None` when there is no such leaf.
    pub fn inclusion(&self, index: u64, size: u64) -> Option<Vec<Hash>> {
        if index >= size || size > self.size() {
            return None;
        }
        let (mut from, mut to, mut path) = (0, size, Vec::new());
        while to - from > 1 {
            let middle = from + split(to - from);
            if index < middle {
                path.push(self.hash(middle, to));
                to = middle;
            } else {
                path.push(self.hash(from, middle));
                from = middle;
            }
        }
        path.reverse();
        Some(path)
    }

    /// The path that shows that the tree with `new` leaves holds the one with `old`; `None` when it has fewer, or `old` is greater.
    pub fn consistency(&self, old: u64, new: u64) -> Option<Vec<Hash>> {
        if old > new || new > self.size() {
            return None;
        }
        if old == 0 || old == new {
            return Some(Vec::new());
        }
        let mut path = self.whole_consistency(old, new);
        // Whoever checks it has the old root.
        if old.is_power_of_two() {
            path.remove(0);
        }
        Some(path)
    }

    /// The same path with its first hash always written out, for `0 < old < new`, which the tree must have.
    pub(super) fn whole_consistency(&self, old: u64, new: u64) -> Vec<Hash> {
        let (mut from, mut to, mut path) = (0, new, Vec::new());
        while to != old {
            let middle = from + split(to - from);
            if old <= middle {
                path.push(self.hash(middle, to));
                to = middle;
            } else {
                path.push(self.hash(from, middle));
                from = middle;
            }
        }
        path.push(self.hash(from, to));
        path.reverse();
        path
    }

    /// The hash of the leaves from `from` up to `to`, where `from` is where a subtree begins.
    fn hash(&self, from: u64, to: u64) -> Hash {
        let leaves = to - from;
        if leaves.is_power_of_two() {
            let height = leaves.trailing_zeros();
            let at = usize::try_from(from >> height).unwrap_or(usize::MAX);
            return self.levels[height as usize][at];
        }
        let middle = from + split(leaves);
        node(&self.hash(from, middle), &self.hash(middle, to))
    }
}

impl FromIterator<Hash> for Tree {
    /// Of leaves.
    fn from_iter<I: IntoIterator<Item = Hash>>(leaves: I) -> Self {
        let mut tree = Tree::default();
        leaves.into_iter().for_each(|leaf| tree.push(leaf));
        tree
    }
}

/// The greatest power of two below `leaves`, of which there are two or more.
fn split(leaves: u64) -> u64 {
    1 << (u64::BITS - 1 - (leaves - 1).leading_zeros())
}

/// What it takes to add leaves to a tree and to know its root: the hashes of its complete subtrees, the largest first.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Frontier {
    size: u64,
    hashes: Vec<Hash>,
}

impl Frontier {
    /// One as it was kept; `None` when it has another number of hashes than a tree of this size.
    pub fn new(size: u64, hashes: Vec<Hash>) -> Option<Self> {
        (hashes.len() == size.count_ones() as usize).then_some(Frontier { size, hashes })
    }

    /// How many leaves the tree has.
    pub fn size(&self) -> u64 {
        self.size
    }

    /// The hashes, to be kept.
    pub fn hashes(&self) -> &[Hash] {
        &self.hashes
    }

    /// Adds a leaf.
    pub fn push(&mut self, leaf: Hash) {
        let mut hash = leaf;
        for _ in 0..self.size.trailing_ones() {
            if let Some(left) = self.hashes.pop() {
                hash = node(&left, &hash);
            }
        }
        self.hashes.push(hash);
        self.size += 1;
    }

    /// The root.
    pub fn root(&self) -> Hash {
        let joined = self.hashes.iter().rev().copied().reduce(|right, left| node(&left, &right));
        joined.unwrap_or_else(empty)
    }
}

/// The root that a path leads to from `leaf` at `index` in a tree of `size`; `None` when it is no path of such a tree (RFC 9162,
/// section 2.1.3.2).
pub fn root_of_inclusion(index: u64, size: u64, leaf: Hash, path: &[Hash]) -> Option<Hash> {
    if index >= size {
        return None;
    }
    let (mut at, mut last, mut hash) = (index, size - 1, leaf);
    for other in path {
        if last == 0 {
            return None;
        }
        if at & 1 == 1 || at == last {
            hash = node(other, &hash);
            while at & 1 == 0 && at != 0 {
                (at, last) = (at >> 1, last >> 1);
            }
        } else {
            hash = node(&hash, other);
        }
        (at, last) = (at >> 1, last >> 1);
    }
    (last == 0).then_some(hash)
}

/// Whether `path` shows that the tree of size `new` with the root `new_root` holds the tree of size `old` with the root `old_root`.
pub fn is_consistent(old: u64, new: u64, old_root: &Hash, new_root: &Hash, path: &[Hash]) -> bool {
    match old {
        _ if old > new => false,
        0 => path.is_empty() && (new > 0 || new_root == old_root),
        _ if old == new => path.is_empty() && old_root == new_root,
        _ if path.is_empty() => false,
        _ => {
            let first = old.is_power_of_two().then_some(*old_root);
            let path: Vec<Hash> = first.into_iter().chain(path.iter().copied()).collect();
            roots_of_consistency(old, new, &path) == Some((*old_root, *new_root))
        }
    }
}

/// The roots of the older and the newer tree that a path leads to whose first hash is always written out; `None` when it is no path
/// between trees of these sizes (RFC 9162, section 2.1.4.2).
pub fn roots_of_consistency(old: u64, new: u64, path: &[Hash]) -> Option<(Hash, Hash)> {
    let (first, rest) = path.split_first()?;
    if old == 0 || old >= new {
        return None;
    }
    let (mut at, mut last) = (old - 1, new - 1);
    while at & 1 == 1 {
        (at, last) = (at >> 1, last >> 1);
    }
    let (mut older, mut newer) = (*first, *first);
    for other in rest {
        if last == 0 {
            return None;
        }
        if at & 1 == 1 || at == last {
            (older, newer) = (node(other, &older), node(other, &newer));
            while at & 1 == 0 && at != 0 {
                (at, last) = (at >> 1, last >> 1);
            }
        } else {
            newer = node(&newer, other);
        }
        (at, last) = (at >> 1, last >> 1);
    }
    (last == 0).then_some((older, newer))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    fn tree(size: u64) -> Tree {
        (0..size).map(|n| leaf(&n.to_be_bytes())).collect()
    }

    #[test]
    fn every_path_of_small_trees_verifies_and_no_other_place_does() {
        let tree = tree(70);
        let mut frontier = Frontier::default();
        for size in 0..=70 {
            let root = tree.root(size).unwrap();
            assert_eq!(frontier.root(), root);
            assert_eq!(Frontier::new(size, frontier.hashes().to_vec()), Some(frontier.clone()));
            for index in 0..size {
                let (leaf, path) = (tree.subtrees(0)[index as usize], tree.inclusion(index, size).unwrap());
                assert_eq!(root_of_inclusion(index, size, leaf, &path), Some(root), "{index} of {size}");
                assert_ne!(root_of_inclusion(index ^ 1, size, leaf, &path), Some(root), "{index} of {size}");
            }
            for old in 0..=size {
                let (old_root, path) = (tree.root(old).unwrap(), tree.consistency(old, size).unwrap());
                assert!(is_consistent(old, size, &old_root, &root, &path), "{old} in {size}");
                if 0 < old && old < size {
                    assert!(!is_consistent(old, size, &[7; 32], &root, &path), "{old} in {size}");
                    assert!(!is_consistent(old, size, &old_root, &[7; 32], &path), "{old} in {size}");
                }
            }
            frontier.push(leaf(&size.to_be_bytes()));
        }
        assert_eq!((tree.root(71), tree.inclusion(3, 71), tree.inclusion(3, 3)), (None, None, None));
        assert_eq!((tree.consistency(4, 3), tree.consistency(4, 71)), (None, None));
    }
}
