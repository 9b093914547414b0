//! What a node does when its machine comes into another network, and when nobody has come in for long.
//!
//! What it knew of its reachability may be true no longer. libp2p keeps a confirmed address for ever, tests none twice, and looks for a
//! router once. So the node forgets its addresses then, begins these parts anew, and connects again to those that it had dialled: they
//! test it. Names are looked up for each dial anyway ([`names`](super::names)).

use std::{
    collections::HashSet,
    net::{IpAddr, Ipv4Addr, Ipv6Addr, UdpSocket},
    task::{Context, Poll},
    time::{Duration, Instant},
};

use libp2p::{
    Multiaddr, PeerId,
    autonat::v2::client,
    core::{Endpoint, transport::PortUse},
    multiaddr::Protocol,
    swarm::{
        ConnectionDenied, ConnectionId, FromSwarm, NetworkBehaviour, NewListenAddr, THandler,
        THandlerInEvent, THandlerOutEvent, ToSwarm,
    },
    upnp,
};

use crate::{
    Reach,
    address::{self, Scope},
    swarm::Driver,
    wrapping::passes_connections,
};

/// Pause between two looks at where the machine is.
const LOOK_EVERY: Duration = Duration::from_secs(5);
/// A node that is believed to be reachable, and to which nobody came for this time, is tested again.
const SILENCE_MAX: Duration = Duration::from_secs(6 * 3600);

/// By then a node that began anew is connected again.
const SETTLED: Duration = Duration::from_secs(15);

/// Networks for documentation (RFC 5737, RFC 3849): the way to them is the way to anywhere.
const ANYWHERE: (Ipv4Addr, Ipv6Addr) =
    (Ipv4Addr::new(192, 0, 2, 1), Ipv6Addr::new(0x2001, 0xdb8, 0, 0, 0, 0, 0, 1));

/// The addresses from which this machine speaks to the world.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Place {
    four: Option<Ipv4Addr>,
    /// The network alone: within it a machine changes its address every day.
    six: Option<[u16; 4]>,
}

impl Place {
    /// Asks the system's routes. Nothing is sent: connecting such a socket sets whom it is for.
    fn now() -> Self {
        let from = |unspecified: IpAddr, anywhere: IpAddr| {
            let socket = UdpSocket::bind((unspecified, 0)).ok()?;
            socket.connect((anywhere, 9)).ok()?;
            socket.local_addr().ok().map(|own| own.ip())
        };
        let four = from(Ipv4Addr::UNSPECIFIED.into(), ANYWHERE.0.into());
        let six = from(Ipv6Addr::UNSPECIFIED.into(), ANYWHERE.1.into());
        Place {
            four: four.and_then(|ip| if let IpAddr::V4(ip) = ip { Some(ip) } else { None }),
            six: six.and_then(|ip| if let IpAddr::V6(ip) = ip { Some(ip) } else { None }).map(|ip| {
                let [a, b, c, d, ..] = ip.segments();
                [a, b, c, d]
            }),
        }
    }
}

/// Where the machine was, and when somebody last came in.
pub(super) struct Moves {
    place: Place,
    next_look: Instant,
    came: Instant,
    /// Addresses that the operator named: they are never forgotten.
    announced: Vec<Multiaddr>,
}

impl Moves {
    pub(super) fn new(announced: Vec<Multiaddr>, now: Instant) -> Self {
        Moves { place: Place::now(), next_look: now + LOOK_EVERY, came: now, announced }
    }

    /// Somebody reached this node.
    pub(super) fn reached(&mut self) {
        self.came = Instant::now();
    }

    /// Whether the machine is elsewhere than at the last look. One without any network is nowhere, and may come back to where it was.
    fn has_moved(&mut self, place: Place) -> bool {
        place != Place::default() && std::mem::replace(&mut self.place, place) != place
    }
}

impl Driver {
    /// Begins anew after the machine has moved, or when it was silent for long.
    pub(super) fn notice_moves(&mut self, now: Instant) {
        if now < self.moves.next_look {
            return;
        }
        self.moves.next_look = now + LOOK_EVERY;
        let has_moved = self.moves.has_moved(Place::now());
        let is_silent = self.reached.is_confirmed() && now.duration_since(self.moves.came) > SILENCE_MAX;
        if has_moved || is_silent {
            tracing::info!(has_moved, is_silent, "own addresses are found out anew");
            self.moves.reached();
            self.begin_anew(now);
        }
    }

    fn begin_anew(&mut self, now: Instant) {
        if self.reach == Reach::Tested {
            let own: Vec<Multiaddr> = self.swarm.external_addresses().cloned().collect();
            for address in own.iter().filter(|own| !self.moves.announced.contains(own)) {
                self.swarm.remove_external_address(address);
            }
            self.reached.forget_own();
        }
        let listening: Vec<_> =
            self.listening.iter().flat_map(|(id, own)| own.iter().map(|own| (*id, own.clone()))).collect();
        let behaviour = self.swarm.behaviour_mut();
        if let Some(tester) = behaviour.tested.as_mut() {
            tester.begin_anew();
        }
        if behaviour.upnp.is_enabled() {
            let mut router = upnp::tokio::Behaviour::default();
            for (listener_id, addr) in &listening {
                let known = NewListenAddr { listener_id: *listener_id, addr };
                router.on_swarm_event(FromSwarm::NewListenAddr(known));
            }
            behaviour.upnp = Some(router).into();
        }
        self.review_reachability();
        // Those that are still connected test nobody whom they met before.
        for peer in self.peers.outbound() {
            if !self.requests.busy(&peer) {
                // An error means that it is gone already.
                let _ = self.swarm.disconnect_peer_id(peer);
            }
        }
        self.bootstrap.hurry(now);
        // A record of the relays that was put on nobody is put again once somebody is there.
        self.next_whereabouts = now + SETTLED;
    }

    /// Own addresses that a router had before it got `fresh`: one network has one address for the world.
    pub(super) fn outdated_by(&self, fresh: &Multiaddr) -> Vec<Multiaddr> {
        let is_own =
            |ip: &Option<Protocol<'_>>| self.listening.values().flatten().any(|own| host(own) == *ip);
        let ip = host(fresh);
        if address::scope(fresh) != Some(Scope::World) || is_own(&ip) {
            return Vec::new();
        }
        let is_four = |address: &Multiaddr| matches!(host(address), Some(Protocol::Ip4(_)));
        let outdated = self.swarm.external_addresses().filter(|other| {
            address::scope(other) == Some(Scope::World)
                && is_four(other) == is_four(fresh)
                && host(other) != ip
                && !address::is_relayed(other)
                && !is_own(&host(other))
                && !self.moves.announced.contains(other)
        });
        outdated.cloned().collect()
    }
}

/// The machine that an address leads to.
fn host(address: &Multiaddr) -> Option<Protocol<'_>> {
    address.iter().next()
}

/// The client of AutoNAT, which can begin anew: then it knows no address, and none of the connections from before.
#[derive(Default)]
pub(super) struct Tester {
    inner: client::Behaviour,
    known: HashSet<ConnectionId>,
}

impl Tester {
    fn begin_anew(&mut self) {
        *self = Tester::default();
    }
}

impl NetworkBehaviour for Tester {
    type ConnectionHandler = <client::Behaviour as NetworkBehaviour>::ConnectionHandler;
    type ToSwarm = client::Event;

    passes_connections!(inner, |handler| handler);

    fn on_swarm_event(&mut self, event: FromSwarm<'_>) {
        match &event {
            FromSwarm::ConnectionEstablished(made) => drop(self.known.insert(made.connection_id)),
            // libp2p-autonat 0.16 panics at the end of a connection that it was not told of.
            FromSwarm::ConnectionClosed(closed) if !self.known.remove(&closed.connection_id) => return,
            _ => {}
        }
        self.inner.on_swarm_event(event);
    }

    fn on_connection_handler_event(&mut self, peer: PeerId, id: ConnectionId, event: THandlerOutEvent<Self>) {
        if self.known.contains(&id) {
            self.inner.on_connection_handler_event(peer, id, event);
        }
    }

    fn poll(&mut self, cx: &mut Context<'_>) -> Poll<ToSwarm<Self::ToSwarm, THandlerInEvent<Self>>> {
        self.inner.poll(cx)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use futures::StreamExt;
    use libp2p::{Swarm, SwarmBuilder, autonat, noise, swarm::SwarmEvent, tcp, yamux};
    use tokio::time::timeout;

    use super::*;

    fn swarm<B: NetworkBehaviour>(behaviour: B) -> Swarm<B> {
        let builder = SwarmBuilder::with_new_identity().with_tokio();
        let builder = builder.with_tcp(tcp::Config::default(), noise::Config::new, yamux::Config::default);
        builder.unwrap().with_behaviour(|_| behaviour).unwrap().build()
    }

    #[tokio::test]
    async fn who_tests_begins_anew_while_others_are_connected() {
        let mut server = swarm(autonat::v2::server::Behaviour::default());
        server.listen_on("/ip4/127.0.0.1/tcp/0".parse().unwrap()).unwrap();
        let address = loop {
            if let SwarmEvent::NewListenAddr { address, .. } = server.select_next_some().await {
                break address;
            }
        };
        let peer = *server.local_peer_id();
        tokio::spawn(async move { while server.next().await.is_some() {} });
        let mut client = swarm(Tester::default());
        let ended = async {
            client.dial(address).unwrap();
            while !matches!(client.select_next_some().await, SwarmEvent::ConnectionEstablished { .. }) {}
            client.behaviour_mut().begin_anew();
            client.disconnect_peer_id(peer).unwrap();
            while !matches!(client.select_next_some().await, SwarmEvent::ConnectionClosed { .. }) {}
        };
        timeout(Duration::from_secs(30), ended).await.unwrap();
    }

    #[test]
    fn a_machine_has_moved_when_it_speaks_from_elsewhere() {
        let at = |last| Place { four: Some(Ipv4Addr::new(10, 0, 0, last)), six: None };
        let mut moves = Moves { place: at(1), ..Moves::new(Vec::new(), Instant::now()) };
        assert!(!moves.has_moved(at(1)));
        assert!(!moves.has_moved(Place::default()), "it is offline");
        assert!(!moves.has_moved(at(1)), "and back");
        assert!(moves.has_moved(at(2)));
        assert!(!moves.has_moved(at(2)));
    }
}
