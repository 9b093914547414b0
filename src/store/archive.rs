//! A whole home in one file, to be kept elsewhere: `own.db` with its CVs in their rows, and a table of the home's other files.
//!
//! What an old copy does not know of must not come back or be given out twice. So a restored home has nothing published, takes its
//! single-use keys for given and its copies for used, and signs above whatever the home signed before. What it issued goes on in new
//! status lists; the old ones lack what was revoked since, until the published ones were read ([`super::Issued::merge`]).
//! A restored hub replays its log of endings. Without that it has no series, shares, status lists or e-mail addresses.

use std::{
    collections::BTreeMap,
    path::{Path, PathBuf},
};

use knackmesh_protocol::{
    hub::{
        HubAddress,
        endings::EndingLog,
        rules::{Hub, Settings},
    },
    id::{Id, NodeId},
    key::SecretKey,
    time::Timestamp,
    wire,
};
use rusqlite::params;
use serde::{Deserialize, Serialize};

use super::{FORM, Store, StoreError, database::Database, home::STORAGE_KEY, natural, records};

/// The numbers from which the keys of further profiles derive.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub struct ProfileNumbers {
    pub next: u32,
    /// After a restore, until the hubs were asked: the first that the backup did not know.
    pub lost_from: Option<u32>,
}

/// Gives a hub's log of endings, by the name of its file and the path at which the hub wrote it.
pub type FindLog<'a> = &'a mut dyn FnMut(&str, Option<PathBuf>) -> Option<EndingLog>;

/// From when a restored home is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Restored {
    /// When it was restored.
    pub at: Timestamp,
    /// When the backup was made.
    pub made: Timestamp,
}

impl Store {
    /// Writes the whole home to `to`, which must not exist: all that is kept here, and `files` by their names.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn archive(
        &self,
        to: &Path,
        files: &BTreeMap<String, Vec<u8>>,
        now: Timestamp,
    ) -> Result<(), StoreError> {
        self.flush()?;
        self.database.copy(to)?;
        let (archive, mut files) = (Database::unmigrated(to)?, files.clone());
        // Its file may have been lost since the store was opened.
        let key = self.database.key.as_ref().map(|key| wire::hex(&key.seed()).into_bytes());
        files.extend(key.map(|digits| (STORAGE_KEY.to_owned(), digits)));
        if let Some(home) = self.database.cvs.as_ref().and_then(|cvs| cvs.dir().parent()) {
            archive.take_cvs_in(home)?;
        }
        add_files(&archive, &files, now, false)
    }

    /// When the last backup was made.
    ///
    /// # Errors
    /// When the entry is damaged.
    pub fn backed_up(&self) -> Result<Option<Timestamp>, StoreError> {
        self.get(records::BACKED_UP)
    }

    /// From which backup the home was restored, if it was.
    ///
    /// # Errors
    /// When the entry is damaged.
    pub fn restored(&self) -> Result<Option<Restored>, StoreError> {
        self.get(records::RESTORED)
    }
}

/// Makes the copy of an `own.db` at `path` into an archive with `files` and the CVs beside it. One that `is_move` is the only copy in
/// use, and is not out of date when it is unpacked.
pub fn pack(
    path: &Path,
    files: &BTreeMap<String, Vec<u8>>,
    now: Timestamp,
    is_move: bool,
) -> Result<(), StoreError> {
    let archive = Database::open(path, &FORM)?;
    path.parent().map_or(Ok(()), |home| archive.take_cvs_in(home))?;
    add_files(&archive, files, now, is_move)
}

/// [`pack`] for an open copy of any format, without CVs.
pub(super) fn add_files(
    archive: &Database,
    files: &BTreeMap<String, Vec<u8>>,
    now: Timestamp,
    is_move: bool,
) -> Result<(), StoreError> {
    archive.write(|c| {
        c.execute_batch("create table files (name text primary key, bytes blob not null) strict")?;
        let mut insert = c.prepare("insert into files (name, bytes) values (?1, ?2)")?;
        files.iter().try_for_each(|(name, bytes)| insert.execute(params![name, bytes]).map(drop))
    })?;
    archive.set(if is_move { records::MOVING } else { records::ARCHIVED }, &now)?;
    archive.commit()?;
    archive.checkpoint()
}

/// Adds a file to the archive at `path`.
///
/// # Errors
/// When the disk refuses.
pub fn add_to_archive(path: &Path, name: &str, bytes: &[u8]) -> Result<(), StoreError> {
    let archive = Database::open(path, &FORM)?;
    archive.write(|c| c.execute("insert into files (name, bytes) values (?1, ?2)", params![name, bytes]))?;
    archive.commit()?;
    archive.checkpoint()
}

/// The received CVs that the archive at `path` lacks, or holds damaged: the serial of each such file, and its inquiry.
#[doc(hidden)]
pub fn lost_cvs(path: &Path) -> Result<Vec<(u64, u64)>, StoreError> {
    let mut archive = Database::open(path, &FORM)?;
    let key = archive.cell::<Vec<u8>>("select bytes from files where name = ?1", [STORAGE_KEY])?;
    archive.unlock_archive(&BTreeMap::from_iter(key.map(|digits| (STORAGE_KEY.to_owned(), digits))))?;
    let Some(key) = &archive.key else { return Ok(Vec::new()) };
    archive.read(|c| {
        let sql =
            "select serial, number, bytes from attachment_parts where serial is not null order by serial";
        let (mut statement, mut lost) = (c.prepare(sql)?, Vec::new());
        let mut rows = statement.query([])?;
        while let Some(row) = rows.next()? {
            if key.open(&row.get::<_, Vec<u8>>(2)?).is_none() {
                lost.push((natural(row.get(0)?), natural(row.get(1)?)));
            }
        }
        Ok(lost)
    })
}

/// Makes the archive at `path` into an `own.db` that knows that it is old, and returns the files that were in it.
///
/// # Errors
/// When it is no archive of a home, or the disk refuses.
pub fn unpack(path: &Path, now: Timestamp, series: u64) -> Result<BTreeMap<String, Vec<u8>>, StoreError> {
    Ok(unpack_with(path, now, series, &mut |_, _| None)?.0)
}

/// The same with a hub's log. Also says whether that was replayed.
pub fn unpack_with(
    path: &Path,
    now: Timestamp,
    series: u64,
    find_log: FindLog<'_>,
) -> Result<(BTreeMap<String, Vec<u8>>, bool), StoreError> {
    super::snapshot::to_archive(path)?;
    let mut archive = Database::open(path, &FORM)?;
    let files: BTreeMap<String, Vec<u8>> = archive.read(|c| {
        c.prepare("select name, bytes from files")?
            .query_map([], |row| Ok((row.get(0)?, row.get(1)?)))?
            .collect()
    })?;
    archive.unlock_archive(&files)?;
    archive.write(|c| c.execute_batch("drop table files"))?;
    let store = Store::over(archive);
    let mut is_replayed = false;
    if store.get(records::MOVING)?.is_some() {
        store.remove(records::MOVING)?;
    } else {
        if let Some(hub) = hub_of(&files) {
            let (made, mut table) =
                (store.get(records::ARCHIVED)?.unwrap_or(Timestamp::EPOCH), store.mailboxes());
            let log = find_log(&hub.log_name(), store.get(records::ENDINGS_FILE)?);
            is_replayed = hub
                .restore(&mut table, now, made, log.as_ref())
                .map_err(|_| StoreError::Entry("hub_rows"))?;
            table.commit()?;
        }
        mark_restored(&store, now, series)?;
    }
    store.flush()?;
    store.database.clear_all_slack()?;
    Ok((files, is_replayed))
}

/// The rules of the hub that a home runs. A restore depends on none of its settings.
fn hub_of(files: &BTreeMap<String, Vec<u8>>) -> Option<Hub> {
    let seed: Id = std::str::from_utf8(files.get("keys/node")?).ok()?.trim().parse().ok()?;
    let key = SecretKey::from_seed(seed.0);
    let settings = Settings::new(HubAddress::of(NodeId::of(&key.public())));
    files.contains_key("hub.toml").then(|| Hub::new(key, settings))
}

/// Tells a store that it is an old copy, by the restore rule of each record. The caller flushes it.
pub fn mark_restored(store: &Store, now: Timestamp, series: u64) -> Result<(), StoreError> {
    let made = store.get(records::ARCHIVED)?.unwrap_or(Timestamp::EPOCH);
    records::Restoration { now, made, series }.apply(store)
}
