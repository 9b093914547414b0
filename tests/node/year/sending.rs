//! What a member and a hosted employer send each other arrives as it was sent: links, a CV, and the times of interviews.

use std::time::Duration;

use super::{Association, RECRUITER, WORK, browser::Browser, hiring, hiring::date, name, phone};
use crate::harness::world;

const COOK: usize = 3;
const HERS: &str = "https://localhost:8443/app/inbox/1";
const UPDATE: &str = "Update my calendar";

/// A hub, its recruiter's browser, and the application form on a member's phone.
fn applying() -> (Association, Browser, Browser) {
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Hospital", RECRUITER, false);
    let job = hiring::post(&mut desk);
    let mut phone = guild.join(COOK);
    phone.go(&job).fill("Your name", &name(COOK));
    (guild, desk, phone)
}

/// Lets the messages arrive, and opens the conversation on both sides.
fn catch_up(desk: &mut Browser, phone: &mut Browser) {
    for _ in 0..2 {
        world::sleep(Duration::from_secs(60));
        phone.go(HERS);
    }
    phone.go(HERS);
    desk.go(&format!("{WORK}/inbox")).follow(&name(COOK));
}

fn link(name: &str) -> String {
    format!("{:a<2000}", format!("https://{name}.example/join?context=%7b%22id%22%7d&key="))
}

#[test]
#[virtual_time]
fn a_link_of_two_thousand_bytes_can_be_tapped_wherever_it_was_written() {
    let _app = phone::install_app();
    let (_guild, mut desk, mut phone) = applying();
    let [work, call, place] = ["work", "call", "place"].map(link);
    phone.fill("#text", &format!("My work: {work}.")).proceed().sees("Your application is sent");
    catch_up(&mut desk, &mut phone);
    desk.fill("#text", &format!("Join us ({call})")).proceed();
    desk.fill("Day", &date(5)).fill("Time", "10:00").fill("Where", &place.repeat(3));
    desk.expect_refusal().press("Send the proposal");
    assert!(desk.text_of("where-fault").contains("Use at most"), "{}", desk.text());
    desk.fill("Where", &place).press("Send the proposal");
    catch_up(&mut desk, &mut phone);
    for link in [&work, &call, &place] {
        assert_eq!([&desk.target(link), &phone.target(link)], [link; 2]);
    }
    let screen = phone.text();
    assert!(screen.find("Accept this time") < screen.find("Join us"), "the open question is first: {screen}");
    assert!(phone.press("Accept this time").text_of("interview").contains(&place));
    phone.follow("Add to calendar");
    assert!(phone.text().replace(' ', "").contains(&format!("LOCATION:{place}")));
    desk.follow("Jobs").follow("Canteen Cook");
    assert_eq!(desk.target(&work), work);
}

#[test]
#[virtual_time]
fn a_cv_arrives_under_its_name_or_is_refused_and_not_kept() {
    const NAME: &str = "Lebenslauf Müller (2027) v1.2.txt";
    let _app = phone::install_app();
    let (_guild, mut desk, mut phone) = applying();
    for (file, words) in [
        ("cv.pages", "Choose a PDF, Word"),
        ("Lebenslauf Müller.heic", "JPEG or PNG"),
        ("cv", "Choose a PDF, Word"),
        ("cv 10:30.pdf", "cv 10_30.pdf"),
    ] {
        phone.attach("CV", file, "Sample CV").expect_refusal().proceed();
        assert!(phone.text_of("cv-fault").contains(words), "{}", phone.text());
    }
    let job = Browser::open("https://localhost:8443/jobs").follow("Canteen Cook").target("Apply");
    assert!(!phone.go(&job).text().contains("Attach my CV"));
    phone.fill("Your name", &name(COOK)).attach("CV", NAME, "Sample CV").proceed();
    catch_up(&mut desk, &mut phone);
    phone.sees(NAME);
    desk.sees(NAME).follow("Download CV").sees("Sample CV");
}

#[test]
#[virtual_time]
fn both_sides_are_offered_a_file_whenever_their_calendars_are_out_of_date() {
    let _app = phone::install_app();
    let (_guild, mut desk, mut phone) = applying();
    phone.proceed().sees("Your application is sent");
    let propose = |desk: &mut Browser, phone: &mut Browser, day| {
        catch_up(desk, phone);
        desk.fill("Day", &date(day)).fill("Time", "12:00").press("Send the proposal");
    };
    // The UID in both parties' files, which have these lines.
    let saved = |desk: &mut Browser, phone: &mut Browser, button, lines: [&str; 2]| {
        catch_up(desk, phone);
        let [theirs, hers] = [&mut *desk, &mut *phone].map(|party| {
            let file = party.follow(button).sees(lines[0]).sees(lines[1]).text();
            file.split(' ').find(|line| line.starts_with("UID:")).expect("a UID").to_owned()
        });
        assert_eq!(theirs, hers);
        catch_up(desk, phone);
        hers
    };
    let (desk, phone) = (&mut desk, &mut phone);
    propose(desk, phone, 5);
    catch_up(desk, phone);
    assert!(!phone.text().contains("calendar"), "nothing is agreed yet");
    phone.press("Accept this time");
    let first = saved(desk, phone, "Add to calendar", ["STATUS:CONFIRMED", "SEQUENCE:1"]);

    propose(desk, phone, 2);
    desk.press("Send the proposal");
    assert_eq!(saved(desk, phone, UPDATE, ["STATUS:TENTATIVE", "SEQUENCE:3"]), first);
    phone.sees("agreed before no longer holds").press("Accept this time");
    assert_eq!(saved(desk, phone, "Add to calendar", ["STATUS:CONFIRMED", "SEQUENCE:4"]), first);
    assert!(!phone.text().contains("no longer holds"));

    world::advance(3);
    propose(desk, phone, 9);
    catch_up(desk, phone);
    assert!(!phone.text().contains(UPDATE), "the first interview stays in her calendar");
    phone.press("Accept this time");
    let second = saved(desk, phone, "Add to calendar", ["STATUS:CONFIRMED", "METHOD:PUBLISH"]);
    assert_ne!(second, first);
    phone.press("Call it off").press("Call it off");
    assert_eq!(saved(desk, phone, UPDATE, ["METHOD:CANCEL", "ORGANIZER;CN=\"Sample Hospital\""]), second);
}
