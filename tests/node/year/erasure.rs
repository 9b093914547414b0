//! A member puts a marker into every field, and is erased. Every file and page of her hub, its workspaces and a partner hub
//! is then searched for them, and so is all that their storage keys decrypt.

use std::{
    collections::BTreeSet,
    path::{Path, PathBuf},
};

use axum::http::Request;
use serde_json::json;

use super::{integrations::System, licensing::settle, *};
use crate::{
    consent::holding,
    harness::{finish, knack, until, visitor::Visitor},
};

const HER: usize = 1;
/// Another electrician, of whom nothing may go.
const BYSTANDER: usize = 6;
const SOURCER: &str = "otto@example.org";
const COLLEGE: &str = "Sample College";
const GUILD: &str = "Sample Guild";
const AGENCY: &str = "Sample Agency";
const SPONSOR: &str = "Sample Grid";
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
const TEAMMATE: &str = "qzteammate";
/// In her list for a staff map, which only she can link to herself.
const COUNTED: &str = "qzcounted";
const PORTFOLIO: [&str; 2] = ["qzportfolio", "qznarrative"];
const LICENCE: [&str; 2] = ["qzlicensee", "qznumber7"];
/// How her profile, and an inquiry about it, name her certificate.
const CLAIM: &str = "urn:knackmesh:credential:safe-wiring";
const PHOTO: &[u8] = include_bytes!("../../../src/web/icon-192.png");
/// What is stored encrypted, and shows only on pages.
const SEALED: [&str; 4] = [PORTFOLIO[0], PORTFOLIO[1], LICENCE[0], LICENCE[1]];
/// What no register may keep.
const ERASED: [&str; 15] = [
    TEAMMATE,
    COUNTED,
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
    /// The employer that she applied to, the one that she declined, the partner's, and her project's sponsor.
    employers: [Browser; 4],
    phone: Browser,
    /// Those of her certificates and her portfolio, and the bystander's.
    check_links: [String; 4],
    /// Her licence request's photo at the console.
    photo: String,
    did: String,
    is_awarded: bool,
}

fn save_job(desk: &mut Browser) -> &mut Browser {
    desk.fill("Job advert", ADVERT).press("Read the advert").press("Save and find matches")
}

pub(super) fn files_below(dir: &Path) -> Vec<PathBuf> {
    let paths = fs::read_dir(dir).into_iter().flatten().flatten().map(|entry| entry.path());
    let files = paths.flat_map(|path| if path.is_dir() { files_below(&path) } else { vec![path] });
    files.filter(|path| path.is_file()).collect()
}

fn found_in(bytes: &[u8], markers: &[&str]) -> std::vec::IntoIter<String> {
    let text = String::from_utf8_lossy(bytes);
    Vec::from_iter(markers.iter().filter(|marker| text.contains(**marker)).map(|marker| (*marker).to_owned()))
        .into_iter()
}

fn organisation_at(home: &Path) -> String {
    let asked = finish(knack().arg("--home").arg(home).args(["--json", "inquiry", "organisation"]));
    text(&asked.ok().json()["name"])
}

/// She gets a position in a project, and is counted in its sponsor's staff map.
fn work_for(guild: &Association, sponsor: &mut Browser, phone: &mut Browser) {
    sponsor.follow("Projects").follow("New project").fill("Project title", "Substation");
    sponsor
        .fill_id("name-0", "Lead")
        .fill_id("gains-0", "lead a team")
        .fill_id("certificates-0", "Safe Wiring");
    sponsor.press("Add another position").tick(COLLEGE).proceed().sees("Looking for people");
    sponsor.follow("Search").fill("Job title or skills", "electrician").press("Search");
    sponsor.tick("Select").press("Contact");
    sponsor.fill("Job title", "Helper").fill("Invite to a project", "Substation").proceed();
    settle();
    let listed = phone.go(&guild.url("/app/inbox")).text_of("inquiries");
    assert!(!listed.contains("@12D3"), "an invitation's code is no message: {listed}");
    phone.follow("Helper").follow("I'm interested");
    phone.fill("Your name", TEAMMATE).proceed().sees("Other applicants see nothing of you");
    phone.proceed().sees("You have applied");
    settle();
    sponsor.follow("Projects").follow("Substation").sees(TEAMMATE).proceed().sees("Fully staffed");

    phone.go(&sponsor.follow("Staff skills").link_in("staff-link")).fill("Add a certificate", COUNTED);
    phone.press("Add to the list").proceed().sees("You are counted until");
}

/// Returns the link.
fn share_portfolio(guild: &Association, phone: &mut Browser) -> String {
    phone.go(&guild.url("/app/portfolio")).fill("Your name", PORTFOLIO[0]);
    let page = phone.fill("In your own words", PORTFOLIO[1]).press("Create portfolio").text();
    let link = page.split(' ').find(|word| word.contains("/c/")).expect("a link");
    settle();
    Browser::open(link).sees(PORTFOLIO[0]).sees(PORTFOLIO[1]);
    link.to_owned()
}

/// Returns where the console shows the photo.
fn ask_for_licence(guild: &Association, console: &mut Browser, phone: &mut Browser) -> String {
    phone.go(&guild.url("/app/licence")).fill("Licence", "Forklift");
    phone.fill("Name on the licence", LICENCE[0]).fill("Licence number", LICENCE[1]);
    phone.attach_picture("Photo or digital certificate", "licence.png", PHOTO);
    phone.press("Send to").sees("is checking it");
    let listed = console.go(&guild.work("/console/licences")).crawl();
    let place = listed.iter().find(|(_, page)| found_in(page, &LICENCE).count() == 2).expect("her request").0;
    let photo = guild.work(&format!("{place}/photo"));
    assert!(is_jpeg(&console.file_at(&photo)), "{photo}");
    photo
}

fn is_jpeg(bytes: &[u8]) -> bool {
    bytes.starts_with(b"\xff\xd8")
}

impl Scene {
    /// She enrols with other addresses than her account's.
    fn new() -> Scene {
        let (guild, mut console) = Association::found();
        let (union, mut union_console) = Association::numbered(1, "Sample Union");
        guild.partner_with(&mut console, &union, &mut union_console);
        let mut works = guild.open_workspace(&mut console, "Sample Works", RECRUITER, false);
        let mut agency = guild.open_workspace(&mut console, AGENCY, SOURCER, false);
        let mut sponsor = guild.open_workspace(&mut console, SPONSOR, "paula@example.org", false);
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
            .sees(AGENCY)
            .follow("Electrician")
            .fill("Your reason", REASON)
            .press("Send and decline");
        save_job(&mut clinic).sees(INTRODUCTION);
        work_for(&guild, &mut sponsor, &mut phone);
        let portfolio = share_portfolio(&guild, &mut phone);
        let photo = ask_for_licence(&guild, &mut console, &mut phone);
        guild.join(BYSTANDER);
        settle();
        // Its pages are searched from these results on.
        works
            .go(&guild.work("/find"))
            .fill("Job title or skills", "electrician")
            .press("Search")
            .sees(INTRODUCTION);
        guild.run_at(AGENCY, &["query", "electrician"]).ok();
        guild.run_at(AGENCY, &["shortlist", "add", "1", "2"]).ok();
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
        let check_links =
            [link(COLLEGE, GRADUATE[0]), link(GUILD, LISTED), portfolio, link(GUILD, &name(BYSTANDER))];
        let graduates = guild.run_at(COLLEGE, &["issuer", "pickup", "list"]).ok().json();
        let (did, employers) = (text(&graduates[0]["holder"]), [works, agency, clinic, sponsor]);
        let scene = Scene {
            guild,
            union,
            console,
            school,
            employers,
            phone,
            check_links,
            photo,
            did,
            is_awarded: false,
        };
        assert!(
            scene.sponsor_has_her_did()
                && scene.employers_with_her_claim().contains(&"Sample Works".to_owned())
        );
        let planted = scene.traces(&ERASED);
        let missing =
            Vec::from_iter(ERASED.iter().filter(|marker| planted.iter().all(|(found, _)| found != **marker)));
        assert!(
            missing.is_empty() && planted.contains(&(KEYWORD.to_owned(), CLINIC.to_owned())),
            "{missing:?}: {planted:?}"
        );
        scene.assert_that_no_file_shows_her_without_a_key();
        scene
    }

    /// Only what she has published, and the titles of her certificates, may be plain.
    fn assert_that_no_file_shows_her_without_a_key(&self) {
        let own_address = address(HER);
        let private =
            [NAME, CONTACT, LETTER, CV, CV_FILE, NOTE, REASON, TEAMMATE, LISTED, own_address.as_str()];
        let markers = [&private[..], &STUDENT[..], &GRADUATE[..], &SEALED[..]].concat();
        let mut shown = Vec::new();
        for file in files_below(self.guild.hub.home()) {
            let found = found_in(&fs::read(&file).unwrap_or_default(), &markers);
            shown.extend(found.map(|marker| format!("{marker} is in {}", file.display())));
        }
        assert!(shown.is_empty(), "{shown:#?}");
    }

    /// Her project succeeds, and she publishes the award.
    fn award(&mut self) {
        let news = |phone: &mut Browser| {
            world::sleep(Duration::from_secs(20 * 60));
            phone.go(&self.guild.url("/app/projects")).follow("Substation");
        };
        let sponsor = self.employers[3].go(&self.guild.work("/projects"));
        sponsor.follow("Substation").fill("Result", "On time").proceed();
        news(&mut self.phone);
        self.phone.sees("On time").proceed();
        news(&mut self.phone);
        self.phone.sees("You earned a certificate").proceed().sees("Employers can find you by its skills");
        settle();
        self.is_awarded = true;
    }

    /// Each marker that is found, with the workspace, the other file or the log that has it.
    fn traces(&self, markers: &[&str]) -> BTreeSet<(String, String)> {
        let mut traces = BTreeSet::new();
        for hub in [&self.guild.hub, &self.union.hub] {
            traces.extend(
                found_in(hub.talk().as_bytes(), markers).map(|marker| (marker, "the log".to_owned())),
            );
            for file in files_below(hub.home()) {
                let mut homes = file.ancestors();
                let workspace = homes.find(|dir| dir.parent().is_some_and(|up| up.ends_with("workspaces")));
                for marker in
                    found_in(&crate::harness::records::decrypted(&file).unwrap_or_default(), markers)
                {
                    traces.insert((marker, workspace.map_or(file.display().to_string(), organisation_at)));
                }
            }
        }
        traces
    }

    /// Without the sponsor, whose project asks for that certificate.
    fn employers_with_her_claim(&self) -> Vec<String> {
        let places = self.traces(&[CLAIM]).into_iter().map(|(_, place)| place);
        places.filter(|place| ["Sample Works", AGENCY, CLINIC].contains(&place.as_str())).collect()
    }

    fn sponsor_has_her_did(&self) -> bool {
        self.traces(&[self.did.as_str()]).iter().any(|(_, place)| place == SPONSOR)
    }

    /// `unlinked` are further markers that stay in a workspace's files, and on no page.
    fn assert_only_what_was_named_stays(&mut self, unlinked: &[(&str, &str)]) {
        settle();
        let own_address = address(HER);
        let registered =
            [(LISTED, GUILD), (own_address.as_str(), GUILD), (GRADUATE[0], COLLEGE), (GRADUATE[1], COLLEGE)];
        let markers =
            Vec::from_iter(ERASED.into_iter().chain(SEALED).chain(registered.map(|(marker, _)| marker)));
        let named = registered.iter().chain(unlinked);
        let expected =
            BTreeSet::from_iter(named.map(|(marker, place)| (marker.to_string(), place.to_string())));
        let traces = self.traces(&markers);
        let mut faults =
            Vec::from_iter(traces.symmetric_difference(&expected).map(|one| format!("files: {one:?}")));

        faults.extend(self.employers_with_her_claim().iter().map(|place| format!("{place} has her claim")));
        let has_did = self.sponsor_has_her_did();
        faults.extend((has_did != self.is_awarded).then(|| format!("the sponsor has her DID: {has_did}")));
        faults.extend(
            is_jpeg(&self.console.file_at(&self.photo)).then(|| "the console has her photo".to_owned()),
        );
        let project = self.employers[3].go(&self.guild.work("/projects")).follow("Substation").text();
        let seat = if self.is_awarded { "Revoke this certificate" } else { "Not filled yet" };
        faults.extend((!project.contains(seat)).then_some(project));
        for link in &self.check_links[..3] {
            let page = world::request(Request::get(link).body(Vec::new()).expect("a request")).into_body();
            faults.extend(found_in(&page, &markers).map(|marker| format!("`{marker}` is on its check page")));
        }
        Browser::open(&self.check_links[3]).sees(&name(BYSTANDER));
        for (hub, employer) in [(&self.guild, AGENCY), (&self.union, CLINIC)] {
            let kept = ["1", "2"].map(|rank| hub.run_at(employer, &["score", "show", rank]));
            if kept.iter().filter(|shown| shown.code == Some(0)).count() != 1 {
                let codes = kept.map(|shown| shown.code);
                faults.push(format!("the last query of {employer} is not the bystander alone: {codes:?}"));
            }
        }
        let listed = self.guild.run_at(AGENCY, &["shortlist", "list"]).ok().json();
        faults.extend((listed.as_array().map(Vec::len) != Some(1)).then(|| format!("shortlist: {listed}")));
        let declined = self.employers[1].go(&self.guild.work("/inbox/1")).text();
        faults.extend(declined.contains("Skills concerned").then_some(declined));

        let mut sites = [&self.guild, &self.union].map(|hub| Browser::open(&hub.url("/jobs")));
        let issuers = [(&mut self.console, GUILD), (&mut self.school, COLLEGE)];
        let others = self.employers.iter_mut().chain(&mut sites).map(|browser| (browser, ""));
        for (browser, issuer) in issuers.into_iter().chain(others) {
            let pages = browser.crawl();
            faults.extend((pages.len() < 3).then(|| format!("only {:?} were searched", pages.keys())));
            for (place, page) in &pages {
                let shown = found_in(page, &markers)
                    .filter(|marker| !expected.contains(&(marker.clone(), issuer.to_owned())));
                faults.extend(shown.map(|marker| format!("`{marker}` is on {place}")));
            }
        }
        assert!(faults.is_empty(), "{faults:#?}");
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
        school
            .follow(&format!("{} , Safe Wiring", GRADUATE[0]))
            .press("Delete the entry")
            .press("Delete permanently");
        let mut console = self.guild.console_at(&asked(OFFICE));
        assert!(!console.text().contains("Nothing waits for you"), "her request counts");
        console.sees("ask you to delete").follow(&format!("{LISTED} , ")).press("Keep the entry");
        assert!(
            !console.go(&self.guild.work("/recipients")).sees(LISTED).text().contains("ask you to delete")
        );
        settle();
        assert_eq!(self.traces(&GRADUATE), BTreeSet::new());
    }
}

#[test]
#[virtual_time]
fn after_her_erasure_only_the_registers_that_the_screen_named_have_her() {
    let _app = phone::install_app();
    let mut scene = Scene::new();
    let works = scene.employers[0].go(&scene.guild.work("/inbox"));
    assert_eq!(works.follow(NAME).name_behind("Download CV"), format!("CV 1 - {CV_FILE}"));
    // She ignores the partner's employer.
    scene.employers[2].press("Contact").press("Send to 1 person");
    settle();
    let phone = scene.phone.go(&scene.guild.url("/app/inbox")).sees(CLINIC);
    let export = phone.go(&scene.guild.url("/app/seen-by")).file_behind("Download my data");
    let mut archive = zip::ZipArchive::new(std::io::Cursor::new(export)).expect("an archive");
    assert!(
        std::io::read_to_string(archive.by_name("data.json").expect("data")).expect("text").contains(ALERT)
    );

    phone.follow("Erase everything").sees("the QR code on your paper").sees(AGENCY).sees(CLINIC);
    let named = |phone: &Browser| {
        let stays = phone.text().split_once("What stays").expect("a section").1.to_owned();
        assert!(stays.contains(GUILD) && stays.contains(COLLEGE), "{stays}");
    };
    named(phone);
    named(phone.tick("I understand").press("Erase everything").sees("Everything is erased, except"));
    scene.assert_only_what_was_named_stays(&[]);
    scene.employers[0].go(&scene.guild.work("/inbox")).sees("Delete these files").sees("CV 1 - *.txt");
    scene.let_the_issuers_decide();
}

fn erase_as_operator(scene: &mut Scene) {
    scene
        .console
        .go(&scene.guild.work("/console/members"))
        .fill("e-mail address", &address(HER))
        .press("Find");
    scene.console.sees("QR codes on paper").sees("stays in the registers of hosted issuers");
    scene.console.sees("staff map has no name and cannot be found: it stays until its consent ends");
    scene.console.tick("Erase everything").press("Decide");
    scene.assert_only_what_was_named_stays(&[(COUNTED, SPONSOR)]);
}

#[test]
#[virtual_time]
fn after_the_operators_erasure_only_the_registers_and_the_staff_map_that_the_screen_named_have_her() {
    let _app = phone::install_app();
    let mut scene = Scene::new();
    erase_as_operator(&mut scene);
    scene.let_the_issuers_decide();
}

#[test]
#[virtual_time]
fn after_her_erasure_an_award_stays_without_her_name() {
    let _app = phone::install_app();
    let mut scene = Scene::new();
    scene.award();
    let phone = scene.phone.go(&scene.guild.url("/app/seen-by")).follow("Erase everything");
    phone
        .sees("keeps the record of an award")
        .tick("I understand")
        .press("Erase everything")
        .sees("Everything is erased");
    scene.assert_only_what_was_named_stays(&[]);
}

#[test]
#[virtual_time]
fn after_the_operators_erasure_an_award_stays_without_her_name() {
    let _app = phone::install_app();
    let mut scene = Scene::new();
    scene.award();
    erase_as_operator(&mut scene);
}

#[test]
#[virtual_time]
fn the_operators_erasure_finds_a_project_application_of_an_earlier_release() {
    let _app = phone::install_app();
    let mut scene = Scene::new();
    // She never returns.
    scene.phone = Browser::open(&scene.guild.url("/jobs"));
    scene.guild.hub.stop();
    let mut changed = 0;
    for file in
        files_below(&scene.guild.hub.home().join("workspaces")).iter().filter(|file| file.ends_with("own.db"))
    {
        // Those releases noted no parties, and an unknown field is ignored.
        let sql =
            "update settings set value = unhex(replace(hex(unseal(value)), hex('parties'), hex('unknown')))
            where name glob 'sponsorship/*' and instr(unseal(value), cast('parties' as blob))";
        changed += crate::harness::records::database(file.parent().expect("a home"))
            .execute(sql, [])
            .expect("written");
    }
    assert_eq!(changed, 1);
    scene.guild.resume();
    settle();
    scene
        .console
        .go(&scene.guild.work("/console/members"))
        .fill("e-mail address", &address(HER))
        .press("Find");
    scene.console.tick("Erase everything").press("Decide");
    settle();
    assert!(!scene.sponsor_has_her_did());
}

#[test]
#[virtual_time]
fn her_erasure_names_and_asks_the_issuers_of_removed_and_uncollected_certificates() {
    const ACADEMY: &str = "Sample Academy";
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut phone = guild.join(HER);
    let issue = |school: &mut Browser, title: &str, [name, email]: [&str; 2]| {
        school
            .go(&guild.work("/certificates/new"))
            .fill("Title", title)
            .fill("Skills", "install electric switches");
        school.attach("Upload your class list", "class.csv", &format!("Name,Email\n{name},{email}\n"));
        school.press("Preview").press("Issue ").press("Send ");
    };
    // Her hub does not know this address.
    let mut college = guild.open_workspace(&mut console, COLLEGE, TEACHER, true);
    issue(&mut college, "Safe Wiring", GRADUATE);
    phone.go(guild.mail.read(GRADUATE[1], "Safe Wiring").link("/app/")).press("Collect my certificate");
    phone.prove(&guild.mail, GRADUATE[1]);
    settle();
    phone.go(&guild.url("/app/profile")).sees("Safe Wiring").press("Remove this certificate");
    let mut academy = guild.open_workspace(&mut console, ACADEMY, SOURCER, true);
    issue(&mut academy, "Cable Craft", [LISTED, address(HER).as_str()]);
    issue(&mut academy, "Cable Care", [name(BYSTANDER).as_str(), address(BYSTANDER).as_str()]);
    guild.open_workspace(&mut console, "Sample Institute", "paula@example.org", true);
    settle();
    let rows = guild.run_at(COLLEGE, &["issuer", "pickup", "list"]).ok().json();
    let link = text(&rows[0]["check"]["url"]);
    Browser::open(&link).sees(GRADUATE[0]);

    let named = |phone: &Browser| {
        let stays = phone.text().split_once("What stays").expect("a section").1.to_owned();
        let found = [COLLEGE, ACADEMY, "Sample Institute", "cannot reach"].map(|words| stays.contains(words));
        assert_eq!(found, [true, true, false, false], "{stays}");
    };
    named(phone.go(&guild.url("/app/seen-by")).follow("Erase everything"));
    named(phone.tick("I understand").press("Erase everything").sees("Everything is erased, except"));
    settle();
    let page = world::request(Request::get(&link).body(Vec::new()).expect("a request")).into_body();
    assert_eq!(found_in(&page, &GRADUATE).count(), 0);
    college
        .go(&guild.work("/recipients"))
        .sees("ask you to delete")
        .follow(&format!("{} , Safe Wiring", GRADUATE[0]));
    let asked = academy.go(&guild.work("/recipients")).sees("ask you to delete").text();
    assert!(asked.contains(&format!("{LISTED} , Cable Craft")) && !asked.contains(", Cable Care"), "{asked}");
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
    phone.follow("Home").press("Pause");
    world::sleep(Duration::from_secs(10));
    assert_eq!(holding(&guild.hub.home().join("workspaces"), INTRODUCTION.as_bytes()), [""; 0]);
    phone.go(&guild.url("/app/others-see")).proceed().sees("You can be found until");
    world::sleep(Duration::from_secs(20 * 60));
    agency.go(&guild.work("/hire/1")).sees(INTRODUCTION).press("Contact").press("Send to 1 person");
    settle();
    phone.go(&guild.url("/app/inbox")).follow("Electrician").follow("I'm interested");
    phone.fill("Your name", NAME).press("Send my reply");
    phone.go(&guild.url("/app/seen-by")).sees("Your reply and contact details, without a certificate");
}

#[test]
#[virtual_time]
fn postings_that_nobody_could_be_told_of_hold_up_an_erasure() {
    let (mut firm, mut other) = (Knack::new("firm"), Knack::new("other"));
    other.up(&[]);
    firm.up(other.listen());
    let advert = firm.file("advert.txt");
    fs::write(&advert, ADVERT).expect("written");
    firm.json(&["inquiry", "organisation", "--name", "Sample Works", "--contact", RECRUITER]);
    firm.json(&["job", "publish", &advert, "--until", &hiring::date(30)]);
    other.stop();
    for _ in 0..2 {
        let stopped = finish(firm.command(&["node", "erase", "--yes", "--wait", "0s"]).arg("--json"));
        let step = &stopped.json()["unconfirmed"][0];
        assert_eq!([&step["step"], &step["name"]], ["posting", "Electrician"], "{stopped:?}");
    }
    other.up(firm.listen());
    until("they are connected", || (firm.status()["peers"] != 0).then_some(()));
    assert_eq!(firm.json(&["node", "erase", "--yes"])["erased"], true);
    firm.stop();
}

#[test]
#[virtual_time]
fn the_issuers_of_a_silent_hub_are_asked_when_it_is_back_and_she_need_not_return() {
    let (mut guild, mut console) = Association::found();
    let mut college = guild.open_workspace(&mut console, COLLEGE, TEACHER, true);
    let (lost, other, email) =
        (guild.computer("dana", &[]), guild.computer("other", &[]), "dana@example.org");
    lost.json(&["hub", "use", &guild.url(""), "--mail", email]);
    lost.json(&["hub", "confirm", guild.mail.read(email, "code").code()]);
    // This backup knows of no issuer.
    let [backup, phrase] = ["backup.age", "phrase"].map(|name| lost.file(name));
    fs::write(&phrase, "insecure passphrase for tests").expect("written");
    lost.run(&["node", "backup", &backup, "--passphrase-file", &phrase]).ok();
    let offer = |title| {
        let what = ["--achievement", title, "--skill", "repair wiring", "--level", "3"];
        text(&guild.offer_pickup(COLLEGE, &lost, &what).ok().json()["code"])
    };
    lost.run(&["import", &offer("Safe Wiring")]).ok();
    guild.mail.collect(&other, &offer("Cable Craft"), email);
    settle();
    let rows = guild.run_at(COLLEGE, &["issuer", "pickup", "list", "--state", "collected"]).ok().json();
    assert_eq!(rows.as_array().map(Vec::len), Some(2), "{rows}");
    let mut dana = Knack::new("restored");
    dana.json(&["node", "restore", &backup, "--passphrase-file", &phrase]);
    dana.keep_local();

    guild.hub.stop();
    let stopped = dana.run(&["node", "erase", "--yes", "--wait", "0s", "--json"]);
    let (report, step) = (stopped.json(), |one: &serde_json::Value| one["step"] == "issuers");
    assert_eq!([&report["erased"], &report["issuers"]], [&json!(false), &json!([])], "{stopped:?}");
    assert_eq!(report["incomplete_hubs"], json!([guild.name]), "{stopped:?}");
    assert!(report["unconfirmed"].as_array().expect("steps").iter().any(step), "{stopped:?}");
    dana.up(&[]);
    let screen = Visitor::of(&dana).get("/erase");
    assert!(
        screen.contains("The list of issuers is incomplete") && screen.contains("the QR code on your paper")
    );

    guild.resume();
    world::sleep(Duration::from_secs(11 * 60));
    let asked = college.go(&guild.work("/recipients")).sees("ask you to delete").text();
    assert!(asked.contains("dana , Safe Wiring") && !asked.contains("dana , Cable Craft"), "{asked}");
    let screen = Visitor::of(&dana).get("/erase");
    assert!(screen.contains(COLLEGE) && !screen.contains("is incomplete"));
}
