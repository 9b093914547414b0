//! The clauses of an advert with what each names, for callers that quote its own words.

use std::ops::Range;

use super::{Importance, clauses::Clause, mentions::Mention};
use crate::skill::SkillId;

/// A clause of an advert.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Passage {
    /// As it is written.
    pub text: String,
    /// The line on which its paragraph starts, from 1.
    pub line: usize,
    /// How much the advert insists on it.
    pub importance: Importance,
    /// Skills and licences, in order, each with the bytes of `text` that name it.
    pub named: Vec<(SkillId, Range<usize>)>,
    /// The bytes at which a degree is mentioned.
    pub degrees: Vec<usize>,
    /// The byte at which its first negated word starts.
    pub negated_from: Option<usize>,
}

impl Passage {
    pub(super) fn of(clause: &Clause<'_>, mentions: &[Mention], line: usize) -> Passage {
        let start = |word: usize| clause.words[word].at.start;
        let bytes = |words: Range<usize>| start(words.start)..clause.words[words.end - 1].at.end;
        Passage {
            text: clause.text.to_owned(),
            line,
            importance: clause.importance,
            named: mentions.iter().map(|one| (one.skill.clone(), bytes(one.span()))).collect(),
            degrees: clause.cues.spans("degree").map(|words| start(words.start)).collect(),
            negated_from: clause.denied.iter().position(|is_denied| *is_denied).map(start),
        }
    }
}
