//! `knack restore`.

use std::{
    io,
    path::{Path, PathBuf},
    process::ExitCode,
};

use knackmesh_protocol::time::Timestamp;
use serde::Serialize;
use tempfile::NamedTempFile;

use super::{
    Outcome, Screen,
    secret::{passphrase, words},
};
use crate::{
    api::{Error, Exit, rfc3339},
    backup::{self, BackupError},
    clock::now,
    home::{Home, HomeError},
    node::random_number,
    store::{Store, unpack},
};

/// Make a home of a backup, on this computer or another
///
/// The home has the same DID and the same credentials. Nothing is published from it until you publish again. An issuer's home goes on
/// in new status lists, and exports the earlier ones once it has read them where they are published.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack restore /media/stick/knack.age
  knack --home ~/other restore knack.age --passphrase-file ~/.knack-passphrase
  knack restore --recovery-words")]
pub struct Args {
    /// What `knack backup` wrote
    #[arg(value_name = "FILE", required_unless_present = "recovery_words")]
    file: Option<PathBuf>,

    /// A file whose first line is the passphrase [default: $KNACK_PASSPHRASE, or it is asked for]
    #[arg(long, value_name = "FILE")]
    passphrase_file: Option<PathBuf>,

    /// Make a home with your DID and nothing else, of the 24 words: typed, or on stdin
    #[arg(long, conflicts_with = "file")]
    recovery_words: bool,
}

#[derive(Serialize)]
struct Report {
    home: String,
    did: String,
    /// When the backup was made.
    #[serde(with = "rfc3339::optional")]
    made: Option<Timestamp>,
    credentials: usize,
    issued: u64,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        vacate(home)?;
        let report = match &self.file {
            Some(file) => {
                let phrase = passphrase(self.passphrase_file.as_deref(), false)?;
                let bar = screen.progress("decrypting");
                let report = restore(home, file, phrase);
                bar.finish_and_clear();
                report?
            }
            None => {
                home.init_with_root_key(&words("knack backup --recovery-words")?)?;
                Report { home: place(home), did: did(home)?, made: None, credentials: 0, issued: 0 }
            }
        };
        let has_candidates = self.file.is_some() && {
            let store = Store::open(home)?;
            !store.inquiries.all(true)?.is_empty() || !store.shortlist.all(now())?.is_empty()
        };
        screen.show(&report, || {
            data!("{}", report.did);
            screen.say(&format!("{} has {} credentials and {} issued", report.home, report.credentials, report.issued));
            screen.say("nothing is published from here: `knack up`, then `knack publish`");
            if report.credentials > 0 {
                screen.say("a backup holds no status lists: run `knack credentials --fetch` before you publish revocable credentials");
            }
            if has_candidates {
                screen.say("it may hold data of candidates who asked for deletion after the backup: check `knack inquiries` and the shortlist");
            }
            if report.issued > 0 {
                screen.say("export the status lists with `knack status-list export --out DIR --from DIR|URL`, which reads the published ones first");
            }
        });
        Ok(ExitCode::SUCCESS)
    }
}

/// Makes room in a home in which nothing was done yet, and refuses to replace another.
pub(super) fn vacate(home: &Home) -> Result<(), Error> {
    if home.is_kept() {
        if !Store::open(home)?.is_blank()? {
            return Err(HomeError::Occupied(home.dir().to_owned()).into());
        }
        let own = home.own();
        std::fs::remove_file(&own).map_err(|e| HomeError::Io(own, e))?;
    }
    Ok(())
}

fn place(home: &Home) -> String {
    home.dir().display().to_string()
}

fn did(home: &Home) -> Result<String, Error> {
    Ok(home.keys()?.root.did().to_string())
}

fn restore(home: &Home, file: &Path, phrase: String) -> Result<Report, Error> {
    let refused = |e: &dyn std::fmt::Display, hint: &str| {
        Error::new(Exit::Failed, format!("{}: {e}", file.display()), hint)
    };
    home.make()?;
    let mut plain = tempfile::Builder::new()
        .prefix("restoring-")
        .tempfile_in(home.dir())
        .map_err(|e| refused(&e, "free some space and try again"))?;
    backup::open(file, plain.as_file_mut(), phrase).map_err(|e| {
        let hint = match &e {
            BackupError::Passphrase => "try again; without the passphrase nobody can read it",
            BackupError::Io(_) => "name a file that `knack backup` wrote, and see that there is room for it",
            _ => "name a file that `knack backup` wrote",
        };
        refused(&e, hint)
    })?;
    adopt(home, plain)?;
    let store = Store::open(home)?;
    let made = store.restored()?.map(|restored| restored.made);
    Ok(Report {
        home: place(home),
        did: did(home)?,
        made,
        credentials: store.credential_count()?,
        issued: store.issued.count()?,
    })
}

/// Makes a home of an archive that lies in its folder, decrypted.
pub(super) fn adopt(home: &Home, plain: NamedTempFile) -> Result<(), Error> {
    let files = unpack(plain.path(), now(), random_number()?)?;
    home.put(&files)?;
    // With this file the home is one.
    let refused = |e: io::Error, hint: &str| Error::new(Exit::Failed, e.to_string(), hint);
    plain.as_file().sync_all().map_err(|e| refused(e, "check the disk"))?;
    plain.persist_noclobber(home.own()).map_err(|e| refused(e.error, "restore into an empty home"))?;
    home.init()?;
    Ok(())
}
