//! Who is a match, who follows the matches, and what their rows say. Everybody is sample data.

use std::fs;

use serde_json::{Value, json};

use super::{Association, RECRUITER, TEACHER, WORK, browser::Browser, licensing::settle};
use crate::harness::{Knack, text};

const FIRM: &str = "Sample Firm";
const SCHOOL: &str = "Sample Board";
const TAX: [&str; 4] = ["A current CPA license", "Knowledge of tax law", "Leading a team", "Accounting"];

fn advert(title: &str, lines: &[&str]) -> String {
    format!("{title}\nLocation: Columbus, Ohio\n\nRequirements:\n- {}\n", lines.join("\n- "))
}

fn member(guild: &Association, name: &str, claims: &[&str]) -> Knack {
    let (home, claims) = (guild.computer(name, &[]), claims.iter().flat_map(|claim| ["--claim", claim]));
    home.json(&Vec::from_iter(["profile", "--town", "Columbus, Ohio"].into_iter().chain(claims)));
    home.json(&["publish"]);
    home
}

fn save(desk: &mut Browser, advert: &str) {
    desk.go(&format!("{WORK}/hire/new")).fill("Job advert", advert).press("Read the advert");
    desk.press("Save and find matches");
}

fn search(desk: &mut Browser, advert: &str) -> String {
    desk.go(&format!("{WORK}/find")).fill("Job advert", advert).press("Search").text_of("results")
}

fn column(rows: &Value, pointer: &str) -> Vec<String> {
    rows.as_array().expect("rows").iter().map(|row| text(row.pointer(pointer).expect("a field"))).collect()
}

fn view(home: &Knack) -> String {
    text(&home.json(&["status"])["view"])
}

#[test]
#[virtual_time]
fn holders_of_the_required_licence_lead_until_it_is_suspended() {
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, FIRM, RECRUITER, false);
    guild.open_workspace(&mut console, SCHOOL, TEACHER, true);
    console.follow("Organisations").follow(SCHOOL).fill("Add a licence", "CPA").press("Save the licences");
    settle();
    let skilled = ["tax advisor", "accounting=4", "tax legislation=4", "lead a team=4"];
    let [ada, ben] = ["ada", "ben"].map(|name| member(&guild, name, &skilled));
    guild.certify(SCHOOL, &ada, &["--skill", "CPA"]);
    for (name, work) in [("cy", "accountant"), ("di", "financial auditor"), ("ed", "software developer")] {
        member(&guild, name, &[work, "CPA"]);
    }
    let advert = advert("Tax Manager", &TAX);
    let listed = || guild.run_at(FIRM, &["job", "candidates", "1", "--sort", "best"]).ok().json();

    save(&mut desk, &advert);
    desk.sees("(CPA): Verified by Sample Board").sees("miles").sees("No skills listed");
    desk.sees("Partial match · CPA license not listed");
    let rows = &listed()["candidates"];
    assert_eq!(column(rows, "/profile/band"), ["close", "partial", "partial", "partial", "partial"]);
    assert_eq!([&rows[0], &rows[4]].map(|row| text(&row["view"])), [view(&ada), view(&ben)]);
    let found = search(&mut desk, &advert);
    assert!(found.contains("5 people") && found.matches("Close match").count() == 1, "{found}");

    guild.run_at(SCHOOL, &["issuer", "suspend", "ada@example.org"]).ok();
    settle();
    assert!(!desk.go(&format!("{WORK}/hire/1")).sees("no longer valid").text().contains("4/4"));
    assert_eq!(column(&listed()["candidates"], "/profile/band"), ["partial"; 5]);
    assert!(!search(&mut desk, &advert).contains("Close match"));
    let file = ada.file("advert.txt");
    fs::write(&file, advert).expect("written");
    let report = guild.run_at(FIRM, &["query", "--role", &file]).ok().json();
    assert_eq!(column(&report["results"], "/closeness/band"), ["partial"; 5]);
    let resorted = guild.run_at(FIRM, &["feedback", "--like", "1"]).ok().stdout;
    assert!(resorted.contains("\"partial\"") && !resorted.contains("\"close\""), "{resorted}");
}

#[test]
#[virtual_time]
fn further_people_are_not_counted_and_can_be_contacted_and_shortlisted() {
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, FIRM, RECRUITER, false);
    let run = |args: &[&str]| guild.run_at(FIRM, args).ok().json();
    let counts = || {
        let counts = &run(&["job", "saved"])[0]["counts"];
        json!([counts["matches"], counts["new"], counts["shortlist"]])
    };
    let [cook, learner] = ["cook", "learner"]
        .map(|name| member(&guild, name, &["cook", "driving licence", "First Aid certificate"]));
    let advert = advert("Electrician", &["A driving licence", "A First Aid certificate"]);
    let found = search(&mut desk, &advert);
    assert!(found.contains("0 people") && found.contains("Further people"), "{found}");
    save(&mut desk, &advert);
    desk.sees("No matches yet").sees("Further people");
    assert_eq!(counts(), json!([0, 0, 0]));

    learner.json(&["profile", "--claim", "electrician"]);
    learner.json(&["publish"]);
    settle();
    let first = run(&["job", "candidates", "1", "--search", "--top", "1"]);
    assert_eq!(column(&first["candidates"], "/view"), [view(&learner)]);
    assert_eq!(first["candidates"][0]["is_new"], true, "she is new as a match");
    assert_eq!(json!([first["total"], first["further_total"], first["further"]]), json!([1, 1, []]));
    assert_eq!(column(&run(&["job", "candidates", "1", "--skip", "1"])["further"], "/view"), [view(&cook)]);

    run(&["job", "contact", "1", &view(&cook)]);
    settle();
    cook.json(&["inquiry", "inbox"]);
    cook.json(&["inquiry", "accept", "1", "--name", "Cora Sample"]);
    cook.json(&["inquiry", "inbox"]);
    settle();
    desk.go(&format!("{WORK}/hire/1?tab=interested")).press("Add to shortlist").sees("Cora Sample");
    assert_eq!(counts(), json!([1, 0, 1]));
}

#[test]
#[virtual_time]
fn a_fraction_needs_listed_skills_and_every_requirement_compared() {
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, FIRM, RECRUITER, false);
    member(&guild, "typed", &["accountant"]);
    member(&guild, "skilled", &["accountant", "check accounting records=3", "Microsoft Excel=3"]);
    let lines = ["Experience with reconciliations", "Microsoft Excel", "A degree in biology"];
    for title in ["Accountant", "Staff Accountant", "Accountants for our Columbus office"] {
        let found = search(&mut desk, &advert(title, &lines[..2]));
        for words in ["Close match · 2 of 2 required", "Close match · No skills listed", "reconciliations"]
        {
            assert!(found.contains(words), "{title}: `{words}` in {found}");
        }
    }
    let advert = advert("Accountant", &lines);
    let found = search(&mut desk, &advert);
    assert!(found.contains("Listed: ") && !found.contains("2 of "), "{found}");
    save(&mut desk, &advert);
    assert!(!desk.sees("No skills listed").text().contains("2/"));
}

#[test]
#[virtual_time]
fn another_subject_is_a_partial_match_and_office_software_makes_none() {
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, FIRM, RECRUITER, false);
    let works_as = |name, work, title| {
        let home = member(&guild, name, &[work, "Microsoft Word=3", "Microsoft Excel=3"]);
        home.json(&["profile", "--title", title]);
        home.json(&["publish"]);
        view(&home)
    };
    let biology = works_as("ada", "secondary school teacher", "High School Biology Teacher");
    let english = works_as("ben", "secondary school teacher", "High School English Teacher");
    let cook = works_as("cy", "cook", "Line Cook");
    save(&mut desk, &advert("High School Biology Teacher", &["Microsoft Word", "Microsoft Excel"]));
    let page = guild.run_at(FIRM, &["job", "candidates", "1"]).ok().json();
    assert_eq!(column(&page["candidates"], "/view"), [biology, english]);
    assert_eq!(column(&page["candidates"], "/profile/band"), ["close", "partial"]);
    assert_eq!(column(&page["further"], "/view"), [cook]);
}
