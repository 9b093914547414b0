//! `knack query`.

use std::{path::PathBuf, process::ExitCode};

use super::{Outcome, Screen, announced::input, client, duration_ms, screen::print_query};
use crate::{
    api::{Error, Exit},
    client::{jobs::adverts::JobQuery, search::Query},
    home::Home,
    taxonomies,
};

// The help states the client's default as text.
const _: () = assert!(Query::DEADLINE_MS == 5_000);

/// Search for people by job title, advert or skill
///
/// Answers come from your own index and from connected nodes; the best candidates are asked for presentations where their
/// consent allows, and only what verifies counts as proven. What a verification needs of others (status lists, the keys of a
/// did:web) is taken from what candidates send along and from what was fetched earlier; nobody is asked for it, unless you say
/// --fetch. Exits 6 when no other node was reached.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack query 'rust>=3 AND (kubernetes OR nomad) \"distributed systems\" region:DE tier:issuer -java'
  knack query '\"machine learning\">=2 lang:de mode:remote' --top 20 --json
  knack query 'Senior Financial Analyst region:DE' --explain
  knack query --role job.txt region:DE
  knack query 'rust tier:issuer' --fetch --deadline 15s

A query: a job title in one of nine languages, or skills and licences by name, \"quoted name\" or <URI>, with >= > = <= < and a level from 1 to 5; ~skill takes in \
narrower skills, near:skill related ones, weld* what begins so; AND (or nothing), OR, NOT (or -), parentheses; region:DE \
lang:german mode:remote available:2026-12-01 tier:issuer issuer:DID credential:\"NAME\" title:\"JOB TITLE\"; any other word is looked for in the text.")]
pub struct Args {
    /// What is asked; quote it for the shell
    #[arg(value_name = "QUERY", required_unless_present = "role")]
    query: Option<String>,

    /// Search with a job advert (text, PDF, Word, HTML, a job board's JSON) or a role of `knack job`; - reads standard input
    #[arg(long, value_name = "FILE")]
    role: Option<PathBuf>,

    /// No related skills or similar occupations. With --role: only people who meet all that it must have, with its levels and
    /// tiers, and fit its region, languages and modes
    #[arg(long)]
    exact: bool,

    /// Strike an occupation or a skill out of how the job title or advert was read; may be repeated
    #[arg(long, value_name = "NAME")]
    without: Vec<String>,

    /// Say how the query is read, and ask nobody
    #[arg(long)]
    explain: bool,

    /// At most so many results
    #[arg(long, value_name = "N", default_value_t = Query::TOP)]
    top: usize,

    /// The longest the query may take
    #[arg(long, value_name = "DURATION", default_value = "5s", value_parser = duration_ms)]
    deadline: u64,

    /// For what you ask, as the holders will read it
    #[arg(long, value_name = "TEXT", default_value = Query::PURPOSE)]
    purpose: String,

    /// For how many days you keep what is presented
    #[arg(long, value_name = "DAYS", default_value_t = Query::RETENTION_DAYS)]
    retention: u32,

    /// Ask for status lists and keys that are lacking; the candidates' credentials name the servers, which learn that somebody
    /// verifies
    #[arg(long)]
    fetch: bool,

    /// Where holders reach you about their data
    #[arg(long, value_name = "TEXT", default_value = "")]
    contact: String,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let JobQuery { query: role, notes } = self.read_role(home)?;
        let query = Query {
            text: self.query.unwrap_or_default(),
            exact: self.exact,
            without: self.without,
            top: self.top,
            deadline_ms: self.deadline,
            purpose: self.purpose,
            retention_days: self.retention,
            contact: self.contact,
            fetch: self.fetch,
            role,
            notes,
        };
        if self.explain {
            let report = client(home).search().explain(query)?;
            screen.show(&report, || report.understood.iter().for_each(|note| data!("{note}")));
            return Ok(ExitCode::SUCCESS);
        }
        let bar = screen.progress("asking the network");
        let found = client(home).search().query(query).await;
        bar.finish_and_clear();
        let report = found?;
        for note in &report.understood {
            screen.say(note);
        }
        screen.show(&report, || print_query(&report));
        if let Some(clock) = &report.clock {
            screen.say(&format!("people may be missing: {clock}"));
            screen.say("try: set the clock that is wrong, and have it kept right (NTP)");
        }
        if report.coverage.answered > 0 {
            return Ok(ExitCode::SUCCESS);
        }
        screen.say("no other node was reached: this is what your own index holds");
        screen.say("try: `knack up --bootstrap MULTIADDR` with the address of a node of the network");
        Ok(ExitCode::from(Exit::Network as u8))
    }

    /// The query for the file of `--role`, and notes on how it was read.
    fn read_role(&self, home: &Home) -> Result<JobQuery, Error> {
        let Some(file) = &self.role else { return Ok(JobQuery { query: String::new(), notes: Vec::new() }) };
        let (input, vocabulary) = (input(file)?, taxonomies::vocabulary(home));
        Ok(match self.exact {
            true => JobQuery::exact(&input, &vocabulary)?,
            false => JobQuery::of(&input, usize::MAX, &vocabulary)?,
        })
    }
}
