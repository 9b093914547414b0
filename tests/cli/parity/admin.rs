//! Backups and joining.

use std::{
    fs::{self, File},
    io::{Read, Write},
    net::TcpStream,
    time::{Duration, Instant},
};

use knackmesh::Client;

use crate::harness::{Knack, finish, text, until, visitor::Visitor};

const PHRASE: &str = "insecure passphrase for tests ";

/// Sends a request to the web UI, and returns the head and the body of its response. Backups are not text.
fn exchange(visitor: &Visitor, line: &str, headers: &str, body: &[u8]) -> (String, Vec<u8>) {
    let mut stream = TcpStream::connect(&visitor.address).expect("the web UI listens");
    let (host, length) = (&visitor.host, body.len());
    write!(
        stream,
        "{line} HTTP/1.1\r\nHost: {host}\r\nConnection: close\r\n{headers}Content-Length: {length}\r\n\r\n"
    )
    .expect("sent");
    stream.write_all(body).expect("sent");
    let mut response = Vec::new();
    stream.read_to_end(&mut response).expect("a response");
    let end = response.windows(4).position(|bytes| bytes == b"\r\n\r\n").expect("a head");
    (String::from_utf8_lossy(&response[..end]).into_owned(), response.split_off(end + 4))
}

/// Signs in, and posts a form with a passphrase and a file.
fn post(home: &Knack, path: &str, phrase: &str, file: &[u8]) -> (String, Vec<u8>) {
    let visitor = Visitor::of(home);
    let Visitor { host, cookie, .. } = &visitor;
    let headers = format!(
        "Origin: http://{host}\r\nCookie: {cookie}\r\nContent-Type: multipart/form-data; boundary=backup-part\r\n"
    );
    let part = "--backup-part\r\nContent-Disposition: form-data; name=";
    let fields = format!(
        "{part}\"phrase\"\r\n\r\n{phrase}\r\n{part}\"again\"\r\n\r\n{phrase}\r\n{part}\"file\"; filename=\"knack.age\"\r\n\r\n"
    );
    exchange(
        &visitor,
        &format!("POST {path}"),
        &headers,
        &[fields.as_bytes(), file, b"\r\n--backup-part--\r\n"].concat(),
    )
}

fn running(name: &str) -> Knack {
    let mut home = Knack::new(name);
    home.up(&[]);
    home
}

fn backup_by_command(home: &Knack) -> String {
    let file = home.file("knack.age");
    finish(home.command(&["node", "backup", &file]).env("KNACK_PASSPHRASE", PHRASE)).ok();
    file
}

fn command_restores(sealed: &[u8], did: &str) {
    let new = Knack::new("new");
    let file = new.file("knack.age");
    fs::write(&file, sealed).expect("written");
    new.status();
    finish(new.command(&["node", "restore", &file]).env("KNACK_PASSPHRASE", PHRASE)).ok();
    assert_eq!(new.did(), did);
}

fn web_ui_restores(sealed: &[u8], did: &str) {
    let new = running("new");
    let (head, _) = post(&new, "/restore", PHRASE, sealed);
    assert!(head.starts_with("HTTP/1.1 200"), "{head}");
    let is_restored = || {
        let status = new.run(&["status", "--json"]);
        status.code == Some(0) && status.json()["did"] == did && status.json()["running"] == true
    };
    until("the backup is restored", || is_restored().then_some(()));
    assert!(!new.talk().contains("not restored"), "{}", new.talk());
}

#[test]
fn command_and_web_ui_open_each_others_backups_with_a_passphrase_that_ends_in_a_space() {
    let ada = running("ada");
    let (head, sealed) = post(&ada, "/backup", PHRASE, b"");
    assert!(head.starts_with("HTTP/1.1 200"), "{head}");
    assert!(ada.status()["backed_up"].is_string());
    command_restores(&sealed, &ada.did());
    web_ui_restores(&fs::read(backup_by_command(&ada)).expect("a backup"), &ada.did());
}

#[tokio::test]
async fn a_restore_in_the_web_ui_waits_for_a_client_that_has_the_home_open() {
    let (ada, new) = (Knack::new("ada"), running("new"));
    let (did, sealed) = (ada.did(), fs::read(backup_by_command(&ada)).expect("a backup"));
    let client = Client::open(new.home()).expect("a home");
    let (head, _) = post(&new, "/restore", PHRASE, &sealed);
    assert!(head.starts_with("HTTP/1.1 200"), "{head}");
    let end = Instant::now() + Duration::from_secs(60);
    loop {
        // A request fails when the node stops while it answers.
        match client.admin().status().await {
            Ok(status) if status.running && status.did.as_str() == did => break,
            // Stands in for a slow command: the client has opened the home.
            Ok(status) if !status.running => tokio::time::sleep(Duration::from_millis(200)).await,
            _ => {}
        }
        client.release().await;
        assert!(Instant::now() < end && !new.talk().contains("not restored"), "{}", new.talk());
    }
}

/// Earlier releases trimmed the passphrase in the web UI, and kept the space in the command.
#[test]
fn earlier_backups_open_whether_their_passphrase_was_trimmed_or_not() {
    let ada = Knack::new("ada");
    let (file, plain) = (backup_by_command(&ada), ada.file("plain"));
    knackmesh::backup::open(file.as_ref(), &mut File::create(&plain).expect("a file"), PHRASE.to_owned())
        .expect("opened");
    for phrase in [PHRASE.trim(), PHRASE] {
        let mut recipient = age::scrypt::Recipient::new(phrase.to_owned().into());
        recipient.set_work_factor(10);
        let sealed = age::encrypt(&recipient, &fs::read(&plain).expect("an archive")).expect("sealed");
        command_restores(&sealed, &ada.did());
        web_ui_restores(&sealed, &ada.did());
    }
}

#[test]
fn command_and_web_ui_refuse_the_same_passphrases_and_files() {
    let ada = running("ada");
    let short =
        finish(ada.command(&["node", "backup", &ada.file("short.age")]).env("KNACK_PASSPHRASE", "seven    "));
    let (head, body) = post(&ada, "/backup", "seven    ", b"");
    assert!(short.code == Some(2) && head.starts_with("HTTP/1.1 422"), "{short:?} {head}");
    for said in [short.stderr.as_str(), &String::from_utf8_lossy(&body)] {
        assert!(said.contains("passphrase has at least 8 characters"), "{said}");
    }

    let (head, body) = post(&running("new"), "/restore", PHRASE, b"a letter");
    let body = String::from_utf8_lossy(&body);
    assert!(head.starts_with("HTTP/1.1 422") && body.contains("is not a Knack backup"), "{head} {body}");
    assert!(!body.contains("`knack node backup`"), "the web UI gives its own advice: {body}");
}

#[test]
fn command_and_web_ui_join_by_the_same_invitation() {
    let [friend, ada, ben] = ["friend", "ada", "ben"].map(running);
    let invitation = text(&friend.json(&["invite"])["invite"]);
    assert_eq!(ada.json(&["join", &invitation])["joined"], true);
    let visitor = Visitor::of(&ben);
    let joined = visitor.post("/join", &format!("invitation={}", invitation.replace(' ', "+")));
    assert!(joined.starts_with("HTTP/1.1 303"), "{joined}");
    assert_eq!(
        ben.json(&["node", "config", "show"])["bootstrap"],
        ada.json(&["node", "config", "show"])["bootstrap"]
    );
    assert_ne!(ben.status()["peers"], 0);

    for wrong in ["nonsense", ""] {
        assert_eq!(ada.run(&["join", wrong]).code, Some(2));
        let refused = visitor.post("/join", &format!("invitation={wrong}"));
        assert!(refused.starts_with("HTTP/1.1 422") && !refused.contains("`knack invite`"), "{refused}");
    }
}
