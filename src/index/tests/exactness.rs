//! What the index finds and how it orders it, against `Query::matches` and `ranking::score`.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    credential::{TrustEntry, TrustList},
    key::PublicKey,
    query::{Expr, SkillTerm, StrictTerm, Words},
    ranking,
    terms::{Language, Region, WorkMode},
    time::Day,
};
use proptest::{
    collection::{btree_map, vec},
    option,
    prelude::*,
    sample::{select, subsequence},
};

use super::*;
use crate::SummaryIndex;

const SKILLS: [&str; 7] = ["urn:s:a", "urn:s:b", "urn:s:c", "urn:s:d", "urn:s:e", "urn:x:systems", "urn:x:7"];
const ISSUERS: [&str; 3] = ["did:web:a.example", "did:web:b.example", "did:key:z6Mk"];
const MONTHS: [&str; 6] = ["1970-01", "2020-05", "2025-12", "2026-10", "2026-11", "2031-02"];
const WORDS: [&str; 8] =
    ["distributed", "systems", "Engineering", "c", "STRASSE", "i̇stanbul", "design", "straße"];
/// Terms of word lists.
const LISTED: [&str; 9] = [
    "design",
    "design systems",
    "designers",
    "front-end design",
    "Finanzbuchhaltung",
    "Bücher",
    "c++",
    "sales",
    "policies of design",
];
/// Words that only some of those have, and stars.
const ASKED: [&str; 14] = [
    "frontend",
    "front end",
    "buecher",
    "c++",
    "policy",
    "design of systems",
    "design*",
    "sales*",
    "policies*",
    "design sys*",
    "*buchhalt*",
    "*sign*",
    "*ies*",
    "*stem*",
];
const DAYS: [u32; 3] = [0, 20_000, 20_001];

fn skill_id() -> impl Strategy<Value = SkillId> {
    select(&SKILLS[..6]).prop_map(|s| s.parse().unwrap())
}

fn level() -> impl Strategy<Value = Level> {
    (1..=5u8).prop_map(|n| n.try_into().unwrap())
}

fn terms() -> impl Strategy<Value = Terms> {
    let languages = subsequence(vec!["de", "en", "fil"], 0..=3);
    let modes = subsequence(WorkMode::ALL.to_vec(), 0..=3);
    (languages, option::of(region()), modes, option::of(day())).prop_map(
        |(languages, region, modes, available)| {
            let languages = languages.into_iter().map(|l| l.parse().unwrap()).collect();
            Terms { languages, region, modes, available }
        },
    )
}

fn region() -> impl Strategy<Value = Region> {
    select(&["DE", "DE-BE", "DE-BY", "AT"][..]).prop_map(|r| r.parse().unwrap())
}

fn day() -> impl Strategy<Value = Day> {
    select(&DAYS[..]).prop_map(|d| d.try_into().unwrap())
}

/// Claims, headline, terms and word list.
type Drawn = (Vec<Stated>, String, Terms, Vec<&'static str>);

fn content() -> impl Strategy<Value = Drawn> {
    let award = (select(&ISSUERS[..]), select(&MONTHS[..]))
        .prop_map(|(i, m)| (i.parse().unwrap(), m.parse().unwrap()));
    let tier = prop_oneof![Just(Tier::Claimed), select(&Tier::ALL[..])];
    let claim = (level(), tier, award, any::<bool>());
    let claims = btree_map(skill_id(), claim, 1..6).prop_map(|claims| {
        let stated = |(skill, (level, tier, award, backed))| {
            let backed = backed || tier > Tier::Claimed;
            (skill, level, tier, backed.then_some(award))
        };
        claims.into_iter().map(stated).collect()
    });
    let headline = vec((select(&WORDS[..]), select(&[" ", ", ", "-"][..])), 0..6)
        .prop_map(|words| words.into_iter().flat_map(|(word, gap)| [word, gap]).collect());
    (claims, headline, terms(), subsequence(LISTED.to_vec(), 0..6))
}

fn skill_term() -> impl Strategy<Value = Expr> {
    (vec(skill_id(), 1..4), level(), level()).prop_map(|(any_of, a, b)| {
        Expr::Skill(SkillTerm { any_of, min: a.min(b), max: if a <= b { Level::MAX } else { a } })
    })
}

fn words() -> impl Strategy<Value = Words> {
    let phrase = vec(select(&WORDS[..]), 1..4).prop_map(|words| words.join(" "));
    prop_oneof![phrase, select(&ASKED[..]).prop_map(str::to_owned)].prop_map(|text| text.parse().unwrap())
}

fn strict_term() -> impl Strategy<Value = Expr> {
    let skills = (subsequence(SKILLS.to_vec(), 0..5).prop_shuffle(), 0..3_usize);
    let least = prop_oneof![3 => Just(Level::MIN), 1 => level()];
    (vec(words(), 1..3), skills, least).prop_map(|(words, (skills, count), min)| {
        let mut named: Vec<SkillId> = skills.iter().map(|id| id.parse().unwrap()).collect();
        let near = named.split_off(count.min(named.len()));
        Expr::from(StrictTerm::new(words, named, near, (min, Level::MAX)))
    })
}

fn expr() -> impl Strategy<Value = Expr> {
    let issuers =
        vec(select(&ISSUERS[..]), 1..3).prop_map(|dids| dids.iter().map(|d| d.parse().unwrap()).collect());
    let language = select(&["de", "fil"][..]).prop_map(|l| l.parse::<Language>().unwrap());
    let leaf = prop_oneof![
        4 => skill_term(),
        5 => strict_term(),
        2 => words().prop_map(Expr::Text),
        1 => region().prop_map(Expr::Region),
        1 => language.prop_map(Expr::Language),
        1 => select(&Tier::ALL[..]).prop_map(Expr::Tier),
        1 => issuers.prop_map(Expr::Issuer),
        1 => select(&WorkMode::ALL[..]).prop_map(Expr::Mode),
        1 => day().prop_map(Expr::Available),
    ];
    leaf.prop_recursive(4, 16, 4, |inner| {
        prop_oneof![
            vec(inner.clone(), 2..4).prop_map(Expr::And),
            vec(inner.clone(), 2..4).prop_map(Expr::Or),
            inner.prop_map(|e| Expr::Not(Box::new(e))),
        ]
    })
}

fn queries() -> impl Strategy<Value = Vec<Query>> {
    vec(expr().prop_filter_map("illegal", |expr| Query::new(expr).ok()), 24)
}

fn trusting_all() -> TrustList {
    let mut trust = TrustList::default();
    for did in ISSUERS {
        trust.add(did.parse().unwrap(), TrustEntry::default()).unwrap();
    }
    trust
}

/// Asserts that the index nominates exactly the summaries held that match, and the best of them first.
pub(super) fn check(
    index: &SummaryIndex,
    held: &BTreeMap<PublicKey, Summary>,
    query: &Query,
    vocabulary: &Vocabulary,
) {
    check_at(index, held, query, vocabulary, now());
}

fn check_at(
    index: &SummaryIndex,
    held: &BTreeMap<PublicKey, Summary>,
    query: &Query,
    vocabulary: &Vocabulary,
    at: Timestamp,
) {
    let (trust, ranker) = (trusting_all(), ranking::Ranker::new(query, vocabulary, at));
    let shuffle = index.shuffle(query, at);
    let mut expected = Vec::new();
    for (view, summary) in held {
        let stated = ranking::stated(summary, &trust);
        if ranking::matches(query, summary, &stated, vocabulary) {
            expected.push((-ranker.points(summary, &stated), shuffle.place(view), *view));
        }
    }
    expected.sort();
    let expected: Vec<PublicKey> = expected.into_iter().map(|(.., view)| view).collect();
    for limit in [usize::MAX, 10, 3, 1, 0] {
        let found = index.nominate(query, limit, at).unwrap();
        assert_eq!(found.matched, expected.len(), "{query}");
        assert_eq!(found.views, expected[..limit.min(expected.len())], "{query}");
    }
}

/// A change to the index, by view.
#[derive(Clone, Debug)]
enum Change {
    Put(u8, Drawn),
    Remove(u8),
    Commit,
}

fn changes() -> impl Strategy<Value = Vec<Change>> {
    vec(
        prop_oneof![
            12 => (0..40u8, content()).prop_map(|(view, content)| Change::Put(view, content)),
            2 => (0..40u8).prop_map(Change::Remove),
            1 => Just(Change::Commit),
        ],
        1..60,
    )
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 48, rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn nominates_what_matches_and_the_best_first(changes in changes(), queries in queries(), weights in 1..=2u32) {
        let vocabulary = Arc::new(Vocabulary::clone(&vocabulary()).weighing(weights));
        let mut index = SummaryIndex::in_memory(vocabulary.clone()).unwrap();
        let mut held = BTreeMap::new();
        for (serial, change) in (1..).zip(changes) {
            match change {
                Change::Put(view, (claims, headline, terms, words)) => {
                    let words = words.into_iter().map(str::to_owned).collect();
                    let rest = ContentDraft { headline, terms, words, ..ContentDraft::default() };
                    let summary = summary_with(view, claims, rest);
                    index.put(&summary, serial).unwrap();
                    held.insert(summary.view(), summary);
                }
                Change::Remove(view) => {
                    let view = SecretKey::from_seed([view; 32]).public();
                    index.remove(&view).unwrap();
                    held.remove(&view);
                }
                Change::Commit => index.commit().unwrap(),
            }
        }
        index.commit().unwrap();
        prop_assert_eq!(index.summaries(), held.len());
        for query in &queries {
            check(&index, &held, query, &vocabulary);
        }
    }
}

#[test]
fn words_are_cut_as_the_protocol_cuts_them() {
    let long = "x".repeat(140);
    let texts = [
        "C++ & Rust",
        "İstanbul",
        "a--b",
        "ﬃ ǅ",
        "①②",
        "e\u{301}te",
        "東京 タワー",
        &format!("a {long} b"),
        "",
    ];
    for text in texts {
        let mut index = SummaryIndex::in_memory(vocabulary()).unwrap();
        let claim = ("urn:x:zz".parse().unwrap(), Level::MIN, Tier::Claimed, None);
        index.put(&summary(1, vec![claim], text, Terms::default()), 1).unwrap();
        index.commit().unwrap();
        let held = index.nominate(&query("<urn:x:zz>"), 1, now()).unwrap();
        assert_eq!(held.matched, 1);
        for wanted in texts.iter().copied().chain(["a b", "b", "te", "e", "1", "i", "rust c", "東京"]) {
            let Ok(words) = wanted.parse::<Words>() else { continue };
            let expected = usize::from(words.occur_in(text));
            let asked = Query::new(Expr::Text(words)).unwrap();
            assert_eq!(index.nominate(&asked, 1, now()).unwrap().matched, expected, "{wanted:?} in {text:?}");
        }
    }
}

#[test]
fn two_words_do_not_run_on_from_label_to_label() {
    let mut index = SummaryIndex::in_memory(vocabulary()).unwrap();
    let claim = |skill: &str| (skill.parse().unwrap(), Level::MIN, Tier::Claimed, None);
    index.put(&summary(1, vec![claim("urn:s:a"), claim("urn:s:b")], "", Terms::default()), 1).unwrap();
    index.commit().unwrap();
    let matched = |source: &str| index.nominate(&query(source), 9, now()).unwrap().matched;
    assert_eq!(matched("text:\"distributed systems\""), 1);
    assert_eq!(matched("text:\"systems systems\""), 0);
    // A longer phrase asks for each two of its words.
    assert_eq!(matched("text:\"distributed systems engineering\""), 1);
    assert_eq!(matched("text:\"systems engineering distributed\""), 0);
}

/// Each person has a word of her own that the stars meet, and most people are equals.
#[test]
fn a_star_meets_any_number_of_words_also_under_a_not() {
    let vocabulary = vocabulary();
    let (mut index, mut held) = (SummaryIndex::in_memory(vocabulary.clone()).unwrap(), BTreeMap::new());
    for view in 0..200_u8 {
        let own = if view < 150 { format!("ledger{view}x") } else { format!("payroll{view}") };
        let claim = (SKILLS[usize::from(view % 3)].parse().unwrap(), Level::MAX, Tier::Claimed, None);
        let rest = ContentDraft { words: vec![own, "accounts".to_owned()], ..ContentDraft::default() };
        let summary = summary_with(view, vec![claim], rest);
        index.put(&summary, 1).unwrap();
        held.insert(summary.view(), summary);
        if view % 100 == 99 {
            index.commit().unwrap();
        }
    }
    let term = |text: &str| Expr::from(StrictTerm::of_words(vec![text.parse().unwrap()]));
    let without = |text: &str| Expr::And(vec![term("account"), Expr::Not(Box::new(term(text)))]);
    let named = vec![SKILLS[0].parse().unwrap()];
    let claimed =
        StrictTerm::new(vec!["payroll*".parse().unwrap()], named, Vec::new(), (Level::MIN, Level::MAX));
    for (expr, matched) in [
        (term("ledger*"), 150),
        (term("*edge*"), 150),
        (without("ledger*"), 50),
        (without("*roll*"), 150),
        (Expr::from(claimed), 100),
        // Only the label of a claim has it.
        (term("engineering"), 0),
    ] {
        let query = Query::new(expr).unwrap();
        assert_eq!(index.nominate(&query, 0, now()).unwrap().matched, matched, "{query}");
        check(&index, &held, &query, &vocabulary);
    }
}

#[test]
fn equals_keep_their_order_for_a_day_and_another_one_in_each_index() {
    let hundred = || {
        let mut index = SummaryIndex::in_memory(vocabulary()).unwrap();
        (0..100).for_each(|view| index.put(&claiming(view, "urn:s:a", 3), 1).unwrap());
        index.commit().unwrap();
        index
    };
    let best =
        |index: &SummaryIndex, at, limit| index.nominate(&query("<urn:s:a>"), limit, at).unwrap().views;
    let (index, other, day_ms) = (hundred(), hundred(), 24 * 3600 * 1000);
    let morning = now().minus_ms(now().unix_ms() % day_ms);
    let evening = morning.plus_ms(day_ms - 1);
    // Who reads on page by page asks for more each time, and later.
    assert_eq!(best(&index, morning, 5), best(&index, evening, 100)[..5]);
    assert_ne!(best(&index, morning, 5), best(&index, evening.plus_ms(1), 5));
    assert_ne!(best(&index, morning, 5), best(&other, morning, 5));
}

#[test]
fn jobs_and_related_skills_are_ordered_as_the_ranking_orders_them() {
    use knackmesh_protocol::vocabulary::licence;
    use proptest::{strategy::ValueTree, test_runner::TestRunner};

    let vocabulary = Arc::new(Vocabulary::standard());
    let sources = [
        "ICU nurse wound care",
        "nurse>=3 OR cook",
        "nurse AND \"first aid\"",
        "SQL OR RN",
        "Java Developer tier:peer",
    ];
    let queries = sources.map(|source| parse(source, &vocabulary, now()).unwrap().query);
    let mut pool: Vec<SkillId> =
        queries.iter().flat_map(|query| query.skills().into_iter().step_by(5)).cloned().collect();
    pool.extend(std::iter::repeat_n(licence::named("RN").unwrap().id.clone(), 10));
    for query in &queries {
        pool.extend(std::iter::repeat_n(query.skills().pop().unwrap().clone(), 5));
    }
    let claims = btree_map(select(pool), (level(), select(&Tier::ALL[..]), select(&MONTHS[..])), 1..30);
    let mut index = SummaryIndex::in_memory(vocabulary.clone()).unwrap();
    let (mut runner, mut held) = (TestRunner::deterministic(), BTreeMap::new());
    for view in 0..80 {
        let drawn = claims.new_tree(&mut runner).unwrap().current().into_iter();
        let stated = drawn.map(|(skill, (level, tier, month))| {
            (
                skill,
                level,
                tier,
                (tier > Tier::Claimed).then(|| (ISSUERS[0].parse().unwrap(), month.parse().unwrap())),
            )
        });
        let summary = summary(view, stated.collect(), "", Terms::default());
        index.put(&summary, 1).unwrap();
        held.insert(summary.view(), summary);
    }
    index.commit().unwrap();
    for query in &queries {
        assert!(index.nominate(query, 1, now()).unwrap().matched > 1, "{query}");
        check(&index, &held, query, &vocabulary);
    }
}

/// People of related occupations, with licences and skills that the vocabulary lacks; jobs with every kind of requirement.
#[test]
fn the_best_for_any_job_are_those_of_exhaustive_scoring() {
    use knackmesh_protocol::{place, query::Job, vocabulary::licence};
    use proptest::{strategy::ValueTree, test_runner::TestRunner};

    fn draw<S: Strategy>(runner: &mut TestRunner, strategy: S) -> S::Value {
        strategy.new_tree(runner).unwrap().current()
    }
    let vocabulary = Arc::new(Vocabulary::standard());
    let id = |uri: &str| uri.parse::<SkillId>().unwrap();
    let is_near = |label: &str| ["nurse", "midwife", "cook", "chef"].iter().any(|word| label.contains(word));
    let near: Vec<_> = vocabulary.occupations().iter().filter(|o| is_near(&o.label)).take(12).collect();
    let mut occupations: Vec<SkillId> = near.iter().map(|occupation| occupation.id.clone()).collect();
    occupations.push(id("http://data.europa.eu/esco/occupation/made-up"));
    let typical =
        near.iter().flat_map(|o| vocabulary.essential(o).take(8).chain(vocabulary.tools(o).take(1)));
    let mut skills: Vec<SkillId> = typical.map(|skill| skill.id.clone()).collect();
    let odd = [id("urn:x:own"), id("urn:x:other"), licence::credential_id("Senior Ward Lead").unwrap()];
    let odd = [&odd[..], &["RN", "CDL"].map(|name| licence::named(name).unwrap().id.clone())].concat();
    skills.extend(odd.iter().cycle().take(15).cloned());
    let areas = ["Bremen", "Munich"].map(|town| place::find(town).found().unwrap().area());

    let mut runner = TestRunner::deterministic();
    let mut index = SummaryIndex::in_memory(vocabulary.clone()).unwrap();
    let mut held = BTreeMap::new();
    let mut person = |view: u8| {
        let facts = || (level(), select(&Tier::ALL[..]), select(&MONTHS[..]), select(&ISSUERS[..]));
        let mut claims =
            draw(&mut runner, btree_map(select(skills.clone()), facts(), 1..=1 + usize::from(view % 27)));
        claims.extend(draw(&mut runner, btree_map(select(occupations.clone()), facts(), 0..4)));
        let stated = claims.into_iter().map(|(skill, (level, tier, month, issuer))| {
            // Every other person proves nothing, so that the stated work decides.
            let tier = if view.is_multiple_of(2) { tier } else { Tier::Claimed };
            (
                skill,
                level,
                tier,
                (tier > Tier::Claimed).then(|| (issuer.parse().unwrap(), month.parse().unwrap())),
            )
        });
        let area = Some(areas[usize::from(view.is_multiple_of(3))]);
        let (titles, keywords) = match view % 5 {
            0 => (vec![], vec![]),
            1 => (vec!["ICU Nurse", "Cook"], vec!["ECMO", "wound care"]),
            2 => (vec![], vec!["pastry"]),
            3 => (vec!["Koch (m/w/d)"], vec![]),
            _ => (vec!["Ward Manager"], vec!["ward"]),
        };
        let headline = "patient care".to_owned();
        summary_with(
            view,
            stated.collect(),
            ContentDraft { headline, area, titles, keywords, ..ContentDraft::default() },
        )
    };
    for (serial, view) in (1..).zip((0..150).chain(0..20)) {
        let summary = person(view);
        index.put(&summary, serial).unwrap();
        held.insert(summary.view(), summary);
        if serial % 85 == 0 {
            index.commit().unwrap();
        }
    }
    // Renewed, and so not in the index until its next commit.
    for summary in (100..110).map(person) {
        index.put(&summary, 200).unwrap();
        held.remove(&summary.view());
    }

    let job = |runner: &mut TestRunner| loop {
        let occupations = draw(runner, vec((select(occupations.clone()), 1..9_u32), 0..4));
        let requirements = draw(runner, vec((vec(select(skills.clone()), 1..3), 1..9_u32), 0..8));
        if let Some(job) = Job::of_parts(occupations, requirements) {
            let advert = "Requirements\n- Experience of wound care, pastry and ECMO on a busy ward";
            break match draw(runner, 0..3) {
                0 => job.to_string(),
                1 => job.with_words("ICU Nurse", "", &vocabulary).to_string(),
                _ => job.with_words("Pastry Cook", advert, &vocabulary).to_string(),
            };
        }
    };
    let patterns = [
        "{}",
        "{} within:\"Bremen + 30 km\"",
        "{}>=3",
        "{} tier:peer",
        "{} OR {}",
        "{} AND <urn:x:own>",
        "{} text:\"patient\"",
        "text:\"nursing care\" OR text:licence OR {}",
        "{} OR pastr* OR \"wound care\"",
    ];
    for (round, pattern) in (0..).zip(patterns.iter().cycle().take(27)) {
        let mut source = (*pattern).to_owned();
        while source.contains("{}") {
            source = source.replacen("{}", &job(&mut runner), 1);
        }
        let query = parse(&source, &vocabulary, now()).unwrap().query;
        // The forward index follows the month, forwards and backwards.
        let at = now().plus_ms(round % 3 * 40 * 86_400_000);
        check_at(&index, &held, &query, &vocabulary, at);
    }
}
