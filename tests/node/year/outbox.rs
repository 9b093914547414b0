//! The mail outbox: retries, order, counters, and in whose name a workspace writes.

use futures::FutureExt;
use knackmesh_node::mail::{Mail, MailError, MailSettings, Mailer, Outbox};
use knackmesh_protocol::limits::MAIL_CONNECTIONS_MAX;

use super::*;
use crate::harness::until;

const BUSY: &str = "451 4.3.0 Try again later";
const MINUTE: Duration = Duration::from_secs(60);

fn mailer(relay: &Relay) -> Mailer {
    let settings = MailSettings::smtp(relay.url.clone(), OFFICE.to_owned());
    Mailer::new(Outbox::of(relay.url.as_ref()), settings, None).named("Sample Guild".to_owned())
}

fn note(to: &str) -> Mail {
    Mail::plain(to, "Sample".to_owned(), "A sample.\n".to_owned())
}

/// A colleague and a member each ask for a code.
fn ask_for_codes() -> (Browser, Browser) {
    let mut desk = Browser::open(&format!("{WORK}/sign-in"));
    desk.fill("mail", RECRUITER).proceed();
    let mut phone = Browser::open("https://localhost:8443/app/sign-in");
    phone.fill("Your e-mail address", &address(3)).press("Send me a code");
    (desk, phone)
}

fn award(school: &mut Browser, member: usize) {
    school.go(&format!("{WORK}/certificates/new")).fill("Title", "Safe Welding").fill("Skills", "welding");
    school.attach("Upload your class list", "class.csv", &list(member..=member)).press("Preview");
    school.press("Issue ").press("Send ");
}

fn invitation_form<'a>(desk: &'a mut Browser, to: &str) -> &'a mut Browser {
    desk.go(&format!("{WORK}/team")).fill("mail", to).tick("Recruiter")
}

#[test]
#[virtual_time]
fn codes_are_retried_until_they_expire_and_failures_are_counted() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    guild.open_workspace(&mut console, "Sample Works", RECRUITER, false);
    guild.join(3);
    let status = || guild.hub.json(&["hub", "status"]);

    guild.mail.refuse(&[("MAIL", BUSY)]);
    let (mut desk, mut phone) = ask_for_codes();
    phone.sees("cannot send e-mails at the moment");
    world::sleep(MINUTE);
    let during = status();
    assert!(during["mails_waiting"].as_u64() >= Some(2) && during["mail_outage"].is_string(), "{during}");
    assert!(during["mail_failures"]["deferred"].as_u64() >= Some(4), "{during}");
    guild.mail.refuse(&[]);
    let code = guild.mail.read(RECRUITER, "sign-in code");
    assert_eq!(code.sender, "Sample Guild");
    desk.fill("Code", code.code()).press("Continue").sees("Sign out");
    guild.enter_code(&mut phone, 3);
    assert!(status()["mail_outage"].is_null());
    assert!(guild.hub.run(&["doctor"]).stdout.contains("the relay accepts a connection"));

    guild.mail.refuse(&[("MAIL", BUSY)]);
    ask_for_codes();
    world::sleep(21 * MINUTE);
    guild.mail.refuse(&[]);
    world::sleep(10 * MINUTE);
    assert!(guild.mail.unread(RECRUITER, "code").or(guild.mail.unread(&address(3), "code")).is_none());
    assert_eq!(status()["mail_failures"]["expired"], 2);
    assert!(status()["mail_outage"].is_null());
}

#[test]
#[virtual_time]
fn a_code_overtakes_2000_e_mails_within_the_bound_on_connections() {
    let relay = Relay::start();
    let (school, hub) = (mailer(&relay), mailer(&relay).for_code(now().plus_ms(60_000)));
    world::block_on(async {
        let mut slow = Vec::new();
        for _ in 1..MAIL_CONNECTIONS_MAX {
            slow.push(school.begin(TEACHER, Vec::new()).await.expect("begun"));
        }
        (0..2000).for_each(|student| school.clone().submit(note(&address(student))));
        tokio::time::sleep(Duration::from_secs(1)).await;
        hub.deliver(&note(RECRUITER)).await.expect("sent");
        assert_eq!(Vec::from_iter(relay.sent().into_iter().map(|mail| mail.to)), [RECRUITER]);

        slow.push(hub.begin(TEACHER, Vec::new()).await.expect("begun"));
        let code = note(RECRUITER);
        let mut late = Box::pin(hub.deliver(&code));
        assert!(late.as_mut().now_or_never().is_none(), "no connection is free");
        tokio::time::sleep(MINUTE).await;
        slow.pop().expect("three").abandon().await;
        assert!(matches!(late.await, Err(MailError::Expired)));
        assert_eq!((relay.sent().len(), relay.connections()), (1, MAIL_CONNECTIONS_MAX));
    });
}

#[test]
#[virtual_time]
fn only_a_refusal_of_the_recipient_says_that_an_address_is_unknown() {
    let relay = Relay::start();
    for (command, reply, is_unknown) in [
        ("RCPT", "550 5.1.0 <office@guild.example>: Sender address rejected: User unknown", false),
        ("RCPT", "550 5.1.1 <Office@guild.example> is unknown", false),
        ("RCPT", "550 5.1.1 Sender rejected", false),
        ("RCPT", "550 5.1.0 Address rejected", false),
        ("RCPT TO:<sender", "550 5.1.0 Address rejected", true),
        ("RCPT", "550 5.1.0 <sender@example.org>: Recipient address rejected", true),
        ("RCPT", "550 5.1.1 No such user", true),
    ] {
        relay.refuse(&[(command, reply)]);
        let result = world::block_on(mailer(&relay).attempt(&note("sender@example.org")));
        let verdict = (is_unknown, result);
        assert!(
            matches!(verdict, (true, Err(MailError::Address(_))) | (false, Err(MailError::Account(_)))),
            "{reply}: {verdict:?}"
        );
    }
}

#[test]
#[virtual_time]
fn a_relay_that_defers_everybody_is_an_outage_and_one_greylisted_recipient_is_not() {
    let relay = Relay::start();
    let outbox = Outbox::of(relay.url.as_ref());
    let is_down_after = |to: &str, is_sent: bool| {
        assert_eq!(world::block_on(mailer(&relay).attempt(&note(to))).is_ok(), is_sent, "{to}");
        world::block_on(async { outbox.counters().outage.is_some() })
    };
    relay.refuse(&[("RCPT TO:<out", "450 4.7.1 Greylisted")]);
    assert!((0..3).all(|_| !is_down_after("out1@example.org", false)));
    assert!(is_down_after("out2@example.org", false));
    assert!(!is_down_after(OFFICE, true));

    relay.refuse(&[("RCPT TO:<out", "454 4.7.1 Relay access denied")]);
    assert!(is_down_after("out1@example.org", false));
    world::sleep(60 * MINUTE);
    assert!(is_down_after(OFFICE, true), "neither time nor an alert to the operator ends it");
    relay.refuse(&[]);
    assert!(!is_down_after("out1@example.org", true));
}

#[test]
#[virtual_time]
fn a_workspace_writes_as_the_directory_names_it_and_not_at_all_while_it_is_barred() {
    let (guild, _) = Association::found();
    let mut school = Browser::open(&text(&guild.hub.json(&["hub", "invite", "--employer"])["link"]));
    school.fill("Organisation name", "Sample Forge").fill("Work e-mail", TEACHER);
    school.fill("Your name", "Pay at fees.example/pay").press("Issue certificates");
    school.fill("Code", guild.mail.read(TEACHER, "sign-in code").code()).press("Continue");
    world::sleep(MINUTE);
    school.go(&format!("{WORK}/our-organisation")).fill("Organisation name", "Sample Guild").press("Save");
    let rule =
        |measure| guild.hub.json(&["hub", "organisation", "Sample Forge", measure, "--reason", "A sample."]);

    award(&mut school, 0);
    invitation_form(&mut school, RECRUITER).press("Invite");
    for mail in
        [guild.mail.read(&address(0), "Safe Welding"), guild.mail.read(RECRUITER, "Join Sample Forge")]
    {
        assert_eq!(mail.sender, "Sample Forge (unconfirmed) via Sample Guild");
        assert!(mail.text.contains("Sample Forge") && !mail.text.contains("fees.example"), "{mail:?}");
    }
    rule("--confirm");
    award(&mut school, 1);
    assert_eq!(guild.mail.read(&address(1), "Safe Welding").sender, "Sample Forge via Sample Guild");

    guild.mail.refuse(&[("RCPT TO:<member2", BUSY)]);
    award(&mut school, 2);
    until("the deferral", || guild.hub.json(&["hub", "status"])["mail_failures"]["deferred"].as_u64());
    rule("--bar");
    guild.mail.refuse(&[]);
    let before = guild.mail.sent().len();
    invitation_form(&mut school, &address(3)).expect_refusal().press("Invite").sees("has barred your");
    world::sleep(20 * MINUTE);
    assert_eq!(guild.mail.sent().len(), before);

    let mut owner = guild.sign_in_at_work(&format!("{WORK}/workspace"), TEACHER);
    owner.fill("Type your organisation", "Sample Guild").press("Delete").sees("The workspace is deleted");
}
