//! Releases from 0.3.0 on: their homes and backups open whole. The commands and HTTP API of the latest keep working.
//!
//! Those programs wrote everything in `former/VERSION/`; the people, keys and passwords are sample data. In each,
//! `member` uses `hub`, where an inquiry of `seeker` waits for her, and `issuer` has a pickup that nobody has collected.
//! 0.4.0 adds `guild`, a hub with a web site, and its users `college`, `worker` and `firm`. 0.5.0 adds `association`, a hub
//! with workspaces, and its members. The name of the folder in which homes were written was replaced by `/srv/sample/knack-VERSION`.
//! `tests/node/year/released.rs` runs the `association` of 0.6.0.

mod hosted;
mod partners;
mod records;
mod samples;
mod upgrade;

use std::{
    collections::BTreeSet,
    fs,
    io::{BufRead, BufReader, Write},
    net::TcpListener,
    os::unix::net::UnixStream,
    process::Command,
    sync::{Arc, OnceLock},
    time::{Duration, UNIX_EPOCH},
};

use serde_json::{Value, json};

use super::{FORMER, holds};
use crate::{
    api::script::Script,
    harness::{Knack, clock::shifted_clock, finish, knack, until},
};

const PASSPHRASE: &str = "seven quiet rivers run uphill";

struct Release {
    version: &'static str,
    homes: &'static [&'static str],
    /// The person's home of which there is a backup, besides that of `hub`.
    backed_up: &'static str,
    /// Commands that print the same after its restore. Fetched status lists are not backed up.
    restored: [&'static str; 4],
    /// When the homes were written. Their leases and messages expire, so their clocks are set back to it.
    written_unix_seconds: i64,
    seconds_back: OnceLock<i64>,
    /// How many outputs its fixtures have.
    outputs: usize,
}

const THIRTEEN_HOMES: &[&str] = &[
    "issuer",
    "holder",
    "seeker",
    "member",
    "hub",
    "college",
    "worker",
    "firm",
    "guild",
    "association",
    "ada",
    "ben",
    "eva",
];

static RELEASES: [Release; 4] = [
    // Commit 7edfd4f, home format 8.
    Release {
        version: "0.3.0",
        homes: &["issuer", "holder", "seeker", "member", "hub"],
        backed_up: "holder",
        restored: ["credential list", "profile", "credential disclosures", "inquiry inbox"],
        written_unix_seconds: 1_798_325_096,
        seconds_back: OnceLock::new(),
        outputs: 50,
    },
    // Commit 51af3b5, home format 9.
    Release {
        version: "0.4.0",
        homes: &["issuer", "holder", "seeker", "member", "hub", "college", "worker", "firm", "guild"],
        backed_up: "worker",
        restored: ["profile", "--profile evenings profile", "hub list", "inquiry interview 1"],
        written_unix_seconds: 1_798_634_267,
        seconds_back: OnceLock::new(),
        outputs: 77,
    },
    // Commit 6f4a510, home format 9.
    Release {
        version: "0.5.0",
        homes: THIRTEEN_HOMES,
        backed_up: "worker",
        restored: ["profile", "--profile evenings profile", "hub list", "inquiry interview 1"],
        written_unix_seconds: 1_798_815_541,
        seconds_back: OnceLock::new(),
        outputs: 89,
    },
    // Commit 8dcebda5, home format 10.
    Release {
        version: "0.6.0",
        homes: THIRTEEN_HOMES,
        backed_up: "worker",
        restored: ["profile", "--profile evenings profile", "hub list", "inquiry interview 1"],
        written_unix_seconds: 1_799_402_777,
        seconds_back: OnceLock::new(),
        outputs: 90,
    },
];
static FIRST_WITH_WORKSPACES: &Release = &RELEASES[2];
static LATEST: &Release = &RELEASES[3];

impl Release {
    fn fixture(&self, name: &str) -> String {
        format!("{FORMER}/{}/{name}", self.version)
    }

    fn read(&self, name: &str) -> String {
        fs::read_to_string(self.fixture(name)).expect("a fixture").trim_end().to_owned()
    }

    /// The lines of a JSON Lines fixture that are about one home.
    fn lines_of(&self, file: &str, home: &str) -> Vec<Value> {
        let text = self.read(file);
        let lines = text.lines().map(|line| serde_json::from_str::<Value>(line).expect("JSON"));
        lines.filter(|line| line["home"] == home).collect()
    }

    /// The environment of a process that runs some days after the release.
    fn clock(&self, days: i64) -> Vec<(&'static str, String)> {
        let now = || UNIX_EPOCH.elapsed().expect("after 1970").as_secs() as i64;
        let back = self.seconds_back.get_or_init(|| now() - self.written_unix_seconds);
        shifted_clock(&format!("{:+}s", days * 86_400 - back))
    }

    /// A new home on the day of the release.
    fn fresh(&self, name: &str) -> Knack {
        let mut home = Knack::new(name);
        home.environment = self.clock(0);
        home
    }

    /// A home of the release, on its day.
    fn home(&self, name: &str) -> Knack {
        self.unpack("homes.tar.gz", name)
    }

    fn unpack(&self, archive: &str, name: &str) -> Knack {
        let home = self.fresh(name);
        fs::remove_dir_all(home.home()).and_then(|()| fs::create_dir(home.home())).expect("an empty folder");
        let mut tar = Command::new("tar");
        tar.args(["-xzf", &self.fixture(archive), "--strip-components=1", "-C"]).arg(home.home());
        finish(tar.arg(name)).ok();
        home
    }

    /// A home with its node running.
    fn running(&self, name: &str, bootstrap: &[String]) -> Knack {
        let mut home = self.home(name);
        self.start(&mut home, bootstrap);
        home
    }

    /// Starts a node on free ports, without the peers, the mail relay and the backup folder of its day.
    fn start(&self, home: &mut Knack, bootstrap: &[String]) {
        home.json(&["node", "config", "unset", "bootstrap"]);
        if ["guild", "association"].contains(&home.name.as_str()) {
            home.json(&["node", "config", "unset", "network.announce"]);
            let file = home.home().join("hub.toml");
            let mut settings: toml::Table =
                fs::read_to_string(&file).expect("settings").parse().expect("TOML");
            settings.retain(|section, _| !["https", "mail", "backup"].contains(&section));
            let [cert, key] = ["cert.pem", "key.pem"].map(|name| self.fixture(name));
            let https = format!("[https]\nlisten = '127.0.0.1:0'\ncert = {cert:?}\nkey = {key:?}\n");
            fs::write(file, format!("{settings}{https}")).expect("written");
        }
        home.up(bootstrap);
    }

    /// Asserts that the commands which are `wanted` print all that the release printed; how many they are.
    #[track_caller]
    fn prints_as_released(&self, home: &Knack, wanted: impl Fn(&str) -> bool) -> usize {
        let mut compared = 0;
        for line in self.lines_of("printed.jsonl", &home.name) {
            let command = line["command"].as_str().expect("a command");
            if wanted(command) {
                let (mut now, then) = (home.json(&Vec::from_iter(command.split(' '))), &line["printed"]);
                // A migration adds tables.
                let workspaces = ["/0/bytes", "/1/bytes", "/2/bytes"]
                    .into_iter()
                    .filter(|_| command == "hub workspace list");
                for path in workspaces.chain(["/store_bytes"]) {
                    if let Some((bytes, before)) = now.pointer_mut(path).zip(then.pointer(path)) {
                        assert!(bytes.as_u64() >= before.as_u64());
                        bytes.clone_from(before);
                    }
                }
                // An area is shorter as a field than it was as a claim, and a claim without its level.
                let has_lost_level = with_former_levels(&mut now, then);
                if command.ends_with("preview") && (has_lost_level || now["content"].get("area").is_some()) {
                    assert!(now["bytes"].as_u64() < then["bytes"].as_u64());
                    now["bytes"].clone_from(&then["bytes"]);
                }
                // These are the program's, and not the home's.
                if let Some((names, before)) = now.pointer_mut("/protocols").zip(then.pointer("/protocols")) {
                    assert_eq!(names["rpc"], "/knack/rpc/2");
                    names.clone_from(before);
                }
                // So is the default budget, which holds as many summaries although these have words.
                let disk = "/budget/disk_mb";
                if let Some((mb, before)) = now.pointer_mut(disk).zip(then.pointer(disk)) {
                    assert_eq!((mb.as_u64(), before.as_u64()), (Some(800), Some(500)));
                    mb.clone_from(before);
                }
                // An e-mail that waits for its next try is dated by the clock.
                if let Some((at, before)) = now.pointer_mut("/3/mail/at").zip(then.pointer("/3/mail/at")) {
                    at.clone_from(before);
                }
                // 0.3.0 counted contacted people as matches too.
                for path in ["/0/counts", "/job/counts"] {
                    if let Some(counts) = now.pointer_mut(path).filter(|_| self.version == "0.3.0") {
                        counts["matches"] = json!(
                            counts["matches"].as_u64().zip(counts["contacted"].as_u64()).map(|(a, b)| a + b)
                        );
                    }
                }
                with_former_deletions(&mut now, then);
                assert!(
                    holds(&now, then),
                    "{} {} {command}: {now:#}\ninstead of {then:#}",
                    self.version,
                    home.name
                );
                compared += 1;
            }
        }
        compared
    }
}

/// A self-declared level 3 of an earlier release may be invented, and is gone. Returns whether there was one.
fn with_former_levels(now: &mut Value, then: &Value) -> bool {
    let is_own_word = then["tier"].as_str().is_none_or(|tier| tier == "claimed");
    let mut has_lost = now.is_object() && is_own_word && then["level"] == 3 && now["level"].is_null();
    if has_lost {
        now["level"] = json!(3);
    }
    // So is that level in the reason of a gap's row.
    if then["because"] == "you have 3 (claimed)" && now["because"] == "you have it (claimed)" {
        now["because"] = then["because"].clone();
    }
    // An earlier release printed the weight of an earlier occupation as its level.
    if now["level"].is_null() && now["weight"].is_u64() && now["weight"] == then["level"] {
        now["level"] = then["level"].clone();
    }
    match now {
        Value::Array(all) => {
            all.iter_mut().enumerate().for_each(|(at, one)| has_lost |= with_former_levels(one, &then[at]))
        }
        Value::Object(all) => {
            all.iter_mut().for_each(|(key, one)| has_lost |= with_former_levels(one, &then[key]))
        }
        _ => {}
    }
    has_lost
}

/// Earlier releases counted a retention period differently in each party's home. Such a time must still be there.
fn with_former_deletions(now: &mut Value, then: &Value) {
    let is_applicant = then.get("kept_until").is_some() && then["kept_until"] == then["consent_until"];
    for path in
        ["/retention/until", "/kept_until"].into_iter().chain(is_applicant.then_some("/consent_until"))
    {
        if let Some((at, before)) = now.pointer_mut(path).zip(then.pointer(path)) {
            assert_eq!(at.is_string(), before.is_string(), "{path}");
            at.clone_from(before);
        }
    }
    match now {
        Value::Array(all) => {
            all.iter_mut().enumerate().for_each(|(at, one)| with_former_deletions(one, &then[at]))
        }
        Value::Object(all) => all.iter_mut().for_each(|(key, one)| with_former_deletions(one, &then[key])),
        _ => {}
    }
}

/// Every home's name, with its release.
fn homes() -> impl Iterator<Item = (&'static Release, &'static str)> {
    RELEASES.iter().flat_map(|release| release.homes.iter().map(move |name| (release, *name)))
}

fn address(node: &Knack) -> String {
    node.listen().iter().find(|line| line.contains("/tcp/")).expect("it listens").clone()
}

/// The hub has another port than on the day of the release.
#[track_caller]
fn use_again(member: &Knack, options: &[&str], hub: &Knack) {
    member.json(&[options, &["hub", "use", &address(hub)]].concat());
}

/// The web site of a running hub.
struct Site {
    browser: ureq::Agent,
    port: String,
}

impl Site {
    fn of(hub: &Knack) -> Site {
        let port = until("the site listens", || {
            Some(hub.talk().split_once("web server listens on 127.0.0.1:")?.1.split_once('\n')?.0.to_owned())
        });
        // The certificate is valid on the day of the release, and this process has today's clock.
        let tls = ureq::tls::TlsConfig::builder().disable_verification(true);
        let tls = tls.unversioned_rustls_crypto_provider(Arc::new(rustls::crypto::ring::default_provider()));
        let config = ureq::Agent::config_builder().tls_config(tls.build()).proxy(None);
        Site { browser: config.http_status_as_error(false).build().into(), port }
    }

    /// The URL of a path, or of a link that has the port of its day.
    fn url(&self, link: &str) -> String {
        let path =
            link.trim_start_matches("https://localhost:").trim_start_matches(|c: char| c.is_ascii_digit());
        format!("https://localhost:{}{path}", self.port)
    }

    fn page(&self, link: &str, headers: &[(&str, &str)]) -> String {
        let request = headers
            .iter()
            .fold(self.browser.get(self.url(link)), |request, (name, value)| request.header(*name, *value));
        request.call().expect("an answer").body_mut().read_to_string().expect("text")
    }
}

#[test]
fn their_homes_print_all_that_they_printed() {
    for release in &RELEASES {
        let compared =
            release.homes.iter().map(|name| release.prints_as_released(&release.home(name), |_| true));
        assert_eq!(compared.sum::<usize>(), release.outputs);
    }
}

#[test]
fn an_issuer_opens_whole_wherever_its_migration_was_killed() {
    let release = &RELEASES[0];
    for after_ms in [0, 15, 30, 60] {
        let home = release.home("issuer");
        let mut first = knack();
        first.envs(home.environment.clone()).arg("--home").arg(home.home()).arg("profile");
        let mut first = first.spawn().expect("it starts");
        std::thread::sleep(Duration::from_millis(after_ms));
        first.kill().and_then(|()| first.wait()).expect("it ends");
        assert!(release.prints_as_released(&home, |_| true) > 0);
        assert_eq!(home.json(&["credential", "portfolio", "list"]), json!([]), "the new tables are there");
    }
}

#[test]
fn their_homes_open_after_everything_in_them_has_expired() {
    for (release, name) in homes() {
        let mut home = release.home(name);
        let did = home.did();
        home.environment = shifted_clock("+732d");
        let status = home.status();
        assert_eq!((&status["did"], &status["published_until"]), (&json!(did), &Value::Null), "{name}");
        release.prints_as_released(&home, |command| ["trust list", "profile"].contains(&command));
    }
}

#[test]
fn their_backups_are_restored() {
    for release in &RELEASES {
        let [person, hub] = [release.backed_up, "hub"].map(|name| {
            let (home, backup) = (release.fresh(name), release.fixture(&format!("{name}.age")));
            finish(home.command(&["node", "restore", &backup]).env("KNACK_PASSPHRASE", PASSPHRASE)).ok();
            assert_eq!(home.did(), release.home(name).did());
            home
        });
        let kept = release.restored;
        assert_eq!(release.prints_as_released(&person, |command| kept.contains(&command)), kept.len());
        let first =
            |home: &Knack| home.json(&["credential", "list"])[0]["id"].as_str().expect("an id").to_owned();
        assert_eq!(first(&person), first(&release.home(release.backed_up)));
        let status = hub.json(&["hub", "status"]);
        assert!(holds(&status, &json!({"mailboxes": 1, "series": 0, "messages": 1})), "{status:#}");
    }
}

#[test]
fn the_inquiries_that_wait_at_their_hubs_are_answered() {
    for release in &RELEASES {
        let hub = release.running("hub", &[]);
        let member = release.running("member", &[]);
        use_again(&member, &[], &hub);
        let inquiry = until("the inquiry arrives", || member.json(&["inquiry", "inbox"]).get(0).cloned());
        assert!(holds(&inquiry, &json!({"role": "electrician", "name": "Werk Süd"})), "{inquiry:#}");
        member.json(&["inquiry", "accept", "1", "--contact", "mia@example.org"]);

        let seeker = release.running("seeker", &[address(&hub)]);
        // The later inquiries ask for no skill that she can prove.
        let proof = (release.version == "0.3.0").then(|| json!({"holder": member.did(), "verified": true}));
        let answer = json!({"state": "accepted", "presented": proof});
        until("the answer arrives", || holds(&seeker.json(&["inquiry", "show", "2"]), &answer).then_some(()));
    }
}

#[test]
fn a_member_reaches_a_moved_hub_whose_old_address_is_silent() {
    let (mut hub, mut member) = (LATEST.running("hub", &[]), LATEST.running("member", &[]));
    use_again(&member, &[], &hub);
    let port = address(&hub).split('/').nth(4).expect("a port").to_owned();
    member.stop();
    hub.stop();
    let silent = TcpListener::bind(format!("127.0.0.1:{port}")).expect("the hub's former port");
    silent.set_nonblocking(true).expect("set");
    hub.up(&[]);
    member.up(&[]);
    let _unanswered = until("the old address is dialled", || silent.accept().ok());
    use_again(&member, &[], &hub);
}

#[test]
fn their_pickup_codes_are_collected() {
    for release in &RELEASES {
        let issuer = release.running("issuer", &[]);
        let mut noor = release.fresh("noor");
        noor.up(&[address(&issuer)]);
        until("they are connected", || (noor.status()["peers"] != 0).then_some(()));
        noor.json(&["import", &release.read("pickup-code")]);
        let credential = until("it is collected", || noor.json(&["credential", "list"]).get(0).cloned());
        assert!(credential.to_string().contains(&issuer.did()), "{credential:#}");
        assert_eq!(issuer.json(&["issuer", "pickup", "list"])[1]["holder"], noor.did());
    }
}

#[test]
fn a_hub_still_has_its_pages_its_vault_and_the_inquiry_for_a_second_profile() {
    for (release, did, level) in [
        (&RELEASES[1], "did:key:z6Mkq8yT953UNhv9cy7goQwrbniWZHMXUuM9urL1ad7oM17r", Some(4)),
        (&RELEASES[2], "did:key:z6MkmuBgmDmVi3gJLMLQpPLk5zTyqZ1RKsAsDx4pUxXccSGH", None),
        (&RELEASES[3], "did:key:z6MkfdtoCmnM1Z5ikB62fVCwA6toNfp4FaU9n2DSpU19k5Xc", None),
    ] {
        let guild = release.running("guild", &[]);
        let site = Site::of(&guild);
        for (link, words) in
            release.read("pages.txt").lines().map(|line| line.split_once(' ').expect("words"))
        {
            let page = site.page(link, &[]);
            assert!(page.contains(words), "{link} lacks {words}: {page}");
        }

        let mut baker = release.fresh("baker");
        baker.environment.push(("SSL_CERT_FILE", release.fixture("ca.pem")));
        baker.json(&["node", "config", "set", "fetch.allow_loopback", "true"]);
        baker.json(&["node", "restore", &site.url(&release.read("sign-in-link"))]);
        assert_eq!(baker.did(), did);
        assert!(holds(&baker.json(&["profile"]), &json!({"claims": [{"label": "baker", "level": level}]})));

        let worker = release.running("worker", &[]);
        let evenings = |args: &[&str]| worker.json(&[&["--profile", "evenings"], args].concat());
        use_again(&worker, &["--profile", "evenings"], &guild);
        let inquiry = until("the inquiry arrives", || evenings(&["inquiry", "inbox"]).get(0).cloned());
        assert!(
            holds(&inquiry, &json!({"role": "Evening translation", "name": "Sample Works"})),
            "{inquiry:#}"
        );
    }
}

#[test]
fn their_homes_are_exported_and_erased_without_a_rest() {
    for (release, name) in homes() {
        let home = release.home(name);
        home.json(&["node", "config", "unset", "bootstrap"]);
        home.json(&["node", "export", "--out", &home.file("data.zip")]);
        // These would try for a minute to take leave of their hub.
        if !["college", "worker", "firm", "ada", "ben", "eva"].contains(&name) {
            let report = home.json(&["node", "erase", "--yes", "--force", "--wait", "0s"]);
            assert!(report["left"] == json!([]) && !home.home().exists(), "{name}: {report:#}");
        }
    }
}

#[test]
#[knackmesh_macros::virtual_time]
fn the_latest_releases_commands_take_all_their_flags() {
    let commands = LATEST.read("commands.txt");
    assert_eq!(commands.lines().count(), 262);
    // Its manual shows this one too, which its help does not list.
    for line in commands.lines().chain(["knack contract join --seat"]) {
        let (flags, words): (Vec<&str>, Vec<&str>) =
            line.split(' ').skip(1).partition(|word| word.starts_with("--"));
        let help = finish(knack().args(&words).arg("--help")).ok().stdout;
        let mentioned = Vec::from_iter(help.split(|c: char| !c.is_ascii_alphanumeric() && c != '-'));
        // The first served only employers with 0.2.0, and the second counted profiles that strangers could read.
        for flag in flags.into_iter().filter(|flag| !["--unsealed", "--count"].contains(flag)) {
            assert!(mentioned.contains(&flag), "{words:?} has lost {flag}");
        }
    }
}

/// Adds what a part of an OpenAPI document promises, a line each, whatever its schemas are called and however they nest.
fn promises(document: &Value, part: &Value, at: &str, within: &[&str], found: &mut BTreeSet<String>) {
    let mut add = |part: &Value, step: &str| promises(document, part, &format!("{at}{step}"), within, found);
    match part {
        Value::Array(parts) => parts.iter().for_each(|part| add(part, part["name"].as_str().unwrap_or(""))),
        Value::Object(members) => {
            for (key, part) in members {
                match (key.as_str(), part) {
                    ("$ref" | "description" | "discriminator" | "required" | "summary", _) => {}
                    ("allOf" | "anyOf" | "oneOf" | "schema", _) => add(part, ""),
                    ("const" | "enum", _) => add(part, " ="),
                    ("properties", Value::Object(all)) => {
                        all.iter().for_each(|(name, of)| add(of, &format!(".{name}")))
                    }
                    _ => add(part, &format!(" {key} ")),
                }
            }
            if let Some(name) = part["$ref"].as_str().filter(|name| !within.contains(name)) {
                let schema = document.pointer(&name[1..]).expect("a schema");
                promises(document, schema, at, &[within, &[name]].concat(), found);
            }
        }
        value => drop(found.insert(format!("{at} {value}"))),
    }
}

/// What only a node or hub of version 1 could cause.
fn is_for_old_peers(promise: &str) -> bool {
    (promise.contains("requestBody") && promise.contains(".unsealed"))
        || promise.ends_with(" = \"unsupported\"")
}

#[test]
fn the_latest_releases_http_api_keeps_every_route_permission_field_and_value() {
    let all = |document: &Value| {
        let mut found = BTreeSet::new();
        promises(document, &document["paths"], "", &[], &mut found);
        found
    };
    let mut home = Knack::new("home");
    home.up(&[]);
    let now = all(&Script::of(&home).description);
    let then =
        all(&finish(Command::new("gzip").args(["-dc", &LATEST.fixture("openapi.json.gz")])).ok().json());
    // The status has `readers` in its place.
    let is_replaced = |line: &str| line.starts_with(" /status ") && line.contains("/json .members_only ");
    // Only a credential's skills can rest on evidence, so no profile ever had the field.
    let was_never_sent =
        |line: &str| line.starts_with(" /profile ") && line.contains(" .claims items .evidence ");
    let is_dropped = |line: &str| {
        is_for_old_peers(line)
            || is_replaced(line)
            || was_never_sent(line)
            || line.contains("/exposure/count")
    };
    let lost = Vec::from_iter(then.difference(&now).filter(|line| !is_dropped(line)).take(20));
    assert!(lost.is_empty() && then.len() > 10_000, "{lost:#?}");
}

/// The node's own upkeep waits for the same event, and may begin to at any time.
#[test]
fn a_second_wait_for_sought_nodes_does_not_end_the_first() {
    let node = LATEST.running("holder", &[]);
    let waiting = [(); 2].map(|()| {
        let mut socket = UnixStream::connect(node.home().join("control.sock")).expect("the node listens");
        let call = json!({"method": "await_sought", "params": {}});
        writeln!(socket, "{}", json!({"version": env!("CARGO_PKG_VERSION"), "body": call})).expect("sent");
        socket
    });
    for socket in waiting {
        socket.set_read_timeout(Some(Duration::from_secs(1))).expect("a timeout");
        let answer = BufReader::new(socket).lines().next().and_then(Result::ok).unwrap_or_default();
        assert!(!answer.contains("node_stopped"), "{answer}");
    }
}
