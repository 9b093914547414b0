//! Issuing to DIDs and revoking. The HTTP API has routes for pickups alone.

use std::{
    fs,
    io::{Read, Write},
    net::TcpStream,
};

use knackmesh::files;
use knackmesh_protocol::credential::import::Form;
use serde_json::Value;

use crate::harness::{Knack, text, visitor::Visitor};

const NAMES: [&str; 2] = ["Rust course", "Rust workshop"];

/// The name of each credential in a file.
fn credentials(bytes: &[u8]) -> Vec<Option<String>> {
    let name = |part: files::Part| match part.opened.expect("it opens").form {
        Form::Credential(credential) => credential.name(),
        _ => panic!("not a credential"),
    };
    files::open(bytes).expect("it opens").parts.into_iter().map(name).collect()
}

/// A binary file from the web UI.
fn download(home: &Knack, path: &str) -> Vec<u8> {
    let Visitor { address, host, cookie } = Visitor::of(home);
    let (mut stream, mut response) = (TcpStream::connect(address).expect("it listens"), Vec::new());
    write!(stream, "GET {path} HTTP/1.1\r\nHost: {host}\r\nCookie: {cookie}\r\nConnection: close\r\n\r\n")
        .expect("sent");
    stream.read_to_end(&mut response).expect("a response");
    let end = response.windows(4).position(|bytes| bytes == b"\r\n\r\n").expect("a head");
    response.split_off(end + 4)
}

/// One field of each entry of the register.
fn register(school: &Knack, field: &str) -> Vec<String> {
    let rows = school.json(&["issuer", "list"]);
    rows.as_array().expect("a list").iter().map(|row: &Value| text(&row[field])).collect()
}

#[test]
fn a_second_badge_with_another_name_is_issued_by_both() {
    let [by_command, mut by_page, ada] = Knack::cast(["command", "page", "ada"]);
    let table = format!("did,name\n{},Ada", ada.did());
    let people = by_command.file("people.csv");
    fs::write(&people, &table).expect("written");
    by_page.up(&[]);
    let visitor = Visitor::of(&by_page);
    for (name, number) in NAMES.into_iter().zip(1..) {
        let (template, out) = (by_command.file("course.toml"), by_command.file(&format!("out-{number}")));
        let toml = format!("achievement = \"{name}\"\nskills = [\"rust\"]\nlevel = 3\nbatch = \"1\"\n");
        fs::write(&template, toml).expect("written");
        let report = by_command.json(&["issue", "batch", &people, "--template", &template, "--out", &out]);
        let file = fs::read(format!("{out}/{}", text(&report["credentials"][0]["file"]))).expect("a badge");
        assert_eq!(credentials(&file), [Some(name.to_owned())]);

        let fields = [("badge", name), ("skill", "rust"), ("level", "3"), ("round", "1")];
        visitor.upload("/award", &fields, ("table", &table));
        visitor.post("/award/sign", &format!("number={number}"));
        let zip = download(&by_page, &format!("/award/{number}/badges.zip"));
        assert_eq!(credentials(&zip), credentials(&file));
    }
    assert_eq!(register(&by_command, "name"), NAMES);
    assert_eq!(register(&by_page, "name"), NAMES);
}

#[test]
fn both_find_a_badge_by_its_id_and_refuse_to_revoke_it_without_a_status() {
    let [mut school, ada] = Knack::cast(["school", "ada"]);
    school.run(&["issue", "--to", &ada.did(), "--achievement", NAMES[0]]).ok();
    let id = register(&school, "id").remove(0);
    school.up(&[]);
    let visitor = Visitor::of(&school);
    assert_eq!(school.json(&["issuer", "list", &id])[0]["name"], NAMES[0]);
    assert!(visitor.get(&format!("/awarded?q={id}")).contains(NAMES[0]));

    let why = "was issued without a status";
    assert!(school.run(&["issuer", "revoke", &id]).stderr.contains(why));
    assert!(visitor.post("/awarded", &format!("id={id}&do=revoke")).contains(why));
}

#[test]
fn a_status_list_that_either_exports_is_logged_and_recorded() {
    let [mut by_command, mut by_page, ada] = Knack::cast(["command", "page", "ada"]);
    for (school, uses_page) in [(&mut by_command, false), (&mut by_page, true)] {
        school.json(&["node", "config", "set", "issuer.status_url", "https://school.example/status"]);
        school.json(&["issuer", "log", "start", "school.example/log/1"]);
        let badge = school.file("badge.json");
        school.json(&["issue", "--to", &ada.did(), "--achievement", NAMES[0], "--status", "--out", &badge]);
        let badge: Value = serde_json::from_slice(&fs::read(badge).expect("issued")).expect("JSON");
        let urls = [0, 1].map(|at| text(&badge["credentialStatus"][at]["statusListCredential"]));
        let pending =
            |school: &Knack| school.json(&["issuer", "log", "check"])["pending"].as_u64().expect("a count");
        let before = pending(school);
        if uses_page {
            school.up(&[]);
            for url in &urls {
                let path = url.replace("https://school.example/status", "/awarded/lists");
                let list: Value = serde_json::from_slice(&download(school, &path)).expect("a list");
                assert_eq!(list["id"], *url);
            }
        } else {
            school.json(&["issuer", "status-list", "export", "--out", &school.file("status")]);
        }
        assert_eq!(pending(school), before + 2, "{}", school.name);
        let (out, empty) = (school.file("later"), school.file(""));
        let refused = school.run(&["issuer", "status-list", "export", "--out", &out, "--from", &empty]);
        assert!(
            urls.iter().all(|url| refused.stderr.contains(url)) && refused.code == Some(5),
            "{refused:?}"
        );
    }
}
