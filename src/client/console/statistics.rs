//! A hub's totals by month, and what its workspaces add to them.

use std::iter::once;

use super::Console;
pub use crate::api::hub::statistics::MonthlyTotals;
use crate::{
    Client,
    api::{
        Error,
        hiring::GetHiringTotals,
        hub::{GetStatistics, statistics::HiringTotals},
    },
    files::table::writer,
};

#[knackmesh_macros::boxed]
impl Console<'_> {
    /// Every month since counting began; the present one is the last. The client is the hub's, or its association's.
    pub async fn statistics(&self) -> Result<Vec<MonthlyTotals>, Error> {
        self.client.operated_hub().await?.call(GetStatistics {}).await
    }
}

impl Client {
    /// Gives a workspace's totals to its hub, at its start and whenever they have changed.
    pub(crate) async fn hiring_totals_pass(&self, reported: &mut Option<HiringTotals>) -> Result<(), Error> {
        let Some(tenancy) = &self.tenancy else { return Ok(()) };
        let totals = self.call(GetHiringTotals {}).await?;
        if reported.as_ref() != Some(&totals) {
            tenancy.report_totals(totals.clone()).await?;
            *reported = Some(totals);
        }
        Ok(())
    }
}

/// A month and its counts.
pub fn cells(totals: &MonthlyTotals) -> Vec<String> {
    once(totals.month.clone()).chain(totals.counts().map(|count| count.to_string())).collect()
}

pub fn csv(months: &[MonthlyTotals]) -> String {
    let headings: Vec<String> = once("month").chain(MonthlyTotals::NAMES).map(str::to_owned).collect();
    writer::csv(once(headings).chain(months.iter().map(cells)))
}
