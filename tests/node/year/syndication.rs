//! A partner's employers: their jobs on the board, on Home and in the weekly e-mail, and their first messages.

use axum::http::Request;

use super::{licensing::settle, moves::contact, *};

const COOK: usize = 3;
const VISITOR: usize = 8;

fn source(url: &str) -> String {
    let response = world::request(Request::get(url).body(Vec::new()).expect("a request"));
    String::from_utf8(response.into_body()).expect("UTF-8")
}

fn advert(title: &str) -> String {
    format!("{title}\nLocation: Leeds, United Kingdom\n\nRequirements:\n- use cooking techniques\n")
}

fn prepare<'b>(desk: &'b mut Browser, title: &str) -> &'b mut Browser {
    desk.go(&format!("{WORK}/hire/new")).fill("Job advert", &advert(title)).press("Read the advert");
    desk.press("Save and find matches").follow("Post this job")
}

fn each_employer_has_its_own_limit(desk: &mut Browser, other: &mut Browser, cook: &mut Browser) {
    for place in ["Pastry", "School", "Grill", "Ship", "Camp", "Night"] {
        contact(desk, &format!("{place} Cook"), "use cooking techniques");
    }
    contact(other, "Breakfast Cook", "use cooking techniques");
    settle();
    desk.go(&format!("{WORK}/inbox/7")).sees("limit for messages is reached");
    assert!(!cook.follow("Messages").sees("Camp Cook").sees("Breakfast Cook").text().contains("Night Cook"));
}

#[test]
#[virtual_time]
fn the_board_shows_what_a_partners_board_shows_and_a_visitor_applies() {
    let _app = phone::install_app();
    let (north, mut console) = Association::found();
    let (south, mut south_console) = Association::numbered(1, "Sample South");
    let mut member = south.join(COOK);
    member.press("E-mail me new jobs every week");
    world::sleep(world::DAY - world::DAY / 24);

    let mut desk = north.open_workspace(&mut console, "Sample Works", RECRUITER, false);
    let mut other = north.open_workspace(&mut console, "Sample Diner", TEACHER, false);
    prepare(&mut desk, "Canteen Cook").proceed();
    south.partner_with(&mut south_console, &north, &mut console);
    prepare(&mut desk, "Private Cook").untick("job board").proceed();
    console.go(&north.work("/console/jobs")).follow("Post for an employer");
    console.fill("Employer", "Sample Inn").fill("Application page", "inn.example/7");
    console.fill("Job advert", &advert("Hotel Cook")).proceed();
    settle();

    let board = || Browser::open(&south.url("/jobs"));
    let link = board().sees("2 open jobs").sees("From the job board of Sample Guild").target("Canteen Cook");
    let (page, original) = (source(&link), link.replace(&south.domain(), &north.domain()));
    assert!(page.contains(&format!("rel=\"canonical\" href=\"{original}\"")) && !page.contains("JobPosting"));
    assert!(
        source(&original).contains("JobPosting") && !source(&south.url("/sitemap.xml")).contains("/jobs/")
    );
    assert_eq!(board().follow("Hotel Cook").target("Apply"), "https://inn.example/7");
    member.follow("Home").sees("Canteen Cook").sees("Sample Inn (via inn.example)");
    member.follow("Jobs").sees("Canteen Cook").sees("Sample Inn (via inn.example)");

    let mut visitor = Browser::open(&Browser::open(&link).target("Apply"));
    visitor.sign_in(&south.mail, &address(VISITOR)).fill("Your name", &name(VISITOR));
    visitor.attach("CV", "cv.txt", "Sample CV").proceed().sees("Your application is sent");
    drop(visitor);
    desk.go(north.mail.read(RECRUITER, "waits for you").link("/inbox")).follow(&name(VISITOR));
    desk.sees("Download CV").fill("Your message", "Tuesday?").press("Send");
    world::sleep(world::DAY / 24);
    assert!(south.mail.unread(&address(VISITOR), "").is_some_and(|mail| mail.text.contains("/app/inbox")));

    let alert = south.mail.read(&address(COOK), "weekly update");
    assert!(alert.text.contains("Canteen Cook") && alert.text.contains("Hotel Cook"), "{alert:?}");
    Browser::open(alert.link(&south.url("/jobs/"))).sees("From the job board of");

    each_employer_has_its_own_limit(&mut desk, &mut other, &mut member);

    north.hub.json(&["hub", "organisation", "Sample Works", "--bar", "--reason", "It asked for money."]);
    settle();
    board().sees("1 open job").sees("Hotel Cook");
    south.hub.json(&["hub", "partner", &north.domain(), "--jobs", "no"]);
    board().sees("0 open jobs");
}
