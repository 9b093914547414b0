//! A typed job title: the occupation that it is filed under, and the form in which it is published.

use knackmesh_protocol::{
    keywords::OwnWords,
    limits::TITLE_BYTES_MAX,
    skill::SkillId,
    titles,
    vocabulary::{
        Meaning, Occupation, Vocabulary, licence,
        namesakes::{has_words, namesakes, words},
    },
};

use crate::taxonomies::german;

/// Occupations that are offered for one title.
const CHOICES: usize = 5;

/// Where a job title may be filed.
#[derive(Clone, Debug, Default)]
pub struct Filing {
    /// The best reading, if there is any.
    pub occupation: Option<SkillId>,
    /// The nearest occupations, best first.
    pub choices: Vec<SkillId>,
    /// Whether the title has one meaning.
    pub is_certain: bool,
}

impl Filing {
    /// Reads any text. `language` is a hint.
    pub fn of(title: &str, language: Option<&str>, vocabulary: &Vocabulary) -> Filing {
        if let Some(filing) = Filing::of_name(title, language, vocabulary) {
            return filing;
        }
        let mut choices = titles::closest(title, language, CHOICES);
        let is_certain = !choices.is_empty() && titles::is_certain(title, language);
        if choices.is_empty() {
            let meant = match vocabulary.misspelled(title) {
                Some(Meaning::Occupation(one)) => vec![one],
                Some(Meaning::Occupations(several)) => several,
                _ => Vec::new(),
            };
            choices.extend(meant.into_iter().take(CHOICES).map(|one| one.id.clone()));
        }
        Filing { occupation: choices.first().cloned(), choices, is_certain }
    }

    /// The name of one occupation is read without the tables of titles, which a phone would have to download.
    fn of_name(title: &str, language: Option<&str>, vocabulary: &Vocabulary) -> Option<Filing> {
        let all = vocabulary.occupations();
        let in_english = || {
            let labelled =
                all.iter().find(|one| one.label.eq_ignore_ascii_case(title) || one.id.as_str() == title);
            let meant = match (labelled, vocabulary.meaning(title)) {
                (Some(one), _) => one,
                (None, Some(Meaning::Occupation(one))) if !shares_only_noun(&one.label, title) => one,
                _ => return None,
            };
            Some((&meant.id, labelled.is_some(), namesakes(title, all)))
        };
        let in_german = || {
            let meant = german::occupation(title)?;
            let is_label = german::label(meant).is_some_and(|label| has_words(label, title));
            let others = german::OCCUPATIONS.holding(title, CHOICES).into_iter().map(|(_, id)| id);
            Some((meant, is_label, others.collect()))
        };
        let (meant, is_label, others) = if language == Some("de") {
            in_german().or_else(in_english)
        } else {
            // An English noun spares a phone the German table.
            let is_english = || {
                language == Some("en")
                    && words(title).last().is_some_and(|noun| !namesakes(noun, all).is_empty())
            };
            in_english().or_else(|| if is_english() { None } else { in_german() })
        }?;
        let others = others.into_iter().filter(|id| *id != meant);
        let choices: Vec<SkillId> = std::iter::once(meant).chain(others).take(CHOICES).cloned().collect();
        Some(Filing { occupation: Some(meant.clone()), is_certain: is_label || choices.len() == 1, choices })
    }
}

/// Such a title means far more than this occupation: `driver` for hearse drivers, `Staff Engineer` for hardware engineers.
fn shares_only_noun(label: &str, title: &str) -> bool {
    let (kind, noun) = title.rsplit_once(' ').unwrap_or(("", title));
    label.rsplit_once(' ').is_some_and(|(_, last)| last.eq_ignore_ascii_case(noun))
        && !words(kind).any(|word| has_words(label, word))
}

/// Whether an uncertain reading is a regulated profession that the title does not name: a Member Advocate is no lawyer.
pub(super) fn needs_answer(title: &str, occupation: &SkillId, vocabulary: &Vocabulary) -> bool {
    let licences: Vec<_> = licence::all()
        .iter()
        .filter(|one| one.is_statutory && one.occupations.contains(occupation))
        .collect();
    let mut names = licences.iter().map(|one| one.label.as_str()).chain([vocabulary.label(occupation)]);
    !licences.is_empty()
        && !names.any(|name| words(title).any(|word| has_words(name, word)))
        && titles::is_english(title)
}

/// Whether a claim is an essential skill or a licence of an occupation.
pub(super) fn supports(claim: &SkillId, occupation: &Occupation, vocabulary: &Vocabulary) -> bool {
    vocabulary.essential(occupation).any(|skill| skill.id == *claim)
        || licence::get(claim).is_some_and(|one| one.occupations.contains(&occupation.id))
}

/// A title as a summary can carry it: gender-neutral, with the punctuation that is allowed, and cut after a word.
/// `None` if it has no letter or digit.
pub fn publishable(title: &str) -> Option<String> {
    let mut text = String::new();
    for c in title.chars().take(TITLE_BYTES_MAX) {
        match c {
            '[' | '{' => text.push('('),
            ']' | '}' => text.push(')'),
            // `Erzieher*in`
            '*' | '·' | '\\' => text.push('/'),
            '\u{2010}'..='\u{2015}' => text.push('-'),
            ',' | ';' | ':' | '|' => text.push_str(" - "),
            _ if OwnWords::allows(c) => text.push(c),
            _ => text.push(' '),
        }
    }
    let start = text.find(char::is_alphanumeric)?;
    let mut text = match &text[..start] {
        "." => text.clone(),
        before if before.contains('(') => text[start..].replacen(')', " ", 1),
        _ => text[start..].to_owned(),
    };
    loop {
        text.truncate(text.trim_end_matches([' ', '-', '/', '&', '(']).len());
        if let Ok(words) = OwnWords::new(std::slice::from_ref(&text), &[]) {
            return words.titles().first().cloned();
        }
        let (last, _) = text.char_indices().last()?;
        text.truncate(text.rfind([' ', '/']).unwrap_or(last));
        if let Some(open) = text.rfind('(').filter(|open| !text[*open..].contains(')')) {
            text.truncate(open);
        }
    }
}
