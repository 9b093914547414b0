//! The console with two tabs open: a form acts once on what it showed, and a bar holds on every path.

use super::{
    Association, OFFICE, RECRUITER, WARD_NURSE,
    browser::Browser,
    feeds::{FeedSite, feed, job},
    licensing::settle,
};
use crate::harness::{text, world};

const AGENCY: &str = "Sample Temp Agency";
const LOGO: &[u8] = include_bytes!("../../../src/web/icon-192.png");
const REASON: &str = "Reason";

#[test]
#[virtual_time]
fn a_form_acts_once_on_what_it_showed_and_a_bar_holds() {
    let _app = super::phone::install_app();
    let (guild, mut console) = Association::found();
    the_site_is_merged_and_saved_whole(&guild, &mut console);
    let mut desk = guild.open_workspace(&mut console, AGENCY, RECRUITER, false);
    an_approval_is_for_the_advert_that_was_read(&guild, &mut console, &mut desk);
    a_form_that_is_sent_twice_acts_once(&guild, &mut console);
    a_bar_holds(&guild, &mut console);
}

fn the_site_is_merged_and_saved_whole(guild: &Association, console: &mut Browser) {
    let site = || guild.hub.json(&["hub", "site"]);
    console.follow("Site and rules");
    let (mut second, mut third) = (console.tab(), console.tab());
    console.fill("#rules", "No fees.").fill("#approve", "all").proceed().sees("Saved");
    second.fill("Headline", "Good work").proceed().sees("Saved");
    third.fill("#rules", "Be kind.").expect_refusal().proceed().sees("No fees.").sees("Be kind.");
    let saved = site();
    assert_eq!(
        ["headline", "rules", "approve"].map(|name| text(&saved[name])),
        ["Good work", "No fees.", "all"]
    );

    console
        .follow("Site and rules")
        .fill("#imprint", "Sample Street 1")
        .attach_picture("Logo", "logo.png", LOGO);
    let long = "n".repeat(400);
    for (field, wrong, fault, right) in [
        ("colour", "#ff0000", "Choose a dark colour", "#5a2a82"),
        ("name", long.as_str(), "at most 200 characters", "Sample Guild"),
        ("name", " ", "Fill in this field", "Sample Guild"),
        ("register", "http://register.example", "begins with https://", "https://register.example"),
    ] {
        console
            .fill_id(field, wrong)
            .expect_refusal()
            .proceed()
            .sees("Sample Street 1")
            .sees("Kept: logo.png");
        assert!(console.text_of(&format!("{field}-fault")).contains(fault), "{}", console.text());
        assert_eq!(site(), saved);
        console.fill_id(field, right);
    }
    console.proceed().sees("Saved");
    assert_eq!(
        (site()["logo"].as_bool(), text(&site()["imprint"]).as_str()),
        (Some(true), "Sample Street 1")
    );
    let join =
        world::request(axum::http::Request::get(guild.url("/join")).body(Vec::new()).expect("a request"));
    let policy = join.headers()["content-security-policy"].to_str().expect("ASCII");
    assert!(policy.contains("img-src 'self'"), "{policy}");
}

fn an_approval_is_for_the_advert_that_was_read(
    guild: &Association,
    console: &mut Browser,
    desk: &mut Browser,
) {
    desk.fill("Job advert", WARD_NURSE).press("Read the advert").press("Save and find matches");
    let edit = desk.target("Edit");
    desk.follow("Post this job").proceed();
    settle();
    console.follow("Jobs").follow("Review").sees("Waits for approval");
    let key = text(&guild.hub.json(&["hub", "jobs"])[0]["key"]);
    let shown = guild.hub.run(&["hub", "jobs", "--show", &key]).ok().stderr;
    let read = shown.split_once("--revision ").expect("a command").1[..64].to_owned();
    desk.go(&edit).fill("Job advert", &format!("{WARD_NURSE}\nPay a fee to apply.")).press("Save");
    settle();
    let refused = guild.hub.run(&["hub", "jobs", "--approve", &key, "--revision", &read]);
    assert!(refused.stderr.contains("the advert has changed"), "{refused:?}");
    console.tick("Approve").expect_refusal().proceed().sees("Read it again").sees("Pay a fee");
    Browser::open(&guild.url("/jobs")).sees("0 open jobs");
    console.proceed().sees("Approved: Ward Nurse");
}

fn a_form_that_is_sent_twice_acts_once(guild: &Association, console: &mut Browser) {
    console.follow("Invitations").fill("Organisation’s name", AGENCY).fill("It is", "employer");
    let links = [console.tab(), console.tab()].map(|mut tab| tab.press("Make its link").link_in("new-link"));
    assert_eq!(links[0], links[1]);

    console.follow("Organisations").follow(AGENCY).tick("Warn").expect_refusal().proceed();
    assert!(console.text_of("reason-fault").contains("Give a reason"));
    console.fill(REASON, "Too many messages.");
    console.tab().proceed();
    console.proceed().follow("Overview");
    let before = guild.mail.sent().len();
    console.tab().press("Send me a test e-mail");
    console.press("Send me a test e-mail").sees("Sent.");
    let sent = guild.mail.sent();
    assert_eq!(sent.iter().filter(|mail| mail.text.contains("Too many messages.")).count(), 1);
    assert_eq!(sent[before..].iter().filter(|mail| mail.to == OFFICE).count(), 1);

    let mut phone = guild.join(0);
    phone.go(&guild.url("/app/licence")).fill("Licence", "Registered Nurse licence (RN)");
    phone.fill("Name on the licence", "Sample A").fill("Licence number", "RN 4711").proceed();
    let check = guild.work("/console/licences/1");
    let mut other = console.go(&check).tab();
    console.tick("Confirm the licence").fill("What you checked", "ID document");
    console.tab().proceed().sees("Licence confirmed");
    console.proceed().sees("Licence confirmed");
    other
        .tick("Do not confirm")
        .fill(REASON, "Not found.")
        .expect_refusal()
        .proceed()
        .sees("decided meanwhile");
    assert!(!other.go(&check).sees("Licence confirmed").text().contains("Your decision"));
}

fn a_bar_holds(guild: &Association, console: &mut Browser) {
    let of_agency = job(1, "Picker", "Leeds", "").replace("Sample Foods", "SAMPLE Temp-Agency");
    let site = FeedSite::start(9444, feed(&[&of_agency, &job(2, "Baker", "Leeds", "")]));
    let feeds = guild.work("/console/feeds");
    console.go(&feeds).fill("Feed or careers page", &site.url).proceed().sees("2 jobs listed");
    let mut stale = console.follow("Organisations").follow(AGENCY).tab();
    console.tick("Bar the organisation").fill(REASON, "A scam.").proceed();
    let mut undoing = console.tab();
    stale.tick("Confirm").fill("Organisation’s name", "Sample Agency").expect_refusal().proceed();
    stale.sees("Barred (A scam.)");
    let confirmed = guild.hub.run(&["hub", "organisation", AGENCY, "--confirm"]);
    assert!(confirmed.stderr.contains("is barred"), "{confirmed:?}");

    console.go(&feeds).sees("1 job listed").sees("Picker : you took it down or barred its employer");
    console.press("Read now").sees("1 job listed").follow("Jobs").follow("Post for an employer");
    console
        .fill("Employer", AGENCY)
        .fill("Application page", "agency.example/7")
        .fill("Job advert", "Packer");
    console.expect_refusal().proceed().sees("You have barred this employer");
    console.fill("Employer", "Sample Temp Agency Ltd").expect_refusal().proceed().sees("a similar name");
    settle();
    assert!(!Browser::open(&guild.url("/jobs")).sees("Baker").text().contains("Picker"));

    stale.tick("Lift the bar").proceed().sees("Bar lifted");
    undoing.expect_refusal().press("Undo").sees("no longer applies");
    console.go(&feeds).sees("2 jobs listed").press("Remove with its jobs").sees("Its 2 jobs close at once");
    console.press("Remove with its jobs").sees("No feeds yet").follow("Log").sees(&site.url);
}
