//! The "counts for" table.

use knackmesh_protocol::vocabulary::{Kind, Relation, Vocabulary};

use super::id;

fn relation(held: &str, asked: &str) -> Option<Relation> {
    Vocabulary::standard().counts_for(&id(held), &id(asked))
}

#[test]
fn everyday_words_find_what_people_hold() {
    for (held, asked) in [
        ("provide first aid", "first aid"),
        ("TIG welding", "welding"),
        ("PostgreSQL", "SQL"),
        ("Excel", "spreadsheets"),
        ("food safety", "food hygiene"),
        ("Spring Boot", "Java"),
        ("AutoCAD", "CAD software"),
        ("industrial electrician", "electrician"),
    ] {
        assert!(relation(held, asked).is_some_and(Relation::is_substitute), "{held} for {asked}");
    }
}

#[test]
fn general_and_neighbouring_skills_are_no_substitutes() {
    for (held, asked) in [
        ("SQL", "PostgreSQL"),
        ("MySQL", "PostgreSQL"),
        ("welding", "TIG welding"),
        ("MIG welding", "TIG welding"),
        ("provide first aid to animals", "first aid"),
        ("conduct forklift inspections", "operate forklift"),
        ("nurse assistant", "nurse responsible for general care"),
        ("pharmacy technician", "pharmacist"),
    ] {
        assert!(!relation(held, asked).is_some_and(Relation::is_substitute), "{held} for {asked}");
    }
}

#[test]
fn no_programming_language_counts_for_another() {
    let names = "Java JavaScript TypeScript C C++ C# Objective-C Python R Ruby Rust Go Kotlin Scala PHP Perl Swift SQL";
    for held in names.split(' ') {
        for asked in names.split(' ') {
            assert_eq!(relation(held, asked), None, "{held} for {asked}");
        }
    }
}

#[test]
fn both_directions_agree_and_no_human_language_counts_for_another() {
    let vocabulary = Vocabulary::standard();
    let language = |label: &str| label.trim_start_matches(|c: char| !c.is_uppercase()).to_owned();
    for asked in vocabulary.skills() {
        let found = vocabulary.counting_for(&asked.id);
        assert!(found.is_sorted_by(|a, b| a.1.factor >= b.1.factor), "{}", asked.label);
        for (held, relation) in found {
            assert!(held != asked.id && relation.factor <= 900 && !held.is_occupation());
            assert_eq!(vocabulary.counts_for(&held, &asked.id), Some(relation));
            if asked.kind == Kind::Language {
                assert_eq!(language(vocabulary.label(&held)), language(&asked.label));
            }
        }
    }
}

#[test]
fn the_sample_vocabulary_has_no_relations() {
    assert_eq!(Vocabulary::sample().counting_for(&id("SQL")), []);
}
