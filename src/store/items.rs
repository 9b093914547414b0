//! What the network publishes: summaries, tombstones and their series, cells, and the nodes met, in sled. All of it can be fetched again.
//!
//! So a folder that cannot be read is moved aside, and a new one is filled by the network. Where the disk takes nothing, it is read
//! from a copy in memory, and what comes is kept as long as the process lives.

use std::{
    fs,
    io::{self, Write},
    path::Path,
    time::{Duration, Instant},
};

use knackmesh_protocol::{
    cell::Cell,
    hub::{
        series::Tombstones,
        withdrawals::{self, Head},
    },
    id::Id,
    key::PublicKey,
    limits::PEERS_REMEMBERED_MAX,
    message::Item,
    notice::NoticeItem,
    peer::{Change, Memory},
    signed::Signed,
    summary::Summary,
    wire,
};
use serde::{Deserialize, Serialize};
use tempfile::TempDir;

use super::{Published, StoreError, decode, trees};
use crate::home::Home;

/// The trees.
const ITEMS: &str = "items";
const CELLS: &str = "cells";
const NODES: &str = "nodes";
const NOTICES: &str = "notices";
const SERIES: &str = "series";
const SERIES_HEADS: &str = "series-heads";

/// What must be free before a disk that refused something is tried again: several of sled's segments.
const ROOM_BYTES: usize = 4 * 1024 * 1024;

/// How long a process that ends, or sled's threads, may hold the folder after the store.
const LET_GO_MAX: Duration = Duration::from_secs(5);
const LET_GO_POLL: Duration = Duration::from_millis(10);

/// What other nodes publish, an item a view.
pub struct Items {
    home: Home,
    trees: Trees,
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
    db: sled::Db,
    pub items: sled::Tree,
    pub cells: sled::Tree,
    pub nodes: sled::Tree,
    notices: sled::Tree,
    series: sled::Tree,
    series_heads: sled::Tree,
    /// Where it is, when that is not in the home.
    elsewhere: Option<TempDir>,
}

impl Trees {
    pub fn open(dir: &Path) -> Result<Self, StoreError> {
        let db = trees::open(dir)?;
        let tree = |name: &str| db.open_tree(name).map_err(|e| trees::refusal(dir, e));
        Ok(Trees {
            items: tree(ITEMS)?,
            cells: tree(CELLS)?,
            nodes: tree(NODES)?,
            notices: tree(NOTICES)?,
            series: tree(SERIES)?,
            series_heads: tree(SERIES_HEADS)?,
            elsewhere: None,
            db,
        })
    }

    /// Opens the folder of a home whose store is open, so that nobody else will hold it for long.
    fn of(dir: &Path) -> Result<Self, StoreError> {
        let end = Instant::now() + LET_GO_MAX;
        loop {
            match Self::mend(dir) {
                Err(StoreError::Locked(_)) if Instant::now() < end => std::thread::sleep(LET_GO_POLL),
                opened => return opened,
            }
        }
    }

    /// What sled does not open although its log is whole is put right before.
    fn mend(dir: &Path) -> Result<Self, StoreError> {
        // A full disk and a killed process leave an unfinished snapshot, which sled would take for its newest.
        if dir.exists() {
            trees::remove(dir, ".generating").map_err(|e| StoreError::of_file(dir, &e))?;
        }
        match Self::open(dir) {
            Err(StoreError::Damaged(_) | StoreError::Refused(_)) => {
                trees::remove(dir, "snap.").map_err(|e| StoreError::of_file(dir, &e))?;
                Self::open(dir)
            }
            opened => opened,
        }
    }

    /// The same in memory, with what can be read of the folder.
    fn in_memory(dir: &Path) -> Result<Self, StoreError> {
        let made = || trees::elsewhere().map_err(|e| StoreError::of_file(dir, &e));
        let copied = made()?;
        let copy =
            trees::copy(dir, copied.path(), &[".generating"]).map_err(|e| StoreError::of_file(dir, &e));
        let (elsewhere, opened) = match copy.and_then(|()| Self::open(copied.path())) {
            Ok(opened) => (copied, opened),
            Err(_) => {
                let empty = made()?;
                let opened = Self::open(empty.path())?;
                (empty, opened)
            }
        };
        Ok(Trees { elsewhere: Some(elsewhere), ..opened })
    }

    pub fn flush(&self) -> Result<(), StoreError> {
        self.db.flush().map(drop).map_err(|e| self.refusal(e))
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
        let dir = home.network();
        let read = |trees, mended| Self::read(home, trees, mended, published);
        match Trees::of(&dir).and_then(|trees| read(trees, None)) {
            Err(StoreError::Damaged(_) | StoreError::Entry(_) | StoreError::Refused(_)) => {
                let aside = dir.with_extension("damaged");
                let moved = match fs::remove_dir_all(&aside) {
                    Err(e) if e.kind() != io::ErrorKind::NotFound => Err(e),
                    _ => fs::rename(&dir, &aside),
                };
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
        trees: Trees,
        mended: Option<Mended>,
        published: &Published,
    ) -> Result<(Self, Memory), StoreError> {
        let (mut serial, mut items, mut cells) = (0, Vec::new(), Vec::new());
        for entry in trees.items.iter().values() {
            let entry = entry.map_err(|e| trees.refusal(e))?;
            serial = serial.max(serial_of(&entry)?);
            items.push(decode_item(&entry)?);
        }
        for entry in trees.cells.iter().values() {
            cells.push(decode::<Cell>(&entry.map_err(|e| trees.refusal(e))?, CELLS)?);
        }
        let Published { publication, last_sequence, greatest_expiry } = published.clone();
        let publication = publication.map(|p| *p);
        let kept = Items { home: home.clone(), trees, serial, mended };
        kept.nodes()?;
        Ok((kept, Memory { publication, last_sequence, greatest_expiry, items, cells }))
    }

    /// After the disk refused something, sled refuses every change until it is opened anew. What was not flushed is lost by that.
    ///
    /// # Errors
    /// When the disk still refuses: then what is kept can still be read.
    pub fn reopen(&mut self) -> Result<(), StoreError> {
        if self.trees.elsewhere.is_some() {
            return Ok(());
        }
        let dir = self.home.network();
        let refused = |e: io::Error| StoreError::of_file(&dir, &e);
        let mut room = tempfile::tempfile_in(self.home.dir()).map_err(refused)?;
        room.write_all(&vec![0; ROOM_BYTES]).and_then(|()| room.sync_all()).map_err(refused)?;
        drop(room);
        // The folder is locked until the one that is open is gone.
        let empty = trees::elsewhere().map_err(refused)?;
        let meanwhile = Trees { elsewhere: None, ..Trees::open(empty.path())? };
        drop(std::mem::replace(&mut self.trees, meanwhile));
        self.trees = match Trees::of(&dir) {
            Ok(trees) => trees,
            Err(_) => {
                self.mended = Some(Mended::InMemory);
                Trees::in_memory(&dir)?
            }
        };
        Ok(())
    }

    /// The next item gets a higher number than `serial`, which the index knows: a power cut may have taken items away.
    pub fn count_from(&mut self, serial: u64) {
        self.serial = self.serial.max(serial);
    }

    /// Applies a change of the peer. For a kept summary, returns its number, by which the index knows how far it is.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn apply(&mut self, change: &Change) -> Result<Option<u64>, StoreError> {
        let (items, cells) = (&self.trees.items, &self.trees.cells);
        let mut number = None;
        let applied = match change {
            Change::Keep(item) => {
                self.serial += 1;
                number = Some(self.serial);
                let mut value = self.serial.to_be_bytes().to_vec();
                value.extend(item.encode());
                items.insert(item.view().as_bytes(), value)
            }
            Change::Forget(view) => items.remove(view.as_bytes()),
            Change::KeepCell(cell) => cells.insert(cell.key().0, wire::encode(cell)),
            Change::ForgetCell(cell) => cells.remove(cell.key().0),
            Change::Publication { .. }
            | Change::Invited { .. }
            | Change::Letter { .. }
            | Change::Recalled { .. }
            | Change::Team { .. }
            | Change::Survey { .. }
            | Change::Disclosed { .. } => Ok(None),
        };
        applied.map(|_| number).map_err(|e| self.trees.refusal(e))
    }

    /// Writes what was applied. It is written twice a second in any case.
    ///
    /// # Errors
    /// When the disk refuses: then it is not kept.
    pub fn flush(&self) -> Result<(), StoreError> {
        self.trees.flush()
    }

    /// Bytes on disk.
    pub fn size_bytes(&self) -> u64 {
        self.trees.db.size_on_disk().unwrap_or_default()
    }

    /// The summary kept of a view; `None` for a tombstone.
    ///
    /// # Errors
    /// When the entry is damaged.
    pub fn summary(&self, view: &PublicKey) -> Result<Option<Signed<Summary>>, StoreError> {
        let entry = self.trees.items.get(view.as_bytes()).map_err(|e| self.trees.refusal(e))?;
        Ok(match entry.map(|entry| decode_item(&entry)).transpose()? {
            Some(Item::Summary(summary)) => Some(summary),
            Some(Item::Tombstone(_)) | None => None,
        })
    }

    /// Summaries kept after the one with number `serial`, with their numbers: what an index that got so far lacks.
    ///
    /// # Errors
    /// When an entry is damaged.
    pub fn summaries_after(&self, serial: u64) -> Result<Vec<(u64, Signed<Summary>)>, StoreError> {
        let mut later = Vec::new();
        for entry in self.trees.items.iter().values() {
            let entry = entry.map_err(|e| self.trees.refusal(e))?;
            let number = serial_of(&entry)?;
            if number > serial
                && let Item::Summary(summary) = decode_item(&entry)?
            {
                later.push((number, summary));
            }
        }
        later.sort_by_key(|(number, _)| *number);
        Ok(later)
    }

    /// What others announce, as far as it can be read.
    pub fn notices(&self) -> Vec<NoticeItem> {
        let entries = self.trees.notices.iter().values().filter_map(Result::ok);
        entries.filter_map(|entry| NoticeItem::decode_kept(&entry).ok()).collect()
    }

    /// Keeps a notice or a tombstone, in the place of what is kept of its key.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn keep_notice(&self, item: &NoticeItem) -> Result<(), StoreError> {
        let kept = self.trees.notices.insert(item.view().as_bytes(), item.encode());
        kept.map(drop).map_err(|e| self.trees.refusal(e))
    }

    /// Forgets what is kept of a key.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn forget_notice(&self, view: &PublicKey) -> Result<(), StoreError> {
        self.trees.notices.remove(view.as_bytes()).map(drop).map_err(|e| self.trees.refusal(e))
    }

    /// The heads of the series of tombstones, as far as they can be read. Neighbours offer the others again.
    pub(crate) fn series_heads(&self) -> Vec<Head> {
        let entries = self.trees.series_heads.iter().values().filter_map(Result::ok);
        entries.filter_map(|entry| decode(&entry, SERIES_HEADS).ok()).collect()
    }

    pub(crate) fn series(&self, id: &Id) -> Result<Option<Tombstones>, StoreError> {
        let entry = self.trees.series.get(id.0).map_err(|e| self.trees.refusal(e))?;
        entry.map(|bytes| withdrawals::decode_kept(&bytes).ok_or(StoreError::Entry(SERIES))).transpose()
    }

    /// The head is written first and deleted last, so that a kill leaves no series that nothing would delete.
    pub(crate) fn keep_series(&self, head: &Head, series: &Tombstones) -> Result<(), StoreError> {
        let kept = self.trees.series_heads.insert(head.id.0, wire::encode(head));
        let kept = kept.and_then(|_| self.trees.series.insert(head.id.0, wire::encode(series)));
        kept.map(drop).map_err(|e| self.trees.refusal(e))
    }

    pub(crate) fn forget_series(&self, id: &Id) -> Result<(), StoreError> {
        let removed = self.trees.series.remove(id.0).and_then(|_| self.trees.series_heads.remove(id.0));
        removed.map(drop).map_err(|e| self.trees.refusal(e))
    }

    /// The nodes met last, to join by after a restart.
    ///
    /// # Errors
    /// When the entry is damaged.
    pub fn nodes(&self) -> Result<Vec<KnownNode>, StoreError> {
        let kept = self.trees.nodes.get(NODES).map_err(|e| self.trees.refusal(e))?;
        Ok(kept.map(|bytes| decode(&bytes, NODES)).transpose()?.unwrap_or_default())
    }

    /// Keeps them, at most [`PEERS_REMEMBERED_MAX`].
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn set_nodes(&self, nodes: &[KnownNode]) -> Result<(), StoreError> {
        set_nodes(&self.trees, nodes)
    }
}

pub(super) fn set_nodes(trees: &Trees, nodes: &[KnownNode]) -> Result<(), StoreError> {
    let nodes = wire::encode(&&nodes[..nodes.len().min(PEERS_REMEMBERED_MAX)]);
    trees.nodes.insert(NODES, nodes).map(drop).map_err(|e| trees.refusal(e))
}

fn serial_of(entry: &[u8]) -> Result<u64, StoreError> {
    let serial = entry.get(..8).and_then(|bytes| bytes.try_into().ok()).map(u64::from_be_bytes);
    serial.ok_or(StoreError::Entry(ITEMS))
}

fn decode_item(entry: &[u8]) -> Result<Item, StoreError> {
    entry.get(8..).and_then(|bytes| Item::decode_kept(bytes).ok()).ok_or(StoreError::Entry(ITEMS))
}
