//! `knack help`.

use clap::CommandFactory;

use super::{Cli, Outcome, Screen, groups, misunderstood};

/// Show the help of a command
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:\n  knack help query\n  knack help inquiry send")]
pub struct Args {
    /// The command
    #[arg(value_name = "COMMAND")]
    words: Vec<String>,
}

impl Args {
    pub fn run(self, screen: &Screen) -> Outcome {
        let words = ["knack"].into_iter().chain(self.words.iter().map(String::as_str)).chain(["--help"]);
        let help = groups::grouped(Cli::command()).try_get_matches_from(words).err();
        Ok(help.map(|help| misunderstood(&help, screen.json)).unwrap_or_default())
    }
}
