//! `knack hub feed` and `knack hub post`.

use std::{path::PathBuf, process::ExitCode};

use knackmesh_protocol::{key::PublicKey, time::Day};
use serde_json::json;

use super::moderation::BY;
use crate::{
    Outcome, Screen, announced,
    api::{Error, Exit, hub::ListFeeds, place},
    client,
    client::console::feeds::{EmployerJob, Feed},
    home::Home,
    language::{Language, Translate},
    screen::{instant, table},
};

/// List, add or remove the job feeds that fill your board
///
/// A running hub reads each feed daily: Indeed-style XML, RSS, Atom, JobPosting, Greenhouse, Lever or Personio.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack hub feed
  knack hub feed --add https://foods.example/jobs.xml")]
pub struct Feeds {
    /// A feed, or a careers page at Greenhouse, Lever or Personio
    #[arg(long, value_name = "URL", group = "action")]
    add: Option<String>,

    /// The employer of the jobs for which the feed names none
    #[arg(long, value_name = "NAME", requires = "add")]
    employer: Option<String>,

    /// All jobs of the feed are remote, so a town in their text is not their place
    #[arg(long, requires = "add")]
    remote: bool,

    /// Read a feed now
    #[arg(long, value_name = "ID|URL", group = "action")]
    read: Option<String>,

    /// Remove a feed, and close its jobs
    #[arg(long, value_name = "ID|URL", group = "action")]
    remove: Option<String>,
}

impl Feeds {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let knack = client(home);
        let console = knack.console(BY);
        if let Some(which) = &self.remove {
            console.remove_feed(which).await?;
        }
        let feeds = match (self.add, self.read) {
            (Some(url), _) => vec![report(
                console.add_feed(&url, &self.employer.unwrap_or_default(), self.remote, usize::MAX).await?,
                screen,
            )?],
            (_, Some(which)) => vec![report(console.read_feed(&which, usize::MAX).await?, screen)?],
            _ => knack.call(ListFeeds {}).await?,
        };
        screen.show(&feeds, || {
            if feeds.is_empty() {
                data!("this hub reads no feeds");
                return;
            }
            let mut lines = table(["id", "URL", "jobs", "left out", "checked", "failure"]);
            for feed in &feeds {
                lines.add_row([
                    feed.id.clone(),
                    feed.url.clone(),
                    feed.jobs.to_string(),
                    feed.skipped.to_string(),
                    instant(feed.checked),
                    feed.failure.as_ref().map(|failure| failure.message.clone()).unwrap_or_default(),
                ]);
            }
            data!("{lines}");
        });
        Ok(ExitCode::SUCCESS)
    }
}

fn report(feed: Feed, screen: &Screen) -> Result<Feed, Error> {
    if let Some(failure) = feed.failure {
        return Err(Error::new(Exit::Failed, failure.message, "no job was closed; try again later")
            .with_code(failure.code));
    }
    for job in &feed.skipped_jobs {
        screen.say(&format!("left out: {}: {}", job.title, Language::English.say(job.reason.wording())));
    }
    Ok(feed)
}

/// Post a job on your board for an employer, or close it
///
/// People apply on the employer's own page. To edit the job, post it again with the same title, employer, link and town.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Example:
  knack hub post advert.txt --employer 'Sample Foods' --apply https://foods.example/jobs/1")]
pub struct Post {
    /// The job advert; `-` is standard input
    #[arg(value_name = "FILE", required_unless_present = "close", requires_all = ["employer", "apply"])]
    advert: Option<PathBuf>,

    /// The employer's name
    #[arg(long, value_name = "NAME")]
    employer: Option<String>,

    /// The page on which people apply
    #[arg(long, value_name = "URL")]
    apply: Option<String>,

    /// Where the work is [default: the advert's town]
    #[arg(long, value_name = "TOWN")]
    town: Option<String>,

    /// The closing date [default: the advert's, else in 30 days]
    #[arg(long, value_name = "YYYY-MM-DD")]
    until: Option<Day>,

    /// Close a job that you posted, by its key in `knack hub jobs`
    #[arg(long, value_name = "KEY", conflicts_with = "advert")]
    close: Option<PublicKey>,
}

impl Post {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let knack = client(home);
        if let Some(key) = self.close {
            knack.console(BY).close_posted_job(key).await?;
            screen.show(&json!({ "closed": key }), || data!("closed {key}"));
            return Ok(ExitCode::SUCCESS);
        }
        let job = EmployerJob {
            employer: self.employer.unwrap_or_default(),
            apply_url: self.apply.unwrap_or_default(),
            advert: announced::input(&self.advert.unwrap_or_default())?,
            town: self.town.as_deref().map(place::town).transpose()?,
            closes: self.until,
        };
        let posted = knack.console(BY).post_for_employer(job).await?;
        posted.questions.iter().for_each(|question| screen.say(&format!("left open: {question}")));
        screen.show(&posted, || {
            data!("posted {}: {}", posted.title, posted.url.clone().unwrap_or(posted.key.to_string()))
        });
        Ok(ExitCode::SUCCESS)
    }
}
