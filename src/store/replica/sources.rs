//! The files that are replicated, and how open databases report their commits and checkpoints.

use std::{
    cell::Cell,
    collections::BTreeMap,
    fs::{self, File},
    io::{self, Read, Seek, SeekFrom, Write},
    path::{Path, PathBuf},
    sync::{Arc, Mutex, atomic::Ordering},
    time::UNIX_EPOCH,
};

use rusqlite::Connection;
use serde::{Deserialize, Serialize};
use tracing::debug;

use super::{
    Replica, at,
    damage::{self, Damage},
    entries::{BLOCK, Entry, Writer},
    lock,
    reserve::Loan,
    wal,
};
use crate::{
    cv_files,
    home::{CV_TALLY, CVS, Home, is_secret},
    system,
};

const DATABASE: &str = "own.db";
/// The length of a write-ahead log at which it is checkpointed: SQLite's default.
const CHECKPOINT_FRAMES: u32 = 1000;
/// The same for a hub's own database with a journal, where each checkpoint costs a segment.
const JOURNALED_FRAMES: u32 = 4000;
/// At this length a cut begins in the background, so that the checkpoint has little left to journal.
const EARLY_CUT_FRAMES: u32 = 3200;

thread_local! {
    /// The length of the log after this thread's last commit. The hook is a plain function, and cannot hold its tap.
    static COMMITTED: Cell<Option<u32>> = const { Cell::new(None) };
}

/// A file's length and modification time, by which a change is noticed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stamp(u64, u64);

impl Stamp {
    pub fn of(file: &fs::Metadata) -> Self {
        let modified = file.modified().ok().and_then(|at| at.duration_since(UNIX_EPOCH).ok());
        Stamp(file.len(), modified.map_or(0, |since| since.as_nanos() as u64))
    }

    /// Of a tally: how many files of CVs it counts. They are journaled like frames, and the journal's count outlasts a restart.
    pub(super) fn count(self) -> u32 {
        u32::try_from(self.0).unwrap_or(u32::MAX)
    }
}

/// A database that this process uses.
#[derive(Default)]
pub(super) struct Source {
    users: usize,
    /// The committed frames in its log, while it is open here.
    frames: Option<u32>,
    /// The backups and checks that read it. Checkpoints wait for them.
    readers: usize,
    /// Held by a check.
    checking: Arc<Mutex<()>>,
    /// Open until the last user leaves, since closing any descriptor of a file ends the process's locks on it.
    file: Arc<Mutex<Option<File>>>,
}

/// One use of a database.
pub(crate) struct Tap {
    replica: Arc<Replica>,
    pub(super) path: PathBuf,
    is_attached: bool,
}

/// Whether a checkpoint waits for a cut that is under way.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Checkpoint {
    Required,
    Optional,
}

impl Tap {
    /// The tap of a home's `own.db`, taken before it is opened. `None` for any other file.
    pub fn of(path: &Path) -> Option<Tap> {
        if system::is_browser() || !is_database(path) {
            return None;
        }
        let home = Home::find(Some(path.parent()?.to_owned())).ok()?;
        Some(Replica::of(&home).tap(&home.own()))
    }

    /// Follows the connection that has locked the database, and takes over its automatic checkpoints.
    pub fn attach(&mut self, connection: &Connection) -> io::Result<()> {
        let found = if self.is_of_hub() { damage::recover(&self.path) } else { wal::recover(&self.path) }?;
        if found.drops_commit {
            // The journal may have pages of that commit. Without a journal there is nothing to correct.
            let _ = self.replica.with_spool(|spool| {
                spool.restamp(name_in(&self.replica.root, &self.path), Stamp::default());
                Ok(())
            });
        }
        self.set_frames(Some(found.frames));
        self.is_attached = true;
        connection.wal_hook(Some(|_, frames| {
            COMMITTED.set(Some(frames.unsigned_abs()));
            Ok(())
        }));
        Ok(())
    }

    /// Call it after each use of the connection. After a commit, it returns whether a checkpoint is due.
    pub fn note_commit(&self) -> Option<bool> {
        let frames = COMMITTED.take()?;
        let before = self.source(|source| source.frames.replace(frames));
        self.replica.has_committed.store(true, Ordering::Relaxed);
        self.replica.committed.notify_one();
        if before < Some(EARLY_CUT_FRAMES) && frames >= EARLY_CUT_FRAMES {
            self.replica.urgent.notify_one();
        }
        Some(frames >= self.checkpoint_frames())
    }

    /// The length of the log at which a checkpoint is due.
    pub fn checkpoint_frames(&self) -> u32 {
        let is_hub = self.replica.progress.borrow().based.is_some()
            && self.path.parent() == Some(self.replica.root.dir());
        if is_hub { JOURNALED_FRAMES } else { CHECKPOINT_FRAMES }
    }

    /// Has what was committed shipped at once.
    pub fn note_ending(&self) {
        self.replica.progress.send_modify(|progress| progress.endings += 1);
        self.replica.urgent.notify_one();
    }

    /// The hub's reserve, if its disk is full.
    pub fn borrow_room(&self) -> Option<Loan> {
        self.replica.reserve.lend()
    }

    pub fn is_starved(&self) -> bool {
        self.replica.is_starved()
    }

    /// Journals the log and runs a checkpoint that restarts it. `None` if that has to wait.
    pub fn checkpoint<E>(
        &self,
        kind: Checkpoint,
        run: impl FnOnce() -> Result<(), E>,
    ) -> Option<Result<(), E>> {
        let replica = &self.replica;
        let mut spool = match kind {
            Checkpoint::Required => lock(&replica.spool),
            Checkpoint::Optional => replica.spool.try_lock().ok()?,
        };
        let (is_frozen, frames) = self.source(|source| (source.readers > 0, source.frames.unwrap_or(0)));
        if is_frozen {
            return None;
        }
        let _room = self.borrow_room();
        let (mut spool, name) = (replica.loaded(&mut spool).ok(), name_in(&replica.root, &self.path));
        let is_journaled = spool.as_mut().is_some_and(|spool| {
            let stamp = self.stamp();
            if !spool.has(&name, stamp, frames)
                && let Err(error) = spool.cut(replica, false)
            {
                debug!(%error, "a database will be journaled whole");
            }
            spool.has(&name, stamp, frames)
        });
        if spool.is_some()
            && let Err(error) = self.check_log(frames)
        {
            debug!(%error, "a checkpoint copies a log that failed its check");
        }
        let done = self.keeping_sums(run);
        self.set_frames(if done.is_ok() { Some(0) } else { wal::committed_frames(&self.path).ok() });
        if let Some(spool) = spool {
            spool.restamp(name, if is_journaled { self.stamp() } else { Stamp::default() });
        }
        Some(done)
    }

    pub(super) fn is_of_hub(&self) -> bool {
        self.replica.root.dir().join("hub.toml").exists()
    }

    pub(super) fn is_open(&self) -> bool {
        self.source(|source| source.frames.is_some())
    }

    pub(super) fn checking(&self) -> Arc<Mutex<()>> {
        self.source(|source| source.checking.clone())
    }

    /// Whether it begins as a database does. One that was emptied would pass SQLite's check.
    pub(super) fn has_header(&self) -> io::Result<bool> {
        Ok(self.read(0, 16)? == b"SQLite format 3\0")
    }

    /// Reads from the file without its log.
    pub(super) fn read(&self, offset: u64, length: usize) -> io::Result<Vec<u8>> {
        read_part(&self.path, &self.source(|source| source.file.clone()), offset, length)
    }

    /// Copies the file without its log.
    pub(super) fn copy_file(&self, to: &mut dyn Write) -> io::Result<()> {
        let file = self.source(|source| source.file.clone());
        for_each_block(&self.path, &file, |_, block| to.write_all(block)).map(drop)
    }

    pub(super) fn require_unchanged(&self, stamp: Stamp) -> io::Result<()> {
        if self.stamp() != stamp {
            return Err(at(&self.path)(io::Error::other("another process changed it while it was read")));
        }
        Ok(())
    }

    pub(super) fn stamp(&self) -> Stamp {
        fs::metadata(&self.path).map(|file| Stamp::of(&file)).unwrap_or_default()
    }

    fn set_frames(&self, frames: Option<u32>) {
        self.source(|source| source.frames = frames);
    }

    fn source<T>(&self, work: impl FnOnce(&mut Source) -> T) -> T {
        work(lock(&self.replica.sources).entry(self.path.clone()).or_default())
    }

    /// Call it before the connection closes, since another may open the database as soon as it has.
    pub fn detach(&self) {
        self.set_frames(None);
    }
}

impl Drop for Tap {
    fn drop(&mut self) {
        let mut sources = lock(&self.replica.sources);
        sources.entry(self.path.clone()).and_modify(|source| source.users -= 1);
        sources.retain(|_, source| source.users > 0);
        let is_last = self.is_attached && sources.values().all(|source| source.frames.is_none());
        drop(sources);
        if is_last && !system::is_browser() {
            self.replica.finish();
        }
    }
}

/// A file as a cut or a backup finds it.
pub(super) struct Version {
    pub name: String,
    pub stamp: Stamp,
    /// The committed frames of a database's log, or the count of a tally.
    pub frames: u32,
}

impl Replica {
    fn tap(self: &Arc<Self>, path: &Path) -> Tap {
        lock(&self.sources).entry(path.to_owned()).or_default().users += 1;
        Tap { replica: self.clone(), path: path.to_owned(), is_attached: false }
    }

    pub(super) fn has_open_store(&self) -> bool {
        lock(&self.sources).values().any(|source| source.frames.is_some())
    }

    /// All files, with the open databases as they were at one instant. The caller holds the spool's lock.
    pub(super) fn versions(&self) -> io::Result<Vec<Version>> {
        let open = || -> BTreeMap<PathBuf, u32> {
            lock(&self.sources).iter().filter_map(|(path, one)| Some((path.clone(), one.frames?))).collect()
        };
        loop {
            let before = open();
            let version = |(path, file): (PathBuf, fs::Metadata)| {
                let frames = match before.get(&path) {
                    None if is_database(&path) => damage::recover(&path).map_err(at(&path))?.frames,
                    None if is_tally(&path) => Stamp::of(&file).count(),
                    frames => frames.copied().unwrap_or(0),
                };
                Ok(Version { name: name_in(&self.root, &path), stamp: Stamp::of(&file), frames })
            };
            let versions = files(&self.root)?.into_iter().map(version).collect();
            // One that was opened meanwhile may be ahead of the others. None can close, so this ends.
            if open().keys().all(|path| before.contains_key(path)) {
                return versions;
            }
        }
    }

    /// Writes a file whole, or only the frames after the first `known`. No checkpoint of this process may run meanwhile.
    pub(super) fn copy(
        self: &Arc<Self>,
        version: &Version,
        known: Option<u32>,
        to: &mut Writer<'_>,
    ) -> io::Result<()> {
        let path = self.root.dir().join(&version.name);
        to.entry(&Entry::File(version.name.clone()))?;
        if let Some(plain) = self.secret(&version.name)? {
            (0..).step_by(BLOCK).zip(plain.chunks(BLOCK)).try_for_each(|(at, block)| to.bytes(at, block))?;
            return to.length(plain.len() as u64);
        }
        if is_tally(&path) {
            return self.copy_cvs(&path.with_file_name(CVS), known, version.stamp.count(), to);
        }
        if !is_database(&path) {
            return copy_whole(&path, &Mutex::default(), to);
        }
        let tap = self.tap(&path);
        if known.is_none() {
            copy_whole(&path, &tap.source(|source| source.file.clone()), to)?;
        }
        wal::copy(&path, known.unwrap_or(0)..version.frames, to)
            .map_err(|error| tap.check_log(version.frames).err().unwrap_or(error))?;
        tap.require_unchanged(version.stamp)
    }

    /// Writes a tally of `count`, and the files in `dir` after the first `known`. A restored store sweeps those that were erased.
    fn copy_cvs(&self, dir: &Path, known: Option<u32>, count: u32, to: &mut Writer<'_>) -> io::Result<()> {
        let count = u64::from(count);
        to.length(count)?;
        let serials = match known.filter(|known| *known > 0) {
            Some(known) => Vec::from_iter(u64::from(known) + 1..=count),
            None => cv_files::serials_in(dir).map_err(at(dir))?,
        };
        let home = Home::find(dir.parent().map(Path::to_owned)).map_err(io::Error::other)?;
        // A lost key has its own check, and must not hold up the journal.
        let key = if known.is_some() { None } else { home.storage_key().unwrap_or(None) };
        // A higher one may be half written.
        for serial in serials.into_iter().filter(|serial| *serial <= count) {
            let path = dir.join(serial.to_string());
            let Some(bytes) = cv_files::read(&path).map_err(at(&path))? else { continue };
            if key.as_ref().is_some_and(|key| key.open(&bytes).is_none()) {
                // It must not replace a good copy. The next check reports it.
                continue;
            }
            to.entry(&Entry::File(name_in(&self.root, &path)))?;
            for (index, block) in bytes.chunks(BLOCK).enumerate() {
                to.bytes((index * BLOCK) as u64, block)?;
            }
            to.length(bytes.len() as u64)?;
        }
        Ok(())
    }

    /// Fails for a file that must not be journaled after the first `known` frames. The caller holds the spool's lock.
    ///
    /// New frames of a database with a damaged page are journaled, since they keep its good copy current.
    pub(super) fn check_version(self: &Arc<Self>, version: &Version, known: Option<u32>) -> io::Result<()> {
        let path = self.root.dir().join(&version.name);
        if !is_database(&path) {
            self.secret(&version.name)?;
            return read_block(&path, &Mutex::default(), 0).map(drop);
        }
        if known.is_none() || Damage::of(&path) == Some(Damage::Log) {
            return self.tap(&path).check(version.frames);
        }
        Ok(())
    }

    /// A secret file without its seal. The replica has its own encryption, and a restore has no server key.
    fn secret(&self, name: &str) -> io::Result<Option<Vec<u8>>> {
        let path = self.root.dir().join(name);
        let is_sealed = is_secret(Path::new(name)) && !is_database(&path);
        is_sealed.then(|| self.root.read_secret(&path).map_err(at(&path))).transpose()
    }

    /// Writes a file whole while commits and cuts go on.
    pub(super) fn copy_frozen(self: &Arc<Self>, path: &Path, to: &mut Writer<'_>) -> io::Result<()> {
        let name = name_in(&self.root, path);
        self.frozen(path, |tap, frames| self.copy(&Version { name, stamp: tap.stamp(), frames }, None, to))
    }

    /// Suspends the checkpoints of a file for `read`, which gets the number of committed frames.
    pub(super) fn frozen(
        self: &Arc<Self>,
        path: &Path,
        read: impl FnOnce(&Tap, u32) -> io::Result<()>,
    ) -> io::Result<()> {
        let tap = self.tap(path);
        let spool = lock(&self.spool);
        let frames = tap.source(|source| {
            source.readers += 1;
            source.frames
        });
        let frames =
            frames.map_or_else(|| damage::recover(path).map(|found| found.frames).map_err(at(path)), Ok);
        drop(spool);
        let done = frames.and_then(|frames| read(&tap, frames));
        tap.source(|source| source.readers -= 1);
        done
    }
}

fn read_block(path: &Path, shared: &Mutex<Option<File>>, offset: u64) -> io::Result<Vec<u8>> {
    read_part(path, shared, offset, BLOCK)
}

fn read_part(path: &Path, shared: &Mutex<Option<File>>, offset: u64, length: usize) -> io::Result<Vec<u8>> {
    let (mut slot, mut block) = (lock(shared), Vec::with_capacity(length));
    let file = slot.take().map_or_else(|| File::open(path), Ok).map_err(at(path))?;
    let file = slot.insert(file);
    file.seek(SeekFrom::Start(offset))
        .and_then(|_| file.take(length as u64).read_to_end(&mut block))
        .map_err(at(path))?;
    Ok(block)
}

fn copy_whole(path: &Path, shared: &Mutex<Option<File>>, to: &mut Writer<'_>) -> io::Result<()> {
    let length = for_each_block(path, shared, |offset, block| to.bytes(offset, block))?;
    to.length(length)
}

/// Returns the file's length.
fn for_each_block(
    path: &Path,
    shared: &Mutex<Option<File>>,
    mut visit: impl FnMut(u64, &[u8]) -> io::Result<()>,
) -> io::Result<u64> {
    let mut offset = 0;
    loop {
        let block = read_block(path, shared, offset)?;
        if block.is_empty() {
            return Ok(offset);
        }
        visit(offset, &block)?;
        offset += block.len() as u64;
    }
}

/// A main home, its profiles and its workspaces, in that order.
pub(super) fn homes(root: &Home) -> io::Result<Vec<Home>> {
    let all = root.profiles().and_then(|profiles| Ok([profiles, root.workspaces()?].concat()));
    Ok(all
        .map_err(io::Error::other)?
        .into_iter()
        .filter(|home| home.own().metadata().is_ok_and(|file| file.len() > 0) && !home.is_erased())
        .collect())
}

pub(super) fn files(root: &Home) -> io::Result<Vec<(PathBuf, fs::Metadata)>> {
    let mut files = Vec::new();
    for home in homes(root)? {
        files.extend(home.durable_files().map_err(at(home.dir()))?);
    }
    // The loss of the home must not be replicated.
    for needed in [root.own(), root.dir().join("keys").join("root"), root.dir().join("hub.toml")] {
        fs::metadata(&needed).map_err(at(&needed))?;
    }
    Ok(files)
}

pub(super) fn is_tally(path: &Path) -> bool {
    path.ends_with(CV_TALLY)
}

pub(super) fn is_database(path: &Path) -> bool {
    path.ends_with(DATABASE)
}

fn name_in(root: &Home, path: &Path) -> String {
    let parts = path.strip_prefix(root.dir()).unwrap_or(path).iter().map(|part| part.to_string_lossy());
    Vec::from_iter(parts).join("/")
}
