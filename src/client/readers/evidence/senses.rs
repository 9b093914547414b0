//! Whether a document uses the words that name a skill in that skill's sense. Compilers and websites both have a backend.
//!
//! A label such as `web programming` narrows an activity to a field. Words that leave the field unsaid need a second sign of it.

use std::{
    cell::LazyCell,
    collections::{BTreeMap, BTreeSet},
};

use knackmesh_protocol::{
    linking::Embedding,
    skill::SkillId,
    vocabulary::{Kind, Skill, Vocabulary},
};

use super::{
    statements::{PREPOSITIONS, key},
    work::{PHRASE_TABLE, PLAUSIBLE, is_product},
};
use crate::files::is_in;

/// Cosines in thousandths from which a word belongs to a field, and from which two words mean the same.
const OF_FIELD: i32 = 400;
const SYNONYMOUS: i32 = 500;

/// How far words settle their own sense, the weakest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Form {
    /// One noun: `backend`.
    Noun,
    /// A phrase about a part or a purpose of something else: `flushed the oil` of the pump.
    Dependent,
    Phrase,
}

/// The mentions in one document.
#[derive(Default)]
pub(super) struct Senses {
    /// By their words in lower case.
    mentions: BTreeMap<SkillId, BTreeMap<String, Form>>,
    products: BTreeSet<SkillId>,
}

impl Senses {
    pub fn add(&mut self, skill: &Skill, words: &str, after: &str) {
        if is_product(skill) {
            self.products.insert(skill.id.clone());
            return;
        }
        let words = words.to_lowercase();
        let is_word = !words.contains(' ') || PHRASE_TABLE.contains(&compound(&words));
        let form = match Vec::from_iter(after.split_whitespace().take(2))[..] {
            _ if is_word && !words.ends_with("ed") && !words.ends_with("ing") => Form::Noun,
            ["of" | "for", article] if is_in(article, "a an the our my its their") => Form::Dependent,
            _ => Form::Phrase,
        };
        let known = self.mentions.entry(skill.id.clone()).or_default().entry(words).or_insert(form);
        *known = form.max(*known);
    }

    /// The mentioned skills of whose field the document has no other sign.
    pub fn doubtful(&self, text: &str, vocabulary: &Vocabulary) -> BTreeSet<SkillId> {
        let all_words = LazyCell::new(|| {
            // Addresses and file names say nothing about the work.
            let words = text.split_whitespace().map(key).filter(|word| !word.contains(['/', '.', '@']));
            Vec::from_iter(BTreeSet::from_iter(words).iter().map(|word| Embedding::of_text(word)))
        });
        let mut doubtful = BTreeSet::new();
        for (id, mentions) in &self.mentions {
            let Some([field, activity]) = vocabulary.get(id).and_then(field_and_activity) else { continue };
            let is_clear = |(words, form): (&String, &Form)| {
                *form == Form::Phrase
                    || Embedding::of_text(words).cosine(&activity) >= SYNONYMOUS
                    || *form == Form::Dependent && {
                        let rest = text.to_lowercase().replace(words.as_str(), "");
                        Embedding::of_sentences(rest.lines()).cosine(&Embedding::of_concept(id, vocabulary))
                            >= PLAUSIBLE
                    }
            };
            let has_sign = BTreeSet::from_iter(mentions.keys().map(|words| compound(words))).len() > 1
                || mentions.iter().any(is_clear)
                || self.products.iter().any(|product| vocabulary.counts_for(product, id).is_some())
                || all_words.iter().any(|word| word.cosine(&field) >= OF_FIELD);
            if !has_sign {
                doubtful.insert(id.clone());
            }
        }
        doubtful
    }
}

/// `front ends` as `frontend`.
fn compound(words: &str) -> String {
    words.trim_end_matches('s').replace([' ', '-'], "")
}

/// The last two words of a label's first noun phrase, if it has two.
fn field_and_activity(skill: &Skill) -> Option<[Embedding; 2]> {
    let words = skill.label.split(' ').skip(usize::from(skill.kind == Kind::Skill));
    let nouns: Vec<&str> = words.take_while(|word| !is_in(word, PREPOSITIONS)).collect();
    nouns.last_chunk::<2>().map(|pair| pair.map(Embedding::of_text))
}
