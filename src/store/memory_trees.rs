//! What the store uses of sled, in memory, for a browser. sled needs threads and a process id, and all that it holds can be fetched again.

use std::{
    collections::BTreeMap,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

pub type Error = std::convert::Infallible;
pub type Result<T> = std::result::Result<T, Error>;
pub type IVec = Arc<[u8]>;

#[derive(Clone)]
pub struct Db;

impl Db {
    /// Each tree is opened once.
    pub fn open_tree(&self, _name: &str) -> Result<Tree> {
        Ok(Tree::default())
    }

    pub fn flush(&self) -> Result<usize> {
        Ok(0)
    }

    pub fn size_on_disk(&self) -> Result<u64> {
        Ok(0)
    }
}

#[derive(Default)]
pub struct Tree(Mutex<BTreeMap<IVec, IVec>>);

impl Tree {
    fn entries(&self) -> MutexGuard<'_, BTreeMap<IVec, IVec>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub fn get(&self, key: impl AsRef<[u8]>) -> Result<Option<IVec>> {
        Ok(self.entries().get(key.as_ref()).cloned())
    }

    pub fn insert(&self, key: impl AsRef<[u8]>, value: Vec<u8>) -> Result<Option<IVec>> {
        Ok(self.entries().insert(key.as_ref().into(), value.into()))
    }

    pub fn remove(&self, key: impl AsRef<[u8]>) -> Result<Option<IVec>> {
        Ok(self.entries().remove(key.as_ref()))
    }

    pub fn iter(&self) -> Iter {
        Iter(self.entries().clone().into_iter())
    }
}

pub struct Iter(std::collections::btree_map::IntoIter<IVec, IVec>);

impl Iter {
    pub fn values(self) -> impl Iterator<Item = Result<IVec>> {
        self.0.map(|(_, value)| Ok(value))
    }
}

impl Iterator for Iter {
    type Item = Result<(IVec, IVec)>;

    fn next(&mut self) -> Option<Self::Item> {
        self.0.next().map(Ok)
    }
}
