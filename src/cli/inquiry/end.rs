//! `knack inquiry end`.

use super::{answered, written};
use crate::{Outcome, Screen, client, home::Home};

/// End a conversation: no more messages can be sent about the inquiry
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Examples:\n  knack inquiry end 3\n  knack inquiry end 3 --message 'The position is filled.'"
)]
pub struct Args {
    /// The inquiry's number
    #[arg(value_name = "N")]
    number: u64,

    /// A last message; it also reaches a candidate who has not answered
    #[arg(long, value_name = "TEXT", value_parser = written)]
    message: Option<String>,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let report = client(home).inquiry().end_with(self.number, self.message.as_deref()).await?;
        answered(home, screen, &report).await
    }
}
