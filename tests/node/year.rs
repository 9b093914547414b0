//! An association's first year, in virtual time: its hub, an employer and a school in workspaces, and 20 members with phones.
//!
//! Anybody may begin something: post a job, upload a list, ask for a partner or a key. But each reply and each renewal follows
//! from an e-mail, whose link opens in an empty browser. The command line serves only to set up, invite, restore and count.
//! On four seeded days the server's clock is wrong, and the year then goes on with a restored hub.
//! All people and organisations are samples.

mod addresses;
mod adverts;
mod alerts;
mod badges;
mod bars;
mod board;
mod browser;
mod cards;
mod checklist;
mod clock;
mod closing;
mod console;
mod conversations;
mod days;
mod devices;
mod entrance;
mod erasure;
mod evidence;
mod feeds;
mod finding;
mod first_steps;
mod first_visit;
mod following;
mod forms;
mod health;
mod hiding;
mod hiring;
mod hubs;
mod integrations;
mod job_search;
mod jumps;
mod keys;
mod licensing;
mod lifetimes;
mod lists;
mod mail;
mod many_hubs;
mod mirror;
mod moves;
mod names;
mod news;
mod one_search;
mod outbox;
mod phone;
mod planning;
mod precedence;
mod profiles;
mod projects;
mod readers;
mod register;
mod released;
mod reminders;
mod renewal;
mod replica;
mod revocation;
mod roles;
mod roll;
mod schools;
mod screening;
mod secrets;
mod sending;
mod set_up;
mod staff;
mod successors;
mod syndication;
mod three_hubs;
mod titles;
mod trends;
mod trial;
mod walk;
mod ways_in;

use std::{cell::RefCell, fs, time::Duration};

use knackmesh::{home::Home, hub_settings::HubSettings};
use knackmesh_node::clock::now;
use knackmesh_protocol::limits::HUB_BACKUPS_KEPT;

use self::{browser::Browser, mail::Relay};
use crate::harness::{Knack, text, world};

const WORK: &str = "https://work.localhost:8443";
const OFFICE: &str = "office@guild.example";
const RECRUITER: &str = "marta@example.org";
const TEACHER: &str = "sven@example.org";
const TRADES: [&str; 5] = ["nurse", "electrician", "accountant", "cook", "welder"];
const MEMBERS: usize = 20;
/// The members who act on every reminder: a nurse and an electrician. The others let their profiles end.
const FAITHFUL: [usize; 2] = [0, 1];
const WARD_NURSE: &str = "Ward Nurse\nLocation: Leeds, United Kingdom\n\nRequirements:\n- Registered Nurse licence\n- carry out wound care\n";
const NURSES_EVIDENCE: [&str; 2] = ["Verified by Sample Guild", "Verified by Sample College"];

fn name(member: usize) -> String {
    format!("Sample {}", char::from(b'A' + member as u8))
}

fn address(member: usize) -> String {
    format!("member{member}@example.org")
}

fn list(members: impl Iterator<Item = usize>) -> String {
    members.fold("Name,Email\n".to_owned(), |rows, member| {
        format!("{rows}{},{}\n", name(member), address(member))
    })
}

struct Association {
    number: u16,
    name: String,
    hub: Knack,
    mail: Relay,
    /// The key of the operator's authenticator app.
    authenticator: String,
    daily_search: RefCell<Option<renewal::DailySearch>>,
    jumps: jumps::Jumps,
}

impl Association {
    /// A running hub, and its operator's console.
    fn found() -> (Association, Browser) {
        Association::numbered(0, "Sample Guild")
    }

    fn open_workspace(
        &self,
        console: &mut Browser,
        organisation: &str,
        owner: &str,
        is_school: bool,
    ) -> Browser {
        console.follow("Invitations").fill("Organisation’s name", organisation);
        console.fill("It is", if is_school { "school" } else { "employer" });
        let mut page = Browser::open(&console.press("Make its link").link_in("new-link"));
        page.fill("Organisation name", organisation)
            .fill("Work e-mail", owner)
            .fill("Your name", "Sample Owner");
        page.press(if is_school { "Issue certificates" } else { "Hire people" });
        page.fill("Code", self.mail.read(owner, "sign-in code").code()).press("Continue");
        page
    }

    fn sign_in_at_work(&self, link: &str, address: &str) -> Browser {
        let mut page = Browser::open(link);
        page.fill("mail", address).proceed();
        page.fill("Code", self.mail.read(address, "sign-in code").code()).press("Continue");
        page
    }

    fn sign_in(&self, link: &str, member: usize) -> Browser {
        let mut phone = Browser::open(link);
        phone.fill("Your e-mail address", &address(member)).press("Send me a code");
        self.enter_code(&mut phone, member);
        phone
    }

    fn enter_code(&self, phone: &mut Browser, member: usize) {
        phone.fill("Code from the e-mail", self.mail.read(&address(member), "code").code()).proceed();
    }

    /// Whoever is on a list comes by its e-mail, and everybody else by an invitation.
    fn join(&self, member: usize) -> Browser {
        let trade = TRADES[member % TRADES.len()];
        let describe = |phone: &mut Browser| {
            phone
                .follow("Start without a CV")
                .fill("Job title", trade)
                .fill("Town", "Leeds")
                .press("Continue");
        };
        world::sleep(Duration::from_secs(5));
        if let Some(confirmation) = self.mail.unread(&address(member), &self.name) {
            let mut phone = Browser::open(confirmation.link("~"));
            phone.sign_in(&self.mail, &address(member));
            // Somebody who has an account already is asked before the certificate is added to it.
            if phone.text().contains("Collect my certificate") {
                phone.press("Collect my certificate").follow("Home").follow("Review and publish");
            }
            describe(&mut phone);
            phone.keep_wishes().proceed().sees("You can be found until");
            phone
        } else {
            let mut phone = Browser::open(&text(&self.hub.json(&["hub", "invite"])["link"]));
            describe(phone.follow("Create my profile"));
            phone.sign_in(&self.mail, &address(member)).keep_wishes().proceed();
            phone.sees("You can be found until");
            phone
        }
    }

    /// Lets the days pass until `day`. Members read their e-mail once a day.
    fn advance_to(&self, day: u32) {
        while world::day_of(now()) < day {
            world::advance(1);
            self.begin_the_day();
        }
    }

    fn begin_the_day(&self) {
        self.search_for_nurses();
        for member in FAITHFUL {
            if let Some(reminder) = self.mail.unread(&address(member), "expires soon") {
                self.sign_in(reminder.link("/app/"), member).proceed().sees("You can be found until");
            }
        }
    }

    /// The recruiter searches with an advert, contacts the best match, and hires that member of `hers` after the reply.
    fn hire(&self, advert: &str, member: usize, hers: &Association, evidence: &[&str]) {
        let title = advert.lines().next().expect("a title");
        let mut desk = self.sign_in_at_work(&self.work("/hire/new"), RECRUITER);
        desk.fill("Job advert", advert).press("Read the advert").press("Save and find matches");
        for words in evidence {
            desk.sees(words);
        }
        desk.press("Contact").press("Send to 1 person");

        world::sleep(Duration::from_secs(3600));
        let mut phone =
            hers.sign_in(hers.mail.read(&address(member), "has contacted you").link("/app/"), member);
        phone.follow(title).follow("I'm interested").fill("Your name", &name(member));
        phone.attach("CV", "cv.txt", "Sample CV").press("Send my reply").sees("You replied");

        drop(phone);
        // A workspace asks another hub for replies every five minutes.
        world::sleep(Duration::from_secs(5 * 60));
        let mut desk = self.opens_replies();
        desk.follow(&name(member)).sees("Download CV").follow("Jobs").follow(title).follow("Position filled");
        desk.tick(&name(member)).proceed().sees(&format!("Hired: {}", name(member)));
        hers.opens_news(member).follow(title).sees("Hired");
    }

    fn findable(&self) -> u64 {
        self.hub.profiles()
    }

    fn days_of(&self, to: &str, subject: &str) -> Vec<u32> {
        let sent = self.mail.sent().into_iter();
        sent.filter(|mail| mail.to == to && mail.subject.contains(subject)).map(|mail| mail.day).collect()
    }
}

#[test]
#[virtual_time]
fn an_associations_first_year() {
    let _app = phone::install_app();
    let (mut guild, mut console) = Association::found();
    let replica = guild.hub.file("backups");
    guild.plan_jumps();
    guild.confirm_the_members(&mut console);
    let mut desk = guild.open_workspace(&mut console, "Sample Hospital", RECRUITER, false);
    let mut school = guild.open_workspace(&mut console, "Sample College", TEACHER, true);
    console.follow("Overview").sees("Employers: 1 · Schools: 1");
    let job = hiring::post(&mut desk);
    for member in 0..MEMBERS {
        let mut phone = guild.join(member);
        if hiring::APPLICANTS.contains(&member) {
            hiring::apply(&mut phone, &job, member);
        }
    }

    guild.begin_daily_search();
    guild.live_until(3);
    // One e-mail for the first applicant, and one for all of the next quarter of an hour.
    for applicant in [MEMBERS, MEMBERS - 1] {
        guild.opens_replies().sees(&name(applicant));
    }
    assert_eq!(guild.findable(), 20);
    let check_links = guild.certify_the_class(&mut school);

    guild.live_until(10);
    guild.hire(WARD_NURSE, 0, &guild, &NURSES_EVIDENCE);

    guild.upload_the_second_list(&mut console);
    guild.fill_the_job();

    guild.live_until(100);
    assert_eq!(guild.findable(), 2, "only those who renewed");
    // The session has ended.
    desk.follow("Jobs").sees("Sign in");
    guild.read_the_decisions_late();

    // The electrician has just renewed, so only the journal knows of that.
    guild.live_until(166);
    guild.restore_from_the_replica();

    guild.live_until(170);
    let mut union = guild.gain_a_partner();
    union.hire(&WARD_NURSE.replace("Ward", "Night"), 0, &guild, &NURSES_EVIDENCE);
    guild.replace_the_schools_key(&union, &check_links);
    // Connected hubs talk every two minutes, so the partner's server is off until day 400.
    union.hub.stop();

    guild.erase_the_applicants();
    guild.renew_the_nurses();
    guild.welcome_back();
    guild.erase_the_last_applicant();
    guild.upload_late();

    guild.live_until(400);
    assert_eq!(guild.findable(), 3);
    guild.hire(
        "Electrician\nLocation: Leeds, United Kingdom\n\nRequirements:\n- install electric switches\n",
        1,
        &guild,
        &[],
    );
    union.resume();
    world::sleep(Duration::from_secs(15 * 60));
    guild.check_the_certificates(&union, &check_links);
    assert_eq!(union.verified("RN"), 2);
    union.end();

    let names = fs::read_dir(replica).expect("a folder").flatten().map(|file| file.file_name());
    let backups =
        Vec::from_iter(names.flat_map(|name| name.into_string()).filter(|name| name.ends_with(".age")));
    let yesterday = now().minus_ms(world::DAY.as_millis() as u64).to_rfc3339_seconds();
    assert!(backups.iter().any(|name| name.contains(&yesterday[..10])), "{backups:?}");
    assert_eq!(backups.len(), HUB_BACKUPS_KEPT);
    guild.check_reminders_and_deletions();
    // Erasures are due on days 221, 251 and 380. The daily duty warns of them.
    assert_eq!(guild.days_of(RECRUITER, "deleted soon"), [207, 237, 366]);
    assert_eq!(guild.days_of(RECRUITER, "closes soon"), [66]);
    // An applicant withdraws on day 12.
    assert_eq!(guild.days_of(RECRUITER, "waits for you"), [0, 0, 10, 12, 55, 55, 400]);
    assert_eq!(guild.days_of(OFFICE, "partner"), [170, 171, 401], "its request, and each outage");
    assert_eq!(guild.mail.sent().len(), 284, "no e-mail is sent twice");
    assert!(guild.jumps.are_over());

    guild.hub.stop();
    crate::harness::records::assert_declared(guild.hub.home());
}
