//! From CVs and an unedited advert to two acceptances, each party a process with default settings.
//!
//! The files in `hiring/` are sample data about invented people, written with ReportLab and python-docx.

use serde_json::json;

use crate::harness::{Knack, text, until};

fn sample(name: &str) -> String {
    format!("{}/tests/node/hiring/{name}", env!("CARGO_MANIFEST_DIR"))
}

#[test]
fn an_advert_finds_the_nurses_first_and_both_accept_with_or_without_a_badge() {
    let [school, mut employer] = Knack::cast(["school", "employer"]);
    let mut people = Knack::cast(["icu-nurse.pdf", "ward-nurse.docx", "carer.docx", "electrician.pdf"]);
    employer.up(&[]);
    school.award(&people[0], "wound care", 4);
    for person in &mut people {
        person.json(&["import", &sample(&person.name), "--claim-all"]);
        person.up(employer.listen());
        person.json(&["publish"]);
    }
    employer.knows(4);
    // A node loads the model for its first job query, and a debug build may answer that one late.
    employer.query("nurse");
    people[0].query("nurse");
    let found = |args: &[&str]| -> Vec<String> {
        employer.json(args)["results"]
            .as_array()
            .expect("results")
            .iter()
            .map(|row| text(&row["view"]))
            .collect()
    };
    let views: Vec<String> = people.iter().map(Knack::view).collect();
    assert_eq!(found(&["query", "Elektriker (m/w/d)"]), views[3..]);
    assert_eq!(found(&["query", "--role", &sample("advert.txt")]), views[..3]);

    let sent = employer.json(&[
        "inquiry",
        "send",
        "1",
        "2",
        "--role",
        &sample("advert.txt"),
        "--contact",
        "jobs@example.org",
    ]);
    for (at, verified) in [json!(true), json!(null)].into_iter().enumerate() {
        let number =
            until("the inquiry arrives", || people[at].json(&["inquiry", "inbox"])[0]["number"].as_u64());
        let contact = format!("nurse{at}@example.org");
        people[at].json(&["inquiry", "accept", &number.to_string(), "--contact", &contact]);
        let answer = until("the acceptance arrives", || {
            Some(employer.json(&["inquiry", "show", &sent[at]["number"].to_string()]))
                .filter(|seen| seen["state"] == "accepted")
        });
        assert_eq!(answer["letters"][0]["contact"], contact);
        assert_eq!(answer["presented"]["verified"], verified, "{answer:#}");
        let shortlist = employer.json(&["shortlist", "add", "--inquiry", &sent[at]["number"].to_string()]);
        assert_eq!(shortlist[at]["contact"], contact);
        assert_eq!(shortlist[at]["skills"] == json!([]), verified.is_null());
    }

    // Adding somebody again loses neither the contact nor the note.
    let number = sent[0]["number"].to_string();
    employer.json(&["shortlist", "add", "--inquiry", &number, "--note", "call on Monday"]);
    people[0].json(&["publish", "--present", "anyone"]);
    until("she presents at once", || (employer.query("nurse")["coverage"]["presented"] == 1).then_some(()));
    let again = &employer.json(&["shortlist", "add", "1"])[0];
    assert_eq!((&again["contact"], &again["note"]), (&json!("nurse0@example.org"), &json!("call on Monday")));
}
