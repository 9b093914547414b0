//! Signing a series: the formula, its edges, and what the holder's peer makes of it.

use knackmesh_protocol::{
    consent::Present,
    credential::{
        Format, Signer, TrustList, Verifier,
        open_badge::{AlignedSkill, Issuance},
    },
    hub::{
        series::{Tombstones, hub_of, signed_at},
        signing::{Plan, SEQUENCE_SPAN, Series, SigningError, extent},
    },
    id::NodeId,
    key::{SecretKey, SigningKey},
    limits::{CLOCK_SKEW_MAX_MS, LEASE_MAX_MS, SERIES_MAX_MS, SERIES_STEP_MS},
    message::Item,
    peer::{Identity, Memory, Peer},
    published::{self, ProofRejection, PublishedProof},
    skill::{Level, SkillId},
    summary::{Content, Terms},
    time::Timestamp,
    vocabulary::Vocabulary,
};

const NOW: Timestamp = Timestamp::from_unix_ms(1_800_000_000_000);
const DAY_MS: u64 = 86_400_000;

fn key(seed: u8) -> SecretKey {
    SecretKey::from_seed([seed; 32])
}

fn view() -> SecretKey {
    key(1)
}

fn day(number: u64) -> Timestamp {
    NOW.plus_ms(number * DAY_MS)
}

fn skill() -> SkillId {
    "urn:skill:sample".parse().unwrap()
}

fn plan(hubs: u8, end: Timestamp) -> Plan {
    let drafted =
        Content::draft(&[], &[(skill(), Level::MIN)], Terms::default(), &Vocabulary::sample(), &view());
    Plan::new(drafted.unwrap().0, (0..hubs).map(|hub| NodeId::of(&key(10 + hub).public())).collect(), end)
}

/// The holder's peer, started at `now` with a series and these items in its memory.
fn restarted(series: &Series, items: Vec<Item>, now: Timestamp) -> Peer {
    let node_id = NodeId::of(&key(3).public());
    let identity = Identity { root: key(2), view: view(), node: key(3), node_id };
    let memory = Memory {
        publication: Some(series.publication(Vec::new())),
        last_sequence: series.tombstones.ceiling(),
        greatest_expiry: series.end(),
        items,
        cells: Vec::new(),
    };
    Peer::new(identity, [0; 32], memory, now)
}

#[test]
fn ninety_days_are_thirty_leases_for_each_hub() {
    let plan = plan(2, day(90));
    let series = plan.sign(&view(), NOW).unwrap();
    assert_eq!(series.leases.len(), 2);
    for ((leases, hub), rank) in series.leases.iter().zip(&plan.hubs).zip(0..) {
        assert_eq!(leases.all().len(), 30);
        for (lease, step) in leases.all().iter().zip(0..) {
            let (lease, issued) = (lease.body(), NOW.plus_ms(1000 + step * SERIES_STEP_MS));
            assert_eq!(
                (lease.issued(), lease.expires()),
                (issued, issued.plus_ms(LEASE_MAX_MS).min(day(90)))
            );
            assert_eq!(lease.sequence(), NOW.unix_ms() + 2 * step + rank);
            assert_eq!((hub_of(lease), lease.present()), (Some(hub), Present::Ask));
            assert!(signed_at(lease).since_ms(NOW) < SEQUENCE_SPAN);
            let (ceiling, until) = extent(lease);
            assert!(ceiling >= series.tombstones.ceiling() && until >= series.end());
        }
        assert!((1..90).all(|number| leases.current(day(number)).is_some()));
        assert!(leases.current(day(90)).is_none());
    }
    assert_eq!(series.tombstones.ceiling(), series.leases[1].last().sequence());
    assert!((0..=90).all(|number| series.tombstones.current(day(number)).is_some()));
}

#[test]
fn a_claim_that_expires_leaves_the_series_without_a_gap_and_the_rest_stays() {
    let (vocabulary, licence) = (Vocabulary::sample(), "urn:skill:licence".parse::<SkillId>().unwrap());
    let claims = [(skill(), Level::MIN), (licence.clone(), Level::MIN)];
    let (content, _) = Content::draft(&[], &claims, Terms::default(), &vocabulary, &view()).unwrap();
    let rest = content.without(&[licence.clone()].into(), &vocabulary).unwrap();
    assert_eq!(rest, plan(1, day(30)).content);
    assert!(rest.without(&[skill()].into(), &vocabulary).is_err());
    let hour = |number: u64| NOW.plus_ms(number * 3_600_000);
    for expiry in (5..30 * 24).step_by(37).map(hour) {
        let mut plan = plan(1, day(30));
        (plan.content, plan.stages) = (content.clone(), vec![(expiry, rest.clone())]);
        let series = plan.sign(&view(), NOW).unwrap();
        assert_eq!(series.end(), day(30));
        for lease in series.leases[0].all().iter().map(|lease| lease.body()) {
            assert!(lease.content().claim(&licence).is_none() || lease.expires() <= expiry);
        }
        for at in (1..30 * 24).map(hour) {
            let lease = series.leases[0].current(at).expect("no gap").body();
            assert!(
                lease.content().claim(&licence).is_some() || expiry <= at.plus_ms(SERIES_STEP_MS + 3_600_000)
            );
        }
    }
}

#[test]
fn the_end_and_the_hubs_are_bounded() {
    let sign = |hubs, end| plan(hubs, end).sign(&view(), NOW).map(|series| series.leases[0].all().len());
    assert_eq!(sign(1, NOW.plus_ms(SERIES_MAX_MS + 1)), Err(SigningError::TooLong));
    assert_eq!(sign(1, NOW.plus_ms(1999)), Err(SigningError::TooShort(NOW.plus_ms(1000))));
    assert_eq!(sign(1, NOW.plus_ms(2000)), Ok(1));
    // A second lease would be shorter than any may be.
    assert_eq!(sign(1, day(3).plus_ms(1999)), Ok(1));
    assert_eq!(sign(1, day(3).plus_ms(2000)), Ok(2));
    assert_eq!(sign(0, day(1)), Err(SigningError::Hubs));
    assert_eq!(sign(3, day(1)), Err(SigningError::Hubs));
}

#[test]
fn a_series_right_after_a_withdrawal_lies_above_its_ceiling() {
    // The ceiling of a member's withdrawal, and that of a direct one.
    for (ahead_ms, is_current_at_once) in [(SEQUENCE_SPAN, true), (2 * CLOCK_SKEW_MAX_MS, false)] {
        let mut plan = plan(1, day(30));
        plan.last_sequence = NOW.unix_ms() + ahead_ms;
        let series = plan.sign(&view(), NOW).unwrap();
        assert_eq!(series.first().sequence(), plan.last_sequence + 1);
        assert_eq!(series.first().is_current(NOW), is_current_at_once);
        assert_eq!((hub_of(series.first()), series.end()), (plan.hubs.first(), day(30)));
    }
    let mut plan = plan(1, day(30));
    plan.last_sequence = u64::MAX;
    assert!(matches!(plan.sign(&view(), NOW), Err(SigningError::TooShort(_))));
}

#[test]
fn a_restored_home_replaces_and_withdraws_what_it_does_not_remember() {
    let forgotten = plan(2, day(90)).sign(&view(), NOW).unwrap();
    let mut plan = plan(1, day(11));
    (plan.last_sequence, plan.greatest_expiry) = (day(10).unix_ms(), day(10).plus_ms(SERIES_MAX_MS));
    let series = plan.sign(&view(), day(10)).unwrap();
    assert!(series.first().sequence() > forgotten.tombstones.ceiling());
    assert!((10..=100).all(|number| series.tombstones.current(day(number)).is_some()));
}

#[test]
fn proofs_are_bound_for_each_lease_and_end_the_series() {
    let (issuer, copy) = (SigningKey::from(key(4)), SigningKey::from(key(5)));
    let issuance = Issuance {
        nonce: [9; 16],
        issuer: issuer.did(),
        issuer_name: None,
        subject: copy.did(),
        name: "Sample course".into(),
        description: "A sample.".into(),
        criteria: None,
        skills: vec![AlignedSkill { skill: skill(), label: "A skill".into(), framework: None }],
        level: Level::MIN,
        valid_from: NOW.minus_ms(DAY_MS),
        valid_until: Some(day(20)),
        offsets: Default::default(),
        status: Vec::new(),
    };
    let credential = issuance.sign(&Signer::of_key(issuer), Format::SdJwt, NOW.minus_ms(DAY_MS)).unwrap();
    let proof = PublishedProof::bind(&credential, &[skill()], &copy, &view().public(), NOW).unwrap();
    assert_eq!(PublishedProof::parse(&proof).unwrap().holder(), Some(key(5).public()));
    let verified = credential.verified(&Verifier::new(NOW, &TrustList::default())).unwrap();
    let drafted = Content::draft(&[verified], &[], Terms::default(), &Vocabulary::sample(), &view());
    let mut plan = plan(1, day(90));
    plan.content = drafted.unwrap().0.with_proofs(vec![(proof, vec![skill()])]).unwrap();
    assert_eq!(plan.sign(&view(), NOW), Err(SigningError::Proof(ProofRejection::Unbound)));

    plan.proof_keys = vec![key(2).into(), copy];
    let series = plan.sign(&view(), NOW).unwrap();
    assert_eq!((series.end(), series.leases[0].all().len()), (day(20), 7));
    for lease in series.leases[0].all() {
        assert_eq!((lease.body().content().proofs().len(), published::verify(lease.body())), (1, Ok(())));
    }
}

#[test]
fn the_holder_stays_published_until_the_series_ends_or_is_withdrawn() {
    let series = plan(2, day(90)).sign(&view(), NOW).unwrap();
    let end = |peer: &Peer| peer.publication().map(|publication| publication.summary.body().expires());
    assert_eq!(end(&restarted(&series, Vec::new(), day(40))), Some(day(90)));
    assert_eq!(end(&restarted(&series, Vec::new(), day(90))), None);
    let of_standby = Item::Summary(series.leases[1].current(day(89)).unwrap().clone());
    assert_eq!(end(&restarted(&series, vec![of_standby], day(89))), Some(day(90)));
    let hidden = Item::Tombstone(series.tombstones.current(day(40)).unwrap().clone());
    assert_eq!(end(&restarted(&series, vec![hidden], day(40))), None);
    let of_a_copy = plan(1, day(60)).sign(&view(), day(39)).unwrap().leases[0].all()[0].clone();
    assert_eq!(end(&restarted(&series, vec![Item::Summary(of_a_copy)], day(40))), None);

    let mut peer = restarted(&series, Vec::new(), day(1));
    peer.withdraw_series(day(1), &Tombstones::sign(&view(), NOW.unix_ms() - 1, day(1), day(90)));
    assert_eq!(end(&peer), Some(day(90)), "the tombstones of an earlier series");
    peer.withdraw_series(day(1), &series.tombstones);
    assert_eq!(end(&peer), None);
}
