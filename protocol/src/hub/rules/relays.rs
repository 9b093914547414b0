//! Requests that the hub takes to nodes: those that it can read, to and from earlier releases, and the sealed ones.

use serde::{Deserialize, Serialize};

use super::{
    Effect, Failure, Hub, ORDERS, Result, Work, cost,
    messages::{self, Head, Incoming, Queue, Room},
    node_key, nodes, require,
    tables::{ALL, Table, damaged},
};
use crate::{
    extension::{self, Envelope},
    hub::{
        request::{Denial, Push},
        sealed::{Body, SealError, Sealed},
        storage::Storage,
    },
    id::{Id, NodeId},
    key::PublicKey,
    limits::{BUDGETS_MAX, HUB_RELAY_RETRY_MAX_MS, STRANGER_MESSAGE_BYTES_MAX},
    message::{Refusal, Request, Response},
    peer::{Contact, party::Party},
    time::Timestamp,
};

/// How a plain `recall` begins: a map of one entry, its name.
const RECALL: &[u8] = b"\xa1\x66recall";

/// How the plain requests of a conversation begin.
const CONVERSATION: [&[u8]; 3] = [b"\xa1\x67inquire", b"\xa1\x66letter", RECALL];

/// The time before the second try; it doubles with each further one.
const FIRST_RETRY_MS: u64 = 5000;

/// A request to send for a member.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Relay {
    /// The receiver.
    pub to: NodeId,
    /// The request.
    pub request: Vec<u8>,
    /// Whether the receiver fetches here too, so that it is sent only over a connection that exists.
    pub is_optional: bool,
    member: PublicKey,
    /// The id of the sealed request in it.
    sealed: Option<Id>,
}

/// That a member has requests for a node. For sealed requests the hub's own key is in the member's place.
#[derive(Serialize, Deserialize)]
struct Route {
    to: NodeId,
    member: PublicKey,
    tries: u32,
}

impl Route {
    fn key(&self) -> Vec<u8> {
        Table::Queue.key(&[&node_key(&self.to), self.member.as_bytes()])
    }

    fn queue(&self) -> Queue {
        Queue::to_node(&self.member, &node_key(&self.to))
    }
}

fn is_extension(request: &[u8], names: [&str; 2]) -> bool {
    Envelope::decode(request).is_ok_and(|envelope| names.contains(&envelope.name()))
}

/// A hub is no general proxy.
pub(super) fn is_forwarded(request: &[u8]) -> bool {
    is_extension(request, ["apply", "advert"])
}

/// A node of an earlier release has no conversation key. Its own key stands in.
fn conversation_of(node: &NodeId) -> PublicKey {
    node.key().unwrap_or_else(|| PublicKey::from_bytes(node_key(node)))
}

impl Hub {
    /// Whether bytes are meant as a plain `inquire`, `letter` or `recall`.
    pub fn is_unsealed(bytes: &[u8]) -> bool {
        CONVERSATION.iter().any(|prefix| bytes.starts_with(prefix))
    }

    /// Seals a plain request to the member for whom it is, and answers alike if there is none.
    ///
    /// `None` for a request that the node answers itself: one for any of its `own` keys, another kind, or an illegal one.
    pub fn unsealed(
        &mut self,
        storage: &mut dyn Storage,
        now: Timestamp,
        from: &Contact,
        bytes: &[u8],
        own: &[PublicKey],
    ) -> Result<Option<(Response, Vec<Effect>)>> {
        let refused = |refusal| Ok(Some((Response::Refused(refusal), Vec::new())));
        if !Hub::is_unsealed(bytes) {
            return Ok(None);
        }
        if self.strangers.take(Party::of(from), cost(bytes), ORDERS, now, BUDGETS_MAX) != Some(true) {
            return refused(Refusal::Busy);
        }
        let Ok(request) = Request::decode(bytes) else { return Ok(None) };
        let member = match &request {
            Request::Inquire(inquiry) => inquiry.body().view(),
            Request::Letter { letter, .. } => letter.body().to(),
            Request::Recall(recall) => recall.body().seeker,
            _ => return Ok(None),
        };
        if own.contains(&member) {
            return Ok(None);
        }
        if let Request::Inquire(inquiry) = &request {
            // Without an invitation it asks for proof at once, which a lease never allows. No node keeps such an inquiry.
            if inquiry.body().invitation().is_none() {
                return Ok(Some((Response::Received, Vec::new())));
            }
            if !inquiry.body().is_current(now) {
                return refused(Refusal::NotCurrent);
            }
        }
        let Ok(message) =
            self.seal(member, Body::Unsealed { node: from.node.clone(), bytes: bytes.to_vec() })
        else {
            return refused(Refusal::Malformed);
        };
        let incoming = Incoming {
            member,
            conversation: conversation_of(&from.node),
            message,
            notifies: true,
            until: None,
        };
        let result = self.put(storage, now, from, &incoming);
        match self.counted(result)? {
            Ok(effects) => Ok(Some((Response::Received, effects))),
            Err(Denial::NotMember) => refused(Refusal::NotKept),
            Err(Denial::TooLarge) => refused(Refusal::Malformed),
            Err(_) => refused(Refusal::Busy),
        }
    }

    /// The requests to send now: the oldest of each member for each node, so that they arrive in order. Each is due again later, so a
    /// failure needs no report.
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

    /// Of sealed requests, each try takes another party's oldest, so that one that is over a rate limit holds up nobody else.
    fn next_relay(&self, storage: &dyn Storage, route: &Route) -> Result<Option<Relay>> {
        let (to, member) = (route.to.clone(), route.member);
        if member != self.node.public() {
            let Some((oldest, _)) = route.queue().heads(storage, 1)?.pop() else { return Ok(None) };
            let request = messages::body(storage, &oldest)?;
            return Ok(Some(Relay { to, request, is_optional: false, member, sealed: None }));
        }
        let mut oldest = nodes::in_fair_order(Queue::for_node(&node_key(&to)).heads(storage, ALL)?);
        oldest.retain(|(rank, _)| *rank == 0);
        let Some((_, row)) = oldest.get(route.tries as usize % oldest.len().max(1)) else { return Ok(None) };
        let request = extension::request(&Push(nodes::stored(storage, row)?));
        let is_optional = self.is_receiver(storage, &to)?;
        Ok(Some(Relay { to, request, is_optional, member, sealed: Some(row.1.id) }))
    }

    /// Makes the sealed requests for a node due.
    pub(super) fn schedule_push(&self, storage: &mut dyn Storage, now: Timestamp, to: &NodeId) -> Result<()> {
        let route = Route { to: to.clone(), member: self.node.public(), tries: 0 };
        storage.write(&route.key(), &route, Some(now))
    }

    /// Seals a response to the member, and makes the next request for that node due. After `busy`, or while the member's mailbox is
    /// full, the request stays and is sent again.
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
        if let Some(id) = relay.sealed {
            return match self.respond(storage, now, &relay.to, id, response) {
                Ok(()) => self.schedule_push(storage, now, &relay.to),
                Err(Failure::Storage(error)) => Err(error),
                Err(Failure::Denied(_)) => Ok(()),
            };
        }
        let route = Route { to: relay.to.clone(), member: relay.member, tries: 0 };
        let (queue, request) = (route.queue(), Id::of(&relay.request));
        let oldest = queue.heads(storage, 1)?.pop().filter(|(_, head)| head.id == request);
        let Some((key, head)) = oldest else { return Ok(()) };
        // After a mailbox is closed, only its erasure requests are left, and nobody fetches their responses.
        if self.has_mailbox(storage, &relay.member)? {
            let is_legal = response.len() <= STRANGER_MESSAGE_BYTES_MAX;
            let bytes =
                if is_legal { response.to_vec() } else { Response::Refused(Refusal::Malformed).encode() };
            let message = self.seal(relay.member, Body::Response { request, bytes }).map_err(damaged)?;
            let new = Head::new(now, message.as_bytes(), Room::Established, conversation_of(&relay.to));
            let inbox = Queue::to_member(&relay.member);
            if !messages::fits_established(&inbox.heads(storage, ALL)?, &new) {
                return Ok(());
            }
            messages::append(storage, &inbox, &new, message.as_bytes())?;
        }
        self.delivered(storage, now, &queue, &key, &head)?;
        storage.write(&route.key(), &route, Some(now))
    }

    /// Makes the requests for a node due that has connected, and says whether there are any.
    pub fn connected(&self, storage: &mut dyn Storage, now: Timestamp, node: &NodeId) -> Result<bool> {
        let routes = storage.rows::<Route>(&Table::Queue.key(&[&node_key(node)]), ALL)?;
        for (key, _) in &routes {
            storage.reschedule(key, now)?;
        }
        Ok(!routes.is_empty())
    }

    pub(super) fn relay(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        member: &PublicKey,
        to: NodeId,
        request: &[u8],
    ) -> Result<(), Failure> {
        let is_relayed = (Hub::is_unsealed(request) && Request::decode(request).is_ok())
            || is_extension(request, ["attachment", "last-message"]);
        require(is_relayed && to != self.id && member.agreement().is_some(), Denial::Illegal)?;
        let room = if request.starts_with(RECALL) { Room::Erasure } else { Room::Reply };
        let head = Head::new(now, request, room, conversation_of(&to));
        let route = Route { to, member: *member, tries: 0 };
        self.send(storage, member, &route.queue(), &head, request, None)?;
        if !storage.contains(&route.key())? {
            storage.write(&route.key(), &route, Some(now))?;
        }
        Ok(())
    }

    fn seal(&self, member: PublicKey, body: Body) -> Result<Sealed, SealError> {
        Sealed::new(&self.node, member, self.node.public(), Vec::new(), body)
    }
}
