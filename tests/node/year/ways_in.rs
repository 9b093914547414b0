//! Her last way in cannot be removed until another has worked, and Settings says which ways do.

use super::{entrance::invited, erasure::files_below, *};
use crate::harness::records::decrypted;

const APP: &str = "https://localhost:8443/app";
const NEW: &str = "new@example.org";
const NO_WAY: &str = "you cannot get back in";

impl Browser {
    /// On the screen that shows her link: she saves it, and enters it once.
    #[track_caller]
    pub fn save_link(&mut self) -> String {
        let link = self.link_in("sign-in-link");
        self.press("I have saved it").fill("Sign-in key", &link).proceed();
        link
    }
}

fn open<'a>(phone: &'a mut Browser, path: &str) -> &'a mut Browser {
    phone.go(&format!("{APP}{path}"))
}

fn ways(phone: &mut Browser) -> String {
    open(phone, "/settings").text_of("ways-in")
}

fn opens_by_code(guild: &Association, address: &str) -> bool {
    let mut phone = Browser::open(&format!("{APP}/home"));
    phone.sign_in(&guild.mail, address).text().contains("You can be found until")
}

#[test]
#[virtual_time]
fn no_control_ends_her_code_by_e_mail_before_her_link_has_worked() {
    let controls: [fn(&mut Browser) -> &mut Browser; 5] = [
        |phone| open(phone, "/settings").press("Remove the e-mail address"),
        |phone| {
            open(phone, "/others-see").tick("You can hide from nobody").expect_refusal().proceed();
            phone.press("My employer must not recognise me")
        },
        |phone| open(phone, "/notify").tick("Only with my sign-in link").proceed(),
        |phone| {
            open(phone, "/profiles").fill("Name of the profile", "Evenings");
            phone.tick("My employer must not recognise me").press("Add the profile")
        },
        |phone| open(phone, "/profiles/renew").tick("My employer must not recognise me").proceed(),
    ];
    let _app = phone::install_app();
    let (guild, _console) = Association::found();
    for (member, control) in controls.into_iter().enumerate() {
        let (mut phone, by_code) =
            (guild.join(member), format!("With a code by e-mail to {}", address(member)));

        // She says that she has the link, enters something else, and leaves.
        control(&mut phone).sees("until your sign-in link has worked").press("I have saved it");
        phone.fill("Sign-in key", "0W3G-E1R7-0W3G-E1R7-0W3G-E1R7-0Z47").expect_refusal().proceed();
        assert_eq!(ways(&mut phone), by_code);
        assert!(opens_by_code(&guild, &address(member)), "control {member}");

        // The form that she has left is not sent when her link works later.
        open(&mut phone, "/key").save_link();
        assert_eq!(ways(&mut phone), format!("{by_code} With my sign-in link"));

        let link = control(&mut phone).save_link();
        assert_eq!(ways(&mut phone), "Only with my sign-in link", "control {member}");
        assert!(!opens_by_code(&guild, &address(member)), "control {member}");
        assert_eq!(ways(&mut Browser::open(&link)), "Only with my sign-in link");
    }
}

#[test]
#[virtual_time]
fn without_an_address_she_enters_her_link_before_she_publishes_or_leaves() {
    let _app = phone::install_app();
    let (guild, _console) = Association::found();
    let other = open(&mut guild.join(0), "/key").link_in("sign-in-link");
    let mut phone = invited(&guild, "cook");
    phone.skip_sign_in().keep_wishes().proceed().sees("not published yet");
    let link = phone.link_in("sign-in-link");
    assert!(ways(&mut phone).contains(NO_WAY));
    phone.press("Sign out").sees("You stay signed in");
    phone.go(&other).press("Sign in").sees("You stay signed in");
    open(&mut phone, "/home").sees(NO_WAY);
    assert_eq!(guild.findable(), 1);

    // The saved file opens in a new tab.
    open(&mut phone, "/others-see").proceed().sees("not published yet");
    let restarted = phone.app().restarted();
    *phone.app() = restarted;
    phone.go(&link).press("Publish my profile").sees("You can be found until");
    assert_eq!(guild.findable(), 2);

    // The link that replaces it must work first too.
    let new = open(&mut phone, "/settings").press("Sign out other devices").link_in("sign-in-link");
    phone.proceed().fill("Sign-in key", &link).expect_refusal().proceed();
    Browser::open(&link).sees("You can be found until");
    phone.fill("Sign-in key", &new).proceed().sees("Your other devices are signed out");
    assert_eq!(ways(&mut phone), "Only with my sign-in link");
    phone.press("Sign out").fill("Sign-in key", &new).press("Sign in").sees("You can be found until");
}

#[test]
#[virtual_time]
fn an_address_that_is_given_when_she_publishes_must_work_first() {
    let _app = phone::install_app();
    let (guild, _console) = Association::found();
    let mut phone = invited(&guild, "cook");
    phone.skip_sign_in().keep_wishes().fill("Your e-mail address", "typo@example.org").proceed();
    assert_eq!(guild.findable(), 0);
    phone.sees("not published yet").follow("Try again").fill("Your e-mail address", &address(1)).proceed();
    guild.enter_code(&mut phone, 1);
    phone.sees("You can be found until");
    assert!(opens_by_code(&guild, &address(1)));
}

/// Gives her account a passkey, as the page's script does.
fn add_passkey(phone: &mut Browser) {
    let request =
        axum::http::Request::post("/notify").header("content-type", "application/x-www-form-urlencoded");
    let form = format!("recovery=passkey&secret={}", "11".repeat(32));
    phone.app().serve(request.body(form.into_bytes()).expect("a request"));
}

#[test]
#[virtual_time]
fn the_hub_gets_neither_her_cv_nor_her_name_and_her_key_only_for_a_code_by_e_mail() {
    const WORKPLACE: &str = "Qzworkplace";
    const REPLY: [&str; 4] = ["Qzname Sample", "qzcontact@example.org", "qzfile.txt", "qzcurriculum"];
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Works", RECRUITER, false);
    let has = |bytes: &[u8], part: &str| String::from_utf8_lossy(bytes).contains(part);
    // The employer's own folder has what she sends to it.
    let stored = |is_of_workspace: bool| {
        let mut files = files_below(guild.hub.home());
        files.retain(|file| file.starts_with(guild.hub.home().join("workspaces")) == is_of_workspace);
        Vec::from_iter(files.iter().flat_map(|file| decrypted(file).unwrap_or_default()))
    };
    let with_hub = |phone: &mut Browser| [phone.app().connection().sent.concat(), stored(false)];
    let key_of = |link: &str| link.split_once('#').expect("a key").1.to_owned();
    let assert_lacks = |phone: &mut Browser, link: &str, parts: &[&str]| {
        let keys = [key_of(link), key_of(link).replace('-', "")];
        for bytes in with_hub(phone) {
            for part in keys.iter().map(String::as_str).chain(parts.iter().copied()) {
                assert!(!has(&bytes, part), "the hub has {part}");
            }
        }
    };

    let mut phone = Browser::open(&text(&guild.hub.json(&["hub", "invite"])["link"]));
    let cv = format!("Sample CV\n\nExperience\nElectrician, {WORKPLACE} Ltd, 2015 to now\n");
    phone.follow("Create my profile").attach("Choose my CV", "sample-cv.txt", &cv).press("Read my CV");
    phone.tick("Do not keep my key").sign_in(&guild.mail, &address(1));
    // The hub would get the name of an employer that she hides from.
    phone.fill("Town", "Leeds").press("Continue").untick(WORKPLACE).press("Continue").proceed();
    let link = phone.save_link();
    assert_lacks(&mut phone, &link, &[WORKPLACE]);

    moves::contact(&mut desk, "Site Electrician", "install electric switches");
    licensing::settle();
    open(&mut phone, "/inbox").follow("Site Electrician").follow("I'm interested");
    phone.fill("Your name", REPLY[0]).fill("E-mail or phone", REPLY[1]).attach("CV", REPLY[2], REPLY[3]);
    phone.press("Send my reply");
    licensing::settle();
    assert_lacks(&mut phone, &link, &REPLY);
    let received = stored(true);
    assert!(REPLY.iter().all(|part| has(&received, part)), "the search reads what is encrypted");

    add_passkey(&mut phone);
    assert!(ways(&mut phone).contains("With a passkey"));
    assert_lacks(&mut phone, &link, &[WORKPLACE]);

    // The default gives the hub her key, which is in no file as it is.
    let mut other = guild.join(2);
    let key = key_of(&open(&mut other, "/key").link_in("sign-in-link"));
    assert_eq!(with_hub(&mut other).map(|bytes| has(&bytes, &key)), [true, true]);
    assert!(!files_below(guild.hub.home()).iter().any(|file| has(&fs::read(file).unwrap_or_default(), &key)));
}

#[test]
#[virtual_time]
fn a_passkey_ends_only_after_her_link_has_worked() {
    let _app = phone::install_app();
    let (guild, _console) = Association::found();
    let mut phone = guild.join(1);
    add_passkey(&mut phone);
    open(&mut phone, "/notify").tick("Only with my sign-in link").proceed().sees("Nothing changes until");
    assert_eq!(ways(&mut phone), "With a passkey");

    phone
        .press("Sign out other devices")
        .press_last("Sign them out and replace my link")
        .sees("Try your sign-in link");
    assert_eq!(ways(&mut phone), "With a passkey");
    let link = phone.press("Sign out other devices").link_in("sign-in-link");
    phone.press_last("Sign them out and replace my link").fill("Sign-in key", &link).proceed();
    assert_eq!(ways(&mut phone), "Only with my sign-in link");
}

#[test]
#[virtual_time]
fn her_old_address_works_until_the_new_one_is_confirmed() {
    let _app = phone::install_app();
    let (guild, _console) = Association::found();
    let (mut phone, old) = (guild.join(1), address(1));
    open(&mut phone, "/settings").fill("New e-mail address", "typo@example.org").press("Send me a code");
    phone.sees(&format!("You get an e-mail at {old}")).sees("on its way to typo@example.org");
    assert_eq!(ways(&mut phone), format!("With a code by e-mail to {old}"));
    assert!(opens_by_code(&guild, &old));
    assert!(!phone.press(&format!("Keep {old}")).text().contains("typo@"));

    phone.fill("New e-mail address", NEW).press("Send me a code");
    let field = phone.url.fragment().expect("the code's field").to_owned();
    assert!(field.starts_with("code-") && phone.text_of(&field).is_empty(), "{field}");
    phone.fill("Code from the e-mail", guild.mail.read(NEW, "code").code()).press("Confirm the address");
    assert_eq!(phone.text_of("ways-in"), format!("With a code by e-mail to {NEW}"));
    assert!(!phone.sees(&format!("You get an e-mail at {NEW}")).text().contains(&old));
    guild.mail.read(&old, "was changed");
    assert!(opens_by_code(&guild, NEW) && !opens_by_code(&guild, &old));
}

#[test]
#[virtual_time]
fn her_next_reply_offers_her_new_address() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Works", RECRUITER, false);
    let mut phone = guild.join(1);
    moves::contact(&mut desk, "Site Electrician", "install electric switches");
    licensing::settle();
    open(&mut phone, "/inbox").follow("Site Electrician").follow("I'm interested");
    phone.fill("Your name", &name(1)).fill("E-mail or phone", &address(1)).press("Send my reply");
    assert!(open(&mut phone, "/profile").text_of("kept").contains(&address(1)));

    open(&mut phone, "/settings").fill("New e-mail address", NEW).press("Send me a code");
    phone.fill("Code from the e-mail", guild.mail.read(NEW, "code").code()).press("Confirm the address");
    let kept = open(&mut phone, "/profile").text_of("kept");
    assert!(kept.contains(NEW) && !kept.contains(&address(1)), "{kept}");
}

#[test]
#[virtual_time]
fn after_stopping_the_e_mails_the_app_knows_that_a_code_still_works() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Works", RECRUITER, false);
    guild.join(1);
    moves::contact(&mut desk, "Site Electrician", "install electric switches");
    let is_notification = |mail: &mail::Mail| mail.to == address(1) && mail.text.contains("/unsubscribe/");
    let mail =
        crate::harness::until("a notification", || guild.mail.sent().into_iter().find(is_notification));
    Browser::open(mail.link("/unsubscribe/")).proceed();

    let mut phone = guild.sign_in(&format!("{APP}/home"), 1);
    assert!(!open(&mut phone, "/home").text().contains(NO_WAY));
    assert_eq!(ways(&mut phone), format!("With a code by e-mail to {}", address(1)));
}

#[test]
#[virtual_time]
fn a_time_that_she_has_proposed_does_not_wait_for_her() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Works", RECRUITER, false);
    let mut phone = guild.join(1);
    moves::contact(&mut desk, "Site Electrician", "install electric switches");
    world::sleep(Duration::from_secs(60));
    open(&mut phone, "/home").sees("Waiting for you").follow("Site Electrician").follow("I'm interested");
    phone.fill("Your name", &name(1)).press("Send my reply");
    world::sleep(Duration::from_secs(60));
    desk.go(&format!("{WORK}/inbox")).follow(&name(1)).fill("Day", "2027-02-01").fill("Time", "10:00");
    desk.press("Send the proposal");
    world::sleep(Duration::from_secs(60));
    open(&mut phone, "/home").sees("Waiting for you").follow("Site Electrician");
    phone.fill("Day", "2027-02-02").fill("Time", "10:00").press("Send the proposal");
    assert!(!open(&mut phone, "/home").text().contains("Waiting for you"), "{}", phone.text());
}

#[test]
#[virtual_time]
fn signing_in_keeps_the_cv_that_she_has_chosen_and_the_address_for_another_try() {
    let _app = phone::install_app();
    let (guild, _console) = Association::found();
    guild.join(1);
    let mut phone = Browser::open(&text(&guild.hub.json(&["hub", "invite"])["link"]));
    phone.follow("Create my profile").attach("#files", "cv.txt", "Experience\nBaker, 2015 - 2025\n");
    phone.press("Read").fill("Your e-mail address", &address(1)).proceed();
    guild.mail.read(&address(1), "sign-in code");
    phone.follow("Try again").proceed().sees(&format!("on its way to {}", address(1)));
    guild.enter_code(&mut phone, 1);
    assert!(
        phone.sees("What are you looking for?").text().to_lowercase().contains("baker"),
        "{}",
        phone.text()
    );
}
