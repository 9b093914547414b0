//! `knack workforce whatif`.

use std::{path::PathBuf, process::ExitCode};

use knackmesh_protocol::{role::Currency, skill::Level, text::shown};

use super::{
    Outcome, Screen, announced, client, level,
    path::offered,
    screen::{BAD, GOOD, STRONG, WEAK, table},
    writing::write_whole,
};
use crate::{
    api::Error,
    client::workforce::{Comparison, WhatIfReport},
    home::Home,
    taxonomies,
};

/// Rows that are printed; a table has all.
const ROWS: usize = 25;

/// See what two organisations could do together, and what they would lack
///
/// Takes two signed maps from `knack workforce export`. Counts in maps are rounded down, so each shortfall is an
/// upper bound.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack workforce whatif mill.map forge.map
  knack workforce whatif mill.map forge.map --want 'data analyst=12' --want role.json=3 --offers courses.csv
  knack workforce whatif mill.map forge.map --plot both.svg --csv both.csv")]
pub struct Args {
    /// The first organisation's map
    #[arg(value_name = "MAP")]
    first: PathBuf,

    /// The second organisation's map
    #[arg(value_name = "MAP")]
    second: PathBuf,

    /// The planned headcount for a job: an occupation, or a job file or advert; may be repeated
    #[arg(long, value_name = "ROLE=N", value_parser = wanted)]
    want: Vec<(String, u32)>,

    /// Compare skills at this level or above
    #[arg(long, value_name = "LEVEL", default_value = "3", value_parser = level)]
    level: Level,

    /// Courses that could teach the missing skills; may be repeated
    #[arg(long, value_name = "FILE", requires = "want")]
    offers: Vec<PathBuf>,

    /// Use only courses in this currency; it also applies to amounts without one [default: that of all courses, else EUR]
    #[arg(long, value_name = "CODE")]
    currency: Option<Currency>,

    /// Write a chart of the most common skills (SVG)
    #[arg(long, value_name = "FILE")]
    plot: Option<PathBuf>,

    /// Write all skills as a table for spreadsheets
    #[arg(long, value_name = "FILE")]
    csv: Option<PathBuf>,
}

fn wanted(text: &str) -> Result<(String, u32), String> {
    let (role, people) = text.rsplit_once('=').ok_or("write ROLE=N, such as 'data analyst=12'")?;
    let people = people.trim().parse().map_err(|_| format!("`{people}` is not a number of people"))?;
    if people == 0 { Err("the headcount is zero".to_owned()) } else { Ok((role.to_owned(), people)) }
}

impl Args {
    pub fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let vocabulary = taxonomies::vocabulary(home);
        let client = client(home);
        let read = |file| client.workforce().read_map(&announced::input(file)?);
        let (first, second) = (read(&self.first)?, read(&self.second)?);
        let planned = self.want.iter().map(|(named, people)| {
            Ok((announced::read_role(home, named, &vocabulary, screen)?.role(&vocabulary)?, *people))
        });
        let planned = planned.collect::<Result<_, Error>>()?;
        let courses = match self.offers.is_empty() {
            true => None,
            false => Some(offered(&self.offers, self.currency.as_ref(), &vocabulary, screen)?),
        };
        let options = Comparison { level: self.level, planned, courses };
        let report = client.workforce().compare([first.body(), second.body()], options, &vocabulary)?;
        for (file, text) in [(&self.plot, report.svg()), (&self.csv, report.csv())] {
            if let Some(file) = file {
                write_whole(file, text.as_bytes())?;
                screen.say(&format!("written to {}", file.display()));
            }
        }
        screen.show(&report, || print(&report));
        Ok(ExitCode::SUCCESS)
    }
}

fn print(report: &WhatIfReport) {
    let names = [&report.first, &report.second].map(|staff| staff.organisation.as_str());
    data!(
        "{STRONG}{} and {}{STRONG:#} have {} % in common, at level {} or above",
        names[0],
        names[1],
        report.overlap_percent,
        report.level
    );
    let mut rows = table(["skill", "the first, at least", "the second", "together"]);
    for row in report.skills.iter().take(ROWS) {
        let numbers = [row.first, row.second, row.first + row.second].map(|number| match number {
            0 => "-".to_owned(),
            number => number.to_string(),
        });
        rows.add_row([shown(&row.label)].into_iter().chain(numbers));
    }
    data!("{rows}");
    let more = report.skills.len().saturating_sub(ROWS);
    if more > 0 {
        data!("{WEAK}{more} more skills: --json, or --csv FILE{WEAK:#}");
    }
    if !report.lacking.is_empty() {
        let mut rows = table(["for", "lacking", "wanted", "there, at least", "lacking, at most"]);
        for row in &report.lacking {
            let numbers = [row.wanted, row.had, row.lacking].map(|number| number.to_string());
            rows.add_row([shown(&row.role), row.need.clone()].into_iter().chain(numbers));
        }
        data!("{rows}");
    }
    if !report.courses.is_empty() {
        let mut rows = table(["course", "at", "places", "cost", "days"]);
        for row in &report.courses {
            rows.add_row([
                shown(&row.title),
                row.provider.as_deref().map(shown).unwrap_or_default(),
                row.places.to_string(),
                row.cost.to_string(),
                row.days.to_string(),
            ]);
        }
        data!("{rows}");
    }
    if let Some(cost) = &report.cost {
        data!("{GOOD}{cost}{GOOD:#} teach the missing skills for which a course exists");
    }
    if !report.unoffered.is_empty() {
        data!("{BAD}no course teaches{BAD:#} {}", report.unoffered.join(", "));
    }
}
