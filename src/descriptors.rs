//! What this process asks the system of its files: how many it may have open, locks, a terminal that shows nothing.
//!
//! Each open file and connection takes a descriptor. Some systems begin with 256 (macOS), fewer than a node has connections when strangers fill them all; then
//! neither the store nor the index could open a file, and the node would stop. So a program takes what it is allowed to take.

use std::{fs::File, io, path::Path};

use knackmesh_protocol::limits;
use rustix::{
    fs::{FlockOperation, flock, statvfs},
    process::{Resource, Rlimit, getrlimit, setrlimit},
    termios::{LocalModes, OptionalActions, tcgetattr, tcsetattr},
};

/// Files of the store and of the index's segments, sockets to listen on, timers, and commands that ask the node.
const OTHERS: u64 = 128;
/// What a node needs when all that peers can take is taken, in descriptors.
pub const NEEDED: u64 = OTHERS
    + limits::CONNECTIONS_MAX as u64
    + 2 * limits::CONNECTIONS_PENDING_MAX as u64
    + limits::METRICS_CONNECTIONS_MAX as u64
    + limits::API_CONNECTIONS_MAX as u64;
/// What is asked for, most first: a system may refuse more than it has although it names no bound.
const WANTED: [u64; 3] = [65_536, 10_240, NEEDED];

/// Takes as many as are allowed, up to what any command needs. Returns how many that are; `None` where there is no bound.
pub fn raise() -> Option<u64> {
    let Rlimit { current, maximum } = getrlimit(Resource::Nofile);
    for wanted in WANTED {
        let wanted = maximum.map_or(wanted, |most| most.min(wanted));
        if current.is_none_or(|now| now >= wanted) {
            break;
        }
        if setrlimit(Resource::Nofile, Rlimit { current: Some(wanted), maximum }).is_ok() {
            break;
        }
    }
    getrlimit(Resource::Nofile).current
}

/// Locks a file until it is closed; says whether it could be had.
///
/// # Errors
/// When the drive has no locks.
pub fn lock(file: &File) -> io::Result<bool> {
    match flock(file, FlockOperation::NonBlockingLockExclusive) {
        Ok(()) => Ok(true),
        Err(rustix::io::Errno::WOULDBLOCK) => Ok(false),
        Err(e) => Err(e.into()),
    }
}

/// The free and the total bytes of the disk that has `path`; `None` where the system does not say.
pub(crate) fn disk_space(path: &Path) -> Option<(u64, u64)> {
    let disk = statvfs(path).ok()?;
    Some((disk.f_bavail.saturating_mul(disk.f_frsize), disk.f_blocks.saturating_mul(disk.f_frsize)))
}

/// Reads something from a terminal without showing what is typed.
///
/// # Errors
/// When it is no terminal.
pub fn unseen<T>(terminal: &File, read: impl FnOnce() -> T) -> io::Result<T> {
    let shown = tcgetattr(terminal)?;
    let mut hidden = shown.clone();
    hidden.local_modes.remove(LocalModes::ECHO);
    tcsetattr(terminal, OptionalActions::Flush, &hidden)?;
    let done = read();
    tcsetattr(terminal, OptionalActions::Flush, &shown)?;
    Ok(done)
}
