//! `knack job alert`.

use std::process::ExitCode;

use crate::{
    Outcome, Screen,
    api::{jobs::alerts::AlertReport, place},
    client,
    home::Home,
};

/// Get a weekly e-mail from your hub about new jobs
///
/// The hub matches jobs with your published profile, or else with your words. It needs your confirmed e-mail address,
/// and keeps the words, the town and the distance. Without an option, this shows your alert.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack job alert --on
  knack job alert --words electrician --town Leeds --within 40
  knack job alert --off")]
pub struct Args {
    /// Start the alert, or replace it; the next three options imply this
    #[arg(long)]
    on: bool,

    /// A search, as for `knack job search`
    #[arg(long, value_name = "TEXT")]
    words: Option<String>,

    /// Where distances are measured from; by default your published area, and with --words nowhere
    #[arg(long, value_name = "NAME")]
    town: Option<String>,

    /// The greatest distance; by default your travel distance
    #[arg(long, value_name = "KM")]
    within: Option<u32>,

    /// End the alert; other e-mails go on
    #[arg(long, conflicts_with_all = ["on", "words", "town", "within"])]
    off: bool,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let client = client(home);
        let hub = client.hub();
        let alert = if self.off {
            hub.end_job_alert().await?;
            None
        } else if self.on || self.words.is_some() || self.town.is_some() || self.within.is_some() {
            let town = self.town.as_deref().map(place::town).transpose()?;
            let alert =
                hub.draft_job_alert(self.words.as_deref().unwrap_or_default(), town, self.within).await?;
            hub.set_job_alert(&alert).await?;
            Some(alert)
        } else {
            hub.job_alert().await?
        };
        let report = AlertReport::from(alert);
        screen.show(&report, || data!("{}", described(&report)));
        Ok(ExitCode::SUCCESS)
    }
}

fn described(report: &AlertReport) -> String {
    if !report.active {
        return "you have no job alert".to_owned();
    }
    let jobs = match report.words.as_str() {
        "" => "that fit your published profile".to_owned(),
        words => format!("for `{words}`"),
    };
    let centre = report.town.as_deref().unwrap_or("your published area");
    let distance = report.within_km.map(|km| format!(", within {km} km of {centre}")).unwrap_or_default();
    format!("a weekly e-mail names new jobs {jobs}{distance}")
}
