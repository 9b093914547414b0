//! The control channel: a named pipe with a random name.
//!
//! The file at the socket's path holds that name and the secret of the [`handshake`], 32 bytes each.

use std::{fs, io, mem, os::windows::fs::OpenOptionsExt, path::Path, time::Duration};

use knackmesh_protocol::wire::hex;
use tokio::{
    net::windows::named_pipe::{ClientOptions, NamedPipeClient, NamedPipeServer, ServerOptions},
    time::{sleep, timeout},
};

use crate::system::handshake::{self, Secret};

/// The file is an ordinary one, so it is always in the home.
pub const PATH_MAX: Option<usize> = None;

/// `ERROR_PIPE_BUSY`: the node has not yet made the instance for the next client.
const BUSY: i32 = 231;
const BUSY_PAUSE: Duration = Duration::from_millis(10);
/// How long a connection may stay unauthenticated.
const HANDSHAKE_MAX: Duration = Duration::from_secs(15);
/// `SECURITY_ANONYMOUS`: whoever serves the pipe cannot impersonate the client.
const ANONYMOUS: u32 = 0;

/// The node's end of the control channel.
#[derive(Debug)]
pub struct Listener {
    name: String,
    secret: Secret,
    next: NamedPipeServer,
}

/// A connection that is not yet authenticated.
#[derive(Debug)]
pub struct Incoming {
    pipe: NamedPipeServer,
    secret: Secret,
}

/// Listens under a new name, and writes it to `path`.
pub fn listen(path: &Path, _home: &Path) -> io::Result<Listener> {
    let (id, secret) = (handshake::random()?, handshake::random()?);
    let name = pipe_name(&id);
    let next = ServerOptions::new().first_pipe_instance(true).reject_remote_clients(true).create(&name)?;
    fs::write(path, [id, secret].as_flattened())?;
    Ok(Listener { name, secret, next })
}

/// The next connection. Cancel safe.
pub async fn accept(listener: &mut Listener) -> io::Result<Incoming> {
    let connected = listener.next.connect().await;
    let next = ServerOptions::new().reject_remote_clients(true).create(&listener.name)?;
    let pipe = mem::replace(&mut listener.next, next);
    connected.map(|()| Incoming { pipe, secret: listener.secret })
}

/// Makes sure that a connection is the owner's.
pub async fn authenticate(connection: Incoming) -> io::Result<NamedPipeServer> {
    let Incoming { mut pipe, secret } = connection;
    timeout(HANDSHAKE_MAX, handshake::as_node(&mut pipe, &secret)).await??;
    Ok(pipe)
}

pub async fn connect(path: &Path) -> io::Result<NamedPipeClient> {
    let (name, secret) = read(path)?;
    let mut pipe = loop {
        match ClientOptions::new().security_qos_flags(ANONYMOUS).open(&name) {
            Err(e) if e.raw_os_error() == Some(BUSY) => sleep(BUSY_PAUSE).await,
            opened => break opened?,
        }
    };
    handshake::as_client(&mut pipe, &secret).await?;
    Ok(pipe)
}

/// Whether a process listens at the pipe that `path` names.
pub fn is_listening(path: &Path) -> bool {
    let open =
        |(name, _)| fs::File::options().read(true).write(true).security_qos_flags(ANONYMOUS).open(name);
    read(path).and_then(open).map_or_else(|e| e.raw_os_error() == Some(BUSY), |_| true)
}

fn read(path: &Path) -> io::Result<(String, Secret)> {
    match fs::read(path)?.as_chunks() {
        ([id, secret], []) => Ok((pipe_name(id), *secret)),
        _ => Err(io::ErrorKind::InvalidData.into()),
    }
}

fn pipe_name(id: &[u8; 32]) -> String {
    format!(r"\\.\pipe\knackmesh-{}", hex(id))
}
