//! Occupations whose names share words with a job title.

use std::cmp::Reverse;

use super::Occupation;
use crate::skill::SkillId;

/// The occupations with a name that has all words of a title: first by their label, then by how many names do.
pub fn namesakes<'v>(title: &str, all: &'v [Occupation]) -> Vec<&'v SkillId> {
    let rank = |one: &'v Occupation| {
        let names = one.alternatives.iter().filter(|name| has_words(name, title)).count();
        let is_label = has_words(&one.label, title);
        (is_label || names > 0).then_some((Reverse((is_label, names)), &one.id))
    };
    let mut ranked: Vec<_> = all.iter().filter_map(rank).collect();
    ranked.sort_unstable();
    ranked.into_iter().map(|(_, id)| id).collect()
}

/// The words of a text. `C++` and `C#` are words.
pub fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric() && !"+#".contains(c)).filter(|word| !word.is_empty())
}

/// Whether a name has every word of `part`.
pub fn has_words(name: &str, part: &str) -> bool {
    words(part).all(|word| words(name).any(|own| own.eq_ignore_ascii_case(word)))
}
