//! Guesses and slips of a new user.

use std::fs;

use serde_json::{Value, json};

use crate::harness::{Knack, finish, knack, text};

#[test]
fn a_backup_replaces_only_an_empty_file_or_an_earlier_backup() {
    let ada = Knack::new("ada");
    let file = ada.file("badge.json");
    let backup = || {
        finish(
            ada.command(&["node", "backup", &file]).env("KNACK_PASSPHRASE", "insecure passphrase for tests"),
        )
    };
    fs::write(&file, "{}").expect("written");
    let refused = backup();
    assert!(refused.code == Some(1) && refused.stderr.contains("is not a backup"), "{refused:?}");
    assert_eq!(fs::read(&file).expect("kept"), b"{}");
    fs::write(&file, "").expect("written");
    assert!(!backup().ok().stderr.contains("replaced"));
    assert!(backup().ok().stderr.contains("replaced the earlier backup"));
}

#[test]
fn a_credential_is_shown_in_full_and_found_by_its_own_id() {
    let [school, ada] = Knack::cast(["school", "ada"]);
    let file = school.issue(&ada, "rust", 4);
    ada.json(&["credential", "add", &file]);
    let document: Value = serde_json::from_slice(&fs::read(&file).expect("read")).expect("JSON");
    let id = text(&document["id"]);
    assert_eq!(ada.json(&["credential", "show", &id]), ada.json(&["credential", "list"]));
    let shown = ada.run(&["credential", "show", &id]).ok().stdout;
    for part in [school.did().as_str(), "valid from", "Rust 4", "untampered", "fresh"] {
        assert!(shown.contains(part), "{part}: {shown}");
    }
    ada.json(&["credential", "export", &id]);
    ada.json(&["credential", "remove", &id]);
    assert_eq!(ada.json(&["credential", "ls"]), json!([]));
}

#[test]
fn an_unsupported_proof_suite_is_answered_with_the_supported_ones() {
    let [school, ada] = Knack::cast(["school", "ada"]);
    let file = school.issue(&ada, "rust", 4);
    let mut document: Value = serde_json::from_slice(&fs::read(&file).expect("read")).expect("JSON");
    document["proof"] = json!({"type": "Ed25519Signature2018"});
    fs::write(&file, document.to_string()).expect("written");
    let refused = ada.run(&["import", &file]);
    assert!(refused.stderr.contains("supported suite: eddsa-jcs-2022"), "{refused:?}");
}

#[test]
fn down_fails_for_a_folder_that_is_not_a_home() {
    let folder = tempfile::tempdir().expect("a folder");
    let run = |command: &str| finish(knack().arg("--home").arg(folder.path().join("typo")).arg(command));
    let down = run("down");
    assert!(down.code == run("status").code && down.stderr.contains("is not set up"), "{down:?}");
}

#[test]
fn restore_says_that_the_node_is_running() {
    let mut ada = Knack::new("ada");
    ada.up(&[]);
    let refused = ada.run(&["node", "restore", &ada.file("knack.age")]);
    assert!(refused.code == Some(1) && refused.stderr.contains("`knack down`"), "{refused:?}");
}

#[test]
fn version_is_also_a_command() {
    assert_eq!(finish(knack().arg("version")).ok().stdout, finish(knack().arg("--version")).ok().stdout);
}
