//! What a word is in a strict search, and when two words are the same.
//!
//! A text yields *keys*: one for each word, and one for each two words in a row. [`Words`] occur in some texts if these
//! yield all their keys. An index stores the same keys, so it finds exactly what [`WordSet`] does.
//!
//! Specification: `spec/query.md`, "Words".

mod list;
mod phrase;

use std::{collections::BTreeSet, ops::Range};

pub use self::{
    list::{WordList, WordListError},
    phrase::{Key, NotWords, Words},
};
use crate::stems::normalised;

/// A word of a text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Word<'a> {
    /// As it is written, without a possessive ending.
    pub text: &'a str,
    /// Its bytes in the text.
    pub place: Range<usize>,
    /// What divides it from the word before.
    pub gap: Gap,
}

/// What stands between two words.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Gap {
    /// Punctuation, the end of a line, or the start of the text.
    Break,
    /// Spaces, a slash or an apostrophe.
    Space,
    /// A hyphen or a dot alone, which others leave out: `front-end`, `Node.js`.
    Joint,
}

impl Word<'_> {
    /// The form in which it is compared.
    pub fn key(&self) -> String {
        key(self.text)
    }
}

/// The words of a text: runs of letters and digits, and the likes of `C++`, `C#`, `.NET` and `P&L`.
pub fn words(text: &str) -> impl Iterator<Item = Word<'_>> {
    let mut end = 0;
    std::iter::from_fn(move || {
        let starts = |(at, c): &(usize, char)| c.is_alphanumeric() || is_dot_net(text, end + at);
        let start = end + text[end..].char_indices().find(starts)?.0;
        let gap = if end == 0 { Gap::Break } else { gap(&text[end..start]) };
        let place = start..start + length(&text[start..]);
        end = place.end + possessive(&text[place.end..]);
        Some(Word { text: &text[place.clone()], place, gap })
    })
}

fn is_in_word(c: char) -> bool {
    c.is_alphanumeric() || ('\u{300}'..='\u{36f}').contains(&c)
}

fn letters(text: &str) -> &str {
    &text[..text.find(|c| !is_in_word(c)).unwrap_or(text.len())]
}

fn is_dot_net(text: &str, at: usize) -> bool {
    text[at..].strip_prefix('.').is_some_and(|rest| letters(rest).eq_ignore_ascii_case("net"))
        && !text[..at].ends_with('.')
}

/// The bytes of the word with which a text begins.
fn length(text: &str) -> usize {
    if text.starts_with('.') {
        return ".net".len();
    }
    let head = letters(text);
    let rest = &text[head.len()..];
    let has = |part: &str, most: usize| (1..=most).contains(&part.chars().count());
    let joined = |sign: &str, most: usize| {
        let tail = rest.strip_prefix(sign).map(letters)?;
        has(tail, most).then_some(sign.len() + tail.len())
    };
    // Not the signs of `5+ years` and `Java+SQL`.
    let sign = |sign: &str| {
        let after = rest.strip_prefix(sign).filter(|_| head.ends_with(char::is_alphabetic))?;
        (sign == "++" || letters(after).is_empty()).then_some(sign.len())
    };
    let spaced = || joined(" & ", 1).filter(|_| has(head, 1));
    let tail = joined("&", 2).or_else(spaced).or_else(|| ["++", "+", "#"].into_iter().find_map(sign));
    head.len() + tail.unwrap_or(0)
}

/// The bytes of a possessive ending at the start of a text.
fn possessive(text: &str) -> usize {
    let rest = text.strip_prefix(['\'', '’']).filter(|rest| letters(rest).eq_ignore_ascii_case("s"));
    rest.map_or(0, |rest| text.len() - rest.len() + 1)
}

fn gap(between: &str) -> Gap {
    let is_space = |c: char| c.is_whitespace() && !matches!(c, '\n' | '\r' | '\t');
    match (between, between.trim_matches(is_space)) {
        ("-" | "‐" | "‑" | ".", _) => Gap::Joint,
        (_, "" | "/" | "'" | "’") => Gap::Space,
        _ => Gap::Break,
    }
}

/// A word in lower case, without the spaces of `R & D`.
fn lowered(word: &str) -> String {
    word.chars().filter(|c| *c != ' ').flat_map(char::to_lowercase).collect()
}

/// A word without case, accents and an English plural. It need not be a word: `status` and `statu` are the same.
pub fn key(word: &str) -> String {
    singular(folded(&lowered(word)))
}

/// A word in lower case without its accents, and with the usual spellings of the letters that have none to drop.
fn folded(word: &str) -> String {
    let plain = normalised(word);
    if plain.is_ascii() {
        return plain;
    }
    let spellings = [('ß', "ss"), ('æ', "ae"), ('œ', "oe"), ('ø', "o"), ('ł', "l")];
    spellings.iter().fold(plain, |word, (from, to)| word.replace(*from, to))
}

fn singular(mut word: String) -> String {
    if word.len() > 4 && word.ends_with("ies") {
        word.replace_range(word.len() - 3.., "y");
    } else if word.len() > 3 && word.ends_with('s') && !word.ends_with("ss") {
        word.pop();
    }
    // `boxes` is `box`, so `cache` must be `cach`.
    if word.len() > 3 && ["sse", "xe", "che", "she"].iter().any(|ending| word.ends_with(ending)) {
        word.pop();
    }
    word
}

/// Whether a key only links other words, in English or German. A phrase is cut at it.
#[rustfmt::skip]
pub fn is_link(key: &str) -> bool {
    matches!(
        key,
        "a" | "an" | "and" | "as" | "at" | "by" | "for" | "from" | "in" | "of" | "on" | "or" | "the" | "to" | "with"
        | "der" | "des" | "fur" | "im" | "mit" | "oder" | "und" | "von"
    )
}

/// Whether a key is that of a common word which is an acronym in capitals, such as `IT`.
fn is_acronym_too(key: &str) -> bool {
    is_link(key) || matches!(key, "am" | "be" | "can" | "do" | "is" | "it" | "me" | "so" | "us" | "who")
}

/// Calls `each` with the keys of a title, a keyword or a term of a [`WordList`]. A key may come several times.
pub fn for_each_key(text: &str, mut each: impl FnMut(&str)) {
    keys_of(text, |_, _| true, &mut each);
}

/// The same for sentences, in which `it` is not `IT`.
pub fn for_each_prose_key(text: &str, mut each: impl FnMut(&str)) {
    keys_of(text, |word, key| !is_acronym_too(key) || !word.contains(char::is_lowercase), &mut each);
}

fn keys_of(text: &str, counts: fn(&str, &str) -> bool, each: &mut dyn FnMut(&str)) {
    let mut read = |text: &str| {
        let mut before: Option<(&str, String)> = None;
        for word in words(text) {
            let own = word.key();
            if !counts(word.text, &own) {
                before = None;
                continue;
            }
            each(&own);
            if let Some((written, first)) = before.filter(|_| word.gap != Gap::Break) {
                if !is_link(&first) && !is_link(&own) {
                    each(&format!("{first} {own}"));
                }
                if word.gap == Gap::Joint {
                    each(&key(&format!("{written}{}", word.text)));
                }
            }
            before = Some((word.text, own));
        }
    };
    read(text);
    // Keyboards without umlauts write them with an `e`.
    if text.contains(['ä', 'ö', 'ü', 'Ä', 'Ö', 'Ü', '\u{308}']) {
        let spellings =
            [("ä", "ae"), ("ö", "oe"), ("ü", "ue"), ("Ä", "Ae"), ("Ö", "Oe"), ("Ü", "Ue"), ("\u{308}", "e")];
        read(&spellings.iter().fold(text.to_owned(), |text, (from, to)| text.replace(from, to)));
    }
}

/// The keys of some texts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct WordSet(BTreeSet<String>);

impl WordSet {
    /// Adds a title, a keyword or a term of a [`WordList`].
    pub fn add(&mut self, text: &str) {
        for_each_key(text, |key| self.insert(key));
    }

    /// Adds sentences.
    pub fn add_prose(&mut self, text: &str) {
        for_each_prose_key(text, |key| self.insert(key));
    }

    fn insert(&mut self, key: &str) {
        if !self.0.contains(key) {
            self.0.insert(key.to_owned());
        }
    }

    /// Whether the words occur in the texts.
    pub fn has(&self, words: &Words) -> bool {
        words.keys().iter().all(|key| self.has_key(key))
    }

    /// Whether the texts yield a key that meets this one.
    pub fn has_key(&self, key: &Key) -> bool {
        match key {
            Key::Whole(whole) => self.0.contains(whole),
            Key::Start(_) | Key::Inside(_) => self.0.iter().any(|own| key.is_met_by(own)),
        }
    }

    /// The keys, sorted.
    pub fn keys(&self) -> impl Iterator<Item = &str> {
        self.0.iter().map(String::as_str)
    }
}

impl<'a> FromIterator<&'a str> for WordSet {
    fn from_iter<T: IntoIterator<Item = &'a str>>(texts: T) -> Self {
        let mut set = WordSet::default();
        texts.into_iter().for_each(|text| set.add(text));
        set
    }
}

#[cfg(test)]
mod tests;
