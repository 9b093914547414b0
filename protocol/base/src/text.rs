//! Text for a person to read: what others wrote, made fit to be shown, and counts with their nouns.
//!
//! A credential's names come from whoever signed it. Printed as they are, they could move the cursor,
//! reverse the reading order or fill the screen.

use std::fmt::Display;

use crate::limits::SHOWN_TEXT_BYTES_MAX;

/// `text` on one line, without control characters, direction marks and other invisible characters, cut
/// to [`SHOWN_TEXT_BYTES_MAX`] bytes at the boundary of a character.
pub fn shown(text: &str) -> String {
    let mut line = String::new();
    for c in text.chars().map(|c| if c.is_whitespace() { ' ' } else { c }).filter(|c| is_visible(*c)) {
        if line.len() + c.len_utf8() > SHOWN_TEXT_BYTES_MAX {
            break;
        }
        // A run of blanks could push what follows off the screen.
        if c != ' ' || !(line.is_empty() || line.ends_with(' ')) {
            line.push(c);
        }
    }
    line.truncate(line.trim_end().len());
    line
}

/// A count with its English noun, which is given in the singular: `1 claim`, `2 more entries`, `0 people`.
pub fn counted(count: impl Display, noun: &str) -> String {
    let count = count.to_string();
    let is_consonant = |c: char| !"aeiou".contains(c);
    if count == "1" {
        format!("1 {noun}")
    } else if let Some(qualifier) = noun.strip_suffix("person") {
        format!("{count} {qualifier}people")
    } else if let Some(stem) = noun.strip_suffix('y').filter(|stem| stem.ends_with(is_consonant)) {
        format!("{count} {stem}ies")
    } else if ["s", "x", "ch", "sh"].iter().any(|ending| noun.ends_with(ending)) {
        format!("{count} {noun}es")
    } else {
        format!("{count} {noun}s")
    }
}

/// Joiners (U+200C, U+200D) stay: Persian, Indic scripts and emoji are written with them.
#[doc(hidden)]
pub fn is_visible(c: char) -> bool {
    !c.is_control()
        && !matches!(c,
            '\u{ad}' | '\u{61c}' | '\u{180e}' | '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}'
            | '\u{2060}'..='\u{206f}' | '\u{feff}' | '\u{fff9}'..='\u{fffb}' | '\u{e0000}'..='\u{e007f}')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_noun_agrees_with_its_count() {
        for (singular, plural) in [
            ("node", "nodes"),
            ("key", "keys"),
            ("more entry", "more entries"),
            ("witness", "witnesses"),
            ("mailbox", "mailboxes"),
            ("mesh", "meshes"),
            ("person", "people"),
        ] {
            assert_eq!(counted(1, singular), format!("1 {singular}"));
            for count in [0, 2, 11, 21] {
                assert_eq!(counted(count, singular), format!("{count} {plural}"));
            }
        }
    }

    #[test]
    fn one_visible_bounded_line() {
        assert_eq!(shown("  Rust\r\n\tat   work "), "Rust at work");
        assert_eq!(shown("\u{1b}[31mred\u{7}\u{202e}gnorw\u{e0041}"), "[31mredgnorw");
        assert_eq!(shown("می\u{200c}خواهم"), "می\u{200c}خواهم");
        let long = shown(&"é".repeat(10_000));
        assert_eq!((long.len(), long.chars().count()), (SHOWN_TEXT_BYTES_MAX, SHOWN_TEXT_BYTES_MAX / 2));
    }
}
