//! A hub gives a sign-in key back only to its owner, and admits visitors only for a job or a certificate.

use knackmesh_protocol::{
    hub::{
        endings::EndingLog,
        request::{Action, Denial, Response},
        rules::{Errand, Invited, Next},
    },
    limits::{MAIL_CODE_TRIES, MAIL_CODES_PER_DAY, SIGN_IN_CODE_TTL_MS},
    recovery::{Accounts, Escrow, Kept, Passkey, Recovery},
    vault::{Operation, SignInKey},
};

use super::{rules_fixture::*, rules_postings::job};

const KEY: SignInKey = SignInKey::new([7; 16]);
const ADDRESS: &str = "dana@example.org";

fn keep(bench: &mut Bench, escrow: Escrow) -> Response {
    bench.order(&key(1), Action::Escrow { token: KEY.token(), escrow })
}

fn notify(address: &str) -> Action {
    Action::Notify { address: address.to_owned(), language: "en".to_owned() }
}

/// A member whose key the hub keeps for her address.
fn with_key() -> Bench {
    let mut bench = Bench::with_member(&key(1));
    bench.hub.settings_mut().mail = true;
    assert_eq!(keep(&mut bench, Escrow::Mail(KEY)), Response::Absent);
    let operation = Operation::Save { replaces: None, head: vec![1; 100].into(), parts: Vec::new() };
    bench.order(&key(1), Action::Vault { token: KEY.token(), operation });
    let Next::SendCode { code, .. } = bench.next(&key(1), notify(ADDRESS)) else { panic!("no code is sent") };
    assert_eq!(keep(&mut bench, Escrow::Mail(KEY)), denied(Denial::Code), "the address is not confirmed");
    bench.order(&key(1), Action::Confirm { code });
    assert_eq!(keep(&mut bench, Escrow::Mail(SignInKey::new([8; 16]))), denied(Denial::Illegal));
    assert_eq!(keep(&mut bench, Escrow::Mail(KEY)), DONE);
    bench
}

/// What a stranger is answered, and the code if one is sent.
fn ask_for_code(bench: &mut Bench, address: &str) -> (Next, Option<String>) {
    bench.wait(1);
    let asked = Recovery::SendCode { address: address.to_owned(), language: "en".to_owned() };
    let outcome = bench.outcome(&party(9), &bench.signed(&key(9), Action::Recover(asked)));
    let code = outcome.errand.map(|errand| match errand {
        Errand::SendSignInCode { address, code, .. } if address == ADDRESS => code,
        other => panic!("{other:?}"),
    });
    (outcome.next, code)
}

fn keys(bench: &mut Bench, code: &str) -> Vec<SignInKey> {
    let asked = Recovery::Code { address: ADDRESS.to_owned(), code: code.to_owned() };
    match bench.order(&key(9), Action::Recover(asked)) {
        Response::Keys(keys) => keys.iter().map(|one| one.key).collect(),
        Response::Denied(Denial::Code) => Vec::new(),
        other => panic!("{other:?}"),
    }
}

fn has_key(bench: &mut Bench) -> bool {
    ask_for_code(bench, ADDRESS).1.is_some_and(|code| keys(bench, &code) == [KEY])
}

#[test]
fn a_code_gives_the_key_once_and_a_wrong_late_or_guessed_one_gives_nothing() {
    let mut bench = with_key();
    assert_eq!(keys(&mut bench, ""), []);
    let code = ask_for_code(&mut bench, "Dana@Example.org").1.unwrap();
    assert_eq!(
        [keys(&mut bench, "1"), keys(&mut bench, &code), keys(&mut bench, &code)],
        [vec![], vec![KEY], vec![]]
    );

    let code = ask_for_code(&mut bench, ADDRESS).1.unwrap();
    for guess in 0..MAIL_CODE_TRIES {
        assert_eq!(keys(&mut bench, &guess.to_string()), []);
    }
    assert_eq!(keys(&mut bench, &code), []);

    let code = ask_for_code(&mut bench, ADDRESS).1.unwrap();
    bench.wait(SIGN_IN_CODE_TTL_MS);
    assert_eq!(keys(&mut bench, &code), []);
}

#[test]
fn the_answers_do_not_tell_whose_address_the_hub_has() {
    let mut bench = with_key();
    for round in 0..=MAIL_CODES_PER_DAY {
        let (known, unknown) =
            (ask_for_code(&mut bench, ADDRESS), ask_for_code(&mut bench, "other@example.org"));
        assert_eq!((&known.0, unknown.1), (&unknown.0, None));
        assert_eq!(known.1.is_some(), round < MAIL_CODES_PER_DAY);
    }
}

#[test]
fn the_key_moves_to_a_new_address_with_its_right_code_and_the_hub_says_where_it_is() {
    let (mut bench, new) = (with_key(), "new@example.org");
    let kept = |bench: &mut Bench| bench.order(&key(9), Action::Recover(Recovery::Kept(KEY.token())));
    let Next::SendCode { code, .. } = bench.next(&key(1), notify(new)) else { panic!("no code is sent") };
    assert_eq!(bench.order(&key(1), Action::Confirm { code: "1".to_owned() }), denied(Denial::Code));
    assert_eq!(kept(&mut bench), Response::Kept(Kept::Mail(ADDRESS.to_owned())));
    assert!(has_key(&mut bench));

    bench.order(&key(1), Action::Confirm { code });
    assert_eq!(kept(&mut bench), Response::Kept(Kept::Mail(new.to_owned())));
    assert_eq!((has_key(&mut bench), enter(&mut bench, new).keys.len()), (false, 1));

    bench.hub.settings_mut().mail = false;
    assert_eq!(kept(&mut bench), Response::Kept(Kept::Nothing));
    keep(&mut bench, Passkey::new(&[1; 32]).wrap(&KEY).unwrap());
    assert_eq!(kept(&mut bench), Response::Kept(Kept::Passkey));
}

/// Asks for a code and enters it, always from the same IP address.
fn enter(bench: &mut Bench, address: &str) -> Accounts {
    bench.wait(1);
    let asked = Recovery::SendEntryCode { address: address.to_owned(), language: "en".to_owned() };
    let outcome = bench.outcome(&party(0), &bench.signed(&key(9), Action::Recover(asked)));
    assert_eq!(outcome.next, Next::Respond(DONE));
    let Some(Errand::SendSignInCode { code, .. }) = outcome.errand else { panic!("no code is sent") };
    let [wrong, right, again] = ["1".to_owned(), code.clone(), code].map(|code| {
        bench.order(&key(9), Action::Recover(Recovery::EntryCode { address: address.to_owned(), code }))
    });
    assert_eq!([wrong, again], [denied(Denial::Code), denied(Denial::Code)]);
    let Response::Accounts(accounts) = right else { panic!("{right:?}") };
    accounts
}

#[test]
fn only_the_right_entry_code_tells_what_an_address_has() {
    let mut bench = with_key();
    let found = |accounts: Accounts| (accounts.keys.len(), accounts.has_locked);
    assert_eq!(found(enter(&mut bench, "other@example.org")), (0, false));
    assert_eq!(found(enter(&mut bench, "DANA@example.org")), (1, false));
    for escrow in [Passkey::new(&[1; 32]).wrap(&KEY).unwrap(), Escrow::Nothing] {
        keep(&mut bench, escrow);
        assert_eq!(found(enter(&mut bench, "Dana@Example.org")), (0, true));
    }
}

#[test]
fn a_ticket_confirms_its_own_address_for_one_mailbox() {
    let (mut bench, new) = (with_key(), "new@example.org");
    let ticket = enter(&mut bench, new).ticket;
    let cases = [(1, new, false), (2, ADDRESS, false), (2, new, true), (2, new, true), (3, new, false)];
    for (who, address, is_taken) in cases {
        bench.order(&key(who), opening(&key(who), ""));
        let asked = Recovery::Register { address: address.to_owned(), language: "en".to_owned(), ticket };
        let expected = if is_taken { DONE } else { denied(Denial::Code) };
        assert_eq!(bench.order(&key(who), Action::Recover(asked)), expected, "{who} {address}");
    }
    assert!(matches!(bench.order(&key(2), opening(&key(2), "")), Response::Mailbox(one) if one.mail == new));
}

#[test]
fn a_class_signs_in_from_one_ip_address_and_a_member_opens_many_links_in_a_day() {
    let mut bench = with_key();
    for student in 0..300 {
        assert!(enter(&mut bench, &format!("student{student}@example.org")).keys.is_empty());
    }
    for _ in 0..3 * MAIL_CODES_PER_DAY {
        assert_eq!(enter(&mut bench, ADDRESS).keys.len(), 1);
    }
}

#[test]
fn a_passkey_replaces_the_plain_key_and_only_its_secret_opens_it() {
    let (mut bench, passkey, other) = (with_key(), Passkey::new(&[1; 32]), Passkey::new(&[2; 32]));
    assert_eq!(keep(&mut bench, passkey.wrap(&KEY).unwrap()), DONE);
    assert!(!has_key(&mut bench));
    let mut ask = |with: Passkey| bench.order(&key(9), Action::Recover(Recovery::Passkey(with.token())));
    assert_eq!(ask(other), Response::Absent);
    let Response::Forwarded(wrapped) = ask(passkey) else { panic!("no key") };
    assert_eq!([passkey, other].map(|one| one.open(&wrapped.clone().into())), [Some(KEY), None]);
}

#[test]
fn a_key_that_was_deleted_stays_deleted_after_a_restore() {
    let vault = |operation| Action::Vault { token: KEY.token(), operation };
    let endings = [
        None,
        Some(Action::Escrow { token: KEY.token(), escrow: Escrow::Nothing }),
        Some(notify("")),
        Some(vault(Operation::Delete)),
        Some(vault(Operation::Move(knackmesh_protocol::vault::Part::from(vec![1; 100]).id()))),
    ];
    for (ending, has_log) in endings.iter().flat_map(|ending| [(ending, true), (ending, false)]) {
        let mut bench = with_key();
        bench.hub.keep_endings(&mut bench.storage, bench.now).unwrap();
        let (backup, made) = (bench.storage.clone(), bench.now);
        bench.wait(HOUR_MS);
        ending.iter().for_each(|action| assert_eq!(bench.order(&key(1), action.clone()), DONE));
        assert_eq!(has_key(&mut bench), ending.is_none(), "{ending:?}");

        let text = bench.hub.unlogged(&bench.storage, bench.now, 1000).unwrap().unwrap().text;
        let log = has_log.then(|| EndingLog::parse(&text));
        bench.storage = backup;
        bench.hub.restore(&mut bench.storage, bench.now, made, log.as_ref()).unwrap();
        assert_eq!(has_key(&mut bench), ending.is_none() && has_log, "{ending:?} {has_log}");
    }
}

#[test]
fn a_visitor_comes_by_a_job_on_the_board_or_a_school_and_publishes_only_with_an_invitation() {
    let (owner, visitor) = (key(1), key(2));
    let mut bench = Bench::with_member(&owner);
    bench.hub.settings_mut().invited_only = true;
    bench.host(&owner, &job(0), true);
    bench.host(&owner, &job(1), false);
    bench.hub.admit_hosted(&mut bench.storage, bench.now, &node(&key(7)), None).unwrap();
    let open = |bench: &mut Bench, who: u8, reason: String| {
        matches!(
            bench.order(&key(who), opening(&key(who), &format!("visitor-{reason}"))),
            Response::Mailbox(_)
        )
    };
    for reason in [String::new(), job(1).key.public().to_string(), node(&key(6)).to_string()] {
        assert!(!open(&mut bench, 2, reason));
    }
    assert!(
        open(&mut bench, 2, job(0).key.public().to_string())
            && open(&mut bench, 3, node(&key(7)).to_string())
    );

    let published = deposit(&series(&visitor, bench.now, 30));
    for action in [published.clone(), Action::Invite, opening(&visitor, "0000-0000")] {
        assert_eq!(bench.order(&visitor, action), denied(Denial::Code));
    }
    let code = bench
        .hub
        .invite(&mut bench.storage, [1; 16], Invited::Members, 1, bench.now.plus_ms(DAY_MS))
        .unwrap();
    bench.order(&visitor, opening(&visitor, &code));
    assert!(matches!(bench.order(&visitor, published), Response::Mailbox(_)));

    bench.hub.settings_mut().board = false;
    assert!(!open(&mut bench, 4, node(&key(7)).to_string()));
}

#[test]
fn a_stranger_neither_uses_up_nor_voids_a_members_codes() {
    let mut bench = with_key();
    let as_stranger = |bench: &mut Bench, asked: Recovery| {
        bench.wait(1);
        bench.outcome(&party(8), &bench.signed(&key(8), Action::Recover(asked)));
    };
    let send = || Recovery::SendCode { address: ADDRESS.to_owned(), language: "en".to_owned() };
    as_stranger(&mut bench, send());
    let code = ask_for_code(&mut bench, ADDRESS).1.unwrap();
    for guess in 0..2 * MAIL_CODES_PER_DAY {
        as_stranger(&mut bench, send());
        as_stranger(&mut bench, Recovery::Code { address: ADDRESS.to_owned(), code: guess.to_string() });
    }
    let asked = Recovery::Code { address: ADDRESS.to_owned(), code };
    let answer = bench.outcome(&party(9), &bench.signed(&key(9), Action::Recover(asked))).next;
    assert!(matches!(answer, Next::Respond(Response::Keys(keys)) if keys.len() == 1));
    assert!(ask_for_code(&mut bench, ADDRESS).1.is_some());
}
