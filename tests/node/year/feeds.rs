//! Outside jobs, from the console to the board and a member's phone. The feeds are samples.

use std::sync::{Arc, Mutex};

use axum::{Router, http::StatusCode};
use knackmesh_node::{clock::now, fetch::memory::Listening};
use serde_json::{Value, json};

use super::{Association, OFFICE, RECRUITER, WARD_NURSE, browser::Browser, licensing::settle};
use crate::harness::{Knack, text, world};

const BOARD: &str = "https://localhost:8443/jobs";
const LEDGER: &str =
    "<h2>Tasks</h2><ul><li>Prepare financial statements</li><li>Use &lt;b&gt; tags</li></ul>";

pub(super) struct FeedSite {
    pub url: String,
    answer: Arc<Mutex<(StatusCode, String)>>,
    _listening: Listening,
}

impl FeedSite {
    pub fn start(port: u16, body: String) -> FeedSite {
        let answer = Arc::new(Mutex::new((StatusCode::OK, body)));
        let served = answer.clone();
        let router =
            Router::new().fallback(move || std::future::ready(served.lock().expect("no panic").clone()));
        let _listening = knackmesh_http::memory::serve(world::simulation(), port, router);
        FeedSite { url: format!("http://localhost:{port}/jobs.xml"), answer, _listening }
    }

    /// Serves this until the hub has read it.
    pub fn serve_for_a_day(&self, status: StatusCode, body: &str) {
        *self.answer.lock().expect("no panic") = (status, body.to_owned());
        world::advance(1);
        settle();
    }
}

pub(super) fn job(id: usize, title: &str, town: &str, description: &str) -> String {
    format!(
        "<job><referencenumber>{id}</referencenumber><title>{title}</title><company>Sample Foods</company><city>{town}</city>\
         <url>http://foods.example/{id}?utm_source=x</url><description><![CDATA[{description}]]></description></job>"
    )
}

pub(super) fn feed(jobs: &[&str]) -> String {
    format!("<source>{}</source>", jobs.concat())
}

fn listed(hub: &Knack) -> Vec<Value> {
    hub.json(&["hub", "jobs"]).as_array().expect("a list").clone()
}

fn titles(hub: &Knack) -> Vec<String> {
    let mut titles = Vec::from_iter(listed(hub).iter().map(|job| text(&job["title"])));
    titles.sort();
    titles
}

#[test]
#[virtual_time]
fn outside_jobs_reach_the_board_and_the_phone_and_lead_to_their_employers() {
    let _app = super::phone::install_app();
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Hospital", RECRUITER, false);
    let scripted = job(3, "Cook", "Leeds", "").replace("http://foods.example/", "javascript:alert(1)//");
    let site = FeedSite::start(
        9444,
        feed(&[&job(1, "Accountant", "Leeds", LEDGER), &job(2, "Zyx", "Springfield", ""), &scripted]),
    );
    console.go(&format!("{}/console/jobs", super::WORK)).follow("Job feeds");
    console
        .fill("Feed or careers page", &site.url)
        .proceed()
        .sees("2 jobs listed")
        .sees("its link is missing");
    console.go(&format!("{}/console/jobs", super::WORK)).follow("Post for an employer");
    console.fill("Employer", "Sample Forge").fill("Application page", "forge.example/7");
    console
        .fill("Job advert", "Welder\nLocation: Leeds, United Kingdom")
        .proceed()
        .sees("On the public board");
    desk.fill("Job advert", WARD_NURSE).press("Read the advert").press("Save and find matches");
    desk.follow("Post this job").fill("Application page", "https://hospital.example/9").proceed();
    settle();

    let mut phone = guild.join(2);
    phone.follow("Home").sees("Sample Foods (via localhost)");
    for (title, words, link) in [
        ("Accountant", "Use <b> tags", "https://foods.example/1"),
        ("Zyx", "Location: Springfield", "https://foods.example/2"),
        ("Welder", "Sample Forge (via forge.example)", "https://forge.example/7"),
        ("Ward Nurse", "Sample Hospital", "https://hospital.example/9"),
    ] {
        for page in [&mut Browser::open(BOARD), phone.follow("Jobs")] {
            assert_eq!(page.follow(title).sees(words).target("Apply"), link);
            assert_eq!(page.text().contains("Confirmed by"), title == "Ward Nurse", "{}", page.text());
            assert!(!page.text().contains("see-the-advert"), "{}", page.text());
        }
    }
    Browser::open(&format!("{BOARD}?town=Springfield")).sees("Zyx");
    console.press("Close this job").press("Close this job");
    settle();
    assert_eq!(titles(&guild.hub), ["Accountant", "Ward Nurse", "Zyx (Springfield)"]);
}

#[test]
#[virtual_time]
fn a_feeds_job_with_an_ambiguous_title_requires_its_skills_and_no_guessed_occupation() {
    let _app = super::phone::install_app();
    let (guild, _console) = Association::found();
    let skills = "<h2>Requirements</h2><ul><li>graphic design</li><li>CSS</li></ul>";
    let site = FeedSite::start(9444, feed(&[&job(1, "Designer", "Leeds", skills)]));
    guild.hub.json(&["hub", "feed", "--add", &site.url]);
    settle();
    let text = guild.join(2).follow("Jobs").follow("Designer").sees("CSS").text();
    assert!(!text.contains("designer"), "{text}");
}

#[test]
#[virtual_time]
fn an_alert_names_ten_jobs_of_a_feed_and_counts_the_others() {
    let _app = super::phone::install_app();
    let (guild, _console) = Association::found();
    guild.join(4).press("E-mail me new jobs");
    let jobs = String::from_iter((0..12).map(|id| job(id, &format!("Welder (shift {id})"), "Leeds", "")));
    let site = FeedSite::start(9444, feed(&[&jobs, &job(12, "Baker", "Leeds", "")]));
    guild.hub.json(&["hub", "feed", "--add", &site.url]);
    world::advance(9);
    let mail = guild.mail.read(&super::address(4), "Your weekly update");
    assert!(mail.text.contains("12 new jobs fit"), "{mail:?}");
    assert_eq!(mail.text.matches("Sample Foods · Leeds").count(), 10);
    assert_eq!(
        guild.days_of(&mail.to, "Your weekly update"),
        [1],
        "neither readings nor renewals make a job new"
    );
}

#[test]
#[virtual_time]
fn a_job_that_stays_in_its_feed_closes_on_the_date_that_the_feed_states() {
    let (guild, _console) = Association::found();
    let day = now().plus_ms(3 * 86_400_000).to_rfc3339_seconds()[..10].to_owned();
    let jobs = [
        ("Baker", "expires_at", format!("{day}T10:00:00+00:00")),
        ("Cook", "expirydate", day.clone()),
        ("Driver", "closing_date", day.clone()),
        ("Porter", "validThrough", day.clone()),
        ("Waiter", "expirationdate", day.clone()),
        ("Joiner", "expires_at", "Mon, 04 May 2020 10:00:00 +0000".to_owned()),
        ("Welder", "pubDate", day.clone()),
    ];
    let jobs = String::from_iter(jobs.iter().enumerate().map(|(id, (title, element, date))| {
        job(id, title, "Leeds", "").replace("</job>", &format!("<{element}>{date}</{element}></job>"))
    }));
    let site = FeedSite::start(9444, feed(&[&jobs]));
    guild.hub.json(&["hub", "feed", "--add", &site.url]);
    settle();
    assert_eq!(titles(&guild.hub), ["Baker", "Cook", "Driver", "Porter", "Waiter", "Welder"]);
    world::advance(5);
    settle();
    assert_eq!(titles(&guild.hub), ["Welder"]);
}

#[test]
#[virtual_time]
fn the_board_follows_a_feed_and_a_failure_closes_nothing() {
    let (guild, mut console) = Association::found();
    let (hub, [cook, baker]) = (&guild.hub, [job(2, "Cook", "Leeds", ""), job(3, "Baker", "Leeds", "")]);
    let site = FeedSite::start(9444, feed(&[&job(1, "Accountant", "Leeds", LEDGER), &cook, &baker]));
    hub.json(&["hub", "feed", "--add", &site.url]);
    let link = Browser::open(BOARD).target("Accountant");
    let key = text(&listed(hub).iter().find(|job| job["title"] == "Cook").expect("listed")["key"]);
    hub.json(&["hub", "jobs", "--remove", &key]);

    let edited = feed(&[&job(1, "Senior Accountant", "Leeds", LEDGER), &cook, &job(4, "Cook", "Leeds", "")]);
    site.serve_for_a_day(StatusCode::OK, &edited);
    Browser::open(&link).sees("Senior Accountant");
    let reports = || std::iter::from_fn(|| guild.mail.unread(OFFICE, "job feed")).count();
    for (status, body) in [
        (StatusCode::BAD_GATEWAY, "<source/>"),
        (StatusCode::OK, "<source/>"),
        (StatusCode::OK, "<html><body>Maintenance</body></html>"),
        (StatusCode::OK, &edited[..edited.len() / 2]),
    ] {
        site.serve_for_a_day(status, body);
        assert_eq!(titles(hub), ["Senior Accountant"], "{body}");
    }
    console
        .go(&format!("{}/console", super::WORK))
        .follow("1 job feed is failing")
        .sees("no complete job feed");
    world::advance(8);
    Browser::open(&link).sees("Prepare financial statements");
    assert_eq!(reports(), 1);

    site.serve_for_a_day(StatusCode::OK, &edited);
    assert_eq!(hub.json(&["hub", "feed"])[0]["failure"], Value::Null);
    (0..4).for_each(|_| site.serve_for_a_day(StatusCode::OK, "<source/>"));
    assert_eq!((listed(hub).len(), reports()), (0, 1));
    site.serve_for_a_day(StatusCode::OK, &edited);
    Browser::open(&link).sees("Senior Accountant");
}

#[test]
#[virtual_time]
fn a_job_of_two_feeds_is_listed_once_and_stays_for_400_days() {
    let mut hub = Knack::new("hub");
    hub.json(&["node", "config", "set", "fetch.allow_loopback", "true"]);
    hub.up_with(&["--hub", "--listen", "/ip4/127.0.0.1/tcp/0"]);
    let [first, second] =
        [9444, 9445].map(|port| FeedSite::start(port, feed(&[&job(port.into(), "Cook", "Leeds", "")])));
    hub.json(&["hub", "feed", "--add", &first.url]);
    let added = hub.json(&["hub", "feed", "--add", &second.url]);
    assert_eq!(added[0]["skipped_jobs"], json!([{ "title": "Cook", "reason": "duplicate" }]));
    let key = listed(&hub)[0]["key"].clone();
    for _ in 0..20 {
        world::advance(20);
        assert_eq!(Vec::from_iter(listed(&hub).iter().map(|job| &job["key"])), [&key]);
    }
    hub.json(&["hub", "feed", "--remove", &first.url]);
    world::advance(2);
    assert_eq!(titles(&hub), ["Cook"]);
    assert_ne!(listed(&hub)[0]["key"], key);
}

#[test]
#[virtual_time]
fn the_hub_finishes_a_long_feed_by_itself() {
    let (guild, mut console) = Association::found();
    let jobs: String = (0..110).map(|id| job(id, "Cook", "Leeds", "")).collect();
    let site = FeedSite::start(9444, feed(&[&jobs]));
    console.go(&format!("{}/console/feeds", super::WORK)).fill("Feed or careers page", &site.url).proceed();
    settle();
    assert_eq!(listed(&guild.hub).len(), 110);
    console
        .follow("Jobs")
        .follow("Job feeds")
        .press("Remove with its jobs")
        .press("Remove with its jobs")
        .sees("No feeds yet");
    Browser::open(BOARD).sees("0 open jobs");
}

#[test]
#[virtual_time]
fn a_restore_keeps_the_links_and_brings_back_nothing_that_the_operator_removed() {
    let (mut guild, _) = Association::found();
    let kept = FeedSite::start(9444, feed(&[&job(1, "Cook", "Leeds", ""), &job(2, "Baker", "Leeds", "")]));
    let removed = FeedSite::start(9445, feed(&[&job(3, "Welder", "Leeds", "")]));
    for site in [&kept, &removed] {
        guild.hub.json(&["hub", "feed", "--add", &site.url]);
    }
    let link = Browser::open(BOARD).target("Cook");
    world::sleep(world::DAY * 3 / 2);
    let key = text(&listed(&guild.hub).iter().find(|job| job["title"] == "Baker").expect("listed")["key"]);
    guild.hub.json(&["hub", "jobs", "--remove", &key]);
    guild.hub.json(&["hub", "feed", "--remove", &removed.url]);
    let _lost = super::replica::restore(&mut guild);
    settle();
    assert_eq!(titles(&guild.hub), ["Cook"]);
    world::advance(8);
    assert_eq!(titles(&guild.hub), ["Cook"]);
    Browser::open(&link).sees("Cook");
}
