//! What a home keeps, through a change of format, a kill in the middle of it, a full disk and a read-only one.

pub mod backup;
mod issuer;
mod killed;
mod releases;
mod trouble;

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use knackmesh::{home::Home, store::Store};
use knackmesh_protocol::id::Id;
use serde_json::Value;

use crate::harness::{Knack, finish, knack};

/// A home that the program of commit 436cf1a wrote, and what it then printed.
const FORMER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/cli/former");
/// What is compared: nothing that depends on the day.
const PRINTED: [(&str, &[&str]); 5] = [
    ("credentials", &["credential", "list"]),
    ("issued", &["issuer", "list"]),
    ("trust", &["trust", "list"]),
    ("profile", &["profile"]),
    ("disclosures", &["credential", "disclosures"]),
];

/// The former home, in a folder of its own.
fn former() -> (tempfile::TempDir, PathBuf) {
    unpacked("home.tar.gz")
}

/// A home that an earlier program wrote, in a folder of its own.
pub fn unpacked(archive: &str) -> (tempfile::TempDir, PathBuf) {
    let dir = tempfile::tempdir().expect("a folder");
    let archive = Path::new(FORMER).join(archive);
    let unpacked = Command::new("tar").arg("-xzf").arg(archive).arg("-C").arg(dir.path()).status();
    assert!(unpacked.expect("tar runs").success());
    let home = dir.path().join("home");
    (dir, home)
}

pub fn json(home: &Path, args: &[&str]) -> Value {
    finish(knack().arg("--home").arg(home).arg("--json").args(args)).ok().json()
}

/// Whether all of `part` is in `whole`: objects may have gained fields.
fn holds(whole: &Value, part: &Value) -> bool {
    match (whole, part) {
        (Value::Object(whole), Value::Object(part)) => {
            part.iter().all(|(name, part)| whole.get(name).is_some_and(|whole| holds(whole, part)))
        }
        (Value::Array(whole), Value::Array(part)) => {
            whole.len() == part.len() && whole.iter().zip(part).all(|(whole, part)| holds(whole, part))
        }
        (whole, part) => whole == part,
    }
}

#[track_caller]
fn is_whole(home: &Path) {
    for (name, args) in PRINTED {
        let text = fs::read_to_string(Path::new(FORMER).join(format!("{name}.json"))).expect("printed then");
        let expected = serde_json::from_str(&text).expect("JSON");
        let printed = json(home, args);
        assert!(holds(&printed, &expected), "{name}: {printed:#}\ninstead of {expected:#}");
    }
}

#[test]
fn a_home_of_the_former_format_opens_whole_and_its_folder_is_gone() {
    let (_dir, home) = former();
    is_whole(&home);
    assert!(home.join("own.db").is_file() && home.join("store").is_file() && !home.join("moving").exists());
    let status = json(&home, &["status"]);
    assert_eq!(status["credentials"], 3, "{status:#}");
    is_whole(&home);
}

#[test]
fn a_damaged_snapshot_or_an_unfinished_one_of_the_former_store_loses_nothing() {
    for file in ["snap.0000000000009999.generating", "snap.0000000000009999", "conf"] {
        let (_dir, home) = former();
        fs::write(home.join("store").join(file), "damaged").expect("written");
        is_whole(&home);
    }
}

#[test]
fn a_change_of_format_that_was_killed_is_made_again() {
    // Half of it done aside; all but the removal of the old folder.
    let (_dir, home) = former();
    fs::create_dir_all(home.join("moving/copy")).expect("made");
    fs::write(home.join("moving/own.db"), "half").expect("written");
    is_whole(&home);
    let (_dir, home) = former();
    let (_other, before) = former();
    is_whole(&home);
    fs::remove_file(home.join("store")).expect("removed");
    fs::rename(before.join("store"), home.join("store")).expect("put back");
    fs::create_dir(home.join("moving")).expect("made");
    is_whole(&home);
    assert!(home.join("store").is_file() && !home.join("moving").exists());
}

#[test]
fn a_home_of_format_7_opens_whole_wherever_its_first_command_was_killed() {
    // Written by the program of commit e268c98, which printed this.
    let printed = fs::read(Path::new(FORMER).join("format-7.json")).expect("printed then");
    let printed: Value = serde_json::from_slice(&printed).expect("JSON");
    for after_ms in [0, 20, 40, 80, 160] {
        let (_dir, home) = unpacked("format-7.tar.gz");
        let mut first = knack().arg("--home").arg(&home).arg("profile").spawn().expect("it starts");
        std::thread::sleep(std::time::Duration::from_millis(after_ms));
        first.kill().and_then(|()| first.wait()).expect("it ends");
        for (name, command) in [("credentials", &["credential", "list"][..]), ("profile", &["profile"])] {
            let now = json(&home, command);
            assert!(holds(&now, &printed[name]), "{now:#}");
        }
        assert_eq!(json(&home, &["job", "saved"]), Value::Array(Vec::new()), "the new tables are there");
    }
}

#[test]
fn what_other_nodes_publish_is_made_anew_when_it_is_damaged_and_own_things_are_not_touched() {
    let home = Knack::new("home");
    home.json(&["profile", "--claim", "rust=3"]);
    home.json(&["publish"]);
    assert_eq!(home.status()["index"]["summaries"], 1);
    fs::write(home.home().join("network/db"), "no database".repeat(1000)).expect("damaged");
    fs::write(home.home().join("network/conf"), "no settings".repeat(10)).expect("damaged");
    let said = home.run(&["status"]).ok().stderr;
    assert!(said.contains("will be fetched again"), "{said}");
    assert_eq!(home.status()["index"]["summaries"], 1, "the own summary is kept with the own things");
    assert_eq!(home.query("rust")["results"].as_array().map(Vec::len), Some(1));
    assert!(home.home().join("network.damaged").exists());

    fs::write(home.home().join("own.db"), "no database".repeat(1000)).expect("damaged");
    let refused = home.run(&["profile"]);
    assert_eq!(refused.code, Some(1), "{refused:?}");
    assert!(
        refused.stderr.contains("own.db is damaged") && refused.stderr.contains("restore"),
        "{refused:?}"
    );
}

#[test]
fn more_credentials_than_one_answer_has_room_for_are_all_listed_and_one_is_found_by_its_id() {
    const KEPT: u16 = 300;
    let [school, ada] = Knack::cast(["school", "ada"]);
    school.award(&ada, "rust", 4);
    let store = Store::open(&Home::find(Some(ada.home().to_owned())).expect("a home")).expect("free");
    let (id, kept) = store.credentials().expect("credentials").remove(0);
    for n in 1..KEPT {
        let other = Id::of(&n.to_be_bytes());
        store.put_credential(&other, &kept).expect("kept");
    }
    store.flush().expect("kept");
    drop(store);
    let listed = |args: &[&str]| ada.json(args).as_array().map(Vec::len);
    assert_eq!(listed(&["credential", "list"]), Some(KEPT.into()));
    assert_eq!(listed(&["credential", "list", &id.to_string()[..12]]), Some(1));
    let refused = ada.run(&["credential", "list", "nothing"]);
    assert!(
        refused.code == Some(1) && refused.stderr.contains("no credential here has that id"),
        "{refused:?}"
    );
}
