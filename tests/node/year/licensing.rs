//! From whom a statutory licence counts, and how soon employers see that it has ended.

use std::{fs, path::Path, time::Duration};

use serde_json::Value;

use super::{Association, RECRUITER, TEACHER, WORK, browser::Browser};
use crate::harness::{Knack, Outcome, finish, knack, text, until, world};

const FORKLIFT: &str = "forklift licence";
const DRIVER: &str =
    "Forklift operator\nLocation: Leeds, United Kingdom\n\nRequirements:\n- forklift licence\n";
const SCHOOL: &str = "Sample College";

/// Lets directories and uploads arrive.
pub(super) fn settle() {
    world::sleep(Duration::from_secs(120));
}

impl Association {
    /// Runs a command in the home of a hosted workspace.
    pub(super) fn run_at(&self, organisation: &str, args: &[&str]) -> Outcome {
        let run =
            |home: &Path, args: &[&str]| finish(knack().arg("--home").arg(home).arg("--json").args(args));
        let homes = fs::read_dir(self.hub.home().join("workspaces")).expect("a folder").flatten();
        let mut homes = homes.map(|entry| entry.path()).filter(|path| path.is_dir());
        let home =
            homes.find(|home| run(home, &["inquiry", "organisation"]).ok().json()["name"] == organisation);
        run(&home.expect("a workspace"), args)
    }

    /// A home on a computer that has joined by an invitation.
    pub(super) fn computer(&self, name: &str, invitation: &[&str]) -> Knack {
        let home = Knack::local(name);
        home.json(&["join", &text(&self.hub.json(&[&["hub", "invite"], invitation].concat())["link"])]);
        home
    }

    pub(super) fn offer_pickup(&self, issuer: &str, holder: &Knack, what: &[&str]) -> Outcome {
        let (email, out) = (format!("{}@example.org", holder.name), holder.file("certificates"));
        let order = ["issue", "--pickup", "--name", &holder.name, "--email", &email, "--out", &out];
        self.run_at(issuer, &[&order, what].concat())
    }

    /// The holder collects a workspace's certificate, and publishes its proof.
    pub(super) fn certify(&self, issuer: &str, holder: &Knack, what: &[&str]) -> Value {
        let pickup = self.offer_pickup(issuer, holder, what).ok().json();
        self.mail.collect(holder, &text(&pickup["code"]), &text(&pickup["email"]));
        settle();
        holder.json(&["inquiry", "inbox"]);
        holder.json(&["publish", "--proofs-from", "all"]);
        settle();
        pickup
    }
}

/// The state of the licence's proof in the only result of a search.
fn state(report: &Value) -> String {
    let mut proofs = report["results"][0]["proofs"].as_array().into_iter().flatten();
    let proof = proofs.find(|one| one["skill"] == "urn:knackmesh:licence:forklift");
    text(&proof.unwrap_or_else(|| panic!("no proof in {report:#}"))["state"])
}

fn driver(guild: &Association) -> Knack {
    let member = guild.computer("dana", &[]);
    member.json(&["profile", "--town", "Leeds, GB", "--claim", "forklift operator"]);
    member
}

fn reply(member: &Knack) {
    settle();
    member.json(&["inquiry", "inbox"]);
    member.json(&["inquiry", "accept", "1", "--name", "dana"]);
    member.json(&["inquiry", "inbox"]);
    settle();
}

#[test]
#[virtual_time]
fn a_schools_licence_counts_only_while_the_operator_names_it() {
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Depot", RECRUITER, false);
    guild.open_workspace(&mut console, SCHOOL, TEACHER, true);
    let member = driver(&guild);
    let search = || state(&guild.run_at("Sample Depot", &["query", FORKLIFT]).ok().json());
    let refused =
        |what: &[&str]| guild.offer_pickup(SCHOOL, &member, what).stdout.contains("licence_not_authorised");
    assert!(refused(&["--skill", FORKLIFT]) && refused(&["--achievement", "Forklift Licence"]));

    console.follow("Overview").sees("Which schools may issue licences?").press("None of these may");
    assert!(!console.follow("Overview").text().contains("Which schools"));
    console
        .follow("Organisations")
        .follow(SCHOOL)
        .fill("Add a licence", "Forklift")
        .press("Save the licences");
    settle();
    assert!(refused(&["--skill", "RN"]));
    let link = text(&guild.certify(SCHOOL, &member, &["--skill", FORKLIFT])["check"]["url"]);
    assert_eq!(search(), "verified");
    assert!(!Browser::open(&link).sees("Not revoked").text().contains("not verified"));
    desk.go(&format!("{WORK}/hire/new")).fill("Job advert", DRIVER).press("Read the advert");
    desk.press("Save and find matches")
        .sees("Verified by Sample College")
        .press("Contact")
        .press("Send to 1 person");
    reply(&member);
    desk.go(&format!("{WORK}/inbox/1")).sees("issuer verified");

    guild.hub.json(&["hub", "organisation", SCHOOL, "--no-licences"]);
    settle();
    assert_eq!(search(), "unknown_issuer");
    Browser::open(&link).sees("Licence not verified");
    desk.go(&format!("{WORK}/inbox/1")).sees("Issuer not verified for this skill");

    let school = text(&guild.run_at(SCHOOL, &["status"]).ok().json()["did"]);
    guild.run_at("Sample Depot", &["trust", "add", &school]).ok();
    assert_eq!(search(), "verified", "an own entry keeps its meaning");

    guild.run_at(SCHOOL, &["issuer", "suspend", "dana@example.org"]).ok();
    settle();
    desk.go(&format!("{WORK}/inbox/1"))
        .press("Check again")
        .sees("Not currently confirmed. It does not count");
    assert!(!desk.text().contains("It has not expired"));
}

#[test]
#[virtual_time]
fn a_title_that_mentions_a_licence_says_that_it_is_none() {
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Depot", RECRUITER, false);
    let mut school = guild.open_workspace(&mut console, SCHOOL, TEACHER, true);
    let member = driver(&guild);
    let pickup = guild.certify(SCHOOL, &member, &["--achievement", "Forklift Licence 2027"]);
    Browser::open(&text(&pickup["check"]["url"]))
        .sees("not a licence")
        .sees("This is not the Forklift licence");
    desk.go(&format!("{WORK}/hire/new")).fill("Job advert", DRIVER).press("Read the advert");
    desk.press("Save and find matches")
        .sees("Not the Forklift licence, but a certificate from Sample College");
    for title in ["NCLEX-RN review", "Forklift licence preparation"] {
        guild.offer_pickup(SCHOOL, &member, &["--achievement", title]).ok();
    }
    school.fill("Title", "Registered Nurse licence").fill("Skills", "carry out wound care");
    school.attach("Upload your class list", "class.csv", "Name,Email\nRay Sample,ray@example.org\n");
    school
        .expect_refusal()
        .press("Preview")
        .sees("Ask the association")
        .sees("an issuer of Registered Nurse licence (RN)");
}

#[test]
#[virtual_time]
fn a_seat_takes_a_licence_only_from_a_named_issuer() {
    let (guild, _console) = Association::found();
    let school = Knack::new("school");
    guild.hub.json(&["hub", "organisation", &school.did(), "--confirm", "--school", "--name", SCHOOL]);
    let (mut sponsor, mut member) = (guild.computer("sponsor", &["--employer"]), Knack::new("member"));
    sponsor.up(&[]);
    member.up(sponsor.listen());
    school.award(&member, FORKLIFT, 1);
    let file = sponsor.file("contract.toml");
    fs::write(
        &file,
        "title = 'Move'\nends = '30days'\nseats = [{ name = 'a', needs = ['forklift licence'] }]",
    )
    .expect("written");
    let contract = sponsor.json(&["team", "new", &file]);
    let id = text(&contract["id"]);
    member.json(&["team", "join", &text(&contract["invitation"]), "--seat", "a"]);
    let status = || sponsor.json(&["team", "status", &id]);
    until("she applies", || status()["places"][0]["applicants"][0].is_object().then_some(()));
    sponsor.run(&["team", "assign", &id]);
    assert_eq!(status()["state"], "open");

    guild.hub.json(&["hub", "organisation", SCHOOL, "--licence", FORKLIFT]);
    world::sleep(Duration::from_secs(3600));
    sponsor.json(&["team", "assign", &id]);
    assert_eq!(status()["state"], "active");
}

#[test]
#[virtual_time]
fn searches_follow_the_status_of_an_offline_members_licence() {
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Depot", RECRUITER, false);
    let (member, mut agency) = (driver(&guild), guild.computer("agency", &["--name", "Sample Agency"]));
    guild.certify("Sample Guild", &member, &["--skill", FORKLIFT]);
    desk.go(&format!("{WORK}/hire/new")).fill("Job advert", DRIVER).press("Read the advert");
    desk.press("Save and find matches").sees("Verified by Sample Guild");
    agency.up(&[]);
    assert_eq!(state(&agency.query(FORKLIFT)), "verified");
    agency.json(&["inquiry", "send", "1", "--role", "Driver", "--contact", "jobs@example.org"]);
    reply(&member);

    for (change, expected, words) in [
        ("suspend", "invalid", "Certificate no longer valid: "),
        ("reinstate", "verified", "Verified by Sample Guild"),
        ("revoke", "invalid", "Certificate no longer valid: "),
    ] {
        guild.run_at("Sample Guild", &["issuer", change, "dana@example.org"]).ok();
        settle();
        desk.follow("Jobs").follow("Forklift operator").sees(words);
        assert_eq!(
            state(&guild.run_at("Sample Depot", &["query", FORKLIFT]).ok().json()),
            expected,
            "{change}"
        );
        agency.run(&["inquiry", "show", "1", "--fetch"]);
        assert_eq!(state(&agency.query(FORKLIFT)), expected, "{change}, on a computer");
    }
}
