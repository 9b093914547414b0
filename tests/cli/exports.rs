//! Tables and CVs as other programs export them. The files are sample data, and the right results are model-labelled.

use std::fs;

use serde_json::{Value, json};

use crate::harness::{Knack, Outcome, text};

const TEMPLATE: &str =
    "batch = \"spring\"\nachievement = \"First aid course\"\nskills = [\"first aid\"]\nlevel = \"3\"\n";
const POLICY: &str = "[[measures]]\nmeasure = \"seams passing X-ray (%)\"\nat_least = 95\n\n\
                      [[measures]]\nmeasure = \"CSAT (%)\"\nat_least = 85\n";

fn case(name: &str) -> String {
    format!("{}/tests/page/cases/exports/{name}", env!("CARGO_MANIFEST_DIR"))
}

fn written(home: &Knack, name: &str, content: &str) -> String {
    fs::write(home.file(name), content).expect("written");
    home.file(name)
}

fn school() -> Knack {
    let mut school = Knack::new("school");
    school.json(&["node", "config", "set", "issuer.name", "Sample School"]);
    written(&school, "course.toml", TEMPLATE);
    school.up(&[]);
    school
}

fn batch(school: &Knack, table: &str, more: &[&str]) -> Outcome {
    let (template, out) = (school.file("course.toml"), school.file("out"));
    school.run(&[&["issue", "batch", table, "--template", &template, "--out", &out, "--json"], more].concat())
}

/// The texts at a JSON pointer in each element of a list.
fn each(list: &Value, pointer: &str) -> Vec<String> {
    list.as_array().expect("a list").iter().filter_map(|one| one.pointer(pointer)).map(text).collect()
}

fn names(report: &Value) -> Vec<String> {
    let name = |one: &Value| text(one.get("name").or(one.pointer("/pickup/name")).expect("a name"));
    report["pickups"].as_array().expect("pickups").iter().map(name).collect()
}

#[test]
fn only_people_get_certificates_and_other_rows_are_named() {
    let school = school();
    for (file, skipped) in [
        ("class-canvas.csv", "row 2 skipped as a label or a note: Points Possible"),
        ("class-classroom.csv", "row 3 skipped as a label or a note: Points, 100"),
        ("class-teams.csv", "row 15 skipped as a second table: 3. In-Meeting Activities"),
        ("class-html.xls", "3 rows below"),
        ("class-xml.xls", "3 rows below"),
    ] {
        let mut flags = vec!["--pickup", "--dry-run", "--everybody", "--names=surname-first"];
        flags.extend((file == "class-canvas.csv").then_some("--column=SIS Login ID=email"));
        let run = batch(&school, &case(file), &flags).ok();
        assert_eq!(names(&run.json()), ["Ada Voigt", "Ben Okoro", "Cleo Lind"], "{file}");
        assert!(run.stderr.contains(skipped), "{run:?}");
    }
    let siblings = batch(&school, &case("class-siblings.csv"), &["--pickup"]);
    assert!(siblings.code == Some(1) && siblings.stderr.contains("or leave it empty"), "{siblings:?}");
    let joins = "Name,Email,Join time\nAda Voigt,a@example.org,19:00\nAda Voigt,a@example.org,19:20\nClass average,,\n";
    let report =
        batch(&school, &written(&school, "joins.csv", joins), &["--pickup", "--dry-run", "--everybody"])
            .ok()
            .json();
    assert_eq!(
        (names(&report).len(), each(&report["reading"]["skipped"], "/reason")),
        (1, vec!["repeated".into(), "total".into()])
    );
}

#[test]
fn an_outcome_stops_the_batch_until_its_values_are_chosen() {
    let school = school();
    for (file, only, expected) in [
        ("class-failed.csv", "Result=Passed", &["Ada Voigt"][..]),
        ("class-webinar.csv", "Attended=Yes", &["Ada Voigt", "Ben Okoro"]),
        ("results.csv", "Result=Pass,Distinction", &["Siobhán O'Driscoll", "Wojciech Żółć"]),
    ] {
        let stopped = batch(&school, &case(file), &["--pickup"]);
        assert_eq!(
            (stopped.code, &stopped.json()["faults"][0]["code"]),
            (Some(1), &json!("table_outcome_open"))
        );
        assert!(stopped.stderr.contains(&format!("--only '{only}'")), "{stopped:?}");
        let run = batch(&school, &case(file), &["--pickup", "--dry-run", "--only", only]).ok();
        assert!(names(&run.json()) == expected && run.stderr.contains("skipped as not chosen"), "{run:?}");
        let is_dated = ["2026-12-11", "2026-12-14"]
            .iter()
            .all(|day| run.stdout.contains(&format!("\"awarded\": \"{day}")));
        assert_eq!(is_dated, file == "results.csv", "{run:?}");
    }
    assert_eq!(school.json(&["issuer", "pickup", "list"]), json!([]));
    let by_email =
        |more: &[&str]| batch(&school, &case("class-failed.csv"), &[&["--by-email"], more].concat());
    assert_eq!(by_email(&[]).code, Some(1));
    assert_eq!(by_email(&["--only", "Result=Passed"]).ok().json()["issued"], 1);
    let again = by_email(&[]).ok().json();
    assert_eq!([&again["issued"], &again["issued_before"]], [0, 1], "the answer is remembered");
    let merit = written(&school, "merit.csv", "Name,Email,Result\nDev Patel,dev@example.org,Merit\n");
    assert_eq!(batch(&school, &merit, &["--by-email"]).json()["faults"][0]["code"], "table_outcome_open");
}

#[test]
fn a_class_list_gives_each_certificate_its_own_expiry_and_hours() {
    let school = school();
    let table = written(
        &school,
        "list.csv",
        "Name,Valid until,CPE hours\nAda Voigt,01/02/2090,8\nBen Okoro,Never,8\n",
    );
    let asked = batch(&school, &table, &["--pickup"]);
    for flag in ["--dates day-first", "--no-end-if 'Valid until=Never'"] {
        assert!(asked.code == Some(1) && asked.stderr.contains(flag), "{asked:?}");
    }
    let report = batch(&school, &table, &["--pickup", "--dates=day-first", "--no-end-if=Valid until=Never"])
        .ok()
        .json();
    let [ada, ben] = [0, 1].map(|at| &report["pickups"][at]);
    assert_eq!(
        json!([ada["valid_until"], ben["valid_until"], ada["hours"]]),
        json!(["2090-02-01T23:59:59Z", null, 8.0])
    );
}

#[test]
fn roles_are_remembered_for_a_layout() {
    let school = school();
    let table = written(
        &school,
        "list.csv",
        "Who,Contact,Status\nAda,+gu@example.org,Day\nBen,b@example.org,Evening\n",
    );
    let run = |more: &[&str]| batch(&school, &table, &[&["--by-email"], more].concat());
    let chosen = ["--column", "Contact=email", "--column", "Status=ignore", "--column", "Who=name"];
    run(&[&chosen[..], &["--dry-run"]].concat()).ok();
    assert_eq!(run(&[]).code, Some(1), "a dry run remembers nothing");
    assert_eq!(run(&chosen).ok().json()["issued"], 2);
    assert!(
        fs::read_to_string(school.file("out/issued.csv")).expect("a list").contains(",'+gu@example.org.json")
    );
    let again = run(&[]).ok().json();
    assert_eq!(again["issued_before"], 2);
    assert_eq!(each(&again["reading"]["columns"], "/source"), ["remembered"; 3]);
    assert_eq!(run(&["--column", "Status=auto"]).json()["faults"][0]["code"], "table_outcome_open");
    for wrong in ["Nowhere=email", "Status=price"] {
        assert_eq!(run(&["--column", wrong]).json()["faults"][0]["code"], "table_choice_invalid");
    }
}

#[test]
fn hr_exports_give_their_staff_jobs_and_levels() {
    let hr = Knack::new("hr");
    for (file, staff, leavers, said) in [
        ("hr-odoo.csv", 3, 0, "`Beginner` is 1, `Intermediate` is 3, `Advanced` is 4, `Expert` is 5"),
        ("hr-frappe.csv", 3, 0, "`0.8` is 4, `1.0` is 5"),
        ("hr-two-statuses.csv", 3, 1, "Inactive"),
        ("hr-rehired.csv", 2, 1, "hired again"),
        ("payroll.csv", 2, 0, "Librarian"),
    ] {
        let run = hr.run(&["workforce", "build", "--from", &case(file), "--json"]).ok();
        assert_eq!(
            (&run.json()["people"], &run.json()["leavers"]),
            (&json!(staff), &json!(leavers)),
            "{file}"
        );
        assert!(run.stderr.contains(said) && !format!("{run:?}").contains("Voigt"), "{run:?}");
    }
    let odoo = hr.json(&["workforce", "build", "--from", &case("hr-odoo.csv")]);
    assert_eq!(each(&odoo["names"], "/kind").iter().filter(|kind| *kind == "skill").count(), 5);
    assert_eq!(each(&odoo["departments"], "/jobs/0/title"), ["Software Developer", "Accountant"]);
    let merger = hr.json(&["workforce", "whatif", &case("firm-a.csv"), &case("firm-b.csv")]);
    assert!(merger["overlap_percent"].as_u64() >= Some(75), "{merger:#}");

    let (table, out) = (written(&hr, "own.csv", "Who,Can do\nAda,Xylofüx\n"), hr.file("map.csv"));
    assert!(hr.run(&["workforce", "build", "--from", &table]).stderr.contains("--column 'HEADING=skill'"));
    hr.json(&["workforce", "build", "--from", &table, "--column", "Can do=skill", "--csv", &out]);
    assert!(fs::read_to_string(out).expect("a table").starts_with('\u{feff}'));
    assert_eq!(hr.json(&["workforce", "show", &table])["people"], 1);
}

#[test]
fn a_catalogue_loses_no_course() {
    let home = Knack::new("school");
    let read = home.json(&["course", "new", "--from", &case("catalogue.csv")]);
    let offers = read["offers"].as_array().expect("offers");
    let facts = offers
        .iter()
        .map(|one| json!([one["gains"].as_array().map(Vec::len), one["cost"]["amount"], one["days"]]));
    assert_eq!(
        Value::from_iter(facts),
        json!([[3, 4900, 28], [3, 4900, 28], [2, 4900, 28], [1, 4900, 90], [1, 4900, 28]])
    );
    assert!(read["notes"].to_string().contains("`1 - 3 Months` was read as 90 days"), "{read:#}");

    let table = written(
        &home,
        "courses.csv",
        "course_title,course_skills,content_duration\nData,\"['SQL', 'Zorbing']\",16\n",
    );
    let read = home.json(&["course", "new", "--from", &table]);
    assert!(
        read["incomplete"][0]["title"] == "Data" && read["notes"].to_string().contains("`Zorbing`"),
        "{read:#}"
    );
    let read = home.json(&[
        "course",
        "new",
        "--from",
        &table,
        "--price",
        "49 USD",
        "--column",
        "content_duration=hours",
    ]);
    assert_eq!((&read["offers"][0]["cost"]["amount"], &read["offers"][0]["days"]), (&json!(4900), &json!(2)));
}

#[test]
fn results_count_by_their_rate_and_for_one_person() {
    let [boss, welder] = Knack::cast(["boss", "welder"]);
    let policy = written(&boss, "policy.toml", POLICY);
    let scan = |folder: &str, more: &[&str]| {
        boss.run(&[&["issuer", "evidence", "scan", folder, "--policy", &policy, "--json"], more].concat())
    };
    let (failing, team, wide) = (case("failing-results"), case("team-results"), case("wide-results"));
    let row = &scan(&failing, &[]).ok().json()["rows"][0];
    assert_eq!((&row["level"], &row["results"]), (&json!(1), &json!({"passed": 73, "failed": 213})));
    let mint = |folder: &str| {
        boss.run(&[
            "issuer",
            "mint",
            folder,
            "--to",
            &welder.did(),
            "--policy",
            &policy,
            "--out",
            &boss.file("out"),
            "--json",
        ])
    };
    let credential = fs::read_to_string(text(&mint(&failing).ok().json()[0]["file"])).expect("a credential");
    assert!(credential.contains("73 of 286 results passed and 213 failed"), "{credential}");

    assert_eq!(mint(&team).json()["error"]["code"], "evidence_person");
    assert_eq!(scan(&team, &["--person", "Welder C"]).json()["error"]["code"], "evidence_person");
    assert_eq!(
        scan(&team, &["--person", "welder a"]).ok().json()["rows"][0]["results"],
        json!({"passed": 70, "failed": 0})
    );
    assert_eq!(scan(&team, &["--person", "Welder B"]).ok().json()["rows"], json!([]));

    assert!(scan(&wide, &[]).ok().stderr.contains("`measure = \"CSAT (%)\"`"));
    written(
        &boss,
        "policy.toml",
        &format!(
            "{POLICY}skill = \"customer service\"\n[[measures]]\nmeasure = \"NDT\"\nskill = \"welding\"\n"
        ),
    );
    assert_eq!(each(&scan(&wide, &[]).ok().json()["rows"], "/label"), ["customer service"]);
    fs::create_dir_all(boss.file("welds")).expect("a folder");
    written(
        &boss,
        "welds/log.csv",
        "Weld date,Welder ID,Inspector,NDT\n2025-01-06,W1,A,Accept\n2025-01-06,W1,B,Reject\n2025-01-06,W1,B,Reject\n2025-01-07,W2,A,Accept\n",
    );
    assert_eq!(
        scan(&boss.file("welds"), &["--person", "W1"]).ok().json()["rows"][0]["results"],
        json!({"passed": 1, "failed": 2})
    );
}

#[test]
fn structured_cvs_lose_no_skill() {
    let home = Knack::new("ada");
    let import = |file: &str| home.run(&["import", file]).ok().stdout;
    for file in ["europass-skills.pdf", "europass-digital-skills.pdf"] {
        let read = import(&case(file));
        assert!(
            ["'accountant'", "'Microsoft Excel'", "'SQL'", "'Python"]
                .iter()
                .all(|claim| read.contains(claim)),
            "{read}"
        );
    }
    let xml = r#"<Candidate xmlns="http://www.europass.eu/1.0"><CandidateProfile><Awards>Prize</Awards></CandidateProfile></Candidate>"#;
    let pdf = crate::harness::pdf::pdf(
        &["BT /F 10 Tf 50 700 Td (Skills: Kubernetes, SQL) Tj ET"],
        &[("attachment.xml", xml)],
    );
    fs::write(home.file("cv.pdf"), pdf).expect("written");
    let read = import(&home.file("cv.pdf"));
    assert!(read.contains("'Kubernetes'") && read.contains("Awards"), "{read}");
    assert!(import(&case("cv-from-html.docx")).contains("'first aid'"));
    let resume =
        r#"{"basics": {}, "skills": [{"name": "Data", "keywords": [{"skill": "SQL"}, {"what": "Rust"}]}]}"#;
    let read = import(&written(&home, "resume.json", resume));
    assert!(
        read.contains("'SQL'") && read.contains(r#"not understood: skills[0].keywords[1]: {"what":"Rust"}"#),
        "{read}"
    );
}
