//! The peers of a run with index hubs, and the requests between them.

use std::{
    collections::{BTreeMap, BTreeSet},
    rc::Rc,
};

use knackmesh_protocol::{
    credential::{Known, TrustList},
    hub::request,
    id::NodeId,
    inquiry::Undertaking,
    key::PublicKey,
    limits::{INDEX_REFRESH_MS, LEADS_MAX},
    message::{Envelope, Replica, Response},
    peer::{
        ChannelId, Command, CommandId, Contact, Failure, Identity, IndexRole, IndexService, IndexSource,
        Input, Keeping, Lent, Output, Peer, Reply, RequestId, Specification,
    },
    query::Query,
    request::Request,
    signed::Signed,
    summary::Summary,
    time::Timestamp,
    vocabulary::Vocabulary,
};

use super::Settings;
use crate::{
    attacks::censor::is_censored,
    index::Store,
    messages::Memo,
    population::{Purse, identity},
    scenario::START,
    streams::{bytes, stream},
    traffic::Count,
    wheel::Wheel,
};

const LATENCY_MS: u64 = 30;
/// Until a request to a node that is down fails.
const DIAL_MS: u64 = 5000;
const DEADLINE_MS: u64 = 10_000;
const SEARCH: &str = "search";
const INDEXING: &str = "indexing";

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    Index,
    Liar,
    Hub,
    Flooder,
    Laptop,
}

impl Kind {
    pub fn is_index(self) -> bool {
        matches!(self, Kind::Index | Kind::Liar)
    }
}

#[derive(Default)]
pub(super) struct Answer {
    pub views: BTreeSet<PublicKey>,
    pub is_complete: bool,
    /// When it came, if it did.
    pub at_ms: Option<u64>,
}

struct Node {
    kind: Kind,
    identity: Identity,
    store: Store,
    peer: Option<Peer>,
    /// Its positions in the feeds, as last stored.
    sources: Vec<(NodeId, IndexSource)>,
    wake_ms: Option<u64>,
    /// Counts its starts, so that no response reaches a later peer.
    life: u32,
}

/// Who waits for a response: the node, its life, and its request.
type Caller = (usize, u32, RequestId);

enum Event {
    Wake(usize),
    Request(Caller, usize, Vec<u8>),
    Response(Caller, Result<Vec<u8>, Failure>),
    /// Every node reads the DHT's provider record.
    Lookup,
}

pub(super) struct Network {
    settings: Settings,
    vocabulary: Rc<Vocabulary>,
    nodes: Vec<Node>,
    numbers: BTreeMap<NodeId, usize>,
    events: Wheel<Event>,
    now_ms: u64,
    /// Numbers channels and commands.
    last_id: u64,
    /// With the kind of traffic that the response counts as.
    callers: BTreeMap<ChannelId, (Caller, &'static str)>,
    answers: BTreeMap<CommandId, Answer>,
    /// Search requests of laptops.
    pub requests: usize,
    /// Inputs that peers have handled.
    pub inputs: u64,
    /// Messages sent, by kind.
    pub traffic: BTreeMap<&'static str, Count>,
    /// The time, sender and size of every message.
    pub trace: blake3::Hasher,
}

fn traffic_kind(request: &[u8]) -> &'static str {
    if matches!(Request::decode(request), Ok(Request::Find { .. })) { SEARCH } else { INDEXING }
}

fn view_of(Envelope(summary): &Envelope) -> Option<PublicKey> {
    Signed::<Summary>::decode(summary).ok().map(|summary| summary.body().view())
}

fn censored(bytes: Vec<u8>) -> Vec<u8> {
    let Ok(Response::Leads(mut leads)) = Response::decode(&bytes) else { return bytes };
    leads.summaries.retain(|summary| view_of(summary).is_some_and(|view| !is_censored(&view)));
    leads.matched = u32::try_from(leads.summaries.len()).unwrap_or(u32::MAX);
    Response::Leads(leads).encode()
}

impl Network {
    pub fn new(settings: &Settings, vocabulary: Rc<Vocabulary>) -> Self {
        let kinds = [
            (Kind::Liar, settings.liars.min(settings.index_hubs)),
            (Kind::Index, settings.index_hubs.saturating_sub(settings.liars)),
            (Kind::Hub, settings.hubs),
            (Kind::Flooder, settings.flooders),
            (Kind::Laptop, settings.laptops),
        ];
        let memo = Rc::<Memo>::default();
        let node = |(kind, number)| Node {
            kind,
            identity: identity(!settings.seed, number),
            store: Store::new(vocabulary.clone(), START).reading(memo.clone()),
            peer: None,
            sources: Vec::new(),
            wake_ms: None,
            life: 0,
        };
        let kinds = kinds.into_iter().flat_map(|(kind, count)| (0..count).map(move |_| kind));
        let nodes: Vec<Node> = kinds.zip(0..).map(node).collect();
        let mut network = Network {
            settings: settings.clone(),
            numbers: nodes.iter().map(|node| node.identity.node_id.clone()).zip(0..).collect(),
            vocabulary,
            nodes,
            events: Wheel::default(),
            now_ms: 0,
            last_id: 0,
            callers: BTreeMap::new(),
            answers: BTreeMap::new(),
            requests: 0,
            inputs: 0,
            traffic: BTreeMap::new(),
            trace: blake3::Hasher::new(),
        };
        (0..network.nodes.len()).for_each(|node| network.start(node));
        network.events.push(INDEX_REFRESH_MS, Event::Lookup);
        network
    }

    pub fn now(&self) -> Timestamp {
        START.plus_ms(self.now_ms)
    }

    pub fn id(&self, node: usize) -> &NodeId {
        &self.nodes[node].identity.node_id
    }

    pub fn nodes_of(&self, is_it: impl Fn(Kind) -> bool) -> Vec<usize> {
        (0..self.nodes.len()).filter(|node| is_it(self.nodes[*node].kind)).collect()
    }

    fn start(&mut self, number: usize) {
        let (now, settings) = (self.now(), &self.settings);
        let node = &mut self.nodes[number];
        node.life += 1;
        let seed = bytes(&mut stream(settings.seed, node.life, &format!("start of {number}")));
        let mut peer = Peer::new(node.identity.clone(), seed, node.store.memory(), now).joining(now);
        let (mut keeping, mut role) = (Keeping::default(), IndexRole::default());
        role.is_hub = node.kind != Kind::Laptop;
        if node.kind.is_index() {
            (keeping.replica, keeping.summaries_max) = (Some(Replica::Full), 3 * settings.people as usize);
            role.service.insert(IndexService::default()).quota = settings.quota;
        } else {
            keeping.replica = Some(Replica::None);
        }
        peer.set_keeping(keeping);
        peer.set_footing(role.is_hub, true);
        peer.set_index_role(now, Some(role));
        peer.recall_index_sources(now, node.sources.clone());
        node.peer = Some(peer);
        self.look_up(number);
    }

    fn look_up(&mut self, node: usize) {
        let providers = self.nodes_of(Kind::is_index).into_iter().map(|node| self.id(node).clone());
        let (now, providers) = (self.now(), providers.collect());
        self.with_peer(node, |peer| {
            peer.offer_index_hubs(now, providers);
            Vec::new()
        });
    }

    /// Kills an index hub, starts it, or has it store its positions.
    pub fn set_down(&mut self, number: usize, is_down: bool) {
        let node = &mut self.nodes[number];
        match &node.peer {
            _ if is_down => (node.peer, node.wake_ms) = (None, None),
            Some(peer) => node.sources = peer.index_sources(),
            None => self.start(number),
        }
    }

    /// Begins a laptop's search, or a hub's for a client.
    pub fn search(&mut self, node: usize, query: Query) -> CommandId {
        self.last_id += 1;
        let (id, top, deadline_ms) = (CommandId(self.last_id), LEADS_MAX, DEADLINE_MS);
        let specification = match &mut self.nodes[node] {
            Node { kind: Kind::Hub, peer: Some(peer), .. } => {
                peer.search_for_client(id, request::Search::new(query, top, deadline_ms))
            }
            _ => {
                let (purpose, contact) = ("a search".into(), "privacy@example.org".into());
                let undertaking = Undertaking { purpose, retention_days: 30, contact, host: None };
                Some(Specification { query, top, deadline_ms, undertaking })
            }
        };
        if let Some(specification) = specification {
            self.handle(node, Input::Command(id, Command::Search(specification)));
        }
        id
    }

    pub fn take_answer(&mut self, search: CommandId) -> Answer {
        self.answers.remove(&search).unwrap_or_default()
    }

    pub fn run_until(&mut self, until: Timestamp) {
        let until_ms = until.since_ms(START);
        while let Some((at_ms, event)) = self.events.pop(until_ms) {
            self.now_ms = at_ms;
            self.deliver(event);
        }
        self.now_ms = until_ms;
    }

    fn deliver(&mut self, event: Event) {
        match event {
            Event::Wake(node) if self.nodes[node].wake_ms.take_if(|at| *at == self.now_ms).is_some() => {
                self.handle(node, Input::Wake);
            }
            Event::Request(caller, to, _) if self.nodes[to].peer.is_none() => {
                self.events.push(self.now_ms + DIAL_MS, Event::Response(caller, Err(Failure::Unreachable)));
            }
            Event::Request(caller, to, bytes) => {
                self.last_id += 1;
                let (channel, from) = (ChannelId(self.last_id), Contact::from(self.id(caller.0).clone()));
                self.callers.insert(channel, (caller, traffic_kind(&bytes)));
                self.handle(to, Input::Request { from, channel, bytes });
            }
            Event::Response((node, life, request), result) if self.nodes[node].life == life => {
                self.handle(node, Input::Response { request, result });
            }
            Event::Lookup => {
                (0..self.nodes.len()).for_each(|node| self.look_up(node));
                self.events.push(self.now_ms + INDEX_REFRESH_MS, Event::Lookup);
            }
            Event::Wake(_) | Event::Response(..) => {}
        }
    }

    fn handle(&mut self, node: usize, input: Input) {
        let (now, vocabulary) = (self.now(), &*self.vocabulary);
        let Node { peer: Some(peer), store, .. } = &mut self.nodes[node] else { return };
        store.now = now;
        self.inputs += 1;
        let (wallet, trust, known) = (&Purse::default(), &TrustList::default(), &Known::new());
        let outputs = peer.handle(now, input, &Lent { index: store, wallet, trust, known, vocabulary });
        self.with_peer(node, |_| outputs);
    }

    /// Calls a peer if it runs, and carries out what it returns.
    pub fn with_peer(&mut self, node: usize, call: impl FnOnce(&mut Peer) -> Vec<Output>) {
        let Some(peer) = &mut self.nodes[node].peer else { return };
        let (outputs, responses) = (call(peer), peer.client_responses());
        let wake_ms = peer.wake_at().map(|at| at.since_ms(START).max(self.now_ms + 1));
        if let Some(at_ms) = wake_ms.filter(|at| self.nodes[node].wake_ms.is_none_or(|set| *at < set)) {
            self.nodes[node].wake_ms = wake_ms;
            self.events.push(at_ms, Event::Wake(node));
        }
        outputs.into_iter().for_each(|output| self.carry_out(node, output));
        for (search, response) in responses {
            let request::Response::Found(found) = response else { continue };
            let views = found.summaries.iter().filter_map(view_of).collect();
            self.answers
                .insert(search, Answer { views, is_complete: found.complete, at_ms: Some(self.now_ms) });
        }
    }

    fn count(&mut self, sender: usize, kind: &'static str, message: &[u8]) {
        let (sent, size) = (self.traffic.entry(kind).or_default(), message.len() as u64);
        sent.messages += 1;
        sent.bytes += size;
        for number in [self.now_ms, sender as u64, size] {
            self.trace.update(&number.to_le_bytes());
        }
    }

    fn carry_out(&mut self, node: usize, output: Output) {
        let (kind, arrival_ms) = (self.nodes[node].kind, self.now_ms + LATENCY_MS);
        match output {
            Output::Persist(change) => self.nodes[node].store.apply(change),
            Output::Send { request, to, bytes } => {
                let traffic = traffic_kind(&bytes);
                self.count(node, traffic, &bytes);
                self.requests += usize::from(traffic == SEARCH && kind == Kind::Laptop);
                let caller = (node, self.nodes[node].life, request);
                let event = match self.numbers.get(&to) {
                    Some(to) => Event::Request(caller, *to, bytes),
                    None => Event::Response(caller, Err(Failure::Unreachable)),
                };
                self.events.push(arrival_ms, event);
            }
            Output::Respond { channel, bytes } => {
                let Some((caller, traffic)) = self.callers.remove(&channel) else { return };
                let bytes = if kind == Kind::Liar { censored(bytes) } else { bytes };
                self.count(node, traffic, &bytes);
                self.events.push(arrival_ms, Event::Response(caller, Ok(bytes)));
            }
            Output::Closest { look_up, .. } => {
                self.handle(node, Input::Closest { look_up, nodes: Vec::new(), place: 0 });
            }
            Output::Obtain { search, needs } => self.handle(node, Input::Obtained { search, needs }),
            Output::Reply(search, Reply::Found(Ok(outcome))) if kind == Kind::Laptop => {
                let views = outcome.results.iter().map(|found| found.summary.body().view()).collect();
                // It has no neighbours and no shards to rely on.
                let is_complete = outcome.coverage.full_replicas > 0;
                self.answers.insert(search, Answer { views, is_complete, at_ms: Some(self.now_ms) });
            }
            _ => {}
        }
    }

    /// How often an honest hub takes a liar for one, and how often an honest index hub.
    pub fn accusations(&self) -> (usize, usize) {
        let hubs = self.nodes.iter().filter(|node| node.kind == Kind::Hub).flat_map(|node| &node.peer);
        let accused = hubs.flat_map(Peer::index_hubs).filter(|known| known.omitted > 0);
        let (liars, others): (Vec<_>, Vec<_>) =
            accused.partition(|known| self.nodes[self.numbers[&known.node]].kind == Kind::Liar);
        (liars.len(), others.len())
    }

    /// The most of certain views that one index hub holds.
    pub fn most_held(&self, is_it: impl Fn(&PublicKey) -> bool) -> usize {
        let held = |node: &Node| node.store.items().filter(|item| is_it(&item.view())).count();
        self.nodes.iter().filter(|node| node.kind.is_index()).map(held).max().unwrap_or(0)
    }
}

#[cfg(test)]
mod tests {
    use knackmesh_protocol::{
        peer::{CellCoverage, Coverage},
        query::parse,
    };

    use super::*;

    /// Three index hubs that hold nobody, a hub and a laptop.
    fn network() -> Network {
        Network::new(&Settings { laptops: 1, ..Settings::new(100, 1, 3) }, Rc::new(Vocabulary::sample()))
    }

    #[test]
    fn shards_alone_are_partial_even_if_the_index_hubs_were_empty_when_they_last_answered() {
        let shards =
            Coverage { replica: Replica::None, cells: Some(CellCoverage::default()), ..Coverage::default() };
        let covered = |network: &Network| -> Vec<bool> {
            let searchers = network.nodes.iter().filter(|node| !node.kind.is_index());
            searchers.flat_map(|node| &node.peer).map(|peer| peer.has_covered(&shards)).collect()
        };
        let mut network = network();
        assert_eq!(covered(&network), [true, true], "no index hub has answered yet");
        network.run_until(START.plus_ms(60_000));
        assert_eq!(covered(&network), [false, false]);
    }

    #[test]
    fn a_laptop_asks_two_index_hubs_and_a_third_only_when_they_are_silent() {
        for (are_down, asked) in [(false, 2), (true, 3)] {
            let mut network = network();
            network.run_until(START.plus_ms(60_000));
            network.nodes_of(Kind::is_index).into_iter().for_each(|hub| network.set_down(hub, are_down));
            let query = parse("rust", &network.vocabulary, network.now()).expect("a query").query;
            let search = network.search(network.nodes_of(|kind| kind == Kind::Laptop)[0], query);
            network.run_until(network.now().plus_ms(2 * DEADLINE_MS));
            assert_eq!((network.requests, network.take_answer(search).is_complete), (asked, !are_down));
        }
    }
}
