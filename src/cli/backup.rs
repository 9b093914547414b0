//! `knack backup`.

use std::{path::PathBuf, process::ExitCode};

use serde::Serialize;

use super::{Outcome, Screen, client, mismatch, secret::passphrase};
use crate::{
    api::{Error, Exit, Reply, Request},
    backup,
    home::Home,
};

/// Keep the whole home in one encrypted file
///
/// It has the keys, the credentials, the settings and everything issued, and nothing that others publish. `knack restore` makes a home
/// of it, on this computer or on another. A node may run meanwhile. Whoever has the file and the passphrase is you.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack backup /media/stick/knack.age
  knack backup knack.age --passphrase-file ~/.knack-passphrase
  knack backup --recovery-words")]
pub struct Args {
    /// The file to write, in place of an earlier backup
    #[arg(value_name = "FILE", required_unless_present = "recovery_words")]
    file: Option<PathBuf>,

    /// A file whose first line is the passphrase [default: $KNACK_PASSPHRASE, or it is asked for]
    #[arg(long, value_name = "FILE")]
    passphrase_file: Option<PathBuf>,

    /// Print 24 words for paper, from which your DID alone can be made again, and nothing that is kept
    #[arg(long)]
    recovery_words: bool,
}

#[derive(Serialize)]
struct Report {
    file: Option<String>,
    did: String,
    bytes: Option<u64>,
    credentials: Option<usize>,
    issued: Option<u64>,
    recovery_words: Option<String>,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let root = home.keys()?.root;
        let did = root.did().to_string();
        let recovery_words = self.recovery_words.then(|| backup::words(&root));
        let mut report =
            Report { file: None, did, bytes: None, credentials: None, issued: None, recovery_words };
        if let Some(file) = &self.file {
            let phrase = passphrase(self.passphrase_file.as_deref(), true)?;
            let session = client(home);
            let Reply::Archived { path, credentials, issued } = session.request(Request::Archive).await?
            else {
                return Err(mismatch());
            };
            let bar = screen.progress("encrypting");
            let sealed = seal(&path, file, phrase);
            // It is readable by whoever can read the home, and no longer.
            let _ = std::fs::remove_file(&path);
            bar.finish_and_clear();
            report.bytes = Some(sealed?);
            (report.credentials, report.issued) = (Some(credentials), Some(issued));
            report.file = Some(file.display().to_string());
            let Reply::BackedUp = session.request(Request::BackedUp).await? else { return Err(mismatch()) };
        }
        screen.show(&report, || {
            if let (Some(file), Some(credentials), Some(issued)) = (&report.file, report.credentials, report.issued) {
                data!("{file}: {credentials} credentials, {issued} issued, and the keys of {}", report.did);
                screen.say("keep it on another device, and the passphrase elsewhere: `knack restore FILE` makes a home of it");
            }
            if let Some(words) = &report.recovery_words {
                data!("{words}");
                screen.say("write them down, in this order: whoever reads them is you");
            }
        });
        Ok(ExitCode::SUCCESS)
    }
}

/// Encrypts the file at `plain` into `file`: whole, or not at all. Returns its size.
fn seal(plain: &std::path::Path, file: &std::path::Path, phrase: String) -> Result<u64, Error> {
    let refused = |e: &dyn std::fmt::Display| {
        Error::new(
            Exit::Failed,
            format!("{}: {e}", file.display()),
            "name a place where you may write and that has room",
        )
    };
    let dir = file.parent().filter(|dir| !dir.as_os_str().is_empty()).unwrap_or(std::path::Path::new("."));
    let mut sealed =
        tempfile::Builder::new().prefix(super::writing::PARTIAL).tempfile_in(dir).map_err(|e| refused(&e))?;
    backup::seal(plain, sealed.as_file_mut(), phrase).map_err(|e| refused(&e))?;
    sealed.as_file().sync_all().map_err(|e| refused(&e))?;
    let bytes = sealed.as_file().metadata().map_err(|e| refused(&e))?.len();
    sealed.persist(file).map_err(|e| refused(&e.error))?;
    Ok(bytes)
}
