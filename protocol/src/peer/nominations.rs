//! Queries to the own index. They are made at once, or handed to whoever drives the peer, to run on another thread.

use std::collections::BTreeMap;

use super::{
    CommandId, Input, Lent, Nominated, Output, Peer, Specification,
    answer::{LeadsRequest, RankRequests},
};
use crate::{limits::NOMINATIONS_MAX, query::Query, time::Timestamp};

/// A call of [`Index::nominate`](super::Index::nominate) that the peer waits for.
#[derive(Clone, Debug)]
pub struct Nomination {
    /// For [`Peer::nominated`].
    pub id: u64,
    /// The query.
    pub query: Query,
    /// At most so many summaries.
    pub limit: usize,
    /// Whether the operator waits for it, and no other node.
    pub is_own: bool,
}

pub(super) enum Purpose {
    Leads(LeadsRequest),
    Rankings(RankRequests),
    Search { id: CommandId, asked: Timestamp, specification: Specification },
}

#[derive(Default)]
pub(super) struct Nominations {
    is_deferred: bool,
    next: u64,
    pub waiting: BTreeMap<u64, Purpose>,
    due: Vec<Nomination>,
}

impl Nominations {
    pub fn is_full(&self) -> bool {
        self.waiting.len() >= NOMINATIONS_MAX
    }

    pub fn searches(&self) -> usize {
        self.waiting.values().filter(|purpose| matches!(purpose, Purpose::Search { .. })).count()
    }
}

impl Peer {
    /// From now on searches do not call the lent index. Each of [`Peer::take_nominations`] must come back to [`Peer::nominated`].
    pub fn defer_nominations(&mut self) {
        self.nominations.is_deferred = true;
    }

    /// The queries that the index is to answer.
    pub fn take_nominations(&mut self) -> Vec<Nomination> {
        std::mem::take(&mut self.nominations.due)
    }

    /// Takes the index's answer like an input. What was withdrawn or replaced meanwhile is left out.
    pub fn nominated(
        &mut self,
        now: Timestamp,
        id: u64,
        mut found: Nominated,
        lent: &Lent<'_>,
    ) -> Vec<Output> {
        if let Some(purpose) = self.nominations.waiting.remove(&id) {
            found.summaries.retain(|summary| self.catalogue.is_believed(summary, now));
            found.cards.retain(|card| self.catalogue.is_believed(card, now));
            self.use_nominated(now, purpose, found, lent);
        }
        self.handle(now, Input::Wake, lent)
    }

    pub(super) fn nominate(
        &mut self,
        now: Timestamp,
        query: Query,
        limit: usize,
        purpose: Purpose,
        lent: &Lent<'_>,
    ) {
        if !self.nominations.is_deferred {
            let found = lent.index.nominate(&query, limit, now);
            return self.use_nominated(now, purpose, found, lent);
        }
        let is_own = matches!(purpose, Purpose::Search { id, .. } if !self.delegation.is_for_client(id));
        let nominations = &mut self.nominations;
        nominations.due.push(Nomination { id: nominations.next, query, limit, is_own });
        nominations.waiting.insert(nominations.next, purpose);
        nominations.next += 1;
    }

    fn use_nominated(&mut self, now: Timestamp, purpose: Purpose, found: Nominated, lent: &Lent<'_>) {
        match purpose {
            Purpose::Leads(request) => self.send_leads(now, request, &found),
            Purpose::Rankings(requests) => self.send_rankings(now, requests, found, lent),
            Purpose::Search { id, asked, specification } => {
                self.gather(now, asked, id, specification, found, lent);
            }
        }
    }
}
