//! Certificates whose status is not fresh: their school's hub has ended, or their holder's node was off.

use std::time::Duration;

use knackmesh_node::clock::now;
use serde_json::Value;

use super::{Association, RECRUITER, TEACHER, address, licensing::settle, name, phone};
use crate::harness::{text, world};

const SCHOOL: &str = "Sample College";
const COURSE: &str = "Modern Wound Care";
const SKILL: &str = "carry out wound care";
const FORKLIFT: &str = "forklift licence";
const DATED: &str = "Verified, not revoked as of";

/// The state of each result's first proof, and the day of its status.
fn proofs(report: &Value) -> Vec<(String, Option<String>)> {
    let results = report["results"].as_array().expect("results").iter().map(|one| &one["proofs"][0]);
    let day = |proof: &Value| proof["unrevoked_as_of"].as_str().map(|at| at[..10].to_owned());
    let mut all = Vec::from_iter(results.map(|proof| (text(&proof["state"]), day(proof))));
    all.sort();
    all
}

#[test]
#[virtual_time]
fn a_certificate_outlives_the_hub_of_its_school() {
    let _app = phone::install_app();
    let (first, mut first_console) = Association::found();
    let (mut guild, mut console) = Association::numbered(1, "Sample Chamber");
    first.open_workspace(&mut first_console, SCHOOL, TEACHER, true);
    guild.open_workspace(&mut console, "Sample Hospital", RECRUITER, false);
    guild.partner_with(&mut console, &first, &mut first_console);
    let course = ["--achievement", COURSE, "--skill", SKILL, "--level", "3"];
    let [dana, mut employer] =
        [guild.computer("dana", &[]), guild.computer("employer", &["--name", "Sample Agency"])];
    first.certify(SCHOOL, &dana, &course);

    let (mut phone, out) = (guild.join(0), dana.file("certificates"));
    let order = ["issue", "--pickup", "--name", &name(0), "--email", &address(0), "--out", &out];
    let pickup = first.run_at(SCHOOL, &[&order[..], &course].concat()).ok().json();
    phone.go(&guild.url("/app/collect")).fill("Collection code", &text(&pickup["code"]));
    phone.press("Collect my certificate").prove(&first.mail, &address(0)).sees(COURSE);
    phone.follow("Review and publish").proceed().sees("You can be found until");
    drop(phone);
    settle();
    first.run_at(SCHOOL, &["issuer", "revoke", "dana@example.org"]).ok();
    settle();
    let last_day = now().to_rfc3339_seconds()[..10].to_owned();
    first.end();
    for change in ["--remove", "--undo"] {
        guild.hub.json(&["hub", "partner", "Sample Guild", change]);
        settle();
    }
    world::advance(2);

    // Nobody here has searched before, and Dana has not heard of her revocation.
    let expected = [("invalid".to_owned(), None), ("verified".to_owned(), Some(last_day.clone()))];
    assert_eq!(proofs(&guild.run_at("Sample Hospital", &["query", SKILL]).ok().json()), expected);
    employer.up(&[]);
    settle();
    assert_eq!(proofs(&employer.json(&["query", SKILL])), expected);
    let said = employer.run(&["query", SKILL]).ok().stdout;
    assert!(said.contains(&format!("verified by {SCHOOL}, not revoked as of {last_day}")), "{said}");
    employer.stop();
    assert_eq!(dana.json(&["credential", "list", "--fetch"])[0]["unrevoked"], "FAIL");
    dana.json(&["withdraw"]);

    let mut phone = guild.sign_in(&guild.url("/app/sign-in"), 0);
    phone.go(&guild.url("/app/profile")).sees(DATED);
    phone.go(&guild.url("/app/others-see")).proceed().sees("You can be found until");
    settle();
    let mut desk = guild.sign_in_at_work(&guild.work("/hire/new"), RECRUITER);
    desk.fill(
        "Job advert",
        &format!("Ward Nurse\nLocation: Leeds, United Kingdom\n\nRequirements:\n- {SKILL}\n"),
    );
    desk.press("Read the advert").press("Save and find matches");
    desk.sees("Verified by Sample College, not revoked as of").press("Contact").press("Send to 1 person");
    world::sleep(Duration::from_secs(3600));
    let mut phone = guild.sign_in(guild.mail.read(&address(0), "has contacted you").link("/app/"), 0);
    phone.follow("Ward Nurse").follow("I'm interested").fill("Your name", &name(0)).press("Send my reply");
    settle();
    desk.go(&guild.work("/inbox/1"))
        .sees(DATED)
        .press("Check again")
        .sees("could not be reached")
        .sees(DATED);

    // The first hub's directory expires on day 60, her profile on day 92, and the list on day 180.
    guild.hub.stop();
    world::advance(168);
    guild.resume();
    settle();
    guild.sign_in(&guild.url("/app/stay"), 0).proceed().sees("You can be found until");
    world::sleep(Duration::from_secs(2 * 3600));
    let warning = guild.mail.read(&address(0), "will stop verifying");
    guild.sign_in(warning.link("/app/"), 0).follow("Home").sees("from Sample College show as verified until");
    let found = |guild: &Association| proofs(&guild.run_at("Sample Hospital", &["query", SKILL]).ok().json());
    assert_eq!(found(&guild), expected[1..]);

    guild.hub.stop();
    world::advance(20);
    guild.resume();
    world::sleep(Duration::from_secs(3600));
    assert_eq!(found(&guild), [("unknown_issuer".to_owned(), None)]);
}

#[test]
#[virtual_time]
fn publishing_fetches_the_status_that_a_stopped_node_has_missed() {
    let (guild, mut console) = Association::found();
    guild.open_workspace(&mut console, SCHOOL, TEACHER, true);
    guild.hub.json(&["hub", "organisation", SCHOOL, "--licence", FORKLIFT]);
    settle();
    let member = guild.computer("dana", &[]);
    guild.certify(SCHOOL, &member, &["--skill", FORKLIFT]);
    world::advance(2);
    let fresh = || member.json(&["credential", "list"])[0]["fresh"].clone();
    assert_eq!(fresh(), "STALE", "a licence needs a fresh list");
    let report = member.json(&["publish"]);
    assert!(report["left_out"].as_array().is_none_or(Vec::is_empty), "{report:#}");
    assert_eq!(fresh(), "PASS");
}
