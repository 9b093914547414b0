//! Exported consent records, as their recipient checks them.

use std::fs;

use serde_json::{Value, json};

use crate::harness::Knack;

#[test]
fn exported_records_verify_until_one_is_changed() {
    let [ada, auditor] = Knack::cast(["ada", "auditor"]);
    ada.json(&["profile", "--claim", "rust=3"]);
    ada.json(&["publish"]);
    let [all, one] = ["all.json", "one.json"].map(|name| ada.file(name));
    ada.json(&["consent", "export", "--out", &all]);
    ada.json(&["consent", "export", "1", "--out", &one]);
    for file in [&all, &one] {
        assert_eq!(
            auditor.json(&["consent", "verify", file])[0]["record"]["dpv:hasPersonalData"],
            json!(["Rust"])
        );
        let refused = auditor.run(&["verify", file]);
        assert!(refused.code != Some(0) && refused.stderr.contains("knack consent verify"), "{refused:?}");
    }
    let good = fs::read_to_string(&one).expect("written");
    assert!(!good.contains("27560"), "{good}");
    let repeated = good.replacen('{', "{\"dpv:hasPersonalData\": [],", 1);
    for bad in [good.replace("Rust", "Java"), repeated, "{}".to_owned()] {
        fs::write(&all, format!("[{good},{bad}]")).expect("written");
        let outcome = auditor.run(&["consent", "verify", &all, "--json"]);
        assert_eq!(outcome.code, Some(3), "{bad}");
        let checked: Value = outcome.json();
        assert_eq!([&checked[0]["verified"], &checked[1]["verified"]], [true, false]);
    }
}
