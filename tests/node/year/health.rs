//! What the operator learns of a hub in trouble: by e-mail, the log, `/healthz`, the console and the metrics.

use std::sync::{Arc, Mutex};

use axum::http::Request;
use knackmesh::Client;
use knackmesh_cli::internals::warning_log;
use tracing::subscriber::DefaultGuard;
use tracing_subscriber::util::SubscriberInitExt;

use super::*;
use crate::harness::until;
use knackmesh_node::api::admin::GetMetrics;

const ALERT: &str = "needs attention";
const MINUTE: Duration = Duration::from_secs(60);

/// The default log of the nodes on this thread.
struct Log {
    lines: Arc<Mutex<Vec<String>>>,
    _guard: DefaultGuard,
    /// With a single subscriber, `tracing` lets the thread of another test disable an event for all.
    _second: tracing::Dispatch,
}

impl Log {
    fn start() -> Log {
        let lines = Arc::<Mutex<Vec<String>>>::default();
        let (written, _second) = (lines.clone(), tracing::Dispatch::new(warning_log(|_| {})));
        let log = warning_log(move |line| written.lock().expect("no panic").push(line.to_owned()));
        Log { lines, _guard: log.set_default(), _second }
    }

    /// Since the last call there was one line for each of these parts, and no other.
    #[track_caller]
    fn has_only(&self, parts: &[&str]) {
        let mut lines = std::mem::take(&mut *self.lines.lock().expect("no panic"));
        // These depend on the machine.
        lines.retain(|line| !["phone app", "open files"].iter().any(|part| line.contains(part)));
        let is_same =
            lines.len() == parts.len() && lines.iter().zip(parts).all(|(line, part)| line.contains(part));
        assert!(is_same, "{lines:#?}");
    }
}

pub fn healthz() -> (u16, String) {
    let request = Request::get("https://localhost:8443/healthz").header("accept", "text/html");
    let response = world::request(request.body(Vec::new()).expect("a request"));
    (response.status().as_u16(), String::from_utf8_lossy(response.body()).into_owned())
}

/// Lets minutes pass, in which an uptime monitor asks.
fn monitor(minutes: u32) {
    for _ in 0..minutes {
        healthz();
        world::sleep(MINUTE);
    }
}

fn metric(hub: &Knack, name: &str) -> u64 {
    let client = Client::open(hub.home()).expect("a home");
    let all = world::block_on(async { client.call(GetMetrics {}).await }).expect("metrics");
    let value = all.lines().find_map(|line| line.strip_prefix(&format!("knack_hub_{name} "))?.parse().ok());
    value.unwrap_or_else(|| panic!("no {name} in {all}"))
}

#[track_caller]
fn assert_health(hub: &Knack, is_healthy: bool) {
    let (code, status, body) = if is_healthy { (0, 200, "ok\n") } else { (1, 503, "failing\n") };
    let doctor = hub.run(&["doctor"]);
    assert_eq!(doctor.code, Some(code), "{}", doctor.stdout);
    assert_eq!(healthz(), (status, body.to_owned()));
    assert_eq!(metric(hub, "healthy"), u64::from(is_healthy));
}

#[test]
#[virtual_time]
fn an_hour_without_storage_is_one_line_and_one_e_mail_also_across_a_restart() {
    let (log, (mut guild, mut console)) = (Log::start(), Association::found());
    let (folder, away) = (guild.hub.file("backups"), guild.hub.file("away"));
    monitor(2);
    assert_health(&guild.hub, true);
    assert!(metric(&guild.hub, "backup_timestamp_seconds") >= world::START.unix_ms() / 1000);
    assert_eq!(metric(&guild.hub, "mails_sent_total"), 2, "the test e-mail, and the operator's code");
    log.has_only(&[]);

    fs::rename(&folder, &away).expect("moved");
    guild.hub.json(&["hub", "invite"]);
    world::sleep(MINUTE + Duration::from_secs(5));
    assert!(guild.mail.unread(OFFICE, ALERT).expect("an alert").text.contains(&folder));
    monitor(20);
    assert_health(&guild.hub, false);
    assert!(metric(&guild.hub, "replica_lag_seconds") > 15 * 60);
    console.follow("Overview").sees("Recent changes are not backed up");
    log.has_only(&["WARN the hub needs attention: hub-"]);
    guild.hub.stop();
    // A stop has its own warning, since it leaves changes that only this disk holds.
    log.lines.lock().expect("no panic").retain(|line| !line.contains("when the hub starts"));
    guild.hub.up(&[]);
    monitor(40);
    log.has_only(&[]);

    fs::rename(&away, &folder).expect("moved");
    monitor(15);
    assert_health(&guild.hub, true);
    assert_eq!(metric(&guild.hub, "replica_lag_seconds"), 0);
    log.has_only(&["the hub has recovered: backup storage"]);
    console.follow("Overview").sees("The last problem ended");
    world::advance(8);
    assert_eq!(guild.days_of(OFFICE, ALERT), [0]);
}

#[test]
#[virtual_time]
fn a_lasting_fault_is_reminded_of_weekly() {
    let (guild, _console) = Association::found();
    // Until a restart, the hub's site answers at the new name of the workspaces.
    guild.hub.json(&["node", "config", "set", "hub.workspaces.domain", "desk.localhost"]);
    monitor(3);
    assert_health(&guild.hub, false);
    assert!(guild.mail.read(OFFICE, ALERT).text.contains("keep the Host header"));
    world::advance(16);
    assert_eq!(guild.days_of(OFFICE, ALERT), [0, 7, 14]);
}

#[test]
#[virtual_time]
fn a_workspace_with_another_key_does_not_start_and_is_named() {
    let (log, (mut guild, mut console)) = (Log::start(), Association::found());
    guild.open_workspace(&mut console, "Sample Bakery", RECRUITER, false);
    let id = text(&guild.hub.json(&["hub", "workspace", "list"])[0]["id"]);
    let keys = guild.hub.home().join("workspaces").join(&id).join("keys");
    let (other, intact) = (Knack::new("other"), guild.hub.file("keys"));
    monitor(1);
    guild.hub.stop();
    fs::rename(&keys, &intact).expect("moved");
    fs::rename(other.home().join("keys"), &keys).expect("moved");
    guild.hub.up(&[]);
    monitor(3);
    assert_health(&guild.hub, false);
    assert_eq!(["workspaces", "workspaces_stopped"].map(|name| metric(&guild.hub, name)), [2, 1]);
    assert!(guild.mail.read(OFFICE, ALERT).text.contains(&format!("{id} has other keys")));
    console.follow("Overview").sees("A workspace is not running");

    fs::remove_dir_all(&keys).expect("removed");
    fs::rename(&intact, &keys).expect("moved");
    monitor(3);
    assert_health(&guild.hub, true);
    log.has_only(&[&id, "the hub has recovered: workspaces"]);
}

#[test]
#[virtual_time]
fn warnings_are_not_repeated_and_name_nobody() {
    let log = Log::start();
    let error =
        "<ada@example.org> at 192.0.2.7:4001,\ndid:web:ada.example and https://guild.example/c/key failed";
    for _ in 0..2 {
        for attempt in 0..100 {
            tracing::warn!(target: "knackmesh_node", %error, person = "Ada Sample", attempt, "not saved");
            tracing::warn!(target: "knackmesh_store", %error, "the same cause");
            tracing::warn!(target: "libp2p_swarm", "of a library");
            tracing::info!(target: "knackmesh_node", "a detail");
        }
        assert!(log.lines.lock().expect("no panic")[0].ends_with("failed"));
        log.has_only(&["WARN not saved: [redacted] at [redacted] [redacted] and [redacted] failed"]);
        world::sleep(61 * MINUTE);
    }
}

#[test]
fn a_hub_without_an_operator_says_so_and_its_service_stops_only_for_invalid_settings() {
    let mut hub = Knack::new("hub");
    hub.json(&["node", "config", "set", "network.upnp", "false"]);
    fs::write(hub.home().join("hub.toml"), "").expect("written");
    hub.up(&[]);
    until("the warning", || hub.talk().contains("WARN nobody is e-mailed when a check fails").then_some(()));

    let exits = |hub: &Knack| [&["up"][..], &["up", "--supervised"]].map(|args| hub.run(args).code);
    assert_eq!(exits(&hub), [Some(1), Some(75)], "the home is in use");
    hub.stop();
    fs::write(hub.home().join("hub.toml"), "nmae = 1").expect("written");
    assert_eq!(exits(&hub), [Some(1), Some(1)]);
    let unit = include_str!("../../../src/client/hub/knackmesh-hub.service.in");
    assert!(unit.contains(" --supervised\n") && unit.contains("\nRestartPreventExitStatus=1 2\n"));
}
