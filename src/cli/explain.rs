//! `knack score verify`.

use std::{fs, path::PathBuf, process::ExitCode};

use knackmesh_protocol::limits::SCORE_FILE_BYTES_MAX;

use super::{
    Outcome, Screen, client,
    screen::{BAD, GOOD, STRONG, instant},
    writing::write_new,
};
use crate::{
    api::{Error, Exit, ScoreFile, grouped},
    client::search::ScoreReport,
    home::Home,
};

/// Recompute a score from its signed statement
///
/// A searcher signs how each candidate was scored, and can hand that to them with --out. Whoever has the file gets the same whole numbers from
/// the same query, summary and standing of claims, or sees that they differ. Exits with 3 when they do.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack score verify 1
  knack score verify 1 --out score.json
  knack score verify score.json --json")]
pub struct Args {
    /// A rank of the last query, or a file that somebody wrote with --out
    #[arg(value_name = "RANK|FILE")]
    what: String,

    /// Write all that the score was made from into this file
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let file = match self.what.parse::<usize>() {
            Ok(rank) => client(home).search().score(rank).await?,
            Err(_) => read(&self.what)?,
        };
        if let Some(out) = &self.out {
            write_new(out, (serde_json::to_string_pretty(&file).unwrap_or_default() + "\n").as_bytes())?;
            screen.say(&format!("{} can be given to the candidate", out.display()));
        }
        let report = client(home).search().recompute(&file)?;
        screen.show(&report, || print(&report));
        Ok(if report.same { ExitCode::SUCCESS } else { ExitCode::from(Exit::NotVerified as u8) })
    }
}

fn print(report: &ScoreReport) {
    data!("scored by  {}", report.seeker);
    data!("on         {}", instant(report.time));
    data!("query      {}", report.query);
    for term in &report.terms {
        data!("  {:>10}  {}", grouped(term.points), term.term);
    }
    data!("  {:>10}  {STRONG}as stated{STRONG:#}", grouped(i64::try_from(report.points).unwrap_or(i64::MAX)));
    match report.same {
        true => data!("  {GOOD}the same comes out here{GOOD:#}"),
        false => data!("  {:>10}  {BAD}comes out here{BAD:#}", grouped(report.computed)),
    }
}

fn read(path: &str) -> Result<ScoreFile, Error> {
    let refuse = |why: String| {
        Error::new(
            Exit::Usage,
            format!("{path}: {why}"),
            "name a rank, or a file of `knack score verify RANK --out FILE`",
        )
    };
    let size = fs::metadata(path).map_err(|e| refuse(e.to_string()))?.len();
    if size > SCORE_FILE_BYTES_MAX as u64 {
        return Err(refuse("too large for a score".to_owned()));
    }
    let text = fs::read_to_string(path).map_err(|e| refuse(e.to_string()))?;
    serde_json::from_str(&text).map_err(|e| refuse(e.to_string()))
}
