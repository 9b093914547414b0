//! Who reads profiles at a hub, by a script and by command. All are samples.

use serde_json::json;

use super::script::{Script, Story};
use crate::harness::Knack;

const AGENCY: &str = "did:key:z6MkkC68eRqoYmgFeD1od4Det8AzfoA9HiPcsqaSAZ94YksF";

#[test]
fn a_script_names_an_agency_raises_its_limits_and_stops_a_partner() {
    let (mut hub, mut partner) = (Knack::new("hub"), Knack::new("partner"));
    hub.up_with(&["--hub", "--listen", "/ip4/127.0.0.1/tcp/0"]);
    partner.up_with(&["--hub", "--listen", "/ip4/127.0.0.1/tcp/0"]);
    let peer_id = hub.json(&["hub", "partner", &partner.listen()[0]])[0]["peer_id"].clone();
    hub.json(&["hub", "organisation", AGENCY, "--confirm", "--name", "Sample Staffing", "--hires", "no"]);
    let mut script = Script::of(&hub);
    script.refused("post", "readers/organisation", &json!({ "organisation": AGENCY, "factor": 2 }));

    let change = json!({ "organisation": "Sample Staffing", "hires": "agency", "factor": 3 });
    let row = script.post("readers/organisation", change)["organisations"][0].clone();
    assert_eq!((&row["hires"], &row["reads"], &row["factor"]), (&json!("agency"), &json!(true), &json!(3)));
    assert_eq!(script.get("readers")["partners"][0]["reads"], true);
    script.refused("post", "readers/partner", &json!({ "partner": peer_id, "factor": 0 }));
    let all = script.post("readers/partner", json!({ "partner": peer_id, "reads": false }));
    assert_eq!(all["partners"][0]["reads"], false);
    assert_eq!(all, hub.json(&["hub", "readers"]));
    Story::Readers.assert_covered(&[&script]);
}
