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

pub fn store_holds(home: &Knack, word: &str) -> bool {
    let files = ["own.db", "own.db-wal"]
        .map(|name| crate::harness::records::decrypted(home.home().join(name)).unwrap_or_default());
    files.iter().any(|bytes| bytes.windows(word.len()).any(|window| window == word.as_bytes()))
}

#[test]
fn a_new_match_reaches_the_webhook_without_a_disclosure_and_is_deleted_on_withdrawal() {
    let [mut employer, mut nurse] = Knack::cast(["employer", "nurse"]);
    let listener = TcpListener::bind("127.0.0.1:0").expect("a port");
    let url = format!("http://{}/knack", listener.local_addr().expect("an address"));
    employer.run(&["node", "config", "set", "page.webhook", &url]).ok();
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
#[virtual_time]
fn replies_move_through_the_stages_and_a_filled_position_tells_who_is_waiting() {
    let [mut employer, mut keen, mut declining, mut silent] =
        Knack::cast(["employer", "keen", "declining", "silent"]);
    employer.up(&[]);
    save_job(&employer);
    publish(&mut keen, &employer, &["--claim", NURSE, "--town", "Bremen"]);
    publish(&mut declining, &employer, &["--claim", "nursing science=3", "--town", "Achim, Germany"]);
    publish(&mut silent, &employer, &["--claim", NURSE, "--claim", "infection control=5"]);
    counts_reach(&employer, "matches", 3);
    let matches = candidates(&employer, "matches");
    let without_area = matches.iter().find(|one| one["view"] == silent.view()).expect("listed");
    assert_eq!(without_area["profile"]["band"], "close", "she meets every requirement: {without_area:#}");
    assert_eq!(matches[2]["view"], declining.view(), "a close match needs no area to come first");
    let past_the_end = Visitor::of(&employer).get("/hire/1?page=2");
    assert!(past_the_end.contains("location: /hire/1?page=1"), "{past_the_end}");

    employer.json(&["job", "contact", "1", "--first", "10"]);
    assert_eq!(candidates(&employer, "matches"), Vec::<Value>::new(), "contacted people are not matches");
    for home in [&keen, &declining, &silent] {
        assert_eq!(
            until("the request", || home.json(&["inquiry", "inbox"]).get(0).cloned())["role"],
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

    let posted = employer.run(&["job", "saved", "post", "1"]).ok().stderr;
    let postings = || silent.json(&["job", "list"]).to_string().contains("Registered Nurse");
    until("the posting arrives", || postings().then_some(()));
    let mut applicant = Knack::new("applicant");
    applicant.json(&["profile", "--claim", "wound care=3"]);
    applicant.up(employer.listen());
    until("the job is known", || {
        applicant.json(&["job", "list"]).to_string().contains("Registered Nurse").then_some(())
    });
    let listed = applicant.run(&["job", "list"]).stdout;
    assert!(listed.contains(" Clinic (not verified) "));
    let closes = posted.split("posted until ").nth(1).expect("a closing date").trim();
    assert!(listed.contains(&format!(" {closes} ")), "{listed}");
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

    let file = employer.file("shortlist.xlsx");
    employer.json(&["shortlist", "export", "--as", "xlsx", "--job", "1", "--out", &file]);
    assert_eq!(employer.json(&["shortlist", "exports"])[0]["is_due"], false);

    keen.json(&["withdraw", "--all"]);
    counts_reach(&employer, "shortlist", 0);
    let reminder = employer.run(&["shortlist", "list"]).stderr;
    assert!(reminder.contains(&file) && reminder.contains("asked for erasure"), "{reminder}");
    assert!(
        Visitor::of(&employer).get("/hire").contains("A candidate asked for erasure. Delete these files")
    );
    assert_eq!(employer.json(&["shortlist", "exports", "--deleted", "1"]), json!([]));
    let closed = candidates(&employer, "closed");
    let erased = closed.iter().find(|one| one["view"] == keen.view()).expect("a closed entry");
    assert_eq!(
        (&erased["state"], &erased["profile"], &erased["note"]),
        (&json!("erased"), &Value::Null, &Value::Null)
    );
    assert!(!store_holds(&employer, "prefers nights"));
}

#[test]
#[virtual_time]
fn verdicts_dismiss_and_reorder_and_filters_narrow_without_telling_anybody() {
    let [mut employer, mut proven, mut ward, mut like_ward, mut children] =
        Knack::cast(["employer", "proven", "ward", "like-ward", "children"]);
    employer.up(&[]);
    save_job(&employer);
    employer.award(&proven, "infection control", 4);
    for (home, town, more) in [
        (&mut proven, "Achim, Germany", ["--career", "senior"]),
        (&mut ward, "Bremen", ["--claim", "geriatrics=4"]),
        (&mut like_ward, "Bremen", ["--claim", "geriatrics=4"]),
        (&mut children, "Bremen", ["--claim", "paediatrics=4"]),
    ] {
        publish(home, &employer, &[&["--claim", NURSE, "--town", town], &more[..]].concat());
    }
    counts_reach(&employer, "matches", 4);
    let listed = |options: &[&str]| -> Vec<String> {
        let page = employer.json(&[&["job", "candidates", "1"], options].concat());
        page["candidates"].as_array().expect("rows").iter().map(|one| text(&one["view"])).collect()
    };
    let best = || listed(&["--sort", "best"]);
    for filter in [["--meets", "2"], ["--proof", "on-request"], ["--career", "senior"]] {
        assert_eq!(listed(&filter), [proven.view()], "{filter:?}");
    }
    assert_eq!(listed(&["--sort", "nearest"])[3], proven.view());

    let before = best();
    employer.json(&["job", "rate", "1", &ward.view(), "--good-fit"]);
    assert_eq!(best(), views_of(&[&ward, &proven, &like_ward, &children]));
    employer.json(&["job", "rate", "1", &ward.view(), "--not-a-fit", "--note", "only day shifts"]);
    employer.json(&["job", "candidates", "1", "--search"]);
    assert_eq!(best(), views_of(&[&proven, &children, &like_ward]));
    let dismissed = &candidates(&employer, "not-a-fit")[0];
    assert_eq!((text(&dismissed["view"]), &dismissed["note"]), (ward.view(), &json!("only day shifts")));
    assert_eq!(ward.json(&["inquiry", "inbox"]), json!([]));
    employer.json(&["job", "rate", "1", &ward.view(), "--clear"]);
    assert_eq!(best(), before);

    assert!(store_holds(&employer, "only day shifts"));
    ward.json(&["withdraw"]);
    counts_reach(&employer, "matches", 3);
    assert!(!store_holds(&employer, "only day shifts"));
}

fn views_of(homes: &[&Knack]) -> Vec<String> {
    homes.iter().map(|home| home.view()).collect()
}

#[test]
fn the_results_of_a_search_in_the_web_ui_are_explained_and_signed_when_they_are_asked_for() {
    let [mut employer, mut plain, mut certified] = Knack::cast(["employer", "plain", "certified"]);
    employer.up(&[]);
    employer.award(&certified, "wound care", 4);
    publish(&mut plain, &employer, &[]);
    publish(&mut certified, &employer, &[]);
    let expected = until("both are found", || {
        employer.query("wound care")["results"].as_array().filter(|rows| rows.len() == 2).cloned()
    });
    assert_eq!(expected[0]["presentation"], "presented");

    let visitor = Visitor::of(&employer);
    visitor.post("/find", "skill=wound+care&level=0");
    let page = visitor.get("/find/1");
    let at = |home: &Knack| page.find(&home.view()).expect("on the page");
    assert!(at(&certified) < at(&plain));
    for (rank, row) in ["1", "2"].into_iter().zip(&expected) {
        let shown = &employer.json(&["score", "show", rank])["result"];
        for field in ["rank", "view", "score", "presentation", "claims", "explanation"] {
            assert_eq!(shown[field], row[field], "{field}");
        }
        assert_eq!(employer.json(&["score", "verify", rank])["same"], true);
    }
}
