//! The texts of one person in which a query looks for words.

use crate::wording::{Key, Words};

/// A person's own words and the labels of their claims.
#[derive(Clone, Debug, Default)]
pub struct Texts<'a> {
    own: Vec<&'a str>,
    labels: Vec<&'a str>,
}

impl<'a> Texts<'a> {
    /// Each title, keyword, term or label is a text of its own.
    pub fn new(own: Vec<&'a str>, labels: Vec<&'a str>) -> Texts<'a> {
        Texts { own, labels }
    }

    /// Whether the own words have these.
    pub fn has_own(&self, words: &Words) -> bool {
        words.keys().iter().all(|key| self.own.iter().any(|text| key.is_in(text)))
    }

    /// Whether the own words and the labels together have these.
    pub fn has(&self, words: &Words) -> bool {
        words.keys().iter().all(|key| self.labels.iter().chain(&self.own).any(|text| key.is_in(text)))
    }

    /// The first text that has the words, or else one for each of their pieces.
    pub(super) fn quote(&self, words: &Words) -> String {
        let texts = || self.own.iter().chain(&self.labels).copied();
        if let Some(text) = texts().find(|text| words.occur_in(text)) {
            return text.to_owned();
        }
        let with = |key: &Key| texts().find(|text| key.is_in(text));
        let mut pieces: Vec<&str> = words.keys().iter().filter_map(with).collect();
        pieces.dedup();
        pieces.join(", ")
    }
}
