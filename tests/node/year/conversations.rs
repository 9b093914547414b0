//! Two recruiters and a candidate in one conversation: stale forms, questions, her name, and her deletion date.

use std::time::Duration;

use super::{
    Association, RECRUITER, WORK,
    browser::Browser,
    hiring::{self, date},
    moves, name, phone,
};
use crate::harness::world;

const COOK: usize = 3;
const SKILL: &str = "use cooking techniques";
const COLLEAGUE: &str = "olive@example.org";
const HER_INBOX: &str = "https://localhost:8443/app/inbox";
const HER_PRIVACY: &str = "https://localhost:8443/app/seen-by";
/// The job closes on 15 March, and its applications are kept for 180 days after that.
const DELETED_BY: &str = "12 September 2027";

/// Lets the messages arrive, and opens her conversation about a job.
fn hers<'p>(phone: &'p mut Browser, job: &str) -> &'p mut Browser {
    for _ in 0..2 {
        world::sleep(Duration::from_secs(60));
        phone.go(HER_INBOX);
    }
    phone.go(HER_INBOX).follow(job)
}

fn application(desk: &mut Browser) -> &mut Browser {
    desk.go(&format!("{WORK}/inbox")).follow(&name(COOK))
}

fn propose(desk: &mut Browser, day: u64) -> &mut Browser {
    desk.fill("Day", &date(day)).fill("Time", "10:00").fill("Where", &format!("Kitchen {day}"))
}

#[test]
#[virtual_time]
fn a_conversation_acts_on_what_it_showed_and_has_one_name_and_one_deletion_date() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut rita = guild.open_workspace(&mut console, "Sample Hospital", RECRUITER, false);
    let job = hiring::post(&mut rita);
    rita.follow("Team").fill("Work e-mail", COLLEAGUE).tick("Recruiter").press("Invite");
    let mut olive = Browser::open(guild.mail.read(COLLEAGUE, "").link("/invitation/"));
    olive.fill("Your name", "Olive Sample").press("Continue");
    olive.fill("Code", guild.mail.read(COLLEAGUE, "sign-in code").code()).press("Continue");
    let mut phone = guild.join(COOK);
    // In Los Angeles it is still the day before.
    world::sleep(Duration::from_secs(17 * 3600));
    rita.set_zone("America/Los_Angeles");
    olive.set_zone("Pacific/Auckland");

    answers_a_request(&mut rita, &mut phone);
    applies_with_a_new_cv(&mut rita, &mut phone, &job);

    moves::contact(&mut rita, "Night Cook", SKILL);
    let list = rita.go(&format!("{WORK}/inbox")).text_of("inquiries");
    assert_eq!(
        [&name(COOK), "Other Sample", "Candidate "].map(|one| list.matches(one).count()),
        [1; 3],
        "{list}"
    );

    stale_forms_are_refused(&mut rita, &mut olive, &mut phone);

    application(&mut rita)
        .press("Call it off")
        .sees("The confirmed interview is called off")
        .follow("Not now");
    hers(&mut phone, "Canteen Cook").press("End the conversation").sees("You withdraw from “Canteen Cook”");
    phone.sees("The confirmed interview is called off").go(HER_PRIVACY).sees(DELETED_BY);
    phone.press("to delete my data").sees("The confirmed interview is called off").follow("Not now");
    application(&mut rita).press("End the conversation").sees(&format!("{} is turned down", name(COOK)));
    assert!(hers(&mut phone, "Canteen Cook").text_of("interview").contains("Interview confirmed"));

    let rejection = application(&mut olive).follow("Turn down").text_of("text");
    application(&mut rita).fill("#text", &rejection).press("Send").sees("is turned down");
    olive.proceed().sees("is turned down").press("Send and end the conversation");
    rita.expect_refusal().press("Send and end the conversation").sees("This conversation is closed");
    assert!(rita.text_of("unsent").contains(&rejection));
    assert!(rita.text_of("answer").contains("Turned down"), "{}", rita.text());
    assert!(!rita.text_of("letters").contains("You"), "{}", rita.text());
    hers(&mut phone, "Canteen Cook").sees("Not selected");
    for party in [&mut rita, &mut olive, &mut phone] {
        assert!(party.text_of("retention").contains(DELETED_BY), "{}", party.text());
    }

    an_ending_keeps_a_hire(&mut rita, &mut olive, &mut phone);

    rita.go(&format!("{WORK}/templates"))
        .fill("Name of the template", "Thanks")
        .fill("#text", "Thank you.")
        .proceed();
    olive.go(&format!("{WORK}/templates")).press("Delete").sees("Delete the template “Thanks”?");
    rita.press("Edit: Thanks").fill("#text", "Many thanks.").proceed();
    olive.expect_refusal().press("Delete").sees("now reads: Many thanks.").press("Delete").press("Delete");
    assert!(!olive.text().contains("Many thanks."));

    let mut late = Browser::open(&job);
    late.skip_sign_in();
    late.fill("Your name", "Late Sample")
        .fill("E-mail or phone", "late@example.org")
        .fill("#text", "My cover letter");
    rita.go(&format!("{WORK}/hire/1/delete")).press("Delete");
    world::sleep(Duration::from_secs(3600));
    late.expect_refusal().proceed().sees("no longer posted").sees("was not sent").sees("My cover letter");
}

/// She gives another name, and a CV that is kept. The form's date is that of both sides.
fn answers_a_request(desk: &mut Browser, phone: &mut Browser) {
    moves::contact(desk, "Line Cook", SKILL);
    let form = hers(phone, "Line Cook").follow("I'm interested").text();
    let day = form.split("delete it by ").nth(1).and_then(|rest| rest.split('.').next()).expect("a date");
    phone.fill("Your name", "Other Sample").attach("CV", "old.txt", "The old CV").proceed();
    assert!(phone.text_of("retention").contains(day), "{day}: {}", phone.text());
    hers(phone, "Line Cook").press("End the conversation").press("End the conversation");
    assert!(hers(phone, "Line Cook").sees("Withdrawn").text_of("retention").contains(day));
    let theirs = desk.go(&format!("{WORK}/inbox")).follow("Other Sample").sees("Ended the conversation");
    assert!(theirs.text_of("retention").contains(day), "{day}: {}", theirs.text());
}

fn applies_with_a_new_cv(desk: &mut Browser, phone: &mut Browser, job: &str) {
    phone.go(job).sees(DELETED_BY).sees("Attach my CV: old.txt").fill("Your name", &name(COOK));
    phone.attach("CV", "new.txt", "The new CV").fill("#text", &"word ".repeat(5000));
    phone.expect_refusal().proceed().sees("new.txt").fill("#text", "Shorter").proceed();
    hers(phone, "Canteen Cook");
    application(desk).sees(DELETED_BY).follow("Download CV").sees("The new CV");
}

fn an_ending_keeps_a_hire(rita: &mut Browser, olive: &mut Browser, phone: &mut Browser) {
    const HIRED: &str = "Third Sample";
    hers(phone, "Night Cook").follow("I'm interested").fill("Your name", HIRED).proceed();
    hers(phone, "Night Cook");
    olive.go(&format!("{WORK}/inbox")).follow(HIRED).press("End the conversation").sees("is turned down");
    rita.go(&format!("{WORK}/hire/3/fill")).tick(HIRED).proceed();
    olive.expect_refusal().press("End the conversation").sees(&format!("{HIRED}: Hired"));
    assert!(!olive.text().contains("meanwhile"), "{}", olive.text());
    olive.press("End the conversation").sees("stays hired").press("End the conversation");
    let hers = hers(phone, "Night Cook").sees("Ended the conversation").sees("Hired").text();
    assert!(!hers.contains("Not selected"), "{hers}");
}

fn stale_forms_are_refused(rita: &mut Browser, olive: &mut Browser, phone: &mut Browser) {
    propose(application(rita), 5);
    propose(application(olive), 4).press("Send the proposal");
    hers(phone, "Canteen Cook").press("Accept this time");
    hers(phone, "Canteen Cook");
    application(olive);
    rita.expect_refusal().press("Send the proposal").sees("since you opened the page. Interview confirmed");
    assert!(rita.text_of("letters").contains("Olive Sample"));
    rita.press("Send the proposal").sees("Replace the confirmed interview?").follow("Not now");

    rita.fill("#text", "Does Monday suit you?");
    olive.fill("#text", "Does Friday suit you?").press("Send");
    rita.expect_refusal().press("Send").sees("Olive Sample has written meanwhile");
    assert_eq!(rita.text_of("text"), "Does Monday suit you?");
    let letters = hers(phone, "Canteen Cook").text_of("letters");
    assert!(!letters.contains("Monday suit") && !letters.contains("Kitchen 5"), "{letters}");
}
