//! A hub's backups, its replica, and its log of endings.

use std::path::PathBuf;

use knackmesh_protocol::time::Timestamp;
use serde::{Deserialize, Serialize};

use crate::api::rfc3339;

/// How far a hub's replica is.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct ReplicaStatus {
    pub destination: String,
    /// When the backup was made that the journal continues.
    #[serde(with = "rfc3339::optional")]
    pub backed_up: Option<Timestamp>,
    /// The replica has all that was committed before this time. Only a running hub knows it.
    #[serde(with = "rfc3339::optional")]
    pub replicated: Option<Timestamp>,
    pub waiting_bytes: u64,
    /// Since when nothing reaches the replica, and why.
    pub failure: Option<(Timestamp, String)>,
    /// When the write began that is under way.
    #[serde(with = "rfc3339::optional")]
    pub busy_since: Option<Timestamp>,
    /// Why the last daily backup failed.
    pub backup_failure: Option<String>,
    pub has_second_copy: bool,
    /// The replica follows that copy, and this one does not replicate.
    pub is_overtaken: bool,
    /// The last backup was not written, or the journal cannot go on without a new one.
    pub needs_backup: bool,
    /// The hub's own disk has no room for the journal.
    #[serde(default)]
    pub lacks_room: bool,
}

/// How the log of endings stands.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct EndingsState {
    /// How the names of the hub's backups begin.
    pub prefix: String,
    /// When the hub was last restored.
    pub restored: Option<Timestamp>,
    /// `None` before the first backup.
    pub file: Option<PathBuf>,
    /// Endings that the file lacks.
    pub waiting: usize,
    /// Since when it cannot be written, and why.
    pub failure: Option<(Timestamp, String)>,
}
