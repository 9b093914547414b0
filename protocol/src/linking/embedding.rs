//! Embeddings of texts, skills and occupations in one space. All arithmetic is on integers, so that scores can be recomputed.
//!
//! Specification: `spec/ranking.md`, "Embeddings".

use std::{collections::BTreeMap, sync::LazyLock};

use knackmesh_words::dot;

use super::{
    Model, SKILL_ROWS,
    vectors::{self, DIMENSIONS, Sum},
};
use crate::{
    limits::LINKING_WORDS_MAX,
    skill::{OCCUPATION, SkillId},
    stems::normalised,
    vocabulary::Vocabulary,
};

/// The UUID of each occupation, by its number.
static OCCUPATIONS: LazyLock<Vec<&str>> = LazyLock::new(|| knackmesh_occupations::IDS.lines().collect());

/// The row of each ESCO skill.
static SKILLS: LazyLock<BTreeMap<&str, usize>> = LazyLock::new(|| {
    Model::get().names.lines().filter_map(|line| line.split('\t').next()).zip(0..).collect()
});

/// Words from which a longer sentence weighs no more.
const SENTENCE_WORDS: usize = 12;

/// A vector of 256 signed bytes. The zero vector stands for anything unknown, and its cosine with everything is 0.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Embedding {
    components: [i16; DIMENSIONS],
    /// Rounded down, at least 1.
    length: i32,
}

impl Embedding {
    /// The embedding of an English phrase or sentence.
    pub fn of_text(text: &str) -> Embedding {
        let (model, text) = (Model::get(), normalised(text));
        let mut sum = [0; DIMENSIONS];
        let words = vectors::words(&text).into_iter().take(LINKING_WORDS_MAX);
        for word in words.filter_map(|word| model.words.word(word)) {
            sum.iter_mut().zip(word).for_each(|(total, n)| *total += n);
        }
        Embedding::of_sum(&sum)
    }

    /// The gist of a document. A sentence weighs as the square root of its length.
    pub fn of_sentences<'a>(sentences: impl IntoIterator<Item = &'a str>) -> Embedding {
        let mut sum = [0; DIMENSIONS];
        for sentence in sentences {
            let words = sentence.split_whitespace().take(SENTENCE_WORDS).count();
            Embedding::of_text(sentence).add_to(&mut sum, (4 * words as i64).isqrt());
        }
        Embedding::of_sum(&sum)
    }

    /// The embedding of an occupation or an ESCO skill. Anything else in the vocabulary has that of its label.
    pub fn of_concept(id: &SkillId, vocabulary: &Vocabulary) -> Embedding {
        if let Some(number) = occupation_number(id) {
            return Embedding::of_row(knackmesh_occupations::CENTRED, number);
        }
        match SKILLS.get(id.as_str()) {
            Some(row) => Embedding::of_row(SKILL_ROWS, *row),
            None => Embedding::of_text(vocabulary.get(id).map_or("", |skill| &skill.label)),
        }
    }

    /// The weighted sum of the parts, each scaled to the same length first.
    pub(crate) fn mixture<'a>(parts: impl IntoIterator<Item = (&'a Embedding, u32)>) -> Embedding {
        let mut sum = [0; DIMENSIONS];
        for (part, weight) in parts {
            part.add_to(&mut sum, i64::from(weight) * 1_000_000 / i64::from(part.length));
        }
        Embedding::of_sum(&sum)
    }

    /// The cosine in thousandths, rounded towards zero.
    pub fn cosine(&self, other: &Embedding) -> i32 {
        let product = 1000 * i64::from(dot(&self.components, &other.components));
        (product / i64::from(self.length * other.length)).clamp(-1000, 1000) as i32
    }

    /// Every row of a table of signed bytes.
    pub(crate) fn of_rows(table: &[u8]) -> Vec<Embedding> {
        (0..table.len() / DIMENSIONS).map(|row| Embedding::of_row(table, row)).collect()
    }

    fn of_row(table: &[u8], row: usize) -> Embedding {
        let bytes = &table[row * DIMENSIONS..][..DIMENSIONS];
        Embedding::new(std::array::from_fn(|at| i16::from(bytes[at] as i8)))
    }

    fn of_sum(sum: &Sum) -> Embedding {
        Embedding::new(vectors::quantised(sum))
    }

    fn new(components: [i16; DIMENSIONS]) -> Embedding {
        Embedding { length: dot(&components, &components).isqrt().max(1), components }
    }

    fn add_to(&self, sum: &mut Sum, factor: i64) {
        sum.iter_mut().zip(&self.components).for_each(|(total, n)| *total += i64::from(*n) * factor);
    }
}

/// The row of an occupation in the tables of `knackmesh_occupations`.
pub(crate) fn occupation_number(id: &SkillId) -> Option<usize> {
    OCCUPATIONS.binary_search(&id.as_str().strip_prefix(OCCUPATION)?).ok()
}

/// The occupation in a row of those tables.
pub(crate) fn occupation_id(number: usize) -> SkillId {
    SkillId::known(format!("{OCCUPATION}{}", OCCUPATIONS[number]))
}
