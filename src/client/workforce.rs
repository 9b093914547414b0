//! Workforce surveys and maps.

pub mod analysis;
pub mod census;
pub(crate) mod chart;
mod cheapest;
mod consents;
pub mod departments;
mod learners;
pub mod live;
pub mod maps;
pub mod questions;
mod shortfall;
pub mod sources;
pub mod training;
pub mod unsettled;
pub mod usual_skills;

use knackmesh_protocol::{
    key::Did, role::Role, signed::Signed, skill::Level, vocabulary::Vocabulary, workforce::Map,
};

pub use self::maps::{CourseRow, LackingRow, MapReport, MapRow, SkillRow, Staff, WhatIfReport};
use self::maps::{Planned, map_in};
use super::{
    Client,
    jobs::{Comparable, Input},
};
pub use crate::api::workforce::{JoinedReport, SurveyCode, SurveyReport};
use crate::{
    api::{
        Code, Error,
        workforce::{
            BuildMap, FollowSurvey, GetMap, HasJoinedSurveys, JoinSurvey, LeaveSurvey, OpenSurvey,
            RefreshSurveys,
        },
    },
    readers::job_file::usual_level,
};

/// Workforce surveys and maps.
///
/// Where the organisation is optional, `None` means that of the home's only survey.
///
/// ```no_run
/// # mod knackmesh { pub use knackmesh_client::{self as client, Client}; pub use knackmesh_node::*; }
/// # async fn example() -> Result<(), knackmesh::api::Error> {
/// let knack = knackmesh::Client::open("home")?;
/// let map = knack.workforce().build(None).await?;
/// println!("at least {} people", map.body().people());
/// # Ok(())
/// # }
/// ```
#[derive(Clone, Copy, Debug)]
pub struct Workforce<'a> {
    pub(super) client: &'a Client,
}

/// The options of [`Workforce::compare`].
#[derive(Clone, Debug)]
pub struct Comparison {
    /// Skills are compared from this level on. The default is 3.
    pub level: Level,
    /// Planned roles, each with its headcount.
    pub planned: Vec<(Role, u32)>,
    /// Courses that could teach what is lacking.
    pub courses: Option<Comparable>,
}

impl Default for Comparison {
    fn default() -> Self {
        Comparison { level: usual_level(), planned: Vec::new(), courses: None }
    }
}

#[knackmesh_macros::boxed]
impl Workforce<'_> {
    /// Opens a survey of an organisation's staff, or reports on the open one. Counts are rounded down to multiples of `k`.
    ///
    /// # Errors
    /// When `k` is not allowed.
    pub async fn survey(&self, organisation: Did, k: Option<u32>) -> Result<SurveyReport, Error> {
        self.client.call(OpenSurvey { organisation, k }).await
    }

    /// Consents to being counted, without the skills in `leave_out`.
    ///
    /// # Errors
    /// When the lease is too long, or there is no skill to count.
    pub async fn join(
        &self,
        survey: SurveyCode,
        lease_ms: u64,
        leave_out: Vec<String>,
    ) -> Result<JoinedReport, Error> {
        self.client.call(JoinSurvey { survey, lease_ms, leave_out, dry: false }).await
    }

    /// As [`Workforce::join`]. While the consent lasts, [`Client::upkeep`] also sends the surveyor what the owner learns.
    ///
    /// # Errors
    /// As for [`Workforce::join`].
    pub async fn join_and_follow(
        &self,
        survey: SurveyCode,
        lease_ms: u64,
        leave_out: Vec<String>,
    ) -> Result<JoinedReport, Error> {
        let report = self.join(survey.clone(), lease_ms, leave_out.clone()).await?;
        self.client.call(FollowSurvey { survey, leave_out }).await?;
        Ok(report)
    }

    /// Sends surveyors the skills that they lack.
    pub(crate) async fn refresh_consents(self, pass: &mut crate::duties::Pass<'_>) -> Result<(), Error> {
        if !self.client.call(HasJoinedSurveys {}).await? {
            return Ok(());
        }
        // A credential can expire or be revoked without a change of the store.
        pass.again_in(std::time::Duration::from_secs(6 * 3600));
        let refreshed = self.client.call(RefreshSurveys {}).await.map(drop);
        refreshed.inspect_err(|error| tracing::warn!(%error, "new skills were not sent to a surveyor"))
    }

    /// Withdraws that consent.
    ///
    /// # Errors
    /// When the owner is not counted for the organisation.
    pub async fn leave(&self, organisation: Option<Did>) -> Result<JoinedReport, Error> {
        self.client.call(LeaveSurvey { organisation }).await
    }

    /// Counts, and signs a new map.
    ///
    /// # Errors
    /// When too few people consent, or too few have joined, left or changed their skills since the last map.
    pub async fn build(&self, organisation: Option<Did>) -> Result<Signed<Map>, Error> {
        self.client.call(BuildMap { organisation }).await
    }

    /// The last map that the home signed.
    ///
    /// # Errors
    /// When there is none.
    pub async fn map(&self, organisation: Option<Did>) -> Result<Signed<Map>, Error> {
        self.client.call(GetMap { organisation }).await
    }

    /// Reads an exported map and verifies its signature.
    ///
    /// # Errors
    /// [`Code::INVALID_MAP`] when the input is no map, or was changed.
    pub fn read_map(&self, input: &Input) -> Result<Signed<Map>, Error> {
        map_in(&input.bytes, &input.name.display().to_string()).map_err(|e| e.with_code(Code::INVALID_MAP))
    }

    /// Compares two maps, and both together with the planned roles.
    ///
    /// # Errors
    /// As for [`Comparable::new`].
    pub fn compare(
        &self,
        maps: [&Map; 2],
        options: Comparison,
        vocabulary: &Vocabulary,
    ) -> Result<WhatIfReport, Error> {
        let planned = |(role, people): &(Role, u32)| (role.title().to_owned(), role.must().to_vec(), *people);
        let planned: Vec<Planned> = options.planned.iter().map(planned).collect();
        let courses = options.courses.map_or_else(|| Comparable::new(Vec::new(), None), Ok)?;
        Ok(WhatIfReport::new(maps, options.level, &planned, &courses.offers, courses.free(), vocabulary))
    }
}
