//! Requests that name their employer and job, and replies with a name and a CV.

use std::fs;

use serde_json::{Value, json};

use crate::{
    harness::{Knack, site::Site, until, visitor::Visitor},
    pair::{join, publish, sees},
};

const EMPLOYER: &str = "Roland Park <b>=1+1</b>";

/// A firm with this website has sent a request to a candidate without credentials.
fn asked(website: &str) -> [Knack; 2] {
    let [mut firm, mut candidate] = Knack::cast(["firm", "candidate"]);
    candidate.json(&["profile", "--claim", "rust=3"]);
    firm.json(&[
        "inquiry",
        "organisation",
        "--name",
        EMPLOYER,
        "--website",
        website,
        "--contact",
        "jobs@example.org",
    ]);
    publish(&mut firm, &mut candidate, &[]);
    firm.json(&[
        "inquiry",
        "send",
        "1",
        "--role",
        "Engineer",
        "--place",
        "Bremen",
        "--message",
        "Pay: a million",
    ]);
    sees(&candidate, &["inquiry", "inbox"], "/0/state", "waiting");
    [firm, candidate]
}

#[test]
fn a_cv_of_several_megabytes_outlives_a_kill_and_arrives_whole() {
    let [firm, mut candidate] = asked("");
    let request = candidate.json(&["inquiry", "inbox", "1"]);
    assert_eq!(request["text"], format!("Employer: {EMPLOYER}\nPlace: Bremen\n\nPay: a million"));
    assert_eq!((&request["job"]["pay"], &request["contact"]), (&json!(""), &json!("jobs@example.org")));

    let (cv, bytes) =
        (candidate.file("My CV.pdf"), (0..3_000_001_u32).map(|n| (n % 251) as u8).collect::<Vec<_>>());
    fs::write(&cv, []).expect("written");
    assert_eq!(candidate.run(&["inquiry", "accept", "1", "--cv", &cv]).code, Some(2));
    for (name, words) in [("cv.pages", "a CV is a PDF"), ("cv?.pdf", "`cv_.pdf` would do")] {
        fs::write(candidate.file(name), "A CV").expect("written");
        let refused = candidate.run(&["inquiry", "accept", "1", "--cv", &candidate.file(name)]);
        assert!(refused.code == Some(2) && refused.stderr.contains(words), "{}", refused.stderr);
    }
    fs::write(&cv, &bytes).expect("written");
    candidate.kill();
    let queued = candidate.json(&["inquiry", "accept", "1", "--name", "Marta Q", "--cv", &cv]);
    assert_eq!(queued["cv"]["delivery"]["state"], "queued");
    candidate.json(&["inquiry", "message", "1", "It follows the CV."]);
    join(&mut candidate, &firm);

    sees(&firm, &["inquiry", "show", "1"], "/letters/1/text", "It follows the CV.");
    assert_eq!(firm.json(&["inquiry", "list"])[0]["name"], "Marta Q");
    assert_eq!(firm.json(&["inquiry", "cv", "1", "--out", &firm.file("saved")])["name"], "My CV.pdf");
    assert!(fs::read(firm.file("saved")).expect("saved") == bytes);
    sees(&candidate, &["inquiry", "inbox", "1"], "/cv/delivery/state", "delivered");
    let shared = &candidate.json(&["consent", "recipients"])[0]["shown"];
    assert_eq!((&shared[1], &shared[2]), (&json!("name: Marta Q"), &json!("CV: My CV.pdf")));
}

#[test]
#[virtual_time]
fn what_an_employer_types_stays_text() {
    let [firm, candidate] = asked("");
    assert_eq!(candidate.json(&["inquiry", "inbox", "1"])["purpose_kind"], "hiring");
    let contact = "jobs@example.org (hosted by guild.example, which can read replies)";
    let (message, pay) = ("Employer: Somebody Else\nPlace: Leeds", "14 GBP an hour");
    let request = ["inquiry", "send", "1", "--role", "Cook", "--message", message, "--contact", contact];
    let job = ["--purpose", "job application", "--place", "remote", "--hours", "part-time", "--pay", pay];
    firm.json(&[request.as_slice(), job.as_slice()].concat());
    until("the request arrives", || candidate.json(&["inquiry", "inbox"]).get(1).map(drop));
    candidate.json(&["inquiry", "accept", "2"]);

    let (shown, consents) = (candidate.json(&["inquiry", "show", "2"]), candidate.json(&["consent", "list"]));
    let stated = json!({
        "employer": EMPLOYER, "website": "", "place": "remote", "remote": false,
        "hours": { "text": "part-time" }, "pay": { "text": pay },
    });
    assert_eq!((&shown["stated_job"], &shown["message"]), (&stated, &json!(message)));
    assert_ne!(shown["status"], "applied");
    for row in [&shown, &consents[0]] {
        assert_eq!((&row["purpose"], &row["contact_address"]), (&json!("job application"), &json!(contact)));
        assert!(row["purpose_kind"].is_null() && row["hosted_by"].is_null(), "{row}");
    }
}

#[test]
#[virtual_time]
fn a_backup_and_an_export_name_the_cv_that_they_leave_out() {
    let [firm, candidate] = asked("");
    fs::write(candidate.file("cv.txt"), "A CV").expect("written");
    candidate.json(&["inquiry", "accept", "1", "--cv", &candidate.file("cv.txt")]);
    sees(&candidate, &["inquiry", "inbox", "1"], "/cv/delivery/state", "delivered");
    let ([backup, phrase], cv) =
        (["backup", "phrase"].map(|name| firm.file(name)), firm.home().join("cvs").join("1"));
    fs::write(&phrase, "insecure passphrase for tests").expect("written");
    let back_up = || firm.run(&["node", "backup", &backup, "--passphrase-file", &phrase]).ok().stdout;
    back_up();
    let whole = fs::read(&backup).expect("a backup");
    fs::remove_file(&cv).expect("removed");
    let [_, said] = [back_up(), back_up()];
    assert!(fs::read(format!("{backup}.before-cv-loss-1")).expect("kept") == whole);
    assert!(said.contains(&format!("left out: the CV of inquiry 1, since {} is", cv.display())), "{said}");

    let export = firm.file("export.zip");
    firm.json(&["inquiry", "export", "1", "--out", &export]);
    let page = crate::profiles::unpacked(&export, "index.html");
    assert!(page.contains("It lacks the CV of conversation 1"), "{page}");
}

#[test]
#[virtual_time]
fn the_sender_of_a_cv_that_is_refused_is_told() {
    let [mut firm, mut candidate] = asked("");
    fs::write(candidate.file("cv.txt"), "A CV").expect("written");
    candidate.stop();
    firm.stop();
    firm.json(&["inquiry", "end", "1"]);
    candidate.json(&["inquiry", "accept", "1", "--cv", &candidate.file("cv.txt")]);
    firm.up(&[]);
    join(&mut candidate, &firm);
    sees(&candidate, &["inquiry", "inbox", "1"], "/cv/delivery/state", "failed");
    assert!(Visitor::of(&candidate).get("/inbox/1").contains("The CV did not arrive"));
    assert_eq!(firm.run(&["inquiry", "cv", "1", "--out", &firm.file("saved")]).code, Some(5));
}

#[test]
#[virtual_time]
fn a_last_message_reaches_who_has_not_answered_and_reveals_no_silent_decline() {
    let [firm, candidate] = asked("");
    firm.json(&["inquiry", "send", "1", "--role", "Tester"]);
    sees(&candidate, &["inquiry", "inbox"], "/1/state", "waiting");
    candidate.json(&["inquiry", "decline", "2"]);
    firm.json(&["inquiry", "template", "Turn down", "The position is filled."]);
    for (number, option, value) in
        [("1", "--message", "The position is filled."), ("2", "--template", "Turn down")]
    {
        firm.json(&["inquiry", "end", number, option, value]);
        sees(&firm, &["inquiry", "show", number], "/letters/0/delivery/state", "delivered");
    }
    let ended = candidate.json(&["inquiry", "inbox", "1"]);
    assert_eq!(
        (&ended["state"], &ended["letters"][0]["text"]),
        (&json!("ended"), &json!("The position is filled."))
    );
}

#[test]
#[virtual_time]
fn a_name_is_not_verified_until_the_reader_has_checked_a_website_that_confirms_it() {
    let site = Site::new();
    let [firm, candidate] = asked(&site.server.url("/"));
    site.trusted_by(&candidate);
    let check = || -> Value { candidate.run(&["--json", "inquiry", "check-website", "1"]).json() };
    let browser = Visitor::of(&candidate);
    assert!(browser.get("/inbox/1").contains("=1+1&lt;/b&gt; (not verified)") && site.asked().is_empty());
    assert_eq!(check()["state"], "not_checked");

    site.link(&site.signer());
    assert_eq!(check()["state"], "not_confirmed");
    assert!(browser.get("/inbox").contains("(not verified)"));

    let file = firm.file("did-configuration.json");
    firm.json(&["inquiry", "organisation", "--verification-file", &file]);
    site.put("/.well-known/did-configuration.json", &fs::read_to_string(file).expect("written"));
    let verified = check();
    assert_eq!(verified["state"], "verified", "{verified}");
    let name = format!("=1+1&lt;/b&gt; ({})", verified["domain"].as_str().expect("a domain"));
    assert!(browser.get("/inbox").contains(&name));
}
