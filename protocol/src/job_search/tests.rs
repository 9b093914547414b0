#![allow(clippy::unwrap_used)]

use proptest::prelude::*;

use super::*;
use crate::{
    place,
    vocabulary::Vocabulary,
    wording::{WordSet, Words},
};

fn written(search: &Tree<Term>) -> String {
    let joined =
        |parts: &[Tree<Term>], by: &str| format!("({})", Vec::from_iter(parts.iter().map(written)).join(by));
    match search {
        Tree::All(parts) => joined(parts, " & "),
        Tree::Any(parts) => joined(parts, " | "),
        Tree::Not(part) => format!("-{}", written(part)),
        Tree::Term(term) => match &term.sense {
            Sense::Words => term.text.clone(),
            Sense::Work(_) => format!("work:{}", term.text),
            Sense::Town(_) => format!("town:{}", term.text),
            Sense::Region(region) => format!("region:{region}"),
            Sense::Hours(hours) => format!("hours:{hours}"),
            Sense::Remote => "mode:remote".to_owned(),
        },
    }
}

#[test]
fn ordinary_words_are_read_as_they_are_meant() {
    let cases = [
        ("", "()"),
        ("jobs near me", "()"),
        ("part time nurse jobs in Leeds", "(work:nurse & town:Leeds & hours:part-time)"),
        ("nurse, Leeds, Bristol", "(work:nurse & (town:Leeds | town:Bristol))"),
        ("porter, intern -night", "((work:porter | work:intern) & -night)"),
        ("RN, Night Shift", "(work:RN & Night & Shift)"),
        ("java, sql", "(java & sql)"),
        ("nurse/midwife", "(work:nurse | work:midwife)"),
        ("senior software engineer", "(senior & work:software engineer)"),
        ("java developer", "(java & work:developer)"),
        ("\"java developer\"", "java developer"),
        ("welding work from home", "(work:welding & mode:remote)"),
        ("chef NOT part time", "(work:chef & -hours:part-time)"),
        ("secretary part time", "(work:secretary & hours:part-time)"),
        ("nurse in Reading", "(work:nurse & town:Reading)"),
        ("nurse Kent", "(work:nurse & region:GB-KEN)"),
        ("IT UK", "(IT & region:GB)"),
        ("not for profit", "profit"),
        ("OR nurse", "work:nurse"),
        ("5* hotel", "(5* & hotel)"),
        ("Erzieher/-in (m/w/d) in Teilzeit, Muenchen", "(work:Erzieher & town:Muenchen & hours:part-time)"),
        ("Koch oder Kellner", "(work:Koch | work:Kellner)"),
    ];
    let read = |(text, _): (&'static str, &str)| (text, written(JobSearch::parse(text).unwrap().terms()));
    assert_eq!(cases.map(read), cases.map(|(text, reading)| (text, reading.to_owned())));
}

#[test]
fn a_mistake_is_refused_at_its_place_unless_an_alert_has_it() {
    let long = "ä".repeat(200);
    for (text, at) in [("java AND (spring", 9), ("a \"night nurse", 2), (long.as_str(), JOB_SEARCH_BYTES_MAX)]
    {
        assert_eq!(JobSearch::parse(text).unwrap_err().at, at, "{text}");
    }
    assert_eq!(JobSearch::of_alert("(welder", false).met_by(&job("Welder"), None), Some(Met::HEADING));
}

fn job(title: &str) -> JobKeys {
    let facts = JobFacts { title, town: place::find("Leeds, GB").found(), ..JobFacts::default() };
    JobKeys::new(&facts, &Vocabulary::standard())
}

#[test]
fn a_job_meets_a_search_by_its_heading_before_its_text() {
    let cases = [
        ("front end", "Frontend Developer", "", Some(Met::HEADING)),
        ("front-end", "Frontend Developer", "", Some(Met::HEADING)),
        ("Pflege", "Altenpflegerin", "", Some(Met::HEADING)),
        ("intern", "International Buyer", "", None),
        ("teaching", "Maths Teacher", "", Some(Met::HEADING)),
        ("nursery", "Staff Nurse", "", None),
        ("physio", "Specialist MSK Physiotherapist", "", Some(Met::HEADING)),
        ("social worker", "Support Worker", "Health and social care.", None),
        ("social worker", "Team Leader", "You are a social worker.", Some(Met::TEXT)),
        ("IT", "Baker", "We bake it daily.", None),
        ("baker IT", "Baker", "You look after our IT.", Some(Met::TEXT)),
        ("part-time", "Baker", "This is a part time post.", Some(Met::TEXT)),
        ("baker Bradford", "Baker", "", Some(Met::HEADING)),
        ("baker Bristol", "Baker", "Our head office is in Bristol.", None),
        ("baker England", "Baker", "", Some(Met::HEADING)),
        ("remote", "Baker", "No remote work.", None),
    ];
    for (text, title, advert, expected) in cases {
        let met = JobSearch::parse(text).unwrap().met_by(&job(title), Some(&KeySet::of_text(advert)));
        assert_eq!(met, expected, "{text}");
    }
}

#[test]
fn an_alert_of_an_earlier_release_still_finds_parts_of_words() {
    let finds =
        |words, title, is_former| JobSearch::of_alert(words, is_former).met_by(&job(title), None).is_some();
    assert!(finds("electri", "Electrician", true) && !finds("electri", "Electrician", false));
    assert!(!finds("intern", "International Buyer", true));
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 64, rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn packed_keys_are_those_of_the_word_set(text in "([abs]{1,4}[ ,-]){0,30}", typed in "\\*?([abs]{1,4} )?[abs]{3,4}\\*?") {
        let set = WordSet::from_iter([text.as_str()]);
        let packed = KeySet::from(&set);
        for key in typed.parse::<Words>().iter().flat_map(Words::keys) {
            prop_assert_eq!(packed.has(&key), set.has_key(&key), "{:?}", key);
        }
    }

    #[test]
    fn only_brackets_quotation_marks_and_exclusions_can_be_wrong(text in "(nurse|in|OR|and|jobs|[ ,;/*:<=~&+.ü5]| ){0,12}") {
        prop_assert!(JobSearch::parse(&text).is_ok());
    }
}
