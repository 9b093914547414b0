//! A lost phone, a leaked sign-in link, and what "Stop these e-mails" leaves at the hub.

use axum::http::{Request, StatusCode};
use knackmesh_protocol::{
    hub::request::{self, Action},
    vault::Operation,
    wire,
};

use super::*;

const APP: &str = "https://localhost:8443/app";

fn open<'a>(phone: &'a mut Browser, path: &str) -> &'a mut Browser {
    phone.go(&format!("{APP}{path}"))
}

fn link_of(phone: &mut Browser) -> String {
    open(phone, "/key").link_in("sign-in-link")
}

fn ask_to_sign_out(phone: &mut Browser) -> &mut Browser {
    open(phone, "/settings").press("Sign out other devices")
}

fn by_code(guild: &Association, member: usize) -> Browser {
    guild.sign_in(&format!("{APP}/sign-in"), member)
}

fn post(phone: &mut Browser, path: &str, form: &str) -> StatusCode {
    let request = Request::post(path).header("content-type", "application/x-www-form-urlencoded");
    phone.app().serve(request.body(form.into()).expect("a request")).status()
}

fn is_refused(link: &str, why: &str) {
    Browser::open(&format!("{APP}/sign-in")).expect_refusal().go(link).sees(why);
}

#[test]
#[virtual_time]
fn a_lost_phone_clears_itself_and_she_keeps_her_licence_and_her_way_in() {
    let _app = phone::install_app();
    let (guild, _) = Association::found();
    guild.apply(&list(0..1), &["--licence", "RN"]);
    let mut lost = guild.join(0);
    let old = link_of(&mut lost);

    let mut new = by_code(&guild, 0);
    ask_to_sign_out(&mut new).sees("cannot take back").proceed().sees("Your other devices are signed out");
    guild.mail.read(&address(0), "was replaced");

    lost.app().connection().sent.clear();
    post(&mut lost, "/hide", "");
    let sent = std::mem::take(&mut lost.app().connection().sent);
    assert!(!sent.is_empty());
    for body in sent {
        if let request::Request::Order(order) = wire::decode(&body, body.len()).expect("a request") {
            let action = &order.body().action;
            assert!(
                matches!(
                    action,
                    Action::Vault { operation: Operation::Load { .. } | Operation::Revoked, .. }
                ),
                "{action:?}"
            );
        }
    }
    let (stored, key) = (lost.app().stored_bytes(), old.split_once('#').expect("a key").1);
    assert!(stored.len() < 500 && !String::from_utf8_lossy(&stored).contains(key));
    is_refused(&old, "This sign-in link was replaced");

    let mut third = by_code(&guild, 0);
    open(&mut third, "/home").sees("You can be found until");
    open(&mut third, "/profile").sees("Registered Nurse");
    assert_eq!(link_of(&mut third), link_of(&mut new));

    open(&mut new, "/settings").press("Remove the e-mail address").save_link();
    guild.mail.read(&address(0), "Your e-mail address at");
}

#[test]
#[virtual_time]
fn a_kill_or_a_lost_answer_at_any_step_leaves_her_signed_in() {
    let _app = phone::install_app();
    let (guild, _) = Association::found();
    let mut phone = guild.join(3);
    for is_killed in [false, true] {
        let mut unanswered = 0;
        for step in 0.. {
            let old = link_of(&mut phone);
            let restarted = ask_to_sign_out(&mut phone).app().restarted();
            phone.app().connection().breaks_after = Some(step);
            let is_confirmed = post(&mut phone, "/devices/sign-out", "").is_redirection();
            phone.app().connection().breaks_after = None;
            if is_killed {
                *phone.app() = restarted;
            }
            let is_replaced = open(&mut phone, "/home").text().contains("Your other devices are signed out");
            assert_eq!(link_of(&mut phone) != old, is_replaced || is_confirmed, "step {step}");
            if is_confirmed {
                break;
            }
            unanswered += usize::from(is_replaced);
        }
        assert!(unanswered > 0);
        assert_eq!(link_of(&mut by_code(&guild, 3)), link_of(&mut phone));
        open(&mut phone, "/home").sees("You can be found until");
        world::advance(1);
    }
}

#[test]
#[virtual_time]
fn a_restored_hub_keeps_lost_phones_out_and_lets_their_owners_in() {
    let _app = phone::install_app();
    let (mut guild, _) = Association::found();
    let mut lost = [1, 2].map(|member| guild.join(member));
    open(&mut lost[1], "/notify").tick("Only with my sign-in link").proceed().save_link();
    guild.mail.read(&address(2), "How you get back in");
    world::sleep(world::DAY * 3 / 2);
    let mut new = lost.each_mut().map(|phone| Browser::open(&link_of(phone)));
    ask_to_sign_out(&mut new[0]).proceed();
    let links = [link_of(&mut new[0]), ask_to_sign_out(&mut new[1]).link_in("sign-in-link")];
    new[1].proceed().fill("Sign-in key", &links[1]).proceed();

    let _former = replica::restore_without_journal(&mut guild);
    for phone in &mut lost {
        open(phone, "/key").sees("This device was signed out");
    }
    // The first visit must not end recovery by e-mail.
    for _ in 0..2 {
        assert_eq!(link_of(&mut by_code(&guild, 1)), links[0]);
    }
    new[1].go(guild.mail.read(&address(2), "to keep your profile").link("/app/"));
    open(&mut Browser::open(&links[1]), "/home").sees("You can be found until");
}

#[test]
#[virtual_time]
fn a_move_that_was_not_hers_is_mailed_and_its_reference_has_the_profile_erased() {
    let _app = phone::install_app();
    let (guild, _) = Association::found();
    let (mut phone, computer) = (guild.join(4), Knack::new("computer"));
    computer.json(&["node", "config", "set", "fetch.allow_loopback", "true"]);
    computer.json(&["node", "restore", &link_of(&mut phone)]);
    let mail = guild.mail.read(&address(4), "has moved to a computer");
    assert!(mail.text.contains(OFFICE));
    open(&mut phone, "/key").sees("If you did not move it");

    let reference = mail.text.split_whitespace().find(|word| word.starts_with("R-")).expect("a reference");
    assert_eq!(guild.hub.json(&["hub", "member", reference])["phone_app"]["moved_to_computer"], true);
    guild.hub.knows(1);
    guild.hub.json(&["hub", "remove", reference]);
    guild.hub.knows(0);
    guild.mail.read(&address(4), "Sample Guild");
    guild.join(4);
    guild.hub.knows(1);
}

#[test]
#[virtual_time]
fn stopping_the_mails_says_what_stays_and_a_data_request_finds_that() {
    let _app = phone::install_app();
    let (guild, _) = Association::found();
    guild.join(3);
    let reminder = (0..90).find_map(|_| {
        world::advance(1);
        guild
            .mail
            .sent()
            .into_iter()
            .find(|mail| mail.to == address(3) && mail.text.contains("/unsubscribe/"))
    });
    let stays = "keeps your address and your sign-in key";
    Browser::open(reminder.expect("a reminder").link("/unsubscribe/")).sees(stays).proceed().sees(stays);
    let data = guild.hub.json(&["hub", "member", &address(3)]);
    assert!(data["email"].is_null());
    assert_eq!(data["phone_app"]["recovery_email"], address(3));

    ask_to_sign_out(&mut by_code(&guild, 3)).proceed();
    guild.mail.read(&address(3), "was replaced");
    let mut phone = by_code(&guild, 3);
    open(&mut phone, "/notify")
        .fill("Your e-mail address", "")
        .tick("Only with my sign-in link")
        .proceed()
        .save_link();
    guild.mail.read(&address(3), "How you get back in");
    let view = text(&data["pseudonym"]);
    assert_eq!(guild.hub.json(&["hub", "member", &view])["phone_app"]["hub_keeps_sign_in_key"], false);
}
