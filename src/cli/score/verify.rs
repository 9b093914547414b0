//! `knack score verify`.

use std::{fs, path::PathBuf, process::ExitCode};

use knackmesh_protocol::{limits::SCORE_FILE_BYTES_MAX, skill::SkillId, vocabulary::Vocabulary};

use crate::{
    Outcome, Screen,
    api::{Error, Exit, ScoreFile, grouped, search::GetScoreFile},
    client,
    client::search::ScoreReport,
    home::Home,
    screen::{BAD, GOOD, STRONG, instant},
    taxonomies,
    writing::write_new,
};

/// Recompute a score from its signed statement
///
/// A searcher signs the inputs of each candidate's score, and can export them for the candidate with --out. Scoring
/// uses integers, so anyone with the file can reproduce it exactly from the query, the summary and the standing of
/// the claims. Exits with 3 if the result differs.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack score verify 1
  knack score verify 1 --out score.json
  knack score verify score.json --json")]
pub struct Args {
    /// A rank in the last query, or a file written with --out
    #[arg(value_name = "RANK|FILE")]
    what: String,

    /// Write the score statement and all its inputs to this file
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let file = match self.what.parse::<usize>() {
            Ok(rank) => client(home).call(GetScoreFile { rank }).await?,
            Err(_) => read(&self.what)?,
        };
        if let Some(out) = &self.out {
            write_new(out, (serde_json::to_string_pretty(&file).unwrap_or_default() + "\n").as_bytes())?;
            screen.say(&format!("{} can be given to the candidate", out.display()));
        }
        let report = client(home).search().recompute(&file)?;
        screen.show(&report, || print(&report, &taxonomies::vocabulary(home)));
        Ok(if report.same { ExitCode::SUCCESS } else { ExitCode::from(Exit::NotVerified as u8) })
    }
}

/// A canonical query, with names in place of the URIs that have one.
fn with_names(query: &str, vocabulary: &Vocabulary) -> String {
    const AROUND: [char; 5] = ['<', '>', '|', '"', ' '];
    let is_known = |id: &SkillId| vocabulary.get(id).is_some() || vocabulary.occupation(id).is_some();
    let named = |part: &str| {
        // A URI may follow a field and a weight, as in `needs=500:URI`.
        let word = part.trim_end_matches(AROUND);
        let mut starts = [0].into_iter().chain(word.match_indices(['=', ':']).map(|(at, _)| at + 1));
        match starts.find_map(|at| word[at..].parse::<SkillId>().ok().filter(is_known)) {
            Some(id) => part.replacen(id.as_str(), &vocabulary.display_name(&id), 1),
            None => part.to_owned(),
        }
    };
    query.split_inclusive(AROUND).map(named).collect()
}

fn print(report: &ScoreReport, vocabulary: &Vocabulary) {
    data!("scored by  {}", report.seeker);
    data!("on         {}", instant(report.time));
    data!("query      {}", with_names(&report.query, vocabulary));
    for term in &report.terms {
        data!("  {:>10}  {}", grouped(term.points), term.term);
    }
    data!("  {:>10}  {STRONG}as stated{STRONG:#}", grouped(i64::try_from(report.points).unwrap_or(i64::MAX)));
    match report.same {
        true => data!("  {GOOD}the recomputed score matches{GOOD:#}"),
        false => data!("  {:>10}  {BAD}recomputed{BAD:#}", grouped(report.computed)),
    }
}

fn read(path: &str) -> Result<ScoreFile, Error> {
    let refuse = |why: String| {
        Error::new(
            Exit::Usage,
            format!("{path}: {why}"),
            "give a rank, or a file written by `knack score verify RANK --out FILE`",
        )
    };
    let size = fs::metadata(path).map_err(|e| refuse(e.to_string()))?.len();
    if size > SCORE_FILE_BYTES_MAX as u64 {
        return Err(refuse("too large for a score statement".to_owned()));
    }
    let text = fs::read_to_string(path).map_err(|e| refuse(e.to_string()))?;
    serde_json::from_str(&text).map_err(|e| refuse(e.to_string()))
}
