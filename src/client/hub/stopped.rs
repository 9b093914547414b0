//! Recognising a hub that is stopped. Its TCP port refuses at once, but a dial also tries QUIC, which can only time out.

use std::{io::ErrorKind, time::Duration};

use knackmesh_protocol::hub::HubAddress;

use super::Hubs;
use crate::partial::Partial;
use crate::system;

/// A hub that answers within this time gets no further connection.
const HEAD_START: Duration = Duration::from_millis(200);

#[knackmesh_macros::boxed]
impl Hubs<'_> {
    /// Whether a hub of the owner refuses connections. Addresses that somebody else named are not probed.
    pub(super) async fn is_stopped(&self, hub: &HubAddress) -> bool {
        if system::is_browser() || knackmesh_node::simulation::current().is_some() {
            return false;
        }
        tokio::time::sleep(HEAD_START).await;
        let own = self.gateways().await.or_log("hubs").unwrap_or_default();
        let Some(own) = own.into_iter().find(|own| own.hub.node == hub.node) else { return false };
        let is_stored = hub.addresses.iter().all(|address| own.hub.addresses.contains(address));
        is_stored
            && all_refuse(&own.hub.addresses).await
            && !self.connected().await.contains(&hub.node.to_string())
    }
}

/// Whether there are TCP addresses, and each refuses a connection.
pub async fn all_refuse(addresses: &[String]) -> bool {
    let mut has_refused = false;
    for address in addresses {
        let parts: Vec<&str> = address.split('/').collect();
        let ["", _, host, "tcp", port, ..] = parts[..] else { continue };
        let Ok(port) = port.parse::<u16>() else { return false };
        match system::probe_port(host, port).await.map_err(|error| error.kind()) {
            Err(ErrorKind::ConnectionRefused) => has_refused = true,
            // This machine lacks IPv6, or IPv4.
            Err(ErrorKind::NetworkUnreachable | ErrorKind::AddrNotAvailable) => {}
            _ => return false,
        }
    }
    has_refused
}
