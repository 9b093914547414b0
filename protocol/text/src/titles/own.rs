//! A job title of a CV as its owner's own title: without employer, grade and gender.

use super::{
    BROAD, ENGLISH, Title, TitleIndex, gender, is_among, is_head_word, is_noise, is_title_word,
    language::words,
};
use crate::{
    keywords::{self, lexicon},
    place,
    stems::normalised,
    vocabulary::{Kind, Meaning, Vocabulary},
};

/// Words that join those of a title, and neither begin nor end it.
pub(super) const JOINING: &str = "and of for in to the als mit und de du des d et y di e en van i si";

/// What people say of themselves before a title.
pub(super) const PRAISE: &str = "a an highly experienced dedicated motivated seasoned aspiring dynamic accomplished skilled results driven \
    oriented proactive passionate professional enthusiastic energetic innovative reliable versatile talented successful \
    detail responsive ambitious competent committed compassionate diligent focused hardworking hard working served former company name";

/// The title to offer, if something is left of it. Words at its ends that no title or skill has are names, and go.
pub(super) fn offered(written: &str, title: &Title, language: usize) -> Option<String> {
    let written = gender::masculine(&gender::without_gender_marks(written), language);
    // After a comma there is an employer, unless the title needs it: "Director, Finance".
    let is_field = |first: &str, rest: &str| {
        is_among(BROAD, &normalised(first)) && words(rest).count() <= 2 && words(rest).all(is_title_word)
    };
    let written = written
        .split_once(',')
        .filter(|(first, rest)| !is_field(first, rest))
        .map_or(written.as_str(), |(first, _)| first)
        .to_owned();
    if words(&normalised(&written)).any(|word| is_among("lehre ausbildung is are was llc ltd inc gmbh", word))
    {
        return None;
    }
    let written = without_state(&written).to_owned();
    let is_joining = |word: &str| !word.contains(char::is_alphabetic) || is_among(JOINING, &normalised(word));
    let is_known = |word: &str| {
        let is_known_part = |part: &str| {
            let is_compound = language != ENGLISH && is_head_word(language, part)
                || title.language != ENGLISH && part.len() > 9;
            is_compound
                || is_noise(part)
                || [ENGLISH, language].iter().any(|language| TitleIndex::of(*language).has_word(part))
                || lexicon::terms(part).iter().any(|term| lexicon::is_listed(&term.stem))
                || is_head_word(ENGLISH, part)
        };
        let is_acronym = word.len() <= 4 && !word.contains(char::is_lowercase) && is_mixed_case(&written);
        is_acronym || words(&normalised(word)).all(is_known_part)
    };
    let all: Vec<&str> = written.split(' ').map(|word| word.trim_end_matches([',', '.'])).collect();
    let is_part = |word: &&str| is_known(word) && !is_joining(word);
    let is_first =
        |word: &&str| is_part(word) && !words(&normalised(word)).any(|part| is_among(PRAISE, part));
    let kept = all
        .get(all.iter().position(is_first)?..=all.iter().rposition(is_part)?)
        .filter(|kept| !kept.is_empty())?;
    if !kept.iter().all(|word| is_known(word) || is_joining(word)) {
        return None;
    }
    let text = kept.join(" ");
    // The classifications of other languages also list fields of work, and a docker in France is no program.
    let has_person =
        words(&text).any(|word| gender::is_person(word, language)) || super::has_english_head(&text);
    let is_product = matches!(Vocabulary::standard().meaning(&text), Some(Meaning::Skill(skill)) if skill.kind == Kind::Technology);
    if title.language != ENGLISH && (is_product || !has_person && !title.is_exact()) {
        return None;
    }
    let text = in_title_case(&text, is_mixed_case(&written));
    let text: String = text
        .chars()
        .take(1)
        .flat_map(|c| {
            if text.starts_with("iOS") {
                c.to_lowercase().collect::<Vec<_>>()
            } else {
                c.to_uppercase().collect()
            }
        })
        .chain(text.chars().skip(1))
        .collect();
    let text = gender::neutral_in(&text, if title.language == ENGLISH { ENGLISH } else { language });
    (keywords::check(&text, true).is_ok() && !super::entry::is_degree(&text)).then_some(text)
}

/// In `Austin, TX Senior Accountant` the address runs into the title.
fn without_state(title: &str) -> &str {
    let is_state = |word: &str| {
        let is_code =
            word.len() == 2 && word.bytes().all(|b| b.is_ascii_uppercase()) && !is_among("PR OR AR", word);
        word == "State" || is_code && place::country(&format!("US-{word}")).found().is_some()
    };
    title.split_once(' ').filter(|(first, _)| is_state(first)).map_or(title, |(_, rest)| rest)
}

fn is_mixed_case(text: &str) -> bool {
    text.contains(char::is_lowercase)
}

/// A title in capitals as people write it. Short words are acronyms: `HR MANAGER` is `HR Manager`.
fn in_title_case(title: &str, is_kept: bool) -> String {
    if is_kept {
        return title.to_owned();
    }
    let word = |piece: &str| {
        let (lower, letters) = (piece.to_lowercase(), piece.chars().filter(|c| c.is_alphabetic()).count());
        let bare = lower.trim_end_matches(|c: char| !c.is_alphabetic());
        match letters {
            _ if is_among(JOINING, bare) && letters > 1 => lower,
            ..=3 if !is_among("art bar bus car gas law new pre pro sub tax web", bare) => piece.to_owned(),
            _ => piece.chars().take(1).chain(lower.chars().skip(1)).collect(),
        }
    };
    title.split_inclusive(|c: char| !c.is_alphabetic()).map(word).collect()
}
