//! A summary of format 1. Its last claims were the introduction, the area and the hours, and its headline ended with
//! the own words. That of an application had a back-dated lease, and a false claim in place of a missing profile.
//!
//! Specification: `spec/stored-forms.md`, "Summaries".

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::{Format2, inquiry::NO_PROFILE};
use crate::{
    consent::Present,
    id::Id,
    key::PublicKey,
    keywords::OwnWords,
    limits::{CLAIMS_MAX, LEASE_MAX_MS, LEASE_MIN_MS, SUMMARY_BYTES_MAX},
    percent,
    place::{Area, Hours},
    signed::Signed,
    skill::{Level, Rating, SkillId},
    summary::{
        Applicant, CAREER_URI, Claim, Content, ContentDraft, Details, INTRODUCTION_URI, Introduction, Reach,
        Summary, SummaryDraft, SummaryError, Terms,
    },
    time::Timestamp,
    wire,
};

/// The claims of an introduction: a career stage, and four parts of the text.
const INTRODUCTION_CLAIMS: usize = 5;
/// How a body begins: it is a map of eight fields.
const HEAD: u8 = 0xa8;

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Summary1 {
    view: PublicKey,
    sequence: u64,
    issued: Timestamp,
    expires: Timestamp,
    content: Content1,
    reach: Reach,
    present: Present,
    consent: Id,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Content1 {
    claims: Vec<Claim>,
    headline: String,
    terms: Terms,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    proofs: Vec<String>,
}

pub(crate) fn lift(bytes: &[u8]) -> Option<Summary> {
    wire::decode::<Summary1>(bytes, SUMMARY_BYTES_MAX).ok()?.lift()
}

/// The same for a body that was checked before. A search reads many, so each is decoded once, whatever its format.
pub(crate) fn lift_kept(bytes: &[u8]) -> Option<Summary> {
    if bytes.starts_with(&[HEAD]) { wire::decode_kept::<Summary1>(bytes).ok()?.lift() } else { None }
}

impl Summary1 {
    fn lift(self) -> Option<Summary> {
        let Summary1 { view, sequence, issued, expires, content, reach, present, consent } = self;
        let content = content.lift()?;
        let mut draft = SummaryDraft {
            format: Format2,
            view,
            sequence,
            issued,
            expires,
            content,
            reach,
            present,
            consent,
            application: None,
            card: false,
        };
        if sequence <= 1 && expires.since_ms(issued) == LEASE_MIN_MS {
            let signed = issued.plus_ms(LEASE_MAX_MS);
            draft.application = Some(if sequence == 0 { Applicant::Node } else { Applicant::Member });
            (draft.sequence, draft.issued, draft.expires) = (0, signed, signed);
            if matches!(draft.content.claims(), [only] if only.skill().as_str() == NO_PROFILE) {
                draft.content = Content::default();
            }
        }
        draft.try_into().ok()
    }
}

impl Content1 {
    pub(super) fn lift(self) -> Option<Content> {
        let Content1 { claims, headline, terms, proofs } = self;
        // The bounds on claims and on the headline included what was hidden in them.
        let literal = ContentDraft { claims, headline, terms, proofs, details: Details::default() };
        lift_content(literal.try_into().ok()?).ok()
    }
}

/// What a content of format 1 means that was stored outside a statement, and has been read literally.
///
/// # Errors
/// When what remains is not legal.
pub fn lift_content(literal: Content) -> Result<Content, SummaryError> {
    let ContentDraft { mut claims, headline, terms, proofs, .. } = ContentDraft::from(literal);
    let hours = take_last(&mut claims, Hours::of_id);
    let area = take_last(&mut claims, Area::of_id);
    let part = || take_last(&mut claims, |id| is_of_introduction(id).then(|| id.clone()));
    let mut parts: Vec<SkillId> = std::iter::from_fn(part).take(INTRODUCTION_CLAIMS).collect();
    parts.reverse();
    for claim in claims.iter_mut().filter(|one| one.backing().is_none()) {
        let rating = Rating::of_former(claim.skill(), Some(claim.counted_level()));
        *claim = Claim::bare(claim.skill().clone(), rating);
    }
    let (labels, words) = split(&headline).unwrap_or_else(|| (headline.as_str(), OwnWords::default()));
    let details = Details { area, hours, introduction: introduction(&parts), words, ..Details::default() };
    ContentDraft { claims, headline: labels.to_owned(), terms, proofs, details }.try_into()
}

/// Whether a summary was signed in format 1.
pub fn is_lifted(summary: &Signed<Summary>) -> bool {
    summary.bytes().starts_with(&[HEAD])
}

/// Those of the holder's `own` claims that a lifted content lacks, if format 1 had no room for them all.
pub fn crowded_out(content: &Content, mut own: BTreeSet<SkillId>) -> BTreeSet<SkillId> {
    own.retain(|skill| content.claim(skill).is_none());
    let hidden = ContentDraft::from(content.clone()).details.as_claims().len();
    if hidden > 0 && content.claims().len() + hidden + own.len() > CLAIMS_MAX { own } else { BTreeSet::new() }
}

/// Whether an id stood for a part of an introduction, an area or hours. Some inquiries name these among their skills.
pub(super) fn is_detail_claim(id: &SkillId) -> bool {
    is_of_introduction(id) || Area::of_id(id).is_some() || Hours::of_id(id).is_some()
}

fn is_of_introduction(id: &SkillId) -> bool {
    [CAREER_URI, INTRODUCTION_URI].iter().any(|prefix| id.as_str().starts_with(prefix))
}

/// Removes the last claim if it is bare and `read` knows it. The first claim was always a skill.
fn take_last<T>(claims: &mut Vec<Claim>, read: impl Fn(&SkillId) -> Option<T>) -> Option<T> {
    let [_, .., last] = claims.as_slice() else { return None };
    let value =
        read(last.skill()).filter(|_| last.backing().is_none() && last.level() == Some(Level::MIN))?;
    claims.pop();
    Some(value)
}

/// An unknown stage and a damaged text are left out.
fn introduction(ids: &[SkillId]) -> Introduction {
    let career = ids.iter().find_map(|id| id.as_str().strip_prefix(CAREER_URI)?.parse().ok());
    let parts = ids.iter().filter_map(|id| id.as_str().strip_prefix(INTRODUCTION_URI));
    let encoded: Option<String> =
        (1..).zip(parts).map(|(number, part)| part.strip_prefix(&format!("{number}:"))).collect();
    let text = encoded.and_then(|text| percent::decode(&text.replace('+', " "))).unwrap_or_default();
    Introduction::new(&text, career).or_else(|_| Introduction::new("", career)).unwrap_or_default()
}

/// A headline's labels, and the own words at its end: `cook, [Chef; Baker|HACCP]`.
fn split(headline: &str) -> Option<(&str, OwnWords)> {
    let (labels, own) = headline.strip_suffix(']')?.rsplit_once('[')?;
    let labels = if labels.is_empty() { labels } else { labels.strip_suffix(", ")? };
    let list = |text: &str| text.split_terminator("; ").map(str::to_owned).collect();
    let (titles, keywords) = own.split_once('|')?;
    Some((labels, OwnWords::exactly(list(titles), list(keywords)).ok()?))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use proptest::prelude::*;

    use super::*;
    use crate::{
        consent::Consent, id::NodeId, key::SecretKey, limits::LEASE_MAX_MS, signed::Statement,
        summary::CareerStage, text::is_visible,
    };

    const IDS: [&str; 6] = [
        "urn:skill:bake",
        "urn:knackmesh:career:senior",
        "urn:knackmesh:intro:1:I+bake+Br%C3%B6t",
        "urn:knackmesh:intro:2:chen.",
        "urn:knackmesh:area:715-595",
        "urn:knackmesh:hours:part-time",
    ];
    const HEADLINE: &str = "bake, [Night Baker; Cook|C++; S/4HANA]";

    fn content(ids: &[&str], headline: &str) -> Content1 {
        let claims = ids.iter().map(|id| Claim::bare(SkillId::known((*id).to_owned()), Level::MIN)).collect();
        Content1 { claims, headline: headline.to_owned(), terms: Terms::default(), proofs: Vec::new() }
    }

    fn body(content: Content1) -> Vec<u8> {
        let view = SecretKey::from_seed([1; 32]).public();
        wire::encode(&Summary1 {
            view,
            sequence: 1,
            issued: Timestamp::EPOCH,
            expires: Timestamp::EPOCH.plus_ms(LEASE_MAX_MS),
            content,
            reach: Reach::Direct(NodeId::of(&view)),
            present: Present::Ask,
            consent: Id([0; 32]),
        })
    }

    /// The content of a summary that was signed today and has travelled.
    fn signed_again(content: Content) -> Content {
        let key = SecretKey::from_seed([1; 32]);
        let consent =
            Consent::give(key.public(), content, Present::Ask, Timestamp::EPOCH, LEASE_MAX_MS).unwrap();
        let consent = Signed::<Consent>::decode(&Signed::sign(consent, &key).encode()).unwrap();
        let summary = Summary::new(&consent, 1, Reach::Direct(NodeId::of(&key.public())), Timestamp::EPOCH);
        let signed = Signed::<Summary>::decode(&Signed::sign(summary.unwrap(), &key).encode()).unwrap();
        assert_eq!(Summary::decode_kept(signed.bytes()).as_ref(), Ok(signed.body()));
        assert_eq!(lift(signed.bytes()), None);
        signed.body().content().clone()
    }

    #[test]
    fn claims_and_the_headline_become_fields() {
        let bytes = body(content(&IDS, HEADLINE));
        let summary = lift(&bytes).unwrap();
        assert_eq!(Summary::decode_kept(&bytes).as_ref(), Ok(&summary));
        let lifted = summary.content();
        assert_eq!((lifted.claims().len(), lifted.headline()), (1, "bake"));
        assert_eq!((lifted.area(), lifted.hours()), ("715-595".parse().ok(), Some(Hours::PartTime)));
        assert_eq!(
            lifted.introduction(),
            &Introduction::new("I bake Brötchen.", Some(CareerStage::Senior)).unwrap()
        );
        assert_eq!(Vec::from_iter(lifted.own_words().iter()), ["Night Baker", "Cook", "C++", "S/4HANA"]);
        assert_eq!(&signed_again(lifted.clone()), lifted);
        assert_eq!(lifted.headline_with_words(), HEADLINE);
    }

    #[test]
    fn a_self_declared_level_3_may_be_invented_and_is_dropped() {
        let mut former = content(&[], "");
        let claim =
            |n: u8| Claim::bare(SkillId::known(format!("urn:skill:{n}")), Level::try_from(n).unwrap());
        former.claims = [4, 3, 2].map(claim).into();
        let lifted = lift(&body(former)).unwrap();
        let levels = lifted.content().claims().iter().map(|claim| claim.level().map(Level::get));
        assert_eq!(Vec::from_iter(levels), [Some(4), None, Some(2)]);
    }

    #[test]
    fn in_format_2_the_same_claims_and_headline_stay_what_they_are() {
        let literal: Content = wire::decode_kept(&wire::encode(&content(&IDS, HEADLINE))).unwrap();
        let typed = signed_again(literal);
        assert_eq!((typed.claims().len(), typed.headline()), (IDS.len(), HEADLINE));
        assert_eq!((typed.area(), typed.hours()), (None, None));
        assert!(typed.introduction().is_empty() && typed.own_words().is_empty());
    }

    #[test]
    fn a_back_dated_lease_was_an_application() {
        let mut former: Summary1 = wire::decode_kept(&body(content(&[NO_PROFILE], "no-profile"))).unwrap();
        assert_eq!(lift(&wire::encode(&former)).unwrap().application(), None);
        former.expires = Timestamp::EPOCH.plus_ms(LEASE_MIN_MS);
        for (sequence, applicant) in [(0, Applicant::Node), (1, Applicant::Member)] {
            former.sequence = sequence;
            let summary = lift(&wire::encode(&former)).unwrap();
            assert_eq!((summary.application(), summary.content()), (Some(applicant), &Content::default()));
            assert_eq!(summary.issued(), Timestamp::EPOCH.plus_ms(LEASE_MAX_MS));
        }
    }

    #[test]
    fn the_bounds_of_format_1_hold() {
        let skills: Vec<String> = (0..CLAIMS_MAX).map(|n| format!("urn:skill:{n}")).collect();
        let ids: Vec<&str> = skills.iter().map(String::as_str).chain([IDS[4]]).collect();
        assert!(lift(&body(content(&ids, ""))).is_none() && lift(&body(content(&ids[1..], ""))).is_some());
        let alone = content(&IDS[4..5], "").lift().unwrap();
        assert_eq!((alone.claims().len(), alone.area()), (1, None));
        for label in ["cook, SQL", "a [b]", "a[b|c]", "[<b>|c]", "[|=1+1]", "[a; b; c; d|]"] {
            assert_eq!(split(label), None);
        }
    }

    #[test]
    fn a_claim_was_crowded_out_only_of_a_full_summary() {
        let ids = [IDS[0], IDS[1], IDS[4], IDS[5]];
        let lifted = content(&ids, "").lift().unwrap();
        let own = |count: usize| (0..count).map(|n| SkillId::known(format!("urn:skill:{n}"))).collect();
        let room = CLAIMS_MAX - ids.len();
        assert_eq!([room, room + 1].map(|count| crowded_out(&lifted, own(count)).len()), [0, room + 1]);
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), cases: 64, ..ProptestConfig::default() })]

        #[test]
        fn a_strangers_content_lifts_to_one_that_reads_back(
            part in "[1-2]:[%0-9A-F+a-c]{0,40}",
            headline in "(\\[|\\]|\\||; |, |é|a{1,12}|B#| |\u{202e}){0,14}\\]",
        ) {
            let part = format!("{INTRODUCTION_URI}{part}");
            let lifted = content(&[IDS[0], part.as_str()], &headline).lift().unwrap();
            prop_assert!(lifted.introduction().text().chars().all(is_visible));
            prop_assert_eq!(wire::decode::<Content>(&wire::encode(&lifted), SUMMARY_BYTES_MAX), Ok(lifted));
        }

        #[test]
        fn json_reads_back_and_repeats_the_fields_as_format_1_had_them(text in "[ -~äß€Ж]{0,60}", stage in 0..5_usize) {
            let mut draft = ContentDraft::from(content(&IDS, HEADLINE).lift().unwrap());
            draft.details.introduction = Introduction::new(&text, CareerStage::ALL.get(stage).copied()).unwrap();
            let written = Content::try_from(draft).unwrap();
            let mut json = serde_json::to_value(&written).unwrap();
            prop_assert_eq!(serde_json::from_value::<Content>(json.clone()).unwrap(), written.clone());
            json.as_object_mut().unwrap().retain(|name, _| ["claims", "headline", "terms"].contains(&name.as_str()));
            prop_assert_eq!(serde_json::from_value::<Content1>(json).unwrap().lift(), Some(written));
        }
    }
}
