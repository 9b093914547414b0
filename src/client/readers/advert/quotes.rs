//! An advert's own words: for each requirement that was read, and for those that were not.

use std::ops::Range;

use knackmesh_protocol::{
    extraction::{Extraction, Importance, Passage},
    growth::Need,
    limits::WORDING_BYTES_MAX,
    skill::SkillId,
    text::shown,
    vocabulary::licence,
};

use crate::{api::jobs::Advert, readers::money::has};

/// Fewer plain words only round off the item before them: `building codes and regulations`.
const ITEM_WORDS: usize = 3;
/// A word of more letters is rarely a preposition or a conjunction.
const PARTICLE_LETTERS: usize = 4;
/// Words after which a list holds alternatives or examples, so that no item is required by itself.
const CHOICES: &str = "or oder such like including eg etc";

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

/// The required clauses, or their parts, that no need covers. `doubtful` are the positions of those with a licence in doubt.
pub(super) fn uncompared(advert: &Advert, found: &Extraction, doubtful: &[usize]) -> Vec<String> {
    let asks = |needs: &[Need], id: &SkillId| needs.iter().any(|need| need.any_of().contains(id));
    let is_compared = |id: &SkillId| {
        asks(&advert.required, id)
            || asks(&advert.preferred, id)
            || advert.weights.languages.iter().any(|(language, ..)| language == id)
    };
    let mut quotes: Vec<&str> = Vec::new();
    for (at, passage) in found.passages.iter().enumerate() {
        let text = passage.text.as_str();
        if doubtful.contains(&at) {
            quotes.push(text);
        } else if passage.importance != Importance::Required {
            continue;
        } else if passage.named.is_empty() {
            let is_unread = found.unread.contains(&shown(text.trim_end_matches([',', '(', ' '])));
            quotes.extend(is_unread.then_some(text));
        } else if asks_degree_or_years(passage) || !passage.named.iter().all(|(id, _)| is_compared(id)) {
            quotes.push(text);
        } else if passage.named.iter().any(|(id, _)| asks(&advert.required, id)) {
            quotes.extend(unread_items(passage));
        }
    }
    quotes.into_iter().map(|text| shown(text.trim_end_matches([',', '(', ' ', '.', ':']))).collect()
}

/// Profiles state neither.
fn asks_degree_or_years(passage: &Passage) -> bool {
    let end = passage.negated_from.unwrap_or(passage.text.len());
    let is_unread = |byte: &usize| *byte < end && passage.named.iter().all(|(_, at)| !at.contains(byte));
    let words = words(&passage.text[..end]);
    let is_duration = |pair: &[String]| {
        has("years yrs months jahre jahren", &pair[1])
            || has("year jahr", &pair[1])
                && (has("a one ein", &pair[0]) || pair[0].starts_with(char::is_numeric))
    };
    passage.degrees.iter().any(is_unread) || words.windows(2).any(is_duration)
}

/// The runs of items of a list in which nothing was recognised; the whole clause if one makes no sense alone.
fn unread_items(passage: &Passage) -> Vec<&str> {
    let text = passage.text.as_str();
    if passage.negated_from.is_some()
        || text.contains('(')
        || words(text).iter().any(|word| has(CHOICES, word))
    {
        return Vec::new();
    }
    let marks = [",", " and ", " und "].into_iter().flat_map(|mark| text.match_indices(mark));
    let mut marks: Vec<(usize, &str)> = marks.chain([(text.len(), "")]).collect();
    marks.sort_unstable();
    let (mut runs, mut start, mut is_in_run) = (Vec::<Range<usize>>::new(), 0, false);
    for (end, mark) in marks {
        let item = std::mem::replace(&mut start, end + mark.len())..end;
        if !text.get(item.clone()).is_some_and(|item| item.contains(char::is_alphabetic)) {
            continue;
        }
        let is_unread = passage.named.iter().all(|(_, at)| at.end <= item.start || item.end <= at.start);
        match runs.last_mut() {
            Some(run) if is_unread && is_in_run => run.end = end,
            _ => runs.extend(is_unread.then_some(item)),
        }
        is_in_run = is_unread;
    }
    // The start of a clause shares its object unless it ends in a name: `Install and maintain wiring`.
    runs.retain(|run| {
        let item = Vec::from_iter(text[run.clone()].split_whitespace());
        let is_name = item.last().is_some_and(|word| word.starts_with(char::is_uppercase));
        if run.start == 0 { is_name && item.len() > 1 } else { is_name || item.len() >= ITEM_WORDS }
    });
    let items = Vec::from_iter(runs.into_iter().map(|run| text[run].trim()));
    let stands_alone = |item: &&str| {
        item.starts_with(char::is_uppercase) || item.starts_with("a ") || item.starts_with("an ")
    };
    if items.iter().all(stands_alone) { items } else { vec![passage.text.as_str()] }
}
