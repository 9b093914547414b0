//! Opening the listeners.

use std::{io, time::Duration};

use futures::StreamExt;
use libp2p::{
    Multiaddr, TransportError, core::transport::ListenerId, multiaddr::Protocol, swarm::SwarmEvent,
};
use tokio::time::timeout;

use crate::{NetworkError, address, swarm::Driver};

/// A listener that has no address after this time has failed.
const LISTEN_TIMEOUT: Duration = Duration::from_secs(10);

impl Driver {
    /// Listens on every address and waits until all are known. One may fail if the other transport listens on its IP address;
    /// those failures are returned.
    pub(super) async fn listen(&mut self) -> Result<Vec<NetworkError>, NetworkError> {
        let mut listen = std::mem::take(&mut self.listen);
        // A machine without IPv6 listens on the rest.
        if listen.iter().any(|address| !address::is_any_ip6(address)) {
            listen.retain(|address| !address::is_any_ip6(address) || address::has_ip6());
        }
        // All are checked before any is taken, or ours would be found in use.
        let checks: Vec<io::Result<()>> = listen.iter().map(address::check_free).collect();
        let (mut open, mut failed) = (Vec::new(), Vec::new());
        for (wanted, check) in listen.iter().zip(checks) {
            let outcome = match check {
                Ok(()) => self.listen_on(wanted).await,
                Err(error) => Err(listen_error(wanted, error)),
            };
            match outcome {
                Ok(()) => open.push(wanted),
                Err(error @ NetworkError::Address { .. }) => return Err(error),
                Err(error) => failed.push((wanted, error)),
            }
        }
        let tolerate = |(wanted, error): (&Multiaddr, NetworkError)| match open
            .iter()
            .any(|other| is_other_transport(wanted, other))
        {
            true => Ok(error),
            false => Err(error),
        };
        failed.into_iter().map(tolerate).collect()
    }

    async fn listen_on(&mut self, wanted: &Multiaddr) -> Result<(), NetworkError> {
        let listener = self.swarm.listen_on(wanted.clone()).map_err(|error| match error {
            TransportError::Other(error) => listen_error(wanted, error),
            TransportError::MultiaddrNotSupported(address) => {
                NetworkError::Address { address: address.to_string() }
            }
        })?;
        self.listening.insert(listener, Vec::new());
        let late = io::Error::from(io::ErrorKind::TimedOut);
        timeout(LISTEN_TIMEOUT, self.await_address(listener)).await.unwrap_or(Err(late)).map_err(|error| {
            self.swarm.remove_listener(listener);
            self.listening.remove(&listener);
            listen_error(wanted, error)
        })
    }

    async fn await_address(&mut self, listener: ListenerId) -> io::Result<()> {
        while self.listening.get(&listener).is_some_and(Vec::is_empty) {
            match self.swarm.select_next_some().await {
                SwarmEvent::ListenerError { listener_id, error }
                | SwarmEvent::ListenerClosed { listener_id, reason: Err(error), .. }
                    if listener_id == listener =>
                {
                    return Err(error);
                }
                event => self.on_swarm(event),
            }
        }
        Ok(())
    }
}

/// Whether one is TCP and the other QUIC, on the same IP address.
fn is_other_transport(one: &Multiaddr, other: &Multiaddr) -> bool {
    let is_tcp = |address: &Multiaddr| address.iter().any(|part| matches!(part, Protocol::Tcp(_)));
    one.iter().next() == other.iter().next() && is_tcp(one) != is_tcp(other)
}

fn listen_error(address: &Multiaddr, source: io::Error) -> NetworkError {
    let address = address.to_string();
    match source.kind() {
        io::ErrorKind::AddrInUse => NetworkError::InUse { address },
        _ => NetworkError::Listen { address, source },
    }
}
