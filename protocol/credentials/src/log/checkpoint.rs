//! Checkpoints (C2SP tlog-checkpoint): the state of a log, in three lines that the log signs.

use std::fmt;

use super::{
    Hash, LogError,
    note::{Note, Signer, VerifierKey},
    to_base64,
};
use crate::time::Timestamp;

/// The state of a log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Checkpoint {
    /// The name of the log.
    pub origin: String,
    /// How many entries it has.
    pub size: u64,
    /// The root of the tree over them.
    pub root: Hash,
}

impl Checkpoint {
    /// Reads the text of a note. Lines after the third are let stand, as the format has it: they are signed, and say nothing here.
    fn read(text: &str) -> Result<Self, LogError> {
        let malformed = LogError::Malformed("a checkpoint is three lines: a name, a size and a root");
        let mut lines = text.lines();
        let (Some(origin), Some(size), Some(root)) = (lines.next(), lines.next(), lines.next()) else {
            return Err(malformed);
        };
        let (size, root) = (super::decimal(size), super::from_base64(root));
        match (size, root) {
            (Some(size), Some(root)) if !origin.is_empty() && lines.all(|line| !line.is_empty()) => {
                Ok(Checkpoint { origin: origin.to_owned(), size, root })
            }
            _ => Err(malformed),
        }
    }
}

impl fmt::Display for Checkpoint {
    /// The text that is signed.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{}\n{}\n{}", self.origin, self.size, to_base64(&self.root))
    }
}

/// A state with signatures, which were not verified.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SignedCheckpoint {
    state: Checkpoint,
    /// With its signatures.
    pub note: Note,
}

impl SignedCheckpoint {
    /// Reads one.
    ///
    /// # Errors
    /// When it is no note, or its text no checkpoint.
    pub fn parse(text: &str) -> Result<Self, LogError> {
        let note = Note::parse(text)?;
        Ok(SignedCheckpoint { state: Checkpoint::read(note.text())?, note })
    }

    /// One that the log signs now.
    pub fn sign(state: Checkpoint, signer: &Signer) -> Self {
        SignedCheckpoint { note: Note::sign(&state.to_string(), signer), state }
    }

    /// What it says.
    pub fn state(&self) -> &Checkpoint {
        &self.state
    }

    /// The line by which a cosigner signs it.
    pub fn cosign(&self, cosigner: &Signer, at: Timestamp) -> String {
        cosigner.sign(self.note.text(), at)
    }

    /// Checks that it is of `log`, and signed by it.
    ///
    /// # Errors
    /// When it is not.
    pub fn check(&self, log: &VerifierKey) -> Result<(), LogError> {
        if self.state.origin != log.name() {
            return Err(LogError::OtherLog(crate::text::shown(&self.state.origin)));
        }
        let signed = self.note.is_signed_by(log)?;
        signed.then_some(()).ok_or_else(|| LogError::Unsigned(crate::text::shown(log.name())))
    }
}

impl fmt::Display for SignedCheckpoint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.note.fmt(f)
    }
}
