//! How the node joins: what its settings say in the network's terms, and whom it met before.

use std::time::Duration;

use knackmesh_protocol::{id::NodeId, time::Timestamp};
use tokio::sync::mpsc;
use tracing::warn;

use super::{Node, with_others};
use crate::{
    clock::now,
    home::{Config, NetworkSettings, Reachable},
    network::{Contact, Crowding, Event, Network, NetworkConfig, NetworkError, Protocols, Reach, Role},
    store::{KnownNode, StoreError},
};

/// The first time after the start that nodes met are remembered: a crash soon after costs nothing then.
pub(crate) const REMEMBER_SOON: Duration = Duration::from_secs(30);
/// After that, this long after a new connection.
pub(crate) const REMEMBER_EVERY: Duration = Duration::from_secs(10 * 60);

/// For how long after the start a search waits for somebody to be connected.
const JOINING_MS: u64 = 5000;

/// Until when somebody will be connected, where there is anybody to dial.
pub(crate) fn expected(bootstrap: &[String], remembered: &[Contact]) -> Option<Timestamp> {
    let is_anybody = !bootstrap.is_empty() || !remembered.is_empty();
    is_anybody.then(|| now().plus_ms(JOINING_MS))
}

/// A hosted workspace and a phone reach only their hubs, and not through this network.
pub(crate) async fn start_network(
    settings: NetworkConfig,
    role: &Role,
    is_hosted: bool,
) -> Result<(Network, mpsc::Receiver<Event>), NetworkError> {
    if is_hosted || crate::system::is_browser() {
        return Ok(Network::unconnected(&settings));
    }
    #[cfg(not(target_os = "wasi"))]
    if let Some(simulation) = crate::simulation::current() {
        return simulation
            .with(|network: &mut crate::network::memory::MemoryNetwork| network.start(settings, role, now));
    }
    Network::start_as(settings, role).await
}

/// The settings in the network's terms.
fn reach(reachable: Reachable) -> Reach {
    match reachable {
        Reachable::Tested => Reach::Tested,
        Reachable::Always => Reach::Always,
        Reachable::Never => Reach::Never,
    }
}

/// The settings in the network's terms. Within a local network all come from one group.
fn crowding(settings: &NetworkSettings) -> Crowding {
    Crowding {
        per_group: settings.connections_per_group.max(1),
        loopback: settings.count_loopback,
        private: !settings.lan,
    }
}

/// Nodes as the store keeps them.
fn contacts(known: Vec<KnownNode>) -> Vec<Contact> {
    let contact = |known: KnownNode| {
        Some(Contact { node: NodeId::from_bytes(known.node)?, addresses: known.addresses })
    };
    known.into_iter().filter_map(contact).collect()
}

impl Node {
    /// The network of a node without a hub.
    pub(crate) fn network_config(&self, config: &Config) -> Result<NetworkConfig, StoreError> {
        Ok(NetworkConfig {
            key_seed: self.own.identity.node.seed(),
            listen: config.listen.clone(),
            announce: config.network.announce.clone(),
            bootstrap: config.bootstrap.clone(),
            remembered: contacts(self.shelf.items.nodes()?),
            topics: with_others(self.peer.topics()),
            protocols: Protocols::default(),
            discovery: self.discovery,
            reach: reach(config.network.reachable),
            lan: config.network.lan,
            upnp: config.network.upnp,
            crowding: crowding(&config.network),
            metrics: config.network.metrics,
            trial: self.trial.clone(),
        })
    }

    /// Keeps the nodes that the network knows now; without any, those known before.
    pub(crate) async fn remember_nodes(&mut self) {
        self.remember_at = None;
        let Some(network) = &self.network else { return };
        let Ok(snapshot) = network.snapshot().await else { return };
        let known = snapshot.known.into_iter();
        let known: Vec<_> =
            known.map(|c| KnownNode { node: c.node.as_bytes().to_vec(), addresses: c.addresses }).collect();
        if !known.is_empty()
            && let Err(error) = self.shelf.items.set_nodes(&known)
        {
            warn!(%error, "known peers were not saved");
        }
    }
}
