//! What a base or a segment holds once it is decrypted: [`MAGIC`], a header, and changes to files.
//!
//! Each entry is its length in four big-endian bytes, and CBOR.

use std::{
    fs::{self, File},
    io::{self, Read, Seek, SeekFrom, Write},
    path::{Component, Path},
};

use knackmesh_protocol::{time::Timestamp, wire};
use lz4_flex::block;
use serde::{Deserialize, Serialize};

use super::{Target, at, invalid};
use crate::system;

pub const MAGIC: &[u8; 16] = b"knack replica 1\n";
/// The most bytes of a file in one entry, which is also SQLite's largest page.
pub const BLOCK: usize = 65_536;

/// A place in a journal. The id is random, so that two copies of a hub never continue each other's segments.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Position {
    pub number: u64,
    /// 0 before a journal's first segment.
    pub id: u64,
}

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Entry {
    /// With the journal that continues it, and the last segment before it.
    Base {
        made: Timestamp,
        journal: Option<(Box<Target>, Position)>,
    },
    Segment {
        position: Position,
        previous: Position,
        at: Timestamp,
    },
    /// Names the file that the next entries change.
    File(String),
    /// An LZ4 block of `packed` bytes follows it.
    Bytes {
        offset: u64,
        packed: usize,
    },
    Length(u64),
    Removal(String),
    /// A base's files were read at different times. They agree once this segment is applied.
    End(Option<Position>),
}

pub struct Writer<'a> {
    to: &'a mut dyn Write,
    /// Adjacent bytes that are not yet written, and their offset.
    run: (u64, Vec<u8>),
    packed: Vec<u8>,
}

impl<'a> Writer<'a> {
    pub fn new(to: &'a mut dyn Write, header: &Entry) -> io::Result<Self> {
        to.write_all(MAGIC)?;
        let mut writer = Writer { to, run: (0, Vec::new()), packed: vec![0; 2 * BLOCK] };
        writer.write(header).map(|()| writer)
    }

    pub fn entry(&mut self, entry: &Entry) -> io::Result<()> {
        self.end_run().and_then(|()| self.write(entry))
    }

    pub fn length(&mut self, length: u64) -> io::Result<()> {
        self.entry(&Entry::Length(length))
    }

    /// At most [`BLOCK`] bytes.
    pub fn bytes(&mut self, offset: u64, bytes: &[u8]) -> io::Result<()> {
        let (start, run) = &self.run;
        if start + run.len() as u64 != offset || run.len() + bytes.len() > BLOCK {
            self.end_run()?;
        }
        if self.run.1.is_empty() {
            self.run.0 = offset;
        }
        self.run.1.extend_from_slice(bytes);
        Ok(())
    }

    fn end_run(&mut self) -> io::Result<()> {
        if self.run.1.is_empty() {
            return Ok(());
        }
        let packed = block::compress_into(&self.run.1, &mut self.packed).map_err(invalid)?;
        self.run.1.clear();
        self.write(&Entry::Bytes { offset: self.run.0, packed })?;
        self.to.write_all(&self.packed[..packed])
    }

    fn write(&mut self, entry: &Entry) -> io::Result<()> {
        let bytes = wire::encode(entry);
        self.to.write_all(&(bytes.len() as u32).to_be_bytes()).and_then(|()| self.to.write_all(&bytes))
    }
}

pub struct Reader<R>(R);

impl<R: Read> Reader<R> {
    /// Also returns the header.
    pub fn new(from: R) -> io::Result<(Self, Entry)> {
        let mut reader = Reader(from);
        if reader.take(MAGIC.len())? != MAGIC {
            return Err(invalid("this version of knack does not read its format"));
        }
        let (header, _) = reader.entry()?;
        Ok((reader, header))
    }

    /// The next entry, with its bytes if it has any.
    pub fn entry(&mut self) -> io::Result<(Entry, Vec<u8>)> {
        let mut length = [0; 4];
        self.0.read_exact(&mut length)?;
        let entry = wire::decode_kept(&self.take(u32::from_be_bytes(length) as usize)?).map_err(invalid)?;
        let Entry::Bytes { packed, .. } = entry else { return Ok((entry, Vec::new())) };
        let mut bytes = vec![0; BLOCK];
        let length = block::decompress_into(&self.take(packed)?, &mut bytes).map_err(invalid)?;
        bytes.truncate(length);
        Ok((entry, bytes))
    }

    /// Changes the files below `dir`, and returns what [`Entry::End`] holds.
    pub fn apply(&mut self, dir: &Path) -> io::Result<Option<Position>> {
        let below = |name: &str| {
            let is_below = Path::new(name).components().all(|part| matches!(part, Component::Normal(_)));
            is_below.then(|| dir.join(name)).ok_or_else(|| invalid("it names a file outside the home"))
        };
        let mut file: Option<File> = None;
        loop {
            match (self.entry()?, &mut file) {
                ((Entry::File(name), _), _) => {
                    let path = below(&name)?;
                    system::create_private_dir(path.parent().unwrap_or(dir))?;
                    file = Some(system::private_file().truncate(false).open(&path).map_err(at(&path))?);
                }
                ((Entry::Bytes { offset, .. }, bytes), Some(file)) => {
                    file.seek(SeekFrom::Start(offset)).and_then(|_| file.write_all(&bytes))?;
                }
                ((Entry::Length(length), _), Some(file)) => file.set_len(length)?,
                ((Entry::Removal(name), _), _) => match fs::remove_file(below(&name)?) {
                    Err(e) if e.kind() != io::ErrorKind::NotFound => return Err(e),
                    _ => {}
                },
                ((Entry::End(position), _), _) => return Ok(position),
                _ => return Err(invalid("its entries are out of order")),
            }
        }
    }

    fn take(&mut self, length: usize) -> io::Result<Vec<u8>> {
        if length > 2 * BLOCK {
            return Err(invalid("an entry is too long"));
        }
        let mut bytes = vec![0; length];
        self.0.read_exact(&mut bytes).map(|()| bytes)
    }
}
