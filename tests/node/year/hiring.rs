//! A job that is open for ten weeks, with 14 members and a visitor as its applicants.

use std::ops::Range;

use knackmesh_protocol::time::Day;

use super::{Association, MEMBERS, RECRUITER, WORK, address, browser::Browser, name};
use crate::harness::world;

pub const APPLICANTS: Range<usize> = 6..MEMBERS;
/// She confirms no address, and never opens the app again.
const VISITOR: usize = MEMBERS;
const HIRED: usize = 8;
const STAYS: usize = 13;
const WITHDRAWS: usize = 6;
/// The cooks and the welders, who get an agency's request on day 50 and never answer it.
const IGNORING: [usize; 8] = [3, HIRED, STAYS, 18, 4, 9, 14, 19];
const TITLE: &str = "Canteen Cook";
const ADVERT: &str =
    "Canteen Cook\nLocation: Leeds, United Kingdom\n\nRequirements:\n- use cooking techniques\n";

pub fn date(day: u64) -> String {
    Day::in_utc(world::START.plus_ms(day * 86_400_000)).to_string()
}

/// Posts the job with the form's defaults, and returns the link of Apply on the board.
pub fn post(desk: &mut Browser) -> String {
    desk.fill("Job advert", ADVERT).press("Read the advert").press("Save and find matches");
    desk.follow("Post this job")
        .sees(&format!("{RECRUITER} Change it"))
        .fill("Closing date", &date(70))
        .proceed();
    let link = Browser::open("https://localhost:8443/jobs").follow(TITLE).target("Apply");
    apply_as_visitor(&link, VISITOR);
    link
}

pub fn apply_as_visitor(link: &str, visitor: usize) {
    let mut phone = Browser::open(link);
    phone.skip_sign_in();
    phone.fill("Your name", &name(visitor)).fill("E-mail or phone", &address(visitor));
    phone.attach("CV", "cv.txt", "Sample CV").proceed().sees("Your application is sent");
}

pub fn apply(phone: &mut Browser, link: &str, member: usize) {
    phone.go(link).sees("deletes your application by");
    phone.fill("Your name", &name(member)).proceed().sees("Your application is sent").sees(&address(member));
}

impl Association {
    fn messages(&self) -> Browser {
        self.sign_in_at_work(&format!("{WORK}/inbox"), RECRUITER)
    }

    pub fn opens_replies(&self) -> Browser {
        self.sign_in_at_work(self.mail.read(RECRUITER, "waits for you").link("/inbox"), RECRUITER)
    }

    pub fn opens_news(&self, member: usize) -> Browser {
        world::sleep(world::DAY / 24);
        self.sign_in(self.mail.read(&address(member), "new message").link("/app/"), member)
    }

    /// The applicants whose names the recruiter can still read.
    fn held(&self) -> Vec<usize> {
        let text = self.messages().text();
        (APPLICANTS.start..=VISITOR).filter(|one| text.contains(&format!("{} ", name(*one)))).collect()
    }

    fn visitor_reads(&self, words: &str) {
        let mail = self.mail.read(&address(VISITOR), "new message");
        assert!(mail.text.contains(words) && mail.text.contains(RECRUITER), "{mail:?}");
    }

    /// Days 12 to 70.
    pub fn fill_the_job(&mut self) {
        self.live_until(12);
        assert_eq!(self.held().len(), 15);
        let mut phone = self.sign_in("https://localhost:8443/app/seen-by", WITHDRAWS);
        phone.press("to delete my data").press("to delete my data").follow("Messages").sees("Withdrawn");
        drop(phone);

        self.live_until(50);
        let mut agency = self.open_workspace(&mut self.console(), "Sample Agency", "otto@example.org", false);
        for (title, skill) in
            [("Line Cook", "use cooking techniques"), ("Welder", "operate welding equipment")]
        {
            let advert = format!("{title}\nLocation: Leeds, United Kingdom\n\nRequirements:\n- {skill}\n");
            agency.go(&format!("{WORK}/hire/new")).fill("Job advert", &advert);
            agency.press("Read the advert").press("Save and find matches");
            for _ in 0..IGNORING.len() / 2 {
                agency
                    .follow("Jobs")
                    .follow(title)
                    .follow("Matches")
                    .press("Contact")
                    .press("Send to 1 person");
            }
        }

        self.live_until(55);
        for member in IGNORING {
            assert_eq!(self.days_of(&address(member), "has contacted you"), [50, 53], "member {member}");
        }
        let mut desk = self.messages();
        for applicant in [HIRED, VISITOR] {
            desk.follow(&name(applicant))
                .fill("Day", &date(60))
                .fill("Time", "10:00")
                .press("Send the proposal");
        }
        self.visitor_reads(&format!("invites you to an interview: {} 10:00", date(60)));
        desk.follow(&name(STAYS)).sees(&format!("For details, write to {}", address(VISITOR)));
        desk.fill("Keep until", &date(380)).press("Ask for consent");
        self.opens_news(HIRED).follow(TITLE).press("Accept this time").sees("Interview confirmed");
        self.opens_news(STAYS)
            .follow(TITLE)
            .press("Yes, keep it")
            .sees("I agree that you keep my application");

        self.live_until(60);
        self.opens_replies().follow(&name(HIRED)).sees("Interview confirmed");
        self.opens_replies().follow(&name(STAYS)).sees("I agree that you keep my application");

        self.live_until(70);
        let mut desk =
            self.sign_in_at_work(self.mail.read(RECRUITER, "closes soon").link("/ending"), RECRUITER);
        desk.sees(TITLE).follow("Jobs").follow(TITLE).follow("Position filled").tick(&name(HIRED)).proceed();
        self.visitor_reads("You were not selected");
        self.opens_news(HIRED).sees("Hired").follow("Home").sees("Hired");
        self.opens_news(STAYS).sees("Not selected");
    }

    /// Day 131. The others who were turned down open the e-mail of day 70 only now.
    pub fn read_the_decisions_late(&mut self) {
        self.live_until(131);
        for member in APPLICANTS.filter(|one| ![HIRED, STAYS, WITHDRAWS].contains(one)) {
            let mail = self.mail.read(&address(member), "new message");
            assert_eq!(mail.day, 70);
            self.sign_in(mail.link("/app/"), member).sees("Not selected");
        }
    }

    /// Days 249 to 252. The employer's 180 days began after day 70, so the deletion date is day 251.
    pub fn erase_the_applicants(&mut self) {
        self.live_until(249);
        assert_eq!(self.held(), Vec::from_iter(WITHDRAWS + 1..=VISITOR));
        // The first warning was about the ward nurse.
        let [_, warning] = [(); 2].map(|()| self.mail.read(RECRUITER, "deleted soon"));
        self.sign_in_at_work(warning.link("/inbox"), RECRUITER).sees("13 applications are deleted soon");
        self.live_until(252);
        assert_eq!(self.held(), [STAYS]);
        self.messages().follow("Jobs").follow(TITLE).sees("Hired: one person whose data has been deleted");
        assert_eq!(self.days_of(&address(HIRED), "new message"), [55, 70], "an erasure is no message");
        // She opens her last reminder late. Her mailbox has outlasted 180 idle days.
        let mut phone = self.sign_in(self.mail.read(&address(HIRED), "cannot find you").link("/app/"), HIRED);
        phone.follow("Messages").sees("Hired").follow(TITLE).sees("Ended the conversation");
    }

    /// Days 379 to 381. She has agreed to day 380.
    pub fn erase_the_last_applicant(&mut self) {
        self.live_until(379);
        assert_eq!(self.held(), [STAYS]);
        self.live_until(381);
        assert_eq!(self.held(), [0; 0]);
    }
}
