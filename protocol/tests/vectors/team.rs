//! How contracts stand: 26 situations, each the same in whatever order its parts come.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    credential::{CONTEXT_V2, Format, Signer, TrustList, Verifier, issuing, status::Purpose},
    growth::{Gain, Need},
    id::Id,
    inquiry::Nonce,
    key::{Did, SecretKey},
    signed::Signed,
    skill::{Level, SkillId, Tier},
    team::{
        Agree, Contract, ContractDraft, Finish, Held, Join, Mark, Outcome, Part, Proof, Roster, Seat, State,
        TeamResult, Why,
    },
    time::Timestamp,
};
use serde::Deserialize;
use serde_json::{Value, json};

use super::{Case, fixtures::*, hex, unhex};

const SECURITY: &str = "urn:knackmesh:skill:cloud-security";
const LEADING: &str = "urn:knackmesh:skill:project-lead";

/// A credential as a case states it: already verified.
#[derive(Deserialize)]
struct Stated {
    issuer: Did,
    subject: Did,
    skills: BTreeMap<SkillId, Level>,
    until: Timestamp,
    /// Its place in its issuer's status list.
    place: u64,
}

#[derive(Deserialize)]
struct StatedList {
    issuer: Did,
    as_of: Timestamp,
    set: BTreeMap<u64, Purpose>,
}

pub fn outcome(case: &Value) -> Value {
    let statements: Vec<Part> = case["statements"].as_array().unwrap().iter().map(part).collect();
    stands(case, statements.iter())
}

fn part(stated: &Value) -> Part {
    let (kind, bytes) = stated.as_object().unwrap().iter().next().unwrap();
    let bytes = unhex(bytes);
    match kind.as_str() {
        "join" => Part::Join(Signed::decode(&bytes).unwrap()),
        "roster" => Part::Roster(Signed::decode(&bytes).unwrap()),
        "finish" => Part::Finish(Signed::decode(&bytes).unwrap()),
        "result" => Part::Result(Signed::decode(&bytes).unwrap()),
        "agree" => Part::Agree(Signed::decode(&bytes).unwrap()),
        "outcome" => Part::Outcome(String::from_utf8(bytes).unwrap()),
        other => panic!("no statement {other}"),
    }
}

fn stands<'a>(case: &Value, statements: impl Iterator<Item = &'a Part>) -> Value {
    let contract: Signed<Contract> = Signed::decode(&unhex(&case["contract"])).unwrap();
    let mut held = Held::new(contract);
    let nobody = TrustList::default();
    for part in statements {
        // A roster by somebody else is nothing.
        let _ = held.take(part, &Verifier::new(now(), &nobody));
    }
    let credentials: BTreeMap<String, Stated> = read(case, "credentials");
    let lists: Vec<StatedList> = read(case, "status_lists");
    for (id, stated) in credentials {
        let marks = lists.iter().filter(|list| list.issuer == stated.issuer);
        let mark = |list: &StatedList| Mark {
            list: "list".into(),
            as_of: list.as_of,
            set: list.set.get(&stated.place).cloned(),
        };
        let proof = Proof {
            marks: marks.map(mark).collect(),
            issuer: stated.issuer.clone(),
            subject: stated.subject,
            skills: stated.skills.into_iter().collect(),
            from: None,
            until: Some(stated.until),
        };
        held.prove(id.parse().unwrap(), proof);
    }
    let standing = held.standing(read(case, "now"));
    let outcome = |due: &Outcome| json!({"seat": due.seat, "to": due.to.did()});
    let outcomes: Vec<Value> = standing.outcomes.iter().map(outcome).collect();
    let mut outcome = json!({"state": standing.state, "seats": standing.seats, "outcomes": outcomes});
    if let Some(result) = held.result() {
        outcome["result"] =
            json!({"id": result.id(), "text": result.text(), "levels": [result.level(0), result.level(1)]});
    }
    outcome
}

fn read<T: serde::de::DeserializeOwned>(case: &Value, name: &str) -> T {
    serde_json::from_value(case[name].clone()).unwrap_or_else(|e| panic!("{name}: {e}"))
}

/// The cast: the sponsor, two who fit, one whose credential is her own word, and the issuer.
fn key(who: u8) -> SecretKey {
    SecretKey::from_seed([who; 32])
}

const SPONSOR: u8 = 10;
const LEE: u8 = 11;
const MO: u8 = 12;
const KIM: u8 = 13;
const SCHOOL: u8 = 14;

/// Credentials of the cast, by whom and about whom: skill, level, place in the status list.
const CREDENTIALS: [(u8, u8, u8, &str, u8); 4] = [
    (1, SCHOOL, LEE, SECURITY, 4),
    (2, SCHOOL, MO, LEADING, 4),
    (3, KIM, KIM, SECURITY, 5),
    (4, SCHOOL, MO, LEADING, 2),
];

fn credential_id(number: u8) -> Id {
    Id::of(&[number])
}

fn day(number: u64) -> Timestamp {
    now().plus_ms(number * DAY_MS)
}

pub fn contract_of_two() -> Signed<Contract> {
    let seat = |name: &str, uri: &str, at: u8| Seat {
        name: name.into(),
        needs: vec![Need::new(skill(uri), vec![], level(at), Tier::Issuer).unwrap()],
        gains: vec![Gain { skill: skill(uri), level: level(4) }],
    };
    let draft = ContractDraft {
        sponsor: key(SPONSOR).public(),
        title: "Move the payroll to the cloud".into(),
        seats: vec![seat("security", SECURITY, 3), seat("lead", LEADING, 4)],
        issuers: vec![key(SCHOOL).did()],
        quorum: 2,
        ends: day(90),
        nonce: Nonce([0; 32]),
    };
    Signed::sign(draft.try_into().unwrap(), &key(SPONSOR))
}

pub fn join_of(who: u8, seat: u32, credential: u8) -> Signed<Join> {
    let contract = contract_of_two().id();
    let join = Join::new(contract, key(who).public(), seat, vec![credential_id(credential)]);
    Signed::sign(join.unwrap(), &key(who))
}

pub fn roster_of(sequence: u64, joins: &[&Signed<Join>]) -> Signed<Roster> {
    let mut joins: Vec<Option<Id>> = joins.iter().map(|join| Some(join.id())).collect();
    joins.resize(2, None);
    Signed::sign(Roster::new(&contract_of_two(), sequence, joins).unwrap(), &key(SPONSOR))
}

pub fn finish_of(roster: &Signed<Roster>) -> Signed<Finish> {
    let (contract, sponsor) = (contract_of_two().id(), key(SPONSOR).public());
    Signed::sign(Finish { contract, sponsor, roster: roster.id(), at: day(60) }, &key(SPONSOR))
}

pub fn agree_of(who: u8, finish: &Signed<Finish>) -> Signed<Agree> {
    let agree = Agree { contract: contract_of_two().id(), member: key(who).public(), finish: finish.id() };
    Signed::sign(agree, &key(who))
}

pub fn signed_result(roster: &Signed<Roster>) -> Signed<TeamResult> {
    Signed::sign(result_of(roster, 59, "Early"), &key(SPONSOR))
}

fn result_of(roster: &Signed<Roster>, at_day: u64, text: &str) -> TeamResult {
    let finish = Finish { at: day(at_day), ..finish_of(roster).body().clone() };
    TeamResult::new(finish, text.to_owned(), &BTreeMap::from([(1, level(5))])).unwrap()
}

/// A result, and the agreements of these members.
fn stated(result: &TeamResult, agreed: &[u8]) -> Vec<(&'static str, Vec<u8>)> {
    [agreed_to(result, agreed), vec![("result", Signed::sign(result.clone(), &key(SPONSOR)).encode())]]
        .concat()
}

fn agreed_to(result: &TeamResult, members: &[u8]) -> Vec<(&'static str, Vec<u8>)> {
    let agree = |who: &u8| {
        let agree =
            Agree { contract: contract_of_two().id(), member: key(*who).public(), finish: result.id() };
        ("agree", Signed::sign(agree, &key(*who)).encode())
    };
    members.iter().map(agree).collect()
}

/// A result as format 1 carried it.
fn in_credential(result: &TeamResult) -> Vec<u8> {
    let (sponsor, did) = (key(SPONSOR), key(SPONSOR).did());
    let document = json!({
        "@context": [CONTEXT_V2, "https://www.w3.org/ns/credentials/undefined-terms/v2"],
        "type": ["VerifiableCredential"],
        "issuer": did,
        "credentialSubject": { "id": did, "teamResult": result },
    });
    let document = document.as_object().unwrap().clone();
    let signed = issuing::sign(document, Format::Jcs, &Signer::from(&sponsor), result.finish().at).unwrap();
    signed.text().as_bytes().to_vec()
}

/// What a status list of the school says, and when it was signed.
type List = (u64, &'static [(u8, &'static str)]);

pub fn cases() -> Vec<Case> {
    let (lee, mo) = (join_of(LEE, 0, 1), join_of(MO, 1, 2));
    let (kim, novice) = (join_of(KIM, 0, 3), join_of(MO, 1, 4));
    let both = roster_of(2, &[&lee, &mo]);
    let one = roster_of(1, &[&lee]);
    let other = roster_of(2, &[&lee]);
    let finish = finish_of(&both);
    let joins = || vec![("join", lee.encode()), ("join", mo.encode())];
    let staffed = || [joins(), vec![("roster", both.encode())]].concat();
    let finished = |agreed: &[u8]| {
        let agreed = agreed.iter().map(|who| ("agree", agree_of(*who, &finish).encode()));
        let finish = ("finish", finish.encode());
        staffed().into_iter().chain([finish]).chain(agreed).collect::<Vec<_>>()
    };
    let by_member = {
        let contract = contract_of_two();
        let bytes = Roster::new(&contract, 9, vec![Some(lee.id()), Some(mo.id())]).unwrap();
        // As a member would sign it: the statement names its signer.
        let mut forged = serde_json::to_value(&bytes).unwrap();
        forged["sponsor"] = serde_json::to_value(key(MO).public()).unwrap();
        Signed::<Roster>::sign(serde_json::from_value(forged).unwrap(), &key(MO))
    };
    let good: List = (0, &[]);
    let (late, early) = (result_of(&both, 58, "Late"), result_of(&both, 59, "Two weeks early"));
    let finish_by_mo = Finish { sponsor: key(MO).public(), ..early.finish().clone() };
    let by_mo = TeamResult::new(finish_by_mo, "Flawless".to_owned(), &BTreeMap::new()).unwrap();
    let signed =
        |result: &TeamResult| vec![("finish", Signed::sign(result.finish().clone(), &key(SPONSOR)).encode())];
    let ending = |name, description: &str, parts: &[Vec<(&'static str, Vec<u8>)>]| {
        case(name, description, [staffed(), parts.concat()].concat(), &[good], 61)
    };
    vec![
        ending("result-both-agree", "it succeeded, with that result", &[stated(&early, &[LEE, MO])]),
        ending(
            "result-restated",
            "the newest is asked about, and agreements to two results do not add up",
            &[stated(&late, &[LEE]), stated(&early, &[MO])],
        ),
        ending(
            "result-withdrawn",
            "a finish without a result replaces it",
            &[stated(&early, &[LEE]), vec![("finish", finish.encode())]],
        ),
        ending(
            "result-whose-finish-is-signed",
            "of two that were agreed to, it is the one that counts",
            &[stated(&late, &[LEE, MO]), stated(&early, &[LEE, MO]), signed(&late)],
        ),
        ending(
            "result-of-format-1",
            "a result in a credential counts, with the same id",
            &[agreed_to(&early, &[LEE, MO]), vec![("outcome", in_credential(&early))]],
        ),
        ending(
            "result-by-a-member",
            "only the sponsor states a result",
            &[
                agreed_to(&by_mo, &[LEE, MO]),
                vec![("result", Signed::sign(by_mo.clone(), &key(MO)).encode())],
            ],
        ),
        ending(
            "result-after-the-end",
            "it was not stated in time",
            &[stated(&result_of(&both, 90, "Late"), &[LEE, MO])],
        ),
        case("nobody-yet", "nobody has joined", vec![], &[good], 1),
        case(
            "one-of-two",
            "one of two seats",
            vec![("join", lee.encode()), ("roster", one.encode())],
            &[good],
            1,
        ),
        case(
            "both",
            "both seats; the newer roster counts",
            [joins(), vec![("roster", one.encode()), ("roster", both.encode())]].concat(),
            &[good],
            1,
        ),
        case(
            "a-roster-without-its-join",
            "the roster names a join that is not held",
            vec![("join", lee.encode()), ("roster", both.encode())],
            &[good],
            1,
        ),
        case(
            "a-roster-by-a-member",
            "a member has no say in who has which seat",
            [joins(), vec![("roster", one.encode()), ("roster", by_member.encode())]].concat(),
            &[good],
            1,
        ),
        case(
            "her-own-word-is-no-credential",
            "the contract names whose word counts",
            vec![
                ("join", kim.encode()),
                ("join", mo.encode()),
                ("roster", roster_of(2, &[&kim, &mo]).encode()),
            ],
            &[good],
            1,
        ),
        case(
            "level-too-low",
            "the credential states a lower level",
            vec![
                ("join", lee.encode()),
                ("join", novice.encode()),
                ("roster", roster_of(2, &[&lee, &novice]).encode()),
            ],
            &[good],
            1,
        ),
        case("revoked", "a credential was revoked", staffed(), &[good, (1, &[(1, "revocation")])], 2),
        case("suspended", "a credential is suspended", staffed(), &[good, (1, &[(1, "suspension")])], 2),
        case("reinstated", "and no longer", staffed(), &[(1, &[(1, "suspension")]), (2, &[])], 3),
        case(
            "revoked-and-a-later-list-forgets-it",
            "revoked is revoked for good",
            staffed(),
            &[(1, &[(1, "revocation")]), (2, &[])],
            3,
        ),
        case(
            "revoked-and-an-older-list-hides-it",
            "who shows an older list gains nothing",
            staffed(),
            &[(1, &[(1, "revocation")]), good],
            2,
        ),
        case("time-is-up", "the contract has ended", staffed(), &[good], 90),
        case(
            "two-rosters-of-one-sequence",
            "the sponsor told two members different things: the two rosters are the proof",
            [staffed(), vec![("roster", other.encode())]].concat(),
            &[good],
            1,
        ),
        case("finished-one-agrees", "fewer agreed than must", finished(&[LEE]), &[good], 61),
        case("finished-both-agree", "it succeeded", finished(&[LEE, MO]), &[good], 61),
        case(
            "finished-a-stranger-agrees-too",
            "who is not on the roster has no say",
            finished(&[LEE, KIM]),
            &[good],
            61,
        ),
        case(
            "complete-stays-so",
            "after its end, and after a credential was revoked",
            finished(&[LEE, MO]),
            &[(70, &[(1, "revocation")])],
            100,
        ),
        case(
            "complete-then-the-sponsor-contradicts",
            "what succeeded is final",
            [finished(&[LEE, MO]), vec![("roster", other.encode())]].concat(),
            &[good],
            61,
        ),
    ]
}

fn case(
    name: &'static str,
    description: &str,
    statements: Vec<(&str, Vec<u8>)>,
    lists: &[List],
    at_day: u64,
) -> Case {
    let credential = |(place, issuer, subject, uri, at): &(u8, u8, u8, &str, u8)| {
        let skills = json!({*uri: at});
        let [issuer, subject] = [issuer, subject].map(|who| key(*who).did());
        let stated = json!({"issuer": issuer, "subject": subject, "skills": skills, "until": day(400), "place": place});
        (credential_id(*place).to_string(), stated)
    };
    let list = |(day_number, set): &List| {
        let set: serde_json::Map<String, Value> =
            set.iter().map(|(place, purpose)| (place.to_string(), json!(purpose))).collect();
        json!({"issuer": key(SCHOOL).did(), "as_of": day(*day_number), "set": set})
    };
    let statements: Vec<Value> =
        statements.into_iter().map(|(kind, envelope)| json!({kind: hex(envelope)})).collect();
    let case = json!({
        "description": description,
        "contract": hex(contract_of_two().encode()),
        "statements": statements,
        "credentials": CREDENTIALS.iter().map(credential).collect::<serde_json::Map<_, _>>(),
        "status_lists": lists.iter().map(list).collect::<Vec<_>>(),
        "now": day(at_day),
    });
    (name, case)
}

#[test]
fn the_order_in_which_parts_come_changes_nothing() {
    let mut seed = 28_u64;
    let mut drawn = |below: usize| {
        seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        usize::try_from(seed >> 33).unwrap() % below
    };
    for (name, case) in cases() {
        let expected = outcome(&case);
        let mut statements: Vec<Part> = case["statements"].as_array().unwrap().iter().map(part).collect();
        for _ in 0..50 {
            for at in (1..statements.len()).rev() {
                statements.swap(at, drawn(at + 1));
            }
            // Who hears something twice knows no more.
            let twice = statements.iter().take(2);
            assert_eq!(stands(&case, statements.iter().chain(twice)), expected, "{name}");
        }
    }
}

#[test]
fn each_state_is_reached_by_a_case() {
    let reached: Vec<Value> = cases().iter().map(|(_, case)| outcome(case)["state"].clone()).collect();
    for state in [State::Open, State::Active, State::Suspended, State::Complete, State::Ended, State::Void] {
        assert!(reached.contains(&json!(state)), "{state:?}");
    }
    assert_eq!(serde_json::to_value(Why::SponsorContradicts).unwrap(), "sponsor-contradicts");
    assert_eq!(reached.len(), 26);
}

#[test]
fn a_result_counts_only_as_it_was_agreed_to() {
    let seen = |name: &str| {
        let (_, case) = cases().into_iter().find(|(known, _)| *known == name).unwrap();
        let outcome = outcome(&case);
        (outcome["state"].clone(), outcome["result"]["text"].clone())
    };
    for (name, state, text) in [
        ("result-both-agree", "complete", Some("Two weeks early")),
        ("result-restated", "active", Some("Two weeks early")),
        ("result-withdrawn", "active", None),
        ("result-whose-finish-is-signed", "complete", Some("Late")),
        ("result-of-format-1", "complete", Some("Two weeks early")),
        ("result-by-a-member", "active", None),
        ("result-after-the-end", "active", Some("Late")),
    ] {
        assert_eq!(seen(name), (json!(state), json!(text)), "{name}");
    }
}

#[test]
fn a_result_has_no_text_that_a_member_would_not_be_shown() {
    let finish = finish_of(&roster_of(1, &[])).body().clone();
    for text in ["two\nlines", "well\u{202e}", &"long".repeat(65)] {
        assert!(TeamResult::new(finish.clone(), text.to_owned(), &BTreeMap::new()).is_err(), "{text:?}");
    }
}
