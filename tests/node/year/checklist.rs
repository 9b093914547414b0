//! Electricians with a phone and no CV, a hosted employer and a hosted school.

use super::*;

const TITLE: &str = "Maintenance Electrician";
const ADVERT: &str = "Maintenance Electrician\nLocation: Leeds, United Kingdom\n\n\
    Sample advert. You keep the lines of our bottling plant running.\n\nRequirements:\n- Install and repair wiring\n\
    - Read electrical wiring plans\n- Test electrical equipment and find faults\n- Programmable logic controllers\n- First aid\n";
const COURSES: &str = "Course,Skills,Price,Days\nPLC Fault Finding,programmable logic controller,650 GBP,3\n\
    Emergency First Aid at Work,first aid,95 GBP,1\nWiring for Beginners,repair wiring,1200 GBP,10\n";
const QUESTION: &str = "Which of these can you do?";
const JOBS: &str = "https://localhost:8443/app/jobs";

fn post(desk: &mut Browser, advert: &str) {
    desk.go(&format!("{WORK}/hire/new")).fill("Job advert", advert).press("Read the advert");
    desk.press("Save and find matches").follow("Post this job").proceed();
    world::sleep(world::DAY / 24);
}

#[track_caller]
fn lacks(page: &Browser, texts: &[&str]) {
    let page = page.text();
    assert!(!texts.iter().any(|text| page.contains(text)), "one of {texts:?} in: {page}");
}

fn is_found_for(guild: &Association, skill: &str) -> bool {
    world::sleep(world::DAY / 24);
    let found = guild.run_at("Sample Bottling", &["query", &format!("\"{skill}\""), "--exact"]).json();
    !found["results"].as_array().expect("results").is_empty()
}

#[test]
#[virtual_time]
fn a_name_that_only_qualifies_the_adverts_word_replaces_it() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Bottling", RECRUITER, false);
    post(&mut desk, &format!("{ADVERT}- Java\n"));
    let mut phone = guild.join(1);
    lacks(
        phone.follow("Jobs").follow(TITLE).sees(QUESTION).sees("Java (computer programming)"),
        &["Java (Java"],
    );
}

#[test]
#[virtual_time]
fn an_electrician_is_asked_once_and_gets_courses_only_for_what_she_cannot_do() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Bottling", RECRUITER, false);
    let mut school = guild.open_workspace(&mut console, "Sample College", TEACHER, true);
    school.go(&format!("{WORK}/announce")).attach("Course list", "courses.csv", COURSES);
    school.press("Review the courses").press("Post these courses");
    post(&mut desk, ADVERT);

    // She skips the checklist in the first steps, and once more under the job.
    let mut phone = guild.join(1);
    phone.follow("Jobs").sees("requirements to check").follow(TITLE).sees("our bottling plant");
    phone.press("Save and publish").sees(QUESTION);
    lacks(&phone, &["0 of ", "Not on your profile", "ourse"]);
    let courses = phone.target("Apply").replace("/apply", "/courses");
    lacks(phone.go(&courses), &["Wiring for Beginners", "PLC Fault Finding"]);
    assert!(!is_found_for(&guild, "repair wiring"));

    phone.go(JOBS).follow(TITLE).tick("repair wiring").tick("First aid").press("Save and publish");
    lacks(phone.sees("Saved and published").sees("Not on your profile"), &[QUESTION, "not published"]);
    lacks(phone.follow("Courses that close the gap").sees("PLC Fault Finding"), &["Beginners", "Emergency"]);
    drop(phone);
    assert!(is_found_for(&guild, "repair wiring"));

    // In an empty browser, the next job asks only what is new.
    let second = "Site Electrician\nLocation: Leeds, United Kingdom\n\nRequirements:\n- First aid\n\
        - Programmable logic controllers\n- Driving licence\n";
    post(&mut desk, second);
    let mut phone = guild.sign_in(JOBS, 1);
    phone
        .go(JOBS)
        .follow("Site Electrician")
        .sees("1 met, 1 to check, 1 not met")
        .sees("only if you hold it");
    phone
        .press("Save and publish")
        .sees("1 met, 1 to check")
        .press("None of these")
        .sees("1 of 3 requirements");
    phone.follow("Change my answers").tick("Programmable logic controllers").press("Save only");
    phone.sees("2 of 3 requirements").sees("not published");
    assert!(!is_found_for(&guild, "programmable logic controller"));
}

#[test]
#[virtual_time]
fn the_first_steps_ask_what_the_board_requires_and_apply_offers_her_cv_and_address() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Bottling", RECRUITER, false);
    post(&mut desk, ADVERT);
    post(&mut desk, WARD_NURSE);

    let mut phone = Browser::open(&text(&guild.hub.json(&["hub", "invite"])["link"]));
    let cv = "Sample CV\n\nExperience\nMaintenance Electrician, Sample Works, 2015 to now\n";
    phone.follow("Create my profile").attach("Choose my CV", "sample-cv.txt", cv).press("Read my CV");
    phone.sign_in(&guild.mail, &address(1));
    lacks(phone.sees(QUESTION), &["wound care"]);
    phone.fill("Town", "Leeds").tick("Programmable logic controllers").keep_wishes();
    phone.proceed();
    assert!(is_found_for(&guild, "programmable logic controller"));

    lacks(phone.go(JOBS).follow(TITLE), &[QUESTION]);
    phone.follow("Apply").sees("sample-cv.txt").expect_refusal().proceed();
    phone.fill("Your name", &name(1)).proceed().sees("Your application is sent");
    desk.go(guild.mail.read(RECRUITER, "waits for you").link("/inbox")).follow(&name(1));
    desk.sees(&address(1)).sees("Download CV");
}
