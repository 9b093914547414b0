//! `knack invite`.

use std::process::ExitCode;

use qrcode::{QrCode, render::unicode::Dense1x2};
use serde::Serialize;

use super::{Outcome, Screen, client, mismatch};
use crate::{
    api::{Error, Exit, Reply, Request},
    home::Home,
    network::Audience,
};

/// Print a line by which somebody else joins your network
///
/// Send it by mail or message: whoever runs it in a terminal is connected with this node. It says where this node is, and nothing about you.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:\n  knack invite\n  knack invite --qr")]
pub struct Args {
    /// Print it as a QR code as well
    #[arg(long)]
    qr: bool,
}

#[derive(Serialize)]
struct Report {
    /// What the other person runs.
    invite: String,
    addresses: Vec<String>,
    /// For whom it works: `machine`, `local_network` or `internet`.
    works_for: &'static str,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let Reply::Condition(condition) = client(home).request(Request::Condition).await? else {
            return Err(mismatch());
        };
        let Some(network) = condition.network else {
            return Err(Error::new(
                Exit::Failed,
                "no node runs for this home, so there is nobody to be joined",
                "start one with `knack up`, and run this beside it",
            ));
        };
        let Some((reach, addresses)) = network.invitation() else {
            return Err(Error::new(
                Exit::Network,
                "this node has no address that others could dial",
                "name addresses with `listen` in config.toml; `knack doctor` says more",
            ));
        };
        let works_for = match reach {
            Audience::Machine => "machine",
            Audience::LocalNetwork => "local_network",
            Audience::Relayed | Audience::Internet => "internet",
        };
        let report = Report { invite: format!("knack join {}", addresses.join(" ")), addresses, works_for };
        let code = match self.qr {
            true => Some(QrCode::new(&report.invite).map_err(|e| {
                Error::new(Exit::Failed, format!("no QR code: {e}"), "send the line without --qr")
            })?),
            false => None,
        };
        screen.show(&report, || {
            data!("{}", report.invite);
            if let Some(code) = &code {
                // Terminals are dark more often than not: light modules are drawn.
                let light = (Dense1x2::Light, Dense1x2::Dark);
                data!("{}", code.render::<Dense1x2>().dark_color(light.1).light_color(light.0).build());
            }
            match reach {
                Audience::Machine => screen.say("this works on this machine alone: the node listens on loopback"),
                Audience::LocalNetwork => screen.say(
                    "this works within your local network; for the internet, forward the node's port, or join others first (`knack doctor`)",
                ),
                Audience::Relayed => screen.say("this leads through a relay, since your node is behind a router"),
                Audience::Internet => {}
            }
        });
        Ok(ExitCode::SUCCESS)
    }
}
