//! A team is staffed by a named credential, and its member is awarded, all over HTTP.

use serde_json::{Value, json};

use super::script::{Script, Story};
use crate::harness::{Knack, text, until};

#[test]
fn a_contract_runs_from_its_invitation_to_the_award() {
    let [mut firm, mut home] = Knack::cast(["firm", "home"]);
    firm.up(&[]);
    home.up(firm.listen());
    let (mut sponsor, mut ada) = (Script::of(&firm), Script::of(&home));
    let (issuer, holder) = (sponsor.get("status")["did"].clone(), ada.get("status")["did"].clone());

    let seat =
        json!({ "name": "lead", "needs": ["credential:Site Induction"], "gains": ["project management=4"] });
    let proposal =
        json!({ "title": "Move the payroll", "ends": "90days", "issuers": [issuer], "seats": [seat] });
    let contract = sponsor.post("contracts", proposal);
    let at = |step: &str| format!("contracts/{}{step}", text(&contract["id"]));
    let wait = |script: &mut Script, what: &str, is_there: fn(&Value) -> bool| {
        until(what, || Some(script.get(&at(""))).filter(is_there))
    };

    let read = ada.post("contracts/open", json!({ "invitation": contract["invitation"] }));
    assert_eq!((&read["title"], &read["own"]), (&json!("Move the payroll"), &json!("invited")));
    let (status, refusal) = ada.refused("post", &at("/join"), &json!({ "seat": "lead" }));
    assert_eq!((status, &refusal["error"]["code"]), (422, &json!("seat_unproven")));
    let badge = sponsor.post("issue", json!({ "to": holder, "achievement": "Site Induction" }));
    ada.post("import", json!({ "files": [{ "text": badge["credential"] }] }));
    ada.post(&at("/join"), json!({ "seat": "lead" }));

    wait(&mut sponsor, "the application comes", |report| report["places"][0]["applicants"][0].is_object());
    let applicant = sponsor.post(&at("/refresh"), json!({}))["places"][0]["applicants"][0].clone();
    assert_eq!((&applicant["who"]["did"], &applicant["why"]), (&holder, &Value::Null));
    assert_eq!(ada.refused("post", &at("/assign"), &json!({})).1["error"]["code"], "contract_step_refused");
    sponsor.post(&at("/assign"), json!({ "seats": [{ "seat": "lead", "to": holder }] }));
    wait(&mut ada, "the seat is given", |report| report["own"] == "member" && report["state"] == "active");
    let result =
        sponsor
            .post(&at("/finish"), json!({ "result": "On time", "seats": [{ "seat": "lead", "level": 5 }] }))
            ["result"]
            .clone();
    wait(&mut ada, "the sponsor finishes", |report| report["finished"] == true);
    assert_eq!(ada.refused("post", &at("/agree"), &json!({})).1["error"]["code"], "contract_step_refused");
    ada.post(&at("/agree"), json!({ "result": result["id"] }));
    wait(&mut sponsor, "the member agrees", |report| report["state"] == "complete");
    let report = wait(&mut ada, "the award comes", |report| report["awarded"][0].is_string());
    assert_eq!(report, home.json(&["team", "status", &text(&contract["id"])]));
    assert_eq!(ada.get("contracts"), home.json(&["team", "status"]));

    let events = sponsor.get("events")["events"].as_array().expect("events").clone();
    for kind in ["project.joined", "project.agreed", "project.finished"] {
        assert!(events.iter().any(|event| event["type"] == kind), "{kind}: {events:?}");
    }
    assert_eq!(
        sponsor.get(&format!("contracts/{}", text(&events[0]["data"]["project"])))["id"],
        contract["id"]
    );

    ada.post(&at("/forget"), json!({}));
    assert_eq!((ada.get("contracts"), ada.refused("get", &at(""), &Value::Null).0), (json!([]), 404));
    let credentials = ada.get("credentials");
    let award = credentials.as_array().expect("rows").iter().find(|row| row["id"] == report["awarded"][0]);
    let skill = &award.expect("the award stays")["skills"][0];
    assert_eq!((&skill["label"], &skill["level"]), (&json!("project management"), &json!(5)));
    Story::Contracts.assert_covered(&[&sponsor, &ada]);
}
