//! Release 0.3.0 (commit 7edfd4f, home format 8): its homes, backups, commands and socket methods keep working.
//!
//! That program wrote everything in `former/0.3.0/`; the people in it are sample data. `member` uses `hub`, where an
//! inquiry of `seeker` waits for her, and `issuer` has a pickup that nobody has collected.

use std::{
    fs,
    io::{BufRead, BufReader, Write},
    os::unix::net::UnixStream,
    process::Command,
    sync::LazyLock,
    time::{Duration, UNIX_EPOCH},
};

use serde_json::{Value, json};

use super::{FORMER, holds};
use crate::harness::{Knack, PATIENCE, clock::shifted_clock, finish, knack, until};

const HOMES: [&str; 5] = ["issuer", "holder", "seeker", "member", "hub"];
const PASSPHRASE: &str = "seven quiet rivers run uphill";
const PICKUP_CODE: &str =
    "KNACK1-2P2rrT2GA5GJYfv5HSxmFuxnEUhVMs5vhv8Cg783TJGQco7EqdLXRkZfWYvdKTFBboKjh6Q8vbBwGQXHdx";
/// When the homes were written. Their leases and messages expire, so their clocks are set back to it.
const WRITTEN_UNIX_SECONDS: i64 = 1_798_325_096;

fn fixture(name: &str) -> String {
    format!("{FORMER}/0.3.0/{name}")
}

/// The lines of a JSON Lines fixture that are about one home.
fn lines_of(file: &str, home: &str) -> Vec<Value> {
    let text = fs::read_to_string(fixture(file)).expect("a fixture");
    let lines = text.lines().map(|line| serde_json::from_str::<Value>(line).expect("JSON"));
    lines.filter(|line| line["home"] == home).collect()
}

/// A new home on the day of the release.
fn fresh(name: &str) -> Knack {
    static SECONDS_BACK: LazyLock<i64> =
        LazyLock::new(|| UNIX_EPOCH.elapsed().expect("after 1970").as_secs() as i64 - WRITTEN_UNIX_SECONDS);
    let mut home = Knack::new(name);
    home.environment = shifted_clock(&format!("{:+}s", -*SECONDS_BACK));
    home
}

/// A home of the release, on its day.
fn released(name: &str) -> Knack {
    let home = fresh(name);
    fs::remove_dir_all(home.home()).and_then(|()| fs::create_dir(home.home())).expect("an empty folder");
    let mut tar = Command::new("tar");
    tar.args(["-xzf", &fixture("homes.tar.gz"), "--strip-components=1", "-C"]).arg(home.home()).arg(name);
    finish(&mut tar).ok();
    home
}

/// A released home with its node running on a free port, without the peers of its day.
fn running(name: &str, bootstrap: &[String]) -> Knack {
    let mut home = released(name);
    home.json(&["node", "config", "unset", "bootstrap"]);
    home.up(bootstrap);
    home
}

fn address(node: &Knack) -> String {
    node.listen().iter().find(|line| line.contains("/tcp/")).expect("it listens").clone()
}

/// Asserts that the commands which are `wanted` print all that the release printed; how many they are.
#[track_caller]
fn prints_as_released(home: &Knack, wanted: impl Fn(&str) -> bool) -> usize {
    let mut compared = 0;
    for line in lines_of("printed.jsonl", &home.name) {
        let command = line["command"].as_str().expect("a command");
        if wanted(command) {
            let (mut now, then) = (home.json(&Vec::from_iter(command.split(' '))), &line["printed"]);
            // A migration adds tables.
            if let Some(bytes) = now.get_mut("store_bytes") {
                assert!(bytes.as_u64() >= then["store_bytes"].as_u64());
                bytes.clone_from(&then["store_bytes"]);
            }
            // The release counted contacted people as matches too.
            for path in ["/0/counts", "/job/counts"] {
                if let Some(counts) = now.pointer_mut(path) {
                    counts["matches"] = json!(
                        counts["matches"].as_u64().zip(counts["contacted"].as_u64()).map(|(a, b)| a + b)
                    );
                }
            }
            assert!(holds(&now, then), "{} {command}: {now:#}\ninstead of {then:#}", home.name);
            compared += 1;
        }
    }
    compared
}

#[test]
fn its_homes_print_all_that_they_printed() {
    let compared = HOMES.map(|name| prints_as_released(&released(name), |_| true));
    assert_eq!(compared.iter().sum::<usize>(), 50);
}

#[test]
fn its_issuer_opens_whole_wherever_its_first_command_was_killed() {
    for after_ms in [0, 15, 30, 60] {
        let home = released("issuer");
        let mut first = knack();
        first.envs(home.environment.clone()).arg("--home").arg(home.home()).arg("profile");
        let mut first = first.spawn().expect("it starts");
        std::thread::sleep(Duration::from_millis(after_ms));
        first.kill().and_then(|()| first.wait()).expect("it ends");
        assert!(prints_as_released(&home, |_| true) > 0);
        assert_eq!(home.json(&["credential", "portfolio", "list"]), json!([]), "the new tables are there");
    }
}

#[test]
fn its_homes_open_after_everything_in_them_has_expired() {
    for name in HOMES {
        let mut home = released(name);
        let did = home.did();
        home.environment = shifted_clock("+732d");
        let status = home.status();
        assert_eq!((&status["did"], &status["published_until"]), (&json!(did), &Value::Null), "{name}");
        prints_as_released(&home, |command| ["trust list", "profile"].contains(&command));
    }
}

#[test]
fn its_backups_are_restored() {
    let [holder, hub] = ["holder", "hub"].map(|name| {
        let (home, backup) = (fresh(name), fixture(&format!("{name}.age")));
        finish(home.command(&["node", "restore", &backup]).env("KNACK_PASSPHRASE", PASSPHRASE)).ok();
        assert_eq!(home.did(), released(name).did());
        home
    });
    let kept = ["credentials", "profile", "disclosures", "inbox"];
    assert_eq!(prints_as_released(&holder, |command| kept.contains(&command)), kept.len());
    let status = hub.json(&["hub", "status"]);
    assert!(holds(&status, &json!({"mailboxes": 1, "series": 0, "messages": 1})), "{status:#}");
}

#[test]
fn the_inquiry_that_waits_at_its_hub_is_answered() {
    let hub = running("hub", &[]);
    let member = running("member", &[]);
    // The hub has another port than on the day of the release.
    member.json(&["hub", "use", &address(&hub)]);
    let inquiry = until("the inquiry arrives", || member.json(&["inquiry", "inbox"]).get(0).cloned());
    assert!(holds(&inquiry, &json!({"role": "electrician", "name": "Werk Süd"})), "{inquiry:#}");
    member.json(&["inquiry", "accept", "1", "--contact", "mia@example.org"]);

    let seeker = running("seeker", &[address(&hub)]);
    let answered = until("the answer arrives", || {
        Some(seeker.json(&["inquiry", "show", "2"])).filter(|shown| !shown["presented"].is_null())
    });
    let proven = json!({"state": "accepted", "presented": {"holder": member.did(), "verified": true}});
    assert!(holds(&answered, &proven), "{answered:#}");
}

#[test]
fn its_pickup_code_is_collected() {
    let issuer = running("issuer", &[]);
    let mut noor = fresh("noor");
    noor.up(&[address(&issuer)]);
    until("they are connected", || (noor.status()["peers"] != 0).then_some(()));
    noor.json(&["import", PICKUP_CODE]);
    let credential = until("it is collected", || noor.json(&["credentials"]).get(0).cloned());
    assert!(credential.to_string().contains(&issuer.did()), "{credential:#}");
    assert_eq!(issuer.json(&["issuer", "pickup", "list"])[1]["holder"], noor.did());
}

#[test]
fn its_homes_are_exported_and_erased_without_a_rest() {
    for name in HOMES {
        let home = released(name);
        home.json(&["node", "config", "unset", "bootstrap"]);
        home.json(&["node", "export", "--out", &home.file("data.zip")]);
        let report = home.json(&["node", "erase", "--yes", "--force", "--wait", "0s"]);
        assert!(report["left"] == json!([]) && !home.home().exists(), "{name}: {report:#}");
    }
}

#[test]
fn its_commands_take_all_their_flags() {
    let commands = fs::read_to_string(fixture("commands.txt")).expect("a fixture");
    assert_eq!(commands.lines().count(), 201);
    for line in commands.lines() {
        let (flags, words): (Vec<&str>, Vec<&str>) =
            line.split(' ').skip(1).partition(|word| word.starts_with("--"));
        let help = finish(knack().args(&words).arg("--help")).ok().stdout;
        let mentioned = Vec::from_iter(help.split(|c: char| !c.is_ascii_alphanumeric() && c != '-'));
        for flag in flags {
            assert!(mentioned.contains(&flag), "{words:?} has lost {flag}");
        }
    }
}

/// Whether `now` has every member of `then` with the same JSON type. `null` stands for any value.
fn has_shape(now: &Value, then: &Value) -> bool {
    match (now, then) {
        (_, Value::Null) => true,
        (Value::Object(now), Value::Object(then)) => {
            then.iter().all(|(name, then)| now.get(name).is_some_and(|now| has_shape(now, then)))
        }
        (Value::Array(now), Value::Array(then)) => now.iter().zip(then).all(|(a, b)| has_shape(a, b)),
        _ => std::mem::discriminant(now) == std::mem::discriminant(then),
    }
}

/// The node's own upkeep waits for the same event, and may begin to at any time.
#[test]
fn a_second_wait_for_sought_nodes_does_not_end_the_first() {
    let node = running("holder", &[]);
    let waiting = [(); 2].map(|()| {
        let mut socket = UnixStream::connect(node.home().join("control.sock")).expect("the node listens");
        writeln!(socket, "{}", json!({"method": "await_sought", "params": {}})).expect("sent");
        socket
    });
    for socket in waiting {
        socket.set_read_timeout(Some(Duration::from_secs(1))).expect("a timeout");
        let answer = BufReader::new(socket).lines().next().and_then(Result::ok).unwrap_or_default();
        assert!(!answer.contains("node_stopped"), "{answer}");
    }
}

/// Each line has a call, and the error code or the shape of the result that a node of the release answered with.
#[test]
fn its_typed_methods_are_answered_as_its_commands_expect() {
    let mut methods = std::collections::BTreeSet::new();
    for name in ["seeker", "holder", "issuer", "hub"] {
        let node = running(name, &[]);
        for line in lines_of("methods.jsonl", name) {
            let (call, then) = (json!({"method": line["method"], "params": line["params"]}), &line["answer"]);
            methods.insert(line["method"].to_string());
            let mut socket = UnixStream::connect(node.home().join("control.sock")).expect("the node listens");
            // A method without a recorded answer waits for an event. An unknown one would be refused at once.
            let patience = if then.is_null() { Duration::from_secs(1) } else { PATIENCE };
            socket.set_read_timeout(Some(patience)).and_then(|()| writeln!(socket, "{call}")).expect("sent");
            let now = BufReader::new(socket).lines().next().and_then(Result::ok);
            let now: Value = now.map_or(Value::Null, |now| serde_json::from_str(&now).expect("JSON"));
            assert!(has_shape(&now, then), "{call}\nwas answered with {now}\ninstead of {then}");
            assert_eq!(now["err"]["code"], then["err"]["code"], "{call}: {now}");
        }
    }
    assert_eq!(methods.len(), 132);
}
