//! A discreet profile, further profiles, exports and erasing, by the HTTP API alone.

use base64::prelude::*;
use serde_json::{Value, json};

use super::script::{Script, Story};
use crate::harness::{Knack, text, until};

fn data_in(file: &Value) -> Value {
    let bytes = BASE64_STANDARD.decode(text(&file["bytes"])).expect("base64");
    let mut archive = zip::ZipArchive::new(std::io::Cursor::new(bytes)).expect("ZIP");
    serde_json::from_reader(archive.by_name("data.json").expect("packed")).expect("JSON")
}

#[test]
fn a_script_takes_profiles_from_their_creation_to_their_erasure() {
    let [mut hub, mut ann, mut employer, school] = Knack::cast(["hub", "ann", "employer", "school"]);
    hub.up_with(&["--hub", "--listen", "/ip4/127.0.0.1/tcp/0"]);
    ann.up(&[]);
    employer.up(hub.listen());
    school.award(&ann, "first aid", 4);
    ann.json(&["profile", "--claim", "nurse", "--town", "Bremen"]);
    ann.json(&["hub", "use", &hub.listen()[0]]);
    hub.confirm(&employer);
    let (mut own, mut theirs) = (Script::of(&ann), Script::of(&employer));

    assert_eq!(own.get("exposure")["facts"], json!([{"kind": "issuers"}, {"kind": "area"}]));
    assert_eq!(own.post("exposure", json!({"discreet": true}))["facts"], json!([]));
    own.post("publish", json!({}));
    let view = until("she is found", || employer.finds("first aid").pop());
    employer.json(&["inquiry", "send", "1", "--role", "Nurse", "--contact", "jobs@example.org"]);
    let held = theirs.post("export/candidate", json!({"who": view}));
    assert!(data_in(&held)["sections"].to_string().contains("Nurse"), "{held:#}");

    assert_eq!(own.post("profiles", json!({"name": "second"}))["credentials"], 0);
    let id = text(&ann.json(&["credential", "list"])[0]["id"]);
    assert_eq!(own.post("profiles/copy", json!({"credentials": [id], "to": "second"}))[1]["credentials"], 1);
    assert_eq!(own.post("profiles/renew", json!({}))["discreet"], true);
    assert_eq!(own.get("profiles")[0]["replaced_by"], "main-2");
    assert_eq!(own.post("profiles/remove", json!({"confirm": "second"}))["erased"], true);
    assert_eq!(
        data_in(&own.get("export"))["files"].as_array().map(Vec::len),
        Some(2),
        "her credential and consent records"
    );

    assert_eq!(own.get("erase")["profiles"], json!(["main", "main-2"]));
    assert_eq!(own.refused("post", "erase", &json!({"confirm": "yes"})).0, 400);
    let report = own.post("erase", json!({"confirm": "everything"}));
    assert_eq!(report["erased"], true, "{report:#}");
    assert!(ann.stop().success() && !ann.home().exists());
    Story::Privacy.assert_covered(&[&own, &theirs]);
}
