//! A stranger's script finds members' cards and invites one; a member's script hides her. All are samples.

use serde_json::{Value, json};

use super::script::{Script, Story};
use crate::harness::{Knack, until};

const ADVERT: &str =
    "Canteen Cook\nLocation: Leeds, United Kingdom\n\nRequirements:\n- use cooking techniques\n";

/// The hubs whose cards a search for cooks lists.
fn hubs_with_cards(stranger: &mut Script) -> Vec<Value> {
    let found = stranger.post("query", json!({ "query": "cook" }));
    assert_eq!(found["results"], json!([]), "a stranger reads no profile");
    found["cards"].as_array().cloned().unwrap_or_default()
}

#[test]
fn a_script_invites_a_card_and_who_hides_has_none() {
    let [mut hub, mut inn] = Knack::cast(["hub", "inn"]);
    hub.up_with(&["--hub", "--listen", "/ip4/127.0.0.1/tcp/0"]);
    inn.up(hub.listen());
    let mut theirs = Script::of(&inn);
    theirs.post("organisation", json!({ "name": "Sample Inn", "contact": "jobs@inn.example" }));
    let posting = theirs.post("postings", json!({ "advert": ADVERT }))["key"].clone();
    let mut cooks = Knack::cast(["al", "bo", "cy", "di", "ed"]);
    for cook in &cooks {
        cook.json(&["node", "config", "set", "listen", r#"["/ip4/127.0.0.1/tcp/0"]"#]);
        cook.json(&["profile", "--town", "Leeds, GB", "--claim", "cook"]);
        cook.json(&["hub", "use", &hub.listen()[0]]);
        cook.json(&["publish"]);
    }

    let listed = until("five cards are found", || {
        hubs_with_cards(&mut theirs).pop().filter(|hub| hub["cards"].as_array().map(Vec::len) == Some(5))
    });
    until("the hub lists the job", || hub.json(&["hub", "jobs"]).get(0).cloned());
    let invitation = json!({ "posting": posting, "card": listed["cards"][0]["card"], "hub": listed["node"] });
    assert_eq!(theirs.post("postings/invite", invitation)["key"], posting);
    let is_invited = |cook: &&Knack| cook.json(&["job", "invitations"])[0]["title"] == "Canteen Cook";
    assert_eq!(cooks.iter().filter(is_invited).count(), 1);

    cooks[0].up(&[]);
    let mut own = Script::of(&cooks[0]);
    let mut visibility = own.get("visibility");
    assert_eq!((&visibility["readers"], &visibility["card"]), (&json!("employers"), &json!(true)));
    visibility["hidden"] = json!([{ "name": "Sample Inn" }]);
    let report = own.post("visibility", json!({ "visibility": visibility }));
    assert_eq!(report["hubs"][0]["confirmed"], true, "{report:#}");
    assert_eq!([&report["visibility"], &own.get("visibility")], [&visibility; 2]);
    until("the other four cards are withdrawn too", || hubs_with_cards(&mut theirs).is_empty().then_some(()));
    Story::Cards.assert_covered(&[&own, &theirs]);
}
