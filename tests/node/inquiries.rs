//! An employer asks, a person decides: each in a process of its own, and one of them away at times.

use serde_json::{Value, json};

use crate::harness::{Knack, text, until};

/// A school that stays up, an employer who has found the holder, and the holder.
fn cast() -> [Knack; 3] {
    let [mut school, mut employer, mut holder] = Knack::cast(["school", "employer", "holder"]);
    school.up(&[]);
    employer.up(school.listen());
    school.award(&holder, "rust", 4);
    school.award(&holder, "nomad", 3);
    holder.up(school.listen());
    holder.json(&["publish"]);
    employer.json(&["trust", "add", &school.did(), "--name", "School"]);
    until("the employer finds the holder", || {
        let found = employer.query("rust");
        (found["results"][0]["can_be_asked"] == true).then_some(())
    });
    [school, employer, holder]
}

fn ask(employer: &Knack, role: &str) -> u64 {
    let args = [
        "inquiry",
        "send",
        "1",
        "--role",
        role,
        "--contact",
        "jobs@example.org",
        "--message",
        "Shall we talk?",
    ];
    let rows = employer.json(&args);
    rows[0]["number"].as_u64().expect("a number")
}

/// The inquiry in the holder's inbox for that role.
fn arrived(holder: &Knack, role: &str) -> Value {
    until("the inquiry comes", || {
        let rows = holder.json(&["inquiry", "inbox"]);
        rows.as_array().expect("rows").iter().find(|row| row["role"] == role).cloned()
    })
}

fn is_at(knack: &Knack, verb: &str, number: u64, state: &str) -> Value {
    until(&format!("{} sees {state}", knack.name), || {
        let report = knack.json(&["inquiry", verb, &number.to_string()]);
        (report["state"] == state).then_some(report)
    })
}

#[test]
fn whoever_agrees_is_verified_and_heard_also_when_the_employer_was_away() {
    let [school, mut employer, mut holder] = cast();
    let sent = ask(&employer, "Systems engineer");
    let came = arrived(&holder, "Systems engineer");
    assert_eq!((&came["state"], &came["with"]), (&json!("waiting"), &json!(employer.did())), "{came:#}");
    is_at(&employer, "show", sent, "waiting");
    let number = came["number"].as_u64().expect("a number");
    let report = holder.json(&["inquiry", "inbox", &number.to_string()]);
    assert_eq!((&report["contact"], &report["retention_days"]), (&json!("jobs@example.org"), &json!(30)));
    assert_eq!(report["text"], "Shall we talk?");

    employer.stop();
    holder.json(&[
        "inquiry",
        "accept",
        &number.to_string(),
        "--share",
        "rust",
        "--contact",
        "bea@example.org",
    ]);
    // What was agreed to outlives the process that was told.
    holder.kill();
    holder.up(school.listen());
    employer.up(school.listen());
    let report = is_at(&employer, "show", sent, "accepted");
    let presented = &report["presented"];
    assert_eq!(
        (&presented["verified"], &presented["recognised"]),
        (&json!(true), &json!(true)),
        "{report:#}"
    );
    assert_eq!(presented["holder"], holder.did());
    let skills = presented["skills"].as_array().expect("skills");
    assert_eq!((skills.len(), &skills[0]["label"]), (1, &json!("Rust")), "no more than was shared");
    assert_eq!(report["letters"][0]["contact"], "bea@example.org");

    holder.json(&["inquiry", "message", &number.to_string(), "Tuesday at ten?"]);
    let heard = |knack: &Knack, verb: &str, number: u64, count: usize| {
        until("the letters come", || {
            let report = knack.json(&["inquiry", verb, &number.to_string()]);
            let letters = report["letters"].as_array().expect("letters").clone();
            (letters.len() >= count).then_some(letters)
        })
    };
    let letters = heard(&employer, "show", sent, 2);
    assert_eq!((letters.len(), &letters[1]["text"]), (2, &json!("Tuesday at ten?")), "each once");
    employer.json(&["inquiry", "message", &sent.to_string(), "Gladly."]);
    assert_eq!(heard(&holder, "inbox", number, 3)[2]["text"], "Gladly.");
    employer.json(&["inquiry", "end", &sent.to_string()]);
    is_at(&holder, "inbox", number, "ended");
    assert_eq!(holder.run(&["inquiry", "message", &number.to_string(), "Hello?"]).code, Some(5));
    let shown = holder.json(&["credential", "disclosures"]);
    assert_eq!((shown.as_array().map(Vec::len), &shown[0]["contact"]), (Some(1), &json!("jobs@example.org")));
}

#[test]
#[virtual_time]
fn who_declines_in_silence_looks_like_who_does_not_answer() {
    let [_school, employer, holder] = cast();
    let (silent, told, open) = (ask(&employer, "One"), ask(&employer, "Two"), ask(&employer, "Three"));
    let [one, two, three] = ["One", "Two", "Three"].map(|role| text_of(&arrived(&holder, role)["number"]));
    holder.json(&["inquiry", "decline", &one]);
    holder.json(&["inquiry", "decline", &two, "--reason", "I have found work."]);
    let report = is_at(&employer, "show", told, "declined");
    assert_eq!(report["letters"][0]["text"], "I have found work.");
    let seen = |number: u64| {
        let report = is_at(&employer, "show", number, "waiting");
        (report["letters"].clone(), report["presented"].clone(), report["undeliverable"].clone())
    };
    assert_eq!(seen(silent), seen(open));

    holder.json(&["inquiry", "block", &three]);
    let after = ask(&employer, "Four");
    is_at(&employer, "show", after, "waiting");
    assert_eq!(holder.json(&["inquiry", "inbox"]), json!([]), "nothing of theirs is left, and nothing comes");
    holder.json(&["inquiry", "block", &employer.did(), "--undo"]);
    holder.json(&["inquiry", "rules", "--from", "nobody"]);
    is_at(&employer, "show", ask(&employer, "Five"), "waiting");
    assert_eq!(holder.json(&["inquiry", "inbox"]), json!([]));
    holder.json(&["inquiry", "rules", "--from", "anyone"]);
    ask(&employer, "Six");
    arrived(&holder, "Six");
}

#[test]
#[virtual_time]
fn an_organisation_is_known_by_a_credential_of_an_issuer_whom_the_holder_recognises() {
    let [school, employer, holder] = cast();
    let file = employer.file("mill.json");
    let args = [
        "issue",
        "--to",
        &employer.did(),
        "--achievement",
        "Mill Ltd.",
        "--skill",
        "rust",
        "--level",
        "3",
        "--out",
        &file,
    ];
    school.json(&args);
    let ask = |role: &str| {
        let args = ["inquiry", "send", "1", "--role", role, "--contact", "jobs@example.org", "--as", &file];
        employer.json(&args);
    };
    holder.json(&["inquiry", "rules", "--from", "organisations"]);
    ask("One");
    is_at(&employer, "show", 1, "waiting");
    assert_eq!(holder.json(&["inquiry", "inbox"]), json!([]), "the issuer is on nobody's list");
    holder.json(&["trust", "add", &school.did()]);
    ask("Two");
    assert_eq!(arrived(&holder, "Two")["known_as"], "Mill Ltd.");
}

#[test]
#[virtual_time]
fn who_has_seen_what_is_recorded_and_they_delete_it_when_asked() {
    let [_school, employer, holder] = cast();
    let sent = ask(&employer, "Systems engineer");
    let came = text_of(&arrived(&holder, "Systems engineer")["number"]);
    holder.json(&["inquiry", "accept", &came, "--share", "rust", "--contact", "bea@example.org"]);
    is_at(&employer, "show", sent, "accepted");
    let listed = employer.json(&["shortlist", "add", "--inquiry", &sent.to_string(), "--note", "=1+1"]);
    assert_eq!(
        (&listed[0]["holder"], &listed[0]["consent"]),
        (&json!(holder.did()), &json!(true)),
        "{listed:#}"
    );
    assert_eq!(listed[0]["contact"], "bea@example.org");

    let seen = holder.json(&["consent", "recipients"]);
    assert_eq!(
        (seen.as_array().map(Vec::len), &seen[0]["to"]),
        (Some(1), &json!(employer.did())),
        "{seen:#}"
    );
    assert_eq!((&seen[0]["act"], &seen[0]["state"]), (&json!("accepted"), &json!("given")));
    let shown = holder.json(&["consent", "show", &text_of(&seen[0]["number"])]);
    assert_eq!(shown["record"]["dpv:hasRecipient"]["@id"], employer.did());
    assert_eq!(shown["record"]["proof"]["cryptosuite"], "eddsa-jcs-2022");
    let all = holder.json(&["consent", "list"]);
    assert_eq!(all[1]["act"], "published", "{all:#}");

    let recalled = holder.json(&["withdraw", "--from", &text_of(&seen[0]["number"])]);
    assert_eq!(recalled["asked"].as_array().map(Vec::len), Some(1), "{recalled:#}");
    until("the employer deletes it", || {
        let report = employer.json(&["inquiry", "show", &sent.to_string()]);
        (report["presented"].is_null() && report["recalled"].is_string()).then_some(())
    });
    assert_eq!(employer.json(&["shortlist", "list"]), json!([]));
    let status = until("the holder knows", || {
        let status = holder.json(&["withdraw", "status"]);
        (status["confirmed"].as_array().map(Vec::len) == Some(1)).then_some(status)
    });
    assert_eq!((&status["confirmed"][0]["to"], &status["waiting"]), (&json!(employer.did()), &json!([])));
    assert!(holder.json(&["consent", "recipients"])[0]["deleted"].is_string());
    assert!(holder.json(&["status"])["published_until"].is_string(), "the publication stands");
    let everything = holder.json(&["withdraw", "--all"]);
    assert_eq!(everything["recalled"]["asked"], json!([]), "nobody has anything any more: {everything:#}");
}

#[test]
#[virtual_time]
fn a_search_for_proof_says_who_can_be_asked_for_it() {
    let [_school, employer, holder] = cast();
    let found = employer.query("rust tier:issuer");
    assert_eq!((&found["results"], &found["withheld"][0]["rank"]), (&json!([]), &json!(1)), "{found:#}");
    ask(&employer, "One");
    arrived(&holder, "One");
    let refused = employer.run(&["shortlist", "add", "1"]);
    assert_eq!(refused.code, Some(3), "{}", refused.stderr);
    holder.json(&["inquiry", "rules", "--hide-from", "example.org"]);
    ask(&employer, "Two");
    holder.json(&["inquiry", "rules", "--show-to", "example.org"]);
    ask(&employer, "Three");
    arrived(&holder, "Three");
    let roles: Vec<Value> = holder
        .json(&["inquiry", "inbox"])
        .as_array()
        .expect("rows")
        .iter()
        .map(|row| row["role"].clone())
        .collect();
    assert!(!roles.contains(&json!("Two")), "{roles:?}");
}

#[test]
#[virtual_time]
fn both_sides_reckon_the_same_score() {
    let [_school, employer, holder] = cast();
    holder.json(&["publish", "--present", "anyone"]);
    until("the employer sees a proof", || {
        (employer.query("rust")["results"][0]["verified"] == true).then_some(())
    });
    let file = employer.file("score.json");
    let own = employer.json(&["score", "verify", "1", "--out", &file]);
    let theirs = holder.json(&["score", "verify", &file]);
    assert_eq!((&own, &own["same"]), (&theirs, &json!(true)));
    let said = holder.run(&["score", "verify", &file]).ok().stdout;
    assert!(said.contains("Rust") && !said.contains("urn:"), "{said}");
    let row = &employer.json(&["shortlist", "add", "1"])[0];
    assert_eq!((&row["score"], &row["holder"]), (&own["points"], &json!(holder.did())), "{row:#}");
    let table = employer.file("people.csv");
    employer.json(&["shortlist", "export", "--out", &table]);
    assert!(std::fs::read_to_string(table).expect("a table").contains(&holder.did()));
    holder.json(&["withdraw"]);
    until("the list says that consent has ended", || {
        (employer.json(&["shortlist", "list"])[0]["consent"] == false).then_some(())
    });
    // A file that says something else is found out.
    let text = std::fs::read_to_string(&file).expect("a file");
    std::fs::write(&file, text.replacen("\"statement\": \"a2", "\"statement\": \"a3", 1)).expect("a file");
    assert_eq!(holder.run(&["score", "verify", &file]).code, Some(3));
}

fn text_of(number: &Value) -> String {
    number.as_u64().map_or_else(|| text(number), |number| number.to_string())
}

#[test]
#[virtual_time]
fn an_acceptance_without_a_credential_arrives_and_can_be_recalled() {
    let [mut employer, mut holder] = Knack::cast(["employer", "holder"]);
    employer.up(&[]);
    holder.up(employer.listen());
    holder.json(&["profile", "--claim", "rust=4"]);
    holder.json(&["publish"]);
    until("the employer finds the holder", || employer.finds("rust").pop());
    let sent = ask(&employer, "Systems engineer");
    let number = text_of(&arrived(&holder, "Systems engineer")["number"]);
    holder.json(&["inquiry", "accept", &number, "--contact", "bea@example.org"]);
    let report = is_at(&employer, "show", sent, "accepted");
    assert_eq!(report["letters"][0]["contact"], "bea@example.org");
    assert!(report["presented"].is_null() && !report.to_string().contains(&holder.did()), "{report:#}");

    let sent = sent.to_string();
    let seen = || employer.json(&["inquiry", "show", &sent]);
    employer.json(&["inquiry", "message", &sent, "Tuesday?"]);
    until("the holder reads it", || {
        (holder.json(&["inquiry", "inbox", &number])["letters"][1]["text"] == "Tuesday?").then_some(())
    });
    holder.json(&["inquiry", "message", &number, "Gladly."]);
    until("the employer reads it", || (seen()["letters"][2]["text"] == "Gladly.").then_some(()));

    assert_eq!(holder.json(&["consent", "recipients"])[0]["to"], employer.did());
    holder.json(&["withdraw", "--from", &employer.did()]);
    let report = until("the recall arrives", || Some(seen()).filter(|report| !report["recalled"].is_null()))
        .to_string();
    assert!(!report.contains("bea@example.org") && !report.contains("Gladly."), "{report}");
}

#[test]
#[virtual_time]
fn a_holder_is_led_to_accept_and_told_what_that_disclosed() {
    let [_school, employer, holder] = cast();
    let [one, two] = ["One", "Two"].map(|role| {
        ask(&employer, role);
        text_of(&arrived(&holder, role)["number"])
    });
    assert!(holder.run(&["inquiry", "list"]).ok().stderr.contains("`knack inquiry inbox`"));
    let early = holder.run(&["inquiry", "message", &one, "Hello?"]);
    assert!(early.stderr.contains(&format!("`knack inquiry accept {one}`")), "{early:?}");
    let said = holder.run(&["inquiry", "accept", &one]).ok().stdout;
    assert!(said.contains("presented  ") && said.contains("revealed   your DID"), "{said}");
    let said = holder.run(&["inquiry", "accept", &two, "--bare"]).ok().stdout;
    assert!(said.contains("no credential; your DID was not revealed"), "{said}");
}
