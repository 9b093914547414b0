//! Recovering the entries that a restored home lacks.

use std::{fs, path::Path};

use knackmesh_protocol::{
    limits::{LOG_COPY_ENTRIES_MAX, LOG_PAGE},
    log::{
        SignedCheckpoint,
        call::{Answer, Call},
        tiles,
    },
    text::counted,
};

use super::{
    Observer, Progress, RecoverReport, Tlog,
    entries::{Entries, published},
    witnesses::{Cosigner, Cosigners, why_not},
};
use crate::{
    api::{
        Error, Exit,
        tlog::{GetLogState, RecoverLog},
    },
    inconsistent,
};

/// Who may have the entries.
enum Source<'a> {
    Folder(&'a Path),
    Copy(&'a Cosigner),
}

const OR_END: &str = "name the folder in which the log is published with --from DIR, or close this log and start another: \
                      `knack issuer log start NAME --after`. Existing proofs stay valid";

#[knackmesh_macros::boxed]
impl Tlog<'_> {
    /// Fetches the entries that a restored home lacks: from the `folder` in which the log is published, or from a witness's mirror.
    ///
    /// # Errors
    /// When nobody has the entries, or the newest checkpoint contradicts this home.
    pub async fn recover(
        &self,
        folder: Option<&Path>,
        progress: impl Fn(Progress) + Sync,
    ) -> Result<RecoverReport, Error> {
        let progress = &progress;
        let log = self.client.call(GetLogState {}).await?;
        let cosigners = Cosigners::new(self.client.home()?, &log)?;
        let (newest, sources) = look(folder, &cosigners, progress).await?;
        let size = newest.state().size;
        let own = Entries::own(self, log.size).await?;
        let entries =
            if size > log.size { fetch(&own, &newest, &sources, &cosigners, progress).await? } else { own };
        if !entries.hold(&newest) {
            let message = format!(
                "the log signed a checkpoint of {} that contradicts this home: this is a split view",
                counted(size, "entry")
            );
            return Err(Error::new(
                Exit::Refused,
                message,
                "close it and start another: `knack issuer log start NAME --after`",
            ));
        }
        // With nothing lacking, an empty piece tells a restored home that it has the newest state.
        for from in (log.size..=size).step_by(LOG_PAGE) {
            let piece = entries.piece(from).ok_or_else(inconsistent)?;
            self.client.call(RecoverLog { state: newest.to_string(), piece }).await?;
        }
        Ok(RecoverReport {
            log: newest.state().origin.clone(),
            entries: entries.size(),
            recovered: entries.size() - log.size,
        })
    }
}

/// The newest state that anybody can show, and who has entries.
async fn look<'a>(
    folder: Option<&'a Path>,
    cosigners: &'a Cosigners,
    progress: &Observer<'_>,
) -> Result<(SignedCheckpoint, Vec<Source<'a>>), Error> {
    let (mut states, mut sources) = (Vec::new(), Vec::new());
    for (cosigner, answer) in cosigners.call_all(&Call::Held(cosigners.log.to_string())).await {
        match answer {
            Ok(Answer::Held { state, copied }) => {
                let state = state.and_then(|state| SignedCheckpoint::parse(&state).ok());
                if let Some(mut state) = state.filter(|state| state.check(&cosigners.log).is_ok()) {
                    state.note = state.note.only(&cosigners.log);
                    states.push(state);
                }
                sources.extend(copied.map(|_| Source::Copy(cosigner)));
            }
            other => progress(Progress::Warning(format!(
                "{} did not report its checkpoint: {}",
                cosigner.name,
                why_not(other)
            ))),
        }
    }
    if let Some(folder) = folder {
        let missing =
            || Error::new(Exit::Usage, format!("no log is published in {}", folder.display()), OR_END);
        // Of equals the last one counts, and this one has the times of its cosigners.
        states.push(published(folder, &cosigners.log)?.ok_or_else(missing)?);
        sources.insert(0, Source::Folder(folder));
    }
    let newest = states.into_iter().max_by_key(|state| state.state().size);
    let nobody = || Error::new(Exit::Network, "no witness returned a checkpoint of the log", OR_END);
    Ok((newest.ok_or_else(nobody)?, sources))
}

/// All entries of `state`: the own ones, and the rest from the first source whose entries lead to it.
async fn fetch(
    own: &Entries,
    state: &SignedCheckpoint,
    sources: &[Source<'_>],
    cosigners: &Cosigners,
    progress: &Observer<'_>,
) -> Result<Entries, Error> {
    let size = state.state().size;
    if size > LOG_COPY_ENTRIES_MAX {
        let message = format!("the log has {size} entries, and at most {LOG_COPY_ENTRIES_MAX} are recovered");
        return Err(Error::new(
            Exit::Refused,
            message,
            "close it and start another: `knack issuer log start NAME --after`",
        ));
    }
    for source in sources {
        let mut entries = own.clone();
        let (name, read) = match source {
            Source::Folder(folder) => (folder.display().to_string(), read_folder(&mut entries, size, folder)),
            Source::Copy(at) => (at.name.clone(), read_copy(&mut entries, size, at, cosigners).await),
        };
        match read {
            Ok(()) if entries.hold(state) => return Ok(entries),
            Ok(()) => progress(Progress::Warning(format!(
                "{name}: its entries do not extend this home's log to the signed checkpoint"
            ))),
            Err(why) => progress(Progress::Warning(format!("{name}: {why}"))),
        }
    }
    let message = format!(
        "the log has {}, this home has {}, and no source supplied the rest",
        counted(size, "entry"),
        own.size()
    );
    Err(Error::new(Exit::Refused, message, OR_END))
}

fn read_folder(entries: &mut Entries, size: u64, folder: &Path) -> Result<(), String> {
    for path in tiles::entry_paths(size).skip((entries.size() / tiles::WIDTH) as usize) {
        let bytes = fs::read(folder.join(&path)).map_err(|e| format!("{path}: {e}"))?;
        let bundle = tiles::read_entries(&bytes).ok_or_else(|| format!("{path} is damaged"))?;
        entries.extend(bundle.get((entries.size() % tiles::WIDTH) as usize..).unwrap_or_default(), size);
    }
    Ok(())
}

async fn read_copy(
    entries: &mut Entries,
    size: u64,
    at: &Cosigner,
    cosigners: &Cosigners,
) -> Result<(), String> {
    while entries.size() < size {
        let call = Call::Entries { log: cosigners.log.to_string(), from: entries.size() };
        let page = match cosigners.call(at, call).await {
            Ok(Answer::Entries(page)) => page.0,
            other => return Err(why_not(other)),
        };
        entries.extend(&page, size);
        if page.len() < LOG_PAGE && entries.size() < size {
            return Err(format!("its mirror has no entry {}", entries.size()));
        }
    }
    Ok(())
}
