//! The weekly counts of a real node that receives postings.

use std::fs;

use serde_json::{Value, json};

use crate::{
    harness::{Knack, until},
    notices::{ROLE, titles},
};

fn post(employer: &Knack, title: &str, skill: &str) -> Value {
    let role = employer.file("role.json");
    fs::write(&role, ROLE.replace("Night ward 7", title).replace("manage budgets", skill)).expect("written");
    employer.json(&["job", "publish", &role, "--apply", "https://hospital.example/7"])
}

/// Postings and employers: those on the trust list, then all.
fn samples(knack: &Knack) -> Value {
    let samples = &knack.json(&["job", "demand", "--since", "4w", "--region", "DE"])["samples"];
    json!(["trusted", "anyone"].map(|source| [&samples[source]["postings"], &samples[source]["employers"]]))
}

#[test]
fn a_receiver_counts_each_posting_once_keeps_the_counts_and_leaves_fresh_keys_out() {
    let [mut nurse, mut hospital, mut one, mut other] = Knack::cast(["nurse", "hospital", "one", "other"]);
    nurse.json(&["trust", "add", &hospital.did()]);
    post(&hospital, "Ward 1", "manage budgets");
    post(&hospital, "Ward 2", "manage budgets");
    hospital.up(&[]);
    nurse.up(hospital.listen());
    for stranger in [&mut one, &mut other] {
        post(stranger, "Analyst", "SQL");
        stranger.up(nurse.listen());
    }
    let expected = json!([[2, 1], [4, 3]]);
    until("the running node has counted all four", || (samples(&nurse) == expected).then_some(()));
    let report = nurse.json(&["job", "demand", "--since", "4w"]);
    assert_eq!(
        (&report["skills_total"], &report["skills"][0]["label"], &report["skills"][0]["trend"]),
        (&json!(1), &json!("manage budgets"), &json!("too_little_data"))
    );

    // The node is killed and fetches every posting again; then one is signed anew, and both are withdrawn.
    nurse.kill();
    fs::remove_dir_all(nurse.home().join("network")).expect("removed");
    let renewed = post(&hospital, "Ward 1", "manage budgets")[0]["id"].clone();
    assert!(renewed.is_string());
    nurse.up(hospital.listen());
    until("the renewal has arrived", || {
        nurse.json(&["job", "list"]).as_array()?.iter().any(|row| row["id"] == renewed).then_some(())
    });
    nurse.stop();
    assert_eq!(samples(&nurse), expected);
    nurse.up(hospital.listen());
    hospital.json(&["job", "withdraw", "Ward 1", "Ward 2"]);
    until("both are withdrawn", || {
        titles(&nurse, "role").iter().all(|title| title == "Analyst").then_some(())
    });
    assert_eq!(samples(&nurse), expected);

    let (backup, phrase, restored) = (nurse.file("backup.age"), nurse.file("phrase"), Knack::new("restored"));
    fs::write(&phrase, "insecure passphrase for tests").expect("written");
    nurse.json(&["node", "backup", &backup, "--passphrase-file", &phrase]);
    restored.json(&["node", "restore", &backup, "--passphrase-file", &phrase]);
    assert_eq!(samples(&restored), expected);
}
