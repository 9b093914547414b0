//! `knack node export` and `knack inquiry export`.

use std::{
    path::{Path, PathBuf},
    process::ExitCode,
};

use serde_json::json;

use super::{Outcome, Screen, client, writing::write_new};
use crate::{client::privacy::DataExport, home::Home};

/// Save all that your home holds on you, readable without Knack
///
/// Writes a ZIP archive with a page for a browser, the same as JSON, and your credentials and signed consent records,
/// for every profile. It is not encrypted, and holds no key: `knack node backup` makes a backup.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:\n  knack node export\n  knack node export --out everything.zip")]
pub struct Own {
    /// A new file
    #[arg(long, value_name = "FILE", default_value = "my-data.zip")]
    out: PathBuf,
}

impl Own {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        save(&client(home).privacy().export().await?, &self.out, screen)
    }
}

/// Save all that you hold on one candidate, such as for their access request
///
/// Writes a ZIP archive with the candidate's profile, messages, CV and credentials, and your notes and scores. An
/// erasure request does not reach this file: delete it once you have handed it over.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Examples:\n  knack inquiry export 3\n  knack inquiry export did:key:z6Mk... --out answer.zip"
)]
pub struct Candidate {
    /// A number in `knack inquiry list`, a candidate number of the web UI, a pseudonym or a DID
    #[arg(value_name = "N|DID")]
    who: String,

    /// A new file
    #[arg(long, value_name = "FILE", default_value = "candidate.zip")]
    out: PathBuf,
}

impl Candidate {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let code = save(&client(home).privacy().export_candidate(&self.who).await?, &self.out, screen)?;
        crate::shortlist::record_copy(home, screen, &self.who, &self.out).await;
        Ok(code)
    }
}

fn save(export: &DataExport, out: &Path, screen: &Screen) -> Outcome {
    let archive = export.archive()?;
    write_new(out, &archive)?;
    let report = json!({ "file": out.display().to_string(), "size": archive.len() });
    screen.show(&report, || data!("saved {}: unpack it, and open index.html", out.display()));
    Ok(ExitCode::SUCCESS)
}
