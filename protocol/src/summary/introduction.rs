//! What a holder says about herself: a few sentences, and a career stage.
//!
//! Both travel as claims. Specification: `spec/summary.md`, "Introduction".

use std::{fmt, str::FromStr};

use serde::{Deserialize, Serialize};

use crate::{
    limits::{INTRODUCTION_CHARS_MAX, INTRODUCTION_PARTS_MAX, SKILL_ID_BYTES_MAX},
    percent,
    skill::SkillId,
    text::is_visible,
};

const CAREER: &str = "urn:knackmesh:career:";
const TEXT: &str = "urn:knackmesh:intro:";

/// How far somebody is in their career, by their own choice. It is never derived from years, which would reveal age.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum CareerStage {
    /// An apprentice, a trainee or a student.
    Training,
    /// New to this work.
    Entry,
    /// Works independently.
    Experienced,
    /// Leads or instructs others.
    Senior,
}

impl CareerStage {
    /// In their order.
    pub const ALL: [CareerStage; 4] = [Self::Training, Self::Entry, Self::Experienced, Self::Senior];

    /// Its name in JSON, on the wire and on the command line.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Training => "training",
            Self::Entry => "entry",
            Self::Experienced => "experienced",
            Self::Senior => "senior",
        }
    }
}

impl fmt::Display for CareerStage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.as_str())
    }
}

impl FromStr for CareerStage {
    type Err = IntroductionError;

    fn from_str(text: &str) -> Result<Self, IntroductionError> {
        Self::ALL.into_iter().find(|stage| stage.as_str() == text).ok_or(IntroductionError::Stage)
    }
}

/// Why an introduction is not legal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum IntroductionError {
    /// The text does not fit.
    #[error(
        "an introduction has at most {INTRODUCTION_CHARS_MAX} characters, and fewer in other scripts than Latin"
    )]
    TooLong,
    /// There is no such career stage.
    #[error("the career stages are training, entry, experienced and senior")]
    Stage,
}

/// A holder's own words about herself. Either part may be absent. Neither is searched or scored.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "Draft")]
pub struct Introduction {
    text: String,
    career: Option<CareerStage>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Draft {
    text: String,
    career: Option<CareerStage>,
}

impl TryFrom<Draft> for Introduction {
    type Error = IntroductionError;

    fn try_from(draft: Draft) -> Result<Self, IntroductionError> {
        Introduction::new(&draft.text, draft.career)
    }
}

impl Introduction {
    /// The text becomes one line of visible characters.
    ///
    /// # Errors
    /// When it is too long.
    pub fn new(text: &str, career: Option<CareerStage>) -> Result<Self, IntroductionError> {
        let words = text.split_whitespace().map(|word| word.replace(|c| !is_visible(c), ""));
        let text = words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ");
        let fits =
            text.chars().count() <= INTRODUCTION_CHARS_MAX && parts(&text).len() <= INTRODUCTION_PARTS_MAX;
        fits.then_some(Introduction { text, career }).ok_or(IntroductionError::TooLong)
    }

    /// The text; may be empty.
    pub fn text(&self) -> &str {
        &self.text
    }

    /// The career stage.
    pub fn career(&self) -> Option<CareerStage> {
        self.career
    }

    /// Whether it says nothing.
    pub fn is_empty(&self) -> bool {
        self.text.is_empty() && self.career.is_none()
    }

    /// The ids of the claims that carry it.
    pub(super) fn ids(&self) -> Vec<SkillId> {
        let career = self.career.map(|stage| format!("{CAREER}{stage}"));
        career.into_iter().chain(parts(&self.text)).map(SkillId::known).collect()
    }

    /// What these claims carry. An unknown stage and a damaged text are left out.
    pub(super) fn of_ids<'i>(ids: impl Iterator<Item = &'i SkillId> + Clone) -> Introduction {
        let career = ids.clone().find_map(|id| id.as_str().strip_prefix(CAREER)?.parse().ok());
        let texts = ids.filter_map(|id| id.as_str().strip_prefix(TEXT));
        let encoded: Option<String> =
            (1..).zip(texts).map(|(number, part)| part.strip_prefix(&format!("{number}:"))).collect();
        let whole = encoded.and_then(|text| Introduction::new(&decoded(&text)?, career).ok());
        whole.unwrap_or(Introduction { text: String::new(), career })
    }
}

/// Whether an id carries a part of an introduction.
pub(super) fn is_part(id: &SkillId) -> bool {
    [CAREER, TEXT].iter().any(|prefix| id.as_str().starts_with(prefix))
}

fn parts(text: &str) -> Vec<String> {
    let mut parts: Vec<String> = Vec::new();
    for c in text.chars() {
        let encoded = match c {
            ' ' => "+".to_owned(),
            _ => {
                percent::encode(&c.to_string(), |b| b.is_ascii_alphanumeric() || b"-._,;:!()'/".contains(&b))
            }
        };
        match parts.last_mut().filter(|last| last.len() + encoded.len() <= SKILL_ID_BYTES_MAX) {
            Some(last) => last.push_str(&encoded),
            None => parts.push(format!("{TEXT}{}:{encoded}", parts.len() + 1)),
        }
    }
    parts
}

fn decoded(text: &str) -> Option<String> {
    percent::decode(&text.replace('+', " "))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn the_longest_german_text_fits_and_invisible_characters_go() {
        let text = "Für Pflege & Übergabe zuständig. ".repeat(9).chars().take(280).collect::<String>();
        assert!(Introduction::new(&text, None).is_ok());
        assert_eq!(Introduction::new(&"a".repeat(281), None), Err(IntroductionError::TooLong));
        let cleaned = Introduction::new(" a\u{202e}b \u{200b}\r\n c", None);
        assert_eq!(cleaned.as_ref().map(Introduction::text), Ok("ab c"));
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..Default::default() })]

        #[test]
        fn what_is_written_is_read(text in "[ -~äß€Ж\n]{0,280}", stage in 0..5_usize) {
            if let Ok(written) = Introduction::new(&text, CareerStage::ALL.get(stage).copied()) {
                let ids = written.ids();
                prop_assert!(ids.iter().all(|id| id.as_str().parse::<SkillId>().is_ok()));
                prop_assert_eq!(Introduction::of_ids(ids.iter()), written);
            }
        }

        #[test]
        fn a_strangers_claims_yield_visible_text(part in "[1-2]:[%0-9A-F+a-c]{0,40}") {
            let read = Introduction::of_ids([SkillId::known(format!("{TEXT}{part}"))].iter());
            prop_assert!(read.text().chars().all(is_visible));
        }
    }
}
