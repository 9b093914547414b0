//! The task that runs the swarm: commands in, events out, and housekeeping.

use std::{
    collections::{HashMap, VecDeque},
    time::{Duration, Instant},
};

use futures::{StreamExt, future::BoxFuture, stream::FuturesUnordered};
use knackmesh_protocol::{id::NodeId, limits, peer, version::OtherVersion};
use libp2p::{
    Multiaddr, PeerId, StreamProtocol, Swarm,
    core::{ConnectedPoint, transport::ListenerId},
    identify,
    identity::Keypair,
    metrics::{Metrics, Recorder},
    ping,
    swarm::{ConnectionId, DialError, SwarmEvent},
};
use prometheus_client::{encoding::text::encode, registry::Registry};
use tokio::{
    sync::mpsc,
    time::{sleep_until, timeout},
};

use crate::{
    Command, Contact, Event, NetworkConfig, NetworkError, Order, PeerInfo, Protocols, Reach, ReplyTo,
    Snapshot, address,
    behaviour::{self, Behaviour, BehaviourEvent},
    capacity::{self, Capacity},
    client_mode::{self, ClientState},
    gossip::Unsent,
    moving::Moves,
    near::Near,
    peers::{self, Bootstrap, Peers, Said},
    reachability::Reached,
    records::Records,
    requests::Requests,
    role::Role,
};

/// Time between two rounds of housekeeping.
const TICK: Duration = Duration::from_millis(500);
/// The same when nothing is under way, and nothing but pings has happened for as long.
const IDLE_TICK: Duration = Duration::from_secs(5);
/// Connections that have not closed after this time are dropped.
const CLOSE_TIMEOUT: Duration = Duration::from_secs(2);
/// Events that may wait for room in the node's queue before the swarm rests.
const OUTBOX_MAX: usize = 64;
/// Pause between two such goes.
const DIAL_EVERY: Duration = Duration::from_secs(2);
/// A connection without a relay that is this old has taken the place of one with: longer than a request takes.
const SETTLED: Duration = Duration::from_secs(12);
/// Pause between two signatures of the record of the relays, when they stay the same.
const WHEREABOUTS_EVERY: Duration = Duration::from_secs(30 * 60);

/// What identify tells before the number of the version.
const FAMILY: &str = "/knack/id/";

/// The swarm and what is remembered about it.
pub(super) struct Driver {
    pub(super) swarm: Swarm<Near<Behaviour>>,
    pub(super) peers: Peers,
    pub(super) requests: Requests,
    pub(super) records: Records,
    pub(super) unsent: Unsent,
    pub(super) discovery: bool,
    pub(super) key: Keypair,
    pub(super) reach: Reach,
    pub(super) reached: Reached,
    pub(super) lan: bool,
    pub(super) moves: Moves,
    /// Whether the operator named addresses under which the node can be reached.
    pub(super) announced: bool,
    /// Whether relays can be used: not on lines of a given length.
    pub(super) relays: bool,
    pub(super) client: ClientState,
    pub(super) capacity: Capacity,
    /// Inbound connections that were refused because the node had too many.
    pub(super) found_full: u64,
    pub(super) remembered: Vec<Contact>,
    pub(super) next_whereabouts: Instant,
    node: NodeId,
    pub(super) outbox: VecDeque<Event>,
    pub(super) bootstrap: Bootstrap,
    pub(super) named: FuturesUnordered<BoxFuture<'static, (usize, std::io::Result<Vec<Multiaddr>>)>>,
    protocols: Protocols,
    kad: StreamProtocol,
    rpc: StreamProtocol,
    pub(super) listen: Vec<Multiaddr>,
    pub(super) listening: HashMap<ListenerId, Vec<Multiaddr>>,
    next_dial: Instant,
    pub(super) next_walk: Instant,
    /// Down to how many of those dialled itself it closes, and above how many.
    peers_high: (usize, usize),
    /// What is counted, if anything is.
    counters: Option<Registry>,
    /// Counts what libp2p reports.
    recorder: Option<Metrics>,
}

impl Driver {
    /// A swarm that does not listen yet.
    pub(super) fn new(config: NetworkConfig, role: &Role) -> Result<Self, NetworkError> {
        let config = role.restrict(config);
        let addresses =
            |texts: &[String]| texts.iter().map(|text| address::parse(text)).collect::<Result<Vec<_>, _>>();
        let now = Instant::now();
        let listen = addresses(&config.listen)?;
        let announce = addresses(&config.announce)?;
        let key =
            Keypair::ed25519_from_bytes(config.key_seed).map_err(|e| NetworkError::Setup(e.to_string()))?;
        let bootstrap = config.bootstrap.iter().map(|text| address::parse_entry(text));
        let bootstrap = Bootstrap::new(bootstrap.collect::<Result<_, _>>()?, now);
        let mut counters = (config.metrics || config.trial.counters).then(Registry::default);
        let recorder = counters.as_mut().filter(|_| config.metrics).map(Metrics::new);
        let mut swarm = behaviour::swarm(&config, role, counters.as_mut())?;
        let announced = !announce.is_empty();
        let announce: Vec<Multiaddr> = announce.into_iter().map(address::bare).collect();
        announce.iter().for_each(|address| swarm.add_external_address(address.clone()));
        let node = address::node_of(swarm.local_peer_id())
            .ok_or_else(|| NetworkError::Setup("the key gives no peer id".to_owned()))?;
        let mut driver = Driver {
            swarm,
            peers: Peers::default(),
            requests: Requests::default(),
            records: Records::new(now),
            unsent: Unsent::default(),
            discovery: config.discovery,
            key,
            reach: config.reach,
            reached: Reached::default(),
            lan: config.lan,
            moves: Moves::new(announce, now),
            announced,
            relays: config.trial.lag.is_none() && *role == Role::Peer,
            client: ClientState::new(role, now),
            capacity: role.capacity(),
            found_full: 0,
            remembered: config.remembered,
            next_whereabouts: now,
            node,
            outbox: VecDeque::new(),
            bootstrap,
            named: FuturesUnordered::new(),
            kad: behaviour::protocol(&config.protocols.kad)?,
            rpc: behaviour::protocol(&config.protocols.rpc)?,
            protocols: config.protocols,
            listen,
            listening: HashMap::new(),
            next_dial: now,
            next_walk: now,
            peers_high: config
                .trial
                .peers_high
                .map_or((limits::PEERS_HIGH, limits::PEERS_SPARE), |high| (high, high)),
            counters,
            recorder,
        };
        driver.review_reachability();
        Ok(driver)
    }

    /// This node.
    pub(super) fn node(&self) -> &NodeId {
        &self.node
    }

    /// Runs until a shutdown is ordered or nobody is left to order anything.
    ///
    /// While the node's queue is full the swarm rests, which slows peers down by the flow control of their
    /// connections; commands are taken nevertheless.
    pub(super) async fn run(mut self, mut orders: mpsc::Receiver<Order>, events: mpsc::Sender<Event>) {
        let (mut ticked, mut active) = (Instant::now(), Instant::now());
        self.on_tick(ticked);
        let mut tick = std::pin::pin!(sleep_until((ticked + TICK).into()));
        let done = loop {
            let is_idle = active + IDLE_TICK <= ticked && !self.is_waiting();
            let next = (ticked + if is_idle { IDLE_TICK } else { TICK }).into();
            if tick.deadline() != next {
                tick.as_mut().reset(next);
            }
            tokio::select! {
                order = orders.recv() => match order.inspect(|order| if !matches!(order, Order::Snapshot(_)) { active = Instant::now() }) {
                    Some(Order::Command(command)) => self.on_command(command),
                    // An error means that whoever asked has gone.
                    Some(Order::Snapshot(reply)) => drop(reply.send(self.snapshot())),
                    Some(Order::Role(order)) => self.on_role_order(order).await,
                    Some(Order::BecomeServer) => self.become_server(),
                    Some(Order::Nearest(token, key, count)) => self.closest(token, key, true, Some(count)),
                    Some(Order::IndexHubs(token, provides)) => self.find_index_hubs(token, provides),
                    Some(Order::Shutdown(done)) => break Some(done),
                    None => break None,
                },
                room = events.reserve(), if !self.outbox.is_empty() => match room {
                    Ok(room) => if let Some(event) = self.outbox.pop_front() { room.send(event) },
                    Err(_) => break None,
                },
                event = self.swarm.select_next_some(), if self.outbox.len() < OUTBOX_MAX => {
                    if !matches!(event, SwarmEvent::Behaviour(BehaviourEvent::Ping(_))) {
                        active = Instant::now();
                    }
                    self.on_swarm(event);
                }
                Some((place, found)) = self.named.next(), if !self.named.is_empty() => self.on_named(place, found),
                () = &mut tick => {
                    ticked = Instant::now();
                    self.on_tick(ticked);
                }
            }
        };
        self.close().await;
        if let Some(done) = done {
            // An error means that whoever ordered the shutdown does not wait for it.
            let _ = done.send(());
        }
    }

    /// Whether a request or a first connection is waited for.
    fn is_waiting(&self) -> bool {
        let has_entries = !self.bootstrap.addresses.is_empty() || !self.remembered.is_empty();
        self.requests.is_dialling() || has_entries && self.peers.is_empty()
    }

    /// Stops listening and says goodbye to every peer.
    pub(super) async fn close(mut self) {
        for listener in self.listening.keys() {
            self.swarm.remove_listener(*listener);
        }
        for peer in self.swarm.connected_peers().copied().collect::<Vec<_>>() {
            // An error means that it is gone already.
            let _ = self.swarm.disconnect_peer_id(peer);
        }
        let closed = async {
            while self.swarm.connected_peers().next().is_some() {
                self.swarm.select_next_some().await;
            }
        };
        if timeout(CLOSE_TIMEOUT, closed).await.is_err() {
            tracing::debug!("some connections did not close in time");
        }
    }

    /// Queues an event for the node.
    pub(super) fn emit(&mut self, event: Event) {
        self.outbox.push_back(event);
    }

    /// Queues an event about a peer.
    pub(super) fn emit_from(&mut self, peer: &PeerId, event: impl FnOnce(NodeId) -> Event) {
        if let Some(node) = address::node_of(peer) {
            self.emit(event(node));
        }
    }

    /// Queues an event about a peer, with the group of addresses from which it is connected.
    pub(super) fn emit_from_contact(&mut self, peer: &PeerId, event: impl FnOnce(peer::Contact) -> Event) {
        let group = self.group_of(peer);
        self.emit_from(peer, |node| event(peer::Contact { node, group }));
    }

    /// The group of addresses from which a peer is connected.
    pub(super) fn group_of(&self, peer: &PeerId) -> peer::Group {
        let groups = &self.swarm.behaviour().groups;
        self.peers.address(peer).map_or(peer::Group::UNGROUPED, |address| groups.party(address))
    }

    fn on_command(&mut self, command: Command) {
        match command {
            Command::Gossip { topic, bytes } => self.publish(topic, bytes),
            Command::GossipVerdict { message, verdict } => self.judge(&message, verdict),
            Command::Request { token, peer, addresses, bytes } => match address::peer_of(&peer) {
                Some(peer) if self.client.is_client() => {
                    self.request(token, peer, client_mode::dialable(&addresses), bytes);
                }
                Some(peer) => self.request(token, peer, address::parse_all(&addresses), bytes),
                None => self.emit(Event::failed(token, crate::RequestFailure::Unreachable)),
            },
            Command::Respond { to: ReplyTo { channel }, bytes } => {
                let crate::Channel::Swarm { channel, .. } = channel else { return };
                if bytes.len() > limits::MESSAGE_BYTES_MAX {
                    tracing::warn!(bytes = bytes.len(), "a response too long was dropped");
                } else if self.swarm.behaviour_mut().rpc.send_response(channel, bytes).is_err() {
                    tracing::debug!("a response came too late");
                }
            }
            Command::PutRecord { key, value, expires } => self.put_record(key, value, expires),
            Command::GetRecord { token, key } => self.get_record(token, key),
            Command::Closest { token, key, network } => self.closest(token, key, network, None),
            Command::Subscribe { topics } => self.subscribe(topics),
            Command::StoreRecord { key, value, expires } => {
                self.store_record(key, value, expires);
            }
            Command::Dial { .. } | Command::Join { .. } if self.client.is_client() => {}
            Command::Dial { addresses } => self.dial(address::parse_all(&addresses)),
            Command::Join { addresses } => {
                for address in addresses.iter().filter_map(|text| address::parse_entry(text).ok()) {
                    let place = self.bootstrap.add(address.clone());
                    self.join_by(place, address);
                }
            }
        }
    }

    pub(super) fn on_swarm(&mut self, event: SwarmEvent<BehaviourEvent>) {
        self.count(&event);
        match event {
            SwarmEvent::Behaviour(BehaviourEvent::Gossipsub(event)) => self.on_gossip(event),
            SwarmEvent::Behaviour(BehaviourEvent::Rpc(event) | BehaviourEvent::Answering(event)) => {
                self.on_rpc(event);
            }
            SwarmEvent::Behaviour(BehaviourEvent::Kad(event)) => self.on_kad(event),
            SwarmEvent::Behaviour(BehaviourEvent::Identify(identify::Event::Received {
                connection_id,
                peer_id,
                info,
            })) => self.on_identified(peer_id, connection_id, &info),
            SwarmEvent::Behaviour(BehaviourEvent::Relay(event)) => self.on_relay(event),
            SwarmEvent::Behaviour(BehaviourEvent::HolePunching(event)) => self.on_hole_punched(&event),
            SwarmEvent::Behaviour(BehaviourEvent::Tested(event)) => self.on_tested(&event),
            SwarmEvent::Behaviour(BehaviourEvent::Upnp(event)) => self.on_upnp(&event),
            SwarmEvent::Behaviour(BehaviourEvent::Mdns(event)) => self.on_mdns(event),
            SwarmEvent::Behaviour(BehaviourEvent::Ping(ping::Event { peer, result: Ok(rtt), .. })) => {
                self.peers.ponged(&peer, rtt);
            }
            SwarmEvent::ExternalAddrConfirmed { address } => self.confirmed(address),
            SwarmEvent::ExternalAddrExpired { address } => self.expired(&address),
            // A client that only reads records need not speak ping.
            SwarmEvent::Behaviour(BehaviourEvent::Ping(ping::Event {
                peer,
                connection,
                result: Err(error),
            })) if !matches!(error, ping::Failure::Unsupported) => {
                tracing::debug!(%peer, %error, "closing a dead connection");
                self.swarm.close_connection(connection);
            }
            SwarmEvent::ConnectionEstablished { peer_id, connection_id, endpoint, .. } => {
                self.bootstrap.ended(connection_id, true);
                let (outbound, address) = match endpoint {
                    ConnectedPoint::Dialer { address, .. } => (true, address),
                    ConnectedPoint::Listener { local_addr, send_back_addr } => {
                        self.came_in(&peer_id, &local_addr, &send_back_addr);
                        // Of a circuit only the near end names the relay.
                        (false, if address::is_relayed(&local_addr) { local_addr } else { send_back_addr })
                    }
                };
                let address = match address::is_relayed(&address) {
                    true => address,
                    false => address::bare(address),
                };
                self.peers.opened(peer_id, connection_id, outbound, address, Instant::now());
                self.send_waiting(&peer_id);
            }
            SwarmEvent::ConnectionClosed { peer_id, connection_id, .. } => {
                let last = self.peers.closed(&peer_id, connection_id);
                if !self.peers.is_direct(&peer_id) {
                    self.relay_gone(&peer_id);
                }
                if last {
                    self.client.disconnected(&peer_id, Instant::now());
                    self.emit_from(&peer_id, |peer| Event::Disconnected { peer });
                }
            }
            SwarmEvent::OutgoingConnectionError { peer_id, error, connection_id } => {
                tracing::debug!(?peer_id, %error, "dial failed");
                self.bootstrap.ended(connection_id, false);
                if let Some(peer) = peer_id {
                    self.on_dial_error(&peer, &error);
                    self.dial_failed(&peer, connection_id);
                }
            }
            SwarmEvent::IncomingConnectionError { peer_id, error, .. } => self.note_refusal(peer_id, &error),
            SwarmEvent::NewListenAddr { listener_id, address } => {
                if self.reached.listening(listener_id, &address) {
                    self.publish_whereabouts();
                } else {
                    self.listening.entry(listener_id).or_default().push(address.clone());
                    self.review_reachability();
                }
                let address = self.named(address);
                self.emit(Event::Listening { address });
            }
            SwarmEvent::ExpiredListenAddr { listener_id, address } => {
                if let Some(addresses) = self.listening.get_mut(&listener_id) {
                    addresses.retain(|other| *other != address);
                }
                self.review_reachability();
            }
            SwarmEvent::ListenerClosed { listener_id, reason, .. } => {
                let is_ordinary = !self.place_lost(listener_id);
                if is_ordinary {
                    tracing::warn!(?reason, "stopped listening");
                    self.listening.remove(&listener_id);
                }
            }
            SwarmEvent::ListenerError { error, .. } => tracing::warn!(%error, "trouble listening"),
            _ => {}
        }
    }

    /// Counts an event. What peers say of themselves is not counted: it would be theirs to choose how much there is of it.
    fn count(&self, event: &SwarmEvent<BehaviourEvent>) {
        let Some(recorder) = &self.recorder else { return };
        recorder.record(event);
        match event {
            SwarmEvent::Behaviour(BehaviourEvent::Kad(event)) => recorder.record(event),
            SwarmEvent::Behaviour(BehaviourEvent::Ping(event)) => recorder.record(event),
            SwarmEvent::Behaviour(BehaviourEvent::Relay(event)) => recorder.record(event),
            SwarmEvent::Behaviour(BehaviourEvent::HolePunching(event)) => recorder.record(event),
            _ => {}
        }
    }

    /// A peer said which protocols it speaks and where it listens.
    fn on_identified(&mut self, peer: PeerId, connection: ConnectionId, info: &identify::Info) {
        let Some(met) = self.peers.connection(&peer, connection) else { return };
        let (address, outbound, relayed) = (met.address.clone(), met.outbound, met.relayed());
        let said = Said {
            agent: shown(&info.agent_version),
            protocol: shown(&info.protocol_version),
            serves: info.protocols.contains(&self.kad),
            other_version: info
                .protocol_version
                .strip_prefix(FAMILY)
                .and_then(|number| OtherVersion::of(number.parse().ok()?)),
            is_identified: true,
        };
        self.peers.says(&peer, said);
        self.explain_refusals(Instant::now());
        // A circuit carries requests and ends soon: the peer is met where nothing is in between.
        if relayed {
            return;
        }
        let reached_at = match address::scope(&address) {
            _ if outbound => Some(address.clone()),
            Some(via) => address::useful(&info.listen_addrs, via).into_iter().next(),
            None => None,
        };
        self.consider_relay(peer, reached_at, info);
        let Some(met) = self.peers.connection(&peer, connection) else { return };
        if self.discovery && info.protocols.contains(&self.kad) {
            let mut addresses = match address::scope(&met.address) {
                Some(via) => address::useful(&info.listen_addrs, via),
                None => Vec::new(),
            };
            // Where we reached it, others can, whatever it knows of that itself. It comes first: it is no claim.
            if met.outbound {
                addresses.retain(|address| *address != met.address);
                addresses.insert(0, met.address.clone());
            }
            self.learn(peer, addresses);
        }
        if info.protocols.contains(&self.rpc) && self.peers.announce(&peer) {
            self.emit_from(&peer, |peer| Event::Connected { peer });
        }
    }

    fn on_dial_error(&mut self, peer: &PeerId, error: &DialError) {
        // With other peers connected the fault is not with our own network: the peer has gone.
        if matches!(error, DialError::Transport(_)) && !self.peers.is_empty() && !self.peers.contains(peer) {
            self.swarm.behaviour_mut().kad.remove_peer(peer);
        }
    }

    fn on_tick(&mut self, now: Instant) {
        // Whom the node has met says in which kind of network it is.
        self.review_reachability();
        self.notice_moves(now);
        self.pursue_requests(now);
        self.explain_refusals(now);
        self.expire_unsent(now);
        self.put_due_records(now);
        let rejoin = match self.peers.count() < limits::PEERS_LOW {
            true => peers::REJOIN_SOON,
            false => peers::REJOIN_EVERY,
        };
        let rejoin = (!self.peers.is_empty()).then_some(rejoin);
        if !self.client.is_pausing(now)
            && self.bootstrap.due(now, rejoin, random(), !self.remembered.is_empty())
        {
            for (place, address) in self.bootstrap.addresses.clone().into_iter().enumerate() {
                self.join_by(place, address);
            }
            if self.peers.count() < limits::PEERS_LOW {
                self.dial_remembered();
            }
        }
        for connection in self.peers.outgrown(now, SETTLED) {
            self.swarm.close_connection(connection);
        }
        self.seek_relays(now);
        if now >= self.next_whereabouts {
            self.next_whereabouts = now + WHEREABOUTS_EVERY;
            self.publish_whereabouts();
        }
        let is_needed = |peer: &_| self.requests.busy(peer) || self.reached.depends_on(peer);
        let is_server = self.capacity == Capacity::Server;
        let inbound_high = if is_server { usize::MAX } else { limits::PEERS_INBOUND_HIGH };
        let mut surplus = self.peers.surplus(now, self.peers_high, inbound_high, is_needed, random);
        if is_server {
            let groups = &self.swarm.behaviour().groups;
            let guests = self.peers.guests(now, is_needed, |address| groups.party(address));
            surplus.extend(capacity::evicted(guests, random));
        }
        for peer in surplus {
            tracing::debug!(%peer, "one peer too many");
            // An error means that it is gone already.
            let _ = self.swarm.disconnect_peer_id(peer);
        }
        if self.discovery && self.peers.count() < limits::PEERS_LOW && now >= self.next_dial {
            self.next_dial = now + DIAL_EVERY;
            self.meet_peers(now);
        }
    }

    fn snapshot(&mut self) -> Snapshot {
        let relayed = self.reached.relayed();
        let own = self.listening.values().flatten().chain(self.swarm.external_addresses()).chain(&relayed);
        let mut listen: Vec<String> = Vec::new();
        for address in own.map(|address| self.named(address.clone())) {
            if !listen.contains(&address) {
                listen.push(address);
            }
        }
        let now = Instant::now();
        let gossip = &self.swarm.behaviour().gossipsub;
        let mut meshes: HashMap<PeerId, usize> = HashMap::new();
        for topic in gossip.topics() {
            for peer in gossip.mesh_peers(topic) {
                *meshes.entry(*peer).or_default() += 1;
            }
        }
        let info = |(peer, connection): (&PeerId, &crate::peers::Connection)| {
            let (said, rtt) = self.peers.known(peer)?;
            Some(PeerInfo {
                node: address::node_of(peer)?,
                address: connection.address.to_string(),
                outbound: connection.outbound,
                relayed: connection.relayed(),
                rtt,
                agent: said.agent.clone(),
                protocol: said.protocol.clone(),
                connected: now.duration_since(connection.since),
                meshes: meshes.get(peer).copied().unwrap_or_default(),
                serves: said.serves,
            })
        };
        let peers = self.peers.announced().filter_map(info).collect();
        let mut counters = String::new();
        if let Some(counted) = &self.counters
            && let Err(error) = encode(&mut counters, counted)
        {
            tracing::warn!(%error, "the counters cannot be written");
        }
        let bootstrap = self.bootstrap.addresses.iter().zip(&self.bootstrap.answered);
        let bootstrap = bootstrap.map(|(address, answered)| {
            let connected = address::peer_in(address).is_some_and(|peer| self.peers.contains(&peer));
            (address.to_string(), if connected { Some(true) } else { *answered })
        });
        let bootstrap = bootstrap.collect();
        Snapshot {
            listen,
            peers,
            protocols: self.protocols.clone(),
            records: self.kept_records(),
            contacts: self.contacts().len(),
            reachability: self.reachability(),
            bootstrap,
            known: self.worth_remembering(),
            strangers: self.peers.strangers(),
            connections: self.peers.connections(),
            crowded_out: self.swarm.behaviour().groups.refused() + self.found_full,
            mesh: meshes.len(),
            requests: self.requests.under_way(),
            counters,
        }
    }

    /// Nodes that serve, with their addresses, the connected ones first.
    fn worth_remembering(&mut self) -> Vec<Contact> {
        let mut known: Vec<Contact> = Vec::new();
        for (peer, addresses) in self.addresses_known().into_iter().take(limits::PEERS_REMEMBERED_MAX) {
            if let Some(node) = address::node_of(&peer) {
                let addresses =
                    addresses.iter().take(limits::ADDRESSES_MAX).map(ToString::to_string).collect();
                known.push(Contact { node, addresses });
            }
        }
        known
    }

    /// An address of ours with our `/p2p/`.
    fn named(&self, address: Multiaddr) -> String {
        let peer = *self.swarm.local_peer_id();
        address.with_p2p(peer).unwrap_or_else(|other| other).to_string()
    }
}

/// What a stranger says of itself, made harmless: printable ASCII, and not too much of it.
fn shown(text: &str) -> String {
    text.chars().filter(|c| c.is_ascii_graphic() || *c == ' ').take(limits::PEER_TEXT_BYTES_MAX).collect()
}

/// Sixty-four random bits for choices that nobody gains from predicting; constant if the system has none.
pub(super) fn random() -> u64 {
    getrandom::u64().unwrap_or_default()
}
