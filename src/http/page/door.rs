//! Who may come in: links with a secret that open the page once, and the cookie that a browser gets for one.
//!
//! Every account of a machine reaches a port on loopback. So the address alone opens nothing. The key that makes links is in a file of
//! the home, which its owner alone can read, and is another one at each start of the node.
//!
//! Browsers send a host's cookies to all of its ports. So a session is at a secret name below `localhost`, and counts only there.

use std::{
    collections::BTreeMap,
    fs, io,
    net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, TcpListener},
    path::PathBuf,
    sync::{Mutex, PoisonError},
    time::Duration,
};

use knackmesh_node::system::control;
use knackmesh_protocol::{
    limits::{PAGE_LINK_TTL_MS, PAGE_SESSION_TTL_MS},
    time::Timestamp,
    wire::hex,
};
use serde::{Deserialize, Serialize};

use super::preferences::Preferences;
use crate::{
    clock::now,
    home::{Home, HomeError, write_new},
};

/// How often the system is asked for a port that is free at every address of loopback.
const BIND_ATTEMPTS: usize = 8;

/// Where a running node's page is, and how links to it are made.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Door {
    address: SocketAddr,
    key: String,
    /// The host of its sessions.
    #[serde(default)]
    name: String,
}

/// What a secret is good for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum For {
    /// One visit.
    Link,
    /// A browser that made one.
    Session,
}

impl Door {
    /// A door to a page at `address`.
    ///
    /// # Errors
    /// When the system gives no random numbers.
    #[doc(hidden)]
    pub fn new(address: SocketAddr) -> Result<Self, HomeError> {
        Ok(Door { address, key: random()?, name: new_name()? })
    }

    /// The same with the name that a home and its profiles had before, so that bookmarks and the chosen language last.
    pub(super) fn of_page(address: SocketAddr, home: &Home) -> Result<Self, HomeError> {
        let (door, main) = (Door::new(address)?, home.main());
        if let Some(name) = Preferences::read(&main).host {
            return Ok(Door { name, ..door });
        }
        if let Err(error) = Preferences::change(&main, |chosen| chosen.host = Some(door.name.clone())) {
            tracing::debug!(%error, "the name of the web UI was not saved");
        }
        Ok(door)
    }

    /// Where a browser is once it was let in. Only such a browser may be told.
    #[doc(hidden)]
    pub fn origin(&self) -> String {
        format!("http://{}:{}", self.name, self.address.port())
    }

    /// The host of its sessions.
    pub(super) fn name(&self) -> &str {
        &self.name
    }

    /// Whether the `Host` of a request is that of its sessions. A tunnel may have another port.
    pub(super) fn is_named_by(&self, host: &str) -> bool {
        let name = host.split(':').next().unwrap_or_default();
        blake3::hash(name.as_bytes()) == blake3::hash(self.name.as_bytes())
    }

    /// Where the page is.
    pub(super) const fn address(&self) -> SocketAddr {
        self.address
    }

    /// That of the page of the home's running node; nothing when it has none.
    pub fn of(home: &Home) -> Option<Self> {
        serde_json::from_slice(&fs::read(file(home)).ok()?).ok()
    }

    /// That of a further profile, whose node `knack up` may be about to start.
    pub async fn awaited(home: &Home) -> Option<Self> {
        for _ in 0..300 {
            let door = control::is_listening(&home.socket()).then(|| Door::of(home)).flatten();
            if door.is_some() {
                return door;
            }
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
        None
    }

    /// Leaves it for the owner's commands.
    pub(super) fn keep(&self, home: &Home) -> Result<(), HomeError> {
        let text = serde_json::to_vec(self).map_err(|e| HomeError::Io(file(home), io::Error::other(e)))?;
        write_new(&file(home), &text)
    }

    /// Removes what a node left for the owner's commands.
    pub fn forget(home: &Home) {
        // What is not there need not be removed, and what cannot be leads to a page that does not answer.
        let _ = fs::remove_file(file(home));
    }

    /// An address that opens the page once.
    ///
    /// # Errors
    /// When the system gives no random numbers.
    pub fn link(&self) -> Result<String, HomeError> {
        Ok(format!("http://{}/open?{}", self.address, self.secret(For::Link, now())?))
    }

    /// The name of the cookie: browsers keep one set of cookies for all ports of a machine.
    pub(super) fn cookie(&self) -> String {
        format!("knack-{}", self.address.port())
    }

    /// A secret that nobody without the key can make.
    #[doc(hidden)]
    pub fn secret(&self, purpose: For, now: Timestamp) -> Result<String, HomeError> {
        let until = now.plus_ms(purpose.ttl_ms()).unix_ms();
        let said = format!("{}-{until:x}", random()?);
        Ok(format!("{said}-{}", self.mac(purpose, &said).to_hex()))
    }

    /// Until when a secret is good; nothing when it is not.
    #[doc(hidden)]
    pub fn until(&self, purpose: For, secret: &str, now: Timestamp) -> Option<Timestamp> {
        let (said, mac) = secret.rsplit_once('-')?;
        // The comparison of hashes takes the same time whatever they are.
        let genuine = blake3::Hash::from_hex(mac).is_ok_and(|mac| mac == self.mac(purpose, said));
        let (_, until) = said.rsplit_once('-').filter(|_| genuine)?;
        let until = Timestamp::from_unix_ms(u64::from_str_radix(until, 16).ok()?);
        (until > now).then_some(until)
    }

    fn mac(&self, purpose: For, said: &str) -> blake3::Hash {
        let context = match purpose {
            For::Link => "knackmesh page link",
            For::Session => "knackmesh page session",
        };
        blake3::keyed_hash(&blake3::derive_key(context, self.key.as_bytes()), said.as_bytes())
    }
}

impl For {
    const fn ttl_ms(self) -> u64 {
        match self {
            For::Link => PAGE_LINK_TTL_MS,
            For::Session => PAGE_SESSION_TTL_MS,
        }
    }
}

/// Links that were used, until they would have ended anyway. Only genuine ones come in here.
#[derive(Debug, Default)]
pub struct Used(Mutex<BTreeMap<String, Timestamp>>);

impl Used {
    /// Takes note of a link; says whether this was its first use.
    pub fn first(&self, secret: &str, until: Timestamp, now: Timestamp) -> bool {
        let mut used = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        used.retain(|_, until| *until > now);
        used.insert(secret.to_owned(), until).is_none()
    }
}

/// Listens at an address. Port 0 stands for the port of the last start while that is free, so that the address stays the same.
pub(super) fn bind(listen: SocketAddr, home: &Home) -> io::Result<(SocketAddr, Vec<TcpListener>)> {
    if listen.port() != 0 {
        return bind_loopback(listen);
    }
    let last = Preferences::read(home).port;
    if let Some(bound) = last.and_then(|port| bind_loopback((listen.ip(), port).into()).ok()) {
        return Ok(bound);
    }
    let (address, listeners) = (1..BIND_ATTEMPTS)
        .fold(bind_loopback(listen), |bound, _| bound.or_else(|_| bind_loopback(listen)))?;
    if let Err(error) = Preferences::change(home, |preferences| preferences.port = Some(address.port())) {
        tracing::debug!(%error, "the port of the web UI was not saved");
    }
    Ok((address, listeners))
}

/// A browser tries both addresses of `localhost`, so another server at either would get the session.
fn bind_loopback(listen: SocketAddr) -> io::Result<(SocketAddr, Vec<TcpListener>)> {
    let first = TcpListener::bind(listen)?;
    let (address, mut listeners) = (first.local_addr()?, vec![first]);
    let both = [IpAddr::from(Ipv4Addr::LOCALHOST), Ipv6Addr::LOCALHOST.into()];
    for ip in both.into_iter().filter(|ip| *ip != address.ip()) {
        match TcpListener::bind((ip, address.port())) {
            Ok(listener) => listeners.push(listener),
            Err(error) if error.kind() == io::ErrorKind::AddrInUse => return Err(error),
            // The machine lacks that version of IP.
            Err(_) => {}
        }
    }
    Ok((address, listeners))
}

pub(super) fn new_name() -> Result<String, HomeError> {
    Ok(format!("knack-{}.localhost", &random()?[..32]))
}

fn file(home: &Home) -> PathBuf {
    home.dir().join("page.json")
}

fn random() -> Result<String, HomeError> {
    let mut bytes = [0; 32];
    crate::system::random::fill(&mut bytes).map_err(HomeError::Random)?;
    Ok(hex(&bytes))
}
