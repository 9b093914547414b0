//! The operator and the readers of members' profiles: who hires, partners' employers, and limits.

use knackmesh::Client;
use knackmesh_node::api::{carried::Bytes, hub::AnswerRequest};
use knackmesh_protocol::{
    hub::{
        directory::Introduction,
        request::{Action, Denial, Order, Request, Response},
        sealed::Sealed,
    },
    key::SecretKey,
    limits::FIRST_MESSAGES_PER_DAY,
    wire,
};

use super::{Association, OFFICE, hubs, licensing::settle};
use crate::harness::world;

const AGENCY: &str = "Sample Staffing";

#[test]
#[virtual_time]
fn the_operator_is_told_of_an_employer_at_a_limit_and_raises_it() {
    let (guild, mut console) = Association::found();
    let (root, conversation) = (SecretKey::from_seed([1; 32]), SecretKey::from_seed([2; 32]));
    console.go(&guild.work(&format!("/console/organisation?did={}", root.did())));
    // Nobody passes for an employer because the question was overlooked.
    console.tick("Confirm").fill("#name", AGENCY).expect_refusal().press("Decide");
    console.fill("It is", "agency").press("Decide");
    console.sees("A recruitment agency");

    let client = Client::open(guild.hub.home()).expect("a home");
    let ask = |request: Request| {
        let asked = AnswerRequest { request: Bytes(wire::encode(&request)), from: [127, 0, 0, 1].into() };
        world::block_on(client.call(asked)).expect("an answer").0
    };
    let order = |action: Action| {
        let Response::Info(info) = ask(Request::Info) else { panic!("a hub describes itself") };
        ask(Request::Order(
            Order::sign(&conversation, info.address.node, info.challenge, action).expect("it fits"),
        ))
    };
    let Response::Info(info) = ask(Request::Info) else { panic!("a hub describes itself") };
    order(Action::Introduce(Introduction::sign(
        &root,
        conversation.public(),
        info.address.node,
        ["", "", ""],
    )));
    let write = |number: u64| {
        let (member, message) = (
            root.of_notice(number.try_into().expect("a small number")).public(),
            Sealed::from_bytes(vec![0; 4096]).expect("a size"),
        );
        order(Action::Put { member, message, until: None })
    };
    assert!((0..FIRST_MESSAGES_PER_DAY).all(|number| write(number) == Response::Done));
    assert_eq!(write(1000), Response::Denied(Denial::Busy));
    settle();
    let mail = guild.mail.read(OFFICE, "Sample Staffing has reached a limit");
    console.follow("Overview").sees("Employers at a limit");
    console.go(mail.link("/console/readers")).sees("At a limit until");
    console.fill("Limits: Sample Staffing", "2 times").press("Save: Sample Staffing").sees("Saved");
    assert_eq!(write(1000), Response::Done);
    assert!(!console.follow("Overview").text().contains("Employers at a limit"));

    let _partner = hubs::plain(1, "Sample Union");
    guild.hub.json(&["hub", "partner", &hubs::domain(1)]);
    console.follow("Organisations").follow("Who sees profiles");
    console.fill("Employers of partner hubs: Sample Union", "May not").press("Save: Sample Union");
    assert_eq!(guild.hub.json(&["hub", "readers"])["partners"][0]["reads"], false);
}
