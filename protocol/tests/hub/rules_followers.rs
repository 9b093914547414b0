//! What a hub serves to its followers. All hubs and organisations are samples.

use std::sync::Arc;

use knackmesh_protocol::{
    hub::{
        HubAddress,
        directory::{Blocklist, Directory},
        following::{self, Excerpt, Federation, Takedowns},
        moderation::PartnerTerms,
        request::{Action, Denial, Response},
    },
    id::Id,
    limits::{DIRECTORY_REMOVED_MAX, MESSAGE_BYTES_MAX},
    notice::NoticeItem,
    peer::Notices,
    signed::Signed,
    wire,
};
use proptest::prelude::*;
use serde_json::json;

use super::{rules_fixture::*, rules_postings::job, vectors::validate};

/// It confirms the DID of the next key, and bars the one after that.
fn directory(hub: u8) -> Directory {
    let value = json!({
        "hub": key(hub).public(), "name": "Sample Guild", "issued": start(), "issuers": {}, "partners": [],
        "organisations": [
            { "did": key(hub + 1).did(), "name": "Sample Inn", "kind": "employer", "confirmed": true, "since": start() },
        ],
        "blocklist": { "barred": [key(hub + 2).did()], "removed": [] },
    });
    serde_json::from_str(&value.to_string()).unwrap()
}

/// A hub with nine partners, each of which has taken down so many postings.
fn federated(removed: usize) -> Bench {
    let mut bench = Bench::new();
    for hub in (20..47).step_by(3) {
        let (address, mut directory) = (HubAddress::of(node(&key(hub))), directory(hub));
        directory.blocklist.removed.extend((0..removed).map(|number| Id::of(&number.to_le_bytes())));
        let signed = Signed::sign(directory, &key(hub));
        bench.hub.set_partner(&mut bench.storage, bench.now, address, Some(&signed)).unwrap().unwrap();
    }
    bench
}

fn federation(bench: &mut Bench) -> Signed<Federation> {
    match bench.order(&key(1), Action::Federation { known: None }) {
        Response::Federation(signed) => *signed,
        other => panic!("{other:?}"),
    }
}

fn excerpts(bench: &mut Bench, about: u8) -> Vec<Excerpt> {
    match bench.order(&key(1), Action::Excerpts([following::prefix(key(about).did().as_str())].into())) {
        Response::Excerpts(all) => all,
        other => panic!("{other:?}"),
    }
}

#[test]
fn the_listing_has_all_partners_with_their_terms_and_decisions_name_six() {
    let mut bench = federated(0);
    let first = federation(&mut bench).body().clone();
    assert!(first.is_legal() && first.hubs.len() == 10);
    let Response::Decisions(answer) = bench.order(&key(1), Action::Decisions { selective: false }) else {
        panic!()
    };
    assert_eq!(answer.directories.len(), 7);
    let again = Action::Federation { known: Some(following::digest(&first.hubs)) };
    assert_eq!(bench.order(&key(1), again.clone()), DONE);

    bench
        .hub
        .set_terms(&mut bench.storage, bench.now, &key(20).public(), PartnerTerms::default())
        .unwrap()
        .unwrap();
    assert_ne!(bench.order(&key(1), again.clone()), DONE);
    let outside = [20, 60].map(|hub| ("sample.example".to_owned(), Signed::sign(directory(hub), &key(hub))));
    assert!(bench.hub.set_outside_hubs(outside.into()));
    let signed = federation(&mut bench);
    let last = Vec::from_iter(
        signed.body().hubs[9..].iter().map(|one| (one.key, one.licences, one.outside.is_some())),
    );
    assert_eq!(last, [(key(20).public(), false, false), (key(60).public(), false, true)]);

    let (mut confirmed, barred) = (excerpts(&mut bench, 21), excerpts(&mut bench, 22));
    assert_eq!((confirmed.len(), confirmed[0].dids().count(), barred[0].dids().count()), (1, 1, 1));
    confirmed[0].absorb(&barred[0]);
    assert_eq!(confirmed[0].directory, directory(20));
    assert!(excerpts(&mut bench, 2).is_empty());

    let lists = Action::Lists { directories: vec![key(60).public()], manifests: vec![hub_key().public()] };
    let actions = [again, lists, Action::Excerpts([following::prefix(key(21).did().as_str())].into())];
    let mut samples = vec![("hub-federation", signed.bytes().to_vec())];
    for action in actions.clone() {
        samples.push(("hub-action", wire::encode(&action)));
        samples.push(("hub-response", wire::encode(&bench.order(&key(1), action))));
    }
    validate(&samples).unwrap();
    bench.hub.settings_mut().board = false;
    for action in actions {
        assert_eq!(bench.order(&key(1), action), denied(Denial::NotMember));
    }
}

#[test]
fn lists_that_exceed_a_message_come_in_parts() {
    let mut bench = federated(DIRECTORY_REMOVED_MAX);
    let mut wanted = Vec::from_iter(federation(&mut bench).body().hubs.iter().map(|one| one.key));
    for more in [true, false] {
        let response =
            bench.order(&key(1), Action::Lists { directories: wanted.clone(), manifests: Vec::new() });
        assert!(wire::encode(&response).len() <= MESSAGE_BYTES_MAX);
        let Response::Update(update) = response else { panic!("{response:?}") };
        wanted.retain(|hub| update.directories.iter().all(|one| one.body().hub != *hub));
        assert_eq!((update.more, wanted.is_empty()), (more, !more));
    }
}

#[test]
fn a_partner_takes_down_only_the_postings_of_those_whom_it_lists() {
    let lease = job(1).lease(start());
    for (hub, left) in [(8, 0), (20, 1)] {
        let (mut directory, mut takedowns) = (directory(hub), Takedowns::default());
        directory.blocklist.removed.extend(Blocklist::digests(lease.body()));
        takedowns.add(&directory);
        let item = NoticeItem::Notice(lease.clone());
        let mut notices = Notices::new(std::slice::from_ref(&item), start());
        notices.set_takedowns(start(), &Arc::new(takedowns), &key(1).did());
        notices.learn(start(), &item);
        assert_eq!(notices.alive(start(), 0, 9).count(), left);
        assert!(notices.set_takedowns(start(), &Arc::default(), &key(1).did()));
    }
}

#[test]
fn a_changed_listing_is_refused() {
    let bytes = federation(&mut federated(0)).encode();
    proptest!(ProptestConfig::with_cases(64), |(at in 0..bytes.len(), bit in 0..8_u8)| {
        let mut changed = bytes.clone();
        changed[at] ^= 1 << bit;
        prop_assert!(Signed::<Federation>::decode(&changed).is_err());
    });
}
