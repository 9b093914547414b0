//! `knack inquiry message`.

use super::{answered, written};
use crate::{
    cli::{Outcome, Screen, client},
    home::Home,
};

/// Send a message after an inquiry was accepted
///
/// The message is sent encrypted from your node to theirs, and stays in the outbox until their node is reachable.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  knack inquiry message 3 'Does Tuesday at ten suit you?'")]
pub struct Args {
    /// The inquiry's number
    #[arg(value_name = "N")]
    number: u64,

    /// The message
    #[arg(value_name = "TEXT", value_parser = written)]
    text: String,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let report = client(home).inquiry().write(self.number, &self.text).await?;
        answered(home, screen, &report).await
    }
}
