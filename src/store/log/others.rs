//! What is kept of the logs of others: what was cosigned, copies, states that were seen, and what speaks against a log.

use knackmesh_protocol::{
    limits::{LOG_DISAVOWALS_MAX, LOG_PAGE, LOG_STATES_KEPT_MAX, LOGS_KNOWN_MAX, LOGS_TOLD_MAX},
    log::{Disavowal, Frontier, Hash, SignedCheckpoint},
};
use rusqlite::{Row, params};

use super::{Log, StoreError, integer, natural};

/// A log that this home cosigns.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cosigned {
    /// Its name and public key.
    pub key: String,
    /// The state that was cosigned last, with the log's signature.
    pub state: Option<String>,
}

/// The newest state that is known of a log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KnownLog {
    /// How many entries it has.
    pub size: u64,
    /// It, with the log's signature.
    pub state: String,
    /// Evidence that the log has two histories, if there is any.
    pub fork: Option<String>,
}

/// The copy of a log.
#[derive(Clone, Debug)]
pub struct Copied {
    /// The newest state of which it has all entries.
    pub state: Option<String>,
    /// Of all entries that it has.
    pub frontier: Frontier,
}

impl Log {
    /// What is known of a log, by its name and key.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn known(&self, key: &str) -> Result<Option<KnownLog>, StoreError> {
        let sql = "select size, state, fork from log_known where key = ?1";
        let known = |row: &Row<'_>| {
            Ok(KnownLog { size: natural(row.get(0)?), state: row.get(1)?, fork: row.get(2)? })
        };
        self.database.row(sql, [key], known)
    }

    /// Keeps it. Where there are too many, another makes room: first one that was never checked here, then one without evidence.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn set_known(&self, key: &str, known: &KnownLog) -> Result<(), StoreError> {
        let KnownLog { size, state, fork } = known;
        self.database.write(|c| {
            let sql = "insert or replace into log_known (key, size, state, fork) values (?1, ?2, ?3, ?4)";
            c.prepare_cached(sql)?.execute(params![key, integer(*size), state, fork])?;
            let count: i64 = c.query_row("select count(*) from log_known", [], |row| row.get(0))?;
            if natural(count) > LOGS_KNOWN_MAX as u64 {
                let sql = "select key from log_known where key != ?1
                    order by key in (select key from log_seen where is_checked), fork is not null, size limit 1";
                let other: String = c.query_row(sql, [key], |row| row.get(0))?;
                for table in ["log_known", "log_seen", "log_disavowals"] {
                    c.execute(&format!("delete from {table} where key = ?1"), [&other])?;
                }
            }
            Ok(())
        })
    }

    /// A log that this home cosigns, by its name.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn cosigned(&self, name: &str) -> Result<Option<Cosigned>, StoreError> {
        let sql = "select key, state from log_cosigned where name = ?1";
        let cosigned = |row: &Row<'_>| Ok(Cosigned { key: row.get(0)?, state: row.get(1)? });
        self.database.row(sql, [name], cosigned)
    }

    /// Keeps what was cosigned last of the log called `name`.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn set_cosigned(&self, name: &str, cosigned: &Cosigned) -> Result<(), StoreError> {
        self.database.expedite();
        let sql = "insert or replace into log_cosigned (name, key, state) values (?1, ?2, ?3)";
        let row = params![name, cosigned.key, cosigned.state];
        self.database.execute(sql, row)
    }

    /// Keeps a state of a known log. Those that were `is_checked` here and those that others told take no room from each other.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn see(&self, key: &str, state: &SignedCheckpoint, is_checked: bool) -> Result<(), StoreError> {
        let add = "insert into log_seen (key, size, is_checked, state) values (?1, ?2, ?3, ?4)
            on conflict do update set is_checked = 1 where excluded.is_checked > is_checked";
        let trim = "delete from log_seen where key = ?1 and size in (
            select size from log_seen where key = ?1 and is_checked = ?2 order by size desc limit -1 offset ?3)";
        self.database.write(|c| {
            c.execute(add, params![key, integer(state.state().size), is_checked, state.to_string()])?;
            c.execute(trim, params![key, is_checked, integer(LOG_STATES_KEPT_MAX as u64)]).map(drop)
        })
    }

    /// The states that are kept of a log.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn seen(&self, key: &str) -> Result<Vec<SignedCheckpoint>, StoreError> {
        let states: Vec<String> = self.database.column("select state from log_seen where key = ?1", [key])?;
        Ok(states.iter().filter_map(|state| SignedCheckpoint::parse(state).ok()).collect())
    }

    /// States that were checked here, each below its log's key: first the newest of every log, then those before.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn checked_states(&self) -> Result<Vec<String>, StoreError> {
        let sql = "select key || char(10) || state from log_seen where is_checked
            order by row_number() over (partition by key order by size desc), size desc limit ?1";
        self.database.column(sql, [integer(LOGS_TOLD_MAX as u64)])
    }

    /// Evidence of two histories and disavowals, each below its log's key. Those of logs that were checked here come first, since
    /// anybody can make up others.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn warnings(&self) -> Result<Vec<String>, StoreError> {
        let sql = "select key || char(10) || value
            from (select key, value from log_disavowals union all select key, fork from log_known where fork is not null)
            order by key not in (select key from log_seen where is_checked) limit ?1";
        self.database.column(sql, [integer(LOGS_TOLD_MAX as u64)])
    }

    /// The disavowals of a log.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn disavowals(&self, key: &str) -> Result<Vec<String>, StoreError> {
        self.database.column("select value from log_disavowals where key = ?1", [key])
    }

    /// The keys of disavowed logs with this name.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn disavowed(&self, name: &str) -> Result<Vec<String>, StoreError> {
        // A key is `NAME+...`, and the comma is the character after the plus sign.
        self.database.column(
            "select distinct key from log_disavowals where key > ?1 || '+' and key < ?1 || ','",
            [name],
        )
    }

    /// Keeps a disavowal of a known log, of each recovery key the one that disavows most; whether it is news.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn disavow(&self, key: &str, disavowal: &Disavowal) -> Result<bool, StoreError> {
        let sql = "insert into log_disavowals (key, recovery, size, value) select ?1, ?2, ?3, ?4
            where (select count(*) from log_disavowals where key = ?1 and recovery != ?2) < ?5
            on conflict do update set size = excluded.size, value = excluded.value where excluded.size < size";
        let (size, most) = (integer(disavowal.first()), integer(LOG_DISAVOWALS_MAX as u64));
        let row = params![key, disavowal.recovery.as_bytes(), size, disavowal.to_string(), most];
        self.database.write(|c| Ok(c.execute(sql, row)? > 0))
    }

    /// Keeps a copy of a log from now on.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn begin_copy(&self, key: &str) -> Result<(), StoreError> {
        self.database.execute("insert or ignore into log_copies (key) values (?1)", [key])
    }

    /// The copy of a log, if one is kept.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn copied(&self, key: &str) -> Result<Option<Copied>, StoreError> {
        let sql = "select state from log_copies where key = ?1";
        let state = self.database.cell(sql, [key])?;
        state.map(|state| Ok(Copied { state, frontier: self.copy_until(key, u64::MAX)? })).transpose()
    }

    /// The frontier of a copy after the last piece that ends at `size` or before.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn copy_until(&self, key: &str, size: u64) -> Result<Frontier, StoreError> {
        let sql =
            "select size, frontier from log_pieces where key = ?1 and size <= ?2 order by size desc limit 1";
        let read = |row: &Row<'_>| Ok(Frontier::new(natural(row.get(0)?), hashes(row, 1)?));
        let found = self.database.row(sql, params![key, integer(size)], read)?;
        Ok(found.flatten().unwrap_or_default())
    }

    /// Adds entries to a copy, which then has `frontier`, and all of the state `whole` if one is named.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn extend_copy(
        &self,
        key: &str,
        entries: &[Hash],
        frontier: &Frontier,
        whole: Option<&str>,
    ) -> Result<(), StoreError> {
        let sql = "insert or ignore into log_pieces (key, size, frontier, entries) values (?1, ?2, ?3, ?4)";
        let piece =
            params![key, integer(frontier.size()), frontier.hashes().as_flattened(), entries.as_flattened()];
        self.database.write(|c| {
            c.execute(sql, piece)?;
            c.execute("update log_copies set state = coalesce(?2, state) where key = ?1", params![key, whole])
                .map(drop)
        })
    }

    /// At most [`LOG_PAGE`] entries of a copy, from place `from` on.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn copy_entries(&self, key: &str, from: u64) -> Result<Vec<Hash>, StoreError> {
        let sql = "select size, entries from log_pieces where key = ?1 and size > ?2 order by size";
        self.database.read(|c| {
            let mut statement = c.prepare_cached(sql)?;
            let (mut pieces, mut page) = (statement.query(params![key, integer(from)])?, Vec::new());
            while page.len() < LOG_PAGE
                && let Some(piece) = pieces.next()?
            {
                let wanted =
                    usize::try_from(natural(piece.get(0)?).saturating_sub(from)).unwrap_or(usize::MAX);
                let entries = hashes(piece, 1)?;
                page.extend(&entries[entries.len().saturating_sub(wanted)..]);
            }
            page.truncate(LOG_PAGE);
            Ok(page)
        })
    }
}

fn hashes(row: &Row<'_>, column: usize) -> rusqlite::Result<Vec<Hash>> {
    Ok(row.get::<_, Vec<u8>>(column)?.as_chunks().0.to_vec())
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use knackmesh_protocol::{
        key::SecretKey,
        log::{Checkpoint, Signer, tree},
    };

    use super::*;
    use crate::tests::open;

    #[test]
    fn a_copy_is_read_from_any_place_whatever_its_pieces() {
        let (_dir, store) = open();
        let all: Vec<Hash> = (0..LOG_PAGE + 600).map(|n| tree::leaf(&n.to_be_bytes())).collect();
        let mut frontier = Frontier::default();
        store.log.begin_copy("a").unwrap();
        for piece in [&all[..256], &all[256..600], &all[600..]] {
            piece.iter().for_each(|entry| frontier.push(tree::leaf(entry)));
            store.log.extend_copy("a", piece, &frontier, None).unwrap();
        }
        for from in [0, 1, 256, 599, 601, all.len()] {
            let expected = &all[from..all.len().min(from + LOG_PAGE)];
            assert!(store.log.copy_entries("a", from as u64).unwrap() == expected, "from {from}");
        }
        assert!(store.log.copy_entries("a", u64::MAX).unwrap().is_empty());
        assert_eq!(store.log.copy_until("a", 599).unwrap().size(), 256);
        assert_eq!(store.log.copied("a").unwrap().unwrap().frontier, frontier);
    }

    #[test]
    fn what_others_tell_takes_no_room_from_what_was_checked() {
        let (_dir, store) = open();
        let signer = Signer::log("a", SecretKey::from_seed([1; 32])).unwrap();
        let state =
            |size| SignedCheckpoint::sign(Checkpoint { origin: "a".into(), size, root: [0; 32] }, &signer);
        let known =
            |fork: Option<&str>| KnownLog { size: 1, state: String::new(), fork: fork.map(Into::into) };
        store.log.set_known("a", &known(None)).unwrap();
        store.log.see("a", &state(1), true).unwrap();
        (1..100).for_each(|size| store.log.see("a", &state(size), false).unwrap());
        assert_eq!(store.log.seen("a").unwrap().len(), LOG_STATES_KEPT_MAX + 1);
        (0..LOGS_KNOWN_MAX + 3).for_each(|n| store.log.set_known(&n.to_string(), &known(Some("f"))).unwrap());
        assert_eq!(store.log.checked_states().unwrap(), [format!("a\n{}", state(1))]);
        assert_eq!(
            store.log.database.column::<String>("select key from log_known", []).unwrap().len(),
            LOGS_KNOWN_MAX
        );
    }
}
