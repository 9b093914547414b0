//! `knack inquiry inbox`.

use super::{list, one};
use crate::{Outcome, Screen, home::Home};

/// List the inquiries that you received
///
/// An inquiry states the job, the retention period for your credentials, and the deadline for your answer. The
/// sender does not learn whether you have read it. `knack inquiry accept` presents credentials; an inquiry that you
/// ignore is never answered.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:\n  knack inquiry inbox\n  knack inquiry show 3")]
pub struct Args {
    /// Show this inquiry, with its messages
    #[arg(value_name = "N")]
    number: Option<u64>,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        match self.number {
            Some(number) => one(home, screen, number).await,
            None => list(home, screen, false).await,
        }
    }
}
