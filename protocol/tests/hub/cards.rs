//! Cards: what they say, when a hub announces and withdraws them, and invitations to them.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::LazyLock,
};

use knackmesh_protocol::{
    consent::Readers,
    hub::{
        HubAddress,
        alerts::JobRequest,
        audience::{Hidden, HideList},
        card::{self, Card},
        request::{Action, Denial, Response},
        rules::Work,
        signing::{Plan, Series},
    },
    id::NodeId,
    key::{PublicKey, SecretKey},
    limits::{SERIES_STEP_MS, STANDBY_SILENCE_MS, STRANGER_MESSAGES_PER_MAILBOX},
    notice::NoticeItem,
    signed::Signed,
    skill::{Level, SkillId},
    summary::{Content, Summary, Terms},
    time::Timestamp,
    vocabulary::{Vocabulary, licence},
    wire,
};

use super::{rules_fixture::*, rules_postings::job};

static ESCO: LazyLock<Vocabulary> = LazyLock::new(Vocabulary::standard);

const RARE: &str = "urn:knackmesh:onet:43232402:rust";

/// A statutory licence, its occupation, five of that occupation's skills, and a rare one.
fn profile(region: &str) -> Content {
    let held = licence::named("Registered Nurse").unwrap();
    let occupation = ESCO.occupation(&held.occupations[0]).unwrap();
    let skills = ESCO.essential(occupation).take(5).map(|skill| skill.id.clone());
    let ids =
        [occupation.id.clone(), held.id.clone(), RARE.parse::<SkillId>().unwrap()].into_iter().chain(skills);
    let bare = Vec::from_iter(ids.map(|id| (id, Level::try_from(4).unwrap())));
    let terms = Terms { region: Some(region.parse().unwrap()), ..Terms::default() };
    Content::draft(&[], &bare, terms, &ESCO, &key(1)).unwrap().0
}

fn signed(view: &SecretKey, region: &str, hubs: &[NodeId], now: Timestamp) -> Series {
    let mut plan = Plan::new(profile(region), hubs.to_vec(), now.plus_ms(12 * DAY_MS));
    plan.readers = Readers::Employers;
    plan.sign(view, now).unwrap()
}

fn hide_list(view: &SecretKey, issued: Timestamp) -> Signed<HideList> {
    let entries = vec![Hidden::Domain("lakeside.example".to_owned())];
    Signed::sign(
        HideList { view: view.public(), issued, entries, not_meant: Vec::new(), allows_agencies: false },
        view,
    )
}

fn with_card(series: &Series, at: usize, card: Option<Card>, standby_for: Option<HubAddress>) -> Action {
    let (leases, tombstones) = (series.leases[at].clone(), series.tombstones.clone());
    Action::Deposit { leases, tombstones, standby_for, standby: None, partners: true, hidden: None, card }
}

/// A hub, and what a node of the network holds of its cards.
struct Guild {
    bench: Bench,
    held: BTreeMap<PublicKey, Signed<Summary>>,
    ceilings: BTreeMap<PublicKey, u64>,
    /// By member.
    published: BTreeMap<u8, (Series, Card)>,
}

impl Guild {
    fn of(members: std::ops::Range<u8>) -> Guild {
        let (held, ceilings, published) = Default::default();
        let mut guild = Guild { bench: Bench::new(), held, ceilings, published };
        guild.bench.hub.keep_endings(&mut guild.bench.storage, start()).unwrap();
        members.for_each(|member| guild.publish(member, "US"));
        guild
    }

    fn publish(&mut self, member: u8, region: &str) {
        self.bench.wait(1234);
        let view = key(member);
        let series = signed(&view, region, &[node(&hub_key())], self.bench.now);
        let card = Card::sign(&view, &series.leases[0], &ESCO).unwrap();
        self.bench.order(&view, opening(&view, ""));
        self.deposit(member, with_card(&series, 0, Some(card.clone()), None));
        self.published.insert(member, (series, card));
    }

    fn deposit(&mut self, member: u8, action: Action) {
        let response = self.bench.order(&key(member), action);
        assert!(matches!(response, Response::Mailbox(_)), "{response:?}");
    }

    /// The members whose cards the network has, after the hub has done what is due.
    fn shown(&mut self) -> Vec<u8> {
        let Guild { bench, held, ceilings, .. } = self;
        bench.announcements();
        loop {
            let ceiling = |key: &PublicKey| ceilings.get(key).copied().unwrap_or(0);
            let news = bench.hub.card_news(&mut bench.storage, bench.now, &ceiling, 3).unwrap();
            held.extend(news.leases.into_iter().map(|lease| (lease.body().view(), lease)));
            for series in news.tombstones {
                assert!(series.current(bench.now).is_some());
                ceilings.insert(series.view(), series.ceiling());
            }
            if bench.hub.next_at(&bench.storage, Work::Cards).unwrap().is_none_or(|at| at > bench.now) {
                break;
            }
        }
        held.retain(|key, lease| {
            lease.body().is_current(bench.now) && ceilings.get(key) < Some(&lease.body().sequence())
        });
        let is_held = |(_, (_, card)): &(&u8, &(Series, Card))| self.held.contains_key(&card.key());
        let members = Vec::from_iter(self.published.iter().filter(is_held).map(|(member, _)| *member));
        assert_eq!(members.len(), self.held.len(), "a replaced card is still in the network");
        members
    }

    fn after(&mut self, ms: u64) -> Vec<u8> {
        self.shown();
        self.bench.wait(ms);
        self.shown()
    }

    fn withdraw(&mut self, member: u8) {
        let response =
            self.bench.order(&key(member), Action::Withdraw(self.published[&member].0.tombstones.clone()));
        assert!(matches!(response, Response::Withdrawn(_)));
    }

    fn invite(&mut self, card: PublicKey, number: u16) -> Response {
        let posting = job(number).key;
        self.bench.order_from(&party(7), &posting, Action::InviteCard { card, posting: posting.public() })
    }

    fn post(&mut self, number: u16) {
        self.bench.see(&NoticeItem::Notice(job(number).lease(self.bench.now)));
    }

    fn invitations(&mut self, member: u8) -> Vec<PublicKey> {
        match self.bench.order(&key(member), Action::Jobs(JobRequest::Invitations)) {
            Response::Postings(page) => page.items.iter().map(NoticeItem::view).collect(),
            other => panic!("{other:?}"),
        }
    }
}

const NOBODY: [u8; 0] = [];
const FIVE: [u8; 5] = [11, 12, 13, 14, 15];

#[test]
fn a_card_has_the_occupation_the_country_the_licence_and_three_usual_skills() {
    let whole = profile("US-IL");
    let card = card::content(&whole, &ESCO).unwrap();
    let (occupation, country) = card.card_group().unwrap();
    assert_eq!((occupation, country.as_str()), (whole.claims()[0].skill(), "US"));
    let claimed = Vec::from_iter(card.claims().iter().map(|claim| claim.skill().as_str()));
    assert_eq!((claimed.len(), claimed[1]), (5, licence::named("Registered Nurse").unwrap().id.as_str()));
    assert!(!claimed.contains(&RARE) && card.headline().is_empty());
    assert!(card.claims().iter().all(|claim| claim.level().is_none()));
    assert_eq!(whole.card_group(), None);
    assert_eq!(card::content(series(&key(1), start(), 9).first().content(), &ESCO), None, "no occupation");
}

#[test]
fn a_card_and_its_profile_share_no_key_id_or_time() {
    let (view, hubs, now) = (key(1), [node(&hub_key())], start().plus_ms(4321));
    let series = signed(&view, "US", &hubs, now);
    let card = Card::sign(&view, &series.leases[0], &ESCO).unwrap();
    let facts = |lease: &Signed<Summary>| {
        let body = lease.body();
        let numbers =
            [body.sequence(), body.issued().unix_ms(), body.expires().unix_ms()].map(|n| n.to_string());
        numbers.into_iter().chain([
            body.view().to_string(),
            lease.id().to_string(),
            body.consent().to_string(),
        ])
    };
    let of_profile = BTreeSet::from_iter(series.leases[0].all().iter().flat_map(facts));
    assert!(card.leases.all().iter().flat_map(facts).all(|fact| !of_profile.contains(&fact)));
    assert!(!wire::encode(&card).windows(32).any(|bytes| bytes == view.public().as_bytes()));

    // Somebody who signs at another time of that day has the very same times.
    let times = |card: &Card| {
        let bodies = card.leases.all().iter().map(Signed::body);
        Vec::from_iter(bodies.map(|one| (one.sequence(), one.issued(), one.expires())))
    };
    let later = signed(&view, "US", &hubs, now.plus_ms(HOUR_MS));
    let next = Card::sign(&view, &later.leases[0], &ESCO).unwrap();
    assert_eq!(times(&next), times(&card));
    assert_ne!(next.key(), card.key());
    assert_eq!(Card::sign(&view, &series.leases[0], &ESCO), Some(card));
}

#[test]
fn four_cards_are_not_announced_and_five_are() {
    let mut guild = Guild::of(11..15);
    guild.publish(20, "GB");
    assert_eq!(guild.after(DAY_MS), NOBODY);
    guild.publish(15, "US");
    assert_eq!(guild.shown(), FIVE);
    assert_eq!(guild.after(3 * SERIES_STEP_MS), FIVE);
    assert_eq!(guild.after(3 * DAY_MS), NOBODY);
    assert!(guild.ceilings.is_empty());
}

#[test]
fn a_later_card_and_a_replacement_wait_for_midnight() {
    let mut guild = Guild::of(11..16);
    assert_eq!(guild.shown(), FIVE);
    guild.publish(11, "US");
    assert_eq!(guild.shown(), [12, 13, 14, 15]);
    guild.publish(16, "US");
    assert_eq!(guild.after(6 * HOUR_MS), [12, 13, 14, 15]);
    assert_eq!(guild.after(HOUR_MS), [11, 12, 13, 14, 15, 16]);

    let (series, card) = guild.published[&12].clone();
    guild.deposit(12, with_card(&series, 0, Some(card), None));
    assert_eq!(guild.shown().len(), 6, "a repeated deposit changes nothing");
}

#[test]
fn each_ending_withdraws_the_group_which_returns_when_it_is_five_again() {
    let endings: [fn(&mut Guild); 4] = [
        |guild| guild.withdraw(11),
        |guild| assert_eq!(guild.bench.order(&key(11), Action::Close), DONE),
        |guild| _ = guild.bench.order(&key(11), Action::Hide(hide_list(&key(11), guild.bench.now))),
        |guild| guild.deposit(11, with_card(&guild.published[&11].0, 0, None, None)),
    ];
    for end in endings {
        let mut guild = Guild::of(11..16);
        assert_eq!(guild.shown(), FIVE);
        end(&mut guild);
        assert_eq!(guild.after(HOUR_MS), NOBODY);
        guild.publish(16, "US");
        assert_eq!(guild.after(SERIES_STEP_MS), [12, 13, 14, 15, 16]);
    }
}

#[test]
fn whoever_hides_has_no_card_and_a_members_only_hub_shows_none() {
    let mut guild = Guild::of(11..15);
    guild.bench.order(&key(15), opening(&key(15), ""));
    guild.bench.order(&key(15), Action::Hide(hide_list(&key(15), guild.bench.now)));
    guild.publish(15, "US");
    assert_eq!(guild.after(DAY_MS), NOBODY);

    guild.publish(16, "US");
    assert_eq!(guild.shown(), [11, 12, 13, 14, 16]);
    guild.bench.hub.settings_mut().members_only = true;
    assert_eq!(guild.shown(), NOBODY);
    assert_eq!(guild.after(SERIES_STEP_MS), NOBODY);
}

#[test]
fn a_hub_refuses_what_is_no_card_of_that_profile() {
    let mut guild = Guild::of(11..13);
    let ((series, own), (_, others)) = (guild.published[&11].clone(), guild.published[&12].clone());
    let abroad = signed(&key(11), "GB", &[node(&hub_key())], guild.bench.now);
    let public = Plan {
        readers: Readers::Everybody,
        ..Plan::new(profile("US"), vec![node(&hub_key())], series.end())
    };
    let unmarked = public.sign(&key(40), start()).unwrap().leases.remove(0);
    for card in [
        others,
        Card::sign(&key(11), &abroad.leases[0], &ESCO).unwrap(),
        Card { leases: unmarked, ..own.clone() },
        Card { tombstones: Vec::new(), ..own },
    ] {
        assert_eq!(
            guild.bench.order(&key(11), with_card(&series, 0, Some(card), None)),
            denied(Denial::Illegal)
        );
    }
}

#[test]
fn a_restore_revives_no_card() {
    for has_log in [true, false] {
        let mut guild = Guild::of(11..17);
        let (backup, made) = (guild.bench.storage.clone(), guild.bench.now);
        assert_eq!(guild.after(DAY_MS).len(), 6);
        guild.bench.order(&key(11), Action::Hide(hide_list(&key(11), guild.bench.now)));
        // The hub fails before it has told the network.
        let log = guild.bench.endings();
        let Bench { hub, storage, now, .. } = &mut guild.bench;
        *storage = backup;
        assert_eq!(hub.restore(storage, *now, made, has_log.then_some(&log)).unwrap(), has_log);
        let left: &[u8] = if has_log { &[12, 13, 14, 15, 16] } else { &[] };
        assert_eq!(guild.shown(), left);
        assert_eq!(guild.after(SERIES_STEP_MS), left);
    }
}

#[test]
fn a_standby_announces_only_for_a_silent_hub_and_withdraws_that_hubs_lease() {
    let (mut guild, first) = (Guild::of(0..0), node(&key(4)));
    for member in FIVE {
        let series = signed(&key(member), "US", &[first.clone(), node(&hub_key())], guild.bench.now);
        let card = Card::sign(&key(member), &series.leases[1], &ESCO).unwrap();
        guild.bench.order(&key(member), opening(&key(member), ""));
        guild.deposit(member, with_card(&series, 1, Some(card.clone()), Some(HubAddress::of(first.clone()))));
        guild.published.insert(member, (series, card));
    }
    assert_eq!(guild.after(STANDBY_SILENCE_MS), NOBODY);
    guild.bench.hub.probed(&mut guild.bench.storage, guild.bench.now, &first, false).unwrap();
    assert_eq!(guild.shown(), FIVE);

    guild.withdraw(11);
    assert_eq!(guild.shown(), NOBODY);
    let at_first = Card::sign(&key(11), &guild.published[&11].0.leases[0], &ESCO).unwrap();
    assert!(guild.ceilings[&at_first.key()] >= at_first.leases.first().sequence());
}

#[test]
fn an_invitation_reaches_the_cards_member_and_its_answer_tells_nothing() {
    let mut guild = Guild::of(11..16);
    let [hers, hidden] = [11, 12].map(|member| guild.published[&member].1.key());
    assert_eq!(guild.invite(hers, 1), Response::Absent, "the hub does not list the job");
    guild.post(1);
    let forged = Action::InviteCard { card: hers, posting: job(1).key.public() };
    assert_eq!(guild.bench.order(&key(50), forged), denied(Denial::Illegal));
    assert_eq!(guild.invite(hidden, 1), DONE);
    guild.bench.order(&key(12), Action::Hide(hide_list(&key(12), guild.bench.now)));

    // A card, one whose member hides, a member's view, and nobody's key.
    let most = u16::try_from(STRANGER_MESSAGES_PER_MAILBOX).unwrap();
    (2..=most + 1).for_each(|number| guild.post(number));
    for card in [hers, hidden, key(13).public(), key(99).public()] {
        for number in (1..=most).chain([1]) {
            guild.bench.wait(1);
            assert_eq!(guild.invite(card, number), DONE);
        }
        assert_eq!(guild.invite(card, most + 1), denied(Denial::Busy));
    }
    let newest_first = Vec::from_iter((1..=most).rev().map(|number| job(number).key.public()));
    assert_eq!(guild.invitations(11), newest_first);
    assert!(guild.invitations(12).is_empty() && guild.invitations(13).is_empty());
    guild.bench.see(&NoticeItem::Tombstone(job(most).tombstone(guild.bench.now)));
    assert_eq!(guild.invitations(11), newest_first[1..]);
}
