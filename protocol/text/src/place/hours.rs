//! Full time or part time.

use std::{fmt, str::FromStr};

use serde::{Deserialize, Serialize};

use super::spelling::key;
use crate::skill::SkillId;

/// How the URI of hours begins.
const HOURS: &str = "urn:knackmesh:hours:";

/// The hours that somebody wants to work, or that a job has.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Hours {
    /// Full time only.
    FullTime,
    /// Part time only.
    PartTime,
    /// Full or part time.
    Either,
}

/// Not a kind of hours.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("hours are one of full-time, part-time, either")]
pub struct NotHours;

impl Hours {
    /// Every kind.
    pub const ALL: [Hours; 3] = [Hours::FullTime, Hours::PartTime, Hours::Either];

    /// Its name in queries and JSON.
    pub const fn as_str(self) -> &'static str {
        match self {
            Hours::FullTime => "full-time",
            Hours::PartTime => "part-time",
            Hours::Either => "either",
        }
    }

    /// The filter as query text. It excludes only people who want the opposite, so it is empty for [`Hours::Either`].
    pub fn term(self) -> String {
        self.opposite().map(|_| format!("hours:{self}")).unwrap_or_default()
    }

    /// The hours that a CV or an advert mentions, in English or German.
    pub fn in_text(text: &str) -> Option<Hours> {
        // Whatever joins the two kinds, they share their ending: `full and part-time`.
        let text = key(text);
        let words = text.split_whitespace().filter(|word| !matches!(*word, "and" | "or" | "und" | "oder"));
        let text = Vec::from_iter(words).join(" ");
        let mentions = |phrases: &[&str]| phrases.iter().any(|phrase| text.contains(phrase));
        let is_full = mentions(&["full time", "fulltime", "full part time", "vollzeit", "voll teilzeit"]);
        let is_part = mentions(&["part time", "parttime", "part full time", "teilzeit", "teil vollzeit"]);
        match (is_full, is_part) {
            (true, true) => Some(Hours::Either),
            (true, false) => Some(Hours::FullTime),
            (false, true) => Some(Hours::PartTime),
            (false, false) => None,
        }
    }

    /// The URI under which a summary states it.
    pub fn id(self) -> SkillId {
        SkillId::known(format!("{HOURS}{self}"))
    }

    #[doc(hidden)]
    pub fn of_id(id: &SkillId) -> Option<Hours> {
        let name = id.as_str().strip_prefix(HOURS)?;
        Hours::ALL.into_iter().find(|hours| hours.as_str() == name)
    }

    #[doc(hidden)]
    pub const fn opposite(self) -> Option<Hours> {
        match self {
            Hours::FullTime => Some(Hours::PartTime),
            Hours::PartTime => Some(Hours::FullTime),
            Hours::Either => None,
        }
    }
}

impl fmt::Display for Hours {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

impl FromStr for Hours {
    type Err = NotHours;

    /// Ignores case, and reads a space as a hyphen.
    fn from_str(text: &str) -> Result<Hours, NotHours> {
        Hours::ALL.into_iter().find(|hours| key(hours.as_str()) == key(text)).ok_or(NotHours)
    }
}
