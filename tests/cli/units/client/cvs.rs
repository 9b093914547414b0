//! What CVs suggest, and what they must not. All people and employers are samples.

use knackmesh_client::wallet::{claims, draft::ProfileDraft};
use knackmesh_node::files;
use knackmesh_protocol::{
    career::{Education, Experience, Fluency},
    credential::import::Form,
    extraction::{is_about_person, is_about_work},
    vocabulary::Vocabulary,
};
use serde_json::{Value, json};

fn draft(file: &str) -> ProfileDraft {
    let (vocabulary, mut found) = (Vocabulary::standard(), files::open(file.as_bytes()).expect("a file"));
    let opened = found.parts.remove(0).opened.expect("a part");
    let Form::Curriculum(format) = opened.form else { panic!("no CV") };
    let claims = claims::read_in(Some(2027), "cv", format, &opened.text, &vocabulary).expect("a CV");
    ProfileDraft::of_cv(&claims, &vocabulary)
}

/// The labels of all that is offered, and the own words.
fn offered(draft: &ProfileDraft) -> Vec<String> {
    let vocabulary = Vocabulary::standard();
    let jobs = draft.jobs.iter().flat_map(|job| &job.occupations).map(|(id, _)| id);
    let labels =
        jobs.chain(draft.skills.iter().map(|one| &one.skill)).map(|id| vocabulary.label(id).to_owned());
    let offers = draft.offers.clone();
    labels
        .chain(offers.titles)
        .chain(offers.keywords)
        .chain(offers.further)
        .map(|text| text.to_lowercase())
        .collect()
}

fn has(draft: &ProfileDraft, words: &str) -> bool {
    offered(draft).iter().any(|text| text.contains(words))
}

fn builder(sections: Value) -> Value {
    let mut document = json!({"basics": {"name": "Dana Sample"}, "sections": sections});
    document["sections"]["skills"] = json!({"items": [{"name": "Microsoft Excel", "level": 4}]});
    document
}

#[test]
fn a_cv_suggests_a_band_a_role_and_an_education_and_names_no_employer() {
    let draft = draft(
        "Dana Sample\nLeeds, UK\n\nExperience\nStaff Nurse, Colne Valley Hospitals Trust, March 2022 - present\n\
         - Triage and wound care\n\nNurse\nLarchfield Care Homes\n2016 - 2019\n- Gave medication\n\n\
         Waiter, Sample Cafe, 2008 - 2016\n- Served guests\n\nEducation\nMSc Nursing, Sample University, expected 2028\n\
         BSc Nursing, Sample University, 2016\n\nLanguages\nPolish (native)\nFrench (B2)\n",
    );
    let experience = draft.experience.as_ref().expect("a band");
    assert_eq!((experience.value, experience.line.contains("March 2022")), (Experience::From6, true));
    assert_eq!(draft.latest_role.as_ref().expect("a role").value, "Staff Nurse");
    assert_eq!(draft.education.as_ref().expect("an education").value, Education::Bachelor);
    assert_eq!(draft.employers.latest, ["Colne Valley Hospitals Trust"]);
    assert_eq!(draft.employers.earlier, ["Larchfield Care Homes", "Sample Cafe"]);
    assert_eq!(
        Vec::from_iter(draft.fluency.iter().map(|(_, one)| *one)),
        [Fluency::Fluent, Fluency::Working]
    );
    assert!(
        !["colne", "larchfield", "sample", "20"].iter().any(|words| has(&draft, words)),
        "{:?}",
        offered(&draft)
    );
}

#[test]
fn an_employer_s_name_is_no_skill_and_an_apprenticeship_counts() {
    let draft = draft(
        "Experience\nElectrician, Mendel Electric, 2022 - present\n- Wired shops\n\
         Apprentice Electrician, Sample Wiring Ltd, 2018 - 2022\n- Pulled cable\n",
    );
    assert!(!has(&draft, "mendel"), "{:?}", offered(&draft));
    assert_eq!(draft.experience.map(|one| one.value), Some(Experience::From6));
}

#[test]
fn a_title_is_suggested_only_as_far_as_it_is_surely_one() {
    for (written, duty, title) in [
        ("Blue Farm Insurance Agent", "Sold policies", Some("Insurance Agent")),
        ("QXZ Claims Adjuster", "Settled claims", Some("Claims Adjuster")),
        ("Blue Cross Electrician", "Wired shops", Some("Electrician")),
        ("Growth Marketing Manager", "Ran campaigns", Some("Marketing Manager")),
        ("Growth Marketing Manager", "Doubled the growth of sales", Some("Growth Marketing Manager")),
        ("Senior Java Developer", "Wrote programs", Some("Senior Java Developer")),
        ("Blue Farm Manager", "Ran a farm", Some("Farm Manager")),
        ("Assistant Architect", "Drew plans", Some("Assistant Architect")),
        ("Helpdesk Support Analyst", "Kept records", Some("Helpdesk Support Analyst")),
        ("Royal Cross Agent", "Sold policies", None),
    ] {
        let draft = draft(&format!("Experience\n{written}, 2019 - present\n- {duty}\nSkills\nExcel\n"));
        assert_eq!(draft.latest_role.map(|role| role.value).as_deref(), title, "{written}");
        assert_eq!(draft.own_title, title.unwrap_or_default(), "{written}");
    }
}

#[test]
fn the_latest_role_stands_beside_the_last_dates_of_a_job() {
    for (cv, role) in [
        (
            "Experience\nChef, Velmont Foods, 2015 - 2020\n- Cooked\n- Baked\n- Served\nDate of Expiry: 2026",
            "Chef",
        ),
        (
            "STAFF ACCOUNTANT\nExperience\n01/2011 to 02/2021\nSTAFF ACCOUNTANT Velmont Tarnbeck Zentrix Larchfield Leeds\n\
             - Prepared financial reports",
            "Staff Accountant",
        ),
    ] {
        let found = draft(&format!("{cv}\nSkills\nExcel\n")).latest_role;
        assert_eq!(found.map(|found| found.value).as_deref(), Some(role), "{cv}");
    }
}

#[test]
fn the_latest_employer_is_among_those_to_hide_from() {
    for (jobs, latest) in [
        (
            "Cook, Tarnbeck Inn Ltd, 2010 - 2015\nChef, Velmont Foods Ltd, 2015 - present",
            &["Velmont Foods Ltd"][..],
        ),
        (
            "Chef, Velmont Foods, 2015 - present\nCook, Tarnbeck Inn, 2020 - present",
            &["Tarnbeck Inn", "Velmont Foods"],
        ),
        (
            "Currently working with Velmont Foods as a chef.\nCook, Tarnbeck Inn Ltd, 2010 - 2015",
            &["Tarnbeck Inn Ltd", "Velmont Foods"],
        ),
        (
            "Chef, Velmont Foods, 2015 - 2020\n- Cooked\n- Baked\n- Served\nDate of Expiry: 2026",
            &["Velmont Foods"],
        ),
        ("Company: Velmont Foods\nDesignation: Chef\nDuration: 3 years", &["Velmont Foods"]),
        (
            "Velmont Engineers Ltd\nChef, Fine Dining\n2015 - present",
            &["Fine Dining", "Velmont Engineers Ltd"],
        ),
    ] {
        let mut found = draft(&format!("Experience\n{jobs}\nSkills\nExcel\n")).employers.latest;
        found.sort();
        assert_eq!(found, latest, "{jobs}");
    }
    let resume = json!({"basics": {"name": "Dana Sample"}, "work": [
        {"name": "Tarnbeck Inn", "position": "Cook", "startDate": "2010-01", "endDate": "2015-05"},
        {"name": "Velmont Foods", "position": "Chef", "startDate": "2015-06"},
    ]});
    assert_eq!(draft(&resume.to_string()).employers.latest, ["Velmont Foods"]);
}

#[test]
fn one_line_of_work_gives_its_years_and_no_level() {
    let draft = draft("Sample CV\nSoftware Developer, 2009 - present\nSkills: C#, SQL, Docker, Git\n");
    assert_eq!(draft.experience.as_ref().map(|one| one.value), Some(Experience::From10));
    assert!(draft.claims().len() > 4 && draft.claims().iter().all(|(_, rating)| rating.level().is_none()));
}

#[test]
fn nothing_that_she_hid_in_her_cv_builder_is_read() {
    for (key, value) in [("hidden", true), ("visible", false)] {
        let mut document = builder(json!({
            "experience": {"items": [
                {key: value, "company": "Sample Bar", "position": "Bartender", "period": "2024 - Present", "description": "Served cocktails."},
                {"company": "Sample Works", "position": "Accountant", "period": "2019 - Present", "description": "<p>Payroll.</p>"},
            ]},
            "certifications": {key: value, "items": [{"title": "Forklift licence"}]},
        }));
        document["sections"]["skills"]["items"] =
            json!([{"name": "SQL"}, {key: value, "name": "COBOL", "level": 4}]);
        let draft = draft(&document.to_string());
        assert_eq!(
            (draft.own_title.as_str(), &draft.employers.latest[..]),
            ("Accountant", &["Sample Works".to_owned()][..])
        );
        assert!(has(&draft, "sql") && has(&draft, "payroll"));
        assert!(
            !["bar", "cocktail", "cobol", "forklift"].iter().any(|words| has(&draft, words)),
            "{:?}",
            offered(&draft)
        );
    }
}

#[test]
fn roles_own_sections_languages_and_projects_of_a_cv_builder_are_read() {
    let mut document = builder(json!({
        "experience": {"items": [
            {"company": "Sample Works", "position": "", "period": "2018 - Present", "roles": [
                {"position": "Accountant", "period": "2022 - Present"},
                {"position": "Bookkeeper", "period": "2018 - 2022"},
            ]},
            {"company": "Sample Cafe", "position": "Waiter", "period": "2015 - 2018"},
        ]},
        "projects": {"items": [{"description": "<p>Built dashboards in Tableau.</p>"}]},
        "languages": {"items": [{"language": "Polish", "fluency": "Native"}, {"language": "German", "fluency": "C1"}]},
        "education": {"items": [{"school": "Sample University", "degree": "Master", "period": "2013 - 2015"}]},
    }));
    document["customSections"] = json!([{"type": "skills", "items": [{"name": "SQL", "level": 4}]}]);
    let draft = draft(&document.to_string());
    assert_eq!((draft.own_title.as_str(), draft.languages.len()), ("Accountant", 2));
    assert!(["bookkeeper", "sql", "tableau"].iter().all(|words| has(&draft, words)), "{:?}", offered(&draft));
    assert_eq!(draft.education.map(|one| one.value), Some(Education::Master));
}

#[test]
fn letters_settings_and_links_are_no_skills() {
    let letters = draft(
        "Experience\nPharmacy Technician, C. R. Sample & Sons, 2019 - present\n- Advised on vitamin C and hepatitis C\n\
         - Worked with the R & D department on stock control\n- Covered Ward C and Block R on night shifts\n\
         Skills\nWard C, R & D, Excel, Outlook\n",
    );
    assert!(
        !offered(&letters)
            .iter()
            .any(|text| ["r", "c"].contains(&text.split(' ').next().unwrap_or_default()))
    );
    let programs =
        draft("Experience\nSoftware Developer, 2019 - present\n- Wrote drivers in C and models in R\n");
    assert!(
        ["r", "c"]
            .iter()
            .all(|name| offered(&programs).iter().any(|text| text.split(' ').next() == Some(name)))
    );

    let yaml = draft(
        "cv:\n  name: Dana Sample\n  social_networks:\n    - network: GitHub\n  sections:\n    experience:\n      \
         - company: Sample Works\n        position: Accountant\n        start_date: 2021-03\n        end_date: present\n    \
         skills:\n      - label: Tools\n        details: Microsoft Excel, SQL\ndesign:\n  typography:\n    font_family: Sans\n",
    );
    assert!(
        has(&yaml, "accountant") && has(&yaml, "sql") && !has(&yaml, "typography") && !has(&yaml, "github")
    );
}

#[test]
fn json_of_another_builder_is_refused_for_what_it_is() {
    let refusal = files::open(br#"{"resume": {"workExperiences": [{"jobTitle": "Accountant"}]}}"#)
        .expect_err("refused");
    assert!(
        files::pieces::reason(&refusal).contains("nor a CV")
            && files::pieces::advice(&refusal).contains("PDF")
    );
}

#[test]
fn applicants_are_asked_about_the_work_and_not_about_their_person() {
    for line in [
        "Must be over 25",
        "Are you under 40 years of age?",
        "In good health",
        "Do you have children?",
        "A practising Christian",
        "Native English speaker",
        "UK nationality",
        "Is your current salary below 30,000?",
    ] {
        assert!(is_about_person(line), "{line}");
    }
    for line in
        ["Three years in critical care", "Can you work nights?", "A degree in law", "Can you lift 25 kg?"]
    {
        assert!(!is_about_person(line), "{line}");
    }
    for line in [
        "Able to work nights and weekends",
        "Right to work in the UK",
        "Full UK driving licence",
        "Three days a week in our York office",
        "Willing to travel up to 25%",
        "3+ years of retail experience",
        "Bachelor's degree in Business or a related field",
        "Führerschein Klasse B",
    ] {
        assert!(is_about_work(line), "{line}");
    }
    for line in [
        "Born after 1995",
        "No caring responsibilities",
        "Native speaker",
        "Physically fit",
        "Recent graduate with a driving licence",
        "Must be 21 with a driving licence",
        "Available for nights, no ties",
        "Degree in the last 2 years",
        "Degree in law graduating this summer",
        "Up to 2 years of experience",
        "Experience in retail or school leaver",
        "Experience of homelessness",
        "Experience as a mother",
        "Able to work in the UK for 5 years",
        "Belastbar und ungebunden",
    ] {
        assert!(!is_about_work(line), "{line}");
    }
}

#[test]
fn who_typed_only_a_title_is_a_close_match_for_it_and_for_an_advert_of_that_job() {
    use knackmesh_client::{hiring::finding::Find, jobs::Input, readers::advert::Reading};
    use knackmesh_node::hiring::fit::{Criteria, holdings};
    use knackmesh_protocol::{
        key::SecretKey,
        linking::Linker,
        ranking::{Band, Ranker},
        summary::{Selection, Terms},
    };

    let (vocabulary, mut linker) = (Vocabulary::standard(), Linker::new());
    for (title, lines) in [
        ("Plumber", "Install and repair pipes, boilers and radiators\n- Reading technical drawings"),
        ("Joiner", "Hanging doors and fitting kitchens\n- Use of hand tools"),
        ("Registered Nurse", "Wound care\n- Infection control\n- Care planning"),
        ("Teaching Assistant", "Supporting pupils with reading\n- Safeguarding"),
        ("Warehouse Operative", "Picking and packing\n- Stock control"),
    ] {
        let draft = ProfileDraft::of_typed(title, &vocabulary);
        let mut selection = Selection::new(&[], &draft.claims(), &vocabulary, &SecretKey::from_seed([1; 32]));
        selection.set_words(draft.words(&vocabulary));
        let (content, _) = selection.content(Terms::default(), &vocabulary).expect("a profile");
        let summary = knackmesh_lab::bench::applicant::summary_of(content).expect("a summary");
        let text = format!("{title}\nLocation: Leeds\n\nRequirements:\n- {lines}\n");
        let input = Input::new("advert.txt", text.as_bytes()).expect("a file");
        let advert = Reading::of(&input, &mut linker, &vocabulary).expect("an advert").advert;
        let bands = [(title, None), ("", Some(advert))].map(|(text, advert)| {
            let find = Find { text: text.to_owned(), advert, ..Find::default() };
            let asked = find.read(&vocabulary).ok()?;
            let ranker = Ranker::new(&asked.typed.query, &vocabulary, knackmesh_node::clock::now());
            let criteria = Criteria::new(asked.job()?, &vocabulary);
            let band = ranker.closeness(&summary).map(|closeness| closeness.band);
            criteria.band(&criteria.person_of(holdings(&summary), &summary), band)
        });
        assert_eq!(bands, [Some(Band::Close); 2], "{title}");
    }
}
