//! A hub's backups, its replica, and its log of endings.

use std::path::PathBuf;

use knackmesh_protocol::time::Timestamp;
use serde::{Deserialize, Serialize};

use crate::api::{method::methods, rfc3339};
use crate::{backup::BackupKey, store::replica::Occasion};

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

methods! {
    GetEndingsState "hub.endings_state" {} -> EndingsState where Computer => |home, _| home.endings_state();
    GetReplica "hub.replica" {} -> Option<ReplicaStatus> where Computer => |home, _| home.replica_status();
    /// Makes the journal follow `hub.toml`. Returns the passphrase if it needs a `key` that is wrapped with it.
    ConfigureReplica "hub.configure_replica" { key: Option<BackupKey> } -> Option<String> where Computer => |home, p| home.configure_replica(p.key);
    /// Begins to write a backup into a file that exists, and keeps the log in `folder` from now on. The caller supplies a `key` that
    /// `passphrase` wraps, to spare the hub scrypt's memory. Returns the numbers of credentials held and issued.
    BeginBackup "hub.begin_backup" { file: PathBuf, passphrase: String, key: Option<BackupKey>, folder: Option<PathBuf> } -> (usize, u64) where Computer
        => |home, p| home.begin_backup(p);
    /// Begins to write a backup into the replica. Returns what `IsBackupDone` knows it by.
    BeginDailyBackup "hub.begin_daily_backup" { occasion: Occasion } -> PathBuf where Computer => |home, p| home.begin_daily_backup(p.occasion);
    /// Whether that backup is written.
    IsBackupDone "hub.is_backup_done" { file: PathBuf } -> bool where Computer => |home, p| home.is_backup_done(&p.file);
}
