//! TCP that dials from a new port where the system refuses the listening one.
//!
//! Hole punching needs dials from the listening port, so that is tried first. libp2p retries by itself only after `EADDRNOTAVAIL`.

use std::{
    io::{self, ErrorKind},
    pin::Pin,
    task::{Context, Poll},
};

use futures::{FutureExt, future::BoxFuture};
use libp2p::{
    Multiaddr, Transport, TransportError,
    core::transport::{DialOpts, ListenerId, PortUse, TransportEvent},
    tcp,
};

type Inner = tcp::tokio::Transport;

/// What says that the local port is at fault, and not the peer.
const PORT_REFUSED: [ErrorKind; 2] = [ErrorKind::PermissionDenied, ErrorKind::AddrInUse];

pub(super) struct Tcp(Inner);

impl Tcp {
    pub(super) fn new() -> Self {
        Tcp(Inner::new(tcp::Config::default().nodelay(true)))
    }
}

impl Transport for Tcp {
    type Output = <Inner as Transport>::Output;
    type Error = io::Error;
    type ListenerUpgrade = <Inner as Transport>::ListenerUpgrade;
    type Dial = BoxFuture<'static, io::Result<Self::Output>>;

    fn listen_on(&mut self, id: ListenerId, address: Multiaddr) -> Result<(), TransportError<io::Error>> {
        self.0.listen_on(id, address)
    }

    fn remove_listener(&mut self, id: ListenerId) -> bool {
        self.0.remove_listener(id)
    }

    fn dial(&mut self, address: Multiaddr, opts: DialOpts) -> Result<Self::Dial, TransportError<io::Error>> {
        let first = self.0.dial(address.clone(), opts)?;
        let dial = async move {
            match first.await {
                Err(error) if opts.port_use == PortUse::Reuse && PORT_REFUSED.contains(&error.kind()) => {
                    tracing::debug!(%address, %error, "dialling from a new port");
                    let second = Tcp::new().0.dial(address, DialOpts { port_use: PortUse::New, ..opts });
                    second.map_err(|_| error)?.await
                }
                outcome => outcome,
            }
        };
        Ok(dial.boxed())
    }

    fn poll(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
    ) -> Poll<TransportEvent<Self::ListenerUpgrade, io::Error>> {
        Pin::new(&mut self.0).poll(cx)
    }
}
