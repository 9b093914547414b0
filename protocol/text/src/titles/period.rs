//! When a job began and ended. Only their order and lengths count, so no age changes a claim.

use super::{is_among, language::words};
use crate::stems::normalised;

/// The end of a job that goes on.
const NOW: u16 = u16::MAX;
/// Words for that, normalised.
const ONGOING: &str = "present current currently now today ongoing since heute seit laufend aktuell jetzt actual \
    actualidad actualmente presente hoy desde aujourd depuis actuel actuellement oggi attuale attualmente corso heden \
    sinds nu obecnie nadal teraz atual atualmente hoje prezent";

/// A later period is greater.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
#[doc(hidden)]
pub struct Period {
    end: u16,
    start: u16,
}

impl Period {
    /// That of a headline, which says what somebody is now.
    pub const HEADLINE: Period = Period { end: NOW, start: NOW };

    /// The years from the start of `first` to the end of this one; `None` if it goes on, and the `year` is unknown.
    pub fn years_since(self, first: Period, year: Option<u16>) -> Option<u16> {
        Some(if self.end == NOW { year? } else { self.end }.saturating_sub(first.start))
    }

    pub(crate) fn is_ongoing(self) -> bool {
        self.end == NOW
    }

    pub(super) fn ends_after(self, other: Period) -> bool {
        self.end > other.end
    }

    /// Whether it goes on, or ends after the present `year`.
    pub(crate) fn lasts_beyond(self, year: Option<u16>) -> bool {
        self.end > year.unwrap_or(NOW - 1)
    }

    /// The period that a line states; `None` without a year.
    pub fn of(line: &str) -> Option<Period> {
        let years = || {
            let numbers = line.split(|c: char| !c.is_ascii_digit()).filter(|number| number.len() == 4);
            numbers.filter_map(|number| number.parse::<u16>().ok()).filter(|year| (1900..2100).contains(year))
        };
        let (start, last) = (years().min()?, years().max()?);
        let plain = normalised(line);
        // `2019 to date`, but not `Date of birth: 1990`.
        let after_year = plain.split_once(&last.to_string()).map_or("", |(_, rest)| rest);
        let is_open = line.trim_end_matches([' ', ')']).ends_with(['-', '–', '—'])
            || words(&plain).any(|word| is_among(ONGOING, word))
            || words(after_year).take(2).any(|word| word == "date");
        Some(Period { end: if is_open && start == last { NOW } else { last }, start })
    }
}
