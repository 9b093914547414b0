//! The hub's totals by month: charts, a table and a download.

use maud::{Markup, html};

use super::{Answer, Form, Language, Outcome, Page, Translate};
use crate::{
    client::console::statistics::{MonthlyTotals, csv},
    page::chart::LineChart,
};

const PLACE: &str = "/console/statistics";
/// Months on the screen. The download has all.
const SHOWN: usize = 24;

pub(super) async fn show(page: Page, form: Form) -> Outcome {
    let (all, language) = (page.console().statistics().await?, page.language);
    let (months, names) = (&all[all.len().saturating_sub(SHOWN)..], names(language));
    let body = html! {
        div.row-head {
            p.soft { (page.say("statistics-about")) }
            a.button href={ (PLACE) "/csv" } download { (page.say("statistics-download")) }
        }
        ul.trend-charts { @for (column, name) in names.iter().enumerate() { li.panel { (figure(language, months, column, name)) } } }
        div.panel {
            table.table {
                caption { (page.say("statistics-table")) }
                thead { tr { th scope="col" { (page.say("statistics-month")) } @for name in &names { th scope="col" { (name) } } } }
                tbody {
                    @for month in months.iter().rev() {
                        tr {
                            th scope="row" { (month_name(language, month)) }
                            @for (name, count) in names.iter().zip(month.counts()) { td data-name=(name) { (count) } }
                        }
                    }
                }
            }
        }
    };
    page.screen(page.say("console-statistics"), PLACE, &form, body).await
}

pub(super) async fn download(page: Page, _: Form) -> Outcome {
    let table = csv(&page.console().statistics().await?);
    Ok(Answer::File("text/csv; charset=utf-8", "statistics.csv".to_owned(), table.into_bytes()))
}

/// The overview's box, whose heading line already has members and visitors.
pub(super) fn this_month(language: Language, month: &MonthlyTotals) -> Markup {
    html! {
        section.box {
            h2 { a href=(PLACE) { (language.say("statistics-this-month")) } }
            ul.lines {
                @for (name, count) in names(language).into_iter().zip(month.counts()).skip(2) { li { span.grow { (name) } b { (count) } } }
            }
        }
    }
}

fn names(language: Language) -> [String; 6] {
    MonthlyTotals::NAMES.map(|name| language.say(&format!("statistics-{name}")))
}

fn figure(language: Language, months: &[MonthlyTotals], column: usize, name: &str) -> Markup {
    let count = |month: &MonthlyTotals| month.counts()[column];
    let value = |month: &MonthlyTotals| format!("{}: {}", month_name(language, month), count(month));
    let ends = [months.first(), months.last().filter(|_| months.len() > 1)];
    let highest = months.iter().map(count).max().unwrap_or(0).max(1);
    let values = Vec::from_iter(ends.into_iter().flatten().map(value)).join(", ");
    let chart = LineChart {
        description: language.with("statistics-chart", [("name", name.into()), ("values", values.into())]),
        points: months.iter().map(|month| (Some(count(month) as f64), value(month))).collect(),
        // A round number whose half is whole.
        scale: highest.next_multiple_of(10_u64.pow(highest.ilog10()).max(2)) as f64,
        unit: "",
        ends: ends.map(|end| end.map(|month| month_name(language, month))),
    };
    let meaning = language.say(&format!("statistics-{}-what", MonthlyTotals::NAMES[column]));
    html! { figure.trend-chart.totals { figcaption { h2 { (name) } p.soft { (meaning) } } (chart) } }
}

fn month_name(language: Language, totals: &MonthlyTotals) -> String {
    let (year, month) = totals.month.split_once('-').unwrap_or_default();
    format!("{} {year}", language.say(&format!("month-{}", month.trim_start_matches('0'))))
}
