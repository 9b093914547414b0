//! A job's public page, and the console's totals.

use std::time::Duration;

use axum::http::{Request, header};
use knackmesh_node::clock::now;
use serde_json::{Value, json};

use super::{
    Association, MEMBERS, RECRUITER, WORK, address, browser::Browser, hiring, name, phone, replica::restore,
};
use crate::harness::{text, world};

const SITE: &str = "https://localhost:8443";
const WELDER: &str = "Welder\nLocation: Springfield, IL\n\nRequirements:\n- operate welding equipment\n";

fn request(method: &str, url: &str, agent: &str) -> String {
    let request = Request::builder().method(method).uri(url).header(header::USER_AGENT, agent);
    let response = world::request(request.body(Vec::new()).expect("a request"));
    assert_eq!(response.status(), 200, "{url}");
    String::from_utf8(response.into_body()).expect("UTF-8")
}

fn get(path: &str) -> String {
    request("GET", &format!("{SITE}{path}"), "")
}

fn between<'t>(text: &'t str, start: &str, end: &str) -> &'t str {
    text.split_once(start).and_then(|(_, rest)| rest.split_once(end)).expect(start).0
}

#[test]
#[virtual_time]
fn an_edit_keeps_the_short_url_and_moves_the_sitemaps_date() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample <b> Works", RECRUITER, false);
    desk.fill("Job advert", WELDER).press("Read the advert").press("Save and find matches");
    desk.follow("Post this job").proceed();
    let url = Browser::open(&format!("{SITE}/jobs")).target("Welder");
    assert_eq!(url.len(), SITE.len() + "/jobs/".len() + 11);
    desk.sees(&url);

    let page = get(&format!("/jobs/{}", text(&guild.hub.json(&["hub", "jobs"])[0]["key"])));
    assert_eq!(between(&page, r#"rel="canonical" href=""#, "\""), url);
    assert_eq!(between(&page, r#""og:url" content=""#, "\""), url);
    let posting: Value = serde_json::from_str(between(&page, "ld+json\">", "</script>")).expect("JSON");
    assert_eq!(
        [&posting["url"], &posting["jobLocation"]["address"]["addressRegion"]],
        [&json!(url), &json!("IL")]
    );
    let list = "<h3>Requirements:</h3><ul><li>operate welding equipment</li></ul>";
    assert!(text(&posting["description"]).contains(list));
    assert!(between(&page, ">Apply</a>", list).contains("The people who run localhost"), "{page}");
    let feed = get("/jobs.rss");
    assert!(
        between(&feed, "<guid>", "<") == url && feed.contains("Sample &amp;lt;b&amp;gt; Works"),
        "{feed}"
    );

    let modified = || between(&get("/sitemap.xml"), &format!("{url}</loc><lastmod>"), "T").to_owned();
    world::advance(8);
    assert_eq!(modified(), hiring::date(0), "a renewal is no edit");
    desk.go(&format!("{WORK}/hire/1/edit")).fill("Job title", "Night Welder").press("Save");
    let filler = String::from_iter((0..900).map(|number| format!("part{number} ")));
    desk.go(&format!("{WORK}/hire/1/post"))
        .fill("Job advert", &format!("{WELDER}\n{filler}\nFree canteen."))
        .proceed();
    Browser::open(&url).sees("Night Welder").sees("Free canteen");
    assert_eq!(modified(), now().to_rfc3339_seconds()[..10]);
    let finds = |words| get(&format!("/jobs?q={words}")).contains("Night Welder");
    assert_eq!(
        ["canteen", "%22free+canteen%22", "welder,+canteen", "sauna"].map(finds),
        [true, true, true, false]
    );
    assert_eq!(guild.totals(), ["2027-01,0,0,1,2,0,0"]);

    desk.go(&format!("{WORK}/hire/new")).fill("Job advert", WELDER).press("Read the advert");
    desk.press("Save and find matches").follow("Post this job").proceed();
    desk.go(&format!("{WORK}/hire/2/delete")).press("Delete");
    assert_eq!(guild.totals(), ["2027-01,0,0,2,2,0,0"], "a job counts however soon it is gone");
}

#[test]
#[virtual_time]
fn a_remote_job_needs_no_town_and_its_end_sends_no_mail_to_those_who_did_not_answer() {
    const ADVERT: &str = "Welder\n\nRequirements:\n- operate welding equipment\n";
    const NEEDS_TOWN: &str = "needs the job's town, unless the job is remote";
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Hospital", RECRUITER, false);
    let welders = [4, 9, 14];
    welders.into_iter().for_each(|member| drop(guild.join(member)));
    let sees_need =
        |desk: &mut Browser| assert!(desk.text().replace('’', "'").contains(NEEDS_TOWN), "{}", desk.text());
    desk.fill("Job advert", ADVERT).press("Read the advert").press("Save and find matches");
    sees_need(desk.sees("No town was recognised").follow("Post this job"));
    desk.tick("public job board").expect_refusal().proceed();
    assert_eq!(desk.text().matches("unless the job is remote").count(), 2, "as the fault and as the hint");
    sees_need(desk.untick("public job board").fill("Closing date", &hiring::date(2)).proceed());
    assert!(!desk.text().contains("Show on the public job board"));
    desk.follow("Add it").fill("#mode", "remote").press("Save");
    let shown = desk.sees("Welder Remote").text();
    assert!(!shown.contains("No town was recognised") && !shown.contains("any location"), "{shown}");
    desk.press("Show on the public job board").sees("On the job board");
    desk.follow("Jobs").sees("Welder Remote").follow("Welder");
    let page = request("GET", &Browser::open(&format!("{SITE}/jobs")).sees("Remote").target("Welder"), "");
    let posting: Value = serde_json::from_str(between(&page, "ld+json\">", "</script>")).expect("JSON");
    assert_eq!([&posting["jobLocationType"], &posting["jobLocation"]], [&json!("TELECOMMUTE"), &Value::Null]);

    for _ in welders {
        desk.go(&format!("{WORK}/hire/1?tab=matches")).press("Contact").press("Send to 1 person");
    }
    world::advance(1);
    let [hired, silent, absent] = welders;
    let opens =
        |member| guild.sign_in(guild.mail.read(&address(member), "has contacted you").link("/app/"), member);
    opens(silent).follow("Welder").sees("Place Remote");
    opens(hired)
        .follow("Welder")
        .follow("I'm interested")
        .fill("Your name", &name(hired))
        .press("Send my reply");
    world::advance(3);
    let ended = "The posting ended on 6 January 2027";
    desk.follow("Jobs").sees(ended).go(&format!("{WORK}/hire/1")).sees(ended);
    desk.follow("Post this job").fill("Closing date", "").proceed().sees("On the job board");
    desk.follow("Position filled").tick(&name(hired)).proceed().follow("Messages").sees("Waiting 0");
    world::advance(1);
    let mut phone = guild.sign_in(&format!("{SITE}/app/inbox"), silent);
    phone.follow("Welder").sees("has been filled");
    drop(phone);
    let days = |subject| welders.map(|member| guild.days_of(&address(member), subject));
    assert_eq!(
        days("has contacted you"),
        [vec![0], vec![0], vec![0, 3]],
        "one reminder of an unread request"
    );
    assert_eq!(days("new message"), [vec![4], vec![], vec![]]);

    world::advance(31);
    opens(absent).sees("The position has been filled");
}

impl Association {
    fn totals(&self) -> Vec<String> {
        world::sleep(Duration::from_secs(10));
        let table = self.hub.run(&["hub", "statistics", "--csv"]).ok().stdout;
        let rows = table.strip_prefix("month,members,visitors,jobs,views,applications,hires\n");
        rows.expect("headings").lines().map(str::to_owned).collect()
    }
}

#[test]
#[virtual_time]
fn totals_count_each_thing_once_and_outlive_erasure_restart_and_restore() {
    const JANUARY: &str = "2027-01,2,1,1,3,2,0";
    let _app = phone::install_app();
    let (mut guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Hospital", RECRUITER, false);
    let apply = hiring::post(&mut desk);
    desk.go(&format!("{WORK}/workspace")).sees("count in the hub’s monthly totals");
    drop(guild.join(0));
    hiring::apply(&mut guild.join(1), &apply, 1);
    console.follow("Overview").sees("Members: 2 · Visitors: 1");

    let url = Browser::open(&format!("{SITE}/jobs")).target("Canteen Cook");
    for (method, agent) in
        [("GET", "Firefox"), ("GET", "Firefox"), ("HEAD", "Safari"), ("GET", "Googlebot/2.1")]
    {
        request(method, &url, agent);
    }
    request("GET", &url, "Safari");
    guild.hub.stop();
    guild.hub.up(&[]);
    assert_eq!(guild.totals(), [JANUARY]);
    console.follow("Statistics").sees("January 2027 2 1 1 3 2 0").follow("Download CSV").sees(JANUARY);

    world::advance(30);
    let mut desk = guild.sign_in_at_work(&format!("{WORK}/hire/1"), RECRUITER);
    request("GET", &url, "Firefox");
    desk.follow("Position filled").tick(&name(1)).tick(&name(MEMBERS)).proceed();
    // Nobody reads the totals from here on, so the backup has only what the hub saves by itself.
    let mut phone = guild.sign_in(&format!("{SITE}/app/seen-by"), 1);
    phone.press("to delete my data").press("to delete my data").follow("Messages");
    drop(phone);
    world::advance(1);
    assert!(!desk.go(&format!("{WORK}/inbox")).text().contains(&name(1)));
    desk.go(&format!("{WORK}/hire/1/delete")).press("Delete");
    world::advance(2);
    let _lost = restore(&mut guild);
    assert_eq!(guild.totals(), [JANUARY, "2027-02,2,1,0,1,0,2"]);
}
