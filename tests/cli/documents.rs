//! Every command that takes a document reads it through the same reader. All documents are sample data.

use std::fs;

use crate::harness::Knack;

const COMMANDS: [&[&str]; 3] = [&["import"], &["skill", "extract"], &["job", "new", "--from"]];

#[test]
fn commands_read_the_text_and_not_the_markup() {
    let home = Knack::new("home");
    let file = home.file("document");
    fs::write(&file, r"{\rtf1{\info JavaScript}Ward manager\par Skills\par Wound {\b c}are\par}")
        .expect("written");
    for command in COMMANDS {
        let outcome = home.run(&[command, &[file.as_str()]].concat());
        assert!(
            outcome.stdout.contains("wound care") && !outcome.stdout.contains("JavaScript"),
            "{outcome:?}"
        );
    }
}

#[test]
fn commands_name_a_format_that_they_cannot_read() {
    let home = Knack::new("home");
    let file = home.file("document");
    fs::write(&file, b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1 Wound care").expect("written");
    for command in COMMANDS {
        let outcome = home.run(&[command, &[file.as_str()]].concat());
        assert!(outcome.code != Some(0) && outcome.stderr.contains("old Office file"), "{outcome:?}");
    }
}

#[test]
fn a_role_below_a_comment_keeps_its_terms() {
    let home = Knack::new("home");
    let file = home.file("role.json");
    let role =
        r#"{"title": "Treasurer", "must": [{"skill": "manage budgets", "level": 5, "tier": "issuer"}]}"#;
    fs::write(&file, format!("// draft\n{role}")).expect("written");
    let saved = home.file("saved.json");
    let outcome = home.run(&["job", "new", "--from", &file, "--out", &saved]);
    assert_eq!(outcome.code, Some(0), "{outcome:?}");
    let role: serde_json::Value = serde_json::from_slice(&fs::read(saved).expect("saved")).expect("JSON");
    assert_eq!(role["must"][0]["level"], 5);
    assert_eq!(role["must"][0]["tier"], "issuer");
}

#[test]
fn offers_are_read_from_a_table_in_a_document() {
    let home = Knack::new("home");
    let file = home.file("courses.html");
    let table = "<table><tr><th>Title<th>Needs<th>Gains<th>Cost<th>Days<tr><td>Dressings<td><td>wound care<td>450 GBP<td>2";
    fs::write(&file, format!("<html><h1>Our courses</h1>{table}")).expect("written");
    let outcome = home.run(&["course", "new", "--from", &file]);
    assert!(outcome.stdout.contains("Dressings") && outcome.stdout.contains("GBP"), "{outcome:?}");
}

#[test]
fn text_is_read_in_utf_32() {
    let posting = r#"{"@type": "JobPosting", "title": "Bäcker", "description": "Bread"}"#;
    for order in [u32::to_le_bytes, u32::to_be_bytes] {
        let bytes: Vec<u8> = format!("\u{feff}{posting}").chars().map(u32::from).flat_map(order).collect();
        assert_eq!(knackmesh::files::document::read(&bytes).expect("read").text, "Bäcker\nBread");
    }
}
