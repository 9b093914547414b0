//! Screening questions, from an advert's line to the applicant's row.

use super::{licensing::settle, *};

const ADVERT: &str = "Canteen Cook\nLocation: Leeds, United Kingdom\n\nRequirements:\n- use cooking techniques\n\
    - Willing to start at dawn on weekdays\n- Recent graduate\n- Born after 1995\n";
const LABEL: &str = "Question for applicants";
const QUESTION: &str = "Can you start at <six>?";

#[test]
#[virtual_time]
fn a_no_shows_on_the_row_and_turns_nobody_down() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Canteen", RECRUITER, false);
    desk.go(&format!("{WORK}/hire/new")).fill("Job advert", ADVERT).press("Read the advert");
    desk.press("Save and find matches").follow("Post this job").proceed().follow("Review requirements");
    assert_eq!(desk.value_of(LABEL), Some("Willing to start at dawn on weekdays"));
    assert!(desk.text_of("condition-1").contains("Write your own question"));
    assert!(desk.text_of("question-1-hint").contains("Do not ask about age"));
    assert!(!desk.sees("Born after 1995").text_of("condition-2").contains("Ask applicants"));
    desk.fill_id("question-0", "Do you have children?").expect_refusal().press("Ask applicants");
    assert!(desk.text_of("question-0-fault").contains("not asked about"));
    desk.fill_id("question-0", &"Why? ".repeat(40)).expect_refusal().press("Ask applicants");
    assert!(desk.text_of("question-0-fault").contains("Enter a short question"));
    desk.fill_id("question-0", QUESTION).press("Ask applicants").sees(QUESTION);
    assert_eq!(
        desk.value_of(LABEL),
        Some(""),
        "a line that is not known to be about the work is not offered"
    );
    desk.expect_refusal().press("Ask applicants").sees("Enter a short question");
    settle();

    let link = Browser::open("https://localhost:8443/jobs").follow("Canteen Cook").target("Apply");
    for (visitor, answer) in [(1, "No"), (2, "Skip")] {
        let mut phone = Browser::open(&link);
        phone.skip_sign_in();
        phone.sees(QUESTION).fill("Your name", &name(visitor)).fill("E-mail or phone", &address(visitor));
        phone.tick(answer).proceed().sees("Your application is sent");
    }
    settle();

    let (applicants, said) = (format!("{WORK}/hire/1?tab=interested"), format!("No: {QUESTION}"));
    desk.go(&applicants).sees(&name(1)).sees(&name(2)).sees(&said);
    let text = desk.go(&format!("{applicants}&answers=yes")).sees(&name(2)).text();
    assert!(!text.contains(&name(1)) && !text.contains(&said), "{text}");
    desk.go(&applicants).sees(&name(1));

    // At the command line she reads where the job is. Her hub hosts the employer, so a discreet profile has to agree.
    let home = guild.member_at_home("");
    home.json(&["profile", "--claim", "use cooking techniques=3", "--discreet", "yes"]);
    home.json(&["job", "list"]);
    let said = home.run(&["job", "apply", "Canteen Cook"]).ok().stdout;
    assert!(said.contains("place  Leeds"), "{said}");
    let apply = ["job", "apply", "Canteen Cook", "--send", "--bare", "--json"];
    assert_eq!(home.run(&apply).json()["error"]["code"], "host_would_know");
    assert_eq!(home.json(&["job", "applications"]), serde_json::json!([]));
    home.run(&[&apply[..], &["--yes"]].concat()).ok();
}
