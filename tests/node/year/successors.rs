//! A copy of a workspace's keys, and their replacement as holders and readers of certificates see it.

use super::*;

const SCHOOL: &str = "Sample Welding School";
const COURSE: &str = "Pipe Welding";
const ADVERT: &str =
    "Welder\nLocation: Leeds, United Kingdom\n\nRequirements:\n- operate welding equipment\n";
const WELDER: usize = 4;

const COLLEGE: &str = "Sample College";
const WOUND_CARE: &str = "Modern Wound Care";
const SKILL: &str = "carry out wound care";
/// Nurses of the first year. The first publishes her certificate, the second only prints it, and the third has not earned it.
const CLASS: [usize; 3] = [0, 10, 15];

fn settle() {
    world::sleep(Duration::from_secs(120));
}

impl Association {
    /// Day 3. Returns the check links.
    pub fn certify_the_class(&self, school: &mut Browser) -> [String; 3] {
        school.fill("Title", WOUND_CARE).fill("Skills", "wound care");
        school.attach("Upload your class list", "class.csv", &list(CLASS.into_iter()));
        school.press("Preview").press("Issue ").press("Send ");
        let certificates = CLASS.map(|member| self.mail.read(&address(member), WOUND_CARE));
        let mut phone = self.sign_in(certificates[0].link("/app/"), CLASS[0]);
        phone.press("Collect my certificate").sees(WOUND_CARE);
        phone.follow("Review and publish").proceed().sees("You can be found until");
        certificates.map(|mail| mail.link("/c/").to_owned())
    }

    /// Day 170. The school reports a theft, and each further step follows from an e-mail.
    pub fn replace_the_schools_key(&self, partner: &Association, check_links: &[String; 3]) {
        let mut school = self.sign_in_at_work(WORK, TEACHER);
        school.follow("Team").follow("Signing key").tick("Somebody else").press("Ask for a new key");
        let mut console = self.console_at(self.mail.read(OFFICE, "waits for you").link("/console"));
        console.follow(&format!(": {COLLEGE}")).tick("stolen key").proceed();
        settle();
        assert_eq!([self, partner].map(|hub| hub.verified_by(COLLEGE, SKILL)), [0, 0]);
        Browser::open(&check_links[0]).sees("Signed with a replaced key");

        let notice = self.mail.read(TEACHER, "key was replaced");
        let mut school = self.sign_in_at_work(notice.link("/key"), TEACHER);
        school.follow("Recipients").follow(&name(CLASS[2])).press("Revoke permanently");
        school.follow("Review the certificates").press("Sign the certificates again");
        world::sleep(Duration::from_secs(12 * 60));

        let new_version = self.mail.read(&address(CLASS[0]), WOUND_CARE);
        self.sign_in(new_version.link("/app/"), CLASS[0]).proceed().sees(WOUND_CARE);
        settle();
        self.check_the_certificates(partner, check_links);
    }

    /// What the recruiters of both hubs see, and the readers of printed certificates.
    pub fn check_the_certificates(&self, partner: &Association, check_links: &[String; 3]) {
        assert_eq!([self, partner].map(|hub| hub.verified_by(COLLEGE, SKILL)), [1, 1]);
        for (link, state) in check_links.iter().zip(["Not revoked", "Not revoked", "Revoked"]) {
            Browser::open(link).sees(WOUND_CARE).sees(state).sees("confirmed by Sample Guild");
        }
    }
}

#[test]
#[virtual_time]
fn one_visit_verifies_a_partners_member_again_after_two_replacements() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let (union, mut union_console) = Association::numbered(1, "Sample Union");
    union.partner_with(&mut union_console, &guild, &mut console);
    let mut school = guild.open_workspace(&mut console, SCHOOL, TEACHER, true);
    let mut desk = union.open_workspace(&mut union_console, "Sample Shipyard", RECRUITER, false);
    school.fill("Title", COURSE).fill("Skills", "operate welding equipment");
    school.attach("Upload your class list", "class.csv", &list(WELDER..WELDER + 1));
    school.press("Preview").press("Issue ").press("Send ");
    let certificate = guild.mail.read(&address(WELDER), COURSE);
    let mut phone = union.join(WELDER);
    phone.go(&certificate.link("/app/").replacen(&guild.domain(), &union.domain(), 1));
    phone.press("Collect my certificate").prove(&guild.mail, &address(WELDER)).sees(COURSE);
    phone.follow("Review and publish").proceed().sees("You can be found until");
    settle();
    desk.fill("Job advert", ADVERT).press("Read the advert").press("Save and find matches");
    desk.press("Contact").press("Send to 1 person");
    settle();
    phone = union.sign_in(&union.url("/app/sign-in"), WELDER);
    phone.go(&union.url("/app/inbox/1")).follow("I'm interested").fill("Your name", &name(WELDER));
    phone.press("Send my reply").sees("You replied");
    drop(phone);
    let mut verified = || {
        settle();
        desk.go(&union.work("/find")).fill("skill", "operate welding equipment").proceed();
        desk.results_with(&format!("Verified by {SCHOOL}"))
    };
    assert_eq!(verified(), 1);

    let first = text(&guild.run_at(SCHOOL, &["status"]).ok().json()["did"]);
    for _ in 0..2 {
        guild.hub.json(&["hub", "replace-key", SCHOOL]);
        assert_eq!(verified(), 0);
        let page = Browser::open(certificate.link("/c/")).sees("Signed with a replaced key").text();
        assert!(!page.contains("Barred") && !page.contains("Not revoked"), "{page}");
        guild.run_at(SCHOOL, &["node", "replace-key", "--reviewed"]).ok();
        settle();
        Browser::open(certificate.link("/c/")).sees("Not revoked").sees("by Sample Guild");
    }
    drop(union.sign_in(&union.url("/app/sign-in"), WELDER));
    assert_eq!(verified(), 1);
    desk.go(&union.work("/inbox/1")).sees("Signed with a replaced key").sees("find them again in Search");

    union.run_at("Sample Shipyard", &["trust", "add", &first]).ok();
    desk.go(&union.work("/settings")).sees("The issuer has replaced this key");
}

#[test]
#[virtual_time]
fn a_restored_copy_of_a_workspace_posts_nothing_on_the_board() {
    let (mut guild, mut console) = Association::found();
    guild.open_workspace(&mut console, "Sample Hospital", RECRUITER, false);
    let copy = Knack::new("copy");
    let [phrase, backup, advert] = ["phrase", "backup.age", "advert.txt"].map(|name| copy.file(name));
    fs::write(&phrase, "insecure passphrase for tests").expect("written");
    fs::write(&advert, WARD_NURSE).expect("written");
    guild.run_at("Sample Hospital", &["node", "backup", &backup, "--passphrase-file", &phrase]).ok();
    fs::remove_dir_all(copy.home()).expect("emptied");
    copy.json(&["node", "restore", &backup, "--passphrase-file", &phrase]);
    copy.keep_local();
    let until = hiring::date(30);
    let post = ["job", "publish", &advert, "--until", &until, "--board"];
    for _ in 0..2 {
        copy.json(&post);
        settle();
        Browser::open(&guild.url("/jobs")).sees("0 open jobs");
        guild.restart();
    }
    guild.run_at("Sample Hospital", &post).ok();
    settle();
    Browser::open(&guild.url("/jobs")).sees("Ward Nurse");
}
