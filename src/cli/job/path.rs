//! `knack job path`.

use std::{path::PathBuf, process::ExitCode};

use knackmesh_protocol::{growth::By, role::Currency, text::shown, vocabulary::licence};

use super::gap;
use crate::{
    Outcome, Screen, announced,
    api::Error,
    client,
    client::jobs::{Chosen, Input, LearningPath, OfferRow, PathRequest},
    having::Having,
    home::Home,
    screen::{BAD, STRONG, WEAK, counted, short, table},
    taxonomies,
};

/// Notes on the courses that are printed without `--verbose`, so that the answer stays on the screen.
const NOTES: usize = 10;

/// Find the courses that close the gap to a job, by cost or by time
///
/// Of the courses whose subject and audience fit the job, finds the cheapest or quickest set that meets every requirement
/// that can be met, in a feasible order.
/// The path is computed locally: no school learns that you looked.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack job path 'data analyst' --offers courses.csv
  knack job path job.txt --offers college.html --offers academy.csv --by days
  knack job path role.json --offers courses.csv --as accountant --json

Courses are read from tables with the columns title, gains, needs, cost and days, web pages with schema.org courses, or files written by `knack course new`.")]
pub struct Args {
    /// An occupation, a job advert or job file, - for standard input, or a posted job
    #[arg(value_name = "ROLE")]
    role: String,

    /// A file with courses; may be repeated [default: the courses posted by issuers on your trust list]
    #[arg(long, value_name = "FILE")]
    offers: Vec<PathBuf>,

    /// Include posted courses of any issuer
    #[arg(long, conflicts_with = "offers")]
    any_issuer: bool,

    /// Count the skills that are guessed from the descriptions of the courses in those files
    #[arg(long, requires = "offers")]
    confirm: bool,

    /// What to minimise first
    #[arg(long, value_name = "WHAT", value_enum, default_value_t = Saved::Cost)]
    by: Saved,

    /// Use only courses in this currency; it also applies to amounts without one
    ///
    /// [default: the currency of all courses, else EUR]
    #[arg(long, value_name = "CODE")]
    currency: Option<Currency>,

    #[command(flatten)]
    having: Having,
}

/// What a path minimises first.
#[derive(Clone, Copy, Debug, clap::ValueEnum)]
enum Saved {
    /// Money, then time
    Cost,
    /// Time, then money
    Days,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let vocabulary = taxonomies::vocabulary(home);
        let (mut of_job, mut notes) = (Vec::new(), Vec::new());
        let role = announced::noted_role(home, &self.role, &vocabulary, &mut of_job).await;
        let role = role.inspect_err(|_| of_job.iter().for_each(|note| screen.say(note)))?;
        let request = PathRequest {
            catalogues: inputs(&self.offers)?,
            any_issuer: self.any_issuer,
            confirm: self.confirm,
            by: match self.by {
                Saved::Cost => By::Cost,
                Saved::Days => By::Days,
            },
            currency: self.currency,
            assumed: self.having.assumed(),
            issuer_name: short,
        };
        let on_note = |note: &str| notes.push(note.to_owned());
        let report = client(home).jobs().explained_path(&role, &request, &vocabulary, on_note).await;
        if let Ok(report) = &report {
            let unanswered =
                client(home).jobs().unanswered(&[&role], &request.assumed, &vocabulary).await?.concat();
            screen.show(report, || print(report, unanswered.len()));
        }
        let most = if screen.verbose { notes.len() } else { NOTES };
        of_job.iter().chain(notes.iter().take(most)).for_each(|note| screen.say(note));
        if notes.len() > most {
            screen.say(&format!("{}; --verbose shows all", counted(notes.len() - most, "more note")));
        }
        report?;
        Ok(ExitCode::SUCCESS)
    }
}

fn inputs(files: &[PathBuf]) -> Result<Vec<Input>, Error> {
    files.iter().map(|file| announced::input(file)).collect()
}

fn print(path: &LearningPath, unanswered: usize) {
    let report = &path.report;
    gap::print_count(&report.title, path.requirements, unanswered);
    if unanswered > 0 {
        data!("this plan assumes that you lack what you have not answered: `knack job checklist ROLE`");
    }
    if let Some(own) = &path.neighbouring {
        data!("your work as {own} takes you part of the way: it is a neighbouring occupation");
    }
    if !report.steps.is_empty() {
        let mut rows = table(["#", "take", "at", "cost", "days", "because it gives", "why this course"]);
        for (at, step) in report.steps.iter().enumerate() {
            let mut gives = step.closes.clone();
            gives.extend(step.opens.iter().map(|later| format!("what {} asks for", shown(later))));
            rows.add_row([
                (at + 1).to_string(),
                shown(&step.title),
                step.provider.as_deref().map(shown).unwrap_or_default(),
                step.cost.to_string(),
                step.days.to_string(),
                gives.join(", "),
                match path.reasons[at] {
                    Chosen::Subject => "that is its subject",
                    Chosen::Work => "it is for this kind of work",
                    Chosen::Prerequisite => "a later course requires it",
                    _ => "no course on that subject fits",
                }
                .to_owned(),
            ]);
        }
        data!("{rows}");
        let days = counted(report.days, "day");
        let cost = if report.cost.amount == 0 { "no fee".to_owned() } else { report.cost.to_string() };
        data!("{STRONG}{cost} and {days}{STRONG:#}; then you meet {}", path.requirements_after);
        if let Some(occupation) = &path.experience {
            data!("the job also asks for experience as {occupation}, which no course gives");
        }
    } else if report.unoffered.is_empty() {
        data!("nothing is missing");
    }
    let is_taught = |row: &&OfferRow| path.passed_over.iter().any(|course| course.skill == row.label);
    let (unfit, untaught): (Vec<_>, Vec<_>) = report.unoffered.iter().partition(is_taught);
    for (words, rows) in [("no course teaches", untaught), ("no course fits for", unfit)] {
        let name = |row: &&OfferRow| match licence::is_exact(&row.skill) {
            true => row.label.clone(),
            false => format!("{} {}", row.label, row.level),
        };
        if !rows.is_empty() {
            data!("{BAD}{words}{BAD:#} {}", rows.iter().map(name).collect::<Vec<_>>().join(", "));
        }
    }
    for course in &path.passed_over {
        data!("{WEAK}passed over for {}: {}{WEAK:#}", course.skill, course.words());
    }
    if report.steps.is_empty() {
        data!("{WEAK}compared {}{WEAK:#}", counted(report.offers, "course"));
    } else if report.best {
        data!(
            "{WEAK}compared {}; optimal among those whose titles are nearest to the job{WEAK:#}",
            counted(report.offers, "course")
        );
    } else {
        data!("{WEAK}best found among {}, not proven optimal{WEAK:#}", counted(report.offers, "course"));
    }
}
