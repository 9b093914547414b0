//! Forks: two signed states of one log of which neither continues the other. Whoever has both can prove it to anybody.

use std::fmt;

use super::{Checkpoint, Hash, LogError, SignedCheckpoint, Tree, VerifierKey, tree};
use crate::limits::LOG_SUBMISSION_BYTES_MAX;

/// The first line.
const HEADER: &str = "knackmesh/1 log fork";

/// Evidence that a log has two histories.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fork {
    /// The state with fewer entries, or one of two with as many.
    pub older: SignedCheckpoint,
    /// The other.
    pub newer: SignedCheckpoint,
    /// From a state with as many entries as the older to the newer, with its first hash always written out.
    pub path: Vec<Hash>,
}

impl Fork {
    /// What `tree`, which is that of `newer`, shows of `older`; `None` when both are of one history.
    pub fn find(older: SignedCheckpoint, newer: SignedCheckpoint, tree: &Tree) -> Option<Self> {
        let (old, new) = (older.state(), newer.state());
        let is_one = |state: &Checkpoint| tree.root(state.size) == Some(state.root);
        if old.size == 0 || old.size > new.size || !is_one(new) || is_one(old) {
            return None;
        }
        let path = match old.size {
            size if size == new.size => Vec::new(),
            size => tree.whole_consistency(size, new.size),
        };
        Some(Fork { older, newer, path })
    }

    /// Whether a text begins as evidence does.
    pub fn is_one(text: &str) -> bool {
        text.starts_with(HEADER)
    }

    /// Two states with as many entries and different roots; `None` for any others.
    pub fn of_equals(one: &SignedCheckpoint, other: &SignedCheckpoint) -> Option<Self> {
        let (a, b) = (one.state(), other.state());
        let is_fork = a.origin == b.origin && a.size == b.size && a.root != b.root;
        is_fork.then(|| Fork { older: one.clone(), newer: other.clone(), path: Vec::new() })
    }

    /// Checks that `log` signed both, and that they contradict each other. What was cosigned before the older of them still counts.
    ///
    /// # Errors
    /// When the log did not sign one of them, or both can be of one history.
    pub fn check(&self, log: &VerifierKey) -> Result<(), LogError> {
        self.older.check(log)?;
        self.newer.check(log)?;
        let (old, new) = (self.older.state(), self.newer.state());
        let is_one = if old.size == new.size {
            old.root != new.root && self.path.is_empty()
        } else {
            let roots = tree::roots_of_consistency(old.size, new.size, &self.path);
            roots.is_some_and(|(older, newer)| newer == new.root && older != old.root)
        };
        is_one.then_some(()).ok_or(LogError::NoFork)
    }

    /// Reads evidence.
    ///
    /// # Errors
    /// When it is none.
    pub fn parse(text: &str) -> Result<Self, LogError> {
        if text.len() > 2 * LOG_SUBMISSION_BYTES_MAX {
            return Err(LogError::TooLong(2 * LOG_SUBMISSION_BYTES_MAX));
        }
        let malformed = || LogError::Malformed("it is not evidence of a split view");
        let (head, rest) = text.split_once("\n\n").ok_or_else(malformed)?;
        let mut lines = head.lines();
        let length =
            lines.next().and_then(|line| super::decimal(line.strip_prefix(HEADER)?.strip_prefix(' ')?));
        let path = super::path(lines).ok_or_else(malformed)?;
        let length = length.and_then(|length| usize::try_from(length).ok()).ok_or_else(malformed)?;
        let (older, newer) = rest.split_at_checked(length).ok_or_else(malformed)?;
        let (older, newer) = (SignedCheckpoint::parse(older)?, SignedCheckpoint::parse(newer)?);
        Ok(Fork { older, newer, path })
    }
}

impl fmt::Display for Fork {
    /// The length of the older state in bytes, the path, a blank line, and both states.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let older = self.older.to_string();
        writeln!(f, "{HEADER} {}", older.len())?;
        self.path.iter().try_for_each(|hash| writeln!(f, "{}", super::to_base64(hash)))?;
        write!(f, "\n{older}{}", self.newer)
    }
}
