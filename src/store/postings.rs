//! The postings in `network/`, read without the summaries and the index.

use knackmesh_protocol::key::PublicKey;

#[cfg(target_os = "wasi")]
use super::sled;
use super::{Items, StoreError, items::Trees, trees};
use crate::home::Home;

/// An encoded notice or tombstone, as it is kept.
pub struct KeptPosting(sled::IVec);

impl KeptPosting {
    /// All of them, by ascending key. The caller has the home's store open, and not its [`Items`].
    ///
    /// # Errors
    /// When the folder cannot be read as it is. [`Items::open`] repairs it.
    pub fn read_all(home: &Home) -> Result<Vec<(PublicKey, KeptPosting)>, StoreError> {
        let dir = home.network();
        if Items::is_damaged(home) {
            return Err(StoreError::Damaged(dir));
        }
        let opened = Trees::of(&dir)?;
        let posting = |entry: sled::Result<(sled::IVec, sled::IVec)>| {
            let (key, value) = entry.map_err(|e| trees::refusal(&dir, e))?;
            let key = key[..].try_into().map_err(|_| StoreError::Entry("notices"))?;
            Ok((PublicKey::from_bytes(key), KeptPosting(value)))
        };
        opened.notices.iter().map(posting).collect()
    }

    pub fn new(encoded: Vec<u8>) -> Self {
        KeptPosting(encoded.into())
    }

    pub fn bytes(&self) -> &[u8] {
        &self.0
    }
}
