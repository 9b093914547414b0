//! Members and workspaces of one hub follow the others. All hubs, organisations and people are samples.

use knackmesh_node::store::{Items, Store};
use knackmesh_protocol::{
    growth::Need,
    hub::{
        HubAddress,
        directory::Directory,
        moderation::PartnerTerms,
        rules::{Hub, Settings},
    },
    id::NodeId,
    key::SecretKey,
    limits::LEASE_MAX_MS,
    notice::{Announced, Notice, NoticeItem, Posting},
    posting::Details,
    role::{Role, RoleDraft},
    signed::Signed,
};

use super::{
    licensing::settle,
    precedence::{directory, key, organisation},
    *,
};

const DRIVER: &str =
    "Forklift operator\nLocation: Leeds, United Kingdom\n\nRequirements:\n- forklift licence\n";
const HUBS: usize = 50;
const BUDGET_BYTES: usize = 200_000;

fn member_of(hub: usize, number: usize) -> SecretKey {
    key(&format!("{hub}/{number}"))
}

/// 100 organisations, of which 20 are schools and half have a domain, and 10 bars.
fn sample_directory(hub: usize) -> Directory {
    let mut directory = directory(&format!("Sample Association {hub}"), now());
    for number in 0..100 {
        let did = member_of(hub, number).did();
        let word = did.as_str()[40..].to_lowercase();
        let mut one =
            organisation(&did, &format!("Sample {word}"), if number < 80 { "employer" } else { "school" });
        (one.domain, one.since) = ((number < 50).then(|| format!("{word}.example")), now());
        directory.organisations.push(one);
    }
    directory.blocklist.barred.extend((100..110).map(|number| member_of(hub, number).did()));
    directory
}

fn job_of(employer: &SecretKey) -> NoticeItem {
    let mut details = Details::default();
    (details.organisation, details.posted) = (Some("Sample Inn".to_owned()), Some(now()));
    let role = Role::try_from(RoleDraft {
        title: "Cook".to_owned(),
        must: vec![Need::of("urn:a".parse().expect("an id"))],
        apply: Some("https://inn.example/".to_owned()),
        ..RoleDraft::default()
    });
    let content = Announced::Role(Box::new(role.expect("a job")));
    let lease = Notice::sign(
        Posting { content, details },
        employer,
        &employer.of_notice(1),
        now().unix_ms(),
        LEASE_MAX_MS,
        now(),
    );
    NoticeItem::Notice(lease.expect("a lease"))
}

/// Gives a hub the signed directories of partners, and postings, while it is stopped.
fn supply(guild: &mut Association, directories: Vec<Directory>, jobs: &[NoticeItem]) {
    guild.hub.stop();
    {
        let home = Home::find(Some(guild.hub.home().into())).expect("a home");
        let (store, node) = (Store::open(&home).expect("a store"), home.keys().expect("keys").node);
        let mut settings = Settings::new(HubAddress::of(NodeId::of(&node.public())));
        settings.name.clone_from(&guild.name);
        let (rules, mut table) = (Hub::new(node, settings), store.mailboxes());
        for one in directories {
            let (signer, is_last) = (key(&one.name), one.name.ends_with(" 0"));
            let (address, signed) = (HubAddress::of(NodeId::of(&one.hub)), Signed::sign(one, &signer));
            rules.set_partner(&mut table, now(), address, Some(&signed)).expect("stored").expect("a partner");
            if is_last {
                // Without licences it is none of the six that a phone reads whole.
                rules
                    .set_terms(&mut table, now(), &signer.public(), PartnerTerms::default())
                    .expect("stored")
                    .expect("set");
            }
        }
        table.commit().expect("stored");
        let (items, _) = Items::open(&home, &Default::default()).expect("opened");
        jobs.iter().for_each(|job| items.keep_notice(job).expect("stored"));
        items.flush().expect("stored");
    }
    guild.resume();
    settle();
}

/// A first visit up to the list of jobs, with the bytes that were received and that the vault has.
fn first_visit(guild: &Association, member: usize) -> (Browser, [usize; 2]) {
    let mut phone = guild.join(member);
    phone.follow("Jobs").sees("Cook");
    let received = phone.app().connection().received;
    let vault = phone.app().stored_bytes().len();
    (phone, [received, vault])
}

#[test]
#[virtual_time]
fn fifty_hubs_cost_a_phone_at_most_200_kb_and_it_learns_each_standing() {
    let _app = phone::install_app();
    let (mut guild, _) = Association::found();
    supply(&mut guild, Vec::new(), &Vec::from_iter((0..HUBS).map(|hub| job_of(&member_of(hub, 0)))));
    let (_, alone) = first_visit(&guild, 3);
    let mut firm = guild.computer("firm", &["--employer"]);
    let mut directories = Vec::from_iter((0..HUBS).map(sample_directory));
    directories[0].organisations[1] =
        organisation(&firm.did().parse().expect("a DID"), "Sample Agency", "employer");
    let mut barring = directories[0].clone();
    supply(&mut guild, directories, &[]);

    let (mut phone, federated) = first_visit(&guild, 8);
    assert_eq!(phone.text().matches("Confirmed by Sample Association").count(), 20, "{}", phone.text());
    println!("received and vault, in bytes: {alone:?} alone, {federated:?} with {HUBS} hubs");
    assert!((0..2).all(|at| federated[at] <= alone[at] + BUDGET_BYTES), "{alone:?}, then {federated:?}");
    assert!(firm.json(&["hub", "directory"])["hubs"][0]["confirmed"].as_u64() >= Some(5000));

    firm.up(&[]);
    settle();
    firm.json(&["query", "cook"]);
    for rank in ["1", "2"] {
        firm.json(&["inquiry", "send", rank, "--role", "Head cook", "--contact", "jobs@agency.example"]);
    }
    settle();
    firm.stop();
    phone.follow("Messages").sees("Confirmed by Sample Association 0").follow("Head cook");
    let reply = phone.target("I'm interested");
    barring.blocklist.barred.insert(barring.organisations.remove(1).did);
    barring.issued = now();
    supply(&mut guild, vec![barring], &[]);
    phone.follow("Messages").sees("Barred by Sample Association 0");
    phone
        .go(&reply)
        .fill("Your name", &name(8))
        .expect_refusal()
        .press("Send my reply")
        .sees("Nothing was sent");
}

#[test]
#[virtual_time]
fn a_recruiter_reads_why_another_hubs_licence_does_not_count() {
    let (north, mut north_console) = Association::numbered(1, "Sample North");
    let (south, mut south_console) = Association::found();
    north.open_workspace(&mut north_console, "Sample College", TEACHER, true);
    north_console
        .follow("Organisations")
        .follow("Sample College")
        .fill("Add a licence", "Forklift")
        .press("Save the licences");
    let mut desk = south.open_workspace(&mut south_console, "Sample Depot", RECRUITER, false);
    south.hub.json(&["join", &north.url("")]);
    let dana = north.computer("dana", &[]);
    dana.json(&["profile", "--town", "Leeds, GB", "--claim", "forklift operator"]);
    // The hubs are no partners yet, so the depot finds only a public profile.
    dana.publish_openly(&[]);
    settle();
    north.certify("Sample College", &dana, &["--skill", "forklift licence"]);

    desk.go(&south.work("/hire/new")).fill("Job advert", DRIVER).press("Read the advert");
    desk.press("Save and find matches").sees(&format!("only {} vouches for it", north.domain()));
    desk.press("Contact").press("Send to 1 person");
    let mut reads = |words: &str| {
        settle();
        let found = south.run_at("Sample Depot", &["query", "forklift licence"]).ok().json();
        desk.go(&south.work("/inbox/1")).sees(words);
        text(&found["results"][0]["proofs"][0]["issuer"])
    };
    let inbox = || {
        settle();
        dana.run(&["inquiry", "inbox"]).ok().stdout
    };
    assert!(inbox().contains(&south.domain()), "{}", inbox());

    south.partner_with(&mut south_console, &north, &mut north_console);
    reads("your hub does not accept licences confirmed by Sample North");
    south.hub.json(&["hub", "partner", &north.domain(), "--licences", "yes"]);
    let school = reads("Verified by Sample College");
    assert!(inbox().contains("confirmed by Sample Guild"), "{}", inbox());
    dana.json(&["inquiry", "accept", "1", "--name", "Dana Sample"]);
    inbox();
    north.hub.json(&["hub", "organisation", "Sample College", "--bar", "--reason", "It sold certificates."]);
    reads("Barred by Sample North");

    south.hub.json(&["hub", "organisation", "Sample Depot", "--bar", "--reason", "It asked for money."]);
    assert!(inbox().contains("Barred by Sample Guild"), "{}", inbox());
    assert!(
        dana.run(&["--json", "inquiry", "message", "1", "My address"]).stdout.contains("organisation_barred")
    );
    assert!(dana.run(&["trust", "add", &school]).ok().stderr.contains("Your own entry overrides this"));
    assert!(dana.run(&["--json", "doctor"]).stdout.contains("Your own entry overrides this"));
    desk.follow("Messages").sees("Dana Sample");
    dana.json(&["withdraw", "--all"]);
    inbox();
    world::sleep(Duration::from_secs(3600));
    assert!(!desk.follow("Messages").text().contains("Dana Sample"), "her erasure request still arrives");
}
