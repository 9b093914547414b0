//! Requirements and pay in the advert's own words, and what was not compared. All adverts are sample data.

use std::fs;

use knackmesh::{
    Client,
    client::jobs::{Advert, AdvertAnswer, ConditionDecision, Doubt, Input},
};
use knackmesh_client::jobs::{read_pay_bound, read_typed_pay};
use knackmesh_protocol::{
    place::Hours,
    terms::WorkMode,
    vocabulary::{Vocabulary, licence, worded},
};
use proptest::{prelude::*, sample::select, test_runner::RngSeed};
use serde_json::{Value, json};

use crate::harness::{Knack, text, visitor::Visitor};

const TEACHER: &str = "High School Biology Teacher\n\nRequirements:\n- A degree in biology\n- Five years of teaching\n\
    - Preparing lesson plans\n- Assessing students\n";
const UNKNOWN: &str = "Zorbler\n\nBuscamos una persona para nuestra tienda.\n";

fn read(advert: &str) -> Advert {
    let home = Knack::new("reader");
    let (client, input) =
        (Client::open(home.home()).expect("a home"), Input::new("advert.txt", advert.as_bytes()));
    client.jobs().read_advert_as(&input.expect("a text"), None, &Vocabulary::standard()).expect("an advert")
}

fn requiring(line: &str) -> Advert {
    read(&format!("Supervisor\n\nRequirements:\n- {line}\n"))
}

fn wordings(advert: &Advert) -> Vec<&str> {
    let mut all: Vec<&str> = advert.required.iter().filter_map(|need| advert.wording(need)).collect();
    all.sort_unstable();
    all
}

fn written(home: &Knack, advert: &str) -> String {
    let file = home.file("advert.txt");
    fs::write(&file, advert).expect("written");
    file
}

fn decisions(job: &Value) -> Vec<String> {
    job["conditions"].as_array().expect("conditions").iter().map(|one| text(&one["decision"])).collect()
}

#[test]
fn pay_that_is_no_range_stays_as_written_and_gives_no_number() {
    for words in [
        "from £40,000 a year",
        "up to £15 an hour",
        "£40,000+ a year",
        "£40k+",
        "starting at £12.50 per hour",
        "£40,000 or more",
        "circa £40,000 p.a.",
        "£30,000 rising to £35,000",
        "ab 3.900 € brutto im Monat",
        "à partir de 34 000 EUR par an",
        "entre 34 100 EUR et 39 200 EUR par an",
        "£600 per week",
        "NHS Band 5",
        "£28,000 a year pro rata",
        "£26,000 (pro rata £15,600)",
        "£28,000 - £32,000 per annum pro rata",
        "£24,790 - £25,183 FTE (actual salary £17,950 - £18,235)",
        "up to £30,000, pro-rated",
    ] {
        let advert = read(&format!("Plumber\nLocation: Leeds, UK\nSalary: {words}\n"));
        assert_eq!((advert.pay, advert.pay_wording.as_deref()), (None, Some(words)));
        assert!(!matches!(read_typed_pay(words, None), Some(AdvertAnswer::Pay(_))), "{words}");
    }
    assert_eq!(read_pay_bound("up to £30,000 a year pro rata", None), None, "search engines get no amount");
    for words in ["£40,000 a year + bonus", "from £40,000 to £45,000", "a starting salary of £40,000"] {
        let advert = read(&format!("Plumber\nLocation: Leeds, UK\nSalary: {words}\n"));
        assert_eq!((advert.pay.map(|pay| pay.from), advert.pay_wording), (Some(4_000_000), None), "{words}");
    }
    let mut french =
        read("Data Analyst\nLocation: Nantes, France\nSalaire entre 34 100 EUR et 39 200 EUR par an\n");
    french.answer(french.questions[0].answers[0].clone());
    assert_eq!(french.pay_text().as_deref(), Some("34,100 EUR to 39,200 EUR a year"));
}

#[test]
fn several_places_of_work_are_a_question() {
    let job = json!({ "title": "Welder", "jobDescription": "Welding", "location": "Dayton, OH", "additionalLocations": ["Toledo, OH", "Akron, OH"] });
    let advert = read(&json!({ "jobPostingInfo": job }).to_string());
    assert_eq!(
        (advert.town, advert.questions[0].doubt, advert.questions[0].answers.len()),
        (None, Doubt::Town, 3)
    );
}

#[test]
fn requirements_are_quoted() {
    let years = "At least three years of experience in month-end close";
    let advert = read(&format!(
        "Accountant\n\nRequirements:\n- {years}\n- Python or Java\n- SQL and a head for heights\n"
    ));
    assert_eq!(wordings(&advert), ["Python or Java", "SQL", "month-end close"]);
    assert_eq!(advert.uncompared(), [years, "SQL and a head for heights"]);
    assert_eq!(read(TEACHER).uncompared(), ["A degree in biology", "Five years of teaching"]);
    for lead in ["You should be proficient in:", "Applicants should have:", "You are familiar with:"] {
        let advert = read(&format!(
            "CNC Machinist\n\nQualifications\n* One year in a shop.\n\n{lead}\n* G-Code\n* Blueprint Reading\n"
        ));
        assert_eq!(wordings(&advert), ["Blueprint Reading", "G-Code"], "{lead}");
    }
}

#[test]
fn no_required_line_vanishes() {
    // Each line, with the names that are offered for it.
    let cases = [
        ("Bachelor's degree in computer science, plus 7 years of programming experience", ""),
        ("Design and development of MySQL stored procedures", ""),
        ("AAT Level 3", ""),
        ("Minimum of High School Diploma", ""),
        ("NVQ Level 4 in site supervision", ""),
        ("Three years in payroll, Zorbix preferred", "Zorbix"),
        ("Able to pass a background check", ""),
        ("No more than three points on your driving licence", ""),
        ("Experience with Excel and Moorepay", "Moorepay"),
        ("Zellis ResourceLink", "Zellis ResourceLink"),
        ("Solid experience of Zorbix and Quenta", "Zorbix; Quenta"),
        ("Experience with SQL, Zorbix or Quenta", "SQL or Zorbix or Quenta"),
        ("At least one framework (Zorbix, Quenta, Java QX)", "Zorbix or Quenta or Java QX"),
    ];
    let advert = requiring(&cases.map(|(line, _)| line).join("\n- "));
    let found = Vec::from_iter(advert.conditions().into_iter().map(|one| (one.offer(), one.text)));
    assert_eq!(found, cases.map(|(line, names)| (names.to_owned(), line.to_owned())));
    for (advert, lines) in [
        (
            "Site Nurse\nGive first aid to our staff. Salary: Negotiable Job Requirement Education: Diploma in nursing \
            Years of Experience: 2 years How to Apply Send us your CV.",
            &["Diploma in nursing", "Years of Experience: 2 years"][..],
        ),
        (
            "Integration Developer\n\nSummary\nWe move data. This role requires solid experience of Zorbix.",
            &["This role requires solid experience of Zorbix"],
        ),
        (
            "Porter\n\nWhat You Bring To Our Team\nA head for heights\nAble to apply Zorb rules\nA van\n",
            &["A head for heights", "Able to apply Zorb rules", "A van"],
        ),
        ("Porter\n\nDuties\nThe ideal candidate will have a van.", &["The ideal candidate will have a van"]),
        ("Porter\n\nDuties\nYou should have Standard Grades.", &["You should have Standard Grades"]),
        ("Porter\n\nDuties\nYou will have knowledge of Zorbix.", &["You will have knowledge of Zorbix"]),
        ("Porter\n\nDuties\nYou will have a desk of your own.", &[]),
        ("Porter\n\nWe require a background check.", &["We require a background check"]),
        ("Porter\n\nRequirements:\n- SQL\n- Bonus points for a van", &[]),
        ("Porter\n\nPhysical requirements\n- Lifts 50 pounds\n\nBenefits\n- A canteen", &["Lifts 50 pounds"]),
    ] {
        assert_eq!(read(advert).uncompared(), lines);
    }
    let long = format!("A head for {} heights", ["very great"; 30].join(" "));
    assert_eq!(requiring(&long).uncompared(), [long]);
    let values =
        "Porter\n\nOur values:\nPatient Experience: We go far. Trust: It is earned. Joy: It is shared.\n";
    assert_eq!(read(values).uncompared(), [""; 0]);
}

#[test]
fn grades_hours_and_endings_stay() {
    let vocabulary = Vocabulary::standard();
    let names = |needs: &[knackmesh_protocol::growth::Need]| {
        Vec::from_iter(needs.iter().map(|need| vocabulary.need_name(need.skill())))
    };
    let card = requiring("CSCS Gold card");
    assert_eq!((names(&card.required), card.uncompared().len()), (vec!["CSCS Gold card".to_owned()], 0));

    let nurse =
        read("Registered Nurse - Band 5 - Leeds\nHours: 22.5 per week\n\nRequirements:\n- Wound care\n");
    assert_eq!((nurse.title.as_str(), nurse.hours), ("Registered Nurse - Band 5", Some(Hours::PartTime)));
    assert_eq!(wordings(&nurse), ["Wound care"], "the title requires no licence");
    assert_eq!(read("Elektriker (m/w/d), Bremen").title, "Elektriker (m/w/d)");
    assert_eq!(read("Registered Nurse (m/f/d), Surgical Ward, Bremen").title, "Registered Nurse (m/f/d)");

    let hybrid = read("Accountant\nHybrid (2 days in the office). Up to £75k + 10% bonus.\n");
    assert_eq!(hybrid.pay_wording.as_deref(), Some("Up to £75k + 10% bonus."));
    assert_eq!(hybrid.modes, [WorkMode::Hybrid]);

    let office = "Office Manager\nSnowflake, London, United Kingdom\n\nAbout the role\n\
        At Snowflake you will join a workplace team building one of our largest offices.\n\nRequirements:\n\
        - A real enthusiasm for Snowflake and its values\n- Confident with Microsoft Excel\n\
        - Able to represent Snowflake to visitors and suppliers\n";
    let advert = read(office);
    assert_eq!([names(&advert.required), names(&advert.preferred)].concat(), ["Microsoft Excel"]);
    assert!(advert.conditions().iter().all(|one| one.names.is_empty()), "{:?}", advert.conditions());
    assert!(wordings(&read(&format!("{office}- Experience with Snowflake\n"))).contains(&"Snowflake"));
}

#[test]
fn any_words_can_be_required_and_taken_back() {
    let home = Knack::new("payroll");
    let advert = "Payroll Officer\n\nRequirements:\n- Zellis ResourceLink\n- Experience with SQL or Zorbix\n";
    let saved = home.json(&["job", "save", &written(&home, advert)]);
    let settle = |number: &str, how: &[&str]| {
        home.json(&[&["job", "saved", "settle", "1", number][..], how].concat())["required"].clone()
    };
    let words = settle("1", &["--require", "Zellis ResourceLink; garnish*"]);
    assert_eq!(words, json!(["SQL", "Zellis ResourceLink", "garnish*"]));
    let either = settle("2", &["--require", "SQL or Zorbix"]);
    assert_eq!(either, json!(["Zellis ResourceLink", "garnish*", "SQL or Zorbix"]));
    settle("1", &["--undo"]);
    assert_eq!(settle("2", &["--undo"]), saved["required"]);
    assert_eq!(home.run(&["job", "saved", "settle", "1", "1", "--require", "?!"]).code, Some(2));
}

#[test]
fn an_instruction_below_the_requirements_requires_nothing() {
    let advert = requiring(
        "SQL\n- Please fill in the whole of the form, and save it with Microsoft Word before Friday",
    );
    assert_eq!((wordings(&advert), advert.uncompared().len()), (vec!["SQL"], 0));
}

#[test]
fn no_fragment_is_quoted() {
    for line in ["You must have a valid and current CPA license", "Proven experience with SQL is essential"] {
        assert!(requiring(line).uncompared().is_empty(), "{line}");
    }
    let advert = read(
        "Accountant\n\nRequirements:\n- Analyze financial information\n- MS Excel skills including Vlookups\n",
    );
    assert_eq!(wordings(&advert), ["MS Excel"]);
}

#[test]
fn duties_that_sound_like_requirements_are_none() {
    let advert = read(
        "HR Manager\n\nDuties:\nYou will perform the routine tasks required to run our programs, such as recruiting and payroll.\n\
        Employment Services\n- Maintain files in Microsoft Excel\n\nRequirements:\n- SQL\n",
    );
    assert_eq!((wordings(&advert), advert.required.len()), (vec!["SQL"], 1));
}

#[test]
fn pay_is_read_behind_other_labels() {
    let pay =
        |line: &str| read(&format!("Plumber\nLocation: Dayton, OH\n{line}\n")).pay_text().unwrap_or_default();
    assert_eq!(pay("How we invest in YOU:$50k-$70k/year"), "50,000 USD to 70,000 USD a year");
    assert_eq!(pay("Level/Salary Range: Starting at $35/hour"), "Starting at $35/hour");
}

#[test]
fn a_broad_title_keeps_its_field() {
    let titles = ["Manager, Clinical Trials, Leeds", "Manager, Leeds"].map(|title| read(title).title);
    assert_eq!(titles, ["Manager, Clinical Trials", "Manager"]);
}

#[test]
fn whoever_applies_a_subject_knows_it() {
    let home = Knack::new("operator");
    let advert = "Food Safety Supervisor\n\nRequirements:\n- Knowledge of good manufacturing practices and of hazard analysis and critical control points\n";
    let gap = home.run(&["job", "gap", &written(&home, advert), "--as", "food production operator"]).stdout;
    assert!(gap.contains("you meet 2 of 2"), "{gap}");
}

#[test]
fn a_licence_in_doubt_is_asked_about_and_not_required() {
    let cases = [
        ("A current CPA license", 0, 1),
        ("RN license in Ohio or Indiana", 1, 1),
        ("RN or LPN license", 0, 1),
        ("A CPA license is preferred", 0, 0),
        ("CPA license to be obtained within six months", 1, 0),
        ("BLS and ACLS within 30 days of hire", 1, 0),
        ("Ability to obtain confined space and forklift certifications", 1, 0),
        ("Current RN license and ability to obtain ACLS within 6 months", 1, 1),
        ("CPA or equivalent experience", 1, 0),
        ("Active CPA or actively pursuing", 1, 0),
        (
            "Please be sure that you complete all of the fields in the “Experience and Credentials” section of the form",
            1,
            0,
        ),
        ("Paralegal certification from an approved program or\n- A Zorb card", 2, 0),
        ("One of the following:\n- A Zorb card\n- CPA license", 2, 0),
        ("A CPA license. If you are not licensed yet, then we expect that you are working towards it", 1, 0),
        ("A Zorb card or a forklift licence", 1, 0),
    ];
    let counted = |(line, ..): (&'static str, usize, usize)| {
        let advert = requiring(line);
        (
            line,
            advert.uncompared().len(),
            advert.required.iter().filter(|need| licence::is_exact(need.skill())).count(),
        )
    };
    assert_eq!(cases.map(counted), cases);
    let either = read(
        "Registered Nurse\n\nWe are seeking Registered Nurses and Licensed Practical Nurses.\n\nRequirements:\n- Valid RN or LPN license\n\
         If you are keen on a rewarding career, we encourage you to apply for our RN and LPN positions.\n",
    );
    assert_eq!((wordings(&either), either.required.len()), (vec!["RN or LPN license"], 1));
}

#[test]
fn decisions_survive_edits_and_can_be_undone() {
    let mut home = Knack::new("school");
    home.up(&[]);
    let saved = home.json(&["job", "save", &written(&home, TEACHER)]);
    let browser = Visitor::of(&home);
    assert!(browser.get("/hire/1").contains("Not compared: </b><q>A degree in biology</q>"));
    let required =
        home.json(&["job", "saved", "settle", "1", "1", "--require", "botany"])["required"].clone();
    assert_eq!(required.as_array().and_then(|all| all.last()), Some(&json!("botany")));
    let refused = browser.post("/hire/1/requirements", "text=Five+years+of+teaching&at=1&decision=require");
    assert!(refused.contains("Enter a skill, a licence or some words"), "{refused}");
    browser.post("/hire/1/requirements", "text=Five+years+of+teaching&at=1&decision=interview");
    let page = browser.in_german().get("/hire/1");
    assert!(
        page.contains("Im Gespräch klären: </b><q>Five years") && !page.contains("Nicht verglichen"),
        "{page}"
    );

    let longer = written(&home, &format!("{TEACHER}- A head for heights\n"));
    let edited = home.json(&["job", "save", &longer, "--replace", "1"]);
    assert_eq!(decisions(&edited), ["require", "interview", "open"]);
    assert_eq!(edited["required"], required);
    let undone = home.json(&["job", "saved", "settle", "1", "1", "--undo"]);
    assert_eq!(decisions(&undone), ["open", "interview", "open"]);
    assert_eq!(undone["required"], saved["required"]);
    for number in ["0", "4"] {
        assert_eq!(home.run(&["job", "saved", "settle", "1", number, "--not-needed"]).code, Some(2));
    }
}

#[test]
fn the_unread_lines_of_a_job_of_an_earlier_release_can_be_settled() {
    let stored = json!({ "title": "Cook", "text": "", "required": [], "preferred": [], "languages": [], "modes": [], "unread": ["A degree", "A car"] });
    let mut advert: Advert = serde_json::from_value(stored).expect("a job");
    advert.settle("A car", ConditionDecision::NotNeeded, None).expect("settled");
    assert_eq!(advert.uncompared(), ["A degree"]);
}

#[test]
fn an_advert_past_the_limit_is_refused_by_every_command() {
    let home = Knack::new("employer");
    let line = "- Preparing lesson plans\n";
    let lines = knackmesh_protocol::limits::ADVERT_READ_BYTES_MAX / line.len() * 2;
    let file = written(&home, &format!("{TEACHER}{}", line.repeat(lines)));
    let (client, input) =
        (Client::open(home.home()).expect("a home"), Input::open(file.as_ref()).expect("a text"));
    let read = client.jobs().read_advert_as(&input, None, &Vocabulary::standard());
    assert!(read.is_err_and(|error| error.code == knackmesh::api::Code::ADVERT_TOO_LONG));
    for command in [&["job", "show", file.as_str()][..], &["query", "--role", file.as_str(), "--explain"][..]]
    {
        let outcome = home.run(command);
        assert!(outcome.code == Some(2) && outcome.stderr.contains("64 KiB"), "{outcome:?}");
    }
}

#[test]
fn an_advert_without_skills_asks_for_the_occupation() {
    let mut home = Knack::new("shop");
    home.json(&["inquiry", "organisation", "--name", "Sample Shop", "--contact", "jobs@example.org"]);
    home.up(&[]);
    let (file, question) = (written(&home, UNKNOWN), "Which occupation is this job?");
    let asked = home.run(&["job", "save", &file]);
    assert!(asked.code == Some(2) && asked.stderr.contains(question), "{asked:?}");
    let job = home.json(&["job", "save", &file, "--occupation", "bicycle mechanic", "--anywhere"]);
    assert_eq!((&job["title"], &job["questions"]), (&json!("Zorbler"), &json!([])));
    let browser = Visitor::of(&home);
    assert!(browser.follow(&browser.upload("/hire", &[], ("file", UNKNOWN))).contains(question));
    home.json(&["job", "save", &written(&home, "Zorbler\n\nRequirements:\n- SQL\n")]);
    assert_eq!(["/hire/1", "/hire/2"].map(|path| browser.get(path).contains(question)), [false, true]);
}

const PIECES: &str = "SQL|CPA license|BLS|Python|or|and|und|,|(|)|within|3 years|degree|no|İß|from|up to|£40,000|45k|+|et|a year|\
    Salary:|\n-|\n|Buchhaltung|.";

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(7), ..ProptestConfig::with_cases(96) })]

    #[test]
    fn required_words_keep_their_spelling(text in "[a-zA-Zü#+&%/*:. -]{0,24}") {
        if let Ok(id) = worded::id(&text) {
            prop_assert_eq!(worded::text(&id), Some(Vec::from_iter(text.split_whitespace()).join(" ")));
            prop_assert!(worded::words(&id).is_some());
        }
    }

    #[test]
    fn every_quotation_is_in_the_advert(pieces in prop::collection::vec(select(Vec::from_iter(PIECES.split('|'))), 1..16)) {
        let mut advert = requiring(&pieces.join(" "));
        let letters = |text: &str| text.replace(|c: char| !c.is_alphanumeric(), "");
        let open = advert.uncompared();
        for quote in wordings(&advert).into_iter().chain(open.iter().chain(&advert.pay_wording).map(String::as_str)) {
            prop_assert!(!quote.is_empty() && letters(&advert.text).contains(&letters(quote)), "{}", quote);
        }
        prop_assert!(advert.pay.is_none() || advert.pay_wording.is_none());
        for line in open {
            prop_assert!(advert.settle(&line, ConditionDecision::Interview, None).is_ok());
        }
        prop_assert!(advert.uncompared().is_empty());
    }
}
