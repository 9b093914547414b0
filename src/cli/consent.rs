//! `knack consent` and `knack consent recipients`.

pub(super) mod verification;

use std::{path::PathBuf, process::ExitCode};

use clap::Subcommand;
use knackmesh_protocol::{inquiry::Purpose, limits::DISCLOSED_ROWS_MAX};

use super::{
    Outcome, Screen, client,
    inquiry::names::Names,
    screen::{instant, table},
    writing::{Written, write_new},
};
use crate::{
    api::{ConsentRow, Error, publication::NETWORK},
    home::Home,
};

/// List your consents, and export the signed records
///
/// Every publication and presentation is recorded here before anything is sent: recipient, purpose, content and
/// expiry. Records are signed JSON-LD that uses the W3C Data Privacy Vocabulary.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack consent list
  knack consent show 3
  knack consent export 3 --out consent.json
  knack consent verify consent.json")]
pub struct Args {
    #[command(subcommand)]
    action: Action,
}

#[derive(Debug, Subcommand)]
enum Action {
    /// List your consents, newest first
    List {
        /// Maximum number of entries
        #[arg(long, value_name = "N", default_value_t = 100)]
        newest: usize,
    },
    /// Show one entry
    Show {
        /// Its number
        #[arg(value_name = "N")]
        number: u64,
    },
    /// Write the signed record of one entry, or of all
    Export {
        /// Its number [default: all entries]
        #[arg(value_name = "N")]
        number: Option<u64>,

        /// The file to write
        #[arg(long, value_name = "FILE", default_value = "consent.json")]
        out: PathBuf,
    },
    /// Check that each exported record is unchanged and signed by its data subject
    Verify {
        /// A file written by `knack consent export`
        #[arg(value_name = "FILE")]
        file: PathBuf,
    },
}

/// List the recipients of your credentials, and how long they may keep them
///
/// `knack withdraw --from N` sends an erasure request to one recipient, and `knack withdraw --all` to all. The
/// recipient's node deletes your data and signs an acknowledgement.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  knack consent recipients")]
pub struct SeenBy {
    /// Maximum number of entries, newest first
    #[arg(long, value_name = "N", default_value_t = 100)]
    newest: usize,
}

async fn rows(home: &Home, most: usize, shown: bool, screen: &Screen) -> Result<Vec<ConsentRow>, Error> {
    let mut rows = client(home).publication().consents(most.saturating_add(1), shown).await?;
    if rows.len() > most || rows.len() == DISCLOSED_ROWS_MAX {
        rows.truncate(most);
        screen.say(&format!(
            "only the newest {} are listed: see --newest N, and `knack consent export`",
            rows.len()
        ));
    }
    Ok(rows)
}

/// The audience of a publication, unless it is everybody.
fn readers(row: &ConsentRow) -> Option<&'static str> {
    match row.purpose_kind? {
        Purpose::AmongMembers => Some("members of your hub"),
        Purpose::AmongEmployers => Some("confirmed employers"),
        Purpose::AmongOwnEmployers => Some("your hub's confirmed employers"),
        _ => None,
    }
}

fn recipient(row: &ConsentRow, names: &Names) -> String {
    match row.to.as_str() {
        NETWORK => readers(row).unwrap_or("everybody").to_owned(),
        to => names.of(to, None),
    }
}

/// What may be kept, until when, and whether it was deleted.
fn standing(row: &ConsentRow) -> String {
    match (row.deleted, row.until) {
        (Some(at), _) => format!("deleted on {}", instant(at)),
        (None, Some(until)) if row.to != NETWORK => {
            format!("{}, until {}", row.state, knackmesh_protocol::retention::day(until))
        }
        (None, Some(until)) => format!("{}, until {}", row.state, instant(until)),
        (None, None) => row.state.to_string(),
    }
}

fn print(rows: &[ConsentRow], names: &Names) {
    let mut lines = table(["#", "when", "to", "what", "for", "consent"]);
    for row in rows {
        lines.add_row([
            row.number.to_string(),
            instant(row.at),
            recipient(row, names),
            row.shown.join(", "),
            row.purpose.clone(),
            standing(row),
        ]);
    }
    data!("{lines}");
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        match self.action {
            Action::List { newest } => {
                let (rows, names) =
                    (rows(home, newest, false, screen).await?, Names::read(&client(home)).await?);
                screen.show(&rows, || match rows.is_empty() {
                    true => screen.say("you have consented to nothing yet"),
                    false => print(&rows, &names),
                });
            }
            Action::Show { number } => {
                let row = client(home).publication().consent(number).await?;
                screen.show(&row, || {
                    data!(
                        "to         {}",
                        match row.to.as_str() {
                            NETWORK => readers(&row).unwrap_or("every node of the network"),
                            to => to,
                        }
                    );
                    data!("for        {}", row.purpose);
                    data!("what       {}", row.shown.join(", "));
                    data!("given      {}", instant(row.at));
                    data!("consent    {}", standing(&row));
                    if !row.contact.is_empty() {
                        data!("questions  {}", row.contact);
                    }
                });
            }
            Action::Verify { file } => return verification::run(&file, screen),
            Action::Export { number, out } => {
                let all = match number {
                    Some(number) => client(home).publication().consent_record(number).await?,
                    None => client(home).publication().consent_records().await?.into(),
                };
                write_new(&out, format!("{all:#}\n").as_bytes())?;
                let written = Written { file: out.display().to_string() };
                screen.show(&written, || data!("{}", written.file));
            }
        }
        Ok(ExitCode::SUCCESS)
    }
}

impl SeenBy {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let (rows, names) = (rows(home, self.newest, true, screen).await?, Names::read(&client(home)).await?);
        screen.show(&rows, || match rows.is_empty() {
            true => screen.say("nobody has seen a credential of yours"),
            false => print(&rows, &names),
        });
        Ok(ExitCode::SUCCESS)
    }
}
