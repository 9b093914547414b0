//! The relay server, whose status only the node's reachability decides.

use std::task::{Context, Poll};

use libp2p::{
    Multiaddr, PeerId,
    core::{Endpoint, transport::PortUse},
    relay,
    swarm::{
        ConnectionDenied, ConnectionId, FromSwarm, NetworkBehaviour, THandler, THandlerInEvent,
        THandlerOutEvent, ToSwarm,
    },
};

use crate::wrapping::passes_connections;

/// libp2p's relay server, which is not told of relayed connections.
///
/// libp2p-relay 0.22 sends a change of its status to every connection that it knows. The task of a relayed connection then
/// panics, and the swarm counts that connection as open for ever, so that no request reaches its peer.
pub(super) struct RelayServer(relay::Behaviour);

impl RelayServer {
    /// It begins disabled. Left to itself, libp2p would enable it for a reservation at another relay.
    pub(super) fn new(own: PeerId, config: relay::Config) -> Self {
        let mut server = RelayServer(relay::Behaviour::new(own, config));
        server.set_status(relay::Status::Disable);
        server
    }

    pub(super) fn set_status(&mut self, status: relay::Status) {
        self.0.set_status(Some(status));
    }
}

impl NetworkBehaviour for RelayServer {
    type ConnectionHandler = <relay::Behaviour as NetworkBehaviour>::ConnectionHandler;
    type ToSwarm = relay::Event;

    passes_connections!(0, |handler| handler);

    fn on_swarm_event(&mut self, event: FromSwarm<'_>) {
        match &event {
            FromSwarm::ConnectionEstablished(made) if made.endpoint.is_relayed() => {}
            FromSwarm::ConnectionClosed(closed) if closed.endpoint.is_relayed() => {}
            _ => self.0.on_swarm_event(event),
        }
    }

    fn on_connection_handler_event(&mut self, peer: PeerId, id: ConnectionId, event: THandlerOutEvent<Self>) {
        self.0.on_connection_handler_event(peer, id, event);
    }

    fn poll(&mut self, cx: &mut Context<'_>) -> Poll<ToSwarm<Self::ToSwarm, THandlerInEvent<Self>>> {
        self.0.poll(cx)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use std::task::Waker;

    use libp2p::{
        core::ConnectedPoint,
        swarm::{
            NotifyHandler,
            behaviour::{ConnectionEstablished, ExternalAddrConfirmed},
        },
    };

    use super::*;

    /// The connections whose handlers the server has something to tell.
    fn notified(server: &mut RelayServer) -> Vec<ConnectionId> {
        let mut all = Vec::new();
        while let Poll::Ready(action) = server.poll(&mut Context::from_waker(Waker::noop())) {
            if let ToSwarm::NotifyHandler { handler: NotifyHandler::One(id), .. } = action {
                all.push(id);
            }
        }
        all
    }

    #[test]
    fn a_reservation_does_not_enable_it_and_only_direct_connections_learn_its_status() {
        let direct: Multiaddr = "/ip4/127.0.0.1/tcp/1".parse().unwrap();
        let circuit: Multiaddr = format!("{direct}/p2p/{}/p2p-circuit", PeerId::random()).parse().unwrap();
        let mut server = RelayServer::new(PeerId::random(), relay::Config::default());
        for (number, address) in [direct, circuit.clone()].into_iter().enumerate() {
            server.on_swarm_event(FromSwarm::ConnectionEstablished(ConnectionEstablished {
                peer_id: PeerId::random(),
                connection_id: ConnectionId::new_unchecked(number),
                endpoint: &ConnectedPoint::Dialer {
                    address,
                    role_override: Endpoint::Dialer,
                    port_use: PortUse::Reuse,
                },
                failed_addresses: &[],
                other_established: 0,
            }));
        }
        server.on_swarm_event(FromSwarm::ExternalAddrConfirmed(ExternalAddrConfirmed { addr: &circuit }));
        assert_eq!(notified(&mut server), []);
        server.set_status(relay::Status::Enable);
        assert_eq!(notified(&mut server), [ConnectionId::new_unchecked(0)]);
    }
}
