//! What is asked of a home that keeps a log or cosigns others, and what it says.

pub mod outcome;
pub mod report;

use std::path::PathBuf;

use knackmesh_protocol::id::Id;
use serde::{Deserialize, Serialize};

use crate::api::Code;

crate::api::method::operations! {
    tlog::node, tlog::own, tlog::own::audit, tlog::own::recovery, tlog::own::witness, tlog::split_view,
}

impl Code {
    /// The home keeps no transparency log.
    pub const LOG_NONE: Code = Code::new("log_none");
}

/// How a log stands.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct LogState {
    /// Its name and public key.
    pub key: String,
    /// Who cosigns it, as a policy.
    pub policy: String,
    /// How many entries have a place.
    pub size: u64,
    /// How much was issued since.
    pub pending: u64,
    /// The state that was signed last, with its signatures.
    pub checkpoint: String,
    /// Up to which size holders have proofs.
    pub proven: u64,
}

impl LogState {
    /// What to do with a home that may lack entries of its log.
    pub const BEHIND: &str = "if this home is an old copy, put the latest in its place, or fetch what it lacks: `knack issuer log recover`. \
                              If the log's key was stolen: `knack issuer log disavow`";
}

/// What opens an entry.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct OpeningRow {
    /// Its place.
    pub entry: u64,
    /// The salt, as 64 hexadecimal digits.
    pub salt: Id,
    /// What identifies the credential.
    pub credential: Id,
    /// The file that it was written into, if any.
    pub file: Option<PathBuf>,
}
