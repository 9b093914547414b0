//! `knack sim compare`.

use std::{path::PathBuf, process::ExitCode};

use super::{Outcome, Screen, run::number};
use crate::screen::table;
use knackmesh_lab::sim::{Difference, Explained, Folder, compare_explained};

/// Compare two results, metric by metric
///
/// For two sweeps, also reports whether the difference is significant, by the 95 % interval of Welch's test over the
/// seeds.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Examples:\n  knack sim compare before after\n  knack sim compare before after --json"
)]
pub struct Args {
    /// A folder of results
    #[arg(value_name = "A")]
    a: PathBuf,

    /// The folder to compare it with
    #[arg(value_name = "B")]
    b: PathBuf,
}

impl Args {
    pub fn run(self, screen: &Screen) -> Outcome {
        let explained = compare_explained(&Folder::at(&self.a), &Folder::at(&self.b))?;
        screen.show(&explained, || {
            let Explained { comparison, same_values, notes } = &explained;
            for differences in comparison.differences.chunk_by(|a, b| *same_values || a.values == b.values) {
                if !same_values && let Some(first) = differences.first() {
                    data!("{}", first.values.join(" against "));
                }
                show(differences, *same_values);
            }
            for note in notes {
                screen.say(note);
            }
            if comparison.same_history {
                screen.say("both have the same trace, event for event");
            } else if comparison.one_seed {
                screen
                    .say("one seed is not enough for a conclusion: compare two results of `knack sim sweep`");
            }
        });
        Ok(ExitCode::SUCCESS)
    }
}

fn show(differences: &[Difference], with_values: bool) {
    let mut table = table(["METRIC", "A", "B", "B - A", "95 %", "DIFFERS"]);
    for one in differences {
        let name = if with_values && !one.values.is_empty() {
            format!("{} ({})", one.metric, one.values.join(", "))
        } else {
            one.metric.to_owned()
        };
        let half = one.change.half_width.map_or("-".to_owned(), |half| format!("+- {}", number(half)));
        let differs = match one.differs {
            Some(true) => "yes",
            Some(false) => "no",
            None => "unknown",
        };
        let [a, b, change] = [one.a.mean, one.b.mean, one.change.mean].map(number);
        table.add_row([name, a, b, change, half, differs.to_owned()]);
    }
    data!("{table}");
}
