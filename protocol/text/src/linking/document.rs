//! The linker's unchecked candidates for a whole document. [`crate::extraction`] decides which skills a document has.

use std::collections::BTreeMap;

use super::{Linked, Linker};
use crate::{
    extraction::{self, Genre},
    limits::LINKING_SENTENCES_MAX,
    suggestion::Suggestion,
    vocabulary::Vocabulary,
};

/// The skills that a document speaks of, each once with the best of its scores, best first, at most `top`. `each` is how
/// many one sentence may name.
pub fn read(linker: &mut Linker, document: &str, each: usize, top: usize) -> Vec<Linked> {
    let mut best: BTreeMap<usize, Linked> = BTreeMap::new();
    for sentence in extraction::sentences(document).iter().take(LINKING_SENTENCES_MAX) {
        for linked in linker.link(sentence, each) {
            let known = best.get(&linked.number).map(|known| known.score);
            if known.is_none_or(|score| linked.score > score) {
                best.insert(linked.number, linked);
            }
        }
    }
    let mut found: Vec<Linked> = best.into_values().collect();
    found.sort_by(|a, b| b.score.total_cmp(&a.score).then(a.number.cmp(&b.number)));
    found.truncate(top);
    found
}

/// What the extractor finds without the linker: licences, technologies, names and everyday phrases, by order of lines.
pub fn named(document: &str, vocabulary: &Vocabulary) -> Vec<Suggestion> {
    let mut found = extraction::read(document, Genre::Plain, None, vocabulary).skills;
    found.sort_by_key(|proposal| proposal.line);
    found.into_iter().map(|proposal| Suggestion::new("text", proposal, vocabulary)).collect()
}
