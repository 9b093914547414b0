//! A job alert reports nothing twice, and ends with its link, its address and its mailbox, also across a restore.

use knackmesh_protocol::{
    hub::{
        alerts::{Alert, Digest, JobRequest},
        request::{Action, Denial, Response},
        rules::{Errand, MailEvent, Next, Work},
        trends::{Scope, TrendQuery},
    },
    limits::{ALERT_WORDS_BYTES_MAX, TREND_ROWS_MAX},
};

use super::rules_fixture::*;

fn ask(bench: &mut Bench, request: JobRequest) -> Response {
    bench.order(&key(1), Action::Jobs(request))
}

fn welder() -> Alert {
    Alert::new("welder", None, None)
}

fn notify(address: &str) -> Action {
    Action::Notify { address: address.to_owned(), language: "en".to_owned() }
}

fn confirm(bench: &mut Bench, address: &str) {
    let Next::SendCode { code, .. } = bench.next(&key(1), notify(address)) else { panic!("no code is sent") };
    assert_eq!(bench.order(&key(1), Action::Confirm { code }), DONE);
}

fn subscribed() -> Bench {
    let mut bench = Bench::with_member(&key(1));
    bench.hub.settings_mut().mail = true;
    assert_eq!(ask(&mut bench, JobRequest::Subscribe(welder())), denied(Denial::Unsupported));
    confirm(&mut bench, "dana@example.org");
    assert_eq!(ask(&mut bench, JobRequest::Subscribe(welder())), DONE);
    bench
}

/// A week later these jobs match. Returns the e-mail, if there is one.
fn week(bench: &mut Bench, jobs: &[u64]) -> Option<Digest> {
    assert!(bench.hub.due_alerts(&bench.storage, bench.now, 9).unwrap().is_empty());
    bench.wait(7 * DAY_MS);
    let (view, _) = bench.hub.due_alerts(&bench.storage, bench.now, 9).unwrap().remove(0);
    bench.hub.settle_alert(&mut bench.storage, bench.now, &view, jobs.to_vec(), Digest::default()).unwrap();
    let mail = bench.hub.due_mails(&bench.storage, bench.now, 9).unwrap().pop()?;
    bench.hub.mail_sent(&mut bench.storage, bench.now, &mail).unwrap();
    let Some(MailEvent::Jobs(digest)) = mail.event else { panic!("another e-mail") };
    Some(*digest)
}

#[test]
fn only_something_new_causes_an_e_mail() {
    let mut bench = subscribed();
    let weeks: [&[u64]; 6] = [&[], &[1], &[1], &[2], &[], &[1, 2]];
    assert_eq!(weeks.map(|jobs| week(&mut bench, jobs).is_some()), [false, true, false, true, false, false]);
}

#[test]
fn an_alert_is_bounded_and_needs_a_mailbox() {
    let mut bench = subscribed();
    let long = "a".repeat(ALERT_WORDS_BYTES_MAX + 1);
    for alert in
        [Alert::new(&long, None, None), Alert::new("\u{1b}", None, None), Alert::new("", None, Some(201))]
    {
        assert_eq!(ask(&mut bench, JobRequest::Subscribe(alert)), denied(Denial::Illegal));
    }
    for request in [JobRequest::Suggestions, JobRequest::Alert, JobRequest::Subscribe(welder())] {
        assert_eq!(bench.order(&key(2), Action::Jobs(request)), denied(Denial::NotMember));
    }
}

#[test]
fn trends_are_bounded_and_a_hub_without_a_board_keeps_them_from_strangers() {
    let mut bench = Bench::with_member(&key(1));
    let query = |top: usize| TrendQuery {
        since: "2026-01-05".parse().unwrap(),
        region: None,
        scope: Scope::Profile,
        top: top as u16,
    };
    let action = |top| Action::Jobs(JobRequest::Trends(query(top)));
    for (signer, member) in [(key(1), Some(key(1).public())), (key(2), None)] {
        let order = bench.signed(&signer, action(5));
        assert_eq!(bench.outcome(&party(0), &order).errand, Some(Errand::ReportTrends(query(5), member)));
    }
    assert_eq!(bench.order(&key(1), action(TREND_ROWS_MAX + 1)), denied(Denial::Illegal));
    bench.hub.settings_mut().board = false;
    assert_eq!(bench.order(&key(77), action(5)), denied(Denial::NotMember));
}

#[test]
fn it_follows_a_new_address_and_ends_without_one() {
    for ending in [Action::Jobs(JobRequest::Unsubscribe), notify(""), Action::Close] {
        let mut bench = subscribed();
        let token = week(&mut bench, &[1]).unwrap().token;
        confirm(&mut bench, "new@example.org");
        assert_eq!(ask(&mut bench, JobRequest::Alert), Response::Alert(welder()));
        assert_eq!(bench.order(&key(1), ending), DONE);
        assert_eq!(bench.hub.next_at(&bench.storage, Work::Alerts).unwrap(), None);
        assert_eq!(bench.hub.alert_of_token(&bench.storage, &token).unwrap(), None);
    }
}

#[test]
fn a_restore_revives_no_alert() {
    for (is_ended, has_log) in [(false, true), (true, true), (true, false)] {
        let mut bench = subscribed();
        bench.hub.keep_endings(&mut bench.storage, bench.now).unwrap();
        let (backup, made) = (bench.storage.clone(), bench.now);
        week(&mut bench, &[1]).unwrap();
        if is_ended {
            ask(&mut bench, JobRequest::Unsubscribe);
        }
        let log = bench.endings();
        bench.storage = backup;
        bench.hub.restore(&mut bench.storage, bench.now, made, has_log.then_some(&log)).unwrap();
        let kept = bench.hub.job_alert(&bench.storage, &key(1).public()).unwrap();
        assert_eq!(kept.is_none(), is_ended);
    }
}
