//! The entries of a log with their tree, as workflows hold them and write them as files.

use std::path::Path;

use knackmesh_protocol::log::{Hash, SignedCheckpoint, Tree, VerifierKey, copy::Piece, tiles, tree};

use super::Tlog;
use crate::{
    api::{Error, Exit, tlog::ListLogEntries},
    inconsistent,
    wallet::source::File,
    writing::{folder, write_copy, write_whole},
};

/// The name of the file with the signed state.
const CHECKPOINT: &str = "checkpoint";

/// The first entries of a log.
#[derive(Clone, Default)]
pub(super) struct Entries {
    all: Vec<Hash>,
    pub tree: Tree,
}

#[knackmesh_macros::boxed]
impl Entries {
    /// The first `size` of the home's log.
    pub async fn own(tlog: &Tlog<'_>, size: u64) -> Result<Self, Error> {
        let mut entries = Entries::default();
        entries.read(tlog, size).await?;
        Ok(entries)
    }

    /// Reads those of the home's log up to `size` that are not here yet.
    pub async fn read(&mut self, tlog: &Tlog<'_>, size: u64) -> Result<(), Error> {
        while self.size() < size {
            let page = tlog.client.call(ListLogEntries { from: self.size() }).await?;
            if page.0.is_empty() {
                return Err(inconsistent());
            }
            self.extend(&page.0, size);
        }
        Ok(())
    }

    /// Adds the next ones, until there are `size`.
    pub fn extend(&mut self, page: &[Hash], size: u64) {
        for (_, entry) in (self.size()..size).zip(page) {
            self.tree.push(tree::leaf(entry));
            self.all.push(*entry);
        }
    }

    pub fn size(&self) -> u64 {
        self.tree.size()
    }

    /// Whether a state is of this history.
    pub fn hold(&self, state: &SignedCheckpoint) -> bool {
        self.tree.root(state.state().size) == Some(state.state().root)
    }

    /// What a copy with `from` of them takes next.
    pub fn piece(&self, from: u64) -> Option<Piece> {
        Piece::of(&self.all, &self.tree, from)
    }

    /// Writes what is new since `old` entries; the signed state last, so that whoever reads it finds the rest.
    pub fn write(&self, out: &Path, old: u64, state: &SignedCheckpoint) -> Result<(), Error> {
        for tile in tiles::hashes(&self.tree, old).chain(tiles::entries(&self.all, old)) {
            let file = out.join(tile.path);
            folder(file.parent().unwrap_or(out))?;
            write_copy(&file, &tile.bytes)?;
        }
        folder(out)?;
        write_whole(&out.join(CHECKPOINT), state.to_string().as_bytes())
    }
}

/// The state that is published in a folder, which must be this log's.
pub(super) fn published(folder: &Path, log: &VerifierKey) -> Result<Option<SignedCheckpoint>, Error> {
    let file = folder.join(CHECKPOINT);
    if !file.exists() {
        return Ok(None);
    }
    let there = SignedCheckpoint::parse(&File::read(&file)?.signed_lines()?);
    there.and_then(|there| there.check(log).map(|()| Some(there))).map_err(|e| {
        Error::new(Exit::Refused, format!("{}: {e}", file.display()), "use a separate folder for each log")
    })
}
