//! The month of an award.

use std::{fmt, str::FromStr};

use serde::{Deserialize, Serialize};

use crate::{credential::Credential, time::Timestamp};

/// A calendar month, `YYYY-MM`: as fine as a public date of award gets.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Month {
    year: u16,
    month: u8,
}

/// Not a month.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a month is written YYYY-MM, from 1970-01")]
pub struct NotAMonth;

impl Month {
    /// The month, in UTC, that holds the instant.
    pub fn of(t: Timestamp) -> Self {
        // An instant prints as RFC 3339, hence begins with YYYY-MM, by its own bounds.
        t.to_string().get(..7).and_then(|s| s.parse().ok()).unwrap_or(Month { year: 1970, month: 1 })
    }

    /// The month in which a credential begins for its issuer; January 1970 if it states no beginning.
    pub fn of_award(credential: &Credential) -> Self {
        let day = credential.first_day().unwrap_or_default();
        Month { year: day.year(), month: day.month() }
    }

    /// Whole months from `self` until `later`; zero when it is not later.
    pub fn until(self, later: Month) -> u32 {
        let index = |m: Month| u32::from(m.year) * 12 + u32::from(m.month);
        index(later).saturating_sub(index(self))
    }
}

impl FromStr for Month {
    type Err = NotAMonth;

    fn from_str(s: &str) -> Result<Self, NotAMonth> {
        let digits = |s: &str| s.bytes().all(|b| b.is_ascii_digit());
        let (year, month) = s.split_once('-').ok_or(NotAMonth)?;
        if year.len() != 4 || month.len() != 2 || !digits(year) || !digits(month) {
            return Err(NotAMonth);
        }
        let (year, month) = (year.parse().map_err(|_| NotAMonth)?, month.parse().map_err(|_| NotAMonth)?);
        if year >= 1970 && (1..=12).contains(&month) { Ok(Month { year, month }) } else { Err(NotAMonth) }
    }
}

impl TryFrom<String> for Month {
    type Error = NotAMonth;

    fn try_from(s: String) -> Result<Self, NotAMonth> {
        s.parse()
    }
}

impl From<Month> for String {
    fn from(m: Month) -> String {
        m.to_string()
    }
}

impl fmt::Display for Month {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:04}-{:02}", self.year, self.month)
    }
}
