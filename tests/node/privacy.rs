//! Promises of `docs/privacy.md` that no test of a feature covers. `docs/dev/testing.md` says where the others are.

use knackmesh_protocol::limits::{LEASE_MAX_MS, SEARCH_PEERS_MAX, SUMMARIES_MAX};
use serde_json::json;

use crate::{
    consent::{holding, traces_of},
    harness::{Knack, clock::shifted_clock, until},
    pair::{CONTACT, INQUIRE, back_up, publish, restore, sees},
};

#[test]
fn the_figures_on_the_page_are_the_limits() {
    let page = concat!(include_str!("../../docs/privacy.md"), include_str!("../../docs/network.md"));
    for promise in [
        format!("{} days at most", LEASE_MAX_MS / 86_400_000),
        format!("for {},000 of them", SUMMARIES_MAX / 1000),
        format!("that you query (up to {SEARCH_PEERS_MAX})"),
        format!("up to {SEARCH_PEERS_MAX} connected nodes"),
    ] {
        assert!(page.contains(&promise), "{promise}");
    }
}

#[test]
#[virtual_time]
fn others_get_the_preview_under_a_lasting_pseudonym_and_only_a_recognised_organisation_gets_more() {
    let [school, mut employer, mut holder] = Knack::cast(["school", "employer", "holder"]);
    school.award(&holder, "rust", 4);
    holder.json(&["trust", "add", &school.did()]);
    employer.up(&[]);
    holder.up(employer.listen());
    let (preview, did) = (holder.json(&["preview"]), holder.did());
    let first = holder.json(&["publish"]);
    employer.knows(1);
    holder.json(&["withdraw"]);
    employer.knows(0);
    holder.json(&[
        "publish",
        "--present",
        "verified_org",
        "--audience",
        "everybody",
        "--hide-from",
        "example.com",
    ]);
    employer.knows(1);
    let record = until("the record is in the DHT", || {
        Some(employer.json(&["node", "lookup", &holder.view()])).filter(|found| found["record"] == "summary")
    });
    assert_eq!(record["content"], preview["content"]);
    assert_eq!(holder.status()["published"], record["content"]);
    let found = employer.json(&["query", "rust", "--contact", "jobs@example.com"]);
    assert_eq!(found["results"][0]["view"], first["view"], "a hidden domain still sees the profile");
    assert!(!format!("{found}{record}").contains(&did));

    let inquire = ["inquiry", "send", "1", "--role", "Developer", "--contact", "jobs@example.org"];
    employer.json(&inquire);
    until("the inquiry arrives", || holder.json(&["inquiry", "inbox"]).get(0).map(drop));
    assert_eq!(holder.json(&["consent", "recipients"]), json!([]));
    employer.json(&[&inquire[..], &["--as", &school.issue(&employer, "rust", 1)]].concat());
    until("the presentation arrives", || {
        (employer.json(&["inquiry", "show", "2"])["presented"]["holder"] == did).then_some(())
    });
    assert_eq!(employer.json(&["inquiry", "show", "1"])["presented"], json!(null));

    for row in holder.json(&["consent", "list"]).as_array().expect("records") {
        let record = holder.json(&["consent", "show", &row["number"].to_string()])["record"].to_string();
        assert_eq!(record.contains(&did), row["to"] != "network", "{record}");
    }
}

#[test]
#[virtual_time]
fn an_erasure_can_be_repeated_after_the_recipient_restores_a_backup() {
    let [mut firm, mut candidate] = Knack::cast(["firm", "candidate"]);
    candidate.json(&["profile", "--claim", "rust=3"]);
    publish(&mut firm, &mut candidate, &[]);
    firm.json(&INQUIRE);
    sees(&candidate, &["inquiry", "inbox"], "/0/number", 1);
    candidate.json(&["inquiry", "accept", "1", "--contact", CONTACT]);
    sees(&firm, &["inquiry", "show", "1"], "/letters/0/contact", CONTACT);
    back_up(&firm, "backup");
    let erase = |firm: &Knack| {
        candidate.json(&["withdraw", "--from", &firm.did()]);
        sees(firm, &["inquiry", "show", "1"], "/letters", json!([]));
    };
    erase(&firm);
    restore(&mut firm, "backup", &candidate);
    sees(&firm, &["inquiry", "show", "1"], "/letters/0/contact", CONTACT);
    erase(&firm);
}

#[test]
#[virtual_time]
fn a_hidden_domain_still_gets_an_automatic_presentation() {
    let [school, mut firm, mut candidate] = Knack::cast(["school", "firm", "candidate"]);
    school.award(&candidate, "rust", 4);
    publish(
        &mut firm,
        &mut candidate,
        &["--present", "anyone", "--audience", "everybody", "--hide-from", "example.com"],
    );
    let found = firm.json(&["query", "rust", "--contact", "jobs@example.com", "--deadline", "20s"]);
    assert!(found.to_string().contains(&candidate.did()), "{found:#}");
    sees(&candidate, &["consent", "recipients"], "/0/contact", "jobs@example.com");
}

#[test]
#[virtual_time]
fn a_node_that_missed_a_withdrawal_is_listed_as_waiting_and_acknowledges_on_its_return() {
    let [mut firm, mut away, mut candidate] = Knack::cast(["firm", "away", "candidate"]);
    candidate.json(&["profile", "--claim", "rust=3"]);
    publish(&mut firm, &mut candidate, &[]);
    away.up(candidate.listen());
    away.knows(1);
    sees(&candidate, &["status"], "/peers", 2);
    until("it is a replica, and has signed a receipt", || {
        candidate.json(&["publish"]);
        (away.status()["index"]["cells"] != 0).then_some(())
    });
    sees(&candidate, &["status"], "/placement/in_progress", false);
    away.stop();
    sees(&candidate, &["status"], "/peers", 1);

    candidate.json(&["withdraw"]);
    let status = ["withdraw", "status"];
    sees(&candidate, &status, "/confirmed/0/node", firm.status()["peer_id"].clone());
    sees(&candidate, &status, "/waiting/0/node", away.status()["peer_id"].clone());
    assert_eq!(away.status()["index"]["summaries"], 1);

    away.up(candidate.listen());
    away.knows(0);
    sees(&candidate, &status, "/waiting", json!([]));
    assert_eq!(candidate.json(&status)["confirmed"].as_array().map(Vec::len), Some(2));
}

#[test]
fn a_restored_home_asks_for_erasure_under_its_pseudonym_and_warns_for_a_year() {
    let [mut firm, mut candidate] = Knack::cast(["firm", "candidate"]);
    candidate.json(&["profile", "--claim", "rust=3"]);
    publish(&mut firm, &mut candidate, &[]);
    firm.json(&INQUIRE);
    sees(&candidate, &["inquiry", "inbox"], "/0/number", 1);
    back_up(&candidate, "backup");
    candidate.json(&["inquiry", "accept", "1", "--contact", CONTACT]);
    sees(&firm, &["inquiry", "show", "1"], "/letters/0/contact", CONTACT);
    restore(&mut candidate, "backup", &firm);

    let warns = |home: &Knack| home.run(&["withdraw", "--all"]).ok().stdout.contains("from a backup");
    assert!(warns(&candidate));
    // The firm saw no credential, so a request signed with the DID would match nothing.
    sees(&firm, &["inquiry", "show", "1"], "/letters", json!([]));
    for trace in traces_of(&candidate.did()) {
        assert_eq!(holding(firm.home(), &trace), Vec::<String>::new());
    }

    candidate.stop();
    for (offset, is_within_a_year) in [("+364d", true), ("+367d", false)] {
        candidate.environment = shifted_clock(offset);
        assert_eq!(warns(&candidate), is_within_a_year, "{offset}");
    }
}
