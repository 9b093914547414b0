//! `knack node index`.

use std::process::ExitCode;

use crate::{Outcome, Screen, client, home::Home, screen::counted};

/// Rebuild the search index
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:\n  knack node index rebuild")]
pub struct Args {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, clap::Subcommand)]
enum Command {
    Rebuild(Rebuild),
}

/// Rebuild the index from the store
///
/// Repairs a damaged index, for example after a disk error. No data is lost, because the index is derived from the
/// store. The node must not be running.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:\n  knack node index rebuild\n  knack node index rebuild --json")]
struct Rebuild {}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let Command::Rebuild(Rebuild {}) = self.command;
        let progress = screen.progress("rebuilding the index from the store");
        let report = client(home).admin().rebuild_index()?;
        progress.finish_and_clear();
        screen.show(&report, || data!("the index holds {}", counted(report.summaries, "summary")));
        Ok(ExitCode::SUCCESS)
    }
}
