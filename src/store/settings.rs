//! The `settings` table: values in CBOR, under the names that [`crate::records`] declares.

use knackmesh_protocol::wire;
use rusqlite::params;
use serde::{Serialize, de::DeserializeOwned};

use super::{
    Store, StoreError,
    database::Database,
    decode, integer,
    records::{Address, Prefix},
};

impl Store {
    #[doc(hidden)]
    pub fn get<T: DeserializeOwned>(&self, key: impl Address<T>) -> Result<Option<T>, StoreError> {
        self.database.setting(key)
    }

    /// Whether a setting exists, without the code that decodes it.
    #[doc(hidden)]
    pub fn has<T>(&self, key: impl Address<T>) -> Result<bool, StoreError> {
        Ok(self.database.value(key.as_str())?.is_some())
    }

    #[doc(hidden)]
    pub fn put<T: Serialize>(&self, key: impl Address<T>, value: &T) -> Result<(), StoreError> {
        self.database.set(key, value)
    }

    /// Writes a setting on which no duty depends, and so wakes none.
    #[doc(hidden)]
    pub fn set_muted<T: Serialize>(&self, key: impl Address<T>, value: &T) -> Result<(), StoreError> {
        let revision = self.revision();
        self.put(key, value).map(|()| self.mute_since(revision))
    }

    #[doc(hidden)]
    pub fn remove<T>(&self, key: impl Address<T>) -> Result<(), StoreError> {
        self.database.execute("delete from settings where name = ?1", [key.as_str()])
    }

    /// The suffixes and values under a prefix, the last first.
    #[doc(hidden)]
    pub fn settings_under<T: DeserializeOwned>(
        &self,
        prefix: Prefix<T>,
    ) -> Result<Vec<(String, T)>, StoreError> {
        self.settings_between(prefix, "", "~", usize::MAX)
    }

    /// At most `most` of them, with suffixes from `from` up to but without `to`.
    #[doc(hidden)]
    pub fn settings_between<T: DeserializeOwned>(
        &self,
        prefix: Prefix<T>,
        from: &str,
        to: &str,
        most: usize,
    ) -> Result<Vec<(String, T)>, StoreError> {
        let sql = "select substr(name, length(?1) + 1), unseal(value) from settings
            where name >= ?1 || ?2 and name < ?1 || ?3 order by name desc limit ?4";
        self.database.keyed("settings", sql, params![prefix.name(), from, to, integer(most as u64)])
    }

    #[doc(hidden)]
    pub fn remove_between<T>(&self, prefix: Prefix<T>, from: &str, to: &str) -> Result<(), StoreError> {
        self.database.remove_between(&[prefix.name(), from].concat(), &[prefix.name(), to].concat())
    }

    /// Copies a setting into another store, if it is set.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn copy_setting(&self, name: &str, to: &Store) -> Result<(), StoreError> {
        self.database.value(name)?.map_or(Ok(()), |value| to.database.put(name, &value))
    }
}

/// Tests read and write settings that are not declared, such as the rows of earlier formats.
#[cfg(test)]
impl Store {
    pub(crate) fn setting<T: DeserializeOwned>(&self, name: &str) -> Result<Option<T>, StoreError> {
        self.database.decoded(name)
    }

    pub(crate) fn set<T: Serialize>(&self, name: &str, value: &T) -> Result<(), StoreError> {
        self.database.put(name, &wire::encode(value))
    }
}

impl Database {
    pub fn setting<T: DeserializeOwned>(&self, key: impl Address<T>) -> Result<Option<T>, StoreError> {
        self.decoded(key.as_str())
    }

    pub fn set<T: Serialize>(&self, key: impl Address<T>, value: &T) -> Result<(), StoreError> {
        self.put(key.as_str(), &wire::encode(value))
    }

    pub fn decoded<T: DeserializeOwned>(&self, name: &str) -> Result<Option<T>, StoreError> {
        self.value(name)?.map(|bytes| decode(&bytes, "settings")).transpose()
    }

    pub fn value(&self, name: &str) -> Result<Option<Vec<u8>>, StoreError> {
        self.cell("select unseal(value) from settings where name = ?1", [name])
    }

    pub fn put(&self, name: &str, value: &[u8]) -> Result<(), StoreError> {
        // Writing the same value again is no change, and so wakes no duty.
        let sql = "insert into settings (name, value) values (?1, seal(?2))
            on conflict (name) do update set value = excluded.value where value is not excluded.value";
        self.execute(sql, params![name, value])
    }

    pub fn remove_between(&self, from: &str, to: &str) -> Result<(), StoreError> {
        self.execute("delete from settings where name >= ?1 and name < ?2", [from, to])
    }
}
