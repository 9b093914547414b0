//! A checksum for each page of a hub's database, in a file beside it. SQLite has none, so it misses a changed value.
//!
//! A check writes them, and each checkpoint renews those of its pages. They apply only to the file with their stamp: after a
//! kill or another program's edit, the next check writes them anew. The file has the stamp's sum, the total of the pages' sums,
//! and then those. The total reveals a write that was torn.

use std::{
    collections::BTreeSet,
    fs::{self, File},
    io::{self, Read, Seek, SeekFrom, Write},
    path::PathBuf,
};

use knackmesh_protocol::wire;
use tracing::debug;

use super::{
    at,
    sources::{Stamp, Tap},
    wal,
};
use crate::{
    database::{beside, read_if_there},
    system,
};

const PAGE: u64 = 4096;
const SUM: u64 = 8;
const HEADER: u64 = 2 * SUM;

fn sum(bytes: &[u8]) -> u64 {
    let [a, b, c, d, e, f, g, h, ..] = *blake3::hash(bytes).as_bytes();
    u64::from_le_bytes([a, b, c, d, e, f, g, h])
}

fn total(sums: &[u64]) -> u64 {
    sums.iter().fold(0, |total, one| total.wrapping_add(*one))
}

fn encode(sums: &[u64]) -> Vec<u8> {
    sums.iter().flat_map(|one| one.to_le_bytes()).collect()
}

fn read_at(mut file: &File, offset: u64) -> io::Result<u64> {
    let mut bytes = [0; SUM as usize];
    file.seek(SeekFrom::Start(offset))?;
    file.read_exact(&mut bytes).map(|()| u64::from_le_bytes(bytes))
}

fn write_at(mut file: &File, offset: u64, sums: &[u64]) -> io::Result<()> {
    file.seek(SeekFrom::Start(offset))?;
    file.write_all(&encode(sums))
}

impl Tap {
    /// Whether each page that the log does not replace is as it was written. Without sums it writes them.
    pub(super) fn matches_sums(&self, stamp: Stamp) -> io::Result<bool> {
        // The header states the size of a page.
        if self.read(16, 2)? != (PAGE as u16).to_be_bytes() {
            return Ok(true);
        }
        let found = (0..self.pages()?).map(|index| self.sum_of(index)).collect::<io::Result<Vec<_>>>()?;
        let (name, file) = (sum(&wire::encode(&stamp)), self.sums_file());
        let bytes = read_if_there(&file).map_err(at(&file))?;
        let stored = Vec::from_iter(bytes.as_chunks().0.iter().map(|one| u64::from_le_bytes(*one)));
        if let Some((header, stored)) = stored.split_first_chunk::<2>()
            && *header == [name, total(stored)]
            && stored.len() == found.len()
        {
            let replaced = wal::pages(&self.path)?;
            return Ok((0..)
                .zip(stored.iter().zip(&found))
                .all(|(index, (a, b))| a == b || replaced.contains(&index)));
        }
        let all = encode(&[[name, total(&found)].as_slice(), found.as_slice()].concat());
        let written = system::private_file().truncate(true).open(self.sums_file());
        if let Err(error) = written.and_then(|mut file| file.write_all(&all)) {
            debug!(%error, "the next check writes the sums of a store's pages");
        }
        Ok(true)
    }

    /// Runs a checkpoint, and keeps the sums current if they were.
    pub(super) fn keeping_sums<E>(&self, run: impl FnOnce() -> Result<(), E>) -> Result<(), E> {
        let opened = self.open_sums();
        let done = run();
        let renewed = opened.and_then(|opened| match opened {
            Some((file, pages)) if done.is_ok() => self.renew_sums(&file, pages),
            _ => Ok(()),
        });
        if let Err(error) = renewed {
            debug!(%error, "the next check writes the sums of a store's pages");
        }
        done
    }

    /// Call it before writing to the database outside a checkpoint, since its stamp may be too coarse to show that.
    pub fn discard_sums(&self) -> io::Result<()> {
        super::damage::remove_if_there(&self.sums_file())
    }

    /// Returns the sums and the pages of the log, unless the former are outdated or the latter is empty.
    fn open_sums(&self) -> io::Result<Option<(File, BTreeSet<u64>)>> {
        let file = match File::options().read(true).write(true).open(self.sums_file()) {
            Err(e) if e.kind() == io::ErrorKind::NotFound => return Ok(None),
            opened => opened?,
        };
        let pages = wal::pages(&self.path)?;
        if pages.is_empty() || read_at(&file, 0)? != sum(&wire::encode(&self.stamp())) {
            return Ok(None);
        }
        // A power cut can keep the database's new pages with its old stamp.
        write_at(&file, 0, &[0]).and_then(|()| file.sync_data())?;
        Ok(Some((file, pages)))
    }

    fn renew_sums(&self, file: &File, mut pages: BTreeSet<u64>) -> io::Result<()> {
        let (before, count) = (file.metadata()?.len().saturating_sub(HEADER) / SUM, self.pages()?);
        if count < before {
            return Ok(());
        }
        let mut total = read_at(file, SUM)?;
        pages.extend(before..count);
        for &index in pages.range(..count) {
            let (offset, new) = (HEADER + index * SUM, self.sum_of(index)?);
            let old = if index < before { read_at(file, offset)? } else { 0 };
            write_at(file, offset, &[new])?;
            total = total.wrapping_sub(old).wrapping_add(new);
        }
        write_at(file, 0, &[sum(&wire::encode(&self.stamp())), total])
    }

    fn pages(&self) -> io::Result<u64> {
        Ok(fs::metadata(&self.path)?.len() / PAGE)
    }

    fn sum_of(&self, index: u64) -> io::Result<u64> {
        self.read(index * PAGE, PAGE as usize).map(|page| sum(&page))
    }

    fn sums_file(&self) -> PathBuf {
        beside(&self.path, "-sums")
    }
}
