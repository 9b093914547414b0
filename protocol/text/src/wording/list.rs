//! The words of her CV by which a person can be found.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::{Gap, lowered, words};
use crate::limits::{WORD_LIST_BYTES_MAX, WORD_LIST_TERM_BYTES_MAX, WORD_LIST_TERM_WORDS_MAX};

/// Terms of a few words, in lower case and alphabetical order, each once. A line break follows each.
///
/// It has no punctuation but that of words such as `c++` and `front-end`, so it holds no address, markup or sentence.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct WordList(String);

/// Why terms make no list.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum WordListError {
    /// A term has no word, or is too long.
    #[error(
        "`{0}` must have 1 to {WORD_LIST_TERM_WORDS_MAX} words, of at most {WORD_LIST_TERM_BYTES_MAX} bytes together"
    )]
    Term(String),
    /// They are too many.
    #[error("a profile has at most {WORD_LIST_BYTES_MAX} bytes of words; remove some")]
    TooLarge,
    /// Received bytes are not in the one legal form.
    #[error("words are in lower case and alphabetical order, each term once")]
    Form,
}

impl WordList {
    /// The list of these terms, as people or a CV write them.
    ///
    /// # Errors
    /// When a term is empty or too long, or all are too many.
    pub fn new<T: AsRef<str>>(terms: impl IntoIterator<Item = T>) -> Result<WordList, WordListError> {
        let terms = terms.into_iter().map(|term| WordList::term(term.as_ref()));
        let terms = terms.collect::<Result<BTreeSet<_>, _>>()?;
        let text: String = terms.into_iter().map(|term| term + "\n").collect();
        if text.len() > WORD_LIST_BYTES_MAX { Err(WordListError::TooLarge) } else { Ok(WordList(text)) }
    }

    /// The list whose [`WordList::as_str`] this is. Only for a text that was checked before, as a hash can show.
    #[doc(hidden)]
    pub fn from_kept(text: String) -> WordList {
        WordList(text)
    }

    /// A term as a list has it.
    ///
    /// # Errors
    /// When it is empty or too long.
    pub fn term(text: &str) -> Result<String, WordListError> {
        let (mut term, mut count) = (String::new(), 0);
        for word in words(text) {
            term.extend((count > 0).then_some(if word.gap == Gap::Joint { '-' } else { ' ' }));
            term += &lowered(word.text);
            count += 1;
        }
        match (1..=WORD_LIST_TERM_WORDS_MAX).contains(&count) && term.len() <= WORD_LIST_TERM_BYTES_MAX {
            true => Ok(term),
            false => Err(WordListError::Term(text.chars().take(WORD_LIST_TERM_BYTES_MAX).collect())),
        }
    }

    /// The terms, in order.
    pub fn terms(&self) -> impl Iterator<Item = &str> {
        self.0.lines()
    }

    /// All terms, each on a line.
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// Whether it has no term.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Adds terms in their order, as long as there is room. Those that are no terms are passed over.
    pub fn fill<T: AsRef<str>>(&mut self, terms: impl IntoIterator<Item = T>) {
        let (mut all, mut bytes) = (BTreeSet::from_iter(self.terms().map(str::to_owned)), self.0.len());
        for term in terms.into_iter().filter_map(|term| WordList::term(term.as_ref()).ok()) {
            if bytes + term.len() < WORD_LIST_BYTES_MAX && !all.contains(&term) {
                bytes += term.len() + 1;
                all.insert(term);
            }
        }
        self.0 = all.into_iter().map(|term| term + "\n").collect();
    }

    /// Keeps the terms that `keep` accepts.
    pub fn retain(&mut self, mut keep: impl FnMut(&str) -> bool) {
        self.0 = self.terms().filter(|term| keep(term)).flat_map(|term| [term, "\n"]).collect();
    }
}

impl TryFrom<String> for WordList {
    type Error = WordListError;

    fn try_from(text: String) -> Result<Self, WordListError> {
        if text.len() > WORD_LIST_BYTES_MAX {
            return Err(WordListError::TooLarge);
        }
        let list = WordList::new(text.lines())?;
        if list.0 == text { Ok(list) } else { Err(WordListError::Form) }
    }
}

impl From<WordList> for String {
    fn from(list: WordList) -> String {
        list.0
    }
}
