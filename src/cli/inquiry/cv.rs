//! `knack inquiry cv`.

use std::{path::PathBuf, process::ExitCode};

use serde_json::json;

use crate::{Outcome, Screen, api::inquiry::GetCv, client, client::writing::write_new, home::Home};

/// Save the CV that came with a candidate's answer
///
/// Knack deletes its own copy on the candidate's request, and when the retention period ends. Delete yours then too.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:\n  knack inquiry cv 3\n  knack inquiry cv 3 --out bea.pdf")]
pub struct Args {
    /// The number in `knack inquiry list`
    #[arg(value_name = "N")]
    number: u64,

    /// A new file [default: inquiry-N-NAME, in the current folder]
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let cv = client(home).call(GetCv { number: self.number }).await?;
        // The record outlasts an erasure, and a CV is usually named after its person.
        let recorded = self.out.clone().unwrap_or_else(|| format!("inquiry-{}-*", self.number).into());
        // A stranger's name alone could be that of a file which other programs obey.
        let out = self.out.unwrap_or_else(|| format!("inquiry-{}-{}", self.number, cv.name).into());
        write_new(&out, &cv.bytes)?;
        crate::shortlist::record_copy(home, screen, &self.number.to_string(), &recorded).await;
        let report = json!({ "file": out.display().to_string(), "name": cv.name, "size": cv.bytes.len() });
        screen.show(&report, || data!("saved {}", out.display()));
        Ok(ExitCode::SUCCESS)
    }
}
