//! Titles of certificates as they are typed and advertised, and which of them are statutory licences. All are samples.

use knackmesh_protocol::{
    extraction::{Genre, certificates, extract_alone},
    query,
    time::Timestamp,
    vocabulary::{Vocabulary, licence},
};
use proptest::{prelude::*, test_runner::RngSeed};

const SECURITY: &str = "Cloud Security Certification";
const LEAD: &str = "Senior Project Lead";

fn advertised(line: &str) -> Vec<String> {
    let text = format!("Site manager\n\nRequirements:\n- {line}\n");
    let found = extract_alone(&text, Genre::Advert, None, &Vocabulary::standard());
    let mut titles =
        Vec::from_iter(found.skills.iter().filter_map(|one| licence::credential_name(&one.skill)));
    titles.sort();
    titles
}

#[test]
fn a_title_has_one_id_however_it_is_written() {
    let vocabulary = Vocabulary::standard();
    for title in [SECURITY, LEAD, "Artisan Sourdough Certificate"] {
        let id = licence::credential_id(title).unwrap();
        for form in [
            "{}",
            "\"{}\"",
            "„{}“",
            "credential:{}",
            "credential:\"{}\"",
            "\"{}\" credential",
            "{} credential",
        ] {
            let typed = form.replace("{}", title);
            assert_eq!(
                certificates::read(&typed, &vocabulary).map(|one| one.id),
                Some(id.clone()),
                "{typed}"
            );
        }
        assert_eq!(certificates::of_course(title), Some(id.clone()));
        assert_eq!(advertised(&format!("{title:?}")), [title]);
        let parsed = query::parse(&format!("{title:?}"), &vocabulary, Timestamp::EPOCH).unwrap();
        assert!(format!("{parsed:?}").contains(id.as_str()), "{title}");
    }
    for other in ["\"Python\"", "Project Managment", "wound care", "\"\"", "credential:"] {
        assert_eq!(certificates::read(other, &vocabulary), None, "{other}");
    }
}

#[test]
fn an_advert_requires_titles_and_no_other_capitals() {
    for (line, titles) in [
        (SECURITY, &[SECURITY][..]),
        ("Valid Cloud Security Certification Required", &[SECURITY]),
        ("\"Cloud Security Certification\" and \"Senior Project Lead\"", &[SECURITY, LEAD]),
        (
            "You hold the Cloud Security Certification and the Senior Project Lead credential",
            &[SECURITY, LEAD],
        ),
        ("Senior Project Lead\n- Cloud Security Certification\n- Team Player", &[SECURITY, LEAD]),
        ("Cloud Security Certification and Senior Project Lead", &[SECURITY, LEAD]),
        (LEAD, &[]),
        ("A Certificate in Site Logistics", &["Certificate In Site Logistics"]),
        ("Certified Scaffold Planner", &["Certified Scaffold Planner"]),
        ("No Cloud Security Certification is needed", &[]),
        ("A \"Can Do\" attitude", &[]),
        ("Experience with \"Acme Suite\"", &[]),
        ("High School Diploma", &[]),
        ("Team Player", &[]),
        ("AWS Certification", &[]),
        ("Basic Life Support Certification", &[]),
    ] {
        assert_eq!(advertised(line), titles, "{line}");
    }
}

#[test]
fn a_title_stands_in_for_a_certificate_of_the_table_and_never_for_a_statutory_licence() {
    for (title, is_accepted) in
        [("Advanced Welding Certificate", true), ("Sample Registered Nurse Certificate", false)]
    {
        let text = format!("Site manager\n\nRequirements:\n- {title}\n");
        let found = extract_alone(&text, Genre::Advert, None, &Vocabulary::standard());
        let known = found.skills.iter().find(|one| licence::get(&one.skill).is_some()).unwrap();
        assert_eq!(known.alternatives.contains(&licence::slug_id(title).unwrap()), is_accepted, "{title}");
    }
}

#[test]
fn a_list_is_split_beside_titles_and_not_within_them() {
    assert_eq!(certificates::split("\"A, B and C\" and \"D\"; e"), ["\"A, B and C\"", "\"D\"", "e"]);
    assert_eq!(
        certificates::split("Health and Safety Certificate and research and development"),
        ["Health and Safety Certificate", "research and development"]
    );
}

#[test]
fn only_a_whole_title_is_a_statutory_licence() {
    for known in licence::all() {
        let slug = licence::slug_id(&known.label).unwrap();
        assert_eq!(licence::is_statutory(&known.id), known.is_statutory, "{}", known.label);
        assert_eq!(licence::statutory(&slug), known.is_statutory.then_some(&known.id), "{slug}");
        assert_eq!(certificates::of_course(&known.label).is_none(), known.is_statutory, "{}", known.label);
    }
    for title in
        ["Member of Sample Society of CPAs (CPA)", "Member of Registered Nurses (RN)", "CDL Permit Test Prep"]
    {
        let id = licence::credential_id(title).unwrap();
        assert!(licence::is_named_credential(&id) && !licence::is_statutory(&id), "{title}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 100, rng_seed: RngSeed::Fixed(7), ..ProptestConfig::default() })]

    #[test]
    fn any_text_gives_only_exact_requirements(text in "(\"|„|“|, | and | in | |Certificate|Certified|Öl|Site|the|credential:){0,12}") {
        for name in certificates::split(&text) {
            prop_assert!(!name.is_empty() && text.contains(name));
            let title = certificates::read(name, &Vocabulary::standard());
            prop_assert!(title.is_none_or(|title| licence::is_exact(&title.id)));
        }
        prop_assert!(advertised(&text).iter().all(|title| !title.is_empty()));
    }
}
