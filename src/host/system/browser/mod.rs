//! A browser: WASI with one thread, and files in memory that no other process sees.

pub mod control;

use std::{
    fs::{self, File, OpenOptions},
    io,
    net::IpAddr,
    path::{Path, PathBuf},
};

use tempfile::{NamedTempFile, TempDir};
use tokio::task::JoinHandle;

use super::Exposure;

pub const USER_FOLDER_VARIABLE: &str = "HOME";
pub const HOME_NAME: &str = "home";
pub const ESSENTIAL_VARIABLES: &[&str] = &[];

/// There is no other thread, so `work` holds up the other tasks.
pub fn spawn_blocking<T: Send + 'static>(work: impl FnOnce() -> T + Send + 'static) -> JoinHandle<T> {
    tokio::spawn(async { work() })
}

pub fn create_private_dir(dir: &Path) -> io::Result<()> {
    fs::create_dir_all(dir)
}

pub fn private_file() -> OpenOptions {
    let mut options = OpenOptions::new();
    options.write(true).create(true);
    options
}

pub fn shared_temporary_file(prefix: &str, dir: &Path) -> io::Result<NamedTempFile> {
    NamedTempFile::with_prefix_in(prefix, dir)
}

pub fn memory_dir() -> io::Result<TempDir> {
    tempfile::tempdir()
}

pub fn exposure(_file: &Path) -> Option<Exposure> {
    None
}

pub fn owner(_path: &Path) -> io::Result<u32> {
    unsupported()
}

pub fn usable_name(name: String) -> String {
    name
}

pub fn comparable(path: &str) -> String {
    path.to_owned()
}

pub fn real_path(path: &Path) -> io::Result<PathBuf> {
    std::path::absolute(path)
}

pub fn is_held_open(_file: &Path, _error: &io::Error) -> bool {
    false
}

pub fn sync(_path: &Path) -> io::Result<()> {
    Ok(())
}

pub fn lock_file(path: &Path, _substitute: &Path) -> io::Result<File> {
    File::open(path)
}

pub fn lock(_file: &File) -> io::Result<bool> {
    Ok(true)
}

pub fn link(_source: &Path, _link: &Path) -> io::Result<()> {
    unsupported()
}

pub fn disk_space(_path: &Path) -> Option<(u64, u64)> {
    None
}

pub fn set_aside(_path: &Path, _bytes: u64) -> io::Result<u64> {
    unsupported()
}

pub fn raise_descriptor_limit(_wanted: &[u64]) -> Option<u64> {
    None
}

pub async fn resolve(_domain: &str) -> io::Result<Vec<IpAddr>> {
    unsupported()
}

pub async fn probe_port(_domain: &str, _port: u16) -> io::Result<()> {
    unsupported()
}

/// The browser checks certificates itself.
pub fn system_authorities() -> &'static [Vec<u8>] {
    &[]
}

fn unsupported<T>() -> io::Result<T> {
    Err(io::ErrorKind::Unsupported.into())
}

pub mod exported {
    pub use super::lock;
}

/// Nothing starts at login.
pub(super) mod login {
    use super::{io, unsupported};
    use crate::system::autostart::{Entry, State};

    pub fn location(_entry: &Entry) -> io::Result<String> {
        unsupported()
    }

    pub fn state(_entry: &Entry) -> io::Result<State> {
        unsupported()
    }

    pub fn enable(_entry: &Entry) -> io::Result<()> {
        unsupported()
    }

    pub fn disable(_entry: &Entry) -> io::Result<()> {
        unsupported()
    }
}
