//! A hub is backed up, a week passes, and it is restored: with its log of endings, and without.

use std::collections::BTreeSet;

use knackmesh_protocol::{
    hub::{
        endings::EndingLog,
        request::{Action, Denial, Response},
        rules::Next,
    },
    vault::{Operation, Part, SignInKey},
};

use super::rules_fixture::*;

const STAYS: u8 = 10;
const HIDES: u8 = 11;
const ERASES: u8 = 12;
const IS_REMOVED: u8 = 13;
const UNSUBSCRIBES: u8 = 14;
const JOINS: u8 = 15;

fn head(version: u8) -> Part {
    vec![version; 100].into()
}

fn vault(bench: &mut Bench, who: u8, operation: Operation) -> Response {
    bench.order(&key(who), Action::Vault { token: SignInKey::new([who; 16]).token(), operation })
}

fn save(bench: &mut Bench, who: u8, version: u8) {
    let replaces = (version > 1).then(|| head(version - 1).id());
    assert_eq!(vault(bench, who, Operation::Save { replaces, head: head(version), parts: Vec::new() }), DONE);
}

/// A member with a series, a vault and an address. Returns the token of her e-mails.
fn join(bench: &mut Bench, who: u8) -> String {
    let member = key(who);
    bench.order(&member, opening(&member, ""));
    bench.order(&member, deposit(&series(&member, bench.now, 90)));
    save(bench, who, 1);
    let notify = Action::Notify { address: format!("{who}@example.org"), language: "en".to_owned() };
    let Next::SendCode { code, .. } = bench.next(&member, notify) else { panic!("no code is sent") };
    bench.order(&member, Action::Confirm { code });
    bench.put(who.into(), &key(1), &member, message(1));
    let mail = bench.hub.due_mails(&bench.storage, bench.now, 9).unwrap().remove(0);
    bench.hub.mail_sent(&mut bench.storage, bench.now, &mail).unwrap();
    bench.drain(&member, &member);
    mail.token
}

/// The restored hub, and whether it has replayed the log as `change` left it.
fn after_a_week(change: impl Fn(&str) -> Option<String>) -> (Bench, bool) {
    let mut bench = Bench::new();
    bench.hub.settings_mut().mail = true;
    let tokens = [STAYS, HIDES, ERASES, IS_REMOVED, UNSUBSCRIBES].map(|who| join(&mut bench, who));
    bench.hub.keep_endings(&mut bench.storage, bench.now).unwrap();
    let (backup, made) = (bench.storage.clone(), bench.now);

    bench.wait(3 * DAY_MS);
    join(&mut bench, JOINS);
    save(&mut bench, STAYS, 2);
    bench.hub.hide(&mut bench.storage, bench.now, &tokens[1]).unwrap();
    assert_eq!(vault(&mut bench, ERASES, Operation::Delete), DONE);
    bench.order(&key(ERASES), Action::Close);
    bench.wait(4 * DAY_MS);
    assert!(bench.hub.remove(&mut bench.storage, bench.now, &key(IS_REMOVED).public()).unwrap());
    assert!(bench.hub.unsubscribe(&mut bench.storage, &tokens[4]).unwrap());

    let text = bench.hub.unlogged(&bench.storage, bench.now, 1000).unwrap().unwrap().text;
    assert!(!text.contains("example.org"));
    let (log, mut restored) = (change(&text).map(|text| EndingLog::parse(&text)), Bench::new());
    (restored.storage, restored.now, restored.hub.settings_mut().mail) = (backup, bench.now, true);
    let is_replayed = restored.hub.restore(&mut restored.storage, restored.now, made, log.as_ref()).unwrap();
    (restored, is_replayed)
}

fn resume(bench: &mut Bench, who: u8) -> Response {
    bench.order(&key(who), Action::Resume { node: node(&key(who)) })
}

#[test]
fn with_the_log_who_stayed_need_not_act_and_nothing_that_ended_returns() {
    let (mut bench, is_replayed) = after_a_week(|text| Some(text.to_owned()));
    assert!(is_replayed);
    let found = BTreeSet::from_iter(bench.announcements().iter().map(|one| one.body().view()));
    assert_eq!(found, [STAYS, UNSUBSCRIBES].map(|who| key(who).public()).into());
    assert_eq!([STAYS, UNSUBSCRIBES].map(|who| bench.status(&key(who)).mail), ["10@example.org", ""]);
    assert_eq!(bench.hub.due_mails(&bench.storage, bench.now, 9).unwrap(), []);
    for who in [ERASES, IS_REMOVED] {
        assert_eq!(resume(&mut bench, who), denied(Denial::NotMember));
        assert_eq!(vault(&mut bench, who, Operation::Load { known: None }), Response::Absent);
        assert_eq!(vault(&mut bench, who, Operation::Recover { known: head(1).id() }), Response::Absent);
    }
    assert_eq!(bench.order(&key(IS_REMOVED), opening(&key(IS_REMOVED), "")), denied(Denial::NotMember));

    assert!(matches!(resume(&mut bench, JOINS), Response::Mailbox(_)));
    for (who, version, is_latest) in [(JOINS, 1, true), (STAYS, 2, true), (STAYS, 1, false)] {
        let told = vault(&mut bench, who, Operation::Recover { known: head(version).id() });
        assert_eq!(told, Response::Restored { made: start(), is_latest });
    }
}

#[test]
fn without_the_whole_log_nobody_is_found_and_each_address_gets_one_e_mail() {
    let with_gap = |text: &str| {
        let kept = text.lines().enumerate().filter(|(at, _)| *at != 3).map(|(_, line)| line);
        Some(Vec::from_iter(kept).join("\n"))
    };
    for (mut bench, is_replayed) in [after_a_week(|_| None), after_a_week(with_gap)] {
        assert!(!is_replayed);
        assert_eq!(bench.announcements(), []);
        assert_eq!(resume(&mut bench, JOINS), denied(Denial::Unsupported));
        let mails = bench.hub.due_mails(&bench.storage, bench.now, 9).unwrap();
        assert!(mails.len() == 5 && mails.iter().all(|mail| mail.is_about_restore && mail.token.is_empty()));
        mails.iter().for_each(|mail| bench.hub.mail_sent(&mut bench.storage, bench.now, mail).unwrap());
        assert_eq!(bench.hub.due_mails(&bench.storage, bench.now.plus_ms(89 * DAY_MS), 9).unwrap(), []);
    }
}
