//! A job title of a CV as its owner's own title: without employer, grade and gender.

use super::{
    BROAD, ENGLISH, LEADING_NOISE, MORE_HEADS, OTHER_GRADES, Title, TitleIndex, gender, history::LEARNERS,
    is_among, is_head_word, is_noise, is_title_word, language::words, rank::RANK_WORDS, without_noise,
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
/// `work` is the occupation that it is read as, and `lines` are those of the CV.
pub(super) fn offered(
    written: &str,
    title: &Title,
    work: Option<usize>,
    language: usize,
    lines: &[&str],
) -> Option<String> {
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
        // In English, `certain` tells an employer's initials from a trade's.
        is_acronym && (title.language == ENGLISH || is_skill(word))
            || words(&normalised(word)).all(is_known_part)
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
    let text = if title.language == ENGLISH { certain(kept, title, work, lines)? } else { kept }.join(" ");
    // The classifications of other languages also list fields of work, and a docker in France is no program.
    let has_person =
        words(&text).any(|word| gender::is_person(word, language)) || super::has_english_head(&text);
    if title.language != ENGLISH && (is_product(&text) || !has_person && !title.is_exact()) {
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

/// The words of an English title that are surely no name, from the word for the person outwards.
///
/// Names are made of ordinary words too: `State Farm Insurance Agent`. So a word stays only if a known title has it with its
/// inner neighbour, if a title of the same work has it, if it names a grade or a skill, or if the CV also writes it in lower case.
fn certain<'t>(
    all: &'t [&'t str],
    title: &Title,
    work: Option<usize>,
    lines: &[&str],
) -> Option<&'t [&'t str]> {
    let index = TitleIndex::of(ENGLISH);
    let is_in_title =
        |text: &str| index.overlaps(&without_noise(text)).containing.iter().any(|titles| *titles > 0);
    if title.overlaps.is_known || is_in_title(&all.join(" ")) {
        return Some(all);
    }
    let is_person = |word: &str| words(&normalised(word)).any(|part| is_head_word(ENGLISH, part));
    let is_rank = |word: &str| {
        words(&normalised(word))
            .all(|part| is_noise(part) || is_among(LEADING_NOISE, part) || is_among(LEARNERS, part))
    };
    // Without it, an assistant architect would be an architect.
    let is_grade =
        |word: &str| [RANK_WORDS, OTHER_GRADES].iter().any(|list| is_among(list, &normalised(word)));
    let is_of_work =
        |word: &str| work.is_some_and(|work| index.overlaps(&without_noise(word)).containing[work] > 0);
    // `Electrician's Mate`
    let is_trade =
        |word: &str| is_person(word) && !super::history::is_surname(word) && super::is_preferred(word);
    let is_lower_case = |word: &str| {
        let (word, used) = (word.to_lowercase(), lines.iter().flat_map(|line| line.split([' ', '/'])));
        let mut used = used.map(|used| used.trim_matches(|c: char| !c.is_alphanumeric()));
        used.any(|used| used.trim_end_matches('s') == word.trim_end_matches('s'))
    };
    let head = all.iter().rposition(|word| is_person(word) && !is_rank(word));
    let head = head.or_else(|| all.iter().rposition(|word| is_person(word))).unwrap_or(all.len() - 1);
    // How far the words at these places are certain.
    let reach = |outwards: Vec<usize>| {
        let (mut inner, mut last) = (all[head], head);
        for at in outwards {
            let is_alternative =
                all[at].contains('/') || all.get(at + 1).is_some_and(|next| is_joining(next));
            // A product is followed by its module: `SAP FICO`.
            let is_module =
                at > 0 && (is_product(all[at - 1]) || is_skill(all[at - 1]) && !is_mixed_case(all[at]));
            let is_certain = |word: &str| {
                is_rank(word)
                    || is_grade(word)
                    || is_in_title(&format!("{word} {inner}"))
                    || is_of_work(word)
                    || is_skill(word)
                    || is_module
                    || is_lower_case(word)
                    || is_among(MORE_HEADS, &normalised(word))
                    || is_alternative && is_person(word)
                    || words(word).any(is_trade)
            };
            if is_joining(all[at]) {
                inner = all[head];
            } else if all[at].split('/').all(is_certain) {
                last = at;
                inner = if is_rank(all[at]) { inner } else { all[at] };
            } else {
                break;
            }
        }
        last
    };
    let (first, last) = (reach((0..head).rev().collect()), reach((head + 1..all.len()).collect()));
    // What follows the person is one phrase, and a part of it may be a part of a name.
    let kept = &all[first..=if last + 1 == all.len() { last } else { head }];
    let rest = Title::new(&kept.join(" "), Some(ENGLISH));
    // Alone, the word for the person may mean other work: a member advocate is no advocate.
    let is_same_work = rest.overlaps.exact.iter().any(|number| title.overlaps.by_occupation[*number] > 0);
    (kept.len() == all.len() || rest.text.contains(' ') || is_same_work).then_some(kept)
}

fn is_joining(word: &str) -> bool {
    !word.contains(char::is_alphabetic) || is_among(JOINING, &normalised(word))
}

fn is_skill(name: &str) -> bool {
    matches!(Vocabulary::standard().meaning(name), Some(Meaning::Skill(_) | Meaning::OneOf(_)))
}

fn is_product(name: &str) -> bool {
    matches!(Vocabulary::standard().meaning(name), Some(Meaning::Skill(skill)) if skill.kind == Kind::Technology)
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
