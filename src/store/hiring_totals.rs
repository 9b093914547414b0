//! An employer's applications and hires by month. They name no person and no job, so erasure leaves them.

use std::collections::BTreeMap;

use knackmesh_protocol::time::Timestamp;
use serde::{Deserialize, Serialize};

use crate::{Store, StoreError, database::Database, integer, records};

/// By [`month_of`].
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct HiringTotals(pub BTreeMap<String, HiringMonth>);

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct HiringMonth {
    pub applications: u64,
    pub hires: u64,
}

/// The month in UTC, as `2027-01`.
pub fn month_of(at: Timestamp) -> String {
    at.to_rfc3339_seconds().chars().take(7).collect()
}

impl Store {
    #[doc(hidden)]
    pub fn hiring_totals(&self) -> Result<HiringTotals, StoreError> {
        Ok(self.get(records::HIRING_TOTALS)?.unwrap_or_default())
    }

    /// Counts a new applicant, unless the same person has applied to that job before.
    pub(crate) fn count_applicant(&self, inquiry: u64) -> Result<(), StoreError> {
        let sql = "select exists (select 1 from applicants own join applicants other using (posting, summary)
                where own.inquiry = ?1 and other.inquiry <> ?1)
            or exists (select 1 from job_conversations own join job_conversations other using (job, person)
                join applicants on applicants.inquiry = other.inquiry where own.inquiry = ?1 and other.inquiry <> ?1)";
        let is_repeated: bool = self.database.scalar(sql, [integer(inquiry)])?;
        match self.inquiries.get(inquiry)?.filter(|_| !is_repeated) {
            Some(thread) => self.database.change_hiring_totals(thread.at, |month| month.applications += 1),
            None => Ok(()),
        }
    }
}

impl Database {
    pub(crate) fn change_hiring_totals(
        &self,
        at: Timestamp,
        change: impl FnOnce(&mut HiringMonth),
    ) -> Result<(), StoreError> {
        let mut totals: HiringTotals = self.setting(records::HIRING_TOTALS)?.unwrap_or_default();
        change(totals.0.entry(month_of(at)).or_default());
        self.set(records::HIRING_TOTALS, &totals)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use crate::Milestone::{Hired, Offer};

    #[test]
    fn a_hire_counts_once_and_undoing_it_corrects_its_month() {
        let (_dir, store) = crate::tests::open();
        let hires_after = |milestone, month: u8| {
            let at = format!("2027-0{month}-15T00:00:00Z").parse().unwrap();
            let jobs = store.saved_jobs();
            jobs.change_application(1, "ada", |one| {
                (one.is_asked, one.milestone, one.at) = (true, Some(milestone), at)
            })
            .unwrap();
            Vec::from_iter(store.hiring_totals().unwrap().0.values().map(|month| month.hires))
        };
        assert_eq!(hires_after(Hired, 1), [1]);
        assert_eq!(hires_after(Hired, 2), [1]);
        assert_eq!(hires_after(Offer, 2), [0]);
        assert_eq!(hires_after(Hired, 3), [0, 1]);
    }
}
