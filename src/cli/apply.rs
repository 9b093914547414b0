//! `knack job apply`.

use std::{path::PathBuf, process::ExitCode};

use knackmesh_protocol::text::shown;
use serde::Serialize;

use super::{
    Outcome, Screen, announced, client,
    having::Having,
    screen::{STRONG, counted},
    writing::write_new,
};
use crate::{
    api::{Error, Exit},
    home::Home,
    taxonomies,
};

/// Apply for a posted job with credentials, after previewing what is disclosed
///
/// Without --out this is a preview, and nothing is written. With --out, your credentials for the job's skills are
/// written as a presentation for that employer only. Upload or send the file as the posting instructs; nothing is
/// sent automatically.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack job apply 'Ward manager'
  knack job apply 'Ward manager' --out application.json")]
pub struct Args {
    /// A posted job, by title or id prefix: see `knack job matches`
    #[arg(value_name = "ROLE")]
    role: String,

    /// The file to write
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
}

#[derive(Serialize)]
struct Report {
    title: String,
    by: String,
    /// Where people apply.
    page: String,
    /// Skills that would be proven, or were.
    proves: Vec<String>,
    /// What the job must have and no credential of yours proves.
    lacks: Vec<String>,
    /// The credentials that would be shown, or were.
    shows: Vec<String>,
    /// What the file holds; null where none was written.
    credentials: Option<Vec<String>>,
    file: Option<String>,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let vocabulary = taxonomies::vocabulary(home);
        let board = announced::board(home).await?;
        let Some(job) = board.job(&self.role)? else {
            let message = format!("no posted job is called `{}`", shown(&self.role));
            return Err(Error::new(Exit::Usage, message, "list the posted jobs: `knack job matches`"));
        };
        let holdings = Having::default().holdings(home, &vocabulary, screen).await?;
        let application = client(home).jobs().application(job, &holdings, &vocabulary)?;
        let shows = match &self.out {
            Some(out) => {
                let row = client(home).jobs().apply(&application).await?;
                write_new(out, format!("{}\n", row.presentation).as_bytes())?;
                row.credentials
            }
            None => client(home).jobs().preview(&application).await?,
        };
        let report = Report {
            title: shown(job.role.title()),
            by: job.notice.by.to_string(),
            page: job.role.apply().map(shown).unwrap_or_default(),
            proves: application.proves,
            lacks: application.lacks,
            credentials: self.out.is_some().then(|| shows.clone()),
            shows,
            file: self.out.map(|out| out.display().to_string()),
        };
        screen.show(&report, || print(&report));
        Ok(ExitCode::SUCCESS)
    }
}

fn print(report: &Report) {
    data!("{STRONG}{}{STRONG:#}, posted by {}", report.title, report.by);
    let shows = if report.file.is_some() { "the application shows" } else { "an application would show" };
    data!("{shows} your DID and {}:", counted(report.shows.len(), "credential"));
    report.shows.iter().for_each(|line| data!("  {line}"));
    data!("that proves: {}", report.proves.join(", "));
    if !report.lacks.is_empty() {
        data!("no credential of yours proves: {}", report.lacks.join(", "));
    }
    match &report.file {
        Some(file) => data!("wrote {file}; submit it at {}", report.page),
        None => {
            data!("nothing was written: `--out FILE` writes the application, to submit at {}", report.page)
        }
    }
}
