//! The words that a strict search asks for.

use std::{fmt, str::FromStr};

use serde::{Deserialize, Serialize};

use super::{folded, for_each_key, is_link, key, lowered, singular, words};
use crate::limits::{QUERY_STAR_LETTERS_MIN, QUERY_TEXT_BYTES_MAX};

/// One or more words in lower case, single spaces between them, at most [`QUERY_TEXT_BYTES_MAX`] bytes.
///
/// With a star at the end, the last word may go on. One word between two stars may stand anywhere inside a word.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Words(String);

/// Why a text holds no words.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum NotWords {
    /// Nothing but spaces and punctuation.
    #[error("no letter or digit")]
    Empty,
    /// Too long.
    #[error("more than {QUERY_TEXT_BYTES_MAX} bytes of text")]
    TooLong,
    /// A star in a wrong place, or beside too few letters.
    #[error(
        "a star stands after {QUERY_STAR_LETTERS_MIN} or more letters, or on both sides of one such word"
    )]
    Star,
}

/// What some text must yield for [`Words`] to occur.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Key {
    /// This key.
    Whole(String),
    /// A key that begins so.
    Start(String),
    /// A key that contains this.
    Inside(String),
}

impl Key {
    /// Whether a key of a text meets it.
    pub fn is_met_by(&self, key: &str) -> bool {
        // `sales*` finds "sales", whose key has lost its ending.
        let is_singular = |part: &str| part.ends_with(['s', 'e']) && key.ends_with(&singular_of_last(part));
        match self {
            Key::Whole(whole) => key == whole,
            Key::Start(start) => {
                key.starts_with(start) || key.starts_with(self.prefix()) && key == singular_of_last(start)
            }
            Key::Inside(part) => {
                key.contains(part) || key.contains(&part[..shared(part)]) && is_singular(part)
            }
        }
    }

    /// Whether a title, a keyword or a term yields a key that meets it. Most texts are ruled out without being cut into words.
    pub fn is_in(&self, text: &str) -> bool {
        let stem = if let Key::Inside(part) = self { &part[..shared(part)] } else { self.prefix() };
        // A key has the letters of an ASCII text in their order, but for the `y` of a singular.
        let mut written = text.bytes();
        let mut letters = stem.bytes().filter(|letter| !matches!(letter, b' ' | b'y'));
        let mut is_met = false;
        if !text.is_ascii() || letters.all(|letter| written.any(|own| own.to_ascii_lowercase() == letter)) {
            for_each_key(text, |key| is_met |= self.is_met_by(key));
        }
        is_met
    }

    /// How each key that meets it begins.
    pub fn prefix(&self) -> &str {
        match self {
            Key::Whole(whole) => whole,
            Key::Start(start) => &start[..shared(start)],
            Key::Inside(_) => "",
        }
    }
}

/// The bytes that a part has in common with its singular, at least.
fn shared(part: &str) -> usize {
    let ending = ["ies", "es", "s", "e"].into_iter().find(|ending| part.ends_with(ending));
    part.len() - ending.map_or(0, str::len)
}

fn singular_of_last(part: &str) -> String {
    let (before, last) = part.split_at(part.rfind(' ').map_or(0, |at| at + 1));
    format!("{before}{}", singular(last.to_owned()))
}

impl Words {
    /// The words of a text in which a star is punctuation.
    ///
    /// # Errors
    /// When there are none, or too many.
    pub fn plain(text: &str) -> Result<Words, NotWords> {
        let mut joined = String::new();
        for word in words(text) {
            joined.extend((!joined.is_empty()).then_some(' '));
            joined += &lowered(word.text);
            if joined.len() > QUERY_TEXT_BYTES_MAX {
                return Err(NotWords::TooLong);
            }
        }
        if joined.is_empty() { Err(NotWords::Empty) } else { Ok(Words(joined)) }
    }

    /// The words, single spaces between them.
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// Whether it has a star.
    pub fn is_open(&self) -> bool {
        self.0.ends_with('*')
    }

    /// The keys that must all be there: of each two words in a row, and of each word that stands alone between links.
    pub fn keys(&self) -> Vec<Key> {
        let bare = self.0.trim_matches('*');
        if self.0.starts_with('*') {
            return vec![Key::Inside(folded(bare))];
        }
        let mut own: Vec<String> = bare.split(' ').map(key).collect();
        if let (true, Some(last), Some(written)) = (self.is_open(), own.last_mut(), bare.rsplit(' ').next()) {
            *last = format!("{}*", folded(written));
        }
        let mut keys = Vec::new();
        for piece in own.split(|key| is_link(key)) {
            keys.extend(piece.windows(piece.len().clamp(1, 2)).map(|row| row.join(" ")));
        }
        let keys = if keys.is_empty() { own } else { keys };
        let open = |key: &str| key.strip_suffix('*').map(|start| Key::Start(start.to_owned()));
        keys.into_iter().map(|key| open(&key).unwrap_or(Key::Whole(key))).collect()
    }

    /// Whether the words stand in `text`.
    pub fn occur_in(&self, text: &str) -> bool {
        self.keys().iter().all(|key| key.is_in(text))
    }
}

impl FromStr for Words {
    type Err = NotWords;

    fn from_str(text: &str) -> Result<Self, NotWords> {
        let text = text.trim();
        let Words(bare) = Words::plain(text)?;
        let is_inside = text.starts_with('*');
        if !text.contains('*') {
            return Ok(Words(bare));
        }
        let letters = bare.rsplit(' ').next().map_or(0, |last| folded(last).chars().count());
        if text.trim_matches('*').contains('*')
            || letters < QUERY_STAR_LETTERS_MIN
            || is_inside && bare.contains(' ')
        {
            return Err(NotWords::Star);
        }
        Ok(Words(format!("{}{bare}*", if is_inside { "*" } else { "" })))
    }
}

impl TryFrom<String> for Words {
    type Error = NotWords;

    fn try_from(text: String) -> Result<Self, NotWords> {
        text.parse()
    }
}

impl From<Words> for String {
    fn from(words: Words) -> String {
        words.0
    }
}

impl fmt::Display for Words {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}
