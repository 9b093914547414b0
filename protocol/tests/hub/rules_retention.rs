//! What a member who stays away is told, and how she returns.

use knackmesh_protocol::{
    hub::{
        request::{Action, Denial, Response},
        rules::{MailEvent, MailKind, Next, VISITOR_CODE_PREFIX, forget_consents},
        storage::Storage,
    },
    recovery::Escrow,
    vault::{Operation, SignInKey},
};

use super::rules_fixture::*;

const KEY: SignInKey = SignInKey::new([7; 16]);
const ADDRESS: &str = "ada@example.org";

/// Gives the mailbox an address and a vault that it recovers. From then on the hub needs invitations.
fn with_phone(mut bench: Bench) -> Bench {
    bench.hub.settings_mut().mail = true;
    bench.hub.settings_mut().invited_only = true;
    let notify = Action::Notify { address: ADDRESS.to_owned(), language: "de".to_owned() };
    let Next::SendCode { code, .. } = bench.next(&key(1), notify) else { panic!("no code") };
    let operation = Operation::Save { replaces: None, head: vec![1_u8; 100].into(), parts: Vec::new() };
    let token = KEY.token();
    for action in [
        Action::Confirm { code },
        Action::Vault { token, operation },
        Action::Escrow { token, escrow: Escrow::Mail(KEY) },
    ] {
        assert_eq!(bench.order(&key(1), action), DONE);
    }
    bench
}

fn member() -> Bench {
    with_phone(Bench::with_member(&key(1)))
}

/// The e-mails until a day, each with its day.
fn mails_until(bench: &mut Bench, last: u64) -> Vec<(u64, &'static str)> {
    let mut sent = Vec::new();
    for day in bench.now.since_ms(start()) / DAY_MS + 1..=last {
        bench.wait(DAY_MS);
        bench.announcements();
        for mail in bench.hub.due_mails(&bench.storage, bench.now, 10).unwrap() {
            bench.hub.mail_sent(&mut bench.storage, bench.now, &mail).unwrap();
            assert_eq!(mail.address, ADDRESS);
            let what = match (mail.kind, &mail.event) {
                _ if mail.is_about_restore => "restored",
                (MailKind::Ending(_), _) => "ending",
                (_, Some(MailEvent::Expired(_))) => "expired",
                (_, Some(MailEvent::StillExpired(_))) => "still expired",
                (_, Some(MailEvent::Deletion { mailbox: None, vault: Some(_) })) => "vault",
                (_, Some(MailEvent::Deletion { mailbox, vault })) if mailbox == vault => "both",
                (_, Some(MailEvent::Deletion { .. })) => "mailbox",
                other => panic!("{other:?}"),
            };
            sent.push((day, what));
        }
    }
    sent
}

fn publish(bench: &mut Bench, days: u64) -> Response {
    let series = series(&key(1), bench.now, days);
    bench.order(&key(1), deposit(&series))
}

/// The address for notifications, if the mailbox opens.
fn resume(bench: &mut Bench) -> Option<String> {
    match bench.order(&key(1), Action::Resume { node: node(&key(1)) }) {
        Response::Mailbox(mailbox) => Some(mailbox.mail),
        _ => None,
    }
}

/// Deletes the rows whose keys contain `part`, and counts them.
fn delete_rows(bench: &mut Bench, part: &[u8]) -> usize {
    let mut rows = bench.storage.range(&[], &[u8::MAX], 1000).unwrap();
    rows.retain(|(key, _)| key.windows(part.len()).any(|window| window == part));
    rows.iter().for_each(|(key, _)| bench.storage.delete(key).unwrap());
    rows.len()
}

#[test]
fn three_reminders_and_two_warnings_precede_the_deletion_after_400_days() {
    let mut bench = member();
    publish(&mut bench, 90);
    assert_eq!(bench.order(&key(1), Action::Keep { until: start().plus_ms(400 * DAY_MS) }), DONE);
    assert_eq!(
        mails_until(&mut bench, 400),
        [(83, "ending"), (90, "expired"), (104, "still expired"), (371, "both"), (394, "both")]
    );
    assert!(bench.hub.has_mailbox(&bench.storage, &key(1).public()).unwrap());
    assert_eq!(mails_until(&mut bench, 401), []);
    assert_eq!(resume(&mut bench), None);
    assert_eq!(delete_rows(&mut bench, key(1).public().as_bytes()), 0);
}

#[test]
fn a_renewal_a_withdrawal_and_a_restore_each_cancel_the_last_reminder() {
    let expired = || {
        let mut bench = member();
        publish(&mut bench, 30);
        assert_eq!(mails_until(&mut bench, 31), [(23, "ending"), (30, "expired")]);
        bench
    };
    let (mut renewed, mut withdrawn, mut restored) = (expired(), expired(), expired());
    publish(&mut renewed, 30);
    assert_eq!(mails_until(&mut renewed, 60), [(54, "ending")]);
    withdrawn.order(&key(1), Action::Withdraw(series(&key(1), start(), 30).tombstones));
    assert_eq!(mails_until(&mut withdrawn, 60), []);
    forget_consents(&mut restored.storage).unwrap();
    assert_eq!(mails_until(&mut restored, 60), [(32, "restored")]);
}

#[test]
fn a_member_whose_idle_mailbox_was_closed_returns_with_her_address() {
    let mut bench = member();
    assert_eq!(mails_until(&mut bench, 380), [(91, "mailbox"), (114, "mailbox"), (371, "vault")]);
    assert_eq!(bench.order(&key(1), Action::Status), denied(Denial::NotMember));
    bench.order(&key(9), Action::Vault { token: KEY.token(), operation: Operation::Load { known: None } });
    assert_eq!(resume(&mut bench).as_deref(), Some(ADDRESS));
    assert!(matches!(publish(&mut bench, 90), Response::Mailbox(_)));
    assert_eq!(mails_until(&mut bench, 463), [(463, "ending")]);
}

#[test]
fn members_that_were_stored_without_timers_are_warned_and_can_return() {
    for (upgrade, mails) in
        [(100, &[(101, "mailbox"), (114, "mailbox"), (371, "vault")][..]), (200, &[(371, "vault")][..])]
    {
        let mut bench = member();
        mails_until(&mut bench, upgrade);
        assert_eq!(delete_rows(&mut bench, b"retention of"), 2);
        bench.hub.schedule_warnings(&mut bench.storage).unwrap();
        assert_eq!(mails_until(&mut bench, 380), mails);
        assert!(resume(&mut bench).is_some());
    }
}

#[test]
fn a_vault_makes_no_member_of_a_visitor_or_of_somebody_who_left() {
    let mut bench = Bench::with_member(&key(2));
    bench.hub.settings_mut().invited_only = true;
    bench.order(&key(1), opening(&key(1), &format!("{VISITOR_CODE_PREFIX}{}", node(&key(2)))));
    let mut visitor = with_phone(bench);
    mails_until(&mut visitor, 125);
    assert!(resume(&mut visitor).is_some());
    assert_eq!(publish(&mut visitor, 90), denied(Denial::Code));

    let mut left = member();
    left.order(&key(1), Action::Close);
    mails_until(&mut left, 125);
    assert_eq!(left.order(&key(1), opening(&key(1), "")), denied(Denial::Code));
}
