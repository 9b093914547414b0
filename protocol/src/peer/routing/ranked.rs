//! Searching the shards of a job or a collection: rankings first, then the best summaries, in waves of shards.
//!
//! The best candidates claim many of a job's skills, so most shards name the same people. The most telling shards come first, and
//! the search ends with the first wave that adds nobody to the best. Where a wave takes too long for another to follow, the
//! remaining shards are asked at once.
//!
//! Specification: `spec/cell.md`, "Ranked retrieval".

use std::{cmp::Reverse, collections::BTreeSet};

use super::{
    Asked,
    offers::{Demand, Offers, Points},
    probe::{Answer, Witness},
};
use crate::{
    cell::{Cell, Path},
    id::Id,
    key::PublicKey,
    limits::{RANKING_ENTRIES_MAX, SEARCH_CELLS_MAX, SEARCH_LEADS_MAX, SUMMARY_IDS_MAX},
    message::{Envelope, Leads, Response},
    peer::{CommandId, Failure, Lent, Peer, Pending, search::Search},
    query::Shards,
    ranking::{self, Ranker},
    request::TypedRequest,
    retrieval::{Entry, GetSummaries, PackedQuery, Rank, Ranking, attainable, entry_points},
    signed::{self, Signed},
    skill::SkillId,
    summary::Summary,
    time::Timestamp,
};

/// Shards of the first wave, unless more are required, and of each later one.
const FIRST_WAVE: usize = 20;
const WAVE: usize = 12;
/// Shards of all waves. The rest of [`SEARCH_CELLS_MAX`] is left to sub-shards.
const WAVES_MAX: usize = SEARCH_CELLS_MAX - 8;
/// The first shards, whose rankings are long enough to supply all leads.
const DEEP_SHARDS: usize = 2;
/// More points than rounding takes from a score.
const ROUNDING: i64 = 1000;

/// The state of a ranked search.
pub(super) struct Ranked {
    query: PackedQuery,
    demand: Demand,
    offers: Offers,
    /// Shards that may still be asked, the most telling first.
    further: Vec<SkillId>,
    /// When they are asked without waiting for the current wave.
    wave_until: Timestamp,
    /// The best before the current wave; `None` during the first.
    best_before: Option<Vec<Id>>,
    /// The time for rankings is over, and only summaries are awaited.
    is_closing: bool,
}

impl Ranked {
    pub fn wake_at(&self) -> Option<Timestamp> {
        let wave = (!self.further.is_empty()).then_some(self.wave_until);
        wave.into_iter().chain(self.offers.wake_at()).min()
    }

    /// Whether nothing more is to be asked or fetched, given whether all shards have answered.
    pub fn is_over(&self, is_heard: bool) -> bool {
        let has_enough = self.is_closing && self.offers.scored.len() >= self.demand.top;
        (self.is_closing || is_heard && self.further.is_empty())
            && self.offers.is_idle()
            && (has_enough || !self.offers.awaits_late())
    }

    /// Stops waiting for rankings; false if that was done before.
    pub fn close(&mut self) -> bool {
        self.further.clear();
        !std::mem::replace(&mut self.is_closing, true)
    }

    pub fn is_closing(&self) -> bool {
        self.is_closing
    }

    pub fn matched(&self) -> usize {
        self.offers.matched()
    }

    /// The length of a ranking. Each result is among the first `top` of its shards, and the shards overlap in the further leads.
    pub fn limit(&self, probe: usize, is_witness: bool) -> usize {
        let limit = match is_witness {
            true => self.demand.top,
            false if probe / 2 < DEEP_SHARDS => self.demand.leads,
            false => self.demand.top.saturating_add(5),
        };
        limit.min(RANKING_ENTRIES_MAX)
    }

    /// The bytes of the request for a ranking.
    pub fn request(&self, cell: &Cell, asked: &Asked) -> Vec<u8> {
        let limit = u16::try_from(self.limit(asked.probe, asked.is_witness)).unwrap_or(u16::MAX);
        Rank { cell: cell.clone(), limit, query: self.query.clone() }.to_request()
    }

    /// The shards of the next wave, with `asked` shards asked before.
    fn next_wave(&mut self, now: Timestamp, until: Timestamp, asked: usize, size: usize) -> Vec<SkillId> {
        let room = WAVES_MAX.saturating_sub(asked);
        let wave: Vec<SkillId> = self.further.drain(..size.min(room).min(self.further.len())).collect();
        if wave.len() == room {
            self.further.clear();
        }
        // The remaining shards need a lookup, a connection and a request, each about as long as this wave's.
        self.wave_until = now.plus_ms((until.since_ms(now) / 4).max(1));
        wave
    }
}

impl Peer {
    /// Asks the first wave.
    pub(super) fn begin_ranked(
        &mut self,
        now: Timestamp,
        id: CommandId,
        search: &mut Search,
        Shards { mut required, further, redundant }: Shards,
        lent: &Lent<'_>,
    ) {
        let top = search.specification.top;
        let mut ranked = Ranked {
            query: PackedQuery::new(&search.specification.query, lent.vocabulary),
            demand: Demand { top, leads: top.saturating_mul(2).saturating_add(30).min(SEARCH_LEADS_MAX) },
            offers: Offers::default(),
            further,
            wave_until: now,
            best_before: None,
            is_closing: false,
        };
        let size = FIRST_WAVE.saturating_sub(required.len());
        required.extend(ranked.next_wave(now, search.gathers_until(), required.len(), size));
        (search.routing.ranked, search.routing.redundant) = (Some(ranked), redundant);
        for skill in required {
            self.add_cell(now, id, search, skill, Path::ALL);
        }
    }

    /// Fetches the summaries that are due, and asks the next wave when it is time.
    pub(in crate::peer) fn tend_ranked(&mut self, now: Timestamp, id: CommandId, lent: &Lent<'_>) {
        if !self
            .searches
            .get(&id)
            .is_some_and(|search| search.is_gathering() && search.routing.ranked.is_some())
        {
            return;
        }
        let Some(mut search) = self.searches.remove(&id) else { return };
        search.extend_for_fetching(now);
        self.fetch_best(now, id, &mut search, lent);
        for skill in next_wave(now, &mut search) {
            self.add_cell(now, id, &mut search, skill, Path::ALL);
        }
        self.searches.insert(id, search);
    }

    fn fetch_best(&mut self, now: Timestamp, id: CommandId, search: &mut Search, lent: &Lent<'_>) {
        let (is_heard, left_ms, seed) =
            (search.routing.is_heard(), search.fetches_until().since_ms(now), search.seed);
        let is_due = |ranked: &mut Ranked| ranked.offers.is_due(now, is_heard || ranked.is_closing);
        if !search.routing.ranked.as_mut().is_some_and(is_due) {
            return;
        }
        score_leads(now, search, lent);
        let Some(ranked) = &mut search.routing.ranked else { return };
        for (fetch, node, ids) in ranked.offers.plan(now, left_ms, ranked.demand, &seed) {
            search.routing.fetches += 1;
            self.send_bytes(
                node,
                GetSummaries { ids }.to_request(),
                Pending::Summaries { search: id, fetch },
            );
        }
    }

    /// A replica's answer to the request for a ranking.
    pub(in crate::peer) fn ranked(
        &mut self,
        now: Timestamp,
        asked: Asked,
        result: Result<Vec<u8>, Failure>,
        lent: &Lent<'_>,
    ) {
        let mut ranking = match result.map(|bytes| Rank::read_response(&bytes)) {
            Ok(Ok(ranking)) => ranking,
            Ok(Err(refusal)) => return self.sought(now, asked, Ok(Response::Refused(refusal)), lent),
            Err(failure) => return self.sought(now, asked, Err(failure), lent),
        };
        let id = asked.search;
        let Some(mut search) = self.searches.remove(&id) else { return };
        if search.is_gathering() {
            if !ranking.cards.is_empty() {
                let cards = Leads { cards: std::mem::take(&mut ranking.cards), ..Leads::default() };
                self.take_leads(now, &mut search, &asked.contact.node, &cards, lent);
            }
            self.take_ranking(now, &mut search, asked, ranking);
        }
        self.searches.insert(id, search);
    }

    fn take_ranking(&mut self, now: Timestamp, search: &mut Search, asked: Asked, mut ranking: Ranking) {
        let routing = &mut search.routing;
        let (Some(ranked), Some(one)) = (&mut routing.ranked, routing.probes.get_mut(asked.probe)) else {
            return;
        };
        ranking.best.truncate(ranked.limit(asked.probe, asked.is_witness));
        let entries = ranking.best.iter().map(|Entry(id, points, _)| (*id, *points)).collect();
        ranked.offers.add(now, asked.contact.node.clone(), now.since_ms(asked.sent), entries);
        let is_cut = ranking.matched as usize > ranking.best.len();
        let members = ranking.best.iter().filter(|Entry(.., is_member)| *is_member);
        let answer = Answer {
            named: members.map(|Entry(id, points, _)| (id.0, *points)).collect(),
            listed: ranking.best.len(),
            cutoff: ranking.best.last().filter(|_| is_cut).map(|Entry(_, points, _)| *points),
            ..Answer::empty(asked.contact, ranking.cell)
        };
        search.coverage.largest_index = search.coverage.largest_index.max(ranking.held as usize);
        if asked.is_witness {
            one.witness = Witness::Ranked(answer);
            if one.answers.is_empty() && (one.tries > 1 || one.asked.is_empty()) {
                self.ask_probe(now, asked.search, search, asked.probe);
            }
            return;
        }
        search.coverage.answered += 1;
        one.asked.retain(|(contact, _)| contact.node != answer.contact.node);
        one.answers.push(answer);
        self.go_on(now, asked.search, search, asked.probe);
    }

    /// The summaries that a replica was asked for.
    pub(in crate::peer) fn take_summaries(
        &mut self,
        now: Timestamp,
        id: CommandId,
        fetch: usize,
        result: Result<Vec<u8>, Failure>,
        lent: &Lent<'_>,
    ) {
        let search = self.searches.get(&id).filter(|search| search.is_gathering());
        let Some(node) = search.and_then(|s| s.routing.ranked.as_ref()?.offers.source(fetch).cloned()) else {
            return;
        };
        let Some(mut search) = self.searches.remove(&id) else { return };
        let summaries = result.ok().and_then(|bytes| GetSummaries::read_response(&bytes).ok());
        let mut leads = Leads { summaries: summaries.unwrap_or_default(), ..Leads::default() };
        leads.summaries.truncate(SUMMARY_IDS_MAX);
        self.take_leads(now, &mut search, &node, &leads, lent);
        score_leads(now, &mut search, lent);
        if let Some(Ranked { offers, .. }) = &mut search.routing.ranked {
            // An id does not cover the signature. Only an authentic summary shows that no other node has a better copy.
            let useless = |Envelope(bytes): &Envelope| {
                signed::peek_id(bytes).filter(|id| !offers.scored.contains_key(id))?;
                Signed::<Summary>::decode(bytes).ok().map(|summary| summary.id())
            };
            let useless = leads.summaries.iter().filter_map(useless).collect();
            offers.fetched(now, fetch, useless);
        }
        self.searches.insert(id, search);
    }
}

/// Makes the leads that a replica sent whole comparable with rankings. `is_cut`: it has more.
pub(super) fn rank_leads(
    now: Timestamp,
    search: &mut Search,
    asked: &Asked,
    (views, is_cut): (&BTreeSet<PublicKey>, bool),
    answer: &mut Answer,
    lent: &Lent<'_>,
) {
    score_leads(now, search, lent);
    let (Some(ranked), Some(one)) = (&search.routing.ranked, search.routing.probes.get(asked.probe)) else {
        return;
    };
    let ranker = Ranker::new(&search.specification.query, lent.vocabulary, now);
    let (mut entries, mut least) = (Vec::new(), u32::MAX);
    for lead in views.iter().filter_map(|view| search.lead(view)) {
        let Some(points) = ranked.offers.scored.get(&lead.id()) else { continue };
        entries.push((lead.id(), points.attainable));
        if one.cell.covers(lead.body()) {
            answer.named.insert(lead.id().0, points.attainable);
        }
        // Such a replica orders by stated claims.
        least = least.min(entry_points(ranker.points(lead.body(), &ranking::stated_for_anyone(lead.body()))));
    }
    (answer.listed, answer.cutoff) = (entries.len(), is_cut.then_some(least));
    entries.sort_by_key(|(_, points)| Reverse(*points));
    if let Some(ranked) = &mut search.routing.ranked {
        ranked.offers.add(now, asked.contact.node.clone(), now.since_ms(asked.sent), entries);
    }
}

/// Scores the leads that are new.
fn score_leads(now: Timestamp, search: &mut Search, lent: &Lent<'_>) {
    let Some(ranked) = &search.routing.ranked else { return };
    let new: Vec<_> = search.leads().filter(|lead| !ranked.offers.scored.contains_key(&lead.id())).collect();
    if new.is_empty() {
        return;
    }
    let score = {
        let ranker = Ranker::new(&search.specification.query, lent.vocabulary, now);
        move |lead: &Signed<Summary>| {
            let points = |stated| ranker.points(lead.body(), &attainable(lead.body(), stated));
            let anyone = points(ranking::stated_for_anyone(lead.body()));
            // An unlisted issuer earns three quarters. Counting that would lower nearly every score of a searcher with a short
            // trust list, and fetch hundreds of summaries for the same order.
            let trusted = anyone.min(points(ranking::stated(lead.body(), lent.trust)) * 4 / 3 + ROUNDING);
            (lead.id(), Points { attainable: entry_points(anyone), trusted: entry_points(trusted) })
        }
    };
    let scored: Vec<(Id, Points)> = new.into_iter().map(score).collect();
    if let Some(ranked) = &mut search.routing.ranked {
        ranked.offers.scored.extend(scored);
    }
}

/// The shards to ask now, if any.
fn next_wave(now: Timestamp, search: &mut Search) -> Vec<SkillId> {
    let (until, asked, is_heard) =
        (search.gathers_until(), search.routing.cells.len(), search.routing.is_heard());
    let Some(ranked) = search.routing.ranked.as_mut().filter(|ranked| !ranked.further.is_empty()) else {
        return Vec::new();
    };
    let has_ended = is_heard && ranked.offers.is_idle();
    if !has_ended && now < ranked.wave_until {
        return Vec::new();
    }
    // Twice the results: a wave that changes none of so many makes a missed result unlikely.
    let watched = ranked.demand.top.saturating_mul(2).max(20);
    let best = ranked.offers.best(watched);
    if has_ended && best.len() == watched && ranked.best_before.as_ref() == Some(&best) {
        ranked.further.clear();
    }
    ranked.best_before = Some(best);
    ranked.next_wave(now, until, asked, if has_ended { WAVE } else { WAVES_MAX })
}
