//! One person, one account: every link opens in an empty browser, and signs her in before anything is created.

use super::*;

const APP: &str = "https://localhost:8443/app";
const COURSE: &str = "Safe Wiring";
const ADVERT: &str =
    "Electrician\nLocation: Leeds, United Kingdom\n\nRequirements:\n- install electric switches\n";

impl Browser {
    /// On the screen that asks for her address, whether or not the hub knows it.
    #[track_caller]
    pub fn sign_in(&mut self, relay: &Relay, address: &str) -> &mut Self {
        self.fill("Your e-mail address", address).proceed();
        self.fill("Code from the e-mail", relay.read(address, "sign-in code").code()).proceed()
    }

    /// From a member's wishes to the preview, with what is ticked.
    #[track_caller]
    pub fn keep_wishes(&mut self) -> &mut Self {
        self.press("Continue").sees("Who should not see you?").press("Continue")
    }

    #[track_caller]
    pub fn skip_sign_in(&mut self) -> &mut Self {
        self.press("Register without an address")
    }
}

fn mailboxes(guild: &Association) -> u64 {
    guild.hub.json(&["hub", "status"])["mailboxes"].as_u64().expect("a count")
}

/// An invitation, with its first step filled in.
pub fn invited(guild: &Association, trade: &str) -> Browser {
    let mut phone = Browser::open(&text(&guild.hub.json(&["hub", "invite"])["link"]));
    phone
        .follow("Create my profile")
        .follow("Start without a CV")
        .fill("Job title", trade)
        .fill("Town", "Leeds")
        .proceed();
    phone
}

/// The link in a school's e-mail to member 1.
fn certificate(guild: &Association, console: &mut Browser) -> String {
    let mut school = guild.open_workspace(console, "Sample College", TEACHER, true);
    school.fill("Title", COURSE).fill("Skills", "install electric switches");
    school
        .attach("Upload your class list", "class.csv", &list(1..2))
        .press("Preview")
        .press("Issue ")
        .press("Send ");
    guild.mail.read(&address(1), COURSE).link("/app/").to_owned()
}

/// The recruiter's browser, and the board's link to apply.
fn job(guild: &Association, console: &mut Browser) -> (Browser, String) {
    let mut desk = guild.open_workspace(console, "Sample Works", RECRUITER, false);
    desk.fill("Job advert", ADVERT).press("Read the advert").press("Save and find matches");
    desk.follow("Post this job").proceed();
    (desk, Browser::open("https://localhost:8443/jobs").follow("Electrician").target("Apply"))
}

/// A second account of member 1, which gets her address only after it has collected.
fn collect_in_a_duplicate(guild: &Association, link: &str) {
    let mut phone = Browser::open(link);
    phone.skip_sign_in().proceed().prove(&guild.mail, &address(1));
    phone.fill("Your e-mail address", &address(1)).proceed();
    guild.enter_code(&mut phone, 1);
    phone.sees(COURSE);
}

#[test]
#[virtual_time]
fn a_certificate_a_job_and_another_invitation_all_lead_to_her_account() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    guild.join(1);
    assert_eq!(guild.days_of(&address(1), "code").len(), 1);
    let (link, (mut desk, job)) = (certificate(&guild, &mut console), job(&guild, &mut console));
    let before = mailboxes(&guild);

    // She opens the link again after reading the code, and reloads the next screen.
    let mut phone = Browser::open(&link);
    phone.sees("Your certificate goes into your account at Sample Guild");
    phone.fill("Your e-mail address", &address(1).to_uppercase()).proceed();
    guild.enter_code(phone.go(&link), 1);
    phone.go(&format!("{APP}/")).proceed().sees(COURSE).follow("Review and publish").proceed();

    // The browser that asked for the code is gone.
    Browser::open(&job).sees("To apply for this job").fill("Your e-mail address", &address(1)).proceed();
    let mut phone = Browser::open(&job);
    guild.enter_code(phone.fill("Your e-mail address", &address(1)).press("I have a code"), 1);
    phone.fill("Your name", &name(1)).proceed().sees("Your application is sent");
    let seen = desk.go(&format!("{WORK}/inbox")).follow(&name(1)).sees("Sample College").text();
    assert!(!seen.contains("without a profile"), "{seen}");

    invited(&guild, "cook").sign_in(&guild.mail, &address(1)).sees("You can be found until");
    assert_eq!((mailboxes(&guild), guild.findable()), (before, 1));
}

#[test]
#[virtual_time]
fn a_visitor_becomes_a_member_by_an_invitation_or_the_roll() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let (_desk, job) = job(&guild, &mut console);
    let before = mailboxes(&guild);
    for member in 0..2 {
        guild
            .sign_in(&job, member)
            .fill("Your name", &name(member))
            .proceed()
            .sees("Your application is sent");
    }
    guild.apply(&list(0..1), &["--licence", "RN", "--complete"]);
    for member in 0..2 {
        guild.join(member).follow("Messages").sees("Sample Works");
    }
    assert_eq!((mailboxes(&guild), guild.findable()), (before + 2, 2));
}

#[test]
#[virtual_time]
fn only_the_owner_of_an_address_learns_whether_it_has_an_account() {
    let _app = phone::install_app();
    let (guild, _console) = Association::found();
    guild.join(1);
    let [known, unknown] = [1, 2].map(|member| {
        let mut phone = Browser::open(&format!("{APP}/inbox"));
        phone.fill("Your e-mail address", &address(member)).proceed();
        let seen = phone.text() + &phone.fill("Code from the e-mail", "1").expect_refusal().proceed().text();
        guild.enter_code(&mut phone, member);
        assert_eq!(phone.text().contains("No account has this address"), member == 2);
        seen.replace(&address(member), "")
    });
    assert_eq!(known, unknown);
}

#[test]
#[virtual_time]
fn who_keeps_her_key_from_the_hub_is_asked_for_her_link() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut phone = invited(&guild, "welder");
    phone.tick("Do not keep my key").sign_in(&guild.mail, &address(1)).keep_wishes().proceed();
    let own = phone.save_link();
    let link = certificate(&guild, &mut console);
    let before = mailboxes(&guild);
    let mut phone = guild.sign_in(&link, 1);
    phone
        .sees("You already have an account")
        .fill("Sign-in key", &own)
        .proceed()
        .sees("Collect my certificate");
    assert_eq!(mailboxes(&guild), before);

    collect_in_a_duplicate(&guild, &link);
    let other = guild.join(2).go(&format!("{APP}/key")).link_in("sign-in-link");
    for (key, is_hers) in [(other, false), (own, true)] {
        let mut phone = guild.sign_in(&link, 1);
        phone.sees("Another account needs").fill("Sign-in key", &key).press("Sign in").sees("Visible until");
        assert_eq!(phone.text().contains("Move all certificates here"), is_hers);
    }
}

#[test]
#[virtual_time]
fn duplicates_are_told_apart_and_their_certificates_are_collected_into_one() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let first = certificate(&guild, &mut console);
    guild.join(1);
    collect_in_a_duplicate(&guild, &first);

    let mut phone = guild.sign_in(&format!("{APP}/home"), 1);
    phone
        .sees("lectrician")
        .sees("Visible until")
        .sees(&format!("Not visible to employers Certificate: {COURSE}"));
    phone.press("Move all certificates here").sees(&format!("{COURSE} Ready"));
    let again = guild.mail.read(&address(1), COURSE);
    assert!(again.text.contains("You asked to move"), "{again:?}");
    guild.sign_in(again.link("/app/"), 2).expect_refusal().proceed();

    let mut phone = guild.sign_in(again.link("/app/"), 1);
    phone.proceed().proceed().sees(COURSE).follow("Review and publish").proceed();
    let mut desk = guild.open_workspace(&mut console, "Sample Works", RECRUITER, false);
    desk.fill("Job advert", ADVERT).press("Read the advert").press("Save and find matches");
    desk.sees("Verified by Sample College");
    Browser::open(again.link("/c/")).sees("Not revoked");

    let mut phone = guild.sign_in(&format!("{APP}/home"), 1);
    assert!(!phone.text().contains("Move all"));
    phone
        .press("Erase this account")
        .tick("I understand")
        .press("Erase everything")
        .sees("Everything is erased");
    guild.sign_in(&format!("{APP}/profile"), 1).sees(COURSE);
}

#[test]
#[virtual_time]
fn a_hub_without_mail_asks_for_her_link_before_it_creates_an_account() {
    let (_app, mut hub) = (phone::install_app(), Knack::new("hub"));
    hub.json(&["node", "config", "set", "network.upnp", "false"]);
    let site = "hub set-up localhost:8443 --behind-proxy --listen 127.0.0.1:8443 --name Sample --contact";
    hub.json(&Vec::from_iter(site.split(' ').chain([OFFICE])));
    hub.up(&[]);
    let guild = Association::of(0, "Sample", hub, Relay::start());
    let mut phone = invited(&guild, "cook");
    assert!(!phone.text().contains("Your e-mail address"));
    assert_eq!(mailboxes(&guild), 0);
    let link = phone.press("I am new here").keep_wishes().proceed().save_link();
    invited(&guild, "cook").fill("Sign-in key", &link).press("Sign in").sees("You can be found until");
    assert_eq!(mailboxes(&guild), 1);
}

#[test]
#[virtual_time]
fn only_a_valid_invitation_tells_its_organisations_name() {
    let (_guild, mut console) = Association::found();
    console.follow("Invitations").fill("Organisation’s name", "Sample Works").fill("It is", "employer");
    let link = console.press("Make its link").link_in("new-link");
    let told = |code: &str| {
        let form = form_urlencoded::Serializer::new(String::new()).append_pair("invitation", code).finish();
        let request = axum::http::Request::post(format!("{WORK}/new/invited"))
            .header("content-type", "application/x-www-form-urlencoded")
            .header("origin", WORK);
        String::from_utf8(world::request(request.body(form.into()).expect("a request")).into_body())
            .expect("text")
    };
    assert!(told(&link).contains("Sample Works"));
    assert_eq!([told(""), told(&link[..link.len() - 4])], ["null"; 2]);
    world::advance(31);
    assert_eq!(told(&link), "null");
}
