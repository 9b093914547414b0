//! Single letters: the languages `C` and `R`, as against initials and the labels of wards, blocks and grades.

use super::{
    BEFORE_TOOL,
    knowledge::Sense,
    runs::{Run, Token},
};
use crate::wording::Gap;

/// So many letters in a row are the initials of a name.
const INITIALS: usize = 3;
/// What stands beside a letter that names a programming language.
const BESIDE_LANGUAGE: &str = "programming programmer language developer code coding script studio embedded ansi objective programmierung";

/// Hides initials, and a letter that would be taken for a language without being one.
pub(super) fn hide(runs: &mut [Run<'_>]) {
    for list in runs.chunk_by_mut(|a, b| a.list == b.list) {
        let has_tools = list.iter().flat_map(|run| &run.words).any(is_other_product);
        for run in list {
            let letters = run.words.chunk_by_mut(|a, b| a.is_letter() && b.is_letter());
            for word in letters.filter(|row| row.len() >= INITIALS).flatten() {
                word.is_hidden |= !word.is_licence;
            }
            for at in 0..run.words.len() {
                let word = &run.words[at];
                if is_language_letter(word) && !word.is_licence && !is_language(run, at, has_tools) {
                    run.words[at].is_hidden = true;
                }
            }
        }
    }
}

pub(super) fn is_language_letter(word: &Token<'_>) -> bool {
    word.is_letter() && word.is_in("c r")
}

fn is_other_product(word: &Token<'_>) -> bool {
    word.is_product && !word.is_letter() && (word.sense == Sense::Product || !word.is_lower())
}

/// `has_tools` says that its sentence or list names another product.
fn is_language(run: &Run<'_>, at: usize, has_tools: bool) -> bool {
    let (before, next) = (at.checked_sub(1).map(|at| &run.words[at]), run.words.get(at + 1));
    let beside = || before.into_iter().chain(next);
    let is_dotted = |word: &Token<'_>| word.gap == Gap::Joint;
    // `A/C`, `R.C.`, but not `C/R` or `a C developer`.
    let is_initial = before.is_some_and(|word| {
        word.is_letter() && (is_dotted(&run.words[at]) || !word.is_lower() && !is_language_letter(word))
    }) || next
        .is_some_and(|word| word.is_letter() && (is_dotted(word) || !is_language_letter(word)));
    let is_alone = beside().all(|word| word.is_stop || is_language_letter(word));
    let is_used = before.is_some_and(|word| word.is_in(BEFORE_TOOL));
    !is_initial
        && (beside().any(|word| word.is_in(BESIDE_LANGUAGE) || is_other_product(word))
            || run.is_listed && has_tools
            || is_alone && (run.is_listed || has_tools || is_used))
}
