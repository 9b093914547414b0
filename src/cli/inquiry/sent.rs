//! `knack inquiry list`.

use super::{list, one};
use crate::{Outcome, Screen, client, home::Home, source};
use knackmesh_node::verify::Question;

/// List the inquiries that you sent
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:\n  knack inquiry list\n  knack inquiry show 2 --fetch")]
pub struct Args {
    /// Show this inquiry, with its presentation and messages
    #[arg(value_name = "N")]
    number: Option<u64>,

    /// Recheck its credentials: fetch their status lists and keys. The issuers' servers learn that somebody is verifying
    #[arg(long, requires = "number")]
    fetch: bool,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        if let Some(inquiry) = self.number.filter(|_| self.fetch) {
            let tell = |question: &Question<'_>| source::announce(question, screen);
            let problems = client(home).inquiry().recheck(inquiry, &tell).await?;
            problems.iter().for_each(|problem| screen.say(problem));
        }
        match self.number {
            Some(number) => one(home, screen, number).await,
            None => list(home, screen, true).await,
        }
    }
}
