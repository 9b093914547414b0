#![allow(clippy::unwrap_used)]

use proptest::prelude::*;

use super::*;

fn unique(vocabulary: &Vocabulary, name: &str) -> SkillId {
    match vocabulary.resolve(name) {
        Resolution::Unique(id) => id,
        other => panic!("{name}: {other:?}"),
    }
}

#[test]
fn everyday_names_mean_one_skill() {
    let vocabulary = Vocabulary::sample();
    for name in ["rust", "kubernetes", "nomad", "go", "python", "java", "javascript", "C++", "c#", "SQL"] {
        unique(&vocabulary, name);
    }
    assert_eq!(unique(&vocabulary, "k8s"), unique(&vocabulary, "Kubernetes"));
    assert_eq!(unique(&vocabulary, "golang"), unique(&vocabulary, "GO"));
    assert_eq!(unique(&vocabulary, "python"), unique(&vocabulary, " Python  (Computer Programming)"));
    assert_eq!(unique(&vocabulary, "rust").as_str(), "urn:knackmesh:onet:43232402:rust");
    assert_eq!(unique(&vocabulary, "nomad").as_str(), "urn:knackmesh:skill:nomad");
    assert!(matches!(vocabulary.resolve("opencv"), Resolution::Ambiguous(ids) if ids.len() == 2));
}

#[test]
fn unknown_names_are_answered_with_similar_ones() {
    let nearest = |name: &str| match Vocabulary::sample().resolve(name) {
        Resolution::Unknown { nearest } => nearest,
        other => panic!("{name}: {other:?}"),
    };
    assert_eq!(nearest("kubernets")[0], "Kubernetes");
    assert_eq!(nearest("Pyhton")[0], "Python (computer programming)");
    assert!(nearest("postgre").contains(&"PostgreSQL".to_string()));
    assert!(nearest("qqqqqqqqqqqqqqqq").is_empty());
    assert!(nearest("").is_empty());
}

#[test]
fn broader_skills_hold_their_narrower_ones() {
    let vocabulary = Vocabulary::sample();
    let (programming, rust) = (unique(&vocabulary, "computer programming"), unique(&vocabulary, "rust"));
    assert!(vocabulary.is_narrower_or_equal(&rust, &programming));
    assert!(!vocabulary.is_narrower_or_equal(&programming, &rust));
    assert!(vocabulary.idf(&rust) > vocabulary.idf(&programming));
    let (all, cut) = vocabulary.narrower(&programming, 1000);
    assert!(!cut && all[0] == programming && all.contains(&rust));
    let (some, cut) = vocabulary.narrower(&programming, 3);
    assert!(cut && some == all[..3]);
    let stranger: SkillId = "urn:example:skills/fishing".parse().unwrap();
    assert_eq!(vocabulary.narrower(&stranger, 5), (vec![stranger.clone()], false));
    assert_eq!((vocabulary.label(&stranger), vocabulary.idf(&stranger)), ("fishing", IDF_UNKNOWN));
}

#[test]
fn cycles_end() {
    let vocabulary =
        Vocabulary::from_tsv("urn:a\tKNACK\tA\t\turn:b\t1\nurn:b\tKNACK\tB\t\turn:a|urn:b\t2\n").unwrap();
    let (a, b, c) = ("urn:a".parse().unwrap(), "urn:b".parse().unwrap(), "urn:c".parse().unwrap());
    assert_eq!(vocabulary.narrower(&a, 9).0.len(), 2);
    assert!(vocabulary.is_narrower_or_equal(&a, &b) && vocabulary.is_narrower_or_equal(&b, &a));
    assert!(!vocabulary.is_narrower_or_equal(&a, &c));
}

#[test]
fn broken_tables_are_refused_with_their_line() {
    let good = "urn:a\tKNACK\tA\tx|y\t\t1\n";
    for (line, bad) in [
        (2, "urn:a\tKNACK\tAgain\t\t\t1"),
        (2, "urn:b\tKNACK\tB\t\t1"),
        (2, "urn:b\tKNACK\tB\t\t\t1\textra"),
        (2, "b\tKNACK\tB\t\t\t1"),
        (2, "urn:b\tknack\tB\t\t\t1"),
        (2, "urn:b\tKNACK\t \t\t\t1"),
        (2, "urn:b\tKNACK\tB\tx||y\t\t1"),
        (2, "urn:b\tKNACK\tB\t\turn:nowhere\t1"),
        (2, "urn:b\tKNACK\tB\t\t\t-1"),
        (2, "urn:b\tKNACK\tB\t\t\t16001"),
    ] {
        assert_eq!(Vocabulary::from_tsv(&format!("{good}{bad}\n")).unwrap_err().line, line, "{bad:?}");
    }
}

#[test]
fn the_digest_is_of_the_content() {
    let one = Vocabulary::from_tsv("urn:a\tKNACK\tA\t\t\t1\nurn:b\tKNACK\tB\t\t\t2").unwrap();
    let same = Vocabulary::from_tsv("# note\nurn:b\tKNACK\tB\t\t\t2\n\nurn:a\tKNACK\tA\t\t\t1\n").unwrap();
    let other = Vocabulary::from_tsv("urn:a\tKNACK\tA\t\t\t1\nurn:b\tKNACK\tB\t\t\t3").unwrap();
    assert_eq!(one.digest(), same.digest());
    assert_ne!(one.digest(), other.digest());
}

/// Ids of the first releases go on being found by the names that they had.
#[test]
fn the_standard_taxonomy_knows_all_that_the_sample_does() {
    let (sample, standard) = (Vocabulary::sample(), Vocabulary::standard());
    assert!(standard.skills().len() > 20_000 && standard.occupations().len() > 3_000);
    let mut lost = Vec::new();
    for skill in sample.skills() {
        assert_eq!(standard.get(&skill.id).map(|known| &known.label), Some(&skill.label));
        // What the sample counts as another name can be a skill of its own.
        let means = |name: &str, id: &SkillId| {
            *id == skill.id || standard.get(id).is_some_and(|known| known.label.eq_ignore_ascii_case(name))
        };
        for name in std::iter::once(skill.label.as_str()).chain(skill.alternatives.iter()) {
            let is_unique = sample.resolve(name) == Resolution::Unique(skill.id.clone());
            let found = standard.resolve(name);
            if is_unique && !matches!(&found, Resolution::Unique(id) if means(name, id)) {
                lost.push((name, found));
            }
        }
    }
    lost.retain(|(name, _)| !NAMES_CORRECTED.contains(name));
    assert!(lost.is_empty(), "{lost:#?}");
}

/// Names that the sample gives to a skill which they do not mean, or not it alone.
const NAMES_CORRECTED: [&str; 5] = ["plumbing", "OCR", "simpleCV", "lead", "driving vehicles"];

#[test]
fn work_is_found_by_what_people_call_it() {
    let vocabulary = Vocabulary::standard();
    for (name, label) in [
        ("nurse", "nurse responsible for general care"),
        ("Electricians", "electrician"),
        ("teacher", "secondary school teacher"),
        ("accountant", "accountant"),
        ("welder", "welder"),
        ("cook", "cook"),
        ("carer", "home care aide"),
        ("project manager", "project manager"),
        ("truck driver", "cargo vehicle driver"),
        ("lawyer", "lawyer"),
        ("data scientist", "data scientist"),
        ("machine-learning engineer", "ICT intelligent systems designer"),
    ] {
        match vocabulary.meaning(name) {
            Some(Meaning::Occupation(occupation)) => assert_eq!(occupation.label, label, "{name}"),
            other => panic!("{name}: {other:?}"),
        }
    }
}

#[test]
fn no_name_becomes_another_skill() {
    let vocabulary = Vocabulary::standard();
    for (name, label) in [
        ("payroll", "manage payroll"),
        ("ML", "machine learning"),
        ("cuda", "CUDA"),
        ("graphic design", "graphic design"),
        ("sql", "SQL"),
        ("AI", "principles of artificial intelligence"),
    ] {
        match vocabulary.meaning(name) {
            Some(Meaning::Skill(skill)) => assert_eq!(skill.label, label, "{name}"),
            other => panic!("{name}: {other:?}"),
        }
    }
    let plumbing = vocabulary.meaning("plumbing");
    assert!(
        !matches!(plumbing, Some(Meaning::Skill(skill)) if skill.label == "plumbing tools"),
        "{plumbing:?}"
    );
    let misspelled = |name: &str| match vocabulary.misspelled(name) {
        Some(Meaning::Skill(skill)) => Some(skill.label.clone()),
        _ => None,
    };
    assert_eq!(misspelled("machin learning").as_deref(), Some("machine learning"));
    assert_eq!(misspelled("zzzzzzzz"), None);
}

proptest! {
    #[test]
    fn any_text_is_read_or_refused(table in "(urn:[ab]|[\\t|#(),A-Z0-9é]|KNACK|\\n){0,60}", name in ".{0,40}") {
        if let Ok(vocabulary) = Vocabulary::from_tsv(&table) {
            vocabulary.resolve(&name);
        }
    }
}
