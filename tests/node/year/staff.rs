//! A hosted employer's live staff map, and employees with phones. All are samples.

use knackmesh::{Client, client::issuer::Certificate};
use knackmesh_protocol::{
    hub::request::{Action, Request},
    key::PublicKey,
    limits::MESSAGE_BYTES_MAX,
    wire,
};

use super::{licensing::settle, *};

const WORKS: &str = "Sample Works";
const COLLEGE: &str = "Sample College";
const WIRING: &str = "install electric switches";
const RIGGING: &str = "Safe Rigging";
const LOCKOUT: &str = "Site Lockout";
const DAY_MS: u64 = 86_400_000;
const TABLE: &str = "Name,Department,Job Title,Skills\nZed Payroll,Plant,Electrician,install electric switches\n\
    B,Plant,Welder,\nC,Plant,Welder,\nD,Plant,Line Four Hand,\nE,Plant,Line Four Hand,\nF,Office,Accountant,\n";

fn map(guild: &Association) -> Browser {
    guild.sign_in_at_work(&guild.work("/staff"), RECRUITER)
}

/// A row's total, table, own certificates, others' certificates, statements and expiries; empty without the row.
fn row(guild: &Association, label: &str) -> String {
    settle();
    let sources = world::block_on(guild.client_of(WORKS).workforce().staff_sources()).expect("read");
    let (map, _) = sources.map(&knackmesh_protocol::vocabulary::Vocabulary::standard()).expect("a map");
    let found = map.rows.iter().find(|row| row.label == label);
    found.map_or_else(String::new, |row| {
        let parts = [row.in_table, row.issued, row.certified, row.stated, row.expiring];
        format!("{}-{} {parts:?}", row.at_least, row.at_most)
    })
}

/// All that the screen, the API and planning are made from.
fn shown(guild: &Association) -> String {
    settle();
    let works = guild.client_of(WORKS);
    let sources = world::block_on(works.workforce().staff_sources()).expect("read");
    let (map, _) = sources.map(&knackmesh_protocol::vocabulary::Vocabulary::standard()).expect("a map");
    let mut counts = map.rows.iter().flat_map(|row| [row.certified, row.stated]).chain([map.consents]);
    assert!(counts.all(|count| count % 5 == 0), "{map:?}");
    let census = world::block_on(works.workforce().live_census()).expect("read");
    serde_json::json!([map, census.map(|census| census.file())]).to_string()
}

/// Whether the employer's files have these bytes.
fn holds(guild: &Association, part: &str) -> bool {
    bytes_below(&guild.home_of(WORKS)).windows(part.len()).any(|window| window == part.as_bytes())
}

/// Returns the certificate's number, and the link that collects it.
fn award(hub: &Association, issuer: &Client, member: usize, title: &str, days: u64) -> (u64, String) {
    let mut certificate = Certificate::new(name(member), address(member), title);
    (certificate.skills, certificate.status) = (vec![format!("credential:{title}")], true);
    (certificate.valid_until, certificate.batch) =
        (Some(now().plus_ms(days * DAY_MS).into()), Some(days.to_string()));
    let pickup = world::block_on(issuer.issuer().create_pickup(certificate)).expect("issued");
    settle();
    (pickup.row.number, hub.url(&format!("/app/collect#{}", pickup.code.expect("a code"))))
}

fn revoke(issuer: &Client, number: u64) {
    world::block_on(issuer.issuer().revoke_pickup(number, None)).expect("revoked");
    world::sleep(Duration::from_secs(120));
}

fn agree(phone: &mut Browser) -> &mut Browser {
    phone.sees("Sample Works asks").fill("Add a skill", WIRING).press("Add to the list").proceed()
}

fn newcomer(guild: &Association, link: &str, member: usize) -> Browser {
    let mut phone = Browser::open(link);
    agree(phone.sign_in(&guild.mail, &address(member)));
    phone
}

fn bytes_below(path: &std::path::Path) -> Vec<u8> {
    match fs::read_dir(path) {
        Ok(entries) => entries.flatten().flat_map(|entry| bytes_below(&entry.path())).collect(),
        Err(_) => crate::harness::records::decrypted(path).unwrap_or_default(),
    }
}

/// Nothing in the employer's files is one of her keys, or identifies the certificate that the college gave her.
fn assert_unlinked(guild: &Association, phone: &mut Browser, number: u64) {
    let issued = world::block_on(guild.client_of(COLLEGE).issuer().pickup_row(number)).expect("a row");
    let holder: knackmesh_protocol::key::Did = issued.holder.expect("collected").parse().expect("a DID");
    let mut keys = std::collections::BTreeSet::<PublicKey>::from_iter(holder.public_key());
    let mut senders = Vec::new();
    for body in &phone.app().connection().sent {
        let Ok(Request::Order(order)) = wire::decode::<Request>(body, MESSAGE_BYTES_MAX) else { continue };
        match &order.body().action {
            Action::Open { node, .. } => keys.extend(node.key().into_iter().chain([order.body().signer])),
            Action::Send { topic, .. } if *topic == knackmesh_protocol::id::Id::of(b"staff") => {
                senders.push(order.body().signer)
            }
            _ => {}
        }
    }
    assert_eq!(keys.len(), 3, "her DID, her node and her mailbox");
    assert!(!senders.is_empty() && senders.iter().all(|signer| !keys.contains(signer)));
    let mut secrets =
        vec![issued.credential.expect("an id"), issued.name, issued.email, "Zed Payroll".to_owned()];
    secrets.extend(keys.iter().flat_map(|key| {
        [
            key.did().to_string(),
            knackmesh_protocol::id::NodeId::of(key).to_string(),
            wire::hex(key.as_bytes()),
        ]
    }));
    let mut secrets = Vec::from_iter(secrets.into_iter().map(String::into_bytes));
    secrets.extend(keys.iter().map(|key| key.as_bytes().to_vec()));
    let expiry = issued.valid_until.expect("an expiry").instant.unix_ms();
    secrets.extend([expiry, expiry / 1000 * 1000].map(|ms| ms.to_be_bytes().to_vec()));
    secrets.push(b"/revocation-".to_vec());
    let stored = bytes_below(&guild.home_of(WORKS));
    let has = |part: &[u8]| stored.windows(part.len()).any(|window| window == part);
    assert!(has(b"safe-rigging"), "the consent is in these files");
    for secret in &secrets {
        assert!(!has(secret), "{}", String::from_utf8_lossy(secret));
    }
}

#[test]
#[virtual_time]
fn no_count_and_no_change_of_the_map_shows_one_employee() {
    let _app = phone::install_app();
    let (mut guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, WORKS, RECRUITER, false);
    guild.open_workspace(&mut console, COLLEGE, TEACHER, true);
    desk.follow("Staff skills").attach("Staff table", "staff.csv", TABLE).press("Upload the table");
    let link = desk.sees("People in your table: 6").sees("Line Four Hand").link_in("staff-link");
    let (works, college, before) = (guild.client_of(WORKS), guild.client_of(COLLEGE), shown(&guild));

    // One has a published profile, of which nothing is counted, and a certificate that she keeps to herself.
    let mut seeker = guild.join(0);
    let (rigging, collect) = award(&guild, &college, 0, RIGGING, 300);
    seeker.go(&collect).press("Collect my certificate");
    seeker.go(&award(&guild, &college, 0, "Interview Coaching", 300).1).press("Collect my certificate");
    agree(seeker.go(&link).sees("Choose from your profile").untick("Interview Coaching"))
        .sees("You are counted until");
    let mut phones = Vec::new();
    for member in 1..5 {
        assert_eq!(shown(&guild), before, "{member} have agreed");
        phones.push(newcomer(&guild, &link, member));
    }
    settle();
    desk.follow("Staff skills").sees("who agreed: at least 5").sees(&format!("{WIRING} 5–6 1 0 <5 5+ 0"));
    let five = shown(&guild);
    assert!(!five.contains("rigging") && !five.contains("nurs") && !holds(&guild, "coaching"), "{five}");
    assert_eq!(guild.findable(), 1);
    assert_unlinked(&guild, &mut seeker, rigging);
    phones.push(newcomer(&guild, &link, 5));
    assert_eq!(shown(&guild), five, "a sixth has agreed");

    // Each is asked about a later certificate. The fourth completes a count of five, which must not show either.
    let mut numbers = Vec::new();
    for (member, phone) in (1..).zip(&mut phones) {
        let (number, collect) = award(&guild, &college, member, RIGGING, 20);
        phone.go(&collect).press("Collect my certificate");
        numbers.push(number);
    }
    for phone in phones.iter_mut().rev() {
        assert_eq!(shown(&guild), five);
        phone.go(&guild.url("/app/seen-by")).sees(&format!("Should {WORKS} also count {RIGGING}?"));
        phone.follow("Choose what is counted").tick(RIGGING).proceed().sees("You are counted until");
    }
    assert_eq!(row(&guild, RIGGING), "5-6 [0, 0, 5, 0, 5]");
    let rigged = shown(&guild);
    assert!(rigged.matches("safe-rigging").count() > 1, "planning has it too: {rigged}");

    // The main button alone adds no later certificate, and she is asked only once.
    seeker.go(&award(&guild, &college, 0, "Career Change Bootcamp", 300).1).press("Collect my certificate");
    seeker
        .go(&guild.url("/app/home"))
        .follow("Choose what is counted")
        .proceed()
        .sees("You are counted until");
    assert!(!seeker.text().contains("Bootcamp") && !holds(&guild, "bootcamp"), "{}", seeker.text());

    // Nobody comes back for a revocation.
    for number in numbers {
        assert_eq!(shown(&guild), rigged);
        revoke(&college, number);
    }
    assert_eq!(shown(&guild), five);

    // The employer's own count exactly, and once for each person, also if she collects one.
    phones[0].go(&award(&guild, &works, 1, LOCKOUT, 10).1).press("Collect my certificate");
    award(&guild, &works, 1, LOCKOUT, 20);
    let (lockout, _) = award(&guild, &works, 2, LOCKOUT, 300);
    assert_eq!(row(&guild, LOCKOUT), "2-2 [0, 2, 0, 0, 1]");
    revoke(&works, lockout);
    assert_eq!(row(&guild, LOCKOUT), "1-1 [0, 1, 0, 0, 1]");

    // A membership is not even offered.
    guild.apply(&list(3..4), &["--membership"]);
    let confirmation = guild.mail.read(&address(3), &guild.name);
    let mut member = guild.sign_in(confirmation.link("~"), 3);
    member.press("Collect my certificate").sees("Member of Sample Guild");
    assert!(!member.go(&guild.url("/app/seen-by")).sees("You are counted").text().contains("also count"));

    // Two withdrawals leave four people, and a restore does not show that.
    let before = shown(&guild);
    for member in [4, 5] {
        guild
            .sign_in(&guild.url("/app/seen-by"), member)
            .press("End my consent")
            .sees("your list is deleted");
        assert_eq!(shown(&guild), before);
    }
    drop((works, college, seeker, phones, member));
    let _lost = replica::restore(&mut guild);
    assert_eq!(shown(&guild), before);
    world::advance(21);
    assert_eq!(row(&guild, LOCKOUT), "");
}

#[test]
#[virtual_time]
fn a_consent_that_is_not_renewed_ends_after_a_year_and_its_list_is_deleted() {
    let _app = phone::install_app();
    let (mut guild, mut console) = Association::found();
    let link = guild
        .open_workspace(&mut console, WORKS, RECRUITER, false)
        .follow("Staff skills")
        .link_in("staff-link");
    let course = |member: usize| format!("course-{member}-of-a-sample");
    for member in 0..6 {
        let mut phone = Browser::open(&link);
        agree(phone.sign_in(&guild.mail, &address(member)).fill("Add a certificate", &course(member)));
    }
    assert_eq!(row(&guild, WIRING), "5-9 [0, 0, 0, 5, 0]");

    guild.hub.stop();
    world::advance(311);
    guild.resume();
    world::advance(34);
    let reminder = guild.mail.read(&address(0), "A consent of yours");
    guild.sign_in(reminder.link("/ending"), 0).proceed().sees("Renewed until");
    world::advance(19);
    assert_eq!(row(&guild, WIRING), "5-9 [0, 0, 0, 5, 0]");
    assert!((0..6).all(|member| holds(&guild, &course(member))));

    world::advance(2);
    assert_eq!(Vec::from_iter((0..6).filter(|member| holds(&guild, &course(*member)))), [0]);
    assert!(!map(&guild).sees("until 5 have agreed").text().contains(WIRING));
    guild.sign_in(&guild.url("/app/seen-by"), 0).sees("You are counted until");
    assert!(!guild.sign_in(&guild.url("/app/seen-by"), 1).text().contains("You are counted"));
    assert!((0..6).all(|member| guild.days_of(&address(member), "A consent of yours").len() == 1));
}

#[test]
#[virtual_time]
fn a_partner_hubs_members_are_followed_and_a_new_link_ends_every_consent() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let (partner, mut other_console) = Association::numbered(1, "Sample Chamber");
    guild.partner_with(&mut console, &partner, &mut other_console);
    let mut desk = guild.open_workspace(&mut console, WORKS, RECRUITER, false);
    partner.open_workspace(&mut other_console, COLLEGE, TEACHER, true);
    let (link, college) = (desk.follow("Staff skills").link_in("staff-link"), partner.client_of(COLLEGE));
    let numbers = [0, 1, 2, 3, 4].map(|member| {
        let (mut phone, (number, collect)) =
            (partner.join(member), award(&partner, &college, member, RIGGING, 300));
        phone
            .go(&collect)
            .press("Collect my certificate")
            .go(&partner.url("/app/seen-by"))
            .follow("Enter a link");
        phone.fill("link", &link[..200]).expect_refusal().press("Open the link").sees("incomplete");
        agree(phone.fill("link", &link).press("Open the link")).sees("You are counted until");
        number
    });
    assert_eq!(row(&guild, RIGGING), "5-9 [0, 0, 5, 0, 0]");
    numbers.into_iter().for_each(|number| revoke(&college, number));
    assert_eq!(row(&guild, RIGGING), "");

    let mut erasing = Browser::open(&link);
    agree(erasing.sign_in(&guild.mail, &address(5)).fill("Add a certificate", "sample-rarity"));
    assert!(holds(&guild, "sample-rarity"));
    erasing.go(&guild.url("/app/erase")).tick("I understand").press("Erase");
    settle();
    assert!(!holds(&guild, "sample-rarity"));

    // Somebody who has left has only the old link.
    let mut phone = newcomer(&guild, &link, 6);
    desk.follow("Staff skills").sees("at least 5").press("Replace the link").sees("until 5 have agreed");
    phone.go(&link).proceed().sees("does not work any more");
    phone.go(&desk.link_in("staff-link")).sees(WIRING).proceed().sees("You are counted until");
}
