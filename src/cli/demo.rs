//! `knack demo`.

mod sample;
mod summary;

use std::process::ExitCode;

use super::{
    Outcome, Screen,
    screen::{STRONG, print_query, print_why, short},
};
use crate::api::{Error, Exit};
use knackmesh_lab::demo::{
    self, Progress, WholeReport,
    team::{self, TeamReport},
};

/// Run a sample network on this machine: issuers, professionals and an employer
///
/// Starts 22 nodes on loopback, each with its own keys, home and sockets. People publish the skills in their CVs, an
/// employer searches with a job advert, and the best match proves her licence. Leaves nothing behind.
/// --verbose adds each step, the scores' explanations and every check.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Examples:\n  knack demo\n  knack demo --open\n  knack demo --verbose\n  knack demo --json\n  knack demo team"
)]
pub struct Args {
    /// Explore a sample association in the browser, as a nurse, a recruiter, a school or its operator, until Ctrl-C
    #[arg(long)]
    open: bool,

    /// Print the URL instead of opening a browser
    #[arg(long, requires = "open")]
    print: bool,

    #[command(subcommand)]
    story: Option<Story>,
}

/// An alternative scenario.
#[derive(Debug, clap::Subcommand)]
enum Story {
    /// A project from staffing to outcome: six nodes, and a team that is found by the credentials it earned
    #[command(after_help = "Examples:\n  knack demo team\n  knack demo team --json")]
    Team,
}

impl Args {
    pub async fn run(self, screen: &Screen) -> Outcome {
        if self.open {
            return match self.story {
                None => sample::run(self.print, screen).await,
                Some(_) => {
                    Err(Error::new(Exit::Usage, "--open has no team scenario", "leave out --open or `team`"))
                }
            };
        }
        let tells_steps = screen.verbose || screen.json || self.story.is_some();
        if !tells_steps {
            screen.say(
                "Starting a network of sample people on this machine. This takes half a minute or more.",
            );
        }
        let bar = screen.progress("the demonstration begins");
        let say = |progress: Progress<'_>| match progress {
            // Without a terminal there is no bar, and a line must do.
            Progress::Doing { what, done: 0, .. } if tells_steps && bar.is_hidden() => {
                screen.say(&format!("  {what} ..."))
            }
            Progress::Doing { what, parts: 1, .. } => bar.set_message(what.to_owned()),
            Progress::Doing { what, done, parts } => bar.set_message(format!("{what}: {done} of {parts}")),
            Progress::Done(line) if tells_steps => bar.suspend(|| screen.say(&format!("- {line}"))),
            Progress::Done(_) => {}
        };
        let shown: Result<(), _> = match self.story {
            None => demo::run_with_advert(say).await.map(|report| {
                bar.finish_and_clear();
                screen.show(&report, || {
                    summary::print_hiring(&report);
                    match screen.verbose {
                        true => print_details(&report),
                        false => summary::print_others(&report),
                    }
                    summary::print_end(&report);
                });
            }),
            Some(Story::Team) => team::run(say).await.map(|report| {
                bar.finish_and_clear();
                screen.show(&report, || print_team(&report));
            }),
        };
        bar.finish_and_clear();
        shown?;
        Ok(ExitCode::SUCCESS)
    }
}

fn print_details(WholeReport { report, by_advert, through_hub, .. }: &WholeReport) {
    let mut query = report.query.clone();
    query.withheld.clear();
    let name = |key: &str| report.names.get(key).copied().unwrap_or("?");
    data!("\n{STRONG}search by query{STRONG:#} {}", demo::QUERY);
    print_query(&query, &Screen::VERBOSE);
    let cast: Vec<String> =
        query.results.iter().map(|r| format!("{} is {}", short(&r.holder), name(&r.holder))).collect();
    data!("{}", cast.join(", "));
    if let Some(first) = query.results.first() {
        data!("\n{STRONG}why {} is first{STRONG:#}", name(&first.holder));
        print_why(first);
    }
    let asked = &report.inquiries;
    data!("\n{STRONG}inquiries to the top three{STRONG:#}");
    data!("  {:<8} agrees, and shows the credentials asked for: {}", asked.accepted, asked.answer);
    data!(
        "  {:<8} declined, and {} did not answer; the employer cannot tell which",
        asked.declined,
        asked.ignored
    );
    data!("\n{STRONG}not shown{STRONG:#}");
    for one in &report.not_shown {
        let found = one
            .found
            .as_deref()
            .map_or(String::new(), |f| format!("\n           the employer's node found: {f}"));
        data!("  {:<8} {}{found}", one.name, one.because);
    }
    let grown = &report.growth;
    data!("\n{STRONG}skill gap closed by a course{STRONG:#}");
    data!(
        "  {:<8} {}: one requirement missing, then {} for {}, then none; found and asked: {}",
        grown.who,
        grown.job,
        grown.course,
        grown.cost,
        grown.answer
    );
    data!(
        "\n{STRONG}asked while offline, through a hub{STRONG:#}\n  {:<8} {}",
        through_hub.who,
        through_hub.answer
    );
    data!("\n{STRONG}backdating detected{STRONG:#}\n  a degree {}", report.backdated);
    data!("\n{STRONG}search by job advert{STRONG:#} (sample CVs of a nurse, a nursing assistant and a chef)");
    by_advert.advert.lines().for_each(|line| data!("  | {line}"));
    by_advert.found.understood.iter().for_each(|note| data!("read as {note}"));
    print_query(&by_advert.found.clone(), &Screen::VERBOSE);
    by_advert.found.results.iter().take(1).for_each(print_why);
}

fn print_team(report: &TeamReport) {
    let name = |key: &str| report.names.get(key).map_or("?", String::as_str);
    data!("\n{STRONG}{}{STRONG:#}", report.contract.row.title);
    for seat in &report.contract.places {
        let needs: Vec<&str> = seat.needs.iter().map(|need| need.need.as_str()).collect();
        let who = seat.member.as_ref().map_or("nobody", |member| name(member.did.as_str()));
        data!("  {:<10} {who} proved {}, and earned {}", seat.name, needs.join(", "), seat.gains.join(", "));
    }
    for (who, why) in &report.refused {
        data!("  {:<10} {who} has no seat: {why}", "");
    }
    data!("");
    print_query(&report.query, &Screen::VERBOSE);
    let cast =
        report.query.results.iter().map(|row| format!("{} is {}", short(&row.holder), name(&row.holder)));
    data!("{}", cast.collect::<Vec<_>>().join(", "));
}
