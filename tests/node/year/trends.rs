//! A hub's counts of jobs, as its console, its workspaces and its members' phones read them. The jobs are samples.

use std::ops::Range;

use axum::http::StatusCode;
use knackmesh_protocol::{
    hub::{
        alerts::JobRequest,
        request::{Action, Request},
        trends::Scope,
    },
    wire,
};
use serde_json::{Value, json};

use super::{
    feeds::{FeedSite, feed, job},
    licensing::settle,
    *,
};

const COOKING: &str = "use cooking techniques";
const MENUS: &str = "plan menus";

/// One job for each number, by one of so many employers.
fn jobs(numbers: Range<usize>, employers: usize, title: &str, skill: &str) -> String {
    let text = format!("<h2>Requirements</h2><ul><li>{skill}</li></ul>");
    let one = |n: usize| {
        job(n, &format!("{title} (shift {n})"), "Leeds", &text)
            .replace("Foods", &format!("Firm {}", n % employers))
    };
    numbers.map(one).collect()
}

/// Postings and employers.
fn sample(home: &Knack, since: &str) -> Value {
    let size = &home.json(&["job", "demand", "--since", since, "--source", "hub"])["samples"]["hub"];
    json!([size["postings"], size["employers"]])
}

#[test]
#[virtual_time]
fn a_first_week_shows_what_is_most_asked_for_and_a_larger_sample_what_rises() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    console.follow("Trends").sees("No job postings for this selection");
    let first = [jobs(0..22, 22, "Cook", COOKING), jobs(22..30, 2, "Accountant", "calculate tax")].concat();
    let site = FeedSite::start(9444, feed(&[&first]));
    guild.hub.json(&["hub", "feed", "--add", &site.url]);
    settle();
    console.follow("Trends").sees("Counted: 30 postings, 22 employers").sees("Too little data for a trend");
    assert!(!console.sees("calculate tax 8 postings, 2 employers").text().contains('%'));

    let mut cook = guild.join(3);
    cook.app().connection().sent.clear();
    assert_eq!(
        cook.follow("Jobs").text_of("in-demand"),
        format!("In demand (cook): {COOKING} More skill trends")
    );
    let sent = std::mem::take(&mut cook.app().connection().sent);
    let queries = sent.iter().filter_map(|bytes| {
        let Ok(Request::Order(order)) = wire::decode(bytes, usize::MAX) else { return None };
        let Action::Jobs(JobRequest::Trends(query)) = order.body().action.clone() else { return None };
        Some((query.scope, query.region))
    });
    assert_eq!(Vec::from_iter(queries), [(Scope::Profile, None)]);
    assert!(!cook.follow("More skill trends").sees("Counted: 22 postings").text().contains("calculate tax"));
    assert!(!guild.join(4).follow("Jobs").text().contains("In demand"), "no job asks for a welder");

    world::advance(7);
    site.serve_for_a_day(StatusCode::OK, &feed(&[&first, &jobs(30..52, 22, "Cook", MENUS)]));
    assert_eq!(
        cook.follow("Jobs").text_of("in-demand"),
        format!("In demand (cook): {MENUS} (rising) More skill trends")
    );
    let mut desk = guild.open_workspace(&mut console, "Sample Hospital", RECRUITER, false);
    desk.follow("Skill trends").sees("30 postings, 22 employers").sees(&format!("Rising {MENUS}"));
    desk.fill("Occupation", "accountant").press("Show trends").sees("Counted: 8 postings, 2 employers");
}

#[test]
#[virtual_time]
fn a_job_counts_once_at_each_hub_across_partners_a_restore_and_a_bar() {
    let (mut north, mut console) = Association::found();
    let (south, mut south_console) = Association::numbered(1, "Sample South");
    let site = FeedSite::start(9444, feed(&[&jobs(0..3, 2, "Cook", COOKING)]));
    for guild in [&north, &south] {
        guild.hub.json(&["hub", "feed", "--add", &site.url]);
    }
    let mut desk = north.open_workspace(&mut console, "Sample Hospital", RECRUITER, false);
    desk.fill("Job advert", WARD_NURSE).press("Read the advert").press("Save and find matches");
    desk.follow("Post this job").proceed();
    settle();
    let board = || Browser::open(&north.url("/jobs"));
    let address = board().target("Ward Nurse");
    desk.press("Withdraw the posting").sees("nobody can apply");
    board().sees("Ward Nurse");
    desk.press("Withdraw the posting");
    assert!(!board().text().contains("Ward Nurse"));
    desk.follow("Post this job").proceed();
    settle();
    assert_eq!(board().target("Ward Nurse"), address);
    assert_eq!([&north, &south].map(|one| sample(&one.hub, "1y")), [json!([4, 3]), json!([3, 2])]);
    south.partner_with(&mut south_console, &north, &mut console);
    world::sleep(world::DAY * 3 / 2);
    assert_eq!(sample(&south.hub, "1y"), json!([4, 3]));

    // Only the counts remember the job that ends here.
    site.serve_for_a_day(StatusCode::OK, &feed(&[&jobs(0..2, 2, "Cook", COOKING)]));
    let _lost = replica::restore(&mut north);
    settle();
    assert_eq!(sample(&north.hub, "1y"), json!([4, 3]));
    north.hub.json(&["hub", "organisation", "Sample Hospital", "--bar", "--reason", "It asked for money."]);
    world::sleep(world::DAY / 12);
    assert_eq!([&north, &south].map(|one| sample(&one.hub, "1y")), [json!([3, 2]), json!([3, 2])]);
}

#[test]
#[virtual_time]
fn renewals_edits_and_new_references_add_nothing_in_400_days() {
    let mut hub = Knack::new("hub");
    hub.json(&["node", "config", "set", "fetch.allow_loopback", "true"]);
    hub.up_with(&["--hub", "--listen", "/ip4/127.0.0.1/tcp/0"]);
    let listed = |id, title| job(id, title, "Leeds", "");
    let site = FeedSite::start(9444, feed(&[&listed(1, "Cook"), &listed(2, "Baker")]));
    hub.json(&["hub", "feed", "--add", &site.url]);
    site.serve_for_a_day(StatusCode::OK, &feed(&[&listed(1, "Senior Cook")]));
    world::advance(399);
    assert_eq!([sample(&hub, "2y"), sample(&hub, "1y")], [json!([2, 1]), json!([0, 0])]);

    // The cook's job has been listed all along; the baker's is a new vacancy.
    site.serve_for_a_day(StatusCode::OK, &feed(&[&listed(3, "SENIOR COOK"), &listed(4, "Baker")]));
    world::advance(1);
    hub.stop();
    assert_eq!([sample(&hub, "2y"), sample(&hub, "1y")], [json!([3, 1]), json!([1, 1])]);
}
