//! The name of a CV's owner. Somebody called Ruby Jenkins must not publish it as two skills.
//!
//! Specification: `spec/extraction.md`, "Personal details".

use super::{
    layout::{self, Line},
    personal, sections,
};
use crate::{keywords::lexicon, stems::normalised, text::shown, titles, vocabulary::Vocabulary};

/// What stands for the name, and for `he` and `she`.
pub(super) const PLACEHOLDER: &str = "they";

/// Lines at the top of which one may be the name, and those in which a label or an e-mail address can show it.
const TOP_LINES: usize = 3;
const LINES: usize = 80;
const NAME_WORDS: usize = 5;
const HONORIFICS: &str = "mr mrs ms miss mx dr prof herr frau mme mlle sr sra dna sig dhr mevr pan pani";
const PARTICLES: &str =
    "de del della di da do dos das du la le van von der den ten ter zu bin bint ibn al el y e";
/// Given names that are also products or ordinary words.
const GIVEN_NAMES: &str = "ada amber april bill chase crystal dawn faith frank grace guy hope hunter iris jack jade joy julia \
    mark mason max may miles pascal ray rose ruby will";
/// Lines above the name.
pub(super) const CAPTIONS: &str =
    "curriculum vitae cv resume lebenslauf personal details information personliche daten of contact";
/// Endings of words that are in headlines, and in hardly any name.
pub(super) const ABSTRACT: [&str; 8] = ["tion", "sion", "ment", "ional", "ing", "ics", "ity", "ence"];
/// What follows a first name that is the subject of a sentence.
const VERBS: &str = "is has was works worked brings leads led holds joined specialises specializes";

/// The text with a placeholder for its owner's name, and that name.
pub(super) fn without_name(text: &str) -> (String, Vec<String>) {
    let names = names(text);
    let all: Vec<Vec<String>> = names.iter().map(|name| name.split(' ').map(key).collect()).collect();
    let lines =
        text.split('\n').map(|line| all.iter().fold(line.to_owned(), |line, name| replaced(&line, name)));
    (lines.collect::<Vec<_>>().join("\n"), names.iter().map(|name| shown(name)).collect())
}

/// What may be the name; its halves if they stand on two lines.
fn names(text: &str) -> Vec<String> {
    let mut lines = layout::lines(text);
    // Other personal details must not move the name out of the first lines.
    let mut kept = 0;
    lines.retain(|line| {
        let is_kept = kept < LINES && !personal::is_detail(&line.text);
        kept += usize::from(is_kept);
        is_kept
    });
    lines.retain(|line| !line.text.split(' ').all(|word| is_among(CAPTIONS, word)));
    if lines.len() < 2 {
        return Vec::new();
    }
    let labelled = lines.iter().enumerate().find_map(|(at, line)| {
        let (label, value) = line.text.split_once(':').unwrap_or((&line.text, ""));
        let value = if value.trim().is_empty() { &lines.get(at + 1)?.text } else { value };
        personal::is_name_label(label).then(|| shaped(value, 1))?
    });
    let language = titles::language(text);
    let is_other = |name: &String| {
        let vocabulary = Vocabulary::standard();
        let is_abstract = |term: &lexicon::Term| {
            term.word.len() > 7
                && ABSTRACT.iter().any(|end| term.word.ends_with(end))
                && lexicon::is_listed(&term.stem)
        };
        // A headline recurs in the work history, and a name does not.
        let is_dated =
            |line: &Line| line.text.starts_with(name.as_str()) && titles::Period::of(&line.text).is_some();
        let is_first = lines[0].text.contains(name.as_str());
        let has_given_name = name.split(' ').next().is_some_and(|first| is_among(GIVEN_NAMES, first));
        if titles::has_english_head(name) && (lines.iter().any(is_dated) || !is_first && !has_given_name) {
            return true;
        }
        if has_given_name
            && is_first
            && !titles::is_known(name)
            && !name.split(' ').any(|word| is_among("developer engineer programmer", word))
        {
            return false;
        }
        sections::is_heading(name)
            || lexicon::terms(name).iter().any(is_abstract)
            || vocabulary.meaning(name).is_some() && name.contains(' ')
            || !vocabulary.about(name).is_empty() && name.contains(' ')
            || titles::is_no_name(name, language)
    };
    let addresses: Vec<String> = text
        .split_whitespace()
        .filter(|word| word.contains('@') || word.contains("/in/"))
        .take(TOP_LINES)
        .map(mailbox)
        .collect();
    let is_addressed = |name: &String| {
        let parts = name.split(' ').map(key).filter(|part| part.len() > 2);
        parts.filter(|part| addresses.iter().any(|address| address.contains(part.as_str()))).count() > 1
    };
    let top: Vec<&Line> = lines
        .iter()
        .take(TOP_LINES)
        .take_while(|line| !line.is_bullet && !sections::is_heading(&line.text))
        .collect();
    // `Ruby Jenkins Software Developer`
    let before_title = |line: &&Line| {
        let (name, title) = line.text.split_at(line.text.match_indices(' ').nth(1)?.0);
        let is_title = title.trim().contains(' ') && titles::is_known(title) && !titles::is_known(&line.text);
        shaped(name, 2)
            .filter(|name| is_title && !name.split(' ').all(titles::is_title_word) && !is_other(name))
    };
    let at_top = || {
        top.iter().filter_map(|line| {
            before_title(line).or_else(|| shaped(&line.text, 2).filter(|name| !is_other(name)))
        })
    };
    let addressed = || {
        lines
            .iter()
            .filter_map(|line| shaped(&line.text, 2))
            .find(|name| is_addressed(name) && !titles::is_known(name))
    };
    let halves: Vec<String> = top
        .iter()
        .take(2)
        .filter(|line| !line.text.contains(' '))
        .filter_map(|line| shaped(&line.text, 1))
        .filter(|half| !is_other(half))
        .collect();
    let mut found: Vec<String> = if halves.len() == 2 { halves } else { at_top().collect() };
    found.extend(
        labelled.or_else(addressed).filter(|name| !found.iter().any(|known| key(known) == key(name))),
    );
    found
}

/// The start of a line, if it is at least `least` capitalised words up to a separator.
fn shaped(line: &str, least: usize) -> Option<String> {
    let line = line.replace(" - ", "|");
    let piece = line.split([',', '|', '(', '–', '—', '/']).next()?;
    let words: Vec<&str> =
        piece.split_whitespace().skip_while(|word| is_among(HONORIFICS, word) && *word != "MS").collect();
    let is_part = |word: &&str| {
        (word.starts_with(char::is_uppercase) || is_among(PARTICLES, word) || word.starts_with("al-"))
            && word
                .chars()
                .all(|c| c.is_alphabetic() || "-.'’".contains(c) || ('\u{300}'..='\u{36f}').contains(&c))
    };
    ((least..=NAME_WORDS).contains(&words.len()) && words.iter().all(is_part)).then(|| words.join(" "))
}

/// The part of an e-mail address or a profile's link that its owner chose.
pub(super) fn mailbox(address: &str) -> String {
    let own = address.split_once('@').map(|(own, _)| own).or(address.split_once("/in/").map(|(_, own)| own));
    normalised(own.unwrap_or_default())
}

/// A line with the placeholder for the whole name, the surname after an honorific, and the first name as a subject.
fn replaced(line: &str, name: &[String]) -> String {
    let pieces: Vec<&str> = line.split_inclusive([' ', '\t', '\u{a0}']).collect();
    let keys: Vec<String> = pieces
        .iter()
        .map(|piece| key(piece.split(['\'', '’']).next().filter(|_| is_possessive(piece)).unwrap_or(piece)))
        .collect();
    // Half a name is replaced only where it stands alone.
    if let [half] = name {
        return if key(line.rsplit(':').next().unwrap_or(line)) == *half {
            PLACEHOLDER.to_owned()
        } else {
            line.to_owned()
        };
    }
    let (mut text, mut at) = (String::new(), 0);
    while at < pieces.len() {
        let start = at + usize::from(is_among(HONORIFICS, &keys[at]));
        let is_subject = || {
            let begins = at == 0 || pieces[at - 1].trim_end().ends_with('.');
            begins
                && (is_possessive(pieces[at]) || keys.get(at + 1).is_some_and(|next| is_among(VERBS, next)))
        };
        let end = match &keys[start..] {
            rest if rest.starts_with(name) => start + name.len(),
            [last, ..] if start > at && name.last() == Some(last) => start + 1,
            [first, ..] if start == at && *first == name[0] && is_subject() => at + 1,
            _ => {
                text.push_str(pieces[at]);
                at += 1;
                continue;
            }
        };
        let last = pieces[end - 1];
        let after = &last[last.trim_end_matches(|c: char| !c.is_alphanumeric()).len()..];
        let is_before_title =
            after == " " && pieces.get(end).is_some_and(|next| next.starts_with(char::is_uppercase));
        text.extend(["They", if is_before_title { "," } else { "" }, after]);
        at = end;
    }
    text
}

fn is_possessive(piece: &str) -> bool {
    piece.trim_end().ends_with("'s") || piece.trim_end().ends_with("’s")
}

/// A word as names are compared: its letters, normalised.
fn key(word: &str) -> String {
    normalised(word).chars().filter(|c| c.is_alphanumeric()).collect()
}

fn is_among(list: &str, word: &str) -> bool {
    let word = key(word);
    list.split(' ').any(|listed| listed == word)
}
