//! `knack job demand`.

mod trends;

use std::{path::PathBuf, process::ExitCode};

use knackmesh_protocol::terms::Region;

use crate::{
    Outcome, Screen, announced,
    api::jobs::{ForgetImported, trends::TrendSource},
    client,
    client::jobs::DemandReport,
    having::Having,
    home::Home,
    screen::{STRONG, WEAK, counted, table, yes},
    taxonomies,
};

/// Show which skills jobs require, and which one would qualify you for the most jobs
///
/// A skill opens a job if it is the only one that you lack for it. Each organisation counts once, however many jobs
/// it has; a job that names no organisation counts separately.
///
/// With --since, show which skills rise and fall. A running node counts postings by the week, and --import adds past
/// ones from files.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack job demand --region DE
  knack job demand jobs/*.txt
  knack job demand 'data analyst' 'business analyst' statistician --as accountant
  knack job demand --import saved-jobs/
  knack job demand --since 6months --region DE")]
pub struct Args {
    /// Occupations, job adverts or job files [default: the posted jobs]
    #[arg(value_name = "ROLE")]
    roles: Vec<String>,

    /// Only jobs posted for this region
    #[arg(long, value_name = "REGION", conflicts_with = "roles")]
    region: Option<Region>,

    /// Maximum number of skills
    #[arg(long, value_name = "N", default_value_t = 20)]
    top: usize,

    /// Show trends since a date (YYYY-MM-DD) or over a duration (12w, 6months, 1y)
    #[arg(long, value_name = "WHEN", conflicts_with_all = ["roles", "occupation", "have"])]
    since: Option<String>,

    /// Whose postings trends are based on: hub, trusted, imported or anyone [default: one of the first three, by size]
    #[arg(long, value_name = "SOURCE", requires = "since")]
    source: Option<TrendSource>,

    /// Count dated job postings for trends: tables, schema.org JSON-LD, JSON Lines, saved pages, or folders of them
    #[arg(long, value_name = "PATH", num_args = 1..)]
    #[arg(conflicts_with_all = ["roles", "occupation", "have", "since", "region"])]
    import: Vec<PathBuf>,

    /// Delete the counts of all imported postings
    #[arg(long, conflicts_with_all = ["roles", "occupation", "have", "since", "region", "import"])]
    forget_imported: bool,

    #[command(flatten)]
    choices: crate::columns::Corrections,

    #[command(flatten)]
    having: Having,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        if !self.import.is_empty() {
            return trends::import(&self.import, &self.choices, home, screen).await;
        }
        if self.forget_imported {
            client(home).call(ForgetImported {}).await?;
            let forgotten = serde_json::json!({ "forgotten": true });
            screen.show(&forgotten, || data!("the counts of all imported postings are deleted"));
            return Ok(ExitCode::SUCCESS);
        }
        if let Some(since) = &self.since {
            let report = client(home).jobs().trends(since, self.region, self.source, self.top).await?;
            trends::print(&report, screen);
            return Ok(ExitCode::SUCCESS);
        }
        let vocabulary = taxonomies::vocabulary(home);
        let mut roles = Vec::new();
        for named in &self.roles {
            let file = announced::read_role(home, named, &vocabulary, &|_| Ok(()), screen)?.0;
            let by = file.by.clone().unwrap_or_else(|| named.clone());
            roles.push((by, file.role(&vocabulary)?));
        }
        let mut report = if roles.is_empty() {
            let (region, assumed) = (self.region.as_ref(), self.having.assumed());
            client(home).jobs().demand(region, &assumed, &vocabulary, |note| screen.say(note)).await?
        } else {
            let (asked, assumed) =
                (Vec::from_iter(roles.iter().map(|(_, role)| role)), self.having.assumed());
            let holdings = client(home)
                .jobs()
                .holdings_for(&asked, &assumed, &vocabulary, |note| screen.say(note))
                .await?;
            DemandReport::new(&roles, &holdings, &vocabulary)
        };
        let doors = report
            .skills
            .iter()
            .filter(|row| row.opens > 0)
            .min_by_key(|row| std::cmp::Reverse(row.doors()))
            .cloned();
        if report.skills.len() > self.top {
            screen.say(&format!(
                "the first {} of {} skills; --top N lists more",
                self.top,
                report.skills.len()
            ));
        }
        report.skills.truncate(self.top);
        screen.show(&report, || {
            let mut rows = table(["skill", "asked for by", "opens", "you have it"]);
            for row in &report.skills {
                let (asked, opens) = match row.recognised {
                    Some(known) => (
                        format!("{} ({})", row.organisations, known.organisations),
                        format!("{} ({})", row.opens, known.opens),
                    ),
                    None => (row.organisations.to_string(), row.opens.to_string()),
                };
                rows.add_row([row.label.as_str(), &asked, &opens, yes(row.held)]);
            }
            data!("{rows}");
            data!("{} of {}", counted(report.roles, "job"), counted(report.organisations, "organisation"));
            if roles.is_empty() {
                data!("{WEAK}in brackets: organisations on your trust list, which rank first because anybody can post{WEAK:#}");
            }
            match &doors {
                Some(row) => {
                    let doors = counted(row.opens, "organisation");
                    data!(
                        "{STRONG}{}{STRONG:#} opens the most jobs: it is the only skill that you lack for a job at {doors}",
                        row.label
                    );
                }
                None => data!("no single skill would qualify you for one of these jobs"),
            }
        });
        Ok(ExitCode::SUCCESS)
    }
}
