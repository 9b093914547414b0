//! A recruiter's work on applicants: one record for each person and job, from the CV to the next job. All people are samples.

use serde_json::{Value, json};

use crate::harness::{Knack, text, until, visitor::Visitor, world};

const ADVERT: &str = "Bookkeeper, Leeds\n\nRequirements\n- manage payroll\n- accounting\n- Microsoft Excel\n";
const CV: &str = "Cleo Sample\n\nExperience\nBookkeeper, Sample <b>Mills</b>, 2019 to 2026\n\nSkills\n- manage payroll\n- accounting\n";

fn firm() -> Knack {
    let mut firm = Knack::new("firm");
    firm.up(&[]);
    std::fs::write(firm.file("advert.txt"), ADVERT).expect("written");
    firm.json(&["inquiry", "organisation", "--name", "Sample Firm", "--contact", "jobs@firm.example"]);
    firm.json(&["job", "save", &firm.file("advert.txt"), "--anywhere"]);
    firm.json(&["job", "saved", "post", "1"]);
    firm
}

/// With claims, the profile is published.
fn person(name: &str, claims: &[&str], firm: &Knack) -> Knack {
    let mut home = Knack::new(name);
    home.up(firm.listen());
    if !claims.is_empty() {
        let claims = claims.iter().flat_map(|claim| ["--claim", claim]);
        home.json(&Vec::from_iter(["profile", "--claim", "bookkeeper=3"].into_iter().chain(claims)));
        home.json(&["publish"]);
    }
    home
}

fn apply(home: &Knack, cv: Option<(&str, &[u8])>, firm: &Knack) {
    let before = firm.json(&["inquiry", "list"]).as_array().expect("rows").len();
    until("the job is known", || {
        home.json(&["job", "list"]).to_string().contains("Bookkeeper").then_some(())
    });
    let file = cv.map(|(name, bytes)| {
        std::fs::write(home.file(name), bytes).map(|()| home.file(name)).expect("written")
    });
    let command =
        ["job", "apply", "Bookkeeper", "--send", "--name", &home.name, "--contact", "me@example.org"];
    home.json(&Vec::from_iter(command.into_iter().chain(file.iter().flat_map(|file| ["--cv", file]))));
    until("it arrives", || firm.json(&["inquiry", "list"]).get(before).map(drop));
    world::sleep(std::time::Duration::from_secs(30));
}

fn listed(firm: &Knack, job: &str, stage: &str, options: &[&str]) -> Vec<Value> {
    let page = firm.json(&[&["job", "candidates", job, "--stage", stage], options].concat());
    page["candidates"].as_array().expect("rows").clone()
}

fn names(rows: &[Value]) -> Vec<String> {
    rows.iter().map(|one| text(&one["name"])).collect()
}

fn counts(firm: &Knack) -> Value {
    let jobs = firm.json(&["job", "saved"]);
    jobs.as_array().expect("jobs").iter().find(|job| job["number"] == 1).expect("the first job")["counts"]
        .clone()
}

fn ending(home: &Knack, number: &str) -> String {
    let shown = until("the end arrives", || {
        Some(home.json(&["inquiry", "show", number])).filter(|one| one["state"] == "ended")
    });
    let letters = shown["letters"].as_array().into_iter().flatten();
    Vec::from_iter(letters.filter_map(|letter| letter["text"].as_str())).join("\n")
}

#[test]
#[virtual_time]
fn applicants_are_filtered_by_profile_or_cv_and_turned_down_together() {
    let firm = firm();
    let all = ["manage payroll=4", "accounting=4", "Microsoft Excel=4"];
    let [ada, ben, cleo, dan] = [("Ada", &all[..]), ("Ben", &all[..1]), ("Cleo", &[]), ("Dan", &[])]
        .map(|(name, claims)| person(name, claims, &firm));
    apply(&ada, None, &firm);
    apply(&ben, Some(("cv.txt", b"Skills\n- manage payroll\n- Microsoft Excel\n")), &firm);
    apply(&cleo, Some(("cv.txt", CV.as_bytes())), &firm);
    apply(&dan, Some(("cv.pdf", b"%PDF-1.7 cut off")), &firm);

    assert_eq!(names(&listed(&firm, "1", "interested", &[])), ["Dan", "Cleo", "Ben", "Ada"]);
    let best = listed(&firm, "1", "interested", &["--meets", "2", "--sort", "best"]);
    assert_eq!(names(&best), ["Ada", "Cleo", "Ben", "Dan"], "a CV fills the gaps of a profile: {best:#?}");
    let strict = listed(&firm, "1", "interested", &["--meets", "3", "--career", "senior"]);
    assert_eq!(names(&strict), ["Dan", "Ada"], "what is unknown hides nobody");
    assert_eq!(best[1]["profile"]["claims"], json!([]));
    let fits = best[1]["profile"]["required"].as_array().expect("requirements");
    assert!(fits.iter().any(|fit| fit["met_by"]["quote"].to_string().contains("payroll")), "{fits:#?}");

    let desk = Visitor::of(&firm);
    assert!(
        desk.get("/hire/1").contains(r#"aria-current="page">Interested"#),
        "it opens on its unread applicants"
    );
    assert!(
        desk.get(&format!("/hire/1?tab=interested&open={}", cleo.view())).contains("Sample &lt;b&gt;Mills")
    );
    let found = |query: &str| desk.get(&format!("/inbox?{query}")).matches(r#"<a class="talk"#).count();
    firm.json(&["job", "rate", "1", &ada.view(), "--note", "Kennt Übersee-Konten"]);
    assert_eq!(
        ["tab=yours", "q=cleo", "q=%C3%BCbersee", "q=%25", "job=Cook", "page=9"].map(found),
        [4, 1, 1, 0, 0, 4]
    );

    let stranger = firm.run(&["job", "turn-down", "1", &ben.view(), &firm.view()]);
    assert!(stranger.stderr.contains("not a candidate"), "{}", stranger.stderr);
    assert_eq!(counts(&firm)["unread_applicants"], 3, "one was opened, and nobody turned down");
    let command = ["job", "turn-down", "1", &ben.view(), &dan.view(), "--message", "Sorry, {name}: {job}."];
    assert_eq!(firm.json(&command)["ended"].as_array().map(Vec::len), Some(2));
    assert_eq!(firm.json(&command)["ended"], json!([]));
    for home in [&ben, &dan] {
        assert_eq!(ending(home, "1").matches(&format!("Sorry, {}: Bookkeeper.", home.name)).count(), 1);
    }
    assert_eq!(names(&listed(&firm, "1", "closed", &["--milestone", "rejected"])), ["Dan", "Ben"]);
    assert_eq!((found("tab=yours"), &counts(&firm)["unread"]), (2, &json!(1)));

    firm.json(&["job", "move", "1", &ada.view(), &cleo.view(), "--to", "interview"]);
    firm.json(&["job", "move", "1", &ada.view(), "--to", "offer"]);
    assert_eq!(names(&listed(&firm, "1", "shortlist", &["--milestone", "interview"])), ["Cleo"]);
    firm.json(&["job", "move", "1", &ada.view(), "--to", "interested"]);
    assert_eq!(listed(&firm, "1", "interested", &[])[0]["note"], "Kennt Übersee-Konten");
    assert_eq!(firm.json(&["shortlist", "list"]).as_array().map(Vec::len), Some(1));

    cleo.json(&["withdraw", "--all"]);
    until("she is erased", || (counts(&firm)["shortlist"] == 0).then_some(()));
    assert_eq!(found("q=cleo"), 0);
    assert!(!crate::saved_jobs::store_holds(&firm, "Mills"));
}

#[test]
#[virtual_time]
fn a_hire_is_remembered_by_the_next_job_and_only_totals_outlast_the_retention_period() {
    let mut firm = firm();
    let mut ada = person("Ada", &["manage payroll=5", "accounting=5"], &firm);
    let mut ben = person("Ben", &["accounting=3"], &firm);
    until("both match", || (counts(&firm)["matches"] == 2).then_some(()));
    firm.json(&["job", "rate", "1", &ben.view(), "--good-fit", "--note", "a close second"]);
    firm.json(&["job", "contact", "1", &ben.view()]);
    until("the request arrives", || ben.json(&["inquiry", "inbox"]).get(0).map(drop));
    apply(&ben, None, &firm);
    apply(&ada, None, &firm);
    assert_eq!(
        (&counts(&firm)["interested"], &counts(&firm)["contacted"]),
        (&json!(2), &json!(0)),
        "Ben counts once"
    );

    firm.json(&["job", "move", "1", &ada.view(), "--to", "offer"]);
    assert_eq!(firm.json(&["job", "fill", "1", "--hired", &ada.view()])["ended"], json!([1, 2]));
    assert!(ending(&ben, "2").contains("The position has been filled"));
    let hired = &listed(&firm, "1", "shortlist", &[])[0];
    assert_eq!((&hired["state"], &hired["milestone"]), (&json!("shortlisted"), &json!("hired")));
    assert!(Visitor::of(&firm).get("/hire/1").contains("Hired: Ada"));

    firm.json(&["job", "saved", "copy", "1"]);
    let next = listed(&firm, "2", "matches", &["--sort", "best"]);
    assert_eq!(
        next[0]["other_jobs"],
        json!([{ "job": 1, "title": "Bookkeeper", "milestone": "rejected", "note": "a close second" }])
    );
    assert_eq!(next[1]["other_jobs"][0]["milestone"], "hired", "the better match is last");

    firm.json(&["job", "saved", "reopen", "1"]);
    firm.json(&["job", "saved", "post", "1"]);
    let jobs = firm.json(&["job", "saved", "post", "2"]);
    assert_ne!(text(&jobs[0]["posting"]), text(&jobs[1]["posting"]), "a copy has its own posting");
    assert_eq!(listed(&firm, "1", "closed", &[])[0]["note"], "a close second");
    firm.json(&["job", "contact", "1", &ben.view()]);
    until("he is asked again", || (ben.run(&["inquiry", "show", "3"]).code == Some(0)).then_some(()));
    ben.json(&["inquiry", "accept", "3", "--contact", "me@example.org"]);
    let again = until("he says yes", || listed(&firm, "1", "interested", &[]).pop());
    assert_eq!((&again["milestone"], &again["fit"]), (&Value::Null, &json!("up")));
    assert_eq!(firm.json(&["job", "fill", "1"])["ended"], json!([4]), "the earlier hire stays");

    for home in [&mut ada, &mut ben, &mut firm] {
        home.stop();
    }
    world::advance(400);
    firm.json(&["node", "confirm-clock"]);
    assert_eq!(counts(&firm)["milestones"], json!({ "interview": 0, "offer": 0, "hired": 1, "rejected": 1 }));
    assert!(listed(&firm, "1", "closed", &[]).iter().all(|one| one["milestone"].is_null()));
    assert_eq!(firm.json(&["shortlist", "list"]), json!([]));
    assert!(!crate::saved_jobs::store_holds(&firm, "a close second"));
}

#[test]
#[virtual_time]
fn an_old_form_decides_on_nobody_whom_it_did_not_show_as_they_are() {
    let firm = firm();
    let [ada, ben, cleo, dan] = ["Ada", "Ben", "Cleo", "Dan"].map(|name| person(name, &[], &firm));
    let desk = Visitor::of(&firm);
    let refused = |response: String, words: &[&str]| {
        let is_said = words.iter().all(|one| response.contains(one));
        assert!(response.starts_with("HTTP/1.1 422") && is_said, "{response}");
        response
    };
    for home in [&ada, &ben, &cleo] {
        apply(home, None, &firm);
    }
    let view = |name: &str| {
        let rows = listed(&firm, "1", "interested", &[]);
        text(&rows.iter().find(|one| one["name"] == name).expect("an applicant")["view"])
    };
    let [hers, his, third] = ["Ada", "Ben", "Cleo"].map(view);

    let (list, filling) = (desk.get("/hire/1?tab=interested"), desk.get("/hire/1/fill"));
    firm.json(&["job", "move", "1", &hers, "--to", "offer"]);
    let moving = |person| {
        desk.submit(&list, "/hire/1/act", &[("do", "move"), ("to", "interview"), ("person", person)])
    };
    refused(moving(&hers), &["Ada: Offer"]);
    assert!(moving(&his).starts_with("HTTP/1.1 303"), "nothing has changed about him");

    apply(&dan, None, &firm);
    let entered = [("hired", hers.as_str()), ("message", "Sample thanks")];
    refused(desk.submit(&filling, "/hire/1/fill", &entered), &["Dan is now waiting too", "Sample thanks"]);
    assert_eq!(counts(&firm)["closed"], 0);

    let message = [("message", "Sample regrets")];
    let two = desk.get(&format!("/hire/1/turn-down?person={his}&person={third}"));
    let with_her = desk.get(&format!("/hire/1/turn-down?person={hers}"));
    firm.json(&["job", "turn-down", "1", &his]);
    let again = refused(desk.submit(&two, "/turn-down", &message), &["Ben: Turned down", "Sample regrets"]);
    assert!(desk.follow(&desk.submit(&again, "/turn-down", &message)).contains("1 person was turned down"));

    let filled = firm.run(&["job", "fill", "1", "--hired", &hers]);
    assert_eq!(filled.stdout, "hired Ada\nended 1 conversation\n");
    refused(desk.submit(&with_her, "/turn-down", &message), &["Ada: Hired", "Sample regrets"]);
    assert!(firm.run(&["job", "turn-down", "1", &hers]).stderr.contains("is hired"));
    let shortlist = desk.get("/hire/1?tab=shortlist");
    let moved = desk.submit(&shortlist, "/hire/1/act", &[("do", "move"), ("to", "offer"), ("person", &hers)]);
    assert!(moved.contains("Take back the hire of Ada?"), "{moved}");
    assert_eq!(counts(&firm)["milestones"]["hired"], 1);
}

#[test]
#[virtual_time]
fn a_job_is_saved_once_keeps_its_address_and_takes_no_reply_once_it_is_deleted() {
    let firm = firm();
    let (desk, ada) = (Visitor::of(&firm), person("Ada", &["manage payroll=5", "accounting=5"], &firm));
    let key = |jobs: Value| text(&jobs[0]["posting"]);
    let first = key(firm.json(&["job", "saved"]));
    let listed_for_her = |count: usize| {
        until("her list follows", || (ada.json(&["job", "list"]).as_array()?.len() == count).then_some(()));
    };
    listed_for_her(1);
    firm.json(&["job", "saved", "withdraw", "1"]);
    listed_for_her(0);
    assert_eq!(key(firm.json(&["job", "saved", "post", "1"])), first);
    listed_for_her(1);
    firm.json(&["job", "fill", "1"]);
    firm.json(&["job", "saved", "reopen", "1"]);
    assert_ne!(key(firm.json(&["job", "saved", "post", "1"])), first, "another vacancy");

    let read = desk.upload("/hire", &[], ("file", ADVERT));
    let (review, job) = (desk.follow(&read), desk.get("/hire/1?tab=closed"));
    for _ in 0..2 {
        desk.submit(&review, "/hire/review", &[("title", "Clerk"), ("required", "accounting")]);
        desk.submit(&job, "/hire/1/copy", &[]);
    }
    assert_eq!(firm.json(&["job", "saved"]).as_array().map(Vec::len), Some(3));
    assert!(desk.follow(&read).contains("You have saved this job"), "Back leads to no second job");

    until("she matches", || (counts(&firm)["matches"] == 1).then_some(()));
    firm.json(&["job", "contact", "1", &ada.view()]);
    until("the request arrives", || ada.json(&["inquiry", "inbox"]).get(0).map(drop));
    firm.json(&["job", "saved", "delete", "1"]);
    until("it is closed", || (ada.json(&["inquiry", "show", "1"])["state"] == "ended").then_some(()));
    assert_ne!(ada.run(&["inquiry", "accept", "1", "--contact", "me@example.org"]).code, Some(0));
}
