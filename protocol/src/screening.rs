//! Screening questions: what an employer asks applicants, to be answered by yes or no.
//!
//! Specification: `spec/letter.md`, "Screening questions".

use serde::{Deserialize, Serialize};

use crate::{
    limits::{SCREENING_QUESTION_CHARS_MAX, SCREENING_QUESTIONS_MAX},
    text::is_visible,
};

/// A candidate's own word. It travels with its question, so that a later edit of the job does not change its meaning.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Answer {
    /// The question as she was shown it.
    pub question: String,
    /// Whether she said yes.
    pub yes: bool,
}

/// Whether these are few enough, each a different short line.
pub fn are_legal<'q>(questions: impl IntoIterator<Item = &'q String>) -> bool {
    let all = Vec::from_iter(questions.into_iter().take(SCREENING_QUESTIONS_MAX + 1));
    let is_legal = |(at, text): (usize, &&String)| {
        !text.trim().is_empty()
            && text.chars().count() <= SCREENING_QUESTION_CHARS_MAX
            && text.chars().all(is_visible)
            && !all[..at].contains(text)
    };
    all.len() <= SCREENING_QUESTIONS_MAX && all.iter().enumerate().all(is_legal)
}
