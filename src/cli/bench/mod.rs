//! `knack bench`.

mod fairness;
mod matching;
mod network;
mod searches;
mod skills;
mod soak;

use clap::Subcommand;

use super::{Outcome, Screen};

/// Benchmark real nodes, skill extraction, matching and fairness
///
/// Counts (people found, messages, bytes) are the same on any machine. Times, memory and CPU time depend on this
/// machine and its load, which the report states.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack bench network --nodes 24
  knack bench network --nodes 200 --mode cells --json > cells.json
  knack bench soak --minutes 2 --nodes 16")]
pub struct Args {
    #[command(subcommand)]
    action: Action,
}

#[derive(Debug, Subcommand)]
enum Action {
    Fairness(fairness::Args),
    Matching(matching::Args),
    Network(network::Args),
    Searches(searches::Args),
    Skills(skills::Args),
    Soak(soak::Args),
}

impl Args {
    pub async fn run(self, screen: &Screen) -> Outcome {
        match self.action {
            Action::Fairness(args) => args.run(screen),
            Action::Matching(args) => args.run(screen),
            Action::Network(args) => args.run(screen).await,
            Action::Searches(args) => args.run(screen),
            Action::Skills(args) => args.run(screen),
            Action::Soak(args) => args.run(screen).await,
        }
    }
}
