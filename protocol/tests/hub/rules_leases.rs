//! A hub's rules for deposited leases, and for e-mail.

use knackmesh_protocol::{
    hub::{
        HubAddress,
        request::{Action, Denial, Response},
        rules::{Effect, Hub, Mail, MailKind, Next, Work},
        series::Tombstones,
    },
    id::Id,
    key::SecretKey,
    limits::{EMPLOYER_MAIL_EVERY_MS, MAIL_CODE_TRIES, MAIL_CODES_PER_DAY},
};

use super::rules_fixture::*;

#[test]
fn each_lease_is_announced_once_when_it_is_due() {
    let member = key(1);
    let mut bench = Bench::with_member(&member);
    let series = series(&member, bench.now, 90);
    bench.order(&member, deposit(&series));
    assert_eq!(bench.effects, [Effect::LeasesDue]);
    let mut announced = bench.announcements();
    while let Some(at) = bench.hub.next_at(&bench.storage, Work::Leases).unwrap() {
        bench.now = at;
        let due = bench.announcements();
        assert!(due.iter().all(|lease| lease.body().issued() == at));
        announced.extend(due);
    }
    assert_eq!(announced, series.leases[0].all());
    assert_eq!((bench.now, bench.status(&member).series), (series.end(), 0));
}

#[test]
fn a_deposit_is_for_this_hub_and_signer_and_never_goes_back() {
    let member = key(1);
    let mut bench = Bench::with_member(&member);
    let old = series(&member, bench.now, 7);
    bench.wait(HOUR_MS);
    let (now, new) = (bench.now, series(&member, bench.now, 7));
    let elsewhere = plan(&member, &[node(&key(9))], now.plus_ms(DAY_MS)).sign(&member, now).unwrap();
    let mut uncovered = new.clone();
    uncovered.tombstones = old.tombstones.clone();
    for wrong in [elsewhere, uncovered, series(&key(2), now, 7)] {
        assert_eq!(bench.order(&member, deposit(&wrong)), denied(Denial::Illegal));
    }
    for _ in 0..2 {
        assert!(matches!(bench.order(&member, deposit(&new)), Response::Mailbox(_)));
    }
    assert_eq!(bench.order(&member, deposit(&old)), denied(Denial::Illegal));
    assert_eq!(bench.order(&key(2), Action::Withdraw(new.tombstones.clone())), denied(Denial::Illegal));
    bench.order(&member, Action::Withdraw(old.tombstones.clone()));
    assert_eq!(bench.status(&member).series, new.first().sequence());

    let Response::Withdrawn(confirmation) = bench.order(&member, Action::Withdraw(new.tombstones.clone()))
    else {
        panic!("not confirmed")
    };
    assert_eq!(confirmation.body().tombstone, new.tombstones.all()[0].id());
    assert_eq!(bench.effects, [Effect::Withdraw { tombstones: new.tombstones.clone(), is_member: true }]);
    bench.order(&member, Action::Close);
    bench.order(&member, opening(&member, ""));
    assert_eq!(bench.order(&member, deposit(&new)), denied(Denial::Illegal));
    assert_eq!(bench.announcements(), []);
}

#[test]
fn after_a_start_withdrawals_count_first_and_current_leases_come_again() {
    let mut bench = Bench::new();
    for member in (10..15).map(key) {
        bench.order(&member, opening(&member, ""));
        bench.order(&member, deposit(&series(&member, bench.now, 7)));
    }
    assert_eq!(bench.announcements().len(), 5);
    bench.hub = Hub::new(hub_key(), bench.hub.settings().clone());
    assert_eq!(bench.announcements(), []);
    bench.hub.resume();
    let (withdrawn, ceiling) = (key(12).public(), bench.now.unix_ms() + 100);
    let mut views = Vec::new();
    while bench.hub.next_at(&bench.storage, Work::Leases).unwrap().unwrap() <= bench.now {
        let leases = bench.hub.announcements(
            &mut bench.storage,
            bench.now,
            &|view| if *view == withdrawn { ceiling } else { 0 },
            2,
        );
        views.extend(leases.unwrap().iter().map(|lease| lease.body().view()));
    }
    assert!(views.len() == 4 && !views.contains(&withdrawn), "{views:?}");
    assert_eq!(bench.status(&key(12)).withdrawn, ceiling);
}

#[test]
fn a_standby_announces_only_while_the_first_hub_has_been_silent_for_six_hours() {
    let (member, first) = (key(1), node(&key(9)));
    let mut bench = Bench::with_member(&member);
    let end = bench.now.plus_ms(30 * DAY_MS);
    let series = plan(&member, &[first.clone(), node(&hub_key())], end).sign(&member, bench.now).unwrap();
    let (leases, standby_for) = (series.leases[1].clone(), Some(HubAddress::of(first.clone())));
    bench.order(
        &member,
        Action::Deposit {
            leases: leases.clone(),
            tombstones: series.tombstones,
            standby_for,
            standby: None,
            partners: false,
            hidden: None,
            card: None,
        },
    );
    let probe = |bench: &mut Bench, hours: u64, answered| {
        bench.wait(hours * HOUR_MS);
        assert_eq!(bench.hub.due_probes(&mut bench.storage, bench.now, 10).unwrap().len(), 1);
        bench.hub.probed(&mut bench.storage, bench.now, &first, answered).unwrap();
        bench.announcements()
    };
    assert_eq!(probe(&mut bench, 24, true), []);
    assert_eq!(probe(&mut bench, 5, false), []);
    assert_eq!(probe(&mut bench, 1, false), leases.all()[..1]);
    assert_eq!(probe(&mut bench, 48, false), leases.all()[1..2]);
    assert_eq!(probe(&mut bench, 72, true), []);
    assert_eq!(bench.hub.lease(&bench.storage, bench.now, &member.public()).unwrap(), None);
    bench.order(&member, Action::Close);
    bench.wait(HOUR_MS);
    assert_eq!(bench.hub.due_probes(&mut bench.storage, bench.now, 10).unwrap(), []);
}

#[test]
fn a_members_only_hub_announces_no_lease_and_takes_no_public_one() {
    let member = key(1);
    let mut bench = Bench::with_member(&member);
    let public = series(&member, bench.now, 7);
    bench.order(&member, deposit(&public));
    bench.hub.settings_mut().members_only = true;
    assert_eq!(bench.announcements(), []);
    let profile =
        |bench: &Bench| bench.hub.profile(&bench.storage, bench.now, &member.public()).unwrap().unwrap();
    assert_eq!(profile(&bench), public.leases[0].all()[0]);
    bench.wait(HOUR_MS);
    assert_eq!(bench.order(&member, deposit(&series(&member, bench.now, 7))), denied(Denial::Illegal));
    let mut plan = plan(&member, &[node(&hub_key())], bench.now.plus_ms(DAY_MS));
    plan.readers = knackmesh_protocol::consent::Readers::OwnEmployers;
    bench.order(&member, deposit(&plan.sign(&member, bench.now).unwrap()));
    assert_eq!(bench.effects[1..], [Effect::Withdraw { tombstones: public.tombstones, is_member: true }]);
    assert_eq!(bench.announcements(), []);
    assert!(profile(&bench).is_restricted());
}

fn notify(address: &str) -> Action {
    Action::Notify { address: address.to_owned(), language: "de".to_owned() }
}

fn ask_for_code(bench: &mut Bench, member: &SecretKey) -> String {
    bench.hub.settings_mut().mail = true;
    match bench.next(member, notify("ada@example.org")) {
        Next::SendCode { code, .. } => code,
        other => panic!("{other:?}"),
    }
}

/// Sends what is due.
fn send_mails(bench: &mut Bench) -> Vec<Mail> {
    let mails = bench.hub.due_mails(&bench.storage, bench.now, 10).unwrap();
    for mail in &mails {
        bench.hub.mail_sent(&mut bench.storage, bench.now, mail).unwrap();
    }
    mails
}

fn kinds_after(bench: &mut Bench, days: u64) -> Vec<MailKind> {
    bench.wait(days * DAY_MS);
    send_mails(bench).iter().map(|mail| mail.kind).collect()
}

#[test]
fn an_address_is_confirmed_with_few_codes_and_few_tries() {
    let member = key(1);
    let mut bench = Bench::with_member(&member);
    assert_eq!(bench.order(&member, notify("ada@example.org")), denied(Denial::Unsupported));
    let code = ask_for_code(&mut bench, &member);
    assert!(code.len() == 8 && code.bytes().all(|digit| digit.is_ascii_digit()), "{code}");
    for address in ["ada", "a@b\r\nBcc: c@d", "a@b,c@d", "-oQ@b", "A <a@b>"] {
        assert_eq!(bench.order(&member, notify(address)), denied(Denial::Illegal), "{address}");
    }
    for _ in 0..MAIL_CODE_TRIES {
        assert_eq!(bench.order(&member, Action::Confirm { code: "wrong".to_owned() }), denied(Denial::Code));
    }
    assert_eq!(bench.order(&member, Action::Confirm { code }), denied(Denial::Code));
    let mut code = String::new();
    for _ in 1..MAIL_CODES_PER_DAY {
        bench.wait(1000);
        code = ask_for_code(&mut bench, &member);
    }
    assert_eq!(bench.order(&member, notify("bob@example.org")), denied(Denial::Busy));
    assert_eq!(bench.status(&member).mail, "");
    assert_eq!(bench.order(&member, Action::Confirm { code }), DONE);
    assert_eq!(bench.status(&member).mail, "ada@example.org");
}

#[test]
fn one_mail_and_one_reminder_for_a_message_and_one_before_the_end() {
    let (member, searcher) = (key(1), key(4));
    let mut bench = Bench::with_member(&member);
    let series = series(&member, bench.now, 30);
    bench.order(&member, deposit(&series));
    let code = ask_for_code(&mut bench, &member);
    bench.order(&member, Action::Confirm { code });
    bench.order(&searcher, Action::Receipt { member: member.public(), message: message(0), until: None });
    assert_eq!(kinds_after(&mut bench, 0), []);

    bench.put(1, &searcher, &member, message(1));
    assert_eq!(bench.effects, [Effect::MailDue]);
    let mail = bench.hub.due_mails(&bench.storage, bench.now, 10).unwrap().remove(0);
    bench.hub.postpone_mail(&mut bench.storage, &mail, bench.now.plus_ms(HOUR_MS)).unwrap();
    assert_eq!(kinds_after(&mut bench, 0), []);
    assert_eq!(kinds_after(&mut bench, 1), [MailKind::Waiting]);
    assert_eq!(kinds_after(&mut bench, 2), []);
    assert_eq!(kinds_after(&mut bench, 1), [MailKind::Reminder]);
    assert_eq!(kinds_after(&mut bench, 10), []);
    bench.drain(&member, &member);
    bench.put(1, &searcher, &member, message(1));
    assert_eq!(kinds_after(&mut bench, 8), [], "a repeat is no news");
    assert_eq!(kinds_after(&mut bench, 1), [MailKind::Ending(series.end())]);
    bench.put(1, &searcher, &member, message(3));
    assert_eq!(kinds_after(&mut bench, 0), [MailKind::Waiting]);

    assert_eq!(bench.hub.hide(&mut bench.storage, bench.now, &"0".repeat(32)).unwrap(), None);
    assert!(bench.hub.check_token(&bench.storage, &mail.token).unwrap().unwrap().is_published);
    let tombstones: Tombstones = series.tombstones;
    let (ceiling, withdrawal) = (tombstones.ceiling(), Effect::Withdraw { tombstones, is_member: true });
    for effects in [vec![withdrawal], Vec::new()] {
        assert_eq!(bench.hub.hide(&mut bench.storage, bench.now, &mail.token).unwrap(), Some(effects));
    }
    assert_eq!((bench.status(&member).withdrawn, bench.announcements()), (ceiling, Vec::new()));
    assert_eq!(bench.order(&member, notify("")), DONE);
    assert_eq!(bench.hub.check_token(&bench.storage, &mail.token).unwrap(), None);
    assert_eq!(kinds_after(&mut bench, 3), []);
}

#[test]
fn a_refused_mail_is_not_repeated_and_unsubscribing_deletes_only_the_address() {
    let (member, searcher) = (key(1), key(4));
    let mut bench = Bench::with_member(&member);
    bench.order(&member, deposit(&series(&member, bench.now, 30)));
    let code = ask_for_code(&mut bench, &member);
    bench.order(&member, Action::Confirm { code });
    bench.put(1, &searcher, &member, message(1));
    let mail = bench.hub.due_mails(&bench.storage, bench.now, 10).unwrap().remove(0);
    bench.hub.drop_mail(&mut bench.storage, &mail).unwrap();
    assert_eq!(kinds_after(&mut bench, 10), []);
    assert_eq!(bench.status(&member).mail, "ada@example.org");

    for was_known in [true, false] {
        assert_eq!(bench.hub.unsubscribe(&mut bench.storage, &mail.token).unwrap(), was_known);
    }
    let mailbox = bench.status(&member);
    assert_eq!((mailbox.mail.as_str(), mailbox.waiting, mailbox.series > 0), ("", 1, true));
    assert_eq!(kinds_after(&mut bench, 15), [], "nor is the end of the series announced");
}

#[test]
fn an_employer_is_mailed_about_watched_replies_and_applications_at_a_limited_rate() {
    let (member, employer, [watched, other]) = (key(1), key(4), [key(5), key(6)]);
    let mut bench = Bench::with_member(&member);
    bench.hub.settings_mut().mail = true;
    assert_eq!(bench.order(&employer, notify("hr@example.org")), denied(Denial::NotMember));
    bench.order(&employer, Action::Guest);
    let (code, watch) =
        (ask_for_code(&mut bench, &employer), Action::Watch { conversations: vec![watched.public()] });
    assert_eq!(bench.order(&employer, watch.clone()), denied(Denial::Code));
    bench.order(&employer, Action::Confirm { code });
    assert_eq!(bench.order(&employer, watch), DONE);
    for (number, conversation) in [(1, &watched), (2, &other)] {
        bench.put(1, conversation, &member, message(number));
    }

    assert_eq!(bench.reply(&member, &other, message(3), false), DONE);
    assert_eq!(send_mails(&mut bench).len(), 0);
    bench.reply(&member, &watched, message(4), false);
    assert_eq!(send_mails(&mut bench).len(), 1);

    bench.order(&employer, Action::Receive { member: None });
    let application =
        Action::Send { to: node(&employer), topic: Id::of(b"job"), message: message(5), notifies: true };
    assert_eq!(bench.order(&member, application), DONE);
    assert_eq!(send_mails(&mut bench).len(), 0);
    bench.wait(EMPLOYER_MAIL_EVERY_MS);
    let mails = send_mails(&mut bench);
    assert_eq!(mails.len(), 1);

    assert!(bench.hub.unsubscribe(&mut bench.storage, &mails[0].token).unwrap());
    bench.reply(&member, &watched, message(6), false);
    assert_eq!(kinds_after(&mut bench, 5), []);
}

#[test]
fn an_idle_mailbox_is_kept_on_request_for_at_most_400_days() {
    for (asked, lasts) in [(10, 120), (250, 280), (9000, 400)] {
        let member = key(1);
        let mut bench = Bench::with_member(&member);
        let keep = Action::Keep { until: bench.now.plus_ms(asked * DAY_MS) };
        assert_eq!(bench.order(&key(2), keep.clone()), denied(Denial::NotMember));
        assert_eq!(bench.order(&member, keep), DONE);
        for (days, is_open) in [(lasts - 1, true), (3, false)] {
            bench.wait(days * DAY_MS);
            assert_eq!(bench.hub.has_mailbox(&bench.storage, &member.public()).unwrap(), is_open, "{asked}");
        }
    }
}
