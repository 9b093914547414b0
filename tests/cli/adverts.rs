//! What is read from an advert, what is asked, and what is posted. All adverts are sample data.

use std::fs;

use serde_json::{Value, json};

use crate::harness::{Knack, sample, text, visitor::Visitor};

const NURSE: &str = "Staff Nurse\nSample Clinic\n";
const NEEDS: &str = "\n\nRequirements\n- Wound care\n";

fn employer() -> Knack {
    let home = Knack::new("clinic");
    home.json(&["inquiry", "organisation", "--name", "Sample Clinic", "--contact", "jobs@example.org"]);
    home
}

fn written(home: &Knack, advert: &str) -> String {
    let file = home.file("advert.txt");
    fs::write(&file, advert).expect("written");
    file
}

/// The printed facts without their lines, and the questions.
fn reading(home: &Knack, file: &str) -> String {
    let printed = home.run(&["job", "show", file]).ok().stderr;
    let facts = ["place ", "pay ", "mode ", "closes ", "question "];
    let lines = printed.lines().filter(|line| facts.iter().any(|fact| line.starts_with(fact)));
    let value = |line: &str| {
        let words = line.split("  (line ").next().unwrap_or_default().split_whitespace();
        words.skip(1 + usize::from(line.starts_with("question"))).collect::<Vec<_>>().join(" ")
    };
    lines.map(value).collect::<Vec<_>>().join(" | ")
}

fn labels(job: &Value, list: &str) -> Vec<String> {
    job[list].as_array().expect("needs").iter().map(|need| text(&need["label"])).collect()
}

#[test]
fn place_and_pay_are_right_or_asked_for() {
    let (home, leeds) = (employer(), "Leeds, United Kingdom | 38,000 GBP to 44,000 GBP a year");
    let cases = [
        ("advert-dollars.txt", "Parramatta, Australia | 32 AUD to 36 AUD an hour"),
        ("advert-perk-pay.txt", "Leeds, United Kingdom"),
        ("advert-perk-remote.txt", "Denver, Colorado, United States"),
        ("advert-state.txt", "Where is the work?"),
        (
            "advert-namesake.txt",
            "Bolton, England, United Kingdom | £520.00 per week | A posting cannot state weekly pay. Post it as 52 weeks?",
        ),
        ("advert-page.html", &format!("{leeds} | 2027-02-15")),
        ("advert-pasted-network.txt", leeds),
        ("advert-pasted-board.txt", leeds),
        ("advert-workday.json", "Leeds, United Kingdom"),
        (
            "advert-premium.txt",
            "Dayton, Ohio, United States | This seems to be paid on top. Is it the whole pay?",
        ),
    ];
    assert_eq!(cases.map(|(file, _)| reading(&home, &sample(file))), cases.map(|(_, facts)| facts));
}

#[test]
fn amounts_settle_each_other() {
    let home = employer();
    let cases = [
        (
            "Dayton, OH\n$5918–$11k/mo\n\nSalary: $5,918 - $11,455 per month",
            "Dayton, Ohio, United States | 5,918 USD to 11,455 USD a month",
        ),
        (
            "Leeds\n\nSalary: £43430 basic\nPay: £43,430.00-£47,486.00 per year",
            "Leeds, United Kingdom | 43,430 GBP to 47,486 GBP a year",
        ),
        (
            "Adelaide SA\n$15,899 - $15,899 a year\n\nEarn up to $15,899 tax free with salary sacrifice options!",
            "Adelaide, Australia | Is this the pay?",
        ),
        ("Toronto, ON\nPay: $31 an hour", "Toronto, Canada | 31 CAD an hour"),
        ("Pay: $31 an hour", "$31 an hour | Where is the work? | In which currency is the pay?"),
        ("Location: Leeds or Bristol\nPay: up to £15 an hour", "up to £15 an hour | Where is the work?"),
    ];
    let read = |(top, _): (&str, &str)| reading(&home, &written(&home, &format!("{NURSE}{top}{NEEDS}")));
    assert_eq!(cases.map(read), cases.map(|(_, facts)| facts));
    let baker = home.run(&["job", "show", &written(&home, "Baker\nSample Bakery\n\nRequirements\n- HACCP")]);
    assert!(!baker.ok().stderr.contains("--answer"), "a job title is not offered as a town");
}

#[test]
fn duties_and_wishes_are_no_must_haves() {
    let home = employer();
    for (file, title, required, not_required) in [
        (
            "advert-plus.txt",
            "Maintenance Electrician",
            "Electrician licence",
            "welding|logic controller|motors",
        ),
        ("advert-entry-level.txt", "Staff Accountant", "Microsoft Excel", "audits"),
        (
            "scientist-job.txt",
            "Data Scientist",
            "SQL|Python|statistics|machine learning",
            "marketing|BigQuery",
        ),
        ("advert-aide.txt", "CNA - Surgical Floor", "CNA", "LESS|computer programming"),
        ("advert-pasted-board.txt", "Maintenance Electrician", "Driving licence", "wiring"),
    ] {
        let job = home.json(&["job", "show", &sample(file)]);
        let must = labels(&job, "must").join("; ");
        assert_eq!(job["title"], title);
        assert!(required.split('|').all(|name| must.contains(name)), "{file}: {must}");
        assert!(!not_required.split('|').any(|name| must.contains(name)), "{file}: {must}");
    }
    let query = home.json(&["query", "--explain", "--role", &sample("advert-plus.txt")]);
    let query = text(&query["understood"][0]);
    let words = query.split_once("the words").expect("words").1;
    assert!(words.contains("conduit") && !words.contains("clock") && !words.contains("second"), "{words}");
}

#[test]
fn unknown_markup_is_refused_with_advice() {
    let home = employer();
    for file in
        [sample("advert-personio.xml"), written(&home, r#"{"vacancy": {"text": "Nurse, wound care"}}"#)]
    {
        let outcome = home.run(&["job", "save", &file]);
        assert!(outcome.code != Some(0) && outcome.stderr.contains("paste"), "{outcome:?}");
    }
    assert_eq!(home.json(&["job", "saved"]), json!([]));
}

#[test]
fn only_what_is_answered_is_posted() {
    let mut home = employer();
    home.up(&[]);
    let file = written(&home, &format!("{NURSE}Pay: $31 an hour{NEEDS}"));
    let posted = |more: &[&str]| {
        let all = home.json(&[&["job", "publish", &file, "--until", "2099-01-01"], more].concat());
        home.json(&["job", "show", &text(&all[0]["id"])])["pay"].clone()
    };
    let pay = |currency, amount| json!({"currency": currency, "from": amount, "to": amount, "per": "hour"});
    assert_eq!(posted(&[]), Value::Null);
    assert_eq!(posted(&["--answer", "2=2"]), pay("CAD", 3100));
    assert_eq!(posted(&["--town", "Sydney, AU", "--pay", "$40 an hour"]), pay("AUD", 4000));
    for wrong in [["--answer", "3=1"], ["--answer", "0=1"], ["--pay", "good"]] {
        assert_eq!(home.run(&[&["job", "save", &file], &wrong[..]].concat()).code, Some(2), "{wrong:?}");
    }
}

#[test]
fn the_web_ui_saves_nothing_before_the_review() {
    let mut home = employer();
    home.up(&[]);
    let (browser, advert) = (Visitor::of(&home), format!("{NURSE}Pay: $31 an hour <b>{NEEDS}"));
    let page = browser.follow(&browser.upload("/hire", &[], ("file", &advert)));
    assert!(page.contains("Is this right?") && page.contains("In which currency is the pay?"), "{page}");
    assert!(page.contains("$31 an hour &lt;b&gt;") && !page.contains(r#"value="0" checked"#), "{page}");
    assert_eq!(home.json(&["job", "saved"]), json!([]));
}
