//! The texts of one person in which a query looks for words.

use std::cell::OnceCell;

use crate::wording::{Key, WordSet, Words};

/// A person's own words and the labels of their claims. Each is cut into words when it is first asked for.
#[derive(Clone, Debug, Default)]
pub struct Texts<'a> {
    own: Part<'a>,
    labels: Part<'a>,
}

#[derive(Clone, Debug, Default)]
struct Part<'a> {
    texts: Vec<&'a str>,
    keys: OnceCell<WordSet>,
}

impl Part<'_> {
    fn has(&self, key: &Key) -> bool {
        self.keys.get_or_init(|| self.texts.iter().copied().collect()).has_key(key)
    }
}

impl<'a> Texts<'a> {
    /// Each title, keyword, term or label is a text of its own.
    pub fn new(own: Vec<&'a str>, labels: Vec<&'a str>) -> Texts<'a> {
        let part = |texts| Part { texts, keys: OnceCell::new() };
        Texts { own: part(own), labels: part(labels) }
    }

    /// Whether the own words have these.
    pub fn has_own(&self, words: &Words) -> bool {
        words.keys().iter().all(|key| self.own.has(key))
    }

    /// Whether the own words and the labels together have these.
    pub fn has(&self, words: &Words) -> bool {
        words.keys().iter().all(|key| self.labels.has(key) || self.own.has(key))
    }

    /// The first text that has the words, or else one for each of their pieces.
    pub(super) fn quote(&self, words: &Words) -> String {
        let texts = || self.own.texts.iter().chain(&self.labels.texts).copied();
        if let Some(text) = texts().find(|text| words.occur_in(text)) {
            return text.to_owned();
        }
        let with = |key: &Key| texts().find(|text| WordSet::from_iter([*text]).has_key(key));
        let mut pieces: Vec<&str> = words.keys().iter().filter_map(with).collect();
        pieces.dedup();
        pieces.join(", ")
    }
}
