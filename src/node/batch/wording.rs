//! The words of a heading or a short cell, as word lists have them: in lower case, without accents or numbers.

use unicode_normalization::{UnicodeNormalization, char::is_combining_mark};

/// Longer texts are cut.
const CHARS_MAX: usize = 200;

/// Words with a space between them.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Wording(String);

impl Wording {
    /// `JobTitle`, `job_title` and `Job title 2` are the same.
    pub fn of(text: &str) -> Self {
        let (mut words, mut last) = (String::new(), ' ');
        for c in text.chars().take(CHARS_MAX).nfd().filter(|c| !is_combining_mark(*c)) {
            if c.is_alphabetic() {
                if !words.is_empty() && (!last.is_alphabetic() || c.is_uppercase() && last.is_lowercase()) {
                    words.push(' ');
                }
                words.extend(c.to_lowercase().map(|c| if c == 'ł' { 'l' } else { c }));
            }
            last = c;
        }
        Wording(words)
    }

    /// The same without what follows in brackets, such as a unit.
    pub fn of_heading(heading: &str) -> Self {
        Wording::of(heading.split(['(', '[']).find(|part| !part.trim().is_empty()).unwrap_or_default())
    }

    pub fn as_str(&self) -> &str {
        &self.0
    }

    pub fn words(&self) -> impl DoubleEndedIterator<Item = &str> + Clone {
        self.0.split_whitespace()
    }

    /// Its place in a list of whole texts, which are written without their spaces.
    pub fn rank(&self, list: &str) -> Option<usize> {
        let joined = self.0.replace(' ', "");
        entries(list).position(|own| own == joined)
    }

    pub fn is(&self, list: &str) -> bool {
        self.rank(list).is_some()
    }

    /// Whether it has an entry of the list as a word, or as up to four words in a row.
    pub fn has(&self, list: &str) -> bool {
        let words: Vec<&str> = self.words().collect();
        let runs = (1..=4).flat_map(|length| words.windows(length)).map(|run| run.concat());
        runs.into_iter().any(|run| entries(list).any(|own| own == run))
    }

    /// Whether it has words, and each is in one of the lists.
    pub(super) fn is_made_of(&self, lists: &[&str]) -> bool {
        !self.0.is_empty()
            && self.words().all(|word| lists.iter().any(|list| entries(list).any(|own| own == word)))
    }

    /// Whether its last word is in the list.
    pub fn ends_in(&self, list: &str) -> bool {
        self.words().next_back().is_some_and(|last| entries(list).any(|own| own == last))
    }
}

/// The entries of a word list.
pub(super) fn entries(list: &str) -> impl Iterator<Item = &str> {
    let entries = list.split(' ');
    #[cfg(test)]
    let entries = entries.filter(|_| !ARE_LISTS_EMPTY.get());
    entries
}

#[cfg(test)]
thread_local! {
    pub(super) static ARE_LISTS_EMPTY: std::cell::Cell<bool> = const { std::cell::Cell::new(false) };
}
