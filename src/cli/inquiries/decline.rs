//! `knack decline`.

use super::{answered, order, written};
use crate::{
    api::InquiryOrder,
    cli::{Outcome, Screen},
    home::Home,
};

/// Decline an inquiry
///
/// Without a reason nobody is told: it looks as if you had not answered.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:\n  knack decline 3\n  knack decline 3 --reason 'I have found work.'")]
pub struct Args {
    /// The number in `knack inbox`
    #[arg(value_name = "N")]
    number: u64,

    /// Tell them, and why
    #[arg(long, value_name = "TEXT", value_parser = written)]
    reason: Option<String>,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let reply = order(home, InquiryOrder::Decline { number: self.number, reason: self.reason }).await?;
        answered(home, screen, reply).await
    }
}
