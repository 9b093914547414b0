//! A lost phone, a leaked sign-in link, and what "Stop these e-mails" leaves at the hub.

use axum::http::{Request, StatusCode};
use knackmesh::home::Home;
use knackmesh_protocol::{
    hub::request::{self, Action, Denial, Order, Response},
    vault::Operation,
    wire,
};

use serde_json::json;

use super::*;
use crate::harness::until;

const APP: &str = "https://localhost:8443/app";
const PHRASE: &str = "insecure passphrase for tests";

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

/// A computer with all that a phone holds now.
fn copy_of(phone: &mut Browser) -> Knack {
    let form = format!("phrase={PHRASE}&again={PHRASE}").into_bytes();
    let request = Request::post("/backup").header("content-type", "application/x-www-form-urlencoded");
    let backup = phone.app().serve(request.body(form).expect("a request"));
    let copy = Knack::new("copy");
    let [file, phrase] = ["backup.age", "phrase"].map(|name| copy.file(name));
    std::fs::write(&file, backup.body()).and_then(|()| std::fs::write(&phrase, PHRASE)).expect("written");
    copy.json(&["node", "restore", &file, "--passphrase-file", &phrase]);
    copy.keep_local();
    copy
}

/// For the view and the node of each profile in a home: whether the hub takes their orders as signed out.
fn refusals(copy: &Knack) -> Vec<bool> {
    let ask = |request: &request::Request| {
        let post = Request::post("https://localhost:8443/hub/2").header("content-type", "application/cbor");
        let body = world::request(post.body(wire::encode(request)).expect("a request")).into_body();
        wire::decode::<Response>(&body, body.len()).expect("a response")
    };
    let Response::Info(info) = ask(&request::Request::Info) else { panic!("no hub") };
    let (home, hub) = (Home::find(Some(copy.home().into())).expect("a home"), info.address.node);
    let mut refusals = Vec::new();
    for keys in home.signers().expect("keys").into_iter().map(|profile| profile.keys) {
        for key in [&keys.view, &keys.node] {
            let passes = home.passes().shown_at(&hub, &keys.view.public());
            let order = Order::sign_with(key, hub.clone(), info.challenge, Action::Hosted, passes);
            let response = ask(&request::Request::Order(order.expect("it fits")));
            refusals.push(response == Response::Denied(Denial::SignedOut));
        }
    }
    refusals
}

#[test]
#[virtual_time]
fn the_hub_refuses_the_keys_of_a_lost_phone_and_her_conversation_goes_on() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Works", RECRUITER, false);
    let mut lost = guild.join(3);
    open(&mut lost, "/profiles").fill("Name of the profile", "Welder").press("Add the profile");
    moves::contact(&mut desk, "Canteen Cook", "use cooking techniques");
    let old = copy_of(&mut lost);
    assert_eq!(refusals(&old), [false; 4]);

    let mut new = by_code(&guild, 3);
    ask_to_sign_out(&mut new).proceed();
    assert_eq!(refusals(&old), [true; 4]);
    old.run(&["withdraw"]);
    assert_eq!(guild.findable(), 1);

    open(&mut new, "/inbox").follow("Canteen Cook").follow("I'm interested").fill("Your name", &name(3));
    new.press("Send my reply").sees("You replied");
    desk.follow("Messages").sees(&name(3));
    let later = copy_of(&mut new);
    assert_eq!(refusals(&later), [false; 4]);

    // A second loss, and then a move to a computer.
    ask_to_sign_out(&mut new).proceed();
    assert_eq!([refusals(&old), refusals(&later)], [[true; 4]; 2]);
    let computer = Knack::new("computer");
    computer.json(&["node", "config", "set", "fetch.allow_loopback", "true"]);
    computer.json(&["node", "restore", &link_of(&mut new)]);
    assert_eq!(refusals(&computer), [false; 4]);
    computer.run(&["withdraw"]).ok();
    assert_eq!(guild.findable(), 0);
}

#[test]
#[virtual_time]
fn a_copy_that_has_left_her_hub_applies_withdraws_and_publishes_there_only_without_a_sign_out() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Works", RECRUITER, false);
    let job = hiring::post(&mut desk);
    for (member, is_signed_out) in [(3, true), (8, false)] {
        let mut phone = guild.join(member);
        let (mut old, other) = (copy_of(&mut phone), format!("Other Sample{member}"));
        if is_signed_out {
            ask_to_sign_out(&mut phone).proceed();
        }
        let findable_after = |old: &Knack, command: &[&str]| {
            eprintln!("{:?}", old.run(command));
            world::sleep(world::DAY / 96);
            // Without a hub the copy publishes for everybody.
            guild.findable() + guild.hub.status()["index"]["summaries"].as_u64().expect("a count")
        };
        old.up(guild.hub.listen());
        old.run(&["hub", "leave"]).ok();
        until("the job is known", || (old.json(&["job", "list"]) != json!([])).then_some(()));
        findable_after(
            &old,
            &["job", "apply", "Canteen Cook", "--send", "--name", &other, "--contact", "other@example.org"],
        );
        assert_eq!(desk.follow("Messages").text().contains(&other), !is_signed_out, "{}", desk.text());
        assert_eq!(findable_after(&old, &["withdraw"]), u64::from(is_signed_out));
        if is_signed_out {
            hiring::apply(&mut phone, &job, member);
            desk.follow("Messages").sees(&name(member));
            post(&mut phone, "/hide", "");
        }
        assert_eq!(findable_after(&old, &["publish"]), u64::from(!is_signed_out));
        old.stop();
    }
}

#[test]
#[virtual_time]
fn a_sign_out_keeps_the_code_while_the_link_that_she_chose_has_not_worked() {
    let _app = phone::install_app();
    let (guild, _) = Association::found();
    let mut phone = guild.join(3);
    open(&mut phone, "/notify").tick("Only with my sign-in link").proceed();
    ask_to_sign_out(&mut phone).proceed();
    assert_eq!(link_of(&mut by_code(&guild, 3)), link_of(&mut phone));
}

#[test]
#[virtual_time]
fn a_lost_phone_has_the_secret_of_her_passkey_so_that_is_replaced() {
    let _app = phone::install_app();
    let (guild, _) = Association::found();
    let mut phone = guild.join(3);
    let [old, new] = ["11", "22"].map(|byte| format!("recovery=passkey&secret={}", byte.repeat(32)));
    post(&mut phone, "/notify", &old);
    let signs_in =
        |form: &str| post(&mut Browser::open(&format!("{APP}/sign-in")), "/sign-in", form).is_redirection();
    assert!(signs_in(&old));
    ask_to_sign_out(&mut phone).sees("create a new passkey");
    post(&mut phone, "/devices/sign-out", &new);
    open(&mut phone, "/devices/done").sees("Your other devices are signed out");
    assert_eq!([signs_in(&old), signs_in(&new)], [false, true]);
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
    let copies = lost.each_mut().map(copy_of);
    let mut new = lost.each_mut().map(|phone| Browser::open(&link_of(phone)));
    ask_to_sign_out(&mut new[0]).proceed();
    let links = [link_of(&mut new[0]), ask_to_sign_out(&mut new[1]).link_in("sign-in-link")];
    new[1].proceed().fill("Sign-in key", &links[1]).proceed();

    let _former = replica::restore_without_journal(&mut guild);
    for phone in &mut lost {
        open(phone, "/key").sees("This device was signed out");
    }
    assert_eq!(copies.each_ref().map(refusals), [[true; 2]; 2]);
    assert_eq!(refusals(&copy_of(&mut by_code(&guild, 1))), [false; 2]);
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
    guild.hub.offers(1);
    guild.hub.json(&["hub", "remove", reference]);
    guild.hub.offers(0);
    guild.mail.read(&address(4), "Sample Guild");
    guild.join(4);
    guild.hub.offers(1);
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
