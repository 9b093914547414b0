//! `knack down`.

use std::process::ExitCode;

use serde::Serialize;

use super::{Outcome, Screen, client};
use crate::home::{Home, HomeError};

/// Stop your node
///
/// Shuts down this home's node cleanly, and waits until it has released the home. Your publication stays on other
/// nodes until its lease expires. Exits with 0 even if no node is running.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:\n  knack down\n  knack down --json")]
pub struct Args {}

#[derive(Serialize)]
struct Report {
    /// Whether a node was running.
    stopped: bool,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let progress = screen.progress("stopping the node");
        let stopped = client(home).admin().stop().await;
        // The nodes of further profiles end with it.
        for profile in home.profiles().unwrap_or_default().iter().skip(1).filter(|_| !home.is_profile()) {
            if let Err(error) = client(profile).admin().stop().await {
                tracing::warn!(%error, "the node of a further profile was not stopped");
            }
        }
        progress.finish_and_clear();
        let report = Report { stopped: stopped? };
        if !report.stopped
            && let Err(missing @ HomeError::Missing(_)) = home.keys()
        {
            return Err(missing.into());
        }
        screen.show(&report, || {
            screen.say(if report.stopped { "stopped" } else { "no node runs for this home" })
        });
        Ok(ExitCode::SUCCESS)
    }
}
