//! `knack hub join`.

use std::process::ExitCode;

use crate::{Outcome, Screen, api::hub::employer::JoinedHub, client, home::Home};

/// Join a hub as an employer, to find its members
///
/// Takes the invitation that the hub's operator made for employers. From then on every search and every saved job asks
/// that hub too, and its operator sees what you search for. Without an invitation, lists the hubs that you have joined.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack hub join https://guild.example/join#employer-CODE
  knack hub join guild.example --mail jobs@example.org
  knack hub join
  knack hub join --leave 12D3KooW...")]
pub struct Args {
    /// The invitation
    #[arg(value_name = "LINK|ADDRESS#CODE")]
    invitation: Vec<String>,
    /// Stop asking this hub: its peer id, name or domain
    #[arg(long, value_name = "HUB", conflicts_with = "invitation")]
    leave: Option<String>,
    /// Have the hub e-mail you when its members reply or apply; `none` ends that. In place of an invitation, name a joined hub
    #[arg(long, value_name = "ADDRESS", requires = "invitation")]
    mail: Option<String>,
    /// The language of those e-mails: en or de
    #[arg(long, value_name = "LANGUAGE", default_value = "en", requires = "mail")]
    language: String,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let client = client(home);
        if let Some(hub) = &self.leave {
            let left = client.hub().leave_joined(hub).await?;
            screen.show(&left, || {
                data!("left: {}", label(&left, screen));
                screen.say("a running node may still ask it until you restart it");
            });
        } else if let Some(address) = &self.mail {
            let mut hub = self.invitation.join(" ");
            if hub.contains('#') {
                hub = client.hub().join(&hub).await?.node;
            }
            let joined = client
                .hub()
                .set_joined_mail(&hub, if address == "none" { "" } else { address }, &self.language)
                .await?;
            screen.show(&joined, || data!("{}", label(&joined, screen)));
            if !joined.mail.is_empty() {
                screen.say("next: `knack hub confirm CODE`, with the code from the e-mail");
                screen.say("the hub learns which conversations are yours; replies that do not pass through it cause no e-mail");
            }
        } else if self.invitation.is_empty() {
            let hubs = client.hub().joined().await?;
            screen.show(&hubs, || {
                for hub in &hubs {
                    data!("{}", label(hub, screen));
                }
                if hubs.is_empty() {
                    screen.say("no hub is joined: `knack join LINK` takes an invitation for employers");
                }
            });
        } else {
            let progress = screen.progress("asking the hub");
            let joined = client.hub().join(&self.invitation.join(" ")).await;
            progress.finish_and_clear();
            let joined = joined?;
            screen.show(&joined, || {
                data!("joined: {}", label(&joined, screen));
                screen.say("the hub and its partners see your name, searches and saved jobs; do not pass their members' profiles on");
                screen.say("you recognise the schools that it has confirmed: `knack hub directory`");
                screen.say("next: `knack up`, unless your node runs, then `knack query`");
            });
        }
        Ok(ExitCode::SUCCESS)
    }
}

fn label(hub: &JoinedHub, screen: &Screen) -> String {
    let name = match hub.name.as_str() {
        "" => hub.node.clone(),
        name if screen.verbose => format!("{name} ({})", hub.node),
        name => name.to_owned(),
    };
    match (&hub.mail_ended, hub.mail.as_str()) {
        (Some(address), _) => format!("{name}: it has stopped notifying {address}"),
        (None, "") => name,
        (None, address) if hub.mail_confirmed => format!("{name}: notifies {address}"),
        (None, address) => format!("{name}: a code was sent to {address}"),
    }
}
