//! A hub's rules after a restore and a jump of its clock, and for reports and check-ins.

use knackmesh_protocol::{
    hub::{
        request::{Action, Denial, Response},
        rules::{ClockJump, ClockRecord, Next, Work, clock_jump, forget_consents},
    },
    id::Id,
    key::SecretKey,
    limits::{HUB_CLOCK_DOUBT_MS, MAILBOX_IDLE_MS, MAILBOX_MESSAGES_MAX},
    peer::ClockDifference,
    time::Timestamp,
};

use super::rules_fixture::*;

const YEAR_MS: u64 = 365 * DAY_MS;

/// A member with a series, a confirmed address and a waiting message, and the token of her "Hide me" link.
fn settled(member: &SecretKey) -> (Bench, String) {
    let mut bench = Bench::with_member(member);
    bench.hub.settings_mut().mail = true;
    let notify = Action::Notify { address: "ada@example.org".to_owned(), language: "en".to_owned() };
    let Next::SendCode { code, .. } = bench.next(member, notify) else { panic!("no code") };
    assert_eq!(bench.order(member, Action::Confirm { code }), DONE);
    bench.order(member, deposit(&series(member, bench.now, 90)));
    bench.put(1, &key(4), member, message(1));
    let token = bench.hub.due_mails(&bench.storage, bench.now, 9).unwrap().remove(0).token;
    assert_eq!((watch(&mut bench, None), bench.announcements().len()), (None, 1));
    (bench, token)
}

/// `ahead_ms` is how far neighbours say that the clock is ahead.
fn watch(bench: &mut Bench, ahead_ms: Option<i64>) -> Option<ClockJump> {
    let neighbours = ahead_ms.map(|ahead_ms| ClockDifference { ahead_ms, nodes: 3 });
    bench.hub.watch_clock(&mut bench.storage, bench.now, neighbours).unwrap()
}

/// Mailboxes, messages and series, after all periodic work.
fn held(bench: &mut Bench) -> [u64; 3] {
    bench.wait(0);
    bench.announcements();
    for work in [Work::Expiry, Work::Leases] {
        assert!(
            bench.hub.next_at(&bench.storage, work).unwrap().is_none_or(|at| at > bench.now),
            "{work:?} spins"
        );
    }
    let counted = bench.hub.statistics(&bench.storage).unwrap();
    [counted.mailboxes, counted.messages, counted.series]
}

#[test]
fn a_restored_hub_announces_nobody_until_the_member_confirms() {
    let member = key(1);
    let (mut bench, token) = settled(&member);
    forget_consents(&mut bench.storage).unwrap();
    bench.hub.resume();
    bench.put(2, &key(5), &member, message(2));
    assert_eq!(bench.announcements(), []);
    let mails = bench.hub.due_mails(&bench.storage, bench.now.plus_ms(89 * DAY_MS), 9).unwrap();
    assert!(matches!(&mails[..], [only] if only.is_about_restore), "{mails:?}");
    assert_eq!(bench.hub.hide(&mut bench.storage, bench.now, &token).unwrap(), None);
    let mailbox = bench.status(&member);
    assert_eq!((mailbox.waiting, mailbox.series, mailbox.mail.as_str()), (2, 0, ""));
    bench.order(&member, deposit(&series(&member, bench.now, 90)));
    assert_eq!(bench.announcements().len(), 1);
}

#[test]
fn a_clock_that_jumps_a_year_deletes_nothing_and_all_goes_on_when_it_returns() {
    let member = key(1);
    let (mut bench, _) = settled(&member);
    bench.now = start().plus_ms(YEAR_MS);
    // Nothing is deleted before the jump is recorded either.
    bench.wait(0);
    assert_eq!(bench.announcements(), []);
    // What neighbours said before the jump does not count.
    assert_eq!(watch(&mut bench, Some(0)).map(|jump| jump.ahead_ms), Some(YEAR_MS));
    assert_eq!(held(&mut bench), [1, 1, 1]);
    let mails = bench.hub.due_mails(&bench.storage, bench.now, 9).unwrap();
    assert_eq!(mails.len(), 1, "the waiting message, and not the end of the series");

    bench.now = start().plus_ms(DAY_MS);
    assert_eq!((watch(&mut bench, None), bench.announcements().len()), (None, 1));
    assert_eq!(bench.drain(&member, &member), [message(1)]);
    assert_eq!(bench.status(&member).mail, "ada@example.org");
}

#[test]
fn an_email_that_a_jump_has_skipped_is_next_due_when_it_can_be_sent() {
    let (mut bench, _) = settled(&key(1));
    bench.now = start().plus_ms(YEAR_MS);
    let confirmed = watch(&mut bench, None).unwrap().to.plus_ms(30 * DAY_MS);
    let mut last = bench.now;
    while bench.now <= confirmed {
        if bench.now == confirmed {
            bench.hub.confirm_clock(&mut bench.storage, bench.now).unwrap();
        }
        watch(&mut bench, None);
        let next = bench.hub.next_at(&bench.storage, Work::Mails).unwrap();
        let due = bench.hub.due_mails(&bench.storage, bench.now, 9).unwrap();
        assert_eq!(next.is_some_and(|at| at <= bench.now), !due.is_empty(), "at {:?}", bench.now);
        for mail in due {
            bench.hub.mail_sent(&mut bench.storage, bench.now, &mail).unwrap();
            last = bench.now;
        }
        bench.now = bench.now.plus_ms(DAY_MS);
    }
    assert_eq!(last, confirmed, "the reminder of the series' end waits until the clock is trusted");
}

#[test]
fn a_jump_is_trusted_once_neighbours_confirm_it_and_never_by_itself() {
    let run = |days: u64, neighbours: Option<i64>| {
        let (mut bench, _) = settled(&key(1));
        bench.now = start().plus_ms(YEAR_MS);
        watch(&mut bench, None);
        for _ in 0..days {
            bench.now = bench.now.plus_ms(DAY_MS);
            watch(&mut bench, neighbours);
        }
        (held(&mut bench), clock_jump(&bench.storage, bench.now).unwrap().is_some())
    };
    assert_eq!(run(1, Some(500)), ([0, 0, 0], false));
    assert_eq!(run(29, None), ([1, 1, 1], true));
    for neighbours in [None, Some(YEAR_MS as i64)] {
        assert_eq!(run(35, neighbours), ([1, 0, 1], true), "the message has had its 30 days");
    }
}

#[test]
fn a_clock_that_was_behind_is_trusted_when_it_returns_but_not_beyond_or_much_later() {
    let run = |days: u64, forward_ms: u64| {
        let (mut bench, _) = settled(&key(1));
        bench.now = start().minus_ms(YEAR_MS);
        assert_eq!(watch(&mut bench, None), None);
        for _ in 0..days {
            bench.now = bench.now.plus_ms(DAY_MS);
            watch(&mut bench, None);
        }
        bench.now = bench.now.plus_ms(forward_ms);
        watch(&mut bench, None).map(|jump| jump.ahead_ms)
    };
    assert_eq!(run(10, YEAR_MS), None);
    assert_eq!(run(0, 3 * YEAR_MS), Some(2 * YEAR_MS));
    assert_eq!(run(HUB_CLOCK_DOUBT_MS / DAY_MS, YEAR_MS), Some(YEAR_MS));
}

#[test]
fn a_home_trusts_a_moderate_jump_after_a_week_unless_it_is_disputed() {
    let day = |number: u64| start().plus_ms(number * DAY_MS);
    let trusted_day = |record: ClockRecord, days: &[u64]| {
        let record = days.iter().fold(record, |record, number| record.patiently_at(day(*number)));
        record.trusted(record.later()).get().since_ms(start()) / DAY_MS
    };
    let fresh = ClockRecord::trusting(start());
    assert_eq!(trusted_day(fresh, &[45]), 0);
    assert_eq!(trusted_day(fresh, &[45, 1]), 1);
    assert_eq!(trusted_day(fresh, &[45, 46, 47, 48, 49, 50, 51]), 6);
    assert_eq!(trusted_day(fresh, &[45, 46, 47, 48, 49, 50, 51, 52]), 52);
    assert_eq!(trusted_day(fresh, &[2, 4, 6, 8, 10]), 8, "a home that is used every other day");
    assert_eq!(trusted_day(fresh, &[14, 59]), 14, "a second jump has its own week");
    assert_eq!(trusted_day(fresh, &[365, 366, 380]), 1);
    let compared = |ahead_ms| fresh.patiently_at(day(45)).compared(ClockDifference { ahead_ms, nodes: 1 });
    assert_eq!(trusted_day(compared(0), &[45]), 45);
    assert_eq!(trusted_day(compared(45 * DAY_MS as i64), &[46, 60]), 1);
}

#[test]
fn an_email_that_is_due_by_a_wrong_clock_alone_is_not_sent() {
    let (mut bench, _) = settled(&key(1));
    while let Some(mail) = bench.hub.due_mails(&bench.storage, bench.now, 1).unwrap().pop() {
        bench.hub.mail_sent(&mut bench.storage, bench.now, &mail).unwrap();
    }
    let due = bench.hub.next_at(&bench.storage, Work::Mails).unwrap().unwrap();
    bench.now = due.minus_ms(1);
    assert!(watch(&mut bench, None).is_some());
    assert!(bench.hub.due_mails(&bench.storage, due, 9).unwrap().is_empty());
}

#[test]
fn a_report_reaches_only_an_established_conversation_and_only_when_it_is_due() {
    let (member, known, stranger) = (key(1), key(4), key(5));
    let mut bench = Bench::with_member(&member);
    let report = |to: &SecretKey, number, due| Action::Report {
        conversation: to.public(),
        message: message(number),
        due,
    };
    bench.reply(&member, &known, message(1), false);
    let later = bench.now.plus_ms(29 * DAY_MS);
    for action in [
        report(&known, 2, later),
        report(&known, 3, Timestamp::EPOCH),
        report(&stranger, 4, Timestamp::EPOCH),
    ] {
        assert_eq!(bench.order(&member, action), DONE);
    }
    assert_eq!(bench.drain(&known, &member), [message(1), message(3)]);
    assert_eq!(bench.drain(&stranger, &member), []);
    assert_eq!(bench.put(1, &stranger, &member, message_of(5, 256 * 1024)), denied(Denial::TooLarge));
    bench.wait(50 * DAY_MS);
    assert_eq!(bench.drain(&known, &member), [message(2)]);

    let mut answers = (100..).map(|number| bench.order(&member, report(&known, number, later)));
    assert_eq!(answers.position(|answer| answer != DONE), Some(MAILBOX_MESSAGES_MAX / 4));
    assert_eq!(bench.reply(&member, &known, message(6), false), DONE, "reports have their own room");
}

#[test]
fn a_check_in_is_answered_with_the_token_of_another_process() {
    let member = key(1);
    let mut bench = Bench::with_member(&member);
    let (laptop, desktop) = (Id::of(b"laptop"), Id::of(b"desktop"));
    for _ in 0..2 {
        assert_eq!(bench.order(&member, Action::CheckIn { token: laptop }), DONE);
    }
    bench.wait(HOUR_MS);
    let preceded = Response::Preceded { token: laptop, ago_ms: HOUR_MS };
    assert_eq!(bench.order(&member, Action::CheckIn { token: desktop }), preceded);
    assert_eq!(bench.order(&key(2), Action::CheckIn { token: laptop }), denied(Denial::NotMember));
    bench.wait(MAILBOX_IDLE_MS + 2 * DAY_MS);
    assert_eq!(bench.hub.statistics(&bench.storage).unwrap().bytes, 0);
}
