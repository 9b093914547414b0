//! The index of a browser, which nominates nobody: a member keeps no summaries of others, and tantivy needs threads.

use std::{collections::BTreeSet, path::Path, sync::Arc};

use knackmesh_protocol::{
    key::PublicKey, query::Query, summary::Summary, time::Timestamp, vocabulary::Vocabulary,
};

#[derive(Debug, thiserror::Error)]
pub enum IndexError {
    #[error("the index in {place} could not be {attempt}: {reason}")]
    Storage { place: String, attempt: &'static str, reason: String },
}

#[derive(Default)]
pub struct Scored {
    pub best: Vec<(PublicKey, u64)>,
    pub matched: usize,
}

pub struct SummaryIndex {
    _vocabulary: Arc<Vocabulary>,
}

impl SummaryIndex {
    pub fn open(_dir: &Path, _vocabulary: Arc<Vocabulary>) -> Result<Self, IndexError> {
        Ok(SummaryIndex { _vocabulary })
    }

    pub fn in_memory(_vocabulary: Arc<Vocabulary>) -> Result<Self, IndexError> {
        Ok(SummaryIndex { _vocabulary })
    }

    pub fn put(&mut self, _summary: &Summary, _serial: u64) -> Result<(), IndexError> {
        Ok(())
    }

    pub fn remove(&mut self, _view: &PublicKey) -> Result<(), IndexError> {
        Ok(())
    }

    pub fn commit(&mut self) -> Result<(), IndexError> {
        Ok(())
    }

    pub fn has_deleted(&self) -> bool {
        false
    }

    pub fn purge(&mut self) -> Result<(), IndexError> {
        Ok(())
    }

    pub fn serial(&self) -> u64 {
        0
    }

    pub fn summaries(&self) -> usize {
        0
    }

    pub fn snapshot(&self) -> Snapshot {
        Snapshot
    }
}

pub struct Snapshot;

impl Snapshot {
    pub fn nominate(&self, _query: &Query, _limit: usize, _now: Timestamp) -> Result<Scored, IndexError> {
        Ok(Scored::default())
    }

    pub fn nominate_without(
        &self,
        query: &Query,
        limit: usize,
        now: Timestamp,
        _unseen: &BTreeSet<PublicKey>,
    ) -> Result<Scored, IndexError> {
        self.nominate(query, limit, now)
    }

    pub fn nominate_cards(&self, query: &Query, limit: usize, now: Timestamp) -> Result<Scored, IndexError> {
        self.nominate(query, limit, now)
    }

    pub fn shuffle(&self, _query: &Query, _now: Timestamp) -> Shuffle {
        Shuffle
    }
}

pub struct Shuffle;

impl Shuffle {
    pub fn place(&self, _view: &PublicKey) -> u64 {
        0
    }
}
