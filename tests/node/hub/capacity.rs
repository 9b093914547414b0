//! Hubs and schools take a crowd from one subnet, and count whom they turn away.

use std::time::Duration;

use knackmesh::network::{Network, NetworkConfig};
use knackmesh_protocol::limits::CONNECTIONS_PER_GROUP_MAX;
use tokio::runtime::Runtime;

use super::fixture;
use crate::harness::{Knack, text, until};
use knackmesh_node::api::admin::GetMetrics;

const CROWD: usize = CONNECTIONS_PER_GROUP_MAX + 8;

/// A home for which loopback is one subnet.
fn server(name: &str) -> Knack {
    let home = Knack::new(name);
    home.json(&["node", "config", "set", "network.count_loopback", "true"]);
    home
}

/// Nodes that keep dialling a server for as long as the runtime lives.
fn crowd(server: &Knack, count: usize) -> Runtime {
    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build();
    let runtime = runtime.expect("a runtime");
    for seed in 1..=count {
        let config = NetworkConfig {
            key_seed: [seed as u8; 32],
            bootstrap: server.listen()[..1].to_vec(),
            discovery: false,
            upnp: false,
            ..NetworkConfig::default()
        };
        runtime.spawn(async {
            let (_network, mut events) = Network::start(config).await.expect("a network");
            while events.recv().await.is_some() {}
        });
    }
    runtime
}

fn turned_away(home: &Knack) -> Option<String> {
    let report = home.run(&["doctor", "--json"]).json();
    let check = report["checks"].as_array()?.iter().find(|row| row["check"] == "turned-away")?;
    Some(text(&check["found"]))
}

#[test]
fn a_node_takes_a_crowd_from_one_subnet_once_a_pickup_waits() {
    let mut school = server("school");
    school.json(&["node", "config", "set", "issuer.name", "Sample School"]);
    school.up(&[]);
    let crowd = crowd(&school, CROWD);
    until("some are turned away", || turned_away(&school).filter(|found| found.contains("connections")));
    let out = school.file("certificates");
    school.json(&["issue", "--pickup", "--name", "Ada", "--skill", "rust", "--level", "3", "--out", &out]);
    until("all are connected", || (school.status()["peers"] == CROWD).then_some(()));
    crowd.shutdown_timeout(Duration::ZERO);
}

#[test]
fn a_hub_takes_a_crowd_unless_its_operator_sets_a_limit_and_then_says_so() {
    let mut hub = server("hub");
    fixture::start_hub(&mut hub);
    let all = crowd(&hub, CROWD);
    until("all are connected", || (hub.status()["peers"] == CROWD).then_some(()));
    assert_eq!(turned_away(&hub).as_deref(), Some("nobody since the start"));
    all.shutdown_timeout(Duration::ZERO);

    hub.stop();
    hub.json(&["node", "config", "set", "network.connections_per_group", "1"]);
    fixture::start_hub(&mut hub);
    let two = crowd(&hub, 2);
    until("one is turned away", || hub.json(&["hub", "status"])["turned_away"]["connections"].as_u64());
    assert!(turned_away(&hub).is_some_and(|found| found.contains("connections")));
    let client = knackmesh::Client::open(hub.home()).expect("a home");
    let metrics = two.block_on(client.call(GetMetrics {})).expect("metrics");
    assert!(metrics.contains("knack_turned_away_total{reason=\"connections\"}"), "{metrics}");
}
