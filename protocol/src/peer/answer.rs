//! Answering another node's search from the own index.
//!
//! A search of shards asks one replica for many of them, and the replica answers each from all that it holds. So it ranks a query
//! once, and keeps the ranking until its catalogue changes.

use std::{
    cmp::Reverse,
    collections::{BTreeSet, VecDeque},
};

use super::{ChannelId, Lent, Nominated, Output, Peer, catalogue::Holding, nominations::Purpose};
use crate::{
    cell::{Cell, Descriptor},
    id::Id,
    limits::{
        KNOWN_LEADS_MAX, LEAD_CARDS_MAX, LEADS_BYTES_MAX, LEADS_MAX, RANKING_ENTRIES_MAX, RANKING_KEPT_MS,
        SUMMARY_IDS_MAX,
    },
    message::{Envelope, Leads, Refusal, Response},
    query::Query,
    ranking::{self, Ranker},
    request::TypedRequest,
    retrieval::{Entry, GetSummaries, Rank, Ranking, Refresh, Tag, attainable, entry_points},
    signed::Signed,
    summary::Summary,
    time::Timestamp,
    wire,
};

/// The summaries of all rankings that are kept.
const KEPT_SUMMARIES_MAX: usize = 2048;

/// A request for leads that waits for the index.
pub(super) struct LeadsRequest {
    channel: ChannelId,
    skip: usize,
    cell: Option<Descriptor>,
    /// `Some` for a [`Refresh`].
    known: Option<BTreeSet<Tag>>,
}

/// The requests for rankings that wait for one query.
pub(super) struct RankRequests {
    query: Query,
    scope: Scope,
    requests: Vec<RankRequest>,
}

struct RankRequest {
    channel: ChannelId,
    cell: Cell,
    descriptor: Descriptor,
    limit: usize,
}

/// What a ranking is of.
#[derive(Clone, Copy)]
struct Scope {
    query: Id,
    /// The catalogue's.
    version: u64,
    /// How many summaries the index was asked for.
    depth: usize,
}

impl Scope {
    fn covers(self, other: Scope) -> bool {
        (self.query, self.version) == (other.query, other.version) && self.depth >= other.depth
    }
}

struct Ranked {
    scope: Scope,
    at: Timestamp,
    best: Vec<(u32, Signed<Summary>)>,
    matched: usize,
    cards: Vec<Signed<Summary>>,
}

/// The latest rankings, the oldest first.
#[derive(Default)]
pub(super) struct Rankings(VecDeque<Ranked>);

impl Rankings {
    pub fn forget_outdated(&mut self, now: Timestamp, version: u64) {
        self.0.retain(|one| one.scope.version == version && now.since_ms(one.at) < RANKING_KEPT_MS);
    }

    fn keep(&mut self, ranked: Ranked) {
        self.0.push_back(ranked);
        // An empty ranking takes room too.
        while self.0.iter().map(|one| one.best.len().max(SUMMARY_IDS_MAX)).sum::<usize>() > KEPT_SUMMARIES_MAX
        {
            self.0.pop_front();
        }
    }
}

impl Peer {
    /// Asked for a cell, a node answers from all that it holds: what belongs there is among it, and the query decides.
    pub(super) fn answer(
        &mut self,
        now: Timestamp,
        channel: ChannelId,
        query: Query,
        (skip, limit): (u16, u16),
        cell: Option<&Cell>,
        lent: &Lent<'_>,
    ) -> Result<(), Refusal> {
        let cell = cell.map(|cell| self.describe(now, cell, lent).ok_or(Refusal::NotKept)).transpose()?;
        let request = LeadsRequest { channel, skip: skip.into(), cell, known: None };
        self.ask_index(now, query, request.skip + usize::from(limit), Purpose::Leads(request), lent)
    }

    pub(super) fn answer_refresh(
        &mut self,
        now: Timestamp,
        channel: ChannelId,
        Refresh { query, limit, known }: Refresh,
        lent: &Lent<'_>,
    ) -> Result<(), Refusal> {
        let is_legal = usize::from(limit) <= LEADS_MAX && known.len() <= KNOWN_LEADS_MAX;
        let query = is_legal.then(|| query.open(lent.vocabulary)).flatten().ok_or(Refusal::Malformed)?;
        let request = LeadsRequest { channel, skip: 0, cell: None, known: Some(known) };
        self.ask_index(now, query, limit.into(), Purpose::Leads(request), lent)
    }

    pub(super) fn answer_summaries(
        &mut self,
        now: Timestamp,
        channel: ChannelId,
        ids: &[Id],
        lent: &Lent<'_>,
    ) -> Result<(), Refusal> {
        if ids.len() > SUMMARY_IDS_MAX {
            return Err(Refusal::Malformed);
        }
        let held = ids.iter().filter_map(|id| self.summary_by_id(id, lent));
        let current = held.filter(|summary| summary.body().is_current(now));
        let bytes = GetSummaries::response(Ok(current.map(|s| Envelope(s.encode())).collect()));
        self.outputs.push(Output::Respond { channel, bytes });
        Ok(())
    }

    fn ask_index(
        &mut self,
        now: Timestamp,
        query: Query,
        limit: usize,
        purpose: Purpose,
        lent: &Lent<'_>,
    ) -> Result<(), Refusal> {
        if self.nominations.is_full() {
            self.budgets.refused += 1;
            return Err(Refusal::Busy);
        }
        self.nominate(now, query, limit, purpose, lent);
        Ok(())
    }

    pub(super) fn send_leads(&mut self, now: Timestamp, request: LeadsRequest, found: &Nominated) {
        let LeadsRequest { channel, skip, cell, known } = request;
        let current = found.summaries.iter().skip(skip).filter(|s| s.body().is_current(now));
        // A further page and a repeated search show no cards.
        let cards = found.cards.iter().filter(|_| skip == 0 && known.is_none());
        let leads = Leads {
            summaries: envelopes(current, known.as_ref().unwrap_or(&BTreeSet::new())),
            matched: count(found.matched),
            held: count(self.summaries()),
            reconciled: self.reconciled(),
            replica: self.stated_replica(now),
            cell,
            cards: card_envelopes(cards, now),
        };
        let bytes = match known {
            Some(_) => Refresh::response(Ok(leads)),
            None => Response::Leads(leads).encode(),
        };
        self.outputs.push(Output::Respond { channel, bytes });
    }

    pub(super) fn rank(
        &mut self,
        now: Timestamp,
        channel: ChannelId,
        rank: Rank,
        lent: &Lent<'_>,
    ) -> Result<(), Refusal> {
        let limit = usize::from(rank.limit);
        if limit > RANKING_ENTRIES_MAX {
            return Err(Refusal::Malformed);
        }
        let descriptor = self.describe(now, &rank.cell, lent).ok_or(Refusal::NotKept)?;
        let request = RankRequest { channel, cell: rank.cell, descriptor, limit };
        // The index orders by stated claims, so the best by attainable scores may be further down.
        let (query, version) = (Id::of(&wire::encode(&rank.query)), self.catalogue.version());
        let needed = Scope { query, version, depth: limit + LEADS_MAX };
        self.rankings.forget_outdated(now, version);
        if let Some(ranked) = self.rankings.0.iter().find(|ranked| ranked.scope.covers(needed)) {
            let response = self.ranking(now, request, ranked);
            self.outputs.push(response);
            return Ok(());
        }
        for purpose in self.nominations.waiting.values_mut() {
            if let Purpose::Rankings(RankRequests { scope, requests, .. }) = purpose
                && scope.covers(needed)
            {
                requests.push(request);
                return Ok(());
            }
        }
        // Deep enough for the longest ranking that the same search asks for.
        let scope = Scope { depth: (2 * limit + 30).min(RANKING_ENTRIES_MAX) + LEADS_MAX, ..needed };
        let query = rank.query.open(lent.vocabulary).ok_or(Refusal::Malformed)?;
        let requests = RankRequests { query: query.clone(), scope, requests: vec![request] };
        self.ask_index(now, query, scope.depth, Purpose::Rankings(requests), lent)
    }

    pub(super) fn send_rankings(
        &mut self,
        now: Timestamp,
        RankRequests { query, scope, requests }: RankRequests,
        found: Nominated,
        lent: &Lent<'_>,
    ) {
        let ranker = Ranker::new(&query, lent.vocabulary, now);
        let scored = |summary: Signed<Summary>| {
            let body = summary.body();
            (entry_points(ranker.points(body, &attainable(body, ranking::stated_for_anyone(body)))), summary)
        };
        let mut best: Vec<_> = found.summaries.into_iter().map(scored).collect();
        best.sort_by_key(|(points, _)| Reverse(*points));
        let cards = found.cards.into_iter().take(LEAD_CARDS_MAX).collect();
        let ranked = Ranked { scope, at: now, best, matched: found.matched, cards };
        for request in requests {
            let response = self.ranking(now, request, &ranked);
            self.outputs.push(response);
        }
        self.rankings.keep(ranked);
    }

    fn ranking(&self, now: Timestamp, request: RankRequest, ranked: &Ranked) -> Output {
        let RankRequest { channel, cell, descriptor, limit } = request;
        let current = ranked.best.iter().filter(|(_, summary)| summary.body().is_current(now));
        let best = current.map(|(points, summary)| Entry(summary.id(), *points, cell.covers(summary.body())));
        let (matched, held) = (count(ranked.matched), count(self.summaries()));
        let cards = card_envelopes(ranked.cards.iter().filter(|card| cell.covers(card.body())), now);
        let ranking = Ranking { best: best.take(limit).collect(), matched, held, cell: descriptor, cards };
        Output::Respond { channel, bytes: Rank::response(Ok(ranking)) }
    }

    fn summary_by_id(&self, id: &Id, lent: &Lent<'_>) -> Option<Signed<Summary>> {
        let Holding::Summary(view) = self.catalogue.holding(id)? else { return None };
        lent.index.summary(&view).filter(|summary| summary.id() == *id)
    }
}

/// As many leads as fit into an answer. Those that the searcher has are named by their tags.
pub(crate) fn envelopes<'s>(
    leads: impl Iterator<Item = &'s Signed<Summary>>,
    known: &BTreeSet<Tag>,
) -> Vec<Envelope> {
    let envelope = |lead: &Signed<Summary>| match known.get(&Tag::of(&lead.id())) {
        Some(tag) => tag.reference(),
        None => Envelope(lead.encode()),
    };
    let mut bytes = 0;
    let fits = |envelope: &Envelope| {
        bytes += envelope.0.len();
        bytes <= LEADS_BYTES_MAX
    };
    leads.map(envelope).take_while(fits).collect()
}

/// As many current cards as go into an answer.
pub(super) fn card_envelopes<'s>(
    cards: impl Iterator<Item = &'s Signed<Summary>>,
    now: Timestamp,
) -> Vec<Envelope> {
    let current = cards.filter(|card| card.body().is_current(now));
    current.take(LEAD_CARDS_MAX).map(|card| Envelope(card.encode())).collect()
}

pub(crate) fn count(number: usize) -> u32 {
    u32::try_from(number).unwrap_or(u32::MAX)
}
