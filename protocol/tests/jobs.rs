//! Search by job title and advert: how titles are read, whom they find, and in which order. Expected readings are model-labelled.

use std::sync::LazyLock;

use knackmesh_protocol::{
    consent::{Consent, Present},
    extraction::{Genre, extract},
    id::NodeId,
    key::SecretKey,
    limits::{LEASE_DEFAULT_MS, SEARCH_CELLS_MAX},
    linking::Linker,
    query::{Job, Parsed, parse},
    ranking::{self, Award, Recognition, Recomputed, Score, ScoreStatement},
    role::Draft,
    signed::Signed,
    skill::{Level, SkillId, Tier},
    summary::{Content, Reach, Summary, Terms},
    terms::Region,
    time::Timestamp,
    titles,
    vocabulary::{Meaning, Vocabulary},
};
use proptest::{prelude::*, sample::select, test_runner::RngSeed};

static VOCABULARY: LazyLock<Vocabulary> = LazyLock::new(Vocabulary::standard);
const NURSE: &str = "nurse responsible for general care";

fn now() -> Timestamp {
    "2026-11-23T17:00:00Z".parse().unwrap()
}

fn read(query: &str) -> Parsed {
    parse(query, &VOCABULARY, now()).unwrap_or_else(|e| panic!("{query}: {e}"))
}

fn id(name: &str) -> SkillId {
    match VOCABULARY.meaning(name) {
        Some(Meaning::Skill(skill)) => skill.id.clone(),
        Some(Meaning::Occupation(occupation)) => occupation.id.clone(),
        other => panic!("{name}: {other:?}"),
    }
}

/// The score of somebody who claims `bare` at `level` and has `proven` at level 3 from an unlisted issuer; `None` if not found.
fn scored(query: &str, bare: &[&str], level: u8, proven: &[&str]) -> Option<Score> {
    let key = SecretKey::from_seed([1; 32]);
    let claims = bare.iter().map(|name| (name, level)).chain(proven.iter().map(|name| (name, 3)));
    let claims: Vec<_> = claims.map(|(name, level)| (id(name), Level::try_from(level).unwrap())).collect();
    let (content, _) = Content::draft(&[], &claims, Terms::default(), &VOCABULARY, &key).unwrap();
    let consent = Consent::give(key.public(), content, Present::Ask, now(), LEASE_DEFAULT_MS).unwrap();
    let node = NodeId::from_bytes(vec![0; 34]).unwrap();
    let summary = Summary::new(&Signed::sign(consent, &key), 1, Reach::Direct(node), now()).unwrap();
    let mut standing = ranking::stated_for_anyone(&summary);
    for claim in standing.iter_mut().filter(|claim| proven.iter().any(|name| id(name) == claim.skill)) {
        claim.tier = Tier::Issuer;
        claim.award = Some(Award {
            issuer: key.did(),
            recognition: Recognition::Unlisted,
            awarded: "2025-11".parse().unwrap(),
        });
    }
    let query = read(query).query;
    let score = ranking::score(&query, &summary, &standing, &VOCABULARY, now());
    assert_eq!(score.points, score.terms.iter().map(|term| term.points).sum::<i64>());
    ranking::matches(&query, &summary, &standing, &VOCABULARY).then_some(score)
}

fn points(query: &str, bare: &[&str]) -> Option<i64> {
    scored(query, bare, 3, &[]).map(|score| score.points)
}

fn nursing_skills() -> Vec<&'static str> {
    let skills = VOCABULARY.essential(VOCABULARY.occupation(&id(NURSE)).unwrap());
    let mut labels: Vec<&str> = skills.map(|skill| skill.label.as_str()).collect();
    labels.sort_by_key(|label| (!label.contains("nurs"), !label.contains("care")));
    labels[..28].to_vec()
}

#[test]
fn a_title_is_read_as_its_occupation_whatever_its_punctuation_and_language() {
    for (title, occupation) in [
        ("Senior Financial Analyst", "financial analyst"),
        ("Senior Financial Analyst excel>=3 region:DE", "financial analyst"),
        ("ICU nurse", "specialist nurse"),
        ("Manager, Investments", "investment manager"),
        ("title:\"Manager, Investments\"", "investment manager"),
        ("Director - Human Resources", "human resources manager"),
        ("Director of Operations", "operations manager"),
        ("Care Assistant (nights)", "healthcare assistant"),
        ("Senior Rust Developer", "software developer"),
        ("chef", "chef"),
        ("HCA", "healthcare assistant"),
        ("Class 2 Driver", "cargo vehicle driver"),
        ("Year 4 Class Teacher", "primary school teacher"),
        ("Electrician - Social Housing", "electrician"),
        ("comptable", "accountant"),
        ("Elektrikerin (m/w/d)", "electrician"),
        ("enfermera", NURSE),
        ("cuoco", "cook"),
        ("lasser", "welder"),
        ("księgowa", "accountant"),
        ("cabeleireira", "hairdresser"),
        ("bucătar", "cook"),
    ] {
        let notes = read(title).reading.notes();
        assert!(notes[0].contains(&format!("`: the occupation {occupation}")), "{title}: {notes:?}");
    }
}

#[test]
fn skills_are_not_taken_for_titles() {
    for query in [
        "docker",
        "rust kubernetes",
        "SQL Server",
        "Adobe Illustrator",
        "wound care",
        "project management",
        "RN",
        "kubernets",
    ] {
        let notes = read(query).reading.notes();
        assert!(!notes.concat().contains("the occupation"), "{query}: {notes:?}");
    }
    assert_eq!(read("rust, java").query, read("rust AND java").query);
}

#[test]
fn operators_keep_their_meaning_beside_a_title() {
    assert_eq!(points("nurse AND \"wound care\"", &[NURSE]), None);
    assert_eq!(points("nurse region:DE", &[NURSE]), None);
    assert_eq!(points("nurse>=4", &[NURSE]), None);
    assert!(points("nurse wound care", &[NURSE, "wound care"]) > points("nurse wound care", &[NURSE]));
    assert!(points("nurse OR cook OR welder OR pharmacist", &["welder"]).is_some());
    assert_eq!(points("\"wound care\" -nurse", &[NURSE, "wound care"]), None);
    assert!(points("\"wound care\" -nurse", &["midwife", "wound care"]).is_some());
}

#[test]
fn a_skill_after_a_title_does_not_change_the_occupation() {
    let occupations =
        |query: &str| read(query).reading.notes().concat().split(['`', ';']).nth(2).unwrap().to_owned();
    for (title, skill) in [("nurse", "wound care"), ("ICU nurse", "wound care"), ("nurse", "palliative care")]
    {
        assert_eq!(occupations(&format!("{title} {skill}")), occupations(title), "{title} {skill}");
    }
    assert!(occupations("nurse wound care").contains(NURSE));
    assert!(occupations("teacher physical education").contains("physical education teacher"));
    assert!(occupations("manager supply chain management").contains("supply chain manager"));
}

#[test]
fn a_reading_can_be_struck_out() {
    assert!(read("driver").reading.notes()[0].contains("cargo vehicle driver"));
    assert!(
        !read("driver without:\"cargo vehicle driver\"").reading.notes()[0].contains("cargo vehicle driver")
    );
    assert!(parse("driver without:midwife", &VOCABULARY, now()).is_err());
}

#[test]
fn the_occupation_comes_before_its_neighbours_and_other_trades_are_not_found() {
    let of = |claim| points("Krankenschwester", &[claim]);
    assert!(of(NURSE) > of("nurse assistant") && of("nurse assistant").is_some());
    assert!(of("wound care").is_some() && of("RN").is_some());
    assert_eq!((of("welder"), of("Rust")), (None, None));
    assert_eq!(points("nurse match:exact", &["nurse assistant"]), None);
}

#[test]
fn three_proven_skills_beat_the_title_and_twenty_eight_bare_ones() {
    let boaster = scored("nurse", &[&[NURSE][..], &nursing_skills()].concat(), 5, &[]).unwrap();
    for proven in [&nursing_skills()[..3], &["wound care", "infection control", "palliative care"], &["RN"]] {
        let nurse = scored("nurse", &[], 3, proven).unwrap();
        assert!(nurse.points > boaster.points, "{nurse:#?} against {}", boaster.points);
    }
    let cook = scored("nurse", &["cook"], 3, &["first aid"]).map(|score| score.points);
    assert!(cook < points("nurse", &[NURSE]), "one badge does not make a nurse: {cook:?}");
}

#[test]
fn listing_more_does_not_pay() {
    let with = |count: usize| points("nurse", &[&[NURSE][..], &nursing_skills()[..count]].concat()).unwrap();
    assert!(with(28) * 100 <= with(12) * 103, "{} and {}", with(12), with(28));
    assert!(points("nurse", &[NURSE, "cook", "welder", "lawyer"]) < points("nurse", &[NURSE]));
    assert!(points("nurse", &["wound care", "Rust", "accounting"]) < points("nurse", &["wound care"]));
}

#[test]
fn a_related_skill_is_found_below_the_exact_one_and_says_why() {
    for (asked, held) in [
        ("first aid", "provide first aid"),
        ("welding", "perform tungsten inert gas welding"),
        ("SQL", "PostgreSQL"),
        ("use spreadsheets software", "Excel"),
    ] {
        let related = scored(asked, &[held], 3, &[]).unwrap_or_else(|| panic!("{asked} finds no {held}"));
        assert!(Some(related.points) < points(asked, &[asked]), "{asked}");
        assert!(related.terms.iter().any(|term| term.term.contains("counts for")), "{related:?}");
        assert_eq!(points(&format!("{asked} match:exact"), &[held]), None);
    }
    assert_eq!(points("food hygiene", &["food safety"]), points("food hygiene", &["food hygiene"]));
    assert!(points("~welding", &["perform tungsten inert gas welding"]).is_some());
    assert_eq!((points("JavaScript", &["Java"]), points("Java", &["JavaScript"])), (None, None));
    assert!(points("rust -SQL", &["Rust", "PostgreSQL"]).is_some());
}

#[test]
fn either_alternative_of_an_advert_meets_it_once() {
    let advert = "Software Engineer\n\nRequirements\n- Python or Java\n- Kubernetes";
    let job =
        Job::of_advert(&extract(advert, Genre::Advert, &mut Linker::new(), &VOCABULARY)).unwrap().to_string();
    let met = |bare: &[&str]| {
        scored(&job, bare, 3, &[])
            .unwrap()
            .terms
            .iter()
            .filter(|term| term.term.contains("asked for"))
            .count()
    };
    assert_eq!([met(&["Java"]), met(&["Python", "Java"]), met(&["Python", "Kubernetes"])], [1, 1, 2]);
}

#[test]
fn a_cv_states_its_latest_occupation_first() {
    for (lines, occupation) in [
        (
            &["2019 - today: Staff nurse, intensive care, Northgate Infirmary", "Waitress (2015-2018)"][..],
            NURSE,
        ),
        (
            &[
                "Quill & Reed | Senior Financial Analyst | Jan 2017 - Present",
                "Reported to the finance director.",
            ],
            "financial analyst",
        ),
        (&["2018 - heute: Elektrikerin, Stromwerk Falken"], "electrician"),
        (&["2015 - aujourd'hui : Infirmière, Clinique des Saules"], NURSE),
    ] {
        assert_eq!(VOCABULARY.label(&titles::held(lines, None)[0].occupation), occupation);
    }
}

#[test]
fn an_advert_is_read_below_the_name_of_its_firm_and_an_empty_one_is_no_job() {
    let mut linker = Linker::new();
    let mut read = |text: &str| extract(text, Genre::Advert, &mut linker, &VOCABULARY);
    let advert = read("Falken Mills Ltd\nLeeds\nPayroll Clerk\nYou will run the monthly payroll.");
    assert_eq!(VOCABULARY.label(&advert.occupations[0].skill), "payroll clerk");
    assert_eq!(Job::of_advert(&read("")), None);
}

#[test]
fn a_slogan_is_no_job_title() {
    let mut linker = Linker::new();
    for (text, occupation) in [
        ("We're hiring!\nChef de Partie\nRequirements\n- Cooking", Some("cook")),
        (
            "We're hiring!\nThe Crown is a busy pub and we need a Chef de Partie to join our brigade.",
            Some("cook"),
        ),
        ("Join our team\nWe are looking for an experienced electrician.", Some("electrician")),
        (
            "About us\nAcme is a family firm.\nThe role\nWe are looking for an HGV Class 1 driver.",
            Some("cargo vehicle driver"),
        ),
        (
            "Wir suchen Sie!\nElektroniker für Betriebstechnik (m/w/d)\nIhr Profil\n- Führerschein",
            Some("industrial electrician"),
        ),
        ("Wir suchen Sie!\nIhr Profil\n- Sie haben einen Führerschein und arbeiten gerne im Team", None),
    ] {
        let advert = extract(text, Genre::Advert, &mut linker, &VOCABULARY);
        assert_eq!(advert.occupations.first().map(|one| VOCABULARY.label(&one.skill)), occupation, "{text}");
    }
}

#[test]
fn a_role_requires_no_occupation_that_its_text_contradicts() {
    let text = "Product Group Unit Controller\nRequirements\n- Budgeting and financial forecasting\n- IFRS and month end close\n\
        - Variance analysis, balance sheet reconciliations and audits";
    let (draft, omissions) = Draft::with_omissions(text, &mut Linker::new(), &VOCABULARY);
    assert!(draft.must.iter().all(|one| !one.need.skill().is_occupation()));
    assert_eq!(omissions.unread[0], "Product Group Unit Controller");
}

#[test]
fn a_long_title_has_no_reading_from_another_field() {
    let reading =
        titles::read("Pflegefachkraft (m/w/d) für die Intensivstation in Voll- oder Teilzeit", None);
    let labels: Vec<_> = reading.occupations.iter().map(|(id, _)| VOCABULARY.label(id)).collect();
    assert_eq!(labels, [NURSE, "specialist nurse"]);
}

#[test]
fn a_care_assistant_comes_before_a_nurse_in_a_search_for_one() {
    let held = titles::held(&["Care Assistant - Rosewood Nursing Home, 2019 - present"], None);
    let stated: Vec<&str> = held.iter().map(|held| VOCABULARY.label(&held.occupation)).collect();
    for query in ["HCA", "healthcare assistant", "care assistant"] {
        assert!(points(query, &stated) > points(query, &[NURSE]), "{query}: {stated:?}");
    }
}

#[test]
fn a_town_is_named_as_unused_and_uk_is_gb() {
    for (query, place) in [
        ("nurse in Yorkshire", "Yorkshire"),
        ("nurse in West Yorkshire", "West Yorkshire"),
        ("electrician Cumbria", "Cumbria"),
        ("nurse in Surrey", "Surrey"),
    ] {
        let reading = read(query).reading;
        assert!(reading.notes().iter().any(|note| note.contains("is not searched for")), "{query}");
        assert_eq!(reading.terms()[0].0.unsearched_place.as_deref(), Some(place));
    }
    assert_eq!(read("Electrician Supervisor").reading.notes().len(), 1);
    assert_eq!("uk-eng".parse::<Region>().unwrap().as_str(), "GB-ENG");
    assert_eq!(Region::try_from("UK".to_owned()).unwrap().as_str(), "UK", "what was signed stays as it is");
    assert_eq!(read("rust region:UK").reading.notes()[1], "lives in GB");
}

#[test]
fn a_surname_is_not_an_occupation() {
    let stated = |lines: &[&str]| -> Vec<&str> {
        let held = titles::held(lines, None);
        held.iter().map(|held| VOCABULARY.occupation(&held.occupation).unwrap().label.as_str()).collect()
    };
    for (names, job) in [
        (
            &["John Baker", "AMY COOK", "Mark Carpenter", "Mason, Sarah", "Priya Plumber"][..],
            "2019 - today: Pharmacist",
        ),
        (&["Katrin Müller", "Jan Koch", "Uwe Dachdecker"], "2018 - heute: Elektrikerin bei der Stadt"),
    ] {
        for name in names {
            assert_eq!(stated(&[name, job]), stated(&[job]), "{name}");
        }
    }
    assert_eq!(stated(&["John Baker", "Carpenter"]), ["carpenter"]);
    assert_eq!(stated(&["Amy Cook", "2019 - today: Baker"])[0], "baker");
}

#[test]
fn a_licence_for_another_trade_proves_nothing_of_the_work() {
    let score = scored("lorry driver", &["cargo vehicle driver"], 3, &["Forklift licence"]).unwrap();
    assert!(score.terms.iter().all(|term| !term.term.contains("proof of this work")), "{score:#?}");
}

/// Each line has the version, a statement and its summary, as a program that signed with that version wrote them.
#[test]
fn statements_of_every_version_are_recomputed() {
    let bytes = |hex: &str| knackmesh_protocol::wire::unhex(hex).unwrap();
    for line in include_str!("statements.txt").lines() {
        let cells: Vec<&str> = line.split(' ').collect();
        let statement = Signed::<ScoreStatement>::decode(&bytes(cells[1])).unwrap();
        let summary = Signed::<Summary>::decode(&bytes(cells[2])).unwrap();
        assert_eq!(statement.body().weights.to_string(), cells[0]);
        assert_eq!(
            statement.body().recompute(&summary, &VOCABULARY),
            Ok(Recomputed::Same),
            "version {}",
            cells[0]
        );
    }
}

const PIECES: [&str; 22] = [
    "nurse ",
    "Senior ",
    "Manager",
    ", ",
    " - ",
    "-",
    "(",
    ")",
    " OR ",
    " AND ",
    "welding ",
    ">=3 ",
    "\"",
    "Köchin ",
    "~",
    ": ",
    "title:",
    " match:exact ",
    " region:DE ",
    "job:\"needs=1295:urn:a\"",
    "job:\"is=360:urn:a near=urn:b\"",
    "é",
];

proptest! {
    #![proptest_config(ProptestConfig { cases: 200, rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn any_text_is_refused_or_a_query_that_reads_back_the_same(pieces in prop::collection::vec(select(&PIECES[..]), 1..6)) {
        let text = pieces.concat();
        prop_assert!(titles::held(&[&text], None).iter().map(|held| held.weight).sum::<u32>() <= 1000);
        if let Ok(Parsed { query, .. }) = parse(&text, &VOCABULARY, now()) {
            prop_assert_eq!(&read(&query.to_string()).query, &query);
            prop_assert!(query.covering_skills(|_| 1).is_none_or(|shards| shards.len() <= SEARCH_CELLS_MAX));
            prop_assert!(points(&text, &[NURSE]) <= Some(1_000_000));
        }
    }
}
