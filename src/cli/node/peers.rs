//! `knack node peers`.

use std::{process::ExitCode, time::Duration};

use crate::{
    Outcome, Screen,
    api::{
        PeerRow,
        admin::{GetCondition, ListPeers},
    },
    client,
    home::Home,
    screen::{counted, table},
};

/// List the connected nodes
///
/// Shows each node's address, which side dialled, whether the connection is relayed, its round-trip time, its agent
/// version, the connection's age, its DHT mode (`server` or `client`), and how many of this node's gossip meshes it
/// is in.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:\n  knack node peers\n  knack node peers --json")]
pub struct Args {}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let peers = client(home).call(ListPeers {}).await?;
        screen.show(&peers, || {
            let columns = ["peer id", "address", "dialled by", "path", "ping", "agent", "since", "role"];
            let mut rows = table(columns);
            for peer in &peers {
                rows.add_row(row(peer));
            }
            data!("{rows}");
        });
        let network = client(home).call(GetCondition {}).await?.network;
        for (node, version) in network.into_iter().flat_map(|network| network.other_versions) {
            screen.say(&format!("{node} {version}"));
        }
        Ok(ExitCode::SUCCESS)
    }
}

fn row(peer: &PeerRow) -> [String; 8] {
    let by = if peer.outbound { "us" } else { "them" };
    let path = if peer.relayed { "relay" } else { "direct" };
    let role = if peer.serves { "server" } else { "client" };
    let since = humantime::format_duration(Duration::from_secs(peer.connected_seconds));
    [
        peer.peer_id.clone(),
        peer.address.clone(),
        by.to_owned(),
        path.to_owned(),
        peer.rtt_ms.map_or_else(|| "-".to_owned(), |ms| format!("{ms:.1} ms")),
        format!("{} {}", peer.agent, peer.protocol),
        since.to_string(),
        format!("{role}, {}", counted(peer.meshes, "mesh")),
    ]
}
