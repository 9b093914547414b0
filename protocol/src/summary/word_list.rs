//! The words of her CV in a content. A signed body has only their hash, and its envelope has the list.
//!
//! Specification: `spec/summary.md`, "Words".

use super::Content;
use crate::{id::Id, wording::WordList};

/// A list and its hash. The list is missing only between the decoding of a body and that of its envelope's words.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct HashedWords {
    pub(super) hash: Option<Id>,
    pub(super) list: WordList,
}

impl From<WordList> for HashedWords {
    fn from(list: WordList) -> Self {
        let hash = || Id::of(&[b"knackmesh/2 words\0".as_slice(), list.as_str().as_bytes()].concat());
        HashedWords { hash: (!list.is_empty()).then(hash), list }
    }
}

impl Content {
    /// The words of her CV by which the holder can be found. They earn no points.
    pub fn word_list(&self) -> &WordList {
        &self.details.word_list.list
    }

    /// The same with this list of words.
    #[must_use]
    pub fn with_word_list(mut self, list: WordList) -> Content {
        self.details.word_list = list.into();
        self
    }

    /// Takes the list that came beside a signed body, and says whether that body names it.
    pub(crate) fn attach(&mut self, list: WordList) -> bool {
        let named = std::mem::replace(&mut self.details.word_list, list.into());
        named.hash == self.details.word_list.hash
    }
}
