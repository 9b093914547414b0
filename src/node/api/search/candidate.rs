//! The results of a search as data. [`QueryReport`] and [`ResultRow`] cannot gain a field, so these open types hold them.

use std::{fmt, ops::Deref};

use knackmesh_protocol::{
    keywords::OwnWords,
    peer::{Found, Outcome},
    place::{Area, Hours, Town},
    ranking::{Closeness, Ranker, Reason, ScoreLine},
    summary::Introduction,
    time::Timestamp,
    vocabulary::Vocabulary,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{QueryOrder, confirmation};
use crate::api::{
    ClockRow, CoverageRow, FetchedRow, QueryReport, ResultRow, WithheldRow,
    hub::search::{HubAnswers, HubSearch},
    method::methods,
    place, rfc3339, schemas,
};

/// How like the job an occupation, a title, or the skills of somebody without an occupation must be, in per cent.
const SAME_OCCUPATION: i32 = 60;
const SAME_TITLE: i32 = 80;
const SAME_SKILLS: i32 = 35;
/// What one proof must earn. A loosely related certificate earns less.
const PROOF_POINTS: i64 = 40_000;

/// The outcome of a search.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Results")]
pub struct SearchReport {
    /// The query's text.
    pub query: String,
    /// How each of its terms was understood.
    pub understood: Vec<String>,
    /// Candidates, best first.
    pub results: Vec<Candidate>,
    /// Candidates who matched as stated but not as proven, and why they are not among the results.
    pub withheld: Vec<WithheldRow>,
    /// What was reached.
    pub coverage: CoverageRow,
    /// Whether people who match may be missing, because a part of the network was not searched.
    #[serde(default)]
    pub partial: bool,
    /// The hubs that were asked to search. They see the query.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub hubs: Vec<HubSearch>,
    /// From command to end, in milliseconds.
    pub elapsed_ms: u64,
    /// For how many days the searcher keeps what was presented.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub retention_days: Option<u32>,
    /// The documents that verifications needed: fetched now, cached, or missing.
    #[serde(default)]
    pub fetched: Vec<FetchedRow>,
    /// The date of the oldest status list behind the results, if it is over a minute old. A later revocation does not show.
    #[serde(default, with = "rfc3339::optional", skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub status_as_of: Option<Timestamp>,
    /// How far this machine's clock is from those of others, where that keeps people from being found.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub clock: Option<ClockRow>,
}

/// One result of a search.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Result")]
pub struct Candidate {
    /// Rank, score, claims and checks.
    #[serde(flatten)]
    pub row: ResultRow,
    /// The coarse area in which they live.
    #[schemars(with = "Option<String>")]
    pub area: Option<Area>,
    /// The town that names that area, unless there is a `distance`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub near: Option<String>,
    /// How far that is from the query's town.
    pub distance: Option<Distance>,
    /// `full-time`, `part-time` or `either`.
    #[schemars(with = "Option<String>")]
    pub hours: Option<Hours>,
    /// When they last confirmed their summary, if a hub announces it for them.
    #[serde(default, with = "rfc3339::optional")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub confirmed: Option<Timestamp>,
    /// For a job: how near their work is, and how many of its requirements they state.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<schemas::Closeness>")]
    pub closeness: Option<Closeness>,
    /// The terms of the score as data. Their points sum to it.
    #[schemars(with = "Vec<schemas::ScoreLine>")]
    pub score_lines: Vec<ScoreLine>,
    /// Their own job titles and keywords.
    #[serde(default, skip_serializing_if = "OwnWords::is_empty")]
    #[schemars(with = "schemas::OwnWords")]
    pub own_words: OwnWords,
    /// Their introduction and career stage.
    #[serde(default, skip_serializing_if = "Introduction::is_empty")]
    #[schemars(with = "schemas::Introduction")]
    pub introduction: Introduction,
    /// Whether the query names an occupation, and neither theirs nor their title, skills or proof is like it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub weak_match: bool,
    /// In a search by advert: whether they do not count as a match.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_further: bool,
    /// The credentials that this home has seen for their claims.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub proofs: Vec<super::proof::ClaimProof>,
}

/// About how far an area is from a town.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Distance {
    /// In kilometres, rounded.
    pub km: u32,
    /// In miles, if the town's country uses them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub miles: Option<u32>,
    /// The town's name.
    pub from: String,
}

methods! {
    /// Runs a query, which becomes the last query.
    RunSearch "search.run" { order: QueryOrder, hubs: Option<HubAnswers> } -> SearchReport where Computer
        => |node, p, sender| node.run_search(p, sender);
}

impl Deref for Candidate {
    type Target = ResultRow;

    fn deref(&self) -> &ResultRow {
        &self.row
    }
}

/// Whether a line of a score shows that somebody does the work, or meets another part of the query.
fn shows_fit(line: &ScoreLine) -> bool {
    match line.reason {
        Reason::Occupation { percent, .. } => percent >= SAME_OCCUPATION,
        Reason::Title { percent } => percent >= SAME_TITLE,
        Reason::Skills { percent } => percent >= SAME_SKILLS,
        Reason::ProofOfWork => line.points >= PROOF_POINTS,
        Reason::Covered | Reason::StatedText => true,
        _ => false,
    }
}

impl SearchReport {
    /// Whether people were found, and all of them are weak matches.
    pub fn has_only_weak_matches(&self) -> bool {
        !self.results.is_empty() && self.results.iter().all(|result| result.weak_match)
    }

    /// Adds the data of `outcome` to its report, whose rows are in the order of its results.
    #[doc(hidden)]
    pub fn new(mut report: QueryReport, outcome: &Outcome, vocabulary: &Vocabulary) -> Self {
        let town = outcome.query.within().map(|within| within.town);
        // All results were scored at one time.
        let at = outcome.results.first().map(|found| found.statement.body().time);
        let ranker = at.map(|at| Ranker::new(&outcome.query, vocabulary, at));
        let names_occupation = outcome.query.skills().iter().any(|id| id.is_occupation());
        let candidate = |(row, found): (ResultRow, &Found)| {
            let summary = found.summary.body();
            let area = summary.content().area();
            let score_lines: Vec<ScoreLine> =
                ranker.iter().flat_map(|ranker| ranker.lines(summary, &found.standing)).collect();
            Candidate {
                own_words: summary.content().own_words(),
                introduction: summary.content().introduction(),
                weak_match: names_occupation && !score_lines.iter().any(shows_fit),
                closeness: ranker.as_ref().and_then(|ranker| ranker.closeness(summary)),
                is_further: false,
                proofs: Vec::new(),
                row,
                area,
                near: area
                    .filter(|_| town.is_none())
                    .and_then(Area::town)
                    .map(|town| town.name(false).to_string()),
                distance: area.zip(town).map(|(area, town)| Distance::between(area, town)),
                hours: summary.content().hours(),
                confirmed: confirmation::of(summary),
                score_lines,
            }
        };
        let results = report.results.drain(..).zip(&outcome.results).map(candidate).collect();
        SearchReport::with_results(report, results)
    }

    /// `report` with `results` in place of its rows.
    pub(crate) fn with_results(report: QueryReport, results: Vec<Candidate>) -> Self {
        let QueryReport {
            query,
            understood,
            results: _,
            withheld,
            coverage,
            elapsed_ms,
            retention_days,
            fetched,
            clock,
        } = report;
        SearchReport {
            query,
            understood,
            results,
            withheld,
            coverage,
            partial: false,
            hubs: Vec::new(),
            status_as_of: None,
            elapsed_ms,
            retention_days,
            fetched,
            clock,
        }
    }

    /// The query for people to read. That of an advert is a list of URIs, so its reading replaces it.
    pub(crate) fn wording(&self) -> String {
        if self.query.starts_with("~<urn:knackmesh:role:job:") {
            self.understood.join("; ")
        } else {
            self.query.clone()
        }
    }
}

impl From<SearchReport> for QueryReport {
    fn from(report: SearchReport) -> QueryReport {
        let SearchReport {
            query,
            understood,
            results,
            withheld,
            coverage,
            elapsed_ms,
            retention_days,
            fetched,
            clock,
            ..
        } = report;
        let results = results.into_iter().map(|candidate| candidate.row).collect();
        QueryReport {
            query,
            understood,
            results,
            withheld,
            coverage,
            elapsed_ms,
            retention_days,
            fetched,
            clock,
        }
    }
}

impl Distance {
    pub(crate) fn between(area: Area, town: Town) -> Distance {
        let km = area.km_from(town);
        let miles = place::uses_miles(Some(town)).then(|| place::round_miles(km));
        Distance { km, miles, from: town.name(false).to_string() }
    }

    /// As it is displayed, but in miles where these are used.
    pub fn in_local_unit(&self) -> String {
        self.miles.map_or_else(|| self.to_string(), |miles| format!("about {miles} miles from {}", self.from))
    }
}

impl fmt::Display for Distance {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "about {} km from {}", self.km, self.from)
    }
}
