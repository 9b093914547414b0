//! What stands beside a job title: `accountant tally` seeks an accountant, preferably with Tally.
//!
//! Specification: `spec/query.md`, "Preferred terms".

use super::jobs::{pieces, words_of};
use crate::{
    keywords::lexicon,
    query::{Expr, Job, StrictTerm, Words},
    skill::Level,
    titles,
    vocabulary::{Skill, Vocabulary},
    wording,
};

/// Terms that one title may prefer, besides the skills of its job.
const TERMS_MAX: usize = 4;

/// What a title says besides its occupation.
#[derive(Default)]
pub(super) struct Preferences {
    /// The names of the job's skills, as they were typed.
    pub skills: Vec<String>,
    /// The other words, each with its term.
    pub terms: Vec<(String, Expr)>,
    /// The title and each of these as phrases.
    pub phrases: Vec<String>,
}

impl Preferences {
    /// A word is preferred if it follows the title, or if no known title has it: `quickbooks accountant`.
    pub fn of(title: &str, job: &Job, vocabulary: &Vocabulary) -> Preferences {
        let texts = title.split([',', ';', ':', '(', ')', '|']).flat_map(|part| part.split(" - "));
        let texts = Vec::from_iter(texts.map(str::trim).filter(|part| part.contains(char::is_alphanumeric)));
        let parts = Vec::from_iter(texts.iter().map(|text| with_numbers(pieces(text, vocabulary))));
        let end = job.occupation().and_then(|_| end_of_title(title, &parts));
        let mut found = Preferences::default();
        for (number, (text, part)) in texts.iter().zip(&parts).enumerate() {
            // `Developer, Reporting Team` and `Head of Reporting` name a department.
            let is_list = part.len() == 1 || end.is_some_and(|(own, _)| own == number);
            let (mut phrases, mut is_linked) = (vec![Vec::<&str>::new()], false);
            for (at, (words, skill)) in part.iter().enumerate() {
                let (key, is_after) = (wording::key(words), end.is_some_and(|end| (number, at) > end));
                if is_after && ["with", "mit"].contains(&key.as_str()) {
                    continue;
                }
                is_linked |= is_after && wording::is_link(&key);
                let is_skill = skill.is_some_and(|skill| job.skills().flatten().any(|id| *id == skill.id));
                let is_term = !is_skill
                    && !is_linked
                    && end.is_some_and(|end| is_after || ((number, at) < end && titles::is_english(title)))
                    && found.terms.len() < TERMS_MAX
                    && !(wording::is_link(&key)
                        || lexicon::terms(words).is_empty()
                        || titles::ends_in_person(words))
                    && (is_after && is_list && job.words.has(words)
                        || !words.split(' ').all(titles::is_title_word));
                if is_skill {
                    found.skills.push(words.clone());
                } else if is_term && let Ok(own) = Words::plain(words) {
                    let named = Vec::from_iter(skill.map(|skill| skill.id.clone()));
                    let term = StrictTerm::new(vec![own], named, Vec::new(), (Level::MIN, Level::MAX));
                    found.terms.push((words.clone(), Expr::preferably(term.into())));
                }
                if is_term || is_skill && is_after {
                    phrases.extend([vec![words.as_str()], Vec::new()]);
                } else if let Some(open) = phrases.last_mut() {
                    open.push(words.as_str());
                }
            }
            if phrases.len() == 1 {
                found.phrases.push((*text).to_owned());
            } else {
                found.phrases.extend(
                    phrases.iter().filter(|phrase| !phrase.is_empty()).map(|phrase| phrase.join(" ")),
                );
            }
        }
        found
    }
}

/// The part and the piece with which the title proper ends. `None` if the whole text is one.
fn end_of_title(title: &str, parts: &[Vec<(String, Option<&Skill>)>]) -> Option<(usize, usize)> {
    if titles::is_known(title) {
        return None;
    }
    if titles::is_english(title) {
        let is_person =
            |(words, skill): &(String, Option<&Skill>)| skill.is_none() && titles::ends_in_person(words);
        return parts
            .iter()
            .enumerate()
            .find_map(|(number, part)| Some((number, part.iter().rposition(is_person)?)));
    }
    let first = parts.first()?;
    (0..first.len())
        .rfind(|last| titles::is_known(&words_of(&first[..=*last], |_| true)))
        .map(|last| (0, last))
}

/// A number belongs to the word before it: `band 5`.
fn with_numbers(pieces: Vec<(String, Option<&Skill>)>) -> Vec<(String, Option<&Skill>)> {
    let mut joined: Vec<(String, Option<&Skill>)> = Vec::new();
    for (words, skill) in pieces {
        let is_number = words.chars().all(|c| c.is_ascii_digit());
        match joined.last_mut() {
            Some((last, None)) if is_number && !titles::ends_in_person(last.as_str()) => {
                last.extend([" ", words.as_str()])
            }
            _ => joined.push((words, skill)),
        }
    }
    joined
}
