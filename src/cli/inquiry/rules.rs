//! `knack inquiry rules`.

use std::process::ExitCode;

use clap::ValueEnum;

use super::print_rules;
use crate::{
    Outcome, Screen, audience, client,
    client::inquiry::{Askers, Rules},
    home::Home,
};

/// Set who may send you inquiries, and their rate limit
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Examples:\n  knack inquiry rules\n  knack inquiry rules --from organisations --a-day 5\n  knack inquiry rules --hide-from example.com"
)]
pub struct Args {
    /// Who may send inquiries; an organisation qualifies if its issuer is on your trust list
    #[arg(long, value_name = "WHO")]
    from: Option<From>,

    /// Maximum inquiries per day; 0 for no limit
    #[arg(long, value_name = "N")]
    a_day: Option<u32>,

    /// Add a name or domain to your hide list, which blocks its inquiries; see `knack consent audience`
    #[arg(long, value_name = "NAME|DOMAIN", value_delimiter = ',')]
    hide_from: Vec<String>,

    /// Remove one from that list
    #[arg(long, value_name = "NAME|DOMAIN", value_delimiter = ',')]
    show_to: Vec<String>,
}

#[derive(Clone, Copy, Debug, ValueEnum)]
enum From {
    Anyone,
    Organisations,
    Nobody,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let from = self.from.map(|from| match from {
            From::Anyone => Askers::Anyone,
            From::Organisations => Askers::Organisations,
            From::Nobody => Askers::Nobody,
        });
        let session = client(home);
        let change = Rules { from, a_day: self.a_day, hide_from: self.hide_from, show_to: self.show_to };
        let rules = session.inquiry().rules(change).await?;
        if let Some(report) = &rules.hiding {
            let hiding = audience::hiding(report.visibility.readers, &report.visibility.hidden);
            hiding.iter().for_each(|line| screen.say(line));
            audience::tell_matches(&session, &report.visibility, screen).await?;
            audience::tell_changes(report.was_narrowed, report.offers_new_number, screen);
            for hub in report.hubs.iter().filter(|hub| !hub.confirmed) {
                screen.say(&format!("hub {} has not confirmed that yet; `knack up` keeps trying", hub.label));
            }
        }
        screen.show(&rules, || print_rules(&rules));
        Ok(ExitCode::SUCCESS)
    }
}
