//! The rows of the table of lifetimes. Every e-mail opens in an empty browser.

use axum::http::Request;
use knackmesh_client::lifetimes::last_day;
use knackmesh_node::language::Language;

use super::{mail::Mail, *};
use crate::badge_site::{BadgeSite, SITE};

const HUB: &str = "https://localhost:8443";
const HOUR: Duration = Duration::from_secs(3600);
const NURSE: &str = "Registered Nurse licence (RN)";
const COOK: &str =
    "Canteen Cook\nLocation: Leeds, United Kingdom\n\nRequirements:\n- use cooking techniques\n";

fn wait_for(day: u32) {
    world::advance(day - world::day_of(now()));
}

fn date(day: u32) -> String {
    last_day(Language::English, world::START.plus_ms(u64::from(day) * 86_400_000))
}

fn status(link: &str, token: &str) -> u16 {
    let request = Request::get(link).header("authorization", format!("Bearer {token}"));
    world::request(request.body(Vec::new()).expect("a request")).status().as_u16()
}

/// An organisation with a node of its own, which is stopped.
fn own_home(contact: &str) -> Knack {
    let home = Knack::local("own");
    home.json(&["inquiry", "organisation", "--name", "Example Clinic", "--contact", contact]);
    home
}

fn run_for(home: &mut Knack, time: Duration) {
    home.up(&[]);
    world::sleep(time);
    home.stop();
}

impl Association {
    /// Waits for the one warning about something whose last day is `end`, which comes on `day`.
    #[track_caller]
    fn warning(&self, to: &str, subject: &str, (day, end): (u32, u32)) -> Mail {
        wait_for(day + 2);
        let mail = self.mail.read(to, subject);
        assert!(mail.day == day && mail.text.contains(&date(end)), "{mail:?}");
        assert!(self.mail.unread(to, subject).is_none(), "a second e-mail");
        mail
    }

    fn desk_at(&self, path: &str) -> Browser {
        self.sign_in_at_work(&format!("{WORK}{path}"), RECRUITER)
    }

    fn award_to(&self, member: usize) -> Mail {
        let mut school = self.sign_in_at_work(&format!("{WORK}/certificates/new"), TEACHER);
        school.fill("Title", "Modern Wound Care").fill("Skills", "wound care");
        school.attach("Upload your class list", "class.csv", &list(member..=member)).press("Preview");
        school.press("Issue ").press("Send ");
        self.mail.read(&address(member), "Modern Wound Care")
    }

    /// Lets the days pass while the hub is off.
    fn skip_to(&mut self, day: u32) {
        self.hub.stop();
        wait_for(day);
        self.hub.json(&["node", "confirm-clock"]);
        self.hub.up(&[]);
    }
}

#[test]
#[virtual_time]
fn a_job_a_portfolio_and_an_employers_address_are_renewed_for_400_days() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Works", RECRUITER, false);
    desk.fill("Job advert", COOK).press("Read the advert").press("Save and find matches");
    desk.follow("Post this job").proceed();
    let job = Browser::open(&format!("{HUB}/jobs")).target("Canteen Cook");
    let share = |member| {
        let mut phone = guild.join(member);
        phone.go(&format!("{HUB}/app/portfolio")).fill("Your name", &name(member)).press("Create portfolio");
        phone.text().split(' ').find(|word| word.contains("/c/")).expect("a link").to_owned()
    };
    let [kept, ignored] = [3, 4].map(share);
    let (mut employer, mut guest) = (own_home(TEACHER), own_home(&address(0)));
    let invitation = text(&guild.hub.json(&["hub", "invite", "--employer"])["link"]);
    employer.json(&["hub", "join", &invitation, "--mail", TEACHER]);
    employer.json(&["hub", "confirm", guild.mail.read(TEACHER, "code").code()]);
    guest.json(&["join", HUB]);
    let midwife = guild.with_word("zorvex");

    for day in 1..=400 {
        wait_for(day);
        if let Some(mail) = guild.mail.unread(RECRUITER, "closes soon") {
            assert!(
                mail.text.contains(&format!("“Canteen Cook” is open until {}", date(day + 3))),
                "{mail:?}"
            );
            guild.sign_in_at_work(mail.link("/ending"), RECRUITER).proceed().sees(&date(day + 30));
        }
        if let Some(mail) = guild.mail.unread(&address(3), "portfolio link") {
            assert!(mail.text.contains(&date(day + 6)), "{mail:?}");
            guild.sign_in(mail.link("/ending"), 3).proceed().sees(&date(day + 90));
        }
        if day % 70 == 0 {
            let client = knackmesh::Client::open(midwife.home()).expect("a home");
            assert!(world::block_on(client.publication().renew()).expect("renewed"));
        }
        if day % 100 == 0 {
            run_for(&mut employer, HOUR / 60);
        }
        if day % 20 == 0 {
            assert_eq!(
                [&kept, &ignored].map(|link| status(link, "")),
                [200, if day < 90 { 200 } else { 404 }]
            );
            Browser::open(&job).sees("use cooking techniques").sees("Confirmed by Sample Guild");
        }
    }

    assert_eq!(guild.found_by_word("Sample Works", "zorvex"), [midwife.view()]);

    // The visits of the employer's node have kept its address.
    let advert = employer.file("advert.txt");
    fs::write(&advert, WARD_NURSE).expect("written");
    employer.json(&["job", "publish", &advert, "--until", &hiring::date(420)]);
    guest.up(&[]);
    world::sleep(HOUR / 6);
    guest.json(&["job", "apply", "Ward Nurse", "--send", "--name", "Ada", "--contact", &address(0)]);
    world::sleep(HOUR / 6);
    guest.stop();
    guild.mail.read(TEACHER, "News from candidates");

    // Posting it again keeps the renewed date. Nobody acts on the last warning.
    guild.desk_at("/hire/1/post").proceed();
    wait_for(410);
    assert!(!Browser::open(&format!("{HUB}/jobs")).text().contains("Canteen Cook"));
    assert_eq!(guild.days_of(RECRUITER, "closes soon"), Vec::from_iter((26..=404).step_by(27)));
    assert_eq!(guild.days_of(&address(3), "portfolio link"), [83, 167, 251, 335]);
    assert_eq!(guild.days_of(&address(4), "portfolio link"), [83]);
}

#[test]
#[virtual_time]
fn both_are_told_of_a_licence_that_is_confirmed_for_45_days_and_either_renews_it() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let ask = |phone: &mut Browser, case: &str| {
        phone.fill("Name on the licence", &name(0)).fill("Licence number", "RN 4711").proceed();
        guild.hub.json(&["hub", "licences", case, "--confirm", "person", "--for", "45d"]);
        guild.sign_in(&format!("{HUB}/app/home"), 0).sees("has confirmed your licence");
    };
    ask(guild.join(0).go(&format!("{HUB}/app/licence")).fill("Licence", NURSE), "1");
    wait_for(10);
    console.go(&format!("{WORK}/ending")).sees("Nothing ends soon");

    let notice = guild.warning(OFFICE, "Licence confirmations", (16, 45));
    assert!(!notice.text.contains(&name(0)), "{notice:?}");
    console.go(notice.link("/console")).follow("See what ends soon").sees(&name(0));
    let mail = guild.warning(&address(0), "renew your confirmation", (16, 45));
    ask(guild.sign_in(mail.link("/ending"), 0).sees(&date(45)).proceed(), "2");
    console.go(&format!("{WORK}/ending")).sees("Nothing ends soon");

    guild.warning(OFFICE, "Licence confirmations", (34, 63));
    guild.warning(&address(0), "renew your confirmation", (34, 63));
    wait_for(46);
    let counts = guild.apply(&list(0..1), &["--licence", "RN", "--same", "2"]);
    assert!(counts["new"].is_null() && counts["unsure"].is_null(), "{counts}");
    wait_for(47);
    guild.sign_in(&format!("{HUB}/app/home"), 0).go(&format!("{HUB}/app/ending")).sees("Nothing ends soon");
}

#[test]
#[virtual_time]
fn each_licence_request_and_each_move_has_one_warning_also_across_a_restart() {
    let (mut guild, mut console) = Association::found();
    guild.open_workspace(&mut console, "Sample Works", RECRUITER, false);
    guild.desk_at("/account").press("Stop these e-mails");
    for start in [0, 400] {
        guild.skip_to(start);
        let member = own_home(&address(0));
        member.json(&["hub", "use", &text(&guild.hub.json(&["hub", "invite"])["link"])]);
        member.json(&["hub", "confirm-licence", "RN", "--name", &name(0), "--number", "4711"]);
        guild.desk_at("/workspace").press("Pause and begin the move");
        guild.skip_to(start);
        wait_for(start + 12);
        guild.skip_to(start + 12);
        guild.warning(OFFICE, "lapse soon", (start + 11, start + 14)).link("/console/licences");
        let mail = guild.mail.read(RECRUITER, "still paused");
        assert!(mail.day == start + 7 && guild.mail.unread(RECRUITER, "still paused").is_none(), "{mail:?}");
        guild.sign_in_at_work(mail.link("/workspace"), RECRUITER).press("Resume it here");
    }
}

#[test]
#[virtual_time]
fn owners_are_warned_of_the_verification_file_that_their_website_has() {
    let (site, (mut guild, mut console)) = (BadgeSite::start(), Association::found());
    let mut desk = guild.open_workspace(&mut console, "Sample Works", RECRUITER, false);
    desk.go(&format!("{WORK}/our-organisation")).fill("Website", SITE).proceed();
    for start in [0, 337] {
        let file = desk.follow("Download the verification file").text();
        site.serve(&format!("{SITE}/.well-known/did-configuration.json"), 200, &file);
        guild.skip_to(start + 333);
        // This one is never published.
        guild.desk_at("/our-organisation").follow("Download the verification file");
        let mail = guild.warning(RECRUITER, "new verification file", (start + 335, start + 365));
        desk = guild.sign_in_at_work(mail.link("/our-organisation"), RECRUITER);
    }
}

#[test]
#[virtual_time]
fn check_links_outlast_ten_years_with_one_press() {
    let (mut guild, mut console) = Association::found();
    guild.open_workspace(&mut console, "Sample College", TEACHER, true);
    let certificate = guild.award_to(0);
    for start in [0, 3625] {
        guild.skip_to(start + 3621);
        let mail = guild.warning(TEACHER, "Check links", (start + 3623, start + 3652));
        guild.sign_in_at_work(mail.link("/ending"), TEACHER).proceed().sees("Renewed until");
        Browser::open(certificate.link("/c/")).sees("Modern Wound Care").sees("Not revoked");
    }
    assert_eq!(guild.days_of(TEACHER, "stop verifying"), [0; 0]);
}

#[test]
#[virtual_time]
fn an_expired_link_to_a_certificate_sends_one_new_link() {
    let _app = phone::install_app();
    let (mut guild, mut console) = Association::found();
    guild.open_workspace(&mut console, "Sample College", TEACHER, true);
    let mut mail = guild.award_to(0);
    for day in [31, 400] {
        guild.skip_to(day);
        for (member, answer) in [(0, "look for a new e-mail"), (1, "replaced")] {
            guild.sign_in(mail.link("/app/"), member).expect_refusal().proceed().sees(answer);
        }
        mail = guild.mail.read(&address(0), "Modern Wound Care");
    }
    guild.sign_in(mail.link("/app/"), 0).proceed().sees("Modern Wound Care");
    assert_eq!(guild.days_of(&address(0), "Modern Wound Care"), [0, 31, 400]);
}

#[test]
#[virtual_time]
fn a_member_who_opens_her_invitation_late_learns_whom_to_ask_and_gets_a_new_one() {
    let _app = phone::install_app();
    let (guild, _) = Association::found();
    guild.apply(&list(1..2), &["--membership"]);
    let first = guild.mail.read(&address(1), "Member of");
    wait_for(31);
    let mut phone = Browser::open(first.link("~"));
    phone.fill("Your e-mail address", &address(1)).proceed();
    phone.fill("Code from the e-mail", guild.mail.read(&address(1), "sign-in code").code());
    phone.expect_refusal().proceed().sees(&format!("write to {OFFICE}"));
    phone.expect_refusal().proceed().sees("look for a new e-mail");
    drop(phone);
    guild.join(1);
}

#[test]
#[virtual_time]
fn a_school_hears_once_of_each_outage_of_its_status_lists() {
    let (mut guild, _) = Association::found();
    let mut school = own_home(TEACHER);
    school.json(&["hub", "use", &text(&guild.hub.json(&["hub", "invite"])["link"])]);
    let (out, email) = (school.file("out"), address(0));
    school.json(&[
        "issue", "--pickup", "--name", "Ada", "--email", &email, "--skill", "rust", "--level", "3", "--out",
        &out,
    ]);
    school.json(&["issuer", "pickup", "send", "--smtp", &guild.mail.url, "--from", TEACHER]);
    for start in [0, 400] {
        wait_for(start);
        run_for(&mut school, HOUR / 12);
        guild.hub.stop();
        for day in [4, 5] {
            wait_for(start + day);
            run_for(&mut school, HOUR * 11 / 10);
        }
        guild.warning(TEACHER, "stop verifying", (start + 4, start + 180));
        wait_for(start.max(393) + 7);
        guild.hub.up(&[]);
    }
}

#[test]
#[virtual_time]
fn invitations_and_sessions_end_and_a_token_shows_its_last_use() {
    let (mut guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Works", RECRUITER, false);
    desk.go(&format!("{WORK}/account/tokens")).fill("What it is for", "Reports").proceed();
    let token = desk.sees("No use recorded").text_of("token");
    for start in [0, 400] {
        guild.skip_to(start);
        assert_eq!(status(&format!("{WORK}/api/v1/saved-jobs"), &token), 200);
        let employer = text(&guild.hub.json(&["hub", "invite", "--employer"])["link"]);
        let (mut busy, mut idle) = (guild.desk_at("/team"), guild.desk_at("/hire"));
        busy.fill("mail", TEACHER).tick("Recruiter").press("Invite");
        let colleague = guild.mail.read(TEACHER, "Sample Works");
        for day in [10, 20, 29] {
            guild.skip_to(start + day);
            busy.follow("Jobs").sees("Sign out");
        }
        idle.follow("Jobs").sees("Sign in");
        guild.skip_to(start + 31);
        busy.follow("Jobs").sees("Sign in");
        idle.expect_refusal().go(colleague.link("/invitation")).sees(&format!("write to {RECRUITER}"));
        Browser::open(&employer).expect_refusal().press("Hire people").sees(&format!("write to {OFFICE}"));
        guild.desk_at("/account/tokens").sees(&format!("Last used {}", date(start)));
    }
}

#[test]
#[virtual_time]
fn an_unanswered_request_ends_for_both_sides() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Works", RECRUITER, false);
    for cook in [3, 8] {
        guild.join(cook);
    }
    desk.fill("Job advert", COOK).press("Read the advert").press("Save and find matches");
    for _ in 0..2 {
        desk.go(&format!("{WORK}/hire/1")).press("Contact").press("Send to 1 person");
    }
    let can_accept = |day| {
        wait_for(day);
        let mut phone = guild.sign_in(&format!("{HUB}/app/inbox"), 3);
        phone.go(&format!("{HUB}/app/inbox/1")).sees("Canteen Cook").text().contains("I'm interested")
    };
    assert_eq!([1, 36, 38].map(can_accept), [true, true, false]);
    // The employer must not learn who has read it.
    guild
        .desk_at("/inbox")
        .sees("No reply in time")
        .sees("Not delivered 0")
        .sees("use cooking techniques Sent");
}

#[test]
#[virtual_time]
fn a_reply_does_not_read_as_lost_after_its_receipt_has_expired() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Works", RECRUITER, false);
    guild.join(3);
    desk.fill("Job advert", COOK).press("Read the advert").press("Save and find matches");
    desk.press("Contact").press("Send to 1 person");
    world::sleep(HOUR);
    let mut phone = guild.sign_in(guild.mail.read(&address(3), "has contacted you").link("/app/"), 3);
    phone.follow("Canteen Cook").follow("I'm interested").fill("Your name", &name(3));
    phone.attach("CV", "cv.txt", "Sample CV").press("Send my reply").sees("You replied");
    drop(phone);

    wait_for(20);
    let mut desk = guild.opens_replies();
    desk.follow(&name(3)).sees("Download CV").follow("Jobs").follow("Canteen Cook").follow("Position filled");
    desk.tick(&name(3)).proceed();
    wait_for(35);
    let mut phone = guild.opens_news(3);
    for text in [phone.sees("Hired").text(), phone.follow("Canteen Cook").sees("Delivered").text()] {
        assert!(!text.contains("Not delivered") && !text.contains("did not arrive"), "{text}");
    }
}

#[test]
#[virtual_time]
fn the_operator_keeps_a_job_open_that_she_posted_for_an_employer() {
    let (guild, mut console) = Association::found();
    let advert = guild.hub.file("advert.txt");
    fs::write(&advert, COOK).expect("written");
    guild.hub.json(&[
        "hub",
        "post",
        &advert,
        "--employer",
        "Sample Foods",
        "--apply",
        "https://foods.example/1",
    ]);
    for day in [10, 20] {
        wait_for(day);
        console.follow("Overview");
    }
    console.go(guild.warning(OFFICE, "closes soon", (26, 30)).link("/ending")).proceed().sees(&date(58));
    guild.warning(OFFICE, "closes soon", (54, 58));
    Browser::open(&format!("{HUB}/jobs")).sees("Canteen Cook");
}
