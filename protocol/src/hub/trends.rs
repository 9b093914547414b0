//! What a hub reports from its weekly counts of jobs.
//!
//! Specification: `spec/hub-postings.md`, "Trends".

use serde::{Deserialize, Serialize};

use crate::{
    limits::{TREND_INTERVALS_MAX, TREND_ROWS_MAX},
    skill::SkillId,
    terms::Region,
    time::Day,
};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TrendQuery {
    /// A day of the first week.
    pub since: Day,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub region: Option<Region>,
    pub scope: Scope,
    /// How many skills to list at most.
    pub top: u16,
}

/// Which jobs count.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Scope {
    All,
    Occupation(SkillId),
    /// Those of the occupation in the signer's published profile, which the hub knows already.
    Profile,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Trends {
    /// All weeks that were asked for.
    pub sample: Period,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub occupation: Option<SkillId>,
    /// The occupations of the jobs in these weeks and this region, the most frequent first.
    pub occupations: Vec<SkillId>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub earlier: Option<Period>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub later: Option<Period>,
    pub has_enough_data: bool,
    pub incomplete_weeks: u32,
    pub intervals: Vec<Period>,
    pub skills_total: u32,
    pub skills: Vec<Row>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Period {
    pub from: Day,
    pub to: Day,
    pub postings: u32,
    pub employers: u32,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Row {
    pub skill: SkillId,
    pub label: String,
    pub trend: Verdict,
    pub earlier: Share,
    pub later: Share,
    /// The employers that ask for it in either period.
    pub employers: u32,
    /// Its share of each interval in thousandths, where enough employers posted.
    pub series: Vec<Option<u16>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Share {
    pub permille: u16,
    pub postings: u32,
    pub employers: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Verdict {
    Rising,
    Falling,
    NoClearChange,
    TooLittleData,
}

impl Trends {
    /// Whether it is within its bounds.
    pub fn is_legal(&self) -> bool {
        let is_legal = |row: &Row| {
            let mut shares = row.series.iter().flatten().chain([&row.earlier.permille, &row.later.permille]);
            !row.series.is_empty() && row.series.len() == self.intervals.len() && shares.all(|n| *n <= 1000)
        };
        self.skills.len().max(self.occupations.len()) <= TREND_ROWS_MAX
            && self.intervals.len() <= TREND_INTERVALS_MAX
            && self.skills.iter().all(is_legal)
    }
}
