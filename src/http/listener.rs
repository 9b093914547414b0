//! Connections: so many at once, over TCP, or over TLS with a certificate of the moment.

use std::{
    collections::HashMap,
    future::{Ready, ready},
    io,
    net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, TcpListener},
    pin::Pin,
    sync::{
        Arc, Mutex, MutexGuard, PoisonError,
        atomic::{AtomicBool, AtomicU64, Ordering},
    },
    task::{Context, Poll},
    time::Duration,
};

use axum::Router;
use axum_server::{
    Handle,
    accept::Accept,
    tls_rustls::{RustlsAcceptor, RustlsConfig},
};
use knackmesh_node::simulation::{self, Simulation};
use knackmesh_protocol::limits::{API_CONNECTIONS_MAX, API_HEAD_TIMEOUT_MS, HTTP_BYTES_PER_SECOND_MIN};
use rustls::pki_types::{PrivateKeyDer, PrivatePkcs8KeyDer};
use tokio::{
    io::{AsyncRead, AsyncWrite, ReadBuf},
    net::TcpStream,
    time::{Instant, Sleep},
};
use tower_service::Service;

use crate::certificates;

/// How long a client may take over what it has to say first.
const HEAD_TIMEOUT: Duration = Duration::from_millis(API_HEAD_TIMEOUT_MS);

/// How long requests that are being answered may go on once a server stops.
const GRACE: Duration = Duration::from_secs(5);

/// The read buffer of a connection with a lifetime, which bounds a request's head.
const BUFFER_BYTES: usize = 32 * 1024;

/// The connections that a server takes.
#[derive(Clone, Debug)]
pub struct Capacity {
    /// How many at once.
    pub connections: usize,
    /// How many of those from one address group. This machine is in no group.
    pub per_group: usize,
    /// How far a request may fall behind [`HTTP_BYTES_PER_SECOND_MIN`] before its connection is closed.
    pub lifetime: Option<Duration>,
    /// Counts those that found no room.
    pub refused: Arc<AtomicU64>,
}

/// A server at work.
#[derive(Debug)]
pub(super) struct Serving {
    /// `None` in a simulation.
    handle: Option<Handle<SocketAddr>>,
    task: tokio::task::JoinHandle<io::Result<()>>,
}

impl Serving {
    /// Serves `router` until [`Serving::run_until`] ends it.
    pub(super) fn new(listener: TcpListener, tls: Option<RustlsConfig>, router: Router) -> Self {
        let capacity = Capacity {
            connections: API_CONNECTIONS_MAX,
            per_group: API_CONNECTIONS_MAX,
            lifetime: None,
            refused: Arc::default(),
        };
        Serving::with_capacity(listener, tls, router, capacity)
    }

    /// As [`Serving::new`], for another number of clients.
    pub(super) fn with_capacity(
        listener: TcpListener,
        tls: Option<RustlsConfig>,
        router: Router,
        capacity: Capacity,
    ) -> Self {
        if let (Some(simulation), Ok(address)) = (simulation::current(), listener.local_addr()) {
            return Serving::in_memory(simulation, address.port(), router, Some(listener));
        }
        let handle = Handle::new();
        let serving = serve(listener, tls, router, capacity, BUFFER_BYTES, handle.clone());
        Serving { task: tokio::spawn(serving), handle: Some(handle) }
    }

    /// `reservation` keeps the system from giving the port to another server.
    pub(super) fn in_memory(
        simulation: Simulation,
        port: u16,
        router: Router,
        reservation: Option<TcpListener>,
    ) -> Self {
        let held = (crate::memory::serve(simulation, port, router), reservation);
        let serving = async move {
            let _held = held;
            std::future::pending().await
        };
        Serving { task: tokio::spawn(serving), handle: None }
    }

    /// Serves until `signal` resolves, then lets the requests that are being answered end.
    ///
    /// # Errors
    /// Why it ended before.
    pub(super) async fn run_until(self, signal: impl Future<Output = ()>) -> io::Result<()> {
        let Serving { handle, mut task } = self;
        let ended = tokio::select! {
            ended = &mut task => ended,
            () = signal => {
                let Some(handle) = handle else {
                    task.abort();
                    return task.await.unwrap_or(Ok(()));
                };
                handle.graceful_shutdown(Some(GRACE));
                task.await
            }
        };
        ended.unwrap_or_else(|e| Err(io::Error::other(e)))
    }
}

/// Serves `router` until `handle` says otherwise. `head_bytes_max` bounds a connection with a lifetime.
pub(super) async fn serve(
    listener: TcpListener,
    tls: Option<RustlsConfig>,
    router: Router,
    capacity: Capacity,
    head_bytes_max: usize,
    handle: Handle<SocketAddr>,
) -> io::Result<()> {
    let has_lifetime = capacity.lifetime.is_some();
    // In a crowd, a connection waits behind the downloads of others.
    let patience = if has_lifetime { 3 * HEAD_TIMEOUT } else { HEAD_TIMEOUT };
    // The two servers are of different types, and what they have in common has no name that can be written here.
    macro_rules! run {
        ($server:expr) => {{
            let mut server = $server.http1_only().first_request_timeout(patience).handle(handle);
            server.http_builder().http1().header_read_timeout(patience);
            if has_lifetime {
                server.http_builder().http1().max_buf_size(head_bytes_max);
            }
            server.serve(router.into_make_service_with_connect_info::<SocketAddr>()).await
        }};
    }
    let counted = Counted { capacity, counts: Arc::default() };
    let server = axum_server::from_tcp(listener)?;
    match tls {
        None => run!(server.acceptor(counted)),
        Some(config) => {
            let tls = RustlsAcceptor::new(config).handshake_timeout(patience);
            run!(server.acceptor(tls.acceptor(counted)))
        }
    }
}

/// A certificate for this machine, signed with its own key. The key is made here and nowhere kept.
///
/// # Errors
/// What the cryptography refuses.
pub(super) fn self_signed(names: Vec<String>) -> io::Result<RustlsConfig> {
    let made = rcgen::generate_simple_self_signed(names).map_err(io::Error::other)?;
    let key = PrivateKeyDer::from(PrivatePkcs8KeyDer::from(made.key_pair.serialize_der()));
    let mut config = rustls::ServerConfig::builder_with_provider(certificates::provider())
        .with_safe_default_protocol_versions()
        .map_err(io::Error::other)?
        .with_no_client_auth()
        .with_single_cert(vec![made.cert.der().clone()], key)
        .map_err(io::Error::other)?;
    config.alpn_protocols = vec![b"http/1.1".to_vec()];
    Ok(RustlsConfig::from_config(Arc::new(config)))
}

/// Takes connections while there is room, and closes the others.
#[derive(Clone, Debug)]
pub struct Counted {
    pub capacity: Capacity,
    pub counts: Arc<Mutex<Counts>>,
}

/// The open connections.
#[derive(Debug, Default)]
pub struct Counts {
    all: usize,
    pub by_group: HashMap<IpAddr, usize>,
}

/// One connection in [`Counts`], until it is dropped.
#[derive(Debug)]
pub struct Permit {
    counts: Arc<Mutex<Counts>>,
    group: IpAddr,
}

pub fn lock(counts: &Mutex<Counts>) -> MutexGuard<'_, Counts> {
    counts.lock().unwrap_or_else(PoisonError::into_inner)
}

/// The IPv4 /24 or IPv6 /48 of an address.
pub(super) fn group_of(address: IpAddr) -> IpAddr {
    match address.to_canonical() {
        IpAddr::V4(address) => Ipv4Addr::from_bits(address.to_bits() & (u32::MAX << 8)).into(),
        IpAddr::V6(address) => Ipv6Addr::from_bits(address.to_bits() & (u128::MAX << 80)).into(),
    }
}

impl Counted {
    pub fn admit(&self, address: IpAddr) -> Option<Permit> {
        let (group, mut counts) = (group_of(address), lock(&self.counts));
        let is_crowded = !address.to_canonical().is_loopback()
            && counts.by_group.get(&group).is_some_and(|count| *count >= self.capacity.per_group);
        if is_crowded || counts.all >= self.capacity.connections {
            self.capacity.refused.fetch_add(1, Ordering::Relaxed);
            return None;
        }
        counts.all += 1;
        *counts.by_group.entry(group).or_default() += 1;
        Some(Permit { counts: self.counts.clone(), group })
    }

    /// Whether a quarter of the places is free, in all and for a group.
    fn has_room(&self, group: IpAddr) -> bool {
        let counts = lock(&self.counts);
        4 * counts.all <= 3 * self.capacity.connections
            && counts.by_group.get(&group).is_none_or(|count| 4 * count <= 3 * self.capacity.per_group)
    }
}

impl Drop for Permit {
    fn drop(&mut self) {
        let mut counts = lock(&self.counts);
        counts.all -= 1;
        if let Some(count @ 2..) = counts.by_group.remove(&self.group) {
            counts.by_group.insert(self.group, count - 1);
        }
    }
}

impl<S> Accept<TcpStream, S> for Counted {
    type Stream = Held;
    type Service = Renewing<S>;
    type Future = Ready<io::Result<(Held, Renewing<S>)>>;

    fn accept(&self, stream: TcpStream, service: S) -> Self::Future {
        let permit = stream.peer_addr().and_then(|remote| {
            self.admit(remote.ip()).ok_or_else(|| io::Error::other("too many connections"))
        });
        ready(permit.map(|permit| {
            let deadline =
                self.capacity.lifetime.map(|lifetime| (lifetime, Box::pin(tokio::time::sleep(lifetime))));
            let is_renewed = Arc::<AtomicBool>::default();
            let service = Renewing {
                service,
                counted: self.clone(),
                group: permit.group,
                is_renewed: is_renewed.clone(),
            };
            (Held { stream, deadline, is_renewed, _permit: permit }, service)
        }))
    }
}

/// Gives each request of a connection a new lifetime, unless others need its place.
#[derive(Clone, Debug)]
pub struct Renewing<S> {
    service: S,
    counted: Counted,
    group: IpAddr,
    is_renewed: Arc<AtomicBool>,
}

impl<S: Service<R>, R> Service<R> for Renewing<S> {
    type Response = S::Response;
    type Error = S::Error;
    type Future = S::Future;

    fn poll_ready(&mut self, cx: &mut Context<'_>) -> Poll<Result<(), S::Error>> {
        self.service.poll_ready(cx)
    }

    fn call(&mut self, request: R) -> S::Future {
        self.is_renewed.store(self.counted.has_room(self.group), Ordering::Relaxed);
        self.service.call(request)
    }
}

/// A connection that counts for as long as it is there.
#[derive(Debug)]
pub struct Held {
    stream: TcpStream,
    /// With the lifetime, which is the furthest that it lies ahead.
    deadline: Option<(Duration, Pin<Box<Sleep>>)>,
    is_renewed: Arc<AtomicBool>,
    _permit: Permit,
}

impl Held {
    /// Puts the deadline off by what `bytes` have earned. Fails once it has passed, and has the task woken then.
    fn check_deadline(&mut self, cx: &mut Context<'_>, bytes: usize) -> io::Result<()> {
        let Some((lifetime, deadline)) = &mut self.deadline else { return Ok(()) };
        let earned = match self.is_renewed.swap(false, Ordering::Relaxed) {
            true => *lifetime,
            false => Duration::from_millis(bytes as u64 * 1000 / HTTP_BYTES_PER_SECOND_MIN),
        };
        if !earned.is_zero() {
            let later = (deadline.deadline() + earned).min(Instant::now() + *lifetime);
            deadline.as_mut().reset(later);
        }
        if deadline.as_mut().poll(cx).is_ready() { Err(io::ErrorKind::TimedOut.into()) } else { Ok(()) }
    }
}

impl AsyncRead for Held {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buf: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        let before = buf.filled().len();
        self.check_deadline(cx, 0)?;
        std::task::ready!(Pin::new(&mut self.stream).poll_read(cx, buf))?;
        _ = self.check_deadline(cx, buf.filled().len() - before);
        Poll::Ready(Ok(()))
    }
}

impl AsyncWrite for Held {
    fn poll_write(mut self: Pin<&mut Self>, cx: &mut Context<'_>, buf: &[u8]) -> Poll<io::Result<usize>> {
        self.check_deadline(cx, 0)?;
        let written = std::task::ready!(Pin::new(&mut self.stream).poll_write(cx, buf))?;
        _ = self.check_deadline(cx, written);
        Poll::Ready(Ok(written))
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(cx)
    }
}
