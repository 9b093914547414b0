//! An advert's own words: for each requirement that was read, and for those that were not.

use std::ops::Range;

use knackmesh_protocol::{
    extraction::{Extraction, Importance, Passage},
    growth::Need,
    limits::{NEED_SKILLS_MAX, WORDING_BYTES_MAX},
    skill::SkillId,
    text::shown,
    vocabulary::licence,
};

use crate::{api::jobs::Advert, readers::money::has};

/// A word of more letters is rarely a preposition or a conjunction.
const PARTICLE_LETTERS: usize = 4;
/// Words by which a list holds alternatives or examples, so that no item is required by itself.
const CHOICES: &str = "or oder such like eg etc";

/// A part of an advert that no profile is compared with.
pub(super) struct Quote {
    line: usize,
    pub text: String,
    /// As [`JobCondition::names`](crate::api::jobs::JobCondition::names).
    pub names: Vec<Vec<String>>,
}

/// The words of a text in lower case, without dots.
pub(super) fn words(text: &str) -> Vec<String> {
    let text = text.to_lowercase().replace('.', "");
    text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).map(str::to_owned).collect()
}

/// The words for each need that has short ones of its own.
pub(super) fn wordings(advert: &Advert, passages: &[Passage]) -> Vec<(Vec<SkillId>, String)> {
    let mut all: Vec<(Vec<SkillId>, String)> = Vec::new();
    for need in advert.required.iter().chain(&advert.preferred) {
        let own = wording(need, passages).filter(|words| all.iter().all(|(_, known)| known != words));
        all.extend(own.map(|words| (need.any_of().to_vec(), words)));
    }
    all
}

/// From the strictest clause that names all of its alternatives that the advert names.
fn wording(need: &Need, passages: &[Passage]) -> Option<String> {
    let place = |passage: &Passage, skill: &SkillId| {
        passage.named.iter().find(|(named, _)| named == skill).map(|(_, at)| at.clone())
    };
    let named =
        Vec::from_iter(need.any_of().iter().filter(|id| passages.iter().any(|one| place(one, id).is_some())));
    let quoted = |passage: &Passage| {
        let places: Vec<Range<usize>> = named.iter().map(|id| place(passage, id)).collect::<Option<_>>()?;
        let (start, end) = (places.iter().map(|at| at.start).min()?, places.iter().map(|at| at.end).max()?);
        if !licence::is_exact(need.skill()) && is_misleading(&passage.text, start..end) {
            return None;
        }
        let words = shown(balanced(&passage.text, start..end)?);
        (1..=WORDING_BYTES_MAX).contains(&words.len()).then_some((passage.importance, words))
    };
    passages.iter().filter_map(quoted).min_by_key(|(importance, _)| *importance).map(|(_, words)| words)
}

/// Whether words break off inside their phrase (`Analyze financial`), or are one example of the skill (`including Vlookups`).
fn is_misleading(text: &str, at: Range<usize>) -> bool {
    let next =
        text[at.end..].strip_prefix(' ').and_then(|rest| rest.split(|c: char| !c.is_alphabetic()).next());
    let goes_on =
        |word: &str| word.len() > PARTICLE_LETTERS && !has("skills experience required preferred", word);
    next.is_some_and(goes_on)
        || words(&text[..at.start]).last().is_some_and(|word| has("including like as eg", word))
}

/// A part of a text, up to the end of a bracket that it opens.
fn balanced(text: &str, at: Range<usize>) -> Option<&str> {
    let part = &text[at.clone()];
    match part.matches('(').count().checked_sub(part.matches(')').count())? {
        0 => Some(part),
        _ => Some(&text[at.start..=at.end + text[at.end..].find(')')?]),
    }
}

/// The required clauses that say more than the needs do. `doubtful` are the positions of those with a licence in doubt.
pub(super) fn uncompared(advert: &Advert, found: &Extraction, doubtful: &[usize]) -> Vec<Quote> {
    let is_compared = |id: &SkillId| {
        advert.required.iter().chain(&advert.preferred).any(|need| need.any_of().contains(id))
            || advert.weights.languages.iter().any(|(language, ..)| language == id)
    };
    let quote = |text: &str, line, names| Quote {
        line,
        text: whole(text.trim_end_matches([',', '(', ' ', '.', ':'])),
        names,
    };
    let mut quotes = Vec::new();
    for (at, passage) in found.passages.iter().enumerate() {
        let text = passage.text.as_str();
        let is_open = match passage.importance {
            _ if doubtful.contains(&at) => true,
            // A lead-in or the `b.` of an item asks for nothing, unless it counts the years.
            _ if text.ends_with(':') || text.len() <= 2 => {
                passage.importance == Importance::Required && asks_degree_or_years(passage)
            }
            Importance::Required => {
                !passage.left_over.is_empty()
                    || !passage.named.iter().all(|(id, _)| is_compared(id))
                    || found.unread.contains(&shown(text.trim_end_matches([',', '(', ' '])))
            }
            // Below a heading that was not understood.
            Importance::Duty => passage.line > 1 && (asks_degree_or_years(passage) || expects(passage)),
            // `Three years in payroll, CIPP preferred`
            Importance::Preferred => {
                let wish = [", ", " - ", " – "].iter().filter_map(|mark| text.rfind(mark)).max();
                passage.is_listed
                    && passage.left_over.first().zip(wish).is_some_and(|(word, wish)| word.start < wish)
            }
        };
        quotes.extend(is_open.then(|| quote(text, passage.line, offered(passage))));
    }
    for (text, line) in &found.other_demands {
        let is_read = |one: &Passage| {
            one.line == *line && one.importance == Importance::Required && text.contains(&one.text)
        };
        quotes.extend((!found.passages.iter().any(is_read)).then(|| quote(text, *line, Vec::new())));
    }
    quotes.retain(|one| !one.text.is_empty());
    quotes.sort_by_key(|one| one.line);
    quotes
}

/// A clause that is fit to be shown, and not cut short: its last words may be a requirement too.
fn whole(text: &str) -> String {
    Vec::from_iter(text.split_whitespace().map(shown).filter(|word| !word.is_empty())).join(" ")
}

/// Profiles state neither.
fn asks_degree_or_years(passage: &Passage) -> bool {
    let end = passage.negated_from.unwrap_or(passage.text.len());
    let is_unread = |byte: &usize| *byte < end && passage.named.iter().all(|(_, at)| !at.contains(byte));
    let words = words(&passage.text[..end]);
    let has_any = |list: &str| words.iter().any(|word| has(list, word));
    passage.degrees.iter().any(is_unread)
        || has_any("year years yrs months jahr jahre") && has_any("experience erfahrung berufserfahrung")
}

/// Whether a clause expects more than it names, without insisting: `The ideal candidate will have a van`, `A van is needed`,
/// `You should have a van`. `You will have a van` may be a benefit.
fn expects(passage: &Passage) -> bool {
    let words = words(&passage.text);
    let follows = |subjects: &str, verbs: &str| {
        words.iter().skip_while(|word| !has(subjects, word)).take(4).any(|word| has(verbs, word))
    };
    let is_needed =
        |pair: &[String]| has("is are a", &pair[0]) && has("needed necessary necessity", &pair[1]);
    let is_of_ability =
        words.iter().any(|word| has("experience knowledge qualification qualified able", word));
    passage.negated_from.is_none()
        && !passage.left_over.is_empty()
        && (follows("candidate candidates applicant applicants", "has have possess possesses should")
            || follows("should", "have hold possess know")
            || is_of_ability && follows("you", "have bring need be are")
            || words.windows(2).any(is_needed))
}

/// The unknown names of a clause, each with the names that the clause accepts in its place.
fn offered(passage: &Passage) -> Vec<Vec<String>> {
    let text = passage.text.as_str();
    let known = passage.named.iter().map(|(_, at)| (at.clone(), false));
    let mut all = Vec::from_iter(passage.unknown_names.iter().map(|at| (at.clone(), true)).chain(known));
    all.sort_by_key(|(at, _)| at.start);
    // An unknown word goes on with the name before it: `Java EE`.
    all.dedup_by(|(next, is_unknown), first| {
        let is_name = text[first.0.start..].starts_with(char::is_uppercase);
        let goes_on = *is_unknown && is_name && text.get(first.0.end..next.start) == Some(" ");
        if goes_on {
            *first = (first.0.start..next.end, true);
        }
        goes_on
    });
    let gap =
        |first: &Range<usize>, next: &Range<usize>| text.get(first.end..next.start).unwrap_or("?").trim();
    let is_choice = |part: &str| words(part).iter().any(|word| has(CHOICES, word));
    let mut offers = Vec::new();
    for list in all.chunk_by(|(first, _), (next, _)| {
        let gap = gap(first, next);
        !gap.is_empty()
            && !gap.contains(['(', ')', '?'])
            && words(gap).iter().all(|word| has("and or und oder", word))
    }) {
        let (start, end) = (list[0].0.start, list[list.len() - 1].0.end);
        let mut beside =
            words(&text[..start]).into_iter().rev().take(2).chain(words(&text[end..]).into_iter().take(1));
        let asks_one =
            |pair: &[String]| matches!(pair.join(" ").as_str(), "least one" | "one of" | "any of" | "one or");
        let are_alternatives = beside.any(|word| has(CHOICES, &word))
            || words(&text[..start]).windows(2).any(asks_one)
            || list
                .windows(2)
                .map(|pair| gap(&pair[0].0, &pair[1].0))
                .any(|gap| gap == "/" || is_choice(gap));
        for any_of in list.chunks(if are_alternatives { NEED_SKILLS_MAX } else { 1 }) {
            let names = Vec::from_iter(any_of.iter().map(|(at, _)| shown(&text[at.start..at.end])));
            offers.extend(
                (any_of.iter().any(|(_, is_unknown)| *is_unknown) && !offers.contains(&names))
                    .then_some(names),
            );
        }
    }
    offers
}
