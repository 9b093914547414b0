//! A hub keeps vaults for the phone app, and does for it what a browser cannot.

use knackmesh_protocol::{
    hub::{
        HubAddress,
        request::{Action, Denial, DocumentKind, Response},
        rules::{Errand, Hub, Settings, forget_consents},
    },
    key::SecretKey,
    limits::{MAILBOX_IDLE_MS, VAULT_IDLE_MS, VAULT_MOVE_MS, VAULT_PART_BYTES_MAX},
    vault::{Operation, Part, SignInKey, State},
    wire,
};
use proptest::prelude::*;

use super::rules_fixture::*;

const KEY: SignInKey = SignInKey::new([7; 16]);

fn part(byte: u8, bytes: usize) -> Part {
    vec![byte; bytes].into()
}

fn head(byte: u8) -> Part {
    part(byte, 100)
}

fn ask(bench: &mut Bench, signer: &SecretKey, operation: Operation) -> Response {
    bench.order(signer, Action::Vault { token: KEY.token(), operation })
}

fn save(replaces: Option<u8>, new: u8, parts: &[&Part]) -> Operation {
    let parts = parts.iter().map(|part| part.id()).collect();
    Operation::Save { replaces: replaces.map(|byte| head(byte).id()), head: head(new), parts }
}

fn load(bench: &mut Bench) -> Option<State> {
    match ask(bench, &key(9), Operation::Load { known: None }) {
        Response::Vault(state) => Some(state),
        Response::Absent => None,
        other => panic!("{other:?}"),
    }
}

fn bytes(bench: &Bench) -> u64 {
    bench.hub.statistics(&bench.storage).unwrap().bytes
}

fn with_vault() -> (Bench, SecretKey) {
    let mut bench = Bench::with_member(&key(1));
    assert_eq!(ask(&mut bench, &key(1), save(None, 1, &[])), DONE);
    (bench, key(1))
}

#[test]
fn only_a_member_creates_a_vault_and_a_second_one_replaces_her_first() {
    let mut bench = Bench::with_member(&key(1));
    assert_eq!(ask(&mut bench, &key(2), save(None, 1, &[])), denied(Denial::NotMember));
    assert_eq!(ask(&mut bench, &key(2), Operation::Stage(head(1))), denied(Denial::NotMember));
    assert_eq!(ask(&mut bench, &key(1), save(None, 1, &[])), DONE);
    assert_eq!(load(&mut bench).unwrap().head, head(1));
    let second = Action::Vault { token: SignInKey::new([8; 16]).token(), operation: save(None, 2, &[]) };
    assert_eq!(bench.order(&key(1), second), DONE);
    assert_eq!(load(&mut bench), None);
}

#[test]
fn of_two_saves_of_one_version_the_first_wins_and_may_be_repeated() {
    let (mut bench, owner) = with_vault();
    for _ in 0..2 {
        assert_eq!(ask(&mut bench, &owner, save(Some(1), 2, &[])), DONE);
    }
    for late in [save(Some(1), 3, &[]), save(None, 3, &[]), Operation::Move(head(1).id())] {
        assert!(
            matches!(ask(&mut bench, &owner, late), Response::Vault(state) if state.head == head(2) && !state.moved)
        );
    }
    assert_eq!(ask(&mut bench, &owner, Operation::Load { known: Some(head(2).id()) }), DONE);
}

#[test]
fn after_a_lost_tail_a_device_is_trusted_until_the_next_save_unless_a_backup_was_restored() {
    let (mut bench, owner) = with_vault();
    let recover = |bench: &mut Bench| ask(bench, &key(9), Operation::Recover { known: head(2).id() });
    bench.hub.skip_lost_tail(&mut bench.storage, bench.now).unwrap();
    assert!(load(&mut bench).unwrap().restored);
    assert!(matches!(recover(&mut bench), Response::Restored { is_latest: true, .. }));
    assert_eq!(ask(&mut bench, &owner, save(Some(1), 3, &[])), DONE);
    assert!(!load(&mut bench).unwrap().restored);

    bench.hub.restore(&mut bench.storage, bench.now, bench.now, None).unwrap();
    bench.hub.skip_lost_tail(&mut bench.storage, bench.now).unwrap();
    assert!(matches!(recover(&mut bench), Response::Restored { is_latest: false, .. }));
}

#[test]
fn a_save_needs_its_parts_and_deletes_the_others() {
    let ((mut bench, owner), cv) = (with_vault(), part(5, 50_000));
    let small = bytes(&bench);
    assert_eq!(ask(&mut bench, &owner, save(Some(1), 2, &[&cv])), denied(Denial::Illegal));
    let large = Operation::Stage(part(5, VAULT_PART_BYTES_MAX + 1));
    assert_eq!(ask(&mut bench, &owner, large), denied(Denial::TooLarge));
    assert_eq!(ask(&mut bench, &owner, Operation::Stage(cv.clone())), DONE);
    assert_eq!(ask(&mut bench, &owner, save(Some(1), 2, &[&cv])), DONE);
    assert_eq!(ask(&mut bench, &key(9), Operation::Part(cv.id())), Response::Forwarded(cv.0.clone()));
    assert_eq!(ask(&mut bench, &owner, save(Some(2), 3, &[])), DONE);
    assert_eq!(ask(&mut bench, &key(9), Operation::Part(cv.id())), Response::Absent);
    assert_eq!(bytes(&bench), small);
}

#[test]
fn a_full_hub_takes_no_upload_and_still_a_small_change() {
    let (mut bench, owner) = with_vault();
    let mut settings = Settings::new(HubAddress::of(node(&hub_key())));
    settings.bytes_max = 1;
    bench.hub = Hub::new(hub_key(), settings);
    assert_eq!(ask(&mut bench, &owner, Operation::Stage(part(5, 50_000))), denied(Denial::Full));
    let grown = Operation::Save { replaces: Some(head(1).id()), head: part(2, 20_000), parts: Vec::new() };
    assert_eq!(ask(&mut bench, &owner, grown), DONE);
}

#[test]
fn a_moved_vault_takes_no_save_and_after_a_day_only_says_that_it_moved() {
    let (mut bench, owner) = with_vault();
    for _ in 0..2 {
        assert_eq!(ask(&mut bench, &key(9), Operation::Move(head(1).id())), DONE);
    }
    assert!(matches!(ask(&mut bench, &owner, save(Some(1), 2, &[])), Response::Vault(state) if state.moved));
    assert_eq!(load(&mut bench).unwrap().head, head(1));
    bench.wait(VAULT_MOVE_MS + 1);
    assert!(load(&mut bench).is_some_and(|state| state.moved && state.head.0.is_empty()));
}

#[test]
fn a_vault_outlasts_its_mailbox_and_each_use_renews_it() {
    let (mut bench, owner) = with_vault();
    bench.wait(MAILBOX_IDLE_MS + 2 * DAY_MS);
    assert_eq!(bench.order(&owner, Action::Status), denied(Denial::NotMember));
    assert!(load(&mut bench).is_some());
    bench.wait(VAULT_IDLE_MS);
    assert!(load(&mut bench).is_some());
    bench.wait(VAULT_IDLE_MS + 2 * DAY_MS);
    assert_eq!((load(&mut bench), bytes(&bench)), (None, 0));
}

#[test]
fn a_restored_vault_says_so_until_it_is_saved_and_a_removal_deletes_it() {
    let (mut bench, owner) = with_vault();
    forget_consents(&mut bench.storage).unwrap();
    let known = Operation::Load { known: Some(head(1).id()) };
    assert!(matches!(ask(&mut bench, &owner, known), Response::Vault(state) if state.restored));
    assert_eq!(ask(&mut bench, &owner, save(Some(1), 2, &[])), DONE);
    assert!(!load(&mut bench).unwrap().restored);
    bench.hub.remove(&mut bench.storage, bench.now, &owner.public()).unwrap();
    assert_eq!(load(&mut bench), None);
}

#[test]
fn a_hub_fetches_and_dials_for_members_alone_and_within_a_budget() {
    let mut bench = Bench::with_member(&key(1));
    let (url, kind) = ("https://school.example/status/1".to_owned(), DocumentKind::StatusList);
    let school = HubAddress::of(node(&key(4)));
    let cases = [
        (Action::Document { url: url.clone(), kind }, Errand::Fetch(url, kind)),
        (Action::Dial(school.clone()), Errand::Dial(school)),
    ];
    let mut errand = |signer: u8, action: &Action| {
        let order = bench.signed(&key(signer), action.clone());
        bench.outcome(&party(0), &order).errand
    };
    for (action, expected) in &cases {
        assert_eq!((errand(2, action), errand(1, action).as_ref()), (None, Some(expected)));
    }
    assert!((0..2_000).any(|_| errand(1, &cases[0].0).is_none()));
}

#[test]
fn a_hub_passes_on_only_what_has_the_form_of_the_kind() {
    // The token's payload is {"status_list":{}}.
    for list in [r#"{"credentialSubject":{}}"#, "e30.eyJzdGF0dXNfbGlzdCI6e319.c2ln\n"] {
        assert!(DocumentKind::StatusList.admits(list.as_bytes()), "{list}");
        assert!(!DocumentKind::DidDocument.admits(list.as_bytes()), "{list}");
    }
    for other in ["<html>credentialSubject</html>", r#"{"token":"secret"}"#, "[]", ""] {
        assert!(!DocumentKind::StatusList.admits(other.as_bytes()), "{other}");
    }
}

/// Saved sign-in links depend on these derivations. `spec/vault.md` has the same values.
#[test]
fn keys_and_ids_are_those_of_the_specification() {
    let (spec, empty) = (include_str!("../../spec/vault.md"), KEY.seal(1, &Default::default()).unwrap());
    let values = [KEY.to_string(), wire::hex(&KEY.token().id().0), wire::hex(&empty.head.0)];
    assert!(values.iter().all(|value| spec.contains(&format!("`{value}`"))), "{values:?}");
}

proptest! {
    #[test]
    fn no_plain_text_is_a_document(text in "[^{]{0,20}(\\.[a-dA-Z0-9]{0,40}){0,3}") {
        prop_assert!(!DocumentKind::Keys.admits(text.as_bytes()));
    }
}
