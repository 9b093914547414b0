//! Answering another node's search from the own index.

use std::cmp::Reverse;

use super::{Lent, Peer, catalogue::Holding};
use crate::{
    cell::Cell,
    extension,
    id::Id,
    limits::{LEADS_BYTES_MAX, LEADS_MAX, RANKING_ENTRIES_MAX, SUMMARY_IDS_MAX},
    message::{Envelope, Leads, Refusal, Replica, Response},
    query::Query,
    ranking::{self, Ranker},
    retrieval::{Entry, GetSummaries, Rank, Ranking, attainable, entry_points},
    signed::Signed,
    summary::Summary,
    time::Timestamp,
};

impl Peer {
    /// Asked for a cell, a node answers from all that it holds: what belongs there is among it, and the query decides.
    pub(super) fn answer(
        &self,
        now: Timestamp,
        query: &Query,
        skip: u16,
        limit: u16,
        cell: Option<&Cell>,
        lent: &Lent<'_>,
    ) -> Response {
        let described = match cell.map(|cell| self.describe(now, cell, lent)) {
            Some(None) => return Response::Refused(Refusal::NotKept),
            Some(described) => described,
            None => None,
        };
        let (skip, limit) = (usize::from(skip), usize::from(limit));
        let nominated = lent.index.nominate(query, skip + limit, now);
        let mut room = LEADS_BYTES_MAX;
        let mut summaries = Vec::new();
        for summary in nominated.summaries.iter().skip(skip).filter(|s| s.body().is_current(now)) {
            let envelope = summary.encode();
            if envelope.len() > room {
                break;
            }
            room -= envelope.len();
            summaries.push(Envelope(envelope));
        }
        Response::Leads(Leads {
            summaries,
            matched: count(nominated.matched),
            held: count(self.summaries()),
            reconciled: self.reconciled(),
            // A members-only hub has nothing of the network at large.
            replica: if self.is_members_only() { Replica::None } else { self.stated_replica(now) },
            cell: described,
        })
    }

    /// The bytes of the response to a request of [`crate::retrieval`].
    pub(super) fn answer_retrieval(&self, now: Timestamp, bytes: &[u8], lent: &Lent<'_>) -> Vec<u8> {
        let Ok(envelope) = extension::Envelope::decode(bytes) else {
            return Response::Refused(Refusal::Malformed).encode();
        };
        // Such a hub shows its members only to searches that it has admitted.
        if self.is_members_only() {
            return Response::Refused(Refusal::NotKept).encode();
        }
        match (envelope.open::<Rank>(), envelope.open::<GetSummaries>()) {
            (Some(rank), _) => extension::response::<Rank>(self.rank(now, &rank, lent)),
            (_, Some(GetSummaries { ids })) if ids.len() <= SUMMARY_IDS_MAX => {
                let held = ids.iter().filter_map(|id| self.summary_by_id(id, lent));
                let current = held.filter(|summary| summary.body().is_current(now));
                extension::response::<GetSummaries>(Ok(current.map(|s| Envelope(s.encode())).collect()))
            }
            _ => Response::Refused(Refusal::Malformed).encode(),
        }
    }

    fn rank(&self, now: Timestamp, rank: &Rank, lent: &Lent<'_>) -> Result<Ranking, Refusal> {
        let limit = usize::from(rank.limit);
        if limit > RANKING_ENTRIES_MAX {
            return Err(Refusal::Malformed);
        }
        let cell = self.describe(now, &rank.cell, lent).ok_or(Refusal::NotKept)?;
        let query = rank.query.open(lent.vocabulary).ok_or(Refusal::Malformed)?;
        // The index orders by stated claims, so the best by attainable scores may be further down.
        let nominated = lent.index.nominate(&query, limit + LEADS_MAX, now);
        let ranker = Ranker::new(&query, lent.vocabulary, now);
        let entry = |summary: &Signed<Summary>| {
            let body = summary.body();
            let points = ranker.points(body, &attainable(body, ranking::stated_for_anyone(body)));
            Entry(summary.id(), entry_points(points), rank.cell.covers(body))
        };
        let current = nominated.summaries.iter().filter(|summary| summary.body().is_current(now));
        let mut best: Vec<Entry> = current.map(entry).collect();
        best.sort_by_key(|Entry(_, points, _)| Reverse(*points));
        best.truncate(limit);
        Ok(Ranking { best, matched: count(nominated.matched), held: count(self.summaries()), cell })
    }

    fn summary_by_id(&self, id: &Id, lent: &Lent<'_>) -> Option<Signed<Summary>> {
        let Holding::Summary(view) = self.catalogue.holding(id)? else { return None };
        lent.index.summary(&view).filter(|summary| summary.id() == *id)
    }
}

fn count(number: usize) -> u32 {
    u32::try_from(number).unwrap_or(u32::MAX)
}
