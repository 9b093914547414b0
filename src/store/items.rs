//! What the network publishes: summaries and tombstones in SQLite; postings, series of tombstones, cells and the nodes met in sled.
//! All of it can be fetched again.
//!
//! So a folder that cannot be read is moved aside, and a new one is filled by the network. Where the disk takes nothing, it is read
//! from a copy in memory, which takes the folder's place once there is room.

#[cfg(test)]
mod tests;

use std::{
    fs,
    io::{self, Write},
    path::Path,
};

use knackmesh_protocol::{
    cell::Cell,
    hub::{
        series::Tombstones,
        withdrawals::{self, Head},
    },
    id::{Id, NodeId},
    key::PublicKey,
    limits::PEERS_REMEMBERED_MAX,
    message::Item,
    notice::NoticeItem,
    peer::{Change, IndexSource, Memory, SummaryHeader},
    signed::Signed,
    summary::Summary,
    time::Timestamp,
    wire,
};
use serde::{Deserialize, Serialize};
use tempfile::TempDir;

#[cfg(target_os = "wasi")]
use super::sled;
use super::{
    Published, StoreError, decode,
    flusher::Flusher,
    item_table::{self, ItemReader, ItemTable},
    trees,
};
use crate::{home::Home, system};

/// The trees.
const CELLS: &str = "cells";
const NODES: &str = "nodes";
const NOTICES: &str = "notices";
const SERIES: &str = "series";
const SERIES_HEADS: &str = "series-heads";

/// The key in [`NODES`] of the capacity that the network has outgrown.
const OUTGROWN: &str = "outgrown";
/// The key there of the hubs that an index hub pulls from.
const INDEX_SOURCES: &str = "index-sources";

/// What must be free before a disk that refused something is tried again: several of sled's segments.
const ROOM_BYTES: usize = 4 * 1024 * 1024;
/// The name of the folder in memory.
const COPY: &str = "network";

/// What other nodes publish, an item a view.
pub struct Items {
    home: Home,
    /// `None` in a hosted home, which stores nothing for others.
    trees: Option<Trees>,
    /// The number of the last item kept.
    serial: u64,
    /// What became of the folder, if anything did.
    pub mended: Option<Mended>,
}

/// What had to be done before what others publish could be kept.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Mended {
    /// The folder was damaged, and a new one is filled by the network.
    Renewed,
    /// The disk takes nothing, so it is in memory.
    InMemory,
}

impl Mended {
    /// What the owner should know of it.
    pub fn notice(&self) -> &'static str {
        match self {
            Mended::Renewed => {
                "the summaries of other nodes could not be read: they were moved to network.damaged, and will be fetched again"
            }
            Mended::InMemory => "the disk is full, so the summaries of other nodes are kept only in memory",
        }
    }
}

/// A node that was met, and where.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct KnownNode {
    /// Its peer id.
    pub node: Vec<u8>,
    /// Multiaddresses.
    pub addresses: Vec<String>,
}

/// An open folder.
pub(super) struct Trees {
    items: ItemTable,
    flusher: Flusher,
    pub db: sled::Db,
    pub cells: sled::Tree,
    pub nodes: sled::Tree,
    pub notices: sled::Tree,
    series: sled::Tree,
    series_heads: sled::Tree,
    /// The temporary folder whose [`COPY`] it is, when it is not in the home.
    elsewhere: Option<TempDir>,
}

impl Trees {
    pub fn open(dir: &Path) -> Result<Self, StoreError> {
        Self::over(trees::open(dir)?, dir)
    }

    fn over(db: sled::Db, dir: &Path) -> Result<Self, StoreError> {
        let tree = |name: &str| db.open_tree(name).map_err(|e| trees::refusal(dir, e));
        let flushed = db.clone();
        Ok(Trees {
            // After a failure, sled refuses the next change.
            flusher: Flusher::new(move || _ = flushed.flush()),
            items: ItemTable::open(dir)?,
            cells: tree(CELLS)?,
            nodes: tree(NODES)?,
            notices: tree(NOTICES)?,
            series: tree(SERIES)?,
            series_heads: tree(SERIES_HEADS)?,
            elsewhere: None,
            db,
        })
    }

    /// Opens the folder of a home whose store is open. One of an earlier version is migrated first.
    pub fn of(dir: &Path) -> Result<Self, StoreError> {
        #[cfg(not(target_os = "wasi"))]
        let db = super::sled_items::open_migrated(dir)?;
        #[cfg(target_os = "wasi")]
        let db = trees::open_mended(dir)?;
        Self::over(db, dir)
    }

    /// The same in memory, with what can be read of the folder.
    fn in_memory(dir: &Path) -> Result<Self, StoreError> {
        let made = || system::memory_dir().map_err(|e| StoreError::of_file(dir, &e));
        let copied = made()?;
        let copy = copied.path().join(COPY);
        let written = trees::copy(dir, &copy, &[".generating"]).map_err(|e| StoreError::of_file(dir, &e));
        let (elsewhere, opened) = match written.and_then(|()| Self::of(&copy)) {
            Ok(opened) => (copied, opened),
            Err(_) => {
                let empty = made()?;
                let opened = Self::open(&empty.path().join(COPY))?;
                (empty, opened)
            }
        };
        Ok(Trees { elsewhere: Some(elsewhere), ..opened })
    }

    /// Unlocks the folder by becoming an empty one in memory. Returns where it was, if not in the home's `dir`.
    fn close(&mut self, dir: &Path) -> Result<Option<TempDir>, StoreError> {
        let empty = system::memory_dir().map_err(|e| StoreError::of_file(dir, &e))?;
        Ok(std::mem::replace(self, Trees::open(empty.path())?).elsewhere)
    }

    pub fn flush(&self) -> Result<(), StoreError> {
        self.db.flush().map_err(|e| self.refusal(e))?;
        self.items.commit()
    }

    /// Has a change of a tree flushed soon.
    fn changed<T>(&self, change: sled::Result<T>) -> Result<(), StoreError> {
        change
            .and_then(|_| if self.flusher.schedule() { Ok(0) } else { self.db.flush() })
            .map(drop)
            .map_err(|e| self.refusal(e))
    }

    fn refusal(&self, e: sled::Error) -> StoreError {
        trees::refusal(Path::new("what others publish"), e)
    }
}

impl Items {
    /// Opens or makes the folder of a home whose store is open, and reads what the peer remembers.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn open(home: &Home, published: &Published) -> Result<(Self, Memory), StoreError> {
        Self::repairing(home, || {
            let (items, mut memory) = Self::open_unread(home, published)?;
            memory.items = items.with(|trees| trees.items.all())?;
            Ok((items, memory))
        })
    }

    /// Runs `read`, which opens the folder and reads from it. If it meets damage it is run once more, and then finds a new folder.
    #[doc(hidden)]
    pub fn repairing<T, E>(home: &Home, read: impl Fn() -> Result<T, E>) -> Result<T, E> {
        read().or_else(|error| if Self::is_damaged(home) { read() } else { Err(error) })
    }

    /// Whether damage was found that opening the folder will repair.
    #[doc(hidden)]
    pub fn is_damaged(home: &Home) -> bool {
        item_table::is_damaged(&home.network())
    }

    /// As [`Items::open`], but the memory has no items.
    #[doc(hidden)]
    pub fn open_unread(home: &Home, published: &Published) -> Result<(Self, Memory), StoreError> {
        let dir = home.network();
        if home.host().is_some() {
            return Self::read(home, None, None, published);
        }
        let read = |trees, mended| Self::read(home, Some(trees), mended, published);
        let opened = match Self::is_damaged(home) {
            true => Err(StoreError::Damaged(dir.clone())),
            false => Trees::of(&dir).and_then(|trees| read(trees, None)),
        };
        match opened {
            Err(StoreError::Damaged(_) | StoreError::Entry(_) | StoreError::Refused(_)) => {
                let aside = dir.with_extension("damaged");
                let moved = trees::remove_folder(&aside).and_then(|()| fs::rename(&dir, &aside));
                moved.map_err(|e| StoreError::of_file(&dir, &e))?;
                read(Trees::of(&dir)?, Some(Mended::Renewed))
            }
            Err(StoreError::ReadOnly(_) | StoreError::NoSpace(_)) => {
                read(Trees::in_memory(&dir)?, Some(Mended::InMemory))
            }
            opened => opened,
        }
    }

    fn read(
        home: &Home,
        trees: Option<Trees>,
        mended: Option<Mended>,
        published: &Published,
    ) -> Result<(Self, Memory), StoreError> {
        let (mut serial, mut cells) = (0, Vec::new());
        if let Some(trees) = &trees {
            serial = trees.items.last_serial()?;
            for entry in trees.cells.iter().values() {
                cells.push(decode::<Cell>(&entry.map_err(|e| trees.refusal(e))?, CELLS)?);
            }
        }
        let Published { publication, last_sequence, greatest_expiry } = published.clone();
        let publication = publication.map(|p| *p);
        let kept = Items { home: home.clone(), trees, serial, mended };
        kept.nodes()?;
        Ok((kept, Memory { publication, last_sequence, greatest_expiry, items: Vec::new(), cells }))
    }

    /// Reads or changes the trees. Without them nothing is found, and nothing is kept.
    fn with<T: Default>(
        &self,
        access: impl FnOnce(&Trees) -> Result<T, StoreError>,
    ) -> Result<T, StoreError> {
        self.trees.as_ref().map_or_else(|| Ok(T::default()), access)
    }

    /// After the disk refused something, every change is refused until the folder is opened anew. What was not flushed is lost by that.
    ///
    /// # Errors
    /// When the disk still refuses: then what is kept can still be read.
    pub fn reopen(&mut self) -> Result<(), StoreError> {
        let Some(trees) = &mut self.trees else { return Ok(()) };
        if trees.elsewhere.is_some() {
            trees.items.clear_failure();
            return Ok(());
        }
        let dir = self.home.network();
        require_room(&self.home, 0)?;
        drop(trees.close(&dir)?);
        *trees = match Trees::of(&dir) {
            Ok(trees) => trees,
            Err(_) => {
                self.mended = Some(Mended::InMemory);
                Trees::in_memory(&dir)?
            }
        };
        Ok(())
    }

    /// Whether the disk would take a further copy of all this.
    #[doc(hidden)]
    pub fn has_room(&self) -> bool {
        require_room(&self.home, self.size_bytes()).is_ok()
    }

    /// Ends [`Mended::InMemory`]: the copy in memory replaces the folder. After an error the copy stays in use.
    #[doc(hidden)]
    #[cfg(not(target_os = "wasi"))]
    pub fn return_to_disk(&mut self) -> Result<(), StoreError> {
        let Some(trees) = self.trees.as_mut().filter(|trees| trees.elsewhere.is_some()) else {
            return Ok(());
        };
        let dir = self.home.network();
        trees.flush()?;
        let Some(memory) = trees.close(&dir)? else { return Ok(()) };
        let copy = memory.path().join(COPY);
        let write =
            |new: &Path| trees::copy(&copy, new, &[".generating"]).map_err(|e| StoreError::of_file(new, &e));
        let moved = trees::private(&dir).and_then(|()| super::sled_items::replace(&dir, write));
        match moved.and_then(|()| Trees::of(&dir)) {
            Ok(on_disk) => (*trees, self.mended) = (on_disk, None),
            Err(error) => {
                *trees = Trees { elsewhere: Some(memory), ..Trees::of(&copy)? };
                return Err(error);
            }
        }
        Ok(())
    }

    /// The next item gets a higher number than `serial`, which the index knows: a power cut may have taken items away.
    pub fn count_from(&mut self, serial: u64) {
        self.serial = self.serial.max(serial);
    }

    /// The number of the last item kept.
    #[doc(hidden)]
    pub fn serial(&self) -> u64 {
        self.serial
    }

    /// Applies a change of the peer. For a kept summary, returns its number, by which the index knows how far it is.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn apply(&mut self, change: &Change) -> Result<Option<u64>, StoreError> {
        let Some(trees) = &mut self.trees else { return Ok(None) };
        let cells = &trees.cells;
        let applied = match change {
            Change::Keep(item) => {
                self.serial += 1;
                return trees.items.put(self.serial, item).map(|()| Some(self.serial));
            }
            Change::Forget(view) => return trees.items.remove(view).map(|()| None),
            Change::KeepCell(cell) => cells.insert(cell.key().0, wire::encode(cell)),
            Change::ForgetCell(cell) => cells.remove(cell.key().0),
            Change::Publication { .. }
            | Change::Invited { .. }
            | Change::Letter { .. }
            | Change::Recalled { .. }
            | Change::Team { .. }
            | Change::Survey { .. }
            | Change::Disclosed { .. } => return Ok(None),
        };
        trees.changed(applied).map(|()| None)
    }

    /// Writes what was applied. It is written within half a second in any case.
    ///
    /// # Errors
    /// When the disk refuses: then it is not kept.
    pub fn flush(&self) -> Result<(), StoreError> {
        self.with(Trees::flush)
    }

    /// Leaves the summaries that were removed in no file.
    #[doc(hidden)]
    pub fn scrub(&self) -> Result<(), StoreError> {
        self.with(|trees| trees.items.scrub())
    }

    /// Bytes on disk.
    pub fn size_bytes(&self) -> u64 {
        self.trees
            .as_ref()
            .map_or(0, |trees| trees.db.size_on_disk().unwrap_or_default() + trees.items.size_bytes())
    }

    /// The summary kept of a view; `None` for a tombstone.
    ///
    /// # Errors
    /// When the entry is damaged.
    pub fn summary(&self, view: &PublicKey) -> Result<Option<Signed<Summary>>, StoreError> {
        Ok(self.item(view)?.as_ref().and_then(Item::summary).cloned())
    }

    #[doc(hidden)]
    pub fn reader(&self) -> ItemReader {
        self.trees.as_ref().map(|trees| trees.items.reader()).unwrap_or_default()
    }

    /// The summary or the tombstone of a view.
    #[doc(hidden)]
    pub fn item(&self, view: &PublicKey) -> Result<Option<Item>, StoreError> {
        self.with(|trees| trees.items.get(view))
    }

    /// Calls `visit` with the header of each public summary. None is decoded.
    #[doc(hidden)]
    pub fn for_each_header(&self, visit: impl FnMut(&SummaryHeader)) -> Result<(), StoreError> {
        self.with(|trees| trees.items.for_each_header(visit))
    }

    /// The other items, of which a peer needs more than a header: tombstones and restricted summaries.
    #[doc(hidden)]
    pub fn without_header(&self) -> Result<Vec<Item>, StoreError> {
        self.with(|trees| trees.items.without_header())
    }

    /// How many public summaries of other views than `own` are current at `now`.
    #[doc(hidden)]
    pub fn count_current(&self, own: &PublicKey, now: Timestamp) -> Result<usize, StoreError> {
        Ok(usize::try_from(self.with(|trees| trees.items.count_current(own, now))?).unwrap_or(usize::MAX))
    }

    /// Summaries kept after the one with number `serial`, with their numbers: what an index that got so far lacks.
    ///
    /// # Errors
    /// When an entry is damaged.
    pub fn summaries_after(&self, serial: u64) -> Result<Vec<(u64, Signed<Summary>)>, StoreError> {
        self.batch_after(serial, u64::MAX)
    }

    /// The first `limit` of [`Items::summaries_after`].
    #[doc(hidden)]
    pub fn batch_after(&self, serial: u64, limit: u64) -> Result<Vec<(u64, Signed<Summary>)>, StoreError> {
        let later = self.with(|trees| trees.items.summaries_after(serial, limit))?;
        Ok(later.iter().filter_map(|(serial, item)| Some((*serial, item.summary()?.clone()))).collect())
    }

    /// What others announce, as far as it can be read.
    pub fn notices(&self) -> Vec<NoticeItem> {
        let entries =
            self.trees.iter().flat_map(|trees| trees.notices.iter().values()).filter_map(Result::ok);
        entries.filter_map(|entry| NoticeItem::decode_kept(&entry).ok()).collect()
    }

    /// Keeps a notice or a tombstone, in the place of what is kept of its key.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn keep_notice(&self, item: &NoticeItem) -> Result<(), StoreError> {
        self.with(|trees| trees.changed(trees.notices.insert(item.view().as_bytes(), item.encode())))
    }

    /// Forgets what is kept of a key.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn forget_notice(&self, view: &PublicKey) -> Result<(), StoreError> {
        self.with(|trees| trees.changed(trees.notices.remove(view.as_bytes())))
    }

    /// The heads of the series of tombstones, as far as they can be read. Neighbours offer the others again.
    #[doc(hidden)]
    pub fn series_heads(&self) -> Vec<Head> {
        let entries =
            self.trees.iter().flat_map(|trees| trees.series_heads.iter().values()).filter_map(Result::ok);
        entries.filter_map(|entry| decode(&entry, SERIES_HEADS).ok()).collect()
    }

    #[doc(hidden)]
    pub fn series(&self, id: &Id) -> Result<Option<Tombstones>, StoreError> {
        let entry = self.with(|trees| trees.series.get(id.0).map_err(|e| trees.refusal(e)))?;
        entry.map(|bytes| withdrawals::decode_kept(&bytes).ok_or(StoreError::Entry(SERIES))).transpose()
    }

    /// The head is written first and deleted last, so that a kill leaves no series that nothing would delete.
    #[doc(hidden)]
    pub fn keep_series(&self, head: &Head, series: &Tombstones) -> Result<(), StoreError> {
        self.with(|trees| {
            let kept = trees.series_heads.insert(head.id.0, wire::encode(head));
            trees.changed(kept.and_then(|_| trees.series.insert(head.id.0, wire::encode(series))))
        })
    }

    #[doc(hidden)]
    pub fn forget_series(&self, id: &Id) -> Result<(), StoreError> {
        self.with(|trees| {
            trees.changed(trees.series.remove(id.0).and_then(|_| trees.series_heads.remove(id.0)))
        })
    }

    /// The nodes met last, to join by after a restart.
    ///
    /// # Errors
    /// When the entry is damaged.
    pub fn nodes(&self) -> Result<Vec<KnownNode>, StoreError> {
        let kept = self.with(|trees| trees.nodes.get(NODES).map_err(|e| trees.refusal(e)))?;
        Ok(kept.map(|bytes| decode(&bytes, NODES)).transpose()?.unwrap_or_default())
    }

    /// What [`Items::set_outgrown`] stored. Without it the node is a full replica, which is complete only on evidence.
    #[doc(hidden)]
    pub fn outgrown(&self) -> Option<usize> {
        decode(&self.trees.as_ref()?.nodes.get(OUTGROWN).ok()??, NODES).ok()?
    }

    /// Stores whether the node has changed to shards, and at which capacity.
    #[doc(hidden)]
    pub fn set_outgrown(&self, capacity: Option<usize>) -> Result<(), StoreError> {
        self.with(|trees| trees.changed(trees.nodes.insert(OUTGROWN, wire::encode(&capacity))))
    }

    /// What [`Items::set_index_sources`] stored. Without it every feed is pulled from its beginning.
    #[doc(hidden)]
    pub fn index_sources(&self) -> Vec<(NodeId, IndexSource)> {
        let stored = || decode(&self.trees.as_ref()?.nodes.get(INDEX_SOURCES).ok()??, NODES).ok();
        stored().unwrap_or_default()
    }

    #[doc(hidden)]
    pub fn set_index_sources(&self, sources: &[(NodeId, IndexSource)]) -> Result<(), StoreError> {
        self.with(|trees| trees.changed(trees.nodes.insert(INDEX_SOURCES, wire::encode(&sources))))
    }

    /// Keeps them, at most [`PEERS_REMEMBERED_MAX`].
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn set_nodes(&self, nodes: &[KnownNode]) -> Result<(), StoreError> {
        self.with(|trees| set_nodes(trees, nodes))
    }
}

/// Fails unless the home's disk takes `bytes` and [`ROOM_BYTES`]. It asks first, so that its trial does not fill the disk.
pub(super) fn require_room(home: &Home, bytes: u64) -> Result<(), StoreError> {
    if system::disk_space(home.dir()).is_some_and(|(free, _)| free < bytes + ROOM_BYTES as u64) {
        return Err(StoreError::NoSpace(home.network()));
    }
    let refused = |e: io::Error| StoreError::of_file(&home.network(), &e);
    let mut room = tempfile::tempfile_in(home.dir()).map_err(refused)?;
    room.write_all(&vec![0; ROOM_BYTES]).and_then(|()| room.sync_all()).map_err(refused)
}

pub(super) fn set_nodes(trees: &Trees, nodes: &[KnownNode]) -> Result<(), StoreError> {
    let nodes = wire::encode(&&nodes[..nodes.len().min(PEERS_REMEMBERED_MAX)]);
    trees.changed(trees.nodes.insert(NODES, nodes))
}
