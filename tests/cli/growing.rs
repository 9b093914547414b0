//! Gaps, paths, demand, roles and offers: what a person works out at home.

use std::fs;

use serde_json::{Value, json};

use crate::harness::{Knack, finish, knack, text};

const JOB: &str = "\
Ward manager

You will
- manage budgets
- have very good knowledge of infection control

You must
- supervise nursing staff and plan shifts of employees

Nice to have:
- recruit employees
";

const ROLE: &str = r#"{"title": "Ward manager", "must": [
    {"skill": "supervise nursing staff"}, {"skill": "plan shifts of employees"}, {"skill": "manage budgets"},
    {"skill": "infection control", "level": 4}]}"#;

const COURSES: &str = "\
title,gains,needs,cost,days,provider
Leading a ward,supervise nursing staff; plan shifts of employees,,900 EUR,10,City college
Budgets,manage budgets,,\"1,200.50\",5,City college
Infection control examination,infection control=4,infection control=3,80,1,Chamber
Everything,supervise nursing staff; plan shifts of employees; manage budgets; infection control=4,,free of cost,3,Dreams
";

/// A home without anything, and files beside it.
fn at_home(files: &[(&str, &str)]) -> Knack {
    let home = Knack::new("ada");
    for (name, content) in files {
        fs::write(home.file(name), content).expect("written");
    }
    home
}

fn rows<'a>(report: &'a Value, list: &str) -> Vec<(&'a str, &'a str)> {
    let row =
        |row: &'a Value| (row["label"].as_str().expect("a label"), row["state"].as_str().expect("a state"));
    report[list].as_array().expect("rows").iter().map(row).collect()
}

#[test]
fn a_gap_says_what_is_there_what_is_lacking_and_why() {
    let ada = at_home(&[("job.txt", JOB)]);
    ada.run(&["profile", "--claim", "infection control=3", "--claim", "supervise nursing staff=4"]).ok();
    let report = ada.json(&["job", "gap", &ada.file("job.txt")]);
    let must = rows(&report, "must");
    assert!(must.contains(&("supervise nursing staff", "met")), "{must:?}");
    assert!(must.contains(&("infection control", "raise")), "{must:?}");
    for duty_or_wish in ["manage budgets", "recruit employees"] {
        assert!(rows(&report, "nice").contains(&(duty_or_wish, "new")), "{report}");
    }
    let points = |name: &str| {
        report["must"]
            .as_array()
            .expect("rows")
            .iter()
            .map(|r| r[name].as_u64().expect("points"))
            .sum::<u64>()
    };
    assert_eq!(report["ready"], points("points"), "the lines sum to the whole");
    assert_eq!(report["percent"], 100 * points("points") / points("share"));
    let shown = ada.run(&["job", "gap", &ada.file("job.txt")]).ok().stdout;
    assert!(shown.contains("go further in it: you have 3, but level") && !shown.contains('%'), "{shown}");
    assert!(shown.starts_with("Ward manager: 1 requirement met, 2 to answer\n"), "{shown}");

    let held_level = |report: &Value| {
        let mut rows = report["must"].as_array().expect("rows").iter();
        rows.find(|row| row["label"] == "infection control").expect("a row")["held"].get("level").cloned()
    };
    assert_eq!(held_level(&report), Some(Value::from(3)));
    ada.run(&["profile", "--claim", "infection control"]).ok();
    assert_eq!(held_level(&ada.json(&["job", "gap", &ada.file("job.txt")])), Some(Value::Null));
}

#[test]
fn a_gap_invents_no_level() {
    let ada = at_home(&[("job.txt", JOB)]);
    ada.run(&["profile", "--claim", "infection control", "--claim", "supervise nursing staff"]).ok();
    let shown = ada.run(&["job", "gap", &ada.file("job.txt")]).ok().stdout;
    assert!(shown.contains("you have it") && !shown.contains("you have 3"), "{shown}");
}

#[test]
fn a_path_closes_the_gap_at_the_least_cost_and_tells_what_was_left_out() {
    let ada = at_home(&[("role.json", ROLE), ("courses.csv", COURSES)]);
    ada.run(&["profile", "--claim", "infection control=3"]).ok();
    let (role, courses) = (ada.file("role.json"), ada.file("courses.csv"));
    let outcome = finish(ada.command(&["job", "path", &role, "--offers", &courses]).arg("--json")).ok();
    assert!(outcome.stderr.contains("Everything: `free of cost` is not a price"), "{}", outcome.stderr);
    let report = outcome.json();
    let titles: Vec<String> =
        report["steps"].as_array().expect("steps").iter().map(|s| text(&s["title"])).collect();
    assert_eq!(titles, ["Infection control examination", "Leading a ward", "Budgets"]);
    assert_eq!((&report["cost"]["amount"], &report["days"]), (&218_050.into(), &16.into()));
    assert_eq!((&report["percent_after"], &report["best"]), (&100.into(), &true.into()));
    let without = ada.json(&[
        "job",
        "path",
        &role,
        "--offers",
        &courses,
        "--as",
        "nurse",
        "--have",
        "manage budgets=3",
    ]);
    assert!(!without.to_string().contains("\"Budgets\""), "{without}");
}

#[test]
fn the_checklist_asks_once_and_its_answers_can_be_changed() {
    let role = r#"{"title": "Analyst", "must": [{"skill": "SQL", "level": 4}, {"skill": "manage budgets"}]}"#;
    let ada = at_home(&[("senior.json", role), ("junior.json", &role.replace('4', "2"))]);
    let (senior, junior) = (ada.file("senior.json"), ada.file("junior.json"));
    let count = |job: &str| {
        ada.run(&["job", "gap", job]).ok().stdout.lines().next().map(str::to_owned).expect("a line")
    };
    ada.json(&["profile", "--claim", "cook"]);
    let core = ada.json(&["job", "checklist"]);
    assert!(core.to_string().contains("use cooking techniques"), "{core}");
    assert_eq!(count(&senior), "Analyst: 2 requirements to answer");

    ada.json(&["job", "checklist", &senior, "--can", "manage budgets", "--cannot", "sql"]);
    assert_eq!(count(&senior), "Analyst: you meet 1 of 2 requirements");
    assert_eq!(count(&junior), "Analyst: 1 requirement met, 1 to answer", "she only denied level 4");
    ada.json(&["job", "checklist", "--can", "SQL"]);
    assert_eq!(count(&senior), "Analyst: you meet 2 of 2 requirements");
    ada.json(&["job", "checklist", "--cannot", "manage budgets"]);
    assert!(!ada.json(&["profile"]).to_string().contains("manage budgets"));

    for (flags, error) in [
        (&["--can", "juggling"][..], "not on the checklist"),
        (&["--can", "SQL", "--cannot", "SQL"], "two answers"),
        (&["--can", "SQL", "--publish"], "needs a review"),
    ] {
        let stderr = ada.run(&[&["job", "checklist"], flags].concat()).stderr;
        assert!(stderr.contains(error), "{stderr}");
    }
    assert!(ada.status()["published_until"].is_null());

    let (backup, export, restored) = (ada.file("knack.age"), ada.file("data.zip"), Knack::new("restored"));
    let phrase = ("KNACK_PASSPHRASE", "insecure passphrase for tests");
    finish(ada.command(&["node", "backup", &backup]).envs([phrase])).ok();
    fs::remove_dir_all(restored.home()).expect("removed");
    finish(restored.command(&["node", "restore", &backup]).envs([phrase])).ok();
    assert_eq!(restored.json(&["job", "checklist", &senior]), ada.json(&["job", "checklist", &senior]));
    ada.json(&["node", "export", "--out", &export]);
    let mut archive = zip::ZipArchive::new(fs::File::open(export).expect("written")).expect("ZIP");
    let page = std::io::read_to_string(archive.by_name("index.html").expect("packed")).expect("text");
    assert!(page.contains("Skills checklist") && page.contains("manage budgets"), "{page}");
}

#[test]
fn the_checklist_stays_in_her_trade_and_asks_for_a_higher_level() {
    let ada = at_home(&[("job.json", r#"{"title": "Analyst", "must": [{"skill": "SQL", "level": 4}]}"#)]);
    let job = ada.file("job.json");
    ada.json(&["profile", "--claim", "dental hygienist", "--claim", "SQL=3"]);
    let core = ada.json(&["job", "checklist"]).to_string();
    assert!(core.contains("dental") && !core.contains("facial hair"), "{core}");

    assert!(ada.run(&["job", "gap", &job]).ok().stdout.contains("1 requirement to answer"));
    for (answer, state) in [("--cannot", "raise"), ("--can", "met")] {
        ada.json(&["job", "checklist", &job, answer, "SQL"]);
        assert_eq!(rows(&ada.json(&["job", "gap", &job]), "must"), [("SQL", state)]);
        assert!(!ada.run(&["job", "gap", &job]).ok().stdout.contains("to answer"));
    }
}

#[test]
fn a_role_is_drafted_changed_and_read_again() {
    let ada = at_home(&[("job.txt", JOB)]);
    let (job, role) = (ada.file("job.txt"), ada.file("role.json"));
    let drafted = ada.json(&["job", "new", "--from", &job, "--region", "DE", "--out", &role]);
    assert_eq!(drafted["title"], "Ward manager");
    let changed = [
        "job",
        "new",
        "--from",
        &role,
        "--drop",
        "manage budgets",
        "--must",
        "order supplies=2",
        "--out",
        &role,
    ];
    let changed = ada.json(&changed);
    let labels: Vec<String> =
        changed["must"].as_array().expect("needs").iter().map(|n| text(&n["label"])).collect();
    assert!(labels.contains(&"order supplies".to_owned()) && !labels.contains(&"manage budgets".to_owned()));
    assert_eq!(ada.json(&["job", "show", &role]), changed);
    let asked = ada.json(&["query", "--role", &role, "--explain"]);
    assert!(text(&asked["canonical"]).contains("job:\""), "{asked}");
    let other = ada.run(&["job", "new", "--from", &job, "--out", &role]);
    assert_eq!(other.code, Some(1), "a role that is there is not replaced by another: {other:?}");
}

#[test]
fn demand_names_the_skill_that_opens_a_door() {
    let ada = at_home(&[]);
    for (name, skills) in
        [("a", ["SQL", "statistics"]), ("b", ["SQL", "manage budgets"]), ("c", ["SQL", "statistics"])]
    {
        let file = ada.file(&format!("{name}.json"));
        let role = format!(
            r#"{{"title": "{name}", "must": [{{"skill": "{}"}}, {{"skill": "{}"}}]}}"#,
            skills[0], skills[1]
        );
        fs::write(&file, role).expect("written");
    }
    let files = ["a", "b", "c"].map(|name| ada.file(&format!("{name}.json")));
    let report = ada.json(&["job", "demand", &files[0], &files[1], &files[2], "--have", "statistics=3"]);
    let first = &report["skills"][0];
    assert_eq!(
        (&first["label"], &first["organisations"], &first["opens"]),
        (&"SQL".into(), &3.into(), &2.into())
    );
    let shown =
        ada.run(&["job", "demand", &files[0], &files[1], &files[2], "--have", "statistics=3"]).ok().stdout;
    assert!(shown.contains("SQL opens the most jobs"), "{shown}");
}

#[test]
fn guessed_skills_wait_until_they_are_confirmed() {
    let page = r#"<script type="application/ld+json">{"@type": "Course", "name": "Care for wounds",
        "description": "You learn to carry out wound care and infection control.",
        "offers": {"price": "200", "priceCurrency": "EUR"}, "timeRequired": "P3D"}</script>"#;
    let ada = at_home(&[("page.html", page)]);
    let (page, offers) = (ada.file("page.html"), ada.file("offers.json"));
    let path = |file: &str| ada.run(&["job", "path", "nurse", "--as", "bricklayer", "--offers", file]);
    let refused = path(&page);
    assert!(refused.code == Some(2) && refused.stderr.contains("nobody confirmed them"), "{refused:?}");
    ada.run(&["course", "new", "--from", &page, "--confirm", "--out", &offers]).ok();
    path(&offers).ok();
}

#[test]
fn what_is_no_role_is_refused_with_advice() {
    let ada = at_home(&[
        ("empty.txt", ""),
        ("comment.json", "// a draft\n{\"must\": 1}"),
        ("bad.json", r#"{"title": "x", "must": []}"#),
        ("odd.json", r#"{"must": 1}"#),
    ]);
    let files =
        ["empty.txt", "comment.json", "bad.json", "odd.json", "missing.txt"].map(|name| ada.file(name));
    for role in files.iter().map(String::as_str).chain(["juggler of flames", "SQL"]) {
        let outcome = ada.run(&["job", "gap", role, "--as", "nurse"]);
        assert_eq!(outcome.code, Some(2), "{role}: {outcome:?}");
        assert!(outcome.stderr.contains("try:"), "{role}: {outcome:?}");
    }
    let nothing = ada.run(&["job", "gap", "nurse"]);
    assert!(nothing.code == Some(2) && nothing.stderr.contains("--as nurse"), "{nothing:?}");
}

#[test]
fn without_a_home_an_occupation_will_do() {
    let folder = tempfile::tempdir().expect("a folder");
    let home = folder.path().join("none");
    let outcome = finish(knack().arg("--home").arg(&home).args([
        "job",
        "gap",
        "restaurant manager",
        "--as",
        "cook",
        "--json",
    ]));
    assert!(outcome.ok().json()["percent"].as_u64().is_some_and(|percent| percent <= 100));
    assert!(!home.exists(), "nothing is kept");
}

#[test]
fn a_role_is_a_query_with_its_levels_and_terms() {
    let [mut ada, mut clinic] = Knack::cast(["ada", "clinic"]);
    ada.json(&["profile", "--claim", "SQL=3", "--region", "DE"]);
    ada.json(&["publish"]);
    ada.up(&[]);
    clinic.up(ada.listen());
    clinic.knows(1);
    let file = clinic.file("role.json");
    for (level, region, found) in [(3, "DE", 1), (4, "DE", 0), (3, "FR", 0)] {
        let role = serde_json::json!({"title": "A", "must": [{"skill": "SQL", "level": level}], "terms": {"region": region}});
        fs::write(&file, role.to_string()).expect("written");
        let report = clinic.json(&["query", "--role", &file, "--exact", "--deadline", "20s"]);
        assert_eq!(report["results"].as_array().map(Vec::len), Some(found), "{role}");
    }
}

#[test]
fn withdrawing_a_role_leaves_an_offer_of_its_title() {
    let yard = Knack::new("yard");
    let (role, offer) = (yard.file("role.json"), yard.file("offer.csv"));
    fs::write(&role, r#"{"title": "Analyst", "must": [{"skill": "SQL"}]}"#).expect("written");
    fs::write(&offer, "title,gains,cost,days\nAnalyst,SQL,900 EUR,5\n").expect("written");
    yard.json(&["job", "publish", &role, "--apply", "https://yard.example/a"]);
    yard.json(&["course", "publish", &offer, "--register", "https://yard.example/b"]);
    yard.json(&["job", "withdraw", "Analyst"]);
    assert_eq!(
        ["job", "course"].map(|kind| yard.json(&[kind, "list"]).as_array().map(Vec::len)),
        [Some(0), Some(1)]
    );
}

#[test]
fn a_related_skill_counts_in_every_command_with_its_reason() {
    let role = r#"{"title": "Ship's data steward", "must": [{"skill": "SQL"}, {"skill": "first aid"}]}"#;
    let courses = "title,gains,cost,days\nQueries,SQL,1,1\nRescue,provide first aid,50,1\n";
    let (ada, school) = (at_home(&[("role.json", role), ("courses.csv", courses)]), Knack::new("school"));
    let (did, badge, title) =
        (text(&ada.json(&["init"])["did"]), ada.file("badge.json"), "Ship's data steward");
    school.run(&["issue", "--to", &did, "--skill", "PostgreSQL", "--level", "3", "--out", &badge]).ok();
    ada.run(&["import", &badge]).ok();
    ada.json(&["job", "publish", &ada.file("role.json"), "--apply", "https://yard.example/a"]);
    let gap = ada.json(&["job", "gap", title]);
    assert_eq!(rows(&gap, "must")[0], ("SQL", "met"));
    assert_eq!(gap["must"][0]["because"], "you have PostgreSQL 3 (issuer): a tool for it");
    assert_eq!(ada.json(&["job", "matches"])[0]["gap"], gap);
    let path = ada.json(&["job", "path", title, "--offers", &ada.file("courses.csv")]);
    assert_eq!((&path["percent"], &path["cost"]["amount"]), (&gap["percent"], &5000.into()));
    assert_eq!(
        path["steps"][0]["closes"][0],
        "first aid (through provide first aid: the same in other words)"
    );
    let door = &ada.json(&["job", "demand"])["skills"][0];
    assert_eq!((&door["label"], &door["opens"]), (&"first aid".into(), &1.into()));
    let application = ada.json(&["job", "apply", title]);
    assert_eq!(application["proves"][0], "SQL (through PostgreSQL: a tool for it)");
    assert_eq!(application["lacks"], serde_json::json!(["first aid"]));
}

#[test]
fn an_imported_cv_is_ready_for_its_own_job_and_a_missing_licence_is_named() {
    let sample = |name: &str| format!("{}/protocol/tests/readiness/{name}.txt", env!("CARGO_MANIFEST_DIR"));
    let carer = at_home(&[]);
    carer.run(&["import", &sample("care.cv"), "--claim-all"]).ok();
    let own = carer.json(&["job", "gap", &sample("care.job")]);
    assert!(own["percent"].as_u64() >= Some(60), "{own}");
    let shown = carer.run(&["job", "gap", &sample("nurse.job")]).ok().stdout;
    assert!(shown.contains("(RN) is required: no skill makes up for it"), "{shown}");
}

#[test]
fn any_job_title_is_read_and_the_reading_is_shown() {
    let outcome = at_home(&[]).run(&["job", "gap", "Sr. Accountant (m/f/d)", "--as", "accountant"]).ok();
    assert!(
        outcome.stderr.contains("was read as accountant") && outcome.stdout.contains("19 of 19 requirements"),
        "{outcome:?}"
    );
}

const ANALYST: &str = "Senior Financial Analyst\n\nRequirements\n- Financial analysis and forecasting\n- Mentor junior analysts\n";
const WARDS: &str = "title,gains,price,duration\nLeading hospital wards,plan nursing care; mentor individuals,90 GBP,5 days\n";

fn path_over(job: &str, courses: &str) -> Value {
    let home = at_home(&[("job.txt", job), ("courses.csv", courses)]);
    home.json(&[
        "job",
        "path",
        &home.file("job.txt"),
        "--offers",
        &home.file("courses.csv"),
        "--confirm",
        "--as",
        "accountant",
    ])
}

#[test]
fn subject_and_audience_count_before_the_price() {
    let mentoring = "Mentoring at work,mentor individuals,120 GBP,2 days
";
    let path = path_over(ANALYST, &format!("{WARDS}{mentoring}"));
    assert_eq!(
        (&path["steps"][0]["title"], &path["reasons"]),
        (&json!("Mentoring at work"), &json!(["subject"]))
    );
    // Where none fits, none is taken.
    for path in [path, path_over(ANALYST, WARDS)] {
        assert!(!path["steps"].to_string().contains("wards"), "{path}");
        let unfit = &path["passed_over"][0];
        assert_eq!(
            (&unfit["title"], &unfit["why"]),
            (&json!("Leading hospital wards"), &json!("other_field"))
        );
    }
}

#[test]
fn one_short_course_makes_no_data_scientist() {
    let job =
        "Data Scientist\n\nRequirements\n- Python\n- SQL\n- Machine learning\n- Statistics\n- Data mining\n";
    let courses = "title,gains,price,duration\nData science in a day,Python; SQL; machine learning; statistics; data mining,9 GBP,1 day\n";
    let path = path_over(job, courses);
    assert!(path["percent_after"].as_u64() < Some(80), "{path}");
    assert_eq!(path["passed_over"][0]["why"], "too_short", "{path}");
}

#[test]
fn a_course_in_an_unusual_language_is_passed_over() {
    let courses = "title,description,gains,price,duration\n\
        SQL,En este curso se aprende a consultar los datos de una empresa con el lenguaje y las herramientas,SQL,0 GBP,5 days\n\
        SQL basics,Queries,SQL,90 GBP,5 days\nWelding,Joints,welding techniques,9 GBP,5 days\nPython,Scripts,Python,9 GBP,5 days\n";
    let path = path_over("Data Analyst\n\nRequirements\n- SQL\n", courses);
    assert_eq!(
        (&path["steps"][0]["title"], &path["passed_over"][0]["why"]),
        (&json!("SQL basics"), &json!("other_language"))
    );
}

#[test]
fn a_table_of_dated_postings_is_imported_once() {
    let table = "Employer;Job Title;Date Posted;Description\nMill;Data Analyst;03/04/2026;Requirements: SQL\n\
        Dairy;Data Analyst;25/04/2026;Requirements: SQL and Python\nBakery;Cook;soon;Requirements: HACCP\n";
    let home = at_home(&[("postings.csv", table), ("renamed.csv", &table.replace("Date Posted", "Seen"))]);
    let import = |name: &str, more: &[&str]| {
        home.run(&[&["job", "demand", "--json", "--import", &home.file(name)], more].concat())
    };
    let report = import("postings.csv", &[]).ok().json();
    assert!(report["added"] == 2 && report["skipped"][0].to_string().contains("4"), "{report}");
    assert!(import("renamed.csv", &[]).stderr.contains("--column"));
    assert_eq!(import("renamed.csv", &["--column", "Seen=date"]).ok().json()["known"], 2);
}

const EITHER: &str = "Machine Learning Engineer\n\nRequirements:\n- Experience with cloud platforms like GCP, AWS or Azure\n\
    - Proficiency in ML libraries (e.g., TensorFlow, PyTorch, scikit-learn)\n";
const EITHER_COURSES: &str = "title,skills,price,duration\nMicrosoft Azure fundamentals,Microsoft Azure,300 EUR,3 days\n\
    Machine learning with scikit-learn,scikit-learn,300 EUR,3 days\n";

#[test]
fn a_path_begins_with_its_answer_and_names_the_alternative_that_is_taught() {
    let path = |person: &str| {
        let home =
            at_home(&[("job.txt", &format!("{EITHER}- Zorbling quuxes\n")), ("courses.csv", EITHER_COURSES)]);
        let (job, courses) = (home.file("job.txt"), home.file("courses.csv"));
        let mut command = home.command(&["job", "path", &job, "--offers", &courses, "--as", person]);
        // Both streams in the order in which a terminal shows them.
        let screen = fs::File::create(home.file("screen")).expect("a file");
        command.stdout(screen.try_clone().expect("a handle")).stderr(screen);
        assert!(command.status().expect("it runs").success());
        fs::read_to_string(home.file("screen")).expect("read")
    };
    let shown = path("software developer");
    assert!(shown.starts_with("Machine Learning Engineer: you meet 0 of 2 requirements\n"), "{shown}");
    assert!(shown.contains("software developer takes you part of the way"), "{shown}");
    assert!(
        shown.contains("then you meet 2 of 2 requirements") && shown.contains("not understood"),
        "{shown}"
    );
    assert!(!path("cook").contains("part of the way"));

    let report = path_over(EITHER, EITHER_COURSES);
    let closes = Value::from_iter([0, 1].map(|step| report["steps"][step]["closes"].clone()));
    assert_eq!(closes, json!([["Microsoft Azure"], ["scikit-learn"]]));
    assert_eq!(report["requirements_after"], json!({"met": 2, "required": 2}));
}

#[test]
fn a_bonus_concerns_its_own_clause() {
    let job = "Data Scientist\n\nAbout the role:\n\
        Segment audiences to support growth and supporting marketing campaign and product optimisation\n\nAbout you\n\
        Strong experience in Python and SQL, experience with BigQuery would also be beneficial.\n\
        Excellent command of statistics and machine learning (NLP experience a bonus)\n";
    let home = at_home(&[("job.txt", job)]);
    let gap = home.json(&["job", "gap", &home.file("job.txt"), "--as", "statistician"]);
    let mut required: Vec<&str> = rows(&gap, "must").into_iter().map(|(label, _)| label).collect();
    required.sort_unstable();
    assert_eq!(
        required,
        ["Python (computer programming)", "SQL", "data scientist", "machine learning", "statistics"]
    );
    assert!(gap["percent"].as_u64() > Some(0), "{gap}");
}

#[test]
fn a_title_gives_a_marked_guess_and_delivery_is_no_skill() {
    let cases = [
        ("Powerful functions in Excel", "Microsoft Excel"),
        ("Introduction to corporate finance", "financ"),
        ("Essentials of hospitality management", "hotel operations"),
        ("Introduction to caregiving", "care"),
        ("Angular directives fundamentals", "Angular"),
        ("Fundamentals of supervisor training", "supervis"),
        ("DevSecOps engineering and automation", "DevOps"),
        ("Java programming (Classroom and Asynchronous E-learning)", "Java"),
        ("Designing e-learning", "e-learning"),
    ];
    let titles = cases.iter().map(|(title, _)| *title).chain(["Evening class B (online)"]);
    let lines: Vec<String> = titles.map(|title| format!("{title},25 EUR,1 day\n")).collect();
    let home = at_home(&[("courses.csv", &format!("title,price,duration\n{}", lines.concat()))]);
    let read = home.json(&["course", "new", "--from", &home.file("courses.csv")]);
    for (at, (title, subject)) in cases.into_iter().enumerate() {
        let gains = read["offers"][at]["gains"].as_array().expect("gains");
        let is_guessed = |gain: &Value| gain["guessed"] == true && text(&gain["label"]).contains(subject);
        assert!(matches!(&gains[..], [only] if is_guessed(only)), "{title}: {gains:?}");
    }
    let own = json!({"skill": "urn:knackmesh:credential:evening-class-b-online", "label": "Evening class B (online)", "level": 1});
    assert_eq!(read["offers"][cases.len()]["gains"], json!([own]));
}

#[test]
fn a_heading_about_skills_is_the_column_of_skills() {
    let table = "Course Name,Required skills,Skills you will pick up,Price,Duration\n\
        Post-diploma certificate in delivery,Git,continuous integration,500 EUR,3 days\n";
    let home = at_home(&[("courses.csv", table)]);
    let course = &home.json(&["course", "new", "--from", &home.file("courses.csv")])["offers"][0];
    assert_eq!(
        (&course["gains"][0]["label"], &course["needs"][0]["label"]),
        (&json!("continuous integration"), &json!("Git"))
    );
    assert!(course["gains"][0]["guessed"].is_null(), "{course}");
}
