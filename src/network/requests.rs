//! Requests under way, and those that wait for a connection to their peer.
//!
//! A peer that is not connected is dialled at the addresses given. If that fails or takes long, it may have moved
//! (a node that restarts often has another port, and a dial of a dead QUIC port takes five seconds to fail): the
//! distributed hash table is asked where it is now, and what it knows is dialled while it answers.
//!
//! The requests to one peer share one attempt, which dials each address once. Requests that repeat a silent address therefore
//! neither open further connections nor delay a new address.

use std::{
    collections::{BTreeMap, HashMap, HashSet},
    time::{Duration, Instant},
};

use knackmesh_protocol::limits;
use libp2p::{
    Multiaddr, PeerId,
    core::upgrade::NegotiationError,
    request_response::{Event as RpcEvent, Message, OutboundFailure, OutboundRequestId},
    swarm::{
        ConnectionId,
        dial_opts::{DialOpts, PeerCondition},
    },
};

use crate::{Event, ReplyTo, RequestFailure, address, codec::Body, records::Lookup, swarm::Driver};

/// A dial that takes longer makes the network look for other addresses.
const SEARCH_AFTER: Duration = Duration::from_millis(700);
/// Dials of one peer that may be under way at once. Further addresses wait for one of them to fail.
const DIALS_MAX: usize = limits::ADDRESSES_MAX;
/// A request that joins an attempt at least this long after its start, and less than this before its end, gets another.
const LATE: Duration = Duration::from_millis(2500);
/// How long a refused request waits for its peer to say which version it speaks.
const IDENTIFIED_WITHIN: Duration = Duration::from_secs(2);

/// Requests of this node.
#[derive(Default)]
pub(super) struct Requests {
    sent: HashMap<OutboundRequestId, (u64, PeerId)>,
    waiting: BTreeMap<PeerId, Waiting>,
    /// Refused ones, which may have overtaken identify.
    refused: Vec<(u64, PeerId, Instant)>,
}

/// Requests to one peer that is not connected.
struct Waiting {
    requests: Vec<Queued>,
    since: Instant,
    /// Every address of this attempt.
    addresses: HashSet<Multiaddr>,
    /// Those that are not dialled yet.
    undialled: Vec<Multiaddr>,
    /// Our dials under way, with their addresses.
    dials: HashMap<ConnectionId, Vec<Multiaddr>>,
    search: Search,
}

struct Queued {
    token: u64,
    addresses: Vec<Multiaddr>,
    bytes: Vec<u8>,
    at: Instant,
}

impl Waiting {
    fn new() -> Self {
        Waiting {
            requests: Vec::new(),
            since: Instant::now(),
            addresses: HashSet::new(),
            undialled: Vec::new(),
            dials: HashMap::new(),
            search: Search::NotYet,
        }
    }

    /// Adds a request. Addresses that have failed may be dialled again for it, since the peer may have started meanwhile.
    fn join(&mut self, request: Queued) {
        self.requests.push(request);
        self.addresses = self.dials.values().flatten().chain(&self.undialled).cloned().collect();
    }
}

/// Whether the hash table was asked for a peer's addresses.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Search {
    NotYet,
    /// So many look-ups.
    Running(u8),
    Done,
}

impl Requests {
    /// Whether a request to the peer is under way.
    pub(super) fn busy(&self, peer: &PeerId) -> bool {
        self.waiting.contains_key(peer) || self.sent.values().any(|(_, other)| other == peer)
    }

    /// Whether a request waits for a connection, or for identify.
    pub(super) fn is_dialling(&self) -> bool {
        !self.waiting.is_empty() || !self.refused.is_empty()
    }

    /// Requests that have no response yet.
    pub(super) fn under_way(&self) -> usize {
        self.sent.len() + self.waiting()
    }

    fn waiting(&self) -> usize {
        self.waiting.values().map(|waiting| waiting.requests.len()).sum()
    }
}

impl Driver {
    /// Sends a request, dialling first if need be.
    pub(super) fn request(&mut self, token: u64, peer: PeerId, addresses: Vec<Multiaddr>, bytes: Vec<u8>) {
        if bytes.len() > limits::MESSAGE_BYTES_MAX {
            return self.fail(token, RequestFailure::TooLong);
        }
        if peer == *self.swarm.local_peer_id() {
            return self.fail(token, RequestFailure::Unreachable);
        }
        if self.swarm.is_connected(&peer) {
            let id = self.swarm.behaviour_mut().rpc.send_request(&peer, Body::own(bytes));
            self.requests.sent.insert(id, (token, peer));
            return;
        }
        if self.requests.waiting() >= limits::REQUESTS_WAITING_MAX {
            return self.fail(token, RequestFailure::Busy);
        }
        self.swarm.behaviour().vicinity.choose(&addresses);
        let request = Queued { token, addresses: addresses.clone(), bytes, at: Instant::now() };
        self.requests.waiting.entry(peer).or_insert_with(Waiting::new).join(request);
        self.dial_waiting(&peer, addresses);
        self.settle(&peer);
    }

    /// Connects to a peer as if a request waited for it.
    pub(super) fn visit(&mut self, peer: PeerId) {
        let is_due = peer != *self.swarm.local_peer_id() && !self.swarm.is_connected(&peer);
        if is_due && self.requests.waiting.len() < limits::REQUESTS_WAITING_MAX {
            self.requests.waiting.entry(peer).or_insert_with(Waiting::new);
            self.settle(&peer);
        }
    }

    /// Fails every request that has no response yet.
    pub(super) fn abandon_requests(&mut self) {
        let Requests { sent, waiting, refused } = std::mem::take(&mut self.requests);
        let waiting = waiting.into_values().flat_map(|waiting| waiting.requests).map(|request| request.token);
        for token in sent
            .into_values()
            .map(|(token, _)| token)
            .chain(waiting)
            .chain(refused.into_iter().map(|(token, ..)| token))
        {
            self.fail(token, RequestFailure::Unreachable);
        }
    }

    /// Dials a peer for which requests wait, at those of these and of the known addresses that are new to the attempt.
    pub(super) fn dial_waiting(&mut self, peer: &PeerId, addresses: Vec<Multiaddr>) {
        let Some(waiting) = self.requests.waiting.get_mut(peer) else { return };
        let known = self.swarm.behaviour_mut().addresses_of(*peer);
        let all = addresses.into_iter().chain(known).map(address::bare);
        waiting.undialled.extend(all.filter(|address| waiting.addresses.insert(address.clone())));
        if waiting.undialled.is_empty() || waiting.dials.len() >= DIALS_MAX {
            return;
        }
        // Always: a dial under way may be at addresses that are out of date.
        let dial = DialOpts::peer_id(*peer)
            .condition(PeerCondition::Always)
            .addresses(waiting.undialled.clone())
            .build();
        let id = dial.connection_id();
        if self.swarm.dial(dial).is_ok() {
            waiting.dials.insert(id, std::mem::take(&mut waiting.undialled));
        }
    }

    /// Goes on when no dial is left: with the search, or, after it, by giving up.
    fn settle(&mut self, peer: &PeerId) {
        match self.requests.waiting.get(peer) {
            Some(waiting) if waiting.dials.is_empty() => match waiting.search {
                Search::NotYet => self.search(peer),
                Search::Running(_) => {}
                Search::Done => self.give_up(peer),
            },
            _ => {}
        }
    }

    fn search(&mut self, peer: &PeerId) {
        let lookups = [Lookup::Peer(*peer), Lookup::Whereabouts(*peer)];
        let running = match self.discovery {
            true => lookups.into_iter().map(|lookup| u8::from(self.look_up(lookup))).sum(),
            false => u8::from(self.client.seek(*peer)),
        };
        if let Some(waiting) = self.requests.waiting.get_mut(peer) {
            waiting.search = if running > 0 { Search::Running(running) } else { Search::Done };
        }
        self.settle(peer);
    }

    /// A connection to the peer was made: sends what waits for it.
    pub(super) fn send_waiting(&mut self, peer: &PeerId) {
        let Some(waiting) = self.requests.waiting.remove(peer) else { return };
        for Queued { token, bytes, .. } in waiting.requests {
            let id = self.swarm.behaviour_mut().rpc.send_request(peer, Body::own(bytes));
            self.requests.sent.insert(id, (token, *peer));
        }
    }

    /// A dial of the peer failed.
    pub(super) fn dial_failed(&mut self, peer: &PeerId, id: ConnectionId) {
        if let Some(waiting) = self.requests.waiting.get_mut(peer) {
            if waiting.dials.remove(&id).is_some() {
                self.dial_waiting(peer, Vec::new());
            }
            self.settle(peer);
        }
    }

    /// The hash table knows no more of the peer.
    pub(super) fn search_done(&mut self, peer: &PeerId) {
        if let Some(waiting) = self.requests.waiting.get_mut(peer) {
            waiting.search = match waiting.search {
                Search::Running(left @ 2..) => Search::Running(left - 1),
                _ => Search::Done,
            };
            self.settle(peer);
        }
    }

    /// Pursues what waits for a connection, and fails what has waited too long.
    pub(super) fn pursue_requests(&mut self, now: Instant) {
        let patience = Duration::from_millis(limits::REQUEST_TIMEOUT_MS);
        let waiting = self.requests.waiting.iter();
        let waiting: Vec<_> =
            waiting.map(|(peer, w)| (*peer, w.search, now.duration_since(w.since))).collect();
        for (peer, search, age) in waiting {
            match search {
                _ if age >= patience => self.give_up(&peer),
                Search::NotYet if age >= SEARCH_AFTER => self.search(&peer),
                Search::Running(_) => self.dial_waiting(&peer, Vec::new()),
                _ => {}
            }
        }
    }

    /// Ends the attempt to connect to the peer, and fails its requests except the late ones.
    fn give_up(&mut self, peer: &PeerId) {
        let Some(waiting) = self.requests.waiting.remove(peer) else { return };
        for Queued { token, addresses, bytes, at } in waiting.requests {
            if at >= waiting.since + LATE && at.elapsed() < LATE {
                self.request(token, *peer, addresses, bytes);
            } else {
                self.fail(token, RequestFailure::Unreachable);
            }
        }
    }

    pub(super) fn on_rpc(&mut self, event: RpcEvent<Body, Vec<u8>>) {
        match event {
            RpcEvent::Message { peer, message: Message::Request { request, channel, .. }, .. } => {
                self.emit_from_contact(&peer, |from| Event::Request {
                    from,
                    reply: ReplyTo { channel: crate::Channel::Swarm { channel, _held: request.held } },
                    bytes: request.bytes,
                });
            }
            RpcEvent::Message { message: Message::Response { request_id, response }, .. } => {
                if let Some((token, peer)) = self.requests.sent.remove(&request_id) {
                    let group = self.group_of(&peer);
                    self.emit(Event::Response { token, group, result: Ok(response) });
                }
            }
            RpcEvent::OutboundFailure { request_id, error, peer, .. } => {
                tracing::debug!(%peer, %error, "request failed");
                if let Some((token, _)) = self.requests.sent.remove(&request_id) {
                    match failure(&error) {
                        RequestFailure::Refused => {
                            self.requests.refused.push((token, peer, Instant::now()));
                            self.explain_refusals(Instant::now());
                        }
                        other => self.fail(token, other),
                    }
                }
            }
            RpcEvent::InboundFailure { peer, error, .. } => {
                tracing::debug!(%peer, %error, "no response sent")
            }
            RpcEvent::ResponseSent { .. } => {}
        }
    }

    /// Fails the refused requests of peers whose version is known by now, or will not be.
    pub(super) fn explain_refusals(&mut self, now: Instant) {
        for (token, peer, at) in std::mem::take(&mut self.requests.refused) {
            let said = self.peers.known(&peer).map(|(said, _)| (said.is_identified, said.other_version));
            match said {
                Some((false, _)) if now < at + IDENTIFIED_WITHIN => {
                    self.requests.refused.push((token, peer, at))
                }
                Some((_, Some(version))) => self.fail(token, RequestFailure::Version(version)),
                _ => self.fail(token, RequestFailure::Refused),
            }
        }
    }

    fn fail(&mut self, token: u64, failure: RequestFailure) {
        self.emit(Event::failed(token, failure));
    }
}

fn failure(error: &OutboundFailure) -> RequestFailure {
    match error {
        OutboundFailure::Timeout => RequestFailure::Timeout,
        OutboundFailure::DialFailure | OutboundFailure::ConnectionClosed => RequestFailure::Unreachable,
        OutboundFailure::UnsupportedProtocols => RequestFailure::Refused,
        OutboundFailure::Io(error) => match error.kind() {
            std::io::ErrorKind::FileTooLarge => RequestFailure::TooLong,
            // It does not speak the protocol, which shows when the response is read.
            _ if error.get_ref().is_some_and(|error| error.is::<NegotiationError>()) => {
                RequestFailure::Refused
            }
            // libp2p's word for too many streams on one connection.
            std::io::ErrorKind::Other => RequestFailure::Busy,
            _ => RequestFailure::Refused,
        },
    }
}
