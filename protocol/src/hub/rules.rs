//! The hub as a state machine: a request and the time in, a response and effects out.
//!
//! Everything durable is in a lent [`Storage`], and nothing in memory grows with the number of members. The caller wraps each call in
//! one transaction, commits it, carries out the effects, and only then responds.
//!
//! Specification: `spec/hub.md`.

mod admission;
mod alerts;
mod bars;
mod card_invitations;
mod cards;
mod cases;
mod census;
mod clock;
mod copies;
mod custody;
mod deposits;
mod escrows;
mod folders;
mod followers;
mod gateway;
mod greetings;
mod hiding;
mod hosting;
mod issuers;
mod listing;
mod lost_tail;
mod mail;
mod mail_events;
mod mailboxes;
mod marks;
mod messages;
mod mirror;
mod narrowing;
mod nodes;
mod orders;
mod organisations;
mod outside_jobs;
mod partners;
mod passes;
mod readers;
mod reading;
mod reading_limits;
mod referrals;
mod relays;
mod renames;
mod restoration;
mod retention;
mod retractions;
mod rulings;
mod senders;
mod settings;
mod staff_maps;
mod stops;
mod subscribers;
mod succession;
mod syndication;
mod tables;
mod trial;
mod vaults;
mod visitors;

use std::collections::BTreeMap;

use serde::Deserialize;

pub use self::{
    admission::{EMPLOYER_CODE_PREFIX, Invited},
    card_invitations::CardInvitation,
    cards::CardNews,
    clock::{ClockJump, ClockRecord, TrustedTime, clock_jump, clock_record},
    copies::forget_consents,
    gateway::Errand,
    hosting::HostedPosting,
    listing::AdvertFetch,
    mail::{Hiding, Mail, MailKind},
    mail_events::MailEvent,
    mailboxes::MailboxUsage,
    narrowing::{has_closed_catalogue, open_catalogue},
    passes::is_member,
    readers::Reader,
    reading::Reading,
    reading_limits::Delivery,
    relays::Relay,
    restoration::Unlogged,
    retractions::Retraction,
    settings::Settings,
    trial::Safeguard,
    vaults::AccountChange,
    visitors::VISITOR_CODE_PREFIX,
};
use self::{deposits::Announcing, marks::MARK_BYTES, tables::Table};
use super::{
    request::{Action, Challenge, Denial, Info, Order, Request, Response, Search},
    series::Tombstones,
    storage::{Storage, StorageError},
};
use crate::{
    id::{Id, NodeId},
    key::{PublicKey, SecretKey},
    limits::{
        BUDGETS_MAX, CLOCK_SKEW_MAX_MS, HUB_BYTES_PER_ORDER, HUB_CHALLENGE_TTL_MS, HUB_ORDERS_BURST,
        HUB_ORDERS_EVERY_MS, MESSAGE_BYTES_MAX,
    },
    peer::{
        Contact,
        party::{Party, Rate, Turns},
    },
    time::Timestamp,
    wire,
};

type Result<T, E = StorageError> = std::result::Result<T, E>;

const ORDERS: Rate = Rate { burst: HUB_ORDERS_BURST, every_ms: HUB_ORDERS_EVERY_MS };

/// The bytes of [`Request::Info`].
const INFO: &[u8] = b"\x64info";

/// What comes of a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    /// How it is answered.
    pub next: Next,
    /// What the node does before that.
    pub effects: Vec<Effect>,
    /// A search whose result answers the request. A node that cannot search answers with `next`.
    pub search: Option<Search>,
    /// What the node does for a browser, likewise.
    pub errand: Option<Errand>,
    /// The key for which a reply or a request was stored, so that a workspace of this hub need not poll.
    pub recipient: Option<NodeId>,
    /// For the hub's workspaces, likewise.
    #[doc(hidden)]
    pub lists: Vec<folders::StoredList>,
}

impl Outcome {
    fn new(response: Response, effects: Vec<Effect>) -> Self {
        Outcome { effects, ..Next::Respond(response).into() }
    }
}

impl From<Response> for Outcome {
    fn from(response: Response) -> Self {
        Outcome::new(response, Vec::new())
    }
}

impl From<Next> for Outcome {
    fn from(next: Next) -> Self {
        Outcome { next, effects: Vec::new(), search: None, errand: None, recipient: None, lists: Vec::new() }
    }
}

/// How a request is answered. Where the node fails at its part, it answers [`Denial::Unreachable`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Next {
    /// With this.
    Respond(Response),
    /// Send a request, and answer [`Response::Forwarded`].
    Forward {
        /// The receiver.
        to: NodeId,
        /// The request.
        request: Vec<u8>,
    },
    /// Look a node up, and answer [`Response::Addresses`].
    Locate(NodeId),
    /// Ask the workspaces about this member's addresses. Answer [`Response::Done`] until [`Response::Issuers`] is known.
    Issuers(PublicKey),
    /// Pass this member's erasure on to the workspaces, with her holder tag, and answer [`Response::Done`].
    Erase(PublicKey, Id),
    /// Send a confirmation code by e-mail, and answer [`Response::Done`].
    SendCode {
        /// To whom.
        address: String,
        /// `en` or `de`.
        language: String,
        /// Eight digits.
        code: String,
    },
}

/// What the node must do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    /// Keep these tombstones and spread them.
    Withdraw {
        /// The series.
        tombstones: Tombstones,
        /// Whether its view has a mailbox here.
        is_member: bool,
    },
    /// Let nobody read the series that these tombstones withdraw. Spread them only if the node holds a public summary that
    /// they cover.
    Retract(Tombstones),
    /// Call [`Hub::announcements`].
    LeasesDue,
    /// Stop announcing this view.
    Closed(PublicKey),
    /// Call [`Hub::due_mails`].
    MailDue,
    /// Call [`Hub::due_relays`].
    RelayDue,
}

/// The kinds of periodic work. The numbers are stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Work {
    /// [`Hub::expire`].
    Expiry = 0,
    /// [`Hub::announcements`].
    Leases = 1,
    /// [`Hub::due_probes`].
    Probes = 2,
    /// [`Hub::due_relays`].
    Relays = 3,
    /// [`Hub::due_mails`].
    Mails = 4,
    /// [`Hub::due_postings`].
    Postings = 8,
    /// [`Hub::due_adverts`].
    Adverts = 9,
    /// Job alerts.
    Alerts = 12,
    /// [`Hub::card_news`].
    Cards = 13,
    /// [`Hub::due_retractions`].
    Retractions = 14,
}

/// What a hub holds and has done.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Statistics {
    /// Open mailboxes.
    pub mailboxes: u64,
    /// Waiting messages, in both directions.
    pub messages: u64,
    /// What counts against [`Settings::bytes_max`].
    pub bytes: u64,
    /// Deposited series.
    pub series: u64,
    /// Employers' nodes that joined.
    pub employers: u64,
    /// Invitation codes with uses left.
    pub invitations: u64,
    /// Whether no further mailbox is opened.
    pub is_full: bool,
    /// Requests since the start.
    pub requests: u64,
    /// Denials since the start, by their names on the wire.
    pub denials: BTreeMap<&'static str, u64>,
}

/// Why an action was not carried out.
#[derive(Debug, thiserror::Error)]
enum Failure {
    #[error(transparent)]
    Denied(#[from] Denial),
    #[error(transparent)]
    Storage(#[from] StorageError),
}

fn require(condition: bool, otherwise: Denial) -> Result<(), Denial> {
    if condition { Ok(()) } else { Err(otherwise) }
}

/// A node as a part of a key.
fn node_key(node: &NodeId) -> [u8; 32] {
    Id::of(node.as_bytes()).0
}

/// What a request costs of a rate limit.
fn cost(bytes: &[u8]) -> u64 {
    1 + (bytes.len() / HUB_BYTES_PER_ORDER) as u64
}

/// Who an order says has signed it, before anything is verified.
fn claimed_signer(bytes: &[u8]) -> Option<PublicKey> {
    #[derive(Deserialize)]
    struct Tagged {
        order: Envelope,
    }
    #[derive(Deserialize)]
    struct Envelope {
        #[serde(with = "wire::bytes")]
        body: Vec<u8>,
    }
    #[derive(Deserialize)]
    struct Body {
        signer: PublicKey,
    }
    // The check bounds the nesting of what is skipped.
    wire::check_canonical(bytes).ok()?;
    let body = wire::decode_kept::<Tagged>(bytes).ok()?.order.body;
    wire::check_canonical(&body).ok()?;
    Some(wire::decode_kept::<Body>(&body).ok()?.signer)
}

fn name_of(denial: Denial) -> &'static str {
    match denial {
        Denial::Illegal => "illegal",
        Denial::Stale => "stale",
        Denial::Busy => "busy",
        Denial::Full => "full",
        Denial::Trial => "trial",
        Denial::TooLarge => "too_large",
        Denial::Code => "code",
        Denial::Unproven => "unproven",
        Denial::NotMember => "not_member",
        Denial::Unsupported => "unsupported",
        Denial::Unreachable => "unreachable",
        Denial::SignedOut => "signed_out",
    }
}

/// A hub's rules.
pub struct Hub {
    node: SecretKey,
    id: NodeId,
    secret: [u8; 32],
    settings: Settings,
    announcing: Announcing,
    custody: custody::Custody,
    gateway: gateway::Gateway,
    followers: followers::Followers,
    hiding: hiding::Cache,
    lists: readers::ListCache,
    /// Verified orders, by mailbox.
    members: Turns,
    /// Orders in a member's name that did not verify, by party.
    forgers: Turns,
    /// All other requests, by party.
    strangers: Turns,
    requests: u64,
    denials: BTreeMap<&'static str, u64>,
}

impl Hub {
    /// The hub of the node that has this key.
    pub fn new(node: SecretKey, settings: Settings) -> Self {
        Hub {
            id: NodeId::of(&node.public()),
            secret: blake3::derive_key("knackmesh/1 hub secret", &node.seed()),
            node,
            settings,
            announcing: Announcing::Paused,
            custody: custody::Custody::default(),
            gateway: gateway::Gateway::default(),
            followers: followers::Followers::default(),
            hiding: hiding::Cache::default(),
            lists: readers::ListCache::default(),
            members: Turns::default(),
            forgers: Turns::default(),
            strangers: Turns::default(),
            requests: 0,
            denials: BTreeMap::new(),
        }
    }

    /// Its settings.
    pub fn settings(&self) -> &Settings {
        &self.settings
    }

    /// Its settings, which apply from the next call. After a change of `members_only`, call [`Hub::resume`].
    pub fn settings_mut(&mut self) -> &mut Settings {
        &mut self.settings
    }

    /// What it says of itself, with a fresh challenge.
    pub fn info(&self, now: Timestamp) -> Info {
        Info {
            address: self.settings.address.clone(),
            name: self.settings.name.clone(),
            contact: self.settings.contact.clone(),
            invited_only: self.settings.invited_only,
            members_only: self.settings.members_only,
            mail: self.settings.mail,
            caveats: self.caveats(),
            challenge: self.challenge(now),
        }
    }

    /// Answers the bytes of a [`Request`]. Rate limits apply before any signature is verified.
    pub fn handle(
        &mut self,
        storage: &mut dyn Storage,
        now: Timestamp,
        from: &Contact,
        bytes: &[u8],
    ) -> Result<Outcome> {
        if bytes == INFO {
            self.requests += 1;
            return Ok(Response::Info(self.info(now)).into());
        }
        let order = self.verified(storage, now, from, bytes);
        let outcome = order.and_then(|order| self.carry_out(storage, now, from, order));
        Ok(self.counted(outcome)?.unwrap_or_else(|denial| Response::Denied(denial).into()))
    }

    /// The outcome of a valid withdrawal at which the storage has failed: it is announced, but not confirmed.
    /// [`Hub::announcements`] deletes its leases later.
    pub fn withdrawal_without_storage(&self, now: Timestamp, bytes: &[u8]) -> Option<Outcome> {
        let Ok(Request::Order(order)) = wire::decode::<Request>(bytes, MESSAGE_BYTES_MAX) else {
            return None;
        };
        self.check(now, order.body()).ok()?;
        match &order.body().action {
            Action::Withdraw(tombstones) if tombstones.view() == order.body().signer => {
                let effect = Effect::Withdraw { tombstones: tombstones.clone(), is_member: false };
                Some(Outcome::new(Response::Denied(Denial::Busy), vec![effect]))
            }
            _ => None,
        }
    }

    /// Deletes at most `limit` expired things, and says whether more have expired.
    pub fn expire(&self, storage: &mut dyn Storage, now: Timestamp, limit: usize) -> Result<bool> {
        let now = clock::trusted(storage, now)?;
        for key in storage.due(Work::Expiry, now, limit)? {
            if Table::Head.has(&key) {
                messages::delete(storage, &key)?;
            } else if Table::File.has(&key) {
                folders::delete(storage, &key)?;
            } else if Table::Mirrored.has(&key) {
                mirror::delete(storage, &key)?;
            } else if Table::Vault.has(&key) {
                vaults::expire(storage, now, &key)?;
            } else if Table::Mailbox.has(&key) {
                self.close_idle(storage, now, &key)?;
            } else if retention::is_timer(&key) {
                retention::fire(storage, now, &key)?;
            } else if Table::Subscriber.has(&key) {
                self.remove_subscriber(storage, &key)?;
            } else {
                storage.remove(&key)?;
            }
        }
        Ok(storage.first_due(Work::Expiry)?.is_some_and(|at| at <= now))
    }

    /// When that work is next due.
    pub fn next_at(&self, storage: &dyn Storage, work: Work) -> Result<Option<Timestamp>> {
        match (work, &self.announcing) {
            (Work::Leases, Announcing::Paused) => Ok(None),
            (Work::Leases, Announcing::Repeating { .. }) => Ok(Some(Timestamp::EPOCH)),
            (Work::Mails, _) if !self.settings.mail => Ok(None),
            (Work::Expiry | Work::Mails, _) => {
                let ahead_ms = clock::recorded_ahead_ms(storage)?;
                Ok(storage.first_due(work)?.map(|at| at.plus_ms(ahead_ms)))
            }
            _ => storage.first_due(work),
        }
    }

    /// What it holds and has done.
    pub fn statistics(&self, storage: &dyn Storage) -> Result<Statistics> {
        Ok(Statistics {
            mailboxes: storage.total(Table::Mailbox)?,
            messages: storage.total(Table::Head)?,
            bytes: used_bytes(storage)?,
            series: storage.total(Table::Deposit)?,
            employers: storage.total(Table::Employer)?,
            invitations: storage.total(Table::Invitation)?,
            is_full: self.is_full(storage)?,
            requests: self.requests,
            denials: self.denials.clone(),
        })
    }

    fn counted<T>(&mut self, result: Result<T, Failure>) -> Result<Result<T, Denial>> {
        self.requests += 1;
        match result {
            Ok(value) => Ok(Ok(value)),
            Err(Failure::Storage(error)) => Err(error),
            Err(Failure::Denied(denial)) => {
                *self.denials.entry(name_of(denial)).or_default() += 1;
                Ok(Err(denial))
            }
        }
    }

    /// Decodes an order within the rate limits. A member's is charged to its mailbox, so that many members can share an address,
    /// but only once it is verified, so that nobody else can use that budget up.
    fn verified(
        &mut self,
        storage: &dyn Storage,
        now: Timestamp,
        from: &Contact,
        bytes: &[u8],
    ) -> Result<Order, Failure> {
        require(bytes.len() <= MESSAGE_BYTES_MAX, Denial::Illegal)?;
        let (party, cost) = (Party::of(from), cost(bytes));
        let member = match claimed_signer(bytes) {
            Some(view) if self.has_mailbox(storage, &view)? => Some(Party::view(&view)),
            _ => None,
        };
        let has_turn = match member {
            Some(member) => {
                self.members.has(member, cost, ORDERS, now, usize::MAX)
                    && self.forgers.has(party, cost, ORDERS, now, BUDGETS_MAX)
            }
            None => self.strangers.take(party, cost, ORDERS, now, BUDGETS_MAX) == Some(true),
        };
        require(has_turn, Denial::Busy)?;
        let order = match wire::decode::<Request>(bytes, MESSAGE_BYTES_MAX) {
            Ok(Request::Order(order)) => self.check(now, order.body()).map(|()| order.body().clone()),
            _ => Err(Denial::Illegal),
        };
        // An order for another hub, or an old one, may be a replay: it is not the member's to pay for. Nor is a lost phone's.
        match (member, &order) {
            (Some(member), Ok(order)) if self.opened_by(storage, order)?.is_some() => {
                _ = self.members.take(member, cost, ORDERS, now, usize::MAX);
            }
            (Some(_), _) => _ = self.forgers.take(party, cost, ORDERS, now, BUDGETS_MAX),
            (None, _) => {}
        }
        Ok(order?)
    }

    fn check(&self, now: Timestamp, order: &Order) -> Result<(), Denial> {
        require(order.hub == self.id, Denial::Illegal)?;
        let at = order.challenge.at;
        let is_fresh = at <= now.plus_ms(CLOCK_SKEW_MAX_MS) && now.since_ms(at) <= HUB_CHALLENGE_TTL_MS;
        // Hashes compare in constant time.
        let is_ours = blake3::Hash::from(order.challenge.tag.0) == self.challenge(at).tag.0;
        require(is_fresh && is_ours, Denial::Stale)
    }

    fn challenge(&self, at: Timestamp) -> Challenge {
        Challenge { at, tag: self.keyed("challenge", &[&at.unix_ms().to_be_bytes()]) }
    }

    /// A hash that only this hub can compute. Of the parts, at most one varies in length.
    fn keyed(&self, purpose: &str, parts: &[&[u8]]) -> Id {
        let input = [purpose.as_bytes(), [0].as_slice(), parts.concat().as_slice()].concat();
        Id(*blake3::keyed_hash(&self.secret, &input).as_bytes())
    }

    fn keyed_number(&self, purpose: &str, parts: &[&[u8]]) -> u64 {
        self.keyed(purpose, parts).0.iter().take(8).fold(0, |number, byte| number << 8 | u64::from(*byte))
    }

    fn has_room(&self, storage: &dyn Storage, bytes: usize) -> Result<bool> {
        Ok(!self.settings.is_disk_low && used_bytes(storage)? + bytes as u64 <= self.settings.bytes_max)
    }

    fn is_full(&self, storage: &dyn Storage) -> Result<bool> {
        let has_place = storage.total(Table::Mailbox)? < self.settings.mailboxes_max as u64;
        Ok(!(has_place && self.has_room(storage, super::sealed::SIZE_CLASSES[0])?))
    }
}

fn used_bytes(storage: &dyn Storage) -> Result<u64> {
    let leases = storage.total(Table::Lease)? + storage.total(Table::PostingLease)?;
    let bodies =
        storage.total(Table::Body)? + storage.total(Table::File)? + storage.total(Table::VaultPart)?;
    Ok(bodies + leases + storage.total(Table::Mark)? * MARK_BYTES)
}
