//! A certificate's title means the same in an advert, the job form, a search, a course and a path.

use std::fs;

use serde_json::{Value, json};

use super::{Association, RECRUITER, TEACHER, WORK, browser::Browser};
use crate::harness::Knack;

const SECURITY: &str = "Cloud Security Certification";
const LEAD: &str = "Senior Project Lead";
const ADVERT: &str = "Cloud migration lead\nLocation: Leeds, United Kingdom\n\nRequirements:\n\
    - Cloud Security Certification\n- \"Senior Project Lead\" credential\n";
const COURSES: &str = "Course title,Price,Duration\n\
    Preparing for your Registered Nurse licence (NCLEX-RN review),90 USD,2 days\n\
    CDL Permit Test Prep,30 USD,1 day\nPMP exam preparation,50 USD,1 day\nForklift Licence,80 USD,1 day\n\
    Cloud Security Certification,400 USD,5 days\n";

#[track_caller]
fn sees_times(page: &Browser, words: &str, times: usize) {
    assert_eq!(page.text().matches(words).count(), times, "`{words}` in {}", page.text());
}

#[test]
#[virtual_time]
fn the_holders_of_two_advertised_titles_are_verified_close_matches() {
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Works", RECRUITER, false);
    guild.open_workspace(&mut console, "Sample College", TEACHER, true);
    let [ada, ben, cook] = ["ada", "ben", "cook"].map(|name| guild.computer(name, &[]));
    ada.json(&["profile", "--town", "Leeds, GB"]);
    ben.json(&["profile", "--town", "Leeds, GB", "--claim", "accountant"]);
    cook.json(&["profile", "--town", "Leeds, GB", "--claim", "cook"]);
    cook.json(&["publish"]);
    guild.certify("Sample College", &ada, &["--achievement", SECURITY, "--skill", "rust", "--level", "2"]);
    // Ben has his from another system.
    let site = crate::badge_site::BadgeSite::start();
    guild.hub.json(&["trust", "add", &site.issuer("Sample Cloud Vendor")]);
    guild.confirm_address(&ben, 0);
    let address = super::address(0);
    ben.json(&["import", &site.award(SECURITY, "Sample Cloud Vendor", &address, None), "--email", &address]);
    ben.json(&["hub", "confirm-licence", SECURITY, "--name", "Ben Sample"]);
    super::licensing::settle();
    ben.json(&["inquiry", "inbox"]);
    for holder in [&ada, &ben] {
        guild.certify("Sample College", holder, &["--achievement", LEAD]);
    }
    let both_match = || {
        let page = guild.run_at("Sample Works", &["job", "candidates", "1"]).ok().json();
        let row = |one: &Value| {
            let required = one["profile"]["required"].as_array().expect("requirements").iter();
            json!([
                one["profile"]["band"],
                Vec::from_iter(required.map(|fit| &fit["met_by"]["proof"]["state"]))
            ])
        };
        let rows = Vec::from_iter(page["candidates"].as_array().expect("candidates").iter().map(row));
        assert_eq!(rows, vec![json!(["close", ["verified", "verified"]]); 2], "{page:#}");
    };

    desk.go(&format!("{WORK}/hire/new")).fill("Job advert", ADVERT).press("Read the advert");
    sees_times(desk.press("Save and find matches"), "New Close match", 2);
    desk.sees("Issued by Sample Cloud Vendor, verified by Sample Guild");
    both_match();

    for form in ["{}", "\"{}\"", "credential:{}"] {
        desk.follow("Edit").fill("Required skills", "rust").press("Save");
        let typed = [SECURITY, LEAD].map(|title| form.replace("{}", title)).join("\n");
        desk.follow("Edit").fill("Required skills", &typed).press("Save");
        both_match();
    }

    desk.follow("Search").fill("Job title or skills", &format!("{SECURITY:?} and {LEAD:?}"));
    desk.press("Search").sees("2 people");
    let report = guild.run_at("Sample Works", &["query", &format!("{SECURITY:?} AND {LEAD:?}")]).ok().json();
    let terms = report["results"]
        .as_array()
        .expect("results")
        .iter()
        .flat_map(|row| [0, 1].map(|at| &row["terms_met"][at]));
    assert_eq!(Vec::from_iter(terms.map(|term| &term["by"]["kind"])), ["claim"; 4]);
}

#[test]
#[virtual_time]
fn the_review_advises_quotation_marks_which_work_in_the_form_and_the_advert() {
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Works", RECRUITER, false);
    let titles = ["Micro-Credential: Digital micro-credential creation", "Member of Sample Guild"];
    let quoted = titles.map(|title| format!("{title:?}"));
    for (is_quoted, lines) in [(false, titles.join("\n- ")), (true, quoted.join("\n- "))] {
        let advert = format!("Nurse Educator\nLocation: Leeds, United Kingdom\n\nRequirements:\n- {lines}\n");
        desk.go(&format!("{WORK}/hire/new")).fill("Job advert", &advert).press("Read the advert");
        if !is_quoted {
            desk.sees("in quotation marks").fill("Required skills", &quoted.join("\n"));
        }
        desk.press("Save and find matches");
        let required = desk.follow("Edit").text_of("required").to_lowercase().replace('-', " ");
        for title in ["digital micro credential creation", "member of sample guild"] {
            assert!(required.contains(title), "{required}");
        }
    }
}

#[test]
#[virtual_time]
fn a_course_gives_its_title_and_no_guessed_licence() {
    let home = Knack::new("cook");
    let (courses, job) = (home.file("courses.csv"), home.file("job.json"));
    fs::write(&courses, COURSES).expect("written");
    let drafts = home.json(&["course", "new", "--from", &courses]).to_string();
    assert!(!drafts.contains("urn:knackmesh:licence:"), "{drafts}");
    for (need, course) in [
        ("RN", None),
        ("forklift licence", None),
        (SECURITY, Some(SECURITY)),
        ("credential:CDL Permit Test Prep", Some("CDL Permit Test Prep")),
    ] {
        fs::write(&job, json!({"title": "Core team", "must": [{"skill": need}]}).to_string())
            .expect("written");
        let path = home.json(&["job", "path", &job, "--as", "cook", "--offers", &courses, "--confirm"]);
        assert_eq!(path["steps"][0]["title"].as_str(), course, "{path:#}");
        assert_eq!(path["requirements_after"]["met"], usize::from(course.is_some()), "{path:#}");
    }
}
