//! A hub's rules for sealed requests between nodes.

use knackmesh_protocol::{
    hub::{
        request::{Action, Denial, Push, Response},
        sealed::Sealed,
    },
    id::Id,
    key::SecretKey,
    limits::{MAILBOX_MESSAGE_TTL_MS, NODE_QUEUE_REQUESTS_MAX, NODE_REQUESTS_OUTWARD_PER_DAY},
    message::{self, Refusal},
    request::TypedRequest,
};

use super::rules_fixture::*;

fn topic(number: u32) -> Id {
    Id::of(&number.to_be_bytes())
}

fn send(to: &SecretKey, about: u32, number: u32) -> Action {
    Action::Send { to: node(to), topic: topic(about), message: message(number), notifies: true }
}

fn poll(to: &SecretKey, about: u32, number: u32) -> Action {
    Action::Poll { to: node(to), topic: topic(about), id: message(number).id() }
}

fn respond(number: u32) -> Action {
    Action::Respond { id: message(number).id(), response: b"yes".to_vec() }
}

fn waiting(bench: &mut Bench, receiver: &SecretKey) -> Vec<Sealed> {
    match bench.order(receiver, Action::Receive { member: None }) {
        Response::Messages { messages, .. } => messages.into_iter().map(|stored| stored.message).collect(),
        other => panic!("{other:?}"),
    }
}

#[test]
fn a_request_waits_for_its_receiver_and_the_answer_for_its_sender() {
    let (school, student, other) = (key(1), key(4), key(5));
    let mut bench = Bench::with_member(&school);
    assert_eq!(bench.order(&student, poll(&school, 1, 1)), Response::Absent);
    for _ in 0..2 {
        assert_eq!(bench.order(&student, send(&school, 1, 1)), DONE);
    }
    assert_eq!(waiting(&mut bench, &school), [message(1)]);
    assert_eq!(waiting(&mut bench, &other), []);
    bench.order(&other, respond(1));
    assert_eq!(bench.order(&student, poll(&school, 1, 1)), DONE, "only the receiver answers");

    assert_eq!(bench.order(&school, respond(1)), DONE);
    assert_eq!(waiting(&mut bench, &school), []);
    assert_eq!(bench.order(&other, poll(&school, 1, 1)), Response::Absent);
    for _ in 0..2 {
        assert_eq!(bench.order(&student, poll(&school, 1, 1)), Response::Forwarded(b"yes".to_vec()));
    }
    bench.wait(MAILBOX_MESSAGE_TTL_MS);
    assert_eq!(bench.order(&student, poll(&school, 1, 1)), Response::Absent);
    assert_eq!(bench.hub.statistics(&bench.storage).unwrap().messages, 0);
}

#[test]
fn a_later_request_replaces_one_about_its_topic_and_can_be_retracted() {
    let (school, student) = (key(1), key(4));
    let mut bench = Bench::with_member(&school);
    for (about, number) in [(1, 1), (2, 2), (1, 3)] {
        assert_eq!(bench.order(&student, send(&school, about, number)), DONE);
    }
    assert_eq!(waiting(&mut bench, &school), [message(2), message(3)]);
    bench.order(&school, respond(3));
    assert_eq!(bench.order(&student, send(&school, 1, 3)), DONE, "an answered request can be asked again");
    assert_eq!(bench.order(&student, poll(&school, 1, 3)), DONE);
    bench.order(&student, Action::Retract { to: node(&school), topic: topic(2) });
    assert_eq!(waiting(&mut bench, &school), [message(3)]);
}

#[test]
fn a_hub_with_invitations_carries_requests_only_from_or_to_those_who_use_it() {
    let (member, stranger, employer) = (key(1), key(4), key(5));
    let mut bench = Bench::with_member(&member);
    assert_eq!(bench.order(&stranger, send(&employer, 1, 1)), DONE);
    bench.hub.settings_mut().invited_only = true;
    assert_eq!(bench.order(&stranger, send(&employer, 1, 1)), denied(Denial::NotMember));
    assert_eq!(bench.order(&stranger, send(&member, 1, 1)), DONE);
    assert_eq!(bench.order(&member, send(&hub_key(), 1, 1)), denied(Denial::Illegal));
    for number in 0..NODE_REQUESTS_OUTWARD_PER_DAY {
        assert_eq!(bench.order(&member, send(&employer, 1, number)), DONE);
    }
    assert_eq!(bench.order(&member, send(&employer, 2, 0)), denied(Denial::Busy));
    bench.wait(DAY_MS);
    assert_eq!(bench.order(&member, send(&employer, 2, 0)), DONE);
}

#[test]
fn a_hub_brings_requests_to_a_node_that_does_not_fetch_them() {
    let (member, employer) = (key(1), key(5));
    let mut bench = Bench::with_member(&member);
    for number in [1, 2] {
        bench.order(&member, send(&employer, number, number));
    }
    let busy = message::Response::Refused(Refusal::Busy).encode();
    for (number, response) in [(1, busy.as_slice()), (1, b"one"), (2, b"two")] {
        bench.wait(HOUR_MS);
        let relay = bench.hub.due_relays(&mut bench.storage, bench.now, 10).unwrap().pop().unwrap();
        let push = Push::from_request(&relay.request).unwrap();
        assert_eq!(
            (&relay.to, push.0.message, relay.is_optional),
            (&node(&employer), message(number), false)
        );
        bench.hub.relayed(&mut bench.storage, bench.now, &relay, response).unwrap();
    }
    assert_eq!(bench.order(&member, poll(&employer, 1, 1)), Response::Forwarded(b"one".to_vec()));
    assert_eq!(bench.hub.due_relays(&mut bench.storage, bench.now, 10).unwrap(), []);

    // Nobody looks a member's node up.
    waiting(&mut bench, &member);
    bench.order(&employer, send(&member, 1, 1));
    assert!(bench.hub.due_relays(&mut bench.storage, bench.now, 10).unwrap()[0].is_optional);
}

#[test]
fn a_flood_gives_way_to_a_class_and_does_not_delay_it() {
    let (school, flooder, student) = (key(1), key(4), key(5));
    let mut bench = Bench::with_member(&school);
    let most = NODE_QUEUE_REQUESTS_MAX as u32;
    for number in 0..most {
        assert_eq!(bench.order_from(&party(1), &flooder, send(&school, number, number)), DONE);
    }
    assert_eq!(bench.order_from(&party(1), &flooder, send(&school, most, most)), denied(Denial::Full));
    let class = most..most + 300;
    for number in class.clone() {
        assert_eq!(bench.order_from(&party(2), &student, send(&school, number, number)), DONE);
    }
    assert_eq!(waiting(&mut bench, &school)[..4], [0, most, 1, most + 1].map(message));
    for number in [class.start, class.end - 1] {
        assert_eq!(bench.order_from(&party(2), &student, poll(&school, number, number)), DONE);
    }
    assert_eq!(bench.order_from(&party(1), &flooder, poll(&school, most - 1, most - 1)), Response::Absent);
}
