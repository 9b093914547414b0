//! People publish a coarse area, and a recruiter searches by town.

use serde_json::json;

use crate::harness::{Knack, text, views};

#[test]
#[virtual_time]
fn a_recruiter_finds_the_nurse_of_the_next_town_and_learns_only_her_area() {
    let [mut clinic, mut near, mut far] = Knack::cast(["clinic", "near", "far"]);
    clinic.up(&[]);
    for (nurse, town) in [(&mut near, "27749 Delmenhorst"), (&mut far, "Goettingen")] {
        let terms = ["--town", town, "--travel", "30", "--hours", "part-time", "--language", "German"];
        nurse.run(&[&["profile", "--claim", "wound care=4"], &terms[..]].concat()).ok();
        nurse.up(clinic.listen());
        nurse.run(&["publish"]).ok();
    }
    clinic.knows(2);

    let found = clinic.json(&["search", "nurse", "--near", "Bremen", "--within", "30"]);
    let [row] = &found["results"].as_array().expect("results")[..] else { panic!("{found}") };
    assert_eq!(text(&row["view"]), near.view());
    assert_eq!(row["terms"], json!({ "languages": ["de"], "region": "DE" }));
    assert_eq!(row["claims"].as_array().map(Vec::len), Some(1));
    let explanation = row["explanation"].to_string();
    assert!(
        explanation.contains("about 10 km from Bremen") && explanation.contains("part-time"),
        "{explanation}"
    );
    assert!(!found.to_string().contains("Delmenhorst"));

    assert_eq!(clinic.finds("\"wound care\" Göttingen + 10 km"), views(&[&far]));
    assert_eq!(clinic.finds("Bremen hours:part-time"), views(&[&near]));
    assert_eq!(clinic.finds("\"wound care\" region:Germany").len(), 2);
    assert_eq!(clinic.finds("\"wound care\" hours:full-time"), views(&[]));

    assert!(near.json(&["preview"]).to_string().contains("urn:knackmesh:area:"));
    let export = near.file("export.zip");
    near.json(&["node", "export", "--out", &export]);
    let page = crate::profiles::unpacked(&export, "index.html");
    assert!(page.contains("(grid cell ") && !page.contains("urn:knackmesh:area:"), "{page}");
    near.run(&["profile", "--publish-area", "no", "--hours", "none"]).ok();
    assert!(!near.json(&["preview"]).to_string().contains("urn:knackmesh:area:"));
    assert_eq!(near.json(&["profile"])["place"]["town"], "Delmenhorst, Germany");
}
