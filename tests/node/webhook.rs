//! A program of the owner's is told of inquiries and answers: signed, once for each, and again until it has taken it.

use std::{
    io::{BufRead, BufReader, Read, Write},
    net::TcpListener,
};

use base64::{Engine, prelude::BASE64_STANDARD};
use hmac::{Hmac, KeyInit, Mac};
use serde_json::Value;
use sha2::Sha256;

use crate::harness::{Knack, until};

/// A request, and the status that answers it.
pub fn take(listener: &TcpListener, status: &str) -> (Vec<(String, String)>, String) {
    listener.set_nonblocking(true).expect("a listener");
    let (stream, _) = until("a request", || listener.accept().ok());
    stream.set_nonblocking(false).expect("a stream");
    let mut read = BufReader::new(stream);
    let mut headers = Vec::new();
    loop {
        let mut line = String::new();
        read.read_line(&mut line).expect("a line");
        match line.trim_end().split_once(": ") {
            Some((name, value)) => headers.push((name.to_lowercase(), value.to_owned())),
            None if line.trim_end().is_empty() => break,
            None => assert!(line.starts_with("POST /knack "), "{line}"),
        }
    }
    let length = headers.iter().find(|(name, _)| name == "content-length").expect("a length").1.parse();
    let mut body = vec![0; length.expect("a number")];
    read.read_exact(&mut body).expect("the body");
    let answer = format!("HTTP/1.1 {status}\r\nContent-Length: 0\r\nConnection: close\r\n\r\n");
    read.get_mut().write_all(answer.as_bytes()).expect("answered");
    (headers, String::from_utf8(body).expect("text"))
}

#[test]
fn a_webhook_is_told_of_a_question_until_it_has_taken_it() {
    const ROLE: &str = "=cmd|x <b>nurse</b>";
    let [mut school, mut holder] = Knack::cast(["school", "holder"]);
    let listener = TcpListener::bind("127.0.0.1:0").expect("a port");
    let url = format!("http://{}/knack", listener.local_addr().expect("an address"));
    holder.run(&["node", "config", "set", "page.webhook", &url]).ok();
    let secret = holder.json(&["node", "token", "webhook"])["secret"].as_str().expect("a secret").to_owned();
    school.up(&[]);
    school.award(&holder, "rust", 4);
    holder.up(school.listen());
    holder.json(&["publish"]);
    until("the school finds the holder", || {
        (school.query("rust")["results"].as_array()?.len() == 1).then_some(())
    });
    school.json(&["inquiry", "send", "1", "--role", ROLE, "--contact", "jobs@example.org"]);

    let (first, body) = take(&listener, "500 Busy");
    let (second, same) = take(&listener, "204 Taken");
    let header = |headers: &[(String, String)], name: &str| {
        headers.iter().find(|(found, _)| found == name).unwrap_or_else(|| panic!("no {name}")).1.clone()
    };
    assert_eq!((header(&first, "webhook-id"), &body), (header(&second, "webhook-id"), &same));
    let key = BASE64_STANDARD.decode(secret.trim_start_matches("whsec_")).expect("a key");
    let mut mac = Hmac::<Sha256>::new_from_slice(&key).expect("any length");
    mac.update(
        format!("{}.{}.{same}", header(&second, "webhook-id"), header(&second, "webhook-timestamp"))
            .as_bytes(),
    );
    let signed = format!("v1,{}", BASE64_STANDARD.encode(mac.finalize().into_bytes()));
    assert_eq!(header(&second, "webhook-signature"), signed);
    let message: Value = serde_json::from_str(&same).expect("JSON");
    assert_eq!((&message["type"], &message["data"]["role"]), (&"inquiry.received".into(), &ROLE.into()));
    let mut listed = holder.json(&["inquiry", "inbox"])[0].clone();
    // An event names nobody.
    listed.as_object_mut().expect("a row").remove("party");
    assert_eq!(message["data"], listed);
}

#[test]
fn a_webhook_gets_the_event_log_in_order_and_goes_on_after_a_restart() {
    let mut school = Knack::new("school");
    let listener = TcpListener::bind("127.0.0.1:0").expect("a port");
    let url = format!("http://{}/knack", listener.local_addr().expect("an address"));
    school.run(&["node", "config", "set", "page.webhook", &url]).ok();
    school.run(&["node", "config", "set", "issuer.status_url", "https://school.example/status"]).ok();
    let revoke = |school: &Knack, skill: &str| {
        let (did, out) = (school.did(), school.file(skill));
        let issued = school
            .json(&["issue", "--to", &did, "--skill", skill, "--level", "3", "--status", "--out", &out]);
        school.json(&["issuer", "revoke", issued["id"].as_str().expect("an id")]);
        issued["id"].clone()
    };
    let next = |status: &str| {
        let event: Value = serde_json::from_str(&take(&listener, status).1).expect("JSON");
        assert_eq!(event["type"], "certificate.revoked");
        event["data"]["credential"].clone()
    };
    school.up(&[]);
    let [first, second] = ["rust", "python"].map(|skill| revoke(&school, skill));
    assert_eq!(["500 Busy", "204 Taken", "410 Gone"].map(next), [first.clone(), first, second.clone()]);
    school.stop();
    school.up(&[]);
    assert_eq!(next("204 Taken"), second);
}
