//! `knack issuer log disavow`.

use std::{path::PathBuf, process::ExitCode};

use knackmesh_protocol::time::Timestamp;

use super::observer;
use crate::cli::{Client, Outcome, Screen, secret, writing::vacant};

/// After a theft: say from which entry on the log is not yours, and end it
///
/// It takes the 24 words that `knack issuer log start` printed, typed or on stdin. What was cosigned before the theft stands, and later entries
/// fall: by default all that this home did not publish. Witnesses stop cosigning the log, and nodes pass the word on. It cannot be taken back.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack issuer log disavow --since 2026-03-01 --dry-run
  knack issuer log disavow --since 2026-03-01 --out /var/www/school.example/log/disavowal")]
pub(super) struct Args {
    /// Since when the thief may have signed: a day in UTC, or an instant such as 2026-03-01T09:00:00Z
    #[arg(long, value_name = "DATE", value_parser = instant)]
    since: Option<Timestamp>,
    /// The last state that is yours: a `checkpoint` that you published, or a proof that you gave out
    #[arg(long, value_name = "FILE", conflicts_with = "since")]
    last: Option<PathBuf>,
    /// The file to write, for verifiers without a node
    #[arg(long, value_name = "FILE", required_unless_present = "dry_run")]
    out: Option<PathBuf>,
    /// Say what would stand, and sign nothing
    #[arg(long)]
    dry_run: bool,
}

fn instant(text: &str) -> Result<Timestamp, &'static str> {
    let read = text.parse().or_else(|_| format!("{text}T00:00:00Z").parse());
    read.map_err(|_| "write 2026-03-01, or 2026-03-01T09:00:00Z")
}

impl Args {
    pub async fn run(self, client: &Client, screen: &Screen) -> Outcome {
        let draft = client.tlog().draft_disavowal(self.last.as_deref(), self.since).await?;
        let mut report = draft.report.clone();
        let from = report.from;
        let by =
            report.by.map(|by| format!(", cosigned by {},", by.to_rfc3339_seconds())).unwrap_or_default();
        let outcome = format!("{}: the first {from} entries{by} stand; all later ones fall", report.log);
        if let Some(out) = self.out.filter(|_| !self.dry_run) {
            vacant(&out)?;
            screen.say(&format!("the 24 words sign this, for good: {outcome}"));
            client.release().await;
            let key = secret::words("knack issuer log start")?;
            report = client.tlog().disavow(draft, &key, &out, &observer(screen)).await?;
        }
        screen.show(&report, || {
            data!("{outcome}");
            let Some(file) = &report.file else { return screen.say("nothing was signed") };
            screen.say(&format!(
                "wrote {file}, and told {} cosigners; your node tells others while it runs",
                report.told.len()
            ));
            screen.say(
                "begin another log, and issue again what fell and was yours: `knack issuer log start NAME --after`",
            );
        });
        Ok(ExitCode::SUCCESS)
    }
}
