//! The skill extractor on invented CVs, adverts and course descriptions. Expected results are model-labelled.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{LazyLock, Mutex, PoisonError},
};

use knackmesh_protocol::{
    credential::cv::{self, CvFormat},
    extraction::{Extraction, Genre, Merged, Proposal, extract, merge},
    limits::{CLAIMS_MAX, EXTRACTION_BYTES_MAX, SHOWN_TEXT_BYTES_MAX},
    linking::Linker,
    query,
    skill::{Level, Rating, SkillId},
    time::Timestamp,
    vocabulary::{Meaning, Vocabulary},
};
use proptest::{prelude::*, test_runner::RngSeed};
use serde_json::json;

static VOCABULARY: LazyLock<Vocabulary> = LazyLock::new(Vocabulary::standard);

fn read(text: &str, genre: Genre) -> Extraction {
    static LINKER: LazyLock<Mutex<Linker>> = LazyLock::new(Mutex::default);
    extract(text, genre, &mut LINKER.lock().unwrap_or_else(PoisonError::into_inner), &VOCABULARY)
}

/// Compares each text's skills with `label|alternative=level; …`. `!` marks a required skill and `?` a preferred one.
#[track_caller]
fn check(genre: Genre, cases: &[(&str, &str)]) {
    let written = |p: &Proposal| {
        let ids = std::iter::once(&p.skill).chain(&p.alternatives);
        let labels: Vec<_> = ids.map(|id| VOCABULARY.label(id).split(" (").next().unwrap()).collect();
        let mark = match p.importance.name() {
            "required" => "!",
            "preferred" => "?",
            _ => "",
        };
        format!("{mark}{}{}", labels.join("|"), p.level.map(|level| format!("={level}")).unwrap_or_default())
    };
    let wrong = cases.iter().filter_map(|(text, expected)| {
        let found: BTreeSet<String> = read(text, genre).skills.iter().map(written).collect();
        (found != expected.split_terminator("; ").map(str::to_owned).collect())
            .then(|| format!("{text:?}: {found:?}\n"))
    });
    let wrong: String = wrong.collect();
    assert!(wrong.is_empty(), "{wrong}");
}

#[test]
fn headings_addresses_dates_and_hobbies_are_no_skills() {
    check(
        Genre::Cv,
        &[
            ("12 Mill ST\nWork History\nClerk, Spring 2019 to Current\nEducation\nSkills\nSQL", "SQL"),
            ("## Hobbies\nPhotography\n## Technical skills\nSQL", "SQL"),
            ("INTERESTS:\nPhotography\nS K I L L S\nSQL", "SQL"),
            ("Interests: photography\nTools: SQL", "SQL"),
            ("Ann     Interests     Photography     Skills     SQL", "SQL"),
            ("Member of the Project Management Institute", ""),
            ("Worked with the quality assurance team", ""),
            ("I excel at my job, go far and react quickly", ""),
            ("Worked with the site management team", ""),
            ("Loss Prevention Certified (LPC)", "manage theft prevention"),
            (
                "Skills\nBudgeting, version control systems",
                "manage budgets; tools for software configuration management",
            ),
            ("Email | LinkedIn | Portfolio/GitHub", ""),
            (
                "HGV driver\nLicences: ADR (packages). Counterbalance FLT ticket expired 2021.",
                "ADR driver certificate; Forklift licence; HGV licence",
            ),
            ("Wrote services in Go and React", "Go; React"),
        ],
    );
}

#[test]
fn an_advert_has_duties_requirements_and_wishes() {
    check(
        Genre::Advert,
        &[
            (
                "Clerk\nAbout us\nLeaders in accounting.\nYour tasks\n- Payroll\nREQUIREMENTS\n- SQL\n**Nice to have**\n- Docker\nPerks:\n- Spanish",
                "manage payroll; !SQL; ?Docker",
            ),
            ("Clerk\nAcme builds payroll software.\nWhat you'll need\nSQL", "!SQL"),
            ("Clerk\nRequirements:\nSQL is required, Docker preferred.", "!SQL; ?Docker"),
            ("Clerk\nRequirements:\nSQL (Docker is a plus)", "!SQL; ?Docker"),
            ("Clerk\nRequirements:\nDocker is helpful but not required", "?Docker"),
            ("Clerk\nRequirements:\nPython, Java or Go, and SQL", "!Python|Java|Go; !SQL"),
            ("Clerk   Requirements   SQL   Benefits   Spanish", "!SQL"),
            ("Clerk\nRequirements:\nSQL\nDocker would be an important asset", "!SQL; ?Docker"),
            ("Clerk\nRequirements:\nSQL\nSome positions may require Docker.", "!SQL; ?Docker"),
            (
                "Clerk\nRequirements:\nSQL\nSELECTION PROCESS\nThe examination score will be based on the interview.",
                "!SQL",
            ),
            ("Clerk\nRequirements\nA degree in accounting or computer science\nTeamwork", "?work in teams"),
            (
                "Entwickler\nIhr Profil\nSQL und die Arbeit mit Git\nDocker von Vorteil\nWir bieten\nKurse für Python",
                "!SQL; !Git; ?Docker",
            ),
        ],
    );
}

#[test]
fn a_requirement_ends_with_its_clause_and_takes_its_examples() {
    let footer = "We are proud of all that our people have built since the firm began in a garage, and of the many \
        ways in which they help each other every day.\nDocker powers the shop";
    let [joined, footed] = [
        "Clerk\nQualificationsExperience with SQL queriesKnowledge of JavaScript.Good PowerPoint slides"
            .to_owned(),
        format!("Clerk\nRequirements\nSQL\nPython\n{footer}"),
    ];
    check(
        Genre::Advert,
        &[
            ("Clerk\nRequirements:\nPython (Docker a bonus) and SQL", "!Python; ?Docker; !SQL"),
            ("Clerk\nRequirements:\nSQL, with Docker a plus", "!SQL; ?Docker"),
            ("Clerk\nRequirements:\nPython/Java", "!Python|Java"),
            ("Clerk\nRequirements:\nPython, Java, Kotlin, etc.", "!Python|Java|Kotlin"),
            ("Clerk\nRequirements:\nPython, Java and Kotlin etc", "!Python|Java|Kotlin"),
            ("Clerk\nRequirements:\nPython, Java and Kotlin", "!Python; !Java; !Kotlin"),
            ("Clerk\nRequirements:\nPython, Java etc. would be a plus", "?Python|Java"),
            ("Clerk\nRequirements:\nAt least one of Python, Java", "!Python|Java"),
            (
                "Clerk\nRequirements:\nCloud platforms (e.g. Azure), SQL",
                "!cloud technologies|Microsoft Azure; !SQL",
            ),
            ("Clerk\nRequirements:\nSQL and tools such as Docker", "!SQL; !Docker"),
            (
                "Clerk\nDesired Skills For Clerks\nKnowledge of SQL\nOffice Qualifications\nPython",
                "?SQL; !Python",
            ),
            ("Clerk\nRequirements\nSQL\nPhysical Requirements\nSits for data entry", "!SQL"),
            ("Clerk\nRequirements\nSQL\nWhy You'll Love It Here\nSpanish", "!SQL"),
            ("Clerk\nDuties\nYou must process payroll", "!manage payroll"),
            ("Clerk\nRequirements\nA degree in the field of accounting", ""),
            ("Clerk\nDuties and Requirements\nRun payroll\nKnowledge of SQL", "manage payroll; !SQL"),
            ("Clerk\nSQL experience", "!SQL"),
            (&joined, "!SQL; !JavaScript; !Microsoft PowerPoint"),
            (&footed, "!SQL; !Python; Docker"),
        ],
    );
}

#[test]
fn negation_ends_with_its_clause() {
    check(
        Genre::Cv,
        &[
            ("I have never used Java, but I know SQL.", "SQL"),
            ("Used not only Java but also SQL", "Java; SQL"),
            ("Ran payroll with no errors and used SQL", "manage payroll; SQL"),
            ("In all those years at the firm I had no experience with\nJava or SQL.", ""),
        ],
    );
    check(
        Genre::Advert,
        &[
            ("Clerk\nNo knowledge of Excel or accounting is needed.", ""),
            ("Clerk\nJava is not required; you must know SQL.", "!SQL"),
            ("Clerk\nYou must know SQL, Java is not required.", "!SQL"),
            ("Clerk\nYou don't need Java.", ""),
        ],
    );
}

#[test]
fn stated_levels_are_read() {
    check(
        Genre::Cv,
        &[
            (
                "Skills\nWound care: expert\nSQL (advanced)\nInfection control 4/5\nPalliative care ★★★☆☆",
                "carry out wound care=5; SQL=4; infection control=4; palliative care=3",
            ),
            (
                "## Skills\n\n**Expert**\nSQL, Java\n\n**Proficient**\nDocker\n\n**Familiar**\nPython\n\nLinux",
                "SQL=5; Java=5; Docker=4; Python=2; Linux",
            ),
            (
                "Skills\nAdvanced:\n- SQL\n- Java (basic)\nFamiliar with:\n- Docker\nExperience\nUsed Python",
                "SQL=4; Java=1; Docker=2; Python",
            ),
            ("Skills\nSQL\nExpert\nJava\nBasic\nDocker", "SQL=5; Java=1; Docker"),
            ("Skills\nSQL\tExpert\nJava ●●○○○", "SQL=5; Java=2"),
            ("Expert in SQL and Java, basic knowledge of Docker", "SQL=5; Java=5; Docker=1"),
            ("Languages\nGerman (native), French B2", "German=5; French=3"),
        ],
    );
    check(
        Genre::Advert,
        &[(
            "Clerk\nRequirements\n- very good knowledge of SQL\n- basic knowledge of Python",
            "!SQL=4; !Python=2",
        )],
    );
    assert_eq!(read("Skills\nSQL", Genre::Cv).claims()[0].1, Rating::Unstated);
}

#[test]
fn the_same_work_in_other_words_is_the_same_skill() {
    check(
        Genre::Cv,
        &[
            ("Gave medication", "administer prescribed medication"),
            ("Hired to manage a team", "lead a team"),
            ("Drug administration", "administer prescribed medication"),
            ("Helped residents to wash", "provide basic support to patients"),
            ("Calibrated the laboratory equipment", "calibrate laboratory equipment"),
        ],
    );
    check(
        Genre::Course,
        &[(
            "Introduction to Docker\nPrerequisites\nLinux\nWhat you will learn\nKubernetes",
            "Docker; Kubernetes",
        )],
    );
}

#[test]
fn an_advert_keeps_its_title_its_sentences_and_what_was_not_understood() {
    let text = "Job title: Truck Driver\nRequirements\n- You hold a Class A CDL.\n- A head for zorbling";
    let found = read(text, Genre::of(text));
    assert_eq!(
        (found.title.as_str(), VOCABULARY.label(&found.occupations[0].skill)),
        ("Truck Driver", "cargo vehicle driver")
    );
    assert_eq!((found.skills[0].sentence.as_str(), found.skills[0].line), ("You hold a Class A CDL.", 3));
    assert_eq!(found.unread, ["A head for zorbling"]);
}

#[test]
fn other_languages_yield_occupations_and_technologies_only() {
    let text = "Berufserfahrung\n2018 - heute: Elektrikerin\nInstallation und Wartung, die Planung mit AutoCAD\nHobbys\nLinux";
    let found = read(text, Genre::of(text));
    assert_eq!((found.language, VOCABULARY.label(&found.occupations[0].skill)), ("de", "electrician"));
    check(Genre::Cv, &[(text, "AutoCAD")]);
}

#[test]
fn titles_and_prose_of_structured_cvs_are_read() {
    let resume = json!({"basics": {}, "work": [{"position": "Accountant", "highlights": ["Ran the payroll"]}], "skills": ["reporting"]});
    let europass = json!({"LearnerInfo": {"WorkExperience": [{"Position": {"Label": "Accountant"}, "Activities": "<p>Ran the payroll</p>"}]}});
    let xml = "<Candidate xmlns='http://www.europass.eu/1.0'><PositionHistory><PositionTitle>Accountant</PositionTitle>\
        <Description>Ran the payroll</Description></PositionHistory></Candidate>";
    for (format, text) in [
        (CvFormat::JsonResume, resume.to_string()),
        (CvFormat::Europass, europass.to_string()),
        (CvFormat::EuropassXml, xml.to_owned()),
        (CvFormat::LinkedIn, "Name\n\u{c}\nAccountant\nRan the payroll".to_owned()),
    ] {
        let review = cv::review(format, &text, &VOCABULARY).unwrap();
        let known = review.curriculum.skills.iter().filter_map(|claim| claim.skill.as_ref());
        let found: Vec<_> = known.map(|id| (VOCABULARY.label(id), review.sentences[id].as_str())).collect();
        assert_eq!(
            found,
            [("accountant", "Accountant"), ("manage payroll", "Ran the payroll")],
            "{format:?}"
        );
    }
}

#[test]
fn an_import_lowers_nothing_and_reports_what_does_not_fit() {
    let id = |n: usize| format!("urn:skill:{n}").parse::<SkillId>().unwrap();
    let level = |n: u8| Level::try_from(n).unwrap();
    let held: BTreeMap<_, _> = (1..CLAIMS_MAX).map(|n| (id(n), Rating::Stated(level(2)))).collect();
    let proposed = [(1, None), (2, Some(1)), (90, None), (91, None), (3, Some(5))]
        .map(|(n, l)| (id(n), Rating::from(l.map(level))));
    let kept = Merged::Kept(level(2).into());
    assert_eq!(
        merge(held, &proposed),
        [kept, kept, Merged::Claimed(Rating::Unstated), Merged::NoRoom, Merged::Claimed(level(5).into())]
    );
}

#[test]
fn a_text_beyond_the_limit_is_reported_as_cut() {
    let found = read(&format!("SQL{}Java", "\n".repeat(EXTRACTION_BYTES_MAX)), Genre::Cv);
    assert_eq!((found.skills.len(), found.is_cut), (1, true));
}

#[test]
fn every_phrase_belongs_to_a_skill() {
    let labels: BTreeSet<&str> = VOCABULARY.skills().iter().map(|skill| skill.label.as_str()).collect();
    let rows = include_str!("../assets/phrases.txt").lines().filter(|line| !line.starts_with('#'));
    for (label, _) in rows.filter_map(|line| line.split_once(": ")) {
        let is_supplement = || matches!(VOCABULARY.meaning(label), Some(Meaning::Skill(skill)) if skill.label == label && skill.broader.len() == 1);
        assert!(labels.contains(label) || is_supplement(), "{label}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 96, rng_seed: RngSeed::Fixed(3), ..ProptestConfig::default() })]

    #[test]
    fn any_text_gives_distinct_proposals_from_its_own_lines(
        text in "((Skills|SQL|Go|RN|or|not|but|required|preferred|expert|manage|staff|degree|School|the|İ|é|●|4/5|\\PC)[ \n\t,.:;()/-]{0,2}){0,24}",
        genre in prop::sample::select(vec![Genre::Cv, Genre::Advert, Genre::Course]),
    ) {
        let found = read(&text, genre).skills;
        prop_assert!(found.is_sorted_by(|a, b| a.weight >= b.weight));
        prop_assert_eq!(found.iter().map(|p| &p.skill).collect::<BTreeSet<_>>().len(), found.len());
        for proposal in found {
            prop_assert!((1..=text.lines().count()).contains(&proposal.line));
            prop_assert!((1..=SHOWN_TEXT_BYTES_MAX).contains(&proposal.sentence.len()));
        }
    }
}

#[test]
fn a_query_finds_what_a_cv_says_in_the_same_words() {
    let same = "venepuncture|phlebotomy|catheterisation|dementia care|hoists|safeguarding|EICR|Sage|Xero|RTITB|ILS|enhanced DBS|PEG feeding|cashing up|plastering|phonics|credit control|fault finding|RF scanner|care plans";
    let pairs = same
        .split('|')
        .map(|words| (words, words))
        .chain([("Wound dressings", "wound care"), ("venepuncture", "phlebotomy")]);
    let missed = pairs.filter(|(written, asked)| {
        let cv = read(&format!("Staff Nurse\n\nSkills\n- {written}"), Genre::Cv);
        let query = query::parse(asked, &VOCABULARY, Timestamp::EPOCH).unwrap().query;
        !query.skills().into_iter().any(|id| cv.skills.iter().any(|found| found.skill == *id))
    });
    assert_eq!(missed.collect::<Vec<_>>(), []);
}

#[test]
fn trade_terms_in_adverts_are_read_in_context() {
    check(
        Genre::Advert,
        &[
            ("Registered Nurse (RGN/RMN)", "!Registered Nurse licence|Registered Mental Health Nurse"),
            (
                "Nurse\n\nDuties\n- Administering and recording all required medication",
                "!administer prescribed medication",
            ),
            ("Carer\n\nRequirements\n- This post is subject to an enhanced DBS check", "?Enhanced DBS check"),
            ("Lorry driver\n\nRequirements\n- Valid CPC", "!Driver CPC"),
            ("Medical coder\n\nRequirements\n- Valid CPC", ""),
            (
                "Carer\n\nYou must have\n- Care Certificate, or willing to work towards it",
                "?Care Certificate",
            ),
            ("Clerk\nYou will be contacted by email throughout the recruitment process.", ""),
            ("Developer\nIf you have a GitHub profile, include a link.", ""),
            ("Librarian\n\nRequirements\n- ILS", ""),
            (
                "Electrician\n\nRequirements\n- 2391 or equivalent",
                "!City & Guilds 2391 Inspection and Testing",
            ),
        ],
    );
}

#[test]
fn json_resume_languages_are_claimed_with_their_fluency() {
    let resume = json!({"basics": {}, "languages": [{"language": "English", "fluency": "Native speaker"}, {"language": "Polish", "fluency": "B1"}]});
    let skills = cv::read(&resume.to_string(), &VOCABULARY).unwrap().skills;
    let found =
        skills.iter().map(|one| (VOCABULARY.label(one.skill.as_ref().unwrap()), one.level.unwrap().get()));
    assert_eq!(found.collect::<Vec<_>>(), [("English", 5), ("Polish", 3)]);
}
