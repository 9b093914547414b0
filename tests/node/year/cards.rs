//! A stranger sees only the cards of a hub's members, and invites one to apply.

use serde_json::Value;

use super::*;
use crate::harness::{until, visitor::Visitor};

const COOK: usize = 3;
const JOB: &str = "Canteen Cook";
const ADVERT: &str =
    "Canteen Cook\nLocation: Leeds, United Kingdom\n\nRequirements:\n- use cooking techniques\n";

fn cook(guild: &Association, name: &str) -> Knack {
    let home = guild.computer(name, &[]);
    home.json(&["profile", "--town", "Leeds, GB", "--claim", "cook"]);
    home.json(&["publish"]);
    home
}

fn cards(searcher: &Knack) -> Vec<Value> {
    let report = searcher.json(&["query", "cook"]);
    assert_eq!(report["results"], serde_json::json!([]), "a card is no result");
    report["cards"][0]["cards"].as_array().cloned().unwrap_or_default()
}

#[test]
#[virtual_time]
fn a_plain_node_finds_a_card_and_invites_it_and_she_applies() {
    let _app = phone::install_app();
    let (guild, _console) = Association::found();
    let others = ["bo", "cy", "di", "ed"].map(|name| cook(&guild, name));
    let mut inn = Knack::new("inn");
    inn.json(&["node", "config", "set", "network.upnp", "false"]);
    inn.json(&["inquiry", "organisation", "--name", "Sample Inn", "--contact", "jobs@inn.example"]);
    let advert = inn.file("advert.txt");
    fs::write(&advert, ADVERT).expect("written");
    let closes = now().plus_ms(30 * 86_400_000).to_rfc3339_seconds();
    inn.up(guild.hub.listen());
    inn.json(&["job", "publish", &advert, "--until", &closes[..10]]);
    world::sleep(Duration::from_secs(60));
    assert_eq!(cards(&inn).len(), 0, "four are not announced");

    let mut phone = guild.join(COOK);
    phone.go(&guild.url("/app/jobs/alert")).proceed().sees("alert is on");
    let found = until("five are", || Some(cards(&inn)).filter(|cards| cards.len() == 5));
    let hub = text(&inn.json(&["query", "cook"])["cards"][0]["node"]);
    // He cannot tell which is hers.
    for card in &found[1..] {
        let report = inn.json(&["job", "invite", JOB, &text(&card["card"]), "--hub", &hub]);
        assert_eq!(report["hub"]["form"], guild.url("/hire"));
    }
    let desk = Visitor::of(&inn);
    let search = desk.post("/find", "skill=cook");
    let results =
        until("the search ends", || Some(desk.follow(&search)).filter(|page| page.contains("/cards/hub?")));
    assert_eq!(results.matches("Invite to apply").count(), 5);
    assert!(desk.get(&format!("/cards/hub?hub={hub}")).contains(&guild.url("/hire")));
    let form = desk.get(&format!("/cards/invite?hub={hub}&card={}", text(&found[0]["card"])));
    let posting = form.split("<option value=\"did:").nth(1).and_then(|rest| rest.split('"').next());
    let posting = format!("did:{}", posting.expect("his job is offered"));
    let sent = desk.follow(&desk.submit(&form, "/cards/invite", &[("posting", &posting)]));
    assert!(sent.contains("The hub has your invitation"), "{sent}");
    for other in &others {
        assert_eq!(other.json(&["job", "invitations"])[0]["title"], JOB);
    }

    // The hub's e-mail does not repeat the words of an employer that it has not confirmed.
    drop(phone);
    inn.stop();
    world::advance(2);
    let alert = guild.mail.read(&address(COOK), "weekly update");
    assert!(
        alert.text.contains("invited to apply for one job") && !alert.text.contains(JOB),
        "{}",
        alert.text
    );
    inn.up(guild.hub.listen());
    let mut phone = guild.sign_in(alert.link("/app/jobs"), COOK);
    assert!(phone.text_of("invitations").contains(JOB));
    phone.follow(JOB).follow("Apply").fill("Your name", &name(COOK)).proceed();
    until("he has her application", || {
        inn.json(&["inquiry", "list"]).to_string().contains(&name(COOK)).then_some(())
    });

    others[0].json(&["withdraw"]);
    until("four are withdrawn", || cards(&inn).is_empty().then_some(()));
}

#[test]
#[virtual_time]
fn a_workspace_invites_a_card_of_a_hub_that_is_no_partner_of_its_own() {
    let (mut south, _console) = Association::numbered(1, "Sample South");
    let (north, mut console) = Association::found();
    south.hub.stop();
    south
        .hub
        .up_with(&Vec::from_iter(north.hub.listen().iter().flat_map(|address| ["--bootstrap", address])));
    let cooks = ["al", "bo", "cy", "di", "ed"].map(|name| cook(&south, name));
    let mut desk = north.open_workspace(&mut console, "Sample Works", RECRUITER, false);
    desk.go(&format!("{WORK}/hire/new")).fill("Job advert", ADVERT).press("Read the advert");
    desk.press("Save and find matches").follow("Post this job").proceed();
    world::sleep(Duration::from_secs(5 * 60));

    let search = |desk: &mut Browser| _ = desk.go(&north.work("/find")).fill("skill", "cook").proceed();
    search(&mut desk);
    desk.follow("Ask to be confirmed").sees("Sample South").sees(&south.url("/hire"));
    search(&mut desk);
    desk.follow("Invite to apply").press("Send the invitation").sees("The hub has your invitation");
    let invited = |home: &&Knack| home.json(&["job", "invitations"])[0]["title"] == JOB;
    assert_eq!(cooks.iter().filter(invited).count(), 1);
}
