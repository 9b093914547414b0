//! `knack inquiry end`.

use super::answered;
use crate::{
    cli::{Outcome, Screen, client},
    home::Home,
};

/// End a conversation: no more messages can be sent about the inquiry
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  knack inquiry end 3")]
pub struct Args {
    /// The inquiry's number
    #[arg(value_name = "N")]
    number: u64,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let report = client(home).inquiry().end(self.number).await?;
        answered(home, screen, &report).await
    }
}
