//! `knack bench searches`.

use std::{path::PathBuf, process::ExitCode};

use knackmesh_lab::bench::searches::{Accuracy, SearchesReport, measure};

use super::super::{Outcome, Screen, screen::table};

/// Measure whether typed searches find the people whose CV says so
///
/// Each CV becomes the profile that the web UI's main buttons publish for confirmed employers, and each search is read as
/// its search field reads it. A match is right if the CV's text satisfies the search, or its row names the claim that meets
/// a term. The baseline is tantivy on the whole CVs. --json adds each search, whom it missed, and the words of each profile.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  knack bench searches --cvs cvs --searches searches.txt")]
pub struct Args {
    /// A folder of CVs: text, PDF or documents
    #[arg(long, value_name = "DIR")]
    cvs: PathBuf,

    /// A search on each line. A line that begins with "# " names a group. After a tab, a line may have another search that
    /// says what a CV must satisfy
    #[arg(long, value_name = "FILE")]
    searches: PathBuf,
}

impl Args {
    pub fn run(self, screen: &Screen) -> Outcome {
        let report = measure(&self.cvs, &self.searches)?;
        screen.show(&report, || print(&report));
        Ok(ExitCode::SUCCESS)
    }
}

fn print(report: &SearchesReport) {
    let figure = |value: Option<f64>| value.map_or_else(|| "-".to_owned(), |value| format!("{value:.3}"));
    let both = |of: Accuracy| format!("{} / {}", figure(of.recall), figure(of.precision));
    let mut rows = table(["group", "searches", "recall / precision", "by the text alone", "tantivy"]);
    for row in &report.means {
        rows.add_row([
            row.group.clone(),
            row.searches.to_string(),
            both(row.knackmesh),
            both(row.by_text),
            both(row.tantivy),
        ]);
    }
    data!("{rows}");
    let published = report.profiles.iter().filter(|row| row.is_published).count();
    let unsatisfied = report.searches.iter().filter(|row| row.satisfied == 0).count();
    data!(
        "CVs: {}, with a profile: {published}; searches that no CV satisfies: {unsatisfied}",
        report.profiles.len()
    );
}
