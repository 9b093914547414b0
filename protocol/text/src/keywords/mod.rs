//! A person's own job titles and keywords: the words that recruiters choose by, and that the taxonomy loses.
//!
//! They travel in a summary, which every node keeps and searches. They are free text, so
//! they can identify a person, and only the holder's confirmation puts them there.
//!
//! Specification: `spec/summary.md`, "Own words".

#[doc(hidden)]
pub mod lexicon;

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::{
    limits::{KEYWORD_BYTES_MAX, KEYWORDS_MAX, OWN_TITLE_BYTES_MAX, OWN_TITLES_MAX, OWN_WORDS_BYTES_MAX},
    stems::normalised,
    text::shown,
    titles,
    wording::WordList,
};

/// Words of one keyword: `Primavera P6`, `SAP Business One`.
pub(crate) const KEYWORD_WORDS: usize = 3;
/// What may stand beside letters and digits. No address, markup or formula can be written with these.
const PUNCTUATION: &str = " +#./&'-()";

/// Job titles, the latest first, and keywords, the most important first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "Lists")]
pub struct OwnWords {
    titles: Vec<String>,
    keywords: Vec<String>,
}

#[derive(Deserialize)]
struct Lists {
    #[serde(default)]
    titles: Vec<String>,
    #[serde(default)]
    keywords: Vec<String>,
}

/// Why a title or a keyword cannot be stated.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum OwnWordsError {
    /// It is empty, or has characters that are not allowed.
    #[error("`{0}` must begin with a letter or digit, and may only have these and + # . / & ' - ( )")]
    Characters(String),
    /// It is too long.
    #[error(
        "`{0}` is too long: a job title has at most {OWN_TITLE_BYTES_MAX} bytes, and a keyword {KEYWORD_WORDS} words \
         of {KEYWORD_BYTES_MAX} bytes"
    )]
    TooLong(String),
    /// There are too many.
    #[error(
        "`{0}` does not fit: a profile has at most {OWN_TITLES_MAX} job titles and {KEYWORDS_MAX} keywords, \
         of {OWN_WORDS_BYTES_MAX} bytes together"
    )]
    NoRoom(String),
}

/// What a CV offers. Nothing of it is stated until its owner confirms it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Offers {
    /// Job titles in their gender-neutral form, the latest first.
    pub titles: Vec<String>,
    /// Keywords, the most telling first.
    pub keywords: Vec<String>,
    /// Further words, of which fewer are of use. They are never proposed.
    pub further: Vec<String>,
    /// All words by which its owner may be found.
    #[serde(default, with = "as_terms")]
    pub words: WordList,
    /// Unknown names that may be tools, the likeliest first. Each needs its owner's tick.
    #[serde(default)]
    pub waiting: Vec<String>,
}

/// A word list as a list of its terms, as reports show one.
mod as_terms {
    use serde::{Deserialize, Deserializer, Serializer, de::Error};

    use crate::wording::WordList;

    pub fn serialize<S: Serializer>(list: &WordList, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(Vec::from_iter(list.terms()))
    }

    pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<WordList, D::Error> {
        WordList::new(Vec::<String>::deserialize(deserializer)?).map_err(D::Error::custom)
    }
}

impl OwnWords {
    /// The words as their owner typed them. Titles become gender-neutral, and repetitions are dropped.
    ///
    /// # Errors
    /// For the first one that is not allowed, or does not fit.
    pub fn new(titles: &[String], keywords: &[String]) -> Result<OwnWords, OwnWordsError> {
        let titles = titles.iter().map(|title| titles::neutral(&shown(title))).collect();
        Lists { titles, keywords: keywords.iter().map(|keyword| shown(keyword)).collect() }.try_into()
    }

    /// The words as a summary states them. Repetitions are dropped.
    ///
    /// # Errors
    /// For the first one that is not allowed, or does not fit.
    pub fn exactly(titles: Vec<String>, keywords: Vec<String>) -> Result<OwnWords, OwnWordsError> {
        Lists { titles, keywords }.try_into()
    }

    /// Whether a title or keyword may have this character.
    #[doc(hidden)]
    pub fn allows(c: char) -> bool {
        c.is_alphanumeric() || PUNCTUATION.contains(c) || is_mark(c)
    }

    /// The job titles.
    pub fn titles(&self) -> &[String] {
        &self.titles
    }

    /// The keywords.
    pub fn keywords(&self) -> &[String] {
        &self.keywords
    }

    /// The titles, then the keywords.
    pub fn iter(&self) -> impl Iterator<Item = &str> {
        self.titles.iter().chain(&self.keywords).map(String::as_str)
    }

    /// Whether there is neither.
    pub fn is_empty(&self) -> bool {
        self.titles.is_empty() && self.keywords.is_empty()
    }

    /// Keeps those that `keep` accepts, and returns the others.
    pub fn retain(&mut self, keep: impl Fn(&str) -> bool) -> Vec<String> {
        let mut others: Vec<String> = self.titles.extract_if(.., |title| !keep(title)).collect();
        others.extend(self.keywords.extract_if(.., |keyword| !keep(keyword)));
        others
    }

    fn add(&mut self, text: String, is_title: bool) -> Result<(), OwnWordsError> {
        check(&text, is_title)?;
        let joined = |list: &[String]| list.iter().map(|one| one.len() + 2).sum::<usize>().saturating_sub(2);
        let room =
            OWN_WORDS_BYTES_MAX.saturating_sub(joined(&self.titles) + joined(&self.keywords) + "[|]".len());
        let (list, most) = match is_title {
            true => (&mut self.titles, OWN_TITLES_MAX),
            false => (&mut self.keywords, KEYWORDS_MAX),
        };
        if list.iter().any(|known| is_same(known, &text)) {
            return Ok(());
        }
        if list.len() == most || text.len() + 2 * usize::from(!list.is_empty()) > room {
            return Err(OwnWordsError::NoRoom(text));
        }
        list.push(text);
        Ok(())
    }
}

impl TryFrom<Lists> for OwnWords {
    type Error = OwnWordsError;

    fn try_from(lists: Lists) -> Result<OwnWords, OwnWordsError> {
        let mut words = OwnWords::default();
        lists.titles.into_iter().try_for_each(|title| words.add(title, true))?;
        lists.keywords.into_iter().try_for_each(|keyword| words.add(keyword, false))?;
        Ok(words)
    }
}

/// On one line: `[Java Developer; Tester|Spring; Kafka]`.
impl fmt::Display for OwnWords {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "[{}|{}]", self.titles.join("; "), self.keywords.join("; "))
    }
}

impl Offers {
    /// What is proposed: so many of the latest titles, and the best keywords that fit beside them.
    pub fn proposed(&self, titles: usize) -> OwnWords {
        let mut words = OwnWords::default();
        let titles = self.titles.iter().take(titles).map(|title| (title, true));
        for (text, is_title) in titles.chain(self.keywords.iter().map(|keyword| (keyword, false))) {
            // One that does not fit leaves room for a shorter one.
            words.add(text.clone(), is_title).ok();
        }
        words
    }

    /// Whether nothing is offered.
    pub fn is_empty(&self) -> bool {
        self.titles.is_empty() && self.keywords.is_empty() && self.further.is_empty() && self.words.is_empty()
    }
}

/// Whether two titles or keywords differ only in case and accents.
pub fn is_same(a: &str, b: &str) -> bool {
    if a.is_ascii() && b.is_ascii() { a.eq_ignore_ascii_case(b) } else { normalised(a) == normalised(b) }
}

/// Whether a text may be stated as a title, or as a keyword.
pub(crate) fn check(text: &str, is_title: bool) -> Result<(), OwnWordsError> {
    let begins_well = text.strip_prefix('.').unwrap_or(text).starts_with(char::is_alphanumeric);
    if !begins_well || !text.chars().all(OwnWords::allows) || shown(text) != text {
        return Err(OwnWordsError::Characters(shown(text)));
    }
    let fits = match is_title {
        true => text.len() <= OWN_TITLE_BYTES_MAX,
        false => text.len() <= KEYWORD_BYTES_MAX && text.split(' ').count() <= KEYWORD_WORDS,
    };
    if fits { Ok(()) } else { Err(OwnWordsError::TooLong(text.to_owned())) }
}

/// A combining accent, or the typographic apostrophe.
fn is_mark(c: char) -> bool {
    matches!(c, '\u{300}'..='\u{36f}' | '’')
}

/// The words of a text without stop words, each with how rare it is among occupations; `None` if no label has it.
#[doc(hidden)]
pub fn rarities(text: &str) -> Vec<(String, Option<u32>)> {
    let rated = |term: lexicon::Term| {
        (term.word, lexicon::is_listed(&term.stem).then(|| lexicon::rarity(&term.stem)))
    };
    lexicon::terms(text).into_iter().map(rated).collect()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use proptest::prelude::*;

    use super::*;

    fn words(titles: &[&str], keywords: &[&str]) -> Result<OwnWords, OwnWordsError> {
        let list = |texts: &[&str]| texts.iter().map(|text| (*text).to_owned()).collect::<Vec<_>>();
        OwnWords::new(&list(titles), &list(keywords))
    }

    #[test]
    fn a_repetition_is_dropped() {
        let own = words(&["Java Developer", "Tester"], &["C++", ".NET", "S/4HANA", "c++"]).unwrap();
        assert_eq!(own.to_string(), "[Java Developer; Tester|C++; .NET; S/4HANA]");
    }

    #[test]
    fn addresses_markup_and_excess_are_refused() {
        for text in ["a@example.org", "https://example.org", "<b>", "=1+1", "-x", "", "a|b", "a; b"] {
            assert!(matches!(words(&[], &[text]), Err(OwnWordsError::Characters(_))), "{text}");
        }
        assert!(matches!(words(&[], &["a b c d"]), Err(OwnWordsError::TooLong(_))));
        assert_eq!(words(&["a", "b", "c", "e"], &[]), Err(OwnWordsError::NoRoom("e".to_owned())));
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), cases: 128, ..ProptestConfig::default() })]

        #[test]
        fn what_is_proposed_fits_and_reads_back(texts in prop::collection::vec("(é|a{1,14}|b{1,14}|B#| |\u{202e}){0,4}", 0..24)) {
            let own = Offers { titles: texts.clone(), keywords: texts, ..Offers::default() }.proposed(3);
            prop_assert!(own.to_string().len() <= OWN_WORDS_BYTES_MAX);
            prop_assert_eq!(OwnWords::exactly(own.titles().to_vec(), own.keywords().to_vec()), Ok(own));
        }
    }
}
