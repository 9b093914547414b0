//! `knack query`.

use std::{path::PathBuf, process::ExitCode};

use knackmesh_protocol::vocabulary::Vocabulary;
use serde::Serialize;

use super::{Outcome, Screen, ask, duration_ms, mismatch, screen::print_query};
use crate::{
    api::{Error, Exit, QueryOrder, Reply, Request},
    client::jobs::{adverts::JobQuery, roles::people_meeting},
    home::Home,
    node::read_query,
    taxonomies,
};

/// Ask the network for people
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

    /// Search with a job advert (text, PDF, Word, HTML, a job board's JSON) or a role of `knack role`; - reads standard input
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
    #[arg(long, value_name = "N", default_value_t = 10)]
    top: usize,

    /// The longest the query may take
    #[arg(long, value_name = "DURATION", default_value = "5s", value_parser = duration_ms)]
    deadline: u64,

    /// For what you ask, as the holders will read it
    #[arg(long, value_name = "TEXT", default_value = "recruitment")]
    purpose: String,

    /// For how many days you keep what is presented
    #[arg(long, value_name = "DAYS", default_value_t = 30)]
    retention: u32,

    /// Ask for status lists and keys that are lacking; the candidates' credentials name the servers, which learn that somebody
    /// verifies
    #[arg(long)]
    fetch: bool,

    /// Where holders reach you about their data
    #[arg(long, value_name = "TEXT", default_value = "")]
    contact: String,
}

/// How a query is read.
#[derive(Serialize)]
struct Explanation {
    query: String,
    /// What other nodes are asked.
    canonical: String,
    understood: Vec<String>,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let JobQuery { query, notes } = self.asked(home)?;
        if self.explain {
            return explain(query, notes, &taxonomies::vocabulary(home), screen);
        }
        let order = QueryOrder {
            query,
            top: self.top,
            deadline_ms: self.deadline,
            purpose: self.purpose,
            retention_days: self.retention,
            contact: self.contact,
            fetch: self.fetch,
        };
        let bar = screen.progress("asking the network");
        let answer = ask(home, Request::Query(order)).await;
        bar.finish_and_clear();
        let Reply::Found(mut report) = answer? else { return Err(mismatch()) };
        report.understood.extend(notes);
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
}

impl Args {
    /// The query as it was typed, after what `--role` asks for; and notes on how that file was read.
    fn asked(&self, home: &Home) -> Result<JobQuery, Error> {
        let typed = self.query.clone().unwrap_or_default();
        let vocabulary = taxonomies::vocabulary(home);
        let (role, notes) = match &self.role {
            None => (String::new(), Vec::new()),
            Some(file) if self.exact => (people_meeting(file, &vocabulary)?, Vec::new()),
            Some(file) => {
                JobQuery::of_file(file, usize::MAX, &vocabulary).map(|job| (job.query, job.notes))?
            }
        };
        let is_exact = self.exact && !typed.is_empty();
        let mut parts =
            vec![if !role.is_empty() && typed.contains(" OR ") { format!("({typed})") } else { typed }];
        parts.insert(0, role);
        parts.extend(is_exact.then(|| "match:exact".to_owned()));
        parts.extend(self.without.iter().map(|name| format!("without:\"{}\"", name.replace('"', " "))));
        parts.retain(|part| !part.is_empty());
        Ok(JobQuery { query: parts.join(" "), notes })
    }
}

fn explain(query: String, notes: Vec<String>, vocabulary: &Vocabulary, screen: &Screen) -> Outcome {
    let parsed = read_query(&query, vocabulary)?;
    let report = Explanation {
        query,
        canonical: parsed.query.to_string(),
        understood: [parsed.notes, notes].concat(),
    };
    screen.show(&report, || report.understood.iter().for_each(|note| data!("{note}")));
    Ok(ExitCode::SUCCESS)
}
