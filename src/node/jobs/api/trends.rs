//! Trends of demand: how the share of postings that ask for a skill has changed.

mod encoding;

use std::str::FromStr;

use knackmesh_protocol::{skill::SkillId, terms::Region, time::Day};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Each of the two periods needs this many employers before any change is judged.
pub const EMPLOYERS_MIN: usize = 20;

/// Whose postings are compared. Sources are never mixed, since a change of source would look like a trend.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum TrendSource {
    /// The network's postings by employers on the trust list, and the home's own.
    Trusted,
    /// Imported files.
    Imported,
    /// The network's postings by any key. Keys are free, so one person can forge these figures.
    Anyone,
    /// The jobs that the home's hub lists, as that hub has counted them.
    Hub,
}

impl TrendSource {
    #[doc(hidden)]
    pub const ALL: [TrendSource; 4] =
        [TrendSource::Hub, TrendSource::Trusted, TrendSource::Imported, TrendSource::Anyone];

    #[doc(hidden)]
    pub const fn name(self) -> &'static str {
        match self {
            TrendSource::Trusted => "trusted",
            TrendSource::Imported => "imported",
            TrendSource::Anyone => "anyone",
            TrendSource::Hub => "hub",
        }
    }
}

impl FromStr for TrendSource {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        Self::ALL
            .into_iter()
            .find(|source| source.name() == text)
            .ok_or("choose hub, trusted, imported or anyone")
    }
}

/// What the sample shows of a skill.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Trend {
    /// It is asked for more often.
    Rising,
    /// It is asked for less often.
    Falling,
    /// The change could be chance, or the work of one employer.
    NoClearChange,
    /// Too few employers posted.
    TooLittleData,
}

impl Trend {
    #[doc(hidden)]
    pub const fn is_clear(self) -> bool {
        matches!(self, Trend::Rising | Trend::Falling)
    }
}

/// The size of a sample.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct SampleSize {
    /// How many postings it has.
    pub postings: u64,
    /// How many employers posted them.
    pub employers: usize,
}

/// Some weeks, and the size of their sample.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct TrendPeriod {
    /// The first day, as `YYYY-MM-DD`.
    pub from: String,
    /// The last day.
    pub to: String,
    /// How many postings they have.
    pub postings: u64,
    /// How many employers posted them.
    pub employers: usize,
}

/// How much a skill was asked for in a period.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct SkillShare {
    /// The share of an employer's postings that ask for it, averaged over all employers.
    pub percent: f64,
    /// Postings that ask for it.
    pub postings: u64,
    /// Employers that ask for it.
    pub employers: usize,
}

/// A skill, a licence or an occupation over time.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct TrendRow {
    /// Its URI.
    #[schemars(with = "String")]
    pub skill: SkillId,
    /// Its name.
    pub label: String,
    /// How demand has changed.
    pub trend: Trend,
    /// In the first period.
    pub earlier: SkillShare,
    /// In the second.
    pub later: SkillShare,
    /// The employers that ask for it in either period.
    #[serde(default)]
    pub employers: usize,
    /// Its percentage in each of the report's intervals; null where too few employers posted.
    pub series: Vec<Option<f64>>,
}

impl TrendRow {
    /// In percentage points.
    #[doc(hidden)]
    pub fn change(&self) -> f64 {
        self.later.percent - self.earlier.percent
    }
}

/// What each source has for the same weeks and region.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct TrendSamples {
    /// Of employers on the trust list, and of the home itself.
    pub trusted: SampleSize,
    /// Of imported files.
    pub imported: SampleSize,
    /// Of any key.
    pub anyone: SampleSize,
    /// Of the hub; zero unless it is the report's source.
    #[serde(default)]
    pub hub: SampleSize,
}

impl TrendSamples {
    #[doc(hidden)]
    pub const fn of(&self, source: TrendSource) -> SampleSize {
        match source {
            TrendSource::Trusted => self.trusted,
            TrendSource::Imported => self.imported,
            TrendSource::Anyone => self.anyone,
            TrendSource::Hub => self.hub,
        }
    }
}

/// Which skills rise and fall.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct TrendReport {
    /// The Monday of the first week that was asked for.
    pub since: String,
    /// Only postings of this region count.
    #[schemars(with = "Option<String>")]
    pub region: Option<Region>,
    /// Only postings of this occupation count.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>")]
    pub occupation: Option<SkillId>,
    /// The occupations for which a hub has postings, the most frequent first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(with = "Vec<String>")]
    pub occupations: Vec<SkillId>,
    /// Whose postings count.
    pub source: TrendSource,
    /// How many each source has.
    pub samples: TrendSamples,
    /// The first of the two periods that are compared; null unless two weeks have postings.
    pub earlier: Option<TrendPeriod>,
    /// The second; null without postings.
    pub later: Option<TrendPeriod>,
    /// Whether both periods have enough employers for a change to be judged.
    pub has_enough_data: bool,
    /// Weeks in which postings were not counted because a size limit was reached.
    pub incomplete_weeks: usize,
    /// Successive intervals of equal length, for a chart.
    pub intervals: Vec<TrendPeriod>,
    /// How many skills were asked for, listed or not.
    pub skills_total: usize,
    /// Rising and falling skills, the largest change first; then the others, the most asked for first.
    pub skills: Vec<TrendRow>,
}

/// A job posting from a file.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct DatedJob {
    /// Equal for all postings of one employer.
    pub employer: String,
    /// Equal for all copies of one posting.
    pub identity: String,
    pub day: Day,
    pub regions: Vec<Region>,
    pub skills: Vec<SkillId>,
}

/// What became of a posting.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Counted {
    Added,
    Before,
    TooOld,
    WithoutSkills,
    NoRoom,
}

/// The result of importing job postings.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, JsonSchema)]
pub struct PostingImport {
    /// Postings that were counted now.
    pub added: usize,
    /// Postings that had been counted before.
    pub known: usize,
    /// Postings without a recognised place. They count only where no region is chosen.
    pub without_region: usize,
    /// Postings that name no employer. They count as those of one employer.
    pub without_employer: usize,
    /// Each file, line or posting that was not counted, with the reason.
    pub skipped: Vec<String>,
}

/// Without a source: the trusted employers or the imported files, whichever has more employers.
#[derive(Clone, Serialize, Deserialize)]
pub struct GetTrends {
    pub since: Day,
    pub region: Option<Region>,
    pub source: Option<TrendSource>,
    pub top: usize,
}
