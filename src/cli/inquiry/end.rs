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

    /// Take the last message from this template of `knack inquiry template`
    #[arg(long, value_name = "NAME", conflicts_with = "message")]
    template: Option<String>,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let message = match &self.template {
            Some(name) => Some(client(home).inquiry().fill_template(self.number, name).await?),
            None => self.message,
        };
        let report = client(home).inquiry().end_with(self.number, message.as_deref()).await?;
        answered(home, screen, &report).await
    }
}
