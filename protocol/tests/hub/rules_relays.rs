//! A hub's rules for requests that it can read.

use knackmesh_protocol::{
    extension::{self, Extension},
    hub::{
        request::{Action, Denial},
        rules::{Next, Relay},
        sealed::Body,
        storage::Storage,
    },
    id::Id,
    inquiry::{Inquiry, Nonce, Undertaking},
    key::SecretKey,
    letter::{Invitation, Letter, Tidings},
    message::{Refusal, Request, Response},
    peer::Contact,
    signed::Signed,
};
use serde::{Deserialize, Serialize};

use super::rules_fixture::*;

const ROLE: &str = "Night nurse";

fn inquiry(member: &SecretKey, searcher: &SecretKey) -> Signed<Inquiry> {
    let lease = series(member, start(), 7).leases[0].all()[0].clone();
    let skills = vec![lease.body().content().claims()[0].skill().clone()];
    let terms = Undertaking { purpose: "a job".into(), retention_days: 30, contact: "hr@example.org".into() };
    let inquiry = Inquiry::new(
        searcher.public(),
        &lease,
        skills,
        terms,
        Nonce([8; 32]),
        start(),
        start().plus_ms(5000),
    );
    let invitation =
        Invitation { node: node(searcher), role: ROLE.into(), text: String::new(), organisation: None };
    Signed::sign(inquiry.unwrap().inviting(invitation, start().plus_ms(7 * DAY_MS)).unwrap(), searcher)
}

#[test]
fn a_plain_inquiry_is_sealed_on_arrival() {
    let (member, searcher) = (key(1), key(4));
    let mut bench = Bench::with_member(&member);
    let from = Contact { node: node(&searcher), ..party(1) };
    let arrive = |bench: &mut Bench, to: &SecretKey| {
        let bytes = Request::Inquire(inquiry(to, &searcher)).encode();
        let answer = bench.hub.unsealed(&mut bench.storage, bench.now, &from, &bytes, &[key(8).public()]);
        answer.unwrap().map(|(response, _)| response)
    };
    for to in [&member, &member, &key(9)] {
        assert_eq!(arrive(&mut bench, to), Some(Response::Received));
    }
    assert_eq!(arrive(&mut bench, &key(8)), None, "the node's own");
    let rows = bench.storage.range(&[], &[u8::MAX], 1000).unwrap();
    assert!(rows.iter().all(|(_, value)| !value.windows(ROLE.len()).any(|part| part == ROLE.as_bytes())));
    let fetched = bench.drain(&member, &member);
    let [sealed] = fetched.as_slice() else { panic!("{} messages", fetched.len()) };
    let opened = sealed.open(&member).unwrap();
    let bytes = Request::Inquire(inquiry(&member, &searcher)).encode();
    assert_eq!(
        (opened.from, opened.body),
        (hub_key().public(), Body::Unsealed { node: node(&searcher), bytes })
    );
    bench.wait(10 * DAY_MS);
    assert_eq!(arrive(&mut bench, &member), Some(Response::Refused(Refusal::NotCurrent)));
}

#[test]
fn relayed_requests_leave_in_order_until_they_are_answered() {
    let (member, searcher) = (key(1), key(4));
    let mut bench = Bench::with_member(&member);
    let asked = inquiry(&member, &searcher);
    let letters = [1, 2].map(|number| {
        let letter =
            Letter::write(&asked, member.public(), number, start(), Tidings::Wrote { text: "Hello".into() });
        Request::Letter { letter: Box::new(Signed::sign(letter.unwrap(), &member)), disclosure: None }
            .encode()
    });
    let relay = |request: &[u8]| Action::Relay { to: node(&searcher), request: request.to_vec() };
    let due = |bench: &mut Bench| -> Vec<Relay> {
        bench.hub.due_relays(&mut bench.storage, bench.now, 10).unwrap()
    };
    assert_eq!(bench.order(&key(9), relay(&letters[0])), denied(Denial::NotMember));
    assert_eq!(
        bench.order(&member, relay(&Request::Fetch { ids: Vec::new() }.encode())),
        denied(Denial::Illegal)
    );
    for letter in [&letters[0], &letters[1], &letters[0]] {
        assert_eq!(bench.order(&member, relay(letter)), DONE);
    }
    let first = due(&mut bench).remove(0);
    bench
        .hub
        .relayed(&mut bench.storage, bench.now, &first, &Response::Refused(Refusal::Busy).encode())
        .unwrap();
    assert_eq!(due(&mut bench), []);
    bench.wait(HOUR_MS);
    assert_eq!(due(&mut bench), [first]);
    assert!(bench.hub.connected(&mut bench.storage, bench.now, &node(&searcher)).unwrap());
    let received = Response::Received.encode();
    for letter in &letters {
        let next = due(&mut bench).remove(0);
        assert_eq!(next.request, *letter);
        for _ in 0..2 {
            bench.hub.relayed(&mut bench.storage, bench.now, &next, &received).unwrap();
        }
    }
    assert_eq!(bench.order(&member, relay(&letters[0])), DONE);
    assert_eq!(due(&mut bench), []);
    let bodies: Vec<_> =
        bench.drain(&member, &member).iter().map(|one| one.open(&member).unwrap().body).collect();
    assert_eq!(
        bodies,
        letters.map(|letter| Body::Response { request: Id::of(&letter), bytes: received.clone() })
    );
}

#[derive(Serialize, Deserialize)]
struct Named<const IS_ADVERT: bool>(u8);

impl<const IS_ADVERT: bool> Extension for Named<IS_ADVERT> {
    const NAME: &'static str = if IS_ADVERT { "advert" } else { "hub" };
    type Response = u8;
}

#[test]
fn only_members_have_only_applications_and_adverts_forwarded() {
    let (member, to) = (key(1), node(&key(4)));
    let mut bench = Bench::with_member(&member);
    let (advert, other) = (extension::request(&Named::<true>(0)), extension::request(&Named::<false>(0)));
    let forward = |request: &[u8]| Action::Forward { to: to.clone(), request: request.to_vec() };
    assert_eq!(
        bench.next(&member, forward(&advert)),
        Next::Forward { to: to.clone(), request: advert.clone() }
    );
    assert_eq!(bench.order(&member, forward(&other)), denied(Denial::Illegal));
    assert_eq!(bench.order(&key(9), forward(&advert)), denied(Denial::NotMember));
    assert_eq!(bench.next(&member, Action::Locate(to.clone())), Next::Locate(to.clone()));
    assert_eq!(bench.order(&key(9), Action::Locate(to)), denied(Denial::NotMember));
}
