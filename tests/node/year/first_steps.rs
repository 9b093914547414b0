//! What the first steps save, from a job title or a CV. All people are samples.

use std::collections::BTreeMap;

use knackmesh_client::wallet::{claims, draft::ProfileDraft, title::publishable};
use knackmesh_protocol::{credential::cv::CvFormat, keywords::OwnWords, vocabulary::Vocabulary};
use serde_json::{Value, json};

use super::browser::Browser;
use crate::harness::{Knack, text};

const WITH: &str = "Continue with these words";
const WITHOUT: &str = "Continue without them";
const SAVE: &str = "Continue";
const TWO_JOBS: &str = "Work experience\nCommercial Electrician, 2016 - present\n\nDental Hygienist, 2012 - 2016\n\n\
    Skills\nExcel, SQL, EPLAN, Loxone\n";

struct Person {
    home: Knack,
    browser: Browser,
    link: url::Url,
}

impl Person {
    fn new() -> Person {
        let mut home = Knack::new("home");
        home.up(&[]);
        let link = text(&home.json(&["open", "--print"])["url"]);
        let browser = Browser::open(&link);
        Person { home, link: browser.url.clone(), browser }
    }

    fn go(&mut self, path: &str) -> &mut Browser {
        self.browser.go(self.link.join(path).expect("a path").as_str())
    }

    fn types(&mut self, title: &str) -> &mut Browser {
        self.go("/start/cv")
            .follow("Start without a CV")
            .fill("Job title", title)
            .fill("Town", "Leeds")
            .press("Continue")
    }

    fn uploads(&mut self, cv: &str) -> &mut Browser {
        self.go("/start/cv").attach("Choose my CV", "cv.txt", cv).press("Read my CV").fill("Town", "Leeds")
    }

    fn words(&self) -> Value {
        self.home.json(&["profile"])["own_words"].clone()
    }

    fn word_list(&self) -> Vec<String> {
        word_list(&self.home)
    }

    fn has(&self, label: &str) -> bool {
        levels(&self.home).keys().any(|held| held.contains(label))
    }
}

fn word_list(home: &Knack) -> Vec<String> {
    home.json(&["profile"])["words"].as_array().into_iter().flatten().map(text).collect()
}

/// Each claim's level and weight.
fn levels(home: &Knack) -> BTreeMap<String, Value> {
    let profile = home.json(&["profile"]);
    profile["claims"]
        .as_array()
        .expect("claims")
        .iter()
        .map(|row| (text(&row["label"]), json!([row["level"], row["weight"]])))
        .collect()
}

#[test]
#[virtual_time]
fn the_web_ui_the_command_line_and_the_draft_make_one_profile() {
    let vocabulary = Vocabulary::standard();
    for cv in [
        TWO_JOBS,
        "Experience\nApprentice Plumber, 2024 - present\nSkills\nExcel, Geberit\nLanguages\nPolish (fluent)\n",
        "Experience\nAccountant, 2018 - present\n\nCertifications\nCertified Public Accountant (CPA)\n\nSkills\nExcel, Xero, Moorepay\n",
        "Experiencia profesional\nPanadera, 2017 - actualidad\n\nCompetencias\nmasa madre, hojaldre, horno de leña\n",
    ] {
        let draft = ProfileDraft::of_cv(
            &claims::read("", CvFormat::Text, cv, &vocabulary).expect("a CV"),
            &vocabulary,
        );
        let drafted = draft
            .claims()
            .into_iter()
            .map(|(id, one)| (vocabulary.label(&id).to_owned(), json!([one.level(), one.weight()])));
        let (mut person, other) = (Person::new(), Knack::new("other"));
        person.uploads(cv).press(WITH);
        std::fs::write(other.file("cv.txt"), cv).expect("written");
        other.run(&["import", &other.file("cv.txt"), "--claim-all", "--words"]).ok();
        assert_eq!(levels(&person.home), drafted.collect(), "{cv}");
        assert_eq!(levels(&person.home), levels(&other), "{cv}");
        assert_eq!(person.words(), json!(draft.words(&vocabulary)), "{cv}");
        assert_eq!(person.words(), other.json(&["profile"])["own_words"], "{cv}");
        person.go("/profile").press("Save changes");
        assert_eq!(levels(&person.home), levels(&other), "{cv}");
        assert_eq!(person.word_list(), Vec::from_iter(draft.word_list().terms()), "{cv}");
        assert_eq!(person.word_list(), word_list(&other), "{cv}");
        assert!(levels(&other).iter().all(|(label, one)| one[0].is_null() || label == "Polish"), "{cv}");
    }
}

#[test]
fn a_title_of_rank_alone_is_a_question() {
    let vocabulary = Vocabulary::standard();
    for (title, is_asked) in
        [("Staff Engineer", true), ("Principal Engineer", true), ("Principal Software Engineer", false)]
    {
        let cv = format!("Experience\n{title}, 2021 - present\n\nSkills\nKubernetes, Terraform\n");
        let read = claims::read("", CvFormat::Text, &cv, &vocabulary).expect("a CV");
        assert_eq!(ProfileDraft::of_cv(&read, &vocabulary).is_uncertain, is_asked, "{title}");
    }
}

#[test]
#[virtual_time]
fn a_title_is_kept_and_its_filing_survives_edits() {
    let mut person = Person::new();
    person.types("Java Developer").sees("Filed under: software developer (change)");
    person
        .browser
        .fill("Another occupation", "software tester")
        .press(WITH)
        .sees("Java Developer (software tester)");
    person.go("/profile").fill("Job title", "Senior Java Developer").press("Save changes");
    assert_eq!(person.words()["titles"], json!(["Senior Java Developer"]));
    assert_eq!(Vec::from_iter(levels(&person.home).keys()), ["software tester"]);
    person.browser.fill("Job title", "baker").press("Save changes");
    assert_eq!(Vec::from_iter(levels(&person.home).keys()), ["baker"]);
}

#[test]
#[virtual_time]
fn a_title_without_a_reading_leads_to_a_profile() {
    let mut person = Person::new();
    person
        .types("面包师")
        .sees("Not filed")
        .expect_refusal()
        .press(WITH)
        .sees("Choose the closest occupation");
    person.browser.fill("Another occupation", "baker").press(WITH).sees("面包师").press("Publish my profile");
    assert!(person.has("baker"));
}

#[test]
#[virtual_time]
fn another_cv_keeps_what_she_chose() {
    let mut person = Person::new();
    person
        .uploads(TWO_JOBS)
        .untick("Dental Hygienist")
        .untick("SQL")
        .untick("Loxone")
        .fill("Your level in this job", "expert");
    person.browser.fill("Job title", "Site Electrician").press(WITH);
    assert!(person.has("electrician") && !person.has("dental") && !person.has("SQL"));
    assert!(!person.words().to_string().contains("SQL"), "a keyword goes with its skill");
    let list = person.word_list().join(", ");
    assert!(
        list.contains("excel") && !["sql", "loxone", "dental"].iter().any(|word| list.contains(word)),
        "{list}"
    );
    let before = (levels(&person.home), person.words());
    person.uploads(TWO_JOBS).press(SAVE);
    person.go("/profile").press("Save changes");
    assert_eq!((levels(&person.home), person.words()), before);
    assert_eq!(person.word_list().join(", "), list);
}

#[test]
#[virtual_time]
fn without_her_words_none_is_stored_now_or_later() {
    let mut person = Person::new();
    person.uploads(TWO_JOBS).fill("What this job was", "baker").press(WITHOUT);
    person.go("/profile").press("Save changes");
    person.uploads(TWO_JOBS).press(SAVE);
    assert!(person.has("baker") && !person.has("dental"));
    assert_eq!((person.words(), person.word_list()), (Value::Null, Vec::new()));
}

#[test]
#[virtual_time]
fn she_removes_ticks_and_adds_words_and_everybody_gets_them_only_by_her_tick() {
    let cv = "Experience\nPayroll Administrator, 2018 - present\nHandled garnishments, pensions and leavers in Zellis.\n";
    let mut person = Person::new();
    let published = |person: &Person| person.home.status()["published"]["words"].clone();
    person.uploads(cv).press(WITH).sees("Are these tools or skills?").press("Publish my profile");
    assert_eq!(published(&person), Value::Null);
    assert_eq!(person.word_list(), ["handled garnishments", "leavers", "payroll administrator", "pensions"]);

    person.uploads(cv).press(SAVE).tick("Words from your CV").tick("leavers").tick("Zellis");
    person.browser.press("Publish my profile");
    assert_eq!(
        published(&person),
        json!(["handled garnishments", "payroll administrator", "pensions", "zellis"])
    );
    person.uploads(cv).press(SAVE).sees("Employers can find you by 4 more words from your CV");

    // The thirteenth is no keyword.
    let typed = Vec::from_iter((1..=13).map(|n| format!("t{n}"))).join(", ");
    person.home.run(&["profile", "--drop-word", "garnishment", "--word", "Year-end returns"]).ok();
    person.go("/profile").tick("zellis").fill("#new-keywords", &typed).press("Save changes");
    let list = person.word_list();
    assert!(list.contains(&"t13".to_owned()) && list.contains(&"year-end returns".to_owned()), "{list:?}");
    assert!(
        !list.iter().any(|term| term == "t1" || term == "zellis" || term.contains("garnish")),
        "{list:?}"
    );
    assert_eq!(person.words()["keywords"].as_array().map(Vec::len), Some(12));

    person.browser.tick("Remove all").press("Save changes");
    person.uploads(cv).press(SAVE);
    assert!(person.word_list().is_empty());
}

#[test]
#[virtual_time]
fn without_a_cv_she_types_her_tools_and_tasks() {
    let mut person = Person::new();
    person.go("/start/title").fill("Job title", "plumber").fill("Town", "Leeds");
    person
        .browser
        .fill("Which tools and tasks?", "Geberit, gas boiler fault finding")
        .press("Continue")
        .press(WITH);
    assert_eq!(person.words()["keywords"], json!(["Geberit"]));
    assert_eq!(person.word_list(), ["gas boiler fault finding"]);
}

#[test]
#[virtual_time]
fn a_discreet_profile_stores_no_words() {
    let mut person = Person::new();
    person.home.run(&["profile", "--claim", "SQL=3"]).ok();
    person.go("/others-see").press("My employer must not recognise me");
    person.uploads(TWO_JOBS).sees("Your profile is discreet").press(SAVE);
    assert_eq!((person.words(), person.word_list()), (Value::Null, Vec::new()));
}

#[test]
#[virtual_time]
fn later_work_stays_out_unless_she_looks_for_it() {
    let cv = "Experience\nNanny, 2023 - 2025\nCommercial Electrician, 2010 - 2023\n";
    let [mut returning, mut changing] = [Person::new(), Person::new()];
    returning.uploads(cv).press(WITH);
    assert!(levels(&returning.home).keys().all(|label| label.contains("electric")));
    assert_eq!(returning.words()["titles"], json!(["Commercial Electrician"]));
    assert!(!returning.words().to_string().to_lowercase().contains("nanny"));
    assert_eq!(returning.word_list(), ["commercial electrician"]);
    changing.uploads(cv).tick("nanny").press(WITH);
    assert_eq!(
        (&levels(&changing.home)["nanny"], &changing.words()["titles"]),
        (&json!([null, null]), &json!(["Nanny"]))
    );
}

#[test]
#[virtual_time]
fn only_she_ticks_a_licence_or_a_doubtful_profession() {
    let mut person = Person::new();
    person
        .uploads("Experience\nWard Nurse, 2015 - present\nLicences\nRN licence, Ohio\n")
        .sees("RN licence, Ohio")
        .press(WITH);
    assert!(!person.has("licence"));
    assert!(person.word_list().iter().any(|term| term.starts_with("rn")), "{:?}", person.word_list());
    person
        .browser
        .sees("In your CV, but not on your profile: Registered Nurse")
        .follow("Tick those that you hold");
    person.browser.sees("RN licence, Ohio");
    person.types("nurse").tick("Registered Nurse licence").press(SAVE);
    assert!(person.has("Registered Nurse licence"));

    let mut person = Person::new();
    person.uploads("Work experience\nMember Advocate, 2019 - present\n- Answered calls from members of a health plan\nSkills\nExcel\n");
    person.browser.sees("Which is closest to your work?").press(WITH);
    assert!(!person.has("lawyer"));
}

#[test]
#[virtual_time]
fn she_drops_one_reading_of_her_title() {
    let mut person = Person::new();
    let cv = "Work experience\nHigh School English Teacher, 2015 - present\n- Prepared lesson plans\n- Assessed students\n";
    person.uploads(cv).untick("Also find me as language school teacher").press(WITH);
    assert!(person.has("secondary school") && !person.has("language school"));
}

#[test]
fn any_title_can_be_published() {
    for (typed, published) in [
        ("Director, Finance [EMEA]", "Director - Finance (EMEA)"),
        ("(Senior) C++/C# Developer – Tier 2", "Senior C++/C# Developer - Tier 2"),
        ("Legal Assistant / Paralegal", "Legal Assistant/Paralegal"),
        ("A/R Specialist", "A/R Specialist"),
        (".NET Developer", ".NET Developer"),
        ("Erzieher*in", "Erzieher (m/w/d)"),
        (
            "Regional Sales Manager (Northern England, Scotland and Northern Ireland)",
            "Regional Sales Manager",
        ),
    ] {
        assert_eq!(publishable(typed).as_deref(), Some(published));
    }
    let parts =
        ["Köchin", " ", "(", "]", "|", "/", "2nd", "看護師", "\u{202e}", ".", "<b>", "Foreman ", "\n", "🙂"];
    for seed in 0..100_u8 {
        let hash = blake3::hash(&[seed]);
        let typed: String =
            hash.as_bytes().iter().map(|byte| parts[usize::from(*byte) % parts.len()]).collect();
        let title = publishable(&typed).unwrap_or_else(|| panic!("{typed:?}"));
        assert!(OwnWords::new(&[title], &[]).is_ok(), "{typed:?}");
    }
}
