//! `knack inquiry message`.

use super::{answered, written};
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
    #[arg(value_name = "TEXT", value_parser = written, required_unless_present_any = ["template", "project"])]
    text: Option<String>,

    /// Send this template of `knack inquiry template` instead
    #[arg(long, value_name = "NAME", conflicts_with = "text")]
    template: Option<String>,

    /// Invite them to this project of `knack team status`
    #[arg(long, value_name = "CONTRACT")]
    project: Option<String>,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let text = match &self.template {
            Some(name) => client(home).inquiry().fill_template(self.number, name).await?,
            None => self.text.unwrap_or_default(),
        };
        let report =
            client(home).inquiry().write_inviting(self.number, &text, self.project.as_deref()).await?;
        answered(home, screen, &report).await
    }
}
