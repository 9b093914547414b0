//! Posting a job, applying to it, and the path to it.

use std::fs;

use knackmesh::client::jobs::Input;
use serde_json::Value;

use crate::harness::{Knack, finish, text, visitor::Visitor};

const ROLE: &str = r#"{"title": "Platform engineer", "must": [{"skill": "rust", "level": 3}, {"skill": "SQL", "level": 2}]}"#;
const PAGE: &str = "https://mill.example/jobs/7";

pub(super) fn written(home: &Knack, name: &str, content: &str) -> String {
    let file = home.file(name);
    fs::write(&file, content).expect("written");
    file
}

pub(super) fn encoded(fields: &[(&str, &str)]) -> String {
    form_urlencoded::Serializer::new(String::new()).extend_pairs(fields).finish()
}

/// The value of a hidden form field.
pub(super) fn hidden(page: &str, name: &str) -> String {
    let (_, rest) = page.split_once(&format!("name=\"{name}\" value=\"")).expect("the field");
    rest.split('"').next().expect("a value").replace("&quot;", "\"").replace("&amp;", "&")
}

#[test]
fn a_job_is_posted_and_withdrawn_alike() {
    let mut mill = Knack::new("mill");
    mill.up(&[]);
    let role = written(&mill, "role.json", ROLE);
    let by_command = mill.json(&["job", "publish", &role, "--apply", PAGE]);
    mill.json(&["job", "withdraw", "Platform engineer"]);

    let browser = Visitor::of(&mill);
    let draft = hidden(&browser.upload("/announce/job/draft", &[], ("jobs", ROLE)), "draft");
    let fields = [("draft", draft.as_str()), ("title", "Platform engineer"), ("apply", PAGE)];
    let response =
        browser.post("/announce/job", &(encoded(&fields) + "&need-0=must&need-1=must&for=7&what=announce"));
    assert!(response.starts_with("HTTP/1.1 303"), "{response}");
    let by_browser = mill.json(&["job", "list", "--own"]);
    assert_eq!(by_browser[0]["content"], by_command[0]["content"]);

    let page = browser.get("/announce");
    let key = hidden(&page, "key");
    let asked = browser.submit(&page, "/announce/withdraw", &[("key", &key)]);
    assert_eq!(mill.json(&["job", "list", "--own"]), by_browser);
    browser.submit(&asked, "name=\"sure\"", &[("sure", "yes")]);
    assert_eq!(mill.json(&["job", "list", "--own"]), serde_json::json!([]));
}

#[test]
fn an_application_discloses_the_same_credentials() {
    let [school, mut ada] = Knack::cast(["school", "ada"]);
    school.award(&ada, "rust", 4);
    school.award(&ada, "kubernetes", 3);
    ada.up(&[]);
    let role = written(&ada, "role.json", ROLE);
    let id = text(&ada.json(&["job", "publish", &role, "--apply", PAGE])[0]["id"]);
    let out = ada.file("application.json");
    let report = ada.json(&["job", "apply", &id, "--out", &out]);
    assert_eq!(report["shows"].as_array().map(Vec::len), Some(1), "{report}");
    let by_command = fs::read_to_string(out).expect("written");

    let browser = Visitor::of(&ada);
    let response = browser.submit(&browser.get(&format!("/job?id={id}")), "action=\"/job\"", &[("id", &id)]);
    let (_, by_browser) = response.split_once("\r\n\r\n").expect("a body");
    assert!(by_browser.ends_with('\n') && by_command.ends_with('\n'));
    let [first, second] =
        [by_command.as_str(), by_browser].map(|file| serde_json::from_str::<Value>(file).expect("JSON"));
    for member in ["/verifiableCredential", "/holder", "/proof/challenge", "/proof/domain"] {
        assert!(first.pointer(member).is_some(), "{member}: {first}");
        assert_eq!(first.pointer(member), second.pointer(member), "{member}");
    }
}

#[test]
fn a_path_compares_courses_in_the_same_currency() {
    let mut ada = Knack::new("ada");
    ada.json(&["profile", "--claim", "rust=3"]);
    ada.up(&[]);
    let table = "title,gains,cost,days\nLondon,SQL,100 GBP,2\nBerlin,SQL,390 EUR,5\n";
    let (role, courses) = (written(&ada, "role.json", ROLE), written(&ada, "courses.csv", table));
    let browser = Visitor::of(&ada);
    for (currency, flags, course) in [("", &[][..], "Berlin"), ("GBP", &["--currency", "GBP"], "London")] {
        let path = ada.json(&[&["job", "path", &role, "--offers", &courses], flags].concat());
        assert_eq!(path["steps"][0]["title"], course);
        let page = browser.upload("/grow", &[("text", ROLE), ("currency", currency)], ("courses", table));
        assert!(page.contains(&format!("<h3>{course}</h3>")), "{page}");
    }
    let unnamed = ("courses", "title,cost,days\nSQL in practice,390 EUR,5\n");
    for (confirm, counts) in [("", false), ("yes", true)] {
        let page = browser.upload("/grow", &[("text", ROLE), ("confirm", confirm)], unnamed);
        assert_eq!(page.contains("<h3>SQL in practice</h3>"), counts, "{page}");
    }
}

#[test]
fn required_words_count_wherever_she_compares_herself_with_a_job() {
    let mut ada = Knack::new("ada");
    ada.json(&["profile", "--claim", "SQL", "--claim", "Microsoft Excel", "--word", "moorepay"]);
    ada.up(&[]);
    let job = r#"{"title": "Clerk", "must": [{"skill": "SQL"}, {"skill": "words:Moorepay"}, {"skill": "words:Excel"}, {"skill": "words:Zorbix"}]}"#;
    let table = "title,gains,cost,days\nBerlin,Python,390 EUR,5\n";
    let (role, courses) = (written(&ada, "role.json", job), written(&ada, "courses.csv", table));
    let gap = ada.run(&["job", "gap", &role]).ok().stdout;
    assert!(gap.contains("3 requirements met, 1 to answer"), "{gap}");
    let path = ada.run(&["job", "path", &role, "--offers", &courses, "--json"]).json();
    assert_eq!(path["unoffered"].as_array().map(Vec::len), Some(1), "{path}");
    let demand = ada.json(&["job", "demand", &role]);
    let opening = demand["skills"].as_array().expect("skills").iter().filter(|row| row["opens"] == 1);
    assert_eq!(opening.count(), 1, "{demand}");

    let browser = Visitor::of(&ada);
    let grow = |text: &str| browser.upload("/grow", &[("text", text)], ("courses", table));
    let page = grow(job);
    assert!(page.contains("3 met"), "{page}");
    let page = grow("Clerk\n\nRequirements:\n- SQL\n- Experience with Zorbix\n");
    assert!(page.contains("<li>Experience with Zorbix</li>") && !page.contains("1 of 1"), "{page}");

    let page = browser.in_german().get("/jobs?q=java+%28spring");
    assert!(page.contains("Diese Klammer wird nicht geschlossen."), "{page}");
}

#[test]
fn a_dash_is_standard_input_for_commands_and_a_file_name_for_the_client() {
    let mill = Knack::new("mill");
    let role = written(&mill, "role.json", ROLE);
    for flags in [&["--explain", "--json"][..], &["--explain", "--json", "--exact"]] {
        let query = |file| mill.command(&[&["query", "--role", file], flags].concat());
        let piped = finish(query("-").stdin(fs::File::open(&role).expect("written"))).ok().json();
        assert_eq!(piped, finish(&mut query(&role)).ok().json());
    }
    let error = Input::open("-".as_ref()).expect_err("no such file");
    assert!(error.message.contains("could not be read"), "{error}");
}
