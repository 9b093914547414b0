//! `knack issuer log recover`.

use std::{path::PathBuf, process::ExitCode};

use knackmesh_protocol::text::counted;

use super::observer;
use crate::{Client, Outcome, Screen};

/// Fetch the entries that a restored home lacks, so that its log can continue
///
/// Entries come from a witness's mirror, or from the folder in which the log is published. They are accepted only if
/// they match the log's newest signed checkpoint. The recipients of credentials issued since the backup cannot be
/// recovered; holders' proofs stay valid.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Examples:\n  knack issuer log recover\n  knack issuer log recover --from /var/www/school.example/log"
)]
pub(super) struct Args {
    /// The folder that `knack issuer log publish` wrote last
    #[arg(long, value_name = "DIR")]
    from: Option<PathBuf>,
}

impl Args {
    pub async fn run(self, client: &Client, screen: &Screen) -> Outcome {
        let report = client.tlog().recover(self.from.as_deref(), observer(screen)).await?;
        screen.show(&report, || {
            data!(
                "{}: {}, {} of them recovered",
                report.log,
                counted(report.entries, "entry"),
                report.recovered
            );
            screen.say("continue with `knack issuer log publish`, from this home only");
        });
        Ok(ExitCode::SUCCESS)
    }
}
