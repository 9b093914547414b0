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

/// The number of frames that SQLite would recover from the log of a database.
pub fn committed_frames(database: &Path) -> io::Result<u32> {
    let mut committed = 0;
    let mut scan = || -> io::Result<()> {
        let (mut log, mut header) = (BufReader::new(File::open(beside(database, "-wal"))?), [0; HEADER]);
        log.read_exact(&mut header)?;
        let is_big_endian = header[3] & 1 == 1;
        let mut sums = checksum((0, 0), &header[..24], is_big_endian);
        let size = page_size(&header).filter(|_| sums == (word(&header, 6), word(&header, 7)));
        let Some(mut frame) = size.map(|size| vec![0; FRAME_HEADER + size]) else { return Ok(()) };
        for count in 1.. {
            log.read_exact(&mut frame)?;
            sums =
                checksum(checksum(sums, &frame[..8], is_big_endian), &frame[FRAME_HEADER..], is_big_endian);
            if frame[8..16] != header[16..24] || sums != (word(&frame, 4), word(&frame, 5)) {
                break;
            }
            if word(&frame, 1) != 0 {
                committed = count;
            }
        }
        Ok(())
    };
    match scan() {
        Err(e) if ![io::ErrorKind::NotFound, io::ErrorKind::UnexpectedEof].contains(&e.kind()) => Err(e),
        _ => Ok(committed),
    }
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
pub(super) fn copy(database: &Path, frames: Range<u32>, to: &mut Writer<'_>) -> io::Result<()> {
    if frames.is_empty() {
        return Ok(());
    }
    let mut log = File::open(beside(database, "-wal"))?;
    let mut read =
        |offset, bytes: &mut [u8]| log.seek(SeekFrom::Start(offset)).and_then(|_| log.read_exact(bytes));
    let (mut header, mut frame, mut latest) = ([0; HEADER], [0; FRAME_HEADER], BTreeMap::new());
    let damaged = || invalid("its write-ahead log is damaged");
    read(0, &mut header)?;
    let mut page = vec![0; page_size(&header).ok_or_else(damaged)?];
    let size = page.len() as u64;
    for index in frames {
        let offset = HEADER as u64 + u64::from(index) * (FRAME_HEADER as u64 + size);
        read(offset, &mut frame)?;
        if frame[8..16] != header[16..24] || word(&frame, 0) == 0 {
            return Err(damaged());
        }
        latest.insert(word(&frame, 0) - 1, offset + FRAME_HEADER as u64);
    }
    let pages = Some(word(&frame, 1)).filter(|pages| *pages > 0).ok_or_else(damaged)?;
    for (number, offset) in latest.range(..pages) {
        read(*offset, &mut page)?;
        slack::clear(&mut page, u64::from(*number), u64::from(pages));
        to.bytes(u64::from(*number) * size, &page)?;
    }
    to.length(u64::from(pages) * size)
}
