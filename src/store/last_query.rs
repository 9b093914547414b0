//! The last query's report and results, as named values.
//!
//! Its table has row ids, so a value of many kilobytes is appended once and is not read on the way to another.

use knackmesh_protocol::{message::Envelope, wire};
use rusqlite::params;

use super::{Store, StoreError};

/// Format 9 kept each value in `settings`, in numbered parts. Those are moved as they are; a new value is one part.
pub(super) const TABLES: &str = "
    create table last_query (name text not null unique, value blob not null) strict;
    insert into last_query select name, value from settings where name glob 'last_query/*/*';
    delete from settings where name glob 'last_query/*/*';";

#[doc(hidden)]
impl Store {
    /// The value of a name, or all values below it, in the order of their names.
    pub fn query_values(&self, name: &str) -> Result<Vec<(String, Vec<u8>)>, StoreError> {
        let sql = "select name, unseal(value) from last_query
            where name > ?1 || '/' and name < ?1 || '/~' order by name";
        let mut values: Vec<(String, Vec<u8>)> = Vec::new();
        for (part, Envelope(bytes)) in self.database.keyed::<String, Envelope>("last_query", sql, [name])? {
            let (name, _) = part.rsplit_once('/').ok_or(StoreError::Entry("last_query"))?;
            match values.last_mut().filter(|(last, _)| last == name) {
                Some((_, value)) => value.extend(bytes),
                None => values.push((name.to_owned(), bytes)),
            }
        }
        Ok(values)
    }

    /// Whether any value has these bytes. None is decoded.
    pub fn query_mentions(&self, bytes: &[u8]) -> Result<bool, StoreError> {
        self.database
            .scalar("select exists (select 1 from last_query where instr(unseal(value), ?1))", [bytes])
    }

    /// Replaces the value of a name, or all values below it.
    pub fn replace_query_values(&self, name: &str, values: Vec<(String, Vec<u8>)>) -> Result<(), StoreError> {
        self.database.write(|c| {
            c.prepare_cached("delete from last_query where name > ?1 || '/' and name < ?1 || '/~'")?
                .execute([name])?;
            let mut insert = c.prepare_cached("insert into last_query values (?1 || '/00000', seal(?2))")?;
            for (name, value) in values {
                insert.execute(params![name, wire::encode(&Envelope(value))])?;
            }
            Ok(())
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_in_parts_are_migrated_and_replaced_one_by_one() -> Result<(), StoreError> {
        let (_dir, store) = crate::tests::open();
        for (part, byte) in [("1/00000", 1), ("1/00001", 2), ("2/00000", 3)] {
            store.set(&format!("last_query/rank/{part}"), &Envelope(vec![byte]))?;
        }
        store.set("last_query/head", &true)?;
        store.database.write(|c| c.execute_batch(&format!("drop table last_query; {TABLES}")))?;
        let row = |rank: u8, bytes: &[u8]| (format!("last_query/rank/{rank}"), bytes.to_vec());
        assert_eq!(store.query_values("last_query/rank")?, [row(1, &[1, 2]), row(2, &[3])]);
        assert_eq!(store.database.column::<String>("select name from settings", [])?, ["last_query/head"]);
        store.replace_query_values("last_query/rank/1", vec![row(1, &[4])])?;
        assert_eq!(store.query_values("last_query/rank")?, [row(1, &[4]), row(2, &[3])]);
        Ok(())
    }
}
