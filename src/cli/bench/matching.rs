//! `knack bench matching`.

use std::{path::PathBuf, process::ExitCode};

use super::super::{Outcome, Screen, screen::table};
use knackmesh_lab::bench::matching::{Confirming, MatchingReport, measure};

/// Measure how well adverts and job titles find the right CVs
///
/// Measures the web UI's default profile and its list, beside BM25 over the same texts: once from whole CVs, and once from
/// their first job titles. Each DIR/*.json is an object with `cvs`,
/// `jobs` and `titles` (id to text) and `relevant` (a job's id to the ids of its CVs). Each line of DIR/titles/*.tsv has a job
/// title, a tab, and the URIs of its ESCO occupations.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  knack bench matching --data matching")]
pub struct Args {
    /// A folder of labelled collections
    #[arg(long, value_name = "DIR")]
    data: PathBuf,

    /// Who confirms the own job titles and the keywords that are proposed from their CV
    #[arg(long, value_name = "WHO", default_value = "all")]
    own_words: Who,

    /// How many job titles each of them confirms
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = clap::value_parser!(u8).range(0..=3))]
    titles: u8,
}

/// The discriminant counts them in each two people.
#[derive(Clone, Copy, Debug, clap::ValueEnum)]
enum Who {
    None,
    Half,
    All,
}

impl Args {
    pub fn run(self, screen: &Screen) -> Outcome {
        let report =
            measure(&self.data, Confirming { of_two: self.own_words as usize, titles: self.titles.into() })?;
        screen.show(&report, || print(&report));
        Ok(ExitCode::SUCCESS)
    }
}

fn print(report: &MatchingReport) {
    let mut rows = table([
        "file",
        "profiles from",
        "asked by",
        "CVs",
        "queries",
        "refused",
        "found nobody",
        "nDCG@10 / MAP",
        "BM25",
        "ms a CV",
    ]);
    let from_cvs = report.searches.iter().map(|row| ("CVs", row));
    for (source, row) in from_cvs.chain(report.title_only.iter().map(|row| ("title only", row))) {
        let counts = [row.cvs, row.queries, row.refused, row.found_nobody].map(|count| count.to_string());
        let figures = [row.knackmesh, row.bm25].map(|of| format!("{:.3} / {:.3}", of.ndcg_at_10, of.map));
        let names = [row.file.clone(), source.to_owned(), row.asked_by.to_owned()];
        rows.add_row([&names[..], &counts, &figures, &[format!("{:.0}", row.cv_median_ms)]].concat());
    }
    if !report.searches.is_empty() {
        data!("{rows}");
    }
    let mut rows = table(["file", "titles", "right occupation first", "among five"]);
    for row in &report.titles {
        let [first, five] = [row.first, row.among_five].map(|share| format!("{:.1} %", 100.0 * share));
        rows.add_row([row.file.clone(), row.titles.to_string(), first, five]);
    }
    if !report.titles.is_empty() {
        data!("{rows}");
    }
}
