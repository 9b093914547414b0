//! `knack inquiry message`.

use super::{Unsealed, answered, written};
use crate::{Outcome, Screen, client, home::Home};

/// Send a message after an inquiry was accepted
///
/// The message is sent encrypted to their node or a hub's mailbox, and stays in the outbox until that is reachable.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  knack inquiry message 3 'Does Tuesday at ten suit you?'")]
pub struct Args {
    /// The inquiry's number
    #[arg(value_name = "N")]
    number: u64,

    /// The message
    #[arg(value_name = "TEXT", value_parser = written)]
    text: String,

    #[command(flatten)]
    unsealed: Unsealed,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        self.unsealed.record(home, self.number).await?;
        let report = client(home).inquiry().write(self.number, &self.text).await?;
        answered(home, screen, &report).await
    }
}
