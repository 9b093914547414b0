//! The particulars that may stand beside a stated licence: its issuer, number, place and dates.
//!
//! Specification: `spec/extraction.md`, "Guesses".

use super::{
    names,
    patterns::Cues,
    personal,
    words::{self, CONJUNCTIONS, Word},
};
use crate::{
    limits::EXTRACTION_SENTENCE_BYTES_MAX,
    place::{self, INHABITANTS_ALONE, Lookup},
    titles,
    vocabulary::licence,
};

/// Words for the document, in any form.
const DOCUMENTS: &str = "licence license licensure certificate certification certified card ticket permit endorsement registration registered";
/// Words that say that it is in force, or introduce a particular.
const LABELS: &str = "valid active clean full unrestricted issued state of in by with";
const NUMBER_LABELS: &str = "no nr number id";
const EXPIRY_LABELS: &str = "exp expires expiry expiration until through thru ablauf bis";
/// Issuers that the cue for organisations lacks.
const ISSUERS: &str = "board department authority cross";
/// Digits in a row that make a licence number. Fewer may count exams: `9/13`.
const NUMBER_DIGITS: usize = 4;

pub(super) fn is_document(word: &Word<'_>) -> bool {
    word.is_form_of(DOCUMENTS)
}

/// Whether a text holds nothing but particulars.
pub(super) fn are_all(text: &str) -> bool {
    let is_plain = |c: char| c.is_alphanumeric() || " ,.;:()|/-–—#&'’®".contains(c);
    if text.len() > EXTRACTION_SENTENCE_BYTES_MAX || !text.chars().all(is_plain) {
        return false;
    }
    words::split(text).chunk_by(|_, next| !next.follows_break).all(|part| {
        let is_open = |at: &usize| !is_label_or_figure(part, *at, text);
        let (Some(first), Some(last)) = ((0..part.len()).find(is_open), (0..part.len()).rfind(is_open))
        else {
            return true;
        };
        is_issuer(&part[first..=last]) || is_place(&text[part[first].at.start..part[last].at.end])
    })
}

/// Whether the dates begin before the present `year` and end after it. The month is unknown, so that year itself is doubtful.
pub(super) fn are_in_force(text: &str, year: Option<u16>, allows_period: bool) -> bool {
    let (mut is_expiry, mut has_start) = (false, false);
    for word in words::split(text) {
        is_expiry |= word.is_in(EXPIRY_LABELS);
        let date = word.key.rsplit('.').next().and_then(|last| last.parse::<u16>().ok());
        let Some(date) = date.filter(|_| word.is_year()) else { continue };
        let is_in_force = match std::mem::take(&mut is_expiry) {
            false if !std::mem::replace(&mut has_start, true) => year.is_none_or(|year| date < year),
            is_labelled => (is_labelled || allows_period) && year.is_some_and(|year| date > year),
        };
        if !is_in_force {
            return false;
        }
    }
    !is_expiry && (allows_period || !titles::Period::of(text).is_some_and(titles::Period::is_ongoing))
}

fn is_label_or_figure(part: &[Word<'_>], at: usize, text: &str) -> bool {
    let digits = |text: &str| text.split(|c: char| !c.is_ascii_digit()).map(str::len).max().unwrap_or(0);
    let (word, after) = (&part[at], &text[part[at].at.end..]);
    let precedes_figure = || after.split_whitespace().take(2).any(|next| digits(next) >= NUMBER_DIGITS);
    // `2021-05-03`, but not the period `2015-19`.
    let is_in_date = || {
        part[..at].iter().rposition(Word::is_year).is_some_and(|year| {
            let is_month = |word: &Word<'_>| word.text <= "12" && Some(word.text) <= part[year].text.get(2..);
            at - year <= 2 && (part.len() > year + 2 || is_month(&part[year + 1]))
        })
    };
    is_document(word)
        || [LABELS, EXPIRY_LABELS, CONJUNCTIONS].iter().any(|list| word.is_in(list))
        || digits(word.text) >= NUMBER_DIGITS
        || word.is_in("current present heute")
        || word.is_in(NUMBER_LABELS) && precedes_figure() && !after.trim_start().starts_with([',', '(', '|'])
        || personal::is_counting(word) && (precedes_figure() || is_in_date())
}

/// `American Heart Association`, `Ohio Board of Nursing`, or an abbreviation that the table of licences has.
fn is_issuer(name: &[Word<'_>]) -> bool {
    if let [only] = name {
        return only.text.len() > 2
            && only.text.chars().all(char::is_uppercase)
            && !names::is_common(only)
            && licence::has_word(only.text);
    }
    let cues = Cues::of(name);
    let Some(body) = (0..name.len()).rfind(|at| cues.covers("organisation", *at) || name[*at].is_in(ISSUERS))
    else {
        return false;
    };
    let is_name = |word: &Word<'_>| {
        let is_subject = word.text.len() > 2 && !word.key.ends_with("ed") && titles::is_title_word(word.text);
        word.is_in("of and")
            || word.is_capitalised() && (is_subject || licence::has_word(word.text) || is_place(word.text))
    };
    name.get(body + 1).is_none_or(|next| next.is_in("of"))
        && name[..body].iter().chain(&name[body + 1..]).all(is_name)
}

fn is_place(name: &str) -> bool {
    if name.len() <= 2 {
        let is_state = || place::country(&format!("US-{name}")).found().is_some();
        return name == "UK" || name.chars().all(char::is_uppercase) && is_state();
    }
    let towns = || match place::find(name) {
        Lookup::Found(town) => vec![town],
        Lookup::Ambiguous(towns) => towns,
        Lookup::Unknown(_) => Vec::new(),
    };
    name.starts_with(char::is_uppercase)
        && (!matches!(place::country(name), Lookup::Unknown(_))
            || towns().iter().any(|town| town.inhabitants() >= INHABITANTS_ALONE && town.name(false) == name))
}
