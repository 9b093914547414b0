//! A hub checks an index hub by searching it for some of its own members.

use std::collections::BTreeMap;

use rand_core::Rng;

use super::{Asked, Known};
use crate::{
    id::NodeId,
    index_hub::{Holdings, Position},
    key::PublicKey,
    limits::{
        AUDIT_EVERY_MS, AUDIT_GRACE_MS, AUDIT_MEMBERS, INDEX_PROBE_MS, INDEX_REFRESH_MS, LEAD_CARDS_MAX,
        LEADS_MAX,
    },
    message::{Replica, Response},
    peer::{Failure, Lent, Peer, Pending},
    query::{Expr, Query, SkillTerm},
    request::Request,
    signed::{self, Signed},
    skill::Level,
    summary::Summary,
    time::Timestamp,
};

/// The claims that a member is searched for by.
const CLAIMS: usize = 12;
/// From so many leads on, an answer may have been cut before the member.
const CUT: usize = 60;

#[derive(Default)]
pub(super) struct Audit {
    pub due: Timestamp,
    pub has_passed: bool,
    /// The members who were left out last time.
    pub omitted: usize,
    /// Of the audit under way: the searches that are open, and the members who were and were not found.
    open: usize,
    found: usize,
    missed: usize,
    pulled: Position,
    /// When the index hub first answered, or came back.
    up_since: Option<Timestamp>,
}

impl Audit {
    pub fn is_young(&self, now: Timestamp) -> bool {
        self.up_since.is_none_or(|since| now.since_ms(since) < INDEX_PROBE_MS)
    }

    pub fn note_holdings(&mut self, now: Timestamp, holdings: &Holdings, was_down: bool) {
        if was_down || self.up_since.is_none() {
            self.up_since = Some(now);
        }
        if std::mem::replace(&mut self.pulled, holdings.pulled) != holdings.pulled && !self.has_passed {
            self.due = if self.omitted == 0 { now } else { self.due };
        }
    }
}

impl Peer {
    pub(super) fn audit_at(&self, known: &Known) -> Option<Timestamp> {
        let is_ready = !known.is_down && known.holdings.as_ref().is_some_and(|said| said.complete);
        (self.indexing.is_hub() && is_ready && known.audit.open == 0).then_some(known.audit.due)
    }

    pub(super) fn begin_audit(&mut self, now: Timestamp, node: &NodeId, lent: &Lent<'_>) {
        let Some(audit) = self.indexing.known.get(node).map(|known| &known.audit) else { return };
        let (feed, pulled) = (&self.indexing.feed, audit.pulled);
        let is_late = |at: Timestamp| now.since_ms(at.max(audit.up_since.unwrap_or(now))) >= AUDIT_GRACE_MS;
        let members = feed.log.iter().filter(|(_, (view, _))| self.hosting.is_public(view));
        let has_members = members.clone().next().is_some();
        let owed = members.filter(|(serial, (_, at))| {
            pulled.epoch == feed.epoch && **serial <= pulled.serial || is_late(*at)
        });
        let mut owed: Vec<PublicKey> = owed.map(|(_, (view, _))| *view).collect();
        let mut queries = BTreeMap::new();
        while queries.len() < AUDIT_MEMBERS && !owed.is_empty() {
            let view = owed.swap_remove(self.rng.next_u32() as usize % owed.len());
            let lease = self.hosted_lease(&view, lent);
            queries.extend(lease.and_then(|lease| Some((view, query_for(lease.body())?))));
        }
        let Some(Known { audit, .. }) = self.indexing.known.get_mut(node) else { return };
        (audit.open, audit.found, audit.missed, audit.due) =
            (queries.len(), 0, 0, now.plus_ms(INDEX_PROBE_MS));
        if !has_members {
            (audit.has_passed, audit.omitted) = (true, 0);
        }
        for (view, query) in queries {
            let request = Request::find(query, LEADS_MAX as u16);
            self.send(node.clone(), &request, Pending::Indexing(node.clone(), Asked::Audit(view)));
        }
    }

    pub(super) fn take_audit(
        &mut self,
        now: Timestamp,
        from: &NodeId,
        member: &PublicKey,
        result: Result<Vec<u8>, Failure>,
        lent: &Lent<'_>,
    ) {
        let feed = &self.indexing.feed;
        let due = self.indexing.known.get(from).map(|known| known.audit.due.minus_ms(INDEX_PROBE_MS));
        // A member who has changed since the audit began may rightly be missing.
        let is_unchanged = feed.changed_at(member).zip(due).is_some_and(|(changed, began)| changed <= began);
        let is_found = match result.ok().and_then(|bytes| lent.response(&bytes).ok()) {
            Some(Response::Leads(leads)) if leads.replica == Replica::Full && is_unchanged => {
                self.hosted_lease(member, lent).map(|lease| {
                    let (sent, cut) = match lease.body().is_card() {
                        true => (&leads.cards, LEAD_CARDS_MAX),
                        false => (&leads.summaries, CUT),
                    };
                    let envelopes: Vec<&[u8]> = sent.iter().take(LEADS_MAX).map(|one| &one.0[..]).collect();
                    let named: Vec<Signed<Summary>> =
                        signed::decode_all(&envelopes).into_iter().flatten().collect();
                    named.len() >= cut || named.iter().any(|lead| lead.body().view() == *member)
                })
            }
            _ => None,
        };
        let Some(Known { audit, .. }) = self.indexing.known.get_mut(from) else { return };
        audit.found += usize::from(is_found == Some(true));
        audit.missed += usize::from(is_found == Some(false));
        audit.open = audit.open.saturating_sub(1);
        if audit.open == 0 && audit.found + audit.missed > 0 {
            (audit.omitted, audit.has_passed) = (audit.missed, audit.missed == 0);
            audit.due = now.plus_ms(if audit.has_passed { AUDIT_EVERY_MS } else { INDEX_REFRESH_MS });
        }
    }
}

/// An ordinary query that few besides the holder match.
fn query_for(lease: &Summary) -> Option<Query> {
    let claims = lease.content().claims().iter().take(CLAIMS);
    let terms = claims.map(|claim| {
        let (min, max) = claim.level().map_or((Level::MIN, Level::MAX), |level| (level, level));
        Expr::Skill(SkillTerm { any_of: vec![claim.skill().clone()], min, max })
    });
    Query::new(Expr::And(terms.collect())).ok()
}
