//! An SQLite file: how it is opened and locked, when it is on disk, and what its refusals mean.
//!
//! It has a write-ahead log (<https://sqlite.org/wal.html>): a commit is one write and one fsync of the log, and either all of it is
//! there after a power cut or nothing. One process has the file open, so no memory is shared and the log goes when it is closed.

use std::{
    fs, io,
    ops::{Deref, DerefMut},
    path::{Path, PathBuf},
    sync::{
        Mutex, MutexGuard, PoisonError,
        atomic::{AtomicBool, AtomicU64, Ordering},
    },
    time::Duration,
};

use knackmesh_protocol::at_rest::StorageKey;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_encode};
use rusqlite::{Connection, ErrorCode, OpenFlags, config::DbConfig, ffi};
use tempfile::{NamedTempFile, TempDir};

use super::{
    StoreError,
    cv_files::CvFolder,
    encryption,
    replica::{Checkpoint, Tap, wal},
    slack,
};
use crate::system;

const ESCAPED_IN_PATHS: &AsciiSet = &NON_ALPHANUMERIC.remove(b'/');

/// How each file is opened: by this process alone, and with a commit that is on disk once it returns. What is deleted is overwritten.
/// SQLite makes no checkpoint by itself, since [`slack`] has to follow each.
/// On macOS only `fullfsync` flushes the drive's cache; other systems ignore it.
const SETTINGS: &str = "
    pragma secure_delete = on; pragma locking_mode = exclusive; pragma journal_mode = wal; pragma synchronous = full;
    pragma fullfsync = on; pragma trusted_schema = off; pragma journal_size_limit = 4194304; pragma cache_size = -16384;
    pragma wal_autocheckpoint = 0;";

/// In a browser the file itself has every commit, since it is what the vault holds.
const BROWSER_SETTINGS: &str = "
    pragma secure_delete = on;
    pragma locking_mode = exclusive;
    pragma journal_mode = memory;
    pragma temp_store = memory;
    pragma cache_spill = off;
    pragma trusted_schema = off;";

/// What a file is for.
pub(super) struct Form {
    /// The first format of its kind, in `user_version`.
    pub first: u32,
    /// The statements that make the tables of that.
    pub tables: &'static [&'static str],
    /// What each later format adds to the one before.
    pub later: &'static [&'static [&'static str]],
    /// Converts the rows of the format that it is given, once the tables exist.
    pub convert: fn(&Connection, u32) -> rusqlite::Result<()>,
}

impl Form {
    /// The present format.
    pub const fn version(&self) -> u32 {
        self.first + self.later.len() as u32
    }

    /// What a file of format `version` lacks, with 0 for a new one; `None` when it is of another kind or a later format.
    fn lacks(&self, version: u32) -> Option<Vec<&'static str>> {
        let later = |from: usize| self.later.get(from..).map(<[_]>::concat);
        match version.checked_sub(self.first) {
            Some(steps) => later(steps as usize),
            None if version == 0 => Some([self.tables, &self.later.concat()].concat()),
            None => None,
        }
    }
}

/// A longer log is checkpointed, unless a tap decides that. `journal_size_limit` cuts it back to this.
const LOG_BYTES_MAX: u64 = 4 << 20;

/// The name of a copy that is only read.
const COPY: &str = "copy.db";

/// An open file.
pub(super) struct Database {
    // A connection is used by one thread at a time; the node's futures move between threads.
    connection: Mutex<Connection>,
    path: PathBuf,
    /// Nothing can be written to it.
    pub read_only: bool,
    /// Of a store that is sealed.
    pub key: Option<StorageKey>,
    /// Of such a store on a computer.
    pub cvs: Option<CvFolder>,
    /// It stays open, since closing any descriptor of a file ends the process's locks on it. A browser has none.
    file: Option<fs::File>,
    /// The folder of a copy, which goes with it.
    copy_dir: Option<TempDir>,
    /// Of a home's `own.db`. It is dropped after the connection.
    tap: Option<Tap>,
    /// The next commit ends something.
    is_expedited: AtomicBool,
    /// The next commit may use a hub's reserve, as an ending does.
    is_essential: AtomicBool,
    /// Changes are refused for now.
    pub is_frozen: AtomicBool,
    /// A change was refused for that reason.
    pub has_refused: AtomicBool,
    /// The rows that were changed before the open transaction.
    changed_before: AtomicU64,
    /// A backup has delayed a checkpoint that erases something, or the log has room of the reserve.
    owes_checkpoint: AtomicBool,
    /// Changed rows that wake no duty.
    pub muted: AtomicU64,
    /// Changed rows of temporary tables, which are no change to the home.
    pub temporary: AtomicU64,
    /// Transactions that may have changed a hub's job board.
    pub board_changes: AtomicU64,
    /// How far the clock was ahead of the trusted time when that was last asked for.
    pub clock_ahead_ms: AtomicU64,
}

/// The locked connection. When it is released, the tap learns what was committed.
struct Session<'a>(MutexGuard<'a, Connection>, &'a Database);

impl Deref for Session<'_> {
    type Target = Connection;

    fn deref(&self) -> &Connection {
        &self.0
    }
}

impl DerefMut for Session<'_> {
    fn deref_mut(&mut self) -> &mut Connection {
        &mut self.0
    }
}

impl Drop for Session<'_> {
    fn drop(&mut self) {
        let Session(connection, database) = self;
        let Some(tap) = database.tap() else { return };
        let is_due = tap.note_commit();
        if is_due.is_some() && database.is_expedited.swap(false, Ordering::Relaxed) {
            tap.note_ending();
        }
        let is_owed = database.owes_checkpoint.load(Ordering::Relaxed);
        if (is_owed || is_due == Some(true)) && connection.is_autocommit() {
            // A log that keeps its length syncs faster. After a failure, the next commit tries again.
            let _ = connection.pragma_update(None, "journal_size_limit", tap.checkpoint_frames() * 5000);
            let run = || database.run_checkpoint(connection, if is_owed { "truncate" } else { "restart" });
            if tap.checkpoint(Checkpoint::Optional, run).is_some() {
                database.owes_checkpoint.store(false, Ordering::Relaxed);
            }
        }
    }
}

/// SQLite's own checkpoint at closing would bypass the journal, and leave stale copies in pages.
impl Drop for Database {
    fn drop(&mut self) {
        if self.tap().is_none() && self.writable_file().is_none() {
            return;
        }
        self.undo();
        let connection = self.connection.lock().unwrap_or_else(PoisonError::into_inner);
        if !matches!(self.required_checkpoint(&connection), Some(Ok(()))) {
            let _ = connection.set_db_config(DbConfig::SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, true);
        }
        if let Some(tap) = self.tap() {
            tap.detach();
        }
    }
}

impl Database {
    /// Opens the file, or makes it where there is none. Where the disk takes no new file, an empty one in memory is read.
    pub fn open(path: &Path, form: &Form) -> Result<Self, StoreError> {
        let opened = match private(path) {
            Ok(()) => Self::writable(path, form),
            Err(e) => Err(StoreError::of_file(path, &e)),
        };
        match opened {
            Err(refused @ (StoreError::ReadOnly(_) | StoreError::NoSpace(_))) => {
                if fs::metadata(path).map_or(0, |file| file.len()) == 0 {
                    let dir = system::memory_dir().map_err(|_| refused)?;
                    return Self::elsewhere(dir, COPY, path, form);
                }
                Self::unwritable(path, form)
            }
            opened => opened,
        }
    }

    fn writable(path: &Path, form: &Form) -> Result<Self, StoreError> {
        let database = Self::unmigrated(path)?;
        database.migrate(form)?;
        Ok(database)
    }

    /// Opens and locks an existing file in the format that it has.
    pub fn unmigrated(path: &Path) -> Result<Self, StoreError> {
        let refused = |e: rusqlite::Error| refusal(path, &e);
        let flags = OpenFlags::SQLITE_OPEN_READ_WRITE | OpenFlags::SQLITE_OPEN_NO_MUTEX;
        let mut tap = Tap::of(path);
        let connection = Connection::open_with_flags(path, flags).map_err(refused)?;
        // SQLite falls back to reading, and would then fail to take the lock.
        if connection.is_readonly(rusqlite::MAIN_DB).map_err(refused)? {
            return Err(StoreError::ReadOnly(path.to_owned()));
        }
        // Whoever waits for another process asks its node meanwhile.
        connection.busy_timeout(Duration::ZERO).map_err(refused)?;
        connection.execute_batch(if system::is_browser() { BROWSER_SETTINGS } else { SETTINGS }).map_err(
            |e| match refused(e) {
                StoreError::Locked(path) if !has_locks(&path) => StoreError::NoLocks(path),
                refused => refused,
            },
        )?;
        let mut file = None;
        if !system::is_browser() {
            // The first read takes the lock of a new file.
            connection.pragma_query_value(None, "user_version", |_| Ok(())).map_err(refused)?;
            let opened = fs::File::options().read(true).write(true).open(path);
            file = Some(opened.map_err(|e| StoreError::of_file(path, &e))?);
        }
        if let Some(tap) = &mut tap {
            tap.attach(&connection).map_err(|e| StoreError::of_file(path, &e))?;
        }
        let mut database = Self::over(connection, path, false);
        (database.tap, database.file) = (tap, file);
        Ok(database)
    }

    /// Brings the file to the present format, in one transaction.
    pub fn migrate(&self, form: &Form) -> Result<(), StoreError> {
        let version = self.version()?;
        let lacking = form.lacks(version).ok_or(StoreError::Version(version))?;
        if version != form.version() {
            if version != 0 {
                self.clear_all_slack()?;
            }
            let _room = self.tap().and_then(Tap::borrow_room);
            let migrate = |connection: &mut Connection| {
                let transaction = connection.transaction()?;
                transaction.execute_batch(&lacking.concat())?;
                (form.convert)(&transaction, version)?;
                transaction.pragma_update(None, "user_version", form.version())?;
                transaction.commit()
            };
            migrate(&mut self.connection()).map_err(|e| self.refusal(&e))?;
        }
        Ok(())
    }

    /// Opens a copy in `dir`, which goes with it, of what belongs at `path`: to be read alone.
    pub fn elsewhere(dir: TempDir, name: &str, path: &Path, form: &Form) -> Result<Self, StoreError> {
        let mut open = Self::writable(&dir.path().join(name), form)?;
        (open.path, open.read_only, open.copy_dir) = (path.to_owned(), true, Some(dir));
        Ok(open)
    }

    /// On a disk that cannot be written to, a copy is read of what a killed process left in the log, or an earlier version wrote.
    pub fn unwritable(path: &Path, form: &Form) -> Result<Self, StoreError> {
        if !has_log(path).map_err(|e| StoreError::of_file(path, &e))? {
            let connection = immutable(path).map_err(|e| refusal(path, &e))?;
            let mut database = Self::over(connection, path, true);
            if database.version()? == form.version() {
                database.file = Some(fs::File::open(path).map_err(|e| StoreError::of_file(path, &e))?);
                return Ok(database);
            }
        }
        Self::copied(path, form)
    }

    /// Reads a copy of the file and its log, and holds neither open.
    pub fn copied(path: &Path, form: &Form) -> Result<Self, StoreError> {
        let copied = || {
            let dir = system::memory_dir()?;
            let (copy, log) = (dir.path().join(COPY), beside(path, "-wal"));
            let log = has_log(path)?.then(|| (log.as_path(), beside(&copy, "-wal")));
            for (from, to) in [(path, copy.clone())].into_iter().chain(log) {
                // `fs::copy` would make a read-only copy of what is read-only.
                io::copy(&mut fs::File::open(from)?, &mut system::private_file().truncate(true).open(to)?)?;
            }
            Ok::<_, io::Error>(dir)
        };
        let dir = copied().map_err(|e| StoreError::of_file(path, &e))?;
        Self::elsewhere(dir, COPY, path, form)
    }

    fn over(connection: Connection, path: &Path, read_only: bool) -> Self {
        connection.set_prepared_statement_cache_capacity(128);
        // Otherwise SQLite compiles a statement again whenever its `limit` or a bound of its range is set. A failure costs only time.
        let _ = connection.set_db_config(DbConfig::SQLITE_DBCONFIG_ENABLE_QPSG, true);
        // After a failure, each statement that needs them fails.
        let _ = encryption::define_functions(&connection, None);
        Database {
            connection: Mutex::new(connection),
            path: path.to_owned(),
            read_only,
            key: None,
            cvs: None,
            copy_dir: None,
            file: None,
            tap: None,
            is_expedited: AtomicBool::new(false),
            is_essential: AtomicBool::new(false),
            is_frozen: AtomicBool::new(false),
            has_refused: AtomicBool::new(false),
            changed_before: AtomicU64::new(0),
            owes_checkpoint: AtomicBool::new(false),
            muted: AtomicU64::new(0),
            temporary: AtomicU64::new(0),
            board_changes: AtomicU64::new(0),
            clock_ahead_ms: AtomicU64::new(0),
        }
    }

    pub fn use_key(&mut self, key: Option<StorageKey>) -> Result<(), StoreError> {
        self.read(|c| encryption::define_functions(c, key.as_ref()))?;
        self.key = key;
        Ok(())
    }

    /// Deletes the files of the CVs that are gone.
    pub fn sweep_cvs(&self) -> Result<(), StoreError> {
        let Some(cvs) = self.cvs.as_ref().filter(|_| !self.read_only) else { return Ok(()) };
        cvs.suspect_orphans();
        cvs.sweep(&self.connection()).map_err(|e| StoreError::of_file(cvs.dir(), &e))
    }

    /// The same where a transaction ends, if there may be any. After a failure, the next one tries again.
    fn sweep_after(&self, connection: &Connection, is_rolled_back: bool) {
        let Some(cvs) = self.cvs.as_ref().filter(|_| !self.read_only) else { return };
        if is_rolled_back {
            cvs.suspect_orphans();
        }
        if let Err(error) = cvs.sweep(connection) {
            tracing::warn!(%error, folder = %cvs.dir().display(), "the file of a deleted CV is still there");
        }
    }

    pub fn version(&self) -> Result<u32, StoreError> {
        let version = self.connection().pragma_query_value(None, "user_version", |row| row.get(0));
        version.map_err(|e| self.refusal(&e))
    }

    fn connection(&self) -> Session<'_> {
        Session(self.connection.lock().unwrap_or_else(PoisonError::into_inner), self)
    }

    /// The condition keeps the journal's code out of the phone app.
    fn tap(&self) -> Option<&Tap> {
        self.tap.as_ref().filter(|_| cfg!(not(target_os = "wasi")))
    }

    /// Has the next commit replicated at once.
    pub fn expedite(&self) {
        self.is_expedited.store(true, Ordering::Relaxed);
    }

    /// Lets the next commit use a hub's reserve.
    pub fn draw_on_reserve(&self) {
        self.is_essential.store(true, Ordering::Relaxed);
    }

    /// The rows that were changed since the file was opened.
    pub fn changed(&self, connection: &Connection) -> u64 {
        connection.total_changes() - self.temporary.load(Ordering::Relaxed)
    }

    /// The same for a caller that does not hold the connection.
    pub fn changes(&self) -> u64 {
        self.changed(&self.connection())
    }

    /// Whether it is read from a copy.
    pub fn is_copy(&self) -> bool {
        self.copy_dir.is_some()
    }

    /// Reads something.
    pub fn read<T>(&self, read: impl FnOnce(&Connection) -> rusqlite::Result<T>) -> Result<T, StoreError> {
        read(&self.connection()).map_err(|e| self.refusal(&e))
    }

    /// Changes something: all that `change` does, or nothing of it. It is kept once [`Database::commit`] returns.
    pub fn write<T>(&self, change: impl FnOnce(&Connection) -> rusqlite::Result<T>) -> Result<T, StoreError> {
        let is_frozen = self.is_frozen.load(Ordering::Relaxed);
        if self.read_only || is_frozen {
            self.has_refused.store(is_frozen, Ordering::Relaxed);
            return Err(StoreError::ReadOnly(self.path.clone()));
        }
        let connection = self.connection();
        let changed = || {
            if connection.is_autocommit() {
                connection.execute_batch("begin immediate")?;
                self.changed_before.store(self.changed(&connection), Ordering::Relaxed);
            }
            connection.execute_batch("savepoint change")?;
            match change(&connection) {
                Ok(done) => connection.execute_batch("release change").map(|()| done),
                Err(e) => {
                    // Some errors have undone the whole transaction already.
                    let _ = connection.execute_batch("rollback to change; release change");
                    Err(e)
                }
            }
        };
        changed().map_err(|e| self.refusal(&e))
    }

    /// Keeps what was changed since the last commit. What cannot be kept is undone.
    pub fn commit(&self) -> Result<(), StoreError> {
        let Some(cvs) = self.cvs.as_ref().filter(|_| !self.read_only) else { return self.commit_rows() };
        let done = cvs.publish().inspect_err(|_| self.undo()).and_then(|()| self.commit_rows());
        self.sweep_after(&self.connection(), done.is_err());
        done
    }

    fn commit_rows(&self) -> Result<(), StoreError> {
        let connection = self.connection();
        if connection.is_autocommit() {
            return Ok(());
        }
        self.commit_with_reserve(&connection).inspect_err(|_| drop(connection.execute_batch("rollback")))?;
        let is_long = || fs::metadata(beside(&self.path, "-wal")).is_ok_and(|log| log.len() > LOG_BYTES_MAX);
        if self.tap().is_none()
            && self.writable_file().is_some()
            && is_long()
            && let Err(error) = self.run_checkpoint(&connection, "restart")
        {
            tracing::debug!(%error, "the next commit tries the checkpoint again");
        }
        Ok(())
    }

    /// A change that could not reach the replica is refused, even if the log has room for it.
    fn commit_with_reserve(&self, connection: &Connection) -> Result<(), StoreError> {
        let is_essential =
            self.is_essential.swap(false, Ordering::Relaxed) || self.is_expedited.load(Ordering::Relaxed);
        let tap =
            self.tap().filter(|_| self.changed(connection) != self.changed_before.load(Ordering::Relaxed));
        if tap.is_some_and(Tap::is_starved) {
            return Err(StoreError::NoSpace(self.path.clone()));
        }
        let loan = tap.filter(|_| is_essential).and_then(Tap::borrow_room);
        self.owes_checkpoint.fetch_or(loan.is_some(), Ordering::Relaxed);
        connection.execute_batch("commit").map_err(|e| self.refusal(&e))
    }

    /// Brings all that was kept from the log into the file itself, so that the file alone can be moved.
    /// While a backup reads the file, that happens at its next use afterwards.
    pub fn checkpoint(&self) -> Result<(), StoreError> {
        let connection = self.connection();
        let done = self.required_checkpoint(&connection);
        self.owes_checkpoint.store(done.is_none(), Ordering::Relaxed);
        done.unwrap_or(Ok(()))
    }

    /// The same for a file whose pages something else has written: an earlier release, or `vacuum into`. It reads all of them.
    pub fn clear_all_slack(&self) -> Result<(), StoreError> {
        self.checkpoint()?;
        let _connection = self.connection();
        self.tap().map_or(Ok(()), Tap::discard_sums).map_err(|e| StoreError::of_file(&self.path, &e))?;
        let cleared = self.writable_file().map_or(Ok(()), |file| slack::clear_in(file, 0..));
        cleared.map_err(|e| StoreError::of_file(&self.path, &e))
    }

    /// `None` while a backup reads the file.
    fn required_checkpoint(&self, connection: &Connection) -> Option<Result<(), StoreError>> {
        let run = || self.run_checkpoint(connection, "truncate");
        match self.tap() {
            Some(tap) => tap.checkpoint(Checkpoint::Required, run),
            None => Some(run()),
        }
    }

    /// The log names the pages that may hold stale copies. It ends only once they are cleared, so a kill loses none.
    fn run_checkpoint(&self, connection: &Connection, mode: &str) -> Result<(), StoreError> {
        let run =
            |mode: &str| match connection
                .query_row(&format!("pragma wal_checkpoint({mode})"), [], |row| row.get(0))
            {
                Ok(0_i64) => Ok(()),
                Ok(_) => Err(StoreError::Locked(self.path.clone())),
                Err(e) => Err(self.refusal(&e)),
            };
        if let Some(file) = self.writable_file() {
            let refused = |e: io::Error| StoreError::of_file(&self.path, &e);
            let pages = wal::pages(&self.path).map_err(refused)?;
            if !pages.is_empty() {
                run("full")?;
                slack::clear_in(file, pages).map_err(refused)?;
            }
        }
        run(mode)
    }

    fn writable_file(&self) -> Option<&fs::File> {
        self.file.as_ref().filter(|_| cfg!(not(target_os = "wasi")) && !self.read_only)
    }

    /// The file, to be read after a checkpoint.
    pub fn file(&self) -> io::Result<&fs::File> {
        self.file.as_ref().ok_or_else(|| io::ErrorKind::Unsupported.into())
    }

    /// Bytes of the file that were freed, and are used before it grows.
    pub fn reusable_bytes(&self) -> u64 {
        let sql = "select freelist_count * page_size from pragma_freelist_count, pragma_page_size";
        self.read(|c| c.query_row(sql, [], |row| row.get(0))).map_or(0, super::natural)
    }

    /// Undoes what was changed since the last commit.
    pub fn undo(&self) {
        let connection = self.connection();
        let is_open = !connection.is_autocommit();
        if is_open && let Err(error) = connection.execute_batch("rollback") {
            tracing::warn!(%error, "a change was not rolled back");
        }
        self.sweep_after(&connection, is_open);
    }

    /// Bytes on disk.
    pub fn size_bytes(&self) -> u64 {
        let size = |path: &Path| fs::metadata(path).map_or(0, |file| file.len());
        size(&self.path) + size(&beside(&self.path, "-wal"))
    }

    /// Writes a whole copy to `to`, in which there must be nothing yet.
    pub fn copy(&self, to: &Path) -> Result<(), StoreError> {
        let name =
            to.to_str().ok_or_else(|| StoreError::Refused("its path is not valid UTF-8".to_owned()))?;
        private(to).map_err(|e| StoreError::of_file(to, &e))?;
        self.connection().execute("vacuum into ?1", [name]).map(drop).map_err(|e| refusal(to, &e))
    }

    /// Tells a hub that the file of a CV is damaged or missing.
    pub fn note_lost_cv(&self, serial: u64) {
        if let Some(tap) = self.tap() {
            tap.note_lost_cv(serial);
        }
    }

    fn refusal(&self, e: &rusqlite::Error) -> StoreError {
        let refused = refusal(&self.path, e);
        if let (StoreError::Damaged(_), Some(tap)) = (&refused, self.tap()) {
            tap.note_damage();
        }
        refused
    }
}

/// Opens a file for reading, without its log and without a lock.
pub(super) fn immutable(path: &Path) -> rusqlite::Result<Connection> {
    let flags =
        OpenFlags::SQLITE_OPEN_READ_ONLY | OpenFlags::SQLITE_OPEN_NO_MUTEX | OpenFlags::SQLITE_OPEN_URI;
    let encoded = percent_encode(path.as_os_str().as_encoded_bytes(), ESCAPED_IN_PATHS);
    Connection::open_with_flags(format!("file:{encoded}?immutable=1"), flags)
}

/// Whether the drive of `path` has locks. SQLite says of one without that another process has the file locked; a new file is nobody
/// else's.
fn has_locks(path: &Path) -> bool {
    let Some(Ok(new)) = path.parent().map(NamedTempFile::new_in) else { return true };
    let lock = || {
        let connection = Connection::open(new.path())?;
        connection.busy_timeout(Duration::ZERO)?;
        connection.execute_batch("begin exclusive; rollback")
    };
    lock().map_err(|e| e.sqlite_error_code()) != Err(Some(ErrorCode::DatabaseBusy))
}

/// Makes a file that only its owner can read, where there is none.
fn private(path: &Path) -> io::Result<()> {
    system::private_file().truncate(false).open(path).map(drop)
}

/// The path of a file that SQLite keeps beside `path`.
pub(super) fn beside(path: &Path, suffix: &str) -> PathBuf {
    let mut name = path.as_os_str().to_owned();
    name.push(suffix);
    PathBuf::from(name)
}

/// The contents of a file, which are empty if there is none.
pub(super) fn read_if_there(path: &Path) -> io::Result<Vec<u8>> {
    match fs::read(path) {
        Err(e) if e.kind() == io::ErrorKind::NotFound => Ok(Vec::new()),
        read => read,
    }
}

/// Whether a database has a write-ahead log that is not empty.
pub(super) fn has_log(path: &Path) -> io::Result<bool> {
    match fs::metadata(beside(path, "-wal")) {
        Err(e) if e.kind() == io::ErrorKind::NotFound => Ok(false),
        log => Ok(log?.len() > 0),
    }
}

/// Whether a file or its disk cannot be written to.
pub(super) fn is_read_only(e: &io::Error) -> bool {
    matches!(e.kind(), io::ErrorKind::ReadOnlyFilesystem | io::ErrorKind::PermissionDenied)
}

fn refusal(path: &Path, e: &rusqlite::Error) -> StoreError {
    let rusqlite::Error::SqliteFailure(failure, _) = e else { return StoreError::Refused(e.to_string()) };
    let path = path.to_owned();
    match (failure.code, failure.extended_code) {
        (ErrorCode::DatabaseBusy | ErrorCode::DatabaseLocked, _) => StoreError::Locked(path),
        (ErrorCode::DiskFull, _) | (_, ffi::SQLITE_IOERR_SHMSIZE) => StoreError::NoSpace(path),
        (ErrorCode::ReadOnly | ErrorCode::CannotOpen, _) => StoreError::ReadOnly(path),
        (ErrorCode::DatabaseCorrupt | ErrorCode::NotADatabase, _) => StoreError::Damaged(path),
        (_, ffi::SQLITE_IOERR_LOCK | ffi::SQLITE_IOERR_RDLOCK) => StoreError::NoLocks(path),
        _ => StoreError::Refused(e.to_string()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_statement_with_a_bound_limit_is_compiled_once() -> rusqlite::Result<()> {
        let database = Database::over(Connection::open_in_memory()?, Path::new("memory"), false);
        let connection = database.connection();
        let mut statement = connection.prepare("select name from sqlite_schema limit ?1")?;
        assert!(!statement.exists([1])? && !statement.exists([2])?);
        assert_eq!(statement.get_status(rusqlite::StatementStatus::RePrepare), 0);
        Ok(())
    }
}
