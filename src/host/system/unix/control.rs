//! The control channel: a Unix socket that only its owner can open.

use std::{
    fs::{self, Permissions},
    io,
    os::unix::fs::PermissionsExt,
    path::Path,
};

pub use tokio::net::{UnixListener as Listener, UnixStream as Incoming};

use super::create_private_dir;

/// The longest path that a socket can have on every Unix we run on, with room.
pub const PATH_MAX: Option<usize> = Some(100);

/// Listens at `path`, in place of a stale socket. A folder other than `home` must be closed to others.
pub fn listen(path: &Path, home: &Path) -> io::Result<Listener> {
    if let Some(dir) = path.parent() {
        create_private_dir(dir).map_err(|e| io::Error::other(format!("{}: {e}", dir.display())))?;
        if dir != home && fs::metadata(dir)?.permissions().mode() & 0o077 != 0 {
            return Err(io::Error::other(format!("{} is open to others", dir.display())));
        }
    }
    match fs::remove_file(path) {
        Err(e) if e.kind() != io::ErrorKind::NotFound => return Err(e),
        _ => {}
    }
    let listener = Listener::bind(path)?;
    fs::set_permissions(path, Permissions::from_mode(0o600))?;
    Ok(listener)
}

/// The next connection. Cancel safe.
pub async fn accept(listener: &mut Listener) -> io::Result<Incoming> {
    Ok(listener.accept().await?.0)
}

/// Makes sure that a connection is the owner's. The socket's mode has done that.
pub async fn authenticate(connection: Incoming) -> io::Result<Incoming> {
    Ok(connection)
}

pub async fn connect(path: &Path) -> io::Result<tokio::net::UnixStream> {
    tokio::net::UnixStream::connect(path).await
}

/// Whether a process listens at `path`.
pub fn is_listening(path: &Path) -> bool {
    std::os::unix::net::UnixStream::connect(path).is_ok()
}
