//! Thumbs up and down on the results of the last query.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::candidate::Candidate;

/// A change to the feedback on the last query. The default changes nothing.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(default, deny_unknown_fields)]
pub struct Feedback {
    /// The ranks of results that are good.
    pub like: Vec<usize>,
    /// The ranks of results that are not.
    pub dislike: Vec<usize>,
    /// Take back the last change first.
    pub undo: bool,
    /// Take back all feedback first.
    pub reset: bool,
}

/// What the searcher thinks of a result.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Thumb {
    /// More like this.
    Up,
    /// Fewer like this.
    Down,
}

/// The results of the last query in the order that feedback gives them.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct FeedbackReport {
    /// Whether there is any feedback. If so, the order is the searcher's own, and no longer that of the signed scores.
    pub resorted: bool,
    /// The liked, then the others by score plus adjustment, then the disliked.
    pub results: Vec<Resorted>,
}

/// One of them. Its rank and its signed score are those of the query.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct Resorted {
    /// The result.
    #[serde(flatten)]
    pub candidate: Candidate,
    /// The searcher's judgement, if there is one.
    pub thumb: Option<Thumb>,
    /// Points for being like the liked, less those for being like the disliked; 0 for a judged result.
    pub adjustment: i64,
}
