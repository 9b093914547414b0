//! What a recruiter types, and whom it finds. All people are sample data.

use std::sync::LazyLock;

use knackmesh_protocol::{
    consent::{Consent, Present},
    credential::cv::{self, CvFormat},
    former::Format2,
    id::NodeId,
    key::SecretKey,
    keywords::OwnWords,
    limits::LEASE_DEFAULT_MS,
    query::{Finding, MetBy, Parsed, TermKind, Tree, outline, parse, parse_with},
    ranking::{self, Band, Ranker, Recomputed, ScoreStatement},
    signed::Signed,
    skill::{Level, SkillId},
    summary::{Reach, Selection, Summary, Terms},
    time::Timestamp,
    vocabulary::{Meaning, Vocabulary},
    wording::WordList,
};

static VOCABULARY: LazyLock<Vocabulary> = LazyLock::new(Vocabulary::standard);
const NOW: Timestamp = Timestamp::from_unix_ms(1_790_000_000_000);

/// A name, a job, what was done there, and the skills that the CV lists.
const CVS: [[&str; 4]; 10] = [
    [
        "java",
        "Java Developer",
        "Built payment services in Java with Spring and Hibernate.",
        "Java, Spring, Hibernate, Oracle, JavaScript",
    ],
    [
        "python",
        "Python Developer",
        "Built reporting services in Python with Django.",
        "Python, Django, PostgreSQL, Airflow",
    ],
    ["csharp", "Software Developer", "Built booking systems in C# and ASP.NET.", "C#, ASP.NET, SQL Server"],
    [
        "payroll",
        "Payroll Administrator",
        "Handled garnishments, starters and leavers, and year-end returns.\n\
         Reconciled the general ledger with the accounts payable team.",
        "Excel, Sage, Xero, Kronos, Workday, Outlook, Word, PowerPoint, SharePoint, Teams, Concur, Tableau, Cezanne, Moorepay, Staffology",
    ],
    ["pastry", "Pastry Chef", "Made pastry and desserts for a hotel.", ""],
    ["grill", "Head Chef", "Ran the grill and the catering for weddings.", ""],
    ["cook", "Cook", "Prepared meals for a school.", ""],
    ["rn", "RN", "Triage and wound care on a surgical ward.", "Wound care, triage"],
    ["registered", "Registered Nurse", "Looked after patients on a medical ward.", ""],
    ["cpa", "Accountant", "\nCertifications\nCertified Public Accountant (CPA)", ""],
];

/// A name, a title, claims and keywords.
const MEMBERS: [[&str; 4]; 8] = [
    ["java", "Java Developer", "software developer,Java,SQL", "Spring,Kafka"],
    ["python", "Python Developer", "software developer,Python,SQL,machine learning", "Django"],
    ["dotnet", ".NET Developer", "software developer,C#", ".NET,Azure DevOps"],
    ["firmware", "Firmware Engineer", "software developer,C++", "Qt,CI/CD,Node.js"],
    ["staff", "Staff Nurse", "nurse responsible for general care,RN,wound care", "triage,A&E,phlebotomy"],
    ["children", "Children's Nurse", "nurse responsible for general care", "PICU,Excel"],
    ["manager", "Project Manager", "project manager,project management", "PRINCE2,ISO 9001,R&D"],
    [
        "accountant",
        "Management Accountant",
        "accountant,Microsoft Excel",
        "FP&A,Sage 50,month-end close,SAP S/4HANA",
    ],
];

fn id(name: &str) -> SkillId {
    match VOCABULARY.meaning(name) {
        Some(Meaning::Skill(skill)) => skill.id.clone(),
        Some(Meaning::Occupation(occupation)) => occupation.id.clone(),
        other => panic!("{name}: {other:?}"),
    }
}

fn summary(claims: Vec<SkillId>, words: OwnWords, list: WordList) -> Summary {
    let key = SecretKey::from_seed([1; 32]);
    let claims: Vec<(SkillId, Level)> = claims.into_iter().map(|id| (id, Level::UNSTATED)).collect();
    let mut selection = Selection::new(&[], &claims, &VOCABULARY, &key);
    selection.set_words(words);
    let content = selection.content(Terms::default(), &VOCABULARY).unwrap().0.with_word_list(list);
    let consent = Consent::give(key.public(), content, Present::Ask, NOW, LEASE_DEFAULT_MS).unwrap();
    let node = NodeId::from_bytes(vec![0; 34]).unwrap();
    Summary::new(&Signed::sign(consent, &key), 1, Reach::Direct(node), NOW).unwrap()
}

/// What a CV proposes. A licence waits for its holder's tick.
fn of_cv([name, job, work, skills]: [&'static str; 4]) -> (&'static str, Summary) {
    let text = format!("Experience\n{job}, 2018 - present\n{work}\n\nSkills\n{skills}");
    let read = cv::review(CvFormat::Text, &text, &VOCABULARY).unwrap();
    let claims = read.curriculum.skills.iter().filter_map(|claim| claim.skill.clone());
    let claims = claims.filter(|id| !knackmesh_protocol::vocabulary::licence::is_exact(id));
    (name, summary(claims.collect(), read.offers.proposed(1), read.offers.words))
}

fn member([name, title, claims, keywords]: [&'static str; 4]) -> (&'static str, Summary) {
    let keywords: Vec<String> = keywords.split(',').map(str::to_owned).collect();
    let words = OwnWords::new(&[title.to_owned()], &keywords).unwrap();
    (name, summary(claims.split(',').map(id).collect(), words, WordList::default()))
}

fn read(typed: &str) -> Parsed {
    parse(typed, &VOCABULARY, NOW).unwrap_or_else(|e| panic!("{typed}: {e}"))
}

/// `None` for somebody who is not listed at all.
fn finding(parsed: &Parsed, summary: &Summary) -> Option<Finding> {
    let standing = ranking::stated_for_anyone(summary);
    ranking::matches(&parsed.query, summary, &standing, &VOCABULARY)
        .then(|| ranking::finding(&parsed.query, summary, &standing, &VOCABULARY))
}

/// Each row has searches with ` ¦ ` between them, and their matches. `-name` is not even among the further people.
fn check(people: &[(&str, Summary)], rows: &[(&str, &str)]) {
    let mut wrong = Vec::new();
    for (typed, expected) in
        rows.iter().flat_map(|(all, expected)| all.split(" ¦ ").map(move |one| (one, expected)))
    {
        let (parsed, mut found) = (read(typed), Vec::new());
        assert_eq!(read(&parsed.query.to_string()).query, parsed.query, "{typed}");
        for (name, summary) in people {
            let is_excluded = expected.split(' ').any(|one| one.strip_prefix('-') == Some(name));
            match finding(&parsed, summary) {
                Some(finding) if finding.is_match => found.push((*name).to_owned()),
                None if is_excluded => found.push(format!("-{name}")),
                _ => {}
            }
        }
        if found.join(" ") != *expected {
            wrong.push(format!("{typed}: {found:?}, read as {:?}", parsed.reading.notes()));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_search_finds_what_cvs_say() {
    let people = CVS.map(of_cv);
    check(
        &people,
        &[
            (
                "developer NOT java ¦ developer NICHT java ¦ developer -java ¦ developer AND NOT java ¦ developer not Java",
                "-java python csharp",
            ),
            ("chef NOT pastry ¦ chef -pastry ¦ chef not pastry", "-pastry grill"),
            ("SQL NOT Oracle", "-java csharp"),
            ("(java OR python) django", "python"),
            ("java or python ¦ (java OR python) AND (oracle OR postgresql)", "java python"),
            ("chef AND catering ¦ chef and catering", "grill"),
            ("chef AND developer ¦ recruit* ¦ Informatica", ""),
            ("\"java developer\"", "java"),
            (
                "Moorepay ¦ Staffology ¦ \"accounts payable\" ¦ garnishments ¦ garnish* ¦ reconcil* ¦ *concil*",
                "payroll",
            ),
            ("CPA", "cpa"),
            ("RN", "rn registered"),
            ("\"RN\"", "rn"),
            ("credential:RN ¦ RN tier:issuer ¦ RN>=2 ¦ RN match:claims", "-rn -registered"),
        ],
    );
    let person = |name: &str| &people.iter().find(|(own, _)| *own == name).unwrap().1;
    let by = |typed: &str, name: &str| finding(&read(typed), person(name)).unwrap().terms[0].by.clone();
    assert_eq!(by("RN", "registered"), Some(MetBy::UnstatedLicence { text: "Registered Nurse".into() }));
    assert!(matches!(by("CPA", "cpa"), Some(MetBy::UnstatedLicence { .. })));
    assert!(
        matches!(by("garnish*", "payroll"), Some(MetBy::Words { text }) if text.contains("garnishments"))
    );
    assert!(matches!(by("Excel", "payroll"), Some(MetBy::Claim { label, .. }) if label == "Microsoft Excel"));
    assert!(matches!(by("SQL", "python"), Some(MetBy::Related { label, .. }) if label == "PostgreSQL"));
    for title in ["Python Developer, Reporting Team", "Full Stack Developer (Python, Django, React JS)"] {
        let query = read(title).query;
        let ranker = Ranker::new(&query, &VOCABULARY, NOW);
        let points = |summary| ranker.points(summary, &ranking::stated_for_anyone(summary));
        assert_eq!(people.iter().max_by_key(|(_, summary)| points(summary)).unwrap().0, "python", "{title}");
        assert!(ranker.closeness(person("python")).unwrap().band > Band::Distant, "{title}");
    }
    assert!(finding(&read("title:developer -java"), person("java")).is_none());
    assert!(finding(&read("title:developer -java"), person("csharp")).is_some());
}

#[test]
fn every_spelling_of_an_operator_finds_keywords_and_claims() {
    let people = MEMBERS.map(member);
    check(
        &people,
        &[
            ("Kafka ¦ Kafka. ¦ Spring ¦ Kaf* ¦ \"Java\" \"SQL\" ¦ Java, SQL ¦ Java; SQL ¦ Java,SQL,", "java"),
            ("Java and SQL ¦ Java UND SQL ¦ Java & SQL ¦ Java + SQL ¦ +Java +SQL ¦ Java && SQL", "java"),
            ("Django ¦ “machine learning” ¦ „machine learning“ ¦ «\u{a0}machine learning\u{a0}»", "python"),
            ("Azure DevOps ¦ C# ¦ .NET", "dotnet"),
            ("Qt ¦ CI/CD ¦ Node.js ¦ C++", "firmware"),
            ("triage ¦ phlebotomy ¦ A&E ¦ A & E", "staff"),
            ("PRINCE2 ¦ ISO 9001 ¦ R&D", "manager"),
            ("FP&A ¦ Sage 50 ¦ month-end close ¦ SAP S/4HANA ¦ Excel>=3", "accountant"),
            ("Excel", "children accountant"),
            ("C ¦ JavaScript ¦ kubernets", ""),
            ("SQL -Java ¦ SQL –Java ¦ SQL NOT Java ¦ SQL AND NOT Java", "-java python"),
            ("developer NOT java", "-java python dotnet firmware"),
            ("nurse NOT triage ¦ nurse -RN", "-staff children"),
            ("(Java OR Python) SQL ¦ (Java OR Python) AND SQL ¦ Java/Python SQL", "java python"),
            ("\"Java Developer\" OR \"Python Developer\"", "java python"),
            (
                "Java or Python ¦ Java ODER Python ¦ Java | Python ¦ Java|Python ¦ Java/Python ¦ Java / Python",
                "java python",
            ),
            ("Java\u{a0}OR\u{a0}Python", "java python"),
            ("Java / Python / C# ¦ Java/Python/C#", "java python dotnet"),
            ("nurse, accountant ¦ nurse, welder, accountant", "staff children accountant"),
            ("nurse, accountant -triage", "-staff children accountant"),
            ("(SQL tier:claimed) Kafka ¦ Kafka OR Excel tier:issuer", "java"),
            ("SQL Kafka tier:claimed", "-java"),
        ],
    );
    let points = |typed: &str, name: &str| {
        let summary = &people.iter().find(|(own, _)| *own == name).unwrap().1;
        ranking::score(&read(typed).query, summary, &ranking::stated_for_anyone(summary), &VOCABULARY, NOW)
    };
    assert!(
        points("Kafka OR Spring OR SQL", "java").points > points("Kafka OR Spring OR SQL", "python").points
    );
    let rests_on_words = |typed| finding(&read(typed), &people[0].1).unwrap().rests_on_words();
    assert!(rests_on_words("SQL Kafka") && !rests_on_words("SQL Java"));
    let by_word = points("Kafka", "java");
    assert_eq!((by_word.points, by_word.terms[0].term.as_str()), (250_000, "text kafka: stated, not proven"));
}

#[test]
fn the_reading_says_what_each_term_was_taken_for() {
    fn written(tree: &Tree<String>) -> String {
        let all =
            |parts: &[Tree<String>], between| parts.iter().map(written).collect::<Vec<_>>().join(between);
        match tree {
            Tree::All(parts) => format!("({})", all(parts, " & ")),
            Tree::Any(parts) => format!("({})", all(parts, " | ")),
            Tree::Not(part) => format!("-{}", written(part)),
            Tree::Term(term) => term.clone(),
        }
    }
    for (typed, expected) in [
        (
            "(developer OR engineer) C# \"Dapper\" NOT java",
            "((Title developer | Title engineer) & Skill C# & Words Dapper & -Skill java)",
        ),
        ("Java Developer, Kafka lang:de", "(Job Java Developer, Kafka & Filter lang:de)"),
        ("(Senior) Buyer, Metals", "Job (Senior) Buyer, Metals"),
        ("OR Nurse", "Job OR Nurse"),
        ("Sales and Marketing Manager", "Job Sales and Marketing Manager"),
        (
            "Health & Safety Officer (lang:de OR lang:en)",
            "(Job Health & Safety Officer & (Filter lang:de | Filter lang:en))",
        ),
        ("nurse AND Leeds + 10 miles", "(Job nurse & Filter Leeds + 10 miles)"),
        ("nurse, accountant lang:de", "((Title nurse | Title accountant) & Filter lang:de)"),
        (
            "project manager -recruit* *buchhalt* RN",
            "(Title project manager & -Start recruit* & Inside *buchhalt* & Licence RN)",
        ),
        ("Python (computer programming)", "Skill Python (computer programming)"),
        ("Senior Manager - Risk & Compliance", "Job Senior Manager - Risk & Compliance"),
        ("learning and development partner", "Job learning and development partner"),
        ("Senior Director, Strategic Initiatives Lead", "Job Senior Director, Strategic Initiatives Lead"),
        ("Java/Python Developer", "((Skill Java | Skill Python) & Title Developer)"),
        ("Buchhalter NICHT tally", "(Title Buchhalter & -Words tally)"),
        ("Celery", "Words Celery"),
        ("chef", "Job chef"),
        ("Postman", "Skill Postman"),
    ] {
        assert_eq!(
            written(&read(typed).reading.map(&|term| format!("{:?} {}", term.kind, term.typed))),
            expected
        );
    }
    let first = |parsed: Parsed| parsed.reading.terms()[0].0.clone();
    assert_ne!(first(read("Informatica")).kind, TermKind::Job);
    assert_eq!(first(read("kubernets")).correction.as_deref(), Some("Kubernetes"));
    assert_eq!(first(read("acountant")).correction.as_deref(), Some("accountant"));
    assert_eq!(first(read("Dapper")).correction, None);
    assert_eq!(first(read("POS")).names, ["operate cash register"]);
    assert_eq!(
        first(read("nurse -agency")).names,
        ["nurse responsible for general care", "specialist nurse"]
    );
    assert_eq!(first(read("Java Developer, Kafka")).exact.as_deref(), Some("\"Java Developer\" \"Kafka\""));
    assert_eq!(first(read(id("machine learning").as_str())).ids, [id("machine learning")]);
    let german = |name: &str| (name == "Wundversorgung").then(|| id("wound care"));
    assert_eq!(
        first(parse_with("Wundversorgung", &VOCABULARY, NOW, &german).unwrap()).ids[0],
        id("wound care")
    );
    for (typed, at) in [
        ("java AND (spring", 9),
        ("developer -java (x", 16),
        ("NOT nurse", 0),
        ("nurse or", 8),
        ("java a*", 5),
        ("kubernets>=2", 0),
    ] {
        assert_eq!(
            parse(typed, &VOCABULARY, NOW).map(|parsed| parsed.reading).unwrap_err().at,
            at,
            "{typed}"
        );
    }
    for (typed, expected) in [
        (
            "part-time nurse, Leeds or “ward: C” -agency staff",
            "(part-time nurse, Leeds | (ward: C & -agency & staff))",
        ),
        ("-(a | b), c>3 - d (m/w/d)", "(-(a | b) & c>3 - d)"),
        (" , ", "()"),
    ] {
        assert_eq!(written(&outline(typed).unwrap().map(&|run| run.text.clone())), expected);
    }
}

#[test]
fn what_stands_beside_a_title_is_preferred() {
    // What is typed, what it prefers, and its exact words.
    let cases = [
        ("accountant tally", "tally", r#""accountant" "tally""#),
        ("accountant with tally", "tally", r#""accountant" "tally""#),
        ("quickbooks accountant", "quickbooks", r#""quickbooks" "accountant""#),
        ("Accountant (QuickBooks)", "QuickBooks", r#""Accountant" "QuickBooks""#),
        ("Buchhalter tally", "tally", r#""Buchhalter" "tally""#),
        ("java developer hibernate", "java, hibernate", r#""java developer" "hibernate""#),
        ("nurse wound care", "wound care", r#""nurse" "wound care""#),
        ("Python Developer, Reporting Team", "Python", r#""Python Developer" "Reporting Team""#),
        ("senior accountant", "", r#""senior accountant""#),
        ("nurse nights", "", r#""nurse nights""#),
        ("nurse in Yorkshire", "", r#""nurse in Yorkshire""#),
        ("Director of Operations", "", r#""Director of Operations""#),
    ];
    let said = cases.map(|(typed, ..)| {
        let term = read(typed).reading.terms()[0].0.clone();
        format!("{typed} / {} / {}", term.preferred.join(", "), term.exact.unwrap_or_default())
    });
    assert_eq!(said, cases.map(|(typed, preferred, exact)| format!("{typed} / {preferred} / {exact}")));

    let people =
        [["with", "Accountant", "accountant", "Tally ERP"], ["without", "Accountant", "accountant", "VAT"]]
            .map(member);
    check(&people, &[("accountant tally", "with without"), (r#""accountant" "tally""#, "with")]);
    let parsed = read("accountant tally");
    let [with, without] = people.each_ref().map(|(_, summary)| finding(&parsed, summary).unwrap());
    assert_eq!((with.met(), without.met(), without.terms[0].is_preferred), (1, 0, true));
    assert!(!with.rests_on_words(), "a preferred word spoils no proof");
    let ranker = Ranker::new(&parsed.query, &VOCABULARY, NOW);
    let [with, without] =
        people.each_ref().map(|(_, summary)| ranker.points(summary, &ranking::stated_for_anyone(summary)));
    assert!(with > without, "{with} and {without}");
}

#[test]
fn the_occupation_that_heads_a_profile_is_a_title_and_her_own_words_come_first() {
    let people = [
        ["events", "Coordinator", "event manager,Java", "Spring"],
        ["wrote", "Bookkeeper", "bookkeeper,create a financial report,Java", "management accounts"],
        ["claims", "Bookkeeper", "bookkeeper,create a financial report", "VAT"],
    ]
    .map(member);
    let phrase = "\"management accounts\"";
    check(
        &people,
        &[("java NOT manager", "-events wrote"), ("java AND manager", "events"), (phrase, "wrote claims")],
    );
    let of = |typed: &str, at: usize| finding(&read(typed), &people[at].1).unwrap();
    let managing = of("java AND manager", 0);
    assert!(
        matches!(&managing.terms[1].by, Some(MetBy::Occupation { label, .. }) if label == "event manager")
    );
    assert!(managing.rests_on_words());
    let (wrote, claims) = (of(phrase, 1), of(phrase, 2));
    assert!(
        matches!(&wrote.terms[0].by, Some(MetBy::Claim { text: Some(text), .. }) if text == "management accounts")
    );
    assert_eq!([wrote.by_other_name, claims.by_other_name, of("java", 0).by_other_name], [0, 1, 0]);
}

#[test]
fn a_statement_that_compared_words_letter_for_letter_is_still_the_same() {
    let key = SecretKey::from_seed([1; 32]);
    let summary = Signed::sign(member(["", "Welder", "welder", "pipelines"]).1, &key);
    let (query, standing) =
        (read("text:welder text:pipeline").query, ranking::stated_for_anyone(summary.body()));
    let score = ranking::score(&query, summary.body(), &standing, &VOCABULARY, NOW);
    assert_eq!(score.terms.len(), 2);
    let recomputed = |terms: &[ranking::Term]| {
        let statement = ScoreStatement {
            format: Format2,
            seeker: key.public(),
            weights: ranking::version_for(&query, &standing, &VOCABULARY),
            query: query.clone(),
            idf: VOCABULARY.digest(),
            time: NOW,
            seed: [0; 32],
            summary: summary.id(),
            standing: standing.clone(),
            points: terms.iter().map(|term| term.points.unsigned_abs()).sum(),
            terms: terms.to_vec(),
        };
        statement.recompute(&summary, &VOCABULARY).unwrap() == Recomputed::Same
    };
    assert_eq!([&score.terms[..], &score.terms[..1], &score.terms[1..]].map(recomputed), [true, true, false]);
}
