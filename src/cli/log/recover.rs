//! `knack log recover`.

use std::{
    fs,
    path::{Path, PathBuf},
    process::ExitCode,
};

use knackmesh_protocol::{
    limits::{LOG_COPY_ENTRIES_MAX, LOG_PAGE},
    log::{
        SignedCheckpoint,
        call::{Answer, Call},
        tiles,
    },
};
use serde::Serialize;

use super::{
    ask,
    cosigners::{Cosigner, Cosigners, why_not},
    entries::{Entries, published},
    mismatch, state,
};
use crate::{
    api::{Error, Exit, LogOrder},
    cli::{Client, Outcome, Screen},
    home::Home,
};

/// Fetch the entries that a restored home lacks, so that its log goes on
///
/// They come from a cosigner that keeps a copy, or from the folder in which the log is published. They count only when they lead to the
/// newest state that the log signed. To whom you issued since the backup stays lost; the proofs that holders have stay good.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Examples:\n  knack log recover\n  knack log recover --from /var/www/school.example/log"
)]
pub(super) struct Args {
    /// The folder that `knack log publish` wrote last
    #[arg(long, value_name = "DIR")]
    from: Option<PathBuf>,
}

#[derive(Serialize)]
struct Report {
    log: String,
    entries: u64,
    /// How many of them this home lacked.
    recovered: u64,
}

/// Who may have the entries.
enum Source<'a> {
    Folder(&'a Path),
    Copy(&'a Cosigner),
}

const OR_END: &str = "name the folder in which the log is published with --from DIR, or end this log and begin another: \
                      `knack log start NAME --after`. Proofs that were given out stay good";

impl Args {
    pub async fn run(self, session: &Client, home: &Home, screen: &Screen) -> Outcome {
        let log = state(session, LogOrder::State).await?;
        let cosigners = Cosigners::new(home, &log)?;
        let (newest, sources) = self.look(&cosigners, screen).await?;
        let size = newest.state().size;
        let own = Entries::own(session, log.size).await?;
        let entries =
            if size > log.size { fetch(&own, &newest, &sources, &cosigners, screen).await? } else { own };
        if !entries.hold(&newest) {
            let message = format!(
                "the log signed a state of {size} entries that contradicts this home: it has two histories"
            );
            return Err(Error::new(
                Exit::Refused,
                message,
                "end it and begin another: `knack log start NAME --after`",
            ));
        }
        // With nothing lacking, an empty piece tells a restored home that it has the newest state.
        for from in (log.size..=size).step_by(LOG_PAGE) {
            let piece = entries.piece(from).ok_or_else(mismatch)?;
            ask(session, LogOrder::Recover { state: newest.to_string(), piece }).await?;
        }
        let report = Report {
            log: newest.state().origin.clone(),
            entries: entries.size(),
            recovered: entries.size() - log.size,
        };
        screen.show(&report, || {
            data!("{}: {} entries, {} of them recovered", report.log, report.entries, report.recovered);
            screen.say("go on with `knack log publish`, from this home alone");
        });
        Ok(ExitCode::SUCCESS)
    }

    /// The newest state that anybody can show, and who has entries.
    async fn look<'a>(
        &'a self,
        cosigners: &'a Cosigners,
        screen: &Screen,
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
                other => {
                    screen.say(&format!("{} did not say what it holds: {}", cosigner.name, why_not(other)))
                }
            }
        }
        if let Some(folder) = &self.from {
            let missing =
                || Error::new(Exit::Usage, format!("no log is published in {}", folder.display()), OR_END);
            // Of equals the last one counts, and this one has the times of its cosigners.
            states.push(published(folder, &cosigners.log)?.ok_or_else(missing)?);
            sources.insert(0, Source::Folder(folder));
        }
        let newest = states.into_iter().max_by_key(|state| state.state().size);
        let nobody = || Error::new(Exit::Network, "no cosigner has shown a state of the log", OR_END);
        Ok((newest.ok_or_else(nobody)?, sources))
    }
}

/// All entries of `state`: the own ones, and the rest from the first source whose entries lead to it.
async fn fetch(
    own: &Entries,
    state: &SignedCheckpoint,
    sources: &[Source<'_>],
    cosigners: &Cosigners,
    screen: &Screen,
) -> Result<Entries, Error> {
    let size = state.state().size;
    if size > LOG_COPY_ENTRIES_MAX {
        let message = format!("the log has {size} entries, and at most {LOG_COPY_ENTRIES_MAX} are recovered");
        return Err(Error::new(
            Exit::Refused,
            message,
            "end it and begin another: `knack log start NAME --after`",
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
            Ok(()) => {
                screen.say(&format!("{name}: its entries do not lead from this home's to the signed state"))
            }
            Err(why) => screen.say(&format!("{name}: {why}")),
        }
    }
    let message =
        format!("the log has {size} entries, this home has {}, and nobody gave the rest", own.size());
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
            return Err(format!("its copy has no entry {}", entries.size()));
        }
    }
    Ok(())
}
