//! Tokenisation: the words of a clause with their base forms and the punctuation between them.

use std::ops::Range;

use crate::stems::normalised;

/// Articles and possessives, which no pattern depends on.
const SKIPPED: &str = "a an the our their s";

/// Words that join the items of a list.
pub(super) const CONJUNCTIONS: &str = "and or und oder et ou y e";

/// Inflections, each with what replaces it in the base form.
const INFLECTIONS: [(&str, &str); 8] =
    [("s", ""), ("es", ""), ("ies", "y"), ("ied", "y"), ("ed", ""), ("ed", "e"), ("ing", ""), ("ing", "e")];

/// Endings of nouns that are derived from verbs.
const DERIVATIONS: [(&str, &str); 6] =
    [("ment", ""), ("ion", ""), ("ion", "e"), ("ation", ""), ("ation", "e"), ("ration", "er")];

const IRREGULAR: [(&str, &str); 16] = [
    ("built", "build"),
    ("drew", "draw"),
    ("drove", "drive"),
    ("fed", "feed"),
    ("found", "find"),
    ("gave", "give"),
    ("kept", "keep"),
    ("laid", "lay"),
    ("led", "lead"),
    ("made", "make"),
    ("oversaw", "oversee"),
    ("ran", "run"),
    ("sold", "sell"),
    ("taught", "teach"),
    ("took", "take"),
    ("wrote", "write"),
];

/// One word of a text.
pub(super) struct Word<'t> {
    pub text: &'t str,
    pub at: Range<usize>,
    /// Lower case, without accents, British and American spelling merged.
    pub key: String,
    /// The key and the base forms it may have; not all of them are words.
    pub forms: Vec<String>,
    /// Whether a comma, bracket, colon or dash precedes it.
    pub follows_break: bool,
    pub follows_slash: bool,
}

impl Word<'_> {
    /// Whether it is in a space-separated list.
    pub fn is_in(&self, list: &str) -> bool {
        is_listed(&self.key, list)
    }

    /// Whether one of its base forms is.
    pub fn is_form_of(&self, list: &str) -> bool {
        self.forms.iter().any(|form| is_listed(form, list))
    }

    pub fn is_capitalised(&self) -> bool {
        self.text.starts_with(char::is_uppercase)
    }

    pub fn is_year(&self) -> bool {
        self.key
            .rsplit('.')
            .next()
            .and_then(|n| n.parse().ok())
            .is_some_and(|n: u32| (1950..2100).contains(&n))
    }
}

/// Splits a text. `C++`, `C#`, `.NET`, `Node.js` and `P&L` are one word each.
pub(super) fn split(text: &str) -> Vec<Word<'_>> {
    let mut words: Vec<Word<'_>> = Vec::new();
    let mut start = None;
    for (at, c) in text.char_indices().chain([(text.len(), ' ')]) {
        let rest = text.get(at + c.len_utf8()..).unwrap_or_default();
        let is_inside = match c {
            '+' | '#' => start.is_some() && !rest.starts_with(char::is_alphabetic),
            '.' => rest.starts_with(char::is_alphanumeric),
            '&' | '\u{300}'..='\u{36f}' => true,
            _ => c.is_alphanumeric(),
        };
        if is_inside {
            start.get_or_insert(at);
        } else if let Some(start) = start.take() {
            let key = key(&text[start..at]);
            if is_listed(&key, SKIPPED) {
                continue;
            }
            let gap = &text[words.last().map_or(0, |word| word.at.end)..start];
            words.push(Word {
                text: &text[start..at],
                at: start..at,
                forms: forms(&key),
                key,
                follows_break: gap.contains([',', ';', ':', '(', ')', '|', '–', '—']) || gap.contains(" - "),
                follows_slash: gap.contains('/'),
            });
        }
    }
    words
}

/// Whether these words are a whole item of a list, or the whole text.
pub(super) fn is_item(words: &[Word<'_>], span: &Range<usize>) -> bool {
    let is_cut = |at: usize| at == 0 || words.get(at).is_none_or(|w| w.follows_break || w.follows_slash);
    let joins = |at: usize| words[at].is_in(CONJUNCTIONS);
    let is_rating = |at: usize| words[at].key.parse::<u8>().is_ok();
    (is_cut(span.start) || joins(span.start - 1))
        && (is_cut(span.end)
            || is_rating(span.end)
            || (joins(span.end) && (span.start > 0 || words.len() < 4)))
}

pub(super) fn key(word: &str) -> String {
    match normalised(word) {
        key if key == "&" => "and".to_owned(),
        // Unicode does not count its stroke as an accent.
        key if key.contains('ł') => self::key(&key.replace('ł', "l")),
        key if key.len() > 5
            && key.as_bytes().windows(2).any(|pair| matches!(pair, b"iz" | b"yz" | b"ou" | b"mm")) =>
        {
            key.replace("iz", "is").replace("yz", "ys").replace("our", "or").replace("gramme", "gram")
        }
        key => key,
    }
}

fn is_listed(word: &str, list: &str) -> bool {
    list.contains(word) && list.split(' ').any(|listed| listed == word)
}

fn forms(key: &str) -> Vec<String> {
    let mut forms = vec![key.to_owned()];
    forms.extend(IRREGULAR.iter().filter(|(form, _)| *form == key).map(|(_, base)| (*base).to_owned()));
    let singular = key.strip_suffix('s').unwrap_or(key);
    let rules =
        INFLECTIONS.iter().map(|rule| (key, rule)).chain(DERIVATIONS.iter().map(|rule| (singular, rule)));
    for (word, (ending, replacement)) in rules {
        let Some(stem) = word.strip_suffix(ending).filter(|stem| stem.len() >= 3) else { continue };
        forms.push(format!("{stem}{replacement}"));
        if matches!(stem.as_bytes(), [.., a, b] if a == b && b.is_ascii()) && *replacement == "e" {
            forms.push(stem[..stem.len() - 1].to_owned());
        }
    }
    forms
}
