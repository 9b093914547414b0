//! The peer as a state machine: `handle(now, input)` in, outputs out.
//!
//! A peer decides and never acts. The node lends it what is local and quick (the index, the wallet, the trust list, the
//! vocabulary); everything remote or slow is an [`Output`] that comes back as an [`Input`]. The simulator drives the same
//! type in virtual time. Two promises to whoever drives it:
//!
//! - Outputs are carried out in their order; a [`Output::Persist`] of what the holder did is durable before a later [`Output::Reply`] is sent,
//!   and before a later message leaves, so that nothing confirmed is lost.
//! - [`Peer::wake_at`] names the next instant at which [`Input::Wake`] would change anything.
//!
//! Specification: `spec/peer.md`.

mod admission;
mod answer;
mod attribution;
mod audience;
mod budget;
mod catalogue;
mod cells;
mod change;
mod clocks;
mod contact;
mod coverage;
mod crowding;
mod disclosure;
mod header;
mod hosting;
mod hosting_cells;
mod inbox;
mod joining;
mod leads_only;
mod lent;
mod look_ups;
mod names;
mod notices;
mod objection;
pub(crate) mod party;
mod pickup_attempts;
mod placing;
mod publication;
mod rate_limit;
mod reconciliation;
mod replication;
mod room;
mod routing;
mod search;
mod surveys;
mod teams;
mod tending;
mod withdrawing;

use std::collections::{BTreeMap, BTreeSet};

use rand_chacha::ChaCha20Rng;
use rand_core::{Rng, SeedableRng};

pub use catalogue::{Admission, Rejection};
pub use cells::Keeping;
pub use change::Change;
pub use clocks::ClockDifference;
pub use contact::{Contact, Group, LookUpId, Reach, place_in_table};
pub use coverage::{CellCoverage, Coverage};
pub use disclosure::Answering;
pub use header::SummaryHeader;
pub(crate) use hosting::party_of;
pub use lent::{Index, Lent, Nominated, Wallet};
pub use names::{ChannelId, CommandId, GossipId, Identity, RequestId};
pub use notices::{Act, Notices};
pub use objection::Objection;
pub use pickup_attempts::PickupAttempts;
pub use placing::Placement;
pub use publication::{Publication, PublishError, Published};
pub use rate_limit::RateLimit;
pub(crate) use reconciliation::storage_of;
pub use replication::ReplicaBudget;
pub use search::{Found, Outcome, Proof, SearchError, Specification, Withheld};
pub use withdrawing::Withdrawn;

use self::{
    audience::Audience,
    budget::Budgets,
    catalogue::Catalogue,
    cells::Cells,
    clocks::Clocks,
    crowding::Census,
    hosting::Hosting,
    joining::Joining,
    look_ups::UnderWay,
    party::{Party, Turns},
    placing::Places,
    reconciliation::Sessions,
    room::Origin,
    routing::{Asked, Routes},
    search::Search,
    withdrawing::Withdrawal,
};
use crate::{
    cell::Cell,
    consent::Present,
    credential::Need,
    id::{Id, NodeId},
    key::PublicKey,
    limits::{CELL_TEND_MS, RECONCILE_SUMMARIES_PER_REQUEST, STORED_PER_REQUEST},
    log::call::Call,
    message::{Item, Refusal, Replica, Request, Response},
    retrieval,
    summary::{Content, Opening},
    time::Timestamp,
};

/// What the operator asks of the peer.
#[derive(Clone, Debug)]
pub enum Command {
    /// Publish what the holder consented to.
    Publish {
        /// The exact content.
        content: Content,
        /// How its commitments are opened; kept, not published.
        openings: Vec<Opening>,
        /// Who gets a presentation at once.
        present: Present,
        /// For how long, in milliseconds.
        lease_ms: u64,
    },
    /// End the publication everywhere.
    Withdraw,
    /// Ask the network.
    Search(Specification),
}

/// Why a request of ours got no response.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Failure {
    /// The node could not be reached.
    Unreachable,
    /// It did not answer in time.
    Timeout,
}

/// What happens to a peer.
#[derive(Clone, Debug)]
pub enum Input {
    /// The operator wants something.
    Command(CommandId, Command),
    /// A node that speaks our protocol is connected.
    Connected(NodeId),
    /// It no longer is.
    Disconnected(NodeId),
    /// A gossip message, forwarded by `from`.
    Gossip {
        /// For the verdict.
        message: GossipId,
        /// The neighbour that forwarded it.
        from: Contact,
        /// On which topic.
        topic: String,
        /// What it carries.
        bytes: Vec<u8>,
    },
    /// A request of another node.
    Request {
        /// Who asks.
        from: Contact,
        /// For the response.
        channel: ChannelId,
        /// What it carries.
        bytes: Vec<u8>,
    },
    /// The response to a request of ours.
    Response {
        /// Which request.
        request: RequestId,
        /// What came back.
        result: Result<Vec<u8>, Failure>,
    },
    /// Another node offers a record of the hash table for keeping.
    RecordOffered {
        /// Its key.
        key: Vec<u8>,
        /// Its value.
        value: Vec<u8>,
    },
    /// A look-up came to an end; also when it found nobody.
    Closest {
        /// Which.
        look_up: LookUpId,
        /// The nodes nearest to the key that anybody can reach and that speak our protocol, nearest first, without this one.
        nodes: Vec<Contact>,
        /// How many of them are nearer to the key than this node.
        place: usize,
    },
    /// What was to be obtained for a search has been, as far as it could be had: it is now among what is lent.
    Obtained {
        /// The command that began the search.
        search: CommandId,
        /// What was asked for.
        needs: Vec<Need>,
    },
    /// Time has passed.
    Wake,
}

/// A verdict on a gossip message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// Valid and new: forward it.
    Accept,
    /// Known or outdated: do not forward it, blame nobody.
    Ignore,
    /// Illegal: whoever forwarded it should have refused it.
    Reject,
}

/// What a peer wants done.
#[derive(Clone, Debug)]
pub enum Output {
    /// Make a change durable.
    Persist(Change),
    /// Answer the operator.
    Reply(CommandId, Reply),
    /// Spread an item by gossip.
    Gossip {
        /// The topic.
        topic: String,
        /// An encoded [`Item`].
        bytes: Vec<u8>,
    },
    /// Judge a gossip message.
    Verdict(GossipId, Verdict),
    /// Send a request; its response comes back as [`Input::Response`].
    Send {
        /// For the response.
        request: RequestId,
        /// To whom.
        to: NodeId,
        /// An encoded [`Request`].
        bytes: Vec<u8>,
    },
    /// Answer a request.
    Respond {
        /// Which.
        channel: ChannelId,
        /// An encoded [`Response`].
        bytes: Vec<u8>,
    },
    /// Answer a request about logs, which is within its budget. The home does that itself: it must write before it may sign.
    AnswerLog {
        /// Where the [`Response::Log`] goes.
        channel: ChannelId,
        /// What is asked.
        call: Box<Call>,
    },
    /// Obtain what a verification lacks, from the web or from what was fetched earlier; it comes back as [`Input::Obtained`].
    /// Only searches of the operator cause it, and only the operator allows that servers are asked, which others chose and
    /// which learn that somebody verifies. Whoever drives the peer may decline by saying at once that it is done.
    Obtain {
        /// The command that began the search.
        search: CommandId,
        /// What is lacking.
        needs: Vec<Need>,
    },
    /// Look for the nodes nearest to a key; comes back as [`Input::Closest`], always.
    Closest {
        /// For the answer.
        look_up: LookUpId,
        /// The key, as the hash table takes it: its place there is its SHA-256.
        key: Vec<u8>,
        /// How far to look.
        reach: Reach,
    },
    /// Read these topics of gossip and no others.
    Subscribe {
        /// Their names.
        topics: Vec<String>,
    },
    /// Put a record into the hash table, at the nodes nearest to its key.
    PutRecord {
        /// Its key.
        key: Vec<u8>,
        /// An encoded [`Item`].
        value: Vec<u8>,
        /// When it ends.
        expires: Timestamp,
    },
    /// Keep a record that was offered: it is valid and not outdated.
    KeepRecord {
        /// Its key.
        key: Vec<u8>,
        /// Its value.
        value: Vec<u8>,
        /// When it ends.
        expires: Timestamp,
    },
}

/// The answer to a command.
#[derive(Clone, Debug)]
pub enum Reply {
    /// To `Publish`.
    Published(Result<Published, PublishError>),
    /// To `Withdraw`.
    Withdrawn(Withdrawn),
    /// To `Search`.
    Found(Result<Box<Outcome>, SearchError>),
}

/// What a peer remembers from before it was started.
#[derive(Clone, Debug, Default)]
pub struct Memory {
    /// Its publication.
    pub publication: Option<Publication>,
    /// Its view's last sequence.
    pub last_sequence: u64,
    /// The greatest expiry its view ever signed.
    pub greatest_expiry: Timestamp,
    /// Every item it keeps.
    pub items: Vec<Item>,
    /// Cells it keeps.
    pub cells: Vec<Cell>,
}

/// What a request of ours was for.
#[derive(Clone, Debug)]
enum Pending {
    Find {
        search: CommandId,
        node: NodeId,
    },
    Inquire {
        search: CommandId,
        view: PublicKey,
    },
    Withdraw {
        command: CommandId,
        to: NodeId,
        tombstone: Id,
    },
    Reconcile {
        with: NodeId,
    },
    Fetch {
        with: NodeId,
    },
    Give {
        with: NodeId,
    },
    Place {
        to: NodeId,
        cells: Vec<Cell>,
        item: Id,
    },
    Host {
        to: NodeId,
        cells: Vec<Cell>,
    },
    Seek(Asked),
    Rank(Asked),
    Summaries {
        search: CommandId,
        fetch: usize,
    },
    /// A node was told what replaces something that it keeps; nothing follows from its answer.
    Told,
}

/// The state of one peer.
pub struct Peer {
    identity: Identity,
    rng: ChaCha20Rng,
    connected: BTreeSet<NodeId>,
    clocks: Clocks,
    catalogue: Catalogue,
    audience: Audience,
    publication: Option<Publication>,
    last_sequence: u64,
    greatest_expiry: Timestamp,
    /// When the hash table is next given our newest item, if there is one.
    record_due: Option<Timestamp>,
    withdrawals: BTreeMap<CommandId, Withdrawal>,
    /// Boxed, as what is pending and sessions are: a map has room for eleven of a thing as soon as there is one.
    searches: BTreeMap<CommandId, Box<Search>>,
    joining: Joining,
    delegation: search::Delegation,
    sessions: Sessions,
    keeping: Keeping,
    replica: Replica,
    replication: replication::Replication,
    cells: Cells,
    /// Cells that were kept before the start, until they are taken up.
    recalled: Option<Vec<Cell>>,
    places: Places,
    hosting: Hosting,
    routes: Routes,
    look_ups: BTreeMap<LookUpId, UnderWay>,
    surveys: surveys::Surveys,
    census: Census,
    next_look_up: u64,
    budgets: Budgets,
    /// What each party forwarded by gossip lately.
    gossip: Turns,
    /// What each party wrote to the holder lately.
    letters: Turns,
    pending: BTreeMap<RequestId, Box<Pending>>,
    next_request: u64,
    outputs: Vec<Output>,
}

impl Peer {
    /// A peer with its keys, random `seed` (secret and fresh: salts and nonces come from it) and memory.
    pub fn new(identity: Identity, seed: [u8; 32], memory: Memory, now: Timestamp) -> Self {
        let mut catalogue = Catalogue::default();
        let mut outputs = Vec::new();
        for item in memory.items.iter().filter(|item| !audience::is_restricted(item)) {
            // What expired while nothing ran is forgotten like what expires while something does.
            // Who brought it is forgotten: it stands for itself.
            let origin = Origin::brought(Party::view(&item.view()));
            if catalogue.admit(item, now, &origin).is_err() && item.expires() <= now {
                outputs.push(Output::Persist(Change::Forget(item.view())));
            }
        }
        let mut peer = Peer {
            identity,
            rng: ChaCha20Rng::from_seed(seed),
            connected: BTreeSet::new(),
            clocks: Clocks::default(),
            catalogue,
            audience: Audience::recalling(&memory.items, now),
            publication: memory.publication,
            last_sequence: memory.last_sequence,
            greatest_expiry: memory.greatest_expiry,
            record_due: Some(now),
            withdrawals: BTreeMap::new(),
            searches: BTreeMap::new(),
            joining: Joining::default(),
            delegation: search::Delegation::default(),
            sessions: Sessions::default(),
            keeping: Keeping::default(),
            replica: Replica::default(),
            replication: Default::default(),
            cells: Cells::default(),
            recalled: Some(memory.cells),
            places: Places::default(),
            hosting: Hosting::default(),
            routes: Routes::default(),
            look_ups: BTreeMap::new(),
            surveys: Default::default(),
            census: Census::default(),
            next_look_up: 0,
            budgets: Budgets::default(),
            gossip: Turns::default(),
            letters: Turns::default(),
            pending: BTreeMap::new(),
            next_request: 0,
            outputs,
        };
        peer.resume(now);
        peer
    }

    /// Takes one input and returns what is to be done, in order.
    pub fn handle(&mut self, now: Timestamp, input: Input, lent: &Lent<'_>) -> Vec<Output> {
        self.watch_clock(now);
        self.forget_recalled();
        if let Some(cells) = self.recalled.take() {
            for cell in cells {
                if self.replica == Replica::None {
                    self.outputs.push(Output::Persist(Change::ForgetCell(cell)));
                    continue;
                }
                let tend_at = now.plus_ms(self.jitter_ms(CELL_TEND_MS / 10));
                self.take_up(now, &cell, tend_at, lent);
            }
            if self.replica != Replica::Full {
                self.let_go_of_the_rest();
            }
        }
        match input {
            Input::Command(id, Command::Publish { content, openings, present, lease_ms }) => {
                self.publish(now, id, content, openings, present, lease_ms);
            }
            Input::Command(id, Command::Withdraw) => self.withdraw(now, id),
            Input::Command(id, Command::Search(specification)) => {
                self.start_search(now, id, specification, lent)
            }
            Input::Connected(node) => self.connected(now, node),
            Input::Disconnected(node) => {
                self.connected.remove(&node);
                self.clocks.forget(&node);
                self.sessions.end(&node);
            }
            Input::Gossip { message, from, topic, bytes } => {
                let verdict = self.gossiped(now, &from, &topic, &bytes, lent);
                self.outputs.push(Output::Verdict(message, verdict));
            }
            Input::Request { from, channel, bytes } => {
                let output = self.respond(now, &from, channel, &bytes, lent);
                self.outputs.push(output);
            }
            Input::Response { request, result } => self.response(now, request, result, lent),
            Input::RecordOffered { key, value } => self.record_offered(now, key, value, lent),
            Input::Closest { look_up, nodes, place } => self.closest(now, look_up, &nodes, place, lent),
            Input::Obtained { search, needs } => self.obtained(now, search, &needs, lent),
            Input::Wake => {}
        }
        self.pass_time(now, lent);
        std::mem::take(&mut self.outputs)
    }

    /// The next instant at which time alone changes something.
    pub fn wake_at(&self) -> Option<Timestamp> {
        let searches = self.searches.values().map(|search| search.wake_at());
        let withdrawals = self.withdrawals.values().map(|w| w.deadline);
        let publication = self.publication.as_ref().map(|p| p.summary.body().expires());
        let is_connected = !self.connected.is_empty();
        let record = self.record_due.filter(|_| is_connected);
        let placing = self.places.due().filter(|_| is_connected && !self.is_placing());
        let cells = [self.tend_cells_at(), self.review_at(), self.hosting_at()];
        let joining = self.joining.wake_at();
        [self.catalogue.next_expiry(), publication, record, placing, joining, self.sessions.wake_at()]
            .into_iter()
            .chain(cells)
            .flatten()
            .chain(searches)
            .chain(withdrawals)
            .min()
    }

    /// Summaries held.
    pub fn summaries(&self) -> usize {
        self.catalogue.summaries()
    }

    /// What is published now.
    pub fn publication(&self) -> Option<&Publication> {
        self.publication.as_ref()
    }

    /// Connected nodes.
    pub fn peers(&self) -> &BTreeSet<NodeId> {
        &self.connected
    }

    /// When the catalogue was last compared with another node's to the end.
    pub fn reconciled(&self) -> Option<Timestamp> {
        self.sessions.completed()
    }

    /// Whether nothing is under way: no search, session, request or withdrawal.
    pub fn is_quiescent(&self) -> bool {
        self.searches.is_empty()
            && self.joining.is_empty()
            && self.pending.is_empty()
            && self.withdrawals.is_empty()
    }

    /// The pseudonym.
    pub fn view(&self) -> PublicKey {
        self.identity.view.public()
    }

    /// Views held, for checks of a simulation.
    pub fn held(&self) -> impl Iterator<Item = (PublicKey, u64, Timestamp)> + '_ {
        self.catalogue.held()
    }

    fn connected(&mut self, now: Timestamp, node: NodeId) {
        if node != self.identity.node_id && self.connected.insert(node.clone()) {
            let scope = self.common_scope(&node);
            let at = self.sessions.first_at(&scope, now);
            self.sessions.due(node, scope, at);
        }
    }

    /// Requests of other nodes, within their budgets.
    fn respond(
        &mut self,
        now: Timestamp,
        from: &Contact,
        channel: ChannelId,
        bytes: &[u8],
        lent: &Lent<'_>,
    ) -> Output {
        let respond = |response: Response| Output::Respond { channel, bytes: response.encode() };
        // Charged before it is decoded, since decoding verifies signatures.
        if !self.budgets.take(from, 1, now) {
            return respond(Response::Refused(Refusal::Busy));
        }
        if retrieval::is_request(bytes) {
            return Output::Respond { channel, bytes: self.answer_retrieval(now, bytes, lent) };
        }
        let request = lent.request(bytes);
        if let Ok(request) = &request
            && let Some(response) = self.screen(now, from, channel, request, lent)
        {
            return respond(response);
        }
        let more = match &request {
            // To compare, all that is held is gone through.
            Ok(Request::Reconcile { .. }) => self.summaries() / RECONCILE_SUMMARIES_PER_REQUEST,
            // To begin a cell, the index is asked who of those held belongs there; items have signatures.
            Ok(Request::Store { cells, items }) => (cells.len() + items.len()) / STORED_PER_REQUEST,
            Ok(Request::Team(exchange)) => exchange.parts.len() / STORED_PER_REQUEST,
            Ok(Request::Log(call)) => call.cost(),
            _ => 0,
        };
        if !self.budgets.take(from, more as u64, now) {
            return respond(Response::Refused(Refusal::Busy));
        }
        respond(match request {
            Ok(Request::Find { query, limit, skip, cell }) => {
                self.answer(now, &query, skip, limit, cell.as_deref(), lent)
            }
            Ok(Request::Inquire(inquiry)) => self.inquired(now, from, &inquiry, lent),
            Ok(Request::Letter { letter, disclosure }) => self.written_to(now, from, letter, disclosure),
            Ok(Request::Recall(recall)) => self.recalled(now, from, recall),
            Ok(Request::Withdraw(tombstone)) => self.delete(now, tombstone, from, lent),
            Ok(Request::Reconcile { as_of, frame, scope }) => {
                self.hear_time(&from.node, as_of, now);
                self.compare(now, as_of, &frame, &scope)
            }
            Ok(Request::Fetch { ids }) => self.fetch(&ids, lent),
            Ok(Request::Store { cells, items }) => self.store(now, from, &cells, &items, lent),
            Ok(Request::Team(exchange)) => self.team(from, exchange, lent),
            Ok(Request::Survey(survey)) => self.surveyed(now, survey),
            Ok(Request::Log(call)) => return Output::AnswerLog { channel, call: Box::new(call) },
            Err(_) => Response::Refused(Refusal::Malformed),
        })
    }

    /// Responses to our requests. A response that is illegal, or of another kind than asked for, counts as none.
    fn response(
        &mut self,
        now: Timestamp,
        request: RequestId,
        result: Result<Vec<u8>, Failure>,
        lent: &Lent<'_>,
    ) {
        let Some(pending) = self.pending.remove(&request) else { return };
        let response = || {
            let bytes = result.as_ref().map_err(|failure| *failure)?;
            lent.response(bytes).map_err(|_| Failure::Unreachable)
        };
        match *pending {
            Pending::Find { search, node } => self.leads(now, search, &node, response(), lent),
            Pending::Inquire { search, view } => self.answered(now, search, view, response(), lent),
            Pending::Withdraw { command, to, tombstone } => {
                self.acknowledged(now, command, &to, tombstone, response());
            }
            Pending::Reconcile { with } => self.compared(now, with, request, response(), lent),
            Pending::Fetch { with } => self.fetched(now, with, request, response(), lent),
            Pending::Give { with } => self.given(now, with, request, response(), lent),
            Pending::Place { to, cells, item } => self.stored(now, &to, &cells, item, response()),
            Pending::Host { to, cells } => self.batch_stored(now, &to, &cells, response()),
            Pending::Seek(asked) => self.sought(now, asked, response(), lent),
            Pending::Rank(asked) => self.ranked(now, asked, result, lent),
            Pending::Summaries { search, fetch } => self.take_summaries(now, search, fetch, result, lent),
            Pending::Told => {}
        }
    }

    fn pass_time(&mut self, now: Timestamp, lent: &Lent<'_>) {
        for left in self.catalogue.expire(now) {
            self.outputs.push(Output::Persist(left.into()));
        }
        self.settle_departed();
        self.review_replica(now);
        self.tend_publication(now);
        self.correct_publication(now);
        self.tend_withdrawals(now);
        self.tend_placing(now);
        self.tend_hosting(now, lent);
        self.tend_cells(now);
        self.tend_sessions(now);
        self.tend_joining(now, lent);
        self.tend_searches(now, lent);
    }

    fn send(&mut self, to: NodeId, request: &Request, pending: Pending) -> RequestId {
        self.send_bytes(to, request.encode(), pending)
    }

    fn send_bytes(&mut self, to: NodeId, bytes: Vec<u8>, pending: Pending) -> RequestId {
        let id = RequestId(self.next_request);
        self.next_request += 1;
        self.pending.insert(id, Box::new(pending));
        self.outputs.push(Output::Send { request: id, to, bytes });
        id
    }

    fn random<const N: usize>(&mut self) -> [u8; N] {
        let mut bytes = [0; N];
        self.rng.fill_bytes(&mut bytes);
        bytes
    }
}
