//! Rules for lines that all formats share: list markers, wrapping, table rows and Unicode normalisation.

use unicode_normalization::UnicodeNormalization;

/// Stands for a list marker. Like any private-use character, it separates cells inside a line.
pub(super) const BULLET: char = '\u{e000}';
/// Stands for a pictogram, which is laid out like a list marker but also decorates headings and dates.
pub(super) const ICON: char = '\u{e001}';

const SOFT_HYPHEN: char = '\u{ad}';

/// Words that do not end a paragraph.
const CONNECTIVES: &str = "a an and as at by for from in including of on or the to using via with & und oder mit für von \
                           der die das et ou de des du la le les avec pour y con para di en van voor";

/// Words that keep their hyphen when a line breaks after it, or before it.
const COMPOUND_STARTS: &str =
    "self non cross full high low well long short real end front open hands problem decision cloud";
const COMPOUND_ENDS: &str = "based driven oriented related facing level time paced focused friendly scale";

fn is_among(words: &str, word: &str) -> bool {
    words.split(' ').any(|listed| listed == word)
}

fn is_icon(c: char) -> bool {
    matches!(c, '\u{e000}'..='\u{f8ff}')
}

/// What follows the list marker, if the line starts with one.
pub fn item(line: &str) -> Option<&str> {
    let mut chars = line.trim_start().chars();
    let (marker, rest) = (chars.next()?, chars.as_str());
    let is_spaced = rest.is_empty() || rest.starts_with(char::is_whitespace);
    // A row of dots is a rating.
    let is_bullet =
        "•◦▪▫‣⁃∙·●○■□◆◇❖➢➤►▸▶✓✔".contains(marker) && !rest.trim_start().starts_with([marker, '○']);
    let is_dash = "-–—−*→»".contains(marker) && is_spaced;
    (is_icon(marker) || is_bullet || is_dash || (marker == 'o' && rest.starts_with('\t')))
        .then(|| rest.trim_start())
}

/// Whether a line starts something new: a list item, numbered or not, a labelled field or an address.
pub(super) fn is_opening(line: &str) -> bool {
    let word = line.split_whitespace().next().unwrap_or_default();
    let is_ordinal = |n: &str| n.parse::<u8>().is_ok() || (n.len() == 1 && n != n.to_uppercase());
    let is_label = |(label, _): (&str, &str)| label.split(' ').count() <= 3 && !label.contains([',', '.']);
    item(line).is_some()
        || word.trim_start_matches('(').strip_suffix(['.', ')']).is_some_and(is_ordinal)
        || ["@", "://", "www.", ".com"].iter().any(|mark| word.contains(mark))
        || (line.starts_with(char::is_uppercase) && line.split_once(':').is_some_and(is_label))
}

/// Whether the wording alone suggests that `next` continues `line`.
pub(super) fn runs_on(line: &str, next: &str) -> bool {
    let last = line.rsplit(' ').next().unwrap_or_default();
    let first = next.split(' ').next().unwrap_or_default();
    let is_lowercase = first.starts_with(char::is_lowercase) && !first.contains(char::is_uppercase);
    (is_lowercase && !line.ends_with(':'))
        || first == "&"
        || line.ends_with([',', '-', '‐', '–', SOFT_HYPHEN])
        || is_among(CONNECTIVES, last)
}

/// Appends a wrapped line, undoing hyphenation.
pub(super) fn join(line: &mut String, next: &str) {
    let stem =
        line.strip_suffix(['-', '‐', SOFT_HYPHEN]).filter(|stem| stem.ends_with(char::is_alphanumeric));
    let after = next.split(|c: char| !c.is_alphabetic()).next().unwrap_or_default();
    let is_unspaced = |c: char| matches!(c, '\u{3000}'..='\u{9fff}' | '\u{ff00}'..='\u{ff60}');
    match stem {
        // "pre- and post-operative"
        Some(_) if is_among("and und oder", after) => line.push(' '),
        Some(stem) => {
            let letters = stem.char_indices().rev().take(16).take_while(|(_, c)| c.is_alphabetic());
            let before = letters.last().map_or("", |(at, _)| &stem[at..]);
            let is_compound = (is_among(COMPOUND_STARTS, &before.to_lowercase())
                && !is_among("ing er est ly ity ize ized light lights", after))
                || is_among(COMPOUND_ENDS, after);
            if before.len() > 1
                && before.ends_with(char::is_lowercase)
                && after.starts_with(char::is_lowercase)
                && !is_compound
            {
                line.pop();
            }
        }
        None if line.ends_with(is_unspaced) && next.starts_with(is_unspaced) => {}
        None => line.push(' '),
    }
    line.push_str(next);
}

/// Ends the current line, unless it is empty or holds only a list marker.
pub(super) fn end(text: &mut String) {
    if !text.is_empty() && !text.ends_with(['\n', BULLET]) {
        text.push('\n');
    }
}

/// Puts the table row at the end of `text` on one line, given the offsets of its cells. A row with several lines in a cell
/// lays out the page, and stays as it is.
pub(super) fn close_row(text: &mut String, cells: &[usize]) {
    let Some(&start) = cells.first() else { return };
    let ends = cells.iter().skip(1).copied().chain([text.len()]);
    let cells = cells.iter().zip(ends).map(|(&from, to)| {
        text.get(from..to)
            .map(str::trim)
            .filter(|cell| cell.len() < 1000 && !cell.contains('\n') && !cell.starts_with(BULLET))
    });
    if let Some(row) = cells.collect::<Option<Vec<_>>>().map(|cells| cells.join("\t")) {
        text.truncate(start);
        text.push_str(&row);
    }
    end(text);
}

/// The text with every kind of line break as `\n`.
pub(super) fn with_line_feeds(text: &str) -> String {
    text.replace("\r\r\n", "\n")
        .replace("\r\n", "\n")
        .replace(['\r', '\u{b}', '\u{c}', '\u{85}', '\u{2028}', '\u{2029}'], "\n")
}

/// The text in the form that [`super::Document::text`] promises.
pub(super) fn normalise(text: &str) -> String {
    let mut normal = String::new();
    for line in with_line_feeds(text).lines() {
        let line = plain_characters(line);
        let content = std::iter::successors(item(&line), |rest| item(rest)).last();
        // An empty cell between others keeps its place in the table.
        let cells = content.unwrap_or(&line).trim().split('\t').map(|cell| {
            let parts = cell.split(is_icon).map(str::trim).filter(|part| !part.is_empty());
            parts.map(without_letter_spacing).collect::<Vec<_>>().join("\t")
        });
        let row = cells.collect::<Vec<_>>().join("\t");
        if row.is_empty() && (content.is_some() || normal.ends_with("\n\n")) {
            continue;
        }
        let is_item = content.is_some() && !line.starts_with(ICON);
        normal.extend([if is_item { "- " } else { "" }, row.trim(), "\n"]);
    }
    normal.trim().to_owned()
}

/// Expands ligatures and styled letters, composes accents and drops invisible characters.
fn plain_characters(line: &str) -> String {
    let mut plain = String::with_capacity(line.len());
    let mut chars = line.chars();
    while let Some(c) = chars.next() {
        match c {
            // A terminal's colour code ends with a letter.
            '\u{1b}' if chars.as_str().starts_with('[') => _ = chars.find(char::is_ascii_alphabetic),

            '\t' => plain.push(c),
            '‐' | '‑' => plain.push('-'),
            SOFT_HYPHEN
            | '\u{200b}'
            | '\u{200e}'
            | '\u{200f}'
            | '\u{202a}'..='\u{202e}'
            | '\u{2060}'..='\u{2069}'
            | '\u{feff}' => {}
            '\u{2f00}'..='\u{2fdf}'
            | '\u{fb00}'..='\u{fdef}'
            | '\u{fe70}'..='\u{ff5e}'
            | '\u{1d400}'..='\u{1d7ff}' => plain.extend(c.nfkc()),
            _ if c.is_whitespace() || c.is_control() => plain.push(' '),
            _ => plain.push(c),
        }
    }
    if plain.is_ascii() { plain } else { plain.nfc().collect() }
}

/// `K E Y  S K I L L S` becomes `KEY SKILLS`.
fn without_letter_spacing(cell: &str) -> String {
    let is_spaced = cell.split(' ').all(|word| word.chars().nth(1).is_none());
    if !is_spaced || cell.chars().filter(|c| c.is_alphabetic()).count() < 5 {
        return cell.to_owned();
    }
    cell.split("  ")
        .filter(|word| !word.is_empty())
        .map(|word| word.replace(' ', ""))
        .collect::<Vec<_>>()
        .join(" ")
}
