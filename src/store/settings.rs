//! The `settings` table: named values in CBOR.

use knackmesh_protocol::wire;
use rusqlite::params;
use serde::{Serialize, de::DeserializeOwned};

use super::{StoreError, database::Database, decode};

impl Database {
    pub fn setting<T: DeserializeOwned>(&self, name: &str) -> Result<Option<T>, StoreError> {
        self.value(name)?.map(|bytes| decode(&bytes, "settings")).transpose()
    }

    pub fn set<T: Serialize>(&self, name: &str, value: &T) -> Result<(), StoreError> {
        self.put(name, &wire::encode(value))
    }

    pub fn value(&self, name: &str) -> Result<Option<Vec<u8>>, StoreError> {
        self.cell("select value from settings where name = ?1", [name])
    }

    pub fn put(&self, name: &str, value: &[u8]) -> Result<(), StoreError> {
        // Writing the same value again is no change, and so wakes no duty.
        let sql = "insert into settings (name, value) values (?1, ?2)
            on conflict (name) do update set value = ?2 where value is not ?2";
        self.execute(sql, params![name, value])
    }
}
