//! Signed statements of 0.6.0 that carry data in a text, a URL or a claim. They cannot be signed again, so they must stay readable.
//!
//! Each line of `printed.jsonl` says under `sample` what it shows. `tests/node/year/released.rs` runs these homes.

use std::sync::OnceLock;

use super::Release;
use crate::harness::records::assert_declared;

static SAMPLES: Release = Release {
    version: "0.6.0/samples",
    homes: &["chamber", "bakery", "ines", "jon", "kim"],
    backed_up: "",
    restored: [""; 4],
    written_unix_seconds: 1_799_408_239,
    seconds_back: OnceLock::new(),
    outputs: 24,
};

#[test]
fn the_upgrade_is_no_change_of_a_published_profile() {
    let ines = SAMPLES.home("ines");
    let (published, draft) =
        (ines.json(&["status"])["published"].clone(), ines.json(&["preview"])["content"].clone());
    for field in ["area", "hours", "career", "introduction", "titles", "keywords"] {
        assert!(!published[field].is_null() && published[field] == draft[field], "{field}: {published:#}");
    }
    let is_draft = || ines.run(&["preview"]).ok().stderr.contains("this is a draft");
    assert!(!is_draft());
    ines.json(&["profile", "--claim", "SQL=3"]);
    assert!(is_draft());
}

#[test]
fn the_signed_samples_print_all_that_they_printed() {
    let compared = SAMPLES.homes.iter().map(|name| {
        let home = SAMPLES.home(name);
        let compared = SAMPLES.prints_as_released(&home, |_| true);
        assert_declared(home.home());
        compared
    });
    assert_eq!(compared.sum::<usize>(), SAMPLES.outputs);
}
