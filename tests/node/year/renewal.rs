//! Staying findable: by the button of a reminder, at every visit, and after a long absence.

use std::time::Duration;

use knackmesh_node::clock::now;

use super::{
    Association, FAITHFUL, MEMBERS, RECRUITER, TEACHER, WORK, address, browser::Browser, list, phone,
};
use crate::harness::world;

const APP: &str = "https://localhost:8443/app";
const VISIBLE: &str = "You can be found until";
const WARNING: &str = "will be deleted";
/// A nurse who ignores every e-mail for a year.
const RETURNS: usize = 5;
/// Three who come on day 0 alone. The last of them heeds the warning.
const ABSENT: [usize; 3] = [2, 3, 4];
/// A cook for whom [`Association::advance_to`] reads no e-mail.
const COOK: usize = 3;
/// It has more skills than fit on a card.
const FULL_CV: &str = "Sample CV\n\nExperience\nSoftware Developer, Sample Works, 2015 to now\n\nSkills\n\
    Python, Java, JavaScript, TypeScript, PHP, Perl, Ruby, Erlang, Elixir, Haskell, Scala, Kotlin, Swift, C++\n\
    SQL, MySQL, PostgreSQL, SQLite, MongoDB, Redis, Docker, Kubernetes, Ansible, Terraform, Jenkins, Git\n\
    Linux, React, Angular, Django, Flask, CSS, HTML, MATLAB, COBOL, Lisp, Prolog, Groovy\n";

/// A recruiter who searches for nurses on every day.
pub struct DailySearch {
    desk: Browser,
    /// The days on which the number of verified results changed, with that number.
    changes: Vec<(u32, usize)>,
}

impl Association {
    pub fn begin_daily_search(&self) {
        let desk = self.sign_in_at_work(&format!("{WORK}/find"), RECRUITER);
        self.daily_search.replace(Some(DailySearch { desk, changes: Vec::new() }));
    }

    pub fn search_for_nurses(&self) {
        let Some(DailySearch { desk, changes }) = &mut *self.daily_search.borrow_mut() else { return };
        let (day, form) = (world::day_of(now()), format!("{WORK}/find"));
        // A session lasts 30 days.
        if day.is_multiple_of(29) {
            *desk = self.sign_in_at_work(&form, RECRUITER);
        }
        let verified = desk.go(&form).fill("skill", "RN").proceed().results_with("Verified by Sample Guild");
        if changes.last().is_none_or(|(_, before)| *before != verified) {
            println!("day {day}: {verified} verified nurses");
            changes.push((day, verified));
        }
    }

    /// Days 367 to 372.
    pub fn welcome_back(&mut self) {
        self.live_until(367);
        let reminder = self.mail.read(&address(RETURNS), "cannot find you");
        self.sign_in(reminder.link("/app/"), RETURNS).sees("Not visible").proceed().sees(VISIBLE);
        self.live_until(372);
        let warning = self.mail.read(&address(ABSENT[2]), WARNING);
        self.sign_in(warning.link("/app/"), ABSENT[2]).sees("Nobody can find you");
    }

    /// Days 400 to 403.
    pub fn check_reminders_and_deletions(&self) {
        let days = |member, subject| self.days_of(&address(member), subject);
        for member in 0..MEMBERS {
            let reminders =
                ["expires soon", "has expired", "cannot find you"].map(|one| days(member, one)).concat();
            // The nurse published again on day 3.
            let expected: &[u32] = match FAITHFUL.iter().position(|one| *one == member) {
                Some(0) => &[86, 169, 252, 335],
                Some(_) => &[83, 166, 249, 332],
                None => &[83, 90, 104],
            };
            assert_eq!(reminders, expected, "member {member}");
        }
        assert_eq!(ABSENT.map(|member| days(member, WARNING)), [vec![370, 393], vec![370, 393], vec![370]]);
        assert!(FAITHFUL.into_iter().chain([RETURNS]).all(|member| days(member, WARNING).is_empty()));
        assert_eq!(self.mailboxes(), MEMBERS as u64 + 1, "with the visitor's");
        self.advance_to(403);
        assert_eq!(self.mailboxes(), 18, "of those who came after day 2");
        let reminder = self.mail.read(&address(ABSENT[2]), "cannot find you");
        self.sign_in(reminder.link("/app/"), ABSENT[2]).proceed().sees(VISIBLE);
        // Of the four nurses, one acts on her reminders, and one returns.
        assert_eq!(self.daily_search.take().expect("begun").changes, [(1, 4), (90, 1), (368, 2)]);
    }

    fn mailboxes(&self) -> u64 {
        self.hub.json(&["hub", "status"])["mailboxes"].as_u64().expect("a count")
    }

    fn visit(&self, member: usize, path: &str) -> Browser {
        self.sign_in(&format!("{APP}{path}"), member)
    }

    fn findable_on(&self, day: u32) -> u64 {
        self.advance_to(day);
        world::sleep(Duration::from_secs(60));
        self.findable()
    }
}

#[test]
#[virtual_time]
fn one_press_renews_what_she_published_for_the_period_that_she_chose() {
    let _app = phone::install_app();
    let (guild, _) = Association::found();
    let mut phone = guild.join(COOK);
    phone
        .follow("See what employers see")
        .sees("400 days after your last visit")
        .tick("30 days")
        .proceed()
        .sees(VISIBLE);
    guild.advance_to(10);
    phone.follow("See what employers see").tick("Keep the end date").proceed().sees(VISIBLE);
    phone.go(&format!("{APP}/profile")).fill("Town", "Bristol, GB").proceed().sees("Review and publish");
    drop(phone);

    guild.advance_to(24);
    let reminder = guild.mail.read(&address(COOK), "expires soon");
    // A mail scanner opens every link. She signs in, and does not press the button.
    for part in ["/app/stay", "/hide/", "/unsubscribe/"] {
        Browser::open(reminder.link(part));
    }
    guild.sign_in(reminder.link("/app/stay"), COOK).sees("for 30 days");
    assert_eq!([29, 31].map(|day| guild.findable_on(day)), [1, 0]);

    let mut phone = guild.sign_in(guild.mail.read(&address(COOK), "has expired").link("/app/stay"), COOK);
    assert!(!phone.sees("Leeds").text().contains("Bristol"));
    phone.proceed().sees(VISIBLE).follow("Review and publish").sees("employers still see it as it was");
    drop(phone);
    assert_eq!([60, 62, 160].map(|day| guild.findable_on(day)), [1, 0, 0]);
    assert_eq!(guild.days_of(&address(COOK), "cannot find you"), [75]);

    let mut phone = guild.visit(COOK, "/home");
    phone.sees("Nobody can find you").press("Stay findable").sees("Visible until");
    assert_eq!(guild.findable_on(161), 1);
}

#[test]
#[virtual_time]
fn a_visit_renews_only_by_her_choice_and_undoes_no_hiding() {
    let _app = phone::install_app();
    let (guild, _) = Association::found();
    let [chooses, hides, other] = ABSENT;
    for member in [chooses, hides] {
        guild.join(member).go(&format!("{APP}/stay")).tick("whenever I open").proceed().sees(VISIBLE);
    }
    drop(guild.join(other));
    guild.advance_to(84);
    Browser::open(guild.mail.read(&address(hides), "expires soon").link("/hide/")).proceed();
    guild.visit(hides, "/home").sees("Nobody can find you").sees("Not visible");
    for member in [chooses, other] {
        guild.visit(member, "/home").sees(VISIBLE);
    }
    assert_eq!([85, 91, 173, 175].map(|day| guild.findable_on(day)), [2, 1, 1, 0]);
    assert_eq!(ABSENT.map(|one| guild.days_of(&address(one), "has expired")), [vec![174], vec![], vec![90]]);
    guild.visit(chooses, "/home").sees("Nobody can find you");
    assert_eq!(guild.findable_on(176), 0);
}

/// She has neither published nor applied, so her mailbox lasts 120 days, like those that 0.5.0 stored.
#[test]
#[virtual_time]
fn a_member_whose_mailbox_was_closed_needs_no_invitation_and_gets_e_mails_again() {
    let _app = phone::install_app();
    let (guild, _) = Association::found();
    let mut phone = Browser::open(&crate::harness::text(&guild.hub.json(&["hub", "invite"])["link"]));
    phone
        .follow("Create my profile")
        .follow("Start without a CV")
        .fill("Job title", "cook")
        .fill("Town", "Leeds")
        .press("Continue");
    phone.sign_in(&guild.mail, &address(COOK));
    phone.keep_wishes();
    drop(phone);

    guild.advance_to(125);
    assert_eq!(guild.days_of(&address(COOK), WARNING), [90, 113]);
    assert_eq!(guild.mailboxes(), 0);
    let mut phone = guild.visit(COOK, "/home");
    assert!(!phone.text().contains("invitation"), "{}", phone.text());
    phone.follow("Review and publish").proceed().sees("Visible until");
    drop(phone);
    assert_eq!(guild.findable_on(209), 1);
    assert_eq!(guild.days_of(&address(COOK), "expires soon"), [208]);
}

const COURSE: &str = "Sample Kitchen Course";

impl Association {
    /// The school e-mails these members a certificate that is valid for a year.
    fn award_for_a_year(&self, console: &mut Browser, members: std::ops::Range<usize>) {
        let mut school = self.open_workspace(console, "Sample College", TEACHER, true);
        school.fill("Title", COURSE).fill("Skills", "use cooking techniques").fill_id("valid", "1y");
        school.attach("Upload your class list", "class.csv", &list(members));
        school.press("Preview").press("Issue ").press("Send ");
    }

    fn collect(&self, member: usize) -> Browser {
        let mut phone = self.sign_in(self.mail.read(&address(member), COURSE).link("/app/"), member);
        phone.press("Collect my certificate");
        phone
    }
}

#[test]
#[virtual_time]
fn an_unpublished_certificate_is_offered_at_a_renewal_and_its_holder_is_warned_of_its_end() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    drop(guild.join(COOK));
    guild.award_for_a_year(&mut console, COOK..COOK + 2);
    drop(guild.collect(COOK));
    guild.advance_to(95);
    let added = format!("Added: {COURSE}");
    let mut phone = guild.sign_in(guild.mail.read(&address(COOK), "has expired").link("/app/stay"), COOK);
    phone.sees(&added).sees("without these changes").press("Stay findable").sees(VISIBLE);
    phone.go(&format!("{APP}/stay")).sees(&added).follow("Review them and renew").proceed().sees(VISIBLE);
    assert!(!phone.go(&format!("{APP}/stay")).sees(COURSE).text().contains("Not published yet"));
    drop(phone);

    guild.advance_to(370);
    let warning = guild.mail.read(&address(COOK), "certificate ends soon");
    assert!((335..=337).contains(&warning.day) && warning.text.contains("Sample College"), "{warning:?}");
    // The other has not collected hers.
    assert_eq!([COOK, COOK + 1].map(|one| guild.days_of(&address(one), "ends soon").len()), [1, 0]);
}

#[test]
#[virtual_time]
fn an_app_that_stays_open_fetches_the_status_again_and_an_expired_certificate_is_called_so() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    drop(guild.join(COOK));
    guild.award_for_a_year(&mut console, COOK..COOK + 1);
    let mut phone = guild.collect(COOK);
    phone.follow("Review and publish").proceed().sees(VISIBLE);
    let recipients = || guild.sign_in_at_work(&guild.work("/recipients"), TEACHER).text();

    // A status list is valid for 180 days, and its last 14 cause a warning.
    for day in [170, 340] {
        guild.advance_to(day);
        phone.go(&format!("{APP}/stay")).proceed().sees(VISIBLE);
        let home = phone.go(&format!("{APP}/home")).text();
        assert!(!home.contains("stopped confirming"), "day {day}: {home}");
    }
    assert!(recipients().contains("Collected on"));

    guild.advance_to(370);
    phone.go(&format!("{APP}/home")).sees(&format!("No longer in your profile: {COURSE}. It has expired"));
    let page = recipients();
    assert!(page.contains("Expired on 4 January 2028") && !page.contains("Collected on"), "{page}");
}

#[test]
#[virtual_time]
fn a_skill_that_a_certificate_displaces_is_not_called_removed() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut phone = Browser::open(&crate::harness::text(&guild.hub.json(&["hub", "invite"])["link"]));
    phone.follow("Create my profile").attach("Choose my CV", "sample-cv.txt", FULL_CV).press("Read my CV");
    phone.sign_in(&guild.mail, &address(COOK));
    phone.fill("Town", "Leeds").keep_wishes().proceed().sees(VISIBLE);
    drop(phone);
    guild.award_for_a_year(&mut console, COOK..COOK + 1);
    let mut phone = guild.collect(COOK);
    for page in ["profile", "others-see", "stay"] {
        phone.go(&format!("{APP}/{page}")).sees("No room on your card: ").sees("stays in your profile");
        assert!(!phone.text().contains("Removed"), "{}", phone.text());
    }
}

#[test]
#[virtual_time]
fn an_empty_browser_reports_no_changes_that_nobody_made() {
    let _app = phone::install_app();
    let (guild, _console) = Association::found();
    guild.apply(
        &format!("Name,Email,Member type\nSample Member,{},Fellow\n", address(COOK)),
        &["--membership", "--everybody"],
    );
    world::sleep(Duration::from_secs(5));
    let mut phone = Browser::open(guild.mail.read(&address(COOK), &guild.name).link("~"));
    phone.sign_in(&guild.mail, &address(COOK));
    phone.attach("Choose my CV", "sample-cv.txt", FULL_CV).press("Read my CV");
    phone.fill("Town", "Leeds").keep_wishes().sees("do not fit on the card");
    phone.proceed().sees(VISIBLE);
    drop(phone);
    world::advance(85);
    let mut phone = guild.sign_in(guild.mail.read(&address(COOK), "expires soon").link("/app/"), COOK);
    let page = phone.sees("Member of Sample Guild (Fellow)").text();
    assert!(!page.contains("not published yet"), "{page}");
}
