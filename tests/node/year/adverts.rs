//! An advert's words, from a hosted workspace to the board and a member's phone.

use serde_json::{Value, json};

use super::{licensing::settle, *};

const ADVERT: &str = "Accountant\nLocation: Leeds, United Kingdom\nSalary: from £40,000 a year\n\nRequirements:\n\
    - Three years of experience in month-end close\n";

#[test]
#[virtual_time]
fn a_settled_requirement_reaches_the_posting_which_keeps_the_words_of_its_advert() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Books", RECRUITER, false);
    let ambiguous = "Designer (Full-Time, Leeds)\n\nRequirements:\n- graphic design\n- CSS\n";
    desk.go(&format!("{WORK}/hire/new")).fill("Job advert", ambiguous).press("Read the advert");
    desk.sees("Which occupation is this job?").sees("graphic designer");
    for (title, is_asked) in
        [("Operations Specialist", true), ("Go Developer", false), ("Rust Developer", false)]
    {
        let advert = format!("{title}\n\nRequirements:\n- SQL\n");
        let text =
            desk.go(&format!("{WORK}/hire/new")).fill("Job advert", &advert).press("Read the advert").text();
        assert_eq!(text.contains("Which occupation is this job?"), is_asked, "{text}");
    }
    desk.go(&format!("{WORK}/hire/new")).fill("Job advert", ADVERT).press("Read the advert");
    desk.press("Save and find matches").follow("Post this job").proceed();
    desk.sees("Not compared").follow("Review requirements").sees("Compared already: month-end close");
    desk.fill("Skill, licence or words that it means", "SQL").press("Require it").sees("Required: SQL");
    world::sleep(world::DAY / 24);

    Browser::open("https://localhost:8443/jobs").sees("from £40,000 a year");
    let mut phone = guild.join(1);
    phone.follow("Jobs").sees("from £40,000 a year").follow("Accountant").sees("SQL");
    phone.sees("month-end close (accounting department processes)");
}

#[test]
#[virtual_time]
fn a_confirmed_name_is_required_and_whoever_has_the_word_comes_first() {
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Books", RECRUITER, false);
    let members =
        [("ada", "accountant", "Xero"), ("ben", "accountant", "Moorepay"), ("cleo", "cook", "Moorepay")];
    let [ada, ben, cleo] = members.map(|(name, work, keyword)| {
        let member = guild.computer(name, &[]);
        member.json(&["profile", "--town", "Leeds, GB", "--claim", work, "--keyword", keyword]);
        member.json(&["publish"]);
        member
    });
    settle();
    let advert = "Accountant\nLocation: Leeds, United Kingdom\nSalary: £28,000 a year pro rata\n\n\
        Requirements:\n- Experience with Moorepay\n";
    desk.go(&format!("{WORK}/hire/new")).fill("Job advert", advert).press("Read the advert");
    desk.press("Save and find matches").follow("Post this job").proceed();
    desk.follow("Review requirements").press("Require it").sees("Required: Moorepay");
    world::sleep(world::DAY / 24);

    let page = guild.run_at("Sample Books", &["job", "candidates", "1"]).ok().json();
    let rows = |list: &str| {
        let row = |one: &Value| json!([one["view"], one["profile"]["required"][0]["in_words"]]);
        Vec::from_iter(page[list].as_array().expect("people").iter().map(row))
    };
    assert_eq!(rows("candidates"), [json!([ben.view(), "Moorepay"]), json!([ada.view(), null])], "{page:#}");
    assert_eq!(rows("further"), [json!([cleo.view(), "Moorepay"])], "{page:#}");
    let mut board = Browser::open("https://localhost:8443/jobs");
    board.sees("£28,000 a year pro rata").follow("Accountant").sees("£28,000 a year pro rata");
    let file = ben.file("job.json");
    fs::write(&file, json!({ "title": "Clerk", "must": [{ "skill": "words:Moorepay" }] }).to_string())
        .expect("written");
    let gap = ben.run(&["job", "gap", &file]).ok().stdout;
    assert!(gap.contains("you meet 1 of 1") && gap.contains("Moorepay"), "{gap}");
}

#[test]
#[virtual_time]
fn a_long_link_costs_a_posting_nothing_and_its_fragment_means_nothing() {
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Books", RECRUITER, false);
    let link = format!("https://books.example/{:a<1954}#knack=1&o=Other&s=a+pie", "");
    assert_eq!(link.len(), 2000);
    desk.go(&format!("{WORK}/hire/new")).fill("Job advert", ADVERT).press("Read the advert");
    desk.press("Save and find matches").follow("Post this job").fill("Application page", &link).proceed();
    settle();

    let mut board = Browser::open("https://localhost:8443/jobs");
    board.follow("Accountant").sees("Sample Books").sees("Leeds").sees("from £40,000 a year");
    assert_eq!(board.target("Apply"), link);
    assert!(!board.text().contains("a pie"), "{}", board.text());
    assert!(guild.hub.run(&["job", "list"]).ok().stdout.contains(&link), "a cut link looks like a whole one");
}

#[test]
#[virtual_time]
fn people_of_every_meaning_of_a_title_match_until_one_is_chosen() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Software", RECRUITER, false);
    let mut phone = Browser::open(&text(&guild.hub.json(&["hub", "invite"])["link"]));
    phone
        .follow("Create my profile")
        .follow("Start without a CV")
        .fill("Job title", "software tester")
        .fill("Town", "Leeds")
        .press("Continue");
    phone.sign_in(&guild.mail, &address(1)).keep_wishes().proceed().sees("You can be found until");
    drop(phone);
    drop(guild.join(2));
    settle();

    for (title, is_asked) in [
        ("Software Engineer - Test Automation", true),
        ("Automation QA Engineer", true),
        ("Software Engineer - Leeds", false),
        ("Theatre Nurse (Part Time)", false),
    ] {
        let advert = format!("{title}\n\nRequirements:\n- JavaScript\n- Docker\n");
        let read =
            desk.go(&format!("{WORK}/hire/new")).fill("Job advert", &advert).press("Read the advert").text();
        assert_eq!(read.contains("Which occupation is this job?"), is_asked, "{read}");
        if is_asked {
            desk.sees("software tester").press("Save and find matches").sees("Matches 1");
        }
    }
}
