//! `knack score show`.

use std::process::ExitCode;

use crate::{Outcome, Screen, api::publication::ExplainRank, client, home::Home, screen::print_why};

/// Explain a result of the last query
///
/// The terms sum to the score exactly; the checks are those of the presentation.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  knack score show 2")]
pub struct Args {
    /// The result's rank
    #[arg(value_name = "RANK", default_value_t = 1)]
    rank: usize,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let report = client(home).call(ExplainRank { rank: self.rank }).await?;
        screen.show(&report, || {
            screen.say(&format!("query: {}", report.query));
            print_why(&report.result);
        });
        Ok(ExitCode::SUCCESS)
    }
}
