//! A hub's replica: a daily base, and one journal of all that the hub, its profiles and its workspaces commit.
//!
//! A commit only notes how far its write-ahead log reaches (`Tap`). Each second, and before each checkpoint, a *cut* writes the
//! new pages of all databases into one segment of the local spool, from which it is shipped. So a page is always in a write-ahead
//! log, in the spool or in the replica, and a kill loses none. A file that changed in any other way is journaled whole.
//!
//! Locks are taken in the order of the fields of [`Replica`]; a database's connection comes before `spool`.
//! Reasons and the format: `docs/dev/decisions/storage.md`.

mod base;
mod damage;
mod endings;
mod entries;
mod recovery;
mod repair;
mod reserve;
mod shipping;
mod sources;
mod spool;
mod sums;
#[cfg(test)]
mod tests;
pub(super) mod wal;

use std::{
    collections::BTreeMap,
    io,
    path::{Path, PathBuf},
    sync::{Arc, Mutex, MutexGuard, PoisonError, Weak, atomic::AtomicBool},
};

use knackmesh_host::{
    backup::BackupKey,
    storage::{Destination, Storage},
};
use knackmesh_protocol::time::Timestamp;
use serde::{Deserialize, Serialize};
use tokio::sync::{Notify, watch};

pub(crate) use self::sources::{Checkpoint, Tap};
pub use self::{
    base::{DailyBackup, Occasion, check, daily_backups, find_gap, newest},
    damage::{damaged_homes, expire_damaged_copy},
    endings::read_endings,
    recovery::{Recovery, is_base, plaintext},
    repair::Repaired,
    shipping::Receipts,
};
use self::{reserve::Reserve, sources::Source, spool::Spool};
use crate::home::Home;

/// Where a journal goes, and how it is encrypted.
#[derive(Clone, Serialize, Deserialize)]
pub struct Target {
    pub destination: Destination,
    /// How the names of the hub's objects begin.
    pub prefix: String,
    /// The passphrase that wraps `key`.
    pub passphrase: String,
    pub key: BackupKey,
}

/// How far replication is.
#[derive(Clone, Debug, Default)]
pub struct Progress {
    /// The replica has all that was committed before this time.
    pub replicated: Option<Timestamp>,
    /// Since when nothing reaches the replica, and why.
    pub failure: Option<(Timestamp, String)>,
    /// When the write began that is under way.
    pub busy_since: Option<Timestamp>,
    /// Why the last daily backup failed.
    pub backup_failure: Option<String>,
    /// It failed before it was written.
    pub is_backup_owed: bool,
    pub has_second_copy: bool,
    /// The replica follows that copy, and this one does not replicate.
    pub is_overtaken: bool,
    /// The replica lacks the last segment that was shipped.
    pub is_broken: bool,
    /// When the journal's base was made.
    pub based: Option<Timestamp>,
    pub waiting_bytes: u64,
    /// The last cut failed because the hub's own disk is full.
    pub lacks_room: bool,
    /// Transactions whose answers wait for the replica, and how many of them it has.
    endings: u64,
    endings_shipped: u64,
}

/// What one process knows of a main home, its profiles and its workspaces. It journals only once it is configured.
pub struct Replica {
    root: Home,
    basing: Mutex<()>,
    connection: Mutex<Option<Connection>>,
    spool: Mutex<Option<Spool>>,
    sources: Mutex<BTreeMap<PathBuf, Source>>,
    reserve: Arc<Reserve>,
    progress: watch::Sender<Progress>,
    has_committed: AtomicBool,
    committed: Notify,
    urgent: Notify,
}

struct Connection {
    destination: Destination,
    storage: Storage,
    probed: Timestamp,
}

impl Replica {
    /// The one that `home` is a part of.
    pub fn of(home: &Home) -> Arc<Self> {
        static ALL: Mutex<BTreeMap<PathBuf, Weak<Replica>>> = Mutex::new(BTreeMap::new());
        let (root, mut all) = (home.host().unwrap_or_else(|| home.main()), lock(&ALL));
        all.retain(|_, one| one.strong_count() > 0);
        all.get(root.dir()).and_then(Weak::upgrade).unwrap_or_else(|| {
            let replica = Arc::new(Replica {
                reserve: Reserve::of(&root),
                root,
                basing: Mutex::default(),
                connection: Mutex::default(),
                spool: Mutex::default(),
                sources: Mutex::default(),
                progress: watch::Sender::default(),
                has_committed: AtomicBool::new(false),
                committed: Notify::new(),
                urgent: Notify::new(),
            });
            all.insert(replica.root.dir().to_owned(), Arc::downgrade(&replica));
            replica
        })
    }

    /// Sets where the journal goes, or ends it. It then needs a base; with another passphrase, it begins anew there.
    pub fn configure(&self, target: Option<Target>) -> io::Result<()> {
        let mut spool = lock(&self.spool);
        *spool = None;
        Spool::configure(&self.root, target.as_ref())?;
        if target.is_some() {
            self.loaded(&mut spool)?.set_based(None)?;
        }
        self.progress.send_modify(|progress| {
            (progress.replicated, progress.based, progress.failure) = (None, None, None)
        });
        self.urgent.notify_one();
        Ok(())
    }

    pub fn progress(&self) -> Progress {
        // A long cut must not hold up the node; it leaves the figures up to date.
        if let Ok(mut spool) = self.spool.try_lock()
            && let Ok(spool) = self.loaded(&mut spool)
        {
            self.note(spool);
        }
        self.progress.borrow().clone()
    }

    fn with_spool<T>(&self, work: impl FnOnce(&mut Spool) -> io::Result<T>) -> io::Result<T> {
        let mut spool = lock(&self.spool);
        let spool = self.loaded(&mut spool)?;
        let done = work(spool);
        self.note(spool);
        done
    }

    fn loaded<'a>(&self, slot: &'a mut Option<Spool>) -> io::Result<&'a mut Spool> {
        let spool = slot.take().map_or_else(|| Spool::open(&self.root), Ok)?;
        Ok(slot.insert(spool))
    }

    fn note(&self, spool: &Spool) {
        self.progress.send_modify(|progress| {
            (progress.based, progress.waiting_bytes) = (spool.based(), spool.waiting_bytes());
        });
    }
}

impl Target {
    fn journal(&self) -> String {
        format!("{}-journal", self.prefix)
    }

    fn segment(&self, number: u64) -> String {
        format!("{}/{number:012}.seg", self.journal())
    }

    /// The numbers of the segments in the replica, in order.
    fn segments(&self, storage: &Storage) -> io::Result<Vec<u64>> {
        let names = storage.list(&self.journal())?;
        Ok(names.iter().filter_map(|name| name.strip_suffix(".seg")?.parse().ok()).collect())
    }

    /// The object by which a copy that has lost a race tells the other.
    fn conflict_marker(&self) -> String {
        format!("{}/second-copy", self.journal())
    }
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

fn invalid(cause: impl ToString) -> io::Error {
    io::Error::new(io::ErrorKind::InvalidData, cause.to_string())
}

/// Adds a file's name to an error.
fn at(path: &(impl AsRef<Path> + ?Sized)) -> impl Fn(io::Error) -> io::Error + '_ {
    move |e| io::Error::new(e.kind(), format!("{}: {e}", path.as_ref().display()))
}
