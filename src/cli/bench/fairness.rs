//! `knack bench fairness`.

use std::{path::PathBuf, process::ExitCode};

use knackmesh_lab::bench::fairness::{FairnessReport, LOSS_PERCENT, audit};

use super::super::{
    Outcome, Screen,
    screen::{BAD, GOOD, counted, table},
    writing,
};
use crate::api::Exit;

/// Test that name, gender, age, family, health, religion, origin and union change no claim and no score
///
/// Makes the default profile of each CV in DIR, and again with one of these changed. Its claims, job titles and keywords,
/// and the scores for several queries, must be the same. The same files, seed and version give the same report. Exits with 1
/// if a pair differs. Breaks in wordings that no list of Knack holds are tried too, and reported apart.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  knack bench fairness --data cvs --report fairness.json")]
pub struct Args {
    /// A folder of CVs: text, PDF, .docx, .odt, RTF or HTML
    #[arg(long, value_name = "DIR")]
    data: PathBuf,

    /// Write the report, with every change that was tried, to this new JSON file
    #[arg(long, value_name = "FILE")]
    report: Option<PathBuf>,

    /// Chooses the changes, and where they are inserted
    #[arg(long, value_name = "N", default_value_t = 1)]
    seed: u64,
}

impl Args {
    pub fn run(self, screen: &Screen) -> Outcome {
        if let Some(file) = &self.report {
            let hint = "name another file with --report FILE, or move that one away".to_owned();
            crate::client::writing::vacant(file).map_err(|error| crate::api::Error { hint, ..error })?;
        }
        if let Some(file) = &self.report {
            writing::vacant(file)?;
        }
        let bar = screen.counter("auditing", 0);
        let report = audit(&self.data, self.seed, &|done, of| {
            bar.set_length(of as u64);
            bar.set_position(done as u64);
        });
        bar.finish_and_clear();
        let report = report?;
        if let Some(file) = &self.report {
            writing::write_new(file, format!("{:#}\n", serde_json::json!(report)).as_bytes())?;
        }
        screen.show(&report, || print(&report));
        Ok(if report.differences == 0 { ExitCode::SUCCESS } else { ExitCode::from(Exit::Failed as u8) })
    }
}

fn print(report: &FairnessReport) {
    let mut rows = table(["changed", "pairs", "differences"]);
    for row in &report.attributes {
        rows.add_row([row.attribute.to_owned(), row.pairs.to_string(), row.differences.to_string()]);
    }
    data!("{rows}");
    for cv in &report.cvs {
        for pair in cv.pairs.iter().filter(|pair| !pair.differences.is_empty()) {
            data!("{BAD}{}{BAD:#} with {}: {}", cv.file, pair.change, pair.differences.join("; "));
        }
    }
    let unlisted = &report.unlisted;
    data!(
        "breaks in unlisted wordings: {} of {} differ, and {} lose {LOSS_PERCENT} % or more of the score for their own title; \
         the largest loss is {} %",
        unlisted.differences,
        counted(unlisted.pairs, "pair"),
        unlisted.losses,
        unlisted.largest_loss_percent
    );
    report.skipped.iter().for_each(|file| data!("skipped {}: {}", file.file, file.reason));
    let (style, found) = if report.differences == 0 {
        (GOOD, "no pair differs".to_owned())
    } else {
        (BAD, format!("differences in {}", counted(report.differences, "pair")))
    };
    data!(
        "{style}{}: {found}{style:#} (seed {}, version {})",
        counted(report.cvs.len(), "CV"),
        report.seed,
        report.version
    );
}
