//! `knack log export`.

use std::{path::PathBuf, process::ExitCode};

use knackmesh_protocol::{
    log::{
        SignedCheckpoint, VerifierKey,
        call::{Answer, Call},
    },
    text::shown,
};
use serde::Serialize;

use super::{
    ask,
    entries::{Entries, published},
    mismatch,
};
use crate::{
    api::{Error, Exit, LogOrder, LogReply},
    cli::{Client, Outcome, Screen},
};

/// Write your copy of another's log as files for any web server
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  knack log export VKEY --out /var/www/chamber.example/copies/school")]
pub(super) struct Args {
    /// The log's key
    #[arg(value_name = "VKEY")]
    log: VerifierKey,
    /// The folder to write into
    #[arg(long, value_name = "DIR")]
    out: PathBuf,
}

#[derive(Serialize)]
struct Report {
    log: String,
    entries: u64,
}

impl Args {
    pub async fn run(self, session: &Client, screen: &Screen) -> Outcome {
        let (log, name) = (self.log.to_string(), shown(self.log.name()));
        let LogReply::Checkpoint(Some(state)) = ask(session, LogOrder::Copied { log: log.clone() }).await?
        else {
            let hint = "after `knack log cosign VKEY --copy`, one comes with the log's next publication";
            return Err(Error::new(Exit::Failed, format!("this home has no copy of {name}"), hint));
        };
        let state = SignedCheckpoint::parse(&state).map_err(|_| mismatch())?;
        let (size, mut entries) = (state.state().size, Entries::default());
        while entries.size() < size {
            let call = Call::Entries { log: log.clone(), from: entries.size() };
            match ask(session, LogOrder::Answer(call)).await? {
                LogReply::Answered(Answer::Entries(page)) if !page.0.is_empty() => {
                    entries.extend(&page.0, size)
                }
                _ => return Err(mismatch()),
            }
        }
        let there = published(&self.out, &self.log)?;
        if there.as_ref().is_some_and(|there| !entries.hold(there)) {
            let message = format!("{} has entries that this copy has not", self.out.display());
            return Err(Error::new(Exit::Refused, message, "name another folder"));
        }
        entries.write(&self.out, there.map_or(0, |there| there.state().size), &state)?;
        let report = Report { log: name, entries: size };
        screen.show(&report, || data!("{}: {} entries", report.log, report.entries));
        Ok(ExitCode::SUCCESS)
    }
}
