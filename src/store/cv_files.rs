//! The folder `cvs/`: each part of a received CV is a sealed file, named by a serial number, that never changes.
//!
//! A file is durable before its row commits, and is deleted after its row. Whatever has no row is swept, also when the store
//! opens, so a kill leaves nothing behind. The length of `cvs.tally` is the highest serial that was written. From that alone
//! a hub's journal learns which files are new, and no serial is used twice.
//!
//! A row whose `bytes` are not empty holds its part itself: sealed in an archive, and otherwise plain, without a `serial`.

use std::{
    collections::BTreeSet,
    fs::{self, File},
    io::{self, Read, Write},
    path::{Path, PathBuf},
    sync::{
        Arc,
        atomic::{AtomicBool, AtomicU64, Ordering::Relaxed},
    },
};

use knackmesh_protocol::at_rest::{HEAD_BYTES, StorageKey};
use rusqlite::{Connection, hooks::Action, params};
use tracing::warn;

use super::{Store, StoreError, database::Database, integer, natural};
use crate::{
    home::{CV_TALLY, CVS, Home, write_new},
    system,
};

/// `head` is how the file begins, so that no other file passes for it.
pub(super) const TABLES: &str = "
    alter table attachment_parts add column serial integer;
    alter table attachment_parts add column head blob;";

/// So many parts are moved in one transaction.
const BATCH: usize = 32;

/// Only the thread that changes the store changes its counters.
pub(super) struct CvFolder {
    dir: PathBuf,
    key: StorageKey,
    /// The highest serial that a row or a file has had.
    given: AtomicU64,
    /// The highest that a file has had.
    written: AtomicU64,
    tally: AtomicU64,
    /// A file may have lost its row.
    is_unswept: Arc<AtomicBool>,
}

/// Where a part is: the columns `bytes`, `serial` and `head`.
pub(super) struct StoredPart(pub Vec<u8>, pub Option<i64>, pub Option<Vec<u8>>);

/// The file of a CV that is damaged or missing.
#[derive(Debug, PartialEq, Eq)]
pub struct LostCv(pub PathBuf);

impl CvFolder {
    pub fn open(database: &Database, home: &Home, key: StorageKey) -> Result<Self, StoreError> {
        let is_unswept = Arc::new(AtomicBool::new(true));
        let flag = is_unswept.clone();
        database.read(|c| {
            c.update_hook(Some(move |action: Action, _: &str, table: &str, _: i64| {
                if table == "attachment_parts" && action == Action::SQLITE_DELETE {
                    flag.store(true, Relaxed);
                }
            }))
        })?;
        let tally = fs::metadata(home.dir().join(CV_TALLY)).map_or(0, |file| file.len());
        let highest = |rows: &str| {
            let sql = format!("select coalesce(max(serial), 0) from attachment_parts where {rows}");
            match database.scalar::<i64>(&sql, []) {
                // A damaged table must not keep the others from opening.
                Err(StoreError::Damaged(_)) => Ok(AtomicU64::new(tally)),
                found => found.map(|serial| AtomicU64::new(natural(serial).max(tally))),
            }
        };
        let (given, written) = (highest("true")?, highest("length(bytes) = 0")?);
        Ok(CvFolder { dir: home.dir().join(CVS), key, given, written, tally: tally.into(), is_unswept })
    }

    fn path(&self, serial: u64) -> PathBuf {
        self.dir.join(serial.to_string())
    }

    /// Writes a sealed part. It keeps an earlier serial if the journal has not seen another file under that.
    fn add(&self, sealed: &[u8], earlier: Option<u64>) -> Result<StoredPart, StoreError> {
        let stored = |serial| {
            StoredPart(Vec::new(), Some(integer(serial)), sealed.get(..HEAD_BYTES).map(<[u8]>::to_vec))
        };
        let serial = match earlier {
            Some(serial) if serial > self.tally.load(Relaxed) => serial,
            Some(serial) if fs::read(self.path(serial)).is_ok_and(|there| there == sealed) => {
                return Ok(stored(serial));
            }
            _ => self.given.fetch_add(1, Relaxed) + 1,
        };
        let path = self.path(serial);
        let write = || -> io::Result<()> {
            system::create_private_dir(&self.dir)?;
            let mut file = system::private_file().truncate(true).open(&path)?;
            file.write_all(sealed).and_then(|()| file.sync_all())
        };
        write().inspect_err(|_| drop(fs::remove_file(&path))).map_err(|e| StoreError::of_file(&path, &e))?;
        self.written.fetch_max(serial, Relaxed);
        Ok(stored(serial))
    }

    /// Makes the names of new files durable, and counts them. It precedes each commit.
    pub fn publish(&self) -> Result<(), StoreError> {
        let (written, before) = (self.written.load(Relaxed), self.tally.load(Relaxed));
        if written == before {
            return Ok(());
        }
        let tally = self.dir.with_file_name(CV_TALLY);
        let count = || -> io::Result<()> {
            system::create_private_dir(&self.dir).and_then(|()| system::sync(&self.dir))?;
            let file = system::private_file().truncate(false).open(&tally)?;
            file.set_len(written).and_then(|()| file.sync_all())?;
            self.dir.parent().filter(|_| before == 0).map_or(Ok(()), system::sync)
        };
        count().map_err(|e| StoreError::of_file(&tally, &e))?;
        self.tally.store(written, Relaxed);
        Ok(())
    }

    /// Notes that a file may have no row.
    pub fn suspect_orphans(&self) {
        self.is_unswept.store(true, Relaxed);
    }

    /// Deletes the files without a row, if there may be any. Within a transaction it waits for the end of that.
    pub fn sweep(&self, connection: &Connection) -> io::Result<()> {
        if !connection.is_autocommit() || !self.is_unswept.load(Relaxed) {
            return Ok(());
        }
        let files = serials_in(&self.dir)?;
        if !files.is_empty() {
            let rows = || -> rusqlite::Result<BTreeSet<i64>> {
                let sql = "select serial from attachment_parts where serial is not null";
                connection.prepare_cached(sql)?.query_map([], |row| row.get(0))?.collect()
            };
            let kept = rows().map_err(io::Error::other)?;
            for serial in files.into_iter().filter(|serial| !kept.contains(&integer(*serial))) {
                fs::remove_file(self.path(serial))?;
            }
        }
        self.is_unswept.store(false, Relaxed);
        Ok(())
    }

    pub fn dir(&self) -> &Path {
        &self.dir
    }
}

impl Database {
    /// Prepares the row of a received part. A store without the folder keeps the part in that row.
    pub fn store_part(&self, bytes: &[u8]) -> Result<StoredPart, StoreError> {
        match self.cvs.as_ref().filter(|_| !self.read_only) {
            Some(cvs) => cvs.add(&cvs.key.seal(bytes).ok_or(StoreError::Entry("attachment_parts"))?, None),
            None => Ok(StoredPart(bytes.to_vec(), None, None)),
        }
    }

    pub fn load_part(&self, part: StoredPart) -> Result<Result<Vec<u8>, LostCv>, StoreError> {
        let (mut sealed, serial, head) = match part {
            StoredPart(bytes, Some(serial), Some(head)) => (bytes, natural(serial), head),
            StoredPart(bytes, ..) => return Ok(Ok(bytes)),
        };
        let path = self.cvs.as_ref().map_or(Path::new(CVS), CvFolder::dir).join(serial.to_string());
        if sealed.is_empty() {
            sealed = read(&path).map_err(|e| StoreError::of_file(&path, &e))?.unwrap_or_default();
        }
        let key = self.key.as_ref().filter(|_| sealed.starts_with(&head));
        Ok(key
            .and_then(|key| key.open(&sealed))
            .ok_or(LostCv(path))
            .inspect_err(|_| self.note_lost_cv(serial)))
    }

    /// Makes files of the received parts that rows hold, and commits.
    pub fn move_cvs_out(&self) -> Result<(), StoreError> {
        let Some(cvs) = &self.cvs else { return Ok(()) };
        let sql = "select rowid from attachment_parts
            where length(bytes) > 0 and number in (select number from inquiries where sent = 1)
            order by serial nulls last, rowid";
        for batch in self.column::<i64>(sql, [])?.chunks(BATCH) {
            for row in batch {
                let sql = "select bytes, serial from attachment_parts where rowid = ?1";
                let StoredPart(bytes, serial, head) =
                    match self.row::<(Vec<u8>, Option<i64>)>(sql, [*row], |row| row.try_into())? {
                        Some((sealed, Some(serial))) => cvs.add(&sealed, Some(natural(serial)))?,
                        Some((plain, None)) => self.store_part(&plain)?,
                        None => continue,
                    };
                let sql = "update attachment_parts set bytes = ?2, serial = ?3, head = ?4 where rowid = ?1";
                self.execute(sql, params![row, bytes, serial, head])?;
            }
            self.commit()?;
        }
        // A part that could not keep its serial has left a damaged file.
        self.sweep_cvs()
    }

    /// Copies the files below `home` into their rows, so that the database can travel alone, and commits. It needs no key.
    pub fn take_cvs_in(&self, home: &Path) -> Result<(), StoreError> {
        let sql =
            "select rowid, serial, head from attachment_parts where serial is not null and length(bytes) = 0";
        for batch in self.rows::<(i64, i64, Vec<u8>)>(sql, [], |row| row.try_into())?.chunks(BATCH) {
            for (row, serial, head) in batch {
                let path = home.join(CVS).join(serial.to_string());
                match read(&path).map_err(|e| StoreError::of_file(&path, &e))? {
                    Some(sealed) if sealed.starts_with(head) => {
                        let sql = "update attachment_parts set bytes = ?2 where rowid = ?1";
                        self.execute(sql, params![row, sealed])?;
                    }
                    _ => warn!(file = %path.display(), "a backup lacks a CV that is damaged or missing"),
                }
            }
            self.execute("update sealing set is_compact = 0", [])?;
            self.commit()?;
        }
        Ok(())
    }
}

/// A file that a row refers to.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct CvFile {
    pub serial: u64,
    head: Vec<u8>,
    conversation: u64,
}

impl CvFile {
    /// Those of a store. One of an earlier format has none.
    pub fn all(connection: &Connection) -> rusqlite::Result<Vec<CvFile>> {
        if connection.pragma_query_value(None, "user_version", |row| row.get::<_, u32>(0))?
            != crate::FORM.version()
        {
            return Ok(Vec::new());
        }
        let sql = "select serial, head, number from attachment_parts where serial is not null and length(bytes) = 0";
        let mut statement = connection.prepare(sql)?;
        let rows = statement.query_map([], |row| {
            Ok(CvFile { serial: natural(row.get(0)?), head: row.get(1)?, conversation: natural(row.get(2)?) })
        })?;
        rows.collect()
    }

    /// Its sealed bytes below `home`, if they are authentic.
    pub fn authentic(&self, home: &Path, key: &StorageKey) -> io::Result<Option<Vec<u8>>> {
        let sealed = read(&home.join(CVS).join(self.serial.to_string()))?;
        Ok(sealed.filter(|sealed| sealed.starts_with(&self.head) && key.open(sealed).is_some()))
    }
}

/// What a repair has done about a store's CVs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RepairedCvs {
    /// How many files were taken from the replica.
    pub restored: usize,
    /// The conversations whose CV it lacked. They show it as lost.
    pub lost: BTreeSet<u64>,
}

impl Store {
    /// Replaces each damaged or missing file by that of a `copy` of the home. A CV without one is given up, since it
    /// would fail every later backup.
    pub(super) fn repair_cvs(&self, home: &Home, copy: Option<&Path>) -> io::Result<RepairedCvs> {
        let (mut repaired, dir) = (RepairedCvs::default(), home.dir().join(CVS));
        let Some(key) = &self.database.key else { return Ok(repaired) };
        system::create_private_dir(&dir)?;
        for file in self.database.read(CvFile::all).map_err(io::Error::other)? {
            if file.authentic(home.dir(), key)?.is_some() {
                continue;
            }
            if let Some(good) = copy.map(|copy| file.authentic(copy, key)).transpose()?.flatten() {
                write_new(&dir.join(file.serial.to_string()), &good).map_err(io::Error::other)?;
                repaired.restored += 1;
            } else {
                repaired.lost.insert(file.conversation);
            }
        }
        system::sync(&dir)?;
        let given_up = repaired.lost.iter().try_for_each(|number| self.inquiries.give_up_attachment(*number));
        given_up.and_then(|()| self.flush()).map_err(io::Error::other)?;
        Ok(repaired)
    }
}

/// Makes the `own.db` of a closed home whole without its folder of CVs.
pub(super) fn take_into_store(home: &Home) -> Result<(), StoreError> {
    let database = Database::unmigrated(&home.own())?;
    database.take_cvs_in(home.dir()).and_then(|()| database.checkpoint())
}

/// The bytes of a home's CV files.
#[doc(hidden)]
pub fn cv_bytes(home: &Home) -> u64 {
    let entries = fs::read_dir(home.dir().join(CVS)).into_iter().flatten();
    entries.filter_map(|entry| entry.ok()?.metadata().ok()).map(|file| file.len()).sum()
}

pub(super) fn serials_in(dir: &Path) -> io::Result<Vec<u64>> {
    let entries = match fs::read_dir(dir) {
        Err(e) if e.kind() == io::ErrorKind::NotFound => return Ok(Vec::new()),
        entries => entries?.collect::<io::Result<Vec<_>>>()?,
    };
    Ok(entries.iter().filter_map(|entry| entry.file_name().to_str()?.parse().ok()).collect())
}

/// `None` for a file that is gone or cannot be read. An error is one that another attempt may cure.
pub(super) fn read(path: &Path) -> io::Result<Option<Vec<u8>>> {
    let mut bytes = Vec::new();
    match File::open(path).map(|mut file| file.read_to_end(&mut bytes)) {
        Ok(Ok(_)) => Ok(Some(bytes)),
        Err(e) if e.kind() == io::ErrorKind::NotFound => Ok(None),
        Err(e) if e.kind() != io::ErrorKind::PermissionDenied => Err(e),
        Ok(Err(error)) | Err(error) => {
            warn!(%error, file = %path.display(), "a CV cannot be read");
            Ok(None)
        }
    }
}

#[cfg(test)]
pub(crate) mod tests;
