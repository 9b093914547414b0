//! A hub's totals by month.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::method::methods;
pub use crate::store::hiring_totals::HiringTotals;

/// A hub's totals of one month.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct MonthlyTotals {
    /// The month in UTC, as `2027-01`.
    pub month: String,
    /// Members at its end, or now.
    pub members: u64,
    /// People with an account but no invitation, likewise.
    pub visitors: u64,
    /// Jobs that were new on the board.
    pub jobs: u64,
    /// Views of jobs on the public board.
    pub views: u64,
    /// Applications to the employers that the hub hosts.
    pub applications: u64,
    /// People whom those employers hired.
    pub hires: u64,
}

impl MonthlyTotals {
    /// The names of [`MonthlyTotals::counts`].
    pub const NAMES: [&'static str; 6] = ["members", "visitors", "jobs", "views", "applications", "hires"];

    pub fn counts(&self) -> [u64; 6] {
        [self.members, self.visitors, self.jobs, self.views, self.applications, self.hires]
    }
}

methods! {
    /// Every month since counting began. The present one is the last.
    GetStatistics "console.statistics" {} -> Vec<MonthlyTotals> where Computer, WithoutIndex => |node, _| node.hub_statistics();
    CountJobView "hub.count_job_view" {} -> () where Computer, Internal => |node, _| node.count_job_view();
    GetHiringTotals "workspace.hiring_totals" {} -> HiringTotals where Computer, Internal => |home, _| home.store.hiring_totals();
    /// Replaces what the hub has of a workspace, so that a repeated report adds nothing.
    ReportHiringTotals "hosting.report_totals" { id: String, totals: HiringTotals } -> () where Computer, Internal
        => |node, p| node.keep_hiring_totals(&p.id, &p.totals);
}
