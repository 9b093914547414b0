//! The limits for first messages of organisations that share an address, and finding a member who has moved.

use knackmesh_protocol::{
    hub::{
        HubAddress,
        directory::Introduction,
        moves::Moved,
        request::{Action, Denial},
    },
    limits::{HUBS_MAX, SHARED_MESSAGES_PER_MAILBOX, STRANGER_MESSAGES_PER_MAILBOX},
    request::TypedRequest,
    wire,
};
use proptest::{prelude::*, test_runner::RngSeed};

use super::rules_fixture::*;

/// Whether the hub takes the first message of a new conversation from an address.
fn writes(bench: &mut Bench, from: u16, organisation: u8, number: u8) -> bool {
    let conversation = key(100 + number);
    let signed =
        Introduction::sign(&key(organisation), conversation.public(), node(&hub_key()), ["", "", ""]);
    assert_eq!(bench.order_from(&party(from), &conversation, Action::Introduce(signed)), DONE);
    let response = bench.put(from, &conversation, &key(1), message(number.into()));
    assert!([DONE, denied(Denial::Busy)].contains(&response), "{response:?}");
    response == DONE
}

#[test]
fn an_organisation_has_one_limit_at_any_address_and_spends_no_others() {
    let mut bench = Bench::with_member(&key(1));
    let taken = (0..8).filter(|n| writes(&mut bench, u16::from(n % 2), 20, *n)).count();
    assert_eq!(taken, STRANGER_MESSAGES_PER_MAILBOX);
    assert!((21..27).all(|organisation| writes(&mut bench, 1, organisation, organisation)));
    assert_eq!(bench.drain(&key(1), &key(1)).len(), taken + 6);
    bench.wait(DAY_MS);
    assert!(writes(&mut bench, 1, 20, 7));
}

#[test]
fn a_hub_with_any_number_of_organisations_has_a_limit_too() {
    let mut bench = Bench::with_member(&key(1));
    assert_eq!((20..50).filter(|n| writes(&mut bench, 1, *n, *n)).count(), SHARED_MESSAGES_PER_MAILBOX);
    assert!(writes(&mut bench, 2, 50, 50), "another hub's employer");
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 64, rng_seed: RngSeed::Fixed(7), ..ProptestConfig::default() })]

    #[test]
    fn a_change_of_address_survives_the_wire(hubs in 0..4_usize, ms: u32, noise: Vec<u8>) {
        let moved = Moved::new(vec![HubAddress::of(node(&hub_key())); hubs], start().plus_ms(ms.into()));
        prop_assert_eq!(moved.is_legal(), (1..=HUBS_MAX).contains(&hubs));
        prop_assert_eq!(Moved::from_request(&moved.to_request()), Some(moved));
        prop_assert!(wire::decode::<Moved>(&noise, 4096).is_err());
    }
}
