//! A hub counts the jobs that it lists, and answers its workspaces, members and console from these counts.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use knackmesh_protocol::{
    growth::{Coverage, Need},
    hub::{
        request::Denial,
        trends::{Scope, TrendQuery, Trends},
    },
    key::PublicKey,
    limits::{TREND_REPORTS_CACHED_MAX, TREND_ROWS_MAX, TREND_WORK_BURST_MS, TREND_WORK_DIVISOR},
    skill::SkillId,
    wire,
};
use tokio::time::Instant;
use tracing::debug;

use crate::{
    api::{
        Error,
        jobs::{hosting::BoardRevision, postings::Listing},
        party::Party,
    },
    clock::{now, today},
    hiring::fit::holdings,
    runtime::Node,
};

/// Jobs in one transaction, which holds up the event loop.
const STEP: usize = 200;
/// A page that holds every key. The hub's quotas bound their number.
const ALL: usize = 1 << 30;

/// Work that need not be repeated. The counts themselves are in the store.
#[derive(Default)]
pub(super) struct Counting {
    /// The state of the board from which `queue` was filled.
    revision: Option<BoardRevision>,
    queue: Vec<PublicKey>,
    /// The listed postings that were looked at this week.
    seen: BTreeSet<PublicKey>,
    /// By encoded query.
    reports: BTreeMap<Vec<u8>, Trends>,
    /// The day and the barred organisations for which `reports` hold.
    basis: (u32, BTreeSet<u64>),
    /// When the time that was spent on reports is earned back.
    repaid_at: Option<Instant>,
}

#[knackmesh_macros::operations]
impl Node {
    /// One step. Jobs whose counts the disk refuses are tried again at the board's next change, or the next day.
    pub(crate) fn count_listed_jobs(&mut self) {
        if self.hub_server.is_some()
            && let Err(error) = self.queue_listed_jobs().and_then(|()| self.count_queued_jobs())
        {
            debug!(%error, "the hub's jobs were not added to the weekly counts");
        }
    }

    pub(crate) fn report_trends(
        &mut self,
        query: TrendQuery,
        signer: Option<PublicKey>,
    ) -> Result<Trends, Error> {
        self.operated_hub()?;
        self.count_listed_jobs();
        let mut trends = self.cached_trends(&query)?;
        if query.scope == Scope::Profile {
            if let Some(member) = signer
                && let Some(id) = self.published_occupation(&member, &trends.occupations)?
            {
                trends = self.cached_trends(&TrendQuery { scope: Scope::Occupation(id), ..query })?;
            }
            trends.occupations.clear();
        }
        trends.occupations.truncate(TREND_ROWS_MAX);
        Ok(trends)
    }

    fn queue_listed_jobs(&mut self) -> Result<(), Error> {
        let revision = self.board_revision()?;
        let (server, store) = self.operated_hub()?;
        let (counting, table) = (&mut server.counting, store.mailboxes());
        if !counting.queue.is_empty() || counting.revision.as_ref() == Some(&revision) {
            return Ok(());
        }
        if counting.revision.as_ref().is_some_and(|last| last.day / 7 != revision.day / 7) {
            counting.seen.clear();
        }
        let mut keys = server.hub.hosted_postings(&table, None, ALL)?;
        keys.extend(server.hub.partner_postings(&table, None, ALL)?.into_iter().map(|(_, key)| key));
        let (seen, queue): (Vec<_>, Vec<_>) = keys.into_iter().partition(|key| counting.seen.contains(key));
        (counting.seen, counting.queue, counting.revision) =
            (BTreeSet::from_iter(seen), queue, Some(revision));
        Ok(())
    }

    fn count_queued_jobs(&mut self) -> Result<(), Error> {
        let queue = &mut self.operated_hub()?.0.counting.queue;
        let keys = Vec::from_iter(queue.drain(..STEP.min(queue.len())));
        let mut jobs = Vec::new();
        for key in &keys {
            jobs.extend(self.countable_job(key)?);
        }
        if jobs.is_empty() {
            return Ok(());
        }
        let counted = self.own.count_hub_jobs(&jobs, today());
        let has_new = self.own.commit(counted)?;
        let counting = &mut self.operated_hub()?.0.counting;
        counting.seen.extend(jobs.iter().map(|(listing, _)| listing.key));
        if has_new {
            counting.reports.clear();
        }
        Ok(())
    }

    /// Keys are free, so a job counts only once the operator or a partner has admitted it or its employer.
    fn countable_job(&self, key: &PublicKey) -> Result<Option<(Listing, Party)>, Error> {
        let Some(server) = &self.hub_server else { return Ok(None) };
        let table = self.own.store.mailboxes();
        let found = match server.hub.hosted_posting(&table, now(), key)? {
            Some(hosted) => Some((hosted.lease, hosted.is_on_board || !server.hub.settings().board)),
            None => server.hub.partner_job(&table, now(), key)?.map(|(lease, _)| (lease, true)),
        };
        let Some((lease, is_admitted)) = found else { return Ok(None) };
        let listing = Listing::new(&lease, false);
        let party = self.own.poster(&listing);
        Ok((is_admitted || party.is_backed()).then_some((listing, party)))
    }

    fn cached_trends(&mut self, query: &TrendQuery) -> Result<Trends, Error> {
        let Some(server) = &mut self.hub_server else { return Err(Denial::Unsupported.into()) };
        let (counting, basis) = (&mut server.counting, (today().days(), self.own.barred_signers()));
        if counting.basis != basis || counting.reports.len() >= TREND_REPORTS_CACHED_MAX {
            (counting.basis, counting.reports) = (basis, BTreeMap::new());
        }
        let (key, began) = (wire::encode(query), Instant::now());
        if let Some(known) = counting.reports.get(&key) {
            return Ok(known.clone());
        }
        let repaid_at = counting.repaid_at.map_or(began, |at| at.max(began));
        if repaid_at > began + Duration::from_millis(TREND_WORK_BURST_MS) * TREND_WORK_DIVISOR {
            return Err(Denial::Busy.into());
        }
        let trends = self.own.hub_trends(query, &counting.basis.1, today())?;
        counting.repaid_at = Some(repaid_at + began.elapsed() * TREND_WORK_DIVISOR);
        counting.reports.insert(key, trends.clone());
        Ok(trends)
    }

    /// The first of these occupations that a member's published profile meets best.
    fn published_occupation(&self, member: &PublicKey, posted: &[SkillId]) -> Result<Option<SkillId>, Error> {
        let Some(server) = &self.hub_server else { return Ok(None) };
        let lease = server.hub.lease(&self.own.store.mailboxes(), now(), member)?;
        let held = lease.map(|lease| holdings(lease.body())).unwrap_or_default();
        let coverage = Coverage::new(&held, &self.own.vocabulary);
        let met = posted.iter().filter_map(|id| Some((id, coverage.meeting(&Need::of(id.clone()))?)));
        let best = met.min_by_key(|(_, credit)| {
            Reverse((credit.held.skill.is_occupation(), credit.held.level, credit.factor))
        });
        Ok(best.map(|(id, _)| id.clone()))
    }

    /// Asks the hub that this home runs.
    #[operation(Computer, WithoutIndex, role = Anyone)]
    fn get_hub_trends(&mut self, query: TrendQuery) -> Result<Trends, Error> {
        self.report_trends(query, None)
    }
}
