//! `fidelity = "hubs"`: the same inquiries among people who are seldom online, once directly and once through a hub.
//!
//! Each hub is `knackmesh_protocol::hub::rules::Hub`, unchanged, and takes signed orders and sealed messages. The nodes around it are a
//! model with steps of a minute. Finding a holder is not modelled: whoever has been online once can be asked.
//!
//! Hubs can end. A member then moves to another, and employers send their open inquiries there again.
//!
//! With `[hubs.audience]` members publish, and an employer can ask only those whom a search has found.

mod audience;

use std::collections::VecDeque;

use knackmesh_protocol::{
    hub::{
        HubAddress,
        memory::Memory,
        request::{Action, Order, Request, Response},
        rules::{Hub, Next, Outcome, Settings},
        sealed::{Body, Message, Sealed, conversation_key},
    },
    id::{Id, NodeId},
    key::{PublicKey, SecretKey},
    limits::INVITATION_AGE_MAX_MS,
    peer::{Contact, Identity},
    wire,
};
use rand_chacha::ChaCha20Rng;

use self::audience::Audience;
pub use self::audience::Readings;
use crate::{
    checks::Violation,
    churn::{Churn, Stay},
    plan::{Full, Share},
    population::{Population, identity},
    run::{Deed, agenda},
    scenario::START,
    streams::{below, bytes, entry, place, stream},
};

const STEP_MS: u64 = 60_000;

/// How often a running node fetches, and tries again what the hub has denied.
const FETCH_MS: u64 = 5 * STEP_MS;

/// One inquiry. Times are milliseconds since the run began.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Inquiry {
    /// Who asks.
    pub employer: u32,
    /// Who is asked.
    pub holder: u32,
    /// When.
    pub asked_ms: u64,
    /// When the employer has the answer, if nodes can only reach each other directly.
    pub without_hub_ms: Option<u64>,
    /// When the employer has it through the hub.
    pub with_hub_ms: Option<u64>,
}

/// What the end of hubs has caused so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Losses {
    /// Hubs that have ended.
    pub hubs: usize,
    /// Their members who use another hub.
    pub moved: usize,
    /// Their other members.
    pub stranded: usize,
    /// Unanswered inquiries to the latter.
    pub inquiries: usize,
}

/// Hubs that end for good.
pub(crate) struct Failure {
    /// The first so many end.
    pub hubs: u32,
    pub at_ms: u64,
    /// The probability that one of their members moves.
    pub moving: Share,
    pub move_after_ms: u64,
}

impl Failure {
    /// From when a member of one of `count` hubs moves, and to which.
    fn move_from(&self, hub: u32, count: u32, rng: &mut ChaCha20Rng) -> Option<(u64, usize)> {
        let moves = hub < self.hubs && self.hubs < count && below(rng, Share::WHOLE.0) < self.moving.0;
        let from_ms = self.at_ms.saturating_add(self.move_after_ms);
        moves.then(|| (from_ms, (self.hubs + below(rng, count - self.hubs)) as usize))
    }
}

/// An inquiry that is not answered through a hub.
struct Waiting {
    inquiry: usize,
    /// The key of its conversation.
    signer: SecretKey,
    /// Where it was last sent.
    hub: usize,
}

/// A message that the hub has not taken yet.
struct Unsent {
    hub: usize,
    signer: SecretKey,
    action: Action,
}

struct Node {
    identity: Identity,
    /// Those that have not ended; `None` for a node that is always online.
    stays: Option<VecDeque<Stay>>,
    is_online: bool,
    /// When it next turns to the hub.
    fetch_ms: u64,
    /// Inquiries that its person will make when next online.
    intended: u32,
    unsent: Vec<Unsent>,
    waiting: Vec<Waiting>,
    /// Where a holder has her mailbox.
    hub: usize,
    /// From when she moves, and to which hub.
    planned_move: Option<(u64, usize)>,
}

/// A hub, and what it has received.
struct Server {
    hub: Hub,
    key: SecretKey,
    id: NodeId,
    storage: Memory,
    requests: u64,
    bytes: u64,
    end_ms: Option<u64>,
}

impl Server {
    fn new(seed: u64, number: u32, failure: &Failure) -> Self {
        let key = SecretKey::from_seed(bytes(&mut entry(seed, "hubs", number as usize)));
        let id = NodeId::of(&key.public());
        let hub = Hub::new(key.clone(), Settings::new(HubAddress::of(id.clone())));
        let end_ms = (number < failure.hubs).then_some(failure.at_ms);
        Server { hub, key, id, storage: Memory::default(), requests: 0, bytes: 0, end_ms }
    }

    fn has_ended(&self, now_ms: u64) -> bool {
        self.end_ms.is_some_and(|end_ms| end_ms <= now_ms)
    }

    fn outcome(
        &mut self,
        now_ms: u64,
        from: &Contact,
        signer: &SecretKey,
        action: Action,
    ) -> Option<Outcome> {
        if self.has_ended(now_ms) {
            return None;
        }
        let now = START.plus_ms(now_ms);
        let order = Order::sign(signer, self.id.clone(), self.hub.info(now).challenge, action)?;
        let request = wire::encode(&Request::Order(order));
        self.requests += 1;
        self.bytes += request.len() as u64;
        self.hub.handle(&mut self.storage, now, from, &request).ok()
    }

    fn order(&mut self, now_ms: u64, from: &Contact, signer: &SecretKey, action: Action) -> Option<Response> {
        match self.outcome(now_ms, from, signer, action)?.next {
            Next::Respond(Response::Denied(_)) => None,
            Next::Respond(response) => Some(response),
            _ => None,
        }
    }

    /// Fetches, opens and acknowledges.
    fn fetch(
        &mut self,
        now_ms: u64,
        from: &Contact,
        signer: &SecretKey,
        member: PublicKey,
        receiver: &SecretKey,
    ) -> Vec<Message> {
        let Some(Response::Messages { messages, .. }) =
            self.order(now_ms, from, signer, Action::Fetch { member })
        else {
            return Vec::new();
        };
        if !messages.is_empty() {
            let ids = messages.iter().map(|stored| stored.message.id()).collect();
            self.order(now_ms, from, signer, Action::Acknowledge { member, ids });
        }
        messages.iter().filter_map(|stored| stored.message.open(receiver).ok()).collect()
    }
}

/// A scenario of this fidelity that is being carried out.
pub struct Run {
    duration_ms: u64,
    now_ms: u64,
    employers: u32,
    nodes: Vec<Node>,
    /// When which employer comes to want an inquiry.
    agenda: VecDeque<(u64, u32)>,
    /// Holders who have a mailbox.
    members: Vec<u32>,
    choices: ChaCha20Rng,
    inquiries: Vec<Inquiry>,
    /// Inquiries that may yet be answered directly.
    direct: Vec<usize>,
    servers: Vec<Server>,
    audience: Option<Audience>,
    violation: Option<Violation>,
}

impl Run {
    /// A run in which no time has passed.
    pub fn new(file: &Full, seed: u64) -> Self {
        let scenario = file.scenario(seed);
        let node = |number| Node {
            identity: identity(seed, number),
            stays: None,
            is_online: false,
            fetch_ms: 0,
            intended: 0,
            unsent: Vec::new(),
            waiting: Vec::new(),
            hub: 0,
            planned_move: None,
        };
        let mut nodes: Vec<Node> = (0..scenario.nodes()).map(node).collect();
        if let Churn::Trace { stays, .. } = &scenario.churn {
            for stay in stays.iter() {
                nodes[stay.node as usize].stays.get_or_insert_default().push_back(*stay);
            }
        }
        let searches = agenda(file, &scenario, &Population::new(&scenario)).into_iter();
        let searches = searches.filter_map(|(at, deed)| match deed {
            Deed::Search { node, .. } if node < scenario.employers => Some((at, node)),
            _ => None,
        });
        let (hubs, failure) = (file.hub_count(), file.hub_failure());
        for holder in scenario.employers..scenario.nodes() {
            let (node, hub) = (&mut nodes[holder as usize], (holder - scenario.employers) % hubs);
            node.hub = hub as usize;
            node.planned_move = failure.move_from(hub, hubs, &mut stream(seed, holder, "move"));
        }
        let mut servers = Vec::from_iter((0..hubs).map(|number| Server::new(seed, number, &failure)));
        let choices = file.audience_choices();
        let audience = choices
            .map(|choices| Audience::new(seed, choices, scenario.employers, file.duration.0, &mut servers));
        let violation = audience.as_ref().and_then(|made| made.as_ref().err().cloned());
        Run {
            duration_ms: file.duration.0,
            now_ms: 0,
            employers: scenario.employers,
            nodes,
            agenda: searches.collect(),
            members: Vec::new(),
            choices: entry(seed, "holders", 0),
            inquiries: Vec::new(),
            direct: Vec::new(),
            servers,
            audience: audience.and_then(Result::ok),
            violation,
        }
    }

    /// Milliseconds since the run began.
    pub fn now_ms(&self) -> u64 {
        self.now_ms
    }

    /// Whether the plan's time is over.
    pub fn is_over(&self) -> bool {
        self.now_ms >= self.duration_ms
    }

    /// Employers and holders.
    pub fn nodes(&self) -> u32 {
        u32::try_from(self.nodes.len()).unwrap_or(u32::MAX)
    }

    /// The inquiries so far.
    pub fn inquiries(&self) -> &[Inquiry] {
        &self.inquiries
    }

    /// `None` until a hub has ended.
    pub fn losses(&self) -> Option<Losses> {
        let hubs = self.servers.iter().filter(|server| server.has_ended(self.now_ms)).count();
        let holders = || self.nodes.iter().skip(self.employers as usize);
        let is_stranded = |node: &Node| self.servers[node.hub].has_ended(self.now_ms);
        let unanswered = self.inquiries.iter().filter(|one| one.with_hub_ms.is_none());
        (hubs > 0).then(|| Losses {
            hubs,
            moved: holders().enumerate().filter(|(at, node)| node.hub != at % self.servers.len()).count(),
            stranded: holders().filter(|node| is_stranded(node)).count(),
            inquiries: unanswered.filter(|one| is_stranded(&self.nodes[one.holder as usize])).count(),
        })
    }

    /// `None` unless members publish.
    pub fn readings(&self) -> Option<Readings> {
        self.audience.as_ref().map(|audience| audience.readings)
    }

    /// The broken promise that has stopped the run.
    pub fn violation(&self) -> Option<&Violation> {
        self.violation.as_ref()
    }

    /// Orders that the hubs have received.
    pub fn requests(&self) -> u64 {
        self.servers.iter().map(|server| server.requests).sum()
    }

    /// Their bytes.
    pub fn request_bytes(&self) -> u64 {
        self.servers.iter().map(|server| server.bytes).sum()
    }

    /// One hash over every inquiry, its answers, and the number of orders.
    pub fn trace_hash(&self) -> [u8; 32] {
        let mut hasher = blake3::Hasher::new();
        for inquiry in &self.inquiries {
            let [without, with] =
                [inquiry.without_hub_ms, inquiry.with_hub_ms].map(|at| at.unwrap_or(u64::MAX));
            for number in
                [u64::from(inquiry.employer), u64::from(inquiry.holder), inquiry.asked_ms, without, with]
            {
                hasher.update(&number.to_le_bytes());
            }
        }
        *hasher.update(&self.requests().to_le_bytes()).finalize().as_bytes()
    }

    /// Lets time pass until `until_ms`, or to the plan's end or a [violation](Run::violation) if that is earlier.
    pub fn advance(&mut self, until_ms: u64) {
        let until_ms = until_ms.min(self.duration_ms);
        while self.now_ms < until_ms && self.violation.is_none() {
            if self.now_ms.is_multiple_of(STEP_MS) {
                self.violation = self.step().err();
            }
            if self.violation.is_some() {
                return;
            }
            self.now_ms = until_ms.min((self.now_ms / STEP_MS + 1) * STEP_MS);
        }
    }

    fn step(&mut self) -> Result<(), Violation> {
        let now_ms = self.now_ms;
        while let Some(&(at, employer)) = self.agenda.front()
            && at <= now_ms
        {
            self.agenda.pop_front();
            self.nodes[employer as usize].intended += 1;
        }
        for server in &mut self.servers {
            while server.hub.expire(&mut server.storage, START.plus_ms(now_ms), 100) == Ok(true) {}
        }
        if let Some(audience) = &mut self.audience {
            audience.tend(now_ms, &mut self.servers)?;
        }
        for number in 0..self.nodes() {
            let node = &mut self.nodes[number as usize];
            let was_online = node.is_online;
            node.is_online = node.stays.as_mut().is_none_or(|stays| {
                while stays.front().is_some_and(|stay| stay.stop_ms <= now_ms) {
                    stays.pop_front();
                }
                stays.front().is_some_and(|stay| stay.start_ms <= now_ms)
            });
            if !node.is_online {
                continue;
            }
            let is_due = !was_online || node.fetch_ms <= now_ms;
            if is_due {
                node.fetch_ms = now_ms + FETCH_MS;
            }
            let has_written = self.inquire(number)?;
            if is_due && number < self.employers {
                self.follow_members(number);
                self.fetch_answers(number);
            } else if is_due {
                self.answer(number);
            }
            if is_due || has_written {
                self.send(number);
            }
        }
        self.meet_directly();
        Ok(())
    }

    fn contact(&self, number: u32) -> Contact {
        NodeId::of(&self.nodes[number as usize].identity.node.public()).into()
    }

    /// Writes the inquiries that a person intends, each to a drawn holder; says whether there were any.
    fn inquire(&mut self, employer: u32) -> Result<bool, Violation> {
        if self.members.is_empty() {
            return Ok(false);
        }
        let intended = std::mem::take(&mut self.nodes[employer as usize].intended);
        for _ in 0..intended {
            let searcher = (employer, &self.nodes[employer as usize].identity);
            let found = match &mut self.audience {
                Some(audience) => Some(audience.search(self.now_ms, searcher, &mut self.servers)?),
                None => None,
            };
            let found = found.as_deref().unwrap_or(&self.members);
            if found.is_empty() {
                continue;
            }
            let (index, holder) = (self.inquiries.len(), found[place(&mut self.choices, found.len())]);
            self.direct.push(index);
            let asked_ms = self.now_ms;
            self.inquiries.push(Inquiry {
                employer,
                holder,
                asked_ms,
                without_hub_ms: None,
                with_hub_ms: None,
            });
            self.write(index);
        }
        Ok(intended > 0)
    }

    /// Seals an inquiry for the hub that its holder uses now.
    fn write(&mut self, inquiry: usize) {
        let Inquiry { employer, holder, .. } = self.inquiries[inquiry];
        let holder = &self.nodes[holder as usize];
        let (member, hub) = (holder.identity.view.public(), holder.hub);
        let node = &mut self.nodes[employer as usize];
        let (root, request) = (&node.identity.root, (inquiry as u64).to_be_bytes().to_vec());
        let signer = conversation_key(root, Id::of(&request));
        if let Ok(message) = Sealed::new(root, member, signer.public(), Vec::new(), Body::Request(request)) {
            node.unsent.push(Unsent {
                hub,
                signer: signer.clone(),
                action: Action::Put { member, message, until: None },
            });
        }
        node.waiting.push(Waiting { inquiry, signer, hub });
    }

    /// Writes an employer's open inquiries again whose holders have moved.
    fn follow_members(&mut self, employer: u32) {
        for waiting in std::mem::take(&mut self.nodes[employer as usize].waiting) {
            let holder = self.inquiries[waiting.inquiry].holder;
            if self.nodes[holder as usize].hub == waiting.hub {
                self.nodes[employer as usize].waiting.push(waiting);
            } else {
                self.write(waiting.inquiry);
            }
        }
    }

    fn send(&mut self, number: u32) {
        let (from, now_ms) = (self.contact(number), self.now_ms);
        let is_denied = |unsent: &Unsent| {
            let server = &mut self.servers[unsent.hub];
            !server.has_ended(now_ms)
                && server.order(now_ms, &from, &unsent.signer, unsent.action.clone()).is_none()
        };
        self.nodes[number as usize].unsent.retain(is_denied);
    }

    /// A holder opens a mailbox when first online or when she moves, and answers every inquiry at once.
    fn answer(&mut self, holder: u32) {
        let (from, now_ms) = (self.contact(holder), self.now_ms);
        let node = &mut self.nodes[holder as usize];
        if let Some((_, hub)) = node.planned_move.take_if(|(from_ms, _)| *from_ms <= now_ms) {
            node.hub = hub;
        }
        let (view, server) = (&node.identity.view, &mut self.servers[node.hub]);
        if server.hub.has_mailbox(&server.storage, &view.public()) != Ok(true) {
            let open = Action::Open { code: String::new(), node: from.node.clone() };
            if server.order(now_ms, &from, view, open).is_some() && !self.members.contains(&holder) {
                self.members.push(holder);
            }
            if let Some(audience) = &mut self.audience {
                audience.publish(now_ms, (holder, view, &from), (node.hub, &mut *server));
            }
        }
        for asked in server.fetch(now_ms, &from, view, view.public(), view) {
            let conversation = asked.conversation;
            if let Ok(message) = Sealed::new(view, asked.from, conversation, Vec::new(), asked.body) {
                let action = Action::Reply { conversation, message, erasure: false, until: None };
                node.unsent.push(Unsent { hub: node.hub, signer: view.clone(), action });
            }
        }
    }

    fn fetch_answers(&mut self, employer: u32) {
        let (from, now_ms) = (self.contact(employer), self.now_ms);
        let mut waiting = std::mem::take(&mut self.nodes[employer as usize].waiting);
        waiting.retain(|Waiting { inquiry: index, signer, hub }| {
            let inquiry = &mut self.inquiries[*index];
            let member = self.nodes[inquiry.holder as usize].identity.view.public();
            let root = &self.nodes[employer as usize].identity.root;
            if self.servers[*hub]
                .fetch(now_ms, &from, signer, member, root)
                .iter()
                .any(|answer| answer.from == member)
            {
                inquiry.with_hub_ms = Some(now_ms);
            }
            inquiry.with_hub_ms.is_none() && now_ms < inquiry.asked_ms + INVITATION_AGE_MAX_MS
        });
        self.nodes[employer as usize].waiting = waiting;
    }

    /// Without a hub, one minute in which both are online carries the inquiry and its answer.
    fn meet_directly(&mut self) {
        self.direct.retain(|index| {
            let inquiry = &mut self.inquiries[*index];
            if [inquiry.employer, inquiry.holder].iter().all(|node| self.nodes[*node as usize].is_online) {
                inquiry.without_hub_ms = Some(self.now_ms);
            }
            inquiry.without_hub_ms.is_none() && self.now_ms < inquiry.asked_ms + INVITATION_AGE_MAX_MS
        });
    }
}
