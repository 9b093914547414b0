//! Summaries and tombstones, one for each view, in an SQLite file of the network's folder.
//!
//! Each row repeats the header of its item in columns, so that a start and a count decode no summary. SQLite has no checksums: a row
//! carries its own. Damage that is found is marked in the folder, which is then replaced when it is next opened.

use std::{
    fs,
    path::{Path, PathBuf},
    sync::{Arc, Mutex, MutexGuard, PoisonError, Weak},
};

use knackmesh_protocol::{
    id::Id, key::PublicKey, limits::CLOCK_SKEW_MAX_MS, message::Item, peer::SummaryHeader, signed::Signed,
    summary::Summary, time::Timestamp,
};
use rusqlite::{Params, Row, params};
use tracing::debug;

use super::{
    StoreError,
    database::{Database, Form},
    flusher::Flusher,
    integer, natural,
};

pub(super) const FILE: &str = "items.db";
/// An empty file that marks the folder as damaged.
const DAMAGED: &str = "damaged";
const TABLE: &str = "items";

/// `headers` covers a start. `leases` is a fifth of its size, and covers a count.
const FORM: Form = Form {
    first: 1,
    convert: |_, _| Ok(()),
    tables: &["
        create table items (
            serial integer primary key autoincrement, view blob not null unique, kind integer not null, id blob not null,
            sequence integer not null, issued integer not null, expires integer not null, checksum integer not null,
            item blob not null
        ) strict;
        create index headers on items (kind, expires, issued, view, id, sequence);
        create index leases on items (kind, expires, issued);"],
    // The step to format 2 only clears what earlier releases have left in the pages.
    later: &[&[]],
};

/// The values of `kind`.
const PUBLIC: i64 = 0;
const RESTRICTED: i64 = 1;
const TOMBSTONE: i64 = 2;

/// The system caches the file, so SQLite need only hold the upper levels of its trees: 2 MiB.
const CACHE: &str = "pragma cache_size = -2048";

pub(super) struct ItemTable {
    file: Arc<Committed>,
    flusher: Flusher,
}

/// Reads items on another thread. It does not keep the file open, and finds nothing once that is closed.
#[derive(Default)]
pub struct ItemReader(Weak<Committed>);

impl ItemReader {
    /// The id of a view's summary, which is not decoded; `None` for a tombstone.
    pub fn summary_id(&self, view: &PublicKey) -> Result<Option<Id>, StoreError> {
        self.id("select id from items where view = ?1 and kind = ?2", params![view.as_bytes(), PUBLIC])
    }

    /// The id of the item that was stored last.
    pub fn last_id(&self) -> Result<Option<Id>, StoreError> {
        self.id("select id from items order by serial desc limit 1", [])
    }

    fn id(&self, sql: &str, params: impl Params) -> Result<Option<Id>, StoreError> {
        let file = self.0.upgrade().ok_or_else(|| StoreError::Refused("the file is closed".to_owned()))?;
        Ok(file.marking(file.database.cell(sql, params))?.map(Id))
    }

    /// The summary of a view; `None` for a tombstone.
    pub fn summary(&self, view: &PublicKey) -> Result<Option<Signed<Summary>>, StoreError> {
        let item = self.0.upgrade().map_or(Ok(None), |file| file.get(view))?;
        Ok(item.as_ref().and_then(Item::summary).cloned())
    }
}

struct Committed {
    dir: PathBuf,
    database: Database,
    /// Why a commit failed. That undid changes which had been accepted, so later ones fail too until the caller repeats them.
    failure: Mutex<Option<String>>,
}

impl Committed {
    /// Runs `change`, unless a commit has failed. No commit is made meanwhile.
    fn unless_failed(
        &self,
        change: impl FnOnce(&mut Option<String>) -> Result<(), StoreError>,
    ) -> Result<(), StoreError> {
        let mut failure = self.failure();
        match &*failure {
            Some(reason) => Err(StoreError::Refused(reason.clone())),
            None => change(&mut failure),
        }
    }

    fn commit(&self) -> Result<(), StoreError> {
        self.unless_failed(|failure| self.database.commit().inspect_err(|e| *failure = Some(e.to_string())))
    }

    /// The item of a view.
    fn get(&self, view: &PublicKey) -> Result<Option<Item>, StoreError> {
        let sql = "select serial, checksum, item from items where view = ?1";
        Ok(self.items(sql, [view.as_bytes()])?.pop().map(|(_, item)| item))
    }

    /// The rows of a query for `serial, checksum, item`.
    fn items(&self, sql: &str, params: impl Params) -> Result<Vec<(u64, Item)>, StoreError> {
        let mut items = Vec::new();
        self.for_each_row(sql, params, |row| {
            let bytes = row.get_ref(2).ok()?.as_blob().ok()?;
            (row.get::<_, i64>(1).ok()? == checksum(bytes)).then_some(())?;
            items.push((natural(row.get(0).ok()?), Item::decode_kept(bytes).ok()?));
            Some(())
        })?;
        Ok(items)
    }

    /// `visit` returns `None` for a damaged row.
    fn for_each_row(
        &self,
        sql: &str,
        params: impl Params,
        mut visit: impl FnMut(&Row<'_>) -> Option<()>,
    ) -> Result<(), StoreError> {
        let is_sound = self.database.read(|c| {
            let mut statement = c.prepare_cached(sql)?;
            let mut rows = statement.query(params)?;
            while let Some(row) = rows.next()? {
                if visit(row).is_none() {
                    return Ok(false);
                }
            }
            Ok(true)
        });
        self.marking(is_sound.and_then(|is_sound| is_sound.then_some(()).ok_or(StoreError::Entry(TABLE))))
    }

    fn marking<T>(&self, result: Result<T, StoreError>) -> Result<T, StoreError> {
        if let Err(StoreError::Damaged(_) | StoreError::Entry(_)) = result
            && let Err(error) = fs::write(self.dir.join(DAMAGED), [])
        {
            debug!(%error, "the store was not marked as damaged");
        }
        result
    }

    fn failure(&self) -> MutexGuard<'_, Option<String>> {
        self.failure.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Whether damage was found in the folder.
pub(super) fn is_damaged(dir: &Path) -> bool {
    dir.join(DAMAGED).exists()
}

impl ItemTable {
    /// Opens or makes the file in the folder `dir`.
    pub fn open(dir: &Path) -> Result<Self, StoreError> {
        let path = dir.join(FILE);
        let database = Database::open(&path, &FORM).map_err(|error| match error {
            StoreError::Version(_) => StoreError::Damaged(path.clone()),
            error => error,
        })?;
        if database.read_only {
            return Err(StoreError::ReadOnly(path));
        }
        database.read(|c| c.execute_batch(CACHE))?;
        let file = Arc::new(Committed { dir: dir.to_owned(), database, failure: Mutex::new(None) });
        let committed = file.clone();
        // The next change or commit reports a failure.
        let flusher = Flusher::new(move || _ = committed.commit());
        Ok(ItemTable { file, flusher })
    }

    /// Stores an item under the number `serial`, in place of what its view had.
    pub fn put(&mut self, serial: u64, item: &Item) -> Result<(), StoreError> {
        let kind = match item.summary() {
            Some(summary) if summary.is_restricted() => RESTRICTED,
            Some(_) => PUBLIC,
            None => TOMBSTONE,
        };
        let (view, bytes) = (item.view(), item.encode());
        self.write(
            "insert or replace into items values (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9)",
            params![
                integer(serial),
                view.as_bytes(),
                kind,
                item.id().0,
                // All 64 bits are the signer's to choose.
                sequence_of(item).cast_signed(),
                integer(item.issued().unix_ms()),
                integer(item.expires().unix_ms()),
                checksum(&bytes),
                bytes,
            ],
        )
    }

    pub fn remove(&mut self, view: &PublicKey) -> Result<(), StoreError> {
        self.write("delete from items where view = ?1", [view.as_bytes()])
    }

    /// Makes every change durable.
    pub fn commit(&self) -> Result<(), StoreError> {
        self.file.marking(self.file.commit())
    }

    /// Leaves what was deleted in no file.
    pub fn scrub(&self) -> Result<(), StoreError> {
        self.commit()?;
        self.file.marking(self.file.database.checkpoint())
    }

    /// Accepts changes again after a failed commit.
    pub fn clear_failure(&self) {
        *self.file.failure() = None;
    }

    /// Bytes on disk.
    pub fn size_bytes(&self) -> u64 {
        self.file.database.size_bytes()
    }

    /// The highest number that an item ever had.
    pub fn last_serial(&self) -> Result<u64, StoreError> {
        self.number("select coalesce(max(seq), 0) from sqlite_sequence", [])
    }

    /// The item of a view.
    pub fn get(&self, view: &PublicKey) -> Result<Option<Item>, StoreError> {
        self.file.get(view)
    }

    pub fn reader(&self) -> ItemReader {
        ItemReader(Arc::downgrade(&self.file))
    }

    /// Every item.
    pub fn all(&self) -> Result<Vec<Item>, StoreError> {
        let items = self.file.items("select serial, checksum, item from items order by view", [])?;
        Ok(items.into_iter().map(|(_, item)| item).collect())
    }

    /// Tombstones and restricted summaries: the items that [`ItemTable::for_each_header`] leaves out.
    pub fn without_header(&self) -> Result<Vec<Item>, StoreError> {
        let sql = "select serial, checksum, item from items indexed by leases where kind > ?1";
        Ok(self.file.items(sql, [PUBLIC])?.into_iter().map(|(_, item)| item).collect())
    }

    /// The first `limit` summaries with a number above `serial`, with their numbers.
    pub fn summaries_after(&self, serial: u64, limit: u64) -> Result<Vec<(u64, Item)>, StoreError> {
        let sql = "select serial, checksum, item from items where serial > ?1 and kind != ?2 order by serial limit ?3";
        self.file.items(sql, [integer(serial), TOMBSTONE, integer(limit)])
    }

    /// Calls `visit` with the header of each public summary.
    pub fn for_each_header(&self, mut visit: impl FnMut(&SummaryHeader)) -> Result<(), StoreError> {
        let sql = "select view, id, sequence, issued, expires from items indexed by headers where kind = ?1";
        self.file.for_each_row(sql, [PUBLIC], |row| {
            let time = |column: usize| row.get(column).ok().map(|ms| Timestamp::from_unix_ms(natural(ms)));
            let (view, id) = (PublicKey::from_bytes(row.get(0).ok()?), Id(row.get(1).ok()?));
            let sequence = row.get::<_, i64>(2).ok()?.cast_unsigned();
            visit(&SummaryHeader::new(view, id, sequence, time(3)?, time(4)?));
            Some(())
        })
    }

    /// How many public summaries of other views than `own` are current at `now`.
    pub fn count_current(&self, own: &PublicKey, now: Timestamp) -> Result<u64, StoreError> {
        let sql = "select
            (select count(*) from items indexed by leases where kind = ?1 and expires > ?2 and issued <= ?3)
            - (select count(*) from items where view = ?4 and kind = ?1 and expires > ?2 and issued <= ?3)";
        let latest = now.plus_ms(CLOCK_SKEW_MAX_MS);
        self.number(sql, params![PUBLIC, integer(now.unix_ms()), integer(latest.unix_ms()), own.as_bytes()])
    }

    fn number(&self, sql: &str, params: impl Params) -> Result<u64, StoreError> {
        self.file.marking(self.file.database.scalar(sql, params)).map(natural)
    }

    fn write(&mut self, sql: &str, params: impl Params) -> Result<(), StoreError> {
        let database = &self.file.database;
        let write =
            |_: &mut Option<String>| database.write(|c| c.prepare_cached(sql)?.execute(params).map(drop));
        self.file.marking(self.file.unless_failed(write))?;
        if self.flusher.schedule() { Ok(()) } else { self.commit() }
    }
}

impl Drop for ItemTable {
    fn drop(&mut self) {
        if let Err(error) = self.commit() {
            debug!(%error, "the last summaries from other nodes were not saved");
        }
    }
}

/// The sequence of a summary, or the ceiling of a tombstone.
pub(super) fn sequence_of(item: &Item) -> u64 {
    match item {
        Item::Summary(summary) => summary.body().sequence(),
        Item::Tombstone(tombstone) => tombstone.body().ceiling(),
    }
}

fn checksum(bytes: &[u8]) -> i64 {
    let [a, b, c, d, e, f, g, h, ..] = Id::of(bytes).0;
    i64::from_le_bytes([a, b, c, d, e, f, g, h])
}
