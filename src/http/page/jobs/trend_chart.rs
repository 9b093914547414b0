//! One skill's share over time as a line chart in SVG. All charts of a screen have the same scale, from zero.

use maud::{Markup, html};

use super::words::{Language, Translate};
use crate::{
    api::jobs::trends::{Trend, TrendPeriod, TrendRow},
    page::chart::LineChart,
};

/// The upper end of the axis, in percent. Its half is a whole number.
pub(super) fn scale<'r>(rows: impl Iterator<Item = &'r TrendRow>) -> f64 {
    let highest = rows.flat_map(|row| row.series.iter().flatten().copied()).fold(0.0, f64::max);
    [2.0, 4.0, 10.0, 20.0, 30.0, 40.0, 60.0, 80.0].into_iter().find(|end| highest <= *end).unwrap_or(100.0)
}

pub(super) fn figure(
    language: Language,
    name: &str,
    row: &TrendRow,
    intervals: &[TrendPeriod],
    scale: f64,
) -> Markup {
    let values = Vec::from_iter(intervals.iter().zip(&row.series).map(|(period, share)| {
        let share = share.map_or_else(|| language.say("trends-little"), |share| percent(language, share));
        let size = [("postings", period.postings.into()), ("employers", period.employers.into())];
        format!("{}: {share} ({})", span(language, period), language.with("trends-size", size))
    }));
    let shares = [
        ("earlier", percent(language, row.earlier.percent).into()),
        ("later", percent(language, row.later.percent).into()),
    ];
    let change = language.with("trends-from-to", shares);
    let description =
        language.with("trends-chart", [("skill", name.into()), ("change", change.as_str().into())]);
    let chart = LineChart {
        description,
        points: row.series.iter().copied().zip(values.clone()).collect(),
        scale,
        unit: " %",
        ends: [
            intervals.first().map(|first| day(language, &first.from)),
            intervals.last().map(|last| day(language, &last.to)),
        ],
    };
    html! {
        figure.trend-chart.rising[row.trend == Trend::Rising].falling[row.trend == Trend::Falling] {
            figcaption { h3 { (name) } p.soft { (change) } }
            (chart)
        }
        details.small { summary { (language.say("trends-values")) } ul { @for value in &values { li { (value) } } } }
    }
}

pub(super) fn decimal(language: Language, number: f64) -> String {
    language.number(&format!("{number:.1}"))
}

pub(super) fn percent(language: Language, share: f64) -> String {
    format!("{}\u{a0}%", decimal(language, share))
}

pub(super) fn span(language: Language, period: &TrendPeriod) -> String {
    language.with(
        "trends-span",
        [("from", day(language, &period.from).into()), ("to", day(language, &period.to).into())],
    )
}

/// `2026-01-05` as `5 Jan 2026`. It is a date without a time zone.
pub(super) fn day(language: Language, date: &str) -> String {
    let mut parts = date.split('-').map(|part| part.trim_start_matches('0'));
    let [year, month, day] = [(); 3].map(|()| parts.next().unwrap_or_default());
    let month: String = language.say(&format!("month-{month}")).chars().take(3).collect();
    language.with("date", [("day", day.into()), ("month", month.into()), ("year", year.into())])
}
