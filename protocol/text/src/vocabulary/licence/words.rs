//! The tokeniser for licence names. It unifies spellings (`license`, `licensed`, `R.N.`) and drops function words.

use std::ops::Range;

use crate::stems;

/// A content word of a text.
pub(super) struct Word<'a> {
    /// The normalised form.
    pub key: String,
    /// As written.
    pub text: &'a str,
    pub bytes: Range<usize>,
    /// The punctuation and function words between the previous content word and this one.
    pub gap: &'a str,
}

impl Word<'_> {
    /// Whether the word is in a space-separated list of normalised forms.
    pub fn is_in(&self, list: &str) -> bool {
        list.split(' ').any(|word| word == self.key)
    }

    /// Whether it is a word for the document itself.
    pub fn is_document(&self) -> bool {
        self.is_in("licence certificate card ticket permit endorsement credential")
    }

    /// Whether punctuation separates it from the previous word. A hyphen or a bracket does not.
    pub fn starts_clause(&self) -> bool {
        self.gap.contains([',', ';', '|', '•', '·', '\t', '\n', '!', '?']) || self.gap.contains(". ")
    }

    /// Whether one of these space-separated function words precedes it.
    pub fn follows(&self, list: &str) -> bool {
        self.gap.split_whitespace().any(|found| list.split(' ').any(|word| word.eq_ignore_ascii_case(found)))
    }
}

/// The content words of `text`, in order.
pub(super) fn of(text: &str) -> Vec<Word<'_>> {
    let mut words: Vec<Word<'_>> = Vec::new();
    let mut end = 0;
    while let Some(skipped) = text[end..].find(char::is_alphanumeric) {
        let start = end + skipped;
        end = start + word_length(&text[start..]);
        let gap = &text[words.last().map_or(0, |word| word.bytes.end)..start];
        let word = Word { key: key(&text[start..end]), text: &text[start..end], bytes: start..end, gap };
        let is_function_word = match word.key.as_str() {
            // "Class A" and "CDL-A", but "CDL a plus".
            "a" => !words.last().is_some_and(|last| {
                last.key == "class"
                    || last.key == "cdl" && (word.text == "A" || gap == "-" || end == text.len())
            }),
            "an" | "and" | "as" | "at" | "by" | "for" | "from" | "in" | "of" | "or" | "the" | "to"
            | "with" => true,
            _ => false,
        };
        if !is_function_word {
            words.push(word);
        }
    }
    words
}

/// Bytes of the word that `text` starts with: `driver's`, `Security+`, `A&P` and `R.N.` are one word each.
fn word_length(text: &str) -> usize {
    let (mut run, mut is_dotted) = (0, false);
    for (at, c) in text.char_indices() {
        let continues = text[at + c.len_utf8()..].starts_with(char::is_alphabetic);
        match c {
            '\'' | '’' if continues => {}
            '&' if continues && run == 1 => {}
            '.' if run == 1 && (continues || is_dotted) && text.starts_with(char::is_alphabetic) => {
                (run, is_dotted) = (0, true);
            }
            '+' if !continues || run == 1 => {}
            _ if c.is_alphanumeric() || ('\u{300}'..='\u{36f}').contains(&c) => run += 1,
            _ => return at,
        }
    }
    text.len()
}

fn key(word: &str) -> String {
    let mut plain = stems::normalised(word);
    plain.retain(|c| !matches!(c, '.' | '\'' | '’'));
    let unified = match plain.as_str() {
        "license" | "licenses" | "licences" | "licensed" | "licenced" | "licensure" => "licence",
        "certified" | "certification" | "certifications" | "certificates" | "cert" | "certs" => "certificate",
        "registered" => "registration",
        "qualified" | "qualifications" => "qualification",
        "endorsements" => "endorsement",
        "practice" => "practise",
        "pediatric" => "paediatric",
        "counselor" => "counsellor",
        "hours" => "hour",
        _ => return plain,
    };
    unified.to_owned()
}
