//! A hosted employer's live staff map, and five employees with phones. All are samples.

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

/// Returns the certificate's number, and the link that collects it.
fn award(hub: &Association, issuer: &Client, member: usize, title: &str, days: u64) -> (u64, String) {
    let mut certificate = Certificate::new(name(member), address(member), title);
    (certificate.skills, certificate.status) = (vec![format!("credential:{title}")], true);
    (certificate.valid_until, certificate.batch) =
        (Some(now().plus_ms(days * DAY_MS)), Some(days.to_string()));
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
        Err(_) => fs::read(path).unwrap_or_default(),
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
    let expiry = issued.valid_until.expect("an expiry").unix_ms();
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
fn five_employees_are_counted_and_each_change_shows_until_day_400() {
    let _app = phone::install_app();
    let (mut guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, WORKS, RECRUITER, false);
    guild.open_workspace(&mut console, COLLEGE, TEACHER, true);
    desk.follow("Staff skills").attach("Staff table", "staff.csv", TABLE).press("Upload the table");
    let link = desk.sees("People in your table: 6").sees("Line Four Hand").link_in("staff-link");
    let (works, college) = (guild.client_of(WORKS), guild.client_of(COLLEGE));

    // One has a published profile, of which nothing is counted, and a certificate that she keeps to herself.
    let mut seeker = guild.join(0);
    let (rigging, collect) = award(&guild, &college, 0, RIGGING, 300);
    seeker.go(&collect).press("Collect my certificate");
    seeker.go(&award(&guild, &college, 0, "Interview Coaching", 300).1).press("Collect my certificate");
    agree(seeker.go(&link).sees("Choose from your profile").untick("Interview Coaching"))
        .sees("You are counted until");
    let mut second = newcomer(&guild, &link, 1);
    assert_eq!(row(&guild, RIGGING), "", "two people's skills are not shown");
    for member in 2..5 {
        newcomer(&guild, &link, member).sees("You are counted until");
    }
    desk.follow("Staff skills").sees("Employees who agreed: 5").sees(&format!("{WIRING} 5–6 1 0 0 5 0"));
    assert!(!desk.text().contains("Coaching") && !desk.text().contains("nurs"));
    assert_eq!((row(&guild, RIGGING).as_str(), guild.findable()), ("1-1 [0, 0, 1, 0, 0]", 1));
    assert_unlinked(&guild, &mut seeker, rigging);

    // Another issuer's certificates. Nobody comes back for a revocation.
    second.go(&award(&guild, &college, 1, RIGGING, 20).1).press("Collect my certificate");
    assert_eq!(row(&guild, RIGGING), "2-2 [0, 0, 2, 0, 1]");
    revoke(&college, rigging);
    assert_eq!(row(&guild, RIGGING), "1-1 [0, 0, 1, 0, 1]");

    // The employer's own count once for each person, also if she collects one.
    second.go(&award(&guild, &works, 1, LOCKOUT, 10).1).press("Collect my certificate");
    award(&guild, &works, 1, LOCKOUT, 20);
    let (lockout, _) = award(&guild, &works, 2, LOCKOUT, 300);
    assert_eq!(row(&guild, LOCKOUT), "2-2 [0, 2, 0, 0, 1]");
    revoke(&works, lockout);
    assert_eq!(row(&guild, LOCKOUT), "1-1 [0, 1, 0, 0, 1]");

    // A membership that she collects later is not counted.
    guild.apply(&list(3..4), &["--membership"]);
    let confirmation = guild.mail.read(&address(3), &guild.name);
    guild.sign_in(confirmation.link("~"), 3).press("Collect my certificate").sees("Member of Sample Guild");
    settle();
    assert!(!desk.follow("Staff skills").text().to_lowercase().contains("member of"), "{}", desk.text());

    guild.sign_in(&guild.url("/app/seen-by"), 4).press("End my consent").sees("your list is deleted");
    assert_eq!(row(&guild, WIRING), "4-5 [1, 0, 0, 4, 0]");
    let census = world::block_on(works.workforce().live_census()).expect("read").expect("a map");
    assert!(census.side.people == 6 && census.file().contains("safe-rigging"));

    desk.follow("Staff skills").press("Replace the link");
    newcomer(&guild, &link, 5).sees("does not work any more");
    drop((works, college, seeker, second));
    let _lost = replica::restore(&mut guild);
    assert_eq!(row(&guild, WIRING), "4-5 [1, 0, 0, 4, 0]");

    world::advance(21);
    assert_eq!([row(&guild, RIGGING), row(&guild, LOCKOUT)], ["", ""]);

    // After this outage the hub distrusts its clock for 30 days, which end before the reminders are due.
    guild.hub.stop();
    world::advance(290);
    guild.resume();
    world::advance(34);
    for member in 1..4 {
        let reminder = guild.mail.read(&address(member), "A consent of yours");
        guild.sign_in(reminder.link("/ending"), member).proceed().sees("Renewed until");
    }
    world::advance(55);
    map(&guild).sees("Employees who agreed: 3").sees(&format!("{WIRING} 3–4"));
    let reminded = [0, 1, 4, 5].map(|member| guild.days_of(&address(member), "A consent of yours").len());
    assert_eq!(reminded, [1, 1, 0, 0]);
}

#[test]
#[virtual_time]
fn a_partner_hubs_member_and_school_are_followed_and_an_erasure_ends_a_consent() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let (partner, mut other_console) = Association::numbered(1, "Sample Chamber");
    guild.partner_with(&mut console, &partner, &mut other_console);
    let mut desk = guild.open_workspace(&mut console, WORKS, RECRUITER, false);
    partner.open_workspace(&mut other_console, COLLEGE, TEACHER, true);
    let (link, college) = (desk.follow("Staff skills").link_in("staff-link"), partner.client_of(COLLEGE));
    let mut phones = [1, 2].map(|member| newcomer(&guild, &link, member));

    let (mut phone, (number, collect)) = (partner.join(3), award(&partner, &college, 3, RIGGING, 300));
    phone
        .go(&collect)
        .press("Collect my certificate")
        .go(&partner.url("/app/seen-by"))
        .follow("Enter a link");
    phone.fill("link", &link[..200]).expect_refusal().press("Open the link").sees("incomplete");
    agree(phone.fill("link", &link).press("Open the link")).sees("You are counted until");
    assert_eq!(row(&guild, RIGGING), "1-1 [0, 0, 1, 0, 0]");
    revoke(&college, number);
    assert_eq!(row(&guild, RIGGING), "");

    phones[0].go(&guild.url("/app/erase")).tick("I understand").press("Erase");
    desk.follow("Staff skills").sees("Employees who agreed: 2");
    desk.tick("delete all consents").press("Replace the link").sees("Employees who agreed: 0");
    phones[1].go(&desk.link_in("staff-link")).sees(WIRING).proceed().sees("You are counted until");
    desk.follow("Staff skills").sees("Employees who agreed: 1");
}
