//! `knack inquiry block`.

use std::process::ExitCode;

use super::print_rules;
use crate::{Outcome, Screen, api::inquiry::BlockSearcher, client, home::Home};

/// Block a sender, and delete their inquiries
///
/// They are not told.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:\n  knack inquiry block 3\n  knack inquiry block did:key:z6Mk... --undo")]
pub struct Args {
    /// The number of an inquiry of theirs, or their DID
    #[arg(value_name = "N|DID")]
    who: String,

    /// Unblock the sender
    #[arg(long)]
    undo: bool,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let rules = client(home).call(BlockSearcher { who: self.who.clone(), blocked: !self.undo }).await?;
        screen.show(&rules, || print_rules(&rules));
        Ok(ExitCode::SUCCESS)
    }
}
