//! `knack shortlist`.

use std::{path::PathBuf, process::ExitCode};

use clap::{Subcommand, ValueEnum};

use super::{
    Outcome, Screen, client,
    screen::{instant, short, table},
    writing::{Written, write_whole},
};
use crate::{
    api::ListedRow,
    client::search::export::{consent, csv, html, skills},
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
  knack shortlist export --as csv --out people.csv")]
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
    /// Export the shortlist to a file
    Export {
        /// The format
        #[arg(long = "as", value_name = "FORM", default_value = "csv")]
        form: Form,

        /// The file to write [default: shortlist.FORM]
        #[arg(long, value_name = "FILE")]
        out: Option<PathBuf>,
    },
}

#[derive(Clone, Copy, Debug, ValueEnum)]
enum Form {
    Json,
    Csv,
    Html,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let (rows, export) = {
            let client = client(home);
            let search = client.search();
            match self.action {
                Action::Add { note, inquiry: Some(inquiry), .. } => {
                    (search.shortlist_accepted(inquiry, &note).await?, None)
                }
                Action::Add { ranks, note, .. } => (search.shortlist_ranks(ranks, &note).await?, None),
                Action::List => (search.shortlist().await?, None),
                Action::Remove { number } => (search.remove_from_shortlist(number).await?, None),
                Action::Export { form, out } => (search.shortlist().await?, Some((form, out))),
            }
        };
        let Some((form, out)) = export else {
            screen.show(&rows, || match rows.is_empty() {
                true => screen.say("the shortlist is empty: `knack shortlist add RANK`"),
                false => print(&rows),
            });
            return Ok(ExitCode::SUCCESS);
        };
        let (text, ending) = match form {
            Form::Json => (serde_json::to_string_pretty(&rows).unwrap_or_default() + "\n", "json"),
            Form::Csv => (csv(&rows)?, "csv"),
            Form::Html => (html(&rows), "html"),
        };
        let out = out.unwrap_or_else(|| PathBuf::from(format!("shortlist.{ending}")));
        write_whole(&out, text.as_bytes())?;
        let written = Written { file: out.display().to_string() };
        screen.show(&written, || data!("{}", written.file));
        screen.say(
            "this file does not expire: delete it when the first of these candidates is removed from the shortlist",
        );
        Ok(ExitCode::SUCCESS)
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
            instant(row.kept_until),
        ]);
    }
    data!("{lines}");
}
