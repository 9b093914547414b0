//! Hubs of earlier releases are upgraded while their members are away.

use std::{
    io::{BufRead, BufReader},
    os::unix::process::ExitStatusExt,
    process::{Command, Stdio},
    time::UNIX_EPOCH,
};

use knackmesh_protocol::{hub::request::Denial, key::PublicKey};

use super::*;
use crate::harness::{clock::shifted_clock, finish, machine::Killer};

/// Ada and Bea are midwives, Cleo has withdrawn, and Sample Clinic is invited and confirmed.
///
/// 0.5.0 wrote it. 0.6.0 signed and stored the same consents, leases, deposits and mark of the audience, and format 10
/// changed no table of them. A public hub of 0.6.0 cannot stand in: it withdrew every series when its audience changed.
const MEMBERS_ONLY: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/cli/former/0.5.0/members-only.tar.gz");
const WRITTEN: Timestamp = Timestamp::from_unix_ms(1_799_525_830_000);
const CLEO: &str = "did:key:z6Mkup4Fe9dnj1LUP1gDMdJiz4K41vhAKQjtAvpP2gA8tWs8";

fn unpacked(name: &str) -> Knack {
    world::sleep(Duration::from_millis(WRITTEN.since_ms(now())));
    let home = Knack::new(name);
    fs::remove_dir_all(home.home()).and_then(|()| fs::create_dir(home.home())).expect("an empty folder");
    let mut tar = Command::new("tar");
    finish(tar.args(["-xzf", MEMBERS_ONLY, "--strip-components=1", "-C"]).arg(home.home()).arg(name)).ok();
    home
}

/// Starts the members-only hub with a web site.
fn start(hub: &mut Knack) {
    let file = hub.home().join("hub.toml");
    let site = "url = 'https://localhost:8443'\n[https]\nlisten = '127.0.0.1:8443'\nbehind_proxy = true\n";
    fs::write(&file, fs::read_to_string(&file).expect("settings") + site).expect("written");
    hub.up_with(&[]);
}

fn read() -> Action {
    Action::Profiles { search: search(), skip: 0, take: 20 }
}

#[test]
#[virtual_time]
fn a_public_hub_shows_its_members_to_confirmed_employers_and_tells_each_once() {
    let mut guild = released::start(released::unpacked("homes.tar.gz", "association"));
    guild.restart();
    let mut stranger = Knack::local("stranger");
    stranger.up(guild.hub.listen());
    let partner = hubs::plain(1, "Sample Union");
    partner.json(&["hub", "partner", &guild.domain()]);
    guild.hub.json(&["hub", "partner", &hubs::domain(1)]);
    let (own, partners) = (employer(&guild.hub, "Sample Clinic"), employer(&partner, "Sample Surgery"));
    settle();
    let has_ada = |home: &Knack| home.finds("wound care").iter().any(|view| view == released::ADA);
    assert_eq!([&own, &partners, &stranger].map(has_ada), [true, true, false]);
    assert_eq!(own.status()["index"]["summaries"], 0, "an employer keeps no copy for the network");

    // Her next lease is due meanwhile.
    stranger.stop();
    drop(partner);
    world::advance(4);
    stranger.up(guild.hub.listen());
    settle();
    assert_eq!([&own, &stranger].map(has_ada), [true, false]);
    assert_eq!(stranger.status()["index"]["summaries"], 0);
    assert_eq!(guild.days_of(released::FAY, "protects your data").len(), 1);
}

#[test]
#[virtual_time]
fn a_members_only_hub_shows_them_only_to_employers_that_it_has_invited_and_confirmed() {
    let [mut hub, mut ada, mut clinic] = ["union", "ada", "clinic"].map(unpacked);
    start(&mut hub);
    let mut stranger = Knack::local("stranger");
    stranger.up(hub.listen());
    clinic.up_with(&[]);
    ada.up_with(&[]);
    settle();
    let door = Door { hub: &hub, number: 0 };
    let uninvited = key(40);
    hub.json(&["hub", "organisation", uninvited.did().as_str(), "--confirm", "--name", "Sample Surgery"]);
    let unconfirmed = door.enter(42, "Sample Works", &["--employer"]);
    let assert_readers = || {
        assert_eq!(clinic.finds("midwife").len(), 2);
        assert_eq!(views_in(&door.order(&uninvited, read())).len(), 0);
        assert_eq!(door.order(&unconfirmed, read()), Response::Denied(Denial::NotMember));
        assert_eq!(views_in(&door.order(&key(44), Action::Search(search()))).len(), 0);
    };
    assert_readers();
    assert_eq!(ada.finds("midwife").len(), 0, "a member is no employer");

    // A renewal without the preview.
    let series = || match door.order(&keys_of(&ada).view, Action::Status) {
        Response::Mailbox(mailbox) => mailbox.series,
        other => panic!("{other:?}"),
    };
    let before = series();
    let page = text(&ada.json(&["open", "--print"])["url"]);
    let mut browser = Browser::open(&page);
    let stay = browser.url.join("/stay").expect("a path");
    browser.go(stay.as_str()).proceed();
    until("the hub has her new series", || (series() > before).then_some(()));
    assert_readers();

    // Neither the summaries nor the tombstones of its catalogue have become the network's.
    settle();
    stranger.stop();
    for view in [keys_of(&ada).view.public(), CLEO.parse().expect("a key")] {
        assert!(!has_on_disk(stranger.home(), view.as_bytes()), "{view}");
    }
}

/// Runs a hub's first start as a process, without its site and its e-mail, and kills it at a sync of its databases.
/// Returns false if it had loaded its members' profiles before that.
fn is_killed_at(hub: &Knack, killer: &Killer, sync: usize) -> bool {
    let file = hub.home().join("hub.toml");
    let whole = fs::read_to_string(&file).expect("settings");
    let mut settings: toml::Table = whole.parse().expect("TOML");
    settings.retain(|section, _| !["https", "mail", "backup"].contains(&section));
    fs::write(&file, settings.to_string()).expect("written");
    let real_seconds = || UNIX_EPOCH.elapsed().expect("after 1970").as_secs();
    let began = real_seconds();
    let shift = (now().unix_ms() / 1000) as i64 - began as i64;
    let clock = shifted_clock(&format!("{shift:+}s"));

    let mut up = hub.command(&["up", "--listen", "/ip4/127.0.0.1/tcp/0"]);
    killer.arm(up.envs(clock.clone()), sync);
    let mut node = up.stdout(Stdio::piped()).stderr(Stdio::null()).spawn().expect("it starts");
    let mut lines = BufReader::new(node.stdout.take().expect("piped")).lines().map_while(Result::ok);
    let is_ready = lines.any(|line| line == "ready");
    let has_loaded = || {
        let output = hub.command(&["hub", "status", "--json"]).envs(clock.clone()).output().expect("it runs");
        let status: Value = serde_json::from_slice(&output.stdout).unwrap_or_default();
        status["running"] == true && status["profiles"].as_u64() > Some(0)
    };
    let has_survived = is_ready
        && until("the hub is killed, or has its profiles", || match node.try_wait().expect("our child") {
            Some(_) => Some(false),
            None => has_loaded().then_some(true),
        });
    let ended = node.kill().and_then(|()| node.wait()).expect("it ends");
    assert_eq!(ended.signal(), Some(9), "at sync {sync}");
    fs::write(&file, whole).expect("written");
    // The process's clock has run on.
    world::sleep(Duration::from_secs(real_seconds() - began + 1));
    !has_survived
}

/// Gives `check` a copy of a hub for each transaction of its first start, killed there. The change of the home's format
/// comes before, and `cli homes::releases::upgrade` kills that.
fn at_each_kill(released: &Knack, mut check: impl FnMut(Knack, usize)) {
    released.json(&["node", "config", "unset", "network.announce"]);
    released.json(&["trust", "list"]);
    let killer = Killer::of_files("db-wal");
    for sync in 1.. {
        let hub = Knack::new("hub");
        fs::remove_dir_all(hub.home()).expect("emptied");
        // With the server key, which is beside the home.
        finish(Command::new("cp").args(["-a", &released.file("."), &hub.file("")])).ok();
        let is_killed = is_killed_at(&hub, &killer, sync);
        check(hub, sync);
        if !is_killed {
            return assert!(sync > 5, "it was killed only {sync} times");
        }
    }
}

/// The profiles that a stranger gets, an employer that is only confirmed, and one that is invited too. A stranger's node
/// must get no summary, and not even a tombstone of the views that were `never_public`.
fn readers_of(door: &Door<'_>, query: &str, never_public: &[&str]) -> [Vec<String>; 3] {
    let search = Search::new(query::parse(query, &ESCO, now()).expect("a query").query, 20, 2000);
    let mut stranger = Knack::local("stranger");
    stranger.up(door.hub.listen());
    settle();
    assert_eq!(stranger.status()["index"]["summaries"], 0);
    stranger.stop();
    for view in never_public {
        let key: PublicKey = view.parse().expect("a key");
        assert!(!has_on_disk(stranger.home(), key.as_bytes()), "{view}");
    }
    door.hub.json(&["hub", "organisation", key(40).did().as_str(), "--confirm", "--name", "Sample Surgery"]);
    let invited = door.enter(42, "Sample Infirmary", &["--name", "Sample Infirmary"]);
    let read = || Action::Profiles { search: search.clone(), skip: 0, take: 20 };
    [(key(44), Action::Search(search.clone())), (key(40), read()), (invited, read())]
        .map(|(signer, action)| views_in(&door.order(&signer, action)))
}

#[test]
#[virtual_time]
fn a_public_hub_gains_no_reader_and_writes_once_wherever_its_upgrade_was_killed() {
    at_each_kill(&released::unpacked("homes.tar.gz", "association"), |hub, sync| {
        let guild = released::start(hub);
        let door = Door { hub: &guild.hub, number: guild.number };
        let [stranger, confirmed, invited] = readers_of(&door, "wound care", &[]);
        assert!(stranger.is_empty() && confirmed == invited, "killed at sync {sync}");
        assert!(invited.iter().any(|view| view == released::ADA), "killed at sync {sync}");
        assert_eq!(guild.days_of(released::FAY, "protects your data").len(), 1, "killed at sync {sync}");
    });
}

#[test]
#[virtual_time]
fn a_members_only_hub_gains_no_reader_wherever_its_upgrade_was_killed() {
    let ada = keys_of(&unpacked("ada")).view.public().to_string();
    at_each_kill(&unpacked("union"), |mut hub, sync| {
        start(&mut hub);
        let readers = readers_of(&Door { hub: &hub, number: 0 }, "midwife", &[&ada, CLEO]);
        assert_eq!(readers.map(|views| views.len()), [0, 0, 2], "killed at sync {sync}");
    });
}
