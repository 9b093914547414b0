//! `knack hub console` and `site`.

use std::{path::PathBuf, process::ExitCode};

use knackmesh_protocol::hub::moderation::Approval;
use serde_json::json;

use super::moderation::BY;
use crate::{
    Outcome, Screen,
    api::hub::GetAppearance,
    client,
    client::wallet::File,
    clock::{Zone, zone},
    home::Home,
    hub_settings::Senders,
};

/// Print an invitation to your hub's console
///
/// The console is the association's own workspace, which this creates if there is none. For an address that has an account,
/// the link resets it. Operators sign in with an authenticator app.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:\n  knack hub console\n  knack hub console --operator chair@guild.example")]
pub struct Console {
    /// The operator's e-mail address; by default the hub's contact
    #[arg(long, value_name = "ADDRESS")]
    operator: Option<String>,
}

impl Console {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let link = client(home).hosting().invite_operator(self.operator.as_deref()).await?;
        screen.show(&json!({ "link": link }), || {
            data!("{link}");
            screen.say("open it within 7 days, while the hub runs");
        });
        Ok(ExitCode::SUCCESS)
    }
}

/// Show or change how your hub's site looks, and whose jobs and messages it lets through
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Examples:\n  knack hub site --logo logo.png --colour '#5a2a82'\n  knack hub site --approve all"
)]
pub struct Site {
    /// The association's name
    #[arg(long, value_name = "NAME")]
    name: Option<String>,

    /// The front page's headline
    #[arg(long, value_name = "TEXT")]
    headline: Option<String>,

    /// A dark colour that is no red, amber or yellow
    #[arg(long, value_name = "#RRGGBB")]
    colour: Option<String>,

    /// A PNG or JPEG logo
    #[arg(long, value_name = "FILE")]
    logo: Option<PathBuf>,

    /// The imprint
    #[arg(long, value_name = "TEXT")]
    imprint: Option<String>,

    /// The rules for members and employers
    #[arg(long, value_name = "TEXT")]
    rules: Option<String>,

    /// The public register of licences, which the console links to
    #[arg(long, value_name = "URL")]
    register: Option<String>,

    /// Whose jobs wait for your approval before the board shows them
    #[arg(long, value_name = "WHOSE", value_parser = ["uninvited", "unconfirmed", "all"])]
    approve: Option<String>,

    /// Who can contact members: anybody, or the confirmed and invited organisations
    #[arg(long, value_name = "WHO", value_parser = ["anybody", "listed"])]
    senders: Option<String>,

    /// The time zone that decides which day it is, such as Pacific/Auckland
    #[arg(long, value_name = "ZONE")]
    time_zone: Option<Zone>,
}

impl Site {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let knack = client(home);
        let console = knack.console(BY);
        let mut look = knack.call(GetAppearance {}).await?;
        let texts = [
            (&mut look.headline, self.headline),
            (&mut look.colour, self.colour),
            (&mut look.imprint, self.imprint),
            (&mut look.rules, self.rules),
            (&mut look.register, self.register),
        ];
        texts.into_iter().for_each(|(kept, new)| new.into_iter().for_each(|new| *kept = new));
        let logo = self.logo.map(File::read).transpose()?.map(|file| file.bytes);
        let approve = self.approve.and_then(|name| serde_json::from_value::<Approval>(json!(name)).ok());
        let senders = self.senders.and_then(|name| serde_json::from_value::<Senders>(json!(name)).ok());
        let look = console
            .save_site(look, logo, |hub| {
                self.name.into_iter().for_each(|name| hub.name = name);
                hub.time_zone = self.time_zone.or(hub.time_zone.take());
                (hub.moderation.approve, hub.moderation.senders) =
                    (approve.unwrap_or(hub.moderation.approve), senders.unwrap_or(hub.moderation.senders));
            })
            .await
            .map_err(|fault| fault.error)?;
        let policy = console.settings()?.moderation;
        let shown = json!({
            "headline": look.headline, "colour": look.colour, "logo": !look.logo.is_empty(), "imprint": look.imprint,
            "rules": look.rules, "register": look.register, "approve": policy.approve, "senders": policy.senders,
            "time_zone": zone(),
        });
        screen.show(&shown, || {
            shown.as_object().into_iter().flatten().for_each(|(name, value)| data!("{name:<9} {value}"))
        });
        Ok(ExitCode::SUCCESS)
    }
}
