//! `knack bench skills`.

use std::{path::PathBuf, process::ExitCode};

use super::super::{Outcome, Screen, screen::table};
use knackmesh_lab::bench::skills::measure;

/// Measure the accuracy of skill extraction
///
/// Evaluates each signal, and their combination, on sentences that people have linked to ESCO, and reports the time
/// per sentence.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  knack bench skills --data skill-linking")]
pub struct Args {
    /// A folder of tables (CSV) with the columns sentence and label
    #[arg(long, value_name = "DIR")]
    data: PathBuf,
}

impl Args {
    pub fn run(self, screen: &Screen) -> Outcome {
        let report = measure(&self.data)?;
        screen.show(&report, || {
            let mut rows = table(["file", "sentences", "signals", "RP@10"]);
            for file in &report.files {
                let name = [file.file.clone(), file.sentences.to_string()];
                rows.add_row([&name[0], &name[1], "all", &format!("{:.1}", file.all)]);
                for (signal, share) in &file.alone {
                    rows.add_row(["", "", signal, &format!("{share:.1}")]);
                }
            }
            data!("{rows}");
            data!(
                "time per sentence: median {:.2} ms, 90th percentile {:.2} ms",
                report.median_ms,
                report.p90_ms
            );
        });
        Ok(ExitCode::SUCCESS)
    }
}
