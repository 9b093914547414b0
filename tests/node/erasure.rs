//! After an erasure, the candidate's data is in no file of the firm's home, and the webhook has been told.

use std::net::TcpListener;

use knackmesh_protocol::{time::Timestamp, wire::hex};
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use crate::{
    consent::{holding, traces_of},
    harness::{Knack, clock::shifted_clock, site::now, text, until},
    pair::{CONTACT, INQUIRE, join, publish, sees},
    webhook::take,
};

const TEXTS: [&str; 8] = [
    "Harbour Diploma",
    CONTACT,
    "I am Marta Quillfeather",
    "Dear Ms Quillfeather",
    "Ring Marta",
    "Marta J. Quillfeather",
    "quillfeather-cv.txt",
    "Nine years at the harbour office",
];

struct Hiring {
    firm: Knack,
    candidate: Knack,
    webhook: TcpListener,
}

impl Hiring {
    /// The candidate has accepted and is shortlisted, and both have written.
    fn new(present: &str, accept: &[&str]) -> Self {
        let [title, contact, message, reply, note, name, cv_name, cv_text] = TEXTS;
        let [school, mut firm, mut candidate] = Knack::cast(["school", "firm", "candidate"]);
        let webhook = TcpListener::bind("127.0.0.1:0").expect("a port");
        let url = format!("http://{}/knack", webhook.local_addr().expect("an address"));
        firm.run(&["node", "config", "set", "page.webhook", &url]).ok();
        let badge = school.file("badge.json");
        school.json(&[
            "issue",
            "--to",
            &candidate.did(),
            "--skill",
            "rust",
            "--level",
            "4",
            "--achievement",
            title,
            "--out",
            &badge,
        ]);
        candidate.json(&["import", &badge]);
        publish(&mut firm, &mut candidate, &["--present", present, "--show", "rust"]);
        firm.json(&INQUIRE);
        sees(&candidate, &["inquiry", "inbox"], "/0/state", "waiting");

        let before = now();
        let cv = candidate.file(cv_name);
        std::fs::write(&cv, cv_text.repeat(5000)).expect("written");
        let given = [
            "inquiry",
            "accept",
            "1",
            "--contact",
            contact,
            "--message",
            message,
            "--name",
            name,
            "--cv",
            &cv,
        ];
        candidate.json(&[&given, accept].concat());
        let answered = event(&webhook, |event| event["data"]["state"] == "accepted");
        assert!(time_of(&answered) >= before, "{answered}");
        assert!(!answered.to_string().contains(name), "{answered}");
        sees(&candidate, &["inquiry", "inbox", "1"], "/cv/delivery/state", "delivered");
        firm.json(&["shortlist", "add", "--inquiry", "1", "--note", note]);
        firm.json(&["inquiry", "message", "1", reply]);
        for text in [contact, name, cv_name, cv_text] {
            assert!(!holding(firm.home(), text.as_bytes()).is_empty(), "{text}");
        }
        Hiring { firm, candidate, webhook }
    }

    fn recall(&self, signer: &str) {
        self.candidate.json(&["withdraw", "--all"]);
        until("the deletion is signed", || {
            self.candidate.json(&["consent", "recipients"])[0]["deleted"].as_str().map(drop)
        });
        self.assert_erased();
        assert_eq!(self.reported("recalled")["signer_sha256"], hex(&Sha256::digest(signer)));
    }

    fn assert_erased(&self) {
        for trace in traces_of(&self.candidate.did()).into_iter().chain(TEXTS.map(Vec::from)) {
            let files = holding(self.firm.home(), &trace);
            assert!(files.is_empty(), "{} is in {files:?}", String::from_utf8_lossy(&trace));
            assert!(!self.firm.talk().contains(&*String::from_utf8_lossy(&trace)));
        }
        let report = self.firm.json(&["inquiry", "show", "1"]);
        assert_eq!((&report["letters"], &report["presented"]), (&json!([]), &Value::Null));
        assert_eq!(self.firm.json(&["shortlist", "list"]), json!([]));
    }

    fn reported(&self, reason: &str) -> Value {
        let event = event(&self.webhook, |event| event["type"] == "data.deleted");
        assert_eq!(event["timestamp"], self.firm.json(&["inquiry", "show", "1"])["erased"]);
        let data = &event["data"];
        let expected = json!([reason, [1], [1], [self.candidate.view()]]);
        assert_eq!(json!([data["reason"], data["inquiries"], data["shortlist"], data["views"]]), expected);
        data.clone()
    }
}

fn event(webhook: &TcpListener, is_it: impl Fn(&Value) -> bool) -> Value {
    until("the webhook is told", || serde_json::from_str(&take(webhook, "204 Taken").1).ok().filter(&is_it))
}

fn time_of(event: &Value) -> Timestamp {
    text(&event["timestamp"]).parse().expect("a time")
}

#[test]
fn a_signed_deletion_leaves_nothing_in_a_running_home() {
    let hiring = Hiring::new("anyone", &[]);
    let did = hiring.candidate.did();
    assert!(hiring.firm.json(&["score", "show", "1"]).to_string().contains(&did));
    hiring.recall(&did);

    // No consent covers a later message, so it is not stored either.
    hiring.candidate.run(&["inquiry", "message", "1", CONTACT]);
    sees(&hiring.candidate, &["inquiry", "inbox", "1"], "/delivery/state", "failed");
    hiring.assert_erased();
}

#[test]
fn an_acceptance_without_a_credential_is_erased_from_the_shortlist_too() {
    let hiring = Hiring::new("ask", &["--bare"]);
    hiring.recall(&hiring.candidate.view());
}

#[test]
fn the_end_of_retention_erases_without_a_node_and_is_reported_once_one_runs() {
    let [before, after, a_week_on] = ["+29d", "+31d", "+38d"].map(shifted_clock);
    let mut hiring = Hiring::new("anyone", &[]);
    hiring.firm.kill();
    hiring.firm.environment = before;
    assert_eq!(hiring.firm.json(&["inquiry", "message", "1", TEXTS[3]])["letters"][0]["contact"], CONTACT);
    // Nobody confirms the date, so the clock must first go on from it.
    hiring.firm.environment = after;
    assert_eq!(hiring.firm.json(&["inquiry", "show", "1"])["letters"], json!([]), "nothing overdue is shown");
    assert!(!holding(hiring.firm.home(), CONTACT.as_bytes()).is_empty());
    hiring.firm.environment = a_week_on;
    hiring.firm.status();
    hiring.assert_erased();
    hiring.firm.up(&[]);
    hiring.reported("retention_ended");
}

#[test]
fn a_clock_that_is_ahead_erases_nothing_until_the_owner_confirms_it() {
    let mut hiring = Hiring::new("anyone", &[]);
    hiring.firm.kill();
    for (offset, warns) in [("+45d", false), ("+365d", true)] {
        hiring.firm.environment = shifted_clock(offset);
        assert_eq!(hiring.firm.run(&["doctor"]).stdout.contains("confirm-clock"), warns, "{offset}");
        hiring.firm.environment.clear();
        assert_eq!(hiring.firm.json(&["inquiry", "show", "1"])["letters"][0]["contact"], CONTACT);
    }
    hiring.firm.environment = shifted_clock("+365d");
    hiring.firm.json(&["node", "confirm-clock"]);
    hiring.firm.status();
    hiring.assert_erased();
}

#[test]
fn a_running_node_enforces_retention_without_any_command() {
    let Hiring { firm, candidate, webhook } = Hiring::new("ask", &[]);
    firm.json(&[&INQUIRE[..], &["--retention", "0"]].concat());
    sees(&candidate, &["inquiry", "inbox"], "/1/state", "waiting");
    candidate.json(&["inquiry", "accept", "2", "--contact", "brief@example.org"]);
    assert_eq!(event(&webhook, |event| event["type"] == "data.deleted")["data"]["inquiries"], json!([2]));
    assert!(holding(firm.home(), b"brief@example.org").is_empty());
    assert_eq!(firm.json(&["inquiry", "show", "1"])["letters"][0]["contact"], CONTACT);
}

#[test]
fn retention_runs_from_the_writing_of_an_answer_whenever_it_arrives() {
    let [arrival, before, after] = ["+3d", "+29d", "+31d"].map(shifted_clock);
    let [mut firm, mut candidate] = Knack::cast(["firm", "candidate"]);
    candidate.json(&["profile", "--claim", "rust=3"]);
    publish(&mut firm, &mut candidate, &[]);
    firm.json(&INQUIRE);
    sees(&candidate, &["inquiry", "inbox"], "/0/state", "waiting");
    firm.stop();
    candidate.stop();
    candidate.json(&["inquiry", "accept", "1", "--contact", CONTACT]);

    firm.environment = arrival.clone();
    candidate.environment = arrival;
    firm.up(&[]);
    join(&mut candidate, &firm);
    sees(&firm, &["inquiry", "show", "1"], "/letters/0/contact", CONTACT);
    firm.stop();
    firm.environment = before;
    firm.json(&["node", "confirm-clock"]);
    assert_eq!(firm.json(&["inquiry", "show", "1"])["letters"][0]["contact"], CONTACT);
    firm.environment = after;
    firm.json(&["node", "confirm-clock"]);
    assert_eq!(firm.json(&["inquiry", "show", "1"])["letters"], json!([]));
}
