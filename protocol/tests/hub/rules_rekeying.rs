//! A sign-in key is replaced whole or not at all, a restore does not bring it back, and its owner hears of each change.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    hub::{
        pass::{Pass, Passes},
        request::{Action, Denial, Order, Request, Response},
        rules::{MailEvent, Next},
    },
    key::SecretKey,
    limits::{PASS_IDLE_MS, PASSES_MAX, VAULT_IDLE_MS, VAULT_REKEYS_PER_DAY},
    recovery::{Escrow, Passkey, Recovery},
    share::FolderKey,
    vault::{EscrowedKey, Operation, Sealed, SignInKey},
    wire,
};

use super::rules_fixture::*;

const ADDRESS: &str = "dana@example.org";

fn link(number: u8) -> SignInKey {
    SignInKey::new([number; 16])
}

/// Large enough for a part of its own.
fn files() -> BTreeMap<String, Vec<u8>> {
    let mut noise = vec![0; 40_000];
    blake3::Hasher::new().finalize_xof().fill(&mut noise);
    [("cv".to_owned(), noise)].into()
}

fn sealed(number: u8) -> Sealed {
    link(number).seal(1, &files()).unwrap()
}

fn ask(bench: &mut Bench, number: u8, operation: Operation) -> Response {
    bench.wait(1000);
    bench.order(&key(1), Action::Vault { token: link(number).token(), operation })
}

fn stage(bench: &mut Bench, at: u8, of: u8) {
    for part in sealed(of).parts.into_values() {
        assert_eq!(ask(bench, at, Operation::Stage(part)), DONE);
    }
}

fn create(bench: &mut Bench, number: u8) {
    stage(bench, number, number);
    let Sealed { head, parts, .. } = sealed(number);
    assert_eq!(
        ask(bench, number, Operation::Save { replaces: None, head, parts: parts.into_keys().collect() }),
        DONE
    );
}

fn rekeying(from: u8, to: u8, escrow: Option<EscrowedKey>) -> Operation {
    let (replaces, Sealed { head, parts, .. }) = (sealed(from).head.id(), sealed(to));
    Operation::Rekey {
        replaces,
        token: link(to).token(),
        head,
        parts: parts.into_keys().collect(),
        escrow,
        locks: Vec::new(),
    }
}

fn rekey(bench: &mut Bench, from: u8) -> Response {
    stage(bench, from, from + 1);
    ask(bench, from, rekeying(from, from + 1, Some(EscrowedKey::Mail(link(from + 1)))))
}

fn opens(bench: &mut Bench, number: u8) -> bool {
    let Response::Vault(state) = ask(bench, number, Operation::Load { known: None }) else { return false };
    let mut stored = Sealed::default();
    for id in link(number).open_head(&state.head).unwrap().parts() {
        let Response::Forwarded(bytes) = ask(bench, number, Operation::Part(id)) else {
            panic!("a part is missing")
        };
        stored.parts.insert(id, bytes.into());
    }
    stored.head = state.head;
    link(number).open(&stored) == Some(files())
}

fn set_address(bench: &mut Bench, address: &str) {
    let notify = Action::Notify { address: address.to_owned(), language: "en".to_owned() };
    if let Next::SendCode { code, .. } = bench.next(&key(1), notify) {
        assert_eq!(bench.order(&key(1), Action::Confirm { code }), DONE);
    }
}

fn set_escrow(bench: &mut Bench, number: u8, escrow: Escrow) {
    assert_eq!(bench.order(&key(1), Action::Escrow { token: link(number).token(), escrow }), DONE);
}

/// A member with the first link, and recovery by e-mail.
fn member() -> Bench {
    let mut bench = Bench::with_member(&key(1));
    bench.hub.settings_mut().mail = true;
    create(&mut bench, 1);
    set_address(&mut bench, ADDRESS);
    set_escrow(&mut bench, 1, Escrow::Mail(link(1)));
    bench
}

fn has_mail_recovery(bench: &Bench) -> bool {
    let found = bench.hub.members(&bench.storage, |_, address| address == Some(ADDRESS)).unwrap();
    found.into_iter().filter_map(|one| one.vault?.recovery_address).eq([ADDRESS])
}

/// Sends the due e-mails, and returns the topics of those to her first address.
fn mails(bench: &mut Bench) -> Vec<&'static str> {
    let due = bench.hub.due_mails(&bench.storage, bench.now, 99).unwrap();
    due.iter().for_each(|mail| bench.hub.mail_sent(&mut bench.storage, bench.now, mail).unwrap());
    let events = due.into_iter().filter(|mail| mail.address == ADDRESS).map(|mail| mail.event);
    events
        .map(|event| match event {
            Some(MailEvent::AccountChanged { change, .. }) => change.name(),
            Some(MailEvent::VaultLost) => "lost",
            other => panic!("{other:?}"),
        })
        .collect()
}

fn restore_after(bench: &mut Bench, change: impl FnOnce(&mut Bench)) {
    bench.hub.keep_endings(&mut bench.storage, bench.now).unwrap();
    let (backup, made) = (bench.storage.clone(), bench.now);
    change(bench);
    let log = bench.endings();
    bench.storage = backup;
    assert!(bench.hub.restore(&mut bench.storage, bench.now, made, Some(&log)).unwrap());
}

#[test]
fn a_refused_replacement_changes_nothing_and_a_revoked_key_does_nothing() {
    let (mut bench, illegal) = (member(), denied(Denial::Illegal));
    assert_eq!(ask(&mut bench, 1, rekeying(1, 2, None)), illegal, "a part is missing");
    stage(&mut bench, 1, 2);
    assert_eq!(ask(&mut bench, 1, rekeying(1, 1, None)), illegal);
    assert_eq!(ask(&mut bench, 1, rekeying(1, 2, Some(EscrowedKey::Mail(link(3))))), illegal);
    assert!(matches!(ask(&mut bench, 1, rekeying(3, 2, None)), Response::Vault(_)));
    assert_eq!(
        bench.order(&key(2), Action::Vault { token: link(1).token(), operation: rekeying(1, 2, None) }),
        illegal
    );
    assert!(opens(&mut bench, 1) && !opens(&mut bench, 2) && mails(&mut bench).is_empty());

    assert_eq!(rekey(&mut bench, 1), DONE);
    for late in [Operation::Stage(sealed(1).head), Operation::Delete, rekeying(1, 3, None)] {
        assert_eq!(ask(&mut bench, 1, late), Response::Absent);
    }
    assert!(!opens(&mut bench, 1) && opens(&mut bench, 2) && has_mail_recovery(&bench));
    assert_eq!([1, 2, 3].map(|one| ask(&mut bench, one, Operation::Revoked) == DONE), [true, false, false]);
    assert_eq!(mails(&mut bench), ["sign-in-key"]);

    let last = VAULT_REKEYS_PER_DAY as u8 + 1;
    (2..last).for_each(|from| assert_eq!(rekey(&mut bench, from), DONE));
    assert_eq!(rekey(&mut bench, last), denied(Denial::Busy));
    assert!(opens(&mut bench, last));
}

#[test]
fn with_recovery_by_mail_a_restore_follows_each_replacement_and_what_came_after() {
    for ending in ["none", "recovery", "vault"] {
        let mut bench = member();
        restore_after(&mut bench, |bench| {
            assert_eq!([rekey(bench, 1), rekey(bench, 2)], [DONE, DONE]);
            match ending {
                "recovery" => set_escrow(bench, 3, Escrow::Nothing),
                "vault" => assert_eq!(ask(bench, 3, Operation::Delete), DONE),
                _ => {}
            }
        });
        assert_eq!(
            [1, 2, 3].map(|one| opens(&mut bench, one)),
            [false, false, ending != "vault"],
            "{ending}"
        );
        assert_eq!([1, 2].map(|one| ask(&mut bench, one, Operation::Revoked)), [DONE, DONE]);
        assert_eq!(has_mail_recovery(&bench), ending == "none");
        assert!(mails(&mut bench).is_empty());
    }
}

#[test]
fn a_passkey_opens_the_new_key_and_a_restore_asks_for_her_copy() {
    let (mut bench, passkey) = (member(), Passkey::new(&[1; 32]));
    set_escrow(&mut bench, 1, passkey.wrap(&link(1)).unwrap());
    assert_eq!(mails(&mut bench), ["recovery"]);
    restore_after(&mut bench, |bench| {
        let Some(Escrow::Passkey { wrapped, .. }) = passkey.wrap(&link(2)) else { panic!("no escrow") };
        stage(bench, 1, 2);
        assert_eq!(ask(bench, 1, rekeying(1, 2, Some(EscrowedKey::Passkey(wrapped.clone())))), DONE);
        assert_eq!(
            bench.order(&key(9), Action::Recover(Recovery::Passkey(passkey.token()))),
            Response::Forwarded(wrapped.0)
        );
    });
    assert_eq!(ask(&mut bench, 1, Operation::Revoked), DONE);
    assert_eq!(mails(&mut bench), ["lost"]);
    let answer = ask(&mut bench, 2, Operation::Recover { known: sealed(2).head.id() });
    assert!(matches!(answer, Response::Restored { is_latest: true, .. }));
}

#[test]
fn the_address_from_before_a_change_is_told_once() {
    let told = |change: fn(&mut Bench)| {
        let mut bench = member();
        change(&mut bench);
        mails(&mut bench)
    };
    assert!(told(|bench| set_address(bench, ADDRESS)).is_empty());
    assert!(told(|bench| set_escrow(bench, 1, Escrow::Mail(link(1)))).is_empty());
    assert_eq!(told(|bench| set_address(bench, "")), ["address"]);
    assert_eq!(told(|bench| set_address(bench, "other@example.org")), ["address"]);
    assert_eq!(told(|bench| set_escrow(bench, 1, Escrow::Nothing)), ["recovery"]);
    assert_eq!(told(|bench| create(bench, 2)), ["sign-in-key"]);
    let moved = told(|bench| {
        ask(bench, 1, Operation::Move(sealed(1).head.id()));
        bench.order(&key(1), Action::Close);
    });
    assert_eq!(moved, ["move"]);
}

#[test]
fn a_data_request_finds_a_vault_that_has_outlasted_its_mailbox() {
    let mut bench = member();
    assert_eq!(bench.order(&key(1), Action::Close), DONE);
    assert!(has_mail_recovery(&bench));
    bench.hub.remove(&mut bench.storage, bench.now, &key(1).public()).unwrap();
    assert!(bench.hub.members(&bench.storage, |_, _| true).unwrap().is_empty());
}

fn folder() -> FolderKey {
    FolderKey::new(&key(7), &node(&hub_key()))
}

fn pass(number: u8) -> Pass {
    Pass::of(&link(number), &node(&hub_key()), &key(1).public())
}

/// An order with the pass of a link.
fn showing(bench: &Bench, number: u8, signer: &SecretKey, action: Action) -> Vec<u8> {
    let challenge = bench.hub.info(bench.now).challenge;
    let order = Order::sign_with(signer, node(&hub_key()), challenge, action, vec![pass(number)]);
    wire::encode(&Request::Order(order.unwrap()))
}

fn is_refused(bench: &mut Bench, number: u8, signer: &SecretKey, action: Action) -> bool {
    bench.wait(1000);
    let bytes = showing(bench, number, signer, action);
    bench.outcome(&party(0), &bytes).next == Next::Respond(denied(Denial::SignedOut))
}

/// Replaces the first link, and locks her view, her node and her folder.
fn sign_out(bench: &mut Bench) {
    stage(bench, 1, 2);
    let lock =
        |signer, folder| showing(bench, 1, &key(signer), Action::Lock { pass: pass(2), folder }).into();
    let mut operation = rekeying(1, 2, Some(EscrowedKey::Mail(link(2))));
    if let Operation::Rekey { locks, .. } = &mut operation {
        *locks = vec![lock(1, Some(folder())), lock(2, None)];
    }
    assert_eq!(ask(bench, 1, operation), DONE);
}

#[test]
fn after_a_sign_out_her_keys_need_the_new_pass_also_after_a_restore_and_years() {
    let mut bench = member();
    restore_after(&mut bench, sign_out);
    let fetch = Action::Fetch { member: key(1).public() };
    let orders = [
        (1, fetch),
        (1, opening(&key(1), "")),
        (1, Action::Vault { token: link(9).token(), operation: Operation::Stage(vec![1].into()) }),
        (1, Action::Notify { address: String::new(), language: "en".to_owned() }),
        (2, Action::Receive { member: None }),
        (9, Action::Folder { folder: folder(), after: None }),
        (1, Action::Close),
    ];
    for _ in 0..3 {
        for (signer, action) in &orders {
            assert!(is_refused(&mut bench, 1, &key(*signer), action.clone()), "{action:?}");
            assert!(!is_refused(&mut bench, 2, &key(*signer), action.clone()), "{action:?}");
        }
        bench.wait(VAULT_IDLE_MS);
    }
    bench.wait(PASS_IDLE_MS);
    assert!(!is_refused(&mut bench, 1, &key(1), Action::Status));
}

#[test]
fn a_lock_changes_only_with_its_pass_and_only_with_a_vaults_key() {
    let mut bench = member();
    let lock = Action::Lock { pass: pass(5), folder: None };
    assert_eq!(bench.order(&key(1), lock.clone()), denied(Denial::Illegal));
    sign_out(&mut bench);

    // Somebody with her old keys, and an account of his own.
    let (other, token) = (key(5), link(5).token());
    bench.order(&other, opening(&other, ""));
    let save = Operation::Save { replaces: None, head: sealed(5).head, parts: Vec::new() };
    assert_eq!(bench.order(&other, Action::Vault { token, operation: save }), DONE);
    let operation = Operation::Rekey {
        replaces: sealed(5).head.id(),
        token: link(6).token(),
        head: sealed(6).head,
        parts: Vec::new(),
        escrow: None,
        locks: vec![showing(&bench, 1, &key(1), lock).into()],
    };
    assert_eq!(bench.order(&other, Action::Vault { token, operation }), denied(Denial::SignedOut));
    assert!(!is_refused(&mut bench, 2, &key(1), Action::Status));
}

#[test]
fn a_home_keeps_the_pass_of_its_last_sign_out_and_derives_new_profiles_from_it() {
    let old = Passes::default().with(&link(1));
    let new = (3..30).fold(old.clone().after_sign_out(&link(2)), |passes, number| passes.with(&link(number)));
    let shown = new.shown_at(&node(&hub_key()), &key(1).public());
    assert!(shown.len() == PASSES_MAX && shown.contains(&pass(2)) && shown.contains(&pass(29)));
    assert_eq!(old.parent_of_profiles(key(1)).public(), key(1).public());
    assert_ne!(new.parent_of_profiles(key(1)).public(), key(1).public());
}

#[test]
fn what_comes_without_an_order_counts_only_before_a_sign_out_or_after_she_has_left() {
    let (mut bench, view) = (member(), key(1).public());
    let lacks_pass =
        |bench: &Bench| bench.hub.lacks_pass(&bench.storage, &node(&key(4)), &view, None).unwrap();
    assert!(!lacks_pass(&bench));
    sign_out(&mut bench);
    assert!(is_refused(&mut bench, 1, &key(1), Action::Leave) && lacks_pass(&bench));
    assert!(!is_refused(&mut bench, 2, &key(1), Action::Leave) && !lacks_pass(&bench));
    assert!(!is_refused(&mut bench, 2, &key(1), opening(&key(1), "")) && lacks_pass(&bench));
}
