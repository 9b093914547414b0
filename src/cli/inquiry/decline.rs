//! `knack inquiry decline`.

use super::{answered, written};
use crate::{Outcome, Screen, client, home::Home};

/// Decline an inquiry
///
/// Without a reason the sender is not notified: it looks as if you had not answered.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Examples:\n  knack inquiry decline 3\n  knack inquiry decline 3 --reason 'I have found work.'"
)]
pub struct Args {
    /// The number in `knack inquiry inbox`
    #[arg(value_name = "N")]
    number: u64,

    /// Notify the sender, with this reason
    #[arg(long, value_name = "TEXT", value_parser = written)]
    reason: Option<String>,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let report = client(home).inquiry().decline(self.number, self.reason.as_deref()).await?;
        answered(home, screen, &report).await
    }
}
