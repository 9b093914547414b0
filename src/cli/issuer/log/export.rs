//! `knack issuer log export`.

use std::{path::PathBuf, process::ExitCode};

use knackmesh_protocol::{log::VerifierKey, text::counted};

use crate::{Client, Outcome, Screen};

/// Export your mirror of another issuer's log as static files
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Example:\n  knack issuer log export VKEY --out /var/www/chamber.example/copies/school"
)]
pub(super) struct Args {
    /// The log's key
    #[arg(value_name = "VKEY")]
    log: VerifierKey,
    /// The folder to write into
    #[arg(long, value_name = "DIR")]
    out: PathBuf,
}

impl Args {
    pub async fn run(self, client: &Client, screen: &Screen) -> Outcome {
        let report = client.tlog().export(&self.log, &self.out).await?;
        screen.show(&report, || data!("{}: {}", report.log, counted(report.entries, "entry")));
        Ok(ExitCode::SUCCESS)
    }
}
