//! How a query is read, and how a result was scored.

use knackmesh_protocol::{
    query::Reading,
    ranking::{Standing, Term},
    time::Timestamp,
};
use serde::{Deserialize, Serialize};

use crate::api::{rfc3339, search::candidate::Candidate};

/// How a query is read.
#[derive(Clone, Debug, Serialize)]
pub struct Explanation {
    /// The query's text.
    pub query: String,
    /// What other nodes are asked.
    pub canonical: String,
    /// How the typed text was read; `None` for an advert alone.
    pub reading: Option<Reading>,
    /// How each of its terms was understood.
    pub understood: Vec<String>,
}

/// One result of the last query.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct WhyReport {
    /// The query's text.
    pub query: String,
    /// The result, with the terms of its score.
    pub result: Candidate,
}

/// A signed score, and the score that is computed from the same inputs.
#[derive(Clone, Debug, Serialize)]
pub struct ScoreReport {
    /// Whether both agree.
    pub same: bool,
    /// The DID of the searcher who signed the score.
    pub seeker: String,
    /// The candidate's pseudonym.
    pub view: String,
    /// The query.
    pub query: String,
    /// When the score was signed.
    #[serde(with = "rfc3339")]
    pub time: Timestamp,
    /// The signed score.
    pub points: u64,
    /// The score that is computed here.
    pub computed: i64,
    /// The terms of the signed score.
    pub terms: Vec<Term>,
    /// How far each claim was proven.
    pub standing: Vec<Standing>,
}
