//! The log: an issuer's list of salted commitments to what it issued, which grows and is never rewritten.
//!
//! An [`entry`] commits to one credential. The log is a Merkle tree over its entries ([`tree`]), of which the issuer signs a
//! [`Checkpoint`]. Others cosign it, each with its own time, after they saw that it holds all that it held before ([`cosigning`]). A
//! holder has a [`Proof`] that anybody checks offline, by the cosigners that a [`Policy`] names. Two checkpoints of which neither
//! continues the other are a [`Fork`], which anybody can check alone. Cosigners may keep a [`copy`]. After a theft the owner
//! signs a [`Disavowal`] with a key that was kept on paper.
//!
//! Invariants: an entry says nothing without its salt; the time is the cosigners' and never the issuer's.
//!
//! Sources: C2SP signed-note, tlog-checkpoint, tlog-cosignature, tlog-policy, tlog-proof, tlog-tiles, tlog-witness; RFC 6962; RFC 9162.
//! Specification: `spec/log.md`.

pub mod call;
pub mod checkpoint;
pub mod copy;
pub mod cosigning;
pub mod disavowal;
pub mod finding;
pub mod fork;
pub mod note;
pub mod policy;
pub mod proof;
pub mod rumour;
pub mod tiles;
pub mod tree;

#[cfg(test)]
mod vectors;

use base64::{Engine, engine::general_purpose::STANDARD};

pub use self::{
    checkpoint::{Checkpoint, SignedCheckpoint},
    disavowal::Disavowal,
    finding::Finding,
    fork::Fork,
    note::{Cosignature, Note, Signer, VerifierKey},
    policy::{Cosigned, Policy},
    proof::Proof,
    tree::{Frontier, Hash, Tree},
};
use crate::{id::Id, key::PublicKey, limits::LOG_PATH_MAX};

/// What the identifier begins with by which a credential names the log of its issuer; a [`VerifierKey`] follows.
pub const URN: &str = "urn:knackmesh:log:";

/// The `type` of that identifier in a credential's `termsOfUse`.
pub const TERMS_TYPE: &str = "urn:knackmesh:log";

/// The entry for a credential: it says nothing to whoever does not know the salt, which is random and used once.
pub fn entry(salt: &[u8; 32], credential: Id) -> Hash {
    Id::of(&[b"knackmesh/1 log entry\0".as_slice(), salt, &credential.0].concat()).0
}

/// What stands in an [`entry`] for the revocation of the credential whose `id` property this is.
pub fn revocation(id: &str) -> Id {
    Id::of(&[b"knackmesh/1 log revocation\0", id.as_bytes()].concat())
}

/// The first entry of a log: it commits to the key that alone can say which entries are not the issuer's.
pub fn first_entry(recovery: &PublicKey) -> Hash {
    Id::of(&[b"knackmesh/1 log recovery key\0".as_slice(), recovery.as_bytes()].concat()).0
}

/// Why something of a log is refused.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum LogError {
    /// Longer than its bound.
    #[error("it is longer than {0} bytes")]
    TooLong(usize),
    /// Not the text that it should be.
    #[error("{0}")]
    Malformed(&'static str),
    /// Not a key, or one whose id is not its own.
    #[error("not the key of a log or a cosigner: NAME+ID+KEY is expected")]
    Key,
    /// A signature by a known key does not verify.
    #[error("a signature of {0} does not verify")]
    Signature(String),
    /// The log did not sign it.
    #[error("the log {0} did not sign it")]
    Unsigned(String),
    /// It is of another log.
    #[error("it is of the log {0}")]
    OtherLog(String),
    /// The path does not lead from the credential to the signed root.
    #[error("it does not lead from this credential to the signed state of the log")]
    Path,
    /// The two states are those of one history.
    #[error("the two states of the log do not contradict each other")]
    NoFork,
    /// Entries do not continue a copy towards the signed state.
    #[error("these are not the next entries of the signed state of the log")]
    Piece,
    /// A disavowal is by another key than the log's first entry commits to.
    #[error("the recovery key of the log did not sign it")]
    Recovery,
}

impl LogError {
    /// The stable name of this refusal.
    pub const fn code(&self) -> &'static str {
        match self {
            LogError::TooLong(_) => "log-too-long",
            LogError::Malformed(_) => "log-malformed",
            LogError::Key => "log-key",
            LogError::Signature(_) => "log-signature",
            LogError::Unsigned(_) => "log-unsigned",
            LogError::OtherLog(_) => "log-other",
            LogError::Path => "log-path",
            LogError::NoFork => "log-no-fork",
            LogError::Piece => "log-piece",
            LogError::Recovery => "log-recovery",
        }
    }
}

/// A hash as lines state it: base64 with padding.
fn to_base64(hash: &Hash) -> String {
    STANDARD.encode(hash)
}

fn from_base64(line: &str) -> Option<Hash> {
    (line.len() == 44).then(|| STANDARD.decode(line).ok()?.try_into().ok()).flatten()
}

/// A path as lines state it: a hash each.
fn path<'a>(lines: impl Iterator<Item = &'a str>) -> Option<Vec<Hash>> {
    let path: Vec<Hash> = lines.take(LOG_PATH_MAX + 1).map(from_base64).collect::<Option<_>>()?;
    (path.len() <= LOG_PATH_MAX).then_some(path)
}

/// A number as lines state it: decimal digits without needless zeros.
fn decimal(text: &str) -> Option<u64> {
    let is_plain = text.bytes().all(|b| b.is_ascii_digit()) && (text == "0" || !text.starts_with('0'));
    text.parse().ok().filter(|_| is_plain)
}
