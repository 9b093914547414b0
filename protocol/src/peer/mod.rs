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
mod budget;
mod catalogue;
mod cells;
mod change;
mod clocks;
mod contact;
mod coverage;
mod crowding;
mod disclosure;
mod events;
mod header;
mod hosting;
mod hosting_cells;
mod inbox;
mod indexing;
mod joined;
mod joining;
mod leads_only;
mod lent;
mod look_ups;
mod names;
mod nominations;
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

pub(crate) use answer::{count, envelopes};
pub use catalogue::{Admission, Rejection};
pub use cells::Keeping;
pub use change::Change;
pub use clocks::ClockDifference;
pub use contact::{Contact, Group, LookUpId, Reach, place_in_table};
pub use coverage::{CellCoverage, Coverage};
pub use disclosure::Answering;
pub use events::{Command, Failure, Input, Memory, Output, Reply, Verdict};
pub use header::SummaryHeader;
pub(crate) use hosting::party_of;
pub use indexing::{IndexRole, IndexService, KnownIndexHub, Source as IndexSource};
pub use lent::{Index, Lent, Nominated, Wallet};
pub use names::{ChannelId, CommandId, GossipId, Identity, RequestId};
pub use nominations::Nomination;
pub use notices::{Act, Notices};
pub use objection::Objection;
pub use pickup_attempts::PickupAttempts;
pub use placing::Placement;
pub use publication::{Publication, PublishError, Published};
pub use rate_limit::RateLimit;
pub(crate) use reconciliation::storage_of;
pub use replication::ReplicaBudget;
pub use search::{
    AskedReplica, Found, KnownLeads, Outcome, Proof, Ranked, ReplicaOutcome, Rounds, Scoring, SearchError,
    SearchTrace, Share, Specification, Withheld, delivered_by, points_of,
};
pub use withdrawing::Withdrawn;

use self::{
    budget::Budgets,
    catalogue::Catalogue,
    cells::Cells,
    clocks::Clocks,
    crowding::Census,
    hosting::Hosting,
    joined::Audience,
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
    id::{Id, NodeId},
    key::PublicKey,
    limits::{CELL_TEND_MS, RECONCILE_SUMMARIES_PER_REQUEST, SERVER_SUMMARIES_MAX, STORED_PER_REQUEST},
    message::{Refusal, Replica, Response},
    request::{Request, TypedRequest},
    retrieval,
    time::Timestamp,
};

/// What a request of ours was for.
#[derive(Clone, Debug)]
enum Pending {
    Find {
        search: CommandId,
        node: NodeId,
    },
    Refresh {
        search: CommandId,
        node: NodeId,
    },
    Indexing(NodeId, indexing::Asked),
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
    nominations: nominations::Nominations,
    rankings: answer::Rankings,
    indexing: Box<indexing::Indexing>,
    sessions: Sessions,
    keeping: Keeping,
    replica: Replica,
    replication: replication::Replication,
    cells: Cells,
    /// Cells that were kept before the start, until they are taken up.
    recalled: Option<Vec<Cell>>,
    places: Places,
    /// Each root key that was replaced, with its node key.
    former_keys: Vec<(crate::key::PublicKey, crate::key::SecretKey)>,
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
        // What was held before is held again, whatever the capacity will be.
        catalogue.set_room(SERVER_SUMMARIES_MAX);
        let mut outputs = Vec::new();
        for item in memory.items.iter().filter(|item| !admission::is_restricted(item)) {
            // What expired while nothing ran is forgotten like what expires while something does.
            // Who brought it is forgotten: it stands for itself.
            let origin = Origin::brought(Party::view(&item.view()));
            if catalogue.admit(item, now, &origin).is_err() && item.expires() <= now {
                outputs.push(Output::Persist(Change::Forget(item.view())));
            }
        }
        catalogue.set_room(Keeping::default().summaries_max);
        let restricted =
            memory.items.iter().filter(|item| admission::is_restricted(item)).map(|item| item.view());
        let forgotten = restricted.filter(|view| catalogue.sequence(view) == 0).map(Change::Forget);
        outputs.extend(forgotten.map(Output::Persist));
        let mut peer = Peer {
            identity,
            rng: ChaCha20Rng::from_seed(seed),
            connected: BTreeSet::new(),
            clocks: Clocks::default(),
            catalogue,
            audience: Audience::default(),
            publication: memory.publication,
            last_sequence: memory.last_sequence,
            greatest_expiry: memory.greatest_expiry,
            record_due: Some(now),
            withdrawals: BTreeMap::new(),
            searches: BTreeMap::new(),
            joining: Joining::default(),
            delegation: search::Delegation::default(),
            nominations: Default::default(),
            rankings: Default::default(),
            indexing: Default::default(),
            sessions: Sessions::default(),
            keeping: Keeping::default(),
            replica: Replica::default(),
            replication: Default::default(),
            cells: Cells::default(),
            recalled: Some(memory.cells),
            places: Places::default(),
            former_keys: Vec::new(),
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
        peer.replication.is_established = peer.summaries() > 0;
        peer
    }

    /// Takes one input and returns what is to be done, in order.
    pub fn handle(&mut self, now: Timestamp, input: Input, lent: &Lent<'_>) -> Vec<Output> {
        self.watch_clock(now);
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
                if let Err(refusal) = self.respond(now, &from, channel, &bytes, lent) {
                    self.outputs
                        .push(Output::Respond { channel, bytes: Response::Refused(refusal).encode() });
                }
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
        let cells = [self.tend_cells_at(), self.review_at(), self.hosting_at(), self.indexing_at()];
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
            && self.nominations.waiting.is_empty()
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
            self.meet_for_indexing(now, &node);
            self.plan_first_session(now, node);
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
    ) -> Result<(), Refusal> {
        // Charged before it is decoded, since decoding verifies signatures.
        if !self.budgets.take(from, 1, now) {
            return Err(Refusal::Busy);
        }
        let request = lent.request(bytes);
        let more = match &request {
            // To compare, all that is held is gone through.
            Ok(Request::Reconcile { .. }) => {
                self.summaries().min(crate::limits::SUMMARIES_MAX) / RECONCILE_SUMMARIES_PER_REQUEST
            }
            // To begin a cell, the index is asked who of those held belongs there; items have signatures.
            Ok(Request::Store { cells, items }) => (cells.len() + items.len()) / STORED_PER_REQUEST,
            Ok(Request::Team(exchange)) => exchange.parts.len() / STORED_PER_REQUEST,
            Ok(Request::Log(call)) => call.cost(),
            _ => 0,
        };
        if !self.budgets.take(from, more as u64, now) {
            return Err(Refusal::Busy);
        }
        let response = match request {
            Ok(Request::Find { query, limit, skip, cell }) => {
                return self.answer(now, channel, query, (skip, limit), cell.as_deref(), lent);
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
            Ok(Request::Log(call)) => {
                self.outputs.push(Output::AnswerLog { channel, call: Box::new(call) });
                return Ok(());
            }
            Ok(Request::Rank(rank)) => return self.rank(now, channel, *rank, lent),
            Ok(Request::Summaries(asked)) => return self.answer_summaries(now, channel, &asked.ids, lent),
            Ok(Request::Refresh(asked)) => return self.answer_refresh(now, channel, *asked, lent),
            Ok(Request::Index(probe)) => return self.answer_index(now, from, channel, *probe, lent),
            Ok(Request::Changes(asked)) => return self.answer_changes(now, from, channel, asked.after, lent),
            // The node answers the others.
            Ok(_) | Err(_) => return Err(Refusal::Malformed),
        };
        self.outputs.push(Output::Respond { channel, bytes: response.encode() });
        Ok(())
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
            Pending::Refresh { search, node } => {
                match result.map(|bytes| retrieval::Refresh::read_response(&bytes)) {
                    Ok(Err(Refusal::Malformed)) => self.ask_afresh(search, node),
                    read => {
                        let response = read.map(|read| read.map_or_else(Response::Refused, Response::Leads));
                        self.leads(now, search, &node, response, lent);
                    }
                }
            }
            Pending::Indexing(node, asked) => self.take_indexing_response(now, &node, asked, result, lent),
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
        self.rankings.forget_outdated(now, self.catalogue.version());
        self.tend_indexing(now, lent);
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
