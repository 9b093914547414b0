//! A hub's totals by month. Views wait in memory, and all totals are saved together some minutes after a change.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use knackmesh_protocol::key::PublicKey;
use serde::{Deserialize, Serialize};
use tokio::time::Instant;
use tracing::debug;

use crate::{
    api::{
        Error,
        hub::{site::job_code, statistics::MonthlyTotals},
    },
    clock::now,
    runtime::Node,
    store::{
        hiring_totals::{HiringTotals, month_of},
        records::{self, Key},
    },
};

const SETTING: Key<Record> = records::HUB_STATISTICS.of();
const SAVE_AFTER: Duration = Duration::from_secs(5 * 60);
/// A job that returns to the board within this time is not new.
const JOB_REMEMBERED_MS: u64 = 60 * 86_400_000;
/// Postings that are read at once.
const PAGE: usize = 500;

/// What is not saved yet.
#[derive(Default)]
pub(super) struct Unsaved {
    pub due_at: Option<Instant>,
    /// By month.
    views: BTreeMap<String, u64>,
    /// The short codes of jobs that were on the board, and may be gone before the next count.
    jobs: BTreeSet<String>,
    /// The server's count of changes, as last seen.
    served: u64,
}

impl Unsaved {
    pub fn note_job(&mut self, posting: &PublicKey) {
        self.jobs.insert(job_code(posting));
        self.schedule();
    }

    fn schedule(&mut self) {
        self.due_at.get_or_insert_with(|| Instant::now() + SAVE_AFTER);
    }
}

#[derive(Default, Serialize, Deserialize)]
struct Record {
    months: BTreeMap<String, Month>,
    /// The short codes of the jobs that were counted, each with the last month in which it was hosted.
    jobs: BTreeMap<String, String>,
}

#[derive(Clone, Copy, Default, Serialize, Deserialize)]
struct Month {
    /// Members and visitors at its last count.
    people: Option<(u64, u64)>,
    jobs: u64,
    views: u64,
}

#[knackmesh_macros::operations]
impl Node {
    #[operation(Computer, Internal)]
    pub(crate) fn count_job_view(&mut self) -> Result<(), Error> {
        let (server, _) = self.operated_hub()?;
        *server.statistics.views.entry(month_of(now())).or_default() += 1;
        server.statistics.schedule();
        Ok(())
    }

    /// Replaces what the hub has of a workspace, so that a repeated report adds nothing.
    #[operation(name = ReportHiringTotals, Computer, Internal)]
    pub(crate) fn keep_hiring_totals(&mut self, id: &str, totals: &HiringTotals) -> Result<(), Error> {
        let kept = self.own.store.set_muted(&records::WORKSPACE_TOTALS.at(id), totals);
        self.own.commit(kept.map_err(Error::from))
    }

    /// Every month since counting began. The present one is the last.
    #[operation(name = GetStatistics, Computer, WithoutIndex, role = Owner)]
    pub(crate) fn hub_statistics(&mut self) -> Result<Vec<MonthlyTotals>, Error> {
        let (record, present) = (self.update_statistics()?, month_of(now()));
        let employers = self.own.store.settings_under(records::WORKSPACE_TOTALS)?;
        let known = record.months.keys().chain(employers.iter().flat_map(|(_, totals)| totals.0.keys()));
        let (mut rows, mut people) = (Vec::new(), (0, 0));
        for month in months_between(known.min().unwrap_or(&present), &present) {
            let own = record.months.get(&month).copied().unwrap_or_default();
            people = own.people.unwrap_or(people);
            let hiring = employers.iter().filter_map(|(_, totals)| totals.0.get(&month));
            let (applications, hires) =
                hiring.fold((0, 0), |sum, one| (sum.0 + one.applications, sum.1 + one.hires));
            let (members, visitors) = people;
            rows.push(MonthlyTotals {
                month,
                members,
                visitors,
                jobs: own.jobs,
                views: own.views,
                applications,
                hires,
            });
        }
        Ok(rows)
    }

    /// Saves the totals if that is due. A node that stops does not wait.
    pub(crate) fn save_statistics(&mut self, is_stopping: bool) {
        let Some(server) = &mut self.hub_server else { return };
        if std::mem::replace(&mut server.statistics.served, server.served) != server.served {
            server.statistics.schedule();
        }
        if server.statistics.due_at.take_if(|at| is_stopping || *at <= Instant::now()).is_some()
            && let Err(error) = self.update_statistics()
        {
            debug!(%error, "the hub's statistics were not counted");
        }
    }

    /// Counts and saves. On a full disk it still returns the totals, and the views stay in memory.
    fn update_statistics(&mut self) -> Result<Record, Error> {
        let record = self.count_statistics()?;
        let saved = self.own.store.set_muted(SETTING, &record);
        let is_saved = self.own.commit(saved.map_err(Error::from)).is_ok();
        let (server, _) = self.operated_hub()?;
        if is_saved {
            server.statistics.views.clear();
            server.statistics.jobs.clear();
        } else {
            server.statistics.schedule()
        }
        Ok(record)
    }

    fn count_statistics(&mut self) -> Result<Record, Error> {
        let oldest = month_of(self.own.trusted_time()?.get().minus_ms(JOB_REMEMBERED_MS));
        let (server, store) = self.operated_hub()?;
        let mut record: Record = store.get(SETTING)?.unwrap_or_default();
        for (month, views) in &server.statistics.views {
            record.months.entry(month.clone()).or_default().views += views;
        }
        let (table, month) = (store.mailboxes(), month_of(now()));
        let present = record.months.entry(month.clone()).or_default();
        present.people = Some(server.hub.census(&table)?);
        let mut shown = server.statistics.jobs.clone();
        let mut keys = server.hub.hosted_postings(&table, None, PAGE)?;
        while let Some(last) = keys.last().copied() {
            for key in &keys {
                let code = job_code(key);
                if record.jobs.contains_key(&code)
                    || server.hub.hosted_posting(&table, now(), key)?.is_some_and(|job| job.is_on_board)
                {
                    shown.insert(code);
                }
            }
            keys = server.hub.hosted_postings(&table, Some(&last), PAGE)?;
        }
        for code in shown {
            present.jobs += u64::from(record.jobs.insert(code, month.clone()).is_none());
        }
        record.jobs.retain(|_, seen| *seen >= oldest);
        Ok(record)
    }
}

/// Both ends are included.
fn months_between(first: &str, last: &str) -> Vec<String> {
    let year = |month: &str| month.get(..4).and_then(|year| year.parse::<u32>().ok()).unwrap_or_default();
    let all =
        (year(first)..=year(last)).flat_map(|year| (1..=12).map(move |month| format!("{year}-{month:02}")));
    all.filter(|month| first <= month.as_str() && month.as_str() <= last).collect()
}
