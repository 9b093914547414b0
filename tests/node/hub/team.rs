//! A sponsor and two members of one hub, all sample data, type commands in turn. None of them runs beside another.

use std::fs;

use serde_json::{Value, json};

use super::fixture;
use crate::{
    harness::{Knack, text, until},
    pair::{INQUIRE, sees},
};

/// Runs a node until the contract stands so, and has the hub take what the node then says.
fn visit(party: &mut Knack, id: &str, pointer: &str, value: impl Into<Value>) {
    party.up(&[]);
    sees(party, &["team", "status", id], pointer, value);
    party.stop();
    party.json(&["inquiry", "inbox"]);
}

#[test]
#[virtual_time]
fn members_join_in_one_visit_agree_to_a_result_and_prove_their_awards() {
    let hub = fixture::hub("hub");
    let [school, mut sponsor, mut ada, mut ben] = Knack::cast(["school", "sponsor", "ada", "ben"]);
    for party in [&sponsor, &ada, &ben] {
        party.json(&["hub", "use", &fixture::address(&hub)]);
    }
    school.award(&ada, "rust", 4);
    school.award(&ben, "rust", 3);
    sponsor.json(&["trust", "add", &school.did(), "--name", "School"]);
    let seat = |name| format!("[[seats]]\nname = '{name}'\nneeds = ['rust=3']\ngains = ['kubernetes=4']\n");
    let file = sponsor.file("project.toml");
    fs::write(&file, format!("title = 'Payroll'\nends = '30days'\n{}{}", seat("lead"), seat("aide")))
        .expect("written");
    let licence = sponsor.file("licence.toml");
    let text_of_licence =
        format!("title = 'Ward'\nends = '30days'\n{}", seat("lead").replace("kubernetes=4", "RN"));
    fs::write(&licence, text_of_licence).expect("written");
    assert!(sponsor.run(&["team", "new", &licence]).stderr.contains("cannot award a licence"));
    let contract = sponsor.json(&["team", "new", &file]);
    let (id, invitation) = (text(&contract["id"]), text(&contract["invitation"]));

    for (member, seat) in [(&ada, "lead"), (&ben, "aide")] {
        assert_eq!(member.json(&["team", "join", &invitation, "--seat", seat])["own"], "applicant");
    }
    // Each command first fetches what waits at the hub.
    assert_eq!(sponsor.json(&["team", "assign"])["state"], "active");
    assert_eq!(sponsor.run(&["team", "finish", "--result", &"long ".repeat(60)]).code, Some(2));
    assert_eq!(sponsor.run(&["team", "finish", "--level", "nobody=3"]).code, Some(2));
    sponsor.json(&["team", "finish", "--result", "Late", "--level", "2"]);
    let asked = ada.run(&["team", "agree"]);
    assert!(asked.code == Some(4) && asked.stdout.contains("Late"), "{asked:?}");
    ada.json(&["team", "agree", "--yes"]);

    // An agreement counts only for the result that was read.
    visit(&mut sponsor, &id, "/agreed/0", ada.did());
    let restated = sponsor.json(&["team", "finish", "--result", "On time", "--level", "lead=5"]);
    assert_eq!((&restated["agreed"], &restated["result"]["levels"]), (&json!([]), &json!([5, null])));
    assert_eq!(sponsor.json(&["team", "finish"])["result"], restated["result"]);
    assert!(ada.run(&["team", "agree", "--yes"]).stderr.contains("changed the result"));
    ada.json(&["team", "agree", "--yes"]);
    visit(&mut sponsor, &id, "/agreed/0", ada.did());
    let last = ben.json(&["team", "agree", "--yes"]);
    assert!(
        last["state"] == "complete" && text(&last["because"]).contains("waits for the sponsor"),
        "{last:#}"
    );

    visit(&mut sponsor, &id, "/state", "complete");
    visit(&mut ben, &id, "/awards/1/gains/0", "Kubernetes 4");
    assert!(text(&ben.json(&["team", "status", &id])["because"]).contains("among your credentials"));
    visit(&mut ada, &id, "/awards/0/gains/0", "Kubernetes 5");

    // What she has presented stays proven, and the sponsor knows its own signature.
    ada.json(&["publish"]);
    hub.confirm_member(&sponsor, "Sample Works");
    sponsor.up(&[]);
    until("the sponsor finds her", || sponsor.finds("kubernetes").pop());
    sponsor.json(&INQUIRE);
    super::mailbox::wait_for_hub(&sponsor, &["inquiry", "list"], "/0");
    sponsor.stop();
    ada.json(&["inquiry", "inbox"]);
    ada.json(&["inquiry", "accept", "1"]);
    ada.json(&["inquiry", "inbox"]);
    sponsor.up(&[]);
    sees(&sponsor, &["inquiry", "show", "1"], "/presented/recognised", true);
    let shown = sponsor.run(&["inquiry", "show", "1"]).ok().stdout;
    assert!(shown.contains("lead (On time)") && !shown.contains("not on your trust list"), "{shown}");
    let proofs = sponsor.query("kubernetes")["results"][0]["proofs"].clone();
    assert!(proofs[0]["state"] == "verified" && proofs[1]["state"] == "verified", "{proofs:#}");
}
