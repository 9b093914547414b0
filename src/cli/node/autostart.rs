//! `knack node autostart`.

use std::process::ExitCode;

use crate::{Outcome, Screen, client, home::Home};

/// Start your node when you log in
///
/// Without an argument, shows the setting. It takes effect at your next login, for this home and this copy of the
/// program. No browser is opened.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Examples:\n  knack node autostart on\n  knack node autostart off\n  knack node autostart --json"
)]
pub struct Args {
    /// The new setting
    setting: Option<Setting>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
enum Setting {
    On,
    Off,
}

impl Args {
    pub fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let client = client(home);
        let report = match self.setting {
            Some(setting) => client.admin().set_autostart(setting == Setting::On)?,
            None => client.admin().autostart()?,
        };
        screen.show(&report, || match report.enabled {
            true => data!("on: {}", report.entry),
            false => data!("off"),
        });
        if report.other_program {
            screen.say("the entry starts another copy of knack, or one that was moved; `knack node autostart on` selects this one");
        }
        Ok(ExitCode::SUCCESS)
    }
}
