//! A hosted employer plans its training with the courses that a school has posted at its hub. All are samples.

use std::fs;

use super::{Association, RECRUITER, TEACHER, WORK, licensing::settle};

const STAFF: &str = "Department,Job Title,Headcount\nFire,Firefighter,30\nFire,Fire Private II,45\n\
    Fire,Fire Private I,5\nFire,Fire Private (Band),2\nParks,Zone 9,4\n";
const COURSES: &str =
    "Course title,Skills,Fee,Duration\nEvacuation,evacuate people from buildings=3,£100,2 days\n";

#[test]
#[virtual_time]
fn a_workspace_settles_a_family_of_titles_and_books_a_posted_course() {
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Airport", RECRUITER, false);
    guild.open_workspace(&mut console, "Sample College", TEACHER, true);
    let courses = guild.hub.file("courses.csv");
    fs::write(&courses, COURSES).expect("written");
    guild
        .run_at(
            "Sample College",
            &["course", "publish", &courses, "--register", "https://college.example/book"],
        )
        .ok();
    settle();

    let plan = |desk: &mut super::Browser| {
        desk.go(&format!("{WORK}/organisation")).attach("One map file", "airport.csv", STAFF);
        desk.fill("Planned job title", "firefighter").fill("People needed", "90").press("Show");
    };
    plan(&mut desk);
    desk.sees("56 people have an unsettled job title").sees("The shortfall for firefighter is 8–60");
    desk.sees("34 % of the staff").sees("Evacuation (Sample College").sees("No course covers");
    desk.sees("covers 1 of ").sees("8–60 of 90 needed").sees("evacuate people from buildings (level: ");
    desk.untick("Fire Private (Band)").fill("Fire Private II: Meaning", "firefighter");
    desk.fill("Zone 9: Meaning", "No occupation").press("Save names");
    desk.sees("93 % of the staff").sees("The shortfall for firefighter is 8–10");
    plan(&mut desk);
    desk.sees("2 people have an unsettled job title");

    // The latest name and number of the same skill count, and the staff has only so many people.
    let staff = "Job Title,Skills,Headcount\nAccountant,Python,4\nAccountant,Excel,11\n";
    let courses = "Title,Skills,Price,Days\nPython,Python,£900 per group of up to 5,3\n";
    desk.go(&format!("{WORK}/organisation")).attach("One map file", "office.csv", staff);
    desk.attach("Course catalogue", "courses.csv", courses);
    desk.fill("Planned job title", "Python").fill("People needed", "10").press("Show").sees("6 of 10 needed");
    desk.fill("Planned job title", "python").fill("People needed", "12").press("Show");
    desk.sees("8 of 12 needed").sees("2 groups of up to 5").sees("No cheaper plan exists");
    assert!(!desk.text().contains("of 10 needed"), "{}", desk.text());
    desk.fill("People needed", "100")
        .press("Show")
        .sees("3 groups")
        .sees("85 of the 100 people must be hired");

    // An answer that cannot be read saves none, and stays in the form.
    let staff = "Job Title,Headcount\nZone Walker,9\nQuay Hand,5\n";
    desk.follow("Staff skills").attach("Staff table", "quay.csv", staff).press("Upload the table");
    desk.fill("Zone Walker: Meaning", "No occupation").fill("Quay Hand: Or type another", "qzqzqz");
    desk.expect_refusal().press("Save names").sees("Names to check: 2");
    desk.fill("Quay Hand: Or type another", "welder").press("Save names").sees("Names to check: 0");
    desk.press("Delete the table").sees("deleted for you and all your colleagues. People in it: 14");
    desk.press("Delete the table").sees("People in your table: 0");

    let staff = "Job Title,Where,Headcount\nFirefighter,North Apron,9\nFirefighter,South Apron,5\n";
    desk.go(&format!("{WORK}/organisation")).attach("One map file", "aprons.csv", staff).press("Show");
    desk.sees("No column of aprons.csv was recognised as departments").sees("No department");
    desk.fill("Column with the departments", "Where").press("Use this column").sees("South Apron");
    assert!(
        !desk.text().contains("No column of") && !desk.text().contains("No department"),
        "{}",
        desk.text()
    );

    // Two unticked titles of one family stay apart in the rounds that follow.
    let staff =
        "Job Title,Headcount,Status\nZone Hand I,9,On leave\nZone Hand II,5,Active\nZone Hand III,2,Active\n";
    desk.go(&format!("{WORK}/organisation")).attach("One map file", "zones.csv", staff).press("Show");
    desk.sees("Names to check: 1").sees("`on leave` was counted as current staff: line 2");
    desk.untick("Zone Hand II (5)").untick("Zone Hand III (2)").press("Save names").sees("Names to check: 3");
    desk.press("Save names").sees("Names to check: 3");
}
