//! `knack node config`.

use std::process::ExitCode;

use clap::Subcommand;

use super::{Outcome, Screen};
use crate::{home::Home, settings};

/// Show or change the settings of this home
///
/// Settings are stored in `config.toml` in the home folder, which you can also edit directly. A node reads them at
/// startup.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack node config show
  knack node config set issuer.status_url https://school.example/status
  knack node config set network.upnp false")]
pub struct Args {
    #[command(subcommand)]
    order: Order,
}

#[derive(Debug, Subcommand)]
enum Order {
    /// Show every setting that has a value, defaults included
    Show,
    /// Change a setting
    Set {
        /// Its key, such as `issuer.name`
        key: String,
        /// Its value: text, a number, true or false, or a list such as '["a", "b"]'
        #[arg(allow_hyphen_values = true)]
        value: String,
    },
    /// Reset a setting to its default
    Unset {
        /// Its key, such as `issuer.name`
        key: String,
    },
}

impl Args {
    pub fn run(self, home: &Home, screen: &Screen) -> Outcome {
        // A home that is not set up has no settings.
        home.keys()?;
        match &self.order {
            Order::Show => {}
            Order::Set { key, value } => settings::set(home, key, value)?,
            Order::Unset { key } => settings::unset(home, key)?,
        }
        let config = home.config()?;
        screen.show(&config, || match self.order {
            Order::Show => data!("{}", toml::to_string(&config).unwrap_or_default().trim_end()),
            Order::Set { .. } | Order::Unset { .. } => {
                screen.say(&format!("changed {}; restart the node to apply it", home.settings().display()));
            }
        });
        Ok(ExitCode::SUCCESS)
    }
}
