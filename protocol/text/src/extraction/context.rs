//! Passages that are read one at a time, and judged by the topic of their whole document.

use super::{
    Genre, Proposal, clauses, mentions, patterns::Table, sections::Outline, tally::Tally, topic::Topic,
};
use crate::{linking::Linker, skill::SkillId, vocabulary::Vocabulary};

/// Further phrases for skills, in the syntax of `assets/phrases.txt`.
#[doc(hidden)]
pub struct Phrases(Table);

impl Phrases {
    pub fn read(text: &'static str) -> Phrases {
        Phrases(Table::read(text))
    }

    /// The label that each pattern stands for.
    pub fn labels(&self) -> impl Iterator<Item = &'static str> {
        self.0.patterns.iter().map(|pattern| pattern.label)
    }
}

/// The topic of a document. Unlike [`extract`](super::extract), it tells every passage in which a skill occurs.
pub struct Context<'v> {
    topic: Topic<'v>,
}

impl<'v> Context<'v> {
    /// The topic of a text without sections.
    pub fn of(document: &str, vocabulary: &'v Vocabulary) -> Context<'v> {
        Context { topic: Topic::of(&Outline::of(document, Genre::Plain), Genre::Plain, vocabulary) }
    }

    /// The same, with phrases that take precedence over the built-in ones.
    #[doc(hidden)]
    #[must_use]
    pub fn with_phrases(mut self, phrases: &'static Phrases) -> Self {
        self.topic.phrases = Some(&phrases.0);
        self
    }

    /// The skills and licences that a passage mentions, heaviest first.
    pub fn read(&self, passage: &str, linker: &mut Linker) -> Vec<Proposal> {
        let mut tally = Tally::default();
        for sentence in &Outline::of(passage, Genre::Plain).sentences {
            for clause in clauses::split(sentence, Genre::Plain, self.topic.is_english) {
                tally.add(
                    &mentions::find(&clause, &self.topic, Some(linker)),
                    &clause,
                    sentence,
                    &self.topic,
                );
            }
        }
        tally.weighed(&self.topic)
    }

    /// The cosine of a skill with the document, in thousandths; 0 unless the document is in English.
    pub fn nearness(&self, skill: &SkillId) -> i32 {
        self.topic.nearness(skill)
    }

    /// The ISO 639-1 code of the document's language.
    pub const fn language(&self) -> &'static str {
        self.topic.language
    }
}
