//! Plain text: telling prose from data, and joining hard-wrapped lines.

use std::ops::RangeInclusive;

use serde::de::IgnoredAny;

use super::{DocumentError, lines};

/// The length of a line that an editor or a mail program has wrapped.
const WRAPPED_CHARS: RangeInclusive<usize> = 50..=140;

/// The source, if it is meant as JSON. Comments and code fences around it are blanked, which keeps the line numbers of errors.
pub(super) fn json(source: &str) -> Result<Option<String>, DocumentError> {
    let body = after_comments(source);
    if starts_json(body) {
        let above = &source[..source.len() - body.len()];
        let body = body.trim_end().strip_suffix("```").unwrap_or(body);
        return Ok(Some(above.replace(|c: char| !c.is_ascii_whitespace(), " ") + body));
    }
    let is_titled = source.find('{').is_some_and(|at| {
        let (above, object) = source.split_at(at);
        above.trim().lines().count() <= 3
            && above.trim_end_matches(' ').ends_with('\n')
            && starts_json(object)
    });
    if is_titled { Err(DocumentError::TextBeforeJson) } else { Ok(None) }
}

fn after_comments(mut text: &str) -> &str {
    loop {
        text = text.trim_start();
        let comment = [("//", "\n"), ("#", "\n"), ("```", "\n"), ("/*", "*/")];
        match comment.iter().find_map(|(open, close)| text.strip_prefix(open)?.split_once(close)) {
            Some((_, rest)) => text = rest,
            None => return text,
        }
    }
}

/// Whether a text starts as JSON does, rather than with a placeholder such as `[NAME]` or `{{name}}`.
fn starts_json(text: &str) -> bool {
    if let Some(rest) = text.strip_prefix('{').map(after_comments) {
        let after_key = rest.trim_start_matches(char::is_alphanumeric).trim_start();
        return rest.is_empty()
            || rest.starts_with(['"', '\'', '“', '„', '}'])
            || after_key.starts_with([':', '"']);
    }
    text.strip_prefix('[').map(after_comments).is_some_and(|rest| {
        rest.starts_with(['{', '"'])
            || !rest.contains(char::is_alphabetic)
            || serde_json::from_str::<IgnoredAny>(text).is_ok()
    })
}

/// Whether a text is XML, rather than prose that starts with a placeholder such as `<Name>`.
pub(super) fn is_xml(source: &str) -> bool {
    source.trim_start().starts_with('<')
        && ["<?xml", "</", "/>", "xmlns"].iter().any(|mark| source.contains(mark))
}

/// The text with its wrapped lines joined.
pub(super) fn unwrapped(source: &str) -> String {
    let indent = |line: &str| line.len() - line.trim_start().len();
    // In a text without capitals, a lower-case letter does not show that a sentence goes on.
    let has_capitals = source.contains(char::is_uppercase);
    let (mut text, mut above) = (String::new(), "");
    for line in source.lines().map(str::trim_end) {
        let next = line.trim_start();
        let is_full = WRAPPED_CHARS.contains(&above.chars().count());
        let is_hanging = lines::item(above).is_some() && indent(line) > indent(above);
        let runs_on = has_capitals && !above.ends_with('.') && lines::runs_on(above, next);
        let is_wrapped = (is_full && is_hanging) || (runs_on && (is_full || is_hanging));
        if is_wrapped && !next.is_empty() && !lines::is_opening(next) {
            lines::join(&mut text, next);
        } else {
            text.extend(["\n", next]);
        }
        above = line;
    }
    text
}
