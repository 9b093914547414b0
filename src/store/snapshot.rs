//! The format in which earlier releases backed up a hub. It is still written before an upgrade, so that they can open that backup.
//!
//! Its bytes are `own.db`, the archives of its workspaces, then a [`Tail`], the tail's length in eight bytes, and [`MARK`].

use std::{
    collections::BTreeMap,
    fs::{self, File},
    io::{self, Read, Seek, SeekFrom, Write},
    path::{Path, PathBuf},
};

use knackmesh_protocol::{time::Timestamp, wire};
use serde::{Deserialize, Serialize};

use super::{Store, StoreError, archive::pack, database::beside, decode};

const MARK: &[u8; 16] = b"knack snapshot 1";

#[derive(Serialize, Deserialize)]
struct Tail {
    /// The write-ahead log, which a full disk may have kept out of the file.
    #[serde(with = "wire::bytes")]
    log: Vec<u8>,
    files: BTreeMap<String, Vec<u8>>,
    made: Timestamp,
    /// The id of each workspace, and the length of its archive.
    #[serde(default)]
    parts: Vec<(String, u64)>,
}

impl Store {
    /// Writes all that is kept here, with the home's other `files` and the archives of its workspaces. Nothing may commit meanwhile.
    #[cfg_attr(target_os = "wasi", expect(dead_code, reason = "a phone is no hub"))]
    pub(super) fn write_snapshot(
        &self,
        files: BTreeMap<String, Vec<u8>>,
        made: Timestamp,
        parts: &[(String, PathBuf)],
        to: &mut dyn Write,
    ) -> io::Result<()> {
        self.database.checkpoint().map_err(io::Error::other)?;
        let (mut file, mut tail) =
            (self.database.file()?, Tail { log: Vec::new(), files, made, parts: Vec::new() });
        file.rewind()?;
        io::copy(&mut file, to)?;
        for (id, part) in parts {
            tail.parts.push((id.clone(), io::copy(&mut File::open(part)?, to)?));
        }
        let tail = wire::encode(&tail);
        to.write_all(&[&tail, &(tail.len() as u64).to_be_bytes()[..], MARK].concat())
    }
}

/// Makes a snapshot into an archive. Any other file stays as it is.
pub(super) fn to_archive(path: &Path) -> Result<(), StoreError> {
    let Some(tail) = cut_tail(path).map_err(|e| StoreError::of_file(path, &e))? else { return Ok(()) };
    let Tail { log, files, made, parts } = decode(&tail, "snapshot")?;
    for (id, length) in parts.iter().rev() {
        cut_part(path, id, *length).map_err(|e| StoreError::of_file(path, &e))?;
    }
    fs::write(beside(path, "-wal"), log).map_err(|e| StoreError::of_file(path, &e))?;
    pack(path, &files, made, false)
}

fn cut_tail(path: &Path) -> io::Result<Option<Vec<u8>>> {
    let mut file = File::options().read(true).write(true).open(path)?;
    let (mut length, mut mark) = ([0; 8], [0; MARK.len()]);
    let Ok(end) = file.seek(SeekFrom::End(-24)) else { return Ok(None) };
    file.read_exact(&mut length).and_then(|()| file.read_exact(&mut mark))?;
    let Some(start) = end.checked_sub(u64::from_be_bytes(length)).filter(|_| mark == *MARK) else {
        return Ok(None);
    };
    let mut tail = Vec::new();
    file.seek(SeekFrom::Start(start))?;
    (&file).take(end - start).read_to_end(&mut tail)?;
    file.set_len(start).map(|()| Some(tail))
}

/// Where unpacking an archive leaves those of its workspaces, each under its id.
pub fn parts_folder(archive: &Path) -> PathBuf {
    beside(archive, "-parts")
}

/// Moves the end of a snapshot into a file of its own.
fn cut_part(path: &Path, id: &str, length: u64) -> io::Result<()> {
    let mut file = File::options().read(true).write(true).open(path)?;
    let start =
        file.metadata()?.len().checked_sub(length).filter(|_| id.bytes().all(|b| b.is_ascii_hexdigit()));
    let start = start.ok_or(io::ErrorKind::InvalidData)?;
    crate::system::create_private_dir(&parts_folder(path))?;
    file.seek(SeekFrom::Start(start))?;
    io::copy(
        &mut file,
        &mut crate::system::private_file().truncate(true).open(parts_folder(path).join(id))?,
    )?;
    file.set_len(start)
}
