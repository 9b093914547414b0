//! `knack import`.

mod claims;

use std::{
    path::{Path, PathBuf},
    process::ExitCode,
};

use knackmesh_protocol::{
    credential::{
        Credential,
        cv::{self, CvFormat},
        import::{Form, Opened},
    },
    limits::STATUS_AGE_DEFAULT_MS,
    text::shown,
};
use serde::Serialize;

use self::claims::{Claims, command};
use super::{
    Client, Outcome, Screen, client,
    log::beside,
    mismatch,
    screen::{BAD, GOOD, WEAK, print_checks, short},
    skills::language_note,
    source,
};
use crate::{
    api::{Error, Exit, ImportOrder, ImportedRow, LogOrder, ProfileOrder, Reply, Request},
    clock::now,
    fetch::Fetcher,
    files::{
        Found,
        pieces::{Piece, Unread, pieces},
    },
    home::Home,
    taxonomies,
    verify::{Asker, Logs, Question},
};

/// Take in credentials and badges about you
///
/// What is authentic and about your DID is kept, each credential of a bundle by itself; nothing is published by importing.
/// Nobody is asked, unless you say --fetch. A badge that is bound to an e-mail address, which you name by --email, or to
/// nobody, is kept with its label and backs no claim. Of a curriculum vitae only occupations, licences and skills are taken, and only once you confirm them.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack import ~/Downloads/*.json
  knack import badge.png --fetch --email ada@example.org
  knack import badges.zip
  knack import resume.pdf --claim-all")]
pub struct Args {
    /// Credentials and badges of every form, alone, in lists, in a wallet's backup or in a zip; curricula as JSON Resume, Europass,
    /// LinkedIn's export, PDF, .docx, .odt or text
    #[arg(value_name = "FILE", required = true)]
    files: Vec<PathBuf>,

    /// Ask issuers for what a verification needs; they learn that somebody verifies
    #[arg(long)]
    fetch: bool,

    /// An address of yours, to be compared with that of a badge; it is not kept
    #[arg(long, value_name = "ADDRESS", value_parser = address)]
    email: Option<String>,

    /// Take the skills that a curriculum vitae claims into your profile, as your own word
    #[arg(long)]
    claim_all: bool,

    /// Show every skill found in a CV, not only the best 12
    #[arg(long)]
    all: bool,
}

fn address(text: &str) -> Result<String, String> {
    let is_one = text.split_once('@').is_some_and(|(name, host)| !name.is_empty() && !host.is_empty());
    is_one.then(|| text.to_owned()).ok_or_else(|| "an address has the form NAME@HOST".to_owned())
}

/// What became of a file, or of a credential in it.
#[derive(Serialize)]
#[serde(rename_all = "snake_case")]
enum Row {
    /// A credential or a badge is kept.
    Imported(Box<Imported>),
    /// A curriculum vitae claims skills.
    Claims(Claims),
    /// Nothing is kept.
    Refused { file: String, reason: Error },
}

#[derive(Serialize)]
struct Imported {
    file: String,
    #[serde(flatten)]
    row: ImportedRow,
    /// What the file held and is not kept.
    dropped: Vec<String>,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let fetcher = if self.fetch { Some(source::fetcher(Some(home), false)?) } else { None };
        // The home is opened once for all of them.
        let (session, mut rows) = (client(home), Vec::new());
        let (logs, files) = self.logs()?;
        let bar = screen.counter("importing", files.len());
        for path in files {
            let file = path.display().to_string();
            let Found { parts, passed_over } = match source::open_file(path) {
                Ok(found) => found,
                Err(reason) => {
                    rows.push(Row::Refused { file, reason });
                    bar.inc(1);
                    continue;
                }
            };
            for part in parts {
                let name = part.name(&file);
                match part.opened {
                    Ok(opened) => {
                        rows.extend(
                            self.opened(&name, opened, (fetcher.as_ref(), &logs), &session, screen).await,
                        );
                    }
                    Err(e) => rows.push(Row::Refused { reason: source::refusal(&name, &e), file: name }),
                }
            }
            if !passed_over.is_empty() {
                screen.say(&format!("{}: passed over: {}", path.display(), passed_over.join(", ")));
            }
            bar.inc(1);
        }
        bar.finish_and_clear();
        let worst = rows.iter().filter_map(|row| match row {
            Row::Refused { reason, .. } => Some(reason.exit as u8),
            Row::Imported(_) | Row::Claims(_) => None,
        });
        let worst = worst.max();
        screen.show(&rows, || rows.iter().for_each(|row| print(row, self.all, screen)));
        Ok(worst.map_or(ExitCode::SUCCESS, ExitCode::from))
    }

    /// The proofs that were named or lie beside a credential, and the other files.
    fn logs(&self) -> Result<(Logs, Vec<&PathBuf>), Error> {
        let is_proof = |path: &Path| path.extension().is_some_and(|extension| extension == "tlog-proof");
        let (mut named, files): (Vec<PathBuf>, Vec<&PathBuf>) =
            self.files.iter().fold((Vec::new(), Vec::new()), |(mut proofs, mut files), path| {
                if is_proof(path) {
                    proofs.push(path.clone())
                } else {
                    files.push(path)
                }
                (proofs, files)
            });
        let beside = files.iter().map(|path| PathBuf::from(beside(&path.display().to_string())));
        let beside: Vec<PathBuf> = beside.filter(|path| path.is_file() && !named.contains(path)).collect();
        named.extend(beside);
        let proofs = named.iter().map(|path| source::proofs(path)).collect::<Result<Vec<_>, _>>()?;
        Ok((Logs::of(proofs.concat()), files))
    }

    async fn opened(
        &self,
        file: &str,
        opened: Opened,
        given: (Option<&Fetcher>, &Logs),
        session: &Client,
        screen: &Screen,
    ) -> Vec<Row> {
        if let Form::Curriculum(format) = opened.form {
            return vec![match self.claims(file, format, &opened.text, session).await {
                Ok(claims) => Row::Claims(claims),
                Err(reason) => Row::Refused { file: file.to_owned(), reason },
            }];
        }
        let (pieces, unread) = pieces(file, opened);
        let refused = |unread: Unread| Row::Refused {
            file: file.to_owned(),
            reason: Error::new(Exit::NotVerified, format!("{file}: {}", unread.reason), unread.hint),
        };
        let mut rows: Vec<Row> = unread.into_iter().map(refused).collect();
        for part in pieces {
            rows.push(match self.import(&part, given, session, screen).await {
                Ok(row) => {
                    Row::Imported(Box::new(Imported { file: part.name, row: *row, dropped: part.dropped }))
                }
                Err(reason) => Row::Refused { file: part.name, reason },
            });
        }
        rows
    }

    async fn import(
        &self,
        part: &Piece,
        (fetcher, logs): (Option<&Fetcher>, &Logs),
        session: &Client,
        screen: &Screen,
    ) -> Result<Box<ImportedRow>, Error> {
        if let Some(fetcher) = fetcher {
            let tell = |question: &Question<'_>| source::announce(question, screen);
            let asker = Asker::new(fetcher, &tell);
            source::fetch(&part.text, STATUS_AGE_DEFAULT_MS, &asker).await?;
            for problem in asker.fetched().into_iter().filter_map(|row| row.problem) {
                screen.say(&problem.reason);
            }
        }
        let order =
            ImportOrder { name: part.name.clone(), text: part.text.clone(), email: self.email.clone() };
        match session.request(Request::Import(order)).await? {
            Reply::Imported(mut row) => {
                keep_proof(session, &part.text, &mut row, logs).await?;
                Ok(row)
            }
            _ => Err(mismatch()),
        }
    }

    async fn claims(
        &self,
        file: &str,
        format: CvFormat,
        text: &str,
        session: &Client,
    ) -> Result<Claims, Error> {
        let vocabulary = taxonomies::vocabulary(session.home()?);
        let review = cv::review(format, text, &vocabulary).map_err(|e| {
            Error::new(Exit::NotVerified, format!("{file}: {e}"), "export the curriculum again")
        })?;
        if format == CvFormat::Text && review.curriculum.skills.is_empty() {
            let note = language_note(review.language).map(|note| format!("; {note}")).unwrap_or_default();
            let message = format!("{file}: it is a text that names no skill, and no credential{note}");
            let hint = "claim skills with `knack profile --claim NAME=LEVEL`; a credential is JSON, a token, or in an image";
            return Err(Error::new(Exit::NotVerified, message, hint));
        }
        let mut claims = Claims::new(file, review, &vocabulary);
        if self.claim_all {
            let Reply::Profile(profile) = session.request(Request::Profile(ProfileOrder::default())).await?
            else {
                return Err(mismatch());
            };
            match session.request(Request::Profile(claims.order(&profile))).await? {
                Reply::Profile(_) => claims.claimed = true,
                _ => return Err(mismatch()),
            }
        }
        Ok(claims)
    }
}

/// Keeps with a credential that was imported the proof that it is in its issuer's log, if it came with one.
async fn keep_proof(session: &Client, text: &str, row: &mut ImportedRow, logs: &Logs) -> Result<(), Error> {
    let Ok(credential) = Credential::parse(text) else { return Ok(()) };
    let Some(log) = credential.log() else { return Ok(()) };
    row.credential.checks.log = logs.find(&credential, now());
    if let Some(proof) = logs.proofs.iter().find(|proof| proof.check(credential.id(), &log).is_ok()) {
        let order = LogOrder::Keep { credential: credential.id(), proof: proof.to_string() };
        session.request(Request::Log(order)).await?;
        if let Some(state) = logs.state_of(&log.to_string()) {
            session.request(Request::Log(LogOrder::Seen { log: log.to_string(), state })).await?;
        }
    }
    Ok(())
}

fn print(row: &Row, all: bool, screen: &Screen) {
    match row {
        Row::Imported(imported) => print_imported(imported),
        Row::Claims(claims) => claims.print(all),
        Row::Refused { file, reason } => {
            data!("{BAD}refused{BAD:#}  {}", shown(file));
            screen.advise(reason);
        }
    }
}

fn print_imported(imported: &Imported) {
    let Imported { file, row: ImportedRow { credential, suggestions }, dropped } = imported;
    let skills = credential.skills.iter().map(ToString::to_string).collect::<Vec<_>>();
    data!(
        "{GOOD}imported{GOOD:#} {}: {} by {} ({})",
        shown(file),
        credential.checks.credential,
        short(&credential.checks.issuer),
        if skills.is_empty() { "no skill is named by a URI".to_owned() } else { skills.join(", ") }
    );
    print_checks(&credential.checks);
    if !dropped.is_empty() {
        data!("  {WEAK}not kept: {}{WEAK:#}", dropped.join(", "));
    }
    if !suggestions.is_empty() {
        data!("  its texts name skills; claim those that are yours, with your level:");
        for s in suggestions {
            data!(
                "    {}  {WEAK}({} in its {}){WEAK:#}",
                command(&s.label, &s.skill, None),
                s.words,
                s.place
            );
        }
    }
}
