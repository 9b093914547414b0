//! A secret in an e-mail works only for its address: certificates, confirmations and employers' invitations.

use serde_json::{Value, json};

use super::{licensing::settle, *};
use crate::harness::Outcome;

const SUBJECT: &str = "Confirm your address";
const PROVE: &str = "Confirm that this certificate is yours";
const WRONG: &str = "0000-0000-0000";
const AT_WORK: &str = "dana@clinic.example";
const REFUSED: Option<i32> = Some(5);
const WAITING: Option<i32> = Some(6);

fn code_in(mail: &mail::Mail) -> String {
    let is_code = |word: &&str| word.len() == WRONG.len() && word.matches('-').count() == 2;
    mail.text.split_whitespace().find(is_code).expect("a code").to_owned()
}

impl Relay {
    /// The code that proves a certificate's address.
    #[track_caller]
    pub fn address_code(&self, address: &str) -> String {
        code_in(&self.read(address, SUBJECT))
    }

    /// Collects on the command line, in a home that has not confirmed the certificate's address.
    #[track_caller]
    pub fn collect(&self, home: &Knack, code: &str, address: &str) -> Outcome {
        assert_eq!(home.run(&["import", code, "--json"]).json()["state"], "needs_code");
        home.run(&["import", code, "--pin", &self.address_code(address)]).ok()
    }
}

impl Browser {
    /// On a personal link.
    #[track_caller]
    pub fn open_own_page(&mut self, relay: &Relay, address: &str) -> &mut Self {
        self.press("Send me the code");
        self.fill("Code from the e-mail", &code_in(&relay.read(address, "certificate's page"))).proceed()
    }

    /// On the screen that asks for the code to the certificate's address.
    #[track_caller]
    pub fn prove(&mut self, relay: &Relay, address: &str) -> &mut Self {
        self.sees(PROVE).fill("Code from the e-mail", &relay.address_code(address)).proceed()
    }
}

/// A school with its own relay issues to the address at work.
fn award(school: &Knack, relay: &Relay, title: &str) -> Value {
    school.json(&["node", "config", "set", "issuer.name", "Sample College"]);
    let out = school.file("out");
    let order =
        ["issue", "--pickup", "--name", "Dana", "--email", AT_WORK, "--out", &out, "--achievement", title];
    let pickup = school.json(&order);
    school.json(&["issuer", "pickup", "send", "--smtp", &relay.url, "--from", TEACHER]);
    pickup
}

#[test]
#[virtual_time]
fn strangers_get_nothing_by_her_link_and_she_keeps_her_licence_under_a_private_address() {
    let _app = phone::install_app();
    let (guild, _console) = Association::found();
    guild.apply(&format!("Name,Email\nDana Sample,{AT_WORK}\n"), &["--licence", "RN"]);
    let link = guild.mail.read(AT_WORK, &guild.name).link("~").to_owned();

    let mut stranger = guild.sign_in(&link, 1);
    stranger.press("Collect my certificate").sees(PROVE).sees("d***@clinic.example");
    for guess in [WRONG, "1", "1111-1111-1111"] {
        stranger.fill("Code from the e-mail", guess).expect_refusal().proceed().sees("This is not the code");
    }
    let other = Knack::local("other");
    assert_eq!(other.run(&["join", &link]).code, REFUSED);
    assert_eq!(other.run(&["join", &link, "--pin", WRONG, "--json"]).code, REFUSED);
    assert_eq!(other.json(&["credential", "list"]), json!([]));
    // He has only a visitor's mailbox, and so have any number of others.
    stranger
        .go(&guild.url("/app/start/cv"))
        .follow("Start without a CV")
        .fill("Job title", "nurse")
        .fill("Town", "Leeds")
        .proceed();
    stranger.keep_wishes().sees("publishes only its members' profiles");
    for number in 2..7 {
        guild.sign_in(&link, number).sees("Collect my certificate");
    }
    let holder = || guild.hub.json(&["hub", "member", &address(0)]);
    assert!(guild.mail.read(AT_WORK, SUBJECT).text.contains("your link still works"));
    assert_eq!(guild.days_of(&address(1), SUBJECT), [0; 0]);

    // She closes the page to read her e-mail at work, and follows its link the next day.
    world::advance(1);
    while guild.mail.unread(AT_WORK, SUBJECT).is_some() {}
    guild.sign_in(&link, 0).press("Collect my certificate").sees(PROVE);
    let mail = guild.mail.read(AT_WORK, SUBJECT);
    world::advance(1);
    let mut phone = guild.sign_in(mail.link("/app/collect/"), 0);
    phone.fill("Code from the e-mail", &code_in(&mail).to_uppercase().replace('-', " ")).proceed();
    phone.sees("You have collected your certificate");
    phone.follow("Home").follow("Review and publish").follow("Start without a CV");
    phone.fill("Job title", "nurse").fill("Town", "Leeds").press("Continue");
    phone.keep_wishes().proceed().sees("You can be found until");
    assert!(holder().to_string().contains(&address(0)));

    // Now neither the code nor the invitation in the link is of use to anybody.
    settle();
    assert!(other.run(&["import", &link, "--pin", &code_in(&mail)]).stderr.contains("already used"));
    Browser::open(&link).expect_refusal().skip_sign_in().sees("This link was already used");
}

#[test]
#[virtual_time]
fn a_confirmed_address_needs_no_second_code_and_requests_for_one_are_limited() {
    let _app = phone::install_app();
    let (guild, _console) = Association::found();
    guild.apply(&list(0..2), &["--licence", "RN"]);
    guild.join(0);
    assert_eq!(guild.days_of(&address(0), SUBJECT), [0; 0]);

    let mut stranger = guild.sign_in(guild.mail.read(&address(1), &guild.name).link("~"), 2);
    stranger.press("Collect my certificate");
    for _ in 0..8 {
        world::sleep(Duration::from_secs(90));
        stranger.press("Send the code again").sees(PROVE);
    }
    let sent = guild.days_of(&address(1), SUBJECT).len();
    assert_eq!(sent, knackmesh_protocol::limits::MAIL_CODES_PER_DAY as usize);
}

#[test]
#[virtual_time]
fn she_proves_her_address_to_a_school_that_is_never_online_with_her() {
    let (guild, _console) = Association::found();
    let (mut school, dana) = (guild.member_at_home(""), guild.member_at_home(""));
    let code = text(&award(&school, &guild.mail, "Safe Wiring")["code"]);
    let mut school_looks_in = || {
        world::advance(2);
        school.up(&[]);
        settle();
        school.stop();
    };
    assert_eq!(dana.run(&["import", &code]).code, WAITING);
    school_looks_in();
    let pin = guild.mail.address_code(AT_WORK);
    assert!(dana.run(&["import", &code]).stderr.contains("--pin"));
    assert_eq!(dana.run(&["import", &code, "--pin", &pin]).code, WAITING);
    school_looks_in();
    dana.json(&["inquiry", "inbox"]);
    assert!(dana.json(&["credential", "list"]).to_string().contains("Safe Wiring"));
    dana.json(&["profile", "--claim", "electrician"]);
    let preview = dana.json(&["preview"]);
    assert_eq!(
        preview["proof_offers"][0]["has_copies"], true,
        "its proofs came in the same visit: {preview}"
    );
}

#[test]
#[virtual_time]
fn a_school_without_a_relay_has_its_hub_send_the_code() {
    let (guild, _console) = Association::found();
    let mut joined = Knack::local("joined");
    joined.json(&["join", &text(&guild.hub.json(&["hub", "invite", "--employer"])["link"])]);
    let (mut member, dana) = (guild.member_at_home(""), guild.member_at_home(""));
    for (school, title) in [(&mut member, "Safe Wiring"), (&mut joined, "Safe Ladders")] {
        school.json(&["node", "config", "set", "issuer.name", "Sample College"]);
        school.up(&[]);
        let out = school.file("out");
        let order = [
            "issue",
            "--pickup",
            "--name",
            "Dana",
            "--email",
            AT_WORK,
            "--out",
            &out,
            "--achievement",
            title,
        ];
        let code = text(&school.json(&order)["code"]);
        dana.run(&["import", &code]);
        settle();
        let pin = code_in(&guild.mail.read(AT_WORK, "confirmation code"));
        assert!(!dana.json(&["credential", "list"]).to_string().contains(title));
        dana.run(&["import", &code, "--pin", &pin]);
        settle();
        dana.json(&["inquiry", "inbox"]);
        assert!(dana.json(&["credential", "list"]).to_string().contains(title));
    }
}

#[test]
#[virtual_time]
fn a_forwarded_personal_link_shows_nothing_and_ends_nothing() {
    let (guild, _console) = Association::found();
    let school = guild.member_at_home("");
    let pickup = award(&school, &guild.mail, "Safe Wiring");
    let (own, public) = (text(&pickup["personal_link"]), text(&pickup["check"]["url"]));
    let post = |form: &str| {
        let request = axum::http::Request::post(&own).body(form.as_bytes().to_vec());
        String::from_utf8_lossy(world::request(request.expect("a request")).body()).into_owned()
    };
    Browser::open(&own).sees("d***@clinic.example");
    assert_eq!(guild.days_of(AT_WORK, SUBJECT), [0; 0]);
    for form in ["end=yes", "end=yes&code=", &format!("end=yes&code={WRONG}"), &format!("code={WRONG}")] {
        let page = post(form);
        assert!(page.contains("d***@") && !page.contains("Dana") && !page.contains(&public), "{page}");
    }
    Browser::open(&public).sees("Dana");

    let mut page = Browser::open(&own);
    page.open_own_page(&guild.mail, AT_WORK).sees("Dana").sees("Add to LinkedIn");
    for _ in 0..8 {
        post("");
    }
    assert_eq!(
        guild.days_of(AT_WORK, SUBJECT).len(),
        knackmesh_protocol::limits::MAIL_CODES_PER_DAY as usize
    );
    page.press("Switch off now").sees("Your link is switched off");
}

#[test]
#[virtual_time]
fn a_wallet_needs_the_code_as_its_pin_or_from_the_page() {
    let (relay, school, wallet) = (Relay::start(), Knack::local("school"), Knack::local("wallet"));
    let serve =
        "node serve wallets --public-url https://localhost:9443 --behind-proxy --listen 127.0.0.1:9443";
    let _server = world::Task::start(&school.command(&Vec::from_iter(serve.split(' '))));
    world::sleep(Duration::from_secs(5));

    let links = award(&school, &relay, "Safe Wiring")["wallet"].clone();
    let offer = text(&links["ldp_offer"]);
    assert_ne!(wallet.run(&["import", &offer]).code, Some(0));
    assert!(wallet.run(&["import", &offer, "--pin", WRONG]).stderr.contains("not the code"));
    wallet.run(&["import", &offer, "--pin", &relay.address_code(AT_WORK)]).ok();

    // An exchange cannot ask for a code, so the page does.
    let link = text(&award(&school, &relay, "Safe Ladders")["wallet"]["url"]);
    let exchange = |link: &str| {
        let request = axum::http::Request::post(link.replace("/interactions/", "/exchanges/"));
        world::request(request.body(b"{}".to_vec()).expect("a request")).status().as_u16()
    };
    assert_eq!(exchange(&link), 400);
    let mut page = Browser::open(&link);
    assert!(!page.text().contains("Add to my wallet"));
    page.press("Send me the code").fill("Code from the e-mail", WRONG).proceed().sees("This is not the code");
    page.fill("Code from the e-mail", &relay.address_code(AT_WORK)).proceed().sees("Add to my wallet");
    let proven =
        page.text().split_whitespace().find(|word| word.contains("/interactions/")).map(str::to_owned);
    let proven = proven.expect("the link for Knack");
    assert_eq!([exchange(&proven), exchange(&link)], [200, 400]);
    wallet.run(&["import", &proven]).ok();
    assert_eq!(wallet.json(&["credential", "list"]).as_array().map(Vec::len), Some(2));
}

/// The link that an organisation is e-mailed once the operator has granted its request.
fn granted(guild: &Association, case: &str, organisation: &str, address: &str) -> String {
    let mut form = Browser::open(&guild.url("/hire"));
    form.fill("Your organisation’s name", organisation).fill("Its website", "clinic.example");
    form.tick("Hire").fill("Your e-mail address", address).press("Ask to be confirmed");
    guild.hub.json(&["hub", "organisation", case, "--confirm"]);
    guild.mail.read(address, &guild.name).link("#").to_owned()
}

#[test]
#[virtual_time]
fn an_employers_invitation_works_only_for_its_address() {
    let (guild, _console) = Association::found();
    let link = granted(&guild, "1", "Sample Clinic", AT_WORK);
    let mut page = Browser::open(&guild.work("/new"));
    page.fill("#invitation", &link).fill("Organisation name", "Any").fill("Your name", "Sample Owner");
    page.fill("Work e-mail", RECRUITER)
        .expect_refusal()
        .press("Hire people")
        .sees("works only for the e-mail address");
    assert_eq!(guild.days_of(RECRUITER, ""), [0; 0]);
    page.fill("Work e-mail", &AT_WORK.to_uppercase()).press("Hire people");
    page.fill("Code", guild.mail.read(AT_WORK, "sign-in code").code())
        .press("Continue")
        .sees("Sample Clinic");

    // With its own node, it gets a link for that node.
    let (link, [stranger, own]) =
        (granted(&guild, "2", "Sample Ward", "ward@clinic.example"), ["a", "b"].map(Knack::local));
    let [_, second] = [&stranger, &own].map(|home| {
        assert!(home.run(&["join", &link]).stderr.contains("has sent a new link there"));
        guild.mail.read("ward@clinic.example", "confirmation code").link("~").to_owned()
    });
    assert_eq!(stranger.run(&["join", &second]).code, REFUSED);
    own.json(&["join", &second]);
    own.json(&["inquiry", "organisation", "--name", "Any", "--contact", "ward@clinic.example"]);
    let listed = guild.hub.json(&["hub", "organisation"]).to_string();
    assert!(
        listed.contains(&own.did()) && listed.contains("Sample Ward") && !listed.contains(&stranger.did())
    );
}

#[test]
#[virtual_time]
fn a_name_and_a_number_from_a_register_confirm_only_a_listed_sender() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    guild.apply(&list(0..2), &["--membership"]);
    // One who is on no list, and another member, copy the name and the number of member 0.
    for member in [2, 1, 0] {
        let mut phone = guild.join(member);
        phone.go(&guild.url("/app/licence")).fill("Licence", "Registered Nurse licence (RN)");
        phone.fill("Name on the licence", &name(0)).fill("Licence number", "RN 4711").proceed();
    }
    console.go(&guild.work("/console/licences/1")).sees("finding the number in the register is not enough");
    console.tick("Confirm the licence").expect_refusal().proceed().sees("Choose what you checked");
    let confirm = |case| guild.hub.run(&["hub", "licences", case, "--confirm", "register"]).code;
    assert_eq!(["1", "2", "3"].map(confirm), [REFUSED, REFUSED, Some(0)]);
}
