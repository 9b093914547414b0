//! What a CV says of its owner, and what it only mentions. The sentences are sample data, and model-labelled.

use std::sync::LazyLock;

use knackmesh_protocol::{
    credential::cv::{self, CvFormat},
    extraction::{Genre, extract, extract_alone},
    linking::Linker,
    titles,
    vocabulary::Vocabulary,
};

static VOCABULARY: LazyLock<Vocabulary> = LazyLock::new(Vocabulary::standard);

/// Whether a CV with these lines states the nursing licence in 2027; `None` if it is not even offered.
fn is_stated(lines: &str) -> Option<bool> {
    let cv = format!("Ada Sample\n\nExperience\nCare Assistant, 2019 - present\n{lines}\n");
    let found = extract_alone(&cv, Genre::Cv, Some(2027), &VOCABULARY);
    found.skills.iter().find(|one| one.skill.as_str().ends_with(":rn")).map(|one| !one.is_guess)
}

#[test]
fn a_line_with_only_a_licence_and_its_particulars_states_it() {
    let held = [
        "Licences\nRN",
        "Licences: RN, BLS",
        "Certifications\nRegistered Nurse, State of Ohio, 2021",
        "Licenses\nRegistered Nurse (RN), Ohio Board of Nursing, License No. 123456, expires 05/2029",
        "Licenses\nRN | Dayton, OH | May 2019 - present",
        "Licenses\nRN\nOhio Board of Nursing\n2021-11-03",
        "Licenses\nRN, 2021 - 2029\n\nPlanned\nACLS",
        "Certifications\n- Zorbling\n- RN\n- ACLS (planned)",
        "Skills\nActive RN license",
    ];
    assert_eq!(Vec::from_iter(held.into_iter().filter(|lines| is_stated(lines) != Some(true))), [""; 0]);
}

#[test]
fn any_other_mention_of_a_licence_is_offered_as_a_guess() {
    let elsewhere = [
        "Registered Nurse, 2012 - 2019",
        "I hold an RN licence.",
        "I am a Registered Nurse.",
        "Passed changes on to the RN.",
        "Escalated falls so that the RN could assess them.",
        "Shadowed an RN on night shifts.",
        "Fetched whatever the Registered Nurse needed.",
        "RN notified of every change.",
        "Took vital signs for RN review.",
        "Skills\nTeamwork with the RN",
        "Skills\nRegistered Nurse",
        "Skills\nWound care, active RN license",
        "Education\nPrerequisites for the RN programme, 2024",
        "Education and Certifications\nRN licence, 2025 - 2029",
        "Education and Certifications\nRN licence, 2025 - present",
        "Planned Certifications\nRN licence",
        "Professional Affiliations\nRegistered Nurse (RN)",
        "Previous Licenses\nRN licence",
    ];
    let listed = [
        "RN licence (expired)",
        "RN license not yet obtained",
        "No RN license",
        "RN: No",
        "RN - In Progress",
        "RN (TBD)",
        "RN [PENDING]",
        "RN*",
        "RN?",
        "RN\tInactive",
        "RN; surrendered",
        "RN. Lost it in 2020.",
        "RN, Awaiting Board Approval",
        "RN, Pending Ohio Board of Nursing",
        "RN, Ohio Board of Nursing Revoked",
        "RN (lapsed during maternity leave)",
        "RN, 2028",
        "RN, December 2027",
        "RN, 2015 - 2019",
        "RN, 2015-19",
        "RN, 2005-09",
        "RN, exp. 05/24",
        "RN, valid until 2026",
        "RN, 2 of 4",
        "In progress\nRN",
        "BLS\n\nPlanned:\n- ACLS\n- RN",
        "- Planned\n  - RN",
        "Planned: ACLS\nRN",
        "RN\nExpected next spring",
        "RN\n\nSuspended",
        "RN\nOhio Board of Nursing\nMay 2028",
        "- RN\n  - exam booked",
        "- RN\n- Expected May 2028",
        "RN\nNCLEX-RN booked",
    ];
    let all =
        elsewhere.map(str::to_owned).into_iter().chain(listed.map(|lines| format!("Licences\n{lines}")));
    assert_eq!(Vec::from_iter(all.filter(|lines| is_stated(lines) != Some(false))), [""; 0]);
}

#[test]
fn a_referees_licence_is_not_offered() {
    assert_eq!(is_stated("References\nJo Example, RN"), None);
}

#[test]
fn a_guess_comes_with_its_whole_line() {
    let line = "CPA, with a current Ohio license. Passed at the first sitting.";
    let found =
        extract_alone(&format!("Accountant\n\nAdditional Information\n{line}"), Genre::Cv, None, &VOCABULARY);
    let licence = found.skills.iter().find(|one| one.skill.as_str().ends_with(":cpa")).unwrap();
    assert_eq!((licence.is_guess, licence.sentence.as_str(), licence.line), (true, line, 4));
}

#[test]
fn a_structured_cv_states_a_licence_by_the_same_rule() {
    for (section, guesses) in [
        (r#""certificates": [{"name": "RN", "date": "2021-11-03"}]"#, 0),
        (r#""certificates": [{"name": "RN", "date": "2028-05-01"}]"#, 1),
        (r#""certificates": [{"name": "RN", "status": "In Progress"}]"#, 1),
        (r#""skills": [{"name": "Planned", "keywords": ["RN"]}]"#, 1),
    ] {
        let text = format!(r#"{{"basics": {{"label": "Cook"}}, {section}}}"#);
        let review = cv::review_in(Some(2027), CvFormat::JsonResume, &text, &VOCABULARY).unwrap();
        assert!(review.sentences.keys().any(|id| id.as_str().ends_with(":rn")), "{section}");
        assert_eq!(review.guesses.len(), guesses, "{section}");
    }
}

#[test]
fn a_shared_word_a_heading_or_a_certificate_gives_no_occupation() {
    for (text, wrong) in [
        (
            "Work experience\nMember Advocate, 2019 - present\n- Answered calls from members of a health plan",
            "lawyer",
        ),
        (
            "Berufserfahrung\n2020 - heute Softwareingenieur\n2016 - 2020 Teamleiter, Beispiel GmbH",
            "team leader",
        ),
        ("Berufserfahrung\n2020 - heute Koch\nAkademische Ausbildung\n2012 - 2016 Bachelor", "academic"),
        ("Experience\nCook, 2015 - 2018\nCertifications\nCertified Logistics Analyst, 2020", "logistics"),
        ("Experience\nCook, 2015 - 2018\nSupported Chief Operating Officer with menus", "officer"),
        ("Experience\nCook, 2022 - present\nLicenses\nRegistered Nurse - expected May 2028", "nurse"),
        ("Experience\nHR Assistant, 2015 - 2018", "manager"),
        ("Experience\nGeneral Construction Worker, 2015 - 2018", "supervisor"),
        ("Summary\nDynamic leader with a love of food\nExperience\nCook, 2015 - 2018", "manager"),
    ] {
        let found = extract_alone(text, Genre::Cv, None, &VOCABULARY).occupations;
        let stated =
            Vec::from_iter(found.iter().filter(|one| !one.is_guess).map(|one| VOCABULARY.label(&one.skill)));
        assert!(!found.is_empty() && !stated.iter().any(|label| label.contains(wrong)), "{stated:?}");
    }
}

#[test]
fn the_first_title_is_found_below_its_employer_and_after_its_label() {
    for job in [
        "06/2022 - Present\nSample Foods\nPastry Chef",
        "Kitchens.\nCertifications\nFirst Aid\nWhere I baked\nPastry Chef, 2022 - Present",
        "Sample Foods, 2022 - Present\nJob Title Pastry Chef",
    ] {
        let text =
            format!("Summary\nOn time.\nTidy.\nCalm.\nExperience\n{job}\n- Made cakes.\nBaker, 2019 - 2022");
        assert_eq!(
            extract_alone(&text, Genre::Cv, None, &VOCABULARY).offers.titles[0],
            "Pastry Chef",
            "{job}"
        );
    }
}

#[test]
fn an_adverts_title_is_read_without_what_narrows_nothing() {
    for title in ["Staff Accountant", "Accountants for our Leeds office", "Accountant to join our team"] {
        assert!(titles::is_title(title), "{title}");
        let best = titles::read(title, None).occupations.remove(0).0;
        assert_eq!([VOCABULARY.label(&best), &titles::plain(title)], ["accountant"; 2], "{title}");
    }
    assert_eq!(titles::plain("Tax Accountant"), "tax accountant");
}

#[test]
fn a_licence_that_may_have_ended_is_a_guess() {
    let cv = "Ada Sample\n\nCertifications\nRN licence, Exp. 05/2028\nBasic Life Support (BLS), Heart Association, Exp. 11/2026\n";
    // Once the nursing licence has ended, the occupation that it gave is a guess too.
    for (year, guesses) in [(2025, 0), (2026, 1), (2027, 1), (2029, 3)] {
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
fn a_latest_job_that_is_mentioned_in_passing_changes_no_claim() {
    let work = "Accountant, 2021 - 2024\nPrepared the monthly financial statements for three companies.\n\
        Reconciled bank accounts and the general ledger.\nFiled tax returns, and answered the questions of the auditors.\n\
        Ran the payroll for ninety employees.\n";
    let read = |latest: &str| {
        let found =
            extract(&format!("Experience\n{latest}\n{work}"), Genre::Cv, &mut Linker::new(), &VOCABULARY);
        let claims = Vec::from_iter(found.occupations.iter().map(|one| (one.skill.clone(), one.level)));
        ((claims, found.offers.titles), found.other_work.is_some())
    };
    let (without, _) = read("");
    for latest in
        ["Home educator, 2024 - present", "Full-time caregiver, 2024 - present\nOrganised meals and visits."]
    {
        assert_eq!(read(latest), (without.clone(), true), "{latest}");
    }
    assert_eq!(read("Senior Accountant, 2024 - present").0.1[0], "Senior Accountant");
    let cook = "Cook, 2024 - present\nPrepared hot meals for two hundred guests a day.\nPlanned the menus, ordered the food and cleaned the kitchen.";
    assert_eq!(read(cook).0.1[0], "Cook");
}

#[test]
fn a_new_job_that_the_cv_is_about_is_the_main_work() {
    let cv = "Experience\nCook, 2023 - 2025\nPrepared hot meals and salads for two hundred guests of the restaurant.\n\
        Planned the weekly menus, and ordered the food from local suppliers.\nBaked bread and made the desserts for banquets.\n\
        Kept the kitchen clean, and recorded the temperatures of the stored food.\nElectrician, 2012 - 2023\nWired houses.";
    assert_eq!(extract(cv, Genre::Cv, &mut Linker::new(), &VOCABULARY).offers.titles[0], "Cook");
    let cv = "Experience\nFull-time caregiver, 2023 - 2025\nOrganised the daily meals, the shopping and the housework.\n\
        Arranged appointments, and drove to each of them.\nKept a diary of sleep and mood, and read aloud in the evenings.\n\
        Found help for the nights and the weekends, and planned outings.\nElectrician, 2012 - 2023\n\
        Installed wiring, lighting and switchboards in houses and factories.\nTested electrical circuits, and repaired faults.\n\
        Mounted photovoltaic panels, inverters and chargers for electric cars.\nRead wiring diagrams, and laid cables and conduits.";
    assert_eq!(extract(cv, Genre::Cv, &mut Linker::new(), &VOCABULARY).offers.titles, ["Electrician"]);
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
    assert_eq!(stated("Skills\nCNA certificate")[0], "nurse assistant");
    let prose = "Hello, I am a certified CNA and look for work near my home.";
    let offered = extract_alone(prose, Genre::Cv, None, &VOCABULARY).occupations.remove(0);
    assert_eq!((VOCABULARY.label(&offered.skill), offered.is_guess), ("nurse assistant", true));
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
