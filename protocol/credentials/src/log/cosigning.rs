//! What a cosigner is asked, and when it signs (C2SP tlog-witness, `add-checkpoint`).
//!
//! Whoever signs must have the whole signed checkpoint on the disk first, in one step with the comparison that is made here.

use std::fmt;

use super::{Checkpoint, Hash, LogError, SignedCheckpoint, VerifierKey, tree};
use crate::limits::LOG_SUBMISSION_BYTES_MAX;

/// A state that a log wants to be cosigned, and the path from the state that was cosigned last.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Submission {
    /// The size that the cosigner signed last, as the log believes.
    pub old: u64,
    /// From there to the new state.
    pub path: Vec<Hash>,
    /// The new state.
    pub checkpoint: SignedCheckpoint,
}

/// Why a cosigner does not sign.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum NotCosigned {
    /// What was sent is no such request.
    #[error("no request to cosign: {0}")]
    Malformed(LogError),
    /// It does not cosign this log.
    #[error("the log {0} is not cosigned here")]
    UnknownLog(String),
    /// The log did not sign the state.
    #[error("{0}")]
    Unsigned(LogError),
    /// It signed another size last: this one.
    #[error("the state that was cosigned last has {0} entries")]
    OtherSize(u64),
    /// The state contradicts what it signed before.
    #[error("the new state does not hold the one that was cosigned last")]
    Inconsistent,
    /// The log's key was stolen.
    #[error("the log was disavowed: its key is stolen")]
    Disavowed,
}

impl NotCosigned {
    /// The status with which it is answered over HTTP.
    pub const fn status(&self) -> u16 {
        match self {
            NotCosigned::Malformed(_) => 400,
            NotCosigned::UnknownLog(_) => 404,
            NotCosigned::Unsigned(_) | NotCosigned::Disavowed => 403,
            NotCosigned::OtherSize(_) => 409,
            NotCosigned::Inconsistent => 422,
        }
    }
}

impl Submission {
    /// Reads a request.
    ///
    /// # Errors
    /// When it is none.
    pub fn parse(text: &str) -> Result<Self, NotCosigned> {
        if text.len() > LOG_SUBMISSION_BYTES_MAX {
            return Err(NotCosigned::Malformed(LogError::TooLong(LOG_SUBMISSION_BYTES_MAX)));
        }
        let malformed = || {
            NotCosigned::Malformed(LogError::Malformed(
                "it is the old size, a path, a blank line and a checkpoint",
            ))
        };
        let (head, checkpoint) = text.split_once("\n\n").ok_or_else(malformed)?;
        let mut lines = head.lines();
        let old = lines.next().and_then(|line| super::decimal(line.strip_prefix("old ")?));
        let path = super::path(lines).ok_or_else(malformed)?;
        let checkpoint = SignedCheckpoint::parse(checkpoint).map_err(NotCosigned::Malformed)?;
        let old = old.filter(|old| *old <= checkpoint.state().size).ok_or_else(malformed)?;
        Ok(Submission { old, path, checkpoint })
    }

    /// Whether a cosigner of `log` that signed `last` signs this.
    ///
    /// # Errors
    /// Why it does not.
    pub fn judge(&self, log: &VerifierKey, last: Option<&Checkpoint>) -> Result<(), NotCosigned> {
        self.checkpoint.check(log).map_err(NotCosigned::Unsigned)?;
        let (size, root) = last.map_or((0, tree::empty()), |last| (last.size, last.root));
        if self.old != size {
            return Err(NotCosigned::OtherSize(size));
        }
        let new = self.checkpoint.state();
        let holds = tree::is_consistent(size, new.size, &root, &new.root, &self.path);
        holds.then_some(()).ok_or(NotCosigned::Inconsistent)
    }
}

impl fmt::Display for Submission {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "old {}", self.old)?;
        self.path.iter().try_for_each(|hash| writeln!(f, "{}", super::to_base64(hash)))?;
        write!(f, "\n{}", self.checkpoint)
    }
}
