#![allow(clippy::unwrap_used)]

use proptest::prelude::*;
use serde_json::json;

use super::*;
use crate::limits::{SHOWN_TEXT_BYTES_MAX, SUGGESTIONS_MAX};

fn vocabulary() -> Vocabulary {
    let table =
        "urn:rust\tKNACK\tRust\t\t\t1\nurn:html\tKNACK\tHTML\thypertext\t\t1\nurn:css\tKNACK\tCSS\t\t\t1\n";
    Vocabulary::from_tsv(table).unwrap()
}

fn read(document: &Value) -> Curriculum {
    super::read(&document.to_string(), &vocabulary()).unwrap()
}

fn claims(curriculum: &Curriculum) -> Vec<(&str, Option<&str>, &str, Option<u8>)> {
    let skills = curriculum.skills.iter();
    skills
        .map(|s| {
            let id = s.skill.as_ref().map(SkillId::as_str);
            (s.name.as_str(), id, s.place.as_str(), s.level.map(Level::get))
        })
        .collect()
}

fn resume() -> Value {
    json!({
        "$schema": "https://raw.githubusercontent.com/jsonresume/resume-schema/v1.0.0/schema.json",
        "basics": {"name": "Bea Example", "email": "bea@a.example", "summary": "Bea writes Rust"},
        "work": [{"name": "Secret Employer", "startDate": "2014-06-29", "highlights": ["used CSS"]}],
        "skills": [
            {"name": "Web Development", "level": "Master", "keywords": ["html", "CSS", 7]},
            {"name": "rust", "level": "so so"},
            {"name": "RUST"},
            "Gardening",
            {"name": "  "},
            {"name": format!("In {} I wrote Rust and Hypertext for Bea", "a long time ago ".repeat(8))},
        ],
        "projects": [{"name": "Bea's", "keywords": ["Rust", "AngularJS"]}],
        "languages": [{"language": "English"}],
        "meta": {},
    })
}

#[test]
fn of_a_json_resume_skills_and_nothing_else_are_kept() {
    let curriculum = read(&resume());
    assert_eq!(curriculum.format, CvFormat::JsonResume);
    assert_eq!(
        claims(&curriculum),
        [
            ("Web Development", None, "skills[0].name", Some(5)),
            ("html", Some("urn:html"), "skills[0].keywords[0]", Some(5)),
            ("CSS", Some("urn:css"), "skills[0].keywords[1]", Some(5)),
            ("rust", Some("urn:rust"), "skills[1].name", None),
            ("Gardening", None, "skills[3]", None),
            ("AngularJS", None, "projects[0].keywords[1]", None),
            ("English", None, "languages[0]", None),
        ]
    );
    assert_eq!(curriculum.dropped, ["basics", "work", "projects"]);
    assert!(!format!("{curriculum:?}").contains("Bea"));
}

#[test]
fn a_skill_with_an_entry_of_its_own_inherits_no_level() {
    let curriculum = read(&json!({"basics": {}, "skills": [
        {"name": "Backend", "level": "Master", "keywords": ["Rust", "CSS", "html"]},
        {"name": "rust", "level": "Advanced"},
        {"name": "css"},
        {"name": "Frontend", "level": "Beginner", "keywords": ["HTML", "Rust"]},
    ]}));
    let levels: Vec<_> = claims(&curriculum).into_iter().map(|(name, _, _, level)| (name, level)).collect();
    let expected =
        [("Backend", Some(5)), ("html", Some(5)), ("rust", Some(4)), ("css", None), ("Frontend", Some(1))];
    assert_eq!(levels, expected);
}

#[test]
fn of_a_europass_only_names_that_are_known_are_kept() {
    let document = json!({"SkillsPassport": {
        "Locale": "en",
        "LearnerInfo": {
            "Identification": {"PersonName": {"FirstName": "Betty"}},
            "WorkExperience": [{"Position": {"Label": "Rust developer"}}],
            "Skills": {
                "Linguistic": {"MotherTongue": [{"Description": {"Code": "en", "Label": "English"}}]},
                "Communication": {"Description": "Betty likes teams"},
                "Computer": {
                    "Description": "- competent with <b>HTML</b><br/>- CSS<script src='Rust'>",
                    "ProficiencyLevel": {"Information": "A"},
                },
                "Other": {"Description": {"Label": "rust"}},
                "Driving": {"Description": ["B"]},
            },
        },
        "Attachment": [],
    }});
    let curriculum = read(&document);
    assert_eq!(curriculum.format, CvFormat::Europass);
    assert_eq!(
        claims(&curriculum),
        [
            ("Rust", Some("urn:rust"), "WorkExperience.Position.Label", None),
            ("HTML", Some("urn:html"), "Skills.Computer.Description", None),
            ("CSS", Some("urn:css"), "Skills.Computer.Description", None),
        ]
    );
    assert_eq!(
        curriculum.dropped,
        [
            "Skills.Linguistic",
            "Skills.Communication (except names of skills)",
            "Skills.Computer (except names of skills)",
            "Skills.Other (except names of skills)",
            "Skills.Driving",
            "Identification",
            "WorkExperience",
            "Locale",
            "Attachment",
        ]
    );
    assert!(!format!("{curriculum:?}").contains("Betty"));
    assert!(read(&json!({"LearnerInfo": {"Skills": []}})).skills.is_empty());
}

#[test]
fn other_documents_are_none() {
    for text in [
        "[]",
        "{}",
        "7",
        r#"{"skills": {}}"#,
        r#"{"skills": [], "name": "a game's character"}"#,
        r#"{"basics": {}, "@context": "https://w3id.org/openbadges/v2"}"#,
        r#"{"LearnerInfo": 7}"#,
    ] {
        assert_eq!(super::read(text, &vocabulary()).unwrap_err().code(), "not-a-cv", "{text}");
    }
    assert_eq!(super::read("{", &vocabulary()).unwrap_err().code(), "json-syntax");
    assert_eq!(super::read(&" ".repeat(IMPORT_BYTES_MAX + 1), &vocabulary()).unwrap_err().code(), "too-long");
    assert_eq!(CvFormat::of(&json!({"basics": {}})), Some(CvFormat::JsonResume));
    assert_eq!(CvFormat::of(&json!({"skills": [], "work": []})), Some(CvFormat::JsonResume));
}

#[test]
fn what_comes_out_is_bounded() {
    let many: Vec<Value> = (0..1000).map(|n| json!({"name": format!("skill {n}")})).collect();
    let mut document = json!({"basics": {}, "skills": many});
    for n in 0..100 {
        document[format!("section {n}")] = json!([]);
    }
    let curriculum = read(&document);
    assert_eq!((curriculum.skills.len(), curriculum.is_cut), (CV_SKILLS_MAX, true));
    assert_eq!(curriculum.dropped.len(), CV_SECTIONS_MAX);
    let long = json!({"basics": {}, "skills": [{"name": "a,".repeat(CV_TEXT_BYTES_MAX)}, {"name": "Rust"}]});
    let curriculum = read(&long);
    assert_eq!((curriculum.skills.len(), curriculum.is_cut), (1, true));
}

#[test]
fn levels_are_read_per_skill_and_per_keyword() {
    let curriculum = read(&json!({"basics": {}, "skills": [
        {"name": "Rust", "level": "8/10"}, {"name": "Go", "level": "Senior"}, {"name": "C", "rating": 3},
        {"name": "Web", "keywords": [{"name": "html", "level": "80%"}, "css"], "level": 2},
    ]}));
    let levels: Vec<_> =
        curriculum.skills.iter().map(|s| (s.name.as_str(), s.level.map(Level::get))).collect();
    let expected = [
        ("Rust", Some(4)),
        ("Go", None),
        ("C", Some(3)),
        ("Web", Some(2)),
        ("html", Some(4)),
        ("css", Some(2)),
    ];
    assert_eq!(levels, expected);
    assert_eq!(curriculum.skills[1].unclear_level.as_deref(), Some("Senior"));
}

#[test]
fn curricula_of_other_programs_are_read() {
    let reactive = json!({"basics": {"name": "Dana"}, "metadata": {}, "sections": {
        "experience": {"items": [{"company": "Secret"}]},
        "skills": {"name": "Skills", "items": [
            {"name": "Rust", "proficiency": "Expert", "level": 5, "keywords": ["CSS"]}, {"name": "html", "level": 0},
        ]},
    }});
    let curriculum = read(&reactive);
    assert_eq!(curriculum.format, CvFormat::ReactiveResume);
    let found: Vec<_> = claims(&curriculum).into_iter().map(|(name, _, _, level)| (name, level)).collect();
    assert_eq!(found, [("Rust", Some(5)), ("CSS", Some(5)), ("html", None)]);
    assert!(!format!("{curriculum:?}").contains("Secret"));

    let europass = r#"<Candidate xmlns="http://www.europass.eu/1.0" xmlns:hr="http://www.hr-xml.org/3">
        <CandidatePerson><PersonName>Dana</PersonName></CandidatePerson><CandidateProfile><PersonQualifications>
        <PersonCompetency><CompetencyID schemeName="NORMAL">Rust</CompetencyID><hr:TaxonomyID>skill</hr:TaxonomyID></PersonCompetency>
        <PersonCompetency><CompetencyID>deu</CompetencyID><hr:TaxonomyID>language</hr:TaxonomyID></PersonCompetency>
        </PersonQualifications></CandidateProfile></Candidate>"#;
    let before = r#"<SkillsPassport xmlns="http://europass.cedefop.europa.eu/Europass"><LearnerInfo><Skills><Computer>
        <Description>&lt;b&gt;html&lt;/b&gt; and CSS</Description></Computer></Skills></LearnerInfo></SkillsPassport>"#;
    for (format, text, names) in [
        (CvFormat::EuropassXml, europass, &["Rust"][..]),
        (CvFormat::EuropassXml, before, &["html", "CSS"]),
        (
            CvFormat::LinkedIn,
            "\u{feff}Name\r\n\"Rust\"\r\nPublic Speaking\r\n\r\n",
            &["Rust", "Public Speaking"],
        ),
        (CvFormat::Text, "I wrote Rust.\n\nHTML, CSS", &["Rust", "HTML", "CSS"]),
        (CvFormat::Text, "Skills\n- Rust\n* css", &["Rust", "css"]),
    ] {
        let curriculum = read_as(format, text, &vocabulary()).unwrap();
        let found: Vec<_> = curriculum.skills.iter().map(|skill| skill.name.as_str()).collect();
        assert_eq!((curriculum.format, found.as_slice()), (format, names), "{text}");
    }
    assert_eq!(CvFormat::of_xml(europass), Some(CvFormat::EuropassXml));
    assert_eq!(CvFormat::of_xml("<html/>"), None);
    assert_eq!(read_as(CvFormat::EuropassXml, "<html/>", &vocabulary()).unwrap_err().code(), "not-a-cv");
}

fn any_json() -> impl Strategy<Value = Value> {
    let words = prop::sample::select(vec![
        "basics",
        "skills",
        "keywords",
        "name",
        "level",
        "projects",
        "SkillsPassport",
        "LearnerInfo",
        "Skills",
        "Computer",
        "Other",
        "Description",
        "Label",
        "rust",
        "html <b> css",
        "Master",
    ]);
    crate::json::arbitrary(words)
}

proptest! {
    #[test]
    fn any_json_is_read_or_refused(skills in any_json(), document in any_json()) {
        for document in [
            document,
            json!({"basics": {}, "skills": skills.clone(), "projects": skills.clone()}),
            json!({"LearnerInfo": {"Skills": skills}}),
        ] {
            let Ok(curriculum) = super::read(&document.to_string(), &vocabulary()) else { continue };
            for skill in &curriculum.skills {
                let is_name = skill.name.chars().count() <= CV_SKILL_NAME_CHARS_MAX;
                prop_assert!(is_name || skill.skill.is_some());
                prop_assert!(!skill.name.is_empty() && skill.name.len() <= SHOWN_TEXT_BYTES_MAX);
            }
            prop_assert!(curriculum.skills.len() <= CV_SKILLS_MAX && SUGGESTIONS_MAX <= CV_SKILLS_MAX);
        }
    }

    #[test]
    fn any_text_is_read_or_refused(text in ".{0,100}") {
        let _ = super::read(&text, &vocabulary());
    }
}
