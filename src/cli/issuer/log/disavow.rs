//! `knack issuer log disavow`.

use std::{path::PathBuf, process::ExitCode};

use knackmesh_protocol::{text::counted, time::Timestamp};

use super::observer;
use crate::{Client, Outcome, Screen, secret, writing::vacant};

/// Sign a key-compromise notice, which voids the entries after a checkpoint and closes the log
///
/// Requires the 24 words printed by `knack issuer log start`, typed or on stdin. Entries cosigned before the key was
/// stolen stay valid, and later ones are void: by default, all that this home did not publish. Witnesses stop
/// cosigning the log, and nodes gossip the notice. This cannot be undone.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack issuer log disavow --since 2026-03-01 --dry-run
  knack issuer log disavow --since 2026-03-01 --out /var/www/school.example/log/disavowal")]
pub(super) struct Args {
    /// The earliest time of the compromise: a date in UTC, or a timestamp such as 2026-03-01T09:00:00Z
    #[arg(long, value_name = "DATE", value_parser = instant)]
    since: Option<Timestamp>,
    /// Your last genuine checkpoint: a `checkpoint` file that you published, or a proof that you issued
    #[arg(long, value_name = "FILE", conflicts_with = "since")]
    last: Option<PathBuf>,
    /// The file to write, for verifiers without a node
    #[arg(long, value_name = "FILE", required_unless_present = "dry_run")]
    out: Option<PathBuf>,
    /// Show which entries would stay valid, and sign nothing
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
        let outcome = format!(
            "{}: the first {}{by} will stay valid; all later ones are void",
            report.log,
            counted(from, "entry")
        );
        if let Some(out) = self.out.filter(|_| !self.dry_run) {
            vacant(&out)?;
            screen.say(&format!("the 24 words sign this, irreversibly: {outcome}"));
            client.release().await;
            let key = secret::words("knack issuer log start")?;
            report = client.tlog().disavow(draft, &key, &out, &observer(screen)).await?;
        }
        screen.show(&report, || {
            data!("{outcome}");
            let Some(file) = &report.file else { return screen.say("nothing was signed") };
            screen.say(&format!(
                "wrote {file}, and notified {}; your node gossips the notice while it runs", counted(report.told.len(), "witness")));
            screen.say(
                "start another log, and reissue your genuine credentials that were voided: `knack issuer log start NAME --after`",
            );
        });
        Ok(ExitCode::SUCCESS)
    }
}
