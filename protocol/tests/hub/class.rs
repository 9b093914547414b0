//! A class of 300 behind one address, within one minute of virtual time and beside a flood from another subnet.

use knackmesh_protocol::{
    hub::{
        request::{Action, Denial, Response},
        rules::Invited,
    },
    id::Id,
    key::SecretKey,
    limits::{
        HUB_OPENINGS_PER_PARTY, HUB_ORDERS_BURST, HUB_ORDERS_EVERY_MS, PICKUP_FAILURES_BURST,
        PICKUP_FAILURES_EVERY_MS, WALLET_REQUESTS_BURST, WALLET_REQUESTS_EVERY_MS, WALLET_TICKET_TTL_MS,
        WALLET_TICKETS_MAX,
    },
    peer::{PickupAttempts, RateLimit},
};

use super::rules_fixture::*;

const STUDENTS: u32 = 300;
const MINUTE_MS: u64 = 60_000;
const STEP_MS: u64 = MINUTE_MS / STUDENTS as u64;
/// Requests of the flood in each step: a thousand a second.
const FLOOD: u64 = STEP_MS;

fn numbered(kind: u8, number: u32) -> SecretKey {
    let mut seed = [kind; 32];
    seed[..4].copy_from_slice(&number.to_be_bytes());
    SecretKey::from_seed(seed)
}

#[test]
fn a_class_joins_with_a_code_or_without_and_gives_ten_orders_each() {
    let (class, flood) = (party(1), party(2));
    for needs_code in [true, false] {
        let mut bench = Bench::new();
        bench.hub.settings_mut().invited_only = needs_code;
        let expires = bench.now.plus_ms(DAY_MS);
        let invitation = bench.hub.invite(&mut bench.storage, [7; 16], Invited::Members, STUDENTS, expires);
        let code = if needs_code { invitation.unwrap() } else { String::new() };
        let mut flood_refused = 0;
        for number in 0..STUDENTS {
            let (view, conversation) = (numbered(1, number), numbered(2, number));
            let member = view.public();
            let mut orders = vec![(&view, opening(&view, &code)), (&view, Action::Status)];
            orders.extend([(); 2].map(|()| (&view, Action::Fetch { member })));
            orders.extend([(); 6].map(|()| (&conversation, Action::Fetch { member })));
            for (signer, action) in orders {
                let response = bench.order_from(&class, signer, action);
                assert!(!matches!(response, Response::Denied(_)), "student {number}: {response:?}");
            }
            flood_refused +=
                (0..FLOOD).filter(|_| bench.send(&flood, b"junk") == denied(Denial::Busy)).count() as u64;
            bench.wait(STEP_MS);
        }
        let statistics = bench.hub.statistics(&bench.storage).unwrap();
        assert_eq!((statistics.mailboxes, statistics.denials["busy"]), (STUDENTS.into(), flood_refused));
        let flood_admitted = FLOOD * u64::from(STUDENTS) - flood_refused;
        assert!(flood_admitted <= HUB_ORDERS_BURST + MINUTE_MS / HUB_ORDERS_EVERY_MS);
    }
}

#[test]
fn a_class_collects_through_the_hub_of_its_school_all_at_once() {
    let (school, class, flood) = (key(1), party(1), party(2));
    let mut bench = Bench::with_member(&school);
    let topic = |number: u32| Id::of(&number.to_be_bytes());
    let send = |number| Action::Send {
        to: node(&school),
        topic: topic(number),
        message: message(number),
        notifies: true,
    };
    let poll = |number| Action::Poll { to: node(&school), topic: topic(number), id: message(number).id() };
    for number in STUDENTS..3 * STUDENTS {
        bench.order_from(&flood, &key(9), send(number));
    }
    for number in 0..STUDENTS {
        let student = numbered(1, number);
        assert_eq!(bench.order_from(&class, &student, send(number)), DONE);
        for _ in 0..8 {
            assert_eq!(bench.order_from(&class, &student, poll(number)), DONE);
        }
    }
    // The school is behind the same address, and gets as many of the class's claims as of the flood's.
    let mut answered = 0;
    while answered < 2 * STUDENTS as usize {
        let received = bench.order_from(&class, &school, Action::Receive { member: None });
        let Response::Messages { messages, .. } = received else { panic!("{received:?}") };
        assert!(!messages.is_empty());
        answered += messages.len();
        for stored in messages {
            let respond = Action::Respond { id: stored.message.id(), response: b"issued".to_vec() };
            assert_eq!(bench.order_from(&class, &school, respond), DONE);
        }
    }
    for number in 0..STUDENTS {
        let answer = bench.order_from(&class, &numbered(1, number), poll(number));
        assert_eq!(answer, Response::Forwarded(b"issued".to_vec()), "student {number}");
    }
}

#[test]
fn a_flood_of_openings_leaves_mailboxes_for_others() {
    let mut bench = Bench::new();
    let mut opens = |from, number| {
        let view = numbered(1, number);
        matches!(bench.order_from(&party(from), &view, opening(&view, "")), Response::Mailbox(_))
    };
    let most = HUB_OPENINGS_PER_PARTY;
    assert_eq!((0..most + 10).filter(|number| opens(2, *number)).count(), most as usize);
    assert!(opens(1, u32::MAX));
}

#[test]
fn a_class_collects_by_code_after_a_mistake_each_and_a_flood_of_wrong_codes_is_stopped() {
    let (class, flood) = (party(1), party(2));
    let (mut attempts, mut now, mut flood_admitted) = (PickupAttempts::default(), start(), 0);
    for _ in 0..STUDENTS {
        for _ in 0..FLOOD {
            if attempts.admits(&flood, now) {
                attempts.charge(&flood, now);
                flood_admitted += 1;
            }
        }
        assert!(attempts.admits(&class, now));
        attempts.charge(&class, now);
        assert!(attempts.admits(&class, now));
        now = now.plus_ms(STEP_MS);
    }
    assert!(flood_admitted <= PICKUP_FAILURES_BURST + MINUTE_MS / PICKUP_FAILURES_EVERY_MS);
}

#[test]
fn a_class_reaches_the_wallet_server_all_at_once() {
    // The page and its style, the interaction, the offer, two documents, token, nonce, credential and two status lists.
    const REQUESTS: u32 = 11;
    let mut limit = RateLimit::new(WALLET_REQUESTS_BURST, WALLET_REQUESTS_EVERY_MS);
    let flood = (0..100_000).filter(|_| limit.admit([203, 0, 113, 9].into(), start())).count();
    assert_eq!(flood as u64, WALLET_REQUESTS_BURST);
    assert!((0..STUDENTS * REQUESTS).all(|_| limit.admit([198, 51, 100, 1].into(), start())));
    // A request uses at most one ticket, so one group cannot fill the list of used ones.
    assert!(flood as u64 + WALLET_TICKET_TTL_MS / WALLET_REQUESTS_EVERY_MS < WALLET_TICKETS_MAX as u64);
}
