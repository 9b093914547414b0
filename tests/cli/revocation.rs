//! What was revoked or suspended is not awarded again by accident.

use std::fs;

use knackmesh_protocol::key::SecretKey;
use serde_json::Value;

use crate::{
    harness::{Knack, visitor::Visitor},
    homes::backup::{backup, restored},
};

fn school() -> Knack {
    let school = Knack::new("school");
    school.json(&["node", "config", "set", "issuer.status_url", "https://school.example/status"]);
    let template =
        "batch = \"1\"\nachievement = \"Rust course\"\nskills = [\"rust\"]\nlevel = \"3\"\nstatus = true\n";
    fs::write(school.file("course.toml"), template).expect("written");
    school
}

fn did(n: u8) -> String {
    SecretKey::from_seed([n; 32]).did().to_string()
}

fn batch(school: &Knack, rows: &str, more: &[&str]) -> Value {
    let [table, template, out] = ["people.csv", "course.toml", "out"].map(|name| school.file(name));
    fs::write(&table, format!("did,email,name\n{rows}\n")).expect("written");
    school.json(
        &[&["issue", "batch", &table, "--template", &template, "--out", &out, "--by-email"], more].concat(),
    )
}

fn good(school: &Knack) -> usize {
    school.json(&["issuer", "list", "--standing", "good"]).as_array().expect("a list").len()
}

#[test]
fn a_batch_skips_and_names_revoked_and_suspended_people() {
    let school = school();
    let rows = format!("{},ada@example.org,Ada\n,ben@example.org,Ben", did(1));
    batch(&school, &rows, &[]);
    school.json(&["issuer", "revoke", "ada@example.org"]);
    school.json(&["issuer", "suspend", "ben@example.org"]);
    let changed = format!(",ada@example.org,Ada\n{},BEN@example.org,Ben", did(2));
    for (rows, more) in [(&rows, &[][..]), (&rows, &["--reissue"]), (&changed, &[])] {
        let skipped = &batch(&school, rows, more)["skipped"];
        assert_eq!(
            [&skipped[0]["person"], &skipped[0]["reason"], &skipped[1]["reason"]],
            ["Ada, ada@example.org", "revoked", "suspended"]
        );
        assert_eq!(good(&school), 0);
    }
    let sibling = format!("{rows}\n{},ada@example.org,Cleo", did(3));
    assert_eq!(batch(&school, &sibling, &[])["issued"], 1);
    assert_eq!(batch(&school, &rows, &["--award-revoked"])["issued"], 1);
    assert_eq!(batch(&school, &rows, &[])["issued_before"], 1);
    assert_eq!(good(&school), 2);
}

#[test]
fn a_corrected_did_or_skill_leaves_no_wrong_badge_valid() {
    let school = school();
    let [table, template] = ["people.csv", "course.toml"].map(|name| school.file(name));
    let mut earlier = batch(&school, &format!("{},ada@example.org,Ada", did(1)), &[]);
    assert_eq!(earlier["notes"], serde_json::json!([]));
    let (row, rust) =
        (format!("{},ada@example.org,Ada", did(2)), fs::read_to_string(&template).expect("read"));
    for skill in ["rust", "SQL"] {
        fs::write(&template, rust.replace("rust", skill)).expect("written");
        fs::write(&table, format!("did,email,name\n{row}\n")).expect("written");
        let out = school.file(skill);
        let command = ["issue", "batch", &table, "--template", &template, "--out", &out, "--json"];
        assert_eq!(school.run(&command).json()["faults"][0]["code"], "table_row_changed");
        let again = school.run(&[&command[..], &["--reissue"]].concat()).ok().json();
        assert_eq!(again["replaced"], serde_json::json!([earlier["credentials"][0]["id"]]), "{again:#}");
        assert_eq!(good(&school), 1);
        earlier = again;
    }
}

#[test]
fn a_restored_home_does_not_repeat_badges_issued_after_its_backup() {
    let school = school();
    let new = restored(&backup(&school));
    batch(&school, ",ada@example.org,Ada", &[]);
    for name in ["course.toml", "out"] {
        fs::rename(school.file(name), new.file(name)).expect("moved");
    }
    assert_eq!(batch(&new, ",ada@example.org,Ada", &[])["skipped"][0]["reason"], "unregistered");
    assert_eq!(good(&new), 0);
}

#[test]
fn reissue_undoes_no_revocation_or_suspension() {
    let school = school();
    batch(&school, &format!("{},ada@example.org,Ada\n,ben@example.org,Ben", did(1)), &[]);
    let reissue = |name: &str, to, more: &[&str]| {
        let file = school.file(&format!("out/{name}@example.org.json"));
        school.run(&[&["issuer", "reissue", &file, "--to", &did(to), "--offline"], more].concat())
    };
    school.json(&["issuer", "suspend", "ada@example.org"]);
    assert_eq!(reissue("ada", 2, &["--award-revoked"]).code, Some(5));
    reissue("ben", 3, &[]).ok();
    school.json(&["issuer", "revoke", &did(3)]);
    assert_eq!(reissue("ben", 4, &[]).code, Some(5));
    reissue("ben", 4, &["--award-revoked"]).ok();
}

#[test]
fn a_table_revokes_exactly_the_people_in_it() {
    let school = school();
    batch(&school, ",ada@example.org,Ada\n,ben@example.org,Ben", &[]);
    let table = school.file("revoke.csv");
    fs::write(&table, "did,email,name\n,,Ada\n").expect("written");
    assert_eq!((school.run(&["issuer", "revoke", &table]).code, good(&school)), (Some(1), 2));
    fs::write(&table, "did,email,name\n,ada@example.org,Ada\n,,Ben\n").expect("written");
    assert!(school.run(&["issuer", "revoke", &table]).ok().stderr.contains(":3: skipped"));
    assert_eq!(good(&school), 1);
}

#[test]
fn the_web_ui_skips_revoked_people_unless_asked() {
    let mut school = school();
    let ada = format!("{},ada@example.org,Ada", did(1));
    batch(&school, &ada, &[]);
    school.json(&["issuer", "revoke", "ada@example.org"]);
    school.up(&[]);
    let visitor = Visitor::of(&school);
    let table = format!("did,email,name\n{ada}\n{},ben@example.org,Ben", did(2));
    for (number, again) in [(1, ""), (2, "1")] {
        let fields = [
            ("badge", "Rust course"),
            ("skill", "rust"),
            ("level", "3"),
            ("round", "1"),
            ("cancel", "1"),
            ("award-revoked", again),
        ];
        visitor.upload("/award", &fields, ("table", &table));
        let page = visitor.get(&format!("/award/{number}"));
        assert_eq!(
            page.contains("ada@example.org: their certificate was revoked"),
            again.is_empty(),
            "{page}"
        );
        visitor.post("/award/sign", &format!("number={number}"));
        assert_eq!(good(&school), number);
    }
    let crowded = visitor.post("/award/sign", &"number=1&".repeat(1001));
    assert!(crowded.contains("more than 1000 fields"), "{crowded}");
}
