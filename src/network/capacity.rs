//! How many connections a node takes. A server, such as a hub or a school, takes a whole class from one address group.

use std::collections::BTreeMap;

use knackmesh_protocol::{limits, peer::Group};
use libp2p::{
    PeerId,
    connection_limits::{ConnectionLimits, Exceeded},
    swarm::ListenError,
};

use crate::swarm::Driver;

// One address group fills neither the established connections nor the handshakes.
const _: () = assert!(
    limits::SERVER_CONNECTIONS_PER_GROUP_MAX < limits::SERVER_CONNECTIONS_INBOUND_HIGH
        && limits::SERVER_CONNECTIONS_INBOUND_HIGH < limits::SERVER_CONNECTIONS_INBOUND_MAX as usize
        && limits::SERVER_CONNECTIONS_PER_GROUP_MAX < limits::SERVER_CONNECTIONS_PENDING_MAX as usize
);

/// Which limits apply.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Capacity {
    /// A hub's member. It dials every address of its hub, and keeps the first connection alone.
    Client,
    Peer,
    Server,
}

impl Capacity {
    pub(super) fn limits(self) -> ConnectionLimits {
        let (inbound, pending) = match self {
            Capacity::Client | Capacity::Peer => {
                (limits::CONNECTIONS_INBOUND_MAX, limits::CONNECTIONS_PENDING_MAX)
            }
            Capacity::Server => {
                (limits::SERVER_CONNECTIONS_INBOUND_MAX, limits::SERVER_CONNECTIONS_PENDING_MAX)
            }
        };
        let per_peer = if self == Capacity::Client { 1 } else { limits::CONNECTIONS_PER_PEER_MAX };
        ConnectionLimits::default()
            .with_max_pending_incoming(Some(pending))
            .with_max_pending_outgoing(Some(limits::CONNECTIONS_PENDING_MAX))
            .with_max_established_incoming(Some(inbound))
            .with_max_established(Some(inbound + limits::CONNECTIONS_MAX - limits::CONNECTIONS_INBOUND_MAX))
            .with_max_established_per_peer(Some(per_peer))
    }

    /// Inbound connections from one address group, given the owner's setting.
    pub(super) fn per_group(self, setting: usize) -> usize {
        match self {
            Capacity::Client | Capacity::Peer => setting.min(limits::CONNECTIONS_PER_GROUP_MAX),
            Capacity::Server if setting == limits::CONNECTIONS_PER_GROUP_MAX => {
                limits::SERVER_CONNECTIONS_PER_GROUP_MAX
            }
            Capacity::Server => setting.min(limits::SERVER_CONNECTIONS_PER_GROUP_MAX),
        }
    }
}

/// A peer that dialled this node.
pub(super) struct Guest {
    pub peer: PeerId,
    pub group: Group,
    pub connections: usize,
    /// Whether it may be disconnected.
    pub is_idle: bool,
}

/// Whom a server disconnects to keep room for newcomers: always somebody of the address group with most connections.
pub(super) fn evicted(guests: Vec<Guest>, mut random: impl FnMut() -> u64) -> Vec<PeerId> {
    let all: usize = guests.iter().map(|guest| guest.connections).sum();
    let mut excess = all.saturating_sub(limits::SERVER_CONNECTIONS_INBOUND_HIGH);
    let mut groups: BTreeMap<Group, (usize, Vec<Guest>)> = BTreeMap::new();
    for guest in guests {
        let (connections, idle) = groups.entry(guest.group).or_default();
        *connections += guest.connections;
        idle.extend(guest.is_idle.then_some(guest));
    }
    let mut evicted = Vec::new();
    while excess > 0 {
        // Groups whose connections are all new are waited for, or a flood that reconnects would displace everybody else.
        let largest = groups.values_mut().max_by_key(|(connections, idle)| (*connections, idle.len()));
        let Some((connections, idle)) = largest.filter(|(_, idle)| !idle.is_empty()) else { break };
        let guest = idle.swap_remove((random() % idle.len() as u64) as usize);
        *connections -= guest.connections;
        excess = excess.saturating_sub(guest.connections);
        evicted.push(guest.peer);
    }
    evicted
}

impl Driver {
    pub(super) fn become_server(&mut self) {
        if self.capacity == Capacity::Peer {
            self.capacity = Capacity::Server;
            let behaviour = self.swarm.behaviour_mut();
            *behaviour.limits.limits_mut() = self.capacity.limits();
            behaviour.groups.capacity = self.capacity;
        }
    }

    /// Counts an inbound connection that found the node full. A peer that is connected already was not turned away.
    pub(super) fn note_refusal(&mut self, peer: Option<PeerId>, error: &ListenError) {
        let is_full =
            matches!(error, ListenError::Denied { cause } if cause.downcast_ref::<Exceeded>().is_some());
        self.found_full += u64::from(is_full && !peer.is_some_and(|peer| self.peers.contains(&peer)));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn guests(subnet: u8, count: usize, is_idle: bool) -> Vec<Guest> {
        let group = Group::v4([10, 0, subnet, 1]);
        (0..count).map(|_| Guest { peer: PeerId::random(), group, connections: 2, is_idle }).collect()
    }

    #[test]
    fn a_crowded_server_disconnects_the_largest_group_and_nobody_else() {
        let flood_size = limits::SERVER_CONNECTIONS_PER_GROUP_MAX / 2;
        let others = limits::SERVER_CONNECTIONS_INBOUND_HIGH / 2 - flood_size;
        for (newcomers, is_flood_idle, expected) in [(0, true, 0), (20, true, 20), (20, false, 0)] {
            let mut all = guests(1, flood_size, is_flood_idle);
            let flood: Vec<PeerId> = all.iter().map(|guest| guest.peer).collect();
            all.extend(guests(2, others + newcomers, true));
            let evicted = evicted(all, || 7);
            assert_eq!(evicted.len(), expected);
            assert!(evicted.iter().all(|peer| flood.contains(peer)));
        }
    }

    #[test]
    fn a_server_follows_a_setting_that_is_not_the_default() {
        let settings = [2, limits::CONNECTIONS_PER_GROUP_MAX, 100, usize::MAX];
        let most = limits::SERVER_CONNECTIONS_PER_GROUP_MAX;
        assert_eq!(settings.map(|setting| Capacity::Server.per_group(setting)), [2, most, 100, most]);
        assert_eq!(settings.map(|setting| Capacity::Peer.per_group(setting)), [2, 32, 32, 32]);
    }
}
