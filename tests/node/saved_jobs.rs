//! A saved job follows the network: new matches, replies, applications, withdrawals, and its end.

use std::net::TcpListener;

use serde_json::{Value, json};

use crate::{
    harness::{Knack, text, until, visitor::Visitor},
    webhook::take,
};

const ADVERT: &str =
    "Registered Nurse, Bremen\n\nYour profile\n- Carry out wound care\n- Knowledge of infection control\n";
const NURSE: &str = "nurse responsible for general care=3";

fn save_job(employer: &Knack) {
    let advert = employer.file("advert.txt");
    std::fs::write(&advert, ADVERT).expect("written");
    employer.json(&["inquiry", "organisation", "--name", "Clinic", "--contact", "jobs@clinic.example"]);
    assert_eq!(employer.json(&["job", "save", &advert])["town"], "Bremen, Germany");
}

fn publish(home: &mut Knack, employer: &Knack, profile: &[&str]) {
    home.json(&[&["profile", "--claim", "wound care=3"], profile].concat());
    home.up(employer.listen());
    home.json(&["publish", "--present", "anyone"]);
}

fn counts_reach(employer: &Knack, stage: &str, count: usize) {
    until(&format!("{count} at {stage}"), || {
        (employer.json(&["job", "saved"])[0]["counts"][stage] == count).then_some(())
    });
}

fn candidates(employer: &Knack, stage: &str) -> Vec<Value> {
    employer.json(&["job", "candidates", "1", "--stage", stage])["candidates"]
        .as_array()
        .expect("rows")
        .clone()
}

fn store_holds(home: &Knack, word: &str) -> bool {
    let files =
        ["own.db", "own.db-wal"].map(|name| std::fs::read(home.home().join(name)).unwrap_or_default());
    files.iter().any(|bytes| bytes.windows(word.len()).any(|window| window == word.as_bytes()))
}

#[test]
fn a_new_match_reaches_the_webhook_without_a_disclosure_and_is_deleted_on_withdrawal() {
    let [mut employer, mut nurse] = Knack::cast(["employer", "nurse"]);
    let listener = TcpListener::bind("127.0.0.1:0").expect("a port");
    let url = format!("http://{}/knack", listener.local_addr().expect("an address"));
    employer.run(&["config", "set", "page.webhook", &url]).ok();
    employer.up(&[]);
    save_job(&employer);
    employer.award(&nurse, "infection control", 4);
    publish(&mut nurse, &employer, &["--claim", NURSE, "--town", "Delmenhorst"]);

    let event: Value = serde_json::from_str(&take(&listener, "204 Taken").1).expect("JSON");
    assert_eq!(event["type"], "job.matched");
    assert_eq!(event["data"], json!({ "job": 1, "title": "Registered Nurse", "views": [nurse.view()] }));
    let first = &employer.json(&["job", "candidates", "1", "--search"])["candidates"][0];
    assert_eq!(first["is_new"], true, "{first:#}");
    assert_eq!(candidates(&employer, "matches")[0]["is_new"], false);
    assert_eq!(nurse.json(&["credential", "disclosures"]), json!([]));
    assert!(employer.run(&["score", "show", "1"]).stderr.contains("no query"));

    assert!(store_holds(&employer, &nurse.view()));
    nurse.json(&["withdraw"]);
    assert_eq!(candidates(&employer, "matches"), Vec::<Value>::new());
    assert!(!store_holds(&employer, &nurse.view()));
}

#[test]
fn replies_move_through_the_stages_and_a_filled_position_tells_who_is_waiting() {
    let [mut employer, mut keen, mut declining, mut silent] =
        Knack::cast(["employer", "keen", "declining", "silent"]);
    employer.up(&[]);
    save_job(&employer);
    publish(&mut keen, &employer, &["--claim", NURSE, "--town", "Bremen"]);
    publish(&mut declining, &employer, &["--claim", "nursing science=3", "--town", "Achim, Germany"]);
    publish(&mut silent, &employer, &["--claim", NURSE, "--claim", "infection control=5"]);
    counts_reach(&employer, "matches", 3);
    assert_eq!(candidates(&employer, "matches")[2]["view"], silent.view(), "no area: after those nearby");
    let second_page = Visitor::of(&employer).get("/hire/1?page=2");
    assert!(
        second_page.contains("Previous page") && !second_page.contains("class=\"candidate\""),
        "{second_page}"
    );

    employer.json(&["job", "contact", "1", "--first", "10"]);
    for home in [&keen, &declining, &silent] {
        assert_eq!(
            until("the request", || home.json(&["inbox"]).get(0).cloned())["role"],
            "Registered Nurse"
        );
    }
    keen.json(&["inquiry", "accept", "1", "--contact", "keen@example.org"]);
    declining.json(&["inquiry", "decline", "1", "--reason", "Not now"]);
    counts_reach(&employer, "interested", 1);
    counts_reach(&employer, "closed", 1);
    let again = employer.run(&["job", "contact", "1", &declining.view()]);
    assert!(again.stderr.contains("already contacted"), "{}", again.stderr);
    let inquiry = candidates(&employer, "interested")[0]["inquiry"].to_string();
    employer.json(&["shortlist", "add", "--inquiry", &inquiry, "--note", "prefers nights"]);
    assert_eq!(candidates(&employer, "shortlist")[0]["note"], "prefers nights");

    employer.json(&["job", "saved", "post", "1"]);
    let postings = || silent.json(&["job", "list"]).to_string().contains("Registered Nurse");
    until("the posting arrives", || postings().then_some(()));
    let mut applicant = Knack::new("applicant");
    applicant.json(&["profile", "--claim", "wound care=3"]);
    applicant.up(employer.listen());
    until("the job is known", || {
        applicant.json(&["job", "list"]).to_string().contains("Registered Nurse").then_some(())
    });
    applicant.json(&[
        "job",
        "apply",
        "Registered Nurse",
        "--send",
        "--name",
        "Ada",
        "--contact",
        "ada@example.org",
    ]);
    counts_reach(&employer, "interested", 1);
    let applied = &candidates(&employer, "interested")[0];
    assert_eq!((&applied["state"], &applied["name"]), (&json!("applied"), &json!("Ada")));
    assert!(applied["profile"].is_object(), "{applied:#}");

    assert_eq!(
        employer.json(&["job", "fill", "1", "--hired", &keen.view()])["ended"].as_array().map(Vec::len),
        Some(2)
    );
    let told = until("the end arrives", || {
        Some(silent.json(&["inquiry", "show", "1"])).filter(|one| one["state"] == "ended")
    });
    assert!(told.to_string().contains("The position has been filled"), "{told:#}");
    until("the posting ends", || (!postings()).then_some(()));
    assert_eq!(text(&keen.json(&["inquiry", "show", "1"])["state"]), "accepted");

    keen.json(&["withdraw", "--all"]);
    counts_reach(&employer, "shortlist", 0);
    let closed = candidates(&employer, "closed");
    let erased = closed.iter().find(|one| one["view"] == keen.view()).expect("a closed entry");
    assert_eq!(
        (&erased["state"], &erased["profile"], &erased["note"]),
        (&json!("erased"), &Value::Null, &Value::Null)
    );
    assert!(!store_holds(&employer, "prefers nights"));
}
