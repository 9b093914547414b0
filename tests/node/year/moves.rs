//! A hosted recruiter and members of another hub, which ends.

use axum::http::Request;

use super::*;

const PHRASE: &str = "insecure passphrase for tests";
const ELECTRICIAN: usize = 1;
const COOK: usize = 3;
/// A workspace fetches at another hub every five minutes.
const ROUND: Duration = Duration::from_secs(6 * 60);

impl Browser {
    /// Downloads a backup from this phone, and restores it by an invitation of another hub.
    pub fn move_to(&mut self, hub: &Association, member: usize) -> Browser {
        let post = |path: &str, kind: &str, body: Vec<u8>| {
            Request::post(path).header("content-type", kind).body(body).expect("a request")
        };
        let form = format!("phrase={PHRASE}&again={PHRASE}").into_bytes();
        let backup = self.app().serve(post("/backup", "application/x-www-form-urlencoded", form));
        assert!(
            backup.headers().contains_key("content-disposition"),
            "{}",
            String::from_utf8_lossy(backup.body())
        );

        let link = text(&hub.hub.json(&["hub", "invite"])["link"]);
        let mut phone = Browser::open(&link);
        phone.follow("Create my profile").follow("Restore a backup");
        let part = "--part\r\nContent-Disposition: form-data; name=";
        let fields = format!(
            "{part}\"phrase\"\r\n\r\n{PHRASE}\r\n{part}\"invitation\"\r\n\r\n{link}\r\n{part}\"file\"; filename=\"b.age\"\r\n\r\n"
        );
        let form = [fields.as_bytes(), backup.body().as_slice(), b"\r\n--part--\r\n".as_slice()].concat();
        let restored = phone.app().serve(post("/restore", "multipart/form-data; boundary=part", form));
        assert!(restored.status().is_redirection(), "{}", String::from_utf8_lossy(restored.body()));
        phone.go(&hub.url("/app/notify")).fill("Your e-mail address", &address(member)).proceed();
        hub.enter_code(&mut phone, member);
        phone
    }
}

pub fn contact(desk: &mut Browser, title: &str, skill: &str) {
    save_job(desk, title, skill);
    desk.press("Contact").press("Send to 1 person");
}

fn save_job(desk: &mut Browser, title: &str, skill: &str) {
    let advert = format!("{title}\nLocation: Leeds, United Kingdom\n\nRequirements:\n- {skill}\n");
    desk.go(&format!("{WORK}/hire/new")).fill("Job advert", &advert).press("Read the advert");
    desk.press("Save and find matches");
}

#[test]
#[virtual_time]
fn members_go_on_with_their_phones_after_their_hub_has_ended() {
    let _app = phone::install_app();
    let (north, mut console) = Association::found();
    let mut desk = north.open_workspace(&mut console, "Sample Works", RECRUITER, false);
    let (south, mut south_console) = Association::numbered(1, "Sample South");
    south.partner_with(&mut south_console, &north, &mut console);
    let (mut electrician, mut cook) = (south.join(ELECTRICIAN), south.join(COOK));

    contact(&mut desk, "Site Electrician", "install electric switches");
    electrician.go(south.mail.read(&address(ELECTRICIAN), "has contacted you").link("/app/"));
    electrician.follow("Site Electrician").follow("I'm interested").fill("Your name", &name(ELECTRICIAN));
    electrician.press("Send my reply").sees("You replied");
    electrician
        .go(&south.url("/app/profiles"))
        .fill("Name of the profile", "Welder")
        .press("Add the profile");
    world::sleep(ROUND);
    north.mail.read(RECRUITER, "waits for you");

    let home = south.url("/app/home");
    save_job(&mut desk, "Canteen Cook", "use cooking techniques");
    south.end();
    desk.follow("Messages").follow(&name(ELECTRICIAN)).fill("Your message", "Tuesday?").press("Send");
    // The job keeps the matches of a hub that is silent.
    desk.go(&format!("{WORK}/hire/2")).press("Contact").press("Send to 1 person");
    // Only that hub had their profiles, so a new job says whom it lacks.
    save_job(&mut desk, "School Cook", "use cooking techniques");
    desk.sees("Matches 0").sees("Sample South did not answer");
    world::sleep(world::DAY / 3);

    // She stays hidden, so only her change of address can tell the recruiter where she is.
    drop(electrician.move_to(&north, ELECTRICIAN));
    assert_eq!(north.hub.json(&["hub", "status"])["mailboxes"], 2, "one for each profile");
    desk.follow("Messages").follow(&name(ELECTRICIAN)).fill("Your message", "Or Monday?").press("Send");
    let mut electrician =
        north.sign_in(north.mail.read(&address(ELECTRICIAN), "new message").link("/app/"), ELECTRICIAN);
    electrician.follow("Site Electrician").sees("Tuesday?").fill("Your message", "Friday").press("Send");
    north.mail.read(RECRUITER, "waits for you");
    desk.follow("Messages").follow(&name(ELECTRICIAN)).sees("Friday");

    // She knows nothing of the request, which follows her profile.
    cook.go(&home).sees("If the hub has closed").follow("Download a backup");
    let mut cook = cook.move_to(&north, COOK);
    cook.follow("Home").follow("Review and publish").proceed().sees("You can be found until");
    world::sleep(ROUND);
    cook.go(north.mail.read(&address(COOK), "has contacted you").link("/app/")).sees("Canteen Cook");
}
