//! One advert and one list of dates give the same values in every command and screen that reads them. All are sample data.

use std::fs;

use serde_json::{Value, json};

use super::jobs::{encoded, hidden, written};
use crate::{
    api::script::Script,
    harness::{Knack, text, visitor::Visitor},
};

const COOK: &str = "Koch (m/w/d)\nGasthaus Beispielhof, Bremen\n\nIhr Profil\n\
    - Zubereitung von warmen und kalten Speisen\n- Menüplanung und Einkauf\n- Einhaltung der Hygienevorschriften (HACCP)\n";
const DEVELOPER: &str = "Software developer\n\nRequirements\n- Haskell\n- Kotlin\n\nResponsibilities\n\
    - Work with Docker, Kubernetes, Terraform, Ansible, Linux, MongoDB, Redis, GraphQL, Django, Jira, Grafana\n";
/// The 14th of March, with `Y` for the year and `y` for its last two digits.
const DATES: &str = "Y-03-14|14-03-Y|14.03.Y|14.03.y|3/14/Y|14th March Y|March 14, Y|14-Mar-y|14. März Y|14 mars Y|Y年3月14日";

fn employer() -> Knack {
    let mut home = Knack::new("inn");
    home.json(&["inquiry", "organisation", "--name", "Sample Inn", "--contact", "jobs@example.org"]);
    home.up(&[]);
    home
}

/// Pastes an advert, and confirms what it was read as.
fn save_as_read(browser: &Visitor, advert: &str) {
    let page = browser.follow(&browser.post("/hire", &encoded(&[("advert", advert)])));
    let shown = |name: &str, before: &str, after: char| {
        let (_, field) = page.split_once(&format!("name=\"{name}\"")).expect("the field");
        field.split_once(before).and_then(|(_, rest)| rest.split(after).next()).expect("a value")
    };
    let reading = hidden(&page, "reading");
    let fields = [
        ("reading", reading.as_str()),
        ("title", shown("title", " value=\"", '"')),
        ("occupation", shown("occupation", " value=\"", '"')),
        ("required", shown("required", ">", '<')),
        ("preferred", shown("preferred", ">", '<')),
    ];
    let response = browser.post("/hire/review", &encoded(&fields));
    assert!(response.starts_with("HTTP/1.1 303"), "{response}");
}

#[test]
fn an_advert_requires_the_same_everywhere() {
    let home = employer();
    let (browser, mut script) = (Visitor::of(&home), Script::of(&home));
    home.json(&["profile", "--claim", "cook=3", "--claim", "apply HACCP=3"]);
    let cook = ["apply HACCP", "use food preparation techniques", "plan menus", "procurement lifecycle"];
    for (advert, known, counts) in [(COOK, &cook[..], [4, 0]), (DEVELOPER, &["Haskell", "Kotlin"], [2, 11])] {
        let (file, job) = (written(&home, "advert.txt", advert), json!({ "job": { "advert": advert } }));
        let saved = home.json(&["job", "save", &file]);
        let asked = ["required", "preferred"].map(|list| saved[list].as_array().expect("names").clone());
        assert!(known.iter().all(|name| asked[0].contains(&json!(name))), "{saved}");
        assert_eq!(asked.each_ref().map(Vec::len), counts, "{saved}");
        save_as_read(&browser, advert);
        script.post("saved-jobs", json!({ "advert": advert }));
        for other in &home.json(&["job", "saved"]).as_array().expect("jobs")[..3] {
            assert_eq!((&other["required"], &other["preferred"]), (&saved["required"], &saved["preferred"]));
        }

        let id = text(&home.json(&["job", "publish", &file, "--until", "2099-01-01"])[0]["id"]);
        let gap = home.json(&["job", "gap", &file]);
        assert!(gap["percent"].as_u64() < Some(80), "{gap}");
        assert_eq!([&home.json(&["job", "gap", &id]), &script.post("jobs/gap", job.clone())], [&gap; 2]);
        let posting = hidden(&browser.upload("/announce/job/draft", &[], ("jobs", advert)), "draft");
        let posting: Value = serde_json::from_str(&posting).expect("JSON");
        for role in
            [gap, posting, home.json(&["job", "new", "--from", &file]), script.post("jobs/draft", job)]
        {
            let labels =
                |list| role[list].as_array().expect("needs").iter().map(|need| need["label"].clone());
            // The first is the occupation.
            assert_eq!([Vec::from_iter(labels("must").skip(1)), labels("nice").collect()], asked, "{role}");
        }
        let query = text(&home.json(&["query", "--role", &file, "--explain"])["understood"][0]);
        let page = browser.upload("/grow", &[], ("jobs", advert)).to_lowercase();
        assert!(asked.iter().flatten().all(|name| query.contains(&text(name))), "{query}");
        assert!(asked[0].iter().all(|name| page.contains(&text(name).to_lowercase())), "{page}");
    }
}

#[test]
fn a_date_is_the_same_day_everywhere() {
    let (home, now) = (employer(), jiff::Timestamp::now().to_string()[..4].parse::<i32>().expect("a year"));
    let (browser, [past, future]) = (Visitor::of(&home), [now - 1, now + 2].map(|year| year.to_string()));
    let [passed, closes] = [&past, &future].map(|year| format!("{year}-03-14"));
    let course =
        written(&home, "course.toml", "batch = '1'\nachievement = 'Rust'\nskills = ['rust']\nlevel = 3");
    fs::create_dir(home.file("work")).expect("a folder");
    for (form, number) in DATES.split('|').zip(1..) {
        let [then, soon] = [&past, &future].map(|year| form.replace('Y', year).replace('y', &year[2..]));
        let advert = format!("Staff Nurse\n\nRequirements\n- Wound care\n\nClosing date: {soon}\n");
        let saved = home.json(&["job", "save", &written(&home, "advert.txt", &advert)]);
        assert_eq!(saved["unread"], json!([]), "{form}");
        let posted = home.run(&["job", "saved", "post", &format!("{number}")]).ok();
        assert!((posted.stdout + &posted.stderr).contains(&format!("until {closes}")), "{form}");
        assert!(browser.upload("/announce/job/draft", &[], ("jobs", &advert)).contains(&closes), "{form}");

        let class = written(&home, "class.csv", &format!("Name,Date passed\nAda Sample,\"{then}\"\n"));
        let batch = home.json(&["issue", "batch", &class, "--template", &course, "--pickup", "--dry-run"]);
        assert_eq!(batch["pickups"][0]["awarded"], format!("{passed}T00:00:00Z"), "{form}");
        written(&home, "work/log.txt", &format!("{then}: I welded steel frames with TIG welding.\n"));
        assert_eq!(
            home.json(&["issuer", "evidence", "scan", &home.file("work")])["rows"][0]["passages"][0]["day"],
            passed
        );
        let paper = format!(
            "Certificate\nThis certifies that Jo Sample\nhas completed First Aid\nValid until {soon}\n"
        );
        let read = home.json(&["import", &written(&home, "paper.txt", &paper)]);
        assert_eq!(read[0]["claims"]["certificate"]["expires"], closes, "{form}");
        // A posting needs its full year. On the day of the first it is known already.
        let job =
            json!({ "@type": "JobPosting", "title": "Cook", "description": "- Python", "datePosted": then });
        if form.contains('Y') {
            let counted =
                home.json(&["job", "demand", "--import", &written(&home, "job.json", &job.to_string())]);
            assert_eq!(counted["known"], i32::from(number > 1), "{form}");
        }
    }
}
