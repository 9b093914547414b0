//! Embeddings of texts, skills and occupations in one space. All arithmetic is on integers, so that scores can be recomputed.
//!
//! Specification: `spec/ranking.md`, "Embeddings".

use std::sync::LazyLock;

use knackmesh_words::{dot, dot_packed, widened};

use super::{
    SKILL_ROWS, WORDS,
    vectors::{self, DIMENSIONS, Sum},
};
use crate::{
    limits::LINKING_WORDS_MAX,
    skill::{OCCUPATION, SkillId},
    stems::normalised,
    vocabulary::{Vocabulary, esco_row},
};

/// The UUID of each occupation, by its number.
static OCCUPATIONS: LazyLock<Vec<&str>> =
    LazyLock::new(|| text_asset!("occupations/ids.txt", knackmesh_occupations::IDS).lines().collect());

/// Words from which a longer sentence weighs no more.
const SENTENCE_WORDS: usize = 12;

/// A vector of 256 signed bytes. The zero vector stands for anything unknown, and its cosine with everything is 0.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Embedding {
    components: [i16; DIMENSIONS],
    /// Rounded down, at least 1.
    length: i32,
}

/// An embedding in half the memory, for tables that every query reads.
#[derive(Clone, Debug)]
#[doc(hidden)]
pub struct Packed {
    components: [i8; DIMENSIONS],
    length: i32,
}

impl Embedding {
    /// The embedding of an English phrase or sentence.
    pub fn of_text(text: &str) -> Embedding {
        let text = normalised(text);
        let mut sum = [0; DIMENSIONS];
        let words = vectors::words(&text).into_iter().take(LINKING_WORDS_MAX);
        for word in words.filter_map(|word| WORDS.word(word)) {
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
            return Embedding::of_row(&super::CENTRED, number);
        }
        match esco_row(id) {
            Some(row) => Embedding::of_row(&SKILL_ROWS, row),
            None => Embedding::of_text(vocabulary.get(id).map_or("", |skill| &skill.label)),
        }
    }

    /// Whether a table has its embedding, whatever the vocabulary.
    #[doc(hidden)]
    pub fn has_row(id: &SkillId) -> bool {
        occupation_number(id).is_some() || esco_row(id).is_some()
    }

    /// The weighted sum of the parts, each scaled to the same length first.
    #[doc(hidden)]
    pub fn mixture<'a>(parts: impl IntoIterator<Item = (&'a Embedding, u32)>) -> Embedding {
        Embedding::of_sum(&weighted_sum(parts))
    }

    /// The same less its component along `direction`.
    pub(crate) fn without(&self, direction: &Embedding) -> Embedding {
        let mut sum = [0; DIMENSIONS];
        self.add_to(&mut sum, dot(&direction.components, &direction.components).into());
        direction.add_to(&mut sum, -i64::from(dot(&self.components, &direction.components)));
        Embedding::of_sum(&sum)
    }

    /// The cosine in thousandths, rounded towards zero.
    pub fn cosine(&self, other: &Embedding) -> i32 {
        self.cosine_of(dot(&self.components, &other.components), other.length)
    }

    #[doc(hidden)]
    pub fn cosine_packed(&self, other: &Packed) -> i32 {
        self.cosine_of(dot_packed(&self.components, &other.components), other.length)
    }

    fn cosine_of(&self, product: i32, length: i32) -> i32 {
        (1000 * i64::from(product) / i64::from(self.length * length)).clamp(-1000, 1000) as i32
    }

    #[doc(hidden)]
    pub fn packed(&self) -> Packed {
        Packed { components: self.components.map(|component| component as i8), length: self.length }
    }

    /// Every row of a table of signed bytes.
    pub(crate) fn of_rows(table: &[u8]) -> Vec<Embedding> {
        (0..table.len() / DIMENSIONS).map(|row| Embedding::of_row(table, row)).collect()
    }

    /// The embedding with these components, as they are precomputed.
    pub(crate) fn from_numbers(numbers: &[u64]) -> Embedding {
        Embedding::new(std::array::from_fn(|at| numbers.get(at).map_or(0, |number| *number as i16)))
    }

    #[cfg(test)]
    pub(crate) fn to_numbers(&self) -> Vec<u64> {
        self.components.iter().map(|component| *component as u64).collect()
    }

    fn of_row(table: &[u8], row: usize) -> Embedding {
        Embedding::new(widened(&table.as_chunks().0[row]))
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

fn weighted_sum<'a>(parts: impl IntoIterator<Item = (&'a Embedding, u32)>) -> Sum {
    let mut sum = [0; DIMENSIONS];
    for (part, weight) in parts {
        part.add_to(&mut sum, i64::from(weight) * 1_000_000 / i64::from(part.length));
    }
    sum
}

/// Bounds the cosine of a mixture with any embedding by the cosines of its parts, without the mixture at hand.
///
/// Before it is rounded, a mixture is linear in its parts. So its cosine is at most `gain` times the weighted sum of
/// [`Spread::part`] of their cosines, plus `rounding`.
#[derive(Clone, Copy, Debug)]
#[doc(hidden)]
pub struct Spread {
    pub gain: f64,
    /// In thousandths.
    pub rounding: u32,
}

impl Spread {
    pub fn of<'a>(parts: impl IntoIterator<Item = (&'a Embedding, u32)>) -> Spread {
        let sum = weighted_sum(parts);
        let largest = sum.iter().map(|n| n.abs()).max().unwrap_or_default();
        if largest == 0 {
            return Spread { gain: 0.0, rounding: 0 };
        }
        let length = Embedding::of_sum(&sum).length.unsigned_abs();
        // 256 components are each off by at most a half, which is a vector of length 8. Lengths are at least 127 and
        // rounded down, which adds less than 8 thousandths.
        let rounding = (8 * 1008_u32).div_ceil(length);
        Spread { gain: 127e6 / (largest as f64 * f64::from(length)), rounding }
    }

    /// The most that a part with this [`Embedding::cosine`] adds: the cosine was rounded, or clamped, and so was its weight.
    pub const fn part(cosine: i32) -> i32 {
        if cosine >= 1000 { 1017 } else { cosine + 4 }
    }
}

/// The row of an occupation in the tables of `knackmesh_occupations`.
#[doc(hidden)]
pub fn occupation_number(id: &SkillId) -> Option<usize> {
    OCCUPATIONS.binary_search(&id.as_str().strip_prefix(OCCUPATION)?).ok()
}

/// The occupation in a row of those tables.
pub(crate) fn occupation_id(number: usize) -> SkillId {
    SkillId::known(format!("{OCCUPATION}{}", OCCUPATIONS[number]))
}
