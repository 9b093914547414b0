//! The folder `journal/` of a hub: segments that wait to be shipped, and what the journal has of each file.
//!
//! A segment's file is named `NUMBER-ID`. Once shipped it is emptied, and the last such file stays to mark the position.

use std::{
    collections::{BTreeMap, VecDeque},
    fs::{self, File},
    io,
    path::{Path, PathBuf},
    sync::Arc,
};

use knackmesh_host::clock::now;
use knackmesh_protocol::{limits::JOURNAL_SPOOL_BYTES_MAX, time::Timestamp, wire};
use serde::{Deserialize, Serialize, de::DeserializeOwned};
use tracing::debug;

use super::{
    Replica, Target, at,
    entries::{Entry, Position, Writer},
    invalid,
    sources::{Stamp, Version},
};
use crate::{
    home::{Home, JOURNAL, write_new},
    system,
};

const TARGET: &str = "target";
const STATE: &str = "state";
const PARTIAL: &str = "segment.partial";
/// Marks a restored home that has not yet run. It ships nothing, so that a restore drill does not disturb the real hub.
const HELD: &str = "held";

/// If it is lost or outdated, files are journaled again.
#[derive(Default, Serialize, Deserialize)]
struct State {
    /// The journal has each file as it was with this stamp.
    stamps: BTreeMap<String, Stamp>,
    based: Option<Timestamp>,
    /// The folder of the last base, if that was on another disk.
    mounted: Option<PathBuf>,
}

pub(super) struct Spool {
    dir: PathBuf,
    pub target: Target,
    state: State,
    /// How many frames of each database's log the journal has. After a restart they are journaled again.
    frames: BTreeMap<String, u32>,
    /// `None` until a journal is begun.
    pub shipped: Option<Position>,
    waiting: VecDeque<(Position, u64)>,
    _lock: File,
}

fn read<T: DeserializeOwned>(hub: &Home, file: &Path) -> io::Result<T> {
    hub.read_secret(file).and_then(|bytes| wire::decode_kept(&bytes).map_err(invalid)).map_err(at(file))
}

impl Target {
    /// What a hub's journal is configured with.
    pub fn of(hub: &Home) -> Option<Target> {
        read(hub, &hub.dir().join(JOURNAL).join(TARGET)).ok()
    }
}

impl Spool {
    pub fn configure(root: &Home, target: Option<&Target>) -> io::Result<()> {
        let (dir, earlier) = (root.dir().join(JOURNAL), Target::of(root));
        if dir.exists()
            && earlier.zip(target).is_none_or(|(earlier, new)| earlier.passphrase != new.passphrase)
        {
            // Emptied first, so that an interrupted deletion is repeated.
            fs::write(dir.join(TARGET), []).and_then(|()| fs::remove_dir_all(&dir)).map_err(at(&dir))?;
        }
        let Some(target) = target else { return Ok(()) };
        system::create_private_dir(&dir).map_err(at(&dir))?;
        root.write_secret(&dir.join(TARGET), &wire::encode(target)).map_err(io::Error::other)
    }

    pub fn open(root: &Home) -> io::Result<Spool> {
        let dir = root.dir().join(JOURNAL);
        let (target, lock) = (read(root, &dir.join(TARGET))?, system::lock_file(&dir, &dir.join("lock"))?);
        if !system::lock(&lock)? {
            return Err(at(&dir)(io::Error::other("another process has it open")));
        }
        let mut waiting = VecDeque::from_iter(segments(&dir)?);
        let last = waiting.iter().rposition(|(_, bytes)| *bytes == 0);
        let shipped = last.and_then(|last| waiting.drain(..=last).next_back()).map(|(position, _)| position);
        let state = read(root, &dir.join(STATE)).unwrap_or_default();
        Ok(Spool { dir, target, state, frames: BTreeMap::new(), shipped, waiting, _lock: lock })
    }

    /// Discards what waits, and goes on after `position`. A base has to supply the files as they are now.
    pub fn begin(&mut self, replica: &Replica, position: Position) -> io::Result<()> {
        let (versions, _room) = (replica.versions()?, replica.reserve.lend());
        self.set_based(None)?;
        (self.shipped, self.waiting, self.frames) = Default::default();
        segments(&self.dir)?.into_keys().try_for_each(|old| fs::remove_file(self.path(old)))?;
        system::sync(&self.dir)?;
        self.state.stamps = versions.into_iter().map(|one| (one.name, one.stamp)).collect();
        self.save()?;
        system::private_file().truncate(true).open(self.path(position))?;
        self.shipped = Some(position);
        system::sync(&self.dir)
    }

    /// The last segment that was cut.
    pub fn head(&self) -> Option<Position> {
        self.shipped.map(|shipped| self.waiting.back().map_or(shipped, |(last, _)| *last))
    }

    pub fn has(&self, name: &str, stamp: Stamp, frames: u32) -> bool {
        self.known(name, stamp, frames) == Some(frames)
    }

    /// How many of a file's frames the journal has; `None` if it needs the whole file.
    fn known(&self, name: &str, stamp: Stamp, frames: u32) -> Option<u32> {
        if super::sources::is_tally(Path::new(name)) {
            return self.state.stamps.get(name).map(|had| had.count()).filter(|had| *had <= frames);
        }
        let known = self.frames.get(name).copied().unwrap_or(0);
        (self.state.stamps.get(name) == Some(&stamp) && known <= frames).then_some(known)
    }

    /// Records a checkpoint. With the default stamp, the next cut has the whole file.
    pub fn restamp(&mut self, name: String, stamp: Stamp) {
        self.frames.remove(&name);
        if self.state.stamps.insert(name, stamp) != Some(stamp)
            && let Err(error) = self.save()
        {
            debug!(%error, "a restart will journal a file whole");
        }
    }

    /// Writes all changes since the last cut into a segment, and returns the head. With `always`, even an empty segment.
    pub fn cut(&mut self, replica: &Arc<Replica>, always: bool) -> io::Result<Position> {
        match self.try_cut(replica, always) {
            // A file was deleted after it was listed.
            Err(e) if e.kind() == io::ErrorKind::NotFound => self.try_cut(replica, always),
            done => done,
        }
    }

    fn try_cut(&mut self, replica: &Arc<Replica>, always: bool) -> io::Result<Position> {
        let previous =
            self.head().ok_or_else(|| io::Error::other("the journal waits for its first backup"))?;
        let (made, found) = (now(), replica.versions()?);
        let mut stamps: BTreeMap<_, _> = found.iter().map(|one| (one.name.clone(), one.stamp)).collect();
        let mut versions = Vec::new();
        for one in found {
            let known = self.known(&one.name, one.stamp, one.frames);
            match (known != Some(one.frames)).then(|| replica.check_version(&one, known)) {
                // A damaged workspace neither replaces its good copy nor holds up the others. It fails the next backup.
                // So does a `hub.toml` that the operator has left unparsable.
                Some(Err(_)) if one.name.starts_with("workspaces/") || one.name == "hub.toml" => {
                    stamps.insert(one.name, Stamp::default());
                }
                Some(Err(error)) => return Err(error),
                _ => versions.push(one),
            }
        }
        let changed: Vec<&Version> =
            versions.iter().filter(|one| !self.has(&one.name, one.stamp, one.frames)).collect();
        if !always && changed.is_empty() && stamps == self.state.stamps {
            return Ok(previous);
        }
        if self.waiting_bytes() >= JOURNAL_SPOOL_BYTES_MAX {
            return Err(at(&self.dir)(io::Error::other("too many segments wait")));
        }
        let mut id = [0; 8];
        system::random::fill(&mut id).map_err(invalid)?;
        let position = Position { number: previous.number + 1, id: u64::from_be_bytes(id) | 1 };
        let (partial, _room) = (self.dir.join(PARTIAL), replica.reserve.lend());
        let write = || {
            let mut file = system::private_file().truncate(true).open(&partial)?;
            self.target.key.seal(&mut file, &mut |to| {
                let mut to = Writer::new(to, &Entry::Segment { position, previous, at: made })?;
                for one in &changed {
                    replica.copy(one, self.known(&one.name, one.stamp, one.frames), &mut to)?;
                }
                for name in self.state.stamps.keys().filter(|name| is_removed(name, &stamps)) {
                    to.entry(&Entry::Removal(name.clone()))?;
                }
                to.entry(&Entry::End(None))
            })?;
            file.sync_data()?;
            let bytes = file.metadata()?.len();
            fs::rename(&partial, self.path(position)).map(|()| bytes)
        };
        let bytes = write().inspect_err(|_| drop(fs::remove_file(&partial))).map_err(at(&self.dir))?;
        self.waiting.push_back((position, bytes));
        system::sync(&self.dir)?;
        self.frames =
            versions.into_iter().filter(|one| one.frames > 0).map(|one| (one.name, one.frames)).collect();
        if std::mem::replace(&mut self.state.stamps, stamps) != self.state.stamps {
            self.save()?;
        }
        Ok(position)
    }

    /// The segments that wait, the oldest first.
    pub fn waiting(&self) -> Vec<(Position, PathBuf)> {
        self.waiting.iter().map(|(position, _)| (*position, self.path(*position))).collect()
    }

    pub fn waiting_bytes(&self) -> u64 {
        self.waiting.iter().map(|(_, bytes)| bytes).sum()
    }

    pub fn note_shipped(&mut self, position: Position) -> io::Result<()> {
        let is_next = self.waiting.front().is_some_and(|(next, _)| *next == position);
        let Some(before) = self.shipped.filter(|_| is_next) else { return Ok(()) };
        // The empty file takes the segment's place in one step.
        fs::rename(self.path(before), self.path(position)).map_err(at(&self.dir))?;
        self.waiting.pop_front();
        self.shipped = Some(position);
        Ok(())
    }

    pub fn based(&self) -> Option<Timestamp> {
        self.shipped.and(self.state.based)
    }

    /// Whether the replica's folder was on another disk, and is now on the hub's own.
    pub fn is_unmounted(&self) -> bool {
        let folder =
            self.target.destination.folder().filter(|folder| Some(*folder) == self.state.mounted.as_deref());
        folder.is_some_and(|folder| system::is_same_disk(folder, &self.dir))
    }

    pub fn set_based(&mut self, made: Option<Timestamp>) -> io::Result<()> {
        let folder = self.target.destination.folder();
        self.state.mounted = folder
            .filter(|folder| folder.exists() && !system::is_same_disk(folder, &self.dir))
            .map(Path::to_owned);
        let before = std::mem::replace(&mut self.state.based, made);
        self.save().inspect_err(|_| self.state.based = before.max(made))
    }

    pub fn is_held(&self) -> bool {
        self.dir.join(HELD).exists()
    }

    pub fn set_held(&self, is_held: bool) -> io::Result<()> {
        match (self.is_held(), is_held) {
            (false, true) => fs::write(self.dir.join(HELD), []),
            (true, false) => fs::remove_file(self.dir.join(HELD)),
            _ => Ok(()),
        }
    }

    fn save(&self) -> io::Result<()> {
        write_new(&self.dir.join(STATE), &wire::encode(&self.state)).map_err(io::Error::other)
    }

    fn path(&self, Position { number, id }: Position) -> PathBuf {
        self.dir.join(format!("{number}-{id}"))
    }
}

/// A workspace whose folder is gone stays in the replica: the hub's own list says whether it was closed or lost.
fn is_removed(name: &str, present: &BTreeMap<String, Stamp>) -> bool {
    let workspace = name.strip_prefix("workspaces/").and_then(|rest| rest.split_once('/'));
    let is_whole = |id| {
        ["own.db", "keys/root"].iter().all(|file| present.contains_key(&format!("workspaces/{id}/{file}")))
    };
    // Without that key, the replica's copy of a store could not be read.
    let store = name.strip_suffix(crate::home::STORAGE_KEY).map(|home| format!("{home}own.db"));
    if store.is_some_and(|store| present.contains_key(&store)) {
        return false;
    }
    !present.contains_key(name) && workspace.is_none_or(|(id, _)| is_whole(id))
}

/// The segments in the spool, with their lengths.
fn segments(dir: &Path) -> io::Result<BTreeMap<Position, u64>> {
    let parse = |name: &str| {
        let (number, id) = name.split_once('-')?;
        Some(Position { number: number.parse().ok()?, id: id.parse().ok()? })
    };
    let mut all = BTreeMap::new();
    for entry in fs::read_dir(dir)? {
        let entry = entry?;
        if let Some(position) = entry.file_name().to_str().and_then(parse) {
            all.insert(position, entry.metadata()?.len());
        }
    }
    Ok(all)
}
