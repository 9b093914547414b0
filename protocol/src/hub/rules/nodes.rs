//! Sealed requests between nodes that are not online together.
//!
//! A sender has one *slot* for each receiver and topic. The slot holds the request until the receiver has answered, and then the
//! answer. A sender therefore keeps no state: it polls, and sends again what the hub does not have.

use std::collections::BTreeMap;

use super::{
    Effect, Failure, Hub, Result,
    marks::DAY_MS,
    messages::{self, Head, Queue, Room},
    node_key, require,
    tables::{ALL, Table, damaged},
};
use crate::{
    hub::{
        request::{Denial, Response, Stored},
        sealed::Sealed,
        storage::Storage,
    },
    id::{Id, NodeId},
    key::PublicKey,
    limits::{
        HUB_FETCH_MAX, MAILBOX_IDLE_MS, NODE_QUEUE_BYTES_MAX, NODE_QUEUE_REQUESTS_MAX,
        NODE_REQUESTS_LARGE_PER_DAY, NODE_REQUESTS_OUTWARD_PER_DAY, NODE_REQUESTS_PER_DAY, SEALED_BYTES_MAX,
        STRANGER_MESSAGE_BYTES_MAX,
    },
    peer::{Contact, party::Party},
    time::Timestamp,
};

type Row = (Vec<u8>, Head);

/// A request for a node, as it was ordered.
pub(super) struct Sent {
    pub signer: PublicKey,
    pub to: NodeId,
    pub topic: Id,
    pub message: Sealed,
    pub notifies: bool,
}

/// The oldest request of each party, then the second of each, and so on: a flood delays nobody else.
pub(super) fn in_fair_order(rows: Vec<Row>) -> Vec<(usize, Row)> {
    let mut counts = BTreeMap::<u64, usize>::new();
    let ranked = |row: Row| {
        let count = counts.entry(row.1.party).or_default();
        *count += 1;
        (*count - 1, row)
    };
    let mut rows: Vec<_> = rows.into_iter().map(ranked).collect();
    rows.sort_by_key(|(rank, _)| *rank);
    rows
}

pub(super) fn stored(storage: &dyn Storage, (key, head): &Row) -> Result<Stored> {
    let message = Sealed::from_bytes(messages::body(storage, key)?).map_err(damaged)?;
    Ok(Stored { at: head.at, party: head.party, message })
}

/// The requests that give way to `new`, newest first, from whichever party has more than the sender's. `None` if it cannot fit.
fn displaced(mut rows: Vec<Row>, new: &Head) -> Option<Vec<Vec<u8>>> {
    let mut keys = Vec::new();
    loop {
        let is_too_many = rows.len() >= NODE_QUEUE_REQUESTS_MAX;
        let bytes: usize = rows.iter().map(|(_, head)| head.bytes).sum();
        if !is_too_many && bytes + new.bytes <= NODE_QUEUE_BYTES_MAX {
            return Some(keys);
        }
        let mut shares = BTreeMap::<u64, usize>::new();
        for head in rows.iter().map(|(_, head)| head).chain([new]) {
            *shares.entry(head.party).or_default() += if is_too_many { 1 } else { head.bytes };
        }
        let own = shares.get(&new.party).copied();
        let (party, _) =
            shares.into_iter().max_by_key(|(_, share)| *share).filter(|most| Some(most.1) > own)?;
        keys.push(rows.remove(rows.iter().rposition(|(_, head)| head.party == party)?).0);
    }
}

impl Hub {
    /// A head names its slot in the place of a conversation's key.
    fn slot(&self, signer: &PublicKey, to: &NodeId, topic: Id) -> PublicKey {
        PublicKey::from_bytes(self.keyed("slot", &[signer.as_bytes(), &node_key(to), &topic.0]).0)
    }

    /// The number by which `node` tells the requests of a member from those of others.
    #[doc(hidden)]
    pub fn party_at(&self, node: &NodeId, member: &PublicKey) -> u64 {
        self.party_number(node, &Party::view(member).number().to_be_bytes())
    }

    fn party_number(&self, node: &NodeId, party: &[u8]) -> u64 {
        self.keyed_number("party", &[&node_key(node), party])
    }

    /// Its row has the view of the member who is notified for that node, if there is one.
    fn receiver(&self, node: &NodeId) -> Vec<u8> {
        self.mark("receiver", &[&node_key(node)])
    }

    /// Whether a node fetches its requests here, so that the hub need not look for it.
    pub(super) fn is_receiver(&self, storage: &dyn Storage, node: &NodeId) -> Result<bool> {
        Ok((storage.contains(&self.receiver(node))? && self.is_admitted(storage, node)?)
            || self.is_guest(storage, node)?)
    }

    pub(super) fn keep_request(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        from: &Contact,
        sent: &Sent,
    ) -> Result<Vec<Effect>, Failure> {
        let Sent { signer, to, topic, message, notifies } = sent;
        require(*to != self.id && to.key().is_some(), Denial::Illegal)?;
        let is_own = self.has_mailbox(storage, signer)? || self.is_admitted(storage, &NodeId::of(signer))?;
        let is_outward = !self.is_admitted(storage, to)?;
        // Where anybody can open a mailbox, demanding one would only shut out an office that joined without a code.
        if !is_own && is_outward && self.settings.invited_only {
            let is_for_guest = self.is_guest(storage, &NodeId::of(signer))? || self.is_guest(storage, to)?;
            require(is_for_guest, Denial::NotMember)?;
            require(self.has_room_for_guests(storage)?, Denial::Full)?;
        }

        let party = if is_own { Party::view(signer) } else { Party::of(from) }.number().to_be_bytes();
        let mut head = Head::new(now, message.as_bytes(), Room::Stranger, self.slot(signer, to, *topic));
        head.party = self.party_number(to, &party);
        let queue = Queue::for_node(&node_key(to));
        let (same, others): (Vec<_>, Vec<_>) = queue
            .heads(storage, ALL)?
            .into_iter()
            .partition(|(_, old)| old.conversation == head.conversation);
        if same.iter().any(|(_, old)| old.id == head.id) {
            return Ok(Vec::new());
        }

        let budgets = [
            ("node requests", NODE_REQUESTS_PER_DAY, true),
            ("large node requests", NODE_REQUESTS_LARGE_PER_DAY, head.bytes > STRANGER_MESSAGE_BYTES_MAX),
            ("outward node requests", NODE_REQUESTS_OUTWARD_PER_DAY, is_outward),
        ];
        let allowances: Vec<_> = (budgets.into_iter().filter(|(.., applies)| *applies))
            .map(|(purpose, most, _)| self.allowance(now, purpose, &[&party], most.into()))
            .collect();
        require(storage.allows(&allowances)?, Denial::Busy)?;
        require(self.has_room(storage, head.bytes)?, Denial::Full)?;
        let displaced = displaced(others, &head).ok_or(Denial::Full)?;

        self.retract(storage, signer, to, *topic)?;
        for key in displaced {
            messages::delete(storage, &key)?;
        }
        storage.spend(&allowances)?;
        messages::append(storage, &queue, &head, message.as_bytes())?;
        self.schedule_push(storage, now, to)?;
        let reader = storage.read::<Option<PublicKey>>(&self.receiver(to))?.flatten().or_else(|| to.key());
        let is_mail_due = match reader.filter(|_| *notifies) {
            Some(key) => self.arrived(storage, now, &key, None)?,
            None => false,
        };
        Ok([Effect::RelayDue].into_iter().chain(is_mail_due.then_some(Effect::MailDue)).collect())
    }

    /// Empties a slot.
    pub(super) fn retract(
        &self,
        storage: &mut dyn Storage,
        signer: &PublicKey,
        to: &NodeId,
        topic: Id,
    ) -> Result<()> {
        let slot = self.slot(signer, to, topic);
        let mut rows = Queue::for_node(&node_key(to)).heads(storage, ALL)?;
        rows.retain(|(_, head)| head.conversation == slot);
        rows.extend(Queue::of_slot(&slot).heads(storage, ALL)?);
        rows.iter().try_for_each(|(key, _)| messages::delete(storage, key))
    }

    pub(super) fn poll(
        &self,
        storage: &dyn Storage,
        signer: &PublicKey,
        to: &NodeId,
        topic: Id,
        id: Id,
    ) -> Result<Response> {
        let slot = self.slot(signer, to, topic);
        if let Some((key, _)) =
            Queue::of_slot(&slot).heads(storage, 1)?.pop().filter(|(_, head)| head.id == id)
        {
            return Ok(Response::Forwarded(messages::body(storage, &key)?));
        }
        let rows = Queue::for_node(&node_key(to)).heads(storage, ALL)?;
        let is_waiting = rows.iter().any(|(_, head)| (head.id, head.conversation) == (id, slot));
        Ok(if is_waiting { Response::Done } else { Response::Absent })
    }

    pub(super) fn receive(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        node: &NodeId,
        member: Option<PublicKey>,
    ) -> Result<Response> {
        node.key().map_or(Ok(()), |key| super::subscribers::visit(storage, now, &key))?;
        if self.is_admitted(storage, node)? {
            // Both have then named the other.
            let admission = |view: &PublicKey| Table::Admitted.key(&[&node_key(node), view.as_bytes()]);
            let is_named = member.map(|view| storage.contains(&admission(&view))).transpose()? == Some(true);
            let until = Timestamp::from_unix_ms((now.unix_ms() / DAY_MS + 1) * DAY_MS + MAILBOX_IDLE_MS);
            storage.write(&self.receiver(node), &member.filter(|_| is_named), Some(until))?;
        }
        let rows = in_fair_order(Queue::for_node(&node_key(node)).heads(storage, ALL)?);
        let (mut messages, mut bytes) = (Vec::new(), 0);
        for (_, row) in rows.iter().take(HUB_FETCH_MAX) {
            bytes += row.1.bytes;
            if bytes > SEALED_BYTES_MAX {
                break;
            }
            messages.push(stored(storage, row)?);
        }
        Ok(Response::Messages { more: messages.len() < rows.len(), messages })
    }

    /// A full hub still takes an answer that is no larger than a stranger's message, since it frees the request.
    pub(super) fn respond(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        node: &NodeId,
        id: Id,
        response: &[u8],
    ) -> Result<(), Failure> {
        let is_small = response.len() <= STRANGER_MESSAGE_BYTES_MAX;
        require(!response.is_empty(), Denial::Illegal)?;
        require(is_small || self.has_room(storage, response.len())?, Denial::Full)?;
        let rows = Queue::for_node(&node_key(node)).heads(storage, ALL)?;
        if let Some((key, request)) = rows.into_iter().find(|(_, head)| head.id == id) {
            messages::delete(storage, &key)?;
            let head = Head { id, ..Head::new(now, response, Room::Reply, request.conversation) };
            messages::append(storage, &Queue::of_slot(&request.conversation), &head, response)?;
        }
        Ok(())
    }
}
