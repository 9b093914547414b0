//! Invitations: a member's for a further profile, and those of a member list.

use knackmesh_protocol::{
    hub::{
        request::{Action, Denial, Response},
        rules::Next,
    },
    key::SecretKey,
    limits::{MAIL_CODES_PER_DAY, MEMBER_INVITATION_EVERY_MS, MEMBER_INVITATION_TTL_MS},
};

use super::rules_fixture::*;

fn by_invitation(member: &SecretKey) -> Bench {
    let mut bench = Bench::with_member(member);
    bench.hub.settings_mut().invited_only = true;
    bench
}

fn code(bench: &mut Bench, member: &SecretKey) -> String {
    match bench.order(member, Action::Invite) {
        Response::Invitation(code) => code,
        other => panic!("{other:?}"),
    }
}

#[test]
fn a_member_gets_one_code_a_month_which_opens_one_mailbox() {
    let [member, second, third] = [1, 2, 3].map(key);
    let mut bench = by_invitation(&member);
    assert_eq!(bench.order(&second, Action::Invite), denied(Denial::NotMember));
    let first = code(&mut bench, &member);
    bench.wait(1000);
    assert_eq!(code(&mut bench, &member), first, "a lost answer costs nothing");
    assert!(matches!(bench.order(&second, opening(&second, &first)), Response::Mailbox(_)));
    assert_eq!(bench.order(&third, opening(&third, &first)), denied(Denial::Code));
    for spent in [&member, &second] {
        assert_eq!(bench.order(spent, Action::Invite), denied(Denial::Code));
    }
    bench.wait(MEMBER_INVITATION_EVERY_MS);
    let later = [&member, &second].map(|one| code(&mut bench, one));
    assert!(later[0] != first && later[0] != later[1]);
    bench.wait(MEMBER_INVITATION_TTL_MS);
    assert_eq!(bench.order(&third, opening(&third, &later[0])), denied(Denial::Code));
}

#[test]
fn the_link_of_a_member_list_admits_only_with_the_code_for_its_address() {
    const CODE: &str = "4d1f-a93c-77e0";
    for board in [false, true] {
        let (mut bench, people) = (by_invitation(&key(1)), [10, 11, 12, 13, 14, 15].map(key));
        bench.hub.settings_mut().board = board;
        let (until, listed) = (bench.now.plus_ms(DAY_MS), ("dana@clinic.example", CODE));
        let link = bench.hub.invite_personally(&mut bench.storage, b"1", until, listed).unwrap();
        for one in &people {
            bench.order(one, opening(one, &link));
            for guess in ["", "0000-0000-0000", listed.0] {
                bench.order(one, Action::Admit { code: guess.to_owned() });
            }
            assert!(bench.status(one).is_visitor);
            assert_eq!(bench.order(one, deposit(&series(one, bench.now, 7))), denied(Denial::Code));
            assert_eq!(bench.hub.is_admitted(&bench.storage, &node(one)).unwrap(), board);
        }
        let [stranger, .., dana] = &people;
        for one in [dana, stranger] {
            bench.order(one, Action::Admit { code: CODE.to_uppercase() });
        }
        assert!(bench.status(stranger).is_visitor && !bench.status(dana).is_visitor);
        assert!(bench.hub.is_admitted(&bench.storage, &node(dana)).unwrap());
        let answer = bench.order(dana, deposit(&series(dana, bench.now, 7)));
        assert!(matches!(answer, Response::Mailbox(_)));
    }
}

#[test]
fn a_hub_mails_only_a_code_for_an_issuer_and_only_a_few() {
    let (school, stranger) = (key(1), key(2));
    let mut bench = by_invitation(&school);
    bench.hub.settings_mut().mail = true;
    let mail = |code: &str| Action::MailCode {
        address: "dana@clinic.example".to_owned(),
        language: "en".to_owned(),
        code: code.to_owned(),
    };
    assert_eq!(bench.order(&stranger, mail("4d1f-a93c-77e0")), denied(Denial::NotMember));
    assert_eq!(bench.order(&school, mail("https://shop.example")), denied(Denial::Illegal));
    for _ in 0..MAIL_CODES_PER_DAY {
        assert!(matches!(bench.next(&school, mail("4d1f-a93c-77e0")), Next::SendCode { .. }));
    }
    assert_eq!(bench.order(&school, mail("4d1f-a93c-77e0")), denied(Denial::Busy));
}
