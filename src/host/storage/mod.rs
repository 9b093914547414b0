//! Where a hub keeps its replica: immutable objects in a folder or an S3-compatible bucket. Every call blocks.
//!
//! Names are relative, with `/` after a subfolder. The error kinds `NotFound` and `AlreadyExists` are always about the
//! named object: a missing folder or bucket has another kind. No fault of the network has a kind that a reader of the
//! object could take for damage, such as `UnexpectedEof`: see [`is_outage`].

mod bucket;
mod download;
mod folder;
mod outage;
mod s3;
#[cfg(test)]
mod tests;
mod upload;
mod versions;
mod xml;

use std::{
    env, fmt,
    io::{self, Read, Write},
    path::{self, Path, PathBuf},
    process,
};

use serde::{Deserialize, Serialize};

pub use self::{bucket::Bucket, outage::is_outage};
use crate::{clock::now, system::IS_BROWSER_BUILD};

/// How the name of an unfinished file begins.
const PARTIAL: &str = ".new-";
/// How the name of a test object begins. It counts as unfinished.
const PROBE: &str = ".new-probe-";
/// How the names of a hub's objects and subfolders begin. Cleaning up spares whatever else shares the destination.
const OWN: &str = "hub-";

/// A place for a replica.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Destination {
    Folder(PathBuf),
    Bucket(Bucket),
}

impl Destination {
    /// What a user typed: a folder, or `s3://BUCKET/PREFIX`, which the `AWS_*` variables complete.
    pub fn named(name: &Path) -> io::Result<Destination> {
        match name.to_str().and_then(|name| name.split_once("://")) {
            Some(("s3" | "S3", rest)) => {
                Bucket::named(rest, &|key| env::var(key).ok()).map(Destination::Bucket)
            }
            Some(("http" | "https", _)) => {
                Err(invalid("name a bucket as s3://BUCKET/PREFIX, and its server in AWS_ENDPOINT_URL"))
            }
            _ => path::absolute(name).map(Destination::Folder),
        }
    }

    /// The same place for a restore, which waits an outage out.
    #[must_use]
    pub fn patient(mut self) -> Destination {
        if let Destination::Bucket(bucket) = &mut self {
            bucket.patience = outage::Patience::Restore;
        }
        self
    }

    pub fn folder(&self) -> Option<&Path> {
        match self {
            Destination::Folder(folder) => Some(folder),
            Destination::Bucket(_) => None,
        }
    }

    /// Does not touch the destination, so it succeeds during an outage.
    pub fn open(&self) -> io::Result<Storage> {
        let backend: Box<dyn Backend> = match self {
            Destination::Folder(root) => Box::new(folder::Folder { root: root.clone() }),
            Destination::Bucket(_) if IS_BROWSER_BUILD => return Err(io::ErrorKind::Unsupported.into()),
            Destination::Bucket(bucket) => Box::new(s3::S3::new(bucket)?),
        };
        Ok(Storage { backend })
    }
}

impl fmt::Display for Destination {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Destination::Folder(folder) => write!(f, "{}", folder.display()),
            Destination::Bucket(bucket) => write!(f, "{bucket}"),
        }
    }
}

/// An open destination. Its errors give the cause; the caller names the destination.
pub struct Storage {
    backend: Box<dyn Backend>,
}

impl fmt::Debug for Storage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Storage").finish_non_exhaustive()
    }
}

impl Storage {
    /// The sorted names of the objects directly in a subfolder, or at the top for `""`. A missing subfolder is empty.
    pub fn list(&self, folder: &str) -> io::Result<Vec<String>> {
        let mut names = self.backend.list(if folder.is_empty() { folder } else { checked(folder)? })?;
        names.retain(|name| is_component(name) && !name.starts_with(PARTIAL));
        names.sort();
        names.dedup();
        Ok(names)
    }

    pub fn exists(&self, name: &str) -> io::Result<bool> {
        self.backend.exists(checked(name)?)
    }

    pub fn read(&self, name: &str) -> io::Result<Box<dyn Read + Send>> {
        self.backend.read(checked(name)?)
    }

    /// Deletes those of the objects that exist.
    pub fn remove(&self, names: &[String]) -> io::Result<()> {
        names.iter().try_for_each(|name| checked(name).map(drop))?;
        self.backend.remove(names)
    }

    /// Stores what `write` writes, durably and whole or not at all. `write` is called at most once.
    ///
    /// After an error the object may exist all the same, since only the confirmation may have been lost. Where the
    /// destination has no atomic create-if-absent, two writers in the same instant can both succeed.
    pub fn create(
        &self,
        name: &str,
        write: &mut dyn FnMut(&mut dyn Write) -> io::Result<()>,
    ) -> io::Result<()> {
        if self.exists(name)? { Err(taken(name)) } else { self.backend.create(name, write) }
    }

    /// Deletes what a killed [`Storage::create`] left over a day ago, and the versions that a bucket keeps of deleted objects.
    pub fn remove_partial(&self) -> io::Result<()> {
        self.backend.remove_partial()
    }

    /// Lists, writes, reads and deletes, as a hub must be able to.
    pub fn probe(&self) -> io::Result<()> {
        let name = format!("{PROBE}{}-{}", process::id(), now().unix_ms());
        self.list("")?;
        self.create(&name, &mut |out| out.write_all(name.as_bytes()))?;
        let read = self.read(&name).and_then(|body| io::read_to_string(body.take(name.len() as u64 + 1)));
        self.remove(std::slice::from_ref(&name))?;
        if read? == name { Ok(()) } else { Err(io::Error::other("it does not return what was written")) }
    }
}

/// The methods of [`Storage`], given valid names.
trait Backend: Send + Sync {
    fn list(&self, folder: &str) -> io::Result<Vec<String>>;
    fn exists(&self, name: &str) -> io::Result<bool>;
    fn read(&self, name: &str) -> io::Result<Box<dyn Read + Send>>;
    fn remove(&self, names: &[String]) -> io::Result<()>;
    fn create(&self, name: &str, write: &mut dyn FnMut(&mut dyn Write) -> io::Result<()>) -> io::Result<()>;
    fn remove_partial(&self) -> io::Result<()>;
}

fn is_component(name: &str) -> bool {
    !["", ".", ".."].contains(&name) && !name.contains(|c: char| c.is_control() || "/\\:".contains(c))
}

/// Refuses a name that could lead out of the destination.
fn checked(name: &str) -> io::Result<&str> {
    if name.split('/').all(is_component) {
        Ok(name)
    } else {
        Err(invalid(format!("{name:?} is not a valid name")))
    }
}

fn invalid(message: impl Into<String>) -> io::Error {
    io::Error::new(io::ErrorKind::InvalidInput, message.into())
}

fn taken(name: &str) -> io::Error {
    io::Error::new(io::ErrorKind::AlreadyExists, format!("{name} already exists"))
}

fn missing(name: &str) -> io::Error {
    io::Error::new(io::ErrorKind::NotFound, format!("{name} is missing"))
}
