//! `knack import`.

mod claims;

use std::{path::PathBuf, process::ExitCode};

use knackmesh_protocol::text::shown;

use self::claims::command;
use super::{
    Outcome, Screen, client,
    screen::{BAD, GOOD, WEAK, print_checks, short},
    source,
};
use crate::{
    api::ImportedRow,
    client::wallet::{Import, ImportOutcome, Imported, Progress},
    home::Home,
};

/// Import your CV, credentials and badges
///
/// What is authentic and about your DID is kept, each credential of a bundle by itself; nothing is published by importing.
/// Nobody is asked, unless you say --fetch. A badge that is bound to an e-mail address, which you name by --email, or to
/// nobody, is kept with its label and backs no claim. Of a CV only occupations, licences and skills are taken, and only once you confirm them.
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

    /// Take the skills that a CV claims into your profile, as your own word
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

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let options = Import { fetch: self.fetch, email: self.email, claim_all: self.claim_all };
        let bar = screen.counter("importing", self.files.len());
        let on_progress = |progress: Progress<'_>| match progress {
            Progress::Files { done, of } => {
                bar.set_length(of as u64);
                bar.set_position(done as u64);
            }
            Progress::Fetching(event) => source::report(event, screen),
        };
        let report = client(home).wallet().import_paths(self.files, options, &on_progress).await;
        bar.finish_and_clear();
        let report = report?;
        for passed_over in &report.passed_over {
            screen.say(&format!("{}: passed over: {}", passed_over.file, passed_over.parts.join(", ")));
        }
        screen.show(&report.rows, || report.rows.iter().for_each(|row| print(row, self.all, screen)));
        let worst = report.errors().map(|error| error.exit as u8).max();
        Ok(worst.map_or(ExitCode::SUCCESS, ExitCode::from))
    }
}

fn print(row: &ImportOutcome, all: bool, screen: &Screen) {
    match row {
        ImportOutcome::Imported(imported) => print_imported(imported),
        ImportOutcome::Claims(claims) => claims.print(all),
        ImportOutcome::Refused { file, reason } => {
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
