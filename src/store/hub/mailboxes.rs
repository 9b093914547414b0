//! A hub's mailboxes: the ordered key-value table of its state machine.

use std::{
    collections::BTreeMap,
    ops::Bound,
    sync::{Arc, atomic::Ordering},
};

use knackmesh_protocol::hub::{
    rules::Hub,
    storage::{Row, Storage, StorageError},
};
use rusqlite::params;

use crate::{Store, StoreError, database::Database, integer};

/// With row ids, because a value can have a megabyte.
pub(crate) const TABLES: &str = "
    create table hub_rows (key blob not null unique, value blob not null) strict;";

/// A transaction on a hub's table. Its changes stay in memory until the commit, so the state machine can decide even when the disk
/// is full.
pub struct Mailboxes {
    database: Arc<Database>,
    /// `None` deletes a row.
    changes: BTreeMap<Vec<u8>, Option<Vec<u8>>>,
    is_expedited: bool,
    is_essential: bool,
}

impl Store {
    /// Begins a transaction on the table of the hub that this home runs.
    pub fn mailboxes(&self) -> Mailboxes {
        Mailboxes {
            database: self.database.clone(),
            changes: BTreeMap::new(),
            is_expedited: false,
            is_essential: false,
        }
    }

    /// Grows with each transaction that may change the hub's job board.
    #[doc(hidden)]
    pub fn board_changes(&self) -> u64 {
        self.database.board_changes.load(Ordering::Relaxed)
    }

    /// Bytes that deletions have freed in the store's file.
    #[doc(hidden)]
    pub fn reusable_bytes(&self) -> u64 {
        self.database.reusable_bytes()
    }
}

impl Mailboxes {
    /// Whether anything was put or deleted.
    pub fn is_changed(&self) -> bool {
        !self.changes.is_empty()
    }

    /// The keys that were put or deleted.
    #[doc(hidden)]
    pub fn changed_keys(&self) -> impl Iterator<Item = &[u8]> {
        self.changes.keys().map(Vec::as_slice)
    }

    /// Lets the commit use the hub's reserve, as one that deletes something does.
    #[doc(hidden)]
    pub fn draw_on_reserve(&mut self) {
        self.is_essential = true;
    }

    /// Makes the changes durable.
    ///
    /// # Errors
    /// When the disk refuses: then none of them is kept.
    pub fn commit(self) -> Result<(), StoreError> {
        if !self.is_changed() {
            return Ok(());
        }
        if self.changes.keys().any(|key| Hub::affects_board(key)) {
            self.database.board_changes.fetch_add(1, Ordering::Relaxed);
        }
        let put = "insert into hub_rows (key, value) values (?1, seal(?2))
            on conflict (key) do update set value = excluded.value";
        let written = self.database.write(|c| {
            for (key, value) in &self.changes {
                match value {
                    Some(value) => c.prepare_cached(put)?.execute(params![key, value])?,
                    None => c.prepare_cached("delete from hub_rows where key = ?1")?.execute([key])?,
                };
            }
            Ok(())
        });
        if self.is_expedited {
            self.database.expedite();
        }
        if self.is_essential || self.changes.values().any(Option::is_none) {
            self.database.draw_on_reserve();
        }
        written.and_then(|()| self.database.commit()).inspect_err(|_| self.database.undo())
    }

    fn stored(&self, from: &[u8], to: &[u8], limit: usize) -> Result<Vec<Row>, StoreError> {
        let sql =
            "select key, unseal(value) from hub_rows where key >= ?1 and key < ?2 order by key limit ?3";
        let bounds = params![from, to, integer(limit as u64)];
        self.database.rows(sql, bounds, |row| row.try_into())
    }
}

impl Storage for Mailboxes {
    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, StorageError> {
        if let Some(changed) = self.changes.get(key) {
            return Ok(changed.clone());
        }
        let sql = "select unseal(value) from hub_rows where key = ?1";
        Ok(self.database.cell(sql, [key])?)
    }

    fn put(&mut self, key: &[u8], value: &[u8]) -> Result<(), StorageError> {
        self.changes.insert(key.to_vec(), Some(value.to_vec()));
        Ok(())
    }

    fn delete(&mut self, key: &[u8]) -> Result<(), StorageError> {
        self.changes.insert(key.to_vec(), None);
        Ok(())
    }

    fn range(&self, from: &[u8], to: &[u8], limit: usize) -> Result<Vec<Row>, StorageError> {
        if from >= to {
            return Ok(Vec::new());
        }
        let changes = self.changes.range::<[u8], _>((Bound::Included(from), Bound::Excluded(to)));
        let deleted = changes.clone().filter(|(_, value)| value.is_none()).count();
        let mut rows = BTreeMap::from_iter(self.stored(from, to, limit.saturating_add(deleted))?);
        for (key, value) in changes {
            match value {
                Some(value) => rows.insert(key.clone(), value.clone()),
                None => rows.remove(key),
            };
        }
        Ok(rows.into_iter().take(limit).collect())
    }

    fn expedite(&mut self) {
        self.is_expedited = true;
    }
}

impl From<StoreError> for StorageError {
    fn from(error: StoreError) -> Self {
        StorageError(error.to_string())
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use knackmesh_protocol::hub::memory::Memory;

    use super::*;

    #[test]
    fn it_answers_as_the_storage_in_memory_does_before_and_after_commits() {
        let (_dir, store) = crate::tests::open();
        let (mut table, mut model) = (store.mailboxes(), Memory::default());
        for step in 0..300_u32 {
            let [action, key, from, to, limit, ..] = *blake3::hash(&step.to_le_bytes()).as_bytes();
            let (key, from, to, limit) = ([key % 16], [from % 8], [8 + to % 9], usize::from(limit % 6));
            match action % 16 {
                0 => std::mem::replace(&mut table, store.mailboxes()).commit().unwrap(),
                1..8 => table.delete(&key).and(model.delete(&key)).unwrap(),
                _ => table.put(&key, &[action]).and(model.put(&key, &[action])).unwrap(),
            }
            assert_eq!(table.get(&key).unwrap(), model.get(&key).unwrap());
            assert_eq!(table.range(&from, &to, limit).unwrap(), model.range(&from, &to, limit).unwrap());
        }
    }
}
