//! From raw text to logical lines and sentences: markup removed, wrapped lines joined, flattened ones split.

use super::{level, names, sections, support, words};

/// A line of at least this many bytes may have been wrapped.
const WRAPPED_BYTES: usize = 45;

/// A line of more bytes may be a list that lost its line breaks.
const FLATTENED_BYTES: usize = 400;

/// Words other than verbs with which list items and sentences start.
const OPENERS: &str = "ability able experience knowledge excellent good strong must previous proven we you this if responsible minimum to";

/// Further words with which requirements start.
const REQUIREMENT_OPENERS: &str = "bachelor demonstrated familiarity familiar proficiency proficient understanding solid preferred required reports";

/// With so many joints, a text has lost its line breaks.
const JOINTS_MIN: usize = 3;
/// The most words of a label inside a line.
const LABEL_WORDS: usize = 4;
/// No word beside a joint is longer.
const JOINED_CHARS: usize = 24;

/// Words that no line ends with unless it was wrapped.
const DANGLING: &str = "and or of in with to for the a an on as by no not including using &";

/// Abbreviations whose dot ends no sentence.
const ABBREVIATIONS: &str = "e.g i.e eg sr jr dr mr mrs ms st vs incl approx exp min no ph.d b.s b.a m.s sc bsc msc b.sc m.sc u.s z.b jan feb mar apr jun jul aug sep sept oct nov dec pvt pte m/s";

/// A paragraph, heading, list item or table cell.
pub(super) struct Line {
    pub text: String,
    /// The line of the source on which it starts, from 1.
    pub number: usize,
    pub is_bullet: bool,
    /// Whether Markdown marks it as a heading.
    pub is_marked: bool,
}

pub(super) fn lines(text: &str) -> Vec<Line> {
    let mut lines: Vec<Line> = Vec::new();
    let (mut previous, mut follows_colon) = ("", false);
    // Whether the levels of this section head their skills. Otherwise a level rates what stands before it.
    let mut levels_lead = false;
    for (raw, number) in text.lines().map(str::trim).zip(1..) {
        let is_marked = raw.starts_with('#') || (raw.starts_with("**") && raw.ends_with("**"));
        let is_bullet =
            raw.starts_with(is_bullet) || (raw.starts_with(['-', '*', '–', '+']) && !raw.starts_with("**"));
        let is_typo = raw.ends_with('.') && raw.matches("  ").count() == 1;
        let spaced = raw.replace('\u{a0}', " ").replace(" * ", "\t").replace("   ", "\t").replace('*', "");
        let cells = spaced
            .split(|c| matches!(c, '\t' | '\r' | '\u{c}') || (self::is_bullet(c) && !is_rating(raw, c)));
        let cells =
            cells.flat_map(|cell| cell.split("  ").enumerate()).map(|(n, cell)| (n > 0, cleaned(cell)));
        for (n, (is_close, text)) in
            cells.filter(|(_, text)| !text.is_empty() && !is_page_number(text)).enumerate()
        {
            let is_open = std::mem::replace(&mut follows_colon, text == ":");
            let is_lower = text.starts_with(char::is_lowercase);
            let continues = |last: &Line| {
                let dangles = last.text.ends_with(',') || ends_with_one_of(&last.text, DANGLING);
                match n {
                    0 if is_bullet || is_marked || previous.is_empty() || last.is_marked => false,
                    0 => {
                        (dangles
                            && previous.len() > WRAPPED_BYTES / 2
                            && (is_lower || !super::personal::is_detail(&text)))
                            || (is_lower && previous.len() >= WRAPPED_BYTES)
                    }
                    _ => is_close && (is_lower || dangles || is_typo),
                }
            };
            let is_level = n == 0 && !is_bullet && level::of_heading(&text).is_some();
            levels_lead = match is_level {
                true => levels_lead || lines.last().is_some_and(|last| sections::opens_skills(&last.text)),
                false => levels_lead && !sections::is_heading(&text),
            };
            let is_heading = is_level && levels_lead;
            match lines.last_mut().filter(|_| !is_heading) {
                Some(last) if !is_bullet && level::of_text(&text).is_some() => {
                    last.text.extend([": ", &text])
                }
                // `Label    :    value` in a table without lines.
                Some(last) if n > 0 && text.starts_with(':') => last.text.push_str(&text),
                Some(last) if n > 0 && is_open => last.text.extend([" ", &text]),
                Some(last) if continues(last) => last.text.extend([" ", &text]),
                _ => lines.push(Line { text, number, is_bullet: is_bullet && n == 0, is_marked }),
            }
        }
        previous = raw;
    }
    lines
}

/// A text with a tab wherever a copy of a web page ran two list items together: `valid licenceExperience with SQL`.
pub(super) fn unjoined(text: &str, is_heading: impl Fn(&str) -> bool) -> String {
    let is_common = |text: &str| words::split(text).first().is_none_or(names::is_common);
    let is_joint = |at: &usize| {
        let (before, after) = text.split_at(*at);
        let stem = before.strip_suffix(['.', ':', ')', '!', '?']).unwrap_or(before);
        let letters = stem.char_indices().rev().take(JOINED_CHARS).take_while(|(_, c)| c.is_alphabetic());
        let Some((start, _)) = letters.last() else { return false };
        let left = &stem[start..];
        let tail = after.bytes().skip(1).take(JOINED_CHARS).take_while(u8::is_ascii_lowercase).count();
        let right = &after[..=tail];
        let is_word = tail > 0 && after.starts_with(char::is_uppercase);
        let is_lower = left.len() > 2 && !left.contains(char::is_uppercase);
        let opens = || words::split(right).iter().any(|w| w.is_in(OPENERS) || w.is_in(REQUIREMENT_OPENERS));
        match () {
            // `ASP.Net`, `Ph.D`, `Python3`
            () if stem.len() < before.len() => is_word && left.len() > 1 && right != "Net" && right != "Js",
            () if after.starts_with(char::is_numeric) => {
                left.len() > 3 && (after[1..].starts_with(['+', '-']) || after[1..].starts_with(" year"))
            }
            // `macOS`
            () if is_lower => (is_word || left.len() > 3) && is_common(left),
            () => is_word && (right.len() > 3 && opens() || left.len() > 5 && is_heading(left)),
        }
    };
    let starts = text.match_indices(|c: char| c.is_ascii_uppercase() || c.is_ascii_digit());
    let joints: Vec<usize> = starts.map(|(at, _)| at).filter(is_joint).collect();
    if joints.len() < JOINTS_MIN {
        return text.to_owned();
    }
    let bounds: Vec<usize> = [0].into_iter().chain(joints).chain([text.len()]).collect();
    bounds.windows(2).map(|pair| &text[pair[0]..pair[1]]).collect::<Vec<_>>().join("\t")
}

/// A text with a tab before each label or heading inside a line that has lost its line breaks:
/// `Salary: Negotiable Education: Diploma in nursing How to Apply Send a CV`.
pub(super) fn unflattened(text: &str, is_heading: impl Fn(&str) -> bool) -> String {
    let mut whole = String::with_capacity(text.len());
    for line in text.split_inclusive('\n') {
        if line.len() <= FLATTENED_BYTES && line.matches(": ").count() < JOINTS_MIN {
            whole.push_str(line);
            continue;
        }
        let parts = Vec::from_iter(line.split(' '));
        let mut at = 0;
        while at < parts.len() {
            let label = label_at(&parts, at, &is_heading);
            let own = &parts[at..at + label.unwrap_or(1)];
            whole.extend((at > 0).then_some(if label.is_some() { '\t' } else { ' ' }));
            whole.push_str(&own.join(" "));
            // As a label it holds only up to the next one, so a heading that is missed loses nothing.
            whole.extend((label.is_some() && !whole.ends_with(':')).then_some(':'));
            at += own.len();
        }
    }
    whole
}

/// How many words the label or heading has that begins at a word.
fn label_at(parts: &[&str], at: usize, is_heading: &impl Fn(&str) -> bool) -> Option<usize> {
    let is_capitalised = |word: &str| word.starts_with(char::is_uppercase);
    let before = at.checked_sub(1).map(|before| parts[before]);
    // `Patient Experience:` opens its sentence, so it is one label.
    let is_inside_label = || {
        let mut earlier = parts[..at].iter().rev().take(LABEL_WORDS);
        let opening = earlier.find(|word| !is_capitalised(word) || word.contains(['.', ':', '\t']));
        before.is_some_and(|word| word.ends_with(char::is_alphabetic))
            && opening.map_or(at <= LABEL_WORDS, |word| word.ends_with('.') || word.contains('\t'))
    };
    if !is_capitalised(parts[at])
        || before.is_some_and(|word| ends_with_one_of(word, DANGLING))
        || is_inside_label()
    {
        return None;
    }
    let is_plain = |word: &str| word.chars().all(char::is_alphabetic);
    (1..=LABEL_WORDS.min(parts.len() - at)).find(|count| {
        let (last, first) = (parts[at + count - 1], &parts[at..at + count - 1]);
        let is_run = first
            .iter()
            .all(|word| is_plain(word) && (is_capitalised(word) || ends_with_one_of(word, DANGLING)));
        let name = parts[at..at + count].join(" ");
        is_run
            && match last.strip_suffix(':') {
                // `Years of Experience:`
                Some(noun) => {
                    is_heading(name.trim_end_matches(':')) || matches!(first, [_, "of"]) && is_heading(noun)
                }
                None => {
                    *count > 1
                        && !matches!(parts[at], "About" | "Why")
                        && is_plain(last)
                        && is_capitalised(last)
                        && !before.is_some_and(|word| is_capitalised(word) && is_plain(word))
                        && parts
                            .get(at + count)
                            .is_some_and(|next| is_capitalised(next) && !next.ends_with(':'))
                        && is_heading(&name)
                }
            }
    })
}

fn is_bullet(c: char) -> bool {
    matches!(
        c,
        '•' | '·' | '●' | '○' | '◦' | '▪' | '■' | '➢' | '►' | '✓' | '✔' | '‣' | '\u{e000}'..='\u{f8ff}'
    )
}

/// `Page 1 of 2`, `Seite 2`, `Página 1/3`.
fn is_page_number(cell: &str) -> bool {
    let is_page = |word: &words::Word<'_>| word.is_in("page seite pagina strona");
    let is_rest =
        |word: &words::Word<'_>| word.is_in("of von de sur di van z din") || word.key.parse::<u8>().is_ok();
    cell.len() < 24
        && matches!(&words::split(cell)[..], [first, rest @ ..] if is_page(first) && !rest.is_empty() && rest.iter().all(is_rest))
}

/// Dots at the end of a line are a rating: `Python ●●●○○`.
fn is_rating(line: &str, c: char) -> bool {
    matches!(c, '●' | '○') && line.ends_with(['●', '○'])
}

/// Without list markers, web and e-mail addresses, and placeholders such as `[NAME]`.
fn cleaned(cell: &str) -> String {
    let is_noise = |word: &&str| {
        let is_placeholder =
            word.starts_with('[') && word.contains(']') && !word.contains(char::is_lowercase);
        is_placeholder
            || (word.len() > 1 && ["@", "://", "www.", ".com/"].iter().any(|sign| word.contains(sign)))
    };
    let cell = cell.trim_start_matches([' ', '-', '–', '#', '+', '>', '=', '_', '\u{feff}']);
    cell.split_whitespace().filter(|word| !is_noise(word)).collect::<Vec<_>>().join(" ")
}

/// Whether a list item starts here although no punctuation says so: `… order stock Train new staff`.
fn starts_item(before: &str, after: &str) -> bool {
    if !after.starts_with(char::is_uppercase)
        || !before.ends_with(|c: char| c.is_alphanumeric() || c == ')')
        || !before.trim().contains(' ')
        || ends_with_one_of(before, DANGLING)
    {
        return false;
    }
    let Some((first, rest)) = after.split_once(' ') else { return false };
    let opens = |word: &words::Word<'_>| word.is_in(OPENERS) || support::is_verb(word);
    let is_name = before.rsplit(' ').next().is_some_and(|last| last.starts_with(char::is_uppercase));
    let is_sentence_case = rest.starts_with(char::is_lowercase)
        && first.ends_with(char::is_lowercase)
        && !rest.starts_with("experience")
        && !rest.starts_with("skills");
    matches!(first, "The" | "Our" | "Benefits:" | "Requirements:" | "Responsibilities:" | "Duties:")
        && !is_name
        || (is_sentence_case
            && words::split(first)
                .first()
                .is_some_and(|word| if is_name { word.is_in(OPENERS) } else { opens(word) }))
}

/// Whether a dot is the last of an abbreviation within a sentence: `C.P.M. certificate`, `Java etc. is useful`.
fn ends_with_initial(before: &str, after: &str) -> bool {
    (matches!(before.as_bytes(), [.., b'.', b'A'..=b'Z']) || ends_with_one_of(before, "etc"))
        && after.trim_start().starts_with(char::is_lowercase)
}

fn ends_with_one_of(text: &str, list: &str) -> bool {
    let last = text.rsplit([' ', '(']).next().unwrap_or_default();
    list.split(' ').any(|word| word.eq_ignore_ascii_case(last))
}

/// The sentences of a line. One that would exceed `bytes_max` is split, at a comma or a space if possible.
pub(super) fn sentences(line: &str, bytes_max: usize) -> Vec<&str> {
    let mut found = whole_sentences(line, bytes_max);
    found.retain(|sentence| sentence.contains(char::is_alphabetic));
    found
}

/// The same with those that have no letters, such as dates.
pub(super) fn whole_sentences(line: &str, bytes_max: usize) -> Vec<&str> {
    let (mut found, mut start) = (Vec::new(), 0);
    for (at, c) in line.char_indices() {
        let (end, length) = (at + c.len_utf8(), at - start);
        let is_stop = matches!(c, '.' | '!' | '?')
            && line[end..].starts_with(' ')
            && !ends_with_one_of(&line[start..at], ABBREVIATIONS)
            && !ends_with_initial(&line[start..at], &line[end..])
            && !precedes_dates(&line[start..at], &line[end..]);
        let is_long = (c == ',' && length > bytes_max / 2)
            || (c == ' ' && length > bytes_max * 3 / 4)
            || length >= bytes_max;
        let is_run_on =
            c == ' ' && line.len() > FLATTENED_BYTES && starts_item(&line[start..at], &line[end..]);
        if is_stop || is_run_on || is_long || end == line.len() {
            found.push(line[start..end].trim());
            start = end;
        }
    }
    found
}
/// Whether a dot ends an employer's name, and a job's dates follow: `Sample Co. (2018 - 2022)`.
fn precedes_dates(before: &str, after: &str) -> bool {
    after.trim_start_matches([' ', '(', '|']).starts_with(|c: char| c.is_ascii_digit())
        && ends_with_one_of(before, "co corp inc ltd")
}
