//! The owner's CVs. Equal files are stored once, in parts, for as long as something uses them.

use knackmesh_protocol::{id::Id, limits::ATTACHMENT_PART_BYTES};
use rusqlite::params;

use super::{Store, StoreError, integer};

/// `user` is a waiting application's posting, or a setting's name. `file` is the hash of the content.
pub(super) const TABLES: &str = "
    create table own_files (user blob primary key, file blob not null) strict;
    create table own_file_parts (
        file blob not null, number integer not null, bytes blob not null, primary key (file, number)
    ) strict;";

impl Store {
    /// Replaces the file of a user. An empty one deletes it.
    #[doc(hidden)]
    pub fn put_own_file(&self, user: &[u8], bytes: &[u8]) -> Result<(), StoreError> {
        let file = &Id::of(bytes).0[..];
        self.database.write(|c| {
            c.execute("delete from own_files where user = ?1", [user])?;
            if !bytes.is_empty() {
                c.execute("insert into own_files (user, file) values (?1, ?2)", [user, file])?;
            }
            c.execute("delete from own_file_parts where file not in (select file from own_files)", [])?;
            let add = "insert or ignore into own_file_parts (file, number, bytes) values (?1, ?2, ?3)";
            (0..)
                .zip(bytes.chunks(ATTACHMENT_PART_BYTES))
                .try_for_each(|(number, part)| c.execute(add, params![file, integer(number), part]).map(drop))
        })
    }

    /// Empty if the user has none.
    #[doc(hidden)]
    pub fn own_file(&self, user: &[u8]) -> Result<Vec<u8>, StoreError> {
        let sql = "select bytes from own_file_parts
            where file = (select file from own_files where user = ?1) order by number";
        let parts: Vec<Vec<u8>> = self.database.column(sql, [user])?;
        Ok(parts.concat())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_is_stored_once_and_goes_with_its_last_user() -> Result<(), StoreError> {
        let (_dir, store) = crate::tests::open();
        let parts = || store.database.scalar::<i64>("select count(*) from own_file_parts", []);
        let cv: Vec<u8> = (0..=250).cycle().take(2 * ATTACHMENT_PART_BYTES + 1).collect();
        store.put_own_file(b"kept", &cv)?;
        store.put_own_file(b"sent", &cv)?;
        assert_eq!(parts()?, 3);
        store.put_own_file(b"kept", b"newer")?;
        assert_eq!((store.own_file(b"kept")?, store.own_file(b"sent")?), (b"newer".to_vec(), cv));
        store.put_own_file(b"sent", &[])?;
        assert_eq!((parts()?, store.own_file(b"sent")?), (1, Vec::new()));
        Ok(())
    }
}
