//! `knack credential export`.

use std::{path::PathBuf, process::ExitCode};

use serde::Serialize;

use crate::{Outcome, Screen, client, home::Home, writing};

/// Write a stored credential as its issuer signed it
///
/// Anyone with the file can read all of it, and no consent is recorded. `knack credential present` proves that it is
/// yours.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  knack credential export 3f2a --out badge.json")]
pub struct Args {
    /// An id or id prefix from `knack credential list`, or the credential's own id (urn:uuid:...)
    #[arg(value_name = "ID")]
    id: String,

    /// The file to write [default: standard output]
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
}

#[derive(Serialize)]
struct Report {
    text: String,
    out: Option<PathBuf>,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let report = Report { text: client(home).wallet().export(&self.id).await?, out: self.out };
        if let Some(file) = &report.out {
            writing::write_new(file, format!("{}\n", report.text.trim_end()).as_bytes())?;
        }
        screen.show(&report, || match &report.out {
            Some(file) => screen.say(&format!("wrote {}", file.display())),
            None => data!("{}", report.text.trim_end()),
        });
        Ok(ExitCode::SUCCESS)
    }
}
