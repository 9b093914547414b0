//! A network in memory, for whole nodes in virtual time. libp2p's own timers ignore a paused clock.
//!
//! It keeps what a node can tell apart: who can dial whom, that hubs cannot ask their clients, and that gossip and records wait for a
//! verdict. It has no relays, limits or losses, and the DHT's nodes are all connected. `simulations/` models those.

mod links;
mod records;

use std::{
    cell::RefCell,
    collections::{BTreeMap, BTreeSet},
    sync::{Arc, Mutex, MutexGuard, PoisonError},
    time::Duration,
};

use knackmesh_protocol::{
    id::{Id, NodeId},
    key::SecretKey,
    limits, peer,
    time::Timestamp,
};
use libp2p::{Multiaddr, gossipsub::MessageId};
use tokio::{
    sync::{mpsc, oneshot},
    task::JoinSet,
    time::{Instant, sleep_until, timeout},
};

use self::{links::Link, records::Records};
use crate::{
    Channel, Command, Event, GossipId, Network, NetworkConfig, NetworkError, Order, ReplyTo, RequestFailure,
    Role, Verdict, address, behaviour::GOSSIP_SEEN, role::RoleOrder,
};

/// Of every event. Without any, two nodes that keep answering each other would stop the clock.
const LATENCY: Duration = Duration::from_millis(2);
const REQUEST_TIMEOUT: Duration = Duration::from_millis(limits::REQUEST_TIMEOUT_MS);

/// The network of one simulation.
#[derive(Clone, Default)]
pub struct MemoryNetwork(Arc<Mutex<Nodes>>);

#[derive(Default)]
struct Nodes {
    running: BTreeMap<NodeId, Node>,
    ports_given: u16,
    /// Who is behind an address, until a node starts or stops.
    resolved: RefCell<BTreeMap<String, Option<NodeId>>>,
}

struct Node {
    config: NetworkConfig,
    role: Role,
    listen: Vec<Multiaddr>,
    /// The same as text, for the snapshots of its peers.
    texts: Vec<String>,
    events: mpsc::UnboundedSender<(Instant, Event)>,
    links: BTreeMap<NodeId, Link>,
    records: Records,
    /// The gossip that it has seen lately, by id.
    seen: BTreeMap<MessageId, Gossip>,
    /// Its own gossip that has had no subscriber yet.
    unsent: Vec<Gossip>,
    /// A client's requests that wait for their peer's address.
    waiting: BTreeMap<NodeId, Vec<oneshot::Sender<()>>>,
    sought: BTreeSet<NodeId>,
    locators: Vec<oneshot::Sender<Vec<NodeId>>>,
}

#[derive(Clone)]
struct Gossip {
    topic: String,
    bytes: Vec<u8>,
    since: Instant,
}

/// One node's end of the network.
#[derive(Clone)]
struct Port {
    network: MemoryNetwork,
    own: NodeId,
    now: fn() -> Timestamp,
}

impl MemoryNetwork {
    /// As [`Network::start_as`]. Records expire by the clock `now`.
    pub fn start(
        &self,
        config: NetworkConfig,
        role: &Role,
        now: fn() -> Timestamp,
    ) -> Result<(Network, mpsc::Receiver<Event>), NetworkError> {
        let node = NodeId::of(&SecretKey::from_seed(config.key_seed).public());
        let (orders, received) = mpsc::channel(limits::NETWORK_QUEUE_MAX);
        let (sender, events) = mpsc::channel(limits::NETWORK_QUEUE_MAX);
        let (queue, mut queued) = mpsc::unbounded_channel();
        let port = Port { network: self.clone(), own: node.clone(), now };
        port.nodes().add(&node, Node::new(config, role.clone(), queue))?;
        tokio::spawn(port.run(received));
        tokio::spawn(async move {
            while let Some((due, event)) = queued.recv().await {
                sleep_until(due).await;
                let _ = sender.send(event).await;
            }
        });
        Ok((Network { node, orders, failed_listeners: Vec::new() }, events))
    }
}

impl Node {
    fn new(config: NetworkConfig, role: Role, events: mpsc::UnboundedSender<(Instant, Event)>) -> Node {
        let (listen, texts, links, records, seen, unsent, waiting, sought, locators) = Default::default();
        let config = role.restrict(config);
        Node { config, role, listen, texts, events, links, records, seen, unsent, waiting, sought, locators }
    }

    fn emit(&self, event: Event) {
        let _ = self.events.send((Instant::now() + LATENCY, event));
    }

    fn tell_locators(&mut self) {
        self.locators.retain(|locator| !locator.is_closed());
        if !self.sought.is_empty() && !self.locators.is_empty() {
            let sought = Vec::from_iter(std::mem::take(&mut self.sought));
            self.locators.drain(..).for_each(|locator| drop(locator.send(sought.clone())));
        }
    }
}

impl Nodes {
    fn get(&mut self, id: &NodeId) -> &mut Node {
        self.running.get_mut(id).expect("only a running node has orders and links")
    }

    /// Sends gossip to a node's subscribed neighbours, and says whether it has any.
    fn spread(&mut self, from: &NodeId, gossip: &Gossip) -> bool {
        let id = MessageId::from(format!("{} {}", gossip.topic, Id::of(&gossip.bytes)));
        let mut neighbours = Vec::from_iter(self.running[from].links.keys().cloned());
        neighbours.retain(|one| self.running[one].config.topics.contains(&gossip.topic));
        let Some(forwarder) = address::peer_of(from).filter(|_| !neighbours.is_empty()) else { return false };
        for to in neighbours.iter().chain([from]) {
            let node = self.get(to);
            node.seen.retain(|_, seen| seen.since.elapsed() < GOSSIP_SEEN);
            if node.seen.insert(id.clone(), gossip.clone()).is_none() && to != from {
                let (message, Gossip { topic, bytes, .. }) =
                    (GossipId { id: id.clone(), forwarder }, gossip.clone());
                node.emit(Event::Gossip { message, from: from.clone().into(), topic, bytes });
            }
        }
        true
    }

    fn send_unsent(&mut self, from: &NodeId) {
        let (mut unsent, kept) =
            (std::mem::take(&mut self.get(from).unsent), Duration::from_millis(limits::GOSSIP_UNSENT_MS));
        unsent.retain(|gossip| gossip.since.elapsed() < kept && !self.spread(from, gossip));
        self.get(from).unsent = unsent;
    }
}

impl Port {
    fn nodes(&self) -> MutexGuard<'_, Nodes> {
        self.network.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    async fn run(self, mut orders: mpsc::Receiver<Order>) {
        let (own, mut requests) = (&self.own, JoinSet::new());
        let done = loop {
            let Some(order) = orders.recv().await else { break None };
            while requests.try_join_next().is_some() {}
            match order {
                Order::Command(command) => self.on_command(command, &mut requests),
                Order::Snapshot(reply) => drop(reply.send(self.nodes().snapshot(own, requests.len()))),
                Order::Role(order) => self.on_role_order(order),
                Order::BecomeServer => {}
                Order::Nearest(token, key, count) => self.nodes().find_closest(own, token, &key, count.get()),
                Order::IndexHubs(token, provides) => self.nodes().find_index_hubs(own, token, provides),
                Order::Shutdown(done) => break Some(done),
            }
        };
        drop(requests);
        self.nodes().remove(own);
        if let Some(done) = done {
            let _ = done.send(());
        }
    }

    fn on_command(&self, command: Command, requests: &mut JoinSet<()>) {
        let (own, mut nodes, port) = (&self.own, self.nodes(), self.clone());
        match command {
            Command::Gossip { bytes, .. } if bytes.len() > limits::GOSSIP_BYTES_MAX => {}
            Command::Gossip { topic, bytes } => {
                nodes.get(own).unsent.push(Gossip { topic, bytes, since: Instant::now() });
                nodes.send_unsent(own);
            }
            Command::GossipVerdict { message, verdict } => {
                if let Some(gossip) =
                    nodes.get(own).seen.get(&message.id).filter(|_| verdict == Verdict::Accept).cloned()
                {
                    nodes.spread(own, &gossip);
                }
            }
            Command::Request { token, peer, addresses, bytes } => {
                let located = nodes.reach(own, &peer, &addresses);
                requests.spawn(async move {
                    let _ = timeout(REQUEST_TIMEOUT, located).await;
                    let result = port.request(&peer, bytes).await;
                    port.nodes().get(&port.own).emit(Event::Response {
                        token,
                        group: peer::Group::UNGROUPED,
                        result,
                    });
                });
            }
            Command::Respond { to, bytes } => {
                if let (Channel::Memory(reply), ..=limits::MESSAGE_BYTES_MAX) = (to.channel, bytes.len()) {
                    let _ = reply.send(bytes);
                }
            }
            Command::PutRecord { key, value, expires } => nodes.put_record(own, key, value, expires),
            Command::StoreRecord { key, value, expires } => nodes.get(own).records.store(key, value, expires),
            Command::GetRecord { token, key } => nodes.get_record(own, token, &key, (self.now)()),
            Command::Closest { token, key, .. } => {
                nodes.find_closest(own, token, &key, limits::CELL_NODES_MAX)
            }
            Command::Subscribe { topics } => {
                nodes.get(own).config.topics = topics;
                nodes.discover();
            }
            Command::Dial { .. } | Command::Join { .. } if nodes.running[own].role != Role::Peer => {}
            Command::Dial { addresses } => {
                nodes.dial(own, &addresses, None);
                nodes.discover();
            }
            Command::Join { addresses } => {
                nodes.get(own).config.bootstrap.extend(addresses);
                nodes.discover();
            }
        }
    }

    fn on_role_order(&self, order: RoleOrder) {
        let (own, mut nodes) = (&self.own, self.nodes());
        match order {
            RoleOrder::Restart(settings, done) => {
                let ((config, role), Node { events, locators, .. }) = (*settings, nodes.remove(own));
                let _ = done.send(nodes.add(own, Node { locators, ..Node::new(config, role, events) }));
            }
            RoleOrder::Sought(locator) => {
                nodes.get(own).locators.push(locator);
                nodes.get(own).tell_locators();
            }
            RoleOrder::Located(found) => {
                if nodes.get(own).waiting.remove(&found.node).is_some() {
                    nodes.dial(own, &found.addresses, Some(&found.node));
                }
            }
            RoleOrder::Visit(node) => drop(nodes.reach(own, &node, &[])),
        }
    }

    async fn request(&self, peer: &NodeId, bytes: Vec<u8>) -> Result<Vec<u8>, RequestFailure> {
        let (sender, response) = futures::channel::oneshot::channel();
        let (from, reply) = (self.own.clone().into(), ReplyTo { channel: Channel::Memory(sender) });
        match self.nodes().running.get(peer).filter(|node| node.links.contains_key(&self.own)) {
            _ if bytes.len() > limits::MESSAGE_BYTES_MAX => return Err(RequestFailure::TooLong),
            None => return Err(RequestFailure::Unreachable),
            Some(node) if node.is_client_of(&self.own) => return Err(RequestFailure::Refused),
            Some(node) => node.emit(Event::Request { from, reply, bytes }),
        }
        let response = timeout(REQUEST_TIMEOUT, response).await.map_err(|_| RequestFailure::Timeout)?;
        match self.nodes().running[&self.own].links.contains_key(peer) {
            true => response.map_err(|_| RequestFailure::Refused),
            false => Err(RequestFailure::Unreachable),
        }
    }
}
