//! A hub in memory, and people who give it orders.

use std::sync::LazyLock;

use knackmesh_protocol::{
    hub::{
        HubAddress,
        endings::EndingLog,
        memory::Memory,
        profiles::Scan,
        request::{Action, Denial, Mailbox, Order, Request, Response, Stored},
        rules::{Effect, Errand, Hub, Next, Outcome, Settings},
        sealed::Sealed,
        signing::{Plan, Series},
    },
    id::NodeId,
    key::{PublicKey, SecretKey},
    peer::{Contact, Group},
    signed::Signed,
    summary::{Content, Summary, Terms},
    time::Timestamp,
    vocabulary::Vocabulary,
    wire,
};

pub const HOUR_MS: u64 = 3_600_000;
pub const DAY_MS: u64 = 24 * HOUR_MS;
pub const DONE: Response = Response::Done;

static VOCABULARY: LazyLock<Vocabulary> = LazyLock::new(Vocabulary::sample);

pub fn start() -> Timestamp {
    "2026-11-23T17:00:00Z".parse().unwrap()
}

pub fn key(byte: u8) -> SecretKey {
    SecretKey::from_seed([byte; 32])
}

pub fn node(key: &SecretKey) -> NodeId {
    NodeId::of(&key.public())
}

pub fn hub_key() -> SecretKey {
    key(3)
}

/// Each number is another group of addresses.
pub fn party(number: u16) -> Contact {
    let [high, low] = number.to_be_bytes();
    Contact { node: NodeId::from_bytes(vec![high, low]).unwrap(), group: Group::v4([10, high, low, 1]) }
}

/// A hub cannot tell these bytes from a sealed message.
pub fn message_of(number: u32, bytes: usize) -> Sealed {
    let mut text = number.to_be_bytes().to_vec();
    text.resize(bytes, 0);
    Sealed::from_bytes(text).unwrap()
}

pub fn message(number: u32) -> Sealed {
    message_of(number, 4096)
}

pub fn denied(denial: Denial) -> Response {
    Response::Denied(denial)
}

pub fn plan(view: &SecretKey, hubs: &[NodeId], end: Timestamp) -> Plan {
    let bare = [("urn:knackmesh:onet:43232402:rust".parse().unwrap(), 3.try_into().unwrap())];
    let (content, _) = Content::draft(&[], &bare, Terms::default(), &VOCABULARY, view).unwrap();
    Plan::new(content, hubs.to_vec(), end)
}

/// A series for the hub of the tests.
pub fn series(view: &SecretKey, now: Timestamp, days: u64) -> Series {
    plan(view, &[node(&hub_key())], now.plus_ms(days * DAY_MS)).sign(view, now).unwrap()
}

pub fn deposit(series: &Series) -> Action {
    Action::Deposit {
        leases: series.leases[0].clone(),
        tombstones: series.tombstones.clone(),
        standby_for: None,
        standby: None,
        partners: false,
        hidden: None,
        card: None,
    }
}

pub fn opening(view: &SecretKey, code: &str) -> Action {
    Action::Open { code: code.to_owned(), node: node(view) }
}

pub struct Bench {
    pub hub: Hub,
    pub storage: Memory,
    pub now: Timestamp,
    /// Of the last request.
    pub effects: Vec<Effect>,
}

impl Bench {
    pub fn new() -> Self {
        let mut hub = Hub::new(hub_key(), Settings::new(HubAddress::of(node(&hub_key()))));
        hub.resume();
        Bench { hub, storage: Memory::default(), now: start(), effects: Vec::new() }
    }

    pub fn with_member(view: &SecretKey) -> Self {
        let mut bench = Bench::new();
        assert_eq!(bench.order(view, opening(view, "")), Response::Mailbox(Mailbox::default()));
        bench
    }

    pub fn endings(&self) -> EndingLog {
        EndingLog::parse(&self.hub.unlogged(&self.storage, self.now, 10_000).unwrap().unwrap().text)
    }

    /// The hub as a backup and its log of endings bring it back.
    pub fn restored(&self, (backup, made): (Memory, Timestamp)) -> Bench {
        let mut restored = Bench { storage: backup, now: self.now, ..Bench::new() };
        assert!(restored.hub.restore(&mut restored.storage, self.now, made, Some(&self.endings())).unwrap());
        restored
    }

    /// Lets time pass, and things expire.
    pub fn wait(&mut self, ms: u64) {
        self.now = self.now.plus_ms(ms);
        while self.hub.expire(&mut self.storage, self.now, 100).unwrap() {}
    }

    pub fn signed(&self, signer: &SecretKey, action: Action) -> Vec<u8> {
        let challenge = self.hub.info(self.now).challenge;
        wire::encode(&Request::Order(Order::sign(signer, node(&hub_key()), challenge, action).unwrap()))
    }

    pub fn outcome(&mut self, from: &Contact, bytes: &[u8]) -> Outcome {
        self.hub.handle(&mut self.storage, self.now, from, bytes).unwrap()
    }

    pub fn send(&mut self, from: &Contact, bytes: &[u8]) -> Response {
        let outcome = self.outcome(from, bytes);
        self.effects = outcome.effects;
        match outcome.next {
            Next::Respond(response) => response,
            other => panic!("{other:?}"),
        }
    }

    pub fn order_from(&mut self, from: &Contact, signer: &SecretKey, action: Action) -> Response {
        let bytes = self.signed(signer, action);
        self.send(from, &bytes)
    }

    pub fn order(&mut self, signer: &SecretKey, action: Action) -> Response {
        self.order_from(&party(0), signer, action)
    }

    /// An order that may read profiles, answered as a node does.
    pub fn read(&mut self, signer: &SecretKey, action: Action) -> Response {
        let bytes = self.signed(signer, action);
        match self.outcome(&party(0), &bytes) {
            Outcome { errand: Some(Errand::Read(reading)), .. } => {
                let index = Scan::of(&self.hub, &self.storage, self.now, &VOCABULARY).unwrap();
                self.hub.read(&mut self.storage, self.now, &reading, &index).unwrap()
            }
            Outcome { next: Next::Respond(response), .. } => response,
            other => panic!("{other:?}"),
        }
    }

    pub fn next(&mut self, signer: &SecretKey, action: Action) -> Next {
        let bytes = self.signed(signer, action);
        self.outcome(&party(0), &bytes).next
    }

    pub fn put(&mut self, from: u16, signer: &SecretKey, member: &SecretKey, message: Sealed) -> Response {
        self.order_from(&party(from), signer, Action::Put { member: member.public(), message, until: None })
    }

    pub fn reply(&mut self, member: &SecretKey, to: &SecretKey, message: Sealed, erasure: bool) -> Response {
        self.order(member, Action::Reply { conversation: to.public(), message, erasure, until: None })
    }

    pub fn status(&mut self, member: &SecretKey) -> Mailbox {
        match self.order(member, Action::Status) {
            Response::Mailbox(mailbox) => mailbox,
            other => panic!("{other:?}"),
        }
    }

    pub fn fetch(&mut self, signer: &SecretKey, member: PublicKey) -> (Vec<Stored>, bool) {
        match self.order(signer, Action::Fetch { member }) {
            Response::Messages { messages, more } => (messages, more),
            other => panic!("{other:?}"),
        }
    }

    /// Fetches and acknowledges everything.
    pub fn drain(&mut self, signer: &SecretKey, member: &SecretKey) -> Vec<Sealed> {
        let (member, mut all) = (member.public(), Vec::new());
        loop {
            let (messages, more) = self.fetch(signer, member);
            let ids = messages.iter().map(|stored| stored.message.id()).collect();
            assert_eq!(self.order(signer, Action::Acknowledge { member, ids }), DONE);
            all.extend(messages.into_iter().map(|stored| stored.message));
            if !more {
                return all;
            }
        }
    }

    pub fn announcements(&mut self) -> Vec<Signed<Summary>> {
        self.hub.announcements(&mut self.storage, self.now, &|_| 0, 100).unwrap()
    }
}
