//! Leases and tombstones in a network of real peers, in virtual time. All people are sample data.

use std::{
    collections::{BTreeMap, BTreeSet, VecDeque},
    sync::LazyLock,
};

use knackmesh_protocol::{
    cell::Epoch,
    consent::{Consent, Present},
    credential::{Known, TrustList},
    hub::{
        series::{Leases, Tombstones},
        withdrawals::{self, Archive, Head, Withdrawals},
    },
    id::{Id, NodeId},
    key::SecretKey,
    limits::{HOSTED_PART, LEASE_MAX_MS, SERIES_STEP_MS, TOMBSTONE_SERIES_PER_OFFER},
    message::{Frame, Item, Refusal, Replica},
    peer::{
        Change, ChannelId, Contact, GossipId, Identity, Input, Keeping, Lent, Memory, Output, Peer, Verdict,
    },
    request::TypedRequest,
    signed::Signed,
    skill::Level,
    summary::{Content, Reach, Summary, Terms},
    time::Timestamp,
    vocabulary::Vocabulary,
    wire,
};
use proptest::prelude::*;

use crate::shelf::Shelf;

const MINUTE_MS: u64 = 60_000;
const DAY_MS: u64 = 24 * 60 * MINUTE_MS;
/// Noon.
const START: Timestamp = Timestamp::from_unix_ms(20_700 * DAY_MS + DAY_MS / 2);

static VOCABULARY: LazyLock<Vocabulary> = LazyLock::new(Vocabulary::sample);

fn day(number: u64) -> Timestamp {
    START.plus_ms(number * DAY_MS)
}

fn key(kind: u8, number: usize) -> SecretKey {
    let mut seed = [kind; 32];
    seed[..8].copy_from_slice(&(number as u64).to_be_bytes());
    SecretKey::from_seed(seed)
}

fn person(number: usize) -> SecretKey {
    key(0, number)
}

fn node_id(number: usize) -> NodeId {
    NodeId::of(&key(1, number).public())
}

fn summary(view: &SecretKey, sequence: u64, issued: Timestamp, lease_ms: u64) -> Signed<Summary> {
    summary_of(&[0], view, sequence, issued, lease_ms)
}

fn summary_of(
    skills: &[usize],
    view: &SecretKey,
    sequence: u64,
    issued: Timestamp,
    lease_ms: u64,
) -> Signed<Summary> {
    let bare: Vec<_> =
        skills.iter().map(|n| (format!("urn:skill:s{n}").parse().unwrap(), Level::MIN)).collect();
    let (content, _) = Content::draft(&[], &bare, Terms::default(), &VOCABULARY, view).unwrap();
    let consent =
        Signed::sign(Consent::give(view.public(), content, Present::Ask, issued, lease_ms).unwrap(), view);
    Signed::sign(Summary::new(&consent, sequence, Reach::Direct(node_id(0)), issued).unwrap(), view)
}

/// A lease of a series of 90 days that was signed a second before the start.
fn lease(view: &SecretKey, step: u64) -> Signed<Summary> {
    let issued = START.plus_ms(step * SERIES_STEP_MS);
    summary(view, START.unix_ms() - 1000 + 2 * step, issued, day(90).since_ms(issued).min(LEASE_MAX_MS))
}

#[derive(Default)]
struct Disk(BTreeMap<Id, (Head, Vec<u8>)>);

impl Archive for Disk {
    fn series(&self, id: &Id) -> Option<Tombstones> {
        withdrawals::decode_kept(&self.0.get(id)?.1)
    }

    fn keep(&mut self, head: &Head, series: &Tombstones) {
        self.0.insert(head.id, (*head, wire::encode(series)));
    }

    fn forget(&mut self, id: &Id) {
        self.0.remove(id);
    }
}

struct Node {
    peer: Peer,
    shelf: Shelf,
    /// `None` is a node that keeps no series.
    withdrawals: Option<Withdrawals>,
    disk: Disk,
    links: BTreeSet<usize>,
    gossiped: Vec<Timestamp>,
    recorded: BTreeSet<Vec<u8>>,
    /// Requests of the extension that it received.
    asked: usize,
}

struct Network {
    now: Timestamp,
    nodes: Vec<Node>,
}

impl Network {
    fn new() -> Self {
        Network { now: START, nodes: Vec::new() }
    }

    fn add(&mut self, is_new: bool, keeping: Keeping) -> usize {
        let at = self.nodes.len();
        let identity =
            Identity { root: key(2, at), view: key(3, at), node: key(1, at), node_id: node_id(at) };
        self.nodes.push(Node {
            peer: Peer::new(identity, [7; 32], Memory::default(), self.now).keeping(keeping),
            shelf: Shelf::default(),
            withdrawals: is_new.then(|| Withdrawals::new(Vec::new(), 30_000 * at as u64, self.now)),
            disk: Disk::default(),
            links: BTreeSet::new(),
            gossiped: Vec::new(),
            recorded: BTreeSet::new(),
            asked: 0,
        });
        at
    }

    fn link(&mut self, a: usize, b: usize) {
        for (one, other) in [(a, b), (b, a)] {
            let node = &mut self.nodes[one];
            node.links.insert(other);
            node.withdrawals.iter_mut().for_each(|series| series.connected(self.now, node_id(other)));
        }
        for (one, other) in [(a, b), (b, a)] {
            self.input(one, Input::Connected(node_id(other)));
        }
    }

    fn position(&self, node: &NodeId) -> usize {
        self.nodes.iter().enumerate().position(|(at, _)| NODE_IDS[at] == *node).unwrap()
    }

    /// Hands an input to a peer, and applies its changes.
    fn handle(&mut self, at: usize, input: Input) -> Vec<Output> {
        let Node { peer, shelf, .. } = &mut self.nodes[at];
        let (trust, known) = (TrustList::default(), Known::new());
        let lent =
            Lent { index: &*shelf, wallet: &*shelf, trust: &trust, known: &known, vocabulary: &VOCABULARY };
        let outputs = peer.handle(self.now, input, &lent);
        self.persist(at, &outputs);
        outputs
    }

    fn persist(&mut self, at: usize, outputs: &[Output]) {
        let Node { shelf, withdrawals, .. } = &mut self.nodes[at];
        for output in outputs {
            let Output::Persist(change) = output else { continue };
            shelf.keep(change);
            if let Change::Forget(view) = change {
                withdrawals.iter_mut().for_each(|series| series.review(self.now, view));
            }
        }
    }

    /// Hands an input to a peer, and carries out all that follows at once.
    fn input(&mut self, at: usize, input: Input) {
        let mut inputs = VecDeque::from([(at, input)]);
        while let Some((at, input)) = inputs.pop_front() {
            let heard = match &input {
                Input::Gossip { topic, bytes, .. } => Some((topic.clone(), bytes.clone())),
                _ => None,
            };
            for output in self.handle(at, input) {
                let spread = match output {
                    Output::Gossip { topic, bytes } => {
                        self.nodes[at].gossiped.push(self.now);
                        Some((topic, bytes))
                    }
                    Output::Verdict(_, Verdict::Accept) => heard.clone(),
                    other => {
                        self.carry_out(at, other, &mut inputs);
                        None
                    }
                };
                let Some((topic, bytes)) = spread else { continue };
                for to in
                    self.nodes[at].links.iter().filter(|to| self.nodes[**to].peer.topics().contains(&topic))
                {
                    let (from, topic, bytes) = (NODE_IDS[at].clone().into(), topic.clone(), bytes.clone());
                    inputs.push_back((*to, Input::Gossip { message: GossipId(0), from, topic, bytes }));
                }
            }
        }
    }

    fn carry_out(&mut self, at: usize, output: Output, inputs: &mut VecDeque<(usize, Input)>) {
        match output {
            Output::Send { request, to, bytes } => {
                let (to, from) = (self.position(&to), NODE_IDS[at].clone().into());
                for output in self.handle(to, Input::Request { from, channel: ChannelId(0), bytes }) {
                    match output {
                        Output::Respond { bytes, .. } => {
                            inputs.push_back((at, Input::Response { request, result: Ok(bytes) }));
                        }
                        other => self.carry_out(to, other, inputs),
                    }
                }
            }
            Output::Closest { look_up, .. } => {
                let nodes = self.nodes[at].links.iter().map(|to| NODE_IDS[*to].clone().into()).collect();
                inputs.push_back((at, Input::Closest { look_up, nodes, place: 0 }));
            }
            Output::PutRecord { key, .. } => drop(self.nodes[at].recorded.insert(key)),
            _ => {}
        }
    }

    fn tend_series(&mut self, at: usize) {
        let now = self.now;
        let Node { withdrawals: Some(series), disk, .. } = &mut self.nodes[at] else { return };
        series.tend(now, disk);
        let (due, mut requests) = (series.take_due(), series.take_requests());
        for (tombstone, is_news) in due {
            let outputs = self.nodes[at].peer.apply_tombstone(now, &tombstone, is_news);
            self.persist(at, &outputs);
        }
        while let Some((request, to, bytes)) = requests.pop() {
            let to = self.position(&to);
            let Node { withdrawals, disk, asked, .. } = &mut self.nodes[to];
            *asked += 1;
            let body = withdrawals::Request::from_request(&bytes).unwrap();
            let result = withdrawals.as_mut().map_or(Err(Refusal::Malformed), |series| {
                series.respond(now, &NODE_IDS[at].clone().into(), &body, disk)
            });
            let Node { withdrawals: Some(series), disk, .. } = &mut self.nodes[at] else { return };
            series.answered(now, request, Some(&withdrawals::Request::response(result)), disk);
            requests.extend(series.take_requests());
        }
    }

    /// Wakes each node when it asks for that, for so many minutes.
    fn run(&mut self, minutes: u64) {
        let end = self.now.plus_ms(minutes * MINUTE_MS);
        for _ in 0..100_000 {
            let wake = |(at, node): (usize, &Node)| {
                let series = node.withdrawals.as_ref().and_then(Withdrawals::wake_at);
                Some((node.peer.wake_at().into_iter().chain(series).min()?, at))
            };
            let next = self.nodes.iter().enumerate().filter_map(wake).min();
            let Some((time, at)) = next.filter(|(time, _)| *time <= end) else {
                self.now = end;
                return;
            };
            self.now = self.now.max(time);
            self.tend_series(at);
            self.input(at, Input::Wake);
        }
        panic!("a node never rests");
    }

    fn host(&mut self, at: usize, lease: &Signed<Summary>) {
        let outputs = self.nodes[at].peer.host(self.now, lease);
        self.persist(at, &outputs);
    }

    fn withdraw(&mut self, at: usize, tombstones: &Tombstones) {
        let Node { withdrawals, disk, .. } = &mut self.nodes[at];
        withdrawals.as_mut().unwrap().take(self.now, tombstones, disk);
    }

    /// A stranger's gossip.
    fn tell(&mut self, at: usize, party: usize, item: &Item) {
        let from = NodeId::from_bytes(party.to_be_bytes().to_vec()).unwrap().into();
        self.handle(
            at,
            Input::Gossip { message: GossipId(0), from, topic: item.topic(), bytes: item.encode() },
        );
    }

    fn shows(&self, at: usize, view: &SecretKey) -> bool {
        self.nodes[at].shelf.summaries.contains_key(&view.public())
    }

    fn series_at(&self, at: usize) -> usize {
        self.nodes[at].withdrawals.as_ref().unwrap().count()
    }
}

static NODE_IDS: LazyLock<Vec<NodeId>> = LazyLock::new(|| (0..8).map(node_id).collect());

/// On which days a node that keeps no series shows a member, who withdraws at the standby on day 10 with so many tombstones. The
/// first hub ignores that, and offers each lease when it is due.
fn days_found(tombstones: usize) -> Vec<u64> {
    let (view, mut network) = (person(0), Network::new());
    let leases = Leases::try_from((0..30).map(|step| lease(&view, step)).collect::<Vec<_>>()).unwrap();
    let [hub, standby, other, plain] =
        [true, true, true, false].map(|is_new| network.add(is_new, Keeping::default()));
    network.link(standby, other);
    network.link(other, plain);
    if tombstones == 0 {
        network.link(hub, standby);
    }
    let mut found = Vec::new();
    for number in [0, 5, 9, 10, 16, 18, 45, 89, 90] {
        network.now = day(number);
        if number == 10 && tombstones > 0 {
            let all = Tombstones::sign(&view, day(10).unix_ms(), day(10), day(90));
            let some: Vec<_> = all.all().iter().take(tombstones).cloned().collect();
            network.withdraw(standby, &some.try_into().unwrap());
        }
        if number == 16 {
            // The standby loses everything but its catalogue, and the other node restarts.
            network.nodes[standby].withdrawals = None;
            let heads = network.nodes[other].disk.0.values().map(|(head, _)| *head).collect();
            network.nodes[other].withdrawals = Some(Withdrawals::new(heads, 0, network.now));
        }
        network.run(5);
        if let Some(lease) = leases.current(network.now) {
            network.host(hub, lease);
            if tombstones > 0 {
                network.tell(plain, 0, &Item::Summary(lease.clone()));
            }
        }
        network.run(5);
        assert_eq!(network.shows(hub, &view), number < 90, "the hub on day {number}");
        found.extend(network.shows(plain, &view).then_some(number));
    }
    assert!(network.nodes[plain].asked <= 1, "it refuses the request, and is not asked again");
    network.now = day(91);
    network.run(1);
    assert!(network.nodes[other].disk.0.is_empty());
    found
}

#[test]
fn a_member_is_found_for_ninety_days_and_only_a_series_of_tombstones_ends_that() {
    assert_eq!(days_found(0), [0, 5, 9, 10, 16, 18, 45, 89]);
    assert_eq!(days_found(1), [0, 5, 9, 18, 45, 89]);
    assert_eq!(days_found(usize::MAX), [0, 5, 9]);
}

#[test]
fn the_next_tombstone_replaces_the_one_before_and_reaches_a_node_without_series_by_gossip() {
    let (view, mut network) = (person(0), Network::new());
    let [new, plain] = [true, false].map(|is_new| network.add(is_new, Keeping::default()));
    network.link(new, plain);
    network.withdraw(new, &Tombstones::sign(&view, START.unix_ms(), START, day(90)));
    network.run(1);
    network.now = day(3);
    network.run(1);
    assert_eq!(network.nodes[new].gossiped.len(), 2);
    // The first tombstone has ended, and the plain node has been alone since day 3.
    network.now = day(8);
    network.tell(plain, 0, &Item::Summary(lease(&view, 2)));
    assert!(!network.shows(plain, &view));
}

#[test]
fn nodes_without_series_say_nothing_and_a_newcomer_is_offered_all() {
    let mut network = Network::new();
    let [a, b, late] = [true; 3].map(|is_new| network.add(is_new, Keeping::default()));
    network.link(a, b);
    network.run(30);
    assert_eq!(network.nodes[a].asked + network.nodes[b].asked, 0);
    for number in 0..40 {
        network.withdraw(a, &Tombstones::sign(&person(number), 1, network.now, day(9)));
    }
    network.run(1);
    network.link(b, late);
    network.run(1);
    assert_eq!([a, b, late].map(|at| network.series_at(at)), [40; 3]);
    assert_eq!(network.nodes[late].peer.ceiling(&person(39).public()), 1);
    let before = network.nodes[late].asked;
    network.run(10);
    assert_eq!(network.nodes[late].asked, before + 1, "one request while nothing differs");
}

#[test]
fn a_selective_node_keeps_only_the_series_that_it_awaits_and_is_not_offered_the_others_again() {
    let mut network = Network::new();
    let [hub, laptop] = [true; 2].map(|is_new| network.add(is_new, Keeping::default()));
    let series = network.nodes[laptop].withdrawals.as_mut().unwrap();
    series.set_selective(true);
    series.await_series(START, person(7).public());
    for number in 0..40 {
        network.withdraw(hub, &Tombstones::sign(&person(number), 1, network.now, day(9)));
    }
    network.link(hub, laptop);
    network.run(1);
    assert_eq!((network.series_at(laptop), network.nodes[laptop].disk.0.len()), (1, 1));
    assert_eq!(network.nodes[laptop].withdrawals.as_ref().unwrap().ceiling(&person(7).public()), 1);
    let before = network.nodes[laptop].asked;
    network.run(10);
    assert_eq!(network.nodes[laptop].asked, before + 1, "one request while nothing differs");
    network.nodes[laptop].withdrawals.as_mut().unwrap().set_selective(false);
    network.run(10);
    assert_eq!(network.series_at(laptop), 40, "a node that becomes a full replica gets the rest");
}

fn offer(
    series: &mut Withdrawals,
    disk: &mut Disk,
    party: u8,
    offered: Vec<Tombstones>,
) -> Result<withdrawals::Response, Refusal> {
    let from: Contact = NodeId::from_bytes(vec![party]).unwrap().into();
    series.respond(START, &from, &withdrawals::Request::Offer(offered), disk)
}

#[test]
fn a_series_that_is_cut_short_or_has_not_begun_replaces_no_longer_one() {
    let (view, mut network) = (person(0), Network::new());
    let at = network.add(true, Keeping::default());
    let Node { withdrawals: Some(series), disk, .. } = &mut network.nodes[at] else { unreachable!() };
    let signed = |ceiling: u64, days| Tombstones::sign(&view, START.unix_ms() + ceiling, START, day(days));
    let higher = signed(2, 90);
    let part = |range: std::ops::Range<usize>| Tombstones::try_from(higher.all()[range].to_vec()).unwrap();
    let offered = vec![signed(0, 30), signed(1, 90), part(1..higher.all().len()), part(0..1), signed(0, 90)];
    assert_eq!(offer(series, disk, 1, offered), Ok(withdrawals::Response::Taken));
    assert_eq!((series.ceiling(&view.public()), series.count(), disk.0.len()), (START.unix_ms() + 2, 2, 2));
    for (number, ceiling) in [(0, 2), (6, 2), (8, 1), (89, 1)] {
        network.now = day(number);
        network.run(1);
        assert_eq!(network.nodes[at].peer.ceiling(&view.public()), START.unix_ms() + ceiling, "day {number}");
    }
}

#[test]
fn a_flood_of_series_gives_way_to_other_parties_and_to_members() {
    let (mut series, mut disk) = (Withdrawals::new(Vec::new(), 0, START).with_room(6), Disk::default());
    let of = |people: std::ops::Range<usize>| {
        people.map(|n| Tombstones::sign(&person(n), 1, START, day(1))).collect::<Vec<_>>()
    };
    assert_eq!(
        offer(&mut series, &mut disk, 1, of(0..TOMBSTONE_SERIES_PER_OFFER + 1)),
        Err(Refusal::Malformed)
    );
    assert_eq!(offer(&mut series, &mut disk, 1, of(0..10)), Ok(withdrawals::Response::Full));
    assert_eq!(offer(&mut series, &mut disk, 2, of(20..22)), Ok(withdrawals::Response::Taken));
    series.take(START, &of(30..31)[0], &mut disk);
    assert_eq!(offer(&mut series, &mut disk, 1, of(10..20)), Ok(withdrawals::Response::Full));
    assert_eq!([20, 21, 30].map(|n| series.ceiling(&person(n).public())), [1; 3]);
    assert_eq!((series.count(), disk.0.len()), (6, 6));
}

#[test]
fn a_hub_places_its_members_within_a_keepers_rate_limit_and_again_for_the_next_day() {
    const MEMBERS: usize = 50;
    let mut network = Network::new();
    let hub = network.add(true, Keeping { replica: Some(Replica::None), ..Keeping::default() });
    let keeper = network.add(false, Keeping { replica: Some(Replica::Cells), ..Keeping::default() });
    (0..MEMBERS).for_each(|number| network.host(hub, &lease(&person(number), 0)));
    network.link(hub, keeper);
    network.run(60);
    let counts = |network: &Network, epoch: Epoch| -> Vec<usize> {
        let cells = network.nodes[keeper].peer.cells().filter(|(cell, _)| cell.epoch == epoch);
        cells.map(|(_, descriptor)| descriptor.count as usize).collect()
    };
    assert_eq!(counts(&network, Epoch::of(START)), [MEMBERS; 2]);
    let Node { peer, gossiped, recorded, .. } = &network.nodes[hub];
    assert_eq!([peer.summaries(), gossiped.len(), recorded.len()], [MEMBERS; 3]);
    assert!(gossiped[MEMBERS - 1].since_ms(gossiped[0]) >= 4_000, "gossip is paced");

    // A repeat changes nothing; a keeper that missed the change of keys gets everybody again.
    network.host(hub, &lease(&person(0), 0));
    network.now = day(2);
    network.run(60);
    assert_eq!(counts(&network, Epoch::of(day(2))), [MEMBERS; 2]);
    assert_eq!(network.nodes[hub].gossiped.len(), MEMBERS);

    network.now = day(3);
    network.run(60);
    (0..MEMBERS).for_each(|number| network.host(hub, &lease(&person(number), 1)));
    for _ in 0..7 {
        network.run(10);
        assert_eq!(
            network.nodes[keeper].peer.summaries(),
            MEMBERS,
            "no refusal costs a member the former lease"
        );
    }
    assert!(network.nodes[keeper].shelf.summaries.values().all(|lease| lease.body().issued() == day(3)));

    let outputs = network.nodes[hub].peer.stop_hosting(&person(0).public());
    network.persist(hub, &outputs);
    assert!(!network.shows(hub, &person(0)) && network.shows(hub, &person(1)));
}

#[test]
#[ignore = "signs and places 5,000 leases"]
fn long_five_thousand_members_with_eight_skills_are_placed_in_four_hours() {
    let mut network = Network::new();
    let hub = network.add(true, Keeping::default());
    let keeper = network.add(false, Keeping { replica: Some(Replica::Cells), ..Keeping::default() });
    for number in 0..5_000 {
        let skills: Vec<usize> = (0..8).map(|claim| claim * 25 + number / (claim + 1) % 25).collect();
        network.host(hub, &summary_of(&skills, &person(number), START.unix_ms() - 1000, START, LEASE_MAX_MS));
    }
    network.link(hub, keeper);
    network.run(240);
    let placed: u32 = network.nodes[keeper].peer.cells().map(|(_, descriptor)| descriptor.count).sum();
    assert_eq!(placed, 5_000 * 8 * 2);
    assert_eq!([network.nodes[hub].gossiped.len(), network.nodes[hub].recorded.len()], [5_000; 2]);
}

#[test]
fn a_hub_that_restarts_after_a_lease_ended_shows_the_next_one() {
    let (view, mut network) = (person(0), Network::new());
    let hub = network.add(true, Keeping::default());
    let identity =
        Identity { root: key(2, hub), view: key(3, hub), node: key(1, hub), node_id: node_id(hub) };
    let memory = Memory { items: vec![Item::Summary(lease(&view, 0))], ..Memory::default() };
    network.now = day(9);
    network.nodes[hub].peer = Peer::new(identity, [7; 32], memory, network.now);
    network.host(hub, &lease(&view, 3));
    network.input(hub, Input::Wake);
    assert!(network.shows(hub, &view));
}

#[test]
fn members_follow_a_cell_that_is_split() {
    let mut network = Network::new();
    let hub = network.add(true, Keeping::default());
    let keeping =
        Keeping { replica: Some(Replica::Cells), split_above: 8, merge_below: 2, ..Keeping::default() };
    let keeper = network.add(false, keeping);
    network.link(hub, keeper);
    (0..24).for_each(|number| network.host(hub, &lease(&person(number), 0)));
    network.run(60);
    assert!(network.nodes[keeper].peer.cells().any(|(cell, _)| cell.path.depth() > 0));
    assert_eq!(network.nodes[keeper].peer.summaries(), 24);
}

#[test]
fn a_full_node_keeps_a_share_for_hubs_and_a_hub_keeps_all_its_members() {
    const ROOM: usize = 80;
    let mut network = Network::new();
    let keeping = Keeping { replica: Some(Replica::Full), summaries_max: ROOM, ..Keeping::default() };
    let [unmarked, other, hub] = [true; 3].map(|is_new| network.add(is_new, keeping));
    let plain = |number| Item::Summary(summary(&person(number), START.unix_ms(), START, DAY_MS));
    // One party brings 40 people, and then 100 parties bring one each.
    for number in 0..40 {
        let lease = lease(&person(number), 0);
        network.tell(unmarked, 0, &plain(number));
        [other, hub].into_iter().for_each(|at| network.tell(at, 0, &Item::Summary(lease.clone())));
        network.host(hub, &lease);
    }
    for number in 100..200 {
        let item = plain(number);
        [unmarked, other, hub].into_iter().for_each(|at| network.tell(at, number, &item));
    }
    let shown = |network: &Network, at, people: std::ops::Range<usize>| {
        people.filter(|n| network.shows(at, &person(*n))).count()
    };
    assert_eq!([unmarked, other, hub].map(|at| shown(&network, at, 0..40)), [1, ROOM / HOSTED_PART, 40]);
    // A second hub gets half of that share, and nothing of the others' room.
    (40..80).for_each(|number| network.tell(other, 1, &Item::Summary(lease(&person(number), 0))));
    assert_eq!([0..40, 40..80, 100..200].map(|people| shown(&network, other, people)), [5, 5, 70]);
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 64, rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn a_changed_offer_or_any_frame_withdraws_nobody(at in any::<prop::sample::Index>(), flip in 1..=255_u8, frame in prop::collection::vec(any::<u8>(), 0..40)) {
        let (mut series, mut disk) = (Withdrawals::new(Vec::new(), 0, START), Disk::default());
        let mut bytes = withdrawals::Request::Offer(vec![Tombstones::sign(&person(0), 1, START, day(9))]).to_request();
        let at = at.index(bytes.len());
        bytes[at] ^= flip;
        let changed = withdrawals::Request::from_request(&bytes);
        let compare = withdrawals::Request::Compare(Frame::new([&[0x61], frame.as_slice()].concat()).unwrap());
        for request in changed.into_iter().chain([compare]) {
            let _ = series.respond(START, &node_id(0).into(), &request, &mut disk);
        }
        prop_assert_eq!(series.count(), 0);
    }
}
