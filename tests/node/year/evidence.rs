//! Work evidence from a workspace's uploads reaches phones, and is found, checked and revoked.

use super::{
    Association, RECRUITER, TEACHER, address, browser::Browser, licensing::settle, name, phone, replica,
};
use crate::harness::text;

const LOG: &str = "2024-03-04: I fitted four new tyres on the <b>van</b>. I changed the oil and the oil filter.\n\
                   2024-03-11: I replaced two tyres and balanced the wheels. I changed the coolant of the car.\n";
const GRADEBOOK: &str = "First name,Last name,Email address,Quiz 1,Quiz 2,Course total\n\
                         Sample,A,member0@example.org,9,8,17\nSample,B,member1@example.org,9,3,12\nSample,C,member2@example.org,7,7,14\n";

impl Association {
    fn upload_page(&self) -> Browser {
        self.sign_in_at_work(&self.work("/work-evidence"), TEACHER)
    }

    fn tyre_fitters(&self) -> String {
        settle();
        let mut desk = self.sign_in_at_work(&self.work("/hire/new"), RECRUITER);
        desk.fill(
            "Job advert",
            "Tyre Fitter\nLocation: Leeds, United Kingdom\n\nRequirements:\n- replace tyres\n",
        );
        desk.press("Read the advert").press("Save and find matches").text()
    }
}

#[test]
#[virtual_time]
fn a_ticked_skill_of_a_logbook_reaches_a_phone_and_is_found_until_it_is_revoked() {
    let _app = phone::install_app();
    let (mut guild, mut console) = Association::found();
    guild.open_workspace(&mut console, "Sample Garage", RECRUITER, false);
    let mut school = guild.open_workspace(&mut console, "Sample College", TEACHER, true);
    school.follow("Issue from work reports").attach("reports", "log.txt", LOG).press("Read the reports");
    school.sees("execute vehicle maintenance, beginner").sees("on the <b>van</b>");
    school
        .fill("Name", &name(0))
        .fill("E-mail", &address(0))
        .expect_refusal()
        .proceed()
        .sees("Select at least one skill");
    school.tick("replace tyres").tick("Include the quotations").proceed().press("Send ");
    let mail = guild.mail.read(&address(0), "Work evidence");
    let mut page = Browser::open(mail.link("/c/"));
    page.sees("Not revoked")
        .sees("replace tyres: 2 records on 2 days within 8 days")
        .sees("on the <b>van</b>");
    assert!(!page.text().contains("vehicle maintenance"), "it was not ticked");

    let _lost = replica::restore(&mut guild);
    let mut phone = Browser::open(mail.link("/app/"));
    phone.sign_in(&guild.mail, &address(0)).press("Collect my certificate").sees("Work evidence");
    phone.follow("Home").follow("Review and publish").follow("Start without a CV");
    phone.fill("Job title", "tyre fitter").fill("Town", "Leeds").press("Continue").keep_wishes();
    phone.fill("Invitation link", &text(&guild.hub.json(&["hub", "invite"])["link"]));
    phone.sees("(Work evidence)").proceed().sees("You can be found until");
    drop(phone);
    let found = guild.tyre_fitters();
    assert!(found.contains("Work evidence, verified by Sample College"), "{found}");

    guild.upload_page().follow("Recipients").follow(&name(0)).press("Revoke");
    let found = guild.tyre_fitters();
    assert!(!found.contains("Sample College"), "{found}");
    assert!(!Browser::open(mail.link("/c/")).text().contains("Not revoked"));
}

#[test]
#[virtual_time]
fn a_gradebook_certifies_those_who_met_the_issuers_pass_marks_once() {
    let (guild, mut console) = Association::found();
    guild.open_workspace(&mut console, "Sample College", TEACHER, true);
    let review = || {
        let mut page = guild.upload_page();
        page.attach("Results of a class", "grades.csv", GRADEBOOK).press("Read the table");
        page.expect_refusal().proceed().sees("Give at least one assessment a pass mark");
        page.fill("#skill", "Registered Nurse licence")
            .fill("#least-0", "6")
            .fill("#least-1", "6")
            .fill("#day-0", "2024-03-04");
        page.expect_refusal().proceed().sees("cannot show a licence").sees("Enter the past date of");
        page.fill("#skill", "SQL").fill("#day-1", "2024-04-08").proceed();
        page.sees("Quiz 2: 8 (threshold: at least 6)").sees("SQL, not enough yet").follow("Select all");
        page
    };
    review().proceed().sees("2 issued").press("Send ");
    let mut page = Browser::open(guild.mail.read(&address(2), "Work evidence").link("/c/"));
    assert!(!page.sees("2 of 2 results passed").text().contains("Quiz"), "nothing is quoted unasked");
    assert!(guild.mail.unread(&address(1), "Work evidence").is_none());

    review().proceed().sees("2 issued").follow(&name(0)).press("Revoke");
    review().expect_refusal().proceed().sees("has a different or revoked certificate");
}

#[test]
#[virtual_time]
fn the_order_of_day_and_month_is_taken_from_the_files_or_asked() {
    let (guild, mut console) = Association::found();
    guild.open_workspace(&mut console, "Sample College", TEACHER, true);
    let read = |second: &str| {
        let (mut page, log) = (guild.upload_page(), LOG.replace("2024-03-04", "03/04/2024"));
        page.attach("reports", "log.txt", &log.replace("2024-03-11", second)).press("Read the reports");
        page
    };
    read("03/25/2024").sees("Days with work: 2 of 22");
    read("03/11/2024")
        .sees("The day: 3 April 2024")
        .press("The month: 4 March 2024")
        .sees("Days with work: 2 of 8");
    read("2024-03-11").press("The day").sees("Days with work: 2 of 24");

    let (mut page, results) =
        (guild.upload_page(), "Date,Name,Score\n3/4/2024,Sample A,9\n3/11/2024,Sample A,8\n");
    page.attach("Results of a class", "results.csv", results).press("Read the table").press("The month");
    page.fill("#skill", "SQL").fill("#least-0", "6").proceed().sees("Days with work: 2 of 8");
}
