//! `knack feedback`.

use std::process::ExitCode;

use super::{
    Outcome, Screen, client,
    screen::{STRONG, WEAK, short, skills, table},
};
use crate::{
    api::search::GiveFeedback,
    client::search::{Feedback, FeedbackReport, Thumb},
    home::Home,
};

/// Re-sort the last results by those that you like and dislike
///
/// Candidates whose occupations, job titles and keywords resemble the liked ones move up. This happens on your machine:
/// nothing is sent, and ranks and signed scores stay. It takes about ten judgements to help. Resemblance can copy your own
/// bias, so compare with the original order. The next query starts afresh.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:\n  knack feedback --like 2,5 --dislike 1\n  knack feedback --undo")]
pub struct Args {
    /// The ranks of good results
    #[arg(long, value_name = "RANK", value_delimiter = ',')]
    like: Vec<usize>,

    /// The ranks of poor results
    #[arg(long, value_name = "RANK", value_delimiter = ',')]
    dislike: Vec<usize>,

    /// Take back the last feedback
    #[arg(long)]
    undo: bool,

    /// Take back all feedback
    #[arg(long, conflicts_with = "undo")]
    reset: bool,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let Args { like, dislike, undo, reset } = self;
        let feedback = Feedback { like, dislike, undo, reset };
        let report = client(home).call(GiveFeedback { feedback }).await?;
        screen.show(&report, || print(&report));
        Ok(ExitCode::SUCCESS)
    }
}

fn print(report: &FeedbackReport) {
    match report.resorted {
        true => {
            data!("{STRONG}re-sorted by your feedback{STRONG:#}; ranks and scores are those of the query")
        }
        false => data!("in the order of the query: there is no feedback"),
    }
    let mut rows = table(["#", "holder", "match", "feedback", "skills"]);
    for row in &report.results {
        let feedback = match row.thumb {
            Some(Thumb::Up) => "liked".to_owned(),
            Some(_) => "disliked".to_owned(),
            None if row.adjustment == 0 => String::new(),
            None => if row.adjustment > 0 { "like the liked" } else { "like the disliked" }.to_owned(),
        };
        let result = &row.candidate;
        rows.add_row([
            result.rank.to_string(),
            short(&result.holder),
            result.closeness.map(|one| one.band.to_string()).unwrap_or_default(),
            feedback,
            skills(result),
        ]);
    }
    data!("{rows}");
    if report.resorted {
        data!("{WEAK}`knack feedback --undo` takes back the last feedback, and --reset all of it{WEAK:#}");
    }
}
