//! A profile says what its owner said, and enough to hire from. All people are sample data.

use std::fs;

use serde_json::json;

use crate::harness::{Knack, text};

#[test]
#[virtual_time]
fn a_cv_without_levels_publishes_none() {
    let home = Knack::new("home");
    let cv = "Sample CV\nSoftware Developer, 2009 - present\nAccountant, 2003 - 2009\nSkills: C#, SQL, Docker, Git\n";
    fs::write(home.file("cv.txt"), cv).expect("written");
    let said = home.run(&["import", &home.file("cv.txt"), "--claim-all"]).ok().stdout;
    assert!(said.contains("Experience: 10+ years"), "{said}");
    home.run(&["profile", "--claim", "Python", "--claim", "Haskell=3"]).ok();
    let content = &home.json(&["preview", "--public-fields", "all"])["content"];
    let claims = content["claims"].as_array().expect("claims");
    let levels = Vec::from_iter(claims.iter().filter_map(|claim| claim["level"].as_u64()));
    assert_eq!((claims.len() >= 7, levels), (true, vec![3]), "only hers: {content}");
    assert!(content["particulars"].is_null(), "an import confirms nothing: {content}");
}

#[test]
#[virtual_time]
fn her_wishes_are_published_and_decide_who_finds_her_near() {
    let [mut employer, mut nurse] = Knack::cast(["employer", "nurse"]);
    employer.up(&[]);
    let options = "--claim=nurse|--claim=cook=earlier|--town=Leeds, GB|--travel=60|--experience=7|--education=vocational|--latest-role=Staff Nurse|\
        --pay=38000 GBP a year|--open-to=Ward Manager|--contract=locum,permanent|--start=1-month|--needs-sponsor=no|\
        --fluency=French=working";
    nurse.run(&Vec::from_iter(["profile"].into_iter().chain(options.split('|')))).ok();
    assert!(
        nurse.json(&["preview"])["content"]["particulars"].is_null(),
        "for everybody, they start unticked"
    );
    let mut stated = json!({
        "experience": "6-9", "education": "vocational", "latest_role": "Staff Nurse", "wanted_titles": ["Ward Manager"],
        "pay": { "currency": "GBP", "minimum": 3_800_000, "per": "year" }, "contracts": ["permanent", "locum"],
        "start": "1-month", "needs_sponsor": false, "fluency": [["fr", "working"]],
    });
    assert_eq!(
        nurse.json(&["preview", "--public-fields", "all"])["content"]["particulars"],
        stated,
        "her distance is private so far"
    );
    assert_eq!(nurse.run(&["profile", "--pay", "18,50 EUR an hour"]).code, Some(2));
    nurse.run(&["profile", "--publish-travel", "yes"]).ok();
    stated["travel_km"] = json!(60);
    nurse.up(employer.listen());
    nurse.run(&["publish", "--public-fields", "all"]).ok();
    employer.knows(1);

    let found =
        employer.json(&["query", "nurse experience:6 education:bachelor within:\"Sheffield, GB + 5 km\""]);
    assert_eq!(found["results"][0]["particulars"], stated, "{found}");
    let printed = employer.run(&["query", "nurse"]).ok().stdout;
    assert!(printed.contains("Experience: 6–9 years") && printed.contains("38,000 GBP a year"), "{printed}");

    let advert = employer.file("advert.txt");
    fs::write(&advert, "Staff Nurse\nLocation: Plymouth, United Kingdom\n").expect("written");
    employer.json(&["job", "save", &advert]);
    let matches = || employer.json(&["job", "candidates", "1", "--search"])["candidates"].clone();
    assert_eq!(matches(), json!([]));
    let changed = nurse.run(&["profile", "--would-move", "yes"]).ok();
    assert!(changed.stderr.contains("knack publish"), "it is not published yet: {}", changed.stderr);
    nurse.run(&["publish"]).ok();
    let view = crate::harness::until("her move", || matches()[0].get("view").map(text));
    assert_eq!(view, nurse.view());
    let claims = matches()[0]["profile"]["claims"].clone();
    let weights = claims.as_array().expect("claims").iter().filter_map(|claim| claim["weight"].as_u64());
    assert_eq!(Vec::from_iter(weights), [2], "the employer can tell her earlier work: {claims}");

    nurse.run(&["profile", "--discreet", "yes"]).ok();
    let discreet = json!({ "would_move": true, "contracts": ["permanent", "locum"], "start": "1-month" });
    assert_eq!(nurse.json(&["preview"])["content"]["particulars"], discreet);
}
