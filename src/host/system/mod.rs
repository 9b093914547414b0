//! The platform adapter: everything that differs between Linux, macOS and Windows.
//!
//! `unix` and `windows` have the same items. No other module names a platform; `tests/architecture.rs` checks that.

pub mod autostart;
#[cfg(any(windows, test))]
mod handshake;
#[cfg_attr(unix, path = "unix/mod.rs")]
#[cfg_attr(windows, path = "windows/mod.rs")]
mod native;

use std::{
    fs::{self, File},
    io,
    path::Path,
};

use fs4::fs_std::FileExt;

pub use self::native::*;

/// Locks a file until it is closed. Returns `false` while somebody else holds the lock.
///
/// # Errors
/// When the drive has no locks.
pub fn lock(file: &File) -> io::Result<bool> {
    file.try_lock_exclusive()
}

/// The free and the total bytes of the disk that has `path`; `None` where the system does not say.
pub fn disk_space(path: &Path) -> Option<(u64, u64)> {
    let disk = fs4::statvfs(path).ok()?;
    Some((disk.available_space(), disk.total_space()))
}

/// A path below Linux's `/proc`; `None` on other systems.
fn procfs(name: &str) -> Option<String> {
    cfg!(target_os = "linux").then(|| format!("/proc/{name}"))
}

/// The text of a file below Linux's `/proc`, such as `self/status`; `None` on other systems.
pub fn kernel_report(name: &str) -> Option<String> {
    fs::read_to_string(procfs(name)?).ok()
}

/// How many files and sockets this process has open; `None` where the system does not say.
pub fn open_descriptors() -> Option<usize> {
    fs::read_dir(procfs("self/fd")?).ok().map(Iterator::count)
}

/// Why other accounts may be able to read a file.
pub struct Exposure {
    /// Whether they are known to.
    pub is_certain: bool,
    pub cause: String,
    pub remedy: String,
}
