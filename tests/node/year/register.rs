//! An issuer's register: a decision holds on every path, a change of the roll needs an owner, and the log names it.

use knackmesh::Client;
use knackmesh_protocol::hub::moderation::Measure;
use serde_json::{Value, json};

use super::{
    Association, TEACHER, address, browser::Browser, integrations::System, licensing::settle, list, name,
    phone, set_up::code_of,
};
use crate::harness::{text, world};

const SCHOOL: &str = "Sample College";
const MEMBERSHIP: &str = "Member of Sample Guild";

impl Association {
    fn recipient(&self, organisation: &str, number: u64) -> Value {
        let all = self.run_at(organisation, &["issuer", "pickup", "list"]).ok().json();
        all.as_array()
            .and_then(|all| all.iter().find(|row| row["number"] == number))
            .expect("a pickup")
            .clone()
    }

    /// A colleague of the association who only issues, and checks licences.
    fn licence_clerk(&self, console: &mut Browser) -> Browser {
        console.go(&self.work("/team")).fill("Work e-mail", TEACHER).tick("Issuer").press("Invite");
        let mut clerk = Browser::open(self.mail.read(TEACHER, "").link("/invitation/"));
        clerk.fill("Your name", "Sven Sample").press("Continue");
        clerk.fill("Code", self.mail.read(TEACHER, "sign-in code").code()).press("Continue");
        let code = code_of(&clerk.text_of("secret").replace(' ', ""));
        clerk.fill("Code", &code).press("Add");
        clerk
    }
}

#[track_caller]
fn assert_lacks(page: &Browser, offers: &[&str]) {
    let text = page.text();
    assert_eq!(Vec::from_iter(offers.iter().filter(|offer| text.contains(**offer))), [&""; 0], "{text}");
}

#[test]
#[virtual_time]
fn an_ended_member_joins_by_no_old_link_and_only_an_owner_changes_the_roll() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let dated = |members: &[usize], day: &str| {
        let row = |member: &usize| format!("{},{},{day}\n", name(*member), address(*member));
        let list = "Name,Email,Membership expires\n".to_owned() + &String::from_iter(members.iter().map(row));
        guild.apply(&list, &["--membership", "--complete", "--grace", "0"])
    };
    dated(&[1, 2], "2040-03-01");
    let link = guild.mail.read(&address(1), &guild.name).link("~").to_owned();
    let check_page = text(&guild.recipient("Sample Guild", 2)["check"]["url"]);
    Browser::open(&check_page).sees("Valid certificate").sees("Valid until 1 March 2040");
    assert_eq!(dated(&[2], "2041-03-01"), json!({ "ended": 1, "renewed": 1 }));
    settle();
    Browser::open(&check_page).sees("Valid certificate").sees("Valid until 1 March 2041");
    console.go(&guild.work("/recipients")).sees("Valid until 1 March 2041").follow(&name(1)).sees("Ended on");
    assert_lacks(&console, &["Reinstate", "Send the e-mail", "Create a new code"]);

    let leaver = guild.computer("leaver", &[]);
    assert!(leaver.run(&["import", &link, "--json"]).stdout.contains("collection_suspended"));
    Browser::open(&link).expect_refusal().skip_sign_in().sees("This link was already used, or has expired");
    assert!(
        guild.run_at("Sample Guild", &["issuer", "pickup", "resend", "1"]).stdout.contains("roll_lapsed")
    );

    let mut clerk = guild.licence_clerk(&mut console);
    assert_lacks(
        clerk.go(&guild.work("/recipients/2")),
        &["Revoke", "Correct the name", "Delete this person"],
    );
    clerk.go(&guild.work("/certificates/new")).fill("Title", MEMBERSHIP);
    clerk.attach("Upload your class list", "class.csv", &list(1..2));
    clerk.expect_refusal().press("Preview").sees("Your role does not allow this");
    let system = System::of(&mut clerk, &["Issue certificates"]);
    let issue = |title: &str, skills: &[&str]| {
        let one = json!({ "name": name(3), "email": address(3), "achievement": title, "skills": skills });
        ("pickups", json!({ "certificates": [one] }))
    };
    for (path, body) in [
        issue("Course", &["Registered Nurse licence (RN)"]),
        issue("Member of Sample Guild (Fellow)", &[]),
        ("pickups/2/revoke", json!({})),
        ("pickups/2/correct", json!({ "name": "Sample Friend" })),
        ("pickups/2/resend", json!({ "email": "friend@example.org" })),
    ] {
        assert_eq!(system.send(path, Some(body.clone())).0, 403, "{path} {body}");
    }
    let (path, course) = issue("Sample Course", &[]);
    assert_eq!(system.send(path, Some(course)).0, 200);

    // An owner may issue a membership by hand. The next complete list ends it.
    console.go(&guild.work("/certificates/new")).fill("Title", MEMBERSHIP);
    console.attach("Upload your class list", "class.csv", &list(4..5)).press("Preview").press("Issue ");
    assert_eq!(dated(&[2], "2041-03-01"), json!({ "ended": 1, "unchanged": 1 }));
    settle();
    console.go(&guild.work("/console/log")).sees("Confirmed by a list: Membership: Sample B, Sample C");
    console
        .sees("Ended by a list: Membership: Sample B")
        .sees("Issued by hand: Member of Sample Guild: Sample E");
    console.go(&guild.work("/recipients/1")).press("Delete permanently");
    settle();
    assert_lacks(console.go(&guild.work("/console/log")).sees("Erased from the register"), &["Sample B"]);
}

#[test]
#[virtual_time]
fn no_list_brings_back_a_licence_that_was_confirmed_on_request_and_revoked() {
    let (guild, mut console) = Association::found();
    let dana = guild.computer("dana", &[]);
    dana.json(&["hub", "confirm-licence", "RN", "--name", "Dana Sample", "--number", "4711"]);
    settle();
    guild.hub.json(&["hub", "licences", "1", "--confirm", "person"]);
    let list = "Name,Email\nDana Sample,dana@example.org\n";
    console.follow("Members").fill("Licence", "Registered Nurse licence (RN)");
    console.attach("Member list", "members.csv", list).press("Preview").sees("To check");
    let mut clerk = {
        let preview = console.url.to_string();
        let clerk = guild.licence_clerk(&mut console);
        console.go(&preview);
        clerk
    };
    clerk.go(&guild.work("/recipients/1")).fill("Reason", "Struck off.").press("Revoke permanently");
    console.expect_refusal().press("Apply").sees("a confirmation was changed in the meantime");

    let apply = |more: &[&str]| guild.apply(list, &[&["--licence", "RN"], more].concat());
    assert_eq!(apply(&[]), json!({ "unsure": 1 }));
    assert_eq!(apply(&["--same", "2"]), json!({ "revoked": 1 }));
    assert_eq!(apply(&[]), json!({ "revoked": 1 }), "the answer is remembered");
    settle();
    assert!(guild.mail.unread("dana@example.org", "").is_none());
    let log = guild.hub.json(&["hub", "log"]);
    let entry =
        log.as_array().and_then(|all| all.iter().find(|one| one["action"] == "revoke")).expect("an entry");
    assert_eq!(json!([entry["by"], entry["reason"]]), json!(["Sven Sample", "Struck off."]));
    assert!(text(&entry["subject"]).ends_with(": Dana Sample"), "{entry}");
}

#[test]
#[virtual_time]
fn a_school_keeps_its_corrections_and_cannot_replace_a_link_that_the_operator_switched_off() {
    let (guild, mut console) = Association::found();
    let mut school = guild.open_workspace(&mut console, SCHOOL, TEACHER, true);
    let class = "Name,Email\nAda Sampel,\nBen Sample,typo@example.org\nCy Sample,cy@example.org\n";
    school.go(&guild.work("/certificates/new")).fill("Title", "Sample Course").fill("#hours", "8");
    school.attach("Upload your class list", "class.csv", class).press("Preview").press("Issue ");

    let mut colleague = guild.sign_in_at_work(&guild.work("/recipients/1"), TEACHER);
    school.follow("Ada Sampel").fill("#name", "Ada Sample").press("Save the name");
    colleague.fill("Reason", "A typed reason").expect_refusal().press("Revoke permanently");
    colleague.sees("The entry now reads Ada Sample");
    let replaced = guild.recipient(SCHOOL, 2)["check"]["number"].clone();
    school.go(&guild.work("/recipients/2")).fill("#email", "ben@example.org").press("Create a new code");
    school.follow("Sample Course").follow("Add people");
    school.attach("Upload your class list", "class.csv", &format!("{class}Di Sample,\n"));
    school.press("Preview").press("Issue 1 certificate");
    assert_eq!(guild.recipient(SCHOOL, 4)["hours"], 8.0);

    // Ben switches his link off. No other address brings it back.
    let link = || text(&guild.recipient(SCHOOL, 2)["check"]["url"]);
    let switched_off = link();
    let pickup = guild.run_at(SCHOOL, &["issuer", "pickup", "link", "2"]).ok().json();
    let mut own = Browser::open(&text(&pickup["personal_link"]));
    own.open_own_page(&guild.mail, "ben@example.org").press("Switch off now");
    school.go(&guild.work("/recipients/2")).fill("#email", "ben@work.example").press("Create a new code");
    school.sees("This link was switched off");
    let out = guild.hub.file("resent");
    guild
        .run_at(SCHOOL, &["issuer", "pickup", "resend", "2", "--email", "ben@home.example", "--out", &out])
        .ok();
    assert_eq!(link(), switched_off);
    school.go(&guild.work("/recipients/2")).press("Create a new link");
    settle();
    Browser::open(&link()).sees("Ben Sample").sees("Valid certificate");

    let operator = Client::open(guild.hub.home()).expect("a home");
    school.go(&guild.work("/recipients/3")).fill("#email", "other@example.org");
    // Ben's was replaced between the report and the decision.
    for key in [&guild.recipient(SCHOOL, 3)["check"]["number"], &replaced] {
        world::block_on(operator.console("").decide(Measure::EndLink(text(key)), "Forged.", "", None))
            .expect("decided");
    }
    school
        .expect_refusal()
        .press("Create a new code")
        .sees("operator has switched this certificate’s link off");
    assert_lacks(&school, &["Create a new link", "Create a new code"]);
    assert!(
        guild.run_at(SCHOOL, &["issuer", "pickup", "link", "3", "--renew"]).stdout.contains("share_barred")
    );
    for number in [2, 3] {
        assert_eq!(school.get_as_html(&text(&guild.recipient(SCHOOL, number)["check"]["url"])).0, 404);
    }
}
