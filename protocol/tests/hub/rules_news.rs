//! E-mails about news: the pause between them, a refused address, a stop, and how long a message waits.

use knackmesh_protocol::{
    hub::{
        request::Action,
        rules::{Mail, MailKind, Next},
    },
    id::Id,
    key::SecretKey,
    limits::{MAIL_NEWS_EVERY_MS, MAIL_REFUSED_DAILY_TRIES, MAIL_REMINDER_MS},
};

use super::rules_fixture::*;

const ADDRESS: &str = "ada@example.org";

fn confirm(bench: &mut Bench, member: &SecretKey) {
    let notify = Action::Notify { address: ADDRESS.to_owned(), language: "en".to_owned() };
    let Next::SendCode { code, .. } = bench.next(member, notify) else { panic!("no code") };
    assert_eq!(bench.order(member, Action::Confirm { code }), DONE);
}

fn notified(member: &SecretKey) -> Bench {
    let mut bench = Bench::with_member(member);
    bench.hub.settings_mut().mail = true;
    confirm(&mut bench, member);
    bench
}

fn due(bench: &Bench) -> Vec<Mail> {
    bench.hub.due_mails(&bench.storage, bench.now, 9).unwrap()
}

fn sent_after(bench: &mut Bench, ms: u64) -> Vec<MailKind> {
    bench.wait(ms);
    let mails = due(bench);
    mails.iter().for_each(|mail| bench.hub.mail_sent(&mut bench.storage, bench.now, mail).unwrap());
    mails.iter().map(|mail| mail.kind).collect()
}

#[test]
fn news_of_every_kind_is_mailed_after_the_pause_whether_or_not_she_fetches() {
    let (member, known) = (key(1), key(4));
    let news = |kind: u8, number: u32| match kind {
        0 => (
            key(10 + number as u8),
            Action::Put { member: member.public(), message: message(number), until: None },
        ),
        1 => (key(4), Action::Put { member: member.public(), message: message(number), until: None }),
        _ => {
            let topic = Id::of(&number.to_be_bytes());
            (key(5), Action::Send { to: node(&member), topic, message: message(number), notifies: true })
        }
    };
    for (first, second, fetches) in (0..18).map(|case| (case % 3, case / 3 % 3, case >= 9)) {
        let mut bench = notified(&member);
        bench.reply(&member, &known, message(0), false);
        let arrive = |bench: &mut Bench, kind, number| {
            let (sender, action) = news(kind, number);
            assert_eq!(bench.order(&sender, action), DONE);
        };
        arrive(&mut bench, first, 1);
        assert_eq!(sent_after(&mut bench, 0), [MailKind::Waiting]);
        arrive(&mut bench, second, 2);
        arrive(&mut bench, first, 3);
        if fetches {
            bench.drain(&member, &member);
        }
        assert_eq!(sent_after(&mut bench, MAIL_NEWS_EVERY_MS - 1), []);
        assert_eq!(sent_after(&mut bench, 1), [MailKind::Waiting], "{first} {second} {fetches}");
        let reminders = Vec::from_iter((!fetches).then_some(MailKind::Reminder));
        assert_eq!(sent_after(&mut bench, MAIL_REMINDER_MS), reminders);
        assert_eq!(sent_after(&mut bench, 60 * DAY_MS), []);
        arrive(&mut bench, second, 4);
        assert_eq!(sent_after(&mut bench, 0), [MailKind::Waiting]);
    }
}

#[test]
fn a_refused_address_is_kept_and_tried_daily_and_then_weekly() {
    let member = key(1);
    let mut bench = notified(&member);
    bench.put(1, &key(4), &member, message(1));
    let mut days = Vec::new();
    for day in 0..21 {
        for mail in due(&bench) {
            bench.hub.pause_mail(&mut bench.storage, bench.now, &mail).unwrap();
            days.push(day);
        }
        bench.wait(DAY_MS);
    }
    assert_eq!(days, Vec::from_iter((0..MAIL_REFUSED_DAILY_TRIES).chain([13, 20])));
    let state = |bench: &mut Bench| {
        let mailbox = bench.status(&member);
        assert_eq!(mailbox.mail, ADDRESS);
        (mailbox.mail_refused, bench.hub.is_notified(&bench.storage, &member.public()).unwrap())
    };
    assert_eq!(state(&mut bench), (true, Some(false)));
    assert_eq!(sent_after(&mut bench, 6 * DAY_MS), [MailKind::Waiting]);
    assert_eq!(state(&mut bench), (false, Some(true)));
}

#[test]
fn a_stop_holds_for_every_account_of_an_address_until_it_is_confirmed_again() {
    let members = [key(1), key(2)];
    let mut bench = notified(&members[0]);
    bench.order(&members[1], opening(&members[1], ""));
    confirm(&mut bench, &members[1]);
    bench.put(1, &key(4), &members[0], message(1));
    let (token, tag) = (due(&bench).remove(0).token, bench.hub.address_tag("Ada@Example.org"));
    assert!(bench.hub.unsubscribe(&mut bench.storage, &token).unwrap());
    for member in &members {
        bench.put(1, &key(4), member, message(2));
        assert_eq!(bench.hub.is_notified(&bench.storage, &member.public()).unwrap(), Some(true));
    }
    assert_eq!(sent_after(&mut bench, 100 * DAY_MS), []);
    assert!(bench.hub.is_stopped(&bench.storage, &tag).unwrap());
    confirm(&mut bench, &members[0]);
    assert!(!bench.hub.is_stopped(&bench.storage, &tag).unwrap());
}

#[test]
fn a_message_waits_until_the_end_that_its_sender_names_within_the_bounds() {
    for (named, lasts) in [(None, 30), (Some(1), 30), (Some(250), 250), (Some(9000), 400)] {
        let member = key(1);
        let mut bench = Bench::with_member(&member);
        let until = named.map(|days: u64| bench.now.plus_ms(days * DAY_MS));
        bench.order(&key(4), Action::Put { member: member.public(), message: message(1), until });
        for day in 1..=lasts {
            bench.wait(DAY_MS);
            assert_eq!(bench.status(&member).waiting, u32::from(day < lasts), "{named:?} on day {day}");
        }
    }
}

#[test]
fn a_reply_waits_until_the_end_that_its_member_names_and_never_outlasts_an_erasure_request() {
    let cases = [(false, None, 30), (false, Some(1), 30), (false, Some(250), 250), (false, Some(9000), 365)];
    for (erasure, named, lasts) in cases.into_iter().chain([(true, None, 365), (true, Some(1), 365)]) {
        let (member, employer) = (key(1), key(4));
        let mut bench = Bench::with_member(&member);
        let until = named.map(|days: u64| bench.now.plus_ms(days * DAY_MS));
        let reply = Action::Reply { conversation: employer.public(), message: message(1), erasure, until };
        assert_eq!(bench.order(&member, reply), DONE);
        for day in 1..=lasts {
            bench.wait(DAY_MS);
            bench.status(&member);
            let waiting = bench.fetch(&employer, member.public()).0.len();
            assert_eq!(waiting, usize::from(day < lasts), "{erasure} {named:?} on day {day}");
        }
    }
}
