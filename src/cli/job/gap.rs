//! `knack job gap`.

use std::process::ExitCode;

use knackmesh_protocol::{
    growth::{Need, RequirementCount, State, has_levels},
    text::shown,
};

use crate::{
    Outcome, Screen, announced,
    api::Error,
    client,
    client::jobs::{GapReport, GapRow},
    having::Having,
    home::Home,
    screen::{BAD, GOOD, STRONG, WEAK, counted, table},
    taxonomies,
};

/// See what you lack for a job, and what you probably have already
///
/// The gap is computed locally: nothing is sent, and nobody learns what you lack. It counts the requirements that you
/// meet, as the employer's list of candidates does. A closely related skill meets a requirement too.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack job gap 'restaurant manager'
  knack job gap job.txt
  knack job gap role.json --as nurse --have 'manage budgets=2'")]
pub struct Args {
    /// A job title, a job advert or job file, - for standard input, or a posted job
    #[arg(value_name = "ROLE")]
    role: String,

    #[command(flatten)]
    having: Having,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let vocabulary = taxonomies::vocabulary(home);
        let (assumed, knack, mut notes) = (self.having.assumed(), client(home), Vec::new());
        let found = async {
            let role = announced::noted_role(home, &self.role, &vocabulary, &mut notes).await?;
            let jobs = knack.jobs();
            let report = jobs.gap(&role, &assumed, &vocabulary, |note| notes.push(note.to_owned())).await?;
            Ok::<_, Error>((report, jobs.unanswered(&[&role], &assumed, &vocabulary).await?.concat()))
        }
        .await;
        if let Ok((report, unanswered)) = &found {
            screen.show(report, || print(report, unanswered));
        }
        notes.iter().for_each(|note| screen.say(note));
        let (report, unanswered) = found?;
        advise(&report, &unanswered, screen);
        Ok(ExitCode::SUCCESS)
    }
}

/// `2 of 7 requirements`, but no fraction while some are unanswered.
pub(crate) fn count_text(count: RequirementCount, unanswered: usize) -> String {
    match (count.met, unanswered) {
        (_, 0) => count.to_string(),
        (0, _) => format!("{} to answer", counted(unanswered, "requirement")),
        (met, _) => format!("{} met, {unanswered} to answer", counted(met, "requirement")),
    }
}

/// The first line of a gap and of a path.
pub(crate) fn print_count(title: &str, count: RequirementCount, unanswered: usize) {
    let (title, style) = (shown(title), if count.met == count.required { GOOD } else { STRONG });
    match (count.required, unanswered) {
        (0, _) => data!("{STRONG}{title}{STRONG:#}: no required skill or licence was found"),
        (_, 0) => data!("{STRONG}{title}{STRONG:#}: you meet {style}{count}{style:#}"),
        _ => data!("{STRONG}{title}{STRONG:#}: {}", count_text(count, unanswered)),
    }
}

fn print(report: &GapReport, unanswered: &[Need]) {
    print_count(&report.title, report.requirements(), unanswered.len());
    let (occupations, skills): (Vec<_>, Vec<_>) =
        report.must.iter().partition(|row| row.skill.is_occupation());
    for row in occupations {
        let because =
            if row.held.is_some() || row.state == State::Met { row.because.as_str() } else { "not yours" };
        data!("occupation: {} ({because})", row.label);
    }
    print_rows(skills, "must have", unanswered);
    print_rows(report.nice.iter().collect(), "optional, not counted", &[]);
    for row in report.must.iter().filter(|row| row.is_missing_licence()) {
        data!("{BAD}{}{BAD:#} is {}", row.label, row.because);
    }
}

fn print_rows(mut rows: Vec<&GapRow>, title: &str, unanswered: &[Need]) {
    if rows.is_empty() {
        return;
    }
    let mut lines = table([title, "level", "you"]);
    // What is to be done first stands first; of equals, what is worth most.
    let order = |row: &GapRow| (row.state == State::Met, row.state, std::cmp::Reverse(row.share));
    rows.sort_by_key(|row| order(row));
    for row in rows {
        let or = row.or.iter().map(|other| format!(" or {other}")).collect::<String>();
        lines.add_row([
            format!("{}{or}", row.label),
            if has_levels(&row.skill) { row.level.to_string() } else { "any".to_owned() },
            match (unanswered.iter().any(|need| row.is_for(need)), row.state) {
                (true, State::New) if row.points == 0 => "not answered yet".to_owned(),
                (true, _) => format!("not answered yet; {}", row.because),
                (false, _) => row.because.clone(),
            },
        ]);
    }
    data!("{lines}");
}

/// What can be done at once.
fn advise(report: &GapReport, unanswered: &[Need], screen: &Screen) {
    if !unanswered.is_empty() {
        screen.say(&format!("{WEAK}say which of these you can do: knack job checklist ROLE{WEAK:#}"));
    }
    if (unanswered.is_empty() || screen.verbose) && report.must.iter().any(|row| row.state != State::Met) {
        screen.say(&format!("{WEAK}which courses close the gap: knack job path ROLE --offers FILE{WEAK:#}"));
    }
}
