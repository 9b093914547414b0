//! `knack node config`.

use std::process::ExitCode;

use clap::Subcommand;
use serde::Serialize;

use crate::{
    Outcome, Screen,
    home::{Config, Home, LedgerSettings},
    hub_settings::HubSettings,
    settings::SettingsFile,
};

/// Show or change the settings of this home
///
/// Settings are stored in `config.toml` in the home folder, which you can also edit directly. A node reads them at
/// startup. Keys that begin with `hub.` are stored in `hub.toml`, which makes the home a hub.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack node config show
  knack node config set issuer.status_url https://school.example/status
  knack node config set network.upnp true")]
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

#[derive(Serialize)]
struct Shown {
    #[serde(flatten)]
    config: Config,
    budget: crate::home::BudgetSettings,
    #[serde(skip_serializing_if = "LedgerSettings::is_empty")]
    ledgers: LedgerSettings,
    #[serde(skip_serializing_if = "Option::is_none")]
    hub: Option<HubSettings>,
}

impl Args {
    pub fn run(self, home: &Home, screen: &Screen) -> Outcome {
        // A home that is not set up has no settings.
        home.keys()?;
        let was_hub = HubSettings::path(home).exists();
        let changed = match &self.order {
            Order::Show => None,
            Order::Set { key, value } => {
                let (file, key) = locate(home, key);
                file.set(key, value)?;
                Some(file.path)
            }
            Order::Unset { key } => {
                let (file, key) = locate(home, key);
                file.unset(key)?;
                Some(file.path)
            }
        };
        if changed == Some(HubSettings::path(home)) && HubSettings::path(home).exists() {
            home.seal_hub_settings()?;
        }
        let shown = Shown {
            config: home.config()?,
            budget: home.budget_settings()?,
            ledgers: home.ledgers()?.redacted(),
            hub: HubSettings::load(home)?.map(HubSettings::redacted),
        };
        if !was_hub && shown.hub.is_some() {
            screen.say("this home is now a hub; delete hub.toml to undo that");
        }
        screen.show(&shown, || match &changed {
            None => data!("{}", toml::to_string(&shown).unwrap_or_default().trim_end()),
            Some(path) => screen.say(&format!("changed {}; restart the node to apply it", path.display())),
        });
        Ok(ExitCode::SUCCESS)
    }
}

/// The file that has a key, and the key's name there.
fn locate<'a>(home: &Home, key: &'a str) -> (SettingsFile, &'a str) {
    match key.strip_prefix("hub.") {
        Some(key) => (HubSettings::file(home), key),
        None => (SettingsFile::config(home), key),
    }
}
