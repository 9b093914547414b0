//! A members-only hub shows its members to those whom it has admitted, and nobody else learns of them. All people are sample data.

use std::fs;

use knackmesh::{
    network::{Command, Event, Network, NetworkConfig},
    node::now,
};
use knackmesh_protocol::{
    hub::{
        request::{self, Action, Denial, Order},
        sealed::Sealed,
    },
    id::NodeId,
    key::SecretKey,
    message::{Frame, Refusal, Response, Scope},
    query,
    request::{Request, TypedRequest},
    vocabulary::Vocabulary,
};
use serde_json::json;

use super::fixture;
use crate::{
    harness::{Knack, text, until},
    pair::{INQUIRE, sees},
};

const ADVERT: &str = "Registered Nurse\n\nYour profile\n- Carry out wound care\n";
const NURSE: &str = "nurse responsible for general care=3";

fn set_audience(hub: &Knack, audience: &str) {
    fs::write(hub.home().join("hub.toml"), format!("name = \"Sample guild\"\naudience = \"{audience}\"\n"))
        .expect("written");
}

fn invitation(hub: &Knack, options: &[&str]) -> String {
    let code = text(&hub.json(&[&["hub", "invite"], options].concat())["code"]);
    format!("{}#{code}", fixture::address(hub))
}

fn peer_id(home: &Knack) -> NodeId {
    text(&home.status()["peer_id"]).parse().expect("a peer id")
}

/// Sends the hub each kind of request about its members, from a node that it has not admitted.
fn assert_refuses_a_stranger(hub: &Knack, member: &Knack) {
    let (node, address, view) = (peer_id(hub), fixture::address(hub), member.view());
    tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime").block_on(async {
        let config =
            NetworkConfig { key_seed: [9; 32], discovery: false, upnp: false, ..NetworkConfig::default() };
        let (network, mut events) = Network::start(config).await.expect("a network");
        let mut ask = async |bytes: Vec<u8>| {
            let (peer, addresses) = (node.clone(), vec![address.clone()]);
            network.send(Command::Request { token: 1, peer, addresses, bytes }).await.expect("sent");
            loop {
                if let Event::Response { result, .. } = events.recv().await.expect("an event") {
                    return result.expect("a response");
                }
            }
        };
        let rust = query::parse("rust", &Vocabulary::sample(), now()).expect("a query").query;
        let frame = Frame::new(vec![0x61, 0, 0, 2, 0]).expect("a frame");
        for request in [
            Request::find(rust, 50),
            Request::reconcile(now(), frame.clone()),
            Request::Reconcile { as_of: now(), frame, scope: Scope::Withdrawals },
            Request::Fetch { ids: Vec::new() },
        ] {
            assert_eq!(
                Response::decode(&ask(request.encode()).await),
                Ok(Response::Refused(Refusal::NotKept))
            );
        }
        let read = |bytes: Vec<u8>| request::Request::read_response(&bytes).expect("an answer");
        let request::Response::Info(info) = read(ask(request::Request::Info.to_request()).await) else {
            panic!("no information about the hub");
        };
        let put = Action::Put {
            member: view.parse().expect("a key"),
            message: Sealed::from_bytes(vec![0; 4096]).expect("a size class"),
            until: None,
        };
        let order =
            Order::sign(&SecretKey::from_seed([8; 32]), node.clone(), info.challenge, put).expect("small");
        let answer = read(ask(request::Request::Order(order).to_request()).await);
        assert_eq!(answer, request::Response::Denied(Denial::NotMember));
        network.shutdown().await;
    });
}

#[test]
fn only_an_admitted_employer_finds_and_contacts_a_member() {
    let [mut hub, mut member, mut employer, mut stranger] =
        Knack::cast(["hub", "member", "employer", "stranger"]);
    set_audience(&hub, "members");
    fixture::start_hub(&mut hub);
    member.json(&["profile", "--claim", "rust=4", "--claim", "wound care=3", "--claim", NURSE]);
    fixture::start_member(&mut member);
    let for_members = invitation(&hub, &[]);
    assert_eq!(member.json(&["join", &for_members])["hub"]["role"], "first");
    member.json(&["publish"]);
    hub.knows(1);
    let view = member.view();

    employer.up(&[]);
    assert!(employer.run(&["hub", "join", &for_members]).stderr.contains("not an invitation for employers"));
    assert_eq!(employer.json(&["join", &invitation(&hub, &["--employer"])])["name"], "Sample guild");
    // Both remember it.
    for home in [&mut employer, &mut hub] {
        home.stop();
    }
    fixture::start_hub(&mut hub);
    employer.up(&[]);
    stranger.up(&[employer.listen(), &[fixture::address(&hub)]].concat());
    until("the stranger is connected to both", || (stranger.status()["peers"].as_u64()? >= 2).then_some(()));

    assert_eq!(until("the employer finds the member", || employer.finds("rust").pop()), view);
    employer.json(&INQUIRE);
    fs::write(employer.file("advert.txt"), ADVERT).expect("written");
    employer.json(&["job", "save", &employer.file("advert.txt")]);
    sees(&employer, &["job", "saved"], "/0/counts/matches", 1);
    member.stop();
    fixture::start_member(&mut member);
    sees(&member, &["inquiry", "inbox"], "/0/role", "Engineer");
    assert_eq!(member.finds("rust"), std::slice::from_ref(&view));

    let report = stranger.query("rust");
    assert_eq!(json!([report["results"], report["coverage"]["largest_index"]]), json!([[], 0]), "{report:#}");
    assert_ne!(stranger.run(&["node", "lookup", &view]).code, Some(0));
    assert_refuses_a_stranger(&hub, &member);
    for home in [&employer, &stranger] {
        assert_eq!(home.status()["index"]["summaries"], 0);
    }

    member.json(&["inquiry", "accept", "1", "--bare", "--contact", "ada@example.org"]);
    employer.stop();
    employer.up(&[]);
    sees(&employer, &["inquiry", "show", "1"], "/state", "accepted");
    assert_eq!(employer.json(&["shortlist", "add", "--inquiry", "1"])[0]["consent"], true);

    // What was signed for members does not become public with the hub.
    hub.stop();
    set_audience(&hub, "network");
    fixture::start_hub(&mut hub);
    hub.knows(0);
    assert!(hub.finds("rust").is_empty());
}
