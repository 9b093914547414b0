//! `knack job saved settle`.

use std::process::ExitCode;

use crate::{
    Outcome, Screen,
    api::{Error, Exit},
    client::{Client, hiring::SavedJob, jobs::ConditionDecision},
    screen::table,
};

#[derive(Debug, clap::Args)]
#[command(group = clap::ArgGroup::new("decision").requires("requirement"), after_help = "\
Examples:
  knack job saved settle 1
  knack job saved settle 1 2 --interview
  knack job saved settle 1 2 --ask 'Can you work nights?'
  knack job saved settle 1 1 --require biology
  knack job saved settle 1 3 --require 'Mirth; Sage or Moorepay'")]
pub struct Args {
    /// The number of the saved job
    #[arg(value_name = "N")]
    job: u64,

    /// The number of the requirement; without it, they are listed
    #[arg(value_name = "REQUIREMENT", requires = "decision")]
    requirement: Option<usize>,

    /// Require the skill, the licence or any words that it means; repeat it for alternatives, or put `;` between several
    /// requirements
    #[arg(long, value_name = "WORDS", group = "decision")]
    require: Vec<String>,

    /// Ask applicants this question about it, to answer by yes or no. Never about age, health, family, religion, origin or
    /// present pay
    #[arg(long, value_name = "QUESTION", group = "decision")]
    ask: Option<String>,

    /// Ask about it at the interview
    #[arg(long, group = "decision")]
    interview: bool,

    /// Do without it
    #[arg(long, group = "decision")]
    not_needed: bool,

    /// Take the decision back
    #[arg(long, group = "decision")]
    undo: bool,
}

impl Args {
    pub async fn run(self, client: &Client, screen: &Screen) -> Outcome {
        let mut job = client.hiring().job(self.job).await?;
        if let Some(number) = self.requirement {
            let one = number.checked_sub(1).and_then(|at| job.conditions.get(at)).ok_or_else(|| {
                let hint = format!("list them: `knack job saved settle {}`", self.job);
                Error::new(Exit::Usage, format!("the job has no requirement {number} to settle"), hint)
            })?;
            let decision = match self {
                Args { interview: true, .. } => ConditionDecision::Interview,
                Args { not_needed: true, .. } => ConditionDecision::NotNeeded,
                Args { undo: true, .. } => ConditionDecision::Open,
                _ => ConditionDecision::Require,
            };
            job = match &self.ask {
                Some(question) => client.hiring().ask_applicants(self.job, &one.text, question).await?,
                None => client.hiring().settle(self.job, &one.text, decision, &self.require).await?,
            };
        }
        screen.show(&job, || {
            let mut rows = table(["number", "the advert asks for", "decision", "names to require"]);
            for (one, number) in job.conditions.iter().zip(1_usize..) {
                rows.add_row([
                    number.to_string(),
                    one.text.clone(),
                    one.decision.as_str().to_owned(),
                    one.offer(),
                ]);
            }
            if !job.conditions.is_empty() {
                data!("{rows}");
            }
        });
        print_requirements(&job, screen);
        Ok(ExitCode::SUCCESS)
    }
}

/// Prints what is compared, in the advert's words, with the skill's name where that differs.
pub fn print_requirements(job: &SavedJob, screen: &Screen) {
    let worded = |name: &String| match job.wordings.get(name) {
        Some(words) if !name.to_lowercase().contains(&words.to_lowercase()) => format!("{words} [{name}]"),
        Some(words) => words.clone(),
        None => name.clone(),
    };
    for (kind, names) in [("required", &job.required), ("preferred", &job.preferred)] {
        if !names.is_empty() {
            screen.say(&format!("{kind}: {}", Vec::from_iter(names.iter().map(worded)).join(", ")));
        }
    }
}

/// Prints what is not compared.
pub fn print_uncompared(job: &SavedJob, screen: &Screen) {
    let with = |decision| job.conditions.iter().filter(move |one| one.decision == decision);
    job.conditions
        .iter()
        .flat_map(|one| &one.question)
        .for_each(|text| screen.say(&format!("ask applicants: {text}")));
    with(ConditionDecision::Interview)
        .for_each(|one| screen.say(&format!("ask at the interview: {}", one.text)));
    with(ConditionDecision::Open).for_each(|one| screen.say(&format!("not compared: {}", one.text)));
    if with(ConditionDecision::Open).next().is_some() {
        screen.say(&format!("to settle these: `knack job saved settle {}`", job.number));
    }
}
