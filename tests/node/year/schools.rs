//! A school that was invited as an employer.

use super::{licensing::settle, *};

#[test]
#[virtual_time]
fn a_school_with_an_employers_invitation_and_its_operator_are_told() {
    let (guild, mut console) = Association::found();
    console.follow("Invitations").fill("Organisation’s name", "Sample College").fill("It is", "employer");
    let mut school = Browser::open(&console.press("Make its link").link_in("new-link"));
    school.fill("Organisation name", "Sample College").fill("Work e-mail", TEACHER);
    school.fill("Your name", "Sample Owner").press("Issue certificates");
    school.fill("Code", guild.mail.read(TEACHER, "sign-in code").code()).press("Continue");
    settle();
    let place = guild.work("/certificates/new");
    school.go(&place).sees("lists you as an employer").sees("has been asked");
    console.go(guild.mail.read(OFFICE, "waits for you").link("/console")).press("Keep as an employer");
    school.go(&place).press("Ask to be listed as a school").sees("has been asked");
    console.follow("Overview").press("Confirm as a school").follow("Overview").sees("Schools: 1");
    assert!(!school.go(&place).text().contains("lists you as an employer"));

    school.fill("Title", "Safe Wiring").fill("Skills", "install electric switches");
    school
        .attach("Upload your class list", "class.csv", &list(1..2))
        .press("Preview")
        .press("Issue ")
        .press("Send ");
    assert!(!guild.mail.read(&address(1), "Safe Wiring").text.contains("/app/"), "this hub has no phone app");
}

#[test]
#[virtual_time]
fn a_synonym_of_an_occupation_is_not_certified_unasked() {
    let (guild, mut console) = Association::found();
    let mut school = guild.open_workspace(&mut console, "Sample College", TEACHER, true);
    school
        .go(&guild.work("/certificates/new"))
        .fill("Title", "Sample Course")
        .fill("Skills", "SQL; Playwright");
    school.attach("Upload your class list", "class.csv", &list(1..2)).expect_refusal().press("Preview");
    school
        .sees("Type the standard name for “Playwright”")
        .sees("dramaturge")
        .sees("tools for ICT test automation");
    school.fill("Skills", "tools for ICT test automation; dramaturge; staff accountant");
    school.attach("Upload your class list", "class.csv", &list(1..2)).press("Preview").sees("Issue 1");
}

#[test]
#[virtual_time]
fn a_match_names_a_certificate_whose_title_begins_another() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Hospital", RECRUITER, false);
    let mut school = guild.open_workspace(&mut console, "Sample College", TEACHER, true);
    let mut phone = guild.join(0);
    for title in ["Sample Lifting", "Sample Lifting Refresher"] {
        school.go(&guild.work("/certificates/new")).fill("Title", title);
        school.attach("Upload your class list", "class.csv", &list(0..1));
        school.press("Preview").press("Issue ").press("Send ");
        phone.go(guild.mail.read(&address(0), title).link("/app/")).press("Collect my certificate");
    }
    phone.follow("Review and publish").proceed().sees("You can be found until");
    settle();
    desk.go(&format!("{WORK}/hire/new")).fill("Job advert", WARD_NURSE).press("Read the advert");
    desk.press("Save and find matches").sees("Sample Lifting, Sample Lifting Refresher: Verified by");

    // A profile for everybody has only the proofs that she ticks for it.
    let proof = "Your certificates from Sample College show as verified";
    assert!(phone.go(&guild.url("/app/others-see")).value_of(proof).is_some());
    assert!(phone.tick("Everybody").expect_refusal().proceed().value_of(proof).is_none());
}

#[test]
#[virtual_time]
fn a_search_finds_a_tool_that_has_the_name_of_an_occupation() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Hospital", RECRUITER, false);
    let mut school = guild.open_workspace(&mut console, "Sample College", TEACHER, true);
    let (mut phone, title) = (guild.join(0), "Test Automation with Playwright");
    school.go(&guild.work("/certificates/new")).fill("Title", title);
    school.attach("Upload your class list", "class.csv", &list(0..1));
    school.press("Preview").press("Issue ").press("Send ");
    phone.go(guild.mail.read(&address(0), title).link("/app/")).press("Collect my certificate");
    phone.follow("Review and publish").proceed().sees("You can be found until");
    settle();
    for (typed, people, reading) in [
        ("Playwright AND nurse", "1 person", "With Playwright"),
        ("\"Playwright\"", "1 person", "With Playwright"),
        ("Playwright OR Cypress", "1 person", "With Playwright or Cypress"),
        ("nurse AND (Cypress OR Playwright)", "1 person", "With Cypress or Playwright"),
        ("welder OR nurse", "1 person", "With welder or nurse"),
        ("welder OR Cypress", "0 people", "With welder or Cypress"),
        ("Playwright AND SQL", "0 people", "With SQL"),
        ("nurse, barman", "1 person", "With nurse or barman"),
        ("\"automation with Playwright\"", "1 person", "With automation with Playwright"),
        ("\"Test Automation\"", "1 person", "With Test Automation"),
        ("\"Test Automation\" OR Cypress", "1 person", "With Test Automation or Cypress"),
        ("\"Sample Welding Certificate\"", "0 people", "With Sample Welding Certificate"),
        ("QA engineer", "0 people", "Work like software tester"),
        ("Postman", "0 people", "With Postman"),
        ("barman", "0 people", "Work like bartender"),
    ] {
        desk.go(&format!("{WORK}/find")).fill("Job title or skills", typed).press("Search");
        desk.sees(people).sees(reading);
    }
    desk.fill("Job title or skills", "\"Playwright\" nurse").press("Search").press("Save as a job");
    desk.sees("Matches 1").sees("Search: \"Playwright\" nurse");

    let writer = guild.computer("writer", &[]);
    writer.json(&["profile", "--claim", "dramaturge"]);
    writer.json(&["publish"]);
    settle();
    desk.go(&format!("{WORK}/find")).fill("Job title or skills", "Playwright").press("Search");
    desk.sees("1 person").sees("Work like dramaturge").press("Search for the exact words").sees(title);
}
