//! The control channel between the nodes of a home's profiles, which all run in one process.

use std::{
    collections::BTreeMap,
    io,
    path::{Path, PathBuf},
    sync::{Mutex, MutexGuard, PoisonError},
};

pub use tokio::io::DuplexStream as Incoming;
use tokio::sync::mpsc::{UnboundedSender, unbounded_channel};

pub type Listener = tokio::sync::mpsc::UnboundedReceiver<Incoming>;

pub const PATH_MAX: Option<usize> = None;
const BUFFER_BYTES: usize = 64 * 1024;

fn listeners() -> MutexGuard<'static, BTreeMap<PathBuf, UnboundedSender<Incoming>>> {
    static ALL: Mutex<BTreeMap<PathBuf, UnboundedSender<Incoming>>> = Mutex::new(BTreeMap::new());
    ALL.lock().unwrap_or_else(PoisonError::into_inner)
}

pub fn listen(path: &Path, _home: &Path) -> io::Result<Listener> {
    let (sender, listener) = unbounded_channel();
    listeners().insert(path.to_owned(), sender);
    Ok(listener)
}

pub async fn accept(listener: &mut Listener) -> io::Result<Incoming> {
    listener.recv().await.ok_or_else(|| io::ErrorKind::BrokenPipe.into())
}

pub async fn authenticate(connection: Incoming) -> io::Result<Incoming> {
    Ok(connection)
}

pub async fn connect(path: &Path) -> io::Result<Incoming> {
    let (near, far) = tokio::io::duplex(BUFFER_BYTES);
    let is_accepted = listeners().get(path).is_some_and(|listener| listener.send(far).is_ok());
    is_accepted.then_some(near).ok_or_else(|| io::ErrorKind::ConnectionRefused.into())
}

pub fn is_listening(path: &Path) -> bool {
    listeners().get(path).is_some_and(|listener| !listener.is_closed())
}
