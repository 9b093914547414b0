//! Homes that are lost and restored from real backups, and homes that are stolen.

use std::fs::{self, File};

use serde_json::json;

use super::{Cosigner, policy, publish, school, start, verify};
use crate::{
    harness::{Knack, finish, text},
    homes::backup::{backup, restored},
};

#[track_caller]
fn publishes_nothing(home: &Knack, code: i32, why: &str) {
    let outcome = home.run(&["issuer", "log", "publish", "--out", &home.file("www")]);
    assert!(outcome.code == Some(code) && outcome.stderr.contains(why), "{outcome:?}");
}

#[test]
fn a_restored_home_asks_first_and_goes_on_from_a_copy() {
    let [north, south] = ["north", "south"].map(Cosigner::new);
    let (school, holder) = (school("school"), Knack::new("holder"));
    let log = start(&school, "school.example/log/1", &[&north, &south], &[]);
    // The backup is of a log that has published nothing yet.
    let pending = school.issue(&holder, "rust", 1);
    let new = restored(&backup(&school));
    let lost = school.issue(&holder, "rust", 2);
    publish(&school);
    let later = new.issue(&holder, "rust", 3);
    publishes_nothing(&new, 5, "has signed a checkpoint of 256 entries, and this home knows of 1");
    let without = new.run(&["issuer", "log", "recover"]);
    assert!(without.code == Some(5) && without.stderr.contains("--after"), "{without:?}");

    south.home.json(&["issuer", "log", "cosign", &log, "--copy"]);
    assert_eq!(publish(&school)["copies"], json!(["south.example/cosigner"]));
    south.home.json(&["issuer", "log", "export", &log, "--out", &south.home.file("www")]);
    for tile in ["www/tile/entries/000", "www/tile/0/001", "www/tile/1/000.p/2"] {
        assert_eq!(
            fs::read(south.home.file(tile)).expect("exported"),
            fs::read(school.file(tile)).expect("published")
        );
    }
    drop(school);
    assert_eq!(new.json(&["issuer", "log", "recover"])["recovered"], 511);
    let checked = new.json(&["issuer", "log", "check"]);
    assert_eq!([&checked["pending"], &checked["unrecorded"]], [1, 1], "{checked:#}");
    let given = fs::read(format!("{pending}.tlog-proof")).expect("there");
    assert_eq!(publish(&new)["entries"], 768);
    assert_eq!(fs::read(format!("{pending}.tlog-proof")).expect("there"), given, "it keeps its earlier date");
    let policy = policy(&holder, &[&north, &south]);
    for file in [pending, lost, later] {
        let (found, code) = verify(&south.home, &file, &["--cosigners", &policy, "--logged", "all"]);
        assert!(code == Some(0) && found["forked"].is_null(), "{found:#}");
    }
}

#[test]
fn a_restored_home_without_cosigners_needs_what_was_published_or_a_successor() {
    let school = Knack::new("school");
    school.json(&["issuer", "log", "start", "school.example/log/1"]);
    let file = backup(&school);
    publish(&school);
    let [new, other] = [restored(&file), restored(&file)];
    publishes_nothing(&new, 5, "this home was restored");
    let bundle = school.file("www/tile/entries/000");
    let good = fs::read(&bundle).expect("published");
    let mut changed = good.clone();
    changed[100] ^= 1;
    fs::write(&bundle, changed).expect("written");
    let recover = ["issuer", "log", "recover", "--from", &school.file("www")];
    let refused = new.run(&recover);
    assert!(refused.code == Some(5) && refused.stderr.contains("do not extend"), "{refused:?}");
    publishes_nothing(&new, 5, "this home was restored");
    fs::write(&bundle, good).expect("written");
    assert_eq!(new.json(&recover)["recovered"], 255);
    new.issue(&school, "rust", 1);
    assert_eq!(publish(&new)["entries"], 512);

    // The database of the backup, put into a home that has the second memory.
    fs::copy(other.home().join("own.db"), school.home().join("own.db")).expect("copied");
    fs::remove_dir_all(school.file("www")).expect("removed");
    publishes_nothing(&school, 5, "would create a split view");

    other.json(&["issuer", "log", "start", "school.example/log/2", "--after"]);
    assert_eq!(publish(&other)["entries"], 256);
}

#[test]
fn what_was_cosigned_before_a_theft_stands_and_what_the_thief_logged_falls() {
    let north = Cosigner::new("north");
    let south = Cosigner::new("south");
    let (school, holder) = (school("school"), Knack::new("holder"));
    let started = school.json(&[
        "issuer",
        "log",
        "start",
        "school.example/log/1",
        "--cosigner",
        &north.address(),
        "--cosigner",
        &south.address(),
    ]);
    [&north, &south].iter().for_each(|cosigner| cosigner.cosigns(&text(&started["log"])));
    let genuine = school.issue(&holder, "rust", 1);
    publish(&school);
    let policy = policy(&holder, &[&north, &south]);
    let demand = ["--cosigners", &policy, "--logged", &school.did()];

    // With the issuing key alone a thief has no proof; with the whole home he has.
    let thief = restored(&backup(&school));
    let forged = thief.issue(&holder, "rust", 5);
    assert_eq!(verify(&holder, &forged, &demand).1, Some(3));
    publish(&thief);
    assert_eq!(verify(&holder, &forged, &demand).1, Some(0));
    let noticed = school.run(&["issuer", "log", "check"]);
    assert!(noticed.code == Some(1) && noticed.stderr.contains("knack issuer log disavow"), "{noticed:?}");

    let proof = format!("{genuine}.tlog-proof");
    assert_eq!(thief.json(&["issuer", "log", "disavow", "--dry-run", "--last", &proof])["from"], 256);
    assert_eq!(school.json(&["issuer", "log", "disavow", "--dry-run", "--since", "2999-01-01"])["from"], 256);
    assert_eq!(school.run(&["issuer", "log", "disavow", "--dry-run", "--since", "2019-01-01"]).code, Some(5));
    let out = school.file("disavowal");
    let disavow = |words: &str| {
        fs::write(school.file("words"), words).expect("written");
        let words = File::open(school.file("words")).expect("there");
        finish(school.command(&["issuer", "log", "disavow", "--out", &out, "--json"]).stdin(words))
    };
    let wrong = disavow(&format!("{}art", "abandon ".repeat(23)));
    assert!(wrong.code == Some(5) && fs::metadata(&out).is_err(), "{wrong:?}");
    let report = disavow(&text(&started["recovery_words"])).ok().json();
    assert_eq!((&report["from"], report["told"].as_array().map(Vec::len)), (&json!(256), Some(2)));

    // One verifier is given the file, the other has been told.
    for (verifier, more) in [(&holder, &["--disavowal", &out][..]), (&north.home, &[])] {
        let args = [&demand, more].concat();
        let (found, code) = verify(verifier, &genuine, &args);
        assert_eq!((code, &found["state"], &found["stolen"]), (Some(0), &json!("logged"), &json!(true)));
        let (found, code) = verify(verifier, &forged, &args);
        assert_eq!((code, &found["state"]), (Some(3), &json!("disavowed")));
    }
    publishes_nothing(&thief, 6, "the log was disavowed");
    let refused = school.run(&["issue", "--to", &holder.did(), "--skill", "rust", "--level", "2"]);
    assert!(refused.code == Some(5) && refused.stderr.contains("--after"), "{refused:?}");
    start(&school, "school.example/log/2", &[&north, &south], &["--after"]);
    school.issue(&holder, "rust", 2);
}
