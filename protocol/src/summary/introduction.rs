//! What a holder says about herself: a few sentences, and a career stage.
//!
//! Specification: `spec/summary.md`, "Introduction".

use std::{fmt, str::FromStr};

use serde::{Deserialize, Serialize};

use crate::{limits::INTRODUCTION_CHARS_MAX, text::is_visible};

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
    #[error("an introduction has at most {INTRODUCTION_CHARS_MAX} characters")]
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
        let fits = text.chars().count() <= INTRODUCTION_CHARS_MAX;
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
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_bound_is_the_same_in_every_script_and_invisible_characters_go() {
        let text = "Für Pflege & Übergabe zuständig. ".repeat(9).chars().take(280).collect::<String>();
        assert!(Introduction::new(&text, None).is_ok() && Introduction::new(&"語".repeat(280), None).is_ok());
        assert_eq!(Introduction::new(&"a".repeat(281), None), Err(IntroductionError::TooLong));
        let cleaned = Introduction::new(" a\u{202e}b \u{200b}\r\n c", None);
        assert_eq!(cleaned.as_ref().map(Introduction::text), Ok("ab c"));
    }
}
