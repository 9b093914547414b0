//! Addresses that strangers name, dialled only as near as somebody has been met.
//!
//! A node dials private addresses named by others only after it has met a peer on such a network.
//!
//! Answers of look-ups and identify name addresses. Private ones among them are right between neighbours. From elsewhere they are a
//! mistake of a node that names its neighbours to the whole world, or an attempt to have others knock at doors. Many hosters also
//! take a node that dials private networks for a scanner. Addresses that the operator names are always dialled.
//!
//! A host name is judged once it is resolved: see [`resolving`](super::resolving).

use std::{
    collections::VecDeque,
    ops::{Deref, DerefMut},
    sync::{Arc, Mutex, MutexGuard, PoisonError},
    task::{Context, Poll},
};

use libp2p::{
    Multiaddr, PeerId,
    core::{Endpoint, transport::PortUse},
    multiaddr::Protocol,
    swarm::{
        ConnectionDenied, ConnectionId, DialError, DialFailure, FromSwarm, NetworkBehaviour, THandler,
        THandlerInEvent, THandlerOutEvent, ToSwarm, dial_opts::DialOpts,
    },
};

use crate::{
    address::{self, Scope},
    names,
    wrapping::{Dials, TooClose, passes_connections},
};

/// How many of the node's own named addresses are remembered.
const CHOSEN_MAX: usize = 64;

/// A behaviour whose dials lead no nearer than the nearest peer that was met.
pub(super) struct Near<B> {
    inner: B,
    pub(super) vicinity: Vicinity,
    dials: Dials,
}

/// How near a dial may lead. The behaviour and the transport share it.
#[derive(Clone)]
pub(super) struct Vicinity(Arc<Mutex<Known>>);

struct Known {
    /// How near the nearest peer was met; until one is, only the operator's addresses and those of earlier runs are known.
    met: Option<Scope>,
    /// Named addresses that the node was told to dial, the latest first. They may lead anywhere.
    chosen: VecDeque<Multiaddr>,
}

impl Vicinity {
    /// `lan` says that the local network is the operator's own.
    pub(super) fn new(lan: bool) -> Self {
        Vicinity(Arc::new(Mutex::new(Known { met: lan.then_some(Scope::Site), chosen: VecDeque::new() })))
    }

    /// Whether an address that a hub names, or that a stranger's host name resolves to, is dialled. Until a peer was met at an IP
    /// address, only public ones are.
    pub(super) fn admits(&self, address: &Multiaddr) -> bool {
        let nearest = self.known().met.unwrap_or(Scope::World);
        address::first_scope(address).is_some_and(|scope| scope >= nearest)
    }

    /// Lets the names among a request's own addresses lead anywhere, as IP addresses in their place do.
    pub(super) fn choose(&self, addresses: &[Multiaddr]) {
        let mut known = self.known();
        for named in addresses.iter().filter(|one| names::is_named(one)).cloned().map(address::bare) {
            known.chosen.retain(|other| *other != named);
            known.chosen.push_front(named);
        }
        known.chosen.truncate(CHOSEN_MAX);
    }

    pub(super) fn is_chosen(&self, address: &Multiaddr) -> bool {
        self.known().chosen.contains(&address::bare(address.clone()))
    }

    fn known(&self) -> MutexGuard<'_, Known> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl<B> Near<B> {
    pub(super) fn new(inner: B, vicinity: Vicinity) -> Self {
        Near { inner, vicinity, dials: Dials::default() }
    }

    fn meets(&self, address: &Multiaddr) {
        // A name says nothing about where the node behind it is.
        let is_ip = matches!(address.iter().next(), Some(Protocol::Ip4(_) | Protocol::Ip6(_)));
        if is_ip && let Some(scope) = address::first_scope(address) {
            let mut known = self.vicinity.known();
            known.met = Some(known.met.map_or(scope, |met| met.min(scope)));
        }
    }

    fn admits(&self, address: &Multiaddr) -> bool {
        // A relay that is named by its id alone is one that is known already.
        let is_id = matches!(address.iter().next(), Some(Protocol::P2p(_)));
        let has_met = self.vicinity.known().met.is_some();
        !has_met || is_id || self.vicinity.admits(address)
    }
}

impl<B: NetworkBehaviour> Near<B> {
    /// The admitted addresses that the behaviours know of a peer.
    pub(super) fn addresses_of(&mut self, peer: PeerId) -> Vec<Multiaddr> {
        // libp2p tells them only for a dial. That is aborted without naming the peer, so no lookup counts the peer as failed.
        let connection_id = DialOpts::peer_id(peer).build().connection_id();
        let known = self.handle_pending_outbound_connection(connection_id, Some(peer), &[], Endpoint::Dialer);
        self.on_swarm_event(FromSwarm::DialFailure(DialFailure {
            peer_id: None,
            error: &DialError::Aborted,
            connection_id,
        }));
        known.unwrap_or_default()
    }
}

impl<B> Deref for Near<B> {
    type Target = B;

    fn deref(&self) -> &B {
        &self.inner
    }
}

impl<B> DerefMut for Near<B> {
    fn deref_mut(&mut self) -> &mut B {
        &mut self.inner
    }
}

impl<B: NetworkBehaviour> NetworkBehaviour for Near<B> {
    type ConnectionHandler = B::ConnectionHandler;
    type ToSwarm = B::ToSwarm;

    passes_connections!(inner, |handler| handler);

    fn handle_pending_outbound_connection(
        &mut self,
        id: ConnectionId,
        peer: Option<PeerId>,
        addresses: &[Multiaddr],
        role: Endpoint,
    ) -> Result<Vec<Multiaddr>, ConnectionDenied> {
        if self.dials.decides(id) && !addresses.iter().all(|address| self.admits(address)) {
            return Err(ConnectionDenied::new(TooClose));
        }
        let mut named = self.inner.handle_pending_outbound_connection(id, peer, addresses, role)?;
        named.retain(|address| self.admits(address));
        Ok(named)
    }

    fn on_swarm_event(&mut self, event: FromSwarm<'_>) {
        self.dials.hear(&event);
        if let FromSwarm::ConnectionEstablished(connection) = &event {
            let address = connection.endpoint.get_remote_address();
            if !address::is_relayed(address) {
                self.meets(address);
            }
        }
        self.inner.on_swarm_event(event);
    }

    fn on_connection_handler_event(&mut self, peer: PeerId, id: ConnectionId, event: THandlerOutEvent<Self>) {
        self.inner.on_connection_handler_event(peer, id, event);
    }

    fn poll(&mut self, cx: &mut Context<'_>) -> Poll<ToSwarm<Self::ToSwarm, THandlerInEvent<Self>>> {
        let action = self.inner.poll(cx);
        self.dials.begin(&action);
        action
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use libp2p::{
        StreamProtocol,
        core::ConnectedPoint,
        kad::{self, store::MemoryStore},
        swarm::behaviour::ConnectionEstablished,
    };

    use super::*;

    const PRIVATE: &str = "/ip4/192.168.1.1/tcp/80";
    const MACHINE: &str = "/ip4/127.0.0.1/tcp/22";
    const PUBLIC: &str = "/ip4/203.0.113.1/udp/4001/quic-v1";
    const HOST: &str = "/dns4/node.example/tcp/4001";

    /// A hash table that knows one peer at these addresses, and the peer.
    fn table() -> (Near<kad::Behaviour<MemoryStore>>, PeerId) {
        let (own, peer) = (PeerId::random(), PeerId::random());
        let name = StreamProtocol::new("/knack/test");
        let table = kad::Behaviour::with_config(own, MemoryStore::new(own), kad::Config::new(name));
        let mut near = Near::new(table, Vicinity::new(false));
        for address in [PRIVATE, MACHINE, PUBLIC, HOST] {
            near.add_address(&peer, address.parse().unwrap());
        }
        (near, peer)
    }

    fn meet(near: &mut Near<kad::Behaviour<MemoryStore>>, address: &str) {
        let send_back_addr: Multiaddr = address.parse().unwrap();
        let local_addr = MACHINE.parse().unwrap();
        near.on_swarm_event(FromSwarm::ConnectionEstablished(ConnectionEstablished {
            peer_id: PeerId::random(),
            connection_id: ConnectionId::new_unchecked(0),
            endpoint: &ConnectedPoint::Listener { local_addr, send_back_addr },
            failed_addresses: &[],
            other_established: 0,
        }));
    }

    /// The addresses at which the peer would be dialled.
    fn dialled(near: &mut Near<kad::Behaviour<MemoryStore>>, peer: PeerId) -> Vec<String> {
        let id = ConnectionId::new_unchecked(1);
        let named = near.handle_pending_outbound_connection(id, Some(peer), &[], Endpoint::Dialer).unwrap();
        named.iter().cloned().map(|address| address::bare(address).to_string()).collect()
    }

    #[test]
    fn what_strangers_name_is_dialled_as_near_as_somebody_was_met() {
        let (mut near, peer) = table();
        assert_eq!(dialled(&mut near, peer), [PRIVATE, MACHINE, PUBLIC, HOST], "nobody was met");
        meet(&mut near, HOST);
        assert_eq!(dialled(&mut near, peer).len(), 4, "a name says nothing");
        meet(&mut near, "/ip4/198.51.100.7/tcp/4001");
        assert_eq!(dialled(&mut near, peer), [PUBLIC, HOST]);
        meet(&mut near, &format!("/ip4/10.0.0.1/tcp/4001/p2p/{peer}/p2p-circuit"));
        assert_eq!(
            dialled(&mut near, peer),
            [PUBLIC, HOST],
            "who comes through a relay is not met where that is"
        );
        meet(&mut near, "/ip4/10.0.0.1/tcp/4001");
        assert_eq!(dialled(&mut near, peer), [PRIVATE, PUBLIC, HOST]);
        meet(&mut near, "/ip6/::1/tcp/4001");
        assert_eq!(dialled(&mut near, peer), [PRIVATE, MACHINE, PUBLIC, HOST]);
    }

    #[test]
    fn a_relay_that_strangers_name_is_judged_by_its_own_address() {
        let near = Near::new((), Vicinity::new(false));
        near.meets(&PUBLIC.parse().unwrap());
        let peer = PeerId::random();
        let admits = |relay: String| near.admits(&format!("{relay}/p2p-circuit/p2p/{peer}").parse().unwrap());
        assert!(admits(format!("{PUBLIC}/p2p/{peer}")));
        assert!(admits(format!("/p2p/{peer}")), "known already");
        assert!(!admits(format!("{PRIVATE}/p2p/{peer}")));
        assert!(!admits(format!("{MACHINE}/p2p/{peer}")));
        assert!(Near::new((), Vicinity::new(true)).admits(&PRIVATE.parse().unwrap()));
        assert!(!Near::new((), Vicinity::new(true)).admits(&MACHINE.parse().unwrap()));
    }
}
