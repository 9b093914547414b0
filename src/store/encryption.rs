//! What names or reaches other people is stored encrypted, under the home's storage key.
//!
//! A statement writes a column of [`COLUMNS`] through the SQL function `seal`, and reads it through `unseal`. A store is
//! sealed as a whole, in one transaction, when a computer first opens it. Until then both functions change nothing: in a
//! home or a backup of an earlier format, and on a phone, whose vault is encrypted.

use std::{collections::BTreeMap, io};

use knackmesh_protocol::{
    at_rest::{MARK, StorageKey},
    id::Id,
    wire,
};
use rusqlite::{
    Connection, ffi,
    functions::FunctionFlags,
    types::{Value, ValueRef},
};
use tracing::warn;

use super::{
    StoreError,
    cv_files::CvFolder,
    database::{Database, immutable},
};
use crate::{
    home::{Home, HomeError, STORAGE_KEY},
    system,
};

/// A sealed store has one row. Only its key opens `probe`. Until `is_compact`, the file may hold CVs and old plaintext.
pub(super) const TABLES: &str = "
    create table sealing (probe blob not null, is_compact integer not null) strict;";

const COLUMNS: [(&str, &[&str]); 17] = [
    ("settings", &["value"]),
    ("inquiries", &["value"]),
    ("inquiry_names", &["name"]),
    ("presented", &["value"]),
    ("attachments", &["file", "reading"]),
    ("parcels", &["value"]),
    ("shortlist", &["value"]),
    ("job_applications", &["value"]),
    ("last_query", &["value"]),
    ("team_parts", &["value"]),
    ("issued", &["value"]),
    ("status_marks", &["value"]),
    ("pickups", &["email", "search", "value", "name"]),
    ("roll", &["email", "value"]),
    ("mails", &["value"]),
    ("shares", &["value"]),
    ("hub_rows", &["value"]),
];

const PROBE: &str = "select probe from sealing";
/// A sealed text is this and hexadecimal digits, since a column keeps its type. The empty text stays empty.
const TEXT: &str = "\u{1}";

/// Defines `seal` and `unseal`.
pub(super) fn define_functions(connection: &Connection, key: Option<&StorageKey>) -> rusqlite::Result<()> {
    type Function = fn(&StorageKey, ValueRef<'_>) -> Option<Value>;
    for (name, function) in [("seal", seal as Function), ("unseal", unseal as Function)] {
        let (key, flags) = (key.cloned(), FunctionFlags::SQLITE_UTF8 | FunctionFlags::SQLITE_DETERMINISTIC);
        connection.create_scalar_function(name, 1, flags, move |context| {
            let value = context.get_raw(0);
            key.as_ref()
                .map_or_else(|| unchanged(value), |key| function(key, value))
                .ok_or_else(|| rusqlite::Error::SqliteFailure(ffi::Error::new(ffi::SQLITE_CORRUPT), None))
        })?;
    }
    Ok(())
}

fn seal(key: &StorageKey, value: ValueRef<'_>) -> Option<Value> {
    match value {
        ValueRef::Blob(bytes) => key.seal(bytes).map(Value::Blob),
        ValueRef::Text(text) if !text.is_empty() => {
            Some(Value::Text(format!("{TEXT}{}", wire::hex(&key.seal(text)?))))
        }
        other => unchanged(other),
    }
}

/// A value may be plain, since an archive is dated without its key.
fn unseal(key: &StorageKey, value: ValueRef<'_>) -> Option<Value> {
    match value {
        ValueRef::Blob(bytes) if bytes.starts_with(&MARK) => key.open(bytes).map(Value::Blob),
        ValueRef::Text(text) if text.starts_with(TEXT.as_bytes()) => {
            let sealed = wire::unhex(std::str::from_utf8(&text[TEXT.len()..]).ok()?)?;
            String::from_utf8(key.open(&sealed)?).ok().map(Value::Text)
        }
        other => unchanged(other),
    }
}

fn unchanged(value: ValueRef<'_>) -> Option<Value> {
    Some(match value {
        ValueRef::Null => Value::Null,
        ValueRef::Integer(number) => Value::Integer(number),
        ValueRef::Real(number) => Value::Real(number),
        ValueRef::Text(text) => Value::Text(std::str::from_utf8(text).ok()?.to_owned()),
        ValueRef::Blob(bytes) => Value::Blob(bytes.to_vec()),
    })
}

impl Database {
    /// Gives the store of `home` its key and its CVs, and finishes sealing it. A kill at any point is harmless.
    pub fn unlock(mut self, home: &Home) -> Result<Self, StoreError> {
        let probe = self.cell::<Vec<u8>>(PROBE, [])?;
        let was_sealed = probe.is_some();
        match probe {
            Some(probe) => self.use_key(Some(key_of(home, &probe)?))?,
            None if self.read_only || system::is_browser() => {}
            None => self.try_to_seal(home)?,
        }
        let Some(key) = self.key.clone().filter(|_| !system::is_browser()) else { return Ok(self) };
        self.cvs = Some(CvFolder::open(&self, home, key)?);
        // `check_key` reads the file without its log.
        let show_probe = || if was_sealed { Ok(()) } else { self.checkpoint() };
        if !self.read_only
            && let Err(error) = show_probe().and_then(|()| self.sweep_cvs()).and_then(|()| self.compact())
        {
            warn!(%error, home = %home.dir().display(), "the store is tidied when it is opened again");
            self.undo();
        }
        Ok(self)
    }

    /// Gives an archive the key that is among its `files`.
    pub fn unlock_archive(&mut self, files: &BTreeMap<String, Vec<u8>>) -> Result<(), StoreError> {
        let Some(probe) = self.cell::<Vec<u8>>(PROBE, [])? else { return Ok(()) };
        let digits = files.get(STORAGE_KEY).and_then(|digits| std::str::from_utf8(digits).ok());
        let seed = digits.and_then(|digits| digits.trim().parse::<Id>().ok());
        let key = seed.map(|seed| StorageKey::from_seed(seed.0)).filter(|key| key.open(&probe).is_some());
        self.use_key(Some(key.ok_or(StoreError::Entry("files"))?))
    }

    fn try_to_seal(&mut self, home: &Home) -> Result<(), StoreError> {
        let Err(error) = self.seal_all(home) else { return Ok(()) };
        self.undo();
        match error {
            // As after a migration that the disk has refused.
            StoreError::NoSpace(_) | StoreError::ReadOnly(_) => self.read_only = true,
            // Its other tables stay usable until it is repaired.
            StoreError::Damaged(ref file) if *file == home.own() => warn!(%error, "it is not encrypted"),
            _ => return Err(error),
        }
        self.use_key(None)
    }

    /// The database's lock keeps two processes from making a key each.
    fn seal_all(&mut self, home: &Home) -> Result<(), StoreError> {
        let known = home.storage_key().map_err(refusal)?;
        self.use_key(Some(known.map_or_else(|| home.make_storage_key(), Ok).map_err(refusal)?))?;
        self.write(|c| {
            let mut rows = 0;
            for (table, columns) in COLUMNS {
                let changes = Vec::from_iter(columns.iter().map(|name| format!("{name} = seal({name})")));
                rows += c.execute(&format!("update {table} set {}", changes.join(", ")), [])?;
            }
            c.execute("insert into sealing values (seal(x'00'), ?1)", [rows == 0])
        })?;
        self.commit()
    }

    /// Moves the CVs out, and rewrites the file without what was freed.
    fn compact(&self) -> Result<(), StoreError> {
        if self.scalar::<bool>("select is_compact from sealing", [])? {
            return Ok(());
        }
        self.move_cvs_out()?;
        self.checkpoint()?;
        self.read(|c| c.execute_batch("vacuum"))?;
        self.clear_all_slack()?;
        self.execute("update sealing set is_compact = 1", [])?;
        self.commit()
    }
}

fn key_of(home: &Home, probe: &[u8]) -> Result<StorageKey, StoreError> {
    let path = home.dir().join(STORAGE_KEY);
    match home.storage_key().map_err(refusal)? {
        Some(key) if key.open(probe).is_some() => Ok(key),
        Some(_) => Err(StoreError::Damaged(path)),
        None => Err(refusal(HomeError::KeyGone(path))),
    }
}

fn refusal(error: HomeError) -> StoreError {
    match error {
        HomeError::Io(path, e) => StoreError::of_file(&path, &e),
        HomeError::Key(path) => StoreError::Damaged(path),
        other => StoreError::Refused(other.to_string()),
    }
}

/// Fails if a sealed store has lost its key, so that no backup without it supersedes a good one. It takes no lock.
pub(super) fn check_key(home: &Home) -> Result<(), StoreError> {
    let read = |c: Connection| c.query_row(PROBE, [], |row| row.get::<_, Vec<u8>>(0));
    match immutable(&home.own()).and_then(read) {
        Ok(probe) => key_of(home, &probe).map(drop),
        // A store of an earlier format has no probe, and damage has a check of its own.
        Err(_) => home.storage_key().map(drop).map_err(refusal),
    }
}

/// Has a `copy` from before its sealing sealed under the key of the home that it returns to.
pub(super) fn lend_key(home: &Home, copy: &Home) -> io::Result<()> {
    let file = copy.dir().join(STORAGE_KEY);
    if file.exists() {
        return Ok(());
    }
    let Some(key) = home.storage_key().map_err(io::Error::other)? else { return Ok(()) };
    copy.write_secret(&file, wire::hex(&key.seed()).as_bytes()).map_err(io::Error::other)
}
