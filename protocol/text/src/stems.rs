//! Words reduced to their stems, so that `welding`, `Welder` and `weld` meet.
//!
//! A text is normalised by a table (lower case, without accents), cut into words, and each word loses its ending.
//! The steps are those by which the embedded vectors were made: a change here changes what texts are read as.
//!
//! Specification: `spec/linking.md`, "Words".

use std::sync::LazyLock;

/// What each character outside `a-z` becomes, sorted by character.
static FOLD: LazyLock<Vec<(char, &'static str)>> = LazyLock::new(|| {
    let rows = knackmesh_assets::FOLD.lines().filter_map(|line| {
        let (code, text) = line.split_once('\t')?;
        Some((char::from_u32(u32::from_str_radix(code, 16).ok()?)?, text))
    });
    let mut rows: Vec<_> = rows.collect();
    rows.sort_unstable();
    rows
});

/// Endings, in the order in which they are tried.
const ENDINGS: [&str; 13] =
    ["ational", "isation", "ization", "ation", "ment", "ing", "ed", "er", "or", "ion", "al", "ly", "e"];

/// The least that is left of a word without its ending.
const STEM_BYTES_MIN: usize = 4;

/// Lower case without accents; characters that the table lacks stay.
pub fn normalised(text: &str) -> String {
    if text.is_ascii() {
        return text.to_ascii_lowercase();
    }
    let mut out = String::with_capacity(text.len());
    for c in text.chars() {
        if c.is_ascii_lowercase() || c == ' ' {
            out.push(c);
        } else if c.is_ascii_uppercase() {
            out.push(c.to_ascii_lowercase());
        } else if c.is_ascii() {
            out.push(c);
        } else if !('\u{300}'..='\u{36f}').contains(&c) {
            match FOLD.binary_search_by_key(&c, |(from, _)| *from) {
                Ok(at) => out.push_str(FOLD[at].1),
                Err(_) => out.push(c),
            }
        }
    }
    out
}

/// Calls `each` with the stem of each word of a normalised text, in order, and the bytes of the text that the word has.
pub fn for_each_stem(text: &str, mut each: impl FnMut(&str, std::ops::Range<usize>)) {
    let bytes = text.as_bytes();
    let is_plain = |b: u8| b.is_ascii_lowercase() || b.is_ascii_digit();
    let mut at = 0;
    while at < bytes.len() {
        if !is_plain(bytes[at]) {
            at += 1;
            continue;
        }
        // A word goes on over `+ # . - /`, and ends with a letter, a digit, `+` or `#`.
        let (mut next, mut end) = (at + 1, at + 1);
        while next < bytes.len() && (is_plain(bytes[next]) || b"+#.-/".contains(&bytes[next])) {
            next += 1;
            if is_plain(bytes[next - 1]) || b"+#".contains(&bytes[next - 1]) {
                end = next;
            }
        }
        let mut begin = at;
        for part in bytes[at..end].split(|byte| matches!(byte, b'-' | b'/')) {
            let part = &text[begin..begin + part.len()];
            if !is_stop_word(part) {
                with_stem(part, |stem| each(stem, begin..begin + part.len()));
            }
            begin += part.len() + 1;
        }
        at = end;
    }
}

/// The stems of a text, in order.
pub fn stems(text: &str) -> Vec<String> {
    let mut found = Vec::new();
    for_each_stem(&normalised(text), |stem, _| found.push(stem.to_owned()));
    found
}

/// Whether a word says nothing of a skill. Loading the models asks this of half a million words, so it is no list.
#[rustfmt::skip]
fn is_stop_word(word: &str) -> bool {
    matches!(
        word,
        "a" | "an" | "and" | "are" | "as" | "at" | "be" | "by" | "etc" | "for" | "from" | "has"
        | "have" | "in" | "into" | "is" | "it" | "its" | "of" | "on" | "or" | "our" | "s" | "that"
        | "the" | "their" | "them" | "they" | "this" | "to" | "use" | "using" | "we" | "which" | "who"
        | "will" | "with" | "within" | "you" | "your" | ""
    )
}

fn with_stem(word: &str, each: impl FnOnce(&str)) {
    if word.len() > 4 && word.ends_with("ies") {
        return each(without_ending(&format!("{}y", &word[..word.len() - 3])));
    }
    let is_plural = word.len() > 3 && word.ends_with('s') && !word.ends_with("ss") && !word.ends_with("us");
    each(without_ending(&word[..word.len() - usize::from(is_plural)]));
}

fn without_ending(word: &str) -> &str {
    let last = word.as_bytes().last();
    let fits = |e: &&&str| {
        e.as_bytes().last() == last && word.len() >= e.len() + STEM_BYTES_MIN && word.ends_with(**e)
    };
    let ending = ENDINGS.iter().find(fits);
    &word[..word.len() - ending.map_or(0, |e| e.len())]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_of_one_root_meet() {
        assert_eq!(stems("Welding, welder; WELDED"), ["weld", "weld", "weld"]);
        assert_eq!(stems("the use of C++, C# and node.js"), ["c++", "c#", "node.j"]);
        assert_eq!(stems("state-of-the-art policies"), ["stat", "art", "policy"]);
        assert_eq!(normalised("Résumé Ångstro\u{308}m"), "resume angstrom");
        assert!(stems("").is_empty() && stems("... 日本語").is_empty());
    }
}
