//! Reasons to come back: jobs and applications on Home, the weekly e-mail, and a portfolio.

use super::*;

const APP: &str = "https://localhost:8443/app";
const SUBJECT: &str = "weekly update";
const START: &str = "E-mail me new jobs every week";
const ELECTRICIAN: usize = 1;
const COOK: usize = 3;
/// Another electrician, who asks for no alert.
const SILENT: usize = 6;

fn post(desk: &mut Browser, title: &str, town: &str) {
    post_with(desk, title, &format!("{town}, United Kingdom"));
}

/// `facts` begin with the location.
fn post_with(desk: &mut Browser, title: &str, facts: &str) {
    let skill = if title.contains("Cook") { "use cooking techniques" } else { "install electric switches" };
    let advert = format!("{title}\nLocation: {facts}\n\nRequirements:\n- {skill}\n");
    desk.go(&format!("{WORK}/hire/new")).fill("Job advert", &advert).press("Read the advert");
    desk.press("Save and find matches").follow("Post this job").proceed();
    world::sleep(world::DAY / 24);
}

/// The first words of the titles that a text names.
fn named(text: &str) -> Vec<&'static str> {
    let titles =
        ["Site Electrician", "Harbour Electrician", "Plant Electrician", "Canteen Cook", "School Cook"];
    titles
        .into_iter()
        .filter(|title| text.contains(title))
        .filter_map(|title| title.split(' ').next())
        .collect()
}

#[test]
#[virtual_time]
fn a_weekly_e_mail_names_each_job_that_fits_once() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Works", RECRUITER, false);
    guild.join(ELECTRICIAN).press(START).sees("Your job alert is on");
    guild.join(SILENT);
    post(&mut desk, "Site Electrician", "Leeds");
    post(&mut desk, "Harbour Electrician", "Plymouth");
    post(&mut desk, "Canteen Cook", "Leeds");
    assert_eq!(named(&guild.sign_in(&format!("{APP}/home"), SILENT).text_of("new-jobs")), ["Site"]);

    world::advance(9);
    let first = guild.mail.read(&address(ELECTRICIAN), SUBJECT);
    assert_eq!(named(&first.text), ["Site"]);
    Browser::open(first.link("/jobs/")).sees("Site Electrician");
    assert!(first.text.contains("Stop the job alert:") && !first.text.contains("Stop these e-mails"));
    // A mail scanner follows the link.
    Browser::open(first.link("/alerts/stop/"));

    post(&mut desk, "Plant Electrician", "Leeds");
    world::advance(7);
    let second = guild.mail.read(&address(ELECTRICIAN), SUBJECT);
    assert_eq!(named(&second.text), ["Plant"]);
    Browser::open(second.link("/alerts/stop/")).press("Stop the job alert").sees("has ended");

    post(&mut desk, "Night Electrician", "Leeds");
    world::advance(8);
    assert_eq!(guild.days_of(&address(ELECTRICIAN), SUBJECT), [1, 15]);
    assert_eq!(guild.days_of(&address(SILENT), SUBJECT), [0_u32; 0]);
    // The hub still has her address.
    guild.sign_in(second.link("/app/jobs"), ELECTRICIAN).follow("Home").press(START).sees("alert is on");
}

#[test]
#[virtual_time]
fn her_published_wishes_decide_what_her_alert_sends() {
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Works", RECRUITER, false);
    let home = guild.computer("member", &[]);
    guild.confirm_address(&home, ELECTRICIAN);
    let options = "profile|--claim=electrician|--town=Leeds, GB|--travel=30|--publish-travel=yes|--hours=full-time|\
        --open-to=Canteen Cook|--contract=permanent|--pay=35000 GBP a year";
    home.run(&Vec::from_iter(options.split('|'))).ok();
    home.run(&["publish"]).ok();
    home.json(&["job", "alert", "--on"]);
    let jobs = [
        ("Site Electrician", "Leeds, United Kingdom\nSalary: £34,000 - £38,000 a year", true),
        ("Canteen Cook", "Leeds, United Kingdom", true),
        ("School Cook", "Leeds, United Kingdom", false),
        ("Harbour Electrician", "Plymouth, United Kingdom", false),
        ("Plant Electrician", "Leeds, United Kingdom\nSalary: £28,000 - £30,000 a year", false),
        ("Night Electrician", "Leeds, United Kingdom\nHours: part time", false),
        ("Temporary Electrician", "Leeds, United Kingdom", false),
    ];
    for (title, facts, _) in jobs {
        post_with(&mut desk, title, facts);
    }
    world::advance(2);
    let sent = guild.mail.read(&address(ELECTRICIAN), SUBJECT).text;
    assert_eq!(jobs.map(|(title, ..)| sent.contains(title)), jobs.map(|(.., is_sent)| is_sent), "{sent}");
}

#[test]
#[virtual_time]
fn a_hidden_member_is_matched_only_by_the_words_and_the_place_that_she_asks_for() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Works", RECRUITER, false);
    guild.join(COOK).press(START);
    post(&mut desk, "Canteen Cook", "Leeds");
    world::advance(2);
    Browser::open(guild.mail.read(&address(COOK), SUBJECT).link("/hide/")).proceed();
    post(&mut desk, "School Cook", "Leeds");
    post(&mut desk, "Site Electrician", "Leeds");
    post(&mut desk, "Harbour Electrician", "Plymouth");
    world::advance(7);
    assert_eq!(guild.days_of(&address(COOK), SUBJECT), [1]);

    let mut phone = guild.sign_in(&format!("{APP}/home"), COOK);
    world::sleep(Duration::from_secs(60));
    phone.follow("Home").sees("alert is paused");
    assert_eq!(
        named(&phone.text_of("new-jobs")),
        ["Canteen", "School"],
        "her phone compares the newest jobs"
    );
    phone.follow("Edit alert").expect_refusal().proceed();
    phone.fill("Job title or employer", "ELECTRICIAN").fill("Town", "Plymouth, United Kingdom").proceed();
    phone.sees("alert is on").follow("Home").sees("Harbour Electrician");
    drop(phone);
    world::advance(7);
    assert_eq!(named(&guild.mail.read(&address(COOK), SUBJECT).text), ["Harbour"]);
}

#[test]
#[virtual_time]
fn a_visitor_asks_for_jobs_by_words() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Works", RECRUITER, false);
    post(&mut desk, "Canteen Cook", "Leeds");
    let mut phone =
        Browser::open(&Browser::open("https://localhost:8443/jobs").follow("Canteen Cook").target("Apply"));
    phone.sign_in(&guild.mail, &address(COOK)).follow("Home").follow("Get new jobs by e-mail");
    phone.fill("Job title or employer", "sample cook").proceed().sees("alert is on");
    drop(phone);
    post(&mut desk, "Site Electrician", "Leeds");
    world::advance(2);
    assert_eq!(named(&guild.mail.read(&address(COOK), SUBJECT).text), ["Canteen"]);
}

#[test]
#[virtual_time]
fn home_lists_her_applications_and_a_large_cv_leaves_the_kept_one() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Works", RECRUITER, false);
    post(&mut desk, "Canteen Cook", "Leeds");
    post(&mut desk, "School Cook", "Leeds");
    let mut phone = guild.join(COOK);
    for (title, file, lines) in [("Canteen Cook", "small.txt", 1), ("School Cook", "large.txt", 430_000)] {
        phone.follow(title).follow("Apply").fill("Your name", &name(COOK));
        phone.attach("CV", file, &"Sample CV\n".repeat(lines)).proceed().sees("Your application is sent");
        world::sleep(world::DAY / 24);
        phone.follow("Home");
    }
    assert_eq!(phone.text_of("waiting").matches("Applied").count(), 2, "{}", phone.text());
    assert!(named(&phone.text_of("new-jobs")).is_empty());
    phone.follow("Messages").sees("Applied for this job");
    phone.go(&format!("{APP}/profile")).sees("small.txt");

    let text = phone.follow("Share a portfolio").proceed().text();
    let link = text.split(' ').find(|word| word.contains("/c/")).expect("a link");
    let page = Browser::open(link).text();
    assert!(page.contains(&format!("{} In their own words Occupation: cook", name(COOK))), "{page}");
    assert!(!page.contains("Nothing") && !page.contains("No issuer confirms"), "{page}");
}

#[test]
#[virtual_time]
fn an_alert_survives_a_restore_and_names_what_is_about_to_end() {
    let _app = phone::install_app();
    let (mut guild, _) = Association::found();
    let mut phone = guild.join(COOK);
    phone
        .press(START)
        .go(&format!("{APP}/portfolio"))
        .fill("Your name", &name(COOK))
        .press("Create portfolio");
    drop(phone);
    world::advance(3);
    let _lost = replica::restore(&mut guild);
    world::advance(84);
    let weekly = std::iter::from_fn(|| guild.mail.unread(&address(COOK), "Your weekly update"));
    let text = String::from_iter(weekly.map(|mail| mail.text));
    for words in ["find your profile until 4 April 2027", "portfolio works until 4 April 2027"] {
        assert!(text.contains(words), "no `{words}` in: {text}");
    }
}
