//! From a CV and an advert to the gap, the course that closes it, and its badge, all over HTTP.

use knackmesh::Client;
use serde_json::{Value, json};

use super::script::{Script, Story, upload};
use crate::harness::{Knack, text, until};

const CV: &str = "Ada Voigt\n\nSkills\nPython, Kubernetes\n";
const ADVERT: &str = "Requirements:\n- Python\n- SQL\n- Zzyzx qwfp\n";
const CATALOGUE: &str =
    "title,gains,cost,days\nSQL in a week,SQL=3,390 EUR,5\nSQL by night,SQL=3,120 EUR,30\nLater,SQL=4,,9\n";

/// Students enrol in the web UI, which calls this.
fn enrol(student: &Knack, title: &str) {
    tokio::runtime::Runtime::new().expect("a runtime").block_on(async {
        let client = Client::open(student.home()).expect("a home");
        let board = client.jobs().board_of_courses().await.expect("courses");
        let course = board.notices.iter().find(|row| row.content.title() == title).expect("the course");
        let key = board.enrolment_key(course).expect("it takes enrolments");
        client.jobs().enrol(key, "Ada Voigt".to_owned(), String::new(), false).await.expect("enrolled");
    });
}

#[test]
fn a_gap_is_found_and_closed_by_a_posted_course() {
    let [mut home, mut college] = Knack::cast(["home", "college"]);
    home.up(&[]);
    college.up(home.listen());
    let (mut ada, mut school) = (Script::of(&home), Script::of(&college));
    let (holder, issuer) = (ada.get("status")["did"].clone(), school.get("status")["did"].clone());

    let read = ada.post("import", json!({ "files": [upload("cv.txt", CV)] }));
    assert_eq!(ada.get("profile")["claims"], json!([]), "a CV's claims wait for confirmation");
    let claims = read[0]["claims"]["skills"].as_array().expect("claims");
    let python = &claims.iter().find(|claim| claim["name"] == "Python").expect("Python")["skill"];
    let change =
        json!({ "claim": [{ "skill": python, "level": 4 }], "region": "Germany", "modes": ["remote"] });
    let profile = ada.post("profile", change);
    assert_eq!((&profile["claims"][0]["skill"], &profile["terms"]["region"]), (python, &json!("DE")));
    assert_eq!(profile, home.json(&["profile"]));

    let draft = school.post("jobs/draft", json!({ "job": { "advert": ADVERT }, "title": "Report writer" }));
    assert!(school.notes.iter().any(|note| note.contains("Zzyzx")), "{:?}", school.notes);
    school.post("organisation", json!({ "name": "College", "contact": "office@college.example" }));
    let posting =
        json!({ "posting": school.post("postings", json!({ "advert": draft.to_string() }))["key"] });
    let courses = school.post("courses/draft", json!({ "file": upload("courses.csv", CATALOGUE) }));
    assert_eq!(
        (&courses["offers"][0]["cost"]["amount"], &courses["incomplete"][0]["title"]),
        (&json!(39_000), &json!("Later"))
    );
    school.post("courses", json!({ "file": { "text": courses.to_string() }, "until": "2099-01-01" }));
    assert!(school.notes.iter().any(|note| note.contains("left out: Later")), "{:?}", school.notes);

    let known = |ada: &mut Script, count: usize| {
        until("the courses are known", || {
            Some(ada.get("courses")).filter(|rows| rows.as_array().map(Vec::len) == Some(count))
        })
    };
    assert_eq!(known(&mut ada, 2), home.json(&["course", "list"]));
    assert_eq!(ada.get("courses?own=true"), json!([]));
    let matches = until("the job is known", || {
        Some(ada.post("jobs/matches", json!({}))).filter(|rows| rows[0].is_object())
    });
    assert_eq!(matches, home.json(&["job", "matches"]));
    let id = text(&matches[0]["notice"]["id"]);
    assert_eq!(ada.post("jobs/show", json!({ "job": posting })).get("apply"), None, "it has no page");
    assert_eq!(ada.post("jobs/show", json!({ "job": posting })), home.json(&["job", "show", &id]));
    let gap = ada.post("jobs/gap", json!({ "job": { "name": id } }));
    assert_eq!((&gap, &gap), (&matches[0]["gap"], &home.json(&["job", "gap", &id])));
    let lacking = gap["must"].as_array().expect("rows").iter().filter(|row| row["state"] != "met");
    assert_eq!(lacking.map(|row| text(&row["label"])).collect::<Vec<_>>(), ["SQL"]);
    let assumed = json!({ "job": posting, "assume": { "skills": [{ "skill": "SQL", "level": 3 }] } });
    assert_eq!(ada.post("jobs/gap", assumed)["percent"], 100);

    assert_eq!(ada.refused("post", "jobs/path", &json!({ "job": posting })).0, 400);
    assert!(ada.notes.iter().any(|note| note.contains("trust list")), "{:?}", ada.notes);
    let from_file = json!({ "job": posting, "catalogues": [{ "text": CATALOGUE }], "by": "days" });
    assert_eq!(ada.post("jobs/path", from_file)["steps"][0]["title"], "SQL in a week");
    ada.post("trust", json!({ "issuer": issuer, "name": "College" }));
    let path = ada.post("jobs/path", json!({ "job": posting }));
    assert_eq!((&path["steps"][0]["title"], &path["percent_after"]), (&json!("SQL by night"), &json!(100)));

    let badge = school.post("issue", json!({ "to": holder, "skills": ["SQL"], "level": 3 }));
    ada.post("import", json!({ "files": [{ "text": badge["credential"] }] }));
    assert_eq!(ada.post("jobs/gap", json!({ "job": posting }))["percent"], 100);

    enrol(&home, "SQL by night");
    let student = until("she has enrolled", || school.get("enrolments")["enrolments"].get(0).cloned());
    let path = format!("enrolments/{}", text(&student["id"]));
    assert_eq!(school.get(&path), student);
    for query in ["course=Later".to_owned(), format!("after={}", text(&student["id"]))] {
        assert_eq!(school.get(&format!("enrolments?{query}")), json!({ "enrolments": [], "next": null }));
    }
    let row = |result: &str| json!({ "enrolment": student["id"], "result": result });
    for invalid in [vec![row("failed"), row("merit")], vec![row("failed"); 257]] {
        assert_eq!(school.refused("post", "results", &json!({ "results": invalid })).0, 400);
    }
    let receipts =
        school.post("results", json!({ "results": [row("passed"), row("passed"), row("failed")] }));
    let receipt = |status| json!({ "enrolment": student["id"], "status": status, "pickup": 1 });
    assert_eq!(receipts, json!([receipt("recorded"), receipt("repeated"), receipt("conflict")]));
    assert_eq!(school.refused("get", &path, &Value::Null).0, 404);
    assert_eq!(school.get("events")["events"][1]["data"], json!({ "enrolment": student["id"], "pickup": 1 }));

    school.post("courses/withdraw", json!({ "names": ["SQL by night"] }));
    assert_eq!(known(&mut ada, 1)[0]["content"]["offer"]["title"], "SQL in a week");
    Story::Growth.assert_covered(&[&ada, &school]);
}
