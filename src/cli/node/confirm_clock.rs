//! `knack node confirm-clock`.

use std::process::ExitCode;

use serde_json::json;

use crate::{Outcome, Screen, api::hub::ConfirmClock, client, home::Home, screen::instant};

/// Confirm that the clock is right, after it jumped or a hub was off for long
///
/// Check the date first: whatever has expired by it is then deleted, also in a hub's workspaces.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:\n  knack node confirm-clock")]
pub struct Args {}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let at = client(home).call(ConfirmClock {}).await?;
        screen.show(&json!({ "confirmed": at.to_rfc3339_seconds() }), || {
            data!("confirmed that it is {}", instant(at))
        });
        Ok(ExitCode::SUCCESS)
    }
}
