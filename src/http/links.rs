//! A line that the other party of a conversation wrote, with its web addresses as links.
//!
//! A link's text is its whole address, so it cannot claim to lead elsewhere.

use maud::{Markup, html};

/// The line, escaped.
pub fn linked(line: &str) -> Markup {
    html! {
        @for word in line.split_inclusive(' ') {
            @if let Some([before, link, after]) = around_link(word) {
                (before) a href=(link) target="_blank" rel="nofollow ugc noopener noreferrer" dir="ltr" { (link) } (after)
            } @else { (word) }
        }
    }
}

/// A word's address, and the quotes, brackets or punctuation around it.
fn around_link(word: &str) -> Option<[&str; 3]> {
    let lower = word.to_ascii_lowercase();
    let start = ["https://", "http://"].into_iter().filter_map(|scheme| lower.find(scheme)).min()?;
    let (before, rest) = word.split_at(start);
    let mut link = rest.split([' ', '<', '>', '"', '“', '”', '«', '»', '。']).next()?;
    // A closing bracket belongs to the address if the address opened it.
    let surplus =
        |open: char, close: char| link.matches(close).count().saturating_sub(link.matches(open).count());
    let (mut round, mut square) = (surplus('(', ')'), surplus('[', ']'));
    while let Some(last) = link.chars().next_back() {
        match last {
            ')' if round > 0 => round -= 1,
            ']' if square > 0 => square -= 1,
            '.' | ',' | ';' | ':' | '!' | '?' | '\'' | '’' => {}
            _ => break,
        }
        link = &link[..link.len() - last.len_utf8()];
    }
    // `https://bank.example@other.example` leads to the second name.
    let host = link.split_once("://")?.1.split(['/', '?', '#']).next()?;
    (!host.is_empty() && !host.contains(['@', '\\'])).then(|| [before, link, &rest[link.len()..]])
}
