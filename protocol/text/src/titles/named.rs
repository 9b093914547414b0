//! Titles that are known word for word, as a job seeker's search needs them. Nothing here is a guess.

use super::{gender, index::TitleIndex, language::ENGLISH, without_noise};
use crate::{linking::occupation_id, skill::SkillId, stems::normalised, wording};

/// Its position in `LANGUAGES`.
const GERMAN: usize = 1;

/// The occupations that have a text as their preferred or everyday title, in English or else in German. An English one may be
/// a plural, and a German one may have `ue` for `ü`.
#[doc(hidden)]
pub fn named(text: &str) -> Vec<SkillId> {
    let exact = |language: usize, text: &str| {
        let numbers =
            TitleIndex::of(language).overlaps(&without_noise(&gender::masculine(text, language))).exact;
        Some(numbers).filter(|numbers| !numbers.is_empty())
    };
    let singular = || {
        let (first, last) = text.rsplit_once(' ').unwrap_or(("", text));
        exact(ENGLISH, &format!("{first} {}", wording::key(last)))
    };
    // A browser has to download the German titles.
    let german = || {
        let is_english = text.split(' ').all(|word| is_english_word(&normalised(word)));
        (!is_english).then(|| exact(GERMAN, text).or_else(|| exact(GERMAN, &without_e(text))))?
    };
    let mut numbers = exact(ENGLISH, text).or_else(singular).or_else(german).unwrap_or_default();
    numbers.sort_unstable();
    numbers.dedup();
    numbers.into_iter().map(occupation_id).collect()
}

/// A word and its masculine form, if German titles have it and English ones do not.
#[doc(hidden)]
pub fn german_forms(word: &str) -> Vec<String> {
    let own = normalised(word);
    let is_german = !is_english_word(&own)
        && [&own, &without_e(&own)].into_iter().any(|form| TitleIndex::of(GERMAN).has_word(form));
    let mut forms =
        if is_german { vec![own, normalised(&gender::masculine(word, GERMAN))] } else { Vec::new() };
    forms.dedup();
    forms
}

fn is_english_word(word: &str) -> bool {
    let index = TitleIndex::of(ENGLISH);
    index.has_word(word) || word.strip_suffix('s').is_some_and(|one| index.has_word(one))
}

fn without_e(text: &str) -> String {
    text.to_lowercase().replace("ae", "a").replace("oe", "o").replace("ue", "u")
}
