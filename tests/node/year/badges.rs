//! Other systems' badges and singly checked licences, from the request to their end.

use serde_json::{Value, json};

use super::*;
use crate::badge_site::{BadgeSite, SITE};

const CLOUD: &str = "Cloud Security Certification";
const LEAD: &str = "Senior Project Lead";
const NURSE: &str = "Registered Nurse licence (RN)";
const VENDOR: &str = "Sample Cloud Vendor";
const MARK: &str = "Issued by Sample Cloud Vendor, verified by Sample Guild";
const MINUTE: Duration = Duration::from_secs(60);

impl Association {
    /// She pastes a badge's link, and presses the main button until her profile is published.
    fn add_badge(&self, phone: &mut Browser, member: usize, link: &str) {
        phone
            .go("https://localhost:8443/app/profile/upload")
            .fill("Link to a badge", link)
            .press("Add the badge");
        assert!(!phone.sees(VENDOR).text().contains("Unnamed organisation"));
        phone.sees("Also add the skill Kubernetes").fill("Your name", &name(member)).proceed();
        phone.proceed().sees("You can be found until");
    }

    /// She follows the e-mail about the decision.
    fn publish_confirmation(&self, member: usize) {
        let mut phone =
            self.sign_in(self.mail.read(&address(member), "made a decision").link("/app/"), member);
        phone.sees("has confirmed your licence or badge").follow("Review and publish").proceed();
        phone.sees("You can be found until");
    }

    /// The matches of a new job in the employer's workspace.
    fn found_for(&self, words: &str) -> String {
        let mut desk = self.sign_in_at_work(&format!("{WORK}/hire/new"), RECRUITER);
        let advert = format!("Electrician\nLocation: Leeds, United Kingdom\n\nRequirements:\n- {words}\n");
        desk.fill("Job advert", &advert).press("Read the advert").press("Save and find matches");
        let found = desk.text();
        // An open job would search again every day.
        desk.follow("Position filled").proceed();
        found
    }

    pub(super) fn member_at_home(&self, code: &str) -> Knack {
        let home = Knack::local("member");
        let link = if code.is_empty() {
            text(&self.hub.json(&["hub", "invite"])["link"])
        } else {
            format!("https://localhost:8443/join#{code}")
        };
        home.json(&["hub", "use", &link]);
        home
    }

    pub(super) fn confirm_address(&self, home: &Knack, member: usize) {
        home.json(&["hub", "use", "https://localhost:8443", "--mail", &address(member)]);
        home.json(&["hub", "confirm", self.mail.read(&address(member), "code").code()]);
    }

    /// Why each waiting request waits.
    fn obstacles(&self) -> Value {
        world::sleep(MINUTE);
        let cases = self.hub.json(&["hub", "licences"]);
        let why = |case: &Value| {
            self.hub.json(&["hub", "licences", &case["number"].to_string()])["badge"]["obstacles"].clone()
        };
        cases.as_array().expect("cases").iter().map(why).collect()
    }
}

#[test]
#[virtual_time]
fn a_badge_on_a_phone_is_verified_on_day_400_and_until_it_is_revoked() {
    let (_app, site) = (phone::install_app(), BadgeSite::start());
    let (guild, mut console) = Association::found();
    let job = hiring::post(&mut guild.open_workspace(&mut console, "Sample Works", RECRUITER, false));
    let link = site.award(CLOUD, VENDOR, &address(1), None);
    guild.add_badge(&mut guild.join(1), 1, &link);
    assert_eq!(guild.obstacles(), json!([["issuer"]]));
    assert!(!guild.found_for(CLOUD).contains(MARK));

    console.follow("Licences").follow("Review").sees("It names the sender’s confirmed e-mail address");
    let checks = console.sees("Found on the issuer’s website").text();
    assert!(!checks.contains("Signature valid") && !checks.contains("list is recent"), "{checks}");
    console.press("Accept this issuer").sees("Issuer accepted").sees(VENDOR);
    assert_eq!(guild.hub.json(&["hub", "licences"]), json!([]));

    // She opens the app, and does not publish again.
    let mut phone = guild.sign_in(guild.mail.read(&address(1), "made a decision").link("/app/"), 1);
    phone.sees("has confirmed your licence or badge");
    for screen in ["https://localhost:8443/app/others-see", job.as_str()] {
        let shown = phone.go(screen).text().to_lowercase();
        let shown = shown.split("technical details").next().expect("text");
        assert_eq!(shown.matches("issued by sample cloud vendor").count(), 1, "{shown}");
    }
    phone.tick(CLOUD).fill("Your name", &name(1)).proceed().sees("Your application is sent");
    drop(phone);
    world::sleep(MINUTE);
    guild
        .sign_in_at_work(&format!("{WORK}/inbox"), RECRUITER)
        .follow(&name(1))
        .sees("Confirmed by e-mail address; no name was checked");
    for day in [1, 400] {
        guild.advance_to(day);
        let found = guild.found_for(CLOUD);
        assert!(found.contains(MARK) && !found.contains("Issued By"), "day {day}: {found}");
    }

    // A file names its issuer's site, which is asked only after she has agreed.
    let file = site.text(&site.award(LEAD, VENDOR, "earlier@example.org", None));
    let mut phone = guild.sign_in("https://localhost:8443/app/sign-in", 1);
    phone
        .go("https://localhost:8443/app/profile/upload")
        .attach("Upload your CV or certificates", "badge.json", &file)
        .proceed();
    phone
        .sees("This app will contact the issuer")
        .proceed()
        .fill("Your e-mail address", "earlier@example.org")
        .proceed();
    phone.press("Add as self-declared").sees("Added: Senior Project Lead");
    drop(phone);
    assert_eq!(guild.obstacles(), json!([]));

    site.serve(&link, 410, "");
    world::advance(2);
    guild.mail.read(&address(1), "no longer confirmed");
    assert!(!guild.found_for(CLOUD).contains(MARK));
}

#[test]
#[virtual_time]
fn only_her_own_badge_of_an_accepted_issuer_needs_no_person() {
    let (site, (guild, mut console)) = (BadgeSite::start(), Association::found());
    console.follow("Licences").fill("Issuer’s address", &site.issuer(VENDOR)).press("Accept this issuer");
    let home = guild.member_at_home("");
    let ask = |title: &str, file: &str| {
        home.json(&["hub", "confirm-licence", title, "--name", "Sample A", "--file", file])
    };
    let own = site.award(CLOUD, VENDOR, &address(0), None);
    ask(CLOUD, &own);
    assert_eq!(guild.obstacles(), json!([["address"]]));
    guild.confirm_address(&home, 0);
    assert_eq!(guild.obstacles(), json!([]));
    let held = guild.hub.json(&["hub", "member", &address(0)]);
    assert!(held["monitored_licences"][0]["badge"].is_string(), "{held:#}");
    let export = world::block_on(knackmesh::Client::open(home.home()).expect("a home").privacy().export());
    let section = export.expect("exported").sections.into_iter().find(|one| one.title == "Associations");
    assert!(section.expect("a section").data[0]["licence_checks"][0]["skill"].is_string());

    ask(NURSE, &site.award(NURSE, VENDOR, &address(0), None));
    ask("Master Baker", &own);
    ask("Pastry Basics", &site.award("Pastry Basics", "Sample College", &address(0), None));
    // The file says that it is hers, and its issuer's site does not.
    let mut edited: Value =
        serde_json::from_str(&site.text(&site.award(LEAD, VENDOR, &address(1), None))).expect("JSON");
    edited["recipient"] = json!({"type": "email", "hashed": false, "identity": address(0)});
    fs::write(home.file("edited.json"), edited.to_string()).expect("written");
    ask(LEAD, &home.file("edited.json"));
    ask("Knife Skills", &site.award("Knife Skills", VENDOR, &address(0), Some(0)));
    assert_eq!(guild.obstacles(), json!([["statutory"], ["title"], ["issuer"], ["address"], ["unverified"]]));
    assert_eq!(
        guild.hub.run(&["hub", "licences", "6", "--confirm", "badge"]).code,
        Some(3),
        "it has expired"
    );

    guild.hub.json(&["trust", "add", SITE]);
    assert_eq!(guild.obstacles(), json!([["statutory"], ["title"], ["address"], ["unverified"]]));
    for url in [SITE, &site.issuer(VENDOR)] {
        guild.hub.json(&["trust", "remove", url]);
    }
    assert_eq!(guild.obstacles()[0], json!(["issuer", "statutory"]));

    world::advance(15);
    assert_eq!(guild.days_of(OFFICE, "lapse soon"), [11]);
    assert_eq!(guild.obstacles(), json!([]));

    let review = |options: &[&str]| {
        let number = guild.hub.json(&["hub", "licences"])[0]["number"].to_string();
        guild.hub.json(&[&["hub", "licences", number.as_str()], options].concat())
    };
    ask(NURSE, &site.award(NURSE, VENDOR, &address(0), None));
    assert_eq!(review(&["--accept-issuer"])["name"], VENDOR);
    assert_eq!(guild.obstacles(), json!([["statutory"]]));
    review(&["--confirm", "badge"]);
    let roll = guild.hub.file("members.csv");
    fs::write(&roll, format!("Name,Email\nSample A,{}\n", address(0))).expect("written");
    let report = guild.hub.json(&["hub", "licences", "--members", &roll, "--licence", NURSE, "--send"]);
    assert_eq!(report["counts"]["new"], 1, "no list continues a badge's confirmation: {report}");

    let mut borrowed: Value =
        serde_json::from_str(include_str!("../../cli/samples/badge-holder-name.json")).expect("JSON");
    borrowed["credentialSubject"]["name"] = json!("Ada Lender");
    fs::write(home.file("borrowed.json"), borrowed.to_string()).expect("written");
    ask(LEAD, &home.file("borrowed.json"));
    let case = review(&[]);
    assert_eq!((&case["issued_to"], &case["name_differs"]), (&json!(["Ada Lender"]), &json!(true)));
    review(&["--confirm", "person"]);
    home.json(&["hub", "confirm-licence", "RN", "--name", "Ada Lender", "--number", "1"]);
    assert_eq!(review(&[])["confirmed_before"][0]["pickup"]["name"], "Ada Lender");
}

#[test]
#[virtual_time]
fn a_confirmation_ends_with_its_badge_and_survives_an_outage_and_a_restore() {
    let (site, (mut guild, _console)) = (BadgeSite::start(), Association::found());
    guild.hub.json(&["trust", "add", &site.issuer(VENDOR)]);
    let home = guild.member_at_home("");
    guild.confirm_address(&home, 2);
    let [_, deleted, down] =
        [(CLOUD, Some(35)), (LEAD, None), ("Pastry Basics", None)].map(|(title, days)| {
            let link = site.award(title, VENDOR, &address(2), days);
            home.json(&["import", &link, "--email", &address(2)]);
            home.json(&["hub", "confirm-licence", title, "--name", "Sample C"]);
            link
        });
    assert_eq!(guild.obstacles(), json!([]));
    let verified = || {
        (0..3).for_each(|_| {
            home.json(&["inquiry", "inbox"]);
            world::sleep(MINUTE)
        });
        let rows: Value =
            serde_json::from_str(&home.run(&["credential", "list", "--fetch", "--json"]).stdout)
                .expect("JSON");
        let valid = rows.as_array().expect("rows").iter().filter(|row| row["verified"] == true);
        Vec::from_iter(valid.map(|row| text(&row["credential"])).filter(|title| title.contains("issued by")))
    };
    assert_eq!(verified().len(), 3);

    world::advance(1);
    let _lost = replica::restore(&mut guild);
    let assertion = site.text(&down);
    site.serve(&deleted, 404, "");
    site.serve(&down, 200, "<html><body>Back soon</body></html>");
    assert!(home.run(&["import", &down]).stderr.contains("download the badge"));
    world::advance(20);
    site.serve(&down, 200, &assertion);
    assert_eq!(verified().len(), 3);
    world::advance(20);
    assert_eq!(verified(), ["Pastry Basics, issued by Sample Cloud Vendor"]);
    assert_eq!(guild.days_of(&address(2), "renew your confirmation"), [5]);
    assert_eq!(guild.days_of(&address(2), "no longer confirmed"), [31]);
}

#[test]
#[virtual_time]
fn a_member_is_warned_and_renews_and_a_visitor_with_her_name_stands_out() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    hiring::post(&mut guild.open_workspace(&mut console, "Sample Works", RECRUITER, false));
    let send = |phone: &mut Browser| {
        phone.fill("Name on the licence", "Dana Sample").fill("Licence number", "RN 004711").proceed();
    };
    send(guild.join(1).go("https://localhost:8443/app/licence").fill("Licence", NURSE));
    guild.hub.json(&["hub", "licences", "1", "--confirm", "person", "--for", "28d"]);
    guild.publish_confirmation(1);

    let hub = knackmesh::Client::open(guild.hub.home()).expect("a home");
    let key = world::block_on(hub.console("").postings()).expect("postings")[0].listing.key;
    let visitor = guild.member_at_home(&format!("visitor-{key}"));
    let roll = guild.hub.file("members.csv");
    fs::write(&roll, "Name,Email\nJörg Muster,joerg@example.org\nJörg Other,other@example.org\n")
        .expect("written");
    guild.hub.json(&["hub", "licences", "--members", &roll, "--licence", NURSE, "--send"]);
    visitor.json(&["hub", "confirm-licence", "RN", "--name", "MUSTER, Jörg P.", "--number", "4711"]);
    console.follow("Licences").follow("Review").sees("What the visitor sent");
    console.sees("Same number: Dana Sample").sees("Another account holds it").sees("Same name: Jörg Muster");
    assert!(!console.text().contains("Jörg Other"));

    guild.advance_to(1);
    let warning = guild.mail.read(&address(1), "renew your confirmation");
    send(guild.sign_in(warning.link("/app/"), 1).press("Renew the confirmation"));
    console
        .go(&format!("{WORK}/console/licences/3"))
        .sees("What the member sent")
        .sees("This sender holds it");
    console.tick("Confirm the licence").fill("What you checked", "ID document").proceed();
    guild.publish_confirmation(1);
    guild.advance_to(30);
    let found = guild.found_for(NURSE);
    assert!(found.contains("Verified by Sample Guild"), "{found}");
    assert_eq!(guild.days_of(&address(1), "renew your confirmation"), [0]);
}

#[test]
#[virtual_time]
fn a_badge_that_cannot_be_examined_is_not_confirmed() {
    let (site, (guild, _console)) = (BadgeSite::start(), Association::found());
    let (home, link) = (guild.member_at_home(""), site.award(CLOUD, VENDOR, &address(0), None));
    home.json(&["hub", "confirm-licence", CLOUD, "--name", "Sample A", "--file", &link]);
    world::sleep(MINUTE);
    let waiting = || guild.hub.json(&["hub", "licences"]);
    let number = waiting()[0]["number"].to_string();
    site.serve(&link, 410, "");
    let refused = guild.hub.run(&["hub", "licences", &number, "--confirm", "badge"]);
    assert!(refused.code != Some(0) && refused.code != Some(2), "{refused:?}");
    assert_eq!(waiting()[0]["number"].to_string(), number);
}
