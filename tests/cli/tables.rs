//! Tables of people as their programs save them, and what an issuer does with whoever is in them.

use std::{
    fs,
    io::{Cursor, Write},
};

use knackmesh_protocol::key::SecretKey;
use serde_json::{Value, json};
use zip::{ZipWriter, write::SimpleFileOptions};

use crate::harness::{Knack, text};

const TEMPLATE: &str = "batch = \"2026\"\nachievement = \"First aid course\"\ndescription = \"{name}, {score} points\"\n\
                        skills = [\"first aid\"]\nlevel = \"{level}\"\nawarded = \"{passed}\"\nstatus = true\n";
const NAMES: [&str; 3] = ["Jörg Müller", "Zoë Lefèvre", "Ada Example"];

fn school() -> Knack {
    let school = Knack::new("school");
    let config = "[issuer]\nname = \"School\"\nstatus_url = \"https://school.example/status\"\n";
    fs::write(school.home().join("config.toml"), config).expect("written");
    fs::write(school.file("course.toml"), TEMPLATE).expect("written");
    school
}

fn did(n: u8) -> String {
    SecretKey::from_seed([n + 1; 32]).did().to_string()
}

/// The same people, with these headings, between these signs, and with dates and numbers written so.
fn rows(
    headings: [&str; 6],
    separator: char,
    date: fn(usize) -> String,
    score: fn(usize) -> String,
) -> String {
    let line = |cells: [String; 6]| cells.join(&separator.to_string()) + "\r\n";
    let person = |(n, name): (usize, &&str)| {
        let address = format!("person{n}@example.org");
        line([did(n as u8), (*name).to_owned(), address, score(n), (n + 1).to_string(), date(n)])
    };
    let people: String = NAMES.iter().enumerate().map(person).collect();
    line(headings.map(str::to_owned)) + &people
}

fn clean() -> String {
    let date = |n| format!("2026-06-{}", 20 + n);
    rows(["did", "name", "email", "score", "level", "passed"], ',', date, |n| format!("{}", 90 + n))
}

/// A workbook with one sheet, whose cells are texts.
fn workbook(table: &str) -> Vec<u8> {
    let main = "http://schemas.openxmlformats.org/spreadsheetml/2006/main";
    let office = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    let package = "http://schemas.openxmlformats.org/package/2006/relationships";
    let cell = |(at, text): (usize, &str)| {
        format!("<c r=\"{}1\" t=\"inlineStr\"><is><t>{text}</t></is></c>", ['A', 'B', 'C', 'D', 'E', 'F'][at])
    };
    let row = |(line, number): (&str, usize)| {
        let cells: String = line.split(',').enumerate().map(cell).collect();
        format!("<row r=\"{number}\">{}</row>", cells.replace("1\" t=", &format!("{number}\" t=")))
    };
    let rows: String = table.lines().zip(1..).map(row).collect();
    let mut writer = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, text) in [
        (
            "_rels/.rels",
            format!(
                "<Relationships xmlns=\"{package}\"><Relationship Id=\"rId1\" Type=\"{office}/officeDocument\" Target=\"xl/workbook.xml\"/></Relationships>"
            ),
        ),
        (
            "xl/workbook.xml",
            format!(
                "<workbook xmlns=\"{main}\" xmlns:r=\"{office}\"><sheets><sheet name=\"People\" sheetId=\"1\" r:id=\"rId1\"/></sheets></workbook>"
            ),
        ),
        (
            "xl/_rels/workbook.xml.rels",
            format!(
                "<Relationships xmlns=\"{package}\"><Relationship Id=\"rId1\" Type=\"{office}/worksheet\" Target=\"worksheets/sheet1.xml\"/></Relationships>"
            ),
        ),
        (
            "xl/worksheets/sheet1.xml",
            format!("<worksheet xmlns=\"{main}\"><sheetData>{rows}</sheetData></worksheet>"),
        ),
    ] {
        writer.start_file(name, SimpleFileOptions::default()).expect("a member");
        writer.write_all(text.as_bytes()).expect("written");
    }
    writer.finish().expect("an archive").into_inner()
}

fn issue(school: &Knack, file: &str, bytes: &[u8], more: &[&str]) -> Value {
    let (table, template, out) =
        (school.file(file), school.file("course.toml"), school.file(&format!("{file}.out")));
    fs::write(&table, bytes).expect("written");
    school.json(&[&["issue", "batch", &table, "--template", &template, "--out", &out][..], more].concat())
}

fn credential(report: &Value, at: usize) -> Value {
    let file = format!("{}/{}", text(&report["out"]), text(&report["credentials"][at]["file"]));
    serde_json::from_str(&fs::read_to_string(file).expect("written")).expect("JSON")
}

#[test]
fn a_table_that_was_saved_again_is_the_same_table() {
    let school = school();
    let first = issue(&school, "people.csv", clean().as_bytes(), &[]);
    assert_eq!((&first["issued"], &first["issued_before"]), (&json!(3), &json!(0)), "{first:#}");
    let jörg = credential(&first, 0);
    assert_eq!(jörg["credentialSubject"]["achievement"]["description"], "Jörg Müller, 90 points");
    assert_eq!(jörg["validFrom"], "2026-06-20T00:00:00Z");

    let german = rows(
        ["DID", "Name", "E-Mail", "Score", "Level", "Passed"],
        ';',
        |n| format!("{}.06.2026", 20 + n),
        |n| format!("{},0", 90 + n),
    );
    let american = rows(
        ["Did", "NAME", "Email address", "score", "level", "passed"],
        '\t',
        |n| format!("6/{}/2026", 20 + n),
        |n| format!("{}.00", 90 + n),
    );
    let windows: Vec<u8> = german.chars().map(|c| u8::try_from(u32::from(c)).expect("Latin")).collect();
    let utf_16: Vec<u8> = format!("\u{feff}{american}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    let titled = format!("Course of 2026;;\r\n;;\r\n{german};;;\r\nTotal;;;273;;\r\n");
    for (name, bytes) in [
        ("german.csv", windows),
        ("american.txt", utf_16),
        ("marked.csv", format!("\u{feff}sep=;\r\n{german}").into_bytes()),
        ("titled.csv", titled.into_bytes()),
        ("book.xlsx", workbook(&clean())),
        ("decomposed.csv", clean().replace('ö', "o\u{308}").into_bytes()),
    ] {
        let again = issue(&school, name, &bytes, &[]);
        assert_eq!((&again["issued"], &again["issued_before"]), (&json!(0), &json!(3)), "{name}: {again:#}");
        assert_eq!(credential(&again, 0), jörg, "{name}");
    }
    assert_eq!(school.json(&["issuer", "list"]).as_array().map(Vec::len), Some(3));
}

#[test]
fn a_badge_is_replaced_or_awarded_again_only_on_demand() {
    let school = school();
    let first = issue(&school, "people.csv", clean().as_bytes(), &[]);
    let mended = TEMPLATE.replace("{name}, {score} points", "{name} passed with {score} points");
    fs::write(school.file("course.toml"), mended).expect("written");
    let again = issue(&school, "people.csv", clean().as_bytes(), &[]);
    assert_eq!(again["issued"], 0, "a word was mended: {again:#}");

    let revoked = school.json(&["issuer", "revoke", "person1@example.org", "--reason", "a mistake"]);
    assert_eq!((&revoked["id"], &revoked["standing"]), (&first["credentials"][1]["id"], &json!("revoked")));
    let anew = issue(&school, "people.csv", clean().as_bytes(), &["--award-revoked"]);
    assert_eq!((&anew["issued"], &anew["issued_before"]), (&json!(1), &json!(2)), "{anew:#}");

    let all = issue(&school, "people.csv", clean().as_bytes(), &["--reissue"]);
    assert_eq!((&all["issued"], all["replaced"].as_array().map(Vec::len)), (&json!(3), Some(3)), "{all:#}");
    let badge = credential(&all, 2);
    assert_eq!(badge["credentialSubject"]["achievement"]["description"], "Ada Example passed with 92 points");
    assert_eq!(badge["validFrom"], "2026-06-22T00:00:00Z");
    let good = school.json(&["issuer", "list", "--standing", "good"]);
    assert_eq!(good.as_array().map(Vec::len), Some(3), "one each: {good:#}");
}

#[test]
fn issuers_find_people_by_name_and_revoke_by_table() {
    let school = school();
    issue(&school, "people.csv", clean().as_bytes(), &[]);
    let found = school.json(&["issuer", "list", "zoë"]);
    assert_eq!(
        (found.as_array().map(Vec::len), &found[0]["registered"]["email"]),
        (Some(1), &json!("person1@example.org"))
    );
    assert_eq!(school.json(&["issuer", "list", "--batch", "2025"]), json!([]));
    let some = school.file("some.csv");
    fs::write(&some, "E-Mail\nperson0@example.org\nperson2@example.org\n").expect("written");
    let revoked = school.json(&["issuer", "revoke", &some]);
    assert_eq!(revoked.as_array().map(Vec::len), Some(2), "{revoked:#}");
    let unknown = school.run(&["issuer", "revoke", "person1@example.org", "nobody@example.org"]);
    assert!(unknown.code == Some(1) && unknown.stderr.contains("nothing was changed"), "{unknown:?}");
    assert_eq!(school.json(&["issuer", "list", "--standing", "good"]).as_array().map(Vec::len), Some(1));
    school.json(&["issuer", "revoke", "--batch", "2026"]);
    assert_eq!(school.json(&["issuer", "list", "--standing", "good"]), json!([]));
}

#[test]
fn what_would_be_misread_is_refused_with_its_cell() {
    let school = school();
    let (table, template) = (school.file("people.csv"), school.file("course.toml"));
    let check = |from: &str, to: &str, column: &str, said: &str| {
        let changed = clean().replace(from, to);
        assert_ne!(changed, clean());
        fs::write(&table, changed).expect("written");
        let outcome = school.run(&["issue", "batch", &table, "--template", &template, "--dry-run", "--json"]);
        let report = outcome.json();
        let fault = &report["faults"][0];
        assert_eq!(fault["column"], column, "{report:#}");
        assert!(text(&fault["message"]).contains(said), "{report:#}");
    };
    check("Ada Example", "#N/A", "name", "spreadsheet error");
    check("Jörg Müller", "JÃ¶rg MÃ¼ller", "name", "Jörg Müller");
    check("2026-06-20", "01/07/2026", "passed", "2026-07-01 or 2026-01-07");
    check("2026-06-21", "2099-01-01", "passed", "in the future");
}

#[test]
fn people_without_a_did_get_theirs_by_their_address() {
    let school = school();
    let table = "Name,E-Mail,score,level,passed\nAda Example,Ada@Example.org,90,3,2026-06-20\n";
    let (file, template) = (school.file("people.csv"), school.file("course.toml"));
    fs::write(&file, table).expect("written");
    let refused = school.run(&["issue", "batch", &file, "--template", &template]);
    assert!(refused.code == Some(1) && refused.stderr.contains("--by-email"), "{refused:?}");
    let report = issue(&school, "people.csv", table.as_bytes(), &["--by-email"]);
    let badge = credential(&report, 0);
    assert!(!badge.to_string().to_lowercase().contains("ada@"), "{badge:#}");
    assert!(text(&badge["credentialSubject"]["identifier"][0]["identityHash"]).starts_with("sha256$"));
    let path = format!("{}/{}", text(&report["out"]), text(&report["credentials"][0]["file"]));
    let holder = Knack::new("holder");
    let kept = holder.run(&["import", &path, "--email", "ada@example.org"]);
    assert_eq!(kept.code, Some(0), "{kept:?}");
    assert_ne!(holder.run(&["import", &path, "--email", "ben@example.org"]).code, Some(0));
}
