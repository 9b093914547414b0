//! Asking cells: which of them a query needs, where they are, and when enough of each has answered.
//!
//! Of each cell both halves are asked, one node each, of different groups of addresses, and the answers compared: any of those that
//! are to keep it, so that it is no use to be the nearest. Another of them in each half is asked how many it would name: if that is
//! more, it is asked for them. Where nodes crowd around a half, more are asked, beside them. A node that
//! refuses is replaced by the next nearest at once, one that is silent after [`HEDGE_MS`]. Where a cell is split, its parts are
//! asked too: first those that both halves name, then those of one alone, within [`SEARCH_CELLS_MAX`] cells.
//!
//! A job's people are in dozens of its shards. Of such a redundant shard one half is asked, after a narrow lookup. The other half is
//! in reserve, for when the first is crowded or does not answer.
//!
//! Replicas answer with whole summaries, or, for a job or a collection, with ids and scores ([`ranked`]).

mod offers;
mod probe;
mod ranked;

use std::collections::{BTreeMap, BTreeSet};

use self::{
    probe::{Answer, Probe, Witness, less_informed},
    ranked::Ranked,
};
use super::{
    CommandId, Contact, Failure, Lent, Peer, Pending,
    coverage::CellCoverage,
    crowding::{Crowd, Neighbourhood},
    look_ups::LookUp,
    search::Search,
};
use crate::{
    cell::{Cell, Epoch, Half, Path},
    limits::{CROWD_ANSWERS, LEADS_MAX, ROUTE_MS, ROUTES_MAX, SEARCH_CELLS_MAX},
    message::{Refusal, Response},
    request::Request,
    skill::SkillId,
    time::Timestamp,
};

/// How long a node is waited for before the next nearest is asked as well.
pub(super) const HEDGE_MS: u64 = 1000;

/// Where cells were found lately.
#[derive(Default)]
pub(super) struct Routes {
    known: BTreeMap<Cell, (Timestamp, Neighbourhood)>,
}

impl Routes {
    fn learn(&mut self, cell: &Cell, found: Neighbourhood, now: Timestamp) {
        if self.known.len() >= ROUTES_MAX {
            self.known.retain(|_, (until, _)| now < *until);
        }
        if self.known.len() < ROUTES_MAX && !found.nearest.is_empty() {
            self.known.insert(cell.clone(), (now.plus_ms(ROUTE_MS), found));
        }
    }

    fn to(&self, cell: &Cell, now: Timestamp, is_narrow: bool) -> Option<&Neighbourhood> {
        self.known
            .get(cell)
            .filter(|(until, found)| now < *until && (is_narrow || !found.is_narrow))
            .map(|(_, found)| found)
    }
}

/// What one search asks of cells.
#[derive(Default)]
pub(super) struct Routing {
    probes: Vec<Probe>,
    /// Where the probes of a cell's two halves begin.
    cells: BTreeMap<(SkillId, Path), usize>,
    /// Cells that were not asked since there were too many.
    cut: usize,
    country: Option<String>,
    /// Skills whose people are also in the search's other shards.
    redundant: BTreeSet<SkillId>,
    /// Whether shards are asked at all.
    is_used: bool,
    /// People can also match by their words, which have no shard. So connected nodes are asked too.
    is_partial: bool,
    /// `Some` where replicas are asked for rankings.
    ranked: Option<Ranked>,
    /// Requests for the summaries that they named.
    fetches: usize,
}

/// A request about one half of a cell.
#[derive(Clone, Debug)]
pub(super) struct Asked {
    pub search: CommandId,
    probe: usize,
    contact: Contact,
    /// How many of its leads were had before.
    skip: u16,
    /// It cross-checks another node: by how many match, or by a short ranking.
    is_witness: bool,
    sent: Timestamp,
}

impl Asked {
    fn new(now: Timestamp, search: CommandId, probe: usize, contact: Contact) -> Self {
        Asked { search, probe, contact, skip: 0, is_witness: false, sent: now }
    }
}

impl Routing {
    /// Whether nothing more is to come from cells.
    pub fn is_over(&self) -> bool {
        let is_heard = self.is_heard();
        self.ranked.as_ref().map_or(is_heard, |ranked| ranked.is_over(is_heard))
    }

    pub fn is_used(&self) -> bool {
        self.is_used
    }

    /// Whether no cell that was asked can still answer.
    fn is_heard(&self) -> bool {
        self.probes.iter().all(Probe::is_settled)
    }

    /// Stops waiting for rankings; false where none are asked for, or that was done before.
    pub fn close(&mut self) -> bool {
        self.ranked.as_mut().is_some_and(Ranked::close)
    }

    /// Whether only summaries that rankings named are awaited.
    pub fn is_closing(&self) -> bool {
        self.ranked.as_ref().is_some_and(Ranked::is_closing)
    }

    /// How many matches rankings named.
    pub fn matched(&self) -> usize {
        self.ranked.as_ref().map_or(0, Ranked::matched)
    }

    /// When a silent node is given up for the next.
    pub fn wake_at(&self) -> Option<Timestamp> {
        let hedges = self.probes.iter().flat_map(|probe| [probe.wait_until(), probe.witness_until()]);
        hedges.chain(self.ranked.as_ref().map(Ranked::wake_at)).flatten().min()
    }

    fn pairs(&self) -> impl Iterator<Item = (&(SkillId, Path), [&Probe; 2])> {
        self.cells
            .iter()
            .filter_map(|(name, first)| Some((name, [self.probes.get(*first)?, self.probes.get(first + 1)?])))
    }

    /// Nodes that were asked and have not answered.
    pub fn silent(&self) -> usize {
        self.probes.iter().map(|probe| probe.asked.len()).sum()
    }

    /// Whether cells were to be asked, and none answered or they are not enough.
    pub fn has_failed(&self) -> bool {
        self.is_used && (self.is_partial || self.probes.iter().all(|probe| probe.answers.is_empty()))
    }

    /// What was reached.
    pub fn coverage(&self) -> Option<CellCoverage> {
        if !self.is_used {
            return None;
        }
        let (cut, lacks_words, requests) = (self.cut, self.is_partial, self.fetches);
        let mut coverage = CellCoverage { cut, lacks_words, requests, ..CellCoverage::default() };
        let mut missing: Option<usize> = Some(0);
        for (name, pair) in self.pairs() {
            coverage.asked += 1;
            coverage.requests += pair.iter().map(|probe| probe.tries + probe.witnesses).sum::<usize>();
            coverage.crowded += usize::from(pair.iter().any(|probe| probe.crowd == Crowd::Evident));
            let words = match pair {
                [asked, reserve] | [reserve, asked] if reserve.is_reserve => {
                    [asked.first_word(), asked.second_word()]
                }
                _ => pair.map(Probe::first_word),
            };
            match words {
                [None, None] if pair.iter().any(|probe| probe.is_empty()) => coverage.answered += 1,
                [None, None] => coverage.unreached.push(name.clone()),
                [Some(one), Some(other)] => {
                    coverage.answered += 1;
                    coverage.compared += 1;
                    coverage.differing += usize::from(one.names_others_than(&other));
                    missing = missing.zip(one.missing_beside(&other)).map(|(sum, more)| sum + more);
                }
                _ => {
                    coverage.answered += 1;
                    missing = None;
                }
            }
        }
        coverage.missing = missing.filter(|_| coverage.has_everybody());
        Some(coverage)
    }
}

impl Peer {
    /// Asks the cells that a query needs.
    pub(super) fn begin_routing(
        &mut self,
        now: Timestamp,
        id: CommandId,
        search: &mut Search,
        lent: &Lent<'_>,
    ) {
        let query = &search.specification.query;
        // Without a skill in every alternative no cell has everybody: only nodes that keep everything can answer.
        let Some(skills) = query.covering_skills(|skill| lent.vocabulary.idf(skill)) else { return };
        let skills: Vec<SkillId> = skills.into_iter().cloned().collect();
        (search.routing.is_used, search.routing.is_partial) = (true, query.has_unsharded_words());
        search.routing.country = query.country().map(str::to_owned);
        if let Some(shards) = query.overlapping_shards(lent.vocabulary) {
            return self.begin_ranked(now, id, search, shards, lent);
        }
        for skill in skills {
            self.add_cell(now, id, search, skill, Path::ALL);
        }
    }

    fn add_cell(&mut self, now: Timestamp, id: CommandId, search: &mut Search, skill: SkillId, path: Path) {
        let routing = &mut search.routing;
        let name = (skill.clone(), path.clone());
        if routing.cells.contains_key(&name) {
            return;
        }
        if routing.cells.len() >= SEARCH_CELLS_MAX {
            routing.cut += 1;
            return;
        }
        let (first, is_redundant) = (routing.probes.len(), routing.redundant.contains(&skill));
        routing.cells.insert(name, first);
        let cells = Half::BOTH.map(|half| Cell {
            skill: skill.clone(),
            path: path.clone(),
            half,
            epoch: Epoch::of(now),
        });
        let remembered = cells.iter().position(|cell| self.routes.to(cell, now, true).is_some());
        routing.probes.extend(cells.map(|cell| Probe::new(cell, is_redundant)));
        if is_redundant {
            // Drawn, so that an attacker must surround both halves.
            let half = remembered.unwrap_or_else(|| usize::from(self.random::<1>()[0] & 1));
            return self.locate(now, id, search, first + half, true);
        }
        (first..first + 2).for_each(|probe| self.locate(now, id, search, probe, false));
    }

    /// Finds the replicas of one half of a cell, and asks them.
    fn locate(&mut self, now: Timestamp, id: CommandId, search: &mut Search, probe: usize, is_narrow: bool) {
        let Some(one) = search.routing.probes.get_mut(probe) else { return };
        let known = self.routes.to(&one.cell, now, is_narrow).cloned();
        (one.from_memory, one.is_reserve, one.is_over) = (known.is_some(), false, false);
        match known {
            Some(found) => self.begin_probe(now, id, search, probe, &found),
            None => self.seek(now, &one.cell, is_narrow, LookUp::Seek { search: id, probe }),
        }
    }

    /// Asks a half that was in reserve, with all precautions.
    fn call_reserve(&mut self, now: Timestamp, id: CommandId, search: &mut Search, probe: usize) {
        if search.routing.probes.get(probe).is_some_and(|one| one.is_reserve) {
            self.locate(now, id, search, probe, false);
        }
    }

    /// The nodes nearest to a cell are known.
    pub(super) fn found_cell(&mut self, now: Timestamp, id: CommandId, probe: usize, found: Neighbourhood) {
        let Some(mut search) = self.searches.remove(&id) else { return };
        if let Some(one) = search.routing.probes.get_mut(probe) {
            let cell = one.cell.clone();
            self.begin_probe(now, id, &mut search, probe, &found);
            self.routes.learn(&cell, found, now);
        }
        self.searches.insert(id, search);
    }

    /// Asks one of those that are to keep one half of a cell, and where nodes crowd around it some beside them at once.
    fn begin_probe(
        &mut self,
        now: Timestamp,
        id: CommandId,
        search: &mut Search,
        probe: usize,
        found: &Neighbourhood,
    ) {
        let mut first = Contact::diverse(&found.nearest, &[], found.factor);
        self.shuffle(&mut first);
        let mut found = found.clone();
        self.shuffle_beside(&mut found);
        // One of the crowd is enough before those beside it.
        let later = first.split_off(first.len().min(if found.is_crowded() { 1 } else { found.factor }));
        first.extend(found.beside.iter().cloned().chain(later));
        let Some(one) = search.routing.probes.get_mut(probe) else { return };
        one.candidates = found.beginning_with(&first, &self.identity.node_id);
        one.is_narrow = found.is_narrow;
        one.wanted = if found.is_crowded() { 1 + CROWD_ANSWERS } else { 1 };
        one.crowd = found.crowd;
        for _ in 0..one.wanted {
            self.ask_probe(now, id, search, probe);
        }
        if found.is_crowded() {
            self.call_reserve(now, id, search, probe ^ 1);
        } else {
            self.ask_witness(now, id, search, probe);
        }
    }

    /// The next candidate of one half that is not likely of the same party as one that was asked in either; if there is none, `otherwise`.
    fn next_candidate(search: &mut Search, probe: usize, otherwise: Option<usize>) -> Option<Contact> {
        let halves = [probe, probe ^ 1].into_iter().filter_map(|half| search.routing.probes.get(half));
        let taken: Vec<Contact> = halves
            .flat_map(|half| {
                let answered = half.answers.iter().map(|answer| &answer.contact);
                answered.chain(half.asked.iter().map(|(contact, _)| contact))
            })
            .cloned()
            .collect();
        let is_free = |contact: &Contact| {
            !taken.iter().any(|t| t.node == contact.node || t.group.is_shared_with(contact.group))
        };
        let candidates = &mut search.routing.probes.get_mut(probe)?.candidates;
        let at = candidates.iter().position(is_free);
        candidates.remove(at.or(otherwise)?)
    }

    /// Asks another of those that are to keep a half how many it would name.
    fn ask_witness(&mut self, now: Timestamp, id: CommandId, search: &mut Search, probe: usize) {
        let Some(contact) = Self::next_candidate(search, probe, None) else { return };
        let Some(one) = search.routing.probes.get_mut(probe) else { return };
        // It is as good as any other if the first does not answer. For a ranking it need not be asked again.
        if search.routing.ranked.is_none() {
            one.candidates.push_front(contact.clone());
        }
        one.witness = Witness::Asked(now.plus_ms(HEDGE_MS));
        one.witnesses += 1;
        self.ask_replica(search, Asked { is_witness: true, ..Asked::new(now, id, probe, contact) });
    }

    /// Asks a replica for a ranking if the search uses them, and otherwise for whole summaries.
    fn ask_replica(&mut self, search: &Search, asked: Asked) {
        match (&search.routing.ranked, search.routing.probes.get(asked.probe)) {
            (Some(ranked), Some(one)) => {
                let request = ranked.request(&one.cell, &asked);
                self.send_bytes(asked.contact.node.clone(), request, Pending::Rank(asked));
            }
            _ => self.send_find(search, asked),
        }
    }

    fn send_find(&mut self, search: &Search, asked: Asked) {
        let Some(one) = search.routing.probes.get(asked.probe) else { return };
        let limit = match asked.skip {
            _ if asked.is_witness => 0,
            0 => search.leads_limit(),
            _ => u16::try_from(LEADS_MAX).unwrap_or(u16::MAX),
        };
        let (query, cell) = (search.specification.query.clone(), Some(Box::new(one.cell.clone())));
        let request = Request::Find { query, limit, skip: asked.skip, cell };
        self.send(asked.contact.node.clone(), &request, Pending::Seek(asked));
    }

    /// Asks a witness for those whom it would name, if they are more than were named.
    fn heed(&mut self, now: Timestamp, search: &mut Search, id: CommandId, probe: usize) -> bool {
        let wanted = wanted_of(search, probe);
        let Some(one) = search.routing.probes.get_mut(probe) else { return false };
        let named = one.named();
        let contact = match std::mem::replace(&mut one.witness, Witness::None) {
            Witness::Says(contact, matched) if matched.min(wanted) > named => contact,
            witness => {
                one.witness = witness;
                return false;
            }
        };
        one.candidates.retain(|candidate| candidate.node != contact.node);
        one.is_over = false;
        one.tries += 1;
        search.coverage.asked += 1;
        one.asked.push((contact.clone(), now.plus_ms(HEDGE_MS)));
        self.ask_replica(search, Asked::new(now, id, probe, contact));
        true
    }

    /// Asks the next node of one half of a cell that has not been asked, and is not likely of the same party as one that was.
    fn ask_probe(&mut self, now: Timestamp, id: CommandId, search: &mut Search, probe: usize) {
        let Some(one) = search.routing.probes.get_mut(probe) else { return };
        match std::mem::replace(&mut one.witness, Witness::None) {
            Witness::Ranked(answer) => {
                one.answers.push(answer);
                search.coverage.asked += 1;
                search.coverage.answered += 1;
                return self.go_on(now, id, search, probe);
            }
            witness => one.witness = witness,
        }
        let may_try = search.routing.probes.get(probe).is_some_and(|one| one.tries < one.tries_max());
        // In a small network the same node may be nearest to both halves; better asked once more than not at all.
        let next = if may_try { Self::next_candidate(search, probe, Some(0)) } else { None };
        let Some(one) = search.routing.probes.get_mut(probe) else { return };
        let Some(contact) = next else {
            let is_lost =
                one.answers.is_empty() && one.asked.is_empty() && !(one.is_narrow && one.is_empty());
            if one.from_memory && is_lost {
                // Everybody who was remembered is gone: looked up anew, once.
                (one.from_memory, one.tries, one.denials) = (false, 0, 0);
                let (cell, is_narrow) = (one.cell.clone(), one.is_narrow);
                self.seek(now, &cell, is_narrow, LookUp::Seek { search: id, probe });
            } else if one.asked.is_empty() {
                one.is_over = true;
                self.settle_pair(now, id, search, probe);
            }
            return;
        };
        one.tries += 1;
        search.coverage.asked += 1;
        one.asked.push((contact.clone(), now.plus_ms(HEDGE_MS)));
        self.ask_replica(search, Asked::new(now, id, probe, contact));
    }

    /// Asks the next nearest where somebody has been silent for long.
    pub(super) fn hedge(&mut self, now: Timestamp, id: CommandId) {
        let is_late = |probe: &Probe| probe.wait_until().is_some_and(|until| until <= now);
        let Some(search) = self.searches.get_mut(&id) else { return };
        for probe in &mut search.routing.probes {
            if probe.witness_until().is_some_and(|until| until <= now) {
                probe.witness = Witness::None;
            }
        }
        let late: Vec<usize> =
            search.routing.probes.iter().enumerate().filter(|(_, p)| is_late(p)).map(|(at, _)| at).collect();
        if late.is_empty() {
            return;
        }
        let Some(mut search) = self.searches.remove(&id) else { return };
        for probe in late {
            self.ask_probe(now, id, &mut search, probe);
        }
        self.searches.insert(id, search);
    }

    /// A node's answer about one half of a cell.
    pub(super) fn sought(
        &mut self,
        now: Timestamp,
        asked: Asked,
        response: Result<Response, Failure>,
        lent: &Lent<'_>,
    ) {
        let id = asked.search;
        let Some(mut search) = self.searches.remove(&id) else { return };
        if search.is_gathering() {
            if asked.is_witness {
                self.take_witness(now, &mut search, asked, response);
            } else {
                self.take_answer(now, &mut search, asked, response, lent);
            }
        }
        self.searches.insert(id, search);
    }

    fn take_witness(
        &mut self,
        now: Timestamp,
        search: &mut Search,
        asked: Asked,
        response: Result<Response, Failure>,
    ) {
        let Some(one) = search.routing.probes.get_mut(asked.probe) else { return };
        one.denials += usize::from(is_denial(&response));
        one.witness = match response {
            Ok(Response::Leads(leads)) if leads.cell.is_some() => {
                Witness::Says(asked.contact, leads.matched as usize)
            }
            _ => Witness::None,
        };
        if one.is_over {
            self.heed(now, search, asked.search, asked.probe);
        }
    }

    fn take_answer(
        &mut self,
        now: Timestamp,
        search: &mut Search,
        asked: Asked,
        response: Result<Response, Failure>,
        lent: &Lent<'_>,
    ) {
        let Asked { search: id, probe, ref contact, skip, .. } = asked;
        let Some(one) = search.routing.probes.get_mut(probe) else { return };
        one.asked.retain(|(asked, _)| asked.node != contact.node);
        let leads = match response {
            Ok(Response::Leads(leads)) if leads.cell.is_some() => leads,
            other => {
                one.denials += usize::from(is_denial(&other));
                match other {
                    _ if is_denial(&other) => search.coverage.answered += 1,
                    Ok(_) => search.coverage.refused += 1,
                    Err(_) => search.coverage.unreachable += 1,
                }
                if let Some(one) = search.routing.probes.get_mut(probe)
                    && !one.is_over
                {
                    self.ask_probe(now, id, search, probe);
                }
                return;
            }
        };
        let views = self.take_leads(now, search, &contact.node, &leads, lent);
        search.coverage.answered += usize::from(skip == 0);
        search.coverage.largest_index = search.coverage.largest_index.max(leads.held as usize);
        let matched = leads.matched as usize;
        let had = usize::from(skip) + leads.summaries.len();
        let mut answer = Answer::empty(contact.clone(), leads.cell.unwrap_or_default());
        if search.routing.ranked.is_some() {
            ranked::rank_leads(now, search, &asked, (&views, had < matched), &mut answer, lent);
        } else {
            answer.matched = matched;
            answer.named.extend(views.iter().map(|view| (*view.as_bytes(), 0)));
        }
        let wanted = wanted_of(search, probe);
        let Some(one) = search.routing.probes.get_mut(probe) else { return };
        match one.answers.iter_mut().find(|earlier| earlier.contact.node == contact.node) {
            Some(earlier) => {
                earlier.named.extend(answer.named);
                (earlier.listed, earlier.cutoff) = (earlier.listed + answer.listed, answer.cutoff);
            }
            None => one.answers.push(answer),
        }
        // The best of a cell are among the best of each answer, so that as many as are wanted in all are enough of each.
        let skip = u16::try_from(had).ok().filter(|skip| usize::from(*skip) <= crate::limits::FIND_SKIP_MAX);
        if let Some(skip) = skip.filter(|_| had < matched.min(wanted) && !leads.summaries.is_empty()) {
            one.asked.push((contact.clone(), now.plus_ms(HEDGE_MS)));
            return self.send_find(search, Asked { skip, sent: now, ..asked });
        }
        self.go_on(now, id, search, probe);
    }

    /// After a complete answer: asks another node if the half needs more answers, and otherwise ends it.
    fn go_on(&mut self, now: Timestamp, id: CommandId, search: &mut Search, probe: usize) {
        let Some(one) = search.routing.probes.get_mut(probe) else { return };
        if one.answers.len() < one.wanted {
            if one.answers.len() + one.asked.len() < one.wanted {
                self.ask_probe(now, id, search, probe);
            }
            return;
        }
        one.is_over = true;
        self.settle_pair(now, id, search, probe);
    }

    /// When both halves of a cell are over: compares them, and goes on into its parts.
    fn settle_pair(&mut self, now: Timestamp, id: CommandId, search: &mut Search, probe: usize) {
        let first = probe & !1;
        let [Some(one), Some(other)] = [first, first + 1].map(|at| search.routing.probes.get(at)) else {
            return;
        };
        if !one.is_over || !other.is_over {
            return;
        }
        let has_failed = |probe: &Probe| probe.answers.is_empty() && !probe.is_empty();
        if has_failed(one) && has_failed(other) && (one.is_reserve || other.is_reserve) {
            let reserve = first + usize::from(other.is_reserve);
            return self.call_reserve(now, id, search, reserve);
        }
        let less = less_informed(one, other);
        let (skill, path) = (one.cell.skill.clone(), one.cell.path.clone());
        let named = |probe: &Probe| -> BTreeSet<Path> {
            let parts = probe.answers.iter().flat_map(|answer| answer.parts.iter().cloned());
            parts.filter(|part| part.is_child_of(&path)).collect()
        };
        let (here, there) = (named(one), named(other));
        let country = search.routing.country.clone();
        let is_asked_for = |part: &&Path| country.is_none() || part.country() == country.as_deref();
        let agreed = here.intersection(&there).cloned().collect::<Vec<Path>>();
        let single = here.symmetric_difference(&there).cloned().collect::<Vec<Path>>();
        let parts: Vec<Path> = agreed.iter().chain(&single).filter(is_asked_for).cloned().collect();
        for part in parts {
            self.add_cell(now, id, search, skill.clone(), part);
        }
        if self.heed(now, search, id, first) | self.heed(now, search, id, first + 1) {
            return;
        }
        // Somebody lacks or hides something: the half that knows less is asked once more, elsewhere. The parts do not wait for it.
        if let Some(less) = less {
            let less = first + less;
            if let Some(one) = search.routing.probes.get_mut(less) {
                (one.is_compared, one.is_over) = (true, false);
            }
            self.ask_probe(now, id, search, less);
        }
    }
}

/// Whether a node says that nothing was stored in the shard.
fn is_denial(response: &Result<Response, Failure>) -> bool {
    matches!(response, Ok(Response::Refused(Refusal::NotKept)))
}

/// Leads that are enough from one replica.
fn wanted_of(search: &Search, probe: usize) -> usize {
    search.routing.ranked.as_ref().map_or(search.leads_wanted(), |ranked| ranked.limit(probe, false))
}
