//! The network of a hub's member, and changing a running network into it and back.
//!
//! A client listens nowhere and has an empty routing table, so it dials only its hubs and the receivers of its own requests. Its
//! owner's program looks those up at a hub.

use std::{
    collections::BTreeSet,
    mem,
    time::{Duration, Instant},
};

use knackmesh_protocol::{id::NodeId, limits};
use libp2p::{Multiaddr, PeerId};
use tokio::sync::oneshot;

use crate::{
    Event, NetworkConfig, NetworkError, address,
    capacity::Capacity,
    peers::Bootstrap,
    role::{Role, RoleOrder},
    swarm::Driver,
};

/// The pause before a hub that closed the connection is dialled again doubles from the first to the second.
const PAUSE: (Duration, Duration) = (Duration::from_secs(1), Duration::from_secs(60));
/// A connection that lasted this long was not closed for lack of room.
const STABLE: Duration = Duration::from_secs(5 * 60);

impl Role {
    pub(super) fn capacity(&self) -> Capacity {
        if *self == Role::Peer { Capacity::Peer } else { Capacity::Client }
    }

    /// A client's hubs; `None` for a peer.
    pub(super) fn hubs(&self) -> Option<BTreeSet<PeerId>> {
        let Role::Client { used, left } = self else { return None };
        Some(used.iter().map(|hub| &hub.node).chain(left).filter_map(address::peer_of).collect())
    }
}

/// What the driver remembers for its role.
pub(super) struct ClientState {
    /// `None` for a peer.
    hubs: Option<BTreeSet<PeerId>>,
    /// Peers whose addresses nobody was asked for yet.
    sought: BTreeSet<PeerId>,
    /// All who wait for them.
    locators: Vec<oneshot::Sender<Vec<NodeId>>>,
    /// How often in a row a hub closed a connection early, and when it last did.
    closed: (u32, Instant),
}

impl ClientState {
    pub(super) fn new(role: &Role, now: Instant) -> Self {
        ClientState { hubs: role.hubs(), sought: BTreeSet::new(), locators: Vec::new(), closed: (0, now) }
    }

    pub(super) fn is_client(&self) -> bool {
        self.hubs.is_some()
    }

    /// Has a client's hubs asked for a peer's addresses. False if nobody can be asked.
    pub(super) fn seek(&mut self, peer: PeerId) -> bool {
        let is_asked = self.hubs.as_ref().is_some_and(|hubs| !hubs.contains(&peer))
            && self.sought.len() < limits::LOOKUPS_MAX;
        if is_asked {
            self.sought.insert(peer);
            self.tell_locator();
        }
        is_asked
    }

    fn tell_locator(&mut self) {
        self.locators.retain(|locator| !locator.is_closed());
        if self.sought.is_empty() || self.locators.is_empty() {
            return;
        }
        let nodes: Vec<NodeId> = mem::take(&mut self.sought).iter().filter_map(address::node_of).collect();
        self.locators.drain(..).for_each(|locator| drop(locator.send(nodes.clone())));
    }

    /// The last connection to a peer ended.
    pub(super) fn disconnected(&mut self, peer: &PeerId, now: Instant) {
        if self.hubs.as_ref().is_some_and(|hubs| hubs.contains(peer)) {
            let (times, last) = self.closed;
            self.closed = (if now.duration_since(last) < STABLE { times.saturating_add(1) } else { 1 }, now);
        }
    }

    /// Whether hubs are left alone for now, so that the members of a crowded one take turns.
    pub(super) fn is_pausing(&self, now: Instant) -> bool {
        let (times, last) = self.closed;
        times > 1 && now < last + PAUSE.0.saturating_mul(1 << (times - 2).min(10)).min(PAUSE.1)
    }
}

impl Driver {
    pub(super) async fn on_role_order(&mut self, order: RoleOrder) {
        match order {
            RoleOrder::Restart(settings, done) => {
                let (config, role) = *settings;
                // An error means that whoever asked has gone.
                let _ = done.send(Box::pin(self.restart(config, &role)).await);
            }
            RoleOrder::Sought(locator) => {
                self.client.locators.push(locator);
                self.client.tell_locator();
            }
            RoleOrder::Located(found) => {
                let Some(peer) = address::peer_of(&found.node) else { return };
                let mut addresses = dialable(&found.addresses);
                addresses.retain(|address| self.swarm.behaviour().vicinity.admits(address));
                self.dial_waiting(&peer, addresses);
                self.search_done(&peer);
            }
            RoleOrder::Visit(node) => {
                if let Some(peer) = address::peer_of(&node) {
                    self.visit(peer);
                }
            }
        }
    }

    /// Replaces the swarm, unless only the addresses of a client's hubs have changed.
    /// Whatever was under way ends with its event, so that nobody waits for ever.
    async fn restart(&mut self, config: NetworkConfig, role: &Role) -> Result<(), NetworkError> {
        let new = Driver::new(config, role)?;
        // A duty may learn a hub's new addresses while a command talks to that hub.
        if new.client.is_client()
            && new.client.hubs == self.client.hubs
            && peers_of(&new.bootstrap) == peers_of(&self.bootstrap)
        {
            self.bootstrap = new.bootstrap;
            return Ok(());
        }
        let mut old = mem::replace(self, new);
        old.abandon_requests();
        old.abandon_lookups();
        for peer in old.peers.announced().map(|(peer, _)| *peer).collect::<Vec<_>>() {
            old.emit_from(&peer, |peer| Event::Disconnected { peer });
        }
        self.outbox = mem::take(&mut old.outbox);
        self.client.locators = mem::take(&mut old.client.locators);
        old.close().await;
        self.listen().await.map(drop)
    }
}

fn peers_of(bootstrap: &Bootstrap) -> BTreeSet<PeerId> {
    bootstrap.addresses.iter().filter_map(address::peer_in).collect()
}

/// The addresses of a peer, direct or through a relay.
pub(super) fn dialable(texts: &[String]) -> Vec<Multiaddr> {
    let parsed =
        texts.iter().filter(|text| text.len() <= limits::ADDRESS_BYTES_MAX).flat_map(|text| text.parse());
    let is_dialable = |one: &Multiaddr| address::scope(one).is_some() || address::via_relay(one).is_some();
    parsed.filter(is_dialable).take(limits::ADDRESSES_MAX).collect()
}
