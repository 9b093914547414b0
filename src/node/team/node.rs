//! Members of a team hand each other what they hold: whenever one of them has something new, when they are connected, and from time to
//! time. Who was away is given what it missed by whoever it meets first.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use knackmesh_protocol::{
    id::{Id, NodeId},
    limits::{TEAM_EVERY_MS, TEAM_MESSAGE_BYTES_MAX},
    message::Response,
    request::Request,
    team::{Answer, Exchange, Part, invitation_key},
};
use tokio::time::Instant;
use tracing::{debug, warn};

use crate::{
    api::method::Sender,
    backoff::Backoff,
    network::{self, RequestFailure},
    runtime::{Node, NodeError},
    store::StoreError,
};

/// Set in the tokens of these requests, and in none of the peer's.
const ROUND: u64 = 1 << 62;

/// The time between two comparisons.
const EVERY: Duration = Duration::from_millis(TEAM_EVERY_MS);
const RETRY: Backoff = Backoff::new(Duration::from_secs(1), EVERY);

/// Requests that are on their way at once.
const AT_ONCE_MAX: usize = 16;

/// The address under which a contract waits at a hub. No node has it.
fn invitees(contract: Id) -> NodeId {
    NodeId::of(&invitation_key(contract).public())
}

/// With whom what is compared when.
#[derive(Default)]
pub(crate) struct Rounds {
    due: BTreeMap<(Id, NodeId), Due>,
    asked: BTreeMap<u64, (Id, NodeId)>,
    next_token: u64,
    /// Counts the changes that are to be passed on.
    changes: u64,
    /// Whether the home was looked through.
    is_known: bool,
    /// The contracts that are to wait at this home's hub for their invitees, by the address that these know, and whether the hub
    /// has each.
    invitations: BTreeMap<(Id, NodeId), bool>,
}

struct Due {
    at: Instant,
    tries: u32,
    is_under_way: bool,
    /// Whether something new came up while it was.
    again: bool,
    /// What the other node lacks.
    gives: Vec<Id>,
    /// What it was given since it was asked first.
    given: BTreeSet<Id>,
    /// The change that the other node has not answered for, neither directly nor through a hub.
    unshared: Option<u64>,
    /// The latest change that a hub is known to keep for it.
    at_hub: Option<u64>,
    /// What its owner is to be e-mailed about.
    step: Option<Id>,
}

impl Rounds {
    /// When the next one is due.
    pub fn next_at(&self) -> Option<Instant> {
        let idle = self.due.values().filter(|due| !due.is_under_way).map(|due| due.at);
        idle.min().filter(|_| self.asked.len() < AT_ONCE_MAX)
    }

    /// A node is connected: it may know more by now.
    pub fn hurry(&mut self, node: &NodeId) {
        for (_, due) in self.due.iter_mut().filter(|((_, other), _)| other == node) {
            (due.at, due.again) = (Instant::now(), due.is_under_way);
        }
    }

    /// Whether the answer to a request with this token is about a team.
    pub fn is_round(token: u64) -> bool {
        token >> 62 == 1
    }

    /// What a hub can carry: contract, node and change, and whether a direct attempt has failed.
    pub fn unshared(&self) -> impl Iterator<Item = (Id, NodeId, u64, bool)> {
        self.due.iter().filter_map(|((contract, node), due)| {
            Some((*contract, node.clone(), due.unshared?, due.tries > 0))
        })
    }

    pub fn is_at_hub(&self, contract: Id, node: &NodeId) -> bool {
        let key = (contract, node.clone());
        self.invitations.get(&key) == Some(&true)
            || self.due.get(&key).is_some_and(|due| due.at_hub == due.unshared)
    }

    pub fn invitations(&self) -> impl Iterator<Item = &(Id, NodeId)> {
        self.invitations.keys()
    }

    pub fn has_step(&self, contract: Id, node: &NodeId) -> bool {
        self.due.get(&(contract, node.clone())).is_some_and(|due| due.step.is_some())
    }

    fn begin(&mut self, contract: Id, node: NodeId) {
        let new = || Due {
            at: Instant::now(),
            tries: 0,
            is_under_way: false,
            again: false,
            gives: Vec::new(),
            given: BTreeSet::new(),
            unshared: None,
            at_hub: None,
            step: None,
        };
        self.changes += 1;
        let due = self.due.entry((contract, node)).or_insert_with(new);
        (due.at, due.again) = (Instant::now(), due.is_under_way);
        due.given.clear();
        due.unshared = Some(self.changes);
    }

    fn first_due(&self) -> Option<(Id, NodeId)> {
        let at = self.next_at().filter(|at| *at <= Instant::now())?;
        let mut due = self.due.iter().filter(|(_, due)| !due.is_under_way && due.at == at);
        due.next().map(|(key, _)| key.clone())
    }
}

#[knackmesh_macros::operations]
impl Node {
    /// Makes every node of a contract due that the owner has changed; after a start, of all.
    pub(crate) fn begin_rounds(&mut self) -> Result<(), StoreError> {
        if !std::mem::replace(&mut self.rounds.is_known, true) {
            self.own.untold.extend(self.own.store.teams.all()?.into_iter().map(|(contract, _)| contract));
        }
        for contract in std::mem::take(&mut self.own.untold) {
            self.spread(contract, None)?;
        }
        Ok(())
    }

    /// Asks whom it is time to ask.
    pub(crate) async fn confer(&mut self) -> Result<(), NodeError> {
        self.begin_rounds()?;
        while let Some(key) = self.rounds.first_due() {
            let (contract, node) = key.clone();
            if self.own.store.teams.get(contract)?.is_none() {
                self.rounds.due.remove(&key);
                continue;
            }
            let Some(due) = self.rounds.due.get_mut(&key) else { continue };
            let gives = std::mem::take(&mut due.gives);
            due.is_under_way = true;
            // These reach other nodes through a hub alone.
            if self.is_hosted || crate::system::is_browser() {
                due.tries = 1;
                continue;
            }
            due.given.extend(&gives);
            let (has, nodes) = self.own.shared_with(contract, Some(&node))?;
            let parts = self.own.some_parts(contract, gives.into_iter().filter(|id| has.contains(id)))?;
            let exchange = Exchange { contract, has, parts, nodes };
            let token = ROUND | self.rounds.next_token;
            self.rounds.next_token += 1;
            self.rounds.asked.insert(token, key);
            let bytes = Request::Team(Box::new(exchange)).encode();
            self.send(network::Command::Request { token, peer: node, addresses: Vec::new(), bytes }).await?;
        }
        Ok(())
    }

    /// A request with every part that fits, since the other node cannot say first what it lacks. The same state gives the same bytes.
    pub(crate) fn whole_exchange(&self, contract: Id, to: &NodeId) -> Result<Option<Vec<u8>>, StoreError> {
        if self.own.store.teams.get(contract)?.is_none() {
            return Ok(None);
        }
        let (has, nodes) = match *to == invitees(contract) {
            // It stays at the hub for weeks, so it has nothing of the members.
            true => (vec![contract], Vec::new()),
            false => self.own.shared_with(contract, Some(to))?,
        };
        let parts = self.own.some_parts(contract, has.iter().copied())?;
        Ok(Some(Request::Team(Box::new(Exchange { contract, has, parts, nodes })).encode()))
    }

    /// A hub has taken that request. The members of a private contract send their own news, so no answer is polled for.
    pub(crate) fn left_at_hub(&mut self, contract: Id, node: &NodeId, change: u64) -> Result<(), StoreError> {
        self.note_step(contract, node, change)?;
        let (key, is_private) = ((contract, node.clone()), self.own.sponsorship(contract)?.is_private);
        if let Some(due) = self.rounds.due.get_mut(&key) {
            due.at_hub = due.at_hub.max(Some(change));
            due.unshared.take_if(|unshared| is_private && *unshared == change);
        }
        self.rounds.invitations.entry(key).and_modify(|is_at_hub| *is_at_hub = true);
        Ok(())
    }

    /// Records that a member's step has left, so that it causes no second e-mail.
    pub(crate) fn note_step(&mut self, contract: Id, node: &NodeId, change: u64) -> Result<(), StoreError> {
        let due =
            self.rounds.due.get_mut(&(contract, node.clone())).filter(|due| due.unshared == Some(change));
        due.and_then(|due| due.step.take()).map_or(Ok(()), |step| self.own.note_notified(contract, step))
    }

    /// What a member's node answered to that. Parts that did not fit into the answer are asked for next.
    pub(crate) fn shared(&mut self, contract: Id, node: &NodeId, change: u64, response: &[u8]) {
        // No invitee answers. If somebody has, they get the contract from this node, as without a hub.
        if self.rounds.invitations.remove(&(contract, node.clone())).is_some() {
            return;
        }
        if let Some(due) = self.rounds.due.get_mut(&(contract, node.clone())) {
            due.unshared.take_if(|unshared| *unshared == change);
        }
        if let Ok(Response::Team(answer)) = Response::decode(response)
            && self.learn(contract, &answer.parts, answer.nodes, node)
            && response.len() > TEAM_MESSAGE_BYTES_MAX / 2
        {
            self.rounds.begin(contract, node.clone());
        }
    }

    /// Asks the sender of a sealed request for the parts that did not fit into it.
    pub(crate) fn ask_for_missing(&mut self, exchange: &Exchange, from: &NodeId) {
        let key = (exchange.contract, from.clone());
        if exchange.parts.len() < exchange.has.len() && self.rounds.due.contains_key(&key) {
            self.rounds.begin(key.0, key.1);
            self.post.exchange.changed();
        }
    }

    /// What a member's node said.
    pub(crate) fn conferred(&mut self, token: u64, result: Result<Vec<u8>, RequestFailure>) {
        let Some(key) = self.rounds.asked.remove(&token) else { return };
        let (contract, node) = &key;
        let response = result.ok().and_then(|bytes| Response::decode(&bytes).ok());
        let Some(Response::Team(answer)) = response else {
            // One that does not hold the contract, or knows no teams, is no fault: it may be asked later.
            if let Some(due) = self.rounds.due.get_mut(&key) {
                // Who was connected meanwhile need not be waited for.
                let pause = match std::mem::take(&mut due.again) {
                    true => Duration::ZERO,
                    false => RETRY.pause(due.tries),
                };
                due.tries += 1;
                (due.at, due.is_under_way) = (Instant::now() + pause, false);
                debug!(pause = pause.as_secs(), "a member's node returned nothing for a contract");
                if due.tries == 1 {
                    self.post.exchange.changed();
                }
            }
            return;
        };
        let Answer { parts, lacks, nodes } = *answer;
        let (is_new, is_member) = (self.learn(*contract, &parts, nodes, node), self.is_hub_member());
        let Some(due) = self.rounds.due.get_mut(&key) else { return };
        due.tries = 0;
        due.is_under_way = false;
        // What it did not keep it is not given twice.
        due.gives = lacks.into_iter().filter(|id| !due.given.contains(id)).collect();
        let goes_on = std::mem::take(&mut due.again) || is_new || !due.gives.is_empty();
        // Only a sealed request tells the other node where a member is.
        due.unshared.take_if(|_| !goes_on && !is_member);
        due.at = if goes_on { Instant::now() } else { Instant::now() + EVERY };
    }

    /// A member's node brought something, or asked what there is.
    pub(crate) fn told(&mut self, exchange: Exchange, from: NodeId) {
        let Exchange { contract, parts, mut nodes, has } = exchange;
        nodes.insert(0, from.clone());
        self.learn(contract, &parts, nodes, &from);
        // The answer had only what every invitee may read.
        if self.rounds.due.contains_key(&(contract, from.clone()))
            && self.own.sponsorship(contract).is_ok_and(|own| own.is_private)
            && let Ok((shared, _)) = self.own.shared_with(contract, Some(&from))
            && shared.iter().any(|id| !has.contains(id))
        {
            self.rounds.begin(contract, from);
            self.post.exchange.changed();
        }
    }

    /// Keeps what is new of a contract, and passes it on; whether anything was.
    fn learn(&mut self, contract: Id, parts: &[Part], nodes: Vec<NodeId>, from: &NodeId) -> bool {
        let known = self.own.store.teams.ids(contract).unwrap_or_default();
        let learnt = self.own.take_parts(contract, parts).and_then(|is_new| {
            if is_new {
                self.own.conclude(contract)?;
            }
            let met = self.own.meet_sender(contract, from, parts, &known, nodes)?;
            self.own.store.flush()?;
            Ok((is_new, met))
        });
        match learnt {
            Ok((is_new, met)) => {
                for node in met {
                    self.rounds.begin(contract, node);
                    self.post.exchange.changed();
                }
                if is_new && let Err(error) = self.spread(contract, Some(from)) {
                    warn!(%error, "other members are told later");
                }
                is_new
            }
            Err(error) => {
                // It is offered again.
                warn!(%error, "contract data from a member's node was not saved");
                self.own.store.undo();
                false
            }
        }
    }

    /// Has every node of a contract asked, but the one that knows already.
    fn spread(&mut self, contract: Id, except: Option<&NodeId>) -> Result<(), StoreError> {
        let team = self.own.store.teams.get(contract)?.unwrap_or_default();
        self.rounds.due.retain(|(id, node), _| *id != contract || team.nodes.contains(node));
        let others = team.nodes.into_iter().filter(|node| Some(node) != except);
        others.for_each(|node| self.rounds.begin(contract, node));
        let steps = BTreeMap::from_iter(self.own.unnotified_steps(contract)?);
        for ((_, node), due) in self.rounds.due.iter_mut().filter(|((id, _), _)| *id == contract) {
            due.step = steps.get(node).copied();
        }
        let key = (contract, invitees(contract));
        if self.own.is_inviting(contract)? {
            self.rounds.invitations.entry(key).or_default();
        } else {
            self.rounds.invitations.remove(&key);
        }
        self.post.exchange.changed();
        Ok(())
    }

    /// Fetches the status lists of what was presented for the owner's contracts into the cache.
    #[operation(Computer, WithoutIndex, role = Recruiter)]
    pub(crate) async fn refresh_seats(&mut self, sender: Sender<bool>) -> Result<(), NodeError> {
        let due = self.own.seat_credentials();
        self.fetch_safe_needs(due, sender).await
    }
}
