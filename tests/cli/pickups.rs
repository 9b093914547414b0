//! Issuing to names and e-mail addresses, and collecting by a code.

use std::fs;

use serde_json::Value;

use crate::harness::{Knack, finish, text, until};

/// A school whose node runs.
fn school() -> Knack {
    let mut school = Knack::new("school");
    school.json(&["node", "config", "set", "issuer.name", "Nursing <School>"]);
    school.json(&["node", "config", "set", "issuer.status_url", "https://school.example/status"]);
    school.up(&[]);
    school
}

/// Creates a pickup, and returns its code.
fn pickup(school: &Knack, name: &str, more: &[&str]) -> String {
    let (email, out) = (format!("{name}@example.org"), school.file("certificates"));
    let args =
        ["issue", "--pickup", "--name", name, "--email", &email, "--skill", "first aid", "--level", "3"];
    text(&school.json(&[&args, ["--out", &out].as_slice(), more].concat())["code"])
}

/// The code of the error with which collecting fails.
fn refusal(student: &Knack, code: &str) -> String {
    text(&student.run(&["import", code, "--json"]).json()["error"]["code"])
}

fn states(school: &Knack) -> Vec<String> {
    let rows = school.json(&["issuer", "pickup", "list"]);
    rows.as_array().expect("rows").iter().map(|row| text(&row["state"])).collect()
}

#[test]
fn a_codes_last_day_ends_in_the_hubs_zone() {
    let hub = Knack::new("hub");
    fs::write(hub.home().join("hub.toml"), "time_zone = \"Pacific/Auckland\"\n").expect("written");
    let refused = hub.run(&["issuer", "pickup", "resend", "1", "--by", "2020-01-01"]);
    assert!(refused.stderr.contains("2020-01-01T23:59:59+13:00 has passed"), "{refused:?}");
}

#[test]
fn a_code_works_once_and_until_it_expires_is_replaced_or_revoked() {
    let (school, [mut maren, mut other]) = (school(), Knack::cast(["maren", "other"]));
    maren.up(&[]);
    other.up(&[]);
    school.json(&["issuer", "log", "start", "school.example/log/1"]);
    let logged = || school.json(&["issuer", "log", "check"])["pending"].as_u64().expect("a count");
    let (before, code) = (logged(), pickup(&school, "maren", &["--status"]));
    assert_eq!(pickup(&school, "maren", &["--status"]), code, "nobody gets a second one");

    let collected =
        maren.json(&["import", &format!("Dear Maren,\n> \"{}\n> {}\".\nRegards", &code[..40], &code[40..])]);
    assert_eq!(maren.json(&["import", &code])["credential"], collected["credential"]);
    assert_eq!(refusal(&other, &code), "collection_taken");
    let issued = school.json(&["issuer", "list"]);
    assert_eq!((issued.as_array().map(Vec::len), text(&issued[0]["subject"])), (Some(1), maren.did()));
    assert_eq!((logged(), text(&issued[0]["standing"]).as_str()), (before + 1, "good"));
    let badge = maren.run(&["credential", "export", &text(&collected["credential"])]).ok().stdout;
    assert!(badge.contains("first aid") && !badge.to_lowercase().contains("maren"), "{badge}");
    until("she has joined the school's network", || {
        (maren.status()["peers"].as_u64() > Some(0)).then_some(())
    });

    let out = school.file("certificates");
    assert_eq!(school.run(&["issuer", "pickup", "resend", "1", "--out", &out]).code, Some(5));
    assert_eq!(school.json(&["issuer", "pickup", "revoke", "1"])["standing"], "revoked");
    assert_eq!(refusal(&maren, &code), "collection_revoked");

    let short = pickup(&school, "ben", &["--by", "1s"]);
    until("the code expires", || (states(&school)[1] == "expired").then_some(()));
    assert_eq!(refusal(&other, &short), "collection_expired");
    let new = text(&school.json(&["issuer", "pickup", "resend", "2", "--out", &out])["code"]);
    assert_eq!(refusal(&other, &short), "collection_replaced");
    assert_eq!(refusal(&other, &new[..50]), "collection_invalid");
    // Without a place for its lists, it is collected without a status.
    school.json(&["node", "config", "unset", "issuer.status_url"]);
    other.json(&["import", &new]);
    let unseen = school.run(&["issuer", "pickup", "revoke", "2"]);
    assert!(unseen.code != Some(0) && unseen.stderr.contains("would stay valid"), "{}", unseen.stderr);
    assert_eq!(states(&school)[1], "collected");

    let voided = pickup(&school, "eva", &[]);
    school.json(&["issuer", "pickup", "revoke", "3"]);
    assert_eq!(refusal(&other, &voided), "collection_revoked");
    assert_eq!(other.json(&["credential", "list"]).as_array().map(Vec::len), Some(1));
}

#[test]
fn names_stay_text_in_every_file_and_a_second_run_issues_nothing() {
    let school = school();
    let [table, template, out] = ["class.csv", "course.toml", "out"].map(|name| school.file(name));
    let rows = "First name,Surname,E-mail\n=1+1,\"<b>Ida</b> \"\"Q\"\"\",ida@example.org\n\
                Ayşe,\"Demirel\r\nBcc: eve@example.org\",ayse@example.org\n";
    fs::write(&template, "achievement = \"@Wound care\"\nskills = [\"wound care\"]\nlevel = 3\n")
        .expect("written");
    let batch = ["issue", "batch", &table, "--template", &template, "--pickup", "--out", &out];
    fs::write(&table, format!("{rows}Ben,Roth,\"ben@example.org, eve@example.org\"\n")).expect("written");
    assert!(school.run(&batch).stderr.contains("is not an e-mail address"));
    assert!(states(&school).is_empty());

    fs::write(&table, rows).expect("written");
    let verdicts = |report: Value| [0, 1].map(|at| text(&report["pickups"][at]["verdict"]));
    assert_eq!(verdicts(school.json(&batch)), ["new", "new"]);
    let read = |name: &str| fs::read_to_string(format!("{out}/{name}")).expect("a file");
    let page = read("1-ida@example.org.html");
    assert!(
        page.contains("=1+1 &lt;b&gt;Ida&lt;/b&gt; &quot;Q&quot;") && page.contains("Nursing &lt;School&gt;")
    );
    assert!(!page.contains("<b>") && !page.contains("<School>"), "{page}");
    let email = read("2-ayse@example.org.eml");
    assert!(email.is_ascii() && email.contains("X-Unsent: 1\r\n"), "{email}");
    assert!(
        !email.split("\r\n\r\n").next().expect("a head").lines().any(|line| line.starts_with("Bcc")),
        "{email}"
    );
    assert!(email.contains("To: =?utf-8?B?"), "an encoded name stands in no quotation marks: {email}");
    let merge = read("mail-merge.csv");
    let cells: Vec<csv::StringRecord> =
        csv::Reader::from_reader(merge.as_bytes()).records().flatten().collect();
    assert_eq!([&cells[0][0], &cells[0][2]], ["'=1+1 <b>Ida</b> \"Q\"", "'@Wound care"]);
    assert_eq!(&cells[1][0], "Ayşe Demirel Bcc: eve@example.org");

    school.json(&["issuer", "pickup", "revoke", "2"]);
    assert_eq!(verdicts(school.json(&batch)), ["existing", "revoked"]);
    assert_eq!(verdicts(school.json(&[&batch[..], &["--award-revoked"]].concat())), ["existing", "new"]);
    assert_eq!(states(&school), ["waiting", "revoked", "waiting"]);
}

#[test]
fn somebody_without_an_address_collects_with_the_printed_code() {
    let (school, mut ole) = (school(), Knack::new("ole"));
    let [table, template, out] = ["class.csv", "course.toml", "out"].map(|name| school.file(name));
    fs::write(&template, "achievement = \"Wound care\"\nskills = [\"wound care\"]\nlevel = 3\n")
        .expect("written");
    let batch = |rows: &str| {
        fs::write(&table, rows).expect("written");
        school.run(&["issue", "batch", &table, "--template", &template, "--pickup", "--out", &out])
    };
    assert!(
        batch("Name,E-mail\nOle Berg,\nOle Berg,ole@example.org\n")
            .stderr
            .contains("Ole Berg is listed twice")
    );
    let said = batch("Name,E-mail\nOle Berg,\nPia Lund,\nIda Roth,ida@example.org\n").ok().stderr;
    assert!(said.contains("Ole Berg has no address") && !said.contains("Ida Roth has no"), "{said}");
    let read = |name: &str| fs::read_to_string(format!("{out}/{name}"));
    assert!(read("1-Ole-Berg.eml").is_err() && read("3-ida@example.org.eml").is_ok());
    assert!(!read("mail-merge.csv").expect("a table").contains("Ole"));

    batch("Name\nOle Berg\nIda Roth\n").ok();
    batch("Name,E-mail\nPia Lund,pia@example.org\n").ok();
    assert_eq!(states(&school).len(), 3, "an address that is added or left out makes no second one");
    school.json(&["issue", "--pickup", "--name", "Uwe", "--achievement", "Induction", "--out", &out]);

    let page = read("1-Ole-Berg.html").expect("a certificate");
    ole.up(&[]);
    let code = page.split("<code>").nth(1).and_then(|rest| rest.split('<').next()).expect("a code");
    assert_eq!(ole.json(&["join", code])["achievement"], "Wound care");
}

#[test]
fn a_student_waits_for_an_offline_school_and_a_restore_stops_the_used_code() {
    let (mut school, [mut maren, mut restored]) = (school(), Knack::cast(["maren", "restored"]));
    let listen = ["--listen", &crate::harness::machine::reserved_address()];
    school.stop();
    school.up_with(&listen);
    let code = pickup(&school, "maren", &[]);
    school.stop();
    let (backup, phrase) = (school.file("school.age"), ("KNACK_PASSPHRASE", "insecure passphrase for tests"));
    finish(school.command(&["node", "backup", &backup]).envs([phrase])).ok();

    maren.up(&[]);
    let waiting = maren.run(&["import", &code, "--json"]);
    assert_eq!((waiting.code, text(&waiting.json()["state"]).as_str()), (Some(6), "waiting"));
    school.up_with(&listen);
    until("her node collects by itself", || (maren.status()["credentials"] == 1).then_some(()));
    school.stop();

    fs::remove_dir_all(restored.home()).expect("removed");
    finish(restored.command(&["node", "restore", &backup]).envs([phrase])).ok();
    restored.up_with(&listen);
    assert_eq!(states(&restored), ["restored"]);
    let refused = until("the restored school answers", || {
        Some(maren.run(&["import", &code, "--json"])).filter(|outcome| outcome.code != Some(6))
    });
    assert_eq!(refused.json()["error"]["code"], "collection_restored");
}
