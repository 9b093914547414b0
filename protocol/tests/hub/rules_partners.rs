//! Whom hubs follow, and how their lists spread.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    hub::{
        HubAddress,
        directory::{Directory, Kind},
        federation::{Greeting, Update},
        moderation::{Alarm, Measure, Named, Partner, PartnerTerms, Relation},
        request::{Action, Order, Request, Response},
        rules::{Hub, Settings},
    },
    limits::{
        DIRECTORY_BARRED_MAX, MESSAGE_BYTES_MAX, PARTNER_REQUEST_MAILS_PER_DAY, PARTNER_REQUEST_TTL_MS,
        PARTNER_REQUESTS_PER_DAY,
    },
    signed::Signed,
    version::OtherVersion,
    wire,
};

use super::rules_fixture::*;

const AGENCY: u8 = 99;

fn address(n: u8) -> HubAddress {
    HubAddress::of(node(&key(n)))
}

pub fn hub(n: u8) -> Bench {
    let mut bench = Bench::new();
    bench.hub = Hub::new(key(n), Settings::new(address(n)));
    bench.hub.settings_mut().name = n.to_string();
    bench.hub.tend_directory(&mut bench.storage, bench.now).unwrap();
    bench
}

fn answer(to: &mut Bench, from: u8, greeting: Greeting) -> Update {
    let info = to.hub.info(to.now);
    let order = Order::sign(&key(from), info.address.node, info.challenge, Action::Greet(greeting)).unwrap();
    let response = to.send(&party(0), &wire::encode(&Request::Order(order)));
    match wire::decode(&wire::encode(&response), MESSAGE_BYTES_MAX).unwrap() {
        Response::Update(update) => update,
        other => panic!("{other:?}"),
    }
}

/// The hubs that run.
#[derive(Default)]
struct Hubs(BTreeMap<u8, Bench>);

impl Hubs {
    /// Hubs 2 to `last` have joined through hub 1.
    fn star(last: u8) -> Hubs {
        let mut hubs = Hubs::default();
        (2..=last).for_each(|n| hubs.join(n, 1));
        hubs
    }

    fn at(&mut self, n: u8) -> &mut Bench {
        self.0.entry(n).or_insert_with(|| hub(n))
    }

    fn add(&mut self, n: u8, other: u8, terms: PartnerTerms) {
        self.at(other);
        let Bench { hub, storage, now, .. } = self.at(n);
        hub.choose_partner(storage, *now, address(other), &other.to_string(), terms).unwrap().unwrap();
        self.settle();
    }

    fn join(&mut self, n: u8, other: u8) {
        self.add(n, other, PartnerTerms::new(true, true, true));
        self.add(other, n, PartnerTerms::new(true, true, true));
    }

    fn remove(&mut self, n: u8, other: u8, keeps_partners: bool) {
        let Bench { hub, storage, now, .. } = self.at(n);
        hub.exclude_partner(storage, *now, &key(other).public(), keeps_partners).unwrap().unwrap();
        self.settle();
    }

    /// Delivers greetings until none is due, and counts them.
    fn settle(&mut self) -> usize {
        let mut count = 0;
        loop {
            let before = count;
            for n in Vec::from_iter(self.0.keys().copied()) {
                let Bench { hub, storage, now, .. } = self.at(n);
                for (partner, greeting) in hub.begin_greetings(storage, *now, usize::MAX).unwrap() {
                    let to = self.0.values_mut().find(|to| to.hub.settings().address == partner.address);
                    let update = to.map(|to| answer(to, n, greeting));
                    let Bench { hub, storage, now, .. } = self.at(n);
                    hub.take_update(storage, *now, &partner.key().unwrap(), update.as_ref()).unwrap();
                    count += 1;
                }
            }
            assert!(count < 1000, "the greetings do not end");
            if count == before {
                return count;
            }
        }
    }

    fn wait(&mut self, ms: u64) -> usize {
        self.0.values_mut().for_each(|bench| bench.wait(ms));
        self.settle()
    }

    fn known(&self, n: u8) -> Vec<Partner> {
        self.0[&n].hub.known_hubs(&self.0[&n].storage).unwrap()
    }

    fn row(&self, n: u8, other: u8) -> Partner {
        self.known(n).into_iter().find(|one| one.address == address(other)).unwrap()
    }

    fn followed(&self, n: u8) -> Vec<u8> {
        let mut all = Vec::from_iter(
            self.known(n).iter().filter(|one| one.is_followed()).map(|one| one.name.parse().unwrap()),
        );
        all.sort_unstable();
        all
    }

    fn directory(&self, n: u8, of: u8) -> Option<Signed<Directory>> {
        self.0[&n].hub.directory(&self.0[&n].storage, &key(of).public()).unwrap()
    }

    fn bar(&mut self, n: u8) {
        self.at(n).rule(Measure::Bar(key(AGENCY).did())).unwrap();
        self.settle();
    }

    fn has_bar(&self, n: u8, of: u8) -> bool {
        self.directory(n, of).unwrap().body().blocklist.barred.contains(&key(AGENCY).did())
    }

    fn deliver(&mut self, n: u8, from: u8, directory: Signed<Directory>) {
        let mut update = Update::default();
        update.directories.push(directory);
        let Bench { hub, storage, now, .. } = self.at(n);
        hub.take_update(storage, *now, &key(from).public(), Some(&update)).unwrap();
    }
}

#[test]
fn a_request_changes_nothing_until_the_operator_agrees_and_a_declined_one_does_not_return() {
    let mut hubs = Hubs::default();
    hubs.at(1).hub.settings_mut().board = false;
    hubs.add(2, 1, PartnerTerms::default());
    hubs.add(3, 1, PartnerTerms::default());
    assert_eq!((hubs.row(1, 2).relation, hubs.row(1, 2).alarm), (Relation::Requested, Alarm::Due));
    assert_eq!(
        (hubs.directory(1, 2), hubs.directory(2, 1), hubs.row(2, 1).awaits_agreement()),
        (None, None, true)
    );

    hubs.add(1, 2, PartnerTerms::default());
    assert!(hubs.directory(1, 2).is_some() && hubs.directory(2, 1).is_some() && hubs.row(2, 1).is_mutual);
    hubs.remove(1, 3, false);
    hubs.wait(400 * DAY_MS);
    assert_eq!((hubs.followed(1), hubs.row(1, 3).relation), (vec![2], Relation::Excluded));
}

#[test]
fn one_partner_leads_to_all_and_the_directory_names_six() {
    let mut hubs = Hubs::star(8);
    assert_eq!(hubs.followed(2), [1, 3, 4, 5, 6, 7, 8]);
    let named = hubs.directory(2, 2).unwrap().body().partners.clone();
    assert_eq!((named.len(), named[0]), (6, key(1).public()));
    let row = hubs.row(2, 8);
    assert_eq!(
        (row.relation, row.terms),
        (Relation::Through(key(1).public()), PartnerTerms::new(false, false, true))
    );
    assert_eq!((hubs.wait(DAY_MS / 24), hubs.wait(DAY_MS / 4)), (0, 8 * 7 / 2), "one greeting for each pair");
}

#[test]
fn the_federation_outlives_its_first_hub_and_takes_a_newcomer_on_day_400() {
    let mut hubs = Hubs::star(3);
    hubs.0.remove(&1);
    hubs.at(4);
    hubs.wait(400 * DAY_MS);
    assert_eq!((hubs.row(2, 1).alarm, hubs.row(2, 3).alarm), (Alarm::Due, Alarm::Off));
    hubs.join(4, 2);
    hubs.bar(4);
    assert_eq!(
        (hubs.followed(3), hubs.followed(4), hubs.has_bar(3, 4)),
        (vec![1, 2, 4], vec![1, 2, 3], true)
    );
    hubs.remove(3, 1, true);
    assert_eq!(hubs.followed(3), [2, 4]);
}

#[test]
fn a_removal_is_undone_with_its_terms_and_lists_while_the_hub_is_down() {
    let mut hubs = Hubs::star(3);
    hubs.add(4, 2, PartnerTerms::default());
    hubs.0.retain(|n, _| *n == 2);
    for other in [3, 4, 1] {
        let state = |hubs: &Hubs| (Partner { due: None, ..hubs.row(2, other) }, hubs.directory(2, other));
        let before = state(&hubs);
        hubs.remove(2, other, true);
        assert_eq!((hubs.row(2, other).relation, hubs.directory(2, other)), (Relation::Excluded, None));
        let Bench { hub, storage, now, .. } = hubs.at(2);
        hub.readmit_partner(storage, *now, &key(other).public()).unwrap().unwrap();
        assert_eq!(state(&hubs), before);
    }
}

#[test]
fn an_exception_holds_and_a_removed_hub_leaves_everywhere() {
    let mut hubs = Hubs::star(4);
    hubs.join(5, 4);
    hubs.remove(2, 4, false);
    assert_eq!((hubs.followed(2), hubs.followed(3)), (vec![1, 3], vec![1, 2, 4, 5]));
    hubs.remove(1, 4, false);
    assert_eq!((hubs.followed(1), hubs.followed(3), hubs.directory(3, 5)), (vec![2, 3], vec![1, 2], None));
}

#[test]
fn a_bar_reaches_a_hub_that_its_author_does_not_follow() {
    let mut hubs = Hubs::star(3);
    hubs.add(3, 1, PartnerTerms::default());
    hubs.bar(3);
    assert_eq!((hubs.followed(3), hubs.has_bar(2, 3)), (vec![1], true));
}

#[test]
fn a_partner_cannot_roll_a_list_back_or_add_a_strangers_and_none_is_taken_from_the_future() {
    let mut hubs = Hubs::star(3);
    let earlier = hubs.directory(3, 3).unwrap();
    hubs.bar(3);
    hubs.at(9);
    let mut future = earlier.body().clone();
    future.issued = future.issued.plus_ms(DAY_MS);
    for directory in [earlier, Signed::sign(future, &key(3)), hubs.directory(9, 9).unwrap()] {
        hubs.deliver(2, 1, directory);
    }
    assert_eq!((hubs.has_bar(2, 3), hubs.directory(2, 9)), (true, None));
}

#[test]
fn lists_that_exceed_one_answer_arrive_in_several() {
    let mut hubs = Hubs::star(4);
    for n in 2..=4 {
        let mut large = hubs.directory(n, n).unwrap().body().clone();
        large.issued = large.issued.plus_ms(1);
        let did = |number| format!("did:web:{number}.example:{}", "a".repeat(170)).parse().unwrap();
        large.blocklist.barred = (0..DIRECTORY_BARRED_MAX).map(did).collect();
        hubs.0.remove(&n);
        hubs.deliver(1, n, Signed::sign(large, &key(n)));
    }
    hubs.add(5, 1, PartnerTerms::new(true, false, false));
    assert!(
        (2..=4).all(|n| hubs.directory(5, n).unwrap().body().blocklist.barred.len() == DIRECTORY_BARRED_MAX)
    );
}

#[test]
fn requests_and_their_emails_are_bounded_and_expire() {
    let mut hubs = Hubs::default();
    for n in 2..80 {
        let sender = hub(n);
        answer(hubs.at(1), n, sender.hub.greeting(&sender.storage).unwrap());
    }
    let mails = hubs.known(1).iter().filter(|one| one.alarm == Alarm::Due).count();
    assert_eq!(
        (hubs.known(1).len(), mails),
        (PARTNER_REQUESTS_PER_DAY as usize, PARTNER_REQUEST_MAILS_PER_DAY as usize)
    );
    hubs.wait(PARTNER_REQUEST_TTL_MS);
    assert_eq!(hubs.known(1), []);
}

#[test]
fn the_operator_is_told_once_of_a_partners_version_until_it_answers_again() {
    let mut hubs = Hubs::star(2);
    let mut alarms = Vec::new();
    for version in [OtherVersion::Older, OtherVersion::Older, OtherVersion::Newer] {
        let Bench { hub, storage, .. } = hubs.at(2);
        hub.note_version(storage, &key(1).public(), version).unwrap();
        alarms.push(hubs.row(2, 1).alarm);
        assert_eq!(hubs.row(2, 1).other_version, Some(version));
        let Bench { hub, storage, .. } = hubs.at(2);
        hub.note_alarm(storage, &key(1).public()).unwrap();
    }
    assert_eq!(alarms, [Alarm::Due, Alarm::Sent, Alarm::Due]);
    hubs.wait(DAY_MS);
    assert_eq!((hubs.row(2, 1).other_version, hubs.row(2, 1).alarm), (None, Alarm::Off));
}

#[test]
fn a_bar_ends_reading_at_every_follower_within_two_minutes() {
    // Hub 2 is a partner of hub 1, hub 3 follows it through hub 2, and hub 4 follows it unrequited.
    let (mut hubs, did) = (Hubs::default(), key(AGENCY).did());
    hubs.at(1).rule(Measure::Confirm(did.clone(), Named::new("Sample Staffing", Kind::Employer))).unwrap();
    hubs.join(2, 1);
    hubs.join(3, 2);
    hubs.add(4, 1, PartnerTerms::default());
    let reads = |hubs: &mut Hubs, n: u8| {
        let Bench { hub, storage, now, .. } = hubs.at(n);
        let reader = hub.find_reader(storage, *now, &did).unwrap();
        reader.is_some_and(|reader| {
            !hub.deliver(storage, *now, &reader, &[key(50).public()]).unwrap().views.is_empty()
        })
    };
    assert_eq!([1, 2, 3, 4].map(|n| reads(&mut hubs, n)), [true; 4]);
    hubs.wait(1000);
    hubs.bar(1);
    hubs.wait(119_000);
    assert_eq!([1, 2, 3, 4].map(|n| reads(&mut hubs, n)), [false; 4]);
}
