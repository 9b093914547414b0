//! The terms on which a person can be engaged: where, in what languages, and how.
//!
//! Coarse on purpose: a country or a subdivision, never a street.

use std::{fmt, str::FromStr};

use serde::{Deserialize, Serialize};

/// A country (two letters in the form of ISO 3166-1 alpha-2) or a subdivision of one (ISO 3166-2): `DE`,
/// `DE-BE`. Checked for its form only, because the registers change and old nodes must not refuse new codes.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Region(String);

/// A language: the primary subtag of BCP 47 (RFC 5646), two or three lower-case letters.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Language(String);

/// Where the work is done.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum WorkMode {
    /// Elsewhere only.
    Remote,
    /// Partly at the employer's.
    Hybrid,
    /// At the employer's.
    Onsite,
}

/// Not a region.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a region is a country's two letters, or those with a subdivision: DE, DE-BE")]
pub struct NotARegion;

/// Not a language.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a language is two or three letters: de, en, fil")]
pub struct NotALanguage;

/// Not a mode of work.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a mode is one of remote, hybrid, onsite")]
pub struct NotAMode;

impl Region {
    /// The code, in upper case.
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// The country's two letters.
    pub fn country(&self) -> &str {
        self.0.split('-').next().unwrap_or(&self.0)
    }

    /// Whether `other` is this region or lies in it.
    pub fn contains(&self, other: &Region) -> bool {
        self == other || self.0 == other.country()
    }
}

impl FromStr for Region {
    type Err = NotARegion;

    /// Reads either case, and `UK` as `GB`.
    fn from_str(s: &str) -> Result<Self, NotARegion> {
        let Region(code) = Region::literal(s)?;
        Ok(Region(code.strip_prefix("UK").map_or_else(|| code.clone(), |rest| format!("GB{rest}"))))
    }
}

impl Region {
    /// A code from the embedded tables.
    #[doc(hidden)]
    pub fn known(code: &str) -> Region {
        Region(code.to_owned())
    }

    /// The code as it was signed or stored.
    #[doc(hidden)]
    pub fn literal(s: &str) -> Result<Self, NotARegion> {
        let (country, subdivision) = s.split_once('-').map_or((s, None), |(c, s)| (c, Some(s)));
        let country_ok = country.len() == 2 && country.bytes().all(|b| b.is_ascii_alphabetic());
        let subdivision_ok = subdivision
            .is_none_or(|s| (1..=3).contains(&s.len()) && s.bytes().all(|b| b.is_ascii_alphanumeric()));
        if country_ok && subdivision_ok { Ok(Region(s.to_ascii_uppercase())) } else { Err(NotARegion) }
    }
}

impl Language {
    /// The subtag, in lower case.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl FromStr for Language {
    type Err = NotALanguage;

    /// Reads either case.
    fn from_str(s: &str) -> Result<Self, NotALanguage> {
        if (2..=3).contains(&s.len()) && s.bytes().all(|b| b.is_ascii_alphabetic()) {
            Ok(Language(s.to_ascii_lowercase()))
        } else {
            Err(NotALanguage)
        }
    }
}

impl WorkMode {
    /// Every mode.
    pub const ALL: [WorkMode; 3] = [WorkMode::Remote, WorkMode::Hybrid, WorkMode::Onsite];

    /// The mode's name, as queries and output write it.
    pub const fn name(self) -> &'static str {
        match self {
            WorkMode::Remote => "remote",
            WorkMode::Hybrid => "hybrid",
            WorkMode::Onsite => "onsite",
        }
    }
}

impl FromStr for WorkMode {
    type Err = NotAMode;

    fn from_str(s: &str) -> Result<Self, NotAMode> {
        WorkMode::ALL.into_iter().find(|mode| mode.name().eq_ignore_ascii_case(s)).ok_or(NotAMode)
    }
}

impl fmt::Display for Region {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl fmt::Display for Language {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl fmt::Display for WorkMode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.name())
    }
}

impl TryFrom<String> for Region {
    type Error = NotARegion;

    fn try_from(s: String) -> Result<Self, NotARegion> {
        Region::literal(&s)
    }
}

impl From<Region> for String {
    fn from(region: Region) -> String {
        region.0
    }
}

impl TryFrom<String> for Language {
    type Error = NotALanguage;

    fn try_from(s: String) -> Result<Self, NotALanguage> {
        s.parse()
    }
}

impl From<Language> for String {
    fn from(language: Language) -> String {
        language.0
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn regions_nest() {
        let (de, berlin, at): (Region, Region, Region) =
            ("de".parse().unwrap(), "DE-be".parse().unwrap(), "AT".parse().unwrap());
        assert_eq!((de.as_str(), berlin.as_str(), berlin.country()), ("DE", "DE-BE", "DE"));
        assert!(de.contains(&berlin) && de.contains(&de) && !berlin.contains(&de) && !at.contains(&berlin));
        for bad in ["", "D", "DEU", "DE-", "DE-ABCD", "D1", "DE-BE-X", "Ü"] {
            assert!(bad.parse::<Region>().is_err(), "{bad}");
        }
    }

    #[test]
    fn languages_are_primary_subtags() {
        assert_eq!("DE".parse::<Language>().unwrap().as_str(), "de");
        assert!("de-AT".parse::<Language>().is_err() && "d".parse::<Language>().is_err());
    }
}
