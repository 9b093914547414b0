//! A Java and a Python developer import their CVs, and recruiters tell them apart. All people are sample data.

use std::fs;

use serde_json::{Value, json};

use crate::harness::{Knack, pdf::pdf_of_lines, text, visitor::Visitor};

fn cv(name: &str, language: &str, tools: &str) -> Vec<u8> {
    pdf_of_lines(&[
        name,
        "Experience",
        &format!("{language} Developer, Sample Ltd, 2019 - present"),
        &format!("Built web services in {language} and reviewed code."),
        "Skills",
        &format!("{language}, {tools}, SQL, Git"),
    ])
}

/// Imports a CV, confirms what it offers, and publishes.
fn join(home: &mut Knack, cv: Vec<u8>, recruiter: &Knack) {
    let file = home.file("cv.pdf");
    fs::write(&file, cv).expect("written");
    let offers = home.json(&["import", &file, "--claim-all"])[0]["claims"]["offers"].clone();
    let headline = text(&home.json(&["preview"])["content"]["headline"]);
    assert!(!headline.contains('['), "an import stores no free text: {headline}");
    let keywords: Vec<String> = offers["keywords"].as_array().expect("keywords").iter().map(text).collect();
    home.run(&["profile", "--title", &text(&offers["titles"][0]), "--keyword", &keywords.join(",")]).ok();
    home.up(recruiter.listen());
    home.run(&["publish"]).ok();
}

fn order(report: &Value) -> Vec<String> {
    report["results"].as_array().expect("results").iter().map(|row| text(&row["view"])).collect()
}

#[test]
fn each_developer_is_first_for_their_own_advert_and_feedback_re_sorts_locally() {
    let [mut recruiter, mut java, mut python, mut other] =
        Knack::cast(["recruiter", "java", "python", "other"]);
    recruiter.up(&[]);
    join(&mut java, cv("Ruby Jenkins", "Java", "Spring, Hibernate"), &recruiter);
    join(&mut python, cv("Sam Example", "Python", "Django, Celery"), &recruiter);
    join(&mut other, cv("Kim Example", "Python", "Flask, Celery"), &recruiter);
    recruiter.knows(3);
    assert!(!java.json(&["preview"]).to_string().contains("Ruby"));

    let advert = recruiter.file("advert.txt");
    for (language, tool, first) in [("Python", "Django", &python), ("Java", "Spring", &java)] {
        let text = format!(
            "{language} Developer\n\nRequirements\n- Experience with {language} and {tool}\n- SQL and Git\n"
        );
        fs::write(&advert, text).expect("written");
        let found = recruiter.json(&["query", "--role", &advert]);
        assert_eq!((order(&found).len(), &order(&found)[0]), (3, &first.view()), "{found}");
        assert_eq!(found["results"][0]["own_words"]["titles"], json!([format!("{language} Developer")]));
        assert_eq!(recruiter.json(&["score", "verify", "1"])["same"], true);
    }

    let before = recruiter.json(&["feedback"]);
    let resorted = recruiter.json(&["feedback", "--like", "3", "--dislike", "1"]);
    assert_eq!((&before["resorted"], &resorted["resorted"]), (&json!(false), &json!(true)));
    assert_eq!(order(&resorted), order(&before).into_iter().rev().collect::<Vec<_>>());
    assert!(resorted["results"][1]["adjustment"].as_i64() > Some(0), "like the other Python developer");
    assert_eq!(resorted["results"][2]["statement"], before["results"][0]["statement"]);
    assert_eq!(recruiter.json(&["feedback", "--undo"]), before);
    assert_eq!(recruiter.run(&["feedback", "--like", "4"]).code, Some(2));
    recruiter.run(&["feedback", "--like", "2"]).ok();

    let weak = recruiter.run(&["query", "marketing manager with SQL"]).ok().stdout;
    assert!(weak.contains("nobody is a good match"), "{weak}");
    assert_eq!(recruiter.json(&["feedback"])["resorted"], false, "a query starts afresh");

    recruiter.run(&["query", "Celery"]).ok();
    recruiter.run(&["inquiry", "send", "1", "2", "--role", "Developer", "--contact", "hr@example.org"]).ok();
    crate::harness::until("the request", || {
        python.run(&["inquiry", "show", "1"]).stdout.contains("ranked published profiles").then_some(())
    });
}

#[test]
#[virtual_time]
fn own_words_are_left_out_by_name_and_with_the_claim_that_they_reveal() {
    let home = Knack::new("home");
    let claims = ["--claim", "Python=4", "--claim", "SQL=3", "--claim", "Bluebeam=3"];
    home.run(
        &[
            &["profile", "--title", "Python Developer", "--title", "Saleswoman", "--keyword", "ECMO"],
            &claims[..],
        ]
        .concat(),
    )
    .ok();
    let own = |more: &[&str]| {
        let headline = text(&home.json(&[&["preview"], more].concat())["content"]["headline"]);
        headline[headline.find('[').expect("own words")..].to_owned()
    };
    assert_eq!(own(&[]), "[Python Developer; Salesperson|ECMO; Bluebeam]");
    assert_eq!(own(&["--leave-out", "ecmo,Saleswoman"]), "[Python Developer|Bluebeam]");
    assert_eq!(own(&["--leave-out", "Python"]), "[Salesperson|ECMO; Bluebeam]");
    assert_eq!(own(&["--show", "SQL"]), "[Salesperson|ECMO; Bluebeam]");

    assert_eq!(home.run(&["profile", "--keyword", "me@example.org", "--claim", "Git=3"]).code, Some(2));
    home.run(&["profile", "--keyword", "SQL"]).ok();
    let profile = home.json(&["profile", "--drop", "SQL", "--drop", "Bluebeam", "--drop", "salesperson"]);
    assert_eq!(profile["own_words"], json!({ "titles": ["Python Developer"], "keywords": ["ECMO"] }));
    assert_eq!(profile["claims"].as_array().map(Vec::len), Some(2));
}

#[test]
#[virtual_time]
fn the_web_ui_offers_a_cv_s_words_and_saves_those_that_are_ticked() {
    let mut home = Knack::new("home");
    home.up(&[]);
    let browser = Visitor::of(&home);
    let cv = "Experience\nFull-time mother, 2022 - 2026\nCommercial Electrician, 2014 - 2022\nSkills\nEPLAN, Loxone";
    browser.upload("/start/cv", &[], ("files", cv));
    let page = browser.get("/start/check");
    assert!(page.contains(r#"name="title" type="text" value="Commercial Electrician""#), "{page}");
    assert!(
        page.contains(r#"name="keyword" value="Loxone" checked>"#)
            && page.contains("not read: Full-time mother")
    );

    let words = "offer-keyword=EPLAN&offer-keyword=Loxone&keyword=Loxone&new-titles=Foreman";
    browser
        .post("/start/check", &format!("title=electrician&level=3&add=solar+PV,+EV+charging,+Zappi&{words}"));
    let profile = home.json(&["profile"]);
    assert_eq!(profile["own_words"], json!({ "titles": ["Foreperson"], "keywords": ["Loxone", "Zappi"] }));
    assert_eq!(profile["claims"].as_array().map(Vec::len), Some(3), "{profile}");
    assert!(browser.get("/others-see").contains("Loxone · Zappi"));
}

#[test]
#[virtual_time]
fn an_introduction_is_previewed_with_warnings_and_left_out_where_it_reveals_too_much() {
    let home = Knack::new("home");
    let written = "I am Kim Example, kim@example.org. I like Python.";
    home.json(&[
        "profile",
        "--claim",
        "Python=4",
        "--claim",
        "SQL=3",
        "--introduction",
        written,
        "--career",
        "senior",
    ]);
    let preview = home.run(&["preview"]).ok();
    let said = preview.stdout + &preview.stderr;
    for part in [
        written,
        "senior",
        "\"Kim Example\" in your introduction",
        "\"kim@example.org\" in your introduction",
    ] {
        assert!(said.contains(part), "{part}: {said}");
    }
    let draft = |more: &[&str]| home.run(&[&["preview"], more].concat()).ok().stdout;
    assert!(!draft(&["--leave-out", "Python"]).contains("Kim"));
    assert_eq!(home.run(&["profile", "--introduction", &"word ".repeat(80)]).code, Some(2));
    assert!(draft(&[]).contains(written), "a refused text changes nothing");
    home.json(&["profile", "--discreet", "yes"]);
    assert!(!draft(&[]).contains("Kim") && !draft(&[]).contains("senior"));
}
