//! `knack invite`.

use std::process::ExitCode;

use super::{Outcome, Screen, client};
use crate::{
    api::{Error, Exit},
    home::Home,
    network::Audience,
    qr,
};

/// Print an invitation to your network
///
/// Send it by e-mail or chat: running it in a terminal connects the recipient's node to this one. It contains this
/// node's addresses, and nothing about you.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:\n  knack invite\n  knack invite --qr")]
pub struct Args {
    /// Print it as a QR code as well
    #[arg(long)]
    qr: bool,
}

/// A QR code for a terminal.
pub(super) fn qr_code(text: &str) -> Result<String, Error> {
    qr::terminal(text)
        .ok_or_else(|| Error::new(Exit::Failed, "no QR code: data too long", "send the line without --qr"))
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let report = client(home).admin().invite().await?;
        let code = self.qr.then(|| qr_code(&report.invite)).transpose()?;
        screen.show(&report, || {
            data!("{}", report.invite);
            if let Some(code) = &code {
                data!("{code}");
            }
            match report.audience {
                Audience::Machine => screen.say("this works only on this machine: the node listens on loopback"),
                Audience::LocalNetwork => screen.say(
                    "this works within your local network; for the internet, forward the node's port, or join others first (`knack doctor`)",
                ),
                Audience::Relayed => screen.say("this goes through a relay, since your node is behind a router"),
                Audience::Internet => {}
            }
        });
        Ok(ExitCode::SUCCESS)
    }
}
