//! Dialling bootstrap nodes, remembered nodes and those of the routing table.

use std::time::{Duration, Instant};

use libp2p::{
    Multiaddr,
    swarm::{ConnectionId, dial_opts::DialOpts},
};

use crate::{
    address, names,
    records::Lookup,
    swarm::{Driver, random},
};

/// Peers dialled in one go when there are too few.
const DIALS_AT_ONCE: usize = 4;
/// Remembered peers dialled in one go.
const REMEMBERED_AT_ONCE: usize = 8;
/// Pause between two walks through the hash table when nobody is left to dial.
const WALK_EVERY: Duration = Duration::from_secs(30);

impl Driver {
    /// Dials some peers of the routing table, or looks for new ones.
    pub(super) fn meet_peers(&mut self, now: Instant) {
        let mut strangers = self.strangers();
        if strangers.is_empty() && !self.peers.is_empty() && now >= self.next_walk {
            self.next_walk = now + WALK_EVERY;
            self.look_up(Lookup::Walk);
        }
        for _ in 0..DIALS_AT_ONCE.min(strangers.len()) {
            let peer = strangers.swap_remove((random() % strangers.len() as u64) as usize);
            // A failure is reported, or a dial is under way.
            let _ = self.swarm.dial(peer);
        }
    }

    pub(super) fn dial(&mut self, addresses: Vec<Multiaddr>) {
        for address in addresses {
            self.dial_one(address);
        }
    }

    /// Dials what the operator named at this place of the list, once its names are looked up.
    pub(super) fn join_by(&mut self, place: usize, address: Multiaddr) {
        if !names::is_named(&address) {
            // A circuit carries requests and no more. The relay is a node of the same network, to be joined by.
            let relay = address::relay_of(&address);
            for address in relay.into_iter().chain([address]) {
                if !self.bootstrap.is_dialling(place, &address)
                    && let Some(dial) = self.dial_one(address.clone())
                {
                    self.bootstrap.dialling(place, dial, address);
                }
            }
        } else if !address::peer_in(&address).is_some_and(|peer| self.peers.contains(&peer)) {
            self.named.push(Box::pin(async move { (place, names::resolve(address).await) }));
        }
    }

    /// A name of the operator's was looked up.
    pub(super) fn on_named(&mut self, place: usize, found: std::io::Result<Vec<Multiaddr>>) {
        match found {
            Ok(addresses) => addresses.into_iter().for_each(|address| self.join_by(place, address)),
            Err(error) => {
                tracing::debug!(%error, "a name was not found");
                self.bootstrap.heard(place, false);
            }
        }
    }

    /// Dials the address unless its node is connected.
    fn dial_one(&mut self, address: Multiaddr) -> Option<ConnectionId> {
        let connected = match address::peer_in(&address) {
            Some(peer) => self.peers.contains(&peer) || peer == *self.swarm.local_peer_id(),
            None => self.peers.dialled(&address),
        };
        if connected {
            return None;
        }
        let dial = DialOpts::from(address.clone());
        let id = dial.connection_id();
        match self.swarm.dial(dial) {
            Ok(()) => Some(id),
            Err(error) => {
                tracing::debug!(%address, %error, "not dialled");
                None
            }
        }
    }

    /// Dials some nodes that were met before the last restart.
    pub(super) fn dial_remembered(&mut self) {
        for _ in 0..REMEMBERED_AT_ONCE.min(self.remembered.len()) {
            let drawn = (random() % self.remembered.len() as u64) as usize;
            let contact = &self.remembered[drawn];
            let Some(peer) = address::peer_of(&contact.node) else { continue };
            let addresses = address::parse_all(&contact.addresses).into_iter().map(address::bare).collect();
            if peer != *self.swarm.local_peer_id() && !self.peers.contains(&peer) {
                // A failure is reported, or a dial is under way.
                let _ = self.swarm.dial(DialOpts::peer_id(peer).addresses(addresses).build());
            }
        }
    }
}
