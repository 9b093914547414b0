//! Occupations, licences and named credentials, from the claim or the issuer to the employer.

use std::fs;

use serde_json::json;

use crate::harness::{Knack, text, until};

const SECURITY: &str = "Cloud Security Certification";
const LEAD: &str = "Senior Project Lead";

fn award(school: &Knack, holder: &Knack, file: &str, args: &[&str]) {
    let file = holder.file(file);
    school.json(&[&["issue", "--to", &holder.did(), "--out", &file], args].concat());
    holder.json(&["import", &file]);
}

#[test]
#[virtual_time]
fn credentials_are_required_by_name_and_issuer() {
    let [school, mut employer, mut ada, mut ben] = Knack::cast(["school", "employer", "ada", "ben"]);
    employer.up(&[]);
    employer.json(&["trust", "add", &school.did(), "--name", "School"]);
    ada.up(employer.listen());
    ben.up(employer.listen());
    award(
        &school,
        &ada,
        "a",
        &["--achievement", SECURITY, "--skill", "rust", "--level", "2", "--format", "sd-jwt"],
    );
    award(&school, &ada, "b", &["--skill", "Class A CDL"]);
    award(&school, &ben, "a", &["--achievement", LEAD]);
    ben.json(&["profile", "--claim", SECURITY]);
    let reduced = ada.json(&["preview", "--leave-out", "rust"])["content"].to_string();
    assert!(!reduced.contains("cloud-security"), "the name could reveal the skill: {reduced}");
    for holder in [&ada, &ben] {
        holder.json(&["publish", "--present", "anyone"]);
    }
    employer.knows(2);
    for (query, holder) in [
        (format!("{SECURITY:?}"), &ada),
        (format!("rust credential:{SECURITY:?}"), &ada),
        ("CDL>=4".to_owned(), &ada),
        (format!("{LEAD:?}"), &ben),
    ] {
        let report = employer.query(&format!("{query} issuer:{}", school.did()));
        let rows = report["results"].as_array().expect("results").iter();
        let found: Vec<_> =
            rows.map(|row| json!([row["holder"], row["verified"], row["presentation"]])).collect();
        assert_eq!(found, [json!([holder.did(), true, "presented"])], "{query}: {report:#}");
    }
    assert!(employer.finds(&format!("{LEAD:?} issuer:{}", employer.did())).is_empty());

    let file = employer.file("contract.toml");
    let write = |second: &str| {
        let seats = format!(
            "[{{ name = 'a', needs = [{SECURITY:?}, 'driving licence=5'] }}, {{ name = 'b', needs = [{second:?}] }}]"
        );
        fs::write(&file, format!("title = 'Move'\nends = '30days'\nseats = {seats}")).expect("written");
    };
    write("Project Managment");
    assert_eq!(employer.run(&["team", "new", &file]).code, Some(2), "a typo is not a credential");
    write(LEAD);
    let contract = employer.json(&["team", "new", &file]);
    assert_eq!(contract["places"][0]["gains"], json!(["work in teams 3"]));
    let (id, invitation) = (text(&contract["id"]), text(&contract["invitation"]));
    assert_eq!(ben.run(&["team", "join", &invitation, "--seat", "a"]).code, Some(5));
    ada.json(&["team", "join", &invitation, "--seat", "a"]);
    ben.json(&["team", "join", &invitation, "--seat", "b"]);
    until("both apply", || {
        let report = employer.json(&["team", "status", &id]);
        (0..2).all(|seat| report["places"][seat]["applicants"][0].is_object()).then_some(())
    });
    employer.json(&["team", "assign", &id]);
    assert_eq!(employer.json(&["team", "status", &id])["state"], "active");
}

#[test]
#[virtual_time]
fn occupations_and_licences_lead_a_summary_and_survive_its_limit() {
    let mut home = Knack::new("holder");
    home.up(&[]);
    let claim = |names: &[&str]| {
        let flags = names.iter().flat_map(|name| ["--claim", *name]);
        home.run(&std::iter::once("profile").chain(flags).collect::<Vec<_>>())
    };
    let said = claim(&["Elektrikerin", "driver's license", "car repair=1"]).ok().stderr;
    assert!(
        said.contains("the occupation electrician") && said.contains("`car repair` is read as the skill"),
        "{said}"
    );
    let skills: Vec<String> = (0..32).map(|n| format!("urn:example:s{n}=5")).collect();
    claim(&skills.iter().map(String::as_str).collect::<Vec<_>>()).ok();
    let preview = home.json(&["preview"]);
    assert!(
        text(&preview["content"]["headline"]).starts_with("electrician, Driving licence, s0"),
        "{preview:#}"
    );
    assert!(text(&preview["left_out"][0]).starts_with("s8, s9, "), "{preview:#}");
    let headline = |args: &[&str]| text(&home.json(args)["content"]["headline"]);
    let reduced = headline(&["preview", "--leave-out", "electrician"]);
    assert!(reduced.starts_with("Driving licence") && reduced.ends_with("s7"), "nothing moves up: {reduced}");
    assert!(claim(&["welder", "plumber", "cook=2", "baker"]).stderr.contains("at most 4 occupations"));
    home.json(&["profile", "--drop", "Elektrikerin", "--drop", "driving licence"]);
    assert!(headline(&["preview"]).starts_with("s0"));
}
