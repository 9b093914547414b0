//! A skill that is offered to a person, with the words that name it.

use crate::{extraction::Proposal, skill::SkillId, vocabulary::Vocabulary};

/// A skill whose name stands in a text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Suggestion {
    /// The skill.
    pub skill: SkillId,
    /// What the vocabulary calls it.
    pub label: String,
    /// Which of the texts names it.
    pub place: &'static str,
    /// The name as it stands there, fit to be shown.
    pub words: String,
}

impl Suggestion {
    #[doc(hidden)]
    pub fn new(place: &'static str, proposal: Proposal, vocabulary: &Vocabulary) -> Suggestion {
        let label = vocabulary.label(&proposal.skill).to_owned();
        Suggestion { skill: proposal.skill, label, place, words: proposal.words }
    }
}
