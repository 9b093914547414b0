//! What the network says of itself.

use std::time::Duration;

use knackmesh_protocol::{id::NodeId, version::OtherVersion};

use crate::{Contact, Protocols};

/// A look at the network.
#[derive(Clone, Debug)]
pub struct Snapshot {
    /// Where the node can be reached: multiaddrs with its `/p2p/`.
    pub listen: Vec<String>,
    /// The peers reported as connected, by node.
    pub peers: Vec<PeerInfo>,
    /// Names of the protocols spoken.
    pub protocols: Protocols,
    /// Records kept for the distributed hash table, our own included.
    pub records: usize,
    /// Peers in the routing table.
    pub contacts: usize,
    /// Whether others can connect to this node.
    pub reachability: Reachability,
    /// The configured bootstrap nodes, and whether each answered when it was last dialled.
    pub bootstrap: Vec<(String, Option<bool>)>,
    /// Nodes worth remembering, at most [`limits::PEERS_REMEMBERED_MAX`](knackmesh_protocol::limits::PEERS_REMEMBERED_MAX).
    pub known: Vec<Contact>,
    /// Connected nodes of other versions.
    pub strangers: Vec<Stranger>,
    /// Connections: inbound, outbound, and of both those through relays.
    pub connections: (usize, usize, usize),
    /// Inbound connections refused because their address group, or the node, had too many.
    pub crowded_out: u64,
    /// Peers in a gossip mesh of this node.
    pub mesh: usize,
    /// Requests of this node under way.
    pub requests: usize,
    /// What was counted, as OpenMetrics text; empty unless
    /// [`NetworkConfig::metrics`](crate::NetworkConfig::metrics) or [`Trial::counters`](crate::Trial::counters) says so.
    pub counters: String,
}

/// Whether others can connect to a node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Reachability {
    /// Whether the node counts as reachable, and therefore serves the hash table and relays.
    pub serves: bool,
    /// Own addresses that others connected to.
    pub confirmed: Vec<String>,
    /// Own addresses that others tried in vain.
    pub failed: Vec<String>,
    /// Relays at which the node has a place.
    pub relays: Vec<NodeId>,
    /// Connected peers that relay.
    pub relays_known: usize,
    /// Peers that have a place here.
    pub guests: usize,
    /// Connections without a relay that took the place of one with.
    pub upgraded: u64,
    /// Whether a router opened a port (UPnP).
    pub mapped: bool,
}

/// A connected peer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PeerInfo {
    /// Who it is.
    pub node: NodeId,
    /// Its address on the oldest connection.
    pub address: String,
    /// Whether this node dialled.
    pub outbound: bool,
    /// Whether the connection leads through a relay.
    pub relayed: bool,
    /// The last answer to a ping.
    pub rtt: Option<Duration>,
    /// What program it says it is, at most [`limits::PEER_TEXT_BYTES_MAX`](knackmesh_protocol::limits::PEER_TEXT_BYTES_MAX) of printable ASCII.
    pub agent: String,
    /// Which version of the protocols it says it speaks; bounded like `agent`.
    pub protocol: String,
    /// For how long the connection has stood.
    pub connected: Duration,
    /// In how many gossip meshes of this node it is.
    pub meshes: usize,
    /// Whether it serves the hash table; a client of it does not.
    pub serves: bool,
}

/// A connected node that speaks another version of the protocol.
#[derive(Clone, Debug)]
pub struct Stranger {
    /// Its peer id.
    pub node: NodeId,
    /// The name that it told by identify.
    pub protocol: String,
    /// Which of the two must upgrade.
    pub version: OtherVersion,
}
