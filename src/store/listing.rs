//! The index by which sent conversations are filtered, counted and paged.
//!
//! It is a temporary table in memory, made on first use. Triggers mark a row as stale when its sources change, and the
//! service refreshes the stale rows before it reads. So a list needs no write to the disk, and no file holds a second copy of a name.

use std::sync::atomic::Ordering;

use knackmesh_protocol::{time::Timestamp, wire};
use rusqlite::{Connection, params};
use serde::{Serialize, de::DeserializeOwned};

use super::{Store, StoreError, database::Database, integer, natural, saved_jobs::applications::person};

/// A row is valid before `until`. The cache is large enough never to spill into a file.
const TABLES: &str = "
    pragma temp.journal_mode = memory; pragma temp.cache_size = -262144;
    create temp table listing (
        number integer primary key, until integer not null default 0, at integer, folders integer, job integer,
        role text, person text, view text, value blob, words text
    );
    create index temp.listing_until on listing (until);
    create index temp.listing_order on listing (at, number);
    create index temp.listing_role on listing (role, job);
    create index temp.listing_job on listing (job, person);
    create temp table listing_counts (job integer primary key, until integer not null, value blob not null);
    insert into listing (number) select number from inquiries where sent = 1;
    create temp trigger listing_added after insert on main.inquiries when new.sent begin
        insert into listing (number) values (new.number);
    end;
    create temp trigger listing_deleted after delete on main.inquiries begin
        delete from listing where number = old.number;
    end;";

/// Each table, and the rows that a change to its `ROW` makes stale.
const SOURCES: [(&str, &str); 6] = [
    ("inquiries", "number = ROW.number"),
    ("settings", "ROW.name glob 'journal/*' and number = cast(substr(ROW.name, 9) as integer)"),
    ("attachments", "number = ROW.number"),
    ("job_conversations", "number = ROW.inquiry"),
    ("job_applications", "job = ROW.job and person = ROW.person"),
    ("shortlist", "job is null"),
];
/// The tables on which a job's counts depend.
const COUNTED: [&str; 3] = ["listing", "job_applications", "job_matches"];

/// The rows of the jobs in the JSON array `?1`, or all.
const VISIBLE: &str = "(?1 is null or job in (select atom from json_each(?1)))";

pub struct Listing<'a>(&'a Database);

/// What the queries need of a conversation.
pub struct ListingRow<'a> {
    pub number: u64,
    /// When the passing of time alone changes it.
    pub until: Option<Timestamp>,
    pub at: Timestamp,
    /// A bit for each of four folders.
    pub folders: u8,
    pub job: Option<u64>,
    pub role: &'a str,
    pub view: &'a str,
    /// The text that is searched.
    pub words: &'a str,
}

/// Which conversations are listed. An empty text is no condition.
pub struct ListingFilter<'a> {
    pub jobs: Option<&'a [u64]>,
    pub role: &'a str,
    pub words: &'a str,
}

fn array(jobs: Option<&[u64]>) -> Option<String> {
    jobs.map(|jobs| format!("{jobs:?}"))
}

fn triggers() -> String {
    let stale = |rows| format!("update listing set until = 0, value = null, words = null where {rows}");
    let counts = COUNTED.map(|table| (table, "delete from listing_counts where job = ROW.job".to_owned()));
    let mut sql = String::new();
    for (n, (table, action)) in
        SOURCES.map(|(table, rows)| (table, stale(rows))).iter().chain(&counts).enumerate()
    {
        for (event, row) in [("insert", "new"), ("update", "new"), ("delete", "old")] {
            let action = action.replace("ROW", row);
            sql += &format!(
                "create temp trigger listing_{event}_{n} after {event} on {table} begin {action}; end;"
            );
        }
    }
    sql
}

impl Store {
    #[doc(hidden)]
    pub fn listing(&self) -> Result<Listing<'_>, StoreError> {
        let listing = Listing(&self.database);
        // A rollback undoes its creation too.
        if !self
            .database
            .scalar::<bool>("select exists (select 1 from temp.sqlite_schema where name = 'listing')", [])?
        {
            listing.write(|c| c.execute_batch(&(TABLES.to_owned() + &triggers())))?;
        }
        Ok(listing)
    }
}

impl Listing<'_> {
    /// Works in a read-only home too, and wakes no duty.
    fn write<T>(&self, change: impl FnOnce(&Connection) -> rusqlite::Result<T>) -> Result<(), StoreError> {
        self.0.read(|c| {
            let (before, changed) = (c.total_changes(), change(c));
            self.0.temporary.fetch_add(c.total_changes() - before, Ordering::Relaxed);
            changed.map(drop)
        })
    }

    pub fn stale(&self, now: Timestamp) -> Result<Vec<u64>, StoreError> {
        let sql = "select number from listing where until <= ?1";
        self.0.rows(sql, [integer(now.unix_ms())], |row| row.get(0).map(natural))
    }

    pub fn put(&self, row: &ListingRow<'_>, value: &impl Serialize) -> Result<(), StoreError> {
        let sql = "update listing set (until, at, folders, job, role, person, view, value, words)
            = (?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10) where number = ?1";
        let [number, until, at] =
            [row.number, row.until.map_or(u64::MAX, Timestamp::unix_ms), row.at.unix_ms()].map(integer);
        let (job, person) = (row.job.map(integer), person(row.view));
        let (value, words) = (wire::encode(value), row.words.to_lowercase());
        let values = params![number, until, at, row.folders, job, row.role, person, row.view, value, words];
        self.write(|c| c.prepare_cached(sql)?.execute(values))
    }

    /// The values of a job's conversations with one person or with all, oldest first.
    pub fn of_job<T: DeserializeOwned>(&self, job: u64, view: Option<&str>) -> Result<Vec<T>, StoreError> {
        let sql =
            "select value from listing where job = ?1 and person between ?2 and ?2 || '~' order by number";
        self.0.records("listing", sql, params![integer(job), view.map(person).unwrap_or_default()])
    }

    /// The values of all, oldest first.
    pub fn all<T: DeserializeOwned>(&self) -> Result<Vec<T>, StoreError> {
        self.0.records("listing", "select value from listing order by number", [])
    }

    /// The size of each folder, and one page of `folder`, the latest first. A page past the end is the last.
    pub fn page(
        &self,
        filter: &ListingFilter<'_>,
        folder: usize,
        (skip, most): (usize, usize),
    ) -> Result<([usize; 4], Vec<u64>), StoreError> {
        let rows =
            format!("listing where {VISIBLE} and (?2 = '' or role = ?2) and (?3 = '' or instr(words, ?3))");
        let (jobs, words) = (array(filter.jobs), filter.words.to_lowercase());
        let sums = [1, 2, 4, 8].map(|bit| format!("count(nullif(folders & {bit}, 0))")).join(", ");
        let counts: Option<(u32, u32, u32, u32)> =
            self.0.row(&format!("select {sums} from {rows}"), params![jobs, filter.role, words], |row| {
                row.try_into()
            })?;
        let counts = <[u32; 4]>::from(counts.unwrap_or_default()).map(|count| count as usize);
        let skip = skip.min(counts[folder].saturating_sub(1) / most.max(1) * most);
        let sql = format!(
            "select number from {rows} and folders & ?4 order by at desc, number desc limit ?5 offset ?6"
        );
        let values =
            params![jobs, filter.role, words, 1 << folder, integer(most as u64), integer(skip as u64)];
        Ok((counts, self.0.rows(&sql, values, |row| row.get(0).map(natural))?))
    }

    /// The job titles of the conversations.
    pub fn roles(&self, jobs: Option<&[u64]>) -> Result<Vec<String>, StoreError> {
        self.0.column(
            &format!("select distinct role from listing where {VISIBLE} order by role"),
            [array(jobs)],
        )
    }

    /// A job's counts, unless something has changed since they were put.
    pub fn counts<T: DeserializeOwned>(&self, job: u64, now: Timestamp) -> Result<Option<T>, StoreError> {
        let sql = "select value from listing_counts where job = ?1 and until > ?2";
        self.0.record("listing", sql, [integer(job), integer(now.unix_ms())])
    }

    pub fn put_counts(&self, job: u64, now: Timestamp, counts: &impl Serialize) -> Result<(), StoreError> {
        let sql = "insert or replace into listing_counts
            select ?1, coalesce(min(+expires), ?4), ?3 from job_matches where job = ?1 and +expires > ?2";
        let values = params![integer(job), integer(now.unix_ms()), wire::encode(counts), i64::MAX];
        self.write(|c| c.prepare_cached(sql)?.execute(values))
    }
}
