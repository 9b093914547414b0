//! A hub searches for its clients, and passes their requests on to other hubs.

use knackmesh_protocol::{
    hub::{
        directory::{Introduction, Kind},
        moderation::Named,
        request::{Action, Denial, Order, Request, Search},
        rules::{Invited, Next},
    },
    limits::{HUB_GATEWAY_BURST, HUB_GATEWAY_EVERY_MS, HUB_PROXIED_MESSAGES_PER_DAY},
    query,
    request::TypedRequest,
    vocabulary::Vocabulary,
    wire,
};

use super::rules_fixture::*;

fn search() -> Search {
    Search::new(query::parse("rust", &Vocabulary::sample(), start()).unwrap().query, 10, 4000)
}

/// The search that the hub's node is to run, or the denial.
#[allow(clippy::result_large_err, reason = "the outcome is compared as it is")]
fn ask(bench: &mut Bench, from: u16, signer: u8, search: Search) -> Result<Search, Next> {
    let bytes = bench.signed(&key(signer), Action::Search(search));
    let outcome = bench.outcome(&party(from), &bytes);
    outcome.search.ok_or(outcome.next)
}

#[allow(clippy::result_large_err, reason = "the outcome is compared as it is")]
fn refused(denial: Denial) -> Result<Search, Next> {
    Err(Next::Respond(denied(denial)))
}

/// An order of conversation 5 for another hub, and the action that has it passed on.
fn for_other_hub(bench: &Bench, action: Action) -> (Request, Action) {
    let challenge = bench.hub.info(bench.now).challenge;
    let request = Request::Order(Order::sign(&key(5), node(&key(4)), challenge, action).unwrap());
    (request.clone(), Action::Proxy { hub: node(&key(4)), request: wire::encode(&request) })
}

/// A members-only hub with member 1 and employer 2.
fn members_only() -> Bench {
    let mut bench = Bench::with_member(&key(1));
    let settings = bench.hub.settings_mut();
    (settings.members_only, settings.board, settings.listed_senders_only) = (true, false, true);
    let expires = bench.now.plus_ms(DAY_MS);
    let code = bench.hub.invite(&mut bench.storage, [0; 16], Invited::Employers, 1, expires).unwrap();
    bench.hub.name_invitation(&mut bench.storage, &code, Named::new("Sample Inn", Kind::Employer)).unwrap();
    assert_eq!(bench.order(&key(2), Action::Join { code }), DONE);
    let introduction =
        Introduction::sign(&key(12), key(2).public(), node(&hub_key()), ["Sample Inn", "", ""]);
    assert_eq!(bench.order(&key(2), Action::Introduce(introduction)), DONE);
    bench
}

#[test]
fn searches_are_bounded_and_rate_limited_by_mailbox_or_party() {
    let mut bench = Bench::with_member(&key(1));
    for (top, deadline_ms) in [(0, 1), (201, 1), (1, 0), (1, 8001)] {
        let mut illegal = search();
        (illegal.top, illegal.deadline_ms) = (top, deadline_ms);
        assert_eq!(ask(&mut bench, 0, 1, illegal), refused(Denial::Illegal));
    }
    let legal = search();
    for _ in 0..HUB_GATEWAY_BURST {
        assert_eq!(ask(&mut bench, 0, 8, legal.clone()), Ok(legal.clone()));
    }
    assert_eq!(ask(&mut bench, 0, 9, search()), refused(Denial::Busy), "a new key gains nothing");
    assert!(ask(&mut bench, 0, 1, search()).is_ok() && ask(&mut bench, 1, 9, search()).is_ok());
    bench.wait(HUB_GATEWAY_EVERY_MS);
    assert!(ask(&mut bench, 0, 9, search()).is_ok());
}

#[test]
fn a_members_only_hub_searches_the_open_network_for_anybody() {
    let mut bench = members_only();
    for signer in [1, 2, 9] {
        assert!(ask(&mut bench, 0, signer, search()).is_ok());
    }
}

#[test]
fn a_members_only_hub_passes_nothing_on_for_strangers_or_to_itself() {
    let mut bench = members_only();
    let put = Action::Put { member: key(1).public(), message: message(1), until: None };
    assert_eq!(bench.order(&key(5), put.clone()), denied(Denial::NotMember));
    let wrapped = Action::Proxy { hub: node(&hub_key()), request: bench.signed(&key(5), put) };
    assert_eq!(bench.order(&key(2), wrapped), denied(Denial::Illegal));
    let (_, elsewhere) = for_other_hub(&bench, Action::Fetch { member: key(1).public() });
    assert_eq!(bench.order(&key(9), elsewhere), denied(Denial::NotMember));
}

#[test]
fn only_requests_to_hubs_without_secrets_are_passed_on() {
    let mut bench = Bench::new();
    let (request, proxy) = for_other_hub(&bench, Action::Fetch { member: key(1).public() });
    let forwarded = Next::Forward { to: node(&key(4)), request: request.to_request() };
    assert_eq!(bench.next(&key(9), proxy.clone()), forwarded);
    for action in [opening(&key(5), ""), Action::Join { code: "c".into() }, Action::Search(search()), proxy] {
        let (_, proxy) = for_other_hub(&bench, action);
        assert_eq!(bench.order(&key(9), proxy), denied(Denial::Illegal));
    }
    for request in [b"no request".to_vec(), bench.signed(&key(5), Action::Status)] {
        assert_eq!(
            bench.order(&key(9), Action::Proxy { hub: node(&key(4)), request }),
            denied(Denial::Illegal)
        );
    }
}

#[test]
fn a_party_has_a_daily_budget_of_proxied_messages_which_repeats_do_not_spend() {
    let mut bench = Bench::new();
    let mut is_passed_on = |number: u64| {
        bench.wait(HUB_GATEWAY_EVERY_MS);
        let put = Action::Put { member: key(1).public(), message: message(number as u32), until: None };
        let (_, proxy) = for_other_hub(&bench, put);
        matches!(bench.next(&key(9), proxy), Next::Forward { .. })
    };
    assert!((0..HUB_PROXIED_MESSAGES_PER_DAY).all(&mut is_passed_on));
    assert!(!is_passed_on(HUB_PROXIED_MESSAGES_PER_DAY));
    assert!(is_passed_on(0));
}

#[test]
fn a_guest_exchanges_sealed_requests_with_any_node_and_is_not_admitted() {
    let mut bench = Bench::new();
    bench.hub.settings_mut().invited_only = true;
    let send = |to: u8, number: u32| Action::Send {
        to: node(&key(to)),
        topic: message(number).id(),
        message: message(number),
        notifies: false,
    };
    assert_eq!(bench.order(&key(7), send(8, 1)), denied(Denial::NotMember));
    assert_eq!(bench.order(&key(7), Action::Guest), DONE);
    assert_eq!([bench.order(&key(7), send(8, 1)), bench.order(&key(8), send(7, 2))], [DONE, DONE]);
    assert_eq!(bench.order(&key(8), send(9, 3)), denied(Denial::NotMember));

    bench.hub.settings_mut().bytes_max = 2 * bench.hub.statistics(&bench.storage).unwrap().bytes;
    assert_eq!(bench.order(&key(7), send(8, 4)), denied(Denial::Full), "the other half is for members");
    assert_eq!(bench.order(&key(9), Action::Guest), denied(Denial::Full));

    bench.hub.settings_mut().board = false;
    for action in [Action::Guest, send(8, 4)] {
        assert_eq!(bench.order(&key(7), action), denied(Denial::NotMember));
    }
}
