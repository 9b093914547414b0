//! What speaks for a skill in a text. A signal is a file here and a line in [`ALL`]; its weight stands in
//! `assets/linker/meta.json`, in the same order.

mod alternative;
mod job_words;
mod label;
mod stretch;
mod whole_text;

use super::{
    vectors::{Direction, SkillVectors},
    words::Found,
};

/// What signals look at.
pub(super) struct Context<'a> {
    /// The skill's number.
    pub skill: usize,
    /// What the text has of its names.
    pub found: &'a Found,
    /// All skills' vectors.
    pub vectors: &'a SkillVectors,
    /// The whole text; `None` without a word that has a vector.
    pub whole: Option<&'a Direction>,
    /// Every four words in a row.
    pub stretches: &'a [Direction],
}

/// A number that grows with what speaks for a skill.
pub(super) struct Signal {
    pub name: &'static str,
    pub value: fn(&Context<'_>) -> f64,
}

/// Every signal, in the order in which they are added up.
pub(super) static ALL: [&Signal; 5] =
    [&label::SIGNAL, &job_words::SIGNAL, &alternative::SIGNAL, &whole_text::SIGNAL, &stretch::SIGNAL];
