#![allow(clippy::unwrap_used)]

use super::*;
use crate::{
    growth::{Gain, Need},
    key::SecretKey,
    notice::{Announced, Notice},
    role::{Cost, Offer, OfferDraft, Role, RoleDraft},
    signed::Signed,
    skill::{Level, Tier},
    summary::{Terms, Tombstone},
};

const DAY_MS: u64 = 24 * 3600 * 1000;

fn start() -> Timestamp {
    Timestamp::from_unix_ms(1_800_000_000_000)
}

fn root() -> SecretKey {
    SecretKey::from_seed([1; 32])
}

fn role(title: &str) -> Announced {
    let need = Need::new("urn:a".parse().unwrap(), Vec::new(), Level::MIN, Tier::Claimed).unwrap();
    let apply = Some("https://a.example/job".to_owned());
    let draft = RoleDraft { title: title.into(), must: vec![need], apply, ..RoleDraft::default() };
    Announced::Role(Box::new(Role::try_from(draft).unwrap()))
}

fn offer() -> Announced {
    let draft = OfferDraft {
        title: "A course".to_owned(),
        gains: vec![Gain { skill: "urn:a".parse().unwrap(), level: Level::MIN }],
        needs: Vec::new(),
        cost: Cost { amount: 100, currency: "EUR".parse().unwrap() },
        days: 1,
        also: None,
        terms: Terms::default(),
        register: Some("https://a.example/course".to_owned()),
    };
    Announced::Offer(Box::new(Offer::try_from(draft).unwrap()))
}

fn notice(number: u32, sequence: u64) -> NoticeItem {
    let signed = Notice::sign(role("A job"), &root(), &root().of_notice(number), sequence, DAY_MS, start());
    NoticeItem::Notice(signed.unwrap())
}

fn tombstone(number: u32, ceiling: u64) -> NoticeItem {
    let key = root().of_notice(number);
    let body = Tombstone::up_to(key.public(), ceiling, start().plus_ms(DAY_MS), start());
    NoticeItem::Tombstone(Signed::sign(body, &key))
}

fn node(n: u8) -> NodeId {
    NodeId::from_bytes(vec![n]).unwrap()
}

fn from(n: u8) -> Contact {
    Contact { node: node(n), group: Group::v4([192, 0, n, 1]) }
}

/// Carries what `one` asks to `other` and back, always from one address, until nothing is asked any more.
fn talk(one: &mut Notices, other: &mut Notices, now: Timestamp) {
    loop {
        let sent = one.take_acts().into_iter().filter_map(|act| match act {
            Act::Send { request, bytes, .. } => Some((request, bytes)),
            _ => None,
        });
        let sent: Vec<_> = sent.collect();
        if sent.is_empty() {
            return;
        }
        for (request, bytes) in sent {
            let response = other.respond(now, &from(1), &bytes);
            one.answered(now, request, Ok((from(99).group, response)));
        }
    }
}

#[test]
fn a_notice_ends_with_its_lease_and_a_tombstone_beats_it_whatever_comes_first() {
    let mut notices = Notices::new(&[], start());
    assert_eq!(notices.gossiped(start(), &from(2), &notice(0, 5).encode()), Verdict::Accept);
    assert_eq!(notices.gossiped(start(), &from(3), &notice(0, 5).encode()), Verdict::Ignore);
    assert_eq!(notices.gossiped(start(), &from(2), &notice(0, 4).encode()), Verdict::Ignore);
    assert_eq!(notices.alive(start(), 0, usize::MAX).count(), 1);
    assert_eq!(notices.gossiped(start(), &from(2), &tombstone(0, 5).encode()), Verdict::Accept);
    assert_eq!(notices.gossiped(start(), &from(2), &notice(0, 5).encode()), Verdict::Ignore);
    assert_eq!((notices.alive(start(), 0, usize::MAX).count(), notices.count()), (0, 0));
    assert_eq!(notices.gossiped(start(), &from(2), &notice(0, 6).encode()), Verdict::Accept);
    notices.tend(start().plus_ms(DAY_MS));
    assert_eq!((notices.count(), notices.alive(start(), 0, usize::MAX).count()), (0, 0));
    assert!(notices.take_acts().contains(&Act::Keep(notice(0, 6))));
    assert_eq!(notices.gossiped(start(), &from(2), b"nonsense"), Verdict::Reject);
}

#[test]
fn nodes_that_meet_hold_the_same_afterwards() {
    let items: Vec<NoticeItem> = (0..700).map(|n| notice(n, 1)).chain([tombstone(900, 7)]).collect();
    let (mut full, mut empty) = (Notices::new(&items, start()), Notices::new(&[], start()));
    empty.connected(start(), node(1));
    let mut now = start();
    for _ in 0..4 {
        talk(&mut empty, &mut full, now);
        now = empty.wake_at().unwrap();
        empty.tend(now);
    }
    assert_eq!(empty.count(), 700);
    assert_eq!(empty.ids, full.ids);
}

#[test]
fn a_flood_of_one_party_leaves_others_notices_alone() {
    let mut notices = Notices::new(&[], start());
    notices.room = Room::new(20);
    for n in 0..5 {
        assert!(notices.admit(start(), &notice(n, 1), Some(Party::of(&from(u8::try_from(n).unwrap())))));
    }
    for n in 100..200 {
        notices.admit(start(), &notice(n, 1), Some(Party::of(&from(99))));
    }
    assert_eq!(notices.count(), 20);
    let views: Vec<PublicKey> = (0..5).map(|n| root().of_notice(n).public()).collect();
    assert!(views.iter().all(|view| notices.views.contains_key(view)));
    assert!(notices.admit(start(), &notice(300, 1), Some(Party::of(&from(50)))), "newcomers find room");
}

#[test]
fn many_nodes_at_one_address_are_one_party_when_notices_are_fetched_from_them() {
    let mut notices = Notices::new(&[], start());
    notices.room = Room::new(20);
    for n in 0..8 {
        assert_eq!(notices.gossiped(start(), &from(1), &notice(n, 1).encode()), Verdict::Accept);
    }
    for n in 100..140 {
        notices.connected(start(), node(n));
        talk(&mut notices, &mut Notices::new(&[notice(n.into(), 1)], start()), start());
    }
    assert_eq!(notices.count(), 20);
    assert!((0..8).all(|n| notices.views.contains_key(&root().of_notice(n).public())));
}

#[test]
fn what_is_not_vouched_for_or_names_no_page_is_no_notice() {
    let signed = Notice::sign(offer(), &root(), &root().of_notice(1), 1, DAY_MS, start()).unwrap();
    assert_eq!(Signed::<Notice>::decode(&signed.encode()).unwrap(), signed);
    let too_long = Notice::sign(offer(), &root(), &root().of_notice(1), 1, 8 * DAY_MS, start());
    assert!(too_long.is_err());
    let mut json = serde_json::to_value(signed.body()).unwrap();
    assert!(serde_json::from_value::<Notice>(json.clone()).is_ok());
    json["by"] = SecretKey::from_seed([2; 32]).did().to_string().into();
    assert!(serde_json::from_value::<Notice>(json.clone()).is_err(), "another's name");
    let mut json = serde_json::to_value(signed.body()).unwrap();
    json["content"]["offer"].as_object_mut().unwrap().remove("register");
    assert!(serde_json::from_value::<Notice>(json).is_err(), "no page");
}

#[test]
fn a_list_in_parts_has_each_notice_once() {
    let mut notices = Notices::new(&[], start());
    (0..5).for_each(|number| notices.announce(start(), &notice(number, 1)));
    let part = |skip| notices.alive(start(), skip, 2).map(|item| item.view()).collect::<Vec<_>>();
    let all: BTreeSet<_> = [part(0), part(2), part(4), part(6)].concat().into_iter().collect();
    assert_eq!((all.len(), part(4).len(), part(6).len()), (5, 1, 0));
}
