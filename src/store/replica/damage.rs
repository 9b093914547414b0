//! Finding damaged databases, so that none supersedes its good copy in the replica.
//!
//! A finding is a file beside the database. So it outlasts the process, and `knack doctor` sees it.

use std::{
    fs, io,
    path::{Path, PathBuf},
    sync::Arc,
};

use knackmesh_host::clock::now;
use knackmesh_protocol::{
    hub::rules::TrustedTime,
    limits::{HUB_BACKUP_EVERY_MS, HUB_BACKUPS_KEPT},
    time::Timestamp,
    wire,
};
use rusqlite::{Connection, ErrorCode};
use serde::{Deserialize, Serialize};
use tracing::warn;

use super::{
    Replica, at, invalid, lock,
    sources::{Stamp, Tap, homes},
    wal,
};
use crate::{
    cv_files::CvFile,
    database::{beside, has_log, immutable},
    home::Home,
    system,
};

pub(super) const MARK: &str = "-damaged";
/// The database that a repair has replaced, and the file that says when it is deleted.
const ASIDE: &str = "-before-repair";
const ASIDE_EXPIRES: &str = "-before-repair-expires";
/// As long as a daily backup is kept.
const ASIDE_KEPT_MS: u64 = HUB_BACKUPS_KEPT as u64 * HUB_BACKUP_EVERY_MS;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum Damage {
    /// The file with this stamp is malformed. It is checked again once it has changed.
    Pages(Stamp),
    /// A committed frame failed its checksum. No later check can see what became of it, so only a repair ends this.
    Log,
    /// The database is whole, and the file of a CV with this serial is damaged or missing. There may be more.
    Cv(u64),
}

impl Damage {
    pub fn of(database: &Path) -> Option<Damage> {
        let bytes = fs::read(beside(database, MARK)).ok()?;
        Some(wire::decode_kept(&bytes).unwrap_or(Damage::Pages(Stamp::default())))
    }

    /// Returns the error that names the database.
    pub fn record(self, database: &Path) -> io::Error {
        if Damage::of(database).is_none_or(|known| known != self && known != Damage::Log)
            && let Err(error) = fs::write(beside(database, MARK), wire::encode(&self))
        {
            warn!(%error, file = %database.display(), "a damaged store was not marked");
        }
        let file = match self {
            Damage::Cv(serial) => database.with_file_name(crate::home::CVS).join(serial.to_string()),
            Damage::Pages(_) | Damage::Log => database.to_owned(),
        };
        invalid(format!("{} is damaged", file.display()))
    }
}

/// The homes of a hub in whose stores damage was found.
pub fn damaged_homes(hub: &Home) -> io::Result<Vec<Home>> {
    let mut all = homes(hub)?;
    all.retain(|home| Damage::of(&home.own()).is_some());
    Ok(all)
}

impl Replica {
    /// Checks the stores of `homes` while the hub goes on. All are checked, and the first failure is returned.
    pub fn check_stores(self: &Arc<Self>, homes: &[Home]) -> io::Result<()> {
        let check = |home: &Home| {
            self.frozen(&home.own(), |tap, frames| tap.check(frames).and_then(|()| tap.check_cvs(home)))
        };
        Vec::from_iter(homes.iter().map(check)).into_iter().collect()
    }

    /// The same for the hub, its profiles and its workspaces.
    pub fn check_all_stores(self: &Arc<Self>) -> io::Result<()> {
        self.check_stores(&homes(&self.root)?)
    }
}

impl Tap {
    /// SQLite has met damage. The hub's next check confirms that, or withdraws it.
    pub fn note_damage(&self) {
        if self.is_of_hub() && Damage::of(&self.path).is_none() {
            Damage::Pages(Stamp::default()).record(&self.path);
        }
    }

    /// Checks the database and so many frames of its log. No checkpoint of this process may run meanwhile.
    pub(super) fn check(&self, frames: u32) -> io::Result<()> {
        let (path, turn) = (&self.path, self.checking());
        let (_turn, stamp) = (lock(&turn), self.stamp());
        let has_header = self.has_header()?;
        let known = Damage::of(path);
        if let Some(damage) = known.filter(|known| [Damage::Log, Damage::Pages(stamp)].contains(known)) {
            return Err(damage.record(path));
        }
        self.check_log(frames)?;
        // The file alone is malformed after a kill during a checkpoint, and the log may replace a damaged page.
        let is_sound = has_header
            && (is_whole(path)? || frames > 0 && verdict(self.with_log(integrity)?).map_err(at(path))?)
            && self.matches_sums(stamp)?;
        self.require_unchanged(stamp)?;
        match (is_sound, known) {
            (false, _) => Err(Damage::Pages(stamp).record(path)),
            (true, None | Some(Damage::Cv(_))) => Ok(()),
            (true, Some(_)) => fs::remove_file(beside(path, MARK)).map_err(at(path)),
        }
    }

    /// A reader has met such a file. The hub's next check confirms that, or withdraws it.
    pub fn note_lost_cv(&self, serial: u64) {
        if self.is_of_hub() && Damage::of(&self.path).is_none() {
            Damage::Cv(serial).record(&self.path);
        }
    }

    /// Authenticates the file of each CV of a whole database. No checkpoint of this process may run meanwhile.
    fn check_cvs(&self, home: &Home) -> io::Result<()> {
        let (path, turn) = (&self.path, self.checking());
        let (_turn, known) = (lock(&turn), Damage::of(path));
        let mut files = self.cv_files()?;
        // A lasting finding must not cost the reading of all the others.
        files.sort_by_key(|file| known != Some(Damage::Cv(file.serial)));
        if !files.is_empty() {
            let key = home.storage_key().map_err(io::Error::other)?;
            // Under another key every file would look damaged.
            crate::encryption::check_key(home).map_err(io::Error::other)?;
            let key = key.ok_or_else(|| at(home.dir())(invalid("its storage key is missing")))?;
            for file in files {
                // It may have been erased meanwhile.
                if file.authentic(home.dir(), &key)?.is_none() && self.cv_files()?.contains(&file) {
                    return Err(Damage::Cv(file.serial).record(path));
                }
            }
        }
        match known {
            Some(Damage::Cv(_)) => remove_if_there(&beside(path, MARK)).map_err(at(path)),
            _ => Ok(()),
        }
    }

    /// As of the last commit. A large store that never had a CV is not copied for this.
    fn cv_files(&self) -> io::Result<Vec<CvFile>> {
        let alone = immutable(&self.path).and_then(|connection| CvFile::all(&connection));
        let has_tally = self.path.with_file_name(crate::home::CV_TALLY).exists();
        if has_log(&self.path)? && (has_tally || !alone.as_ref().is_ok_and(Vec::is_empty)) {
            return self.with_log(CvFile::all)?.map_err(io::Error::other);
        }
        alone.map_err(io::Error::other)
    }

    /// SQLite verifies checksums only when it recovers a log, not when it reads or checkpoints one.
    pub(super) fn check_log(&self, frames: u32) -> io::Result<()> {
        let path = &self.path;
        // Another process may restart the log of a database that is not open here.
        if frames > 0
            && self.is_open()
            && wal::committed_frames(path).map_err(at(path))? < frames
            && beside(path, "-wal").exists()
        {
            return Err(Damage::Log.record(path));
        }
        Ok(())
    }

    /// Reads a copy, since only the connection that has locked a database can read it with its log.
    fn with_log<T>(&self, read: fn(&Connection) -> rusqlite::Result<T>) -> io::Result<rusqlite::Result<T>> {
        let bytes = fs::metadata(&self.path)?.len() + fs::metadata(beside(&self.path, "-wal"))?.len();
        // A full disk interrupts checkpoints, and must not prevent the backup that saves the hub.
        let is_tight = system::disk_space(&self.path).is_some_and(|(free, _)| free / 2 < bytes);
        let memory = is_tight.then(system::memory_dir).transpose()?;
        let dir =
            memory.as_ref().map_or_else(|| beside(&self.path, "-check"), |dir| dir.path().join("check"));
        let copy = dir.join("copy.db");
        let check = || -> io::Result<rusqlite::Result<T>> {
            system::create_private_dir(&dir)?;
            self.copy_file(&mut system::private_file().truncate(true).open(&copy)?)?;
            fs::copy(beside(&self.path, "-wal"), beside(&copy, "-wal"))?;
            Ok(Connection::open(&copy).and_then(|connection| {
                connection.execute_batch("pragma locking_mode = exclusive; pragma synchronous = off")?;
                read(&connection)
            }))
        };
        let (checked, removed) = (check(), fs::remove_dir_all(&dir));
        checked.and_then(|found| removed.map(|()| found)).map_err(at(&self.path))
    }
}

/// The frames that SQLite recovers from the log of a hub's database that this process has not written to.
pub(super) fn recover(database: &Path) -> io::Result<wal::Recovered> {
    let found = wal::recover(database)?;
    // A log that another process writes can look so for an instant.
    if found.loses_commits && wal::recover(database)? == found {
        Damage::Log.record(database);
    }
    Ok(found)
}

/// The stores of a hub that nobody has open, and that are damaged.
pub(super) fn find_in_closed(hub: &Home) -> io::Result<Vec<Home>> {
    let mut damaged = Vec::new();
    for home in homes(hub)? {
        if !is_whole(&home.own())? {
            damaged.push(home);
        }
    }
    Ok(damaged)
}

/// Replaces a database by `good`. Returns where the damaged one is kept.
pub(super) fn replace(database: &Path, good: &Path) -> io::Result<PathBuf> {
    let (aside, log) = (beside(database, ASIDE), beside(database, "-wal"));
    system::sync(good)?;
    // Each step leaves a database with its mark, so that a repair that was killed can be repeated.
    Damage::Log.record(database);
    let expires = now().plus_ms(ASIDE_KEPT_MS).to_rfc3339_seconds();
    fs::write(beside(database, ASIDE_EXPIRES), expires)?;
    system::sync(&beside(database, ASIDE_EXPIRES))?;
    // An earlier repair's log would otherwise get the later date.
    remove_if_there(&beside(&aside, "-wal"))?;
    fs::copy(database, &aside)?;
    if log.exists() {
        fs::rename(log, beside(&aside, "-wal"))?;
    }
    fs::rename(good, database)?;
    system::sync(database.parent().unwrap_or(database))?;
    fs::remove_file(beside(database, MARK)).map(|()| aside)
}

/// Deletes the database that a repair has replaced once it has expired, since it holds data that may have been erased since.
pub fn expire_damaged_copy(home: &Home, time: TrustedTime) {
    let (aside, date) = (beside(&home.own(), ASIDE), beside(&home.own(), ASIDE_EXPIRES));
    let Ok(expires) = fs::read_to_string(&date) else { return };
    if expires.parse::<Timestamp>().ok().is_none_or(|at| time.has_reached(at))
        && let Err(error) =
            [&beside(&aside, "-wal"), &aside, &date].into_iter().try_for_each(|file| remove_if_there(file))
    {
        warn!(%error, file = %aside.display(), "a damaged store that has expired was not deleted");
    }
}

pub(super) fn remove_if_there(file: &Path) -> io::Result<()> {
    fs::remove_file(file).or_else(|e| if e.kind() == io::ErrorKind::NotFound { Ok(()) } else { Err(e) })
}

/// Whether the file, without its log, is a well-formed database. It takes no lock.
fn is_whole(database: &Path) -> io::Result<bool> {
    verdict(immutable(database).and_then(|connection| integrity(&connection))).map_err(at(database))
}

fn integrity(connection: &Connection) -> rusqlite::Result<bool> {
    connection.query_row("pragma integrity_check(1)", [], |row| row.get(0)).map(|found: String| found == "ok")
}

fn verdict(checked: rusqlite::Result<bool>) -> io::Result<bool> {
    checked.or_else(|error| match error.sqlite_error_code() {
        Some(ErrorCode::DatabaseCorrupt | ErrorCode::NotADatabase | ErrorCode::TooBig) => Ok(false),
        _ => Err(io::Error::other(error)),
    })
}
