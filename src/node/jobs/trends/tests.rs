//! Weeks of signed postings, counted by a real home.
#![allow(clippy::unwrap_used)]

use std::ops::Range;

use knackmesh_protocol::{
    credential::TrustEntry,
    key::SecretKey,
    limits::{TREND_EMPLOYER_BYTES_MAX, TREND_WEEK_BYTES_MAX},
    time::Timestamp,
    wire,
};
use proptest::{
    prelude::RngExt,
    test_runner::{RngAlgorithm, TestRng},
};
use serde_json::json;

use super::{week::monday_of, *};
use crate::{api::jobs::trends::Trend, home::Home, names::resolve};

/// The week of 2026-01-05.
const START: u32 = 2923;

struct Market {
    home: OpenHome,
    postings: u32,
    folder: tempfile::TempDir,
}

fn key(kind: u8, number: u32) -> SecretKey {
    SecretKey::from_seed(*blake3::hash(&[&[kind][..], &number.to_le_bytes()].concat()).as_bytes())
}

impl Market {
    /// The first hundred employers are on the trust list.
    fn new() -> Market {
        let folder = tempfile::tempdir().unwrap();
        let home = Home::find(Some(folder.path().to_owned())).unwrap();
        home.init().unwrap();
        let mut home = OpenHome::open(&home).unwrap();
        (0..100).for_each(|n| home.trust.list.add(key(0, n).did(), TrustEntry::default()).unwrap());
        Market { home, postings: 0, folder }
    }

    fn skill(&self, name: &str) -> SkillId {
        name.parse().unwrap_or_else(|_| resolve(name, &self.home.vocabulary).unwrap())
    }

    /// One new posting for each of the employers.
    fn post(
        &mut self,
        week: u32,
        employers: impl IntoIterator<Item = u32>,
        skill: &str,
        region: &str,
    ) -> Vec<Notice> {
        let must = json!([{ "any_of": [self.skill(skill)], "level": 1, "tier": "claimed" }]);
        let role = json!({ "title": "Ask for Erika Muster", "must": must, "terms": { "region": region }, "apply": "https://a.example/" });
        let content: Announced = serde_json::from_value(json!({ "role": role })).unwrap();
        let sign = |employer| {
            self.postings += 1;
            let (root, view, at) = (key(0, employer), key(1, self.postings), Timestamp::from_unix_ms(1));
            Notice::sign(content.clone(), &root, &view, 1, 1000, at).unwrap().body().clone()
        };
        let notices: Vec<Notice> = employers.into_iter().map(sign).collect();
        self.count(week, &notices);
        notices
    }

    fn count(&self, week: u32, notices: &[Notice]) {
        let by_key: BTreeMap<PublicKey, &Notice> =
            notices.iter().map(|notice| (notice.view(), notice)).collect();
        let keys: Vec<PublicKey> = by_key.keys().copied().collect();
        self.home.count_notices(&keys, |key| Some(by_key[key].clone()), monday_of(START + week)).unwrap();
    }

    /// Forty employers post, of whom some ask for Python and the rest for SQL.
    fn week(&mut self, week: u32, python: u32) {
        self.post(week, 0..python, "Python", "DE");
        self.post(week, python..40, "SQL", "DE");
    }

    fn report(&self, source: Option<TrendSource>, region: Option<&str>) -> TrendReport {
        let asked = GetTrends {
            since: monday_of(START),
            region: region.map(|code| code.parse().unwrap()),
            source,
            top: 500,
        };
        self.home.trends(&asked, monday_of(START + 10)).unwrap()
    }

    fn row(&self, source: Option<TrendSource>, skill: &str) -> (Trend, f64, f64) {
        let row =
            self.report(source, None).skills.into_iter().find(|row| row.skill == self.skill(skill)).unwrap();
        (row.trend, row.earlier.percent, row.later.percent)
    }
}

#[test]
fn a_change_of_share_among_many_employers_is_a_trend() {
    let mut market = Market::new();
    market.week(0, 4);
    market.week(1, 24);
    assert_eq!(market.row(None, "Python"), (Trend::Rising, 10.0, 60.0));
    assert_eq!(market.row(None, "SQL"), (Trend::Falling, 90.0, 40.0));
    let earlier = market.report(None, None).earlier.unwrap();
    assert_eq!(
        (&*earlier.from, &*earlier.to, earlier.postings, earlier.employers),
        ("2026-01-05", "2026-01-11", 40, 40)
    );
}

#[test]
fn seeing_more_postings_and_employers_is_no_trend() {
    let mut market = Market::new();
    market.week(0, 10);
    for skill in ["Python", "SQL", "SQL", "SQL"] {
        market.post(1, 0..100, skill, "DE");
    }
    assert_eq!(market.row(None, "Python"), (Trend::NoClearChange, 25.0, 25.0));
    assert_eq!(market.report(None, None).later.unwrap().postings, 400);
}

#[test]
fn a_small_sample_says_so() {
    let mut market = Market::new();
    assert_eq!((market.report(None, None).later, market.report(None, None).has_enough_data), (None, false));
    market.post(0, 0..19, "SQL", "DE");
    market.post(1, 0..40, "Python", "DE");
    assert_eq!(market.row(None, "Python"), (Trend::TooLittleData, 0.0, 100.0));
}

#[test]
fn a_thousand_postings_of_one_trusted_employer_are_no_trend() {
    let mut market = Market::new();
    market.week(0, 4);
    market.week(1, 4);
    market.post(1, [99; 1000], "Python", "DE");
    assert_eq!(market.report(None, None).later.unwrap().postings, 1040);
    assert_eq!(market.row(None, "Python"), (Trend::NoClearChange, 10.0, 12.2));
}

#[test]
fn one_employer_cannot_tip_a_change_that_is_almost_a_trend() {
    let fisher = significance::Fisher::new(82);
    let votes = |asking: u32, employers| significance::Votes { asking: f64::from(asking), employers };
    // 4 of 40 against 12 of 40 has p = 0.048, and with one more employer on either side p = 0.027.
    let helped = fisher.p_value(votes(4, 41), votes(13, 41));
    assert!((helped - 0.0482).abs() < 0.0005, "{helped}");
}

#[test]
fn a_fresh_key_for_each_posting_changes_only_the_unverified_figures() {
    let mut market = Market::new();
    market.week(0, 4);
    market.week(1, 4);
    let before = market.report(None, None);
    market.post(1, 1000..2000, "Python", "DE");
    let after = market.report(None, None);
    assert_eq!((after.source, after.samples.anyone.employers), (TrendSource::Trusted, 1040));
    assert_eq!(TrendReport { samples: before.samples, ..after }, before);
    assert_eq!(market.row(Some(TrendSource::Anyone), "Python").0, Trend::Rising);
}

#[test]
fn the_trust_list_applies_to_past_weeks() {
    let mut market = Market::new();
    market.post(0, [500, 501, 502], "SQL", "DE");
    for (employer, distrusted) in [(500, false), (501, true)] {
        market
            .home
            .trust
            .list
            .add(key(0, employer).did(), TrustEntry { distrusted, ..TrustEntry::default() })
            .unwrap();
    }
    let samples = market.report(None, None).samples;
    assert_eq!((samples.trusted.employers, samples.anyone.employers), (1, 2));
}

#[test]
fn a_posting_counts_once_and_in_its_region() {
    let mut market = Market::new();
    let notices = [
        market.post(0, 0..2, "SQL", "DE-BY"),
        market.post(0, 0..1, "SQL", "DE"),
        market.post(0, 5..9, "SQL", "FR"),
    ];
    market.count(0, &notices.concat());
    market.count(3, &notices.concat());
    let size = |region| market.report(None, region).samples.trusted;
    let sizes =
        [None, Some("DE"), Some("DE-BY"), Some("GB")].map(size).map(|size| (size.postings, size.employers));
    assert_eq!(sizes, [(7, 6), (3, 2), (2, 2), (0, 0)]);
}

#[test]
fn nothing_that_identifies_a_poster_is_stored() {
    let mut market = Market::new();
    let notice = market.post(0, [1], "SQL", "DE").remove(0);
    market.post(0, [2], "urn:example:erika", "DE");
    assert_eq!(market.report(None, None).samples.anyone.postings, 1);
    market.home.store.flush_erased().unwrap();
    let file = crate::store::inspection::decrypted(&market.folder.path().join("own.db")).unwrap();
    let has = |bytes: &[u8]| file.windows(bytes.len()).any(|window| window == bytes);
    assert!(has(market.skill("SQL").as_str().as_bytes()));
    let (root, view) = (key(0, 1).public(), notice.view());
    for secret in [
        b"rika",
        &b"a.example"[..],
        root.multibase().as_bytes(),
        &root.as_bytes()[..8],
        &view.as_bytes()[..8],
    ] {
        assert!(!has(secret), "{secret:?}");
    }
    assert!(market.home.store.is_blank().unwrap(), "a backup can still be restored into this home");
}

#[test]
fn old_weeks_are_deleted_with_their_tags() {
    let mut market = Market::new();
    let tags = [0, 1]
        .map(|week| market.post(week, [1], "SQL", "DE")[0].view())
        .map(|key| market.home.tags().of(key.as_bytes()));
    market.count(TREND_WEEKS_MAX, &[]);
    let stored = market.home.store.weekly_counts(Origin::Network);
    assert_eq!(stored.weeks().unwrap(), [START + 1]);
    assert_eq!(tags.map(|tag| stored.has_counted(tag).unwrap()), [false, true]);
}

fn posting(employer: u64, is_recognised: bool, skills: impl Iterator<Item = u64>) -> Posting {
    let skills = skills.map(|n| format!("urn:skill:{n}").parse().unwrap()).collect();
    Posting { employer, is_recognised, skills, ..Posting::default() }
}

#[test]
fn strangers_fill_half_of_a_week_and_one_employer_a_small_part() {
    let long = |employer, is_recognised, skills: Range<u64>| Posting {
        skills: skills.map(|n| format!("urn:{n}:{}", "x".repeat(240)).parse().unwrap()).collect(),
        ..posting(employer, is_recognised, 0..0)
    };
    let mut counts = WeekCounts::default();
    assert!((0..100).any(|n| !counts.add(&long(0, false, 20 * n..20 * n + 20))));
    assert!(wire::encode(&counts).len() <= TREND_EMPLOYER_BYTES_MAX);
    assert!((1..100).any(|n| !counts.add(&long(n, false, 1000 * n..1000 * n + 200))));
    assert!(wire::encode(&counts).len() <= TREND_WEEK_BYTES_MAX / 2);
    assert!(counts.add(&long(100, true, 500..700)));
    assert_eq!((counts.lacks_strangers, counts.lacks_recognised), (true, false));
}

/// Of `runs` random markets, those in which the first skill rises, and those with any other trend. Each has 50 skills that
/// are asked for by 2 to 50 % of the postings, and one posting for each employer.
fn simulate(runs: usize, employers: u64, first_skill: [f64; 2]) -> (usize, usize) {
    let (mut random, vocabulary) =
        (TestRng::from_seed(RngAlgorithm::ChaCha, &[7; 32]), Market::new().home.vocabulary);
    let (mut found, mut false_alarms) = (0, 0);
    for _ in 0..runs {
        let weeks = [0, 1].map(|week| {
            let mut counts = WeekCounts::default();
            for employer in 0..employers {
                let chance =
                    |skill: u64| if skill == 0 { first_skill[week] } else { (skill + 1) as f64 / 100.0 };
                counts.add(&posting(
                    employer,
                    true,
                    (0..50).filter(|skill| random.random_bool(chance(*skill))),
                ));
            }
            (START + week as u32, counts)
        });
        let trends = comparison::compare(&weeks, START, 50, monday_of(START + 2), &vocabulary);
        assert!(trends.is_legal());
        assert_eq!(wire::decode::<Trends>(&wire::encode(&trends), usize::MAX).unwrap(), trends);
        let rows = TrendReport::new(trends, None, TrendSource::Trusted, TrendSamples::default()).skills;
        let (first, others): (Vec<_>, Vec<_>) =
            rows.iter().partition(|row| row.skill.as_str() == "urn:skill:0");
        found += usize::from(first.iter().any(|row| row.trend == Trend::Rising));
        false_alarms += usize::from(others.iter().any(|row| row.trend.is_clear()));
    }
    (found, false_alarms)
}

#[test]
fn noise_is_not_called_a_trend() {
    let (found, false_alarms) = simulate(60, 50, [0.3, 0.3]);
    assert!(found + false_alarms <= 3, "{found} + {false_alarms} of 60");
}
