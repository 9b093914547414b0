//! Whose certificate it is, on the default path: hosted workspaces, and phones whose owners press the main button.

use super::*;

#[test]
#[virtual_time]
fn a_corrected_name_reaches_the_check_link_and_the_next_reply() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Hospital", RECRUITER, false);
    let mut school = guild.open_workspace(&mut console, "Sample College", TEACHER, true);
    let class = format!("Name,Email,Date passed,CPE hours\nRay Smaple,{},2026-12-18,8\n", address(1));
    school.fill("Title", "Safe Wiring").fill("Skills", "install electric switches");
    school
        .attach("Upload your class list", "class.csv", &class)
        .press("Preview")
        .press("Issue ")
        .press("Send ");
    let certificate = guild.mail.read(&address(1), "Safe Wiring");
    let mut phone = guild.join(1);
    phone.go(certificate.link("/app/")).press("Collect my certificate").sees("Safe Wiring");
    phone.follow("Review and publish").proceed().sees("You can be found until");
    drop(phone);

    let (email, out) = (address(1), guild.hub.file("certificates"));
    let second = ["issue", "--pickup", "--name", "Ray Smaple", "--email", &email, "--out", &out];
    guild.run_at("Sample College", &[&second[..], &["--achievement", "Safe Ladders"]].concat()).ok();
    school
        .follow("Ray Smaple")
        .fill("Name", "Ray Sample")
        .press("Save the name")
        .sees("The name is corrected")
        .sees("still says Ray Smaple")
        .sees("Safe Ladders");
    school.follow("Print").sees("Ray Sample").sees("Hours: 8");
    Browser::open(certificate.link("/c/")).sees("Ray Sample").sees("Hours 8").sees("Not revoked");

    let advert =
        "Electrician\nLocation: Leeds, United Kingdom\n\nRequirements:\n- install electric switches\n";
    desk.fill("Job advert", advert).press("Read the advert").press("Save and find matches");
    desk.sees("Verified by Sample College").press("Contact").press("Send to 1 person");
    world::sleep(world::DAY / 12);
    let mut phone = guild.sign_in(guild.mail.read(&address(1), "has contacted you").link("/app/"), 1);
    phone.follow("Electrician").follow("I'm interested").sees("were issued to Ray Sample");
    phone.fill("Your name", "Ray Sample").press("Send my reply").sees("You replied");
    desk.go(guild.mail.read(RECRUITER, "waits for you").link("/inbox")).follow("Ray Sample");
    assert!(!desk.sees("Issued to Ray Sample").text().contains("differs"));
}

#[test]
#[virtual_time]
fn a_reply_under_another_name_shows_whose_licence_it_is() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Hospital", RECRUITER, false);
    let members = guild.hub.file("members.csv");
    fs::write(&members, list(0..1)).expect("written");
    guild.hub.json(&["hub", "licences", "--members", &members, "--licence", "RN", "--send"]);
    let mut stranger = guild.join(0);
    world::sleep(world::DAY / 24);

    desk.fill("Job advert", WARD_NURSE).press("Read the advert").press("Save and find matches");
    desk.follow("Post this job").proceed();
    let job = Browser::open("https://localhost:8443/jobs").follow("Ward Nurse").target("Apply");
    stranger.go(&job).fill("Your name", "Pat Other").proceed().sees("Your application is sent");
    desk.go(guild.mail.read(RECRUITER, "waits for you").link("/inbox")).follow("Pat Other");
    desk.sees("Issued to Sample A").sees("The name in this reply differs");
    assert!(!desk.text().contains("Sample Guild (confirmed by"));
    let job = desk.go(&format!("{WORK}/hire/1?tab=interested")).text();
    assert_eq!(job.matches("A certificate has another name").count(), 2, "in the row and the panel: {job}");
}

#[test]
#[virtual_time]
fn a_phone_that_saw_a_suspension_brings_the_claim_back_once_it_is_lifted() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    guild.open_workspace(&mut console, "Sample Hospital", RECRUITER, false);
    let options = ["--licence", "RN", "--complete"];
    guild.apply(&list(0..2), &options);
    guild.join(0);
    for (members, is_listed) in [(1..2, false), (0..2, true)] {
        guild.apply(&list(members), &options);
        world::advance(1);
        let home = guild.sign_in("https://localhost:8443/app/sign-in", 0).follow("Home").text();
        assert_eq!(home.contains("No longer in your profile"), !is_listed, "{home}");
        assert_eq!(home.contains("ask the school or association"), !is_listed, "{home}");
        assert_eq!(guild.verified("RN"), usize::from(is_listed));
    }
}
