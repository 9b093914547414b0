//! A copy of a hub's home opens nothing, and the recovery secret brings everything back.

use std::{
    collections::BTreeMap,
    path::{Path, PathBuf},
    process::Command,
};

use knackmesh_protocol::wire::hex;

use super::{hubs::plain, released::unpacked, *};
use crate::harness::finish;

const APP: &str = "https://localhost:8443/app";
const PHRASE: &str = "insecure passphrase for tests";
const LOCKED: &str = "its server key was not found";

fn home(dir: &Path) -> Home {
    Home::find(Some(dir.to_owned())).expect("a home")
}

fn files(dir: &Path) -> BTreeMap<PathBuf, Vec<u8>> {
    let mut all = BTreeMap::new();
    for path in fs::read_dir(dir).expect("a folder").map(|entry| entry.expect("an entry").path()) {
        if path.is_dir() {
            all.extend(files(&path));
        } else if path.is_file() {
            all.insert(path.clone(), fs::read(path).expect("read"));
        }
    }
    all
}

/// The files that hold any of the texts.
fn showing(dir: &Path, texts: &[String]) -> Vec<PathBuf> {
    let shows = |bytes: &[u8]| {
        let content = String::from_utf8_lossy(bytes);
        texts.iter().any(|text| content.contains(text.as_str()))
    };
    files(dir).into_iter().filter(|(_, bytes)| shows(bytes)).map(|(path, _)| path).collect()
}

/// Those of a hub and its workspaces.
fn signing_keys(hub: &Knack) -> Vec<String> {
    let hub = home(hub.home());
    let homes = [hub.workspaces().expect("listed"), vec![hub]].concat();
    let keys = homes.iter().map(|home| home.keys().expect("keys"));
    keys.flat_map(|keys| [keys.root, keys.view, keys.node]).map(|key| hex(&key.seed())).collect()
}

fn copy(from: &Path, to: &Path) {
    let _ = fs::remove_dir_all(to);
    assert!(Command::new("cp").arg("-a").args([from, to]).status().expect("cp runs").success());
}

fn file_with(hub: &Knack, secret: &str) -> String {
    fs::write(hub.file("secret"), secret).expect("written");
    hub.file("secret")
}

fn key_of(hub: &Knack) -> Vec<u8> {
    fs::read(home(hub.home()).server_key_file().expect("it is sealed")).expect("read")
}

fn check(hub: &Knack) -> String {
    let report = hub.run(&["doctor", "--json"]).json();
    let rows = report["checks"].as_array().expect("rows");
    text(&rows.iter().find(|row| row["check"] == "hub-secrets").expect("the check")["state"])
}

#[test]
#[virtual_time]
fn a_copy_of_the_home_opens_nothing_and_the_recovery_secret_restores_sign_in_by_e_mail() {
    let _app = phone::install_app();
    let (mut guild, mut console) = Association::found();
    guild.open_workspace(&mut console, "Sample Bakery", RECRUITER, false);
    let link = guild.join(0).go(&format!("{APP}/key")).link_in("sign-in-link");
    world::sleep(Duration::from_secs(60));
    guild.hub.stop();
    guild.hub.json(&["node", "config", "set", "hub.mail.smtp", "smtps://hub:sample-password@mail.example"]);
    let mail = HubSettings::load(&home(guild.hub.home())).expect("read").and_then(|hub| hub.mail);
    assert_eq!(mail.and_then(|mail| mail.smtp).as_deref(), Some("smtps://hub:sample-password@mail.example"));

    let sign_in_key = link.rsplit('#').next().expect("a key");
    let mut secrets = signing_keys(&guild.hub);
    secrets.extend([sign_in_key, PHRASE, "sample-password", "AGE-SECRET-KEY"].map(str::to_owned));
    assert_eq!(showing(guild.hub.home(), &secrets), Vec::<PathBuf>::new());
    assert!(!showing(guild.hub.home(), &[guild.hub.did()]).is_empty(), "the search finds what is public");

    // An archive has plain keys. It could not be written in the home, where a folder has its name.
    let workspace = home(guild.hub.home()).workspaces().expect("listed").remove(0);
    fs::create_dir(workspace.dir().join("archive.partial")).expect("made");
    let mut backup = crate::harness::knack();
    backup.arg("--home").arg(workspace.dir()).args(["node", "backup", &guild.hub.file("workspace.age")]);
    finish(backup.args(["--passphrase-file", &file_with(&guild.hub, PHRASE)])).ok();

    // On another machine, and beside the original.
    let thief = Knack::new("thief");
    for dir in [thief.home().to_owned(), guild.hub.home().with_file_name("copy")] {
        copy(guild.hub.home(), &dir);
        let (before, workspace) = (files(&dir), home(&dir).workspaces().expect("listed").remove(0));
        let hint = format!(" --home {} hub unlock`", dir.display());
        let issue = format!("issue --to {} --skill welding --level 3", thief_did());
        for (dir, line) in [
            (dir.as_path(), "up"),
            (dir.as_path(), "init"),
            (dir.as_path(), "hub recovery-secret"),
            (dir.as_path(), "hub set-up localhost:8443"),
            (workspace.dir(), issue.as_str()),
        ] {
            let refused = finish(crate::harness::knack().arg("--home").arg(dir).args(line.split(' ')));
            assert!(refused.stderr.contains(LOCKED) && refused.stderr.contains(&hint), "{refused:?}");
        }
        assert!(files(&dir) == before, "a refused command has changed the copy");
    }
    let guess = thief.run(&["hub", "unlock", "--passphrase-file", &file_with(&thief, "a wrong guess")]);
    assert!(guess.stderr.contains("not this hub's recovery secret"), "{guess:?}");

    guild.hub.json(&["node", "config", "set", "hub.mail.smtp", &guild.mail.url]);
    let of_killed_repair = home(guild.hub.home()).scratch().expect("a folder").join("restoring-sample");
    fs::write(&of_killed_repair, &secrets[0]).expect("written");
    guild.hub.up_with(&[]);
    crate::harness::until("the leftover is deleted", || (!of_killed_repair.exists()).then_some(()));
    fs::remove_dir_all(guild.hub.home().with_file_name("copy")).expect("removed");
    let _lost = guild.lose_the_disk();
    assert_eq!(showing(guild.hub.home(), &secrets), Vec::<PathBuf>::new());
    Browser::open(&format!("{APP}/home")).sign_in(&guild.mail, &address(0)).sees("You can be found until");
}

fn thief_did() -> String {
    knackmesh_protocol::key::SecretKey::from_seed([7; 32]).did().to_string()
}

#[test]
#[virtual_time]
fn one_secret_is_confirmed_unlocks_a_moved_home_and_opens_later_backups() {
    let mut hub = plain(0, "Sample Guild");
    let secret = text(&hub.json(&["hub", "recovery-secret"])["recovery_secret"]);
    let confirm = |entered: &str| {
        hub.run(&["hub", "recovery-secret", "--confirm", "--passphrase-file", &file_with(&hub, entered)])
    };
    assert_eq!((confirm("a wrong copy").code, check(&hub).as_str()), (Some(1), "weak"));
    assert_eq!((confirm(&secret).code, check(&hub).as_str()), (Some(0), "good"));
    let (did, backups) = (hub.did(), hub.file("backups"));
    hub.stop();

    let mut moved = Knack::new("moved");
    copy(hub.home(), moved.home());
    assert!(moved.run(&["hub", "status"]).stderr.contains(LOCKED));
    let unlocked = moved.json(&["hub", "unlock", "--passphrase-file", &file_with(&moved, &secret)]);
    assert_eq!(Some(PathBuf::from(text(&unlocked["server_key_file"]))), home(moved.home()).server_key_file());
    copy(moved.home(), hub.home());
    assert!(
        hub.run(&["hub", "status"]).stderr.contains(LOCKED),
        "the key that stays behind opens a later copy"
    );
    fs::create_dir(&backups).expect("made");
    let report = moved.json(&["hub", "set-up", "localhost:8443", "--backup-to", &backups]);
    assert_eq!((text(&report["backup_passphrase"]), report.get("recovery_secret")), (secret.clone(), None));
    moved.up_with(&[]);
    world::sleep(Duration::from_secs(60));
    let refused = moved.run(&["hub", "unlock", "--passphrase-file", &file_with(&moved, &secret)]);
    assert!(refused.stderr.contains("the hub is running"), "{refused:?}");
    // A typing error in the settings does not stop the journal, and is not restored.
    let settings = moved.home().join("hub.toml");
    let good = fs::read_to_string(&settings).expect("read");
    fs::write(&settings, format!("{good}[")).expect("written");
    fs::write(moved.home().join("preferences.json"), "{}").expect("written");
    world::sleep(Duration::from_secs(60));
    moved.stop();

    let empty = Knack::new("empty");
    let guess =
        empty.run(&["node", "restore", &backups, "--passphrase-file", &file_with(&empty, "a wrong guess")]);
    assert!(guess.stderr.contains("wrong recovery secret"), "{guess:?}");
    empty.json(&["node", "restore", &backups, "--passphrase-file", &file_with(&empty, &secret)]);
    assert!(empty.home().join("preferences.json").exists());
    assert_ne!(key_of(&empty), key_of(&moved));
    assert_eq!(empty.did(), did);
    assert_eq!(showing(empty.home(), &[secret]), Vec::<PathBuf>::new());
}

#[test]
#[virtual_time]
fn an_upgrade_leaves_no_secret_in_the_home() {
    const PASSPHRASE: &str = "hotel naive smile timber taxi elder renew";
    let hub = unpacked("homes.tar.gz", "association");
    let store = String::from_utf8_lossy(&fs::read(hub.home().join("own.db")).expect("read")).into_owned();
    let is_key = |word: &&str| word.parse::<knackmesh_protocol::vault::SignInKey>().is_ok();
    let words = store.match_indices("ckey").filter_map(|(at, _)| store.get(at + 6..at + 40));
    let mut secrets = Vec::from_iter(words.filter(is_key).map(str::to_owned));
    assert!(!secrets.is_empty(), "the release stored Fay's sign-in key as text");
    secrets
        .extend(signing_keys(&hub).into_iter().chain([PASSPHRASE.to_owned(), "AGE-SECRET-KEY".to_owned()]));

    hub.json(&["hub", "status"]);
    assert_eq!(showing(hub.home(), &secrets), Vec::<PathBuf>::new());
    assert_eq!(hub.json(&["hub", "recovery-secret"])["recovery_secret"], PASSPHRASE);
    let earlier = unpacked("homes.tar.gz", "association");
    earlier.json(&["hub", "status"]);
    assert_ne!(key_of(&earlier), key_of(&hub), "a copy from before the upgrade yields the key");
    assert_eq!(files(&hub.home().join("upgrade-backup")).len(), 2, "the backup and its expiry");
}
