//! The shelf: what the node lends its peer. It joins the store, which knows every summary, with the index, which knows
//! where to look.
//!
//! A summary is searched for in the index once it is committed there; until then it is looked at itself. So what was
//! admitted is found at once, and the index commits in batches. What the index lost is told from its serial, and put in
//! again when the shelf is opened.

#[cfg(test)]
mod tests;

use std::{
    cmp::Reverse,
    collections::{BTreeMap, VecDeque},
    path::{Path, PathBuf},
    sync::Arc,
};

use knackmesh_protocol::{
    key::PublicKey,
    message::Item,
    peer::{Change, Index, Nominated},
    query::Query,
    ranking,
    signed::Signed,
    summary::Summary,
    time::Timestamp,
    vocabulary::Vocabulary,
};
use tracing::warn;

use crate::{
    index::{self, IndexError, SummaryIndex},
    store::{ItemReader, Items, Mended, StoreError},
};

/// Uncommitted summaries after which the index commits.
const UNCOMMITTED_MAX: usize = 512;

/// Summaries that are decoded at a time, and committed together, while the index catches up with the store. They bound its memory.
const CATCH_UP_BATCH: u64 = 256;
const CATCH_UP_COMMIT: usize = 2048;

/// Changes that are remembered until they are committed, for a disk that refuses them. Older ones are fetched again.
const UNKEPT_MAX: usize = 10_000;

pub struct Shelf {
    pub items: Items,
    /// `None` on a shelf that is only opened for its store.
    index: Option<SummaryIndex>,
    /// The folder of the index, while that is in memory.
    displaced_index: Option<PathBuf>,
    vocabulary: Arc<Vocabulary>,
    recent: BTreeMap<PublicKey, Signed<Summary>>,
    /// Changes since the last commit, in their order.
    unkept: VecDeque<Change>,
    /// What the disk refused since.
    refused: Option<String>,
    /// Whether the files may have a summary that was withdrawn.
    pub has_withdrawn: bool,
}

/// Why the shelf cannot do as asked.
#[derive(Debug, thiserror::Error)]
pub enum ShelfError {
    /// The store cannot.
    #[error(transparent)]
    Store(#[from] StoreError),
    /// The index cannot.
    #[error(transparent)]
    Index(#[from] IndexError),
}

impl Shelf {
    /// Joins what is kept with the index in the folder `index`. Where the disk refuses that, the index is in memory.
    pub fn open(items: Items, index: &Path, vocabulary: Arc<Vocabulary>) -> Result<Self, ShelfError> {
        let mut shelf = Self::without_index(items, index, vocabulary)?;
        shelf.index = Some(match shelf.open_index(index) {
            Err(ShelfError::Index(error @ IndexError::Storage { .. })) => {
                warn!(%error, "the index is kept in memory");
                shelf.displaced_index = Some(index.to_owned());
                fill(SummaryIndex::in_memory(shelf.vocabulary.clone())?, &shelf.items)?
            }
            index => index?,
        });
        Ok(shelf)
    }

    /// The store alone, for requests that neither search nor change summaries.
    pub fn without_index(
        items: Items,
        index: &Path,
        vocabulary: Arc<Vocabulary>,
    ) -> Result<Self, ShelfError> {
        // Only this process knows that the store is new.
        if items.mended == Some(Mended::Renewed) {
            remove(index)?;
        }
        let (recent, unkept) = (BTreeMap::new(), VecDeque::new());
        Ok(Shelf {
            items,
            index: None,
            displaced_index: None,
            vocabulary,
            recent,
            unkept,
            refused: None,
            has_withdrawn: false,
        })
    }

    fn open_index(&self, dir: &Path) -> Result<SummaryIndex, ShelfError> {
        let mut index = SummaryIndex::open(dir, self.vocabulary.clone())?;
        // The store is flushed before the index commits, so an index that is ahead was made from another store.
        if index.serial() > self.items.serial() {
            drop(index);
            remove(dir)?;
            index = SummaryIndex::open(dir, self.vocabulary.clone())?;
        }
        fill(index, &self.items)
    }

    /// Whether it was opened with its index.
    pub fn has_index(&self) -> bool {
        self.index.is_some()
    }

    /// The same with an index that is made anew.
    pub fn rebuild(items: Items, index: &Path, vocabulary: Arc<Vocabulary>) -> Result<Self, ShelfError> {
        remove(index)?;
        Self::open(items, index, vocabulary)
    }

    /// Summaries in the index, as of its last commit.
    pub fn indexed(&self) -> usize {
        self.index.as_ref().map_or(0, SummaryIndex::summaries)
    }

    /// Makes a change visible at once. What the disk refuses is tried again at the next commit.
    pub fn apply(&mut self, change: &Change) {
        if let Err(error) = self.keep(change) {
            self.refuse(error);
        }
        // Removals take memory too, and after a long stop every summary has expired at once.
        let is_due = self.recent.len() >= UNCOMMITTED_MAX || self.unkept.len() >= UNKEPT_MAX / 2;
        if is_due && self.refused.is_none() {
            self.commit();
        }
    }

    fn keep(&mut self, change: &Change) -> Result<(), ShelfError> {
        self.unkept.push_back(change.clone());
        if self.unkept.len() > UNKEPT_MAX {
            self.unkept.pop_front();
        }
        if let Change::Keep(Item::Tombstone(tombstone)) = change {
            self.has_withdrawn = self.has_withdrawn || self.summary(&tombstone.body().view()).is_some();
        }
        let kept = match self.refused {
            None => self.items.apply(change),
            Some(_) => Ok(None),
        };
        match change {
            Change::Keep(Item::Summary(summary)) => {
                self.recent.insert(summary.body().view(), summary.clone());
                let serial = kept.as_ref().ok().copied().flatten();
                if let Some(index) = &mut self.index {
                    index.put(summary.body(), serial.unwrap_or(0))?;
                }
            }
            Change::Keep(Item::Tombstone(tombstone)) => self.forget(tombstone.body().view())?,
            Change::Forget(view) => self.forget(*view)?,
            Change::KeepCell(_)
            | Change::ForgetCell(_)
            | Change::Publication { .. }
            | Change::Invited { .. }
            | Change::Letter { .. }
            | Change::Recalled { .. }
            | Change::Team { .. }
            | Change::Survey { .. }
            | Change::Disclosed { .. } => {}
        }
        Ok(kept.map(drop)?)
    }

    fn forget(&mut self, view: PublicKey) -> Result<(), ShelfError> {
        self.recent.remove(&view);
        Ok(self.index.as_mut().map_or(Ok(()), |index| index.remove(&view))?)
    }

    fn refuse(&mut self, error: ShelfError) {
        if self.refused.is_none() {
            warn!(%error, "summaries from other nodes were not saved; retrying");
        }
        self.refused = Some(error.to_string());
    }

    /// Summaries that wait for a commit.
    pub fn uncommitted(&self) -> usize {
        self.recent.len()
    }

    /// What the disk refused last, if it has not taken it since.
    pub fn refused(&self) -> Option<&str> {
        self.refused.as_deref()
    }

    /// Whether something waits for a commit, or for room on the disk.
    pub fn is_uncommitted(&self) -> bool {
        !self.unkept.is_empty() || self.refused.is_some() || self.is_in_memory()
    }

    fn is_in_memory(&self) -> bool {
        self.displaced_index.is_some() || self.items.mended == Some(Mended::InMemory)
    }

    /// Commits what the index was given, and keeps what was applied. After a refusal both are given it again.
    pub fn commit(&mut self) {
        match self.try_commit() {
            Ok(()) => self.refused = None,
            Err(error) => self.refuse(error),
        }
        #[cfg(not(target_os = "wasi"))]
        if self.refused.is_none()
            && self.is_in_memory()
            && self.items.has_room()
            && let Err(error) = self.return_to_disk()
        {
            tracing::debug!(%error, "summaries from other nodes stay in memory");
        }
    }

    /// The index on the disk has missed removals, so it is made anew.
    #[cfg(not(target_os = "wasi"))]
    fn return_to_disk(&mut self) -> Result<(), ShelfError> {
        self.items.return_to_disk()?;
        if let Some(dir) = &self.displaced_index {
            remove(dir)?;
            (self.index, self.displaced_index) = (Some(self.open_index(dir)?), None);
        }
        Ok(())
    }

    fn try_commit(&mut self) -> Result<(), ShelfError> {
        if self.refused.is_some() {
            self.items.reopen()?;
            for change in &self.unkept {
                self.items.apply(change)?;
            }
            // The index's serial stands still, so a restart puts them as well.
            if let Some(index) = &mut self.index {
                self.recent.values().try_for_each(|summary| index.put(summary.body(), 0))?;
            }
        }
        self.items.flush()?;
        self.index.as_mut().map_or(Ok(()), SummaryIndex::commit)?;
        self.recent.clear();
        self.unkept.clear();
        Ok(())
    }

    /// Whether the index has the words of a summary that was removed or replaced.
    pub fn has_deleted(&self) -> bool {
        self.index.as_ref().is_some_and(SummaryIndex::has_deleted)
    }

    /// Leaves what was removed before the last commit in no file. Returns the bytes of the store.
    pub fn scrub(&mut self) -> Result<u64, ShelfError> {
        self.index.as_mut().map_or(Ok(()), SummaryIndex::purge)?;
        self.items.scrub()?;
        Ok(self.items.size_bytes())
    }

    pub fn snapshot(&self) -> Snapshot {
        Snapshot {
            index: self.index.as_ref().map(SummaryIndex::snapshot),
            items: self.items.reader(),
            recent: self.recent.clone(),
            vocabulary: self.vocabulary.clone(),
        }
    }
}

/// What a search needs of the shelf, to run on another thread.
pub struct Snapshot {
    index: Option<index::Snapshot>,
    items: ItemReader,
    recent: BTreeMap<PublicKey, Signed<Summary>>,
    vocabulary: Arc<Vocabulary>,
}

impl Snapshot {
    fn matches(&self, query: &Query, summary: &Signed<Summary>) -> bool {
        ranking::matches(query, summary.body(), &ranking::stated_for_anyone(summary.body()), &self.vocabulary)
    }

    /// The best views that are no cards. No stored summary is read.
    pub fn best(&self, query: &Query, limit: usize, now: Timestamp) -> index::Scored {
        self.best_among(false, query, limit, now)
    }

    fn best_among(&self, are_cards: bool, query: &Query, limit: usize, now: Timestamp) -> index::Scored {
        let Some(index) = &self.index else { return index::Scored::default() };
        let nominate = if are_cards { index::Snapshot::nominate_cards } else { index::Snapshot::nominate };
        let index::Scored { mut best, mut matched } =
            nominate(index, query, limit, now).unwrap_or_else(|error| {
                warn!(%error, "the index cannot answer");
                Default::default()
            });
        // The index leaves out what was replaced since its last commit, unless a write failed.
        best.retain(|(view, _)| !self.recent.contains_key(view));
        let recent = self.recent.values().filter(|s| s.body().is_card() == are_cards);
        let recent: Vec<&Summary> = recent.filter(|s| self.matches(query, s)).map(Signed::body).collect();
        matched += recent.len();
        if !recent.is_empty() && limit > 0 {
            let ranker = ranking::Ranker::new(query, &self.vocabulary, now);
            let points =
                |s: &Summary| u64::try_from(ranker.points(s, &ranking::stated_for_anyone(s))).unwrap_or(0);
            best.extend(recent.into_iter().map(|summary| (summary.view(), points(summary))));
            // Equals stand as the index has them, so that a commit between two pages of a search moves nobody.
            let shuffle = index.shuffle(query, now);
            best.sort_by_key(|(view, points)| (Reverse(*points), shuffle.place(view)));
            best.truncate(limit);
        }
        index::Scored { best, matched }
    }

    pub fn nominate(&self, query: &Query, limit: usize, now: Timestamp) -> Nominated {
        let index::Scored { best, matched } = self.best(query, limit, now);
        let summary = |(view, _): &(PublicKey, u64)| match self.recent.get(view) {
            Some(summary) => Some(summary.clone()),
            None => stored(&self.items, view).filter(|summary| self.matches(query, summary)),
        };
        let summaries: Vec<Signed<Summary>> = best.iter().filter_map(summary).collect();
        let cards = match Nominated::cards_wanted(limit, best.len()) {
            0 => Vec::new(),
            wanted => self.best_among(true, query, wanted, now).best.iter().filter_map(summary).collect(),
        };
        Nominated { matched: matched.max(summaries.len()), summaries, cards }
    }
}

pub fn stored(items: &ItemReader, view: &PublicKey) -> Option<Signed<Summary>> {
    items.summary(view).unwrap_or_else(|error| {
        warn!(%view, %error, "a summary cannot be read");
        None
    })
}

/// Puts into the index what it lacks. After a kill it goes on from its last commit.
fn fill(mut index: SummaryIndex, items: &Items) -> Result<SummaryIndex, ShelfError> {
    let (mut last, mut uncommitted) = (index.serial(), 0);
    loop {
        let batch = items.batch_after(last, CATCH_UP_BATCH)?;
        for (serial, summary) in &batch {
            index.put(summary.body(), *serial)?;
            last = *serial;
        }
        uncommitted += batch.len();
        if batch.is_empty() || uncommitted >= CATCH_UP_COMMIT {
            index.commit()?;
            uncommitted = 0;
        }
        if batch.is_empty() {
            return Ok(index);
        }
    }
}

fn remove(index: &Path) -> Result<(), ShelfError> {
    match std::fs::remove_dir_all(index) {
        Err(e) if e.kind() != std::io::ErrorKind::NotFound => {
            let place = index.display().to_string();
            Err(IndexError::Storage { place, attempt: "removed", reason: e.to_string() }.into())
        }
        _ => Ok(()),
    }
}

impl Index for Shelf {
    fn nominate(&self, query: &Query, limit: usize, now: Timestamp) -> Nominated {
        self.snapshot().nominate(query, limit, now)
    }

    fn summary(&self, view: &PublicKey) -> Option<Signed<Summary>> {
        self.recent.get(view).cloned().or_else(|| stored(&self.items.reader(), view))
    }
}
