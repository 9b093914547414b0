//! Reading SQLite's write-ahead log (<https://sqlite.org/fileformat2.html#walformat>).

use std::{
    collections::{BTreeMap, BTreeSet},
    fs::File,
    io::{self, BufReader, Read, Seek, SeekFrom},
    ops::Range,
    path::Path,
};

use super::{entries::Writer, invalid};
use crate::{database::beside, slack};

const HEADER: usize = 32;
const FRAME_HEADER: usize = 24;
/// Its lowest bit is set if checksums read big-endian words.
const MAGIC: u32 = 0x377f_0682;

fn word(bytes: &[u8], index: usize) -> u32 {
    u32::from_be_bytes(std::array::from_fn(|byte| bytes[4 * index + byte]))
}

fn page_size(header: &[u8]) -> Option<usize> {
    let size = word(header, 2) as usize;
    (word(header, 0) & !1 == MAGIC && size.is_power_of_two() && (512..=65_536).contains(&size))
        .then_some(size)
}

fn checksum(sums: (u32, u32), bytes: &[u8], is_big_endian: bool) -> (u32, u32) {
    let read = if is_big_endian { u32::from_be_bytes } else { u32::from_le_bytes };
    bytes.as_chunks().0.iter().fold(sums, |(first, second), &[a, b, c, d, e, f, g, h]| {
        let first = first.wrapping_add(read([a, b, c, d])).wrapping_add(second);
        (first, second.wrapping_add(read([e, f, g, h])).wrapping_add(first))
    })
}

/// The checksum that a header or a frame states, from this word on.
fn stated(bytes: &[u8], index: usize) -> (u32, u32) {
    (word(bytes, index), word(bytes, index + 1))
}

/// The size of a page, if the header of a log is intact.
fn checked_page_size(header: &[u8]) -> Option<usize> {
    page_size(header).filter(|_| checksum((0, 0), &header[..24], header[3] & 1 == 1) == stated(header, 6))
}

/// Whether a whole frame belongs to this log, and follows the frame or header with the checksum `before`.
fn is_valid(header: &[u8], before: (u32, u32), frame: &[u8]) -> bool {
    let is_big_endian = header[3] & 1 == 1;
    frame[8..16] == header[16..24]
        && checksum(checksum(before, &frame[..8], is_big_endian), &frame[FRAME_HEADER..], is_big_endian)
            == stated(frame, 4)
}

/// What SQLite would recover from a log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Recovered {
    pub frames: u32,
    /// It drops a commit at or after an invalid frame, as after a power cut.
    pub drops_commit: bool,
    /// Another commit followed that one, which was therefore once whole on the disk.
    pub loses_commits: bool,
}

pub(super) fn recover(database: &Path) -> io::Result<Recovered> {
    let mut found = Recovered::default();
    let mut scan = || -> io::Result<()> {
        let (mut log, mut header) = (BufReader::new(File::open(beside(database, "-wal"))?), [0; HEADER]);
        log.read_exact(&mut header)?;
        let Some(size) = checked_page_size(&header) else {
            found.drops_commit = true;
            return Ok(());
        };
        let (mut frame, mut sums, mut is_broken) = (vec![0; FRAME_HEADER + size], stated(&header, 6), false);
        for count in 1.. {
            log.read_exact(&mut frame)?;
            let follows = is_valid(&header, sums, &frame);
            (is_broken, sums) = (is_broken || !follows, stated(&frame, 4));
            if word(&frame, 1) == 0 || frame[8..16] != header[16..24] {
                continue;
            }
            if is_broken {
                found.loses_commits |= found.drops_commit && follows;
                found.drops_commit = true;
            } else {
                found.frames = count;
            }
        }
        Ok(())
    };
    match scan() {
        Err(e) if ![io::ErrorKind::NotFound, io::ErrorKind::UnexpectedEof].contains(&e.kind()) => Err(e),
        _ => Ok(found),
    }
}

/// The number of frames that SQLite would recover from the log of a database.
pub fn committed_frames(database: &Path) -> io::Result<u32> {
    recover(database).map(|found| found.frames)
}

/// The indexes of the pages that have a frame in the log of a database, committed or not.
pub fn pages(database: &Path) -> io::Result<BTreeSet<u64>> {
    let mut pages = BTreeSet::new();
    let mut scan = || -> io::Result<()> {
        let (mut log, mut header, mut frame) =
            (File::open(beside(database, "-wal"))?, [0; HEADER], [0; FRAME_HEADER]);
        log.read_exact(&mut header)?;
        let Some(size) = page_size(&header) else { return Ok(()) };
        loop {
            log.read_exact(&mut frame)?;
            // Frames with another salt are older than the last checkpoint.
            if frame[8..16] != header[16..24] {
                return Ok(());
            }
            pages.extend(u64::from(word(&frame, 0)).checked_sub(1));
            log.seek(SeekFrom::Current(size as i64))?;
        }
    };
    match scan() {
        Err(e) if ![io::ErrorKind::NotFound, io::ErrorKind::UnexpectedEof].contains(&e.kind()) => Err(e),
        _ => Ok(pages),
    }
}

/// Writes the last version of each page in `frames`, which end with a commit, and the database's length.
/// It verifies the checksum of each frame first.
pub(super) fn copy(database: &Path, frames: Range<u32>, to: &mut Writer<'_>) -> io::Result<()> {
    if frames.is_empty() {
        return Ok(());
    }
    let mut log = File::open(beside(database, "-wal"))?;
    let mut read =
        |offset, bytes: &mut [u8]| log.seek(SeekFrom::Start(offset)).and_then(|_| log.read_exact(bytes));
    let (mut header, mut latest) = ([0; HEADER], BTreeMap::new());
    let damaged = || invalid("its write-ahead log is damaged");
    read(0, &mut header)?;
    let mut page = vec![0; checked_page_size(&header).ok_or_else(damaged)?];
    let (size, mut frame) = (page.len() as u64, vec![0; FRAME_HEADER + page.len()]);
    let offset = |index: u32| HEADER as u64 + u64::from(index) * (FRAME_HEADER as u64 + size);
    let mut sums = stated(&header, 6);
    if let Some(before) = frames.start.checked_sub(1) {
        read(offset(before), &mut frame)?;
        sums = stated(&frame, 4);
    }
    for index in frames {
        read(offset(index), &mut frame)?;
        if !is_valid(&header, sums, &frame) || word(&frame, 0) == 0 {
            return Err(damaged());
        }
        sums = stated(&frame, 4);
        latest.insert(word(&frame, 0) - 1, offset(index) + FRAME_HEADER as u64);
    }
    let pages = Some(word(&frame, 1)).filter(|pages| *pages > 0).ok_or_else(damaged)?;
    for (number, offset) in latest.range(..pages) {
        read(*offset, &mut page)?;
        slack::clear(&mut page, u64::from(*number), u64::from(pages));
        to.bytes(u64::from(*number) * size, &page)?;
    }
    to.length(u64::from(pages) * size)
}
