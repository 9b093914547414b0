//! Own job titles and keywords: what a CV offers, and how they rank. People are sample data, expectations model-labelled.

use std::sync::LazyLock;

use knackmesh_protocol::{
    consent::{Consent, Present},
    credential::cv::{self, CvFormat, Review},
    extraction::{Genre, cv_words, extract},
    id::NodeId,
    key::SecretKey,
    keywords::OwnWords,
    limits::{CLAIMS_MAX, HEADLINE_BYTES_MAX, LEASE_DEFAULT_MS, WORD_LIST_BYTES_MAX, WORD_LIST_OFFERS_MAX},
    linking::Linker,
    query::{Job, Query, parse},
    ranking::{self, Award, Recognition, Resemblance},
    signed::Signed,
    skill::{Level, SkillId, Tier},
    summary::{Reach, Selection, Summary, Terms},
    time::Timestamp,
    vocabulary::{Meaning, Vocabulary},
    wording::{WordList, WordSet},
};
use proptest::{prelude::*, test_runner::RngSeed};

static VOCABULARY: LazyLock<Vocabulary> = LazyLock::new(Vocabulary::standard);
const NOW: Timestamp = Timestamp::from_unix_ms(1_790_000_000_000);

fn review(text: &str) -> Review {
    cv::review(CvFormat::Text, text, &VOCABULARY).unwrap()
}

fn occupations(review: &Review) -> Vec<(&str, u8)> {
    let claims =
        review.curriculum.skills.iter().filter_map(|claim| Some((claim.skill.as_ref()?, claim.level?)));
    claims
        .filter(|(id, _)| id.is_occupation())
        .map(|(id, level)| (VOCABULARY.label(id), level.get()))
        .collect()
}

fn id(name: &str) -> SkillId {
    match VOCABULARY.meaning(name) {
        Some(Meaning::Skill(skill)) => skill.id.clone(),
        Some(Meaning::Occupation(occupation)) => occupation.id.clone(),
        other => panic!("{name}: {other:?}"),
    }
}

fn words(titles: &[&str], keywords: &[&str]) -> OwnWords {
    let list = |texts: &[&str]| texts.iter().map(|text| (*text).to_owned()).collect::<Vec<_>>();
    OwnWords::new(&list(titles), &list(keywords)).unwrap()
}

fn claims(names: &[&str]) -> Vec<(SkillId, Level)> {
    names.iter().map(|name| (id(name), Level::UNSTATED)).collect()
}

fn person(claims: &[(SkillId, Level)], words: OwnWords) -> Summary {
    let key = SecretKey::from_seed([1; 32]);
    let mut selection = Selection::new(&[], claims, &VOCABULARY, &key);
    selection.set_words(words);
    let (content, _) = selection.content(Terms::default(), &VOCABULARY).unwrap();
    let consent = Consent::give(key.public(), content, Present::Ask, NOW, LEASE_DEFAULT_MS).unwrap();
    let node = NodeId::from_bytes(vec![0; 34]).unwrap();
    Summary::new(&Signed::sign(consent, &key), 1, Reach::Direct(node), NOW).unwrap()
}

fn query(text: &str) -> Query {
    parse(text, &VOCABULARY, NOW).unwrap_or_else(|e| panic!("{text}: {e}")).query
}

/// `None` for somebody who is not found.
fn points(typed: &str, summary: &Summary) -> Option<i64> {
    let (query, standing) = (query(typed), ranking::stated_for_anyone(summary));
    let score = ranking::score(&query, summary, &standing, &VOCABULARY, NOW);
    assert_eq!(score.points, score.terms.iter().map(|term| term.points).sum::<i64>());
    ranking::matches(&query, summary, &standing, &VOCABULARY).then_some(score.points)
}

#[test]
fn the_latest_job_is_the_main_one_in_every_layout() {
    for text in [
        "Experience\nWaiter, 2009 - 2012\nServed guests.\nElectrician, 2019 - present\nWired houses.",
        "Experience\n2009 - 2012\nWaiter\n2019 -\nElectrician",
        "Experience\nWaiter\nSample Inn, Leeds\n2009 - 2012\nElectrician\nSample Ltd, Leeds\nsince 03/2019",
        "Experience\nElectrician, 2019 - 2024\nWaiter, 2009 - 2012",
    ] {
        let read = review(text);
        assert_eq!(
            (occupations(&read)[0], &read.offers.titles[..]),
            (("electrician", 3), &["Electrician", "Waiter"].map(String::from)[..]),
            "{text}"
        );
    }
    let resume = r#"{"basics": {"name": "Ruby Jenkins", "summary": "Ruby Jenkins wires houses."}, "work": [
        {"position": "Waiter", "startDate": "2009-01", "endDate": "2012-05"}, {"position": "Electrician", "startDate": "2019-03"}]}"#;
    let read = cv::review(CvFormat::JsonResume, resume, &VOCABULARY).unwrap();
    assert_eq!(occupations(&read)[0], ("electrician", 3));
    assert!(!format!("{:?}", read.curriculum.skills).contains("Ruby"));
}

#[test]
fn titles_are_read_as_people_write_them() {
    for (job, occupation, level, own) in [
        ("Budget Analyst Grade 11", "budget analyst", 3, "Budget Analyst"),
        ("SAP FICO Consultant", "ICT consultant", 3, "SAP FICO Consultant"),
        ("Roofers", "roofer", 3, "Roofer"),
        ("Language Arts Teacher", "literature teacher at secondary school", 3, "Language Arts Teacher"),
        ("Chef de Partie", "cook", 3, "Chef de Partie"),
        ("HR MANAGER", "human resources manager", 3, "HR Manager"),
        ("Staff Nurse, Northgate Infirmary", "nurse responsible for general care", 3, "Staff Nurse"),
        ("Apprentice Electrician", "electrician", 2, "Apprentice Electrician"),
        ("Electrician's Mate", "electrician", 2, "Electrician's Mate"),
    ] {
        let read = review(&format!("Experience\n{job}, 2018 - present\n"));
        assert_eq!(
            (occupations(&read).first(), &read.offers.titles[..]),
            (Some(&(occupation, level)), &[own.to_owned()][..]),
            "{job}"
        );
    }
    for text in [
        "Education\nB.Tech\nSample Institute, 2019\nSkills\nPython",
        "Skills\nPython\nExperience\n2019 - 2020\nPage 1 of 2",
    ] {
        assert_eq!(occupations(&review(text)), [], "{text}");
    }
}

#[test]
fn a_tool_that_is_listed_beside_products_is_proposed_under_its_own_name() {
    for line in [
        "Automation: TypeScript, Cypress, Playwright, SQL",
        "Tools: Playwright, Cypress, Postman, Jira, Teamwork",
    ] {
        let cv = format!("QA Engineer\nExperience\nQA Engineer, Sample Ltd, 2019 - present\nSkills\n{line}");
        let words = review(&cv).offers.proposed(1);
        let has = |word: &str| words.keywords().iter().any(|one| one == word);
        assert!(has("Cypress") && has("Playwright") && !has("Teamwork"), "{line}: {words}");
    }
}

#[test]
fn products_and_specialities_are_offered_and_names_are_not() {
    let tools = "Hibernate|Databricks|Cypress|Playwright|S/4HANA|Pyxis|ECMO|Siemens S7|Primavera P6|Opera PMS|Micros|SAP|SAP FICO|SAP MM";
    let offers = review(&format!("Skills\n{}", tools.replace('|', "\n"))).offers;
    for tool in tools.split('|').filter(|tool| *tool != "SAP") {
        assert!(offers.keywords.iter().chain(&offers.further).any(|word| word == tool), "{tool}: {offers:?}");
    }
    let read = review(
        "Grace Hopper-Sample\nReading, England\nExperience\nPrimary school teacher, Oakfield Academy, 2017 - present\n\
         I teach maths and phonics with Mrs Carpenter in Bath, and support children with dyslexia.",
    );
    let all = [read.offers.keywords, read.offers.further].concat().join(" ").to_lowercase();
    assert!(["maths", "phonics", "dyslexia"].iter().all(|word| all.contains(word)), "{all}");
    assert!(
        !["grace", "reading", "oakfield", "carpenter", "bath"].iter().any(|word| all.contains(word)),
        "{all}"
    );
    let read = review(
        "Experience\nElectrician, 2019 - present\nFitted door entry systems, EV charge points and solar PV arrays.",
    );
    let run_on =
        review("Skills\nMIG welding, Fanuc\nPassport Number  L1234567\nKharar\nSample Works GmbH").offers;
    assert!(
        !["L1234567", "Kharar", "GmbH"].iter().any(|word| format!("{run_on:?}").contains(word)),
        "{run_on:?}"
    );
    let labels: Vec<&str> = read.sentences.keys().map(|id| VOCABULARY.label(id)).collect();
    assert!(
        labels.contains(&"install EV charge points")
            && labels.contains(&"install photovoltaic systems")
            && !labels.contains(&"fit doors"),
        "{labels:?}"
    );
}

#[test]
fn compound_and_borrowed_titles_are_read_in_their_field() {
    for (title, is_not) in [
        ("Ingénieur DevOps F/H", "text"),
        ("Ingénieur Big Data (H/F)", "text"),
        ("Machine Learning Ops Specialist", "teacher"),
        ("Data Pipeline Developer", "pipeline engineer"),
        ("Ingestion Pipeline Engineer (Kafka)", "pipeline engineer"),
    ] {
        let notes = parse(title, &VOCABULARY, NOW).unwrap().reading.notes();
        let first = notes[0].split_once(": the occupation ").unwrap_or_else(|| panic!("{notes:?}")).1;
        assert!(
            ["cloud", "data", "ICT", "computer", "software"].iter().any(|field| first.starts_with(field)),
            "{notes:?}"
        );
        assert!(notes.len() == 1 && !notes[0].contains(is_not), "{notes:?}");
    }
    assert_eq!(query("DevOps F/H/X"), query("DevOps"));
    assert_eq!(query("Headmistress"), query("Headmaster"));
}

#[test]
fn own_words_tell_people_of_one_occupation_apart_and_nobody_loses_by_having_none() {
    let accountant = |titles: &[&str]| person(&claims(&["accountant"]), words(titles, &[]));
    let (fund, property, silent) =
        (accountant(&["Fund Accountant"]), accountant(&["Property Accountant"]), accountant(&[]));
    assert!(points("Fund Accountant", &fund) > points("Fund Accountant", &property));
    assert!(points("Fund Accountant", &silent) >= points("Fund Accountant", &property));
    assert!(points("accountant", &silent) >= points("accountant", &fund));
    // A title in another language keeps the points of the occupation's label.
    let german = accountant(&["Buchhalterin"]);
    assert!(100 * points("accountant", &german).unwrap() > 85 * points("accountant", &silent).unwrap());
    let has_fund =
        |text: &str| query(text).to_string().split(['|', ' ', '"']).any(|word| word.ends_with(":fund"));
    assert!(has_fund("Fund Accountant") && !has_fund("Fund Accountant without:fund"));
}

#[test]
fn the_same_work_under_another_title_ranks_the_same() {
    for (asked, occupation, other, skill) in [
        ("Registered Nurse", "nurse responsible for general care", "RN", "carry out wound care"),
        ("Software Engineer", "software developer", "Programmer", "Kubernetes"),
    ] {
        let score = |typed: &str, title: &str, names: &[&str]| {
            let (query, summary) = (query(typed), person(&claims(names), words(&[title], &[])));
            ranking::score(&query, &summary, &ranking::stated_for_anyone(&summary), &VOCABULARY, NOW)
        };
        let by_title = |title| {
            let terms = score(asked, title, &[occupation]).terms.into_iter();
            terms.filter(|term| !term.term.starts_with("all words")).map(|term| term.points).sum::<i64>()
        };
        assert!((by_title(asked) - by_title(other)).abs() < 1000, "{asked}");
        let text = format!("{asked}\n\nRequirements\n- {skill}");
        let advert = extract(&text, Genre::Advert, &mut Linker::new(), &VOCABULARY);
        let job = Job::of_advert(&advert).unwrap().to_string();
        assert!(
            score(&job, other, &[occupation, skill]).points > score(&job, asked, &[occupation]).points,
            "{asked}"
        );
    }
}

#[test]
fn keywords_are_found_and_more_of_them_rank_higher() {
    let consultant = |keywords: &[&str]| person(&claims(&["accountant"]), words(&[], keywords));
    let (both, one, none) =
        (consultant(&["Siemens S7", "Cerner"]), consultant(&["Siemens NX"]), consultant(&["payroll"]));
    assert!(points("Siemens S7", &both).is_some() && points("Siemens S7", &one).is_none());
    assert!(points("Siemens OR S7", &both) > points("Siemens OR S7", &one));
    assert!(points("Siemens OR S7", &one).is_some() && points("Siemens OR S7", &none).is_none());
    assert!(points("Siemens AND S7", &one).is_none());
    assert!(points("Cerner", &both).is_some() && points("Cerner", &none).is_none());
    assert!(query("SAP FICO").covering_skills(|_| 1).is_some_and(|shards| shards.contains(&&id("SAP"))));
    assert!(
        points("wound care", &person(&claims(&["apply wound dressings"]), OwnWords::default())) > Some(0)
    );
}

#[test]
fn three_proven_skills_beat_a_copy_of_the_advert() {
    let text = "Staff Nurse\n\nRequirements\n- Wound care\n- Administer medication\n- Monitor vital signs\n- Infection control\n- Care planning";
    let advert = extract(text, Genre::Advert, &mut Linker::new(), &VOCABULARY);
    let copied: Vec<_> =
        advert.proposals().take(CLAIMS_MAX).map(|one| (one.skill.clone(), Level::MAX)).collect();
    let stuffer = person(
        &copied,
        words(&["Staff Nurse"], &["wound care", "medication", "vital signs", "infection", "nursing"]),
    );
    let proven = person(
        &claims(&["carry out wound care", "implement nursing care", "plan nursing care"]),
        OwnWords::default(),
    );
    let mut standing = ranking::stated_for_anyone(&proven);
    for claim in &mut standing {
        let award = Award {
            issuer: proven.view().did(),
            recognition: Recognition::Unlisted,
            awarded: "2025-11".parse().unwrap(),
        };
        (claim.tier, claim.award) = (Tier::Issuer, Some(award));
    }
    for typed in [Job::of_advert(&advert).unwrap().to_string(), "Staff Nurse".to_owned()] {
        let score = ranking::score(&query(&typed), &proven, &standing, &VOCABULARY, NOW).points;
        assert!(Some(score) > points(&typed, &stuffer), "{score} {:?}", points(&typed, &stuffer));
    }
}

#[test]
fn the_band_says_how_near_the_work_is_and_the_count_what_is_stated() {
    let text = "Registered Nurse\n\nRequirements\n- Wound care\n- Infection control";
    let advert = extract(text, Genre::Advert, &mut Linker::new(), &VOCABULARY);
    let asked = query(&Job::of_advert(&advert).unwrap().to_string());
    let ranker = ranking::Ranker::new(&asked, &VOCABULARY, NOW);
    let read = |names: &[&str], title| {
        let closeness = ranker.closeness(&person(&claims(names), words(&[title], &[]))).unwrap();
        (closeness.band.to_string(), closeness.met, closeness.requirements)
    };
    let nurse = ["nurse responsible for general care", "carry out wound care", "infection control"];
    assert_eq!(read(&nurse, "Staff Nurse"), ("close".to_owned(), 2, 3));
    assert_eq!(read(&["cook", "infection control"], "Cook"), ("distant".to_owned(), 1, 3));
    let by_skill = query("\"wound care\">=3");
    let cook = person(&claims(&["cook"]), OwnWords::default());
    assert_eq!(ranking::Ranker::new(&by_skill, &VOCABULARY, NOW).closeness(&cook), None);
}

#[test]
fn own_words_displace_no_label_and_no_claim() {
    let skills: Vec<_> =
        VOCABULARY.skills().iter().take(CLAIMS_MAX).map(|skill| (skill.id.clone(), Level::MIN)).collect();
    let own = words(
        &["Senior Java Developer", "Software Engineer in Test"],
        &["Spring Boot", "Hibernate", "Kafka"],
    );
    let summary = person(&skills, own.clone());
    let content = summary.content();
    assert_eq!((content.claims().len(), content.own_words()), (CLAIMS_MAX, &own));
    assert!(content.headline().len() <= HEADLINE_BYTES_MAX);
    assert_eq!(content.headline(), person(&skills, OwnWords::default()).content().headline());
}

#[test]
fn feedback_moves_those_who_resemble_the_liked() {
    let developer = |title, keywords| {
        Resemblance::of(&claims(&["software developer"]), &words(&[title], keywords), &VOCABULARY)
    };
    let (java, python) =
        (developer("Java Developer", &["Spring"]), developer("Python Developer", &["Django"]));
    let other = developer("Java Engineer", &["Spring", "Maven"]);
    assert!(other.adjustment(&[&java], &[&python]) > 0);
    assert_eq!(other.adjustment(&[&python], &[&java]), -other.adjustment(&[&java], &[&python]));
    assert_eq!((other.adjustment(&[], &[]), other.adjustment(&[&other], &[])), (0, 96_000));
}

/// Asserts which searches find a list, and which do not. Commas separate them.
#[track_caller]
fn assert_finds(list: &WordList, found: &str, missed: &str) {
    let keys = WordSet::from_iter(list.terms());
    for (searches, is_found) in [(found, true), (missed, false)] {
        for typed in searches.split(", ") {
            assert_eq!(keys.has(&typed.parse().unwrap()), is_found, "{typed} in {list:?}");
        }
    }
}

#[test]
fn a_cv_s_words_are_its_work_and_name_nobody() {
    let offers = review(
        "Maria Okafor\n12 Station Road, Harrogate | maria@example.org | okafor-design.co.uk\n\nExperience\n\
        Payroll Administrator, Thornbury Mills Ltd, Reading, March 2018 - present\n\
        Ran the weekly payroll for 400 people at Brightwater, and reported to Dr Baker and Anna Miller.\n\
        Handled garnishments in Zellis ResourceLink for the Thornbury site in Salt Lake City.\n\
        Wrote reports in Java, as a native speaker of Polish.\n\
        Reconciled the general ledger with the accounts payable team.\nClient: Northgate Foods\n\
        Kept the P&L of a church hall under ISO 9001.\n\
        Finished the audit during chemotherapy. No experience with Kubernetes.\n\n\
        Education\nBA Accounting, University of Huddersfield, 2010 - 2013\n\n\
        Certifications\nCertified Public Accountant (CPA)\n\n\
        Skills\nExcel, Sage, Xero, Kronos, Moorepay, Staffology, Leeds\n\nHobbies\nSailing\n",
    )
    .offers;
    assert_finds(
        &offers.words,
        "payroll administrator, Moorepay, Staffology, accounts payable, garnishments, garnish*, reconcil*, CPA, \
        certified public accountant, P&L, ISO 9001, accounting, Java",
        "Maria, Okafor, Station, Harrogate, Thornbury, Mills, Reading, March, 2018, 400, Brightwater, Baker, Anna, Miller, \
        Zellis, native, Salt, Northgate, Foods, church, chemotherapy, Kubernetes, Huddersfield, Leeds, sailing",
    );
    assert_eq!(offers.waiting, ["Zellis ResourceLink"]);
    let list = review("Experience\nJava Developer, Ajax, 2019 - present\n").offers.words;
    assert_finds(&list, "java developer", "Ajax");
    let cv = "Singapore citizen\nExperience\nAudited corporations (Canon, Panasonic, Quillon, Zorvex) and their stock.\n\
        Skills\nExcel\nSage\nXero\nSample General Hospital, SampleHealth\n";
    assert_finds(&review(cv).offers.words, "stock, Xero", "citizen, Quillon, Zorvex, SampleHealth");
}

/// The words of a nurse's CV with one more line of duties.
fn words_with(duty: &str) -> WordList {
    let cv = "Experience\nNurse, 2019 - present\nCared for the patients on all wards.\n";
    cv_words(&format!("{cv}{duty}\n"), &Default::default(), &VOCABULARY).list
}

#[test]
fn a_name_is_none_of_her_words_in_lower_case_or_as_initials() {
    for (duty, found, missed) in [
        ("Taught first aid at vandrel institute of technology.", "first aid", "vandrel"),
        ("Kept the accounts of zorvex trading company.", "accounts", "zorvex"),
        ("Kept the accounts of a zorvexing company.", "zorvexing", "vandrel"),
        ("Taught phonics to the pupils of the school, zorvex and vandrel.", "phonics", "zorvex, vandrel"),
        ("Kept the payroll for the staff of bright buzz pvt ltd.", "payroll", "bright, buzz"),
        ("Worked with the teams across California.", "teams", "California"),
        ("Ran a survey in vandrel zorvex leeds.", "survey", "vandrel, zorvex, leeds"),
        ("Learned book keeping and typing from NIIT.", "typing", "NIIT"),
        ("Passed the course in welding of the L.N.M.U board.", "welding", "L, N, U"),
        ("Planned the shifts for Turner Construction Ltd.", "shifts", "Turner"),
        ("2011 - 2012: compassion international, kenya", "patients", "compassion international, kenya"),
        ("Was awarded a certificate by the digital computer college.", "certificate", "computer college"),
        ("Surveyed the flats of vandreli and zorvas for the owners.", "flats", "vandreli, zorvas"),
        ("Kept the rota in Kronos. Planned all the visits of Fanuc to the plant.", "Kronos", "Fanuc"),
        ("Repaired the engines in the shed near katni.", "engines", "katni"),
        ("Surveyed the flats of the south avenue road.", "flats", "south avenue, avenue road"),
        ("Checked the boilers of india power corporation limited.", "boilers", "power corporation"),
        ("Skills\nWound Care\nGolden Star Bakery", "wound care", "golden star, star bakery"),
        ("Reported on the budget of the HIV/AIDS Project.", "budget", "HIV, AIDS"),
    ] {
        assert_finds(&words_with(duty), found, missed);
    }
    let cv = "Berufserfahrung\nBuchhalter, 2018 - heute\nErstellung der Monatsabschlüsse für die Nordsternschule und \
        für hartech Systemhaus GmbH.\nVerantwortlich für das Mahnwesen und die Pflege der Datenbank.\n";
    assert_finds(&review(cv).offers.words, "Mahnwesen, Datenbank", "Nordsternschule, hartech");
}

#[test]
fn capitalised_words_of_work_are_no_name() {
    for (duty, found) in [
        ("Worked for some time in the Bank Reconciliation Team.", "bank, reconciliation"),
        ("Was in charge of all the Intercompany Reconciliations.", "reconciliations"),
        ("Worked for some time as a Senior Financial Analyst.", "senior financial analyst"),
        ("Kept the ledger of the firm in Quick Books.", "QuickBooks, quick books"),
    ] {
        assert_finds(&words_with(duty), found, "Java");
    }
    let cv = "Experience\nClerk, 2019 - present\nKept the ledger of the firm in order.\n\
        Answered all the calls of the customers.\nFiled all the letters of the firm.\nZorvex Accounting\n";
    assert_eq!(cv_words(cv, &Default::default(), &VOCABULARY).waiting, ["Zorvex"]);
}

#[test]
fn a_letter_finds_her_only_if_it_is_a_language() {
    for duty in [
        "Led the night shift on Ward C and in Block R.",
        "Kept the rota of Ward C in Excel.",
        "Repaired the A/C units for R. Quillon.",
        "Screened people for hepatitis C.",
    ] {
        assert_finds(&words_with(duty), "patients", "C, R");
    }
    for duty in [
        "Wrote drivers in C and analysed the results in R.",
        "Wrote all of the reports with C, R and Python.",
        "Taught embedded C and R programming.",
        "Skills\nC\nR",
    ] {
        assert_finds(&words_with(duty), "C, R", "Java");
    }
}

#[test]
fn no_proposed_keyword_is_a_name_or_a_personal_detail() {
    let offers = review(
        "Tarek Quillon\nExperience\nAccountant, Zorvex, 2019 - present\nKept the ledger of the firm in order.\n\
        Skills\nExcel, Sage, Moorepay, Zorvex\nC/o Md.Quillon\nFather's Name : Md. Vandrel Ostrava\n\
        Category : OBC\nNationality : Indian\n",
    )
    .offers;
    let all = format!("{} {}", offers.proposed(1), offers.words.as_str()).to_lowercase();
    assert!(offers.keywords.iter().any(|keyword| keyword == "Moorepay"), "{all}");
    assert!(!["quillon", "zorvex", "vandrel", "obc"].iter().any(|name| all.contains(name)), "{all}");
    let cv = "Experience\nClerk, 2019 - present\nKept the ledger of the firm in order.\n\
        Answered all the calls of the customers.\nContact\nv.zorvex@example.org\nSkills\nExcel\nSage\nVANDREL ZORVEX\n";
    let offers = review(cv).offers;
    let all = format!("{} {}", offers.proposed(1), offers.words.as_str()).to_lowercase();
    assert!(all.contains("excel") && !all.contains("zorvex"), "{all}");
}

#[test]
fn a_word_that_nothing_vouches_for_waits_for_her_tick() {
    let offers = review(
        "Experience\nClerk, 2014 - 2022\nKept the ledger of the firm in order.\nFiled all the letters of the firm.\n\
        Surveyed the flats of vandreli for the owners.\nSkills\nExcel, Loxone\n\
        Cleared by the General Department of Criminal Evidence, Farwania, Kuwait.\n",
    )
    .offers;
    let has = |list: &[String], word: &str| list.iter().any(|one| one == word);
    assert!(has(&offers.keywords, "Loxone") && !has(&offers.keywords, "Farwania"), "{offers:?}");
    assert!(has(&offers.further, "Farwania") && has(&offers.waiting, "vandreli"), "{offers:?}");
}

#[test]
fn a_german_cv_is_found_by_parts_of_its_compounds() {
    let cv = "Lebenslauf\nErika Mustermann\nBahnhofstraße 3, 27749 Delmenhorst\n\nBerufserfahrung\n\
        2018 - heute Staatlich geprüfte Bilanzbuchhalterin, Nordwerk Kranich GmbH, Oldenburg\n\
        Verantwortlich für die Kreditorenbuchhaltung und das Mahnwesen bei Kranich.\n\
        Erstellung der Monatsabschlüsse, Umsatzsteuervoranmeldungen und Reisekostenabrechnungen mit Herrn Schneider.\n\
        Lohnabrechnung für den Kirchenkreis.\n\nKenntnisse\nExcel, SAP, DATEV, Zahlungsverkehr, Deutsch (Muttersprache)\n";
    let list = review(cv).offers.words;
    assert_finds(
        &list,
        "*buchhalt*, *steuer*, *abrechnung*, Mahnwesen, Monatsabschluesse, Zahlungsverkehr, DATEV",
        "Erika, Mustermann, bahnhof*, Delmenhorst, Nordwerk, Kranich, Oldenburg, Schneider, *kirche*, *mutter*, \
        geprüfte, Bilanzbuchhalterin, Lebenslauf, die",
    );
    let his = cv.replace("geprüfte Bilanzbuchhalterin", "geprüfter Bilanzbuchhalter").replace("Erika", "Max");
    assert_eq!(review(&his).offers.words, list);
}

#[test]
fn a_structured_cv_s_words_have_its_skills_and_not_its_employer() {
    let cv = r#"{"basics": {"name": "Sam Example"}, "skills": [{"name": "Docker"}], "work": [
        {"name": "Quillon Systems", "position": "Developer", "summary": "Moved Quillon Systems to message queues."}]}"#;
    let offers = cv::review(CvFormat::JsonResume, cv, &VOCABULARY).unwrap().offers;
    assert_finds(&offers.words, "Docker, message queues, developer", "Quillon, systems, Sam");
    assert!(offers.waiting.is_empty(), "{:?}", offers.waiting);
}

#[test]
fn a_long_cv_keeps_its_listed_skills_and_leaves_room_for_hers() {
    let letter = |n: u32| char::from(b'a' + (n % 26) as u8);
    let line =
        |n| format!("Worked with the zq{0}{1}lorem of Xq{0}{1}ipsum in use.\n", letter(n / 26), letter(n));
    let cv = format!("Experience\n{}Skills\nwound care\n", String::from_iter((0..450).map(line)));
    let words = cv_words(&cv, &Default::default(), &VOCABULARY);
    assert_finds(&words.list, "wound care", "xqaaipsum");
    assert!((WORD_LIST_BYTES_MAX - 300..WORD_LIST_BYTES_MAX - 200).contains(&words.list.as_str().len()));
    assert_eq!(words.waiting.len(), WORD_LIST_OFFERS_MAX);
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), cases: 64, ..ProptestConfig::default() })]

    #[test]
    fn any_words_of_a_stranger_s_job_earn_no_more_than_their_share(
        title in "java(java|,|\\|developer|c\\+\\+|=|9|x{30}){0,12}",
        list in "99:java(spring|,|=|\\|99:spring|\\|0:java|\\|4000000000:x|-|x{30}){0,7}",
    ) {
        let typed = format!("job:\"title={title} words={list}\"");
        let summary = person(&claims(&["software developer"]), words(&["Java Developer"], &["Spring"]));
        let score = ranking::score(&query(&typed), &summary, &ranking::stated_for_anyone(&summary), &VOCABULARY, NOW);
        // What version 6 gives for the title, the same words and like words.
        prop_assert!((0..=70_000 + 45_000 + 45_000).contains(&score.points));
    }
}
