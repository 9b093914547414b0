//! A node that meets another version says which side must upgrade.

use std::thread::{self, JoinHandle};

use knackmesh::{
    home::Home,
    network::{Network, NetworkConfig, Protocols},
};
use knackmesh_protocol::version::VERSION;
use serde_json::json;
use tokio::sync::oneshot;

use super::fixture;
use crate::{
    harness::{
        Knack,
        https::{Answer, Server},
        text, until,
    },
    pair::sees,
};

/// The other side's version, the error's code, and what is said of it.
const CASES: [(u32, &str, &str); 2] = [
    (VERSION - 1, "peer_outdated", "runs an older version of knack, and must be upgraded"),
    (VERSION + 1, "upgrade_needed", "runs a newer version of knack, so this one must be upgraded"),
];

/// A peer that offers one version, and answers nothing.
struct Peer {
    address: String,
    stop: oneshot::Sender<()>,
    thread: JoinHandle<()>,
}

impl Peer {
    fn start(version: u32, key_seed: [u8; 32], listen: &str) -> Peer {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
        let (listen, protocols) = (vec![listen.to_owned()], Protocols::of_version(version));
        let config = NetworkConfig { key_seed, listen, protocols, upnp: false, ..NetworkConfig::default() };
        let (network, events) = runtime.block_on(Network::start(config)).expect("a network");
        let address = runtime.block_on(network.snapshot()).expect("it runs").listen.remove(0);
        let (stop, stopped) = oneshot::channel();
        let thread = thread::spawn(move || {
            let _ = runtime.block_on(stopped);
            drop((network, events));
        });
        Peer { address, stop, thread }
    }

    fn stop(self) {
        drop(self.stop);
        self.thread.join().expect("it ends");
    }
}

#[test]
fn join_peers_and_doctor_say_who_must_upgrade() {
    for (version, code, sentence) in CASES {
        let peer = Peer::start(version, [7; 32], "/ip4/127.0.0.1/tcp/0");
        let mut node = Knack::new("node");
        node.up(&[]);
        let refused = node.run(&["--json", "join", &peer.address]).json();
        assert_eq!(refused["error"]["code"], code, "{refused}");
        assert!(text(&refused["error"]["message"]).ends_with(sentence), "{refused}");
        assert_eq!(node.json(&["node", "peers"]), json!([]));
        assert!(node.run(&["node", "peers"]).ok().stderr.contains(sentence));
        assert!(node.run(&["--json", "doctor"]).stdout.contains(sentence));
        peer.stop();
    }
}

#[test]
fn a_hubs_site_tells_its_version() {
    for (version, code, _) in CASES {
        let member = Knack::local("member");
        let mut description = json!({ "peer_id": Knack::new("hub").status()["peer_id"], "addresses": [] });
        if version > 1 {
            description["version"] = version.into();
        }
        let hub = Server::plain(move |path| match path {
            "/.well-known/knack" => Answer::json(description.to_string()),
            _ => Answer::status(404),
        });
        assert_eq!(member.run(&["--json", "hub", "use", &hub.url("")]).json()["error"]["code"], code);
    }
}

#[test]
fn a_member_and_a_partner_see_that_a_hub_must_upgrade_until_it_has() {
    let (mut hub, mut partner) = (fixture::hub("hub"), fixture::hub("partner"));
    let (member, address) = (fixture::member("member", &hub), fixture::address(&hub));
    partner.json(&["hub", "partner", &address]);
    let member_sees = |version: Option<&str>| {
        until("the member has asked her hub", || {
            member.run(&["inquiry", "inbox"]);
            (member.json(&["hub", "list"])["hubs"][0]["other_version"] == json!(version)).then_some(())
        });
    };
    partner.stop();
    hub.stop();
    let seed = Home::find(Some(hub.home().to_owned())).expect("a home").keys().expect("keys").node.seed();
    let older = Peer::start(VERSION - 1, seed, address.split("/p2p/").next().expect("an address"));
    member_sees(Some("older"));
    assert!(member.run(&["hub", "list"]).stdout.contains(CASES[0].2));
    fixture::start_hub(&mut partner);
    sees(&partner, &["hub", "partner"], "/0/other_version", "older");
    until("its operator is told", || partner.talk().contains(CASES[0].2).then_some(()));

    partner.stop();
    older.stop();
    fixture::start_hub(&mut hub);
    member_sees(None);
    fixture::start_hub(&mut partner);
    sees(&partner, &["hub", "partner"], "/0/other_version", json!(null));
}
