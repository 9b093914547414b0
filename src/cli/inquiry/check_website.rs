//! `knack inquiry check-website`.

use std::process::ExitCode;

use crate::{Outcome, Screen, api::Exit, client, client::inquiry::WebsiteState, home::Home};

/// Check that an employer's website names the sender of an inquiry
///
/// The website sees your IP address. The result is remembered, and a verified domain is shown beside the employer's
/// name. It proves the domain, not the name.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:\n  knack inquiry check-website 3\n  knack inquiry check-website")]
pub struct Args {
    /// The number in `knack inquiry inbox` [default: check your own organisation's website]
    #[arg(value_name = "N")]
    number: Option<u64>,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let check = match self.number {
            Some(number) => client(home).inquiry().check_sender(number).await?,
            None => client(home).inquiry().check_own_website().await?,
        };
        screen.show(&check, || data!("{check}"));
        Ok(match check.state {
            WebsiteState::Verified => ExitCode::SUCCESS,
            WebsiteState::NotConfirmed => ExitCode::from(Exit::NotVerified as u8),
            _ => ExitCode::from(Exit::Network as u8),
        })
    }
}
