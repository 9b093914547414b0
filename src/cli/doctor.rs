//! `knack doctor`.

use std::process::ExitCode;

use super::{Outcome, Screen, client, screen};
use crate::{api::State, home::Home};

/// Diagnose this home and its node
///
/// Checks the home, the store and its index, the disk, the clock, and the running node's connectivity. The last
/// check is skipped if no node is running. Exits with 1 if a check fails.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:\n  knack doctor\n  knack doctor --json")]
pub struct Args {}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let report = client(home).admin().doctor().await?;
        screen.show(&report, || {
            for check in &report.checks {
                let (style, word) = match check.state {
                    State::Good => (screen::GOOD, "good   "),
                    State::Weak => (screen::STRONG, "weak   "),
                    State::Wrong => (screen::BAD, "wrong  "),
                    State::Skipped => (screen::WEAK, "skipped"),
                };
                data!("{style}{word}{style:#}  {:<13} {}", check.check, check.found);
                if !check.hint.is_empty() {
                    data!("         {:<13} try: {}", "", check.hint);
                }
            }
        });
        Ok(if report.healthy { ExitCode::SUCCESS } else { ExitCode::FAILURE })
    }
}
