//! `knack join`.

use std::process::ExitCode;

use knackmesh_protocol::text::counted;

use super::{Outcome, Screen, client};
use crate::{
    client::{admin::JoinReport, hub::Hubs},
    home::Home,
};

/// Join a network by a friend's invitation or a domain
///
/// Takes an invitation printed by `knack invite`, a hub's invitation for employers, or a domain that lists nodes at
/// `/.well-known/knack` or in its `_dnsaddr` TXT records. It is saved in the settings, so that the node can rejoin the
/// network. A hub's domain is enough where only HTTPS is open, also through `HTTPS_PROXY`. Exits with 6 if no
/// node answers.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack join /ip4/203.0.113.7/udp/4001/quic-v1/p2p/12D3KooW...
  knack join example.org")]
pub struct Args {
    /// Addresses of a node, or a domain
    #[arg(required = true, value_name = "ADDRESS|DOMAIN")]
    to: Vec<String>,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let progress = screen.progress("dialling");
        let (session, invitation) = (client(home), self.to.join(" "));
        if Hubs::is_for_employers(&invitation) {
            let joined = session.hub().join(&invitation).await;
            progress.finish_and_clear();
            let joined = joined?;
            screen.show(&joined, || data!("joined the hub as an employer: your searches ask it too"));
            return Ok(ExitCode::SUCCESS);
        }
        let report = session.admin().join(&invitation).await;
        progress.finish_and_clear();
        let report @ JoinReport { nodes, running, https_only, .. } = report?;
        screen.show(&report, || {
            data!("joined: {}", counted(nodes, "node"));
            if https_only {
                screen.say(
                    "only the hub's HTTPS answers here: the hub searches for you and passes your messages on",
                );
            }
            if report.hub.is_some() {
                screen.say("the hub sees what you search for");
            }
            if !running {
                screen.say("next: `knack up` runs your node, so that others find you");
            }
        });
        Ok(ExitCode::SUCCESS)
    }
}
