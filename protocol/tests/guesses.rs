//! What a CV says of its owner, and what it only mentions. The sentences are sample data, and model-labelled.

use std::sync::LazyLock;

use knackmesh_protocol::{
    credential::cv::{self, CvFormat},
    extraction::{Genre, extract},
    linking::Linker,
    vocabulary::Vocabulary,
};

static VOCABULARY: LazyLock<Vocabulary> = LazyLock::new(Vocabulary::standard);

/// Whether a CV with these lines states the nursing licence.
fn is_stated(lines: &str) -> bool {
    let cv = format!("Ada Sample\n\nExperience\nCare Assistant, 2019 - present\n{lines}\n");
    let found = extract(&cv, Genre::Cv, &mut Linker::new(), &VOCABULARY);
    found.skills.iter().any(|one| one.skill.to_string().ends_with(":rn") && !one.is_guess)
}

#[test]
fn a_licence_needs_a_heading_a_title_or_a_phrase_of_holding() {
    let held = [
        "Licences\nRN",
        "Certifications\nRegistered Nurse, State of Ohio, 2021",
        "Registered Nurse, 2012 - 2019",
        "I hold an RN licence.",
        "I am a Registered Nurse.",
        "Skills\nWound care, active RN license",
    ];
    assert_eq!(held.into_iter().filter(|lines| !is_stated(lines)).collect::<Vec<_>>(), [""; 0]);
    let mentioned = [
        "Passed changes on to the RN.",
        "Escalated falls so that the RN could assess them.",
        "Shadowed an RN on night shifts.",
        "Fetched whatever the Registered Nurse needed.",
        "RN notified of every change.",
        "Took vital signs for RN review.",
        "Skills\nTeamwork with the RN",
        "Licences\nRN licence (expired)",
        "Education\nPrerequisites for the RN programme, 2024",
    ];
    assert_eq!(mentioned.into_iter().filter(|lines| is_stated(lines)).collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn a_licence_that_ended_in_an_earlier_year_is_a_guess() {
    let cv = "Ada Sample\n\nCertifications\nRN licence, Exp. 05/2028\nBasic Life Support (BLS), Heart Association, Exp. 11/2026\n";
    for (year, guesses) in [(2026, 0), (2027, 1), (2029, 2)] {
        let review = cv::review_in(Some(year), CvFormat::Text, cv, &VOCABULARY).unwrap();
        assert_eq!(review.guesses.len(), guesses, "{year}");
    }
}

#[test]
fn long_earlier_work_is_the_main_one_and_the_other_is_named() {
    for (jobs, main, other) in [
        ("Cook, 2023 - 2025\nElectrician, 2012 - 2023", "electrician", Some("cook")),
        ("Cook, 2019 - 2025\nElectrician, 2012 - 2019", "cook", Some("electrician")),
        ("Cook, 2023 - 2025\nChef, 2012 - 2023", "cook", None),
    ] {
        let found = extract(&format!("Experience\n{jobs}"), Genre::Cv, &mut Linker::new(), &VOCABULARY);
        let read = (VOCABULARY.label(&found.occupations[0].skill), found.other_work.as_ref());
        assert_eq!((read.0, read.1.map(|id| VOCABULARY.label(id))), (main, other), "{jobs}");
    }
}

#[test]
fn a_degree_a_school_or_a_heading_is_no_job() {
    for text in [
        "Bildungsabschlüsse\n2020 - 2022\nMaster Systems-Engineering\nBerufserfahrung\n2018 - 2019\nKoch",
        "Estudios\nInstitución Educativa Agropecuaria, 2020 - 2022\nExperiencia laboral\nCocinero, 2018 - 2019",
        "Experiência\nCozinheiro, 2018 - 2019\nFormação Acadêmica\n2025\nEnsino Médio",
    ] {
        let found = extract(text, Genre::Cv, &mut Linker::new(), &VOCABULARY);
        let main = VOCABULARY.label(&found.occupations[0].skill);
        assert!(["cook", "chef"].contains(&main), "{main}: {text}");
    }
}

#[test]
fn a_held_licence_names_the_work_and_a_carer_is_no_nurse() {
    let stated = |text| {
        let found = extract(text, Genre::Cv, &mut Linker::new(), &VOCABULARY).occupations;
        Vec::from_iter(
            found.iter().filter(|one| !one.is_guess).map(|one| VOCABULARY.label(&one.skill).to_owned()),
        )
    };
    assert_eq!(stated("Hello, I am a certified CNA and look for work near my home.")[0], "nurse assistant");
    let carer =
        stated("Private Elder Caregiver with Medical Background\nI care for the elderly, sick or disabled.");
    assert!(
        !carer.is_empty() && !carer.iter().any(|label| label.starts_with("nurse responsible")),
        "{carer:?}"
    );
}

#[test]
fn one_of_a_list_is_one_requirement() {
    let text =
        "Developer\nRequirements\n- One of these databases:\n- MySQL\n- PostgreSQL\n- Experience with Docker";
    let found = extract(text, Genre::Advert, &mut Linker::new(), &VOCABULARY).skills;
    let choices = |name| {
        found.iter().find(|one| VOCABULARY.label(&one.skill) == name).map(|one| one.alternatives.len())
    };
    assert_eq!(["MySQL", "PostgreSQL", "Docker"].map(choices), [Some(1), None, Some(0)]);
    let text =
        "Steuerberater (m/w/d) in Hemmingen, auf Wunsch mit Partnerperspektive, gesucht - mindestens 90.000€";
    assert_eq!(extract(text, Genre::Advert, &mut Linker::new(), &VOCABULARY).title, "Steuerberater (m/w/d)");
}
