//! A network so large that no node keeps two shards, in virtual time. Real peers search and answer; the DHT is a function.

use std::{collections::BTreeMap, sync::LazyLock};

use knackmesh_protocol::{
    credential::{Credential, Known, TrustList},
    id::{Id, NodeId},
    key::{PublicKey, SecretKey},
    message::{Item, Replica},
    peer::{
        ChannelId, Command, CommandId, Contact, Identity, Index, Input, Keeping, Lent, Memory, Nominated,
        Outcome, Output, Peer, Reply, Specification, Wallet,
    },
    query::Query,
    ranking::{self, Ranker},
    request::{Request, TypedRequest},
    retrieval::{GetSummaries, Rank, Ranking},
    signed::Signed,
    skill::SkillId,
    summary::Summary,
    time::Timestamp,
    vocabulary::Vocabulary,
};

pub const NOW: Timestamp = Timestamp::from_unix_ms(1_790_000_000_000);
pub static VOCABULARY: LazyLock<Vocabulary> = LazyLock::new(Vocabulary::standard);
const ROUND_TRIP_MS: u64 = 60;

/// How a node treats a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Conduct {
    Honest,
    /// Answers after a second and a half.
    Slow,
    /// Says that its shard is empty.
    Hides,
    /// Offers the network's `bait` at the highest score.
    Baits(Delivery),
    /// Offers the true best, and delivers them with broken signatures.
    Corrupts,
}

/// What a liar does when its offers are fetched.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Delivery {
    Prompt,
    Never,
}

#[derive(Default)]
pub struct Held(pub BTreeMap<PublicKey, Signed<Summary>>);

impl Index for Held {
    fn nominate(&self, query: &Query, limit: usize, now: Timestamp) -> Nominated {
        let ranker = Ranker::new(query, &VOCABULARY, now);
        let mut matching = Vec::new();
        for summary in self.0.values() {
            let stated = ranking::stated_for_anyone(summary.body());
            if ranking::matches(query, summary.body(), &stated, &VOCABULARY) {
                matching.push((-ranker.points(summary.body(), &stated), summary));
            }
        }
        matching.sort_by_key(|(points, _)| *points);
        Nominated::among(matching.into_iter().map(|(_, summary)| summary), limit)
    }

    fn summary(&self, view: &PublicKey) -> Option<Signed<Summary>> {
        self.0.get(view).cloned()
    }
}

impl Wallet for Held {
    fn credential(&self, _: &Id) -> Option<Credential> {
        None
    }
}

pub struct Machine {
    pub peer: Peer,
    held: Held,
}

impl Machine {
    pub fn new(replica: Replica, summaries: Vec<Signed<Summary>>) -> Machine {
        let key = |seed| SecretKey::from_seed([seed; 32]);
        let identity =
            Identity { root: key(1), view: key(2), node: key(3), node_id: NodeId::of(&key(3).public()) };
        let memory =
            Memory { items: summaries.iter().cloned().map(Item::Summary).collect(), ..Memory::default() };
        let keeping = Keeping { replica: Some(replica), ..Keeping::default() };
        let held = Held(summaries.into_iter().map(|summary| (summary.body().view(), summary)).collect());
        Machine { peer: Peer::new(identity, [7; 32], memory, NOW).keeping(keeping), held }
    }

    pub fn handle(&mut self, now: Timestamp, input: Input) -> Vec<Output> {
        let (trust, known) = (TrustList::default(), Known::new());
        let (index, wallet) = (&self.held, &self.held);
        self.peer.handle(
            now,
            input,
            &Lent { index, wallet, trust: &trust, known: &known, vocabulary: &VOCABULARY },
        )
    }

    pub fn answer(&mut self, bytes: Vec<u8>) -> Vec<u8> {
        let from = Contact::from(NodeId::from_bytes(vec![0]).unwrap());
        let outputs = self.handle(NOW, Input::Request { from, channel: ChannelId(0), bytes });
        let response = |output| if let Output::Respond { bytes, .. } = output { Some(bytes) } else { None };
        outputs.into_iter().find_map(response).unwrap()
    }
}

/// What a search found and cost.
pub struct Searched {
    pub outcome: Outcome,
    pub cards: Vec<Signed<Summary>>,
    /// Of all requests and responses, late ones included.
    pub bytes: usize,
    /// Whole lookups, and narrow ones.
    pub look_ups: [usize; 2],
}

pub struct Network<'a> {
    people: &'a [Signed<Summary>],
    /// The conduct of a node, by a random number of its own.
    pub conduct: Box<dyn Fn(u64) -> Conduct>,
    pub bait: Vec<Signed<Summary>>,
    pub look_up_ms: u64,
    /// Whether narrow lookups find anybody.
    pub finds_few: bool,
    searcher: Machine,
    /// One peer stands for all replicas of a shard.
    shards: BTreeMap<SkillId, Machine>,
    kept: BTreeMap<NodeId, SkillId>,
    /// The current search's rankings by shard and length, so that each is computed once.
    rankings: BTreeMap<(SkillId, u16), Vec<u8>>,
    now: Timestamp,
}

impl<'a> Network<'a> {
    pub fn new(people: &'a [Signed<Summary>], conduct: impl Fn(u64) -> Conduct + 'static) -> Self {
        Network {
            people,
            conduct: Box::new(conduct),
            bait: Vec::new(),
            look_up_ms: 100,
            finds_few: true,
            searcher: Machine::new(Replica::None, Vec::new()),
            shards: BTreeMap::new(),
            kept: BTreeMap::new(),
            rankings: BTreeMap::new(),
            now: NOW,
        }
    }

    /// Searches with a deadline of five seconds.
    pub fn search(&mut self, query: &Query, top: usize) -> Searched {
        self.rankings.clear();
        self.searcher.peer.trace_search(CommandId(1), None);
        let command = Command::Search(Specification::leads_only(query.clone(), top, 5000));
        let mut queue = BTreeMap::from([((self.now, 0), Input::Command(CommandId(1), command))]);
        let (mut bytes, mut serial, mut look_ups) = (0, 0, [0, 0]);
        loop {
            let next = queue.first_key_value().map(|((at, _), _)| *at);
            let input;
            (self.now, input) =
                match self.searcher.peer.wake_at().filter(|at| next.is_none_or(|next| *at < next)) {
                    Some(at) => {
                        assert!(at > self.now, "the peer asks to be woken in the past");
                        (at, Input::Wake)
                    }
                    None => queue.pop_first().map(|((at, _), input)| (at, input)).unwrap(),
                };
            for output in self.searcher.handle(self.now, input) {
                let (after_ms, input) = match output {
                    Output::Reply(_, Reply::Found(outcome)) => {
                        let cards = self.searcher.peer.take_trace(CommandId(1)).cards;
                        return Searched { outcome: *outcome.unwrap(), cards, bytes, look_ups };
                    }
                    Output::Closest { look_up, key, .. } => {
                        let node =
                            |n| NodeId::from_bytes(Id::of(&[&key[..], &[n]].concat()).0.to_vec()).unwrap();
                        let wanted = self.searcher.peer.nodes_wanted(look_up);
                        look_ups[usize::from(wanted.is_some())] += 1;
                        let count = wanted.map_or(4, |few| few.get() as u8 * u8::from(self.finds_few));
                        let nodes = (0..count).map(|n| Contact::from(node(n))).collect();
                        (self.look_up_ms, Input::Closest { look_up, nodes, place: 4 })
                    }
                    Output::Send { request, to, bytes: sent } => {
                        bytes += sent.len();
                        let Some((after_ms, response)) = self.respond(&to, sent) else { continue };
                        bytes += response.len();
                        (after_ms, Input::Response { request, result: Ok(response) })
                    }
                    _ => continue,
                };
                serial += 1;
                queue.insert((self.now.plus_ms(after_ms), serial), input);
            }
        }
    }

    /// A node's response and how long it takes, if it gives one. Liars are the quickest.
    fn respond(&mut self, node: &NodeId, request: Vec<u8>) -> Option<(u64, Vec<u8>)> {
        let conduct = (self.conduct)(u64::from_be_bytes(*node.as_bytes().first_chunk().unwrap()));
        let rank = Rank::from_request(&request);
        let cell = match Request::decode(&request) {
            Ok(Request::Find { cell, .. }) => cell.map(|cell| *cell),
            _ => rank.as_ref().map(|rank| rank.cell.clone()),
        };
        self.kept.extend(cell.map(|cell| (node.clone(), cell.skill)));
        let skill = &self.kept[node];
        let shard = self.shards.entry(skill.clone()).or_insert_with(|| {
            let holders =
                self.people.iter().filter(|summary| summary.body().content().claim(skill).is_some());
            Machine::new(Replica::Full, holders.cloned().collect())
        });
        let truth = match &rank {
            Some(rank) => {
                let ranking = self.rankings.entry((skill.clone(), rank.limit));
                ranking.or_insert_with(|| shard.answer(request.clone())).clone()
            }
            None => shard.answer(request.clone()),
        };
        let lie = match (conduct, rank) {
            (Conduct::Honest, _) => return Some((ROUND_TRIP_MS, truth)),
            (Conduct::Slow, _) => return Some((1500, truth)),
            (Conduct::Hides, _) => Rank::response(Ok(Ranking::default())),
            (Conduct::Baits(_), Some(_)) => {
                let entries: Vec<_> =
                    self.bait.iter().map(|summary| (summary.id(), u32::MAX, true)).collect();
                let ranking = Ranking { best: super::recoded(&entries), ..Ranking::default() };
                Rank::response(Ok(ranking))
            }
            (Conduct::Baits(Delivery::Never), None) => return None,
            (Conduct::Baits(Delivery::Prompt), None) => {
                Machine::new(Replica::Full, self.bait.clone()).answer(request)
            }
            (Conduct::Corrupts, Some(_)) => truth,
            (Conduct::Corrupts, None) => {
                let mut summaries = GetSummaries::read_response(&truth).unwrap();
                summaries.iter_mut().for_each(|envelope| *envelope.0.last_mut().unwrap() ^= 1);
                GetSummaries::response(Ok(summaries))
            }
        };
        Some((1, lie))
    }
}
