//! From a text to the skills that it speaks of: a line of a CV, a badge's description, an advertisement.
//!
//! Pure and deterministic: the same text gives the same numbers on every machine, to the last digit. Whole numbers are
//! added in any order; floating point is one operation at a time, in the order that the specification writes them.
//! Candidates come from the names that the text has and from the vectors nearest to it; the signals weigh them.
//!
//! Specification: `spec/linking.md`.

mod document;
mod embedding;
mod lookup;
mod signals;
mod vectors;
mod words;

use std::sync::{LazyLock, OnceLock};

use serde::Deserialize;

pub use self::document::{named, read};
pub use self::embedding::Embedding;
pub(crate) use self::embedding::occupation_id;
#[doc(hidden)]
pub use self::embedding::{Packed, Spread, occupation_number};
pub(crate) use self::lookup::Hash;
use self::{
    signals::Context,
    vectors::{DIMENSIONS, Direction, SkillVectors, Sum, WordVectors},
    words::NameWords,
};
use crate::{
    limits::LINKING_WORDS_MAX,
    skill::SkillId,
    stems::{self, normalised},
    vocabulary::esco_skill,
};

/// A skill that a text speaks of.
#[derive(Clone, Debug, PartialEq)]
pub struct Linked {
    /// The skill.
    pub skill: SkillId,
    /// Its number, in the order of the model.
    pub number: usize,
    /// Its preferred label.
    pub label: &'static str,
    /// How much speaks for it: the weighted sum of the signals.
    pub score: f64,
    /// What the score means.
    pub confidence: Confidence,
    /// The words that speak for it, in lower case.
    pub evidence: Vec<String>,
}

/// What a score means: how often such a suggestion is right.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Confidence {
    /// Shown only when everything is asked for.
    Low,
    /// Worth offering.
    Medium,
    /// May be ticked beforehand.
    High,
}

impl Confidence {
    /// Its name.
    pub const fn name(self) -> &'static str {
        match self {
            Confidence::Low => "low",
            Confidence::Medium => "medium",
            Confidence::High => "high",
        }
    }
}

/// What does not change while texts are read.
struct Model {
    constants: Constants,
    skills: SkillVectors,
    words: &'static WordVectors,
    names: words::NameIndex,
}

/// The constants of `meta.json`.
#[derive(Deserialize)]
struct Constants {
    version: String,
    k_text: usize,
    k_words: usize,
    stretch: usize,
    step: usize,
    k_stretch: usize,
    wmin: usize,
    wmax: usize,
    weights: [f64; signals::ALL.len()],
    levels: Vec<(String, f64)>,
}

static SKILL_ROWS: LazyLock<&[u8]> =
    LazyLock::new(|| asset!("assets/linker/skill.i8", knackmesh_assets::SKILL_ROWS));
pub(crate) static CENTRED: LazyLock<&[u8]> =
    LazyLock::new(|| asset!("occupations/centred.i8", knackmesh_occupations::CENTRED));

// Apart from the model, since embeddings need nothing else of it.
static WORDS: LazyLock<WordVectors> = LazyLock::new(|| {
    WordVectors::read(
        text_asset!("words/vocab.txt", knackmesh_words::PIECES),
        asset!("words/tok.i8", knackmesh_words::ROWS),
        asset!("words/tok.u16", knackmesh_words::SCALES),
    )
});

/// Whether a normalised word is common enough to have a vector of its own.
pub(crate) fn is_piece(word: &str) -> bool {
    WORDS.has_piece(word)
}

/// Whether some name of a skill has this stem, or has these two in a row.
pub(crate) fn is_in_names(first: &str, second: Option<&str>) -> bool {
    Model::get().names.has(first, second)
}

impl Model {
    /// The embedded model, read once in a process.
    ///
    /// # Panics
    /// Never: that it reads is a test.
    fn get() -> &'static Model {
        static MODEL: OnceLock<Model> = OnceLock::new();
        MODEL.get_or_init(|| Model {
            constants: serde_json::from_str(knackmesh_assets::META)
                .unwrap_or_else(|e| panic!("the embedded model: {e}")),
            skills: SkillVectors::read(&SKILL_ROWS),
            words: &WORDS,
            names: words::NameIndex::new(),
        })
    }
}

/// Reads texts.
pub struct Linker {
    model: &'static Model,
    names: NameWords,
}

impl Default for Linker {
    fn default() -> Self {
        Linker::new()
    }
}

impl Linker {
    /// A reader with the embedded model.
    pub fn new() -> Linker {
        let model = Model::get();
        Linker { model, names: NameWords::new(&model.names, SKILL_ROWS.len() / DIMENSIONS) }
    }

    /// The model's version.
    pub fn version(&self) -> &'static str {
        &self.model.constants.version
    }

    /// The names of the signals, in order.
    pub fn signals() -> impl Iterator<Item = &'static str> {
        signals::ALL.iter().map(|signal| signal.name)
    }

    /// The skills that one line speaks of, at most `top`, best first. Of a longer text only the first
    /// [`LINKING_WORDS_MAX`] words are read: see [`read`].
    pub fn link(&mut self, text: &str, top: usize) -> Vec<Linked> {
        let weights = self.model.constants.weights;
        self.link_weighted(text, top, &weights)
    }

    /// The same with other weights, to see what each signal is worth.
    pub fn link_weighted(
        &mut self,
        text: &str,
        top: usize,
        weights: &[f64; signals::ALL.len()],
    ) -> Vec<Linked> {
        let Model { constants, skills, words, .. } = self.model;
        let text = normalised(text);
        self.names.look_in(&text);
        let with_vectors =
            vectors::words(&text).into_iter().filter_map(|word| Some((word, words.word(word)?)));
        let (said, vectors): (Vec<&str>, Vec<Sum>) = with_vectors.take(LINKING_WORDS_MAX).unzip();
        let sums = Sums::of(&vectors);
        let whole = (!said.is_empty()).then(|| sums.direction(0, said.len()));
        let mut candidates = self.names.best(constants.k_words);
        if let Some(whole) = &whole {
            let mut directions = vec![(whole.clone(), constants.k_text)];
            if said.len() > constants.stretch {
                directions.extend((0..said.len()).step_by(constants.step).map(|begin| {
                    let end = (begin + constants.stretch).min(said.len());
                    (sums.direction(begin, end), constants.k_stretch)
                }));
            }
            skills.rough(&directions, &mut candidates);
        }
        candidates.sort_unstable();
        candidates.dedup();
        let ranges = sums.stretches(constants.wmin, constants.wmax);
        let stretches: Vec<Direction> = ranges.iter().map(|(a, b)| sums.direction(*a, *b)).collect();
        let context = |skill: usize| Context {
            skill,
            found: self.names.found(skill),
            vectors: skills,
            whole: whole.as_ref(),
            stretches: &stretches,
        };
        let score = |skill: u32| {
            let context = context(skill as usize);
            let weighed = signals::ALL.iter().zip(weights);
            weighed.fold(0.0, |sum, (signal, weight)| sum + (signal.value)(&context) * weight)
        };
        let mut scored: Vec<(f64, u32)> = candidates.into_iter().map(|skill| (score(skill), skill)).collect();
        scored.sort_by(|a, b| b.0.total_cmp(&a.0).then(a.1.cmp(&b.1)));
        scored.truncate(top);
        let linked = |(score, skill): (f64, u32)| {
            let number = skill as usize;
            let named = esco_skill(number);
            let nearest = skills.nearest(&stretches, number).and_then(|(at, _)| ranges.get(at));
            Linked {
                skill: named.id.clone(),
                number,
                label: &named.label,
                score,
                confidence: constants.confidence(score),
                evidence: self.evidence(number, &text, nearest.map_or(&[], |(a, b)| &said[*a..*b])),
            }
        };
        scored.into_iter().map(linked).collect()
    }

    /// The words that are in the best name, where that is (nearly) all there; else those of the nearest stretch.
    fn evidence(&self, skill: usize, text: &str, nearest: &[&str]) -> Vec<String> {
        /// How much of a name makes its words the evidence.
        const NEARLY_ALL: f64 = 0.8;
        let mut words = Vec::new();
        if let Some((_, name)) = self.names.found(skill).best.filter(|(value, _)| *value >= NEARLY_ALL) {
            stems::for_each_stem(text, |stem, at| {
                if self.names.has_stem(name, stem) {
                    words.push(text[at].to_owned());
                }
            });
        } else {
            let says_something = |word: &&&str| {
                let mut stems = 0;
                stems::for_each_stem(word, |_, _| stems += 1);
                stems > 0
            };
            words.extend(nearest.iter().filter(says_something).map(|word| (*word).to_owned()));
        }
        words
    }
}

impl Constants {
    fn confidence(&self, score: f64) -> Confidence {
        let reached = self.levels.iter().find(|(_, least)| score >= *least).map(|(name, _)| name.as_str());
        match reached {
            Some("high") => Confidence::High,
            Some("medium") => Confidence::Medium,
            _ => Confidence::Low,
        }
    }
}

/// Sums of the vectors of the first words, so that every stretch is a difference.
struct Sums(Vec<Sum>);

impl Sums {
    fn of(vectors: &[Sum]) -> Sums {
        let mut sums = vec![[0; DIMENSIONS]];
        for vector in vectors {
            let last = sums[sums.len() - 1];
            sums.push(std::array::from_fn(|i| last[i] + vector[i]));
        }
        Sums(sums)
    }

    fn direction(&self, begin: usize, end: usize) -> Direction {
        Direction::of(&std::array::from_fn(|i| self.0[end][i] - self.0[begin][i]))
    }

    /// Every stretch of `least` to `most` words; the whole text if it has fewer.
    fn stretches(&self, least: usize, most: usize) -> Vec<(usize, usize)> {
        let words = self.0.len() - 1;
        let from = |begin: usize| (begin + least..=words.min(begin + most)).map(move |end| (begin, end));
        let found: Vec<_> = (0..words).flat_map(from).collect();
        if found.is_empty() && words > 0 { vec![(0, words)] } else { found }
    }
}

#[cfg(test)]
mod tests;
