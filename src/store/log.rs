//! The log of what this home has issued, and the proofs that its owner holds. What is kept of the logs of others is in [`others`].
//!
//! What is issued is *pending* until a publication gives it a place in the log. Then nothing of the entry changes any more; what
//! opens it, its salt and what it is of, can be erased.

pub(super) mod others;

use std::sync::Arc;

use knackmesh_protocol::{id::Id, log::Hash};
use rusqlite::{Row, params};
use serde::{Deserialize, Serialize};

use super::{StoreError, database::Database, integer, natural, records};

/// A home has one log after another, numbered from 1.
pub(super) const TABLES: &str = "
    create table log_pending (
        number integer primary key, log integer not null, salt blob not null, credential blob not null, file text
    ) strict;
    create table log_entries (
        log integer, place integer, entry blob not null, salt blob, credential blob, file text, primary key (log, place)
    ) strict, without rowid;
    create index log_openings on log_entries (credential) where credential is not null;
    create table log_states (log integer, size integer, value text not null, primary key (log, size)) strict, without rowid;
    create table log_cosigned (name text primary key, key text not null, state text) strict, without rowid;
    create table log_proofs (credential blob primary key, value text not null) strict, without rowid;
    create table log_known (key text primary key, size integer not null, state text not null, fork text) strict, without rowid;
    create index log_known_size on log_known (size);";

/// What a later format added: entries for revocations, copies, more states than the newest, and disavowals.
pub(super) const MORE_TABLES: &str = "
    alter table log_pending add column is_revocation integer not null default 0;
    alter table log_entries add column is_revocation integer not null default 0;
    create table log_copies (key text primary key, state text) strict, without rowid;
    create table log_pieces (key text, size integer, frontier blob not null, entries blob not null, primary key (key, size)) strict;
    create table log_seen (
        key text, size integer, is_checked integer not null, state text not null, primary key (key, size)
    ) strict, without rowid;
    create table log_disavowals (
        key text, recovery blob, size integer not null, value text not null, primary key (key, recovery)
    ) strict, without rowid;
    insert into log_seen select key, size, 1, state from log_known;";

/// The log, and what is cosigned.
pub struct Log {
    database: Arc<Database>,
}

/// The log that this home keeps now.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OwnLog {
    /// Its number here.
    pub number: u32,
    /// Its name and public key.
    pub key: String,
    /// Who cosigns it, as a policy.
    pub policy: String,
    /// How many entries have a place.
    pub size: u64,
    /// The hashes of its complete subtrees, the largest first.
    pub frontier: Vec<Id>,
    /// Up to which size holders were given proofs that enough others had cosigned.
    pub proven: u64,
    /// The state that was signed last, with the signatures of those cosigners who answered when they were asked last.
    pub heard: Option<String>,
    /// Whether its owner has said that its key was stolen. It takes no more entries.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_disavowed: bool,
}

/// What opens an entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Opening {
    /// What the entry was salted with.
    pub salt: [u8; 32],
    /// What identifies the credential.
    pub credential: Id,
    /// The file that it was written into, if any.
    pub file: Option<String>,
    /// Whether it stands for a revocation, of which nobody is given a proof.
    pub is_revocation: bool,
}

impl Opening {
    /// From the columns `salt, credential, file, is_revocation`; nothing where they are empty.
    fn read(row: &Row<'_>) -> rusqlite::Result<Option<Self>> {
        let (Some(salt), Some(credential)) = (row.get(0)?, row.get(1)?) else { return Ok(None) };
        Ok(Some(Opening { salt, credential: Id(credential), file: row.get(2)?, is_revocation: row.get(3)? }))
    }
}

/// An entry with a place.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Placed {
    /// The entry.
    pub entry: Hash,
    /// What opens it; nothing where it is padding, or was erased.
    pub opening: Option<Opening>,
}

impl Log {
    pub(super) fn of(database: &Arc<Database>) -> Self {
        Log { database: database.clone() }
    }

    /// The log that this home keeps now, if it does.
    ///
    /// # Errors
    /// When the entry is damaged.
    pub fn own(&self) -> Result<Option<OwnLog>, StoreError> {
        self.database.setting(records::OWN_LOG)
    }

    /// Keeps it.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn set_own(&self, own: &OwnLog) -> Result<(), StoreError> {
        self.database.set(records::OWN_LOG, own)
    }

    /// Adds what was issued to a log, where it gets its place with the next publication.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn append(&self, log: u32, opening: &Opening) -> Result<(), StoreError> {
        let sql = "insert into log_pending (log, salt, credential, file, is_revocation) values (?1, ?2, ?3, ?4, ?5)";
        let Opening { salt, credential, file, is_revocation } = opening;
        self.database.execute(sql, params![log, salt, credential.0, file, is_revocation])
    }

    /// What has no place in a log yet.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn pending(&self, log: u32) -> Result<Vec<Opening>, StoreError> {
        let sql =
            "select salt, credential, file, is_revocation from log_pending where log = ?1 order by number";
        self.database.read(|c| {
            c.prepare_cached(sql)?.query_map([log], Opening::read)?.filter_map(Result::transpose).collect()
        })
    }

    /// How much has no place yet.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn pending_count(&self, log: u32) -> Result<u64, StoreError> {
        self.database.scalar("select count(*) from log_pending where log = ?1", [log]).map(natural)
    }

    /// Gives entries the places from `from` on. Nothing is pending afterwards.
    ///
    /// # Errors
    /// When the disk refuses, or a place is taken.
    pub fn place(&self, log: u32, from: u64, placed: &[Placed]) -> Result<(), StoreError> {
        let sql = "insert into log_entries (log, place, entry, salt, credential, file, is_revocation) values (?1, ?2, ?3, ?4, ?5, ?6, ?7)";
        self.database.write(|c| {
            let mut insert = c.prepare_cached(sql)?;
            for (place, Placed { entry, opening }) in (from..).zip(placed) {
                let opening = opening.as_ref();
                let (salt, credential) = (opening.map(|o| o.salt), opening.map(|o| o.credential.0));
                let file = opening.and_then(|o| o.file.as_deref());
                let is_revocation = opening.is_some_and(|o| o.is_revocation);
                insert.execute(params![log, integer(place), entry, salt, credential, file, is_revocation])?;
            }
            c.execute("delete from log_pending where log = ?1", [log]).map(drop)
        })
    }

    /// At most `max` entries from place `from` on.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn entries(&self, log: u32, from: u64, max: usize) -> Result<Vec<Placed>, StoreError> {
        let sql = "select salt, credential, file, is_revocation, entry from log_entries where log = ?1 and place >= ?2 order by place limit ?3";
        let placed = |row: &Row<'_>| Ok(Placed { entry: row.get(4)?, opening: Opening::read(row)? });
        let range = params![log, integer(from), integer(max as u64)];
        self.database.rows(sql, range, placed)
    }

    /// The log, the place and the salt of a credential, of the latest log where it is in several.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn find(&self, credential: &Id) -> Result<Option<(u32, u64, [u8; 32])>, StoreError> {
        let sql = "select log, place, salt from log_entries where credential = ?1 order by log desc limit 1";
        let found = |row: &Row<'_>| Ok((row.get(0)?, natural(row.get(1)?), row.get(2)?));
        self.database.row(sql, [credential.0], found)
    }

    /// Erases what opens the entry of a credential, and says whether there was any.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn erase(&self, credential: &Id) -> Result<bool, StoreError> {
        let sql = "update log_entries set salt = null, credential = null, file = null, is_revocation = 0 where credential = ?1";
        let pending = "delete from log_pending where credential = ?1";
        self.database.write(|c| Ok(c.execute(sql, [credential.0])? + c.execute(pending, [credential.0])? > 0))
    }

    /// The state that a log signed last, with its signatures.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn state(&self, log: u32) -> Result<Option<String>, StoreError> {
        let sql = "select value from log_states where log = ?1 order by size desc limit 1";
        self.database.cell(sql, [log])
    }

    /// The last state of a log with fewer than `size` entries.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn state_below(&self, log: u32, size: u64) -> Result<Option<String>, StoreError> {
        let sql = "select value from log_states where log = ?1 and size < ?2 order by size desc limit 1";
        self.database.cell(sql, params![log, integer(size)])
    }

    /// The states of a log with the entry at this place, the earliest first.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn states_with(&self, log: u32, place: u64) -> Result<Vec<String>, StoreError> {
        let sql = "select value from log_states where log = ?1 and size > ?2 order by size limit 64";
        self.database.column(sql, params![log, integer(place)])
    }

    /// Keeps the state that a log signed with `size` entries.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn put_state(&self, log: u32, size: u64, state: &str) -> Result<(), StoreError> {
        // A log that forgets a checkpoint could sign a split view.
        self.database.expedite();
        let sql = "insert or replace into log_states (log, size, value) values (?1, ?2, ?3)";
        self.database.execute(sql, params![log, integer(size), state])
    }

    /// The proof that a credential of the holder is in the log of its issuer, if it came with one.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn proof(&self, credential: &Id) -> Result<Option<String>, StoreError> {
        let sql = "select value from log_proofs where credential = ?1";
        self.database.cell(sql, [credential.0])
    }

    /// Keeps it.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn put_proof(&self, credential: &Id, proof: &str) -> Result<(), StoreError> {
        let sql = "insert or replace into log_proofs (credential, value) values (?1, ?2)";
        self.database.execute(sql, params![credential.0, proof])
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use rusqlite::Connection;

    use super::{
        super::{Store, tests::open},
        *,
    };
    use crate::home::Home;

    fn opening(n: u8) -> Opening {
        Opening {
            salt: [n; 32],
            credential: Id([n + 100; 32]),
            file: Some(format!("{n}.json")),
            is_revocation: n == 1,
        }
    }

    #[test]
    fn a_home_of_the_format_before_logs_opens_whole() {
        let dir = tempfile::tempdir().unwrap();
        let home = Home::find(Some(dir.path().to_owned())).unwrap();
        let store = Store::open(&home).unwrap();
        drop(store);
        let file = Connection::open(home.own()).unwrap();
        let later = super::super::FORM.later.concat().concat();
        let tables = later.split("create table ").skip(1).filter_map(|made| made.split_whitespace().next());
        let drops: String = tables.map(|table| format!("drop table if exists {table};")).collect();
        file.execute_batch(&format!(
            "{drops} replace into settings values ('kept', x'07'); pragma user_version = 2;"
        ))
        .unwrap();
        drop(file);
        for _ in 0..2 {
            let store = Store::open(&home).unwrap();
            assert_eq!(store.setting::<u32>("kept").unwrap(), Some(7));
            assert_eq!((store.log.own().unwrap(), store.log.pending_count(1).unwrap()), (None, 0));
        }
        let file = Connection::open(home.own()).unwrap();
        file.execute_batch("pragma user_version = 1000;").unwrap();
        drop(file);
        assert!(matches!(Store::open(&home), Err(StoreError::Version(1000))));
    }

    #[test]
    fn what_is_pending_gets_places_and_what_opens_it_can_be_erased() {
        let (_dir, store) = open();
        let log = &store.log;
        for n in 0..3 {
            log.append(1, &opening(n)).unwrap();
        }
        log.append(2, &opening(9)).unwrap();
        assert_eq!(log.pending(1).unwrap(), [opening(0), opening(1), opening(2)]);
        let placed: Vec<Placed> =
            (0..3).map(|n| Placed { entry: [n; 32], opening: Some(opening(n)) }).collect();
        log.place(1, 5, &placed).unwrap();
        assert_eq!((log.pending_count(1).unwrap(), log.pending_count(2).unwrap()), (0, 1));
        assert!(log.erase(&opening(9).credential).unwrap() && log.pending(2).unwrap().is_empty());
        assert!(log.place(1, 7, &placed).is_err(), "a place is given once");
        assert_eq!(log.entries(1, 6, 9).unwrap(), placed[1..]);
        assert_eq!(log.find(&opening(2).credential).unwrap(), Some((1, 7, [2; 32])));
        assert!(log.erase(&opening(2).credential).unwrap() && !log.erase(&opening(2).credential).unwrap());
        assert_eq!(log.entries(1, 7, 9).unwrap(), [Placed { entry: [2; 32], opening: None }]);
        for (size, state) in [(10, "a"), (300, "b"), (256, "c")] {
            log.put_state(1, size, state).unwrap();
        }
        assert_eq!(log.state(1).unwrap().as_deref(), Some("b"));
    }
}
