//! No screen, list or file keeps "verified" or "visible" once it is no longer true.

use axum::http::Request;
use cbor4ii::core::Value as Cbor;
use knackmesh_protocol::{key::PublicKey, wire};
use serde_json::{Value, json};

use super::{integrations::System, licensing::settle, *};
use crate::{
    badge_site::{BadgeSite, SITE},
    harness::visitor::Visitor,
};

const APP: &str = "https://localhost:8443/app";
const SCHOOL: &str = "Sample College";
const SKILL: &str = "repair wiring";
const COURSE: [&str; 6] = ["--achievement", "Sample Course", "--skill", SKILL, "--level", "3"];
const VERIFIED: &str = "Verified by Sample College";
const INVALID: &str = "Certificate no longer valid";
const MOMENT: Duration = Duration::from_secs(10);

impl Association {
    fn electrician(&self, name: &str) -> Knack {
        let member = self.computer(name, &[]);
        let keyword = format!("{name}marker");
        member.json(&["profile", "--town", "Leeds, GB", "--claim", "electrician", "--keyword", &keyword]);
        member
    }

    fn school_does(&self, action: &str, name: &str) {
        self.run_at(SCHOOL, &["issuer", action, &format!("{name}@example.org")]).ok();
        world::sleep(MOMENT);
    }
}

/// The status and the markup of a page, which need not be a success.
fn page(link: &Value) -> (u16, String) {
    let response = world::request(Request::get(text(link)).body(Vec::new()).expect("a request"));
    (response.status().as_u16(), String::from_utf8_lossy(response.body()).into_owned())
}

#[test]
#[virtual_time]
fn an_earlier_search_shows_the_verdict_and_the_people_of_now() {
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Works", RECRUITER, false);
    guild.open_workspace(&mut console, SCHOOL, TEACHER, true);
    let [ada, bea, cleo, dora] = ["ada", "bea", "cleo", "dora"].map(|name| guild.electrician(name));
    guild.certify(SCHOOL, &ada, &COURSE);
    for member in [&bea, &cleo, &dora] {
        member.json(&["profile", "--claim", &format!("{SKILL}=3")]);
        member.json(&["publish"]);
    }
    settle();
    desk.go(&format!("{WORK}/find")).fill("Job title or skills", SKILL).press("Search");
    desk.sees("4 people").sees(VERIFIED);
    let people = [&ada, &bea, &cleo, &dora].map(|one| format!("person={}", one.view())).join("&");
    let screens = [format!("{WORK}/find/1"), format!("{WORK}/find/1/compare?{people}")];
    let comparison = desk.go(&screens[1]).text();

    guild.school_does("revoke", "ada");
    let results = desk.go(&screens[0]).sees(INVALID).text();
    assert!(!results.contains(VERIFIED), "{results}");
    assert!(comparison.contains(VERIFIED) && !desk.go(&screens[1]).text().contains(VERIFIED), "{comparison}");

    bea.json(&["withdraw"]);
    guild.hub.json(&["hub", "member", &cleo.view(), "--remove", "--reason", "A sample reason."]);
    guild.hub.json(&["hub", "remove", &dora.view()]);
    world::sleep(MOMENT);
    let results = desk.go(&screens[0]).sees("1 person").sees("3 profiles of this search").text();
    for (name, is_shown) in [("ada", true), ("bea", false), ("cleo", false), ("dora", false)] {
        assert_eq!(results.contains(&format!("{name}marker")), is_shown, "{name}: {results}");
    }
    assert!(!desk.go(&screens[1]).text().contains("beamarker"));
}

#[test]
#[virtual_time]
fn a_node_that_holds_no_profiles_shows_only_the_people_whom_its_hub_still_finds() {
    let (mut guild, _console) = Association::found();
    let [ada, bea, cleo] = ["ada", "bea", "cleo"].map(|name| guild.electrician(name));
    for member in [&ada, &bea, &cleo] {
        member.json(&["publish"]);
    }
    // A member's node asks its hub, and holds nobody else's profile.
    let mut seeker = guild.computer("seeker", &[]);
    guild.hub.confirm_member(&seeker, "Sample Works");
    seeker.up(&[]);
    settle();
    let desk = Visitor::of(&seeker);
    desk.post("/find", "skill=electrician");
    let shown = || {
        world::sleep(MOMENT);
        let results = desk.get("/find/1");
        ["ada", "bea", "cleo"].map(|name| results.contains(&format!("{name}marker")))
    };
    assert_eq!((shown(), &seeker.status()["index"]["summaries"]), ([true; 3], &json!(0)));
    let says = || {
        let results = desk.get("/find/1");
        ["no longer shown", "hidden until Knack can check", "These results cannot be checked now"]
            .map(|words| results.contains(words))
    };
    guild.hub.stop();
    assert_eq!((shown(), says()), ([false; 3], [false, true, true]));
    guild.resume();
    world::sleep(Duration::from_secs(120));
    assert_eq!((shown(), says()), ([true; 3], [false; 3]));

    bea.json(&["withdraw"]);
    guild.hub.json(&["hub", "remove", &cleo.view()]);
    assert_eq!(shown(), [true, false, false]);
    world::sleep(Duration::from_secs(3600));
    assert_eq!(shown(), [true, false, false], "a profile that is still published stays");
    assert_eq!(says(), [true, false, false]);
    guild.hub.stop();
    assert_eq!((shown(), says()[1]), ([false; 3], true));
}

#[test]
#[virtual_time]
fn an_unreadable_status_of_an_ended_link_is_not_taken_for_none() {
    let (site, reader) = (BadgeSite::start(), Knack::new("reader"));
    reader.json(&["node", "config", "set", "fetch.allow_loopback", "true"]);
    for (digit, (status, body, wanted)) in [
        (404, "", "this link does not work"),
        (200, "\"revoked\"", "Revoked"),
        (200, "\"revo", "unreadable"),
        (200, "\"valid\"", "unreadable"),
    ]
    .into_iter()
    .enumerate()
    {
        let link = format!("{SITE}/c/Y96D-Z41E-W0HQ-1A41-AX3{digit}");
        site.serve(&format!("{link}/status"), status, body);
        let verdict = reader.run(&["verify", &link]);
        assert!(verdict.code != Some(0) && verdict.stderr.contains(wanted), "{body}: {verdict:?}");
    }
}

#[test]
#[virtual_time]
fn an_employers_own_node_shows_the_verdict_of_now_or_its_time() {
    let (guild, mut console) = Association::found();
    guild.open_workspace(&mut console, SCHOOL, TEACHER, true);
    let (ada, mut employer) =
        (guild.electrician("ada"), guild.computer("employer", &["--name", "Sample Agency"]));
    guild.certify(SCHOOL, &ada, &COURSE);
    employer.up(&[]);
    settle();
    let first = employer.json(&["query", SKILL]);
    assert!(first["results"][0]["verified"] == true && first["status_as_of"].is_null(), "{first:#}");
    employer.json(&["shortlist", "add", "1"]);
    let listed = |employer: &Knack| employer.json(&["shortlist", "list"])[0].clone();
    let is_proven = |row: Value| row["skills"].to_string().contains(SKILL);
    employer.stop();
    world::advance(2);
    assert!(is_proven(listed(&employer)), "the status is fetched again");

    employer.up(&[]);
    guild.school_does("suspend", "ada");
    settle();
    let cached = employer.json(&["query", SKILL]);
    assert!(cached["results"][0]["verified"] == true && cached["status_as_of"].is_string(), "{cached:#}");
    assert!(employer.run(&["query", SKILL]).stderr.contains("revocations as of"));
    assert_eq!(employer.json(&["query", SKILL, "--fetch"])["results"][0]["verified"], false);
    assert!(!is_proven(listed(&employer)));
    guild.school_does("reinstate", "ada");
    assert_eq!(employer.json(&["query", SKILL, "--fetch"])["results"][0]["verified"], true);
    assert!(is_proven(listed(&employer)));

    employer.stop();
    guild.school_does("revoke", "ada");
    world::advance(1);
    let row = listed(&employer);
    assert!(row["checks"][0]["unrevoked"] == "FAIL" && !is_proven(row.clone()), "{row:#}");
    let file = employer.file("shortlist.csv");
    employer.run(&["shortlist", "export", "--as", "csv", "--out", &file]).ok();
    let export = fs::read_to_string(file).expect("an export");
    assert!(export.contains("revoked") && !export.contains(&format!("{SKILL} (")), "{export}");
    assert_eq!(employer.json(&["score", "show", "1"])["result"]["verified"], false);
}

#[test]
#[virtual_time]
fn a_shortlist_entry_without_its_credentials_is_judged_by_the_profile_of_now() {
    let (mut guild, mut console) = Association::found();
    guild.open_workspace(&mut console, SCHOOL, TEACHER, true);
    let mut employer = guild.computer("employer", &["--name", "Sample Agency"]);
    let [ada, bea] = ["ada", "bea"].map(|name| guild.electrician(name));
    for member in [&ada, &bea] {
        guild.certify(SCHOOL, member, &COURSE);
    }
    employer.up(&[]);
    settle();
    employer.json(&["query", SKILL]);
    employer.json(&["shortlist", "add", "1", "2"]);
    employer.stop();
    let other: PublicKey = employer.view().parse().expect("a pseudonym");
    // As format 10 stored them. The second profile is one that nobody holds.
    let store = crate::harness::records::database(employer.home());
    for number in [1, 2] {
        let sql = "select unseal(value) from shortlist where number = ?1";
        let stored: Vec<u8> = store.query_row(sql, [number], |row| row.get(0)).expect("an entry");
        let Ok(Cbor::Map(mut fields)) = cbor4ii::serde::from_slice(&stored) else { panic!("no map") };
        let is = |name: &Cbor, text: &str| matches!(name, Cbor::Text(name) if name == text);
        fields.retain(|(name, _)| !["grounds", "hub", "is_restricted"].iter().any(|new| is(name, new)));
        for (_, view) in fields.iter_mut().filter(|(name, _)| number == 2 && is(name, "view")) {
            *view = cbor4ii::serde::from_slice(&wire::encode(&other)).expect("a key");
        }
        let row = rusqlite::params![
            number,
            cbor4ii::serde::to_vec(Vec::new(), &Cbor::Map(fields)).expect("written")
        ];
        store.execute("update shortlist set value = ?2 where number = ?1", row).expect("written");
    }
    drop(store);
    let verdicts = || {
        let rows = employer.json(&["shortlist", "list"]);
        [0, 1].map(|at| (rows[at]["skills"].to_string().contains(SKILL), rows[at]["recognised"] == true))
    };
    assert_eq!(verdicts(), [(true, true), (false, false)]);
    guild.hub.stop();
    assert_eq!(verdicts(), [(true, true), (false, false)], "the entry keeps what her hub has delivered");
    guild.resume();
    for name in ["ada", "bea"] {
        guild.school_does("revoke", name);
    }
    world::advance(1);
    assert_eq!(verdicts(), [(false, false); 2]);
}

#[test]
#[virtual_time]
fn an_export_does_not_offer_a_revoked_certificate_on_request() {
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Works", RECRUITER, false);
    guild.open_workspace(&mut console, SCHOOL, TEACHER, true);
    let ada = guild.electrician("ada");
    guild.certify(SCHOOL, &ada, &COURSE);
    // Only her reply proves it.
    ada.json(&["publish", "--proofs-from", "none"]);
    settle();
    let advert = format!("Electrician\nLocation: Leeds, United Kingdom\n\nRequirements:\n- {SKILL}\n");
    desk.go(&format!("{WORK}/hire/new")).fill("Job advert", &advert).press("Read the advert");
    desk.press("Save and find matches").press("Contact").press("Send to 1 person");
    settle();
    ada.json(&["inquiry", "inbox"]);
    ada.json(&["inquiry", "accept", "1", "--name", "Ada Sample"]);
    ada.json(&["inquiry", "inbox"]);
    settle();
    desk.go(&format!("{WORK}/hire/1?tab=interested")).press("Add to shortlist");
    let columns_with_skill = || {
        let file = ada.file("shortlist.csv");
        let _ = fs::remove_file(&file);
        guild.run_at("Sample Works", &["shortlist", "export", "--as", "csv", "--out", &file]).ok();
        let mut table = csv::Reader::from_path(file).expect("a table");
        let headings = table.headers().expect("headings").clone();
        let row = table.records().next().expect("a row").expect("a row");
        let cells = headings.iter().zip(&row).skip_while(|(name, _)| *name != "verified");
        let named = |(name, cell): (&str, &str)| (name.to_owned(), cell.contains("no longer valid"));
        Vec::from_iter(cells.filter(|(_, cell)| cell.contains(SKILL)).map(named))
    };
    assert_eq!(columns_with_skill(), [("verified".to_owned(), false)]);
    guild.school_does("revoke", "ada");
    assert_eq!(columns_with_skill(), [("self_declared".to_owned(), true)]);
}

#[test]
#[virtual_time]
fn switching_a_link_off_hides_the_name_and_no_revocation() {
    let (mut guild, mut console) = Association::found();
    let mut school = guild.open_workspace(&mut console, SCHOOL, TEACHER, true);
    let platform = System::of(&mut school, &["Issue certificates"]);
    let [before, after] = ["Ada", "Bea"].map(|name| {
        let email = format!("{}@example.org", name.to_lowercase());
        let certificate =
            json!({ "name": format!("{name} Sample"), "email": email, "achievement": "Sample Course" });
        assert_eq!(platform.send("pickups", Some(json!({ "certificates": [certificate] }))).0, 200);
        let number = platform.send(&format!("pickups?text={name}"), None).1["rows"][0]["number"].clone();
        platform.send(&format!("pickups/{number}"), None).1
    });
    let revoke = |pickup: &Value| {
        assert_eq!(platform.send(&format!("pickups/{}/revoke", pickup["number"]), Some(json!({}))).0, 200);
        world::sleep(MOMENT);
    };
    revoke(&before);
    for pickup in [&before, &after] {
        Browser::open(&text(&pickup["personal_link"]))
            .open_own_page(&guild.mail, &text(&pickup["email"]))
            .press("Switch off now");
    }
    assert!(page(&after["check"]["url"]).1.contains("This link does not work"));
    let reader = guild.computer("reader", &[]);
    let verify = |pickup: &Value| reader.run(&["verify", &text(&pickup["check"]["url"])]);
    assert!(verify(&after).stderr.contains("this link does not work"));
    // The school learns of the end first.
    world::advance(1);
    revoke(&after);
    guild.restart();
    for pickup in [&before, &after] {
        let verdict = verify(pickup);
        assert!(verdict.code == Some(3) && verdict.stderr.contains("Revoked"), "{verdict:?}");
        let file = json!(format!("{}/file", text(&pickup["check"]["url"])));
        for link in [&pickup["check"]["url"], &pickup["personal_link"], &file] {
            let (status, markup) = page(link);
            assert!(
                status == 404 && markup.contains("<h1>Revoked") && !markup.contains("Sample"),
                "{markup}"
            );
        }
    }
}

#[test]
#[virtual_time]
fn an_erasure_neither_hides_a_revocation_nor_looks_like_one() {
    let (guild, mut console) = Association::found();
    guild.open_workspace(&mut console, SCHOOL, TEACHER, true);
    for (name, heading) in [("ada", "<h1>Revoked"), ("bea", "<h1>This link does not work")] {
        let member = guild.electrician(name);
        let pickup = guild.certify(SCHOOL, &member, &COURSE);
        if name == "ada" {
            guild.school_does("revoke", name);
        }
        member.run(&["node", "erase", "--yes", "--wait", "30s"]);
        settle();
        let shown = || page(&pickup["check"]["url"]).1;
        assert!(shown().contains(heading) && !shown().contains("Sample"), "{name}: {}", shown());
        guild.run_at(SCHOOL, &["issuer", "pickup", "revoke", &pickup["number"].to_string(), "--erase"]).ok();
        settle();
        assert!(shown().contains(heading), "{name}: {}", shown());
    }
}

#[test]
#[virtual_time]
fn whatever_a_hosted_school_issues_can_be_revoked() {
    let (guild, mut console) = Association::found();
    let mut school = guild.open_workspace(&mut console, SCHOOL, TEACHER, true);
    let (platform, ada) =
        (System::of(&mut school, &["Issue certificates", "Revoke certificates"]), guild.electrician("ada"));
    let verifies = |credential: &str| {
        world::advance(1);
        let file = ada.file("badge.json");
        fs::write(&file, credential).expect("written");
        ada.run(&["verify", &file]).code == Some(0)
    };
    for format in ["eddsa-jcs-2022", "sd-jwt"] {
        let badge = json!({ "to": ada.did(), "skills": [SKILL], "level": 3, "format": format });
        let (status, badge) = platform.send("issue", Some(badge));
        assert!(status == 200 && verifies(&text(&badge["credential"])), "{badge}");
        let (status, answer) = platform.send("issued/revoke", Some(json!({ "id": badge["id"] })));
        assert!(status == 200 && !verifies(&text(&badge["credential"])), "{answer}");
    }
}

#[test]
#[virtual_time]
fn an_accepted_site_vouches_for_itself_until_it_is_removed() {
    let (site, (guild, mut console)) = (BadgeSite::start(), Association::found());
    let mut desk = guild.open_workspace(&mut console, "Sample Works", RECRUITER, false);
    guild.hub.json(&["trust", "add", SITE, "--name", "Sample Badge Site"]);
    guild.hub.json(&["trust", "add", &site.issuer("Sample Academy")]);
    let fay = guild.electrician("fay");
    guild.confirm_address(&fay, 0);
    for (title, issuer) in [("Cloud Security", "Sample Cloud Vendor"), ("Pastry Basics", "Sample Academy")] {
        let badge = site.award(title, issuer, &address(0), None);
        fay.json(&["hub", "confirm-licence", title, "--name", "Fay Sample", "--file", &badge]);
    }
    for _ in 0..3 {
        settle();
        fay.json(&["inquiry", "inbox"]);
    }
    fay.json(&["publish", "--proofs-from", "all"]);
    settle();
    let (of_site, of_academy) =
        ("Issued by Sample Badge Site, verified", "Issued by Sample Academy, verified");
    desk.go(&format!("{WORK}/find")).fill("Job title or skills", "electrician").press("Search");
    assert!(!desk.sees(of_site).sees(of_academy).text().contains("Cloud Vendor"));

    guild.hub.json(&["trust", "remove", SITE]);
    world::sleep(MOMENT);
    assert!(!desk.go(&format!("{WORK}/find/1")).sees(of_academy).text().contains(of_site));
    assert!(guild.mail.read(&address(0), "no longer confirmed").text.contains("accepts"));
}

#[test]
fn no_licence_follows_from_a_confirmation_whose_holder_was_not_checked() {
    use knackmesh_node::api::hub::confirmations::unchecked;
    use knackmesh_protocol::vocabulary::licence;
    for known in licence::all() {
        let claim = licence::credential_id(&unchecked::title(&known.id)).expect("a claim");
        assert!(unchecked::is_claim(&claim) && licence::statutory(&claim).is_none(), "{claim}");
    }
    let long = licence::slug_id(&"ab ".repeat(76)).expect("a claim");
    assert!(unchecked::claim(&long).is_some_and(|claim| unchecked::is_claim(&claim)));
}

#[test]
#[virtual_time]
fn only_a_method_that_checks_the_holder_verifies_a_licence() {
    let (site, (guild, mut console)) = (BadgeSite::start(), Association::found());
    let mut desk = guild.open_workspace(&mut console, "Sample Works", RECRUITER, false);
    let mut employer = guild.computer("employer", &["--name", "Sample Agency"]);
    employer.up(&[]);
    let badge = site.award("Registered Nurse licence (RN)", "Sample Board", "lender@example.org", None);
    for (number, method) in (1..).zip(["photo", "badge", "person"]) {
        let (member, is_checked) = (guild.electrician(method), method == "person");
        let (photo, word) = (member.file("licence.png"), format!("{method}marker"));
        fs::write(&photo, include_bytes!("../../../src/web/icon-192.png")).expect("written");
        member.json(&["profile", "--claim", "RN"]);
        let file = if method == "badge" { &badge } else { &photo };
        member.json(&["hub", "confirm-licence", "RN", "--name", "Dana Sample", "--file", file]);
        settle();
        guild.hub.json(&["hub", "licences", &number.to_string(), "--confirm", method]);
        for _ in 0..3 {
            settle();
            member.json(&["inquiry", "inbox"]);
        }
        member.json(&["publish", "--proofs-from", "all"]);
        settle();

        let card = desk.go(&format!("{WORK}/find")).fill("Job title or skills", &word).press("Search").text();
        let says = ["Verified by", "Seen by Sample Guild; holder not checked"].map(|one| card.contains(one));
        assert_eq!(says, [is_checked, !is_checked], "{method}: {card}");
        let printed = employer.run(&["query", &format!("text:{word}")]).ok().stdout;
        let says =
            ["verified by", "seen by Sample Guild, holder not checked"].map(|one| printed.contains(one));
        assert_eq!(says, [is_checked, !is_checked], "{method}: {printed}");
        let proven = employer.run(&["query", "RN tier:issuer", "--json"]).json()["results"].to_string();
        assert_eq!(proven.contains(&member.view()), is_checked, "{method}: {proven}");

        let pickups = guild.run_at("Sample Guild", &["issuer", "pickup", "list"]).ok().json();
        let pickup = pickups.as_array().expect("rows").iter().find(|row| row["number"] == number);
        let markup = page(&pickup.expect("its pickup")["check"]["url"]).1;
        let says = ["<h1>Valid certificate", "<h1>Holder not checked"].map(|one| markup.contains(one));
        assert_eq!(says, [is_checked, !is_checked], "{method}: {markup}");
    }
}

#[test]
#[virtual_time]
fn removing_a_member_offers_to_revoke_her_confirmations() {
    remove_a_confirmed_member(false);
}

#[test]
#[virtual_time]
fn removing_a_reported_member_offers_to_revoke_her_confirmations() {
    remove_a_confirmed_member(true);
}

fn remove_a_confirmed_member(is_reported: bool) {
    let (guild, mut console) = Association::found();
    let dana = guild.electrician("dana");
    guild.confirm_address(&dana, 0);
    let find = |console: &mut Browser| {
        console.go(&format!("{WORK}/console/members")).fill("Candidate number or e-mail", &address(0));
        console.press("Find").text()
    };
    assert!(!find(&mut console).contains("revoke your confirmations"));
    dana.json(&["hub", "confirm-licence", "RN", "--name", "Dana Sample", "--number", "4711"]);
    settle();
    guild.hub.json(&["hub", "licences", "1", "--confirm", "person"]);
    settle();
    let link =
        guild.run_at("Sample Guild", &["issuer", "pickup", "list"]).ok().json()[0]["check"]["url"].clone();
    assert!(!page(&link).1.contains("<h1>Revoked"));
    if is_reported {
        dana.publish_openly(&[]);
        settle();
        let reporter = guild.electrician("eva");
        assert_eq!(reporter.finds("electrician"), [dana.view()]);
        reporter.json(&["hub", "report", "--candidate", &dana.view(), "--ground", "impersonation"]);
        settle();
        console.follow("Reports").follow("Review");
    } else {
        find(&mut console);
    }
    console.tick("revoke your confirmations").fill("Reason", "The licence is not yours.").press("Decide");
    world::sleep(MOMENT);
    assert!(page(&link).1.contains("<h1>Revoked"));
}

#[test]
#[virtual_time]
fn an_open_app_shows_what_is_published_revoked_and_hidden() {
    let (_app, cook) = (phone::install_app(), 3);
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Works", RECRUITER, false);
    let mut school = guild.open_workspace(&mut console, SCHOOL, TEACHER, true);
    let platform = System::of(&mut school, &["Issue certificates", "Post jobs and courses"]);
    let file = json!({ "text": format!("Course,Skills,Price,Days\nSafe Wiring,{SKILL},390 EUR,4\n") });
    let courses = json!({ "file": file, "until": hiring::date(30), "register": "https://college.example/", "enrolments": true });
    assert_eq!(platform.send("courses", Some(courses)).0, 200);
    settle();
    let mut phone = guild.join(cook);
    phone.press("E-mail me new jobs every week");
    hiring::post(&mut desk);
    phone.go(&format!("{APP}/profile")).fill("Town", "Bradford, GB").proceed();
    phone.go(&format!("{APP}/courses")).follow("Enrol").fill("Your name", &name(cook)).proceed();
    settle();
    let enrolment = platform.send("enrolments", None).1["enrolments"][0]["id"].clone();
    platform.send("results", Some(json!({ "results": [{ "enrolment": enrolment, "result": "passed" }] })));
    for _ in 0..4 {
        settle();
        phone.go(&format!("{APP}/home"));
    }
    let hint = "Publish your profile to show it";
    phone.sees(hint).follow("Review and publish").proceed();
    assert!(!phone.follow("Home").sees("was added to your profile").text().contains(hint));

    world::advance(2);
    let mut phone = guild.sign_in(&format!("{APP}/sign-in"), cook);
    assert!(!phone.follow("My profile").text().contains("Revoked"));
    guild.school_does("revoke", "member3");
    world::sleep(MOMENT);
    phone.follow("My profile").sees("Revoked");

    phone.follow("Home").sees("You can be found until");
    Browser::open(guild.mail.read(&address(cook), "weekly update").link("/hide/")).proceed();
    world::sleep(MOMENT);
    phone.follow("Privacy").sees("Not visible").follow("Home").sees("Nobody can find you");
}
