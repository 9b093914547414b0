//! Sealed requests that the hub takes to nodes.

use serde::{Deserialize, Serialize};

use super::{
    Failure, Hub, Result, Work,
    messages::Queue,
    node_key, nodes,
    tables::{ALL, Table},
};
use crate::{
    hub::{request::Push, storage::Storage},
    id::{Id, NodeId},
    limits::HUB_RELAY_RETRY_MAX_MS,
    message::{Refusal, Response},
    request::{Kind, TypedRequest},
    time::Timestamp,
};

/// The time before the second try; it doubles with each further one.
const FIRST_RETRY_MS: u64 = 5000;

/// A request to send.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Relay {
    /// The receiver.
    pub to: NodeId,
    /// The request.
    pub request: Vec<u8>,
    /// Whether the receiver fetches here too, so that it is sent only over a connection that exists.
    pub is_optional: bool,
    /// The id of the sealed request in it.
    sealed: Id,
}

/// That requests wait for a node.
#[derive(Serialize, Deserialize)]
struct Route {
    to: NodeId,
    tries: u32,
}

/// A hub is no general proxy.
pub(super) fn is_forwarded(request: &[u8]) -> bool {
    Kind::of(request) == Some(Kind::Advert)
}

impl Hub {
    /// The requests to send now, one for each node. Each is due again later, so a failure needs no report.
    pub fn due_relays(&self, storage: &mut dyn Storage, now: Timestamp, limit: usize) -> Result<Vec<Relay>> {
        let mut relays = Vec::new();
        for (key, mut route) in storage.due_rows::<Route>(Work::Relays, now, limit)? {
            let Some(relay) = self.next_relay(storage, &route)? else {
                storage.remove(&key)?;
                continue;
            };
            let wait_ms = (FIRST_RETRY_MS << route.tries.min(16)).min(HUB_RELAY_RETRY_MAX_MS);
            route.tries = route.tries.saturating_add(1);
            storage.write(&key, &route, Some(now.plus_ms(wait_ms)))?;
            relays.push(relay);
        }
        Ok(relays)
    }

    /// Each try takes another party's oldest, so that one that is over a rate limit holds up nobody else.
    fn next_relay(&self, storage: &dyn Storage, route: &Route) -> Result<Option<Relay>> {
        let to = route.to.clone();
        let mut oldest = nodes::in_fair_order(Queue::for_node(&node_key(&to)).heads(storage, ALL)?);
        oldest.retain(|(rank, _)| *rank == 0);
        let Some((_, row)) = oldest.get(route.tries as usize % oldest.len().max(1)) else { return Ok(None) };
        let request = Push(nodes::stored(storage, row)?).to_request();
        let is_optional = self.is_receiver(storage, &to)?;
        Ok(Some(Relay { to, request, is_optional, sealed: row.1.id }))
    }

    /// Makes the sealed requests for a node due.
    pub(super) fn schedule_push(&self, storage: &mut dyn Storage, now: Timestamp, to: &NodeId) -> Result<()> {
        let key = Table::Queue.key(&[&node_key(to), self.node.public().as_bytes()]);
        storage.write(&key, &Route { to: to.clone(), tries: 0 }, Some(now))
    }

    /// Keeps a response for its sender, and makes the next request for that node due. After `busy`, the request is sent again.
    pub fn relayed(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        relay: &Relay,
        response: &[u8],
    ) -> Result<()> {
        if response == Response::Refused(Refusal::Busy).encode() {
            return Ok(());
        }
        match self.respond(storage, now, &relay.to, relay.sealed, response) {
            Ok(()) => self.schedule_push(storage, now, &relay.to),
            Err(Failure::Storage(error)) => Err(error),
            Err(Failure::Denied(_)) => Ok(()),
        }
    }

    /// Makes the requests for a node due that has connected, and says whether there are any.
    pub fn connected(&self, storage: &mut dyn Storage, now: Timestamp, node: &NodeId) -> Result<bool> {
        let routes = storage.rows::<Route>(&Table::Queue.key(&[&node_key(node)]), ALL)?;
        for (key, _) in &routes {
            storage.reschedule(key, now)?;
        }
        Ok(!routes.is_empty())
    }
}
