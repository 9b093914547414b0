//! An advert's text as headings, lists and paragraphs: for the job board, its `JobPosting` data, and the app.
//!
//! Only the shape of a line counts. All that a stranger wrote is escaped, and nothing becomes a link.

use maud::{Markup, html};

use crate::{
    files::document::list_item,
    words::{Language, Translate},
};

/// How much of a long advert is shown unfolded, in rows of a phone, and the characters in such a row.
const OPENING_ROWS: usize = 16;
const ROW_WIDTH: usize = 34;
/// The longest line that is a heading without being marked as one.
const HEADING_WIDTH: usize = 60;
/// The same in words, if neither a colon nor a list follows.
const HEADING_WORDS: usize = 6;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Heading,
    Bullet,
    Numbered(u8),
    Text,
}

struct Line {
    kind: Kind,
    text: String,
    follows_gap: bool,
}

/// The whole advert. Its headings are `h3`.
pub fn render(text: &str) -> Markup {
    blocks(&parse(text))
}

/// The advert's opening, and the rest behind a disclosure.
pub fn folded(text: &str, language: Language) -> Markup {
    let mut opening = parse(text);
    let rest = split_off_rest(&mut opening);
    html! {
        div.job-advert dir="auto" { (blocks(&opening)) }
        @if !rest.is_empty() {
            details.advert-rest { summary { (language.say("job-advert-rest")) } div.job-advert dir="auto" { (blocks(&rest)) } }
        }
    }
}

fn parse(text: &str) -> Vec<Line> {
    let (mut lines, mut follows_gap) = (Vec::<Line>::new(), true);
    for raw in text.lines() {
        let (kind, text) = marked(raw.trim());
        let is_wrapped =
            kind == Kind::Text && !follows_gap && raw.starts_with(|c: char| c == ' ' || c.is_lowercase());
        match lines.last_mut() {
            _ if text.is_empty() => {}
            Some(last) if is_wrapped && (last.is_item() || last.is_unfinished()) => {
                last.text.extend([" ", text])
            }
            _ => lines.push(Line { kind, text: text.to_owned(), follows_gap }),
        }
        follows_gap = text.is_empty();
    }
    for at in 1..lines.len() {
        if lines[at - 1].introduces(&lines[at]) {
            lines[at - 1].kind = Kind::Heading;
        }
    }
    lines
}

/// What a line's marker makes of it, and its text without the marker.
fn marked(line: &str) -> (Kind, &str) {
    let (first, rest) = line.split_once(' ').unwrap_or_default();
    let number = first.strip_suffix(['.', ')']).filter(|digits| !digits.starts_with(['+', '0']));
    let bold = line.strip_prefix("**").and_then(|line| line.strip_suffix("**"));
    if !first.is_empty() && first.bytes().all(|byte| byte == b'#') {
        (Kind::Heading, rest.trim_start())
    } else if let Some(text) = bold.filter(|text| !text.contains('*') && width(text) <= HEADING_WIDTH) {
        (Kind::Heading, text.trim())
    } else if let Some(number) = number.and_then(|digits| digits.parse().ok()) {
        (Kind::Numbered(number), rest.trim_start())
    } else {
        list_item(line).map_or((Kind::Text, line), |text| (Kind::Bullet, text))
    }
}

impl Line {
    fn is_item(&self) -> bool {
        matches!(self.kind, Kind::Bullet | Kind::Numbered(_))
    }

    /// Whether it is prose that was wrapped at a fixed width.
    fn is_unfinished(&self) -> bool {
        self.kind == Kind::Text
            && self.text.len() > HEADING_WIDTH
            && !self.text.ends_with(['.', ':', '!', '?'])
    }

    /// Whether it is a heading without a marker: a short label before a list or prose.
    fn introduces(&self, next: &Line) -> bool {
        let label = self.text.trim_end_matches(':');
        let is_label = self.kind == Kind::Text
            && width(label) <= HEADING_WIDTH
            && label.starts_with(|c: char| c.is_alphabetic() && !c.is_lowercase())
            && !label.ends_with(['.', ',', ';', '!', '。'])
            && !label.contains([':', '@']);
        let opens_prose = self.follows_gap
            && label.split(' ').count() <= HEADING_WORDS
            && !label.contains(|c: char| c == ',' || c.is_ascii_digit())
            && width(&next.text) > HEADING_WIDTH;
        is_label && (self.text.ends_with(':') || next.is_item() || opens_prose)
    }

    fn shares_block(&self, next: &Line) -> bool {
        match (self.kind, next.kind) {
            (Kind::Bullet, Kind::Bullet) | (Kind::Numbered(_), Kind::Numbered(_)) => true,
            (Kind::Text, Kind::Text) => !next.follows_gap,
            _ => false,
        }
    }
}

fn blocks(lines: &[Line]) -> Markup {
    html! {
        @for block in lines.chunk_by(Line::shares_block) {
            @match block[0].kind {
                Kind::Heading => { h3 { (block[0].text) } }
                Kind::Bullet => { ul { @for line in block { li { (line.text) } } } }
                Kind::Numbered(_) => {
                    ol { @for line in block { @if let Kind::Numbered(number) = line.kind { li value=(number) { (line.text) } } } }
                }
                Kind::Text => { p { @for (at, line) in block.iter().enumerate() { @if at > 0 { br; } (line.text) } } }
            }
        }
    }
}

/// Leaves the lines that fit into the opening. A heading stays with what follows it.
fn split_off_rest(lines: &mut Vec<Line>) -> Vec<Line> {
    let (mut left, mut end) = (OPENING_ROWS, 0);
    while let Some(line) = lines.get(end) {
        let has_margin = end > 0 && line.kind != Kind::Heading && !lines[end - 1].shares_block(line);
        let rows = width(&line.text).div_ceil(ROW_WIDTH) + usize::from(has_margin);
        if rows > left {
            break;
        }
        (left, end) = (left - rows, end + 1);
    }
    if end == lines.len() {
        return Vec::new();
    }
    if left > OPENING_ROWS / 2 {
        let line = &mut lines[end];
        let at = break_within(&line.text, (left - 1) * ROW_WIDTH);
        let rest = Line { kind: Kind::Text, text: line.text.split_off(at), follows_gap: true };
        end += 1;
        lines.insert(end, rest);
    } else if lines[end - 1].kind == Kind::Heading {
        end -= 1;
    }
    lines.split_off(end)
}

/// The end of the last sentence within this width, or else of the last word or character.
fn break_within(text: &str, most: usize) -> usize {
    let mut filled = 0;
    let beyond = text.char_indices().find(|(_, c)| {
        filled += char_width(*c);
        filled > most
    });
    let start = &text[..beyond.map_or(text.len(), |(at, _)| at)];
    start.rfind(". ").or(start.rfind(' ')).map_or(start.len(), |at| at + 1)
}

fn width(text: &str) -> usize {
    text.chars().map(char_width).sum()
}

/// East Asian characters and emoji are twice as wide.
fn char_width(c: char) -> usize {
    1 + usize::from(c >= '\u{2e80}')
}
