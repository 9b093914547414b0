//! Safety beyond one hub: a barred workspace, reports that are passed on, and a hidden profile.

use std::time::Duration;

use super::{Association, RECRUITER, browser::Browser, name, phone};
use crate::harness::{Knack, text, until, world};

const TITLE: &str = "Canteen Cook";
const ADVERT: &str =
    "Canteen Cook\nLocation: Leeds, United Kingdom\n\nRequirements:\n- use cooking techniques\n";
const AGENCY: &str = "Sample Agency";

fn settle() {
    world::sleep(Duration::from_secs(90));
}

fn save_job(desk: &mut Browser) -> &mut Browser {
    desk.fill("Job advert", ADVERT).press("Read the advert").press("Save and find matches")
}

/// She follows no directory, so only the workspace can keep her data out.
#[test]
#[virtual_time]
fn a_barred_workspace_takes_only_erasure_requests_and_its_jobs_leave_plain_nodes() {
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, AGENCY, RECRUITER, false);
    save_job(&mut desk).follow("Post this job").proceed();
    let [mut early, mut late] = ["early", "late"].map(|name| {
        let cook = guild.computer(name, &[]);
        cook.json(&["hub", "directory", "--stop"]);
        cook.json(&["profile", "--claim", "use cooking techniques=3"]);
        cook
    });
    let mut plain = Knack::new("plain");
    plain.up(&Vec::from_iter(guild.hub.listen().iter().filter(|line| line.contains("/p2p/")).cloned()));
    let shows = |home: &Knack, args: &[&str], words: &str| home.json(args).to_string().contains(words);
    let has_job = |is_shown| {
        until("the job list", || (shows(&plain, &["job", "list"], TITLE) == is_shown).then_some(()))
    };
    let apply = |cook: &Knack, name| {
        cook.run(&[
            "job",
            "apply",
            TITLE,
            "--send",
            "--bare",
            "--name",
            name,
            "--contact",
            "cook@example.org",
        ])
    };
    let bar = || {
        guild.hub.json(&["hub", "organisation", AGENCY, "--bar", "--reason", "Fees."])["number"].to_string()
    };
    has_job(true);
    early.up(&[]);
    settle();
    apply(&early, "Dana Sample").ok();
    settle();
    desk.follow("Messages").sees("Dana Sample");
    late.up(&[]);
    until("her job list", || shows(&late, &["job", "list"], TITLE).then_some(()));

    let entry = bar();
    assert_ne!(apply(&late, "Eva Sample").code, Some(0), "she is told that the job has closed");
    // The refusal can arrive before or after the command ends, and its exit code says which.
    let sent = early.run(&["inquiry", "message", "1", "My passport is attached.", "--json"]);
    let is_refused = sent.json().to_string().contains("the conversation is closed");
    assert_eq!(sent.code, Some(i32::from(is_refused)), "{sent:?}");
    settle();
    has_job(false);
    assert!(!desk.follow("Jobs").follow(TITLE).sees("have removed it").text().contains("Posted until"));
    assert!(!desk.follow("Messages").text().contains("Eva Sample"));
    assert!(!desk.follow("Dana Sample").text().contains("passport"));
    assert!(shows(&early, &["inquiry", "show", "1"], "the conversation is closed"));
    early.json(&["withdraw", "--all"]);
    settle();
    assert!(!desk.follow("Messages").text().contains("Dana Sample"));

    guild.hub.json(&["hub", "log", "--undo", &entry]);
    settle();
    has_job(true);
    Browser::open(&guild.url("/jobs")).sees(TITLE);
    bar();
    settle();
    has_job(false);
}

#[test]
#[virtual_time]
fn a_profile_is_hidden_and_reports_cross_without_their_reporter() {
    const COOK: usize = 3;
    let _app = phone::install_app();
    let (north, mut olga) = Association::found();
    let (south, mut sam) = Association::numbered(1, "Sample South");
    south.partner_with(&mut sam, &north, &mut olga);
    let mut desk = north.open_workspace(&mut olga, AGENCY, RECRUITER, false);
    let mut phone = south.join(COOK);
    settle();
    let matches = save_job(&mut desk).follow("Jobs").target(TITLE);
    let view = text(&north.run_at(AGENCY, &["query", "cook"]).ok().json()["results"][0]["view"]);
    north.run_at(AGENCY, &["hub", "report", "--candidate", &view]).ok();
    let number = knackmesh_node::api::search::number::person(&view);
    let mut finds_her = || {
        settle();
        let saved = desk.go(&matches).text();
        let found = desk.go(&north.work("/find")).fill("skill", "cook").proceed().text();
        [saved, found].map(|page| page.contains(&number))
    };
    assert_eq!(finds_her(), [true; 2]);
    olga.follow("Reports").follow("Review").sees("Sample South");
    olga.tick("Hide it and tell its hub").fill("Reason", "A copied profile.").press("Decide");
    assert_eq!(finds_her(), [false; 2]);
    sam.follow("Reports").sees("Passed on by Sample Guild").follow("Review").sees("A copied profile.");
    sam.sees("Remove the member").tick("No action").press("Decide");
    olga.press("Undo");
    assert_eq!(finds_her(), [true; 2]);
    olga.follow("Reports").follow("Review").tick("No action").press("Decide");

    desk.go(&matches).press("Contact").press("Send to 1 person");
    settle();
    phone.follow("Messages").follow(TITLE).follow("Report this message").tick("Spam");
    phone.fill("Note", &name(COOK)).tick("Tell their association too").proceed().sees("Reported");
    settle();
    sam.follow("Reports").follow("Review").sees(&name(COOK)).sees("Passed on to Sample Guild");
    sam.tick("Pass it on").fill("Reason", "The third this week.").press("Decide");
    settle();
    let reports = north.hub.json(&["hub", "reports"]);
    assert_eq!([0, 1].map(|at| text(&reports[at]["note"])), ["", "The third this week."]);
    assert!(
        [view, number, name(COOK), TITLE.to_owned()].iter().all(|hers| !reports.to_string().contains(hers)),
        "{reports}"
    );
    olga.follow("Reports").follow("Review").sees(AGENCY).sees(&south.domain()).tick("Bar the organisation");
    olga.fill("Reason", "Spam.").press("Decide").sees("No report waits");
}
