//! `knack init`.

use std::process::ExitCode;

use super::{Outcome, Screen, client};
use crate::home::Home;

/// Set up a home: keys, settings, an empty store
///
/// Nothing is sent anywhere. The keys are made here and never leave.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  knack --home ~/work-identity init")]
pub struct Args {}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let report = client(home).admin().init()?;
        screen.show(&report, || {
            data!("{}", report.did);
            if report.created {
                screen.say(&format!(
                    "set up {}; give the DID above to those who issue credentials to you",
                    report.home
                ));
                screen.say("next: `knack up` runs a node, `knack import FILE` takes in a credential");
            } else {
                screen.say(&format!("{} is set up already; nothing was changed", report.home));
            }
        });
        Ok(ExitCode::SUCCESS)
    }
}
