//! `knack join`.

use std::{ffi::OsString, process::ExitCode};

use clap::FromArgMatches;
use knackmesh_protocol::text::counted;

use super::{Cli, Outcome, Screen, client, commands, named_in, screen::agrees, usage};
use crate::{
    api::Exit,
    client::{admin::JoinReport, invitation::InvitationKind},
    home::Home,
};

/// Join a network, hub, team or survey by its invitation, link or domain
///
/// A node's addresses, a domain or a hub's URL join that network; they are saved, so that your node can rejoin it. A
/// domain lists nodes at `/.well-known/knack` or in its `_dnsaddr` TXT records. A hub's domain is enough where only
/// HTTPS is open, also through `HTTPS_PROXY`. Exits with 6 if no node answers.
///
/// Any other invitation runs the command that is made for it, which has further options. A hub's invitation runs
/// `knack hub use` for a member, and `knack hub join` for an employer. A team's runs `knack team join`, which only
/// reads the contract. A collection code or an issuer's link runs `knack import`. A survey's code runs
/// `knack workforce consent`, and a verifier's link `knack credential present`: for these two you first see what would
/// be sent, and the exit code is 4 unless you agree.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack join example.org
  knack join 'https://guild.example/join#CODE'
  knack join /ip4/203.0.113.7/udp/4001/quic-v1/p2p/12D3KooW...")]
pub struct Args {
    /// What you were given: addresses, a domain, a link or a code
    #[arg(required = true, value_name = "INVITATION")]
    to: Vec<String>,

    /// Agree to a survey or a verifier's request without being asked
    #[arg(long)]
    yes: bool,

    /// The code that the issuer has e-mailed to confirm your address, or the PIN of its link
    #[arg(long, value_name = "PIN")]
    pin: Option<String>,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let (text, pin) = (self.to.join(" "), self.pin.map(|pin| format!("--pin={pin}")));
        let (command, text) = match InvitationKind::of(&text) {
            InvitationKind::Network | InvitationKind::HubSite => return network(&text, home, screen).await,
            InvitationKind::HubMember => (vec!["hub", "use"], &*text),
            InvitationKind::HubEmployer => (vec!["hub", "join"], &*text),
            InvitationKind::Team(invitation) => (vec!["team", "join"], invitation),
            InvitationKind::Collection | InvitationKind::Wallet { is_request: false } => {
                (["import"].into_iter().chain(pin.as_deref()).collect(), &*text)
            }
            InvitationKind::Wallet { is_request: true } => {
                (["credential", "present"].into_iter().chain(self.yes.then_some("--yes")).collect(), &*text)
            }
            InvitationKind::Survey(code) => {
                // Unlike the name of its own command, `join` does not say that skills are sent.
                if !self.yes {
                    run(&["workforce", "consent", "--dry-run"], code, home, screen).await?;
                    if screen.json || !agrees("take part?") {
                        screen.say("nothing was sent: add --yes to take part");
                        return Ok(ExitCode::from(Exit::NoConsent as u8));
                    }
                }
                (vec!["workforce", "consent"], code)
            }
        };
        run(&command, text, home, screen).await
    }
}

/// Runs another command as if it were typed, so with its defaults and warnings.
async fn run(command: &[&str], invitation: &str, home: &Home, screen: &Screen) -> Outcome {
    let line: Vec<OsString> =
        [&["knack"], command, &["--", invitation]].concat().into_iter().map(Into::into).collect();
    let read = named_in(&line).try_get_matches_from(&line).and_then(|found| Cli::from_arg_matches(&found));
    let command = read.map_err(|e| usage(&e.render().to_string()))?.command;
    commands::run(&command.name, &command.matches, || Ok(home.clone()), screen).await
}

async fn network(invitation: &str, home: &Home, screen: &Screen) -> Outcome {
    let progress = screen.progress("dialling");
    let report = client(home).admin().join(invitation).await;
    progress.finish_and_clear();
    let report @ JoinReport { nodes, running, https_only, .. } = report?;
    screen.show(&report, || {
        data!("joined: {}", counted(nodes, "node"));
        if https_only {
            screen
                .detail("only the hub's HTTPS answers here: it searches for you and passes your messages on");
        }
        if report.hub.is_some() && invitation.contains("/join") {
            screen.say(
                "this link has no code, so it does not make you a member; the hub sees what you search for",
            );
        } else if report.hub.is_some() {
            screen.say("the hub sees what you search for");
        }
        if !running {
            screen.say("next: `knack up` runs your node, so that others find you");
        }
    });
    Ok(ExitCode::SUCCESS)
}
