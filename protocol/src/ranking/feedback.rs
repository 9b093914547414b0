//! Relevance feedback: candidates like those whom the searcher liked move up, and those like the disliked move down.
//!
//! It only re-sorts a list on the searcher's machine. No signed score depends on it.

use super::{Concept, Phrase, job::work_parts};
use crate::{
    keywords::{OwnWords, lexicon},
    linking::Embedding,
    skill::{Level, SkillId},
    vocabulary::Vocabulary,
};

/// What a candidate gains who is exactly like everybody of many who were liked.
const POINTS: i64 = 192_000;

/// A person as feedback compares them: by occupations, by titles and by keywords.
#[derive(Clone, Debug)]
pub struct Resemblance([Embedding; 3]);

impl Resemblance {
    /// That of a person with these claims and own words.
    pub fn of(claims: &[(SkillId, Level)], words: &OwnWords, vocabulary: &Vocabulary) -> Resemblance {
        let concepts: Vec<Concept> = claims.iter().map(|(id, _)| Concept::of(id, vocabulary)).collect();
        let work = work_parts(concepts.iter().zip(claims.iter().map(|(_, level)| level.get())));
        let phrases = Phrase::of_parts(words, claims.iter().map(|(id, level)| (id, *level)), vocabulary);
        let mixture = |is_title: bool| {
            let own = phrases.iter().filter(|phrase| phrase.is_title == is_title).zip(1..);
            let part = |(phrase, n): (&Phrase, u32)| {
                (lexicon::vector(&phrase.text), if is_title { 1000 / n } else { phrase.weight })
            };
            let parts: Vec<(Embedding, u32)> = own.map(part).collect();
            Embedding::mixture(parts.iter().map(|(vector, weight)| (vector, *weight)))
        };
        Resemblance([Embedding::mixture(work), mixture(true), mixture(false)])
    }

    /// The points that feedback adds to this person's score; negative where it takes some away.
    pub fn adjustment(&self, liked: &[&Resemblance], disliked: &[&Resemblance]) -> i64 {
        // Dividing by one more than their number keeps a single thumb from deciding the list.
        let pull = |others: &[&Resemblance]| {
            let cosines = others
                .iter()
                .flat_map(|other| self.0.iter().zip(&other.0))
                .map(|(a, b)| i64::from(a.cosine(b)));
            POINTS * cosines.sum::<i64>() / 3000 / (others.len() as i64 + 1)
        };
        pull(liked) - pull(disliked)
    }
}
