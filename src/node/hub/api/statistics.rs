//! A hub's totals by month.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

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
