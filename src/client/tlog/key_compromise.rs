//! Ending a log whose key was stolen, with a notice that its recovery key signs.

use std::path::Path;

use knackmesh_protocol::{
    key::SecretKey,
    log::{
        Disavowal, Hash, Proof, SignedCheckpoint,
        call::{Answer, Call},
    },
    time::Timestamp,
};

use super::{
    Observer, Progress, Tlog,
    entries::Entries,
    witnesses::{Cosigners, why_not},
};
use crate::{
    api::{
        Error, Exit,
        tlog::{DisavowLog, GetCosignedBefore, GetLogState, outcome::DisavowReport},
    },
    clock::now,
    inconsistent,
    wallet::source::File,
    writing::write_new,
};

/// A disavowal that is not signed yet.
pub struct Draft {
    /// What would stand.
    pub report: DisavowReport,
    last: SignedCheckpoint,
    /// The inclusion proof of the first entry, which commits to the recovery key.
    path: Option<Vec<Hash>>,
    cosigners: Cosigners,
}

#[knackmesh_macros::boxed]
impl Tlog<'_> {
    /// Drafts the disavowal of all entries after the checkpoint in the file `last`, or else after the last one cosigned before `since`.
    pub async fn draft_disavowal(
        &self,
        last: Option<&Path>,
        since: Option<Timestamp>,
    ) -> Result<Draft, Error> {
        let log = self.client.call(GetLogState {}).await?;
        let cosigners = Cosigners::new(self.client.home()?, &log)?;
        let last = self.last_state(last, since, &cosigners).await?;
        let entries = Entries::own(self, log.size).await?;
        let judged = cosigners.policy.judge(&last.note, now());
        if last.check(&cosigners.log).is_err() || !judged.is_enough || !entries.hold(&last) {
            let message = "that is not a checkpoint of this home's log that enough witnesses cosigned";
            return Err(Error::new(
                Exit::Refused,
                message,
                "name another; a restored home runs `knack issuer log recover` first",
            ));
        }
        let from = last.state().size;
        let report = DisavowReport {
            log: last.state().origin.clone(),
            from,
            by: judged.by,
            file: None,
            told: Vec::new(),
        };
        Ok(Draft { report, last, path: entries.tree.inclusion(0, from), cosigners })
    }

    /// Signs a draft, writes it into the new file `out`, ends the log and tells its witnesses.
    pub async fn disavow(
        &self,
        draft: Draft,
        recovery_key: &SecretKey,
        out: &Path,
        progress: &Observer<'_>,
    ) -> Result<DisavowReport, Error> {
        let Draft { mut report, last, path, cosigners } = draft;
        let disavowal = Disavowal::sign(recovery_key, last, path.ok_or_else(inconsistent)?);
        disavowal.check(&cosigners.log).map_err(|_| {
            let hint =
                "use the words that `knack issuer log start` printed, and not those of `knack node backup`";
            Error::new(Exit::Refused, format!("these are not the 24 words of {}", report.log), hint)
        })?;
        write_new(out, disavowal.to_string().as_bytes())?;
        self.client.call(DisavowLog(disavowal.to_string())).await?;
        report.file = Some(out.display().to_string());
        for (cosigner, answer) in
            cosigners.call_all(&Call::Tell(vec![format!("{}\n{disavowal}", cosigners.log)])).await
        {
            match answer {
                Ok(Answer::Said { status: 200, .. }) => report.told.push(cosigner.name.clone()),
                other => progress(Progress::Warning(format!(
                    "{} was not notified: {}",
                    cosigner.name,
                    why_not(other)
                ))),
            }
        }
        Ok(report)
    }

    /// The last state that is the owner's.
    async fn last_state(
        &self,
        last: Option<&Path>,
        since: Option<Timestamp>,
        cosigners: &Cosigners,
    ) -> Result<SignedCheckpoint, Error> {
        let name_it = "name your last genuine checkpoint: --last FILE";
        if let Some(file) = last {
            return state_in(file);
        }
        if since.is_some() && cosigners.policy.cosigners().next().is_none() {
            return Err(Error::new(
                Exit::Usage,
                "this log has no witnesses, so its checkpoints have no timestamps",
                name_it,
            ));
        }
        let since = since.unwrap_or(Timestamp::from_unix_ms(u64::MAX));
        match self.client.call(GetCosignedBefore(since)).await? {
            Some(state) => SignedCheckpoint::parse(&state).map_err(|_| inconsistent()),
            _ => Err(Error::new(
                Exit::Refused,
                "this home has no checkpoint that was cosigned by then",
                name_it,
            )),
        }
    }
}

fn state_in(file: &Path) -> Result<SignedCheckpoint, Error> {
    let text = File::read(file)?.signed_lines()?;
    let state = if Proof::is_one(&text) {
        Proof::parse(&text).map(|proof| proof.checkpoint)
    } else {
        SignedCheckpoint::parse(&text)
    };
    state.map_err(|e| {
        Error::new(Exit::Usage, format!("{}: {e}", file.display()), "name a `checkpoint` or a `.tlog-proof`")
    })
}
