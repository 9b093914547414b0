//! `knack log publish`.

use std::{path::PathBuf, process::ExitCode};

use knackmesh_protocol::{
    log::{Proof, SignedCheckpoint, Tree},
    time::Timestamp,
};
use serde::Serialize;

use super::{
    ask, beside,
    cosigners::{Collected, Cosigners},
    credential,
    entries::{Entries, published},
    mismatch, prove, state,
};
use crate::{
    api::{Error, Exit, LogOrder, LogReply, LogState, rfc3339},
    cli::{Client, Outcome, Screen, source, writing::write_copy},
    clock::now,
    home::Home,
};

/// Sign the log with what was issued since, have it cosigned, and write it as files for any web server
///
/// The proof of each new credential is written beside the file that it was issued into. The log grows by 256 entries at least, most of them
/// padding, so that nobody counts what you issue. Publish at a fixed hour, and nobody sees when you do.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  knack log publish --out /var/www/school.example/log")]
pub(super) struct Args {
    /// The folder to write into
    #[arg(long, value_name = "DIR")]
    out: PathBuf,
}

#[derive(Serialize)]
struct Report {
    log: String,
    entries: u64,
    /// Cosigners who signed, of how many, and when there were enough.
    cosigners: usize,
    of: usize,
    #[serde(with = "rfc3339::optional")]
    by: Option<Timestamp>,
    /// Proofs, each beside its credential.
    proofs: Vec<String>,
    /// Credentials that are not where they were written: `knack log proof FILE` writes their proofs.
    moved: usize,
    /// Cosigners who say that they have a copy of all of it.
    copies: Vec<String>,
}

impl Args {
    pub async fn run(self, session: &Client, home: &Home, screen: &Screen) -> Outcome {
        let mut log = state(session, LogOrder::State).await?;
        let cosigners = Cosigners::new(home, &log)?;
        let published = published(&self.out, &cosigners.log)?.map_or(0, |there| there.state().size);
        if published > log.size {
            let message = format!(
                "{}: {published} entries are published, and this home knows of {}",
                self.out.display(),
                log.size
            );
            return Err(Error::new(Exit::Refused, message, LogState::BEHIND));
        }
        let mut entries = Entries::own(session, log.size).await?;
        // Nothing new is signed before enough cosigners said that they know of nothing newer.
        let last = signed(&log)?;
        let old = last.state().size;
        let mut collected = cosigners.ask(&last, old, &entries.tree, screen).await;
        log = cosigned(session, &collected).await?;
        // What an interrupted command signed is finished first.
        if log.pending > 0 || old < log.size || log.proven == log.size {
            log = state(session, LogOrder::Grow).await?;
            entries.read(session, log.size).await?;
            collected = cosigners.ask(&signed(&log)?, old, &entries.tree, screen).await;
            log = cosigned(session, &collected).await?;
        }
        let copies = cosigners.fill_copies(&collected.signed, &entries, screen).await;
        let checkpoint = signed(&log)?;
        let judged = cosigners.policy.judge(&checkpoint.note, now());
        if !judged.is_enough {
            let message = format!(
                "{} of {} cosigners signed the new state, which is too few",
                judged.cosigners, judged.of
            );
            let hint =
                "run the command again once they can be reached; nothing was published, and nothing is lost";
            return Err(Error::new(Exit::Network, message, hint));
        }
        entries.write(&self.out, published, &checkpoint)?;
        let (proofs, moved) = prove_new(session, &log, &checkpoint, &entries.tree).await?;
        state(session, LogOrder::Proven { size: log.size }).await?;
        let report = Report {
            log: checkpoint.state().origin.clone(),
            entries: log.size,
            cosigners: judged.cosigners,
            of: judged.of,
            by: judged.by,
            proofs,
            moved,
            copies,
        };
        screen.show(&report, || {
            data!(
                "{}: {} entries, {} of {} cosigners",
                report.log,
                report.entries,
                report.cosigners,
                report.of
            );
            report.copies.iter().for_each(|name| screen.say(&format!("{name} has a copy")));
            report.proofs.iter().for_each(|proof| screen.say(&format!("wrote {proof}")));
            if report.moved > 0 {
                screen.say(&format!(
                    "{} credentials are not where they were written: `knack log proof FILE` writes a proof",
                    report.moved
                ));
            }
        });
        Ok(ExitCode::SUCCESS)
    }
}

pub(super) fn signed(log: &LogState) -> Result<SignedCheckpoint, Error> {
    SignedCheckpoint::parse(&log.checkpoint).map_err(|_| mismatch())
}

/// Keeps what cosigners signed, unless one of them knows of more than this home.
async fn cosigned(session: &Client, collected: &Collected) -> Result<LogState, Error> {
    if let Some(ahead) = collected.ahead.first() {
        return Err(Error::new(Exit::Refused, ahead, LogState::BEHIND));
    }
    state(session, LogOrder::Cosigned { lines: collected.lines.clone() }).await
}

/// Writes a proof beside each credential that has none. Returns how many are not there any more.
async fn prove_new(
    session: &Client,
    log: &LogState,
    checkpoint: &SignedCheckpoint,
    tree: &Tree,
) -> Result<(Vec<String>, usize), Error> {
    let (mut proofs, mut moved, mut from) = (Vec::new(), 0, Some(log.proven));
    let (checkpoint, key) = (checkpoint.to_string(), log.key.parse().map_err(|_| mismatch())?);
    while let Some(next) = from {
        let LogReply::Openings { openings, next } = ask(session, LogOrder::Openings { from: next }).await?
        else {
            return Err(mismatch());
        };
        for opening in openings {
            // A status list is written anew into the same file, and only the proof of the last one belongs beside it.
            let is_replaced =
                |file: &String| credential(file).is_ok_and(|there| there.id() != opening.credential);
            let file = opening.file.filter(|file| file.is_file()).map(|file| file.display().to_string());
            match file.filter(|file| !is_replaced(file)) {
                Some(file) => {
                    let path = beside(&file);
                    let proof = prove(opening.entry, &opening.salt, &checkpoint, tree)?;
                    // After a recovery one may be there that has an earlier date.
                    let is_earlier = |there: &Proof| {
                        there.index == proof.index
                            && there.checkpoint.state().size < log.size
                            && there.check(opening.credential, &key).is_ok()
                    };
                    if !source::proofs(path.as_ref()).is_ok_and(|there| there.iter().any(is_earlier)) {
                        write_copy(path.as_ref(), proof.to_string().as_bytes())?;
                    }
                    proofs.push(path);
                }
                None => moved += 1,
            }
        }
        from = next;
    }
    // The same status list, exported twice, has two entries.
    proofs.sort_unstable();
    proofs.dedup();
    Ok((proofs, moved))
}
