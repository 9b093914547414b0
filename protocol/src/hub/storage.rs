//! What a hub's rules need of a store: one ordered table of keys and values.
//!
//! The rules keep their own indexes in it, so every read is a lookup or a bounded range. The caller wraps each call of the rules in one
//! transaction, and commits it before anything is sent.

/// A key and its value.
pub type Row = (Vec<u8>, Vec<u8>);

/// The store failed, or holds a damaged row.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the hub's store failed: {0}")]
pub struct StorageError(pub String);

/// An ordered table of keys and values.
pub trait Storage {
    /// The value of a key.
    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, StorageError>;

    /// Inserts or replaces a row.
    fn put(&mut self, key: &[u8], value: &[u8]) -> Result<(), StorageError>;

    /// Deletes a row, if it exists.
    fn delete(&mut self, key: &[u8]) -> Result<(), StorageError>;

    /// The first `limit` rows with `from <= key < to`, in the order of their keys' bytes.
    fn range(&self, from: &[u8], to: &[u8], limit: usize) -> Result<Vec<Row>, StorageError>;

    /// Asks that this transaction be replicated before its request is answered.
    #[doc(hidden)]
    fn expedite(&mut self) {}
}
