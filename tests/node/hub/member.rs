//! Using and leaving hubs, and whom a member's node connects to.

use std::fs;

use knackmesh::{Client, client::inquiry::OrganisationProfile};
use serde_json::{Value, json};

use super::fixture::{self, Cast};
use crate::{
    harness::{Knack, text, until},
    notices::titles,
    pair::{INQUIRE, join, sees},
};

const ADVERT: &str = "Rust developer\n\nRequirements:\n- rust\n\nSalary: EUR 5,000 a month\n";
const JOB: &str = "Rust developer";

fn id(node: &Knack) -> String {
    text(&node.status()["peer_id"])
}

fn peers(node: &Knack) -> Vec<String> {
    let rows = node.json(&["node", "peers"]);
    rows.as_array().expect("rows").iter().map(|row| text(&row["peer_id"])).collect()
}

fn roles(member: &Knack) -> Vec<String> {
    let list = member.json(&["hub", "list"]);
    list["hubs"].as_array().expect("hubs").iter().map(|row| text(&row["role"])).collect()
}

/// Makes the node log every connection that it accepts or makes.
fn watched(name: &str) -> Knack {
    let mut node = Knack::new(name);
    node.environment.push(("RUST_LOG", "libp2p_swarm=debug".to_owned()));
    node
}

fn has_met(node: &Knack, other: &str) -> bool {
    node.talk().lines().any(|line| line.contains("Connection established") && line.contains(other))
}

fn post_job(employer: &Knack) {
    let mut profile = OrganisationProfile::default();
    (profile.name, profile.contact) = ("Sample Ltd".to_owned(), "jobs@example.org".to_owned());
    let client = Client::open(employer.home()).expect("a home");
    let runtime = tokio::runtime::Runtime::new().expect("a runtime");
    runtime.block_on(client.inquiry().set_organisation(profile)).expect("named");
    fs::write(employer.file("advert.txt"), ADVERT).expect("written");
    let closes = knackmesh_protocol::time::Day::in_utc(knackmesh::node::now().plus_ms(30 * 86_400_000));
    employer.json(&["job", "publish", &employer.file("advert.txt"), "--until", &closes.to_string()]);
}

#[test]
fn a_member_connects_to_nobody_but_its_hub() {
    let hub = fixture::hub("hub");
    let (mut employer, mut bystander, mut member) =
        (watched("employer"), watched("bystander"), Knack::new("member"));
    fixture::start_employer(&mut employer, &hub);
    fixture::start_employer(&mut bystander, &hub);
    Knack::new("school").award(&bystander, "haskell", 3);
    bystander.json(&["publish", "--present", "anyone"]);
    post_job(&employer);
    hub.confirm(&employer);

    // Without a running node, and with a bootstrap node that must be ignored from then on.
    member.json(&["profile", "--claim", "rust=4"]);
    assert_eq!(member.json(&["hub", "use", &fixture::address(&hub)])["hub"]["role"], "first");
    member.up(bystander.listen());
    assert!(member.listen().is_empty());
    member.json(&["publish"]);

    until("the member finds the bystander", || member.finds("haskell").pop());
    until("the employer finds the member", || employer.finds("rust").pop());
    employer.json(&INQUIRE);
    sees(&member, &["inquiry", "inbox"], "/0/role", "Engineer");
    member.json(&["inquiry", "accept", "1", "--contact", "ada@example.org"]);
    sees(&employer, &["inquiry", "show", "1"], "/state", "accepted");

    until("the member knows the job", || (titles(&member, "role") == [JOB]).then_some(()));
    assert!(member.run(&["job", "show", JOB, "--advert"]).ok().stdout.contains("Salary"));
    member.json(&["job", "apply", JOB, "--send", "--contact", "ada@example.org"]);
    sees(&employer, &["inquiry", "show", "2"], "/state", "accepted");

    let status = member.status();
    assert_eq!((&status["index"]["replica"], &status["hubs"][0]["silent"]), (&json!("none"), &json!(false)));
    assert_eq!(peers(&member), [id(&hub)]);
    assert!(!peers(&hub).contains(&id(&member)), "a client is asked nothing");
    for node in [&employer, &bystander] {
        assert!(has_met(node, &id(&hub)), "the log names connections");
        assert!(!has_met(node, &id(&member)), "{} saw the member", node.name);
    }
    assert_eq!(member.run(&["join", &bystander.listen()[0]]).code, Some(5));

    // What the owner starts with a holder without a hub goes by the hub or directly, and the answer comes back.
    member.finds("haskell");
    assert!(member.run(&INQUIRE).ok().stderr.contains("connects directly"));
    sees(&bystander, &["inquiry", "inbox"], "/0/role", "Engineer");
    bystander.json(&["inquiry", "accept", "1", "--contact", "bo@example.org"]);
    sees(&member, &["inquiry", "list"], "/0/state", "accepted");
}

#[test]
#[virtual_time]
fn a_running_node_becomes_a_client_and_a_peer_again() {
    let (hub, [mut friend, mut member]) = (fixture::hub("hub"), Knack::cast(["friend", "member"]));
    friend.up(&[]);
    join(&mut member, &friend);
    let refusal = |args: &[&str]| -> Value {
        member.run(&[args, &["--json"]].concat()).json()["error"]["code"].clone()
    };
    assert_eq!(refusal(&["hub", "use", "a friend"]), "hub_address");
    assert_eq!(refusal(&["hub", "use", &friend.listen()[0]]), "hub_unsupported");
    assert_eq!(
        refusal(&["hub", "use", &fixture::address(&hub), "--mail", "ada@example.org"]),
        "hub_unsupported"
    );
    assert_eq!(refusal(&["hub", "leave"]), "hub_none");
    assert!(roles(&member).is_empty());

    let said = member.run(&["hub", "use", &fixture::address(&hub)]).ok().stderr;
    assert!(said.contains("it sees your IP address"), "{said}");
    until("the friend has lost the member", || (!peers(&friend).contains(&id(&member))).then_some(()));
    assert_eq!(member.status()["listen"], json!([]));
    assert!(member.run(&["status"]).ok().stdout.contains("last contact"));

    member.json(&["hub", "leave"]);
    until("the friend has the member again", || peers(&friend).contains(&id(&member)).then_some(()));
    let status = member.status();
    assert!(status["listen"] != json!([]) && status["index"]["replica"] == "full", "{status:#}");
    assert_eq!(roles(&member), ["left"]);
}

#[test]
fn a_member_moves_to_its_standby_while_the_old_hub_is_off() {
    let Cast { hub: mut old, member, employer } = fixture::open_cast();
    let mut new = Knack::new("new");
    fixture::start_hub_with(&mut new, &["--bootstrap", &employer.listen()[0]]);
    assert_eq!(member.json(&["hub", "use", &fixture::address(&new)])["hub"]["role"], "standby");
    sees(&new, &["hub", "status"], "/series", 1);
    assert_eq!(member.run(&["hub", "use", &employer.listen()[0]]).code, Some(5), "no third hub");
    assert_eq!(member.run(&["hub", "leave"]).code, Some(2), "which one?");

    let old_id = id(&old);
    old.kill();
    member.json(&["hub", "leave", &old_id]);
    assert_eq!(roles(&member), ["first", "left"]);

    let employer = fixture::stranger("later employer", &new);
    until("the employer finds the member at the new hub", || {
        employer.finds("rust").pop()?;
        let record = new.json(&["node", "lookup", &member.view()]);
        (record["record"] == "summary").then_some(())
    });
    employer.json(&INQUIRE);
    sees(&member, &["inquiry", "inbox"], "/0/role", "Engineer");
}
