//! Writing a hub's backup and its log of endings. Threads do that, so that a slow second place holds up no request.

use std::{
    collections::BTreeMap,
    fs::{self, File},
    io::{self, Write},
    path::{Path, PathBuf},
    sync::{
        Mutex,
        mpsc::{Receiver, channel},
    },
    time::Duration,
};

use knackmesh_protocol::{
    hub::{
        endings::EndingLog,
        rules::{Hub, TrustedTime, Unlogged},
    },
    limits::{ENDINGS_CHECKPOINT_MS, ENDINGS_KEPT_MS, HUB_BACKUP_EVERY_MS},
    time::Timestamp,
};
use tokio::task::JoinSet;
use tracing::{debug, info};

use crate::{
    api::{
        Error, Exit,
        hub::backups::{EndingsState, ReplicaStatus},
    },
    backup::BackupKey,
    clock::now,
    home::{Home, write_new},
    hub_settings::HubSettings,
    open_home::OpenHome,
    store::{
        ENDINGS_FILE, Mailboxes, StoreError,
        replica::{Occasion, Receipts, Replica, Target},
    },
    system,
};

/// Endings in one write.
const BATCH: usize = 10_000;
/// More writes than these within [`BURST_MS`] are batched, since each costs the hub a commit.
const BURST: u32 = 3;
const BURST_MS: u64 = 200;
/// The pause after a write has failed.
const RETRY_MS: u64 = 5000;
/// How long a process that ends waits for each of its last writes.
const LAST_WRITE: Duration = Duration::from_secs(2);

/// What a hub is writing to its second place.
#[derive(Default)]
pub(crate) struct Backups {
    writing: BTreeMap<PathBuf, Writing>,
    log: Option<LogWriter>,
}

impl Backups {
    /// Lets go of the store, until [`OpenHome::open_log`].
    pub fn close_log(&mut self) {
        self.log = None;
    }
}

struct LogWriter {
    hub: Hub,
    /// Only read.
    table: Mailboxes,
    home: Home,
    /// Begins with `s3:` for a log in the hub's bucket.
    file: PathBuf,
    /// With the number that the log reaches by it.
    writing: Option<(u64, Writing)>,
    tried: Option<Timestamp>,
    /// When the present burst began, and its writes.
    burst: (Timestamp, u32),
    pruned: Timestamp,
    failure: Option<(Timestamp, String)>,
}

/// A write that a thread is at.
struct Writing(Mutex<Receiver<io::Result<()>>>);

impl Writing {
    fn result_within(&self, patience: Duration) -> Option<io::Result<()>> {
        self.0.lock().ok()?.recv_timeout(patience).ok()
    }
}

fn in_thread(work: impl FnOnce() -> io::Result<()> + Send + 'static) -> Writing {
    let (sender, result) = channel();
    let failed = sender.clone();
    if let Err(error) = system::spawn_detached(move || drop(sender.send(work()))) {
        _ = failed.send(Err(error));
    }
    Writing(Mutex::new(result))
}

/// The folder is not made: where a disk is not mounted, that would put the log on the hub's own.
fn append(file: &Path, text: &str, oldest: Option<Timestamp>) -> io::Result<()> {
    // A missing file is not made anew: its disk may be unmounted, and the real log would seem complete.
    let mut log = File::options().append(true).open(file)?;
    log.write_all(text.as_bytes()).and_then(|()| log.sync_data())?;
    if let Some(oldest) = oldest {
        let whole = String::from_utf8_lossy(&fs::read(file)?).into_owned();
        let kept = EndingLog::since(&whole, oldest);
        if kept.len() + 1 < whole.len() {
            write_new(file, kept.as_bytes()).map_err(io::Error::other)?;
        }
    }
    Ok(())
}

impl LogWriter {
    fn unlogged(&self) -> Option<Unlogged> {
        self.hub.unlogged(&self.table, now(), BATCH).inspect_err(|error| debug!(%error)).ok()?
    }

    /// Without a trusted time, it deletes no old entry.
    fn write(&mut self, Unlogged { text, next, .. }: Unlogged, time: Option<TrustedTime>) {
        let prunes = time.map(TrustedTime::get).filter(|at| at.since_ms(self.pruned) >= HUB_BACKUP_EVERY_MS);
        let (file, oldest) = (self.file.clone(), prunes.map(|at| at.minus_ms(ENDINGS_KEPT_MS)));
        self.pruned = prunes.unwrap_or(self.pruned);
        self.tried = Some(now());
        self.burst.1 += 1;
        let home = self.home.clone();
        let write = move || {
            if file.starts_with("s3:") {
                Replica::of(&home).append_endings(&text, oldest)
            } else {
                append(&file, &text, oldest)
            }
        };
        self.writing = Some((next, in_thread(write)));
    }

    fn finish(&mut self) -> bool {
        self.writing.take().is_none_or(|(_, result)| result.result_within(LAST_WRITE).is_some())
    }
}

/// A command without a node ends things too, and a node that stops says until when it ran.
impl Drop for LogWriter {
    fn drop(&mut self) {
        if self.finish()
            && let Some(last) = self.unlogged().filter(|last| last.count > 0 || self.tried.is_some())
        {
            self.write(last, None);
            self.finish();
        }
    }
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// Takes up the log of endings, if the home keeps one.
    pub(crate) fn open_log(&mut self) -> Result<(), StoreError> {
        let file: Option<PathBuf> = self.store.get(ENDINGS_FILE)?;
        if !system::is_browser() && file.as_ref() != self.backups.log.as_ref().map(|log| &log.file) {
            self.backups.log = file.map(|file| LogWriter {
                hub: self.hub_rules(),
                table: self.store.mailboxes(),
                home: self.home.clone(),
                file,
                writing: None,
                tried: None,
                burst: (Timestamp::EPOCH, 0),
                pruned: Timestamp::EPOCH,
                failure: None,
            });
        }
        Ok(())
    }

    /// Takes note of the last write, and begins the next that is due. Says whether one is under way.
    pub(crate) fn tend_log(&mut self) -> bool {
        let Some(log) = &mut self.backups.log else { return false };
        if let Some((next, result)) = &log.writing {
            let Some(written) = result.result_within(Duration::ZERO) else { return true };
            let (mut table, revision) = (self.store.mailboxes(), self.store.revision());
            let noted = written.and_then(|()| {
                log.hub.note_logged(&mut table, *next).map_err(io::Error::other)?;
                table.commit().map_err(io::Error::other)
            });
            self.store.mute_since(revision);
            let since = log.failure.take().map(|(since, _)| since);
            if let Err(error) = noted {
                if since.is_none() {
                    info!(%error, file = %log.file.display(), "the log of endings falls behind");
                }
                log.failure = Some((since.unwrap_or(now()), error.to_string()));
            }
            log.writing = None;
        }
        if now().unix_ms().abs_diff(log.burst.0.unix_ms()) >= BURST_MS {
            log.burst = (now(), 0);
        } else if log.burst.1 >= BURST {
            return true;
        }
        let waited_ms = log.tried.map_or(u64::MAX, |at| at.unix_ms().abs_diff(now().unix_ms()));
        if log.failure.is_none() || waited_ms >= RETRY_MS {
            let is_due = log.failure.is_some() || waited_ms >= ENDINGS_CHECKPOINT_MS;
            log.unlogged()
                .filter(|next| next.count > 0 || is_due)
                .into_iter()
                .for_each(|next| log.write(next, self.store.trusted_time(&self.home).ok()));
        }
        log.writing.is_some()
    }

    #[operation(name = GetEndingsState, Computer)]
    pub(crate) fn endings_state(&self) -> Result<EndingsState, Error> {
        let log = self.backups.log.as_ref();
        let hangs = |log: &LogWriter| {
            let since = log.tried.filter(|at| log.writing.is_some() && now().since_ms(*at) > RETRY_MS)?;
            Some((since, "the write does not end".to_owned()))
        };
        Ok(EndingsState {
            prefix: self.hub_rules().file_prefix(),
            restored: self.store.restored()?.map(|restored| restored.at),
            file: log.map(|log| log.file.clone()),
            waiting: log.and_then(LogWriter::unlogged).map_or(0, |unlogged| unlogged.count),
            failure: log.and_then(|log| log.failure.clone().or(hangs(log))),
        })
    }

    pub(crate) fn receipts(&self) -> Option<Receipts> {
        (!system::is_browser()).then(|| Replica::of(&self.home).receipts())
    }

    /// Runs the journal of a main home until the result is dropped.
    pub(crate) fn replicate(&self, serves: bool) -> Option<JoinSet<()>> {
        (!system::is_browser() && self.home.host().is_none() && !self.home.is_profile())
            .then(|| JoinSet::from_iter([Replica::of(&self.home).run(serves)]))
    }

    #[operation(name = GetReplica, Computer)]
    pub(crate) fn replica_status(&self) -> Result<Option<ReplicaStatus>, Error> {
        let Some(settings) = HubSettings::load(&self.home)?.and_then(|hub| hub.backup) else {
            return Ok(None);
        };
        let replica = Replica::of(&self.home);
        let (progress, is_starved) = (replica.progress(), replica.is_starved());
        // A change that is larger than the reserve reaches the replica in a backup, which needs no room.
        let is_too_large = progress.lacks_room && !is_starved;
        Ok(Some(ReplicaStatus {
            lacks_room: progress.lacks_room || is_starved,
            destination: settings.destination().to_string(),
            backed_up: progress.based,
            replicated: progress.replicated,
            waiting_bytes: progress.waiting_bytes,
            failure: progress.failure,
            busy_since: progress.busy_since,
            backup_failure: progress.backup_failure,
            has_second_copy: progress.has_second_copy,
            is_overtaken: progress.is_overtaken,
            needs_backup: progress.based.is_none()
                || progress.is_broken
                || progress.is_backup_owed
                || is_too_large,
        }))
    }

    /// Makes the journal follow `hub.toml`. Returns the passphrase if it needs a `key` that is wrapped with it.
    #[operation(Computer, role = Owner)]
    pub(crate) fn configure_replica(&self, key: Option<BackupKey>) -> Result<Option<String>, Error> {
        let target = match (HubSettings::load(&self.home)?.and_then(|hub| hub.backup), Target::of(&self.home))
        {
            (None, None) => return Ok(None),
            (None, Some(_)) => None,
            (Some(settings), present) => {
                let (destination, passphrase) = (settings.destination(), settings.passphrase);
                Some(match (present.filter(|present| present.passphrase == passphrase), key) {
                    (Some(present), _) if present.destination == destination => return Ok(None),
                    (Some(present), _) => Target { destination, ..present },
                    (None, Some(key)) => {
                        Target { destination, prefix: self.hub_rules().file_prefix(), passphrase, key }
                    }
                    (None, None) => return Ok(Some(passphrase)),
                })
            }
        };
        Replica::of(&self.home).configure(target).map(|()| None).map_err(|e| failed(&e))
    }

    /// Begins to write a backup into a file that exists, and keeps the log in `folder` from now on. The caller supplies a `key` that
    /// `passphrase` wraps, to spare the hub scrypt's memory. Returns the numbers of credentials held and issued.
    #[operation(Computer, role = Owner)]
    pub(crate) fn begin_backup(
        &mut self,
        file: PathBuf,
        passphrase: String,
        key: Option<BackupKey>,
        folder: Option<PathBuf>,
    ) -> Result<(usize, u64), Error> {
        let (workspaces, replica) = (self.prepare_backup(folder.as_deref())?, Replica::of(&self.home));
        let mut sealed = File::options().write(true).open(&file).map_err(|e| unwritten(&file, &e))?;
        let write = move || {
            let key = key.map_or_else(|| BackupKey::generate(&passphrase), Ok).map_err(io::Error::other)?;
            replica.write_backup(&workspaces, &key, &mut sealed)
        };
        self.backups.writing.insert(file, in_thread(write));
        Ok((self.store.credential_count()?, self.store.issued.count()?))
    }

    /// Begins to write a backup into the replica. Returns what `IsBackupDone` knows it by.
    #[operation(Computer, role = Owner)]
    pub(crate) fn begin_daily_backup(&mut self, occasion: Occasion) -> Result<PathBuf, Error> {
        let target = Target::of(&self.home).ok_or_else(|| failed(&"the hub has no replica"))?;
        let (workspaces, replica) =
            (self.prepare_backup(target.destination.folder())?, Replica::of(&self.home));
        let file = Path::new(&target.destination.to_string()).join(format!("{occasion:?}"));
        let write = move || replica.write_daily_backup(&workspaces, &target, occasion);
        self.backups.writing.insert(file.clone(), in_thread(write));
        Ok(file)
    }

    /// Returns the workspaces that a backup must hold.
    fn prepare_backup(&mut self, log_folder: Option<&Path>) -> Result<Vec<Home>, Error> {
        // A full disk must not keep the backup from being written.
        if let Err(error) = self.keep_log_in(log_folder) {
            self.store.undo();
            info!(%error, "the log of endings was not begun");
        }
        let open = self.hosted_workspaces()?.into_values().filter(|one| !one.is_closed);
        Ok(open.filter_map(|one| self.home.workspace(&one.id)).collect())
    }

    /// Whether that backup is written.
    #[operation(Computer, role = Owner)]
    pub(crate) fn is_backup_done(&mut self, file: &Path) -> Result<bool, Error> {
        let writing = self.backups.writing.get(file).ok_or_else(|| failed(&"the hub has stopped"))?;
        let Some(written) = writing.result_within(Duration::ZERO) else { return Ok(false) };
        self.backups.writing.remove(file);
        written.map(|()| true).map_err(|e| match e.raw_os_error() {
            Some(_) => unwritten(file, &e),
            None => failed(&e),
        })
    }

    fn keep_log_in(&mut self, folder: Option<&Path>) -> Result<(), Error> {
        let (hub, mut table) = (self.hub_rules(), self.store.mailboxes());
        let file = match (folder, Target::of(&self.home)) {
            (Some(folder), _) => {
                let file = folder.join(hub.log_name());
                system::private_file().append(true).open(&file).map_err(|e| unwritten(&file, &e))?;
                file
            }
            (None, Some(target)) => PathBuf::from(format!("{}/{}", target.destination, hub.log_name())),
            // The hub's first start sets the bucket up, and begins the log with a backup.
            (None, None) => return Ok(()),
        };
        self.store.put(ENDINGS_FILE, &file)?;
        hub.keep_endings(&mut table, now())?;
        table.commit().and_then(|()| self.store.flush())?;
        self.open_log()?;
        self.tend_log();
        Ok(())
    }
}

fn failed(cause: &dyn std::fmt::Display) -> Error {
    Error::new(
        Exit::Failed,
        format!("no backup was written: {cause}"),
        "earlier backups are kept; `knack doctor` checks the hub",
    )
}

fn unwritten(file: &Path, cause: &dyn std::fmt::Display) -> Error {
    let message = format!("{}: {cause}", file.parent().unwrap_or(file).display());
    Error::new(Exit::Failed, message, "name a place where the hub may write and that has room")
}
