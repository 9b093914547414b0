//! The score statement: what a seeker signs so that a candidate can recompute the rank.

use serde::{Deserialize, Serialize};

use super::{
    Ranker, Score, Standing, Term, WEIGHTS_VERSION_2, WEIGHTS_VERSION_3, WEIGHTS_VERSION_5, WEIGHTS_VERSION_6,
};
use crate::{
    former::{self, Format2},
    id::Id,
    key::PublicKey,
    limits::STATEMENT_BYTES_MAX,
    query::Query,
    signed::{Signed, Statement},
    summary::Summary,
    time::Timestamp,
    vocabulary::Vocabulary,
};

/// The version of weights and signals by which claims that stand so are scored.
pub fn version_of(standing: &[Standing], vocabulary: &Vocabulary) -> u32 {
    if standing.iter().any(|claim| claim.named) {
        vocabulary.weights().max(WEIGHTS_VERSION_3)
    } else {
        vocabulary.weights()
    }
}

/// The same under a query: version 6 where it has a job with words.
pub fn version_for(query: &Query, standing: &[Standing], vocabulary: &Vocabulary) -> u32 {
    if vocabulary.ranks_jobs() && query.has_job_words() {
        if vocabulary.weights() == WEIGHTS_VERSION_5 { WEIGHTS_VERSION_5 } else { WEIGHTS_VERSION_6 }
    } else {
        version_of(standing, vocabulary)
    }
}

/// A seeker's signed word on how one candidate was scored.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ScoreStatement {
    /// Its format.
    pub format: Format2,
    /// Who scored.
    pub seeker: PublicKey,
    /// What was asked.
    pub query: Query,
    /// The version of weights and signals.
    pub weights: u32,
    /// The digest of the vocabulary with its table of inverse document frequencies.
    pub idf: Id,
    /// When.
    pub time: Timestamp,
    /// Breaks ties among equal scores.
    #[serde(with = "crate::wire::fixed_bytes")]
    pub seed: [u8; 32],
    /// The summary scored.
    pub summary: Id,
    /// Its claims as they counted, with the recognition of each issuer that the seeker's trust list gave.
    pub standing: Vec<Standing>,
    /// The score.
    pub points: u64,
    /// What it is made of.
    pub terms: Vec<Term>,
}

impl Statement for ScoreStatement {
    const DOMAIN: &'static str = "score";
    const BYTES_MAX: usize = STATEMENT_BYTES_MAX;

    fn signer(&self) -> PublicKey {
        self.seeker
    }

    fn lift(bytes: &[u8]) -> Option<Self> {
        former::query::score_statement(bytes)
    }
}

/// Why a statement cannot be recomputed here.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum StatementError {
    /// Made with weights of another version.
    #[error("the statement was made with weights of version {0}, which do not go with this vocabulary")]
    Weights(u32),
    /// Made with another vocabulary.
    #[error("the statement was made with another vocabulary")]
    Vocabulary,
    /// It is about another summary.
    #[error("the statement is about another summary")]
    Summary,
}

/// The outcome of a recomputation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Recomputed {
    /// The same score, the same terms.
    Same,
    /// Not what was stated.
    Different {
        /// What the statement says.
        stated: u64,
        /// What it should have said.
        computed: i64,
    },
}

impl ScoreStatement {
    /// Recomputes the score from the signed summary.
    ///
    /// # Errors
    /// When it was made with other weights, another vocabulary or about another summary.
    pub fn recompute(
        &self,
        summary: &Signed<Summary>,
        vocabulary: &Vocabulary,
    ) -> Result<Recomputed, StatementError> {
        let earlier = match self.weights {
            WEIGHTS_VERSION_2 | WEIGHTS_VERSION_3 => Some(WEIGHTS_VERSION_2),
            WEIGHTS_VERSION_5 if self.query.has_job_words() => Some(WEIGHTS_VERSION_5),
            _ => None,
        };
        let earlier =
            earlier.filter(|_| vocabulary.ranks_jobs()).map(|version| vocabulary.clone().weighing(version));
        let vocabulary = earlier.as_ref().unwrap_or(vocabulary);
        if self.weights != version_for(&self.query, &self.standing, vocabulary) {
            return Err(StatementError::Weights(self.weights));
        }
        if self.idf != vocabulary.digest() {
            return Err(StatementError::Vocabulary);
        }
        if self.summary != summary.id() {
            return Err(StatementError::Summary);
        }
        let ranker = Ranker::new(&self.query, vocabulary, self.time);
        let is_stated =
            |score: &Score| u64::try_from(score.points) == Ok(self.points) && score.terms == self.terms;
        let score = ranker.score(summary.body(), &self.standing);
        // Releases up to 0.6.0 compared the words of a `text` letter for letter, under the same weights.
        let may_be_former = ranker.reads_texts && summary.body().content().word_list().is_empty();
        let former = Ranker { is_former: true, ..ranker };
        if is_stated(&score) || may_be_former && is_stated(&former.score(summary.body(), &self.standing)) {
            Ok(Recomputed::Same)
        } else {
            Ok(Recomputed::Different { stated: self.points, computed: score.points })
        }
    }
}
