//! A home's files as the holder of its storage key can read them, for tests that search them.

use std::{fs, io, path::Path};

use knackmesh_protocol::at_rest::StorageKey;
use rusqlite::{Connection, ErrorCode, types::ValueRef};

use crate::{
    database::{beside, read_if_there},
    home::Home,
};

/// A file, followed by all that its home's key decrypts in it: rows, stale copies of rows, and CVs.
pub fn decrypted(file: &Path) -> io::Result<Vec<u8>> {
    let bytes = fs::read(file)?;
    let key_of = |dir: &Path| Home::find(Some(dir.to_owned()))?.storage_key();
    let mut folders = file.ancestors().skip(1).take(2);
    let found = folders.find_map(|dir| key_of(dir).transpose()).transpose().map_err(io::Error::other)?;
    let Some(key) = found else { return Ok(bytes) };
    let mut values = key.open_all(&bytes);
    if file.ends_with("own.db") {
        // A long value is spread over pages. The file alone has the rows as of the last checkpoint.
        let log = read_if_there(&beside(file, "-wal"))?;
        read_rows(&bytes, &[], &key, &mut values)?;
        if !log.is_empty() {
            read_rows(&bytes, &log, &key, &mut values)?;
        }
    }
    values.sort();
    values.dedup();
    Ok([bytes, values.join(&0_u8)].concat())
}

fn read_rows(database: &[u8], log: &[u8], key: &StorageKey, values: &mut Vec<Vec<u8>>) -> io::Result<()> {
    let dir = tempfile::tempdir()?;
    let copy = dir.path().join("copy.db");
    fs::write(&copy, database).and_then(|()| fs::write(beside(&copy, "-wal"), log))?;
    let mut read = || -> rusqlite::Result<()> {
        let connection = Connection::open(&copy)?;
        let mut names = connection.prepare("select name from sqlite_schema where type = 'table'")?;
        for table in names.query_map([], |row| row.get::<_, String>(0))? {
            let mut statement = connection.prepare(&format!("select * from {}", table?))?;
            let columns = statement.column_count();
            let mut rows = statement.query([])?;
            while let Some(row) = rows.next()? {
                for column in 0..columns {
                    match row.get_ref(column)? {
                        ValueRef::Blob(bytes) => values.extend(key.open(bytes)),
                        ValueRef::Text(text) => values.extend(key.open_all(text)),
                        _ => {}
                    }
                }
            }
        }
        Ok(())
    };
    match read() {
        // It was copied during a checkpoint.
        Err(e)
            if matches!(
                e.sqlite_error_code(),
                Some(ErrorCode::DatabaseCorrupt | ErrorCode::NotADatabase)
            ) =>
        {
            Ok(())
        }
        done => done.map_err(io::Error::other),
    }
}
