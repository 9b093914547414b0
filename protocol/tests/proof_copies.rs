//! Copies in a summary: what they prove, what they give away, and how many fit.

use std::collections::BTreeSet;

use knackmesh_protocol::{
    consent::{Consent, Present},
    copies::{GetCopies, Original},
    credential::{
        Credential, Format, Known, Signer, TrustEntry, TrustList, Verifier,
        copy::{self, CopyLists, Template},
        open_badge::{AlignedSkill, Issuance},
        status::{Purpose, StatusEntry, StatusList},
        token_status::Reference,
    },
    hub::mirror::verify_copy,
    id::NodeId,
    key::SecretKey,
    limits::{CONSENT_BYTES_MAX, COPY_KEYS_MAX, STATUS_ENTRIES_MIN, SUMMARY_BYTES_MAX},
    published::{self, Attachable, ProofState, Published, PublishedProof},
    request::TypedRequest,
    signed::Signed,
    skill::{Level, SkillId},
    summary::{Content, Reach, Selection, Summary, Terms},
    time::Timestamp,
    vocabulary::{Vocabulary, licence},
};
use proptest::prelude::*;

const NOW: Timestamp = Timestamp::from_unix_ms(1_790_000_123_456);
const DAY_MS: u64 = 86_400_000;
const BASE: &str = "https://hub.sample-guild.example/status/0123456789abcdef0123456789abcdef";
const PLACE: u64 = 77_777;
const LICENCE: &str = "Registered Nurse licence (RN)";

fn key(n: u8) -> SecretKey {
    SecretKey::from_seed([n; 32])
}

fn school() -> Signer {
    (&key(1)).into()
}

fn esco(n: usize) -> SkillId {
    format!("http://data.europa.eu/esco/skill/00000000-0000-0000-0000-{n:012}").parse().unwrap()
}

fn list() -> String {
    format!("{BASE}/copy-0123abcd-1")
}

/// A revocable certificate. Without a title it is named after its skills, and its name is no claim.
fn certificate(title: Option<&str>, skills: &[SkillId]) -> Credential {
    let aligned = |skill: &SkillId| AlignedSkill {
        skill: skill.clone(),
        label: "Sample skill".into(),
        framework: None,
    };
    let list = format!("{BASE}/revocation-0123abcd-1");
    let issuance = Issuance {
        nonce: [9; 16],
        issuer: key(1).did(),
        issuer_name: Some("Sample School".into()),
        subject: key(2).did(),
        name: title.unwrap_or("Sample skill").into(),
        description: "Passed.".into(),
        criteria: None,
        skills: skills.iter().map(aligned).collect(),
        level: Level::try_from(4).unwrap(),
        valid_from: NOW.minus_ms(40 * DAY_MS),
        valid_until: Some(NOW.plus_ms(400 * DAY_MS)),
        offsets: Default::default(),
        status: vec![StatusEntry { list, index: PLACE, size: 1, purpose: Purpose::Revocation }],
    };
    issuance.sign(&school(), Format::Jcs, NOW).unwrap()
}

fn copies(original: &Credential, view: &SecretKey, slot: usize) -> Vec<Attachable> {
    let (bound, template) = (copy::key(view, original.id()), Template::of(original, NOW).unwrap());
    let status = Reference::new(list(), CopyLists::of(&key(1)).index(PLACE, slot));
    let accept = |text: String| {
        let copy =
            template.accept(&text, bound.public(), &Verifier::new(NOW, &TrustList::default())).unwrap();
        Attachable::new(copy, bound.clone().into(), None)
    };
    template.sign(bound.public(), Some(&status), &school()).unwrap().into_iter().map(accept).collect()
}

/// The claims of these certificates and further self-declared ones, `claims` in all.
fn content(originals: &[Credential], claims: usize, view: &SecretKey) -> Content {
    let (vocabulary, nobody) = (Vocabulary::sample(), TrustList::default());
    let bits = knackmesh_protocol::credential::bitstring::Bitstring::new(STATUS_ENTRIES_MIN, 1).unwrap();
    let (url, issuer) = (format!("{BASE}/revocation-0123abcd-1"), key(1).did());
    let list = knackmesh_protocol::credential::status::Publication {
        url: &url,
        issuer: &issuer,
        purpose: &Purpose::Revocation,
        bits: &bits,
        valid_from: NOW,
        valid_until: None,
        ttl_ms: None,
    };
    let list =
        knackmesh_protocol::credential::issuing::sign(list.document(), Format::Jcs, &school(), NOW).unwrap();
    let known = knowing(&url, list.text());
    let verifier = Verifier::new(NOW, &nobody).knowing(&known);
    let verified: Vec<_> = originals.iter().map(|one| one.clone().verified(&verifier).unwrap()).collect();
    let backed: usize =
        originals.iter().map(|one| one.skills().len() + usize::from(one.name_claim().is_some())).sum();
    let bare: Vec<_> = (backed..claims).map(|n| (esco(100 + n), Level::MAX)).collect();
    let mut selection = Selection::new(&verified, &bare, &vocabulary, view);
    verified.iter().for_each(|one| selection.add_name(one, view));
    selection.content(Terms::default(), &vocabulary).unwrap().0
}

fn knowing(url: &str, text: &str) -> Known {
    let mut known = Known::new();
    known.status_lists.insert(StatusList::verify(text, Some((url, NOW)), &known.documents).unwrap()).unwrap();
    known
}

fn summary(content: Content, view: &SecretKey) -> Summary {
    let consent = Consent::give(view.public(), content, Present::Ask, NOW, DAY_MS).unwrap();
    let (reach, consent) = (Reach::Direct(NodeId::of(&key(8).public())), Signed::sign(consent, view));
    assert!(consent.bytes().len() <= CONSENT_BYTES_MAX);
    Summary::new(&consent, NOW.unix_ms(), reach, NOW).unwrap()
}

fn published(originals: &[Credential], claims: usize, view: &SecretKey, slot: usize) -> Summary {
    let copies: Vec<_> = originals.iter().flat_map(|one| copies(one, view, slot)).collect();
    let summary =
        summary(published::attach(content(originals, claims, view), &copies, &view.public(), NOW).0, view);
    assert_eq!(published::verify(&summary), Ok(()));
    assert!(Signed::sign(summary.clone(), view).bytes().len() <= SUMMARY_BYTES_MAX);
    summary
}

#[test]
fn an_old_list_proves_a_course_of_a_vouched_issuer_while_it_is_valid() {
    use ProofState::{Failed, Proven, StatusUnknown};
    let mut listed = TrustList::default();
    listed.add(key(1).did(), TrustEntry::default()).unwrap();
    let vouched = listed.clone().with_dated_status([key(1).did()].into());
    let mut distrusted = vouched.clone();
    distrusted.add(key(1).did(), TrustEntry { distrusted: true, ..TrustEntry::default() }).unwrap();
    let [course, nurse] = [esco(1), licence::credential_id(LICENCE).unwrap()]
        .map(|skill| published(&[certificate(None, &[skill])], 1, &key(3), 0));
    let state = |summary: &Summary, trust: &TrustList, signer: u8, revoked: &[u64], days: u64| {
        let (period, mut known) = ([NOW, NOW.plus_ms(180 * DAY_MS)], Known::new());
        let text =
            CopyLists::of(&key(1)).sign(&list(), [revoked, &[]], &(&key(signer)).into(), period).unwrap();
        known.status_lists.insert(verify_copy(&text, &list()).unwrap()).unwrap();
        Published::of(summary, &Verifier::new(NOW.plus_ms(days * DAY_MS), trust).knowing(&known)).claims()[0]
            .state
    };
    assert_eq!(
        [2, 179, 180].map(|days| state(&course, &vouched, 1, &[], days)),
        [Proven, Proven, StatusUnknown]
    );
    assert_eq!([0, 2].map(|days| state(&nurse, &vouched, 1, &[], days)), [Proven, StatusUnknown]);
    assert_eq!([&listed, &distrusted].map(|trust| state(&course, trust, 1, &[], 2)), [StatusUnknown; 2]);
    assert_eq!(state(&course, &vouched, 1, &[PLACE], 2), Failed);
    assert_eq!(state(&course, &vouched, 7, &[], 0), StatusUnknown, "a copy speaks only for its signer");
}

#[test]
fn four_certificates_fit_among_twenty_claims_and_a_licence_comes_first() {
    let mut originals: Vec<_> = (0..4).map(|n| certificate(None, &[esco(n)])).collect();
    let four = published(&originals, 20, &key(3), 0);
    assert_eq!((four.content().claims().len(), four.content().proofs().len()), (20, 4));
    assert!(four.content().proofs().iter().all(|proof| proof.len() <= 1300));

    let licence = licence::credential_id(LICENCE).unwrap();
    originals.extend([certificate(None, &[esco(4)]), certificate(Some(LICENCE), &[esco(5)])]);
    let six = published(&originals, 20, &key(3), 0);
    assert!((3..6).contains(&six.content().proofs().len()));
    assert_eq!(six.content().claim(&licence).unwrap().proof(), Some(0));
}

#[test]
fn four_titled_certificates_fit_among_twenty_claims() {
    let titles = ["Wound Course", "Night Care", "Hygiene Update", "Mentor Training"];
    let originals: Vec<_> =
        (0..).zip(titles).map(|(n, title)| certificate(Some(title), &[esco(n)])).collect();
    let summary = published(&originals, 20, &key(3), 0);
    let claims = summary.content().claims();
    assert_eq!((claims.len(), claims.iter().filter(|claim| claim.proof().is_some()).count()), (20, 8));
}

#[test]
fn a_full_summary_is_within_its_bound_whatever_its_policy() {
    let (view, originals): (_, Vec<_>) = (key(3), (0..8).map(|n| certificate(None, &[esco(n)])).collect());
    let content = published(&originals, 20, &view, 0).content().clone();
    let consent = Consent::give(view.public(), content.clone(), Present::VerifiedOrg, NOW, DAY_MS).unwrap();
    let (consent, reach) = (Signed::sign(consent, &view), Reach::Direct(NodeId::of(&key(8).public())));
    let summary = Signed::sign(Summary::new(&consent, u64::MAX >> 1, reach, NOW).unwrap(), &view);
    let overhead =
        summary.bytes().len().max(consent.bytes().len()) - knackmesh_protocol::wire::encode(&content).len();
    assert!(overhead <= 232, "{overhead}");
}

#[test]
fn a_skill_that_is_left_out_is_not_in_the_proof() {
    let (original, view) = (certificate(Some("Wound Course"), &[esco(1), esco(2)]), key(3));
    let all = content(std::slice::from_ref(&original), 5, &view);
    let rest = all.without(&BTreeSet::from([esco(2)]), &Vocabulary::sample()).unwrap();
    let (rest, _) = published::attach(rest, &copies(&original, &view, 0), &view.public(), NOW);
    let shown = PublishedProof::parse(&rest.proofs()[0]).unwrap();
    assert_eq!(shown.skills().len(), 2);
    assert!(shown.skills().iter().all(|one| one.skill != esco(2)));
    assert_eq!(published::verify(&summary(rest, &view)), Ok(()));
}

#[test]
fn two_pseudonyms_share_no_key_salt_id_or_status_index() {
    let original = certificate(Some("Wound Course"), &[esco(1), esco(2)]);
    let parts = |view: u8, slot| -> BTreeSet<String> {
        let of = |one: &Attachable| {
            let (copy, stated) = (&one.credential, one.credential.statements());
            assert!(!format!("{stated:?}").contains(key(2).did().as_str()) && !stated.contains_key("id"));
            let values = [&stated["cnf"], &stated["status"]["status_list"]["idx"]].map(ToString::to_string);
            let pieces =
                copy.text().split(['~', '.']).skip(1).filter(|piece| !piece.is_empty()).map(str::to_owned);
            pieces.chain(values).chain([copy.id().to_string()]).collect::<Vec<_>>()
        };
        copies(&original, &key(view), slot).iter().flat_map(of).collect()
    };
    assert_eq!(parts(3, 0).intersection(&parts(4, 1)).next(), None);
    let copy = &copies(&original, &key(3), 0)[0].credential;
    assert_eq!(copy.valid_from().unwrap().to_rfc3339_seconds(), "2026-08-01T00:00:00Z");
    assert_eq!(copy.valid_until().unwrap().unix_ms() % DAY_MS, 0);
}

#[test]
fn a_copy_of_another_pseudonym_or_an_altered_one_is_refused() {
    let (original, view) = (certificate(None, &[esco(1)]), key(3));
    let genuine = published(std::slice::from_ref(&original), 3, &view, 0).content().clone();
    assert_eq!(published::verify(&summary(genuine.clone(), &key(4))).unwrap_err().code(), "proof-other-view");

    let bound = copy::key(&view, original.id());
    let status = Reference::new(list(), 1);
    let forged =
        Template::of(&original, NOW).unwrap().sign(bound.public(), Some(&status), &(&key(5)).into()).unwrap();
    let forged = Attachable::new(Credential::parse(&forged[0]).unwrap(), bound.into(), None);
    let (forged, _) =
        published::attach(genuine.with_proofs(Vec::new()).unwrap(), &[forged], &view.public(), NOW);
    assert_eq!(published::verify(&summary(forged, &view)).unwrap_err().code(), "proof-issuer-signature");
}

#[test]
fn revoking_or_suspending_the_original_ends_the_copies_in_every_slot() {
    let (original, nobody) = (certificate(None, &[esco(1)]), TrustList::default());
    for slot in 0..COPY_KEYS_MAX {
        let summary = published(std::slice::from_ref(&original), 3, &key(3), slot);
        let state = |marks: [&[u64]; 2], now| {
            let text = CopyLists::of(&key(1))
                .sign(&list(), marks, &school(), [NOW, NOW.plus_ms(30 * DAY_MS)])
                .unwrap();
            Published::of(&summary, &Verifier::new(now, &nobody).knowing(&knowing(&list(), &text))).claims()
                [0]
            .state
        };
        assert_eq!(state([&[PLACE - 1, PLACE + 1], &[]], NOW), ProofState::Proven);
        assert_eq!(state([&[PLACE], &[]], NOW), ProofState::Failed);
        assert_eq!(state([&[], &[PLACE]], NOW), ProofState::Failed);
        assert_eq!(state([&[], &[]], NOW.plus_ms(2 * DAY_MS)), ProofState::StatusUnknown);
    }
}

#[test]
fn no_two_copies_share_an_entry() {
    let lists = CopyLists::of(&key(1));
    let mut is_taken = vec![false; STATUS_ENTRIES_MIN as usize * COPY_KEYS_MAX];
    for (index, slot) in
        (0..STATUS_ENTRIES_MIN).flat_map(|index| (0..COPY_KEYS_MAX).map(move |slot| (index, slot)))
    {
        assert!(!std::mem::replace(&mut is_taken[lists.index(index, slot) as usize], true));
    }
}

#[test]
fn a_holder_accepts_only_the_copy_that_she_expects() {
    let (original, bound, nobody) = (certificate(None, &[esco(1)]), key(6).public(), TrustList::default());
    let template = Template::of(&original, NOW).unwrap();
    let accepts = |of: &Template, key, list: String| {
        let text = of.sign(key, Some(&Reference::new(list, 1)), &school()).unwrap().remove(0);
        template.accept(&text, bound, &Verifier::new(NOW, &nobody)).is_some()
    };
    assert!(accepts(&template, bound, list()));
    assert!(!accepts(&template, key(2).public(), list()), "bound to her DID");
    assert!(
        !accepts(&template, bound, "https://school.example/maren/1".to_owned()),
        "with a list of its own"
    );
    let named = Template::of(&certificate(Some("Maren Sample"), &[esco(1)]), NOW).unwrap();
    assert!(!accepts(&named, bound, list()), "with her name");
    assert!(Template::of(&original, NOW.plus_ms(400 * DAY_MS)).is_none());
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn a_changed_request_or_copy_is_refused_or_another_one(at: prop::sample::Index, flip in 1..=127_u8) {
        let (original, bound) = (certificate(None, &[esco(1)]), key(6).public());
        let request = GetCopies::new(bound, Original::Credential("{}".to_owned()));
        let mut bytes = request.to_request();
        *at.get_mut(&mut bytes) ^= flip;
        prop_assert_ne!(GetCopies::from_request(&bytes), Some(request));

        let template = Template::of(&original, NOW).unwrap();
        let mut text = template.sign(bound, Some(&Reference::new(list(), 1)), &school()).unwrap().remove(0).into_bytes();
        *at.get_mut(&mut text) ^= flip;
        let text = String::from_utf8(text).unwrap();
        prop_assert!(template.accept(&text, bound, &Verifier::new(NOW, &TrustList::default())).is_none());
    }
}
