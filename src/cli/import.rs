//! `knack import`.

mod claims;

use std::{path::PathBuf, process::ExitCode};

use knackmesh_protocol::text::shown;

use self::claims::{Detail, command};
use super::{
    Outcome, Screen, client,
    screen::{BAD, GOOD, WEAK, print_checks, short},
    source, wallet_link,
};
use crate::{
    api::ImportedRow,
    client::invitation::InvitationKind,
    client::wallet::{Import, ImportOutcome, ImportReport, Imported, Progress},
    home::Home,
};

/// Import your CV, credentials and badges
///
/// Authentic credentials about your DID are stored, each credential of a bundle separately. Importing publishes
/// nothing. Without --fetch or a configured language model, it contacts only the hub that serves the status of a
/// credential for your DID.
/// A badge that is bound to an e-mail address (give it with
/// --email) or to nobody adds its title as self-declared, until `knack hub confirm-licence` has it confirmed.
/// From a CV only occupations, licences and skills
/// are taken, and only after you confirm them; its job titles and keywords are offered. A photo or a scan of a certificate on paper becomes the draft of a
/// self-declared claim; that needs the program `tesseract`.
///
/// In place of files, give a badge's https address, a collection code, the link that an issuer sent for a wallet (OpenID4VCI), or the saved
/// e-mail (.eml) that has one. Each contacts the issuer.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack import ~/Downloads/*.json
  knack import badge.png --fetch --email ada@example.org
  knack import badges.zip
  knack import resume.pdf --claim-all --words
  knack import first-aid.jpg
  knack import 'openid-credential-offer://?credential_offer_uri=https://school.example/offers/1' --pin 493536")]
pub struct Args {
    /// Credentials and badges in any format: single, or in a list, wallet backup or zip; CVs as JSON Resume, Europass,
    /// LinkedIn export, PDF, .docx, .odt or text; photos and scans of certificates
    #[arg(value_name = "FILE", required = true)]
    files: Vec<PathBuf>,

    /// Fetch the documents needed for verification; issuers learn that somebody is verifying
    #[arg(long)]
    fetch: bool,

    /// Your e-mail address, to compare with a badge's recipient; it is not stored
    #[arg(long, value_name = "ADDRESS", value_parser = address)]
    email: Option<String>,

    /// Add the skills found in a CV to your profile, as self-asserted claims; guesses, job titles and keywords are not added
    #[arg(long)]
    claim_all: bool,

    /// Also keep the CV's job title, keywords and words, as the web UI does; licences are left for you to claim
    #[arg(long, requires = "claim_all")]
    words: bool,

    /// Show every skill and keyword found in a CV, not only the best 12
    #[arg(long)]
    all: bool,

    /// The code that the issuer has e-mailed to confirm your address, or the PIN of a link for a wallet
    #[arg(long, value_name = "PIN")]
    pin: Option<String>,
}

fn address(text: &str) -> Result<String, String> {
    let is_one = text.split_once('@').is_some_and(|(name, host)| !name.is_empty() && !host.is_empty());
    is_one.then(|| text.to_owned()).ok_or_else(|| "an address has the form NAME@HOST".to_owned())
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let detail = Detail { all: self.all, has_words: self.words };
        let mailed = match self.files.as_slice() {
            [one] if one.is_file() => {
                crate::client::wallet::File::read(one).ok().and_then(|file| file.invitation())
            }
            _ => None,
        };
        // A shell splits a printed code at its spaces.
        let typed = || self.files.iter().map(|one| one.to_string_lossy()).collect::<Vec<_>>().join(" ");
        let has_file = self.files.iter().any(|one| one.is_file());
        let text = mailed.or_else(|| (!has_file).then(typed)).unwrap_or_default();
        match InvitationKind::of(&text) {
            InvitationKind::Collection => {
                return super::collect::run(&text, self.pin.as_deref(), home, screen).await;
            }
            InvitationKind::Wallet { .. } => {
                let report = wallet_link::collect(&text, self.pin, home, screen).await?;
                return Ok(conclude(&report, detail, screen));
            }
            _ => {}
        }
        let options =
            Import { fetch: self.fetch, email: self.email, claim_all: self.claim_all, words: self.words };
        super::model(home, screen);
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
        Ok(conclude(&report?, detail, screen))
    }
}

fn conclude(report: &ImportReport, detail: Detail, screen: &Screen) -> ExitCode {
    for passed_over in &report.passed_over {
        screen.say(&format!("{}: skipped: {}", passed_over.file, passed_over.parts.join(", ")));
    }
    screen.show(&report.rows, || report.rows.iter().for_each(|row| print(row, detail, screen)));
    let worst = report.errors().map(|error| error.exit as u8).max();
    worst.map_or(ExitCode::SUCCESS, ExitCode::from)
}

fn print(row: &ImportOutcome, detail: Detail, screen: &Screen) {
    match row {
        ImportOutcome::Imported(imported) => print_imported(imported, screen),
        ImportOutcome::Claims(found) => claims::print(found, detail, screen),
        ImportOutcome::Refused { file, reason } => {
            data!("{BAD}refused{BAD:#}  {}", shown(file));
            screen.advise(reason);
        }
    }
}

fn print_imported(imported: &Imported, screen: &Screen) {
    let Imported { file, row: ImportedRow { credential, suggestions }, dropped, .. } = imported;
    let skills = credential.skills.iter().map(ToString::to_string).collect::<Vec<_>>();
    data!(
        "{GOOD}imported{GOOD:#} {}: {} by {} ({})",
        shown(file),
        credential.checks.credential,
        short(&credential.checks.issuer),
        if skills.is_empty() { "no skill is named by a URI".to_owned() } else { skills.join(", ") }
    );
    print_checks(&credential.checks, screen);
    if !dropped.is_empty() {
        data!("  {WEAK}not stored: {}{WEAK:#}", dropped.join(", "));
    }
    if imported.is_foreign() {
        let title = credential.checks.credential.replace('\'', r"'\''");
        data!("  your association can confirm its title: knack hub confirm-licence '{title}' --name NAME");
        if !credential.skills.is_empty() {
            data!("  it states skills; claim those that you have, with your level:");
            credential.skills.iter().for_each(|one| {
                data!("    {}", command(one.skill.as_str(), &one.skill, None) + "  # " + &shown(&one.label))
            });
        }
    }
    if !suggestions.is_empty() {
        data!("  its text mentions skills; claim those that you have, with your level:");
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
