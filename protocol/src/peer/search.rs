//! Search: leads from the own index and from connected nodes, then presentations from the holders, then the rank.
//!
//! Two phases. *Gathering* ends when every node asked has answered, or at half the deadline (at three quarters while
//! summaries that shards named are being fetched); where the own index is a full one, also
//! when no answer has come for a second, since those who are silent could hardly add to it. *Proving* asks the best
//! leads, by their stated claims, for presentations where their consent says *anyone*; it ends when all have answered, or at
//! the deadline. Only then are claims counted: what was proven as proven, everything else as the holder's word. A
//! candidate who matched as stated but not as proven is not dropped in silence: it is listed as withheld, with the reason.
//!
//! What a verification lacks, of a presentation or of a published proof, is to be obtained ([`Output::Obtain`]), within bounds
//! for the search and for each holder, since holders choose what their credentials make needed.

mod conclusion;
mod delegation;
mod gathering;
mod judging;
mod replicas;
mod rounds;

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::OnceLock,
};

pub(super) use self::delegation::Delegation;
pub use self::{
    conclusion::{Ranked, Scoring},
    delegation::{KnownLeads, SearchTrace},
    replicas::{AskedReplica, ReplicaOutcome},
    rounds::{Rounds, Share, delivered_by, points_of},
};
use self::{
    delegation::Repetition,
    judging::{Asked, provable},
    replicas::Replicas,
};
use super::{
    CommandId, Coverage, Failure, Lent, Nominated, Output, Peer, Pending, Reply, nominations::Purpose,
    routing::Routing,
};
use crate::{
    consent::Present,
    credential::{Need, Verifier},
    id::{Id, NodeId},
    inquiry::{Disclosure, Inquiry, InquiryError, Nonce, Proven, Undertaking},
    key::{Did, PublicKey},
    limits::{
        LEADS_MAX, SEARCH_DEADLINE_MAX_MS, SEARCH_INQUIRIES_MAX, SEARCH_LEADS_MAX, SEARCH_NEEDS_MAX,
        SEARCH_NEEDS_PER_HOLDER_MAX, SEARCHES_MAX,
    },
    message::{Replica, Response},
    published::{Proofs, Published},
    query::Query,
    ranking::{self, Ranker, Score, ScoreStatement, Standing},
    request::Request,
    signed::Signed,
    summary::Summary,
    time::Timestamp,
};

/// What a seeker asks.
#[derive(Clone, Debug)]
pub struct Specification {
    /// The query, names resolved.
    pub query: Query,
    /// At most so many results.
    pub top: usize,
    /// How long the whole may take, in milliseconds.
    pub deadline_ms: u64,
    /// What the seeker undertakes towards the holders asked.
    pub undertaking: Undertaking,
}

/// Why a search was not begun.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SearchError {
    /// Too many at once.
    #[error("{SEARCHES_MAX} searches are running; wait for one to end")]
    Busy,
    /// The deadline is out of bounds.
    #[error("a deadline lasts from 1 millisecond to {} seconds", SEARCH_DEADLINE_MAX_MS / 1000)]
    Deadline,
    /// The undertaking is out of bounds.
    #[error(transparent)]
    Inquiry(#[from] InquiryError),
}

/// The end of a search.
#[derive(Clone, Debug)]
pub struct Outcome {
    /// What was asked.
    pub query: Query,
    /// Candidates, best first.
    pub results: Vec<Found>,
    /// Candidates who matched as stated and not as proven.
    pub withheld: Vec<Withheld>,
    /// What was reached.
    pub coverage: Coverage,
    /// From command to end.
    pub elapsed_ms: u64,
}

/// One candidate.
#[derive(Clone, Debug)]
pub struct Found {
    /// What the holder published.
    pub summary: Signed<Summary>,
    /// The person, when a presentation named one.
    pub holder: Option<Did>,
    /// Claims as they count.
    pub standing: Vec<Standing>,
    /// How the request for a presentation ended.
    pub proof: Proof,
    /// What the proofs in the summary come to.
    pub published: Published,
    /// The score and why.
    pub score: Score,
    /// Whether every skill that earned points was proven, in a presentation to us or by a published proof, which shows who
    /// held it when it was published.
    pub verified: bool,
    /// Whether, besides, every issuer is on the seeker's trust list.
    pub recognised: bool,
    /// The seeker's signed word on the score.
    pub statement: Signed<ScoreStatement>,
}

/// How the request for a presentation ended.
#[derive(Clone, Debug)]
pub enum Proof {
    /// A presentation bound to our inquiry came and verified; single checks may still fail.
    Presented(Box<Proven>),
    /// None was asked for.
    NotAsked(&'static str),
    /// None came in time, or the holder has to decide first.
    Awaited(&'static str),
    /// What came was refused.
    Refused(String),
}

/// A candidate who is not among the results.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Withheld {
    /// The pseudonym.
    pub view: PublicKey,
    /// Why.
    pub reason: String,
    /// What was published, where its holder decides on each inquiry and could prove what is lacking.
    pub can_be_asked: Option<Box<Signed<Summary>>>,
}

struct Lead {
    summary: Signed<Summary>,
    inquiry: Option<Signed<Inquiry>>,
    proof: Proof,
    /// An answer that could be verified further with what is being obtained.
    lacking: Option<Box<Disclosure>>,
    /// The published proofs, once they were needed.
    proofs: OnceLock<Proofs>,
    /// Whether the published proofs could be, too.
    open_proofs: bool,
    /// How many things may still be obtained for this holder.
    needs_left: usize,
    /// Its place in the own index's order, unless only another node named it.
    own_place: Option<usize>,
}

/// Whether something that a search lacks is still to come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Lack {
    Awaited,
    Past,
}

enum Phase {
    Gathering { until: Timestamp },
    Proving,
}

/// A search that is running.
pub(super) struct Search {
    pub specification: Specification,
    started: Timestamp,
    deadline: Timestamp,
    phase: Phase,
    waiting: usize,
    leads: BTreeMap<PublicKey, Lead>,
    /// They are never leads.
    cards: BTreeMap<PublicKey, Signed<Summary>>,
    /// Summaries that came up, by id: those that come again need not be verified again.
    known: BTreeMap<Id, PublicKey>,
    pub coverage: Coverage,
    pub routing: Routing,
    replicas: Replicas,
    repetition: Repetition,
    has_asked_connected: bool,
    /// The largest indexes that connected nodes stated: of a full replica, and of a sharded node.
    largest: (u32, u32),
    /// When those connected who have not answered are given up; never where the own index is no full one.
    silent_at: Option<Timestamp>,
    /// Joined hubs that have not answered. Nobody else knows their members, so their silence does not end the gathering early.
    hubs_awaited: BTreeSet<NodeId>,
    /// The hubs that have searched for this node already.
    delegates: BTreeSet<NodeId>,
    pub seed: [u8; 32],
    /// What is obtained for this search, each thing once.
    lacks: BTreeMap<Need, Lack>,
    /// Those of them that a recognised issuer names.
    vouched: BTreeSet<Need>,
}

impl Specification {
    fn leads_wanted(&self) -> usize {
        self.top.saturating_mul(2).saturating_add(50).min(SEARCH_LEADS_MAX)
    }
}

impl Lead {
    fn proofs(&self) -> &Proofs {
        self.proofs.get_or_init(|| Proofs::of(self.summary.body()))
    }
}

impl Search {
    /// What a lead's published proofs lack. The status list of a recognised issuer waits for that issuer's keys, which show
    /// whether it is the issuer who names the list.
    fn needs_of_proofs(&mut self, view: &PublicKey, verifier: &Verifier<'_>) -> Vec<Need> {
        let Some(proofs) = self.leads.get(view).map(Lead::proofs) else { return Vec::new() };
        let mut needs = proofs.needs(verifier);
        if needs.iter().all(|need| self.vouched.contains(need)) {
            return needs;
        }
        for credential in proofs.credentials() {
            let vouched = credential.vouched_needs(verifier);
            if vouched
                .iter()
                .any(|need| matches!(need, Need::Document(_)) && self.lacks.get(need) != Some(&Lack::Past))
            {
                let later = credential.needs(verifier);
                needs.retain(|need| vouched.contains(need) || !later.contains(need));
            }
            self.vouched.extend(vouched);
        }
        needs
    }

    /// The clock was set back.
    pub fn set_back(&mut self, by_ms: u64) {
        let moments = [&mut self.started, &mut self.deadline]
            .into_iter()
            .chain(&mut self.silent_at)
            .chain(&mut self.replicas.hedge_at);
        moments.for_each(|at| *at = at.minus_ms(by_ms));
        if let Phase::Gathering { until } = &mut self.phase {
            *until = until.minus_ms(by_ms);
        }
    }

    pub fn wake_at(&self) -> Timestamp {
        match self.phase {
            Phase::Gathering { until } => {
                let hedges = [self.routing.wake_at(), self.gives_up_at(), self.replicas.hedge_at];
                hedges.into_iter().flatten().fold(until, Timestamp::min)
            }
            Phase::Proving => self.deadline,
        }
    }

    fn gives_up_at(&self) -> Option<Timestamp> {
        self.silent_at.filter(|_| self.hubs_awaited.is_empty())
    }

    pub fn is_gathering(&self) -> bool {
        matches!(self.phase, Phase::Gathering { .. })
    }

    /// When shards and connected nodes are no longer waited for.
    pub fn gathers_until(&self) -> Timestamp {
        self.started.plus_ms((self.specification.deadline_ms / 2).max(1))
    }

    /// When summaries that shards named are no longer waited for.
    pub fn fetches_until(&self) -> Timestamp {
        self.gathers_until().plus_ms(self.specification.deadline_ms / 4)
    }

    /// Rankings that came just in time are of no use without their summaries, so gathering goes on for these.
    pub fn extend_for_fetching(&mut self, now: Timestamp) {
        if self.gathers_until() <= now && self.routing.close() {
            self.phase = Phase::Gathering { until: self.fetches_until() };
        }
    }

    pub fn leads(&self) -> impl Iterator<Item = &Signed<Summary>> {
        self.leads.values().map(|lead| &lead.summary)
    }

    pub fn lead(&self, view: &PublicKey) -> Option<&Signed<Summary>> {
        self.leads.get(view).map(|lead| &lead.summary)
    }

    /// Leads asked for in one request.
    pub fn leads_limit(&self) -> u16 {
        let limit = self.specification.top.saturating_mul(4).clamp(50, LEADS_MAX);
        u16::try_from(limit).unwrap_or(u16::MAX)
    }

    /// Leads that are enough from one place.
    pub fn leads_wanted(&self) -> usize {
        self.specification.leads_wanted()
    }

    /// Has what is needed of a holder obtained, as far as it was not before and there is room; says whether any of it is
    /// still to come.
    fn awaits(
        &mut self,
        search: CommandId,
        view: &PublicKey,
        needs: &[Need],
        outputs: &mut Vec<Output>,
    ) -> bool {
        let Some(lead) = self.leads.get_mut(view) else { return false };
        let room = SEARCH_NEEDS_MAX.saturating_sub(self.lacks.len()).min(lead.needs_left);
        let new = needs.iter().filter(|need| !self.lacks.contains_key(need));
        let new: Vec<Need> = new.take(room).cloned().collect();
        if !new.is_empty() {
            lead.needs_left -= new.len();
            self.lacks.extend(new.iter().map(|need| (need.clone(), Lack::Awaited)));
            outputs.push(Output::Obtain { search, needs: new });
        }
        needs.iter().any(|need| self.lacks.get(need) == Some(&Lack::Awaited))
    }

    fn offer(&mut self, summary: Signed<Summary>) {
        let view = summary.body().view();
        if self.known.len() < SEARCH_LEADS_MAX {
            self.known.insert(summary.id(), view);
        }
        if summary.body().is_card() {
            if self.cards.len() < SEARCH_LEADS_MAX {
                self.cards.entry(view).or_insert(summary);
            }
            return;
        }
        let newer =
            self.leads.get(&view).is_none_or(|l| l.summary.body().sequence() < summary.body().sequence());
        if newer && (self.leads.len() < SEARCH_LEADS_MAX || self.leads.contains_key(&view)) {
            let lead = Lead {
                summary,
                inquiry: None,
                proof: Proof::NotAsked("not among the best leads"),
                lacking: None,
                proofs: OnceLock::new(),
                open_proofs: false,
                needs_left: SEARCH_NEEDS_PER_HOLDER_MAX,
                own_place: None,
            };
            self.leads.insert(view, lead);
        }
    }
}

impl Peer {
    /// Begins a search that was `asked` for at that time, from when on its deadline counts.
    pub(super) fn begin_search(
        &mut self,
        now: Timestamp,
        asked: Timestamp,
        id: CommandId,
        specification: Specification,
        lent: &Lent<'_>,
    ) {
        let most = if self.delegation.is_for_client(id) { LEADS_MAX } else { SEARCH_LEADS_MAX };
        let (query, limit) = (specification.query.clone(), specification.leads_wanted().min(most));
        self.nominate(now, query, limit, Purpose::Search { id, asked, specification }, lent);
    }

    /// Goes on with the leads of the own index.
    pub(super) fn gather(
        &mut self,
        now: Timestamp,
        asked: Timestamp,
        id: CommandId,
        specification: Specification,
        own: Nominated,
        lent: &Lent<'_>,
    ) {
        let mut search = Search {
            phase: Phase::Gathering { until: asked.plus_ms((specification.deadline_ms / 2).max(1)) },
            started: asked,
            deadline: asked.plus_ms(specification.deadline_ms),
            waiting: 0,
            leads: BTreeMap::new(),
            cards: BTreeMap::new(),
            known: BTreeMap::new(),
            has_asked_connected: false,
            largest: (0, 0),
            silent_at: None,
            hubs_awaited: BTreeSet::new(),
            delegates: BTreeSet::new(),
            coverage: Coverage { held: self.summaries(), replica: self.replica, ..Coverage::default() },
            routing: Routing::default(),
            replicas: Replicas::default(),
            repetition: self.delegation.take_repetition(id),
            seed: [0; 32],
            specification,
            lacks: BTreeMap::new(),
            vouched: BTreeSet::new(),
        };
        search.coverage.matched = own.matched;
        for (place, summary) in own.summaries.into_iter().filter(|s| s.body().is_current(now)).enumerate() {
            let view = summary.body().view();
            search.offer(summary);
            search.leads.entry(view).and_modify(|lead| lead.own_place = Some(place));
        }
        own.cards.into_iter().filter(|card| card.body().is_current(now)).for_each(|card| search.offer(card));
        let asks_network = if self.delegation.is_for_client(id) {
            !self.answers_clients_alone(now)
        } else {
            self.take_found(now, id, &mut search, lent);
            self.ask_joined_hubs(id, &mut search, lent);
            search.delegates.is_empty() || !self.connected.is_subset(&search.delegates)
        };
        if asks_network && (self.is_complete_replica(now) || !self.ask_replicas(now, id, &mut search, lent)) {
            let is_alone = self.replica == Replica::Full && self.connected.is_empty();
            self.ask_shards_or_neighbours(
                now,
                id,
                &mut search,
                !self.may_be_complete(now) && !is_alone,
                lent,
            );
        }
        search.seed = self.random();
        self.searches.insert(id, Box::new(search));
    }

    pub(super) fn tend_searches(&mut self, now: Timestamp, lent: &Lent<'_>) {
        let ids: Vec<CommandId> = self.searches.keys().copied().collect();
        for id in ids {
            self.tend_replicas(now, id, lent);
            self.hedge(now, id);
            self.tend_ranked(now, id, lent);
            // Where no cell could be reached, those who are connected may still know somebody.
            let has_failed = |s: &Search| {
                let is_in_time = s.is_gathering() && !s.routing.is_closing();
                is_in_time && !s.has_asked_connected && s.routing.is_over() && s.routing.has_failed()
            };
            if self.searches.get(&id).is_some_and(|search| has_failed(search))
                && let Some(mut search) = self.searches.remove(&id)
            {
                self.ask_connected(now, id, &mut search, lent);
                self.searches.insert(id, search);
            }
            let gathered = self.searches.get(&id).is_some_and(|s| match s.phase {
                Phase::Gathering { until } => {
                    let is_given_up = s.routing.is_closing() || s.gives_up_at().is_some_and(|at| at <= now);
                    let is_silent = s.waiting == 0 || is_given_up;
                    (is_silent && s.routing.is_over()) || until <= now
                }
                Phase::Proving => false,
            });
            if gathered && !self.fall_back_to_shards(now, id, lent) {
                self.inquire(now, id, lent);
            }
            let proven = self
                .searches
                .get(&id)
                .is_some_and(|s| matches!(s.phase, Phase::Proving) && (s.waiting == 0 || s.deadline <= now));
            if proven && let Some(mut search) = self.searches.remove(&id) {
                self.drop_hidden(&mut search);
                self.respond_to_client(now, id, &mut search, lent);
                self.delegation.keep_trace(id, &mut search);
                let outcome = self.conclude(now, id, *search, lent);
                self.outputs.push(Output::Reply(id, Reply::Found(Ok(Box::new(outcome)))));
            }
        }
    }

    /// Asks the best leads for presentations of the skills that the query asks for.
    fn inquire(&mut self, now: Timestamp, id: CommandId, lent: &Lent<'_>) {
        let Some(mut search) = self.searches.remove(&id) else { return };
        search.coverage.unreachable += search.waiting + search.routing.silent();
        search.phase = Phase::Proving;
        self.drop_hidden(&mut search);
        if let Some(trace) = self.delegation.traces.get_mut(&id) {
            trace.cards = search.best_cards(now, lent);
        }
        search.waiting = 0;
        if search.specification.is_leads_only() {
            self.searches.insert(id, search);
            return;
        }
        let query = &search.specification.query;
        let asked_skills = Asked::of(query, lent.vocabulary);
        let ranker = Ranker::new(query, lent.vocabulary, now);
        // The order decides only who is asked and whose proofs are completed.
        let is_open = |s: &Summary| s.present() == Present::Anyone || !s.content().proofs().is_empty();
        let is_ordered = search.leads().any(|lead| is_open(lead.body()));
        let score =
            |s: &Summary| if is_ordered { ranker.points(s, &ranking::stated(s, lent.trust)) } else { 0 };
        let mut order: Vec<(i64, [u8; 32], PublicKey)> = search
            .leads
            .iter()
            .map(|(view, l)| {
                (-score(l.summary.body()), ranking::tie_break(&search.seed, l.summary.body()), *view)
            })
            .collect();
        order.sort();
        drop(ranker);
        let best = search.specification.top.saturating_mul(2).clamp(8, SEARCH_INQUIRIES_MAX);
        let mut sends = Vec::new();
        // Behind a firewall that lets only HTTPS through, each request would wait out the deadline.
        let is_cut_off = !search.delegates.is_empty() && self.connected.is_empty();
        let foremost: Vec<PublicKey> = order.iter().take(best).map(|(_, _, view)| *view).collect();
        for (_, _, view) in order {
            let Some(lead) = search.leads.get_mut(&view) else { continue };
            let skills = provable(lead.summary.body(), &asked_skills);
            lead.proof = if skills.is_empty() {
                Proof::NotAsked("no credential behind the claims asked for")
            } else if lead.summary.body().present() != Present::Anyone {
                Proof::Awaited("the holder decides on each inquiry")
            } else if is_cut_off && *lead.summary.body().reach().node() != self.identity.node_id {
                Proof::Awaited("the holder's node could not be reached")
            } else if sends.len() >= best {
                Proof::NotAsked("not among the best leads")
            } else {
                let inquiry = Inquiry::new(
                    self.identity.root.public(),
                    &lead.summary,
                    skills,
                    search.specification.undertaking.clone(),
                    Nonce(self.random()),
                    now,
                    search.deadline,
                );
                match inquiry {
                    Ok(inquiry) => {
                        let inquiry = inquiry.with_log_proofs(lent.wallet.wants_log_proofs());
                        let inquiry = Signed::sign(inquiry, &self.identity.root);
                        sends.push((view, lead.summary.body().reach().node().clone(), inquiry.clone()));
                        lead.inquiry = Some(inquiry);
                        Proof::Awaited("no answer in time")
                    }
                    Err(error) => {
                        self.outputs.push(Output::Reply(id, Reply::Found(Err(error.into()))));
                        return;
                    }
                }
            };
        }
        search.coverage.inquired = sends.len();
        search.waiting = sends.len();
        let verifier = lent.verifier(now);
        for view in foremost {
            let needs = search.needs_of_proofs(&view, &verifier);
            let is_open = search.awaits(id, &view, &needs, &mut self.outputs);
            search.waiting += usize::from(is_open);
            if let Some(lead) = search.leads.get_mut(&view) {
                lead.open_proofs = is_open;
            }
        }
        self.searches.insert(id, search);
        for (view, node, inquiry) in sends {
            if node == self.identity.node_id {
                let response = self.disclose(now, &node, &inquiry, lent);
                self.answered(now, id, view, Ok(response), lent);
            } else {
                self.send(node, &Request::Inquire(inquiry), Pending::Inquire { search: id, view });
            }
        }
    }

    /// The published proofs that a running search has read.
    #[doc(hidden)]
    pub fn read_proofs(&self, search: CommandId) -> impl Iterator<Item = &Proofs> {
        let leads = self.searches.get(&search).into_iter().flat_map(|search| search.leads.values());
        leads.filter_map(|lead| lead.proofs.get())
    }

    /// Whether an issuer on the trust list names what a running search lacks, so that fetching it asks no stranger's server.
    pub fn is_vouched(&self, search: CommandId, need: &Need) -> bool {
        self.searches.get(&search).is_some_and(|search| search.vouched.contains(need))
    }

    /// A holder's answer.
    pub(super) fn answered(
        &mut self,
        now: Timestamp,
        id: CommandId,
        view: PublicKey,
        response: Result<Response, Failure>,
        lent: &Lent<'_>,
    ) {
        let Some(search) = self.searches.get_mut(&id) else { return };
        search.waiting = search.waiting.saturating_sub(1);
        let Some(lead) = search.leads.get(&view) else { return };
        let Some(inquiry) = &lead.inquiry else { return };
        let mut lacking = None;
        let proof = match response {
            Ok(Response::Disclosed(disclosure)) => {
                let verifier = lent.verifier(now);
                match disclosure.verify(inquiry, lead.summary.body(), &verifier) {
                    Ok(mut proven) => {
                        proven.object(|shown| lent.wallet.objection(&view, shown, &disclosure.log_proofs));
                        search.coverage.presented += 1;
                        if search.awaits(id, &view, &disclosure.needs(&verifier), &mut self.outputs) {
                            search.waiting += 1;
                            lacking = Some(Box::new(disclosure));
                        }
                        Proof::Presented(Box::new(proven))
                    }
                    Err(error) => Proof::Refused(error.to_string()),
                }
            }
            Ok(Response::Received) => Proof::Awaited("the inquiry was received; no presentation came"),
            Ok(_) => Proof::Awaited("the holder's node refused the inquiry"),
            Err(Failure::Unreachable) => Proof::Awaited("the holder's node could not be reached"),
            Err(Failure::Timeout) => Proof::Awaited("the holder's node did not answer in time"),
        };
        if let Some(lead) = search.leads.get_mut(&view) {
            (lead.proof, lead.lacking) = (proof, lacking);
        }
    }

    /// Verifies again what lacked something that was obtained since. What came may bring up more: the list of a status names
    /// who signed it.
    pub(super) fn obtained(&mut self, now: Timestamp, id: CommandId, needs: &[Need], lent: &Lent<'_>) {
        let verifier = lent.verifier(now);
        let Some(search) = self.searches.get_mut(&id) else { return };
        for need in needs {
            if let Some(lack) = search.lacks.get_mut(need) {
                *lack = Lack::Past;
            }
        }
        let is_open = |(_, lead): &(&PublicKey, &Lead)| lead.lacking.is_some() || lead.open_proofs;
        let open: Vec<PublicKey> = search.leads.iter().filter(is_open).map(|(view, _)| *view).collect();
        for view in open {
            let Some(lead) = search.leads.get_mut(&view) else { continue };
            if std::mem::take(&mut lead.open_proofs) {
                let needs = search.needs_of_proofs(&view, &verifier);
                let is_open = search.awaits(id, &view, &needs, &mut self.outputs);
                search.waiting = search.waiting.saturating_sub(usize::from(!is_open));
                if let Some(lead) = search.leads.get_mut(&view) {
                    lead.open_proofs = is_open;
                }
            }
            let Some(lead) = search.leads.get_mut(&view) else { continue };
            let (Some(disclosure), Some(inquiry)) = (lead.lacking.take(), &lead.inquiry) else {
                continue;
            };
            if let Ok(mut proven) = disclosure.verify(inquiry, lead.summary.body(), &verifier) {
                proven.object(|shown| lent.wallet.objection(&view, shown, &disclosure.log_proofs));
                lead.proof = Proof::Presented(Box::new(proven));
            }
            if search.awaits(id, &view, &disclosure.needs(&verifier), &mut self.outputs) {
                if let Some(lead) = search.leads.get_mut(&view) {
                    lead.lacking = Some(disclosure);
                }
            } else {
                search.waiting = search.waiting.saturating_sub(1);
            }
        }
    }
}
