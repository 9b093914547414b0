//! The requests that a hub sends: for its members, and to the hubs for which it is the standby.

use std::{
    collections::{BTreeMap, VecDeque},
    time::Duration,
};

use knackmesh_protocol::{
    hub::{
        request::{Denial, Request, Response},
        rules::{Relay, Retraction},
        storage::StorageError,
        withdrawals,
    },
    id::NodeId,
    key::PublicKey,
    limits::{ADDRESSES_MAX, HUB_OUTGOING_MAX},
    request::{Kind, TypedRequest},
};
use tokio::time::Instant;
use tracing::debug;

use super::server::Requester;
use crate::{
    clock::now,
    network::{self, RequestFailure},
    runtime::Node,
};

/// The highest bit that is set in the tokens of these requests.
const OUTGOING: u64 = 1 << 55;

/// Relays and probes get half of the room, so that those who wait for a response always have some.
const BACKGROUND_MAX: usize = HUB_OUTGOING_MAX / 2;

/// A hub counts as silent once a request to it has failed after this long.
const SLOW_FAILURE: Duration = Duration::from_secs(3);

/// Requests under way.
#[derive(Default)]
pub(crate) struct Outgoing {
    waiting: BTreeMap<u64, Purpose>,
    next_token: u64,
    /// The latest silent hubs. A phone would otherwise wait at each screen for a hub that has ended.
    silent: VecDeque<NodeId>,
}

pub(super) enum Purpose {
    Advert(PublicKey),
    Forward(Requester),
    /// The same to a hub, with its start.
    Proxy(NodeId, Instant, Requester),
    Locate(NodeId, Requester),
    Relay(Relay),
    Probe(NodeId),
    Retraction(Retraction),
}

impl Outgoing {
    /// Whether the response to a request with this token is to one of these.
    pub fn is_own(token: u64) -> bool {
        token / OUTGOING == 1
    }

    /// How many more relays or probes can begin.
    pub(super) fn room(&self) -> usize {
        let is_background = |purpose: &&Purpose| {
            matches!(purpose, Purpose::Probe(_) | Purpose::Relay(_) | Purpose::Retraction(_))
        };
        BACKGROUND_MAX.saturating_sub(self.waiting.values().filter(is_background).count())
    }

    /// How many requests for adverts are under way.
    pub(super) fn adverts(&self) -> usize {
        self.waiting.values().filter(|purpose| matches!(purpose, Purpose::Advert(_))).count()
    }

    fn set_silent(&mut self, hub: &NodeId, is_silent: bool) {
        self.silent.retain(|other| other != hub);
        if is_silent {
            self.silent.push_front(hub.clone());
            self.silent.truncate(HUB_OUTGOING_MAX);
        }
    }

    fn may_probe(&self, hub: &NodeId) -> bool {
        self.room() > 0
            && !self.waiting.values().any(|one| matches!(one, Purpose::Probe(other) if other == hub))
    }

    fn is_under_way(&self, relay: &Relay) -> bool {
        self.waiting.values().any(|purpose| matches!(purpose, Purpose::Relay(other) if other == relay))
    }
}

impl Node {
    pub(super) async fn forward_request(&mut self, to: NodeId, request: Vec<u8>, requester: Requester) {
        if self.is_hub_congested() {
            return self.respond_as_hub(requester, Response::Denied(Denial::Busy)).await;
        }
        if Kind::of(&request) != Some(Kind::Hub) {
            return self.send_as_hub(to, Vec::new(), request, Purpose::Forward(requester)).await;
        }
        // A hub that has admitted this node has not admitted its clients.
        if self.peer.has_joined(&to) {
            return self.respond_as_hub(requester, Response::Denied(Denial::NotMember)).await;
        }
        let Some(server) = &self.hub_server else { return };
        let addresses = self.partner_addresses(&to);
        let (is_silent, may_probe) = (server.outgoing.silent.contains(&to), server.outgoing.may_probe(&to));
        if !is_silent || self.peer.peers().contains(&to) {
            let purpose = Purpose::Proxy(to.clone(), Instant::now(), requester);
            return self.send_as_hub(to, addresses, request, purpose).await;
        }
        if may_probe {
            let probe = Request::Info.to_request();
            self.send_as_hub(to.clone(), addresses, probe, Purpose::Probe(to)).await;
        }
        self.respond_as_hub(requester, Response::Denied(Denial::Unreachable)).await;
    }

    /// Any request makes the network find the node and connect to it.
    pub(super) async fn locate_node(&mut self, node: NodeId, requester: Requester) {
        if self.is_hub_congested() {
            return self.respond_as_hub(requester, Response::Denied(Denial::Busy)).await;
        }
        let request = Request::Info.to_request();
        self.send_as_hub(node.clone(), Vec::new(), request, Purpose::Locate(node, requester)).await;
    }

    /// Begins the relays that are due. The state machine has scheduled the next attempt of each.
    pub(super) async fn send_due_relays(&mut self) -> Result<(), StorageError> {
        let Some(server) = &mut self.hub_server else { return Ok(()) };
        let room = server.outgoing.room();
        let mut relays = server.transact(&self.own.store, |hub, table| hub.due_relays(table, now(), room))?;
        let is_reached = |relay: &Relay| !relay.is_optional || self.peer.peers().contains(&relay.to);
        relays.retain(|relay| is_reached(relay) && !server.outgoing.is_under_way(relay));
        for relay in relays {
            self.send_as_hub(relay.to.clone(), Vec::new(), relay.request.clone(), Purpose::Relay(relay))
                .await;
        }
        Ok(())
    }

    pub(super) async fn send_due_probes(&mut self) -> Result<(), StorageError> {
        let Some(server) = &mut self.hub_server else { return Ok(()) };
        let room = server.outgoing.room();
        let due = server.transact(&self.own.store, |hub, table| hub.due_probes(table, now(), room))?;
        let due: Vec<_> =
            due.into_iter().map(|first| (first.node, server.dialable(first.addresses))).collect();
        for (node, addresses) in due {
            let request = Request::Info.to_request();
            self.send_as_hub(node.clone(), addresses, request, Purpose::Probe(node)).await;
        }
        Ok(())
    }

    /// Tells members' other hubs of withdrawals that the network does not carry.
    pub(super) async fn send_due_retractions(&mut self) -> Result<(), StorageError> {
        let Some(server) = &mut self.hub_server else { return Ok(()) };
        let room = server.outgoing.room();
        let due = server.transact(&self.own.store, |hub, table| hub.due_retractions(table, now(), room))?;
        let due = Vec::from_iter(due.into_iter().map(|one| (server.dialable(one.to.addresses.clone()), one)));
        for (addresses, one) in due {
            let request = withdrawals::Request::Offer(vec![one.tombstones.clone()]).to_request();
            self.send_as_hub(one.to.node.clone(), addresses, request, Purpose::Retraction(one)).await;
        }
        Ok(())
    }

    /// A node has connected: relays for it need not wait.
    pub(crate) fn hurry_relays(&mut self, node: &NodeId) {
        if let Some(server) = &mut self.hub_server {
            // Without the disk they keep their schedule.
            let _ = server.transact(&self.own.store, |hub, table| hub.connected(table, now(), node));
        }
    }

    /// One of the hub's requests has ended. What the disk refuses to record is sent again.
    pub(crate) async fn hub_request_ended(&mut self, token: u64, result: Result<Vec<u8>, RequestFailure>) {
        let Some(server) = &mut self.hub_server else { return };
        let Some(purpose) = server.outgoing.waiting.remove(&token) else { return };
        server.due_at = Instant::now();
        match &purpose {
            Purpose::Proxy(hub, began, _) => {
                server.outgoing.set_silent(hub, result.is_err() && began.elapsed() >= SLOW_FAILURE);
            }
            Purpose::Probe(hub) if result.is_ok() => server.outgoing.set_silent(hub, false),
            _ => {}
        }
        let store = &self.own.store;
        match purpose {
            Purpose::Advert(posting) => self.cache_advert(&posting, &result.unwrap_or_default()),
            Purpose::Forward(requester) | Purpose::Proxy(_, _, requester) => {
                let response = result.map_or(Response::Denied(Denial::Unreachable), Response::Forwarded);
                self.respond_as_hub(requester, response).await;
            }
            Purpose::Locate(node, requester) => {
                let addresses = self.listening_addresses(&node).await;
                self.respond_as_hub(requester, Response::Addresses(addresses)).await;
            }
            Purpose::Probe(node) => {
                // A hub that is busy is there.
                let response = result.ok().and_then(|bytes| Request::read_response(&bytes).ok());
                let _ =
                    server.transact(store, |hub, table| hub.probed(table, now(), &node, response.is_some()));
            }
            Purpose::Retraction(retraction) => {
                let response = result.ok().and_then(|bytes| withdrawals::Request::read_response(&bytes).ok());
                if response == Some(withdrawals::Response::Taken) {
                    let _ = server.transact(store, |hub, table| hub.retracted(table, &retraction));
                }
            }
            Purpose::Relay(relay) => {
                if let Ok(response) = result {
                    let _ = server.transact(store, |hub, table| hub.relayed(table, now(), &relay, &response));
                }
            }
        }
    }

    /// Where a node says it listens, or where the hub dialled it. Never where a connection came from, which may be a member's address.
    async fn listening_addresses(&mut self, node: &NodeId) -> Vec<String> {
        let Some(network) = &self.network else { return Vec::new() };
        let Ok(snapshot) = network.snapshot().await else { return Vec::new() };
        let dialled = snapshot.peers.into_iter().filter(|peer| peer.node == *node && peer.outbound);
        let known = snapshot.known.into_iter().filter(|contact| contact.node == *node);
        let addresses = dialled.map(|peer| peer.address).chain(known.flat_map(|contact| contact.addresses));
        addresses.take(ADDRESSES_MAX).collect()
    }

    fn is_hub_congested(&self) -> bool {
        self.hub_server.as_ref().is_none_or(|server| server.outgoing.waiting.len() >= HUB_OUTGOING_MAX)
    }

    pub(super) async fn send_as_hub(
        &mut self,
        peer: NodeId,
        addresses: Vec<String>,
        bytes: Vec<u8>,
        purpose: Purpose,
    ) {
        let Some(server) = &mut self.hub_server else { return };
        let token = OUTGOING | server.outgoing.next_token;
        server.outgoing.next_token += 1;
        server.outgoing.waiting.insert(token, purpose);
        if let Err(error) = self.send(network::Command::Request { token, peer, addresses, bytes }).await {
            debug!(%error, "a request of the hub is not sent");
        }
    }
}
