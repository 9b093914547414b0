//! A hub's rules for mailboxes and messages.

use std::collections::BTreeSet;

use knackmesh_protocol::{
    hub::{
        request::{Action, Denial, Order, Request, Response},
        rules::{Effect, Invited, Work},
        storage::Storage,
    },
    limits::{
        HUB_CHALLENGE_TTL_MS, HUB_ORDERS_BURST, MAILBOX_MESSAGES_MAX, MESSAGE_BYTES_MAX, SEALED_BYTES_MAX,
        STRANGER_MESSAGES_KEPT, STRANGER_MESSAGES_PER_HUB,
    },
    wire,
};
use proptest::{prelude::*, test_runner::RngSeed};

use super::rules_fixture::*;

#[test]
fn a_message_waits_until_it_is_acknowledged_and_a_repeat_is_not_delivered_again() {
    let (member, searcher, other) = (key(1), key(4), key(5));
    let mut bench = Bench::with_member(&member);
    for _ in 0..10 {
        assert_eq!(bench.put(1, &searcher, &member, message(1)), DONE, "a repeat is free");
    }
    assert_eq!(bench.fetch(&member, member.public()).0.len(), 1);
    assert_eq!(bench.drain(&searcher, &member), []);
    assert_eq!(bench.drain(&member, &member), [message(1)]);
    for _ in 0..3 {
        bench.wait(20 * DAY_MS);
        assert_eq!(bench.put(1, &searcher, &member, message(1)), DONE);
        assert_eq!(bench.drain(&member, &member), []);
    }

    assert_eq!(bench.reply(&member, &searcher, message(2), false), DONE);
    let stolen = Action::Acknowledge { member: member.public(), ids: vec![message(2).id()] };
    assert_eq!(bench.order(&other, stolen), DONE);
    assert_eq!(bench.drain(&other, &member), []);
    assert_eq!(bench.drain(&searcher, &member), [message(2)]);
    assert_eq!(bench.reply(&member, &searcher, message(2), false), DONE);
    assert_eq!(bench.drain(&searcher, &member), []);

    let before = bench.storage.clone();
    bench.fetch(&member, member.public());
    assert!(bench.storage == before, "a fetch writes nothing");
}

#[test]
fn a_stranger_cannot_tell_open_closed_and_unknown_mailboxes_apart() {
    let (open, closed, unknown, stranger) = (key(1), key(2), key(9), key(4));
    let mut bench = Bench::with_member(&open);
    bench.order(&closed, opening(&closed, ""));
    assert_eq!(bench.order(&closed, Action::Close), DONE);
    for member in [open, closed, unknown] {
        let answers: Vec<_> =
            [1, 1, 2, 3, 4, 5, 6, 1].map(|n| bench.put(1, &stranger, &member, message(n))).into();
        assert_eq!(answers, [DONE, DONE, DONE, DONE, DONE, DONE, denied(Denial::Busy), DONE]);
        assert_eq!(bench.put(2, &stranger, &member, message_of(7, 256 * 1024)), denied(Denial::TooLarge));
        assert_eq!(bench.fetch(&stranger, member.public()), (Vec::new(), false));
    }
    bench.wait(DAY_MS);
    assert_eq!(bench.put(1, &stranger, &key(1), message(6)), DONE);
}

#[test]
fn one_party_has_a_daily_limit_for_the_whole_hub() {
    let (mut bench, stranger) = (Bench::new(), key(4));
    let taken = (0..=STRANGER_MESSAGES_PER_HUB as u32)
        .filter(|n| bench.put(1, &stranger, &key((n % 200) as u8), message(*n)) == DONE)
        .count();
    assert_eq!(taken, STRANGER_MESSAGES_PER_HUB);
}

#[test]
fn in_a_full_mailbox_the_party_with_most_gives_way_and_established_conversations_go_on() {
    let (member, known, stranger) = (key(1), key(4), key(5));
    let mut bench = Bench::with_member(&member);
    let mut kept: Vec<_> = (1000..1005).map(message).collect();
    for one in &kept {
        assert_eq!(bench.put(1, &known, &member, one.clone()), DONE);
    }
    bench.reply(&member, &known, message(2000), false);
    for n in 0..MAILBOX_MESSAGES_MAX as u32 / 2 - 5 {
        assert_eq!(bench.put(100 + (n / 5) as u16, &stranger, &member, message(n)), DONE);
    }
    // Each of the 39 flooding parties gives up two of its five.
    let answers: Vec<_> =
        (0..79).map(|n| bench.put(500 + n, &stranger, &member, message(3000 + u32::from(n)))).collect();
    assert!(answers[..78].iter().all(|answer| *answer == DONE));
    assert_eq!(answers[78], denied(Denial::Full));
    kept.extend((3000..3078).map(message));

    let large: Vec<_> =
        (0..9).map(|n| bench.put(1, &known, &member, message_of(n, SEALED_BYTES_MAX))).collect();
    assert_eq!(large[7..], [DONE, denied(Denial::Full)], "one conversation has a quarter of the bytes");
    let (first, more) = bench.fetch(&member, member.public());
    assert!(
        more && wire::encode(&Response::Messages { messages: first, more }).len() < MESSAGE_BYTES_MAX - 64
    );
    let all = bench.drain(&member, &member);
    assert_eq!(all.len(), MAILBOX_MESSAGES_MAX / 2 + 8);
    assert!(kept.iter().all(|one| all.contains(one)));
}

#[test]
fn a_full_hub_takes_nothing_new_but_erasure_requests_and_withdrawals() {
    let (member, searcher) = (key(1), key(4));
    for is_the_disk in [false, true] {
        let mut bench = Bench::with_member(&member);
        let series = series(&member, bench.now, 7);
        bench.order(&member, deposit(&series));
        bench.put(1, &searcher, &member, message(1));
        if is_the_disk {
            bench.hub.settings_mut().is_disk_low = true;
        } else {
            bench.hub.settings_mut().bytes_max = 1;
        }
        assert!(bench.hub.statistics(&bench.storage).unwrap().is_full);
        assert_eq!(bench.order(&key(2), opening(&key(2), "")), denied(Denial::Full));
        assert_eq!(bench.put(1, &searcher, &member, message(2)), denied(Denial::Full));
        assert_eq!(bench.put(1, &searcher, &key(9), message(2)), denied(Denial::Full));
        assert_eq!(bench.reply(&member, &searcher, message(3), false), denied(Denial::Full));
        assert_eq!(bench.reply(&member, &searcher, message(4), true), DONE);
        assert_eq!(bench.drain(&member, &member), [message(1)]);
        assert_eq!(bench.drain(&searcher, &member), [message(4)]);
        let withdrawal = bench.signed(&member, Action::Withdraw(series.tombstones.clone()));
        let unstored = bench.hub.withdrawal_without_storage(bench.now, &withdrawal).unwrap();
        assert_eq!(unstored.effects.len(), 1);
        assert!(matches!(
            unstored.next,
            knackmesh_protocol::hub::rules::Next::Respond(Response::Denied(Denial::Busy))
        ));
        assert!(matches!(bench.send(&party(0), &withdrawal), Response::Withdrawn(_)));
        assert_eq!(bench.announcements(), []);
        assert_eq!(bench.hub.statistics(&bench.storage).unwrap().denials["full"], 4);
    }
}

#[test]
fn everything_expires_and_erasure_requests_last() {
    let (member, searcher) = (key(1), key(4));
    let mut bench = Bench::with_member(&member);
    bench.order(&member, deposit(&series(&member, bench.now, 7)));
    bench.put(1, &searcher, &member, message(1));
    bench.reply(&member, &searcher, message(2), false);
    bench.reply(&member, &searcher, message(3), true);
    bench.wait(30 * DAY_MS - 1);
    assert_eq!(bench.status(&member).waiting, 1);
    bench.wait(1);
    assert_eq!(bench.status(&member).waiting, 0);
    bench.wait(120 * DAY_MS);
    assert!(bench.hub.has_mailbox(&bench.storage, &member.public()).unwrap());
    bench.wait(DAY_MS);
    assert_eq!(bench.order(&member, Action::Status), denied(Denial::NotMember));
    let left: Vec<_> =
        bench.fetch(&searcher, member.public()).0.into_iter().map(|stored| stored.message).collect();
    assert_eq!(left, [message(3)]);
    bench.wait(215 * DAY_MS);
    let statistics = bench.hub.statistics(&bench.storage).unwrap();
    assert_eq!(
        (statistics.mailboxes, statistics.messages, statistics.bytes, statistics.series),
        (0, 0, 0, 0)
    );
    assert_eq!(bench.hub.next_at(&bench.storage, Work::Expiry).unwrap(), None);
    let rows = bench.storage.range(&[], &[u8::MAX], 100).unwrap();
    assert!(rows.iter().all(|(key, _)| key.len() < 16), "only counters are left: {rows:?}");
}

#[test]
fn an_order_is_for_one_hub_and_a_fresh_challenge() {
    let member = key(1);
    let mut bench = Bench::with_member(&member);
    let Response::Info(info) = bench.send(&party(0), &wire::encode(&Request::Info)) else {
        panic!("no info")
    };
    let order = |hub, challenge| {
        wire::encode(&Request::Order(Order::sign(&member, hub, challenge, Action::Close).unwrap()))
    };
    assert_eq!(bench.send(&party(0), &order(node(&key(9)), info.challenge)), denied(Denial::Illegal));
    bench.wait(HUB_CHALLENGE_TTL_MS + 1);
    let mut renewed = info.challenge;
    renewed.at = bench.now;
    for challenge in [info.challenge, renewed] {
        assert_eq!(bench.send(&party(0), &order(node(&hub_key()), challenge)), denied(Denial::Stale));
    }
    assert_eq!(bench.send(&party(0), &vec![0; MESSAGE_BYTES_MAX + 1]), denied(Denial::Illegal));
    assert!(bench.hub.has_mailbox(&bench.storage, &member.public()).unwrap());
}

#[test]
fn a_flood_uses_up_no_budget_of_a_member_or_of_another_party() {
    let member = key(1);
    let mut bench = Bench::with_member(&member);
    for _ in 0..HUB_ORDERS_BURST {
        bench.send(&party(0), b"junk");
    }
    assert_eq!(bench.put(0, &key(4), &member, message(1)), denied(Denial::Busy));
    assert_eq!(bench.put(1, &key(4), &member, message(1)), DONE);
    assert_eq!(bench.drain(&member, &member), [message(1)], "from the flooding address");

    let reply = Action::Reply {
        conversation: key(4).public(),
        message: message_of(1, 256 * 1024),
        erasure: false,
        until: None,
    };
    let mut forged = bench.signed(&member, reply);
    *forged.last_mut().unwrap() ^= 1;
    let answers: Vec<_> = (0..100).map(|_| bench.send(&party(2), &forged)).collect();
    assert_eq!([&answers[0], &answers[99]], [&denied(Denial::Illegal), &denied(Denial::Busy)]);
    assert_eq!(bench.status(&member).waiting, 0);
}

#[test]
fn a_code_serves_its_kind_so_often_and_so_long() {
    let mut bench = Bench::new();
    bench.hub.settings_mut().invited_only = true;
    let expires = bench.now.plus_ms(DAY_MS);
    let [members, employers, late] = [(1, Invited::Members), (2, Invited::Employers), (3, Invited::Members)]
        .map(|(n, invited)| bench.hub.invite(&mut bench.storage, [n; 16], invited, 2, expires).unwrap());
    let opens = |bench: &mut Bench, n, code: &str| {
        matches!(bench.order(&key(n), opening(&key(n), code)), Response::Mailbox(_))
    };
    assert!(!opens(&mut bench, 10, "") && !opens(&mut bench, 10, &employers));
    assert_eq!(bench.order(&key(20), Action::Join { code: members.clone() }), denied(Denial::Code));
    assert!(opens(&mut bench, 10, &members) && opens(&mut bench, 10, &members));
    assert!(opens(&mut bench, 11, &members.to_uppercase()) && !opens(&mut bench, 12, &members));

    assert!(bench.hub.remove(&mut bench.storage, bench.now, &key(11).public()).unwrap());
    assert_eq!(bench.order(&key(11), opening(&key(11), &late)), denied(Denial::NotMember));
    let listed = bench.hub.mailboxes(&bench.storage, None, 10).unwrap();
    assert_eq!(listed.iter().map(|usage| usage.view).collect::<Vec<_>>(), [key(10).public()]);
    assert_eq!(bench.hub.mailboxes(&bench.storage, Some(&listed[0].view), 10).unwrap(), []);
    assert!(bench.hub.revoke(&mut bench.storage, &employers).unwrap());
    assert_eq!(bench.order(&key(20), Action::Join { code: employers }), denied(Denial::Code));
    bench.now = expires;
    assert!(!opens(&mut bench, 12, &late));
}

#[test]
fn an_employer_stays_admitted_until_the_operator_removes_it() {
    let (member, employer) = (key(1), key(20));
    let mut bench = Bench::with_member(&member);
    let expires = bench.now.plus_ms(DAY_MS);
    let code = bench.hub.invite(&mut bench.storage, [1; 16], Invited::Employers, 1, expires).unwrap();
    for _ in 0..2 {
        assert_eq!(bench.order(&employer, Action::Join { code: code.clone() }), DONE);
    }
    bench.order(&member, Action::Open { code: String::new(), node: node(&employer) });
    bench.order(&member, Action::Close);
    assert_eq!(bench.effects, [Effect::Closed(member.public())]);
    assert!(bench.hub.is_admitted(&bench.storage, &node(&employer)).unwrap());
    assert!(bench.hub.remove_employer(&mut bench.storage, &node(&employer)).unwrap());
    assert!(!bench.hub.is_admitted(&bench.storage, &node(&employer)).unwrap());
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 3, max_shrink_iters: 0, rng_seed: RngSeed::Fixed(37), failure_persistence: None, ..ProptestConfig::default() })]

    /// Modest parties and an established conversation write while others flood, over several days.
    #[test]
    fn a_flood_loses_nothing_that_was_acknowledged_to_others(
        steps in prop::collection::vec((0..100_u8, 0..40_u16), 500),
        quota in 700_000..1_500_000_u64,
    ) {
        let (member, known, stranger) = (key(1), key(4), key(5));
        let mut bench = Bench::with_member(&member);
        bench.hub.settings_mut().bytes_max = quota;
        bench.reply(&member, &known, message(9999), false);
        let (mut acknowledged, mut written, mut refused) = (BTreeSet::new(), [0; 40], 0);
        for (n, (kind, number)) in (0..).zip(steps) {
            let answer = match kind {
                0 | 1 => {
                    bench.wait(DAY_MS);
                    continue;
                }
                2..6 => bench.put(100 + number, &known, &member, message(n)),
                6..20 if written[usize::from(number)] < STRANGER_MESSAGES_KEPT => {
                    written[usize::from(number)] += 1;
                    bench.put(1 + number, &stranger, &member, message(n))
                }
                _ => {
                    refused += usize::from(bench.put(100 + number, &stranger, &member, message(n)) != DONE);
                    continue;
                }
            };
            if answer == DONE {
                acknowledged.insert(message(n).id());
            }
        }
        let fetched: BTreeSet<_> = bench.drain(&member, &member).iter().map(|message| message.id()).collect();
        prop_assert!(refused > 0 && acknowledged.len() > 10 && acknowledged.is_subset(&fetched));
        prop_assert_eq!(bench.drain(&known, &member), [message(9999)]);
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 200, rng_seed: RngSeed::Fixed(37), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn damaged_requests_change_nothing(
        at in any::<prop::sample::Index>(),
        flip in 1..=255_u8,
        junk in prop::collection::vec(any::<u8>(), 0..64),
    ) {
        let member = key(1);
        let mut bench = Bench::with_member(&member);
        let (before, order) = (bench.storage.clone(), bench.signed(&member, Action::Close));
        let at = at.index(order.len());
        let mut flipped = order.clone();
        flipped[at] ^= flip;
        for bytes in [flipped, order[..at].to_vec(), [&order[..at], &junk[..]].concat(), junk] {
            if bytes != order {
                prop_assert_eq!(bench.send(&party(1), &bytes), denied(Denial::Illegal));
                prop_assert!(wire::decode::<Response>(&bytes, MESSAGE_BYTES_MAX).is_err());
            }
        }
        prop_assert!(bench.storage == before);
    }
}
