//! The index as it is at one moment, to be searched on any thread while the index goes on changing.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{Arc, PoisonError, RwLock},
};

use knackmesh_protocol::{
    id::Id,
    key::PublicKey,
    query::{Query, Requirement},
    time::Timestamp,
};
use tantivy::{BitSet, Searcher, index::SegmentId};

use super::{
    IndexError, Shuffle, best::Best, forward::Forward, request::Signals, schema::Fields, search::Among,
    storage,
};

/// For how long equals keep their order, so that the pages of one search fit together; those of one at the turn of a day may not.
const DAY_MS: u64 = 24 * 3600 * 1000;

/// The index as of its last commit, less what was replaced or removed until the snapshot was taken.
pub struct Snapshot {
    pub(super) searcher: Searcher,
    pub(super) fields: Fields,
    pub(super) outdated: BTreeMap<SegmentId, BitSet>,
    pub(super) forward: Arc<RwLock<Forward>>,
    pub(super) salt: u64,
    pub(super) place: String,
}

/// The best matches with their points, best first, and how many match in all.
#[derive(Default)]
pub struct Scored {
    pub best: Vec<(PublicKey, u64)>,
    pub matched: usize,
}

impl Snapshot {
    /// As [`SummaryIndex::nominate`](super::SummaryIndex::nominate), with the scores.
    pub fn nominate(&self, query: &Query, limit: usize, now: Timestamp) -> Result<Scored, IndexError> {
        self.nominate_without(query, limit, now, &BTreeSet::new())
    }

    /// The same, as if the index did not hold the views in `unseen`.
    pub fn nominate_without(
        &self,
        query: &Query,
        limit: usize,
        now: Timestamp,
        unseen: &BTreeSet<PublicKey>,
    ) -> Result<Scored, IndexError> {
        // Counting alone reads no views.
        let scored = self.try_nominate(
            query,
            limit.max(usize::from(!unseen.is_empty())),
            now,
            Among::Profiles(unseen),
        );
        let mut scored = scored.map_err(|e| storage(&self.place, "searched", &e))?;
        scored.best.truncate(limit);
        Ok(scored)
    }

    /// The same among the cards, which those two leave out.
    pub fn nominate_cards(&self, query: &Query, limit: usize, now: Timestamp) -> Result<Scored, IndexError> {
        let scored = self.searcher.doc_freq(&self.fields.card()).and_then(|cards| match cards {
            0 => Ok(Scored::default()),
            _ => self.try_nominate(query, limit.max(1), now, Among::Cards),
        });
        let mut scored = scored.map_err(|e| storage(&self.place, "searched", &e))?;
        scored.best.truncate(limit);
        Ok(scored)
    }

    /// The order of equals: another for each query, day and index.
    pub fn shuffle(&self, query: &Query, now: Timestamp) -> Shuffle {
        let day = now.unix_ms() / DAY_MS;
        let Id(hash) = Id::of(format!("{query} {day} {}", self.salt).as_bytes());
        let seed = hash.iter().take(8).fold(0, |seed, byte| seed << 8 | u64::from(*byte));
        Shuffle { salt: self.salt, seed }
    }

    /// Searches share the forward index. Only one that has to read a segment into it has it to itself.
    fn try_nominate(
        &self,
        query: &Query,
        limit: usize,
        now: Timestamp,
        among: Among<'_>,
    ) -> tantivy::Result<Scored> {
        let limit = limit.min(usize::try_from(self.searcher.num_docs()).unwrap_or(usize::MAX));
        if limit == 0 {
            return Ok(Scored { best: Vec::new(), matched: self.count(query)? });
        }
        let (mut signals, shuffle) = (Signals::new(now)?, self.shuffle(query, now));
        let has_text = query.requirements().iter().any(|asked| matches!(asked, Requirement::Text(_)));
        let forward = self.forward.read().unwrap_or_else(PoisonError::into_inner);
        if let Some(segments) = forward.loaded(&self.searcher, &signals)
            && (!has_text || forward.concepts.has_read_labels())
        {
            return self.best(query, Best::new(limit, shuffle), among, signals, &forward, &segments);
        }
        drop(forward);
        let mut forward = self.forward.write().unwrap_or_else(PoisonError::into_inner);
        let segments = forward.load(&self.searcher, &mut signals)?;
        if has_text {
            forward.concepts.read_labels();
        }
        self.best(query, Best::new(limit, shuffle), among, signals, &forward, &segments)
    }
}
