//! What all forms have in common: a double press, a reload, and what a refusal keeps.

use axum::http::{Request, header};
use knackmesh_node::fetch::memory;

use super::{browser::forms::Submission, *};

/// Sends a form twice at once, without cookies. Returns where each answer leads, and its cookies.
fn press_twice(submission: &Submission) -> [(String, Vec<String>); 2] {
    let (world, (kind, body)) = (world::simulation(), submission.body());
    let press = || {
        let request = Request::post(submission.url.as_str())
            .header(header::ORIGIN, submission.url.origin().ascii_serialization())
            .header(header::CONTENT_TYPE, kind);
        memory::send(&world, request.body(body.clone().into_bytes()).expect("a request"))
    };
    let (first, second) = world::block_on(async { tokio::join!(press(), press()) });
    [first, second].map(|response| {
        let response = response.expect("an answer");
        let all = |name| {
            let values = response.headers().get_all(name).into_iter();
            Vec::from_iter(values.map(|value| value.to_str().expect("ASCII").to_owned()))
        };
        (all(header::LOCATION).concat(), all(header::SET_COOKIE))
    })
}

#[test]
#[virtual_time]
fn a_form_acts_once_and_a_refusal_keeps_its_text_and_its_file() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample College", TEACHER, true);

    // Without an account.
    let report = || {
        let mut page = Browser::open(&guild.url("/report"));
        page.fill("What happened", "A sample report.");
        let mut report = page.submissions().remove(0);
        report.field("ground").expect("a choice").is_off = false;
        press_twice(&report)
    };
    let [first, second] = report();
    assert!(first.0.starts_with("/case/") && first == second, "{first:?} {second:?}");
    assert_ne!(report()[0], first, "a page that is loaded anew acts anew");

    let mails = guild.mail.sent().len();
    let [first, second] = press_twice(
        &Browser::open(&guild.work("/sign-in")).fill("mail", TEACHER).submission("Send me a code"),
    );
    assert!(!first.1.is_empty() && first == second, "{first:?} {second:?}");
    world::sleep(Duration::from_secs(5));
    let codes = guild.mail.sent().into_iter().skip(mails).filter(|mail| mail.to == TEACHER);
    assert_eq!(codes.count(), 1);

    // A reload shows the same link, and later none.
    console.follow("Invitations").fill("Organisation’s name", "Sample Works").fill("It is", "employer");
    let making = console.submission("Make its link");
    let links = [(); 2].map(|()| {
        console.post(&making);
        console.link_in("new-link")
    });
    assert_eq!(links[0], links[1]);
    assert!(!desk.post(&making).text.contains(&links[0]), "another account gets nobody's answer");
    world::sleep(Duration::from_secs(11 * 60));
    let late = console.post(&making);
    assert!(late.text.contains("This was sent already") && !late.text.contains(&links[0]), "{late:?}");

    // A refused form keeps its file, until another is chosen or it has expired.
    let refuse = |desk: &mut Browser| {
        desk.go(&guild.work("/certificates/new")).fill("Title", "Sample Course").fill("Skills", "Playwright");
        desk.attach("Upload your class list", "class.csv", &list(1..3)).expect_refusal().press("Preview");
        desk.sees("Kept: class.csv").fill("Skills", "SQL");
        assert!(!desk.submission("Preview").field("list").expect("a field").is_required);
    };
    refuse(&mut desk);
    desk.press("Preview").sees("Issue 2");
    refuse(&mut desk);
    desk.attach("Upload your class list", "other.csv", &list(1..2)).press("Preview").sees("Issue 1");
    refuse(&mut desk);
    world::sleep(Duration::from_secs(61 * 60));
    desk.expect_refusal().press("Preview").sees("is no longer kept");
    assert!(desk.text_of("unsent").contains("Sample Course"), "{}", desk.text());
    assert_eq!(desk.target("Back to the form"), guild.work("/certificates/new"));

    // The phone app runs the same dispatcher.
    let mut phone = guild.join(1);
    phone.go(&guild.url("/app/licence")).fill("Licence", "Registered Nurse licence (RN)");
    let asking =
        phone.fill("Name on the licence", &name(1)).fill("Licence number", "RN 4711").submission("Send to");
    let first = phone.post(&asking);
    assert!(first.status < 400 && phone.post(&asking) == first, "{first:?}");
}
