//! Copies of a log: its entries, a piece at a time. Each piece is checked against a signed state, so it may come from anybody.

use serde::{Deserialize, Serialize};

use super::{Checkpoint, Frontier, Hash, LogError, Tree, tree};
use crate::{
    limits::{LOG_PAGE, LOG_PATH_MAX},
    wire,
};

/// At most `MAX` hashes, written as one string of bytes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Hashes<const MAX: usize>(pub Vec<Hash>);

impl<const MAX: usize> Serialize for Hashes<MAX> {
    fn serialize<S: serde::Serializer>(&self, s: S) -> Result<S::Ok, S::Error> {
        wire::bytes::serialize(self.0.as_flattened(), s)
    }
}

impl<'de, const MAX: usize> Deserialize<'de> for Hashes<MAX> {
    fn deserialize<D: serde::Deserializer<'de>>(d: D) -> Result<Self, D::Error> {
        match wire::bytes::deserialize(d)?.as_chunks() {
            (hashes, []) if hashes.len() <= MAX => Ok(Hashes(hashes.to_vec())),
            _ => Err(serde::de::Error::custom(format_args!("at most {MAX} hashes of 32 bytes are expected"))),
        }
    }
}

/// Entries that follow each other, and what shows that a state holds them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Piece {
    /// The place of the first.
    pub from: u64,
    /// [`LOG_PAGE`] entries, or all that are left.
    pub entries: Hashes<LOG_PAGE>,
    /// From the tree that ends with these entries to that of the state.
    pub path: Hashes<LOG_PATH_MAX>,
}

impl Piece {
    /// The piece of `entries` that begins at `from`, for the state that has them all; `None` when they or their `tree` are too few.
    pub fn of(entries: &[Hash], tree: &Tree, from: u64) -> Option<Self> {
        let left = entries.get(usize::try_from(from).ok()?..)?;
        let page = &left[..left.len().min(LOG_PAGE)];
        let path = tree.consistency(from + page.len() as u64, entries.len() as u64)?;
        Some(Piece { from, entries: Hashes(page.to_vec()), path: Hashes(path) })
    }

    /// The place after its last entry.
    pub fn end(&self) -> u64 {
        self.from.saturating_add(self.entries.0.len() as u64)
    }

    /// A copy with this piece added.
    ///
    /// # Errors
    /// When it is not the next piece of the log that has `state`.
    pub fn extend(&self, copy: &Frontier, state: &Checkpoint) -> Result<Frontier, LogError> {
        // Pieces of one length, or strangers could make a copy of millions of them.
        let is_full = self.entries.0.len() == LOG_PAGE || self.end() == state.size;
        if self.from != copy.size() || !is_full {
            return Err(LogError::Piece);
        }
        let mut copy = copy.clone();
        self.entries.0.iter().for_each(|entry| copy.push(tree::leaf(entry)));
        let holds = tree::is_consistent(copy.size(), state.size, &copy.root(), &state.root, &self.path.0);
        holds.then_some(copy).ok_or(LogError::Piece)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn a_copy_takes_the_next_piece_of_its_log_and_no_other() {
        let entries: Vec<Hash> = (0..2 * LOG_PAGE + 5).map(|n| tree::leaf(&n.to_be_bytes())).collect();
        let tree: Tree = entries.iter().map(|entry| tree::leaf(entry)).collect();
        let state =
            Checkpoint { origin: "a".into(), size: tree.size(), root: tree.root(tree.size()).unwrap() };
        let mut copy = Frontier::default();
        for _ in 0..3 {
            let from = copy.size();
            let piece = Piece::of(&entries, &tree, from).unwrap();
            let mut changed = piece.clone();
            changed.entries.0[3][0] ^= 1;
            let path = Hashes(tree.consistency(from + 1, state.size).unwrap());
            let short = Piece { from, entries: Hashes(piece.entries.0[..1].to_vec()), path };
            for wrong in [changed, short, Piece::of(&entries, &tree, from + 1).unwrap()] {
                assert_eq!(wrong.extend(&copy, &state), Err(LogError::Piece));
            }
            copy = piece.extend(&copy, &state).unwrap();
        }
        assert_eq!((copy.size(), copy.root()), (state.size, state.root));
    }
}
