//! Joining a network: by an invitation that stays good, and what is said when nobody answers.

use std::process::Stdio;

use crate::harness::{Knack, machine::signal, text, until};

/// Has the node listen on loopback alone, at the port that `init` drew for it.
fn on_loopback(home: &Knack) {
    home.run(&["node", "config", "set", "network.upnp", "false"]).ok();
    let drawn = home.json(&["node", "config", "show"])["listen"].clone();
    let drawn: Vec<String> = drawn.as_array().expect("addresses").iter().map(text).collect();
    assert!(
        drawn.iter().all(|address| !address.contains("/udp/0") && !address.contains("/tcp/0")),
        "{drawn:?}"
    );
    let near = drawn.iter().filter(|address| address.starts_with("/ip4/0.0.0.0/"));
    let near: Vec<String> =
        near.map(|address| format!("{:?}", address.replace("0.0.0.0", "127.0.0.1"))).collect();
    assert_eq!(near.len(), 2, "QUIC and TCP: {drawn:?}");
    home.run(&["node", "config", "set", "listen", &format!("[{}]", near.join(","))]).ok();
}

fn company(home: &Knack) {
    until(&format!("{} is connected", home.name), || (home.status()["peers"] == 1).then_some(()));
}

#[test]
fn two_homes_that_joined_by_an_invitation_meet_again_after_both_restarted() {
    let [mut ada, mut ben] = Knack::cast(["ada", "ben"]);
    on_loopback(&ada);
    on_loopback(&ben);
    assert!(ada.run(&["invite"]).stderr.contains("knack up"), "an invitation needs a node");
    ada.up_with(&[]);

    let invitation = ada.json(&["invite"]);
    assert_eq!(invitation["works_for"], "machine");
    let line = text(&invitation["invite"]);
    let join: Vec<&str> = line.split_whitespace().skip(1).collect();
    let joined = ben.run(&join).ok();
    assert_eq!(joined.stdout, "joined: 1 node\n");
    assert!(ada.run(&["invite", "--qr"]).ok().stdout.lines().count() > 20, "a picture");

    ben.up_with(&[]);
    company(&ada);
    company(&ben);
    ada.stop();
    ben.stop();
    ben.up_with(&[]);
    ada.up_with(&[]);
    company(&ada);
    company(&ben);
}

#[test]
fn joining_where_nobody_answers_says_so_and_exits_with_6() {
    let home = Knack::new("home");
    on_loopback(&home);
    let outcome = home.run(&["join", &crate::harness::machine::reserved_address()]);
    assert_eq!(outcome.code, Some(6), "{outcome:?}");
    assert!(outcome.stderr.contains("nobody answers"), "{outcome:?}");
    let outcome = home.run(&["join", "a friend"]);
    assert_eq!(outcome.code, Some(2), "{outcome:?}");
    assert!(outcome.stderr.contains("knack invite"), "{outcome:?}");
}

#[test]
fn settings_are_changed_by_key_and_a_wrong_value_changes_nothing() {
    let home = Knack::new("home");
    let file = home.home().join("config.toml");
    home.run(&["node", "config", "set", "network.upnp", "true"]).ok();
    assert_eq!(home.json(&["node", "config", "show"])["network"]["upnp"], true);
    home.run(&["node", "config", "unset", "network.upnp"]).ok();
    assert_eq!(home.json(&["node", "config", "show"])["network"]["upnp"], false);
    let before = std::fs::read_to_string(&file).expect("the settings");
    for (key, value) in [("network.upnp", "perhaps"), ("network.unp", "true"), ("listen", "everywhere")] {
        let outcome = home.run(&["node", "config", "set", key, value]);
        assert_eq!(outcome.code, Some(2), "{key} {value}: {outcome:?}");
    }
    assert_eq!(std::fs::read_to_string(&file).expect("the settings"), before);
}

#[test]
fn a_count_of_one_has_a_singular_noun() {
    let (mut ada, mut ben) = (Knack::new("ada"), Knack::new("ben"));
    ada.up(&[]);
    ben.up(ada.listen());
    ben.json(&["profile", "--claim", "nurse"]);
    let mut said = ben.run(&["publish", "--for", "24h"]).ok().stdout;
    ada.knows(1);
    for command in [&["query", "nurse"][..], &["status"], &["doctor"]] {
        said += &ada.run(&[command, &["--verbose"]].concat()).stdout;
    }
    let (whole, status) = (ada.run(&["query", "nurse"]).ok(), ada.run(&["status"]).stdout);
    assert!(
        whole.stderr == "Work like nurse responsible for general care.\n"
            && !whole.stdout.contains("coverage"),
        "{whole:?}"
    );
    assert!(!status.contains("did:") && ada.run(&["whoami"]).stdout.contains(&ada.did()), "{status}");
    for singular in
        ["1 claim ", "asked 1 node:", "own index 1 summary,", "1 summary;", "1 summary, as in the store"]
    {
        assert!(said.contains(singular), "{singular}: {said}");
    }
    for plural in ["skills", "nodes", "summaries", "credentials", "addresses", "connected nodes"] {
        assert!(!said.contains(&format!(" 1 {plural}")), "{plural}: {said}");
    }
}

#[test]
fn only_a_node_without_peers_is_told_to_join_when_nobody_answers_its_search() {
    let [mut ada, ben] = Knack::cast(["ada", "ben"]);
    on_loopback(&ada);
    on_loopback(&ben);
    ada.up_with(&[]);
    let search = || ada.run(&["query", "rust", "--deadline", "1s"]);
    assert!(search().stderr.contains("`knack join"));

    let mut up = ben.command(&["up", "--bootstrap", &ada.listen()[0]]);
    let mut node = up.stdout(Stdio::null()).stderr(Stdio::null()).spawn().expect("it starts");
    company(&ada);
    signal("STOP", node.id());
    let unanswered = search();
    node.kill().and_then(|()| node.wait()).expect("it ends");
    assert!(
        unanswered.code == Some(6) && unanswered.stderr.contains("no connected node answered"),
        "{unanswered:?}"
    );
}
