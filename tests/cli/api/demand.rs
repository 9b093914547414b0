//! Demand and its trends over HTTP.

use serde_json::json;

use super::script::{Script, Story, upload};
use crate::harness::Knack;

#[test]
fn a_script_imports_postings_and_reads_the_trends_that_the_command_prints() {
    let mut home = Knack::new("analyst");
    home.up(&[]);
    let mut script = Script::of(&home);
    assert_eq!(script.get("demand?region=DE")["roles"], 0);

    let today = std::time::UNIX_EPOCH.elapsed().expect("after 1970").as_secs();
    let posting = json!({
        "@type": "JobPosting", "title": "Opening", "datePosted": today, "description": "Requirements:\n- Python",
        "hiringOrganization": "Sample Ltd", "jobLocation": { "address": { "addressCountry": "DE" } },
    });
    let files = json!({ "files": [upload("job.json", posting.to_string()), upload("note.txt", "no job")] });
    let imported = script.post("demand/import", files.clone());
    assert_eq!(imported["added"], 1);
    assert_eq!(
        imported["skipped"],
        json!(["note.txt: it has no schema.org JobPosting in JSON-LD, and is no table"])
    );
    assert_eq!(script.post("demand/import", files)["known"], 1);

    let trends = script.get("demand/trends?since=4w&region=DE");
    assert_eq!(trends["samples"]["imported"], json!({ "postings": 1, "employers": 1 }));
    assert_eq!(trends, home.json(&["job", "demand", "--since", "4w", "--region", "DE"]));
    assert_eq!(script.refused("get", "demand/trends?since=soon", &json!(null)).0, 400);
    Story::Demand.assert_covered(&[&script]);
}
