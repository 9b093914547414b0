//! Migration of a network folder in which an earlier version stored summaries and tombstones in a tree of sled's.
//!
//! sled does not shrink its file reliably, so a new folder is written beside the old one, which is only read. Two renames then exchange
//! them. After a kill before the first the migration begins again, and after it [`resume`] completes it.

use std::{
    fs, io,
    ops::Bound,
    path::{Path, PathBuf},
};

use knackmesh_protocol::message::Item;

use super::{
    StoreError,
    item_table::{self, ItemTable, sequence_of},
    trees,
};

/// The tree: from a view to the item's number, in eight bytes, and the item.
pub(super) const TREE: &str = "items";

/// Items after which sled is opened again, which is the only way to empty its cache.
const BATCH: usize = if cfg!(test) { 4 } else { 8192 };

/// Opens the folder, which is migrated first if an earlier version wrote it.
pub(super) fn open_migrated(dir: &Path) -> Result<sled::Db, StoreError> {
    resume(dir)?;
    let db = trees::open_mended(dir)?;
    if !is_in(&db) {
        return Ok(db);
    }
    drop(db);
    migrate(dir)?;
    trees::open_mended(dir)
}

pub(super) fn is_in(db: &sled::Db) -> bool {
    db.tree_names().iter().any(|name| name == TREE.as_bytes())
}

/// Migrates the folder `dir`, which must be closed. After an error it is as it was, or [`resume`] completes it.
pub(super) fn migrate(dir: &Path) -> Result<(), StoreError> {
    replace(dir, |new| write_new(dir, new))
}

/// Replaces the folder `dir`, which must be closed, by one that `write` makes.
pub(super) fn replace(
    dir: &Path,
    write: impl FnOnce(&Path) -> Result<(), StoreError>,
) -> Result<(), StoreError> {
    let (new, old) = siblings(dir);
    write(&new).inspect_err(|_| drop(trees::remove_folder(&new)))?;
    fs::rename(dir, old).map_err(|e| StoreError::of_file(dir, &e))?;
    resume(dir)
}

/// Completes a migration whose new folder is whole, and removes what any other left.
pub(super) fn resume(dir: &Path) -> Result<(), StoreError> {
    let (new, old) = siblings(dir);
    let resumed = || -> io::Result<()> {
        if old.exists() && new.exists() && !dir.exists() {
            fs::rename(&new, dir)?;
        }
        [&new, &old].into_iter().filter(|left| left.exists()).try_for_each(fs::remove_dir_all)
    };
    resumed().map_err(|e| StoreError::of_file(dir, &e))
}

fn siblings(dir: &Path) -> (PathBuf, PathBuf) {
    (dir.with_extension("new"), dir.with_extension("old"))
}

fn write_new(dir: &Path, new: &Path) -> Result<(), StoreError> {
    copy_other_trees(dir, new)?;
    // An earlier version was run on a folder that had been migrated. Opening the file empties its write-ahead log.
    if dir.join(item_table::FILE).exists() {
        drop(ItemTable::open(dir)?);
        fs::copy(dir.join(item_table::FILE), new.join(item_table::FILE))
            .map_err(|e| StoreError::of_file(new, &e))?;
    }
    let mut table = ItemTable::open(new)?;
    let first_serial = table.last_serial()?;
    let mut after = Bound::Unbounded;
    while let Some(last) = copy_batch(dir, after, &mut table, first_serial)? {
        after = Bound::Excluded(last);
    }
    table.commit()
}

fn copy_other_trees(dir: &Path, new: &Path) -> Result<(), StoreError> {
    let (from, to) = (trees::open_mended(dir)?, trees::open(new)?);
    let (read, written) = (|e| trees::refusal(dir, e), |e| trees::refusal(new, e));
    for name in from.tree_names().iter().filter(|name| *name != TREE.as_bytes()) {
        let copy = to.open_tree(name).map_err(written)?;
        for entry in &from.open_tree(name).map_err(read)? {
            let (key, value) = entry.map_err(read)?;
            copy.insert(key, value).map_err(written)?;
        }
    }
    to.flush().map(drop).map_err(written)
}

/// Returns the last key of the batch, if more may follow.
fn copy_batch(
    dir: &Path,
    after: Bound<Vec<u8>>,
    table: &mut ItemTable,
    first_serial: u64,
) -> Result<Option<Vec<u8>>, StoreError> {
    let db = trees::open_mended(dir)?;
    let tree = db.open_tree(TREE).map_err(|e| trees::refusal(dir, e))?;
    for (copied, entry) in (1..).zip(tree.range::<Vec<u8>, _>((after, Bound::Unbounded))) {
        let (key, value) = entry.map_err(|e| trees::refusal(dir, e))?;
        let (serial, bytes) = value.split_first_chunk().ok_or(StoreError::Entry(TREE))?;
        let item = Item::decode_kept(bytes).map_err(|_| StoreError::Entry(TREE))?;
        // A tombstone beats the summary at its ceiling.
        let order = |item: &Item| (sequence_of(item), item.summary().is_none(), item.expires());
        if table.get(&item.view())?.is_none_or(|held| order(&held) < order(&item)) {
            table.put(first_serial.saturating_add(u64::from_be_bytes(*serial)), &item)?;
        }
        if copied == BATCH {
            return Ok(Some(key.to_vec()));
        }
    }
    Ok(None)
}
