//! Zeroing the unallocated space of SQLite's pages (<https://sqlite.org/fileformat2.html#b_tree_pages>).
//!
//! `secure_delete` zeroes a row where it is. But `rebuildPage` moves rows and leaves their old bytes between a page's cell
//! pointers and its cells, where they outlast the row. SQLite reads nothing there, so even a torn write of zeros is harmless.

use std::{
    fs::File,
    io::{self, Read, Seek, SeekFrom, Write},
    ops::Range,
};

const FILE_HEADER: usize = 100;
/// SQLite stores nothing in the page at this offset, which Windows does not let anybody read.
const LOCK_BYTE: u64 = 1 << 30;

/// Zeroes that space in the page with this index, of a file with so many `pages`. Returns it if it held anything.
pub(super) fn clear(page: &mut [u8], index: u64, pages: u64) -> Option<Range<usize>> {
    let start = if index == 0 { FILE_HEADER } else { 0 };
    let &[kind, a, b, c, d, e, f] = page.get(start..)?.first_chunk::<7>()?;
    let header = match kind {
        2 | 5 => 12,
        10 | 13 => 8,
        _ => return None,
    };
    // Overflow pages and the free list begin with a page number, which can look like a kind from 128 GiB on.
    if u64::from(u32::from_be_bytes([kind, a, b, c])) <= pages {
        return None;
    }
    let (cells, content) = (usize::from(u16::from_be_bytes([c, d])), usize::from(u16::from_be_bytes([e, f])));
    let range = start + header + 2 * cells..if content == 0 { 1 << 16 } else { content };
    let slack = page.get_mut(range.clone()).filter(|slack| slack.iter().any(|byte| *byte != 0))?;
    slack.fill(0);
    Some(range)
}

/// Does that durably to the pages with these ascending indexes. The caller holds the database's connection.
pub(super) fn clear_in(mut file: &File, indexes: impl IntoIterator<Item = u64>) -> io::Result<()> {
    let (length, mut header) = (file.metadata()?.len(), [0; FILE_HEADER]);
    if length == 0 {
        return Ok(());
    }
    file.rewind()?;
    file.read_exact(&mut header)?;
    let size = match u16::from_be_bytes([header[16], header[17]]) {
        1 => 1 << 16,
        size => usize::from(size),
    };
    // Only `auto_vacuum` makes other pages that could be taken for those of a tree.
    if size < 512 || header[52..56] != [0; 4] {
        return Ok(());
    }
    let (pages, mut page, mut has_changed) = (length / size as u64, vec![0; size], false);
    for index in indexes.into_iter().take_while(|index| *index < pages) {
        let offset = index * size as u64;
        if offset == LOCK_BYTE {
            continue;
        }
        file.seek(SeekFrom::Start(offset))?;
        file.read_exact(&mut page)?;
        if let Some(range) = clear(&mut page, index, pages) {
            file.seek(SeekFrom::Start(offset + range.start as u64))?;
            file.write_all(&page[range])?;
            has_changed = true;
        }
    }
    if has_changed { file.sync_data() } else { Ok(()) }
}

#[cfg(test)]
mod tests {
    use std::{collections::BTreeSet, fs, path::Path};

    use rusqlite::{Connection, params};

    use crate::database::{Database, Form, beside};

    const FORM: Form = Form {
        first: 1,
        tables: &["create table people (number integer primary key, name text not null, cv blob not null);
            create index names on people (name);"],
        later: &[],
        convert: |_, _| Ok(()),
    };
    const PEOPLE: u32 = 4000;

    /// Rows of many sizes in no order, so that pages are rebalanced. Long ones have overflow pages.
    fn add(connection: &Connection, step: u32) -> rusqlite::Result<()> {
        let number = step * 1237 % PEOPLE;
        let length = if step.is_multiple_of(50) { 9000 } else { step * step % 307 };
        let row = params![number, format!("qz{number:04}zq"), vec![13_u8; length as usize]];
        connection.execute("insert into people values (?1, ?2, ?3)", row).map(drop)
    }

    fn erase_half(connection: &Connection) -> rusqlite::Result<()> {
        let mut odd = (0..PEOPLE).map(|step| step * 611 % PEOPLE).filter(|number| number % 2 == 1);
        odd.try_for_each(|number| {
            connection.execute("delete from people where number = ?1", [number]).map(drop)
        })
    }

    /// How many erased people the files name.
    fn traces(path: &Path) -> usize {
        let bytes = [fs::read(path).unwrap(), fs::read(beside(path, "-wal")).unwrap_or_default()].concat();
        let names = bytes.windows(8).filter(|name| name.starts_with(b"qz") && name.ends_with(b"zq"));
        BTreeSet::from_iter(names.filter(|name| name[5] % 2 == 1)).len()
    }

    fn assert_the_others_are_whole(database: &Database) {
        let sql =
            "select (select * from pragma_integrity_check), count(*), sum(instr(cv, x'00')) from people";
        let found: (String, u32, u32) =
            database.read(|c| c.query_row(sql, [], |row| row.try_into())).unwrap();
        assert_eq!(found, ("ok".to_owned(), PEOPLE / 2, 0));
    }

    #[test]
    fn erased_rows_leave_a_large_file_that_is_not_rewritten() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("sample.db");
        let database = Database::open(&path, &FORM).unwrap();
        // Its commit also causes an automatic checkpoint.
        let ballast = "create table ballast as select zeroblob(70000000)";
        database
            .write(|c| (0..PEOPLE).try_for_each(|step| add(c, step)).and(c.execute_batch(ballast)))
            .unwrap();
        database.commit().unwrap();
        assert!(fs::metadata(&path).unwrap().len() > 64 << 20);
        database.write(erase_half).and_then(|()| database.commit()).unwrap();
        assert!(fs::metadata(beside(&path, "-wal")).unwrap().len() <= 4 << 20);
        database.checkpoint().unwrap();
        assert_eq!(traces(&path), 0);
        drop(database);
        assert_the_others_are_whole(&Database::open(&path, &FORM).unwrap());
    }

    #[test]
    fn an_upgrade_removes_the_copies_that_secure_delete_has_left() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("sample.db");
        let earlier = Connection::open(&path).unwrap();
        earlier
            .execute_batch(
                "pragma secure_delete = on; pragma journal_mode = wal; pragma user_version = 1; begin",
            )
            .unwrap();
        earlier.execute_batch(FORM.tables[0]).unwrap();
        (0..PEOPLE).try_for_each(|step| add(&earlier, step)).and_then(|()| erase_half(&earlier)).unwrap();
        earlier.execute_batch("commit").unwrap();
        drop(earlier);
        assert!(traces(&path) > 0, "SQLite leaves no copies any more, so this module can go");
        drop(Database::open(&path, &Form { later: &[&[]], ..FORM }).unwrap());
        assert_eq!(traces(&path), 0);
        assert_the_others_are_whole(&Database::unmigrated(&path).unwrap());
    }
}
