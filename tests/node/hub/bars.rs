//! Reports and bars of senders who have not joined the hub. All names are samples.

use serde_json::Value;

use super::fixture::{self, Cast};
use crate::harness::{Knack, text, until};

/// The sender contacts the member, who is off. Returns the jobs in her inbox at her next visit.
fn contact(sender: &Knack, member: &Knack, job: &str) -> Vec<String> {
    until("the member is found", || sender.finds("rust").pop());
    sender.json(&["inquiry", "send", "1", "--role", job, "--contact", "jobs@example.org"]);
    let rows = |list: Value| list.as_array().cloned().expect("a list");
    until("the hub has the request", || {
        let mut sent = rows(sender.json(&["inquiry", "list"])).into_iter();
        sent.find(|row| row["role"] == job && row["delivery"]["state"] == "at_hub")
    });
    let mut jobs: Vec<String> =
        rows(member.json(&["inquiry", "inbox"])).iter().map(|row| text(&row["role"])).collect();
    jobs.sort();
    jobs
}

#[test]
#[virtual_time]
fn reports_tell_an_employer_from_its_impostor_whose_requests_end_with_the_bar() {
    let Cast { hub, mut member, employer } = fixture::open_cast();
    let impostor = fixture::stranger("impostor", &hub);
    member.stop();
    let did = |home: &Knack| text(&home.status()["did"]);
    hub.json(&["hub", "organisation", &did(&employer), "--confirm", "--name", "Sample Foundry"]);
    for (number, sender, job) in [("1", &employer, "Analyst"), ("2", &impostor, "Buyer")] {
        sender.json(&[
            "inquiry",
            "organisation",
            "--name",
            "Sample Foundry",
            "--contact",
            "jobs@example.org",
        ]);
        contact(sender, &member, job);
        member.json(&["hub", "report", "--inquiry", number, "--ground", "spam"]);
    }
    let [genuine, fake] = ["1", "2"].map(|number| hub.run(&["hub", "reports", number]).ok().stdout);
    assert!(genuine.contains("Sample Foundry (confirmed by") && !genuine.contains("says it is"), "{genuine}");
    assert!(fake.contains("says it is from Sample Foundry") && !fake.contains("confirmed by"), "{fake}");

    hub.json(&["hub", "reports", "2", "--action", "bar", "--reason", "It asked for money."]);
    assert_eq!(contact(&impostor, &member, "Courier"), ["Analyst", "Buyer"]);
    assert_eq!(contact(&employer, &member, "Drafter"), ["Analyst", "Buyer", "Drafter"]);
    hub.json(&["hub", "organisation", &did(&impostor), "--decline", "--reason", "The bar is lifted."]);
    assert_eq!(contact(&impostor, &member, "Editor"), ["Analyst", "Buyer", "Drafter", "Editor"]);
}
