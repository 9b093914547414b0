//! Disavowals: after a theft, the key on paper says which state of the log is the last of its owner's.
//!
//! Who has the log's key can make up a history whose first entry commits to a key of his own. So a disavowal counts for a verifier only
//! when the verifier's quorum cosigned its state: a quorum signs one history.

use std::fmt;

use base64::{Engine, engine::general_purpose::STANDARD};

use super::{Hash, LogError, Policy, SignedCheckpoint, VerifierKey, first_entry, to_base64, tree};
use crate::{
    key::{PublicKey, SecretKey, Signature},
    limits::LOG_PROOF_BYTES_MAX,
    time::Timestamp,
};

/// How the first line begins.
const HEADER: &str = "knackmesh/1 log disavowal";

/// The word of a log's recovery key that no entry after a state is its owner's.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Disavowal {
    /// The key to which the first entry commits.
    pub recovery: PublicKey,
    /// Over the state with all its signatures, so that nobody strips those of cosigners.
    signature: Signature,
    /// From the first entry to the root.
    path: Vec<Hash>,
    /// The last state that is the owner's.
    pub last: SignedCheckpoint,
}

impl Disavowal {
    /// Disavows all that follows `last`, in which `path` leads from the first entry to the root.
    pub fn sign(recovery: &SecretKey, last: SignedCheckpoint, path: Vec<Hash>) -> Self {
        Disavowal {
            recovery: recovery.public(),
            signature: recovery.sign(message(&last).as_bytes()),
            path,
            last,
        }
    }

    /// Whether a text begins as one does.
    pub fn is_one(text: &str) -> bool {
        text.starts_with(HEADER)
    }

    /// The first entry that is not the owner's.
    pub fn first(&self) -> u64 {
        self.last.state().size
    }

    /// Checks that `log` signed the state, and that the key of its first entry signed this.
    ///
    /// # Errors
    /// When one of them did not.
    pub fn check(&self, log: &VerifierKey) -> Result<(), LogError> {
        self.last.check(log)?;
        let leaf = tree::leaf(&first_entry(&self.recovery));
        let is_first =
            tree::root_of_inclusion(0, self.first(), leaf, &self.path) == Some(self.last.state().root);
        let is_signed = self.recovery.verify(message(&self.last).as_bytes(), &self.signature).is_ok();
        (is_first && is_signed).then_some(()).ok_or(LogError::Recovery)
    }

    /// Whether it holds, and is of the history that the cosigners of `policy` saw.
    pub fn counts(&self, log: &VerifierKey, policy: &Policy, now: Timestamp) -> bool {
        self.check(log).is_ok() && policy.judge(&self.last.note, now).is_enough
    }

    /// Reads one.
    ///
    /// # Errors
    /// When it is none.
    pub fn parse(text: &str) -> Result<Self, LogError> {
        if text.len() > LOG_PROOF_BYTES_MAX {
            return Err(LogError::TooLong(LOG_PROOF_BYTES_MAX));
        }
        let read = || {
            let (head, last) = text.split_once("\n\n")?;
            let mut lines = head.lines();
            let (key, signature) = lines.next()?.strip_prefix(HEADER)?.strip_prefix(' ')?.split_once(' ')?;
            Some(Disavowal {
                recovery: PublicKey::from_bytes(super::from_base64(key)?),
                signature: Signature(STANDARD.decode(signature).ok()?.try_into().ok()?),
                path: super::path(lines)?,
                last: SignedCheckpoint::parse(last).ok()?,
            })
        };
        read().ok_or(LogError::Malformed("it is no disavowal of a log"))
    }
}

fn message(last: &SignedCheckpoint) -> String {
    format!("{HEADER}\0{last}")
}

impl fmt::Display for Disavowal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(
            f,
            "{HEADER} {} {}",
            to_base64(self.recovery.as_bytes()),
            STANDARD.encode(self.signature.0)
        )?;
        self.path.iter().try_for_each(|hash| writeln!(f, "{}", to_base64(hash)))?;
        write!(f, "\n{}", self.last)
    }
}
