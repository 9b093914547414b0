//! `knack log disavow`.

use std::{
    path::{Path, PathBuf},
    process::ExitCode,
};

use knackmesh_protocol::{
    log::{
        Disavowal, Proof, SignedCheckpoint,
        call::{Answer, Call},
    },
    time::Timestamp,
};
use serde::Serialize;

use super::{
    ask,
    cosigners::{Cosigners, why_not},
    entries::Entries,
    mismatch, state,
};
use crate::{
    api::{Error, Exit, LogOrder, LogReply, rfc3339},
    cli::{
        Client, Outcome, Screen, secret, source,
        writing::{vacant, write_new},
    },
    clock::now,
    home::Home,
};

/// After a theft: say from which entry on the log is not yours, and end it
///
/// It takes the 24 words that `knack log start` printed, typed or on stdin. What was cosigned before the theft stands, and later entries
/// fall: by default all that this home did not publish. Cosigners sign the log no more, and nodes pass the word on. It cannot be taken back.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack log disavow --since 2026-03-01 --dry-run
  knack log disavow --since 2026-03-01 --out /var/www/school.example/log/disavowal")]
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

#[derive(Serialize)]
struct Report {
    log: String,
    /// The first entry that falls.
    from: u64,
    /// When those before it were cosigned.
    #[serde(with = "rfc3339::optional")]
    by: Option<Timestamp>,
    /// Null when nothing was signed.
    file: Option<String>,
    /// Cosigners who were told.
    told: Vec<String>,
}

impl Args {
    pub async fn run(self, session: &Client, home: &Home, screen: &Screen) -> Outcome {
        let log = state(session, LogOrder::State).await?;
        let cosigners = Cosigners::new(home, &log)?;
        let last = self.last_state(session, &cosigners).await?;
        let entries = Entries::own(session, log.size).await?;
        let judged = cosigners.policy.judge(&last.note, now());
        if last.check(&cosigners.log).is_err() || !judged.is_enough || !entries.hold(&last) {
            let message = "that is no state of this home's log that enough cosigners signed";
            return Err(Error::new(
                Exit::Refused,
                message,
                "name another; a restored home runs `knack log recover` first",
            ));
        }
        let from = last.state().size;
        let mut report =
            Report { log: last.state().origin.clone(), from, by: judged.by, file: None, told: Vec::new() };
        let by =
            report.by.map(|by| format!(", cosigned by {},", by.to_rfc3339_seconds())).unwrap_or_default();
        let outcome = format!("{}: the first {from} entries{by} stand; all later ones fall", report.log);
        if let Some(out) = self.out.filter(|_| !self.dry_run) {
            vacant(&out)?;
            screen.say(&format!("the 24 words sign this, for good: {outcome}"));
            let path = entries.tree.inclusion(0, from).ok_or_else(mismatch)?;
            let disavowal = Disavowal::sign(&secret::words("knack log start")?, last, path);
            disavowal.check(&cosigners.log).map_err(|_| {
                let hint = "take those that `knack log start` printed, and not those of `knack backup`";
                Error::new(Exit::Refused, format!("these are not the 24 words of {}", report.log), hint)
            })?;
            write_new(&out, disavowal.to_string().as_bytes())?;
            ask(session, LogOrder::Disavow(disavowal.to_string())).await?;
            report.file = Some(out.display().to_string());
            for (cosigner, answer) in
                cosigners.call_all(&Call::Tell(vec![format!("{}\n{disavowal}", log.key)])).await
            {
                match answer {
                    Ok(Answer::Said { status: 200, .. }) => report.told.push(cosigner.name.clone()),
                    other => screen.say(&format!("{} was not told: {}", cosigner.name, why_not(other))),
                }
            }
        }
        screen.show(&report, || {
            data!("{outcome}");
            let Some(file) = &report.file else { return screen.say("nothing was signed") };
            screen.say(&format!(
                "wrote {file}, and told {} cosigners; your node tells others while it runs",
                report.told.len()
            ));
            screen.say(
                "begin another log, and issue again what fell and was yours: `knack log start NAME --after`",
            );
        });
        Ok(ExitCode::SUCCESS)
    }

    /// The last state that is the owner's.
    async fn last_state(&self, session: &Client, cosigners: &Cosigners) -> Result<SignedCheckpoint, Error> {
        let name_it = "name the last state that is yours: --last FILE";
        if let Some(file) = &self.last {
            return state_in(file);
        }
        if self.since.is_some() && cosigners.policy.cosigners().next().is_none() {
            return Err(Error::new(
                Exit::Usage,
                "nobody cosigns this log, so its states have no dates",
                name_it,
            ));
        }
        let since = self.since.unwrap_or(Timestamp::from_unix_ms(u64::MAX));
        match ask(session, LogOrder::CosignedBefore(since)).await? {
            LogReply::Checkpoint(Some(state)) => SignedCheckpoint::parse(&state).map_err(|_| mismatch()),
            _ => Err(Error::new(Exit::Refused, "this home has no state that was cosigned by then", name_it)),
        }
    }
}

fn state_in(file: &Path) -> Result<SignedCheckpoint, Error> {
    let text = source::signed_lines(file)?;
    let state = if Proof::is_one(&text) {
        Proof::parse(&text).map(|proof| proof.checkpoint)
    } else {
        SignedCheckpoint::parse(&text)
    };
    state.map_err(|e| {
        Error::new(Exit::Usage, format!("{}: {e}", file.display()), "name a `checkpoint` or a `.tlog-proof`")
    })
}
