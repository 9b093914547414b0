//! The member roll: eleven members through the year, the nurses whom 0.5.0 confirmed, and what no list overrides.

use std::{fs, time::Duration};

use knackmesh::{Client, client::issuer::Certificate};
use knackmesh_node::{
    clock::now,
    language::{Language, Translate},
};
use serde_json::{Value, json};

use super::{
    Association, MEMBERS, OFFICE, RECRUITER, TRADES, WARD_NURSE, WORK, address, browser::Browser,
    hiring::date, name, phone, replica::restore,
};
use crate::harness::{text, world};

/// None of them is a nurse.
const LISTED: [usize; 11] = [1, 2, 3, 4, 6, 7, 8, 9, 11, 12, 13];
const LEAVES: usize = 2;
const DIES: usize = 3;
const MOVES: usize = 4;
const MEMBER: &str = "\"Member of Sample Guild\"";
const MEMBERSHIP: &str = "confirm membership";
const WARNING: &str = "lose their confirmation soon";

fn list(rows: impl IntoIterator<Item = (usize, String, u64)>) -> String {
    let row = |(member, address, day)| format!("{},{},{address},{}\n", 100 + member, name(member), date(day));
    "Member ID,Name,Email,Membership expires\n".to_owned() + &String::from_iter(rows.into_iter().map(row))
}

/// One who has left is missing. The membership of one who has died is given as long over.
fn later_list(until: u64) -> String {
    let rows = LISTED.into_iter().filter(|member| ![LEAVES, DIES].contains(member));
    let rows = rows.map(|member| {
        (member, if member == MOVES { "moved@example.org".to_owned() } else { address(member) }, until)
    });
    list(rows) + &format!("{},{},{},2020-01-31\n", 100 + DIES, name(DIES), address(DIES))
}

fn preview<'b>(console: &'b mut Browser, list: &str) -> &'b mut Browser {
    upload(console.follow("Members"), MEMBERSHIP, list)
}

fn upload<'b>(members: &'b mut Browser, licence: &str, list: &str) -> &'b mut Browser {
    members.fill("Licence", licence).attach("Member list", "members.csv", list).press("Preview")
}

impl Association {
    pub fn office(&self) -> Client {
        world::block_on(Client::open(self.hub.home()).expect("a home").roll()).expect("a roll").office
    }

    /// Applies a list by command, and returns the counts.
    pub fn apply(&self, list: &str, options: &[&str]) -> Value {
        let file = self.hub.file("members.csv");
        fs::write(&file, list).expect("written");
        self.hub.json(&[&["hub", "licences", "--members", &file, "--send"], options].concat())["counts"]
            .clone()
    }

    /// How many people a recruiter's search shows as verified by the association.
    pub fn verified(&self, query: &str) -> usize {
        self.verified_by("Sample Guild", query)
    }

    pub fn verified_by(&self, issuer: &str, query: &str) -> usize {
        let mut desk = self.sign_in_at_work(&self.work("/find"), RECRUITER);
        desk.fill("skill", query).proceed().results_with(&format!("Verified by {issuer}"))
    }

    /// The operator follows the oldest unread warning, and applies a list.
    fn heed_the_warning(&self, licence: &str, list: &str, counts: &str) {
        let mut console = self.console_at(self.mail.read(OFFICE, WARNING).link("/console/members"));
        assert_eq!(upload(&mut console, licence, list).text_of("counts"), counts);
        console.proceed().sees("The list is applied");
    }

    /// Day 0. The nurses get what 0.5.0 made of a list: a confirmation that expires, and no entry in a roll.
    pub fn confirm_the_members(&self, console: &mut Browser) {
        preview(console, &list(LISTED.map(|member| (member, address(member), 30)))).sees("11 new");
        console.sees("11 people get an e-mail").proceed().sees("The list is applied").sees("Confirmed: 11");
        let office = self.office();
        for nurse in (0..MEMBERS).step_by(TRADES.len()) {
            let title = "Registered Nurse licence (RN): licence seen by Sample Guild";
            let mut old = Certificate::new(name(nurse), address(nurse), title);
            (old.skills, old.status) = (vec!["Registered Nurse licence (RN)".to_owned()], true);
            old.criteria = Some(Language::English.say("licence-method-members"));
            old.valid_until = Some(now().plus_ms(365 * 86_400_000).into());
            let number = world::block_on(office.issuer().create_pickup(old)).expect("issued").row.number;
            world::block_on(office.issuer().queue_emails(&[number], Language::English, false))
                .expect("queued");
        }
    }

    /// Day 11. No member opens the app.
    pub fn upload_the_second_list(&mut self, console: &mut Browser) {
        self.live_until(11);
        assert_eq!(self.verified(MEMBER), 11);
        preview(console, &later_list(333)).sees("8 renewed, 1 changed, 1 ended, 1 not in this list");
        console
            .sees("Nobody gets an e-mail")
            .expect_refusal()
            .proceed()
            .sees("Say whether the list is complete");
        console.tick("Yes: end").proceed().sees("Confirmed: 9 · Of those collected: 9 · Ended: 2");
        assert_eq!(self.verified(MEMBER), 9);
        assert_eq!(self.confirmation("moved@example.org")["state"], "collected");
        self.check_page(&address(LEAVES)).sees("Not currently confirmed");
    }

    /// Day 340: in time, after a warning.
    pub fn renew_the_nurses(&mut self) {
        self.live_until(340);
        let nurses = super::list((0..MEMBERS).step_by(TRADES.len()));
        self.heed_the_warning("Registered Nurse licence (RN)", &nurses, "4 renewed");
    }

    /// Days 392 to 395. The grace period ends with day 393, and the electrician last came on day 332.
    pub fn upload_late(&mut self) {
        self.live_until(392);
        assert_eq!(self.days_of(OFFICE, WARNING), [335, 364]);
        assert_eq!([MEMBER, "RN"].map(|query| self.verified(query)), [1, 2]);
        self.live_until(395);
        assert_eq!(self.verified(MEMBER), 0);
        self.heed_the_warning(MEMBERSHIP, &later_list(730), "9 renewed 1 left out as expired");
        assert_eq!(self.verified(MEMBER), 1);
    }

    fn confirmation(&self, address: &str) -> Value {
        let all = self.hub.json(&["hub", "member", address])["licence_confirmations"].clone();
        all.as_array().and_then(|all| all.last()).expect("a confirmation").clone()
    }

    fn check_page(&self, address: &str) -> Browser {
        world::sleep(Duration::from_secs(60));
        Browser::open(&text(&self.confirmation(address)["check"]["url"]))
    }
}

fn paid_until(members: &[usize], day: u64) -> String {
    list(members.iter().map(|member| (*member, address(*member), day)))
}

#[test]
#[virtual_time]
fn no_list_lifts_what_a_person_decided_and_no_person_lifts_what_the_list_ended() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let apply =
        |members: &[usize], day| guild.apply(&paid_until(members, day), &["--membership", "--complete"]);
    assert_eq!(apply(&[1, 2], 100), json!({ "new": 2 }));
    assert_eq!(apply(&[1, 2], 100), json!({ "unchanged": 2 }));
    let later = paid_until(&[1, 2], 200) + "103,Sample D,,2020-01-31\n";
    assert_eq!(preview(&mut console, &later).text_of("counts"), "2 renewed 1 left out as expired");
    drop(guild.join(1));
    let (office, id) = (guild.office(), text(&guild.confirmation(&address(1))["credential"]));

    assert_eq!(apply(&[2], 100), json!({ "ended": 1, "unchanged": 1 }));
    let refused = world::block_on(office.issuer().reinstate(&id)).expect_err("she has left");
    assert_eq!(json!(refused.code), "roll_lapsed");
    world::block_on(office.issuer().suspend(&id, None)).expect("suspended");
    world::block_on(office.issuer().revoke_pickup(2, None)).expect("revoked");
    assert_eq!(apply(&[1, 2], 200), json!({ "revoked": 1, "suspended": 1 }));
    guild.check_page(&address(1)).sees("Not currently confirmed");
    guild.check_page(&address(2)).sees("Revoked");

    world::block_on(office.issuer().reinstate(&id)).expect("reinstated");
    let again = guild.apply(&paid_until(&[1, 2], 200), &["--membership", "--as-new", "3"]);
    assert_eq!(again, json!({ "new": 1, "unchanged": 1 }));
    for member in [1, 2] {
        guild.check_page(&address(member)).sees("Valid certificate");
    }
    world::block_on(office.issuer().erase_pickup(3)).expect("erased");
    assert_eq!(guild.hub.json(&["hub", "member", &address(2)])["roll"], json!([]));
}

#[test]
#[virtual_time]
fn a_doubt_waits_for_its_answer_and_an_outdated_preview_applies_nothing() {
    let (guild, mut console) = Association::found();
    preview(&mut console, "Name,Email\nAda Sample,typo@example.org\n").sees("1 new");
    guild.apply("Name,Email\nAda Sample,typo@example.org\n", &["--membership"]);
    console.expect_refusal().proceed().sees("changed in the meantime").sees("This list changes nothing");
    guild.mail.read("typo@example.org", "Member of Sample Guild");

    let corrected = "Name,Email\nAda Sample,ada@example.org\n";
    assert_eq!(guild.apply(corrected, &["--membership", "--complete"]), json!({ "unsure": 1 }));
    preview(&mut console, corrected).sees("Before: Ada Sample <typo@example.org>");
    console
        .tick("The same person")
        .press("Apply")
        .sees("1 changed")
        .sees("1 person gets an e-mail")
        .proceed();
    guild.mail.read("ada@example.org", "Member of Sample Guild");

    let married = "Name,Email\nAda Other,ada@example.org\n";
    let link = text(&guild.confirmation("ada@example.org")["check"]["url"]);
    assert_eq!(guild.apply(married, &["--membership", "--same", "2"]), json!({ "changed": 1 }));
    Browser::open(&link).sees("Ada Other").sees("Valid certificate");
}

#[test]
#[virtual_time]
fn a_restore_confirms_nobody_who_has_left_and_keeps_the_last_list() {
    let (mut guild, _) = Association::found();
    let options = ["--membership", "--complete"];
    guild.apply(&paid_until(&[1, 2], 100), &options);
    guild.apply(&paid_until(&[1], 100), &options);
    world::sleep(world::DAY * 3 / 2);
    assert_eq!(guild.apply(&paid_until(&[2], 100), &options), json!({ "ended": 1, "renewed": 1 }));
    let _lost = restore(&mut guild);
    guild.check_page(&address(1)).sees("Not currently confirmed");
    guild.check_page(&address(2)).sees("Valid certificate");
    assert_eq!(guild.apply(&paid_until(&[2], 100), &options), json!({ "unchanged": 1 }));
}

#[test]
#[virtual_time]
fn a_first_grade_keeps_an_offline_member_verified_and_another_grade_is_fetched() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    guild.open_workspace(&mut console, "Sample Hospital", RECRUITER, false);
    let apply = |grade: &str| {
        let list = format!("Name,Email,Member type\n{},{},{grade}\n", name(1), address(1));
        guild.apply(&list, &["--membership", "--everybody"])
    };
    apply("");
    drop(guild.join(1));
    apply("Student");
    assert_eq!(guild.verified(MEMBER), 1);

    world::advance(1);
    assert_eq!(apply("Fellow"), json!({ "changed": 1 }));
    guild.mail.read(&address(1), "(Fellow)");
    guild.sign_in("https://localhost:8443/app/sign-in", 1).follow("Home");
    world::advance(1);
    assert_eq!(guild.verified(MEMBER), 1);
    guild.check_page(&address(1)).sees("Member of Sample Guild (Fellow)");
}

#[test]
#[virtual_time]
fn a_match_names_a_membership_with_a_grade_once() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Hospital", RECRUITER, false);
    let list = format!("Name,Email,Member type\n{},{},Fellow\n", name(0), address(0));
    guild.apply(&list, &["--membership", "--everybody"]);
    drop(guild.join(0));
    desk.go(&format!("{WORK}/hire/new")).fill("Job advert", WARD_NURSE).press("Read the advert");
    let text = desk.press("Save and find matches").sees("Fellow: Verified by Sample Guild").text();
    assert!(!text.contains("Member of Sample Guild, "), "{text}");
}

#[test]
#[virtual_time]
fn a_restore_keeps_a_corrected_name_and_a_later_ending() {
    let (mut guild, _) = Association::found();
    let (ada, ben) = ("ada@example.org", "ben@example.org");
    let apply = |rows: String, more: &[&str]| {
        guild.apply(&format!("Name,Email\n{rows}\n"), &[&["--membership", "--complete"], more].concat())
    };
    apply(format!("Ada Sample,{ada}\nBen Sample,{ben}"), &[]);
    world::sleep(world::DAY * 3 / 2);
    assert_eq!(
        apply(format!("Ada Other,{ada}\nBen Other,{ben}"), &["--same", "2", "--same", "3"])["changed"],
        2
    );
    assert_eq!(apply(format!("Ada Other,{ada}"), &[])["ended"], 1);
    let _lost = restore(&mut guild);
    guild.check_page(ada).sees("Valid certificate").sees("Ada Other");
    guild.check_page(ben).sees("Not currently confirmed");
}
