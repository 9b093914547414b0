//! The words of the standard taxonomy's labels: how rare each is among occupations, and its vector.
//!
//! Scores depend on all of this: a change needs a new version of the weights.
//!
//! Specification: `spec/ranking.md`, "Jobs with words".

use std::sync::{Arc, LazyLock};

use crate::{
    asset::precomputed,
    linking::{Embedding, Hash},
    memo::Memo,
    stems::{for_each_stem, normalised},
    vocabulary::Vocabulary,
};

/// The rarity of a stem that at most two occupations have, in 256ths of a doubling.
pub const RARITY_MAX: u32 = 10 * 256;
/// Longer words are ignored.
const TERM_BYTES_MAX: usize = 24;
/// Seniority, hours and gender marks, which no score depends on.
const UNSCORED: &str = "senior sr snr junior jr jnr i ii iii iv m w f d h x v k";

/// For each stem of a label, by its hash and sorted: the occupations whose names or essential skills have it.
static COUNTS: LazyLock<Vec<u64>> = LazyLock::new(|| precomputed("stem-counts").unwrap_or_else(stem_counts));

/// The mean of the occupations' labels: what all job titles have in common.
static COMMON: LazyLock<Embedding> = LazyLock::new(|| {
    precomputed("common-title").map_or_else(common_title, |numbers| Embedding::from_numbers(&numbers))
});

/// Pairs of a hash and a count.
fn stem_counts() -> Vec<u64> {
    let vocabulary = Vocabulary::standard();
    let hashes = |text: &str, into: &mut Vec<u64>| {
        for_each_stem(&normalised(text), |stem, _| into.push(Hash::of(stem).0));
    };
    let (mut uses, mut own) = (Vec::new(), Vec::new());
    vocabulary.skills().iter().for_each(|skill| hashes(&skill.label, &mut own));
    uses.extend(own.drain(..).map(|hash| (hash, 0)));
    for occupation in vocabulary.occupations() {
        let skills = vocabulary.essential(occupation).map(|skill| skill.label.as_str());
        for text in [occupation.label.as_str(), occupation.alternatives.joined()].into_iter().chain(skills) {
            hashes(text, &mut own);
        }
        own.sort_unstable();
        own.dedup();
        uses.extend(own.drain(..).map(|hash| (hash, 1)));
    }
    uses.sort_unstable();
    let counted = |all: &[(u64, u64)]| [all[0].0, all.iter().map(|(_, count)| count).sum()];
    uses.chunk_by(|a, b| a.0 == b.0).flat_map(counted).collect()
}

fn common_title() -> Embedding {
    let vocabulary = Vocabulary::standard();
    let labels: Vec<Embedding> =
        vocabulary.occupations().iter().map(|one| Embedding::of_text(&joined(&terms(&one.label)))).collect();
    Embedding::mixture(labels.iter().map(|label| (label, 1)))
}

/// A normalised word with its stem.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Term {
    pub word: String,
    pub stem: String,
}

/// The words of a text that a score can depend on.
pub fn terms(text: &str) -> Vec<Term> {
    // In a title "IT" is no stop word.
    let text = normalised(&format!(" {text} ").replace(" IT ", " ICT "));
    let mut found = Vec::new();
    for_each_stem(&text, |stem, bytes| {
        let word = &text[bytes];
        let is_scored = word.len() <= TERM_BYTES_MAX && !UNSCORED.split(' ').any(|other| other == word);
        if is_scored && word.contains(|c: char| c.is_ascii_alphabetic()) {
            found.push(Term { word: word.to_owned(), stem: stem.to_owned() });
        }
    });
    found
}

/// The terms of a text, and the same [`joined`].
pub struct Wording {
    pub terms: Vec<Term>,
    pub plain: String,
}

/// The wording of a label or a keyword. Most people share theirs with many others, so it is cached.
pub fn wording(text: &str) -> Arc<Wording> {
    static WORDINGS: Memo<Arc<Wording>> = Memo::new(1 << 15);
    WORDINGS.get(text, || {
        let terms = terms(text);
        Arc::new(Wording { plain: joined(&terms), terms })
    })
}

/// The [`vector`] and the [`rarity`] of a term, cached.
pub fn sense(term: &Term) -> Arc<(Embedding, u32)> {
    static SENSES: Memo<Arc<(Embedding, u32)>> = Memo::new(1 << 14);
    SENSES.get(&term.word, || Arc::new((vector(&term.word), rarity(&term.stem))))
}

/// The words with spaces between them.
pub fn joined(terms: &[Term]) -> String {
    terms.iter().map(|term| term.word.as_str()).collect::<Vec<_>>().join(" ")
}

/// Whether some label has this stem.
pub fn is_listed(stem: &str) -> bool {
    count(stem).is_some()
}

/// How few occupations have this stem, from 1 to [`RARITY_MAX`].
pub fn rarity(stem: &str) -> u32 {
    let occupations = knackmesh_occupations::PRIORS.len();
    log_ratio(occupations + 1, count(stem).unwrap_or(0) as usize + 1).clamp(1, RARITY_MAX)
}

/// The embedding of words, less what all job titles have in common.
pub fn vector(words: &str) -> Embedding {
    Embedding::of_text(words).without(&COMMON)
}

/// log2(all / some) in 256ths, interpolated linearly between powers of two.
pub(crate) fn log_ratio(all: usize, some: usize) -> u32 {
    let ratio = (256 * all / some).max(256) as u32;
    let doublings = ratio.ilog2() - 8;
    256 * doublings + (ratio >> doublings) - 256
}

fn count(stem: &str) -> Option<u32> {
    let (pairs, _) = COUNTS.as_chunks::<2>();
    let at = pairs.binary_search_by_key(&Hash::of(stem).0, |[hash, _]| *hash).ok()?;
    Some(pairs[at][1] as u32)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::asset::assert_precomputed;

    #[test]
    fn the_precomputed_stems_are_those_of_the_taxonomy() {
        let common = common_title();
        assert_precomputed("stem-counts", &stem_counts());
        assert_precomputed("common-title", &common.to_numbers());
        assert_eq!(Embedding::from_numbers(&common.to_numbers()), common);
    }
}
