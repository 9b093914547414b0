//! How a node stands in the network: what `peers` and `doctor` print, and what is measured.

use std::{fmt, time::Duration};

use knackmesh_protocol::{peer::ClockDifference, version::OtherVersion};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::network::{Audience, audience};

/// A connected node.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Peer")]
pub struct PeerRow {
    /// Its peer id.
    pub peer_id: String,
    /// Its address.
    pub address: String,
    /// Who dialled.
    pub outbound: bool,
    /// Whether the connection leads through a relay.
    pub relayed: bool,
    /// The last answer to a ping, in milliseconds; null before the first.
    pub rtt_ms: Option<f64>,
    /// What program it says it is.
    pub agent: String,
    /// Which version of the protocols it says it speaks.
    pub protocol: String,
    /// For how many seconds the connection has stood.
    pub connected_seconds: u64,
    /// In how many gossip meshes of this node it is.
    pub meshes: usize,
    /// Whether it serves the hash table; a client of it does not.
    pub serves: bool,
}

/// How far this machine's clock is from those of connected nodes.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Clock")]
pub struct ClockRow {
    /// By how much it is ahead, in milliseconds; negative when it is behind.
    pub ahead_ms: i64,
    /// Connected nodes that named their time.
    pub nodes: usize,
}

impl From<ClockDifference> for ClockRow {
    fn from(clock: ClockDifference) -> Self {
        ClockRow { ahead_ms: clock.ahead_ms, nodes: clock.nodes }
    }
}

impl ClockRow {
    /// The beginning of a sentence, up to the other clock.
    pub(crate) fn offset(self) -> String {
        let seconds = self.ahead_ms.unsigned_abs() / 1000;
        // Of hours, nobody needs the seconds.
        let difference = Duration::from_secs(if seconds < 3600 { seconds } else { seconds - seconds % 60 });
        let direction = if self.ahead_ms < 0 { "behind" } else { "ahead of" };
        format!("this machine's clock is {} {direction}", humantime::format_duration(difference))
    }
}

impl fmt::Display for ClockRow {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let whose = match self.nodes {
            1 => "that of the connected node".to_owned(),
            nodes => format!("those of {nodes} connected nodes"),
        };
        write!(f, "{} {whose}", self.offset())
    }
}

/// How a node stands in the network.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct NetworkReport {
    /// Addresses it listens on, with those through relays.
    pub listen: Vec<String>,
    /// Connected nodes that speak our requests.
    pub peers: Vec<PeerRow>,
    /// Protocol names of connected nodes of other versions.
    pub strangers: Vec<String>,
    /// The peer ids of those nodes, each with whether it is older or newer.
    #[serde(default)]
    pub other_versions: Vec<(String, OtherVersion)>,
    /// Whether others can connect to it.
    pub reachability: ReachabilityRow,
    /// The configured nodes to join by.
    pub bootstrap: Vec<BootstrapRow>,
    /// Connections.
    pub connections: ConnectionsRow,
    /// Peers in the routing table of the hash table.
    pub contacts: usize,
    /// Records kept for the hash table.
    pub records: usize,
    /// Peers in a gossip mesh.
    pub mesh: usize,
    /// Requests of this node under way.
    pub requests: usize,
    /// What the clocks of connected nodes say of this machine's; null while none has named its time.
    #[serde(default)]
    pub clock: Option<ClockRow>,
}

/// Addresses in one invitation: QUIC, TCP, and one to spare.
const INVITED_BY_MAX: usize = 3;

impl NetworkReport {
    /// By which addresses others join this node: those of the widest audience, and of them the ones that connect soonest first.
    pub fn invitation(&self) -> Option<(Audience, Vec<String>)> {
        let failed = |address: &str| {
            self.reachability.failed.iter().any(|failed| address.starts_with(failed.as_str()))
        };
        let own = self.listen.iter().filter(|address| !failed(address));
        let own: Vec<(Audience, &String)> =
            own.filter_map(|address| Some((audience(address)?, address))).collect();
        let reach = own.iter().map(|(reach, _)| *reach).max()?;
        let mut addresses: Vec<String> =
            own.iter().filter(|(known, _)| *known == reach).map(|(_, address)| (*address).clone()).collect();
        addresses.sort_by_key(|address| (!address.starts_with("/ip4"), !address.contains("/quic")));
        addresses.truncate(INVITED_BY_MAX);
        Some((reach, addresses))
    }
}

/// Whether others can connect to a node.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct ReachabilityRow {
    /// Whether it counts as reachable, and therefore serves the hash table and relays.
    pub serves: bool,
    /// Own addresses that others connected to.
    pub confirmed: Vec<String>,
    /// Own addresses that others tried in vain.
    pub failed: Vec<String>,
    /// Relays at which it has a place.
    pub relays: Vec<String>,
    /// Connected peers that relay.
    pub relays_known: usize,
    /// Peers that have a place at this node.
    pub guests: usize,
    /// Connections without a relay that took the place of one with.
    pub upgraded: u64,
    /// Whether a router opened a port.
    pub mapped: bool,
}

/// A node to join by.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct BootstrapRow {
    /// Its address.
    pub address: String,
    /// Whether it answered when it was last dialled; null before that.
    pub answered: Option<bool>,
}

/// Connections.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub struct ConnectionsRow {
    /// Others dialled.
    pub inbound: usize,
    /// This node dialled.
    pub outbound: usize,
    /// Of both, those through relays.
    pub relayed: usize,
    /// Inbound connections refused because of their address group.
    pub crowded_out: u64,
}

/// The own condition of a home, beside the network.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ConditionReport {
    /// Whether a node runs for this home.
    pub running: bool,
    /// Summaries held.
    pub summaries: usize,
    /// Summaries in the store that the index has not committed.
    pub uncommitted: usize,
    /// Bytes of the store on disk.
    pub store_bytes: u64,
    /// Credentials kept.
    pub credentials: usize,
    /// What the disk refuses to keep now, if anything.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub refused: Option<String>,
    /// Searches of this home since the node started.
    pub searches: u64,
    /// How it stands in the network; null without one.
    pub network: Option<NetworkReport>,
}

/// What `index rebuild` made.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct IndexReport {
    /// Summaries in the index.
    pub summaries: usize,
}

/// What `doctor` found.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct DoctorReport {
    /// Whether nothing is wrong.
    pub healthy: bool,
    /// What was looked at, in order.
    pub checks: Vec<CheckRow>,
}

/// One thing that `doctor` looked at.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckRow {
    /// What: a stable name.
    pub check: String,
    /// What was found.
    pub state: State,
    /// In words.
    pub found: String,
    /// What to try; empty when nothing need be done.
    #[serde(rename = "try")]
    pub hint: String,
}

/// What `doctor` says of one thing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum State {
    /// It is as it should be.
    Good,
    /// It works, and could be better.
    Weak,
    /// It does not work.
    Wrong,
    /// It was not looked at.
    Skipped,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_invitation_names_the_widest_way_and_none_that_failed() {
        let node = "12D3KooWQuk2653TC2jmSDokDcrs3M3axXXc2h6cXLsgst2gH5mn";
        let relay = "12D3KooWGzBXWNvHpLALvvVbbyvnQrYUFEW9hKoSGnmZ2zVTiGcn";
        let mut network: NetworkReport = serde_json::from_value(serde_json::json!({
            "listen": [], "peers": [], "strangers": [], "bootstrap": [], "contacts": 0, "records": 0, "mesh": 0, "requests": 0,
            "reachability": { "serves": false, "confirmed": [], "failed": [], "relays": [], "relays_known": 0, "guests": 0, "upgraded": 0, "mapped": false },
            "connections": { "inbound": 0, "outbound": 0, "relayed": 0, "crowded_out": 0 }
        }))
        .expect("a report");
        assert!(network.invitation().is_none());
        network.listen = vec![
            format!("/ip4/127.0.0.1/udp/4001/quic-v1/p2p/{node}"),
            format!("/ip4/192.168.1.2/tcp/4001/p2p/{node}"),
            format!("/ip4/192.168.1.2/udp/4001/quic-v1/p2p/{node}"),
        ];
        let (reach, addresses) = network.invitation().expect("some");
        assert_eq!((reach, addresses.len()), (Audience::LocalNetwork, 2));
        assert!(addresses[0].contains("quic"), "{addresses:?}");
        network.listen.push(format!("/ip4/203.0.113.1/tcp/1/p2p/{relay}/p2p-circuit/p2p/{node}"));
        assert_eq!(network.invitation().expect("some").0, Audience::Relayed);
        network.listen.push(format!("/ip4/203.0.113.9/tcp/4001/p2p/{node}"));
        assert_eq!(network.invitation().expect("some").0, Audience::Internet);
        network.reachability.failed = vec!["/ip4/203.0.113.9/tcp/4001".to_owned()];
        assert_eq!(network.invitation().expect("some").0, Audience::Relayed);
    }
}
