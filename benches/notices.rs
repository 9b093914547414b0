//! From announcing to being known: 10 real nodes on loopback in one process. Each in turn announces a role and an offer, and
//! withdraws them. A sample is the time from the start of the request until the last node lists both, or neither.
//!
//! With the argument `matches` it measures the commands and screens that search all postings instead.

#[path = "notices/matches.rs"]
mod matches;

use std::time::{Duration, Instant};

use futures::future::join_all;
use knackmesh::{
    home::{Config, Home},
    node::{Node, Running},
};
use knackmesh_client::{Client, Connection};
use knackmesh_node::api::{
    jobs::{Announce, ListPostings, Unannounce},
    method::Method,
};
use knackmesh_protocol::notice::Announced;
use serde_json::json;

const NODES: usize = 10;
const SAMPLES: usize = 50;
const TITLE: &str = "Budgets";
const PATIENCE: Duration = Duration::from_secs(60);

#[tokio::main]
async fn main() {
    if std::env::args().any(|argument| argument == "matches") {
        return matches::run().await.expect("the benchmark runs");
    }
    let dir = tempfile::tempdir().expect("a temporary folder");
    let mut nodes: Vec<Running> = Vec::new();
    for n in 0..NODES {
        let home = Home::find(Some(dir.path().join(n.to_string()))).expect("a folder");
        home.init().expect("a home");
        let listen = vec!["/ip4/127.0.0.1/udp/0/quic-v1".to_owned()];
        let bootstrap = nodes.first().map(|first| first.listen.clone()).unwrap_or_default();
        let config = Config { listen, bootstrap, ..Config::default() };
        nodes.push(Node::open(&home).expect("a store").start(&config).await.expect("a network"));
    }
    tokio::time::sleep(Duration::from_secs(8)).await;

    let (mut announced, mut withdrawn) = (Vec::new(), Vec::new());
    for node in nodes.iter().cycle().take(SAMPLES) {
        announced.push(spread(node, Announce { contents: contents(), lease_ms: 3_600_000 }, &nodes, 2).await);
        withdrawn.push(
            spread(node, Unannounce { names: vec![TITLE.to_owned()], of_roles: None }, &nodes, 0).await,
        );
    }
    println!("| at all of {NODES} nodes, {SAMPLES} times | p50 | max |\n|---|---|---|");
    for (what, mut samples) in [("announced", announced), ("withdrawn", withdrawn)] {
        samples.sort();
        println!(
            "| {what} | {} ms | {} ms |",
            samples[SAMPLES / 2].as_millis(),
            samples[SAMPLES - 1].as_millis()
        );
    }
    join_all(nodes.into_iter().map(Running::stop)).await;
}

fn contents() -> Vec<Announced> {
    let (skill, page) = ("urn:example:budgets", "https://hospital.example/7");
    let must = json!([{ "any_of": [skill], "level": 3, "tier": "claimed" }]);
    let (gains, cost) = (json!([{ "skill": skill, "level": 3 }]), json!({ "amount": 0, "currency": "EUR" }));
    let both = json!([
        { "role": { "title": TITLE, "must": must, "apply": page } },
        { "offer": { "title": TITLE, "gains": gains, "cost": cost, "days": 5, "register": page } },
    ]);
    serde_json::from_value(both).expect("a role and an offer")
}

/// How long after a request to one node all list `count` notices.
async fn spread(from: &Running, request: impl Method, nodes: &[Running], count: usize) -> Duration {
    let since = Instant::now();
    client(from).call(request).await.expect("the node obeys");
    for node in nodes {
        let client = client(node);
        while !matches!(client.call(ListPostings { skip: 0, most: 10 }).await, Ok(rows) if rows.len() == count)
        {
            assert!(since.elapsed() < PATIENCE, "a node never learnt of it");
            tokio::time::sleep(Duration::from_millis(2)).await;
        }
    }
    since.elapsed()
}

fn client(node: &Running) -> Client {
    Client::connected(None, Connection::Node(node.handle.clone()))
}
