//! `knack issuer log publish`.

use std::{path::PathBuf, process::ExitCode};

use knackmesh_protocol::text::counted;

use super::observer;
use crate::{Client, Outcome, Screen};

/// Sign a new checkpoint, have witnesses cosign it, and write the log as static files
///
/// The inclusion proof of each new credential is written beside the credential's file. The log grows by at least 256
/// entries, mostly padding, to hide how many credentials you issue. Publish at a fixed hour to hide when you issue
/// them.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  knack issuer log publish --out /var/www/school.example/log")]
pub(super) struct Args {
    /// The folder to write into
    #[arg(long, value_name = "DIR")]
    out: PathBuf,
}

impl Args {
    pub async fn run(self, client: &Client, screen: &Screen) -> Outcome {
        let report = client.tlog().publish(&self.out, observer(screen)).await?;
        screen.show(&report, || {
            data!(
                "{}: {}, {} of {}",
                report.log,
                counted(report.entries, "entry"),
                report.cosigners,
                counted(report.of, "witness")
            );
            report.copies.iter().for_each(|name| screen.say(&format!("{name} has a mirror")));
            report.proofs.iter().for_each(|proof| screen.say(&format!("wrote {proof}")));
            if report.moved > 0 {
                screen.say(&format!(
                    "{} moved since being written: `knack issuer log proof FILE` writes a proof",
                    counted(report.moved, "credential")
                ));
            }
        });
        Ok(ExitCode::SUCCESS)
    }
}
