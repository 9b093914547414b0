//! Publishing the log: a new checkpoint, its cosignatures, its tiles, and the proofs of new credentials.

use std::path::Path;

use knackmesh_protocol::{
    log::{Proof, SignedCheckpoint, Tree},
    text::counted,
};

use super::{
    Progress, PublishReport, Tlog,
    entries::{Entries, published},
    proofs::{credential, prove},
    signed,
    witnesses::{Collected, Cosigners},
};
use crate::{
    api::{
        Error, Exit, LogState,
        tlog::{GetLogState, GrowLog, ListOpenings, NoteProven, TakeCosignatures},
    },
    clock::now,
    inconsistent,
    wallet::source::{File, proof_beside},
    writing::write_copy,
};

#[knackmesh_macros::boxed]
impl Tlog<'_> {
    /// Signs a checkpoint with what was issued since the last one, has it cosigned, and writes the log into the folder `out` for any
    /// web server. The proof of each new credential is written beside the file that it was issued into.
    ///
    /// # Errors
    /// When the home has no log, the folder or a witness knows of more entries than the home, or too few witnesses sign.
    pub async fn publish(
        &self,
        out: impl AsRef<Path>,
        progress: impl Fn(Progress) + Sync,
    ) -> Result<PublishReport, Error> {
        let (out, progress) = (out.as_ref(), &progress);
        let mut log = self.client.call(GetLogState {}).await?;
        let cosigners = Cosigners::new(self.client.home()?, &log)?;
        let published = published(out, &cosigners.log)?.map_or(0, |there| there.state().size);
        if published > log.size {
            let message = format!(
                "{}: the published log has {}, and this home knows of {}",
                out.display(),
                counted(published, "entry"),
                log.size
            );
            return Err(Error::new(Exit::Refused, message, LogState::BEHIND));
        }
        let mut entries = Entries::own(self, log.size).await?;
        // Nothing new is signed before enough cosigners said that they know of nothing newer.
        let last = signed(&log)?;
        let old = last.state().size;
        let mut collected = cosigners.ask(&last, old, &entries.tree, progress).await;
        log = cosigned(self, &collected).await?;
        // What an interrupted command signed is finished first.
        if log.pending > 0 || old < log.size || log.proven == log.size {
            log = self.client.call(GrowLog {}).await?;
            entries.read(self, log.size).await?;
            collected = cosigners.ask(&signed(&log)?, old, &entries.tree, progress).await;
            log = cosigned(self, &collected).await?;
        }
        let copies = cosigners.fill_copies(&collected.signed, &entries, progress).await;
        let checkpoint = signed(&log)?;
        let judged = cosigners.policy.judge(&checkpoint.note, now());
        if !judged.is_enough {
            let message = format!(
                "{} of {} cosigned the new checkpoint, which is too few",
                judged.cosigners,
                counted(judged.of, "witness")
            );
            let hint =
                "run the command again once they can be reached; nothing was published, and nothing is lost";
            return Err(Error::new(Exit::Network, message, hint));
        }
        entries.write(out, published, &checkpoint)?;
        let (proofs, moved) = prove_new(self, &log, &checkpoint, &entries.tree).await?;
        self.client.call(NoteProven { size: log.size }).await?;
        Ok(PublishReport {
            log: checkpoint.state().origin.clone(),
            entries: log.size,
            cosigners: judged.cosigners,
            of: judged.of,
            by: judged.by,
            proofs,
            moved,
            copies,
        })
    }
}

/// Keeps what cosigners signed, unless one of them knows of more than this home.
async fn cosigned(tlog: &Tlog<'_>, collected: &Collected) -> Result<LogState, Error> {
    if let Some(ahead) = collected.ahead.first() {
        return Err(Error::new(Exit::Refused, ahead, LogState::BEHIND));
    }
    tlog.client.call(TakeCosignatures { lines: collected.lines.clone() }).await
}

/// Writes a proof beside each credential that has none. Returns how many are not there any more.
async fn prove_new(
    tlog: &Tlog<'_>,
    log: &LogState,
    checkpoint: &SignedCheckpoint,
    tree: &Tree,
) -> Result<(Vec<String>, usize), Error> {
    let (mut proofs, mut moved, mut from) = (Vec::new(), 0, Some(log.proven));
    let (checkpoint, key) = (checkpoint.to_string(), log.key.parse().map_err(|_| inconsistent())?);
    while let Some(next) = from {
        let (openings, next) = tlog.client.call(ListOpenings { from: next }).await?;
        for opening in openings {
            // A status list is written anew into the same file, and only the proof of the last one belongs beside it.
            let is_replaced =
                |file: &String| credential(file).is_ok_and(|there| there.id() != opening.credential);
            let file = opening.file.filter(|file| file.is_file()).map(|file| file.display().to_string());
            match file.filter(|file| !is_replaced(file)) {
                Some(file) => {
                    let path = proof_beside(&file);
                    let proof = prove(opening.entry, &opening.salt, &checkpoint, tree)?;
                    // After a recovery one may be there that has an earlier date.
                    let is_earlier = |there: &Proof| {
                        there.index == proof.index
                            && there.checkpoint.state().size < log.size
                            && there.check(opening.credential, &key).is_ok()
                    };
                    if !File::read(&path)
                        .and_then(|file| file.proofs())
                        .is_ok_and(|there| there.iter().any(is_earlier))
                    {
                        write_copy(&path, proof.to_string().as_bytes())?;
                    }
                    proofs.push(path.display().to_string());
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
