//! A hub searches for its clients, and an answer that may be partial says so. All people are sample data.

use std::sync::atomic::{AtomicUsize, Ordering};

use serde_json::json;

use super::fixture;
use crate::harness::{
    Knack,
    https::{Answer, Server},
    text, until,
};

fn home(name: &str, replica: &str) -> Knack {
    let home = Knack::new(name);
    home.run(&["node", "config", "set", "network.upnp", "false"]).ok();
    home.run(&["node", "config", "set", "keeping.replica", replica]).ok();
    home
}

#[test]
#[virtual_time]
fn a_member_finds_people_whom_her_hub_does_not_hold() {
    let (mut hub, mut ada, mut member) = (home("hub", "none"), home("ada", "cells"), home("member", "cells"));
    std::fs::write(hub.home().join("hub.toml"), "name = \"Sample guild\"\n").expect("written");
    fixture::start_hub(&mut hub);
    ada.json(&["profile", "--claim", "rust=4"]);
    fixture::start_employer(&mut ada, &hub);
    ada.json(&["publish", "--for", "24h"]);
    fixture::start_member(&mut member);
    assert_eq!(member.json(&["hub", "use", &fixture::address(&hub)])["hub"]["label"], "Sample guild");

    let report =
        until("the member finds Ada", || Some(member.query("rust")).filter(|r| r["results"] != json!([])));
    assert_eq!(report["results"][0]["view"], ada.view(), "{report:#}");
    assert_eq!(report["hubs"][0]["label"], "Sample guild");
    assert_eq!(hub.status()["index"]["summaries"], 0);
    // The hub gathers by stated claims; the member's own node demands the proof.
    assert_eq!(member.query("rust tier:issuer")["results"], json!([]));

    // No shard has everybody for a query without a skill.
    let said = member.run(&["query", "zzyzx", "--deadline", "20s", "--verbose"]).ok();
    assert!(
        said.stdout.starts_with("nobody found") && said.stdout.contains("which sees your queries"),
        "{said:?}"
    );
    let limit = "people may be missing: hub Sample guild searched for you, but did not reach all";
    assert!(said.stderr.contains(limit), "{said:?}");

    hub.stop();
    let report = member.query("rust");
    assert_eq!(json!([report["partial"], report["hubs"][0]["outcome"]]), json!([true, "unreachable"]));
}

#[test]
fn a_client_waits_as_long_as_a_busy_hub_asks_and_gives_up_when_that_is_too_long() {
    let member = home("member", "none");
    member.run(&["node", "config", "set", "fetch.allow_loopback", "true"]).ok();
    let description =
        json!({ "peer_id": text(&member.status()["peer_id"]), "addresses": [], "name": "", "contact": "" });
    let asked = AtomicUsize::new(0);
    let hub = Server::plain(move |path| match path {
        "/hub/2" if asked.fetch_add(1, Ordering::Relaxed) == 0 => {
            Answer::status(503).with("retry-after", "1")
        }
        "/hub/2" => Answer::status(429).with("retry-after", "3600"),
        _ => Answer::json(description.to_string()),
    });
    assert_eq!(member.run(&["--json", "hub", "use", &hub.url("")]).json()["error"]["code"], "hub_busy");
    assert_eq!(hub.requests().iter().filter(|got| got.target == "/hub/2").count(), 2);
}
