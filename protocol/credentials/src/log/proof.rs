//! Proofs (C2SP tlog-proof): what a holder has, and anybody checks offline.

use std::fmt;

use base64::{Engine, engine::general_purpose::STANDARD};

use super::{Hash, LogError, SignedCheckpoint, VerifierKey, entry, tree};
use crate::{
    id::Id,
    limits::{LOG_PROOF_BYTES_MAX, LOG_PROOFS_MAX},
};

/// The first line.
const HEADER: &str = "c2sp.org/tlog-proof@v1";

/// A proof that a credential is in a log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Proof {
    /// What the entry was salted with.
    pub salt: [u8; 32],
    /// Where the entry is.
    pub index: u64,
    /// From the entry to the root.
    pub path: Vec<Hash>,
    /// The state of the log that has this root.
    pub checkpoint: SignedCheckpoint,
}

impl Proof {
    /// Whether a text begins as a proof does.
    pub fn is_one(text: &str) -> bool {
        text.starts_with(HEADER)
    }

    /// Reads proofs that stand one after another.
    ///
    /// # Errors
    /// When there is none, or one of them cannot be read.
    pub fn parse_all(text: &str) -> Result<Vec<Self>, LogError> {
        let begins = text
            .match_indices(HEADER)
            .map(|(at, _)| at)
            .filter(|at| text[..*at].is_empty() || text[..*at].ends_with('\n'));
        let begins: Vec<usize> = begins.take(LOG_PROOFS_MAX + 1).collect();
        if begins.first() != Some(&0) || begins.len() > LOG_PROOFS_MAX {
            return Err(LogError::Malformed("it is no proof of a log, or too many"));
        }
        let ends = begins.iter().skip(1).copied().chain([text.len()]);
        begins.iter().zip(ends).map(|(from, to)| Self::parse(&text[*from..to])).collect()
    }

    /// Reads a proof.
    ///
    /// # Errors
    /// When it is none, or one without a salt.
    pub fn parse(text: &str) -> Result<Self, LogError> {
        if text.len() > LOG_PROOF_BYTES_MAX {
            return Err(LogError::TooLong(LOG_PROOF_BYTES_MAX));
        }
        let malformed = LogError::Malformed("it is no proof of a log");
        let (head, checkpoint) = text.split_once("\n\n").ok_or(malformed.clone())?;
        let mut lines = head.lines();
        if lines.next() != Some(HEADER) {
            return Err(malformed);
        }
        let salt = lines.next().and_then(|line| super::from_base64(line.strip_prefix("extra ")?));
        let salt = salt.ok_or(LogError::Malformed("the proof has no salt: it is of no credential"))?;
        let index = lines.next().and_then(|line| super::decimal(line.strip_prefix("index ")?));
        match (index, super::path(lines)) {
            (Some(index), Some(path)) => {
                Ok(Proof { salt, index, path, checkpoint: SignedCheckpoint::parse(checkpoint)? })
            }
            _ => Err(malformed),
        }
    }

    /// Checks that `credential` is an entry of `log`, by the log's own signature. Who else saw it, a [`super::Policy`] says.
    ///
    /// # Errors
    /// When it is another's, the log did not sign the state, or the path leads elsewhere.
    pub fn check(&self, credential: Id, log: &VerifierKey) -> Result<(), LogError> {
        self.checkpoint.check(log)?;
        let leaf = tree::leaf(&entry(&self.salt, credential));
        let state = self.checkpoint.state();
        let root = tree::root_of_inclusion(self.index, state.size, leaf, &self.path);
        (root == Some(state.root)).then_some(()).ok_or(LogError::Path)
    }
}

impl fmt::Display for Proof {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{HEADER}\nextra {}\nindex {}", STANDARD.encode(self.salt), self.index)?;
        self.path.iter().try_for_each(|hash| writeln!(f, "{}", super::to_base64(hash)))?;
        write!(f, "\n{}", self.checkpoint)
    }
}
