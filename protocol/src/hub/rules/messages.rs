//! Messages in a mailbox: who has room, who gives way, fetching and acknowledging.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::{
    Effect, Failure, Hub, MailEvent, Result, mail, require,
    tables::{ALL, Table, damaged},
};
use crate::{
    hub::{
        request::{Denial, Response, Stored},
        sealed::Sealed,
        storage::Storage,
    },
    id::Id,
    key::PublicKey,
    limits::{
        HUB_FETCH_MAX, MAILBOX_BYTES_MAX, MAILBOX_ERASURE_BYTES_MAX, MAILBOX_ERASURE_TTL_MS,
        MAILBOX_KEPT_MAX_MS, MAILBOX_MESSAGE_TTL_MS, MAILBOX_MESSAGES_MAX, SEALED_BYTES_MAX,
        STRANGER_MESSAGE_BYTES_MAX, STRANGER_MESSAGES_KEPT,
    },
    peer::{Contact, party::Party},
    time::Timestamp,
};

/// A message for a member.
pub(super) struct Incoming {
    pub member: PublicKey,
    pub conversation: PublicKey,
    pub message: Sealed,
    /// Whether it causes an e-mail.
    pub notifies: bool,
    /// The end of its conversation, as its sender states it.
    pub until: Option<Timestamp>,
}

/// The messages of one mailbox for one receiver, in order: the start of their keys.
pub(super) struct Queue(Vec<u8>);

const TO_MEMBER: u8 = 0;
const FROM_MEMBER: u8 = 1;
const FOR_NODE: u8 = 2;
const ANSWER: u8 = 3;

impl Queue {
    pub fn to_member(member: &PublicKey) -> Self {
        Queue(Table::Head.key(&[member.as_bytes(), &[TO_MEMBER]]))
    }

    fn to_conversation(member: &PublicKey, conversation: &PublicKey) -> Self {
        Queue(Table::Head.key(&[member.as_bytes(), &[FROM_MEMBER, 0], conversation.as_bytes()]))
    }

    /// The sealed requests for a node, from anybody.
    pub fn for_node(node: &[u8; 32]) -> Self {
        Queue(Table::Head.key(&[node, &[FOR_NODE]]))
    }

    /// The answer to one of those.
    pub fn of_slot(slot: &PublicKey) -> Self {
        Queue(Table::Head.key(&[slot.as_bytes(), &[ANSWER]]))
    }

    fn of_signer(member: &PublicKey, signer: &PublicKey) -> Self {
        if member == signer { Queue::to_member(member) } else { Queue::to_conversation(member, signer) }
    }

    pub fn heads(&self, storage: &dyn Storage, limit: usize) -> Result<Vec<(Vec<u8>, Head)>> {
        storage.rows(&self.0, limit)
    }
}

/// The room of a mailbox that a message takes. Each kind has its own, so that none crowds out another.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Room {
    Stranger,
    Established,
    Reply,
    Erasure,
}

/// The room of a member's reports. No other message from a member takes it.
const REPORTS: Room = Room::Established;

/// What is known of a message.
#[derive(Serialize, Deserialize)]
pub(super) struct Head {
    pub id: Id,
    pub at: Timestamp,
    pub bytes: usize,
    pub room: Room,
    pub party: u64,
    pub conversation: PublicKey,
}

impl Head {
    pub fn new(at: Timestamp, body: &[u8], room: Room, conversation: PublicKey) -> Self {
        Head { id: Id::of(body), at, bytes: body.len(), room, party: 0, conversation }
    }
}

/// The key of a body has the number with which the key of its head ends.
fn body_key(head_key: &[u8]) -> Vec<u8> {
    Table::Body.key(&[&head_key[head_key.len() - 8..]])
}

pub(super) fn body(storage: &dyn Storage, head_key: &[u8]) -> Result<Vec<u8>> {
    storage.get(&body_key(head_key))?.ok_or_else(|| damaged("a message has no body"))
}

pub(super) fn append(storage: &mut dyn Storage, queue: &Queue, head: &Head, body: &[u8]) -> Result<()> {
    append_until(storage, queue, head, body, None)
}

/// `until` is the end of the message's conversation, as its sender states it.
fn append_until(
    storage: &mut dyn Storage,
    queue: &Queue,
    head: &Head,
    body: &[u8],
    until: Option<Timestamp>,
) -> Result<()> {
    let ttl_ms = if head.room == Room::Erasure { MAILBOX_ERASURE_TTL_MS } else { MAILBOX_MESSAGE_TTL_MS };
    let until = until.unwrap_or(head.at).clamp(head.at.plus_ms(ttl_ms), head.at.plus_ms(MAILBOX_KEPT_MAX_MS));
    let counter = Table::State.key(&[b"number"]);
    let number = storage.read::<u64>(&counter)?.unwrap_or(0);
    storage.write(&counter, &(number + 1), None)?;
    let key = [queue.0.as_slice(), number.to_be_bytes().as_slice()].concat();
    storage.write(&key, head, Some(until))?;
    storage.put(&body_key(&key), body)?;
    storage.add_to_total(Table::Body, head.bytes as i64)
}

pub(super) fn delete(storage: &mut dyn Storage, key: &[u8]) -> Result<()> {
    let Some(head) = storage.read::<Head>(key)? else { return Ok(()) };
    storage.delete(&body_key(key))?;
    storage.remove(key)?;
    storage.add_to_total(Table::Body, -(head.bytes as i64))
}

fn all_heads(storage: &dyn Storage, member: &PublicKey) -> Result<Vec<(Vec<u8>, Head)>> {
    storage.rows(&Table::Head.key(&[member.as_bytes()]), ALL)
}

/// Deletes all of a mailbox's messages but erasure requests.
pub(super) fn clear(storage: &mut dyn Storage, member: &PublicKey) -> Result<()> {
    for (key, head) in all_heads(storage, member)? {
        if head.room != Room::Erasure {
            delete(storage, &key)?;
        }
    }
    Ok(())
}

/// Messages and bytes, in both directions.
pub(super) fn usage(storage: &dyn Storage, member: &PublicKey) -> Result<(u64, u64)> {
    let heads = all_heads(storage, member)?;
    Ok((heads.len() as u64, heads.iter().map(|(_, head)| head.bytes as u64).sum()))
}

pub(super) fn waiting(storage: &dyn Storage, member: &PublicKey) -> Result<u32> {
    Ok(u32::try_from(Queue::to_member(member).heads(storage, ALL)?.len()).unwrap_or(u32::MAX))
}

/// Whether `new` fits beside the heads that `counts`, in one of `shares` equal parts of a direction.
fn fits(heads: &[(Vec<u8>, Head)], new: &Head, shares: usize, counts: impl Fn(&Head) -> bool) -> bool {
    let others = heads.iter().map(|(_, head)| head).filter(|head| head.room == new.room && counts(head));
    let (count, bytes) = others.fold((1, new.bytes), |(count, bytes), head| (count + 1, bytes + head.bytes));
    count <= MAILBOX_MESSAGES_MAX / shares && bytes <= MAILBOX_BYTES_MAX / shares
}

/// Established conversations have half of the room, and one of them half of that.
pub(super) fn fits_established(heads: &[(Vec<u8>, Head)], new: &Head) -> bool {
    fits(heads, new, 2, |_| true) && fits(heads, new, 4, |head| head.conversation == new.conversation)
}

pub(super) fn fetch(
    storage: &mut dyn Storage,
    now: Timestamp,
    member: &PublicKey,
    signer: &PublicKey,
) -> Result<Response> {
    let limit = if member == signer { HUB_FETCH_MAX + 1 } else { ALL };
    let mut heads = Queue::of_signer(member, signer).heads(storage, limit)?;
    heads.retain(|(_, head)| member == signer || head.room != REPORTS || head.at <= now);
    let (mut messages, mut bytes) = (Vec::new(), 0);
    for (key, head) in heads.iter().take(HUB_FETCH_MAX) {
        bytes += head.bytes;
        if bytes > SEALED_BYTES_MAX {
            break;
        }
        let message = Sealed::from_bytes(body(storage, key)?).map_err(damaged)?;
        messages.push(Stored { at: head.at, party: head.party, message });
    }
    if member == signer {
        mail::fetched(storage, member)?;
    }
    Ok(Response::Messages { more: messages.len() < heads.len(), messages })
}

impl Hub {
    fn acknowledged(&self, queue: &Queue, id: &Id) -> Vec<u8> {
        self.mark("acknowledged", &[&id.0, &queue.0])
    }

    fn established(&self, member: &PublicKey, conversation: &PublicKey) -> Vec<u8> {
        self.mark("established", &[member.as_bytes(), conversation.as_bytes()])
    }

    /// Whether a message is waiting, or was acknowledged. The latter is remembered for as long as its sender repeats it.
    fn is_repeat(
        &self,
        storage: &mut dyn Storage,
        queue: &Queue,
        heads: &[(Vec<u8>, Head)],
        new: &Head,
    ) -> Result<bool> {
        let mark = self.acknowledged(queue, &new.id);
        if storage.contains(&mark)? {
            storage.remember(&mark, new.at.plus_ms(MAILBOX_MESSAGE_TTL_MS))?;
            return Ok(true);
        }
        Ok(heads.iter().any(|(key, head)| head.id == new.id && key.starts_with(&queue.0)))
    }

    /// Up to the mailbox's own room, every check is the same whether the mailbox exists, is absent, or hides from the sender.
    pub(super) fn put(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        from: &Contact,
        incoming: &Incoming,
    ) -> Result<Vec<Effect>, Failure> {
        let Incoming { member, conversation, message, notifies, until } = incoming;
        let is_established = storage.contains(&self.established(member, conversation))?;
        let room = if is_established { Room::Established } else { Room::Stranger };
        let party = Party::of(from).number().to_be_bytes();
        let mut head = Head::new(now, message.as_bytes(), room, *conversation);
        head.party = self.keyed_number("party", &[member.as_bytes(), &party]);

        let charged = self.mark("charged", &[member.as_bytes(), &head.id.0]);
        // The employer's answer to her application is a receipt. She then wants its messages, whomever she hides from.
        let expected = self.mark("expected", &[member.as_bytes(), conversation.as_bytes()]);
        let is_unasked = !is_established && *notifies && !storage.contains(&expected)?;
        let mut allowances = Vec::new();
        if !is_established {
            let is_welcome = !self.settings.listed_senders_only
                || self.is_from_listed(storage, conversation, &from.node)?;
            require(is_welcome, Denial::NotMember)?;
            allowances = self.allowances_of_stranger(storage, now, from, member, conversation)?;
            if is_unasked {
                allowances.extend(self.first_messages(storage, now, conversation)?);
            }
            require(head.bytes <= STRANGER_MESSAGE_BYTES_MAX, Denial::TooLarge)?;
            if storage.contains(&charged)? {
                allowances.clear();
            }
            require(storage.allows(&allowances)?, Denial::Busy)?;
        }

        let queue = Queue::to_member(member);
        let heads = queue.heads(storage, ALL)?;
        let is_hidden =
            is_unasked && self.hides_from_sender(storage, now, member, (conversation, &from.node))?;
        let is_new = self.has_mailbox(storage, member)?
            && !is_hidden
            && !self.is_repeat(storage, &queue, &heads, &head)?;
        if is_new || !allowances.is_empty() {
            require(self.has_room(storage, head.bytes)?, Denial::Full)?;
        }
        if is_new {
            if is_established {
                require(fits_established(&heads, &head), Denial::Full)?;
            } else if !fits(&heads, &head, 2, |_| true) {
                let displaced = self.displaced(storage, member, &heads, &head)?.ok_or(Denial::Full)?;
                delete(storage, displaced)?;
            }
            append_until(storage, &queue, &head, message.as_bytes(), *until)?;
        }
        if !allowances.is_empty() {
            storage.spend(&allowances)?;
            storage.remember(&charged, now.plus_ms(MAILBOX_MESSAGE_TTL_MS))?;
            if !notifies {
                storage.remember(&expected, now.plus_ms(MAILBOX_KEPT_MAX_MS))?;
            }
        }
        let event = if is_established { MailEvent::Message } else { MailEvent::Request };
        let is_mail_due = is_new
            && *notifies
            && (is_established || self.is_heard(storage, member, conversation, &from.node)?)
            && self.arrived(storage, now, member, Some(event))?;
        Ok(is_mail_due.then_some(Effect::MailDue).into_iter().collect())
    }

    /// The message that gives way to a stranger's: the newest of the party with most, if that party keeps at least as many as the
    /// newcomer's then has. One suffices, since strangers' messages fill their room by number before they do by size.
    fn displaced<'a>(
        &self,
        storage: &dyn Storage,
        member: &PublicKey,
        heads: &'a [(Vec<u8>, Head)],
        new: &Head,
    ) -> Result<Option<&'a [u8]>> {
        let mut parties: BTreeMap<u64, Vec<&[u8]>> = BTreeMap::new();
        for (key, head) in heads {
            if head.room == Room::Stranger
                && !storage.contains(&self.established(member, &head.conversation))?
            {
                parties.entry(head.party).or_default().push(key);
            }
        }
        let kept = STRANGER_MESSAGES_KEPT.max(1 + parties.get(&new.party).map_or(0, Vec::len));
        let most = parties.into_values().max_by_key(Vec::len).filter(|keys| keys.len() > kept);
        Ok(most.and_then(|keys| keys.last().copied()))
    }

    pub(super) fn reply(
        &self,
        storage: &mut dyn Storage,
        member: &PublicKey,
        head: &Head,
        message: &Sealed,
        until: Option<Timestamp>,
    ) -> Result<(), Failure> {
        require(*member != head.conversation, Denial::Illegal)?;
        // No reply outlasts the erasure request that follows it.
        let until = until.map(|until| until.min(head.at.plus_ms(MAILBOX_ERASURE_TTL_MS)));
        let queue = Queue::to_conversation(member, &head.conversation);
        self.send(storage, member, &queue, head, message.as_bytes(), until)
    }

    /// Keeps a report until it is due, if its conversation is established.
    pub(super) fn report(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        member: &PublicKey,
        conversation: &PublicKey,
        message: &Sealed,
        due: Timestamp,
    ) -> Result<(), Failure> {
        require(message.as_bytes().len() <= MAILBOX_ERASURE_BYTES_MAX, Denial::TooLarge)?;
        if !storage.contains(&self.established(member, conversation))? {
            return Ok(());
        }
        let due = due.clamp(now, now.plus_ms(MAILBOX_MESSAGE_TTL_MS));
        let head = Head::new(due, message.as_bytes(), REPORTS, *conversation);
        let queue = Queue::to_conversation(member, conversation);
        let heads = storage.rows(&Table::Head.key(&[member.as_bytes(), &[FROM_MEMBER]]), ALL)?;
        if !self.is_repeat(storage, &queue, &heads, &head)? {
            require(self.has_room(storage, head.bytes)? && fits_established(&heads, &head), Denial::Full)?;
            append(storage, &queue, &head, message.as_bytes())?;
        }
        Ok(())
    }

    /// Keeps a member's message, which establishes its conversation. A full hub still takes erasure requests.
    fn send(
        &self,
        storage: &mut dyn Storage,
        member: &PublicKey,
        queue: &Queue,
        head: &Head,
        body: &[u8],
        until: Option<Timestamp>,
    ) -> Result<(), Failure> {
        let is_erasure = head.room == Room::Erasure;
        require(!is_erasure || head.bytes <= MAILBOX_ERASURE_BYTES_MAX, Denial::TooLarge)?;
        let heads = storage.rows(&Table::Head.key(&[member.as_bytes(), &[FROM_MEMBER]]), ALL)?;
        if !self.is_repeat(storage, queue, &heads, head)? {
            let has_room = is_erasure || self.has_room(storage, head.bytes)?;
            require(has_room && fits(&heads, head, 1, |_| true), Denial::Full)?;
            append_until(storage, queue, head, body, until)?;
        }
        let until = head.at.plus_ms(MAILBOX_ERASURE_TTL_MS);
        Ok(storage.remember(&self.established(member, &head.conversation), until)?)
    }

    pub(super) fn acknowledge(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        member: &PublicKey,
        signer: &PublicKey,
        ids: &[Id],
    ) -> Result<(), Failure> {
        require(ids.len() <= HUB_FETCH_MAX, Denial::Illegal)?;
        let queue = Queue::of_signer(member, signer);
        for (key, head) in queue.heads(storage, ALL)? {
            if ids.contains(&head.id) {
                self.delivered(storage, now, &queue, &key, &head)?;
            }
        }
        Ok(())
    }

    /// Deletes a message and remembers its id.
    fn delivered(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        queue: &Queue,
        key: &[u8],
        head: &Head,
    ) -> Result<()> {
        delete(storage, key)?;
        storage.remember(&self.acknowledged(queue, &head.id), now.plus_ms(MAILBOX_MESSAGE_TTL_MS))
    }
}

const _: () = assert!(MAILBOX_MESSAGES_MAX * STRANGER_MESSAGE_BYTES_MAX <= MAILBOX_BYTES_MAX);
