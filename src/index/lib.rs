//! The index of admitted summaries: words and skills in one, the only place that knows tantivy.
//!
//! It nominates and the peer decides. What it finds is what `Query::matches` finds among claims as stated, and its order
//! is that of `ranking::score` for a seeker who recognises every issuer: an upper bound for every other seeker.
//!
//! Everything in it can be made again from the store. Hence a damaged or foreign index, or one made under another
//! vocabulary (labels are text to search in), is replaced by an empty one, and [`SummaryIndex::serial`] tells the caller
//! from which change on to put things again. Work happens in calls: when none is made, its threads sleep.
//!
//! This crate is internal and promises nothing. The stable API is what `knackmesh` re-exports.

#![allow(missing_docs, reason = "only the re-exported items need them")]

mod best;
mod bits;
mod ceiling;
mod concepts;
mod directory;
mod files;
mod forward;
mod keys;
mod matching;
mod phrases;
mod postings;
mod request;
mod rough;
mod schema;
mod score;
mod search;
mod shuffle;
mod snapshot;
mod strata;
mod terms;
#[cfg(test)]
mod tests;
mod whole_texts;

use std::{
    collections::{BTreeMap, BTreeSet},
    path::Path,
    sync::{Arc, RwLock},
};

use knackmesh_protocol::{
    id::Id, key::PublicKey, query::Query, summary::Summary, time::Timestamp, vocabulary::Vocabulary,
};
use tantivy::{
    BitSet, Directory, DocSet, Index, IndexReader, IndexSettings, IndexWriter, ReloadPolicy, TERMINATED,
    TantivyError,
    directory::{DirectoryLock, RamDirectory},
    index::SegmentId,
    indexer::{IndexWriterOptions, LogMergePolicy},
    schema::IndexRecordOption,
};

use self::{concepts::Concepts, forward::Forward, schema::Fields};
pub use self::{
    shuffle::Shuffle,
    snapshot::{Scored, Snapshot},
    whole_texts::WholeTexts,
};

/// The share of deleted summaries at which a part of the index is rewritten without them. Leases end, so all of it is
/// replaced within days.
const DELETED_MAX: f32 = 0.5;

/// The largest index for whose rewriting [`SummaryIndex::purge`] waits.
const PURGE_WAITED_MAX: usize = 20_000;

/// Why the index could not be used.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum IndexError {
    /// Another process, or another part of this one, has it open.
    #[error("the index in {place} is in use; stop the other node of this home, or use another home")]
    Locked {
        /// Where it is.
        place: String,
    },
    /// It could not be read or written: no space, no permission, too many open files, a failing disk.
    #[error("the index in {place} could not be {attempt}: {reason}")]
    Storage {
        /// Where it is.
        place: String,
        /// What was attempted.
        attempt: &'static str,
        /// What the system said.
        reason: String,
    },
}

/// What the index nominates.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Candidates {
    /// Views whose summaries match, best first.
    pub views: Vec<PublicKey>,
    /// How many match in all.
    pub matched: usize,
}

/// An index of summaries, one a view.
pub struct SummaryIndex {
    place: String,
    vocabulary: Arc<Vocabulary>,
    fields: Fields,
    index: Index,
    reader: IndexReader,
    /// `None` after a failed write, until the next one.
    writer: Option<IndexWriter>,
    /// Views put since the last commit: what `reader` cannot know of.
    uncommitted: BTreeSet<PublicKey>,
    /// The documents of `reader` whose views were put or removed since then.
    outdated: BTreeMap<SegmentId, BitSet>,
    forward: Arc<RwLock<Forward>>,
    /// For the focus of what is put, which must not wait for a search.
    written: Concepts,
    /// Whether anything changed since the last commit.
    changed: bool,
    /// The serial of the last commit.
    committed: u64,
    /// The highest serial put so far.
    highest: u64,
    /// Whether a write failed, so that changes above `committed` may be missing.
    lossy: bool,
    /// So that no key can be made that stands first among equals.
    salt: u64,
    /// Dropped last, after the writer.
    _lock: Option<DirectoryLock>,
}

impl SummaryIndex {
    /// Opens the index in the directory `dir`, which is created if need be. What is there and cannot be used is removed,
    /// and [`SummaryIndex::serial`] is then 0.
    ///
    /// # Errors
    /// [`IndexError::Locked`] when it is open elsewhere, [`IndexError::Storage`] when the system refuses.
    pub fn open(dir: &Path, vocabulary: Arc<Vocabulary>) -> Result<SummaryIndex, IndexError> {
        let place = dir.display().to_string();
        let (directory, lock) = files::lock(dir, &place)?;
        let fields = Fields::new();
        let usable = files::read(dir, directory.clone(), &fields, &|serial| payload(serial, &vocabulary));
        let (index, committed) = match usable {
            Ok(Some(found)) => found,
            Ok(None) => {
                files::clear(dir).map_err(|e| storage(&place, "made anew", &e))?;
                (create(Box::new(directory), &fields).map_err(|e| storage(&place, "created", &e))?, 0)
            }
            Err(e) => return Err(storage(&place, "opened", &e)),
        };
        Self::over(index, committed, place, fields, vocabulary, Some(lock))
    }

    /// An index that lives in memory and ends with the process.
    ///
    /// # Errors
    /// [`IndexError::Storage`] when no thread can be started.
    pub fn in_memory(vocabulary: Arc<Vocabulary>) -> Result<SummaryIndex, IndexError> {
        Self::within(Box::new(RamDirectory::create()), vocabulary)
    }

    fn within(
        directory: Box<dyn Directory>,
        vocabulary: Arc<Vocabulary>,
    ) -> Result<SummaryIndex, IndexError> {
        let (place, fields) = ("memory".to_owned(), Fields::new());
        let index = create(directory, &fields).map_err(|e| storage(&place, "created", &e))?;
        Self::over(index, 0, place, fields, vocabulary, None)
    }

    fn over(
        index: Index,
        committed: u64,
        place: String,
        fields: Fields,
        vocabulary: Arc<Vocabulary>,
        lock: Option<DirectoryLock>,
    ) -> Result<SummaryIndex, IndexError> {
        let reader = index.reader_builder().reload_policy(ReloadPolicy::Manual).try_into();
        let reader = reader.map_err(|e| storage(&place, "read", &e))?;
        let writer = Some(write(&index).map_err(|e| storage(&place, "written", &e))?);
        // Without randomness of the system the order can be foreseen, which costs an honest holder nothing.
        let salt = getrandom::u64().unwrap_or_default();
        Ok(SummaryIndex {
            place,
            forward: Arc::new(RwLock::new(Forward::new(vocabulary.clone(), salt))),
            written: Concepts::new(vocabulary.clone()),
            vocabulary,
            fields,
            index,
            reader,
            writer,
            uncommitted: BTreeSet::new(),
            outdated: BTreeMap::new(),
            changed: false,
            committed,
            highest: committed,
            lossy: false,
            salt,
            _lock: lock,
        })
    }

    /// Puts a summary in the place of what its view had, which searches no longer see; they see it after
    /// [`SummaryIndex::commit`]. `serial` numbers the change in the store, ascending.
    ///
    /// # Errors
    /// [`IndexError::Storage`]; then everything since the last commit is lost, and [`SummaryIndex::serial`] stands still
    /// until the index is opened again, so that it is put again then. What is put meanwhile is found nevertheless.
    pub fn put(&mut self, summary: &Summary, serial: u64) -> Result<(), IndexError> {
        self.try_put(summary).map_err(|e| self.lose(&e))?;
        self.highest = self.highest.max(serial);
        Ok(())
    }

    /// Removes what a view has, if anything; searches no longer see it.
    ///
    /// # Errors
    /// As for [`SummaryIndex::put`].
    pub fn remove(&mut self, view: &PublicKey) -> Result<(), IndexError> {
        self.forget(view).map_err(|e| self.lose(&e))
    }

    /// Makes every change visible to searches, and has it outlive the process.
    ///
    /// # Errors
    /// As for [`SummaryIndex::put`].
    pub fn commit(&mut self) -> Result<(), IndexError> {
        if !self.changed {
            return Ok(());
        }
        let serial = if self.lossy { self.committed } else { self.highest };
        self.try_commit(serial).map_err(|e| self.lose(&e))?;
        self.committed = serial;
        // Should this fail, `changed` and `uncommitted` stay as they are: the next commit tries again.
        self.reader.reload().map_err(|e| storage(&self.place, "read", &e))?;
        // While a search runs, this is left to the next one.
        if let Ok(mut forward) = self.forward.try_write() {
            forward.retain(&self.reader.searcher());
        }
        self.uncommitted.clear();
        self.outdated.clear();
        self.changed = false;
        Ok(())
    }

    /// Whether the files still hold the words of a summary that was removed or replaced before the last commit.
    #[doc(hidden)]
    pub fn has_deleted(&self) -> bool {
        self.reader.searcher().segment_readers().iter().any(|segment| segment.has_deletes())
    }

    /// Commits, and rewrites those files. A large index does so in the background, and a later commit deletes the old ones.
    #[doc(hidden)]
    pub fn purge(&mut self) -> Result<(), IndexError> {
        self.commit()?;
        self.try_purge().map_err(|e| storage(&self.place, "rewritten", &e))
    }

    fn try_purge(&mut self) -> tantivy::Result<()> {
        let waits = self.summaries() <= PURGE_WAITED_MAX;
        // A merge that was running makes a part that has deleted summaries again.
        for _ in 0..2 {
            let parts = self.index.searchable_segment_metas()?.into_iter();
            let stale = Vec::from_iter(parts.filter(|part| part.has_deletes()).map(|part| part.id()));
            for part in stale {
                let merged = self.writer()?.merge(&[part]);
                if waits {
                    // It fails if such a merge has replaced the part.
                    let _ = merged.wait();
                }
            }
            if !waits {
                return Ok(());
            }
        }
        self.reader.reload()?;
        if let Ok(mut forward) = self.forward.try_write() {
            forward.retain(&self.reader.searcher());
        }
        self.writer()?.garbage_collect_files().wait().map(drop)
    }

    /// The serial of the last commit; 0 when the index is new. Everything up to it is in the index.
    pub fn serial(&self) -> u64 {
        self.committed
    }

    /// Summaries in the index, as of the last commit.
    pub fn summaries(&self) -> usize {
        usize::try_from(self.reader.searcher().num_docs()).unwrap_or(usize::MAX)
    }

    /// The best `limit` of the views whose summaries match `query` as stated, by the score that a seeker who recognises
    /// every issuer gives them at `now`. Equal scores stand in an order that nobody can foresee, another for each query and
    /// day, and the same while somebody reads on page by page: see [`SummaryIndex::shuffle`]. Cards are left out.
    ///
    /// # Errors
    /// [`IndexError::Storage`] when the index cannot be read.
    pub fn nominate(&self, query: &Query, limit: usize, now: Timestamp) -> Result<Candidates, IndexError> {
        let Scored { best, matched } = self.snapshot().nominate(query, limit, now)?;
        Ok(Candidates { views: best.into_iter().map(|(view, _)| view).collect(), matched })
    }

    /// The order of equals: another for each query, day and index.
    pub fn shuffle(&self, query: &Query, now: Timestamp) -> Shuffle {
        self.snapshot().shuffle(query, now)
    }

    #[doc(hidden)]
    pub fn snapshot(&self) -> Snapshot {
        Snapshot {
            searcher: self.reader.searcher(),
            fields: self.fields.clone(),
            outdated: self.outdated.clone(),
            forward: self.forward.clone(),
            salt: self.salt,
            place: self.place.clone(),
        }
    }

    fn try_put(&mut self, summary: &Summary) -> tantivy::Result<()> {
        let view = summary.view();
        let focus = self.written.focus(summary);
        let document = self.fields.document(summary, focus, &self.vocabulary);
        self.forget(&view)?;
        self.changed = true;
        self.writer()?.add_document(document)?;
        self.uncommitted.insert(view);
        Ok(())
    }

    /// Deletes what the view has. tantivy looks for each deletion in every part of the index, so none is made in vain.
    fn forget(&mut self, view: &PublicKey) -> tantivy::Result<()> {
        let key = self.fields.key(view);
        let mut is_held = self.uncommitted.contains(view);
        for segment in self.reader.searcher().segment_readers() {
            let postings =
                segment.inverted_index(key.field())?.read_postings(&key, IndexRecordOption::Basic)?;
            let Some(mut postings) = postings else { continue };
            let outdated = self.outdated.entry(segment.segment_id());
            let outdated = outdated.or_insert_with(|| BitSet::with_max_value(segment.max_doc()));
            while postings.doc() != TERMINATED {
                outdated.insert(postings.doc());
                postings.advance();
            }
            is_held = true;
        }
        if is_held {
            self.changed = true;
            self.writer()?.delete_term(key);
        }
        Ok(())
    }

    fn try_commit(&mut self, serial: u64) -> tantivy::Result<()> {
        let payload = payload(serial, &self.vocabulary);
        let mut prepared = self.writer()?.prepare_commit()?;
        prepared.set_payload(&payload);
        prepared.commit()?;
        Ok(())
    }

    fn writer(&mut self) -> tantivy::Result<&mut IndexWriter> {
        match &mut self.writer {
            Some(writer) => Ok(writer),
            missing => Ok(missing.insert(write(&self.index)?)),
        }
    }

    /// After a failed write: what was not committed is gone, and tantivy's writer with it. It must not be used again, for
    /// it would wait forever on threads that have ended.
    fn lose(&mut self, error: &TantivyError) -> IndexError {
        self.writer = None;
        self.uncommitted.clear();
        self.outdated.clear();
        self.changed = false;
        self.highest = self.committed;
        self.lossy = true;
        storage(&self.place, "written", error)
    }
}

/// One thread that indexes, with the smallest buffer there is, and one that merges.
fn write(index: &Index) -> tantivy::Result<IndexWriter> {
    let options = IndexWriterOptions::builder().num_worker_threads(1).num_merge_threads(1).build();
    let writer = index.writer_with_options(options)?;
    let mut policy = LogMergePolicy::default();
    policy.set_del_docs_ratio_before_merge(DELETED_MAX);
    writer.set_merge_policy(Box::new(policy));
    Ok(writer)
}

fn create(directory: Box<dyn Directory>, fields: &Fields) -> tantivy::Result<Index> {
    // Nothing is stored, so a thread that compresses it would be one too many.
    let settings = IndexSettings { docstore_compress_dedicated_thread: false, ..IndexSettings::default() };
    Index::create(directory, fields.schema.clone(), settings)
}

/// What a commit says of itself: its serial, and a checksum over it, the form of the index and the vocabulary.
fn payload(serial: u64, vocabulary: &Vocabulary) -> String {
    let version = schema::VERSION;
    let sum = Id::of(format!("knackmesh index {version} {serial} {}", vocabulary.digest()).as_bytes());
    format!("{serial} {}", sum.short())
}

fn storage(place: &str, attempt: &'static str, reason: &dyn std::fmt::Display) -> IndexError {
    IndexError::Storage { place: place.to_owned(), attempt, reason: reason.to_string() }
}
