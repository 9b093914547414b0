//! `knack issuer evidence`.

use std::{
    path::{Path, PathBuf},
    process::ExitCode,
};

use clap::Subcommand;
use knackmesh_protocol::evidence::Policy;

use crate::{
    Outcome, Screen,
    api::{Error, Exit},
    client,
    client::readers::evidence::{Rules, Scan, Selection},
    columns,
    home::Home,
    screen::{STRONG, WEAK, counted, table},
    taxonomies,
};

/// Derive evidence of your skills from recorded work
///
/// Reads a code repository, or a folder with documents and tables of results, counts the days of work for each skill,
/// and quotes that work. Nothing is executed, and nothing is sent unless you have set a language model. Somebody who knows you can sign the result with
/// `knack issuer mint`. Evidence gives at most level 3, and others see that the claim rests on evidence alone.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack issuer evidence scan ~/code/mill --author me@example.org
  knack issuer evidence scan ~/reports
  knack issuer evidence policy > policy.toml")]
pub struct Args {
    #[command(subcommand)]
    action: Action,
}

#[derive(Debug, Subcommand)]
enum Action {
    /// Scan a repository or folder for evidence
    Scan {
        /// A repository, or a folder with documents
        #[arg(value_name = "DIR")]
        dir: PathBuf,

        /// The author's e-mail address in the commits
        #[arg(long, value_name = "ADDRESS")]
        author: Option<String>,

        /// The policy that maps counts to levels [default: the output of `knack issuer evidence policy`]
        #[arg(long, value_name = "FILE")]
        policy: Option<PathBuf>,

        #[command(flatten)]
        tables: Tables,
    },
    /// Print the built-in policy, as a starting point for your own
    Policy,
}

/// How tables of results are read.
#[derive(Debug, clap::Args)]
pub(crate) struct Tables {
    /// Whose rows count in tables of results that list several people
    #[arg(long, value_name = "NAME")]
    person: Option<String>,

    #[command(flatten)]
    choices: columns::Corrections,
}

impl Tables {
    /// Scans a folder, and prints how its tables were read.
    pub async fn scan(
        &self,
        (dir, author): (&Path, Option<&str>),
        rules: &Rules,
        home: &Home,
        screen: &Screen,
    ) -> Result<Scan, Error> {
        let client = client(home);
        let selection = Selection {
            person: self.person.clone(),
            choices: self.choices.read(&client).await?,
            model: crate::model(home, screen).map(Into::into),
        };
        let scan = Scan::of(dir, author, &selection, rules, &taxonomies::vocabulary(home))?;
        for (file, reading) in &scan.tables {
            columns::print(file, reading, screen);
            client.remember_columns(reading).await?;
        }
        Ok(scan)
    }
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        match self.action {
            Action::Scan { dir, author, policy, tables } => {
                let rules = Rules::read(policy.as_deref())?;
                let scan = tables.scan((&dir, author.as_deref()), &rules, home, screen).await?;
                screen.show(&scan, || {
                    print(&scan);
                    print_drafts(&scan);
                });
                scan.notes.iter().for_each(|note| screen.say(note));
            }
            Action::Policy => {
                let text =
                    Rules::template().map_err(|e| Error::new(Exit::Failed, e.to_string(), "report this"))?;
                screen.show(&Policy::default(), || data!("{text}"));
            }
        }
        Ok(ExitCode::SUCCESS)
    }
}

fn print(scan: &Scan) {
    let report = &scan.report;
    scan.unrated.iter().for_each(|unrated| data!("{unrated}"));
    if report.rows.is_empty() {
        data!(
            "no evidence of a skill was found{}",
            if scan.drafts.is_empty() { "" } else { " by the rules" }
        );
        return;
    }
    let mut lines = table(["skill", "level", "days with work", "from first to last", "records"]);
    for row in &report.rows {
        lines.add_row([
            row.label.clone(),
            row.level.map_or_else(|| "not yet".to_owned(), |level| level.to_string()),
            row.days.to_string(),
            counted(row.span_days, "day"),
            row.records.to_string(),
        ]);
    }
    data!("{lines}");
    for row in &report.rows {
        data!("{STRONG}{}{STRONG:#}", row.label);
        scan.tally(row).iter().for_each(|tally| data!("  {tally}"));
        scan.passages(row).iter().for_each(|passage| data!("  {passage}"));
    }
    if report.rows.iter().any(|row| row.level.is_some()) {
        let command = "knack issuer mint DIR --to DID --skill SKILL";
        data!("{WEAK}somebody who knows you can sign it, at the evidence tier: `{command}`{WEAK:#}");
    }
}

fn print_drafts(scan: &Scan) {
    let Some(model) = &scan.model else { return };
    data!(
        "\ndrafts of the model {model}, which count only if the attestor names them in `knack issuer mint --skill`:"
    );
    for row in &scan.drafts {
        data!("{STRONG}{}{STRONG:#}, on {}", row.label, counted(row.days, "day"));
        scan.passages(row).iter().for_each(|passage| data!("  {passage}"));
    }
}
