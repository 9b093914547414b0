//! `knack shortlist`.

use std::{
    path::{Path, PathBuf},
    process::ExitCode,
};

use clap::{Subcommand, ValueEnum};
use knackmesh_protocol::retention;

use super::{
    Outcome, Screen, client,
    screen::{instant, short, table},
    writing::{Written, write_whole},
};
use crate::{
    api::{
        ListedRow,
        hiring::{ForgetExports, ListExports, RecordCopy},
        search::ShortlistRanks,
    },
    client::{
        hiring::{Export, ExportFormat, ExportRecord},
        issuer::PaperLanguage,
        search::export::{consent, skills},
    },
    home::Home,
};

/// Keep a shortlist of candidates, until the retention period ends
///
/// A candidate is removed automatically at the end of that period, or immediately when they withdraw consent. The
/// list shows whether each publication is still current.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack shortlist add 1 3 --note 'night shifts'
  knack shortlist add --inquiry 2
  knack shortlist list
  knack shortlist export --as xlsx --job 1
  knack shortlist exports")]
pub struct Args {
    #[command(subcommand)]
    action: Action,
}

#[derive(Debug, Subcommand)]
enum Action {
    /// Add people who were verified or accepted an inquiry
    Add {
        /// Their ranks in the last query
        #[arg(value_name = "RANK", required_unless_present = "inquiry")]
        ranks: Vec<usize>,

        /// The candidate who accepted this inquiry
        #[arg(long, value_name = "N", conflicts_with = "ranks")]
        inquiry: Option<u64>,

        /// A note about them
        #[arg(long, value_name = "TEXT", default_value = "")]
        note: String,
    },
    /// Show the shortlist
    List,
    /// Remove a candidate
    Remove {
        /// Their number on the shortlist
        #[arg(value_name = "N")]
        number: u64,
    },
    /// Export the shortlist with names, skills and their proof, contact details, notes and CVs
    ///
    /// The file states when you must delete it. It is recorded, so that `knack shortlist exports` names it after an erasure request.
    Export {
        /// The format
        #[arg(long = "as", value_name = "FORM", default_value = "csv")]
        form: Form,

        /// The file to write [default: shortlist.FORM]
        #[arg(long, value_name = "FILE")]
        out: Option<PathBuf>,

        /// Only the shortlist of this saved job
        #[arg(long, value_name = "N")]
        job: Option<u64>,

        /// The language of the headings [default: en]
        #[arg(long, value_name = "LANGUAGE", value_parser = super::issuer::pickup::languages())]
        language: Option<PaperLanguage>,
    },
    /// List the exported files, and which of them you must delete
    Exports {
        /// Record that you have deleted this one, with all its copies
        #[arg(long, value_name = "N")]
        deleted: Option<u64>,
    },
}

#[derive(Clone, Copy, Debug, ValueEnum)]
enum Form {
    /// The entries as they are stored
    Json,
    /// A table for scripts
    Csv,
    /// A dossier to print, with the CVs in it
    Html,
    /// An Excel workbook
    Xlsx,
    /// A ZIP archive with a JSON Resume and the CV of each person
    JsonResume,
    /// A ZIP archive with the last three
    Zip,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let rows = match self.action {
            Action::Add { note, inquiry: Some(inquiry), .. } => {
                client(home).search().shortlist_accepted(inquiry, &note).await?
            }
            Action::Add { ranks, note, .. } => {
                client(home).call(ShortlistRanks { ranks, note: note.clone() }).await?
            }
            Action::List => client(home).search().shortlist().await?,
            Action::Remove { number } => client(home).search().remove_from_shortlist(number).await?,
            Action::Export { form, out, job, language } => {
                let export = Export {
                    format: form.into(),
                    job,
                    language: language.unwrap_or_default(),
                    ..Export::default()
                };
                return write(home, screen, export, out).await;
            }
            Action::Exports { deleted } => return exports(home, screen, deleted).await,
        };
        screen.show(&rows, || match rows.is_empty() {
            true => screen.say("the shortlist is empty: `knack shortlist add RANK`"),
            false => print(&rows),
        });
        remind(home, screen).await;
        Ok(ExitCode::SUCCESS)
    }
}

impl From<Form> for ExportFormat {
    fn from(form: Form) -> ExportFormat {
        match form {
            Form::Json => ExportFormat::Json,
            Form::Csv => ExportFormat::Csv,
            Form::Html => ExportFormat::Html,
            Form::Xlsx => ExportFormat::Xlsx,
            Form::JsonResume => ExportFormat::JsonResume,
            Form::Zip => ExportFormat::Zip,
        }
    }
}

fn absolute(file: &Path) -> String {
    std::path::absolute(file).unwrap_or_else(|_| file.to_owned()).display().to_string()
}

/// Records a file that was written with one candidate's data.
pub(super) async fn record_copy(home: &Home, screen: &Screen, who: &str, file: &Path) {
    if let Err(error) = client(home).call(RecordCopy { who: who.to_owned(), file: absolute(file) }).await {
        screen.say(&format!("you will not be reminded to delete this file: {}", error.message));
    }
}

async fn write(home: &Home, screen: &Screen, export: Export, out: Option<PathBuf>) -> Outcome {
    let out = out.unwrap_or_else(|| PathBuf::from(format!("shortlist.{}", export.format.extension())));
    let file = Some(absolute(&out));
    let exported = client(home).hiring().export(Export { file, ..export }).await?;
    if let Err(error) = write_whole(&out, &exported.file.bytes) {
        if let Some(record) = exported.record.filter(|_| !out.exists()) {
            client(home).call(ForgetExports { numbers: [record.number].into() }).await?;
        }
        return Err(error);
    }
    let written = Written { file: out.display().to_string() };
    screen.show(&written, || data!("{}", written.file));
    screen.say(&match exported.record {
        Some(record) => format!(
            "this file does not expire: delete it by {}, or earlier if `knack shortlist exports` says so",
            retention::day(record.delete_by)
        ),
        None => "the shortlist is empty".to_owned(),
    });
    Ok(ExitCode::SUCCESS)
}

async fn exports(home: &Home, screen: &Screen, deleted: Option<u64>) -> Outcome {
    let client = client(home);
    if let Some(number) = deleted {
        client.call(ForgetExports { numbers: [number].into() }).await?;
    }
    let records = client.call(ListExports {}).await?;
    screen.show(&records, || {
        if records.is_empty() {
            return screen.say("no export is recorded");
        }
        let mut lines = table(["#", "file", "made", "people", "delete"]);
        for one in &records {
            lines.add_row([
                one.number.to_string(),
                one.file.clone(),
                instant(one.at),
                one.people.to_string(),
                due(one),
            ]);
        }
        data!("{lines}");
    });
    Ok(ExitCode::SUCCESS)
}

fn due(record: &ExportRecord) -> String {
    match (record.erasure_requested, record.is_due) {
        (true, _) => "now: a candidate asked for erasure".to_owned(),
        (false, true) => "now: the retention period has ended".to_owned(),
        (false, false) => format!("by {}", retention::day(record.delete_by)),
    }
}

/// Names the exports that must be deleted now.
pub(super) async fn remind(home: &Home, screen: &Screen) {
    for one in screen
        .part("the exports", client(home).call(ListExports {}).await)
        .unwrap_or_default()
        .iter()
        .filter(|one| one.is_due)
    {
        let ExportRecord { file, number, .. } = one;
        screen.say(&format!(
            "delete {file} and its copies {}; then `knack shortlist exports --deleted {number}`",
            due(one)
        ));
    }
}

fn print(rows: &[ListedRow]) {
    let mut lines = table(["#", "holder", "proven", "for", "reach them at", "note", "consent", "kept until"]);
    for row in rows {
        lines.add_row([
            row.number.to_string(),
            short(&row.holder),
            skills(row),
            row.sought.clone(),
            row.contact.clone().unwrap_or_default(),
            row.note.clone(),
            consent(row),
            retention::day(row.kept_until).to_string(),
        ]);
    }
    data!("{lines}");
}
