//! A member chooses her readers, and hides from her employer. All people and organisations are samples.

use knackmesh::Client;
use knackmesh_node::api::publication::visibility::HideReason;
use knackmesh_protocol::{titles::Employers, wire};
use serde_json::{Value, json};

use super::{licensing::settle, *};
use crate::harness::{until, views};

const HOSPITAL: &str = "Sample Lakeside Hospital";
const CLINIC: &str = "Sample Clinic";
const COURSE: &str = "Lakeside Ward 7 Wound Course";
const WOUND_CARE: &str = "carry out wound care";

fn nurse(guild: &Association, name: &str) -> Knack {
    let home = guild.computer(name, &[]);
    home.json(&["profile", "--town", "Leeds, GB", "--claim", "nurse"]);
    home
}

/// A running home that the operator has confirmed under this name.
fn employer(guild: &Association, name: &str, details: &[&str]) -> Knack {
    let mut home = guild.computer("employer", &["--name", name]);
    home.json(&[&["inquiry", "organisation", "--name", name], details].concat());
    home.up(&[]);
    settle();
    home
}

fn found(guild: &Association, workspace: &str, query: &str) -> Vec<String> {
    let report = guild.run_at(workspace, &["query", query]).json();
    let mut found =
        Vec::from_iter(report["results"].as_array().expect("results").iter().map(|row| text(&row["view"])));
    found.sort();
    found
}

fn refusal(home: &Knack, args: &[&str]) -> String {
    let outcome = home.run(&[args, &["--json"]].concat());
    assert_ne!(outcome.code, Some(0), "{outcome:?}");
    format!("{}{}", outcome.stdout, outcome.stderr)
}

fn names_issuer(home: &Knack) -> bool {
    home.status()["published"].to_string().contains("backing")
}

#[test]
#[virtual_time]
fn her_employer_finds_neither_her_nor_its_certificate_and_others_see_her_skill_as_self_declared() {
    let (guild, mut console) = Association::found();
    guild.open_workspace(&mut console, HOSPITAL, "hr@lakeside.example", false);
    guild.open_workspace(&mut console, CLINIC, RECRUITER, false);
    let [ada, bo] = ["ada", "bo"].map(|name| nurse(&guild, name));
    bo.json(&["publish"]);
    guild.certify(HOSPITAL, &ada, &["--achievement", COURSE, "--skill", WOUND_CARE, "--level", "4"]);
    let by_title = format!("credential:\"{COURSE}\"");
    assert_eq!(found(&guild, HOSPITAL, &by_title), views(&[&ada]));

    // The directory says that this issuer hires.
    assert_eq!(ada.json(&["publish", "--proofs-from", "proposed"])["proofs"], 0);
    let client = Client::open(ada.home()).expect("a home");
    let employers =
        Employers { latest: vec!["Sample Bakery".to_owned()], earlier: vec!["Sample Inn".to_owned()] };
    let offers = world::block_on(client.publication().hide_offers(&employers)).expect("offers");
    drop(client);
    assert_eq!(
        Vec::from_iter(offers.iter().map(|one| (one.entry.to_string(), one.why))),
        [
            ("Sample Bakery".to_owned(), HideReason::LatestEmployer),
            (HOSPITAL.to_owned(), HideReason::Issuer),
            ("Sample Inn".to_owned(), HideReason::EarlierEmployer),
        ]
    );
    assert_eq!(ada.json(&["consent", "seen-by"])[0]["name"], HOSPITAL);

    // She does not publish again.
    ada.json(&["consent", "audience", "--hide-from", "lakeside.example"]);
    assert!(!names_issuer(&ada) && ada.status()["has_card"].is_null());
    settle();
    assert_eq!(found(&guild, HOSPITAL, "nurse"), views(&[&bo]));
    assert_eq!(found(&guild, CLINIC, &format!("\"{WOUND_CARE}\"")), views(&[&ada]));
    assert_eq!([HOSPITAL, CLINIC].map(|reader| found(&guild, reader, &by_title).len()), [0, 0]);

    let preview = ada.json(&["preview", "--proofs-from", "all"]);
    assert_eq!((&preview["withheld"][0]["title"], &preview["employers"]), (&json!(COURSE), &json!(1)));
    assert_eq!(preview["content"], ada.status()["published"]);
    assert!(!preview["content"].to_string().to_lowercase().contains("lakeside"), "{preview:#}");

    ada.json(&["publish", "--reveal", COURSE]);
    settle();
    assert_eq!(found(&guild, CLINIC, &by_title), views(&[&ada]));
    assert_eq!(found(&guild, HOSPITAL, "nurse"), views(&[&bo]));
}

#[test]
#[virtual_time]
fn a_near_miss_hides_from_a_later_employer_until_she_shows_herself_to_it() {
    const PRIME: &str = "Prime Samplers Inc.";
    let (guild, mut console) = Association::found();
    guild.open_workspace(&mut console, CLINIC, RECRUITER, false);
    let ada = nurse(&guild, "ada");
    let finds = || {
        settle();
        [PRIME, CLINIC].map(|reader| found(&guild, reader, "nurse").len())
    };
    let said = ada.run(&["publish", "--hide-from", "Prime Samplers Electric"]).ok().stderr;
    assert!(said.contains("not at your hub yet"), "{said}");
    // It joins while she is away.
    guild.open_workspace(&mut console, PRIME, "hr@prime.example", false);
    assert_eq!(finds(), [0, 1]);
    let said = ada.run(&["preview"]).ok().stderr;
    assert!(said.contains(&format!("`{PRIME}`, so you hide from that too")), "{said}");
    assert_eq!(ada.json(&["preview"])["employers"], 1);

    ada.json(&["consent", "audience", "--show-to", PRIME]);
    assert_eq!((finds(), &ada.json(&["preview"])["employers"]), ([1, 1], &json!(2)));
    ada.json(&["publish"]);
    assert_eq!(finds(), [1, 1], "the similar name stays, and does not bring it back");

    ada.json(&["consent", "audience", "--hide-from", "Prime Samplers Wiring"]);
    assert_eq!(finds(), [0, 1], "a new name may mean it");

    ada.json(&["consent", "audience", "--hide-from", PRIME]);
    let report = ada.json(&["consent", "audience", "--show-to", "Prime Samplers"]);
    assert_eq!(report["visibility"]["hidden"], json!([]));
    assert!(refusal(&ada, &["consent", "audience", "--show-to", PRIME]).contains("not on your hide list"));
}

#[test]
#[virtual_time]
fn the_form_shows_the_employer_that_a_typo_may_mean_and_she_can_untick_it() {
    const FORM: &str = "https://localhost:8443/app/start/hide?back=seen";
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    guild.open_workspace(&mut console, HOSPITAL, "hr@lakeside.example", false);
    let mut phone = guild.join(0);
    phone.go(FORM).fill("Add an employer", "Sample Lakesdie").proceed();
    phone.sees("Not at your hub yet").sees(HOSPITAL);
    assert!(found(&guild, HOSPITAL, TRADES[0]).is_empty());
    phone.untick(HOSPITAL).proceed();
    assert!(!phone.go(FORM).text().contains(HOSPITAL));
    settle();
    assert_eq!(found(&guild, HOSPITAL, TRADES[0]).len(), 1);
}

#[test]
#[virtual_time]
fn hiding_among_the_rules_for_requests_offers_a_new_number() {
    let _app = phone::install_app();
    let (guild, _console) = Association::found();
    let mut phone = guild.join(0);
    phone.go("https://localhost:8443/app/others-see").tick("Everybody").expect_refusal().proceed().proceed();
    phone.go("https://localhost:8443/app/home").sees("Everybody can read");
    phone
        .go("https://localhost:8443/app/settings")
        .fill("Block an organisation", "Sample Wards, Inc.")
        .press("Save");
    assert!(!phone.sees("they may know your candidate number").sees("Sample Wards").text().contains("Inc."));
}

#[test]
#[virtual_time]
fn a_removed_member_is_told_that_nobody_finds_her() {
    let _app = phone::install_app();
    let (guild, _console) = Association::found();
    let (ada, mut phone) = (nurse(&guild, "ada"), guild.join(0));
    ada.json(&["publish"]);
    guild.hub.json(&["hub", "remove", &ada.view()]);
    // Unlike that command, this one leaves her account in the phone app.
    guild.hub.json(&["hub", "member", &address(0), "--remove", "--reason", "A sample reason."]);
    ada.json(&["inquiry", "inbox"]);
    let said = ada.run(&["status"]).ok().stdout;
    assert!(said.contains("not published") && said.contains("has removed you"), "{said}");
    assert!(refusal(&ada, &["publish"]).contains("has removed you"));
    assert_eq!(ada.status()["published_until"], Value::Null);
    settle();
    for screen in ["home", "seen"] {
        phone
            .go(&format!("https://localhost:8443/app/{screen}"))
            .sees("Nobody can find you")
            .sees("has removed your profile");
    }
}

#[test]
#[virtual_time]
fn no_request_of_a_hidden_employer_arrives_but_she_may_apply() {
    let (guild, _console) = Association::found();
    let mut ada = nurse(&guild, "ada");
    ada.json(&["publish"]);
    let senders = [
        ("Sample Wards", "lakeside.example", "hr@lakeside.example"),
        ("Sample Care", "lakeside.example", "0113 496 0000"),
        (CLINIC, "clinic.example", "0113 496 0001"),
    ];
    // They were confirmed with other details, so the directory does not say who they are.
    let homes = senders.map(|(name, website, contact)| {
        let home = employer(&guild, name, &["--website", "other.example", "--contact", "jobs@other.example"]);
        assert_eq!(home.finds("nurse"), views(&[&ada]));
        (home, name, website, contact)
    });
    ada.json(&["consent", "audience", "--hide-from", "lakeside.example"]);
    for (home, name, website, contact) in &homes {
        home.json(&["inquiry", "organisation", "--website", website, "--contact", contact]);
        home.json(&["inquiry", "send", "1", "--role", name, "--contact", contact]);
    }
    ada.up(&[]);
    settle();
    settle();
    let inbox = ada.json(&["inquiry", "inbox"]);
    assert_eq!(
        Vec::from_iter(inbox.as_array().expect("rows").iter().map(|row| text(&row["role"]))),
        [CLINIC]
    );

    let wards = &homes[0].0;
    ada.json(&["consent", "audience", "--hide-from", "Sample Wards"]);
    let (advert, closes) = (wards.file("advert.txt"), now().plus_ms(30 * 86_400_000).to_rfc3339_seconds());
    fs::write(&advert, WARD_NURSE).expect("written");
    wards.json(&["job", "publish", &advert, "--until", &closes[..10]]);
    until("she sees the job", || ada.json(&["job", "list"]).to_string().contains("Ward Nurse").then_some(()));
    let apply = ["job", "apply", "Ward Nurse", "--send", "--bare", "--name", "Ada Sample"];
    assert!(refusal(&ada, &apply).contains("you hide from this employer"));
    assert_eq!(ada.json(&["job", "applications"]), json!([]));
    ada.run(&[&apply[..], &["--yes"]].concat());
    until("it is sent", || (ada.json(&["job", "applications"])[0]["state"] == "sent").then_some(()));
    assert!(wards.json(&["inquiry", "list"]).to_string().contains("Ada Sample"));
}

#[test]
#[virtual_time]
fn her_app_drops_a_request_that_no_hub_has_attributed() {
    let [mut firm, mut ada] = Knack::cast(["firm", "ada"]);
    for home in [&firm, &ada] {
        home.json(&["node", "config", "set", "network.upnp", "false"]);
    }
    firm.up(&[]);
    ada.up(firm.listen());
    ada.json(&["profile", "--claim", "nurse"]);
    ada.json(&["publish", "--audience", "everybody", "--hide-from", "lakeside.example,Sample Wards"]);
    firm.knows(1);
    assert_eq!(firm.finds("nurse"), views(&[&ada]));
    for (name, website) in [
        ("Sample Care", "jobs.lakeside.example"),
        ("SAMPLE WARDS Ltd", "wards.example"),
        (CLINIC, "clinic.example"),
    ] {
        firm.json(&[
            "inquiry",
            "organisation",
            "--name",
            name,
            "--website",
            website,
            "--contact",
            "0113 496 0000",
        ]);
        firm.json(&["inquiry", "send", "1", "--role", name, "--contact", "0113 496 0000"]);
    }
    let inbox = until("a request arrives", || {
        Some(ada.json(&["inquiry", "inbox"])).filter(|rows| *rows != json!([]))
    });
    assert_eq!((&inbox[0]["role"], &inbox[1]), (&json!(CLINIC), &Value::Null));
}

#[test]
#[virtual_time]
fn hiding_ends_a_public_profile_whose_new_fields_needed_a_tick() {
    let (guild, _console) = Association::found();
    let clinic = employer(&guild, CLINIC, &["--contact", "jobs@clinic.example"]);
    let mut stranger = Knack::new("stranger");
    stranger.json(&["node", "config", "set", "network.upnp", "false"]);
    stranger.up(guild.hub.listen());
    let ada = nurse(&guild, "ada");
    ada.json(&["profile", "--experience", "7", "--pay", "38000 GBP a year"]);
    let states = |field: &str| ada.status()["published"].to_string().contains(field);

    ada.json(&["publish"]);
    settle();
    assert_eq!((stranger.finds("nurse").len(), clinic.finds("nurse").len()), (0, 1));
    assert!(states("experience") && states("GBP"));
    assert_eq!(ada.json(&["consent", "list"])[0]["purpose_kind"], "among_employers");

    // More readers wait for the preview.
    ada.json(&["consent", "audience", "--audience", "everybody"]);
    assert_eq!(
        (&ada.status()["readers"], &ada.status()["is_audience_changed"]),
        (&json!("employers"), &json!(true))
    );
    assert_eq!(ada.json(&["preview"])["unticked"], json!(["experience", "pay"]));
    ada.json(&["publish", "--public-fields", "experience"]);
    assert!(states("experience") && !states("GBP"));
    stranger.knows(1);
    ada.json(&["consent", "audience", "--public-fields", "none"]);
    assert!(!states("experience"));

    let both = ["publish", "--audience", "everybody", "--hide-from", "Sample Wards"];
    assert!(refusal(&ada, &both).contains("cannot be hidden"));
    let report = ada.json(&["consent", "audience", "--hide-from", "Sample Wards"]);
    assert_eq!((&report["was_narrowed"], &report["offers_new_number"]), (&json!(true), &json!(true)));
    stranger.knows(0);
    assert_eq!((stranger.finds("nurse").len(), clinic.finds("nurse").len()), (0, 1));
    assert_eq!(ada.json(&["consent", "audience", "--hide-from", "Sample Inn"])["offers_new_number"], false);
}

#[test]
#[virtual_time]
fn the_hide_list_reaches_a_restored_hub_and_a_new_one() {
    let (mut guild, mut console) = Association::found();
    guild.open_workspace(&mut console, HOSPITAL, "hr@lakeside.example", false);
    guild.open_workspace(&mut console, CLINIC, RECRUITER, false);
    let mut ada = nurse(&guild, "ada");
    ada.json(&["publish"]);
    world::advance(2);
    ada.json(&["consent", "audience", "--hide-from", HOSPITAL]);
    let _lost = replica::restore_without_journal(&mut guild);
    assert_eq!(found(&guild, HOSPITAL, "nurse").len(), 0);
    ada.up(&[]);
    until("she is back", || (found(&guild, CLINIC, "nurse").len() == 1).then_some(()));
    assert_eq!(found(&guild, HOSPITAL, "nurse").len(), 0);

    let (union, mut console) = Association::numbered(1, "Sample Union");
    union.open_workspace(&mut console, HOSPITAL, "hr@lakeside.example", false);
    union.open_workspace(&mut console, CLINIC, RECRUITER, false);
    ada.json(&["hub", "use", &text(&union.hub.json(&["hub", "invite"])["link"])]);
    ada.json(&["hub", "leave", &guild.domain()]);
    until("the new hub shows her", || (found(&union, CLINIC, "nurse").len() == 1).then_some(()));
    assert_eq!(found(&union, HOSPITAL, "nurse").len(), 0);

    // Without a hub, everybody could read it.
    ada.json(&["hub", "leave", &union.domain()]);
    assert_eq!(ada.status()["published"], Value::Null);
    assert!(refusal(&ada, &["publish", "--hide-from", CLINIC]).contains("nothing was published"));
}

/// Changes a setting in a home of 0.6.0. The samples have no block list, and no member of a members-only hub.
fn rewrite(home: &Knack, name: &str, change: impl FnOnce(Option<Vec<u8>>) -> Vec<u8>) {
    let database = rusqlite::Connection::open(home.home().join("own.db")).expect("a database");
    let old = database.query_row("SELECT value FROM settings WHERE name = ?1", [name], |row| row.get(0)).ok();
    database
        .execute("INSERT OR REPLACE INTO settings VALUES (?1, ?2)", (name, change(old)))
        .expect("written");
}

#[test]
#[virtual_time]
fn a_renewal_after_the_upgrade_adds_no_reader_card_or_hide_list() {
    let guild = released::start(released::unpacked("homes.tar.gz", "association"));
    let [ada, eva] = ["ada", "eva"].map(|name| released::unpacked("homes.tar.gz", name));
    let rules = json!({ "from": "anyone", "blocked": [], "hidden_from": ["sample.works"] });
    rewrite(&ada, "inquiry_rules", |_| wire::encode(&rules));
    rewrite(&eva, "series", |series| {
        let mut series = series.expect("a series");
        let at = series.windows(12).position(|bytes| bytes == b"members_only").expect("the field");
        series[at + 12] = wire::encode(&true)[0];
        series
    });
    for (home, readers) in [(&ada, "employers"), (&eva, "own_employers")] {
        let before = home.status();
        let client = Client::open(home.home()).expect("a home");
        assert!(world::block_on(client.publication().renew()).expect("renewed"));
        drop(client);
        let after = home.status();
        assert_ne!(after["published_until"], before["published_until"]);
        // Each lease binds its proofs again.
        let stated = |status: &Value| {
            let mut content = status["published"].clone();
            content["proofs"] = Value::Null;
            content
        };
        assert_eq!((&after["readers"], stated(&after)), (&json!(readers), stated(&before)));
        assert_eq!((&after["has_card"], &after["is_audience_unconfirmed"]), (&Value::Null, &json!(true)));
        assert_eq!(home.json(&["preview"])["readers"], readers);
    }
    settle();
    let finds_ada = || found(&guild, "Sample Works", "wound care").contains(&ada.view());
    assert!(finds_ada(), "her block list waits for her");
    ada.json(&["publish"]);
    settle();
    assert!(!finds_ada() && ada.status()["is_audience_unconfirmed"].is_null());
}

#[test]
#[virtual_time]
fn a_discreet_profile_stays_reduced_until_she_has_confirmed_a_hide_list_and_the_preview() {
    let (guild, _console) = Association::found();
    let ada = nurse(&guild, "ada");
    ada.json(&["profile", "--title", "Ward Sister", "--discreet", "yes"]);
    let is_full = || ada.status()["published"].to_string().contains("Ward Sister");
    ada.json(&["publish"]);
    assert!(!is_full() && ada.status()["has_card"].is_null());
    ada.json(&["publish", "--hide-from", "lakeside.example"]);
    assert!(!is_full(), "this command showed no preview");
    ada.json(&["consent", "audience", "--hide-from", HOSPITAL]);
    assert!(!is_full() && ada.json(&["preview"]).to_string().contains("Ward Sister"));
    ada.json(&["publish"]);
    assert!(is_full());
}
