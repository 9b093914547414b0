//! One home restored from a copy, alive twice, or with a wrong clock: what its holder did last is what others hold.

use std::{collections::VecDeque, sync::LazyLock};

use knackmesh_protocol::{
    consent::Present,
    credential::{Known, TrustList},
    id::NodeId,
    key::SecretKey,
    limits::{CLOCK_SKEW_MAX_MS, RECONCILE_EVERY_MS},
    message::{Acknowledgement, Response},
    peer::{
        Change, ChannelId, Command, CommandId, GossipId, Identity, Input, Lent, Memory, Output, Peer, Reply,
        RequestId, Verdict, Withdrawn,
    },
    request::Request,
    signed::Signed,
    skill::SkillId,
    summary::{Content, Terms},
    time::Timestamp,
    vocabulary::Vocabulary,
};

use crate::shelf::Shelf;

const MINUTE_MS: u64 = 60_000;
const HOUR_MS: u64 = 60 * MINUTE_MS;
const DAY_MS: u64 = 24 * HOUR_MS;

static VOCABULARY: LazyLock<Vocabulary> = LazyLock::new(Vocabulary::sample);

struct Node {
    identity: Identity,
    peer: Peer,
    shelf: Shelf,
    /// By how much its clock is ahead, in milliseconds.
    ahead_ms: i64,
    connected: Vec<usize>,
    /// Acknowledges withdrawals whatever it holds.
    is_hasty: bool,
    reply: Option<Reply>,
}

/// Nodes that hear each other at once.
struct Network {
    now: Timestamp,
    nodes: Vec<Node>,
    inputs: VecDeque<(usize, Input)>,
    /// Who sent which request, by channel.
    asked: Vec<(usize, RequestId)>,
    /// Who brought which gossip message.
    gossip: Vec<(usize, String, Vec<u8>)>,
}

fn identity(of: u8) -> Identity {
    let node = SecretKey::from_seed([of ^ 0x80; 32]);
    Identity {
        root: SecretKey::from_seed([of; 32]),
        view: SecretKey::from_seed([of ^ 0x40; 32]),
        node_id: NodeId::of(&node.public()),
        node,
    }
}

const HOLDER: usize = 0;
const OTHER: usize = 1;

impl Network {
    /// The holder and another node, connected.
    fn new() -> Self {
        let now = "2026-11-23T17:00:00Z".parse().unwrap();
        let mut network = Network {
            now,
            nodes: Vec::new(),
            inputs: VecDeque::new(),
            asked: Vec::new(),
            gossip: Vec::new(),
        };
        network.start(1, Memory::default(), 0);
        network.start(2, Memory::default(), 0);
        network.connect(HOLDER, OTHER);
        network
    }

    /// Starts a node; its number.
    fn start(&mut self, of: u8, memory: Memory, ahead_ms: i64) -> usize {
        let mut shelf = Shelf::default();
        memory.items.iter().for_each(|item| shelf.keep(&Change::Keep(item.clone())));
        shelf.memory = memory.clone();
        let identity = identity(of);
        let now = self.now.unix_ms().checked_add_signed(ahead_ms).unwrap();
        let peer = Peer::new(identity.clone(), [of; 32], memory, Timestamp::from_unix_ms(now));
        let connected = Vec::new();
        self.nodes.push(Node { identity, peer, shelf, ahead_ms, connected, is_hasty: false, reply: None });
        self.nodes.len() - 1
    }

    fn connect(&mut self, one: usize, other: usize) {
        self.join(one, other);
        self.settle();
    }

    /// Connects two nodes that have not exchanged a word yet.
    fn join(&mut self, one: usize, other: usize) {
        for (one, other) in [(one, other), (other, one)] {
            self.nodes[one].connected.push(other);
            self.inputs.push_back((one, Input::Connected(self.nodes[other].identity.node_id.clone())));
        }
    }

    /// Ends a node's connections.
    fn leave(&mut self, node: usize) {
        for other in std::mem::take(&mut self.nodes[node].connected) {
            self.nodes[other].connected.retain(|is| *is != node);
            let ids = [node, other].map(|n| self.nodes[n].identity.node_id.clone());
            let [id, others] = ids;
            self.inputs.push_back((other, Input::Disconnected(id)));
            self.inputs.push_back((node, Input::Disconnected(others)));
        }
        self.settle();
    }

    /// Starts the holder's home again as it was when it was copied.
    fn restore(&mut self, memory: Memory) {
        self.replace(memory);
        self.connect(HOLDER, OTHER);
    }

    /// The same, not connected yet.
    fn replace(&mut self, memory: Memory) {
        self.leave(HOLDER);
        let ahead_ms = self.nodes[HOLDER].ahead_ms;
        let node = self.start(1, memory, ahead_ms);
        self.nodes.swap_remove(HOLDER);
        assert_eq!(node, self.nodes.len(), "the last takes the place of the first");
    }

    fn memory(&self) -> Memory {
        self.nodes[HOLDER].shelf.memory.clone()
    }

    fn settle(&mut self) {
        while let Some((at, input)) = self.inputs.pop_front() {
            let node = &mut self.nodes[at];
            let now = Timestamp::from_unix_ms(self.now.unix_ms().checked_add_signed(node.ahead_ms).unwrap());
            let lent = Lent {
                index: &node.shelf,
                wallet: &node.shelf,
                trust: &TrustList::default(),
                known: &Known::new(),
                vocabulary: &VOCABULARY,
            };
            let hasty = match &input {
                Input::Request { bytes, .. } if node.is_hasty => hasty_answer(node, bytes, now),
                _ => None,
            };
            for output in node.peer.handle(now, input, &lent) {
                self.carry_out(at, output, hasty.as_ref());
            }
        }
    }

    fn carry_out(&mut self, at: usize, output: Output, hasty: Option<&Response>) {
        let from = self.nodes[at].identity.node_id.clone();
        match output {
            Output::Persist(change) => self.nodes[at].shelf.keep(&change),
            Output::Reply(_, reply) => self.nodes[at].reply = Some(reply),
            Output::Gossip { topic, bytes } => self.spread(at, at, &topic, &bytes),
            Output::Verdict(message, Verdict::Accept) => {
                let (by, topic, bytes) = self.gossip[usize::try_from(message.0).unwrap()].clone();
                self.spread(at, by, &topic, &bytes);
            }
            Output::Send { request, to, bytes } => {
                let connected = self.nodes[at].connected.iter();
                let to = connected.copied().find(|other| self.nodes[*other].identity.node_id == to);
                self.inputs.push_back(match to {
                    Some(to) => {
                        self.asked.push((at, request));
                        let channel = ChannelId(self.asked.len() as u64 - 1);
                        (to, Input::Request { from: from.into(), channel, bytes })
                    }
                    None => {
                        let result = Err(knackmesh_protocol::peer::Failure::Unreachable);
                        (at, Input::Response { request, result })
                    }
                });
            }
            Output::Respond { channel, bytes } => {
                let (asked, request) = self.asked[usize::try_from(channel.0).unwrap()];
                let bytes = hasty.map_or(bytes, Response::encode);
                self.inputs.push_back((asked, Input::Response { request, result: Ok(bytes) }));
            }
            Output::Closest { look_up, .. } => {
                self.inputs.push_back((at, Input::Closest { look_up, nodes: Vec::new(), place: 0 }));
            }
            Output::Verdict(..)
            | Output::AnswerLog { .. }
            | Output::Obtain { .. }
            | Output::Subscribe { .. }
            | Output::PutRecord { .. }
            | Output::KeepRecord { .. } => {}
        }
    }

    fn spread(&mut self, at: usize, by: usize, topic: &str, bytes: &[u8]) {
        for to in self.nodes[at].connected.iter().copied().filter(|to| *to != by) {
            self.gossip.push((at, topic.to_owned(), bytes.to_vec()));
            let message = GossipId(self.gossip.len() as u64 - 1);
            let from = self.nodes[at].identity.node_id.clone().into();
            let (topic, bytes) = (topic.to_owned(), bytes.to_vec());
            self.inputs.push_back((to, Input::Gossip { message, from, topic, bytes }));
        }
    }

    /// Time passes, second by second.
    fn pass(&mut self, ms: u64) {
        for _ in 0..ms.div_ceil(1_000) {
            self.now = self.now.plus_ms(1_000);
            self.inputs.extend((0..self.nodes.len()).map(|node| (node, Input::Wake)));
            self.settle();
        }
    }

    fn command(&mut self, node: usize, command: Command) -> Reply {
        self.inputs.push_back((node, Input::Command(CommandId(0), command)));
        self.settle();
        self.nodes[node].reply.take().unwrap()
    }

    fn publish(&mut self, node: usize) {
        let skill: SkillId = "urn:knackmesh:onet:43232402:rust".parse().unwrap();
        let claims = [(skill, 3_u8.try_into().unwrap())];
        let view = &self.nodes[node].identity.view;
        let (content, openings) = Content::draft(&[], &claims, Terms::default(), &VOCABULARY, view).unwrap();
        let publish = Command::Publish { content, openings, present: Present::Ask, lease_ms: DAY_MS };
        assert!(matches!(self.command(node, publish), Reply::Published(Ok(_))));
    }

    fn withdraw(&mut self, node: usize) -> Withdrawn {
        match self.command(node, Command::Withdraw) {
            Reply::Withdrawn(withdrawn) => withdrawn,
            other => panic!("{other:?}"),
        }
    }

    /// Whether the other node shows the holder.
    fn is_shown(&self) -> bool {
        let view = self.nodes[HOLDER].identity.view.public();
        self.nodes[OTHER].peer.held().any(|(held, ..)| held == view)
    }

    fn is_published(&self, node: usize) -> bool {
        self.nodes[node].peer.publication().is_some()
    }
}

/// What a node answers that does not look whether it holds anything newer.
fn hasty_answer(node: &Node, bytes: &[u8], at: Timestamp) -> Option<Response> {
    let Ok(Request::Withdraw(tombstone)) = Request::decode(bytes) else { return None };
    let word = Acknowledgement { node: node.identity.node.public(), tombstone: tombstone.id(), at };
    Some(Response::Deleted(Signed::sign(word, &node.identity.node)))
}

#[track_caller]
fn assert_clean(withdrawn: &Withdrawn, network: &Network) {
    assert_eq!((withdrawn.asked, withdrawn.acknowledgements.len(), withdrawn.refused), (1, 1, 0));
    assert!(!network.is_shown() && !network.is_published(HOLDER));
}

#[test]
fn a_home_restored_from_an_older_copy_withdraws_what_it_forgot() {
    let mut network = Network::new();
    network.publish(HOLDER);
    let copy = network.memory();
    network.pass(MINUTE_MS);
    network.publish(HOLDER);
    network.restore(copy);
    assert!(network.is_shown());
    let elsewhere = network.nodes[HOLDER].peer.published_elsewhere();
    assert_eq!(elsewhere, Some(network.now.plus_ms(DAY_MS)), "what the home no longer knows is said");
    let withdrawn = network.withdraw(HOLDER);
    assert_clean(&withdrawn, &network);
    assert_eq!(network.nodes[HOLDER].peer.published_elsewhere(), None);
}

#[test]
fn a_home_that_remembers_no_publication_withdraws_it() {
    let mut network = Network::new();
    network.publish(HOLDER);
    network.restore(Memory::default());
    let withdrawn = network.withdraw(HOLDER);
    assert!(!withdrawn.was_published);
    assert_clean(&withdrawn, &network);
    // It does not come back with what the other node would otherwise take.
    network.pass(RECONCILE_EVERY_MS);
    assert!(!network.is_shown());
}

#[test]
fn a_clock_that_is_ahead_withdraws_all_the_same() {
    for ahead_ms in [3 * MINUTE_MS, 5 * MINUTE_MS, 2 * DAY_MS] {
        let mut network = Network::new();
        network.publish(HOLDER);
        let memory = network.memory();
        network.nodes[HOLDER].ahead_ms = ahead_ms.try_into().unwrap();
        network.restore(memory.clone());
        network.pass(10_000);
        let clock = network.nodes[HOLDER].peer.clock_difference().unwrap();
        assert!(clock.is_wrong() && clock.ahead_ms.unsigned_abs().abs_diff(ahead_ms) <= 30_000, "{clock:?}");
        let withdrawn = network.withdraw(HOLDER);
        assert_clean(&withdrawn, &network);

        // Withdrawn while nobody was there to tell the time.
        network.nodes[HOLDER].ahead_ms = 0;
        network.restore(memory);
        network.pass(MINUTE_MS * 5);
        network.publish(HOLDER);
        assert!(network.is_shown());
        network.leave(HOLDER);
        network.nodes[HOLDER].ahead_ms = ahead_ms.try_into().unwrap();
        network.withdraw(HOLDER);
        network.connect(HOLDER, OTHER);
        network.pass(10_000);
        assert!(!network.is_shown(), "{ahead_ms} ms ahead");
    }
}

#[test]
fn a_withdrawal_is_confirmed_when_the_other_clock_is_learnt_after_it_was_sent() {
    for is_refused_first in [false, true] {
        let mut network = Network::new();
        network.publish(HOLDER);
        network.leave(HOLDER);
        network.nodes[HOLDER].ahead_ms = (5 * MINUTE_MS).try_into().unwrap();
        network.join(HOLDER, OTHER);
        let connected = network.inputs.pop_back().unwrap();
        network.inputs.push_back((HOLDER, Input::Command(CommandId(0), Command::Withdraw)));
        if is_refused_first {
            network.settle();
        }
        network.inputs.push_back(connected);
        network.settle();
        let Some(Reply::Withdrawn(withdrawn)) = network.nodes[HOLDER].reply.take() else {
            panic!("no reply")
        };
        assert_clean(&withdrawn, &network);
    }
}

#[test]
fn of_a_home_that_is_alive_twice_the_last_word_counts() {
    let mut network = Network::new();
    network.publish(HOLDER);
    let copy = network.memory();
    let twin = network.start(1, copy, 0);
    network.connect(twin, OTHER);
    assert!(network.is_published(HOLDER) && network.is_published(twin));
    network.pass(1_000);
    // The first withdraws: the second steps back.
    let withdrawn = network.withdraw(HOLDER);
    assert_clean(&withdrawn, &network);
    network.pass(10_000);
    assert!(!network.is_published(twin) && !network.is_shown());
    // The second publishes: so it is.
    network.publish(twin);
    network.pass(10_000);
    assert!(network.is_shown() && network.is_published(twin) && !network.is_published(HOLDER));
    // The first publishes: the second steps back.
    network.publish(HOLDER);
    network.pass(10_000);
    assert!(network.is_shown() && network.is_published(HOLDER) && !network.is_published(twin));
}

#[test]
fn an_old_copy_is_not_locked_out_by_its_own_newer_withdrawal() {
    let mut network = Network::new();
    let copy = network.memory();
    network.publish(HOLDER);
    network.pass(1_000);
    network.withdraw(HOLDER);
    network.pass(1_000);
    // Published before the home hears of the withdrawal, which covers some minutes that had not come yet.
    network.leave(HOLDER);
    let restored = network.start(1, copy, 0);
    network.publish(restored);
    network.connect(restored, OTHER);
    network.pass(10_000);
    assert!(network.is_shown() && network.is_published(restored));
}

#[test]
fn what_is_far_ahead_of_the_clock_is_withdrawn_too() {
    for is_hasty in [false, true] {
        let mut network = Network::new();
        network.nodes[OTHER].is_hasty = is_hasty;
        let copy = network.memory();
        // Sequences only grow, also after a clock was a year ahead once.
        let last_sequence = network.now.plus_ms(365 * DAY_MS).unix_ms();
        network.restore(Memory { last_sequence, ..copy.clone() });
        network.publish(HOLDER);
        assert!(network.is_shown());
        // Withdrawn before the two have compared what they hold. The comparison shows what a hasty node still has.
        network.replace(copy);
        network.join(HOLDER, OTHER);
        let withdrawn = network.withdraw(HOLDER);
        assert_clean(&withdrawn, &network);
    }
}

#[test]
fn a_clock_set_back_stops_nothing() {
    let mut network = Network::new();
    network.pass(MINUTE_MS);
    for node in &mut network.nodes {
        node.ahead_ms = -i64::try_from(DAY_MS).unwrap();
    }
    network.pass(1_000);
    let earlier = network.now.minus_ms(DAY_MS);
    for node in &network.nodes {
        let wakes = node.peer.wake_at().unwrap();
        assert!(wakes.since_ms(earlier) <= RECONCILE_EVERY_MS, "{wakes}");
    }
    network.publish(HOLDER);
    assert!(network.is_shown());
    assert_clean(&network.withdraw(HOLDER), &network);
}

#[test]
fn what_was_published_by_a_clock_ahead_is_found_once_it_is_right() {
    let mut network = Network::new();
    network.leave(HOLDER);
    network.nodes[HOLDER].ahead_ms = DAY_MS.try_into().unwrap();
    network.publish(HOLDER);
    network.connect(HOLDER, OTHER);
    network.pass(10_000);
    assert!(!network.is_shown());
    network.nodes[HOLDER].ahead_ms = 0;
    network.pass(10_000);
    assert!(network.is_shown());
    assert_clean(&network.withdraw(HOLDER), &network);
}

#[test]
fn a_clock_is_right_within_what_others_allow() {
    let mut network = Network::new();
    network.nodes[HOLDER].ahead_ms = i64::try_from(CLOCK_SKEW_MAX_MS).unwrap() - 40_000;
    network.pass(RECONCILE_EVERY_MS);
    let clock = network.nodes[HOLDER].peer.clock_difference().unwrap();
    assert!(!clock.is_wrong() && clock.ahead_ms > 60_000 && clock.nodes == 1, "{clock:?}");
}
