//! A member puts a marker into every field, and is erased. Every file and page of her hub, its workspaces and a partner hub
//! is then searched for them.

use std::{collections::BTreeSet, path::Path};

use serde_json::json;

use super::{integrations::System, licensing::settle, *};
use crate::{
    consent::holding,
    harness::{finish, knack},
};

const HER: usize = 1;
/// Another electrician, of whom nothing may go.
const BYSTANDER: usize = 6;
const SOURCER: &str = "otto@example.org";
const COLLEGE: &str = "Sample College";
const GUILD: &str = "Sample Guild";
const AGENCY: &str = "Sample Agency";
const CLINIC: &str = "Sample Clinic";
const ADVERT: &str =
    "Electrician\nLocation: Leeds, United Kingdom\n\nRequirements:\n- install electric switches\n";

// All are in lower case, as an index has them.
const KEYWORD: &str = "qzkeyword";
const TITLE: &str = "qztitle";
const INTRODUCTION: &str = "qzintro";
const NAME: &str = "qzapplicant";
const CONTACT: &str = "qzcontact@example.org";
const LETTER: &str = "qzletter";
const CV: &str = "qzcurriculum";
const CV_FILE: &str = "qzfile.txt";
const NOTE: &str = "qznote";
const REASON: &str = "qzreason";
const ALERT: &str = "qzalert";
const STUDENT: [&str; 2] = ["qzstudent", "qzstudent@example.org"];
const GRADUATE: [&str; 2] = ["qzgraduate", "qzgraduate@example.org"];
const LISTED: &str = "qzlisted";
/// What no register may keep.
const ERASED: [&str; 13] = [
    KEYWORD,
    TITLE,
    INTRODUCTION,
    NAME,
    CONTACT,
    LETTER,
    CV,
    CV_FILE,
    NOTE,
    REASON,
    ALERT,
    STUDENT[0],
    STUDENT[1],
];

struct Scene {
    guild: Association,
    union: Association,
    console: Browser,
    school: Browser,
    /// The employer that she applied to, the one that she declined, and the partner's.
    employers: [Browser; 3],
    phone: Browser,
    /// Those of her certificates, and the bystander's.
    check_links: [String; 3],
}

fn save_job(desk: &mut Browser) -> &mut Browser {
    desk.fill("Job advert", ADVERT).press("Read the advert").press("Save and find matches")
}

impl Scene {
    /// She enrols with other addresses than her account's.
    fn new() -> Scene {
        let (guild, mut console) = Association::found();
        let (union, mut union_console) = Association::numbered(1, "Sample Union");
        guild.partner_with(&mut console, &union, &mut union_console);
        let mut works = guild.open_workspace(&mut console, "Sample Works", RECRUITER, false);
        let mut agency = guild.open_workspace(&mut console, AGENCY, SOURCER, false);
        let mut school = guild.open_workspace(&mut console, COLLEGE, TEACHER, true);
        union_console.go(&union.work("/console"));
        let mut clinic = union.open_workspace(&mut union_console, CLINIC, RECRUITER, false);
        save_job(&mut works).follow("Post this job").proceed();
        let platform = System::of(&mut school, &["Issue certificates", "Post jobs and courses"]);
        let table = "Course,Skills,Price,Days\nSafe Wiring,install electric switches,390 EUR,4\n";
        let offer = |table: &str| {
            let courses = json!({ "file": { "text": table }, "until": hiring::date(30), "register": "https://college.example/", "enrolments": true });
            assert_eq!(platform.send("courses", Some(courses)).0, 200);
            settle();
        };
        offer(table);

        let list =
            format!("Name,Email\n{LISTED},{}\n{},{}\n", address(HER), name(BYSTANDER), address(BYSTANDER));
        guild.apply(&list, &["--licence", "forklift licence"]);
        let mut phone = guild.join(HER);
        let enrol = |phone: &mut Browser, course: &str, [name, email]: [&str; 2]| {
            phone.go(&guild.url("/app/courses")).follow(&format!("Enrol: {course}"));
            phone.fill("Your name", name).fill("Your e-mail address", email).proceed();
            settle();
        };
        enrol(&mut phone, "Safe Wiring", GRADUATE);
        let enrolment = platform.send("enrolments", None).1["enrolments"][0]["id"].clone();
        platform
            .send("results", Some(json!({ "results": [{ "enrolment": enrolment, "result": "passed" }] })));
        offer(&table.replace("Safe Wiring", "Cable Craft"));
        for _ in 0..3 {
            phone.go(&guild.url("/app/home"));
            settle();
        }
        enrol(&mut phone, "Cable Craft", STUDENT);
        phone.go(&guild.url("/app/seen-by")).sees(COLLEGE).sees("keeps you in its register");

        phone
            .go(&guild.url("/app/profile"))
            .sees("Safe Wiring")
            .fill("#new-keywords", KEYWORD)
            .fill("#new-titles", TITLE);
        phone.fill("About you", &format!("I like {INTRODUCTION} best.")).press("Save changes");
        phone.go(&guild.url("/app/others-see")).sees(KEYWORD).proceed();
        phone.follow("Home").press("E-mail me new jobs every week").follow("Edit alert");
        phone.fill("Job title or employer", ALERT).proceed();
        phone.go(&Browser::open(&guild.url("/jobs")).follow("Electrician").target("Apply"));
        phone.fill("#name", NAME).fill("#contact", CONTACT).fill("#text", LETTER).attach("CV", CV_FILE, CV);
        phone.proceed().sees("Your application is sent");
        settle();
        works.go(&guild.work("/inbox")).follow(NAME).fill("Notes", NOTE).press("Save notes");

        save_job(&mut agency).sees(INTRODUCTION).press("Contact").press("Send to 1 person");
        settle();
        phone
            .go(&guild.url("/app/inbox"))
            .follow(AGENCY)
            .fill("Your reason", REASON)
            .press("Send and decline");
        save_job(&mut clinic).sees(INTRODUCTION);
        guild.join(BYSTANDER);
        settle();
        guild.run_at(AGENCY, &["query", "electrician"]).ok();
        union.run_at(CLINIC, &["query", "electrician"]).ok();

        let link = |issuer, person: &str| {
            let rows = guild.run_at(issuer, &["issuer", "pickup", "list"]).ok().json();
            let row =
                rows.as_array().expect("rows").iter().find(|row| row["name"] == person).expect("a pickup");
            assert_eq!(row["state"], "collected");
            let link = text(&row["check"]["url"]);
            Browser::open(&link).sees(person);
            link
        };
        let check_links = [link(COLLEGE, GRADUATE[0]), link(GUILD, LISTED), link(GUILD, &name(BYSTANDER))];
        let scene =
            Scene { guild, union, console, school, employers: [works, agency, clinic], phone, check_links };
        for marker in ERASED {
            assert!(!scene.holders_of(marker).is_empty(), "`{marker}` was not planted");
        }
        assert!(scene.holders_of(KEYWORD).contains(CLINIC));
        scene
    }

    /// The workspaces whose files have a marker, and the other files that do.
    fn holders_of(&self, marker: &str) -> BTreeSet<String> {
        let mut holders = BTreeSet::new();
        for hub in [&self.guild.hub, &self.union.hub] {
            for file in holding(hub.home(), marker.as_bytes()) {
                let workspace = Path::new(&file)
                    .ancestors()
                    .find(|dir| dir.parent().is_some_and(|up| up.ends_with("workspaces")));
                holders.insert(workspace.map_or(file.clone(), |home| {
                    let asked =
                        finish(knack().arg("--home").arg(home).args(["--json", "inquiry", "organisation"]));
                    text(&asked.ok().json()["name"])
                }));
            }
            assert!(!hub.talk().contains(marker), "`{marker}` was logged");
        }
        holders
    }

    fn assert_only_the_registers_have_her(&mut self) {
        settle();
        let own_address = address(HER);
        let registered =
            [(LISTED, GUILD), (own_address.as_str(), GUILD), (GRADUATE[0], COLLEGE), (GRADUATE[1], COLLEGE)];
        let found = Vec::from_iter(ERASED.map(|marker| (marker, self.holders_of(marker))));
        assert!(found.iter().all(|(_, holders)| holders.is_empty()), "{found:#?}");
        for (marker, issuer) in registered {
            assert_eq!(self.holders_of(marker), BTreeSet::from([issuer.to_owned()]), "{marker}");
        }

        let [college, guild, others] = &self.check_links;
        for (link, name) in [(college, GRADUATE[0]), (guild, LISTED)] {
            let request = axum::http::Request::get(link).body(Vec::new()).expect("a request");
            let page = String::from_utf8_lossy(world::request(request).body()).into_owned();
            assert!(!page.contains(name) && !page.contains("Revoked"), "{page}");
        }
        Browser::open(others).sees(&name(BYSTANDER));
        for (hub, employer) in [(&self.guild, AGENCY), (&self.union, CLINIC)] {
            let kept = [1, 2]
                .map(|rank| hub.run_at(employer, &["score", "show", &rank.to_string()]).code == Some(0));
            assert_eq!(
                kept.iter().filter(|is| **is).count(),
                1,
                "the bystander stays in the last query of {employer}"
            );
        }
        let declined = self.employers[1].go(&self.guild.work("/inbox/1")).sees("Data deleted").text();
        assert!(!declined.contains("Safe Wiring") && !declined.contains("forklift"), "{declined}");

        let mut sites = [&self.guild, &self.union].map(|hub| Browser::open(&hub.url("/")));
        let issuers = [(&mut self.console, GUILD), (&mut self.school, COLLEGE)];
        let others = self.employers.iter_mut().chain(&mut sites).map(|browser| (browser, ""));
        for (browser, issuer) in issuers.into_iter().chain(others) {
            let pages = browser.crawl();
            assert!(pages.len() > 3, "{:?}", pages.keys());
            let elsewhere =
                registered.iter().filter(|(_, keeper)| *keeper != issuer).map(|(marker, _)| *marker);
            for marker in ERASED.into_iter().chain(elsewhere) {
                let has = |page: &[u8]| String::from_utf8_lossy(page).contains(marker);
                let showing =
                    Vec::from_iter(pages.iter().filter(|(_, page)| has(page)).map(|(place, _)| place));
                assert!(showing.is_empty(), "`{marker}` is on {showing:?}");
            }
        }
    }

    /// Each issuer follows its e-mail. The college deletes the entry, and the association keeps it.
    fn let_the_issuers_decide(&self) {
        world::sleep(Duration::from_secs(20 * 60));
        let asked = |to: &str| {
            let mut mails = self.guild.mail.sent().into_iter().filter(|mail| mail.to == to);
            mails
                .rfind(|mail| mail.text.contains("delete their entry"))
                .expect("an e-mail")
                .link("/recipients")
                .to_owned()
        };
        let mut school = self.guild.sign_in_at_work(&asked(TEACHER), TEACHER);
        school.follow(&format!("{}, Safe Wiring", GRADUATE[0])).press("Delete the entry");
        let mut console = self.guild.console_at(&asked(OFFICE));
        console.sees("ask you to delete").follow(&format!("{LISTED}, ")).press("Keep the entry");
        assert!(
            !console.go(&self.guild.work("/recipients")).sees(LISTED).text().contains("ask you to delete")
        );
        settle();
        assert_eq!(self.holders_of(GRADUATE[0]), BTreeSet::new());
    }
}

#[test]
#[virtual_time]
fn after_her_erasure_only_the_registers_that_the_screen_named_have_her() {
    let _app = phone::install_app();
    let mut scene = Scene::new();
    // She ignores the partner's employer.
    scene.employers[2].press("Contact").press("Send to 1 person");
    settle();
    let phone = scene.phone.go(&scene.guild.url("/app/inbox")).sees(CLINIC);
    let export = phone
        .go(&scene.guild.url("/app/seen-by"))
        .app()
        .serve(axum::http::Request::get("/my-data.zip").body(Vec::new()).expect("a request"));
    let mut archive = zip::ZipArchive::new(std::io::Cursor::new(export.into_body())).expect("an archive");
    assert!(
        std::io::read_to_string(archive.by_name("data.json").expect("data")).expect("text").contains(ALERT)
    );

    phone.follow("Erase everything").sees("the QR code on your paper").sees(AGENCY);
    let named = |phone: &Browser| {
        let stays = phone.text().split_once("What stays").expect("a section").1.to_owned();
        assert!(stays.contains(GUILD) && stays.contains(COLLEGE), "{stays}");
    };
    named(phone);
    named(phone.tick("I understand").press("Erase everything").sees("Everything is erased, except"));
    scene.assert_only_the_registers_have_her();
    scene.let_the_issuers_decide();
}

#[test]
#[virtual_time]
fn after_the_operators_erasure_only_the_registers_that_the_screen_named_have_her() {
    let _app = phone::install_app();
    let mut scene = Scene::new();
    scene
        .console
        .go(&scene.guild.work("/console/members"))
        .fill("e-mail address", &address(HER))
        .press("Find");
    scene.console.sees("QR codes on paper").sees("stays in the registers of hosted issuers");
    scene.console.tick("Erase everything").press("Decide");
    scene.assert_only_the_registers_have_her();
    scene.let_the_issuers_decide();
}

#[test]
#[virtual_time]
fn hiding_takes_her_out_of_saved_jobs_and_the_last_query_until_she_publishes_again() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut agency = guild.open_workspace(&mut console, AGENCY, SOURCER, false);
    let mut phone = guild.join(HER);
    phone.go(&guild.url("/app/profile")).fill("About you", INTRODUCTION).press("Save changes");
    phone.go(&guild.url("/app/others-see")).proceed();
    settle();
    save_job(&mut agency).sees(INTRODUCTION);
    guild.run_at(AGENCY, &["query", "electrician"]).ok();
    phone.follow("Home").press("Hide");
    world::sleep(Duration::from_secs(10));
    assert_eq!(holding(&guild.hub.home().join("workspaces"), INTRODUCTION.as_bytes()), [""; 0]);
    phone.go(&guild.url("/app/others-see")).proceed().sees("You can be found until");
    world::sleep(Duration::from_secs(20 * 60));
    agency.follow("Jobs").follow("Electrician").sees(INTRODUCTION);
}
