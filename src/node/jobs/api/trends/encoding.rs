//! Reports from their form on the wire, which has no floating-point numbers.

use knackmesh_protocol::{
    hub::trends::{Period, Row, Share, Trends, Verdict},
    terms::Region,
    text::shown,
};

use super::{SampleSize, SkillShare, Trend, TrendPeriod, TrendReport, TrendRow, TrendSamples, TrendSource};

impl TrendReport {
    /// `samples` has the sizes of the home's own sources.
    #[doc(hidden)]
    pub fn new(
        trends: Trends,
        region: Option<Region>,
        source: TrendSource,
        mut samples: TrendSamples,
    ) -> Self {
        let TrendPeriod { from, postings, employers, .. } = period(trends.sample);
        if source == TrendSource::Hub {
            samples.hub = SampleSize { postings, employers };
        }
        TrendReport {
            since: from,
            region,
            occupation: trends.occupation,
            occupations: trends.occupations,
            source,
            samples,
            earlier: trends.earlier.map(period),
            later: trends.later.map(period),
            has_enough_data: trends.has_enough_data,
            incomplete_weeks: trends.incomplete_weeks as usize,
            intervals: trends.intervals.into_iter().map(period).collect(),
            skills_total: trends.skills_total as usize,
            skills: trends.skills.into_iter().map(row).collect(),
        }
    }
}

fn period(Period { from, to, postings, employers }: Period) -> TrendPeriod {
    TrendPeriod {
        from: from.to_string(),
        to: to.to_string(),
        postings: postings.into(),
        employers: employers as usize,
    }
}

fn row(row: Row) -> TrendRow {
    let percent = |permille: u16| f64::from(permille) / 10.0;
    let share = |Share { permille, postings, employers }: Share| SkillShare {
        percent: percent(permille),
        postings: postings.into(),
        employers: employers as usize,
    };
    TrendRow {
        skill: row.skill,
        label: shown(&row.label),
        trend: match row.trend {
            Verdict::Rising => Trend::Rising,
            Verdict::Falling => Trend::Falling,
            Verdict::NoClearChange => Trend::NoClearChange,
            Verdict::TooLittleData => Trend::TooLittleData,
        },
        earlier: share(row.earlier),
        later: share(row.later),
        employers: row.employers as usize,
        series: row.series.into_iter().map(|point| point.map(percent)).collect(),
    }
}
