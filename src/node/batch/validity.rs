//! When a certificate is awarded and when it ends, as people write it. Days are those of the home's time zone.

use std::str::FromStr;

use knackmesh_protocol::{
    text::shown,
    time::{Day, Period, Timestamp},
};

use super::cell;
use crate::{
    clock::{LocalTime, zone},
    files::date::Order,
};

/// When something ends: `2030-12-31`, `2y`, `90min` or `2030-12-31T23:59:59Z`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Expiry {
    /// At an instant.
    At(LocalTime),
    /// With the end of a day.
    Through(Day),
    /// With the end of the day that is so much later by the calendar.
    After {
        /// Months; a year has twelve.
        months: u32,
        /// Days after these; a week has seven.
        days: u32,
    },
    /// After so many milliseconds. It was written with hours or smaller units.
    AfterMs(u64),
}

impl Expiry {
    /// After so many years.
    pub const fn years(years: u32) -> Expiry {
        Expiry::After { months: years.saturating_mul(12), days: 0 }
    }

    /// When something ends that began at `from`.
    pub fn end(self, from: LocalTime) -> LocalTime {
        match self {
            Expiry::At(end) => end,
            Expiry::Through(day) => zone().through(day),
            Expiry::After { months, days } => {
                zone().through(from.day().plus(Period::Months(months)).plus_days(days))
            }
            Expiry::AfterMs(ms) => zone().local(from.instant.plus_ms(ms)),
        }
    }

    /// The same if that is after `now`. Without `from` it begins now.
    ///
    /// # Errors
    /// Says that it has passed.
    pub fn ahead(self, from: Option<LocalTime>, now: Timestamp) -> Result<LocalTime, String> {
        let end = self.end(from.unwrap_or_else(|| zone().local(now)));
        if end.instant > now { Ok(end) } else { Err(format!("{end} has passed")) }
    }

    pub(super) fn read(text: &str, order: Option<Order>) -> Result<Expiry, String> {
        match cell::instant(text, order).transpose()? {
            Some((date, _)) => Ok(text.parse().map_or(Expiry::Through(Day::nearest(date)), Expiry::At)),
            None => cell::duration_ms(text).map(|ms| by_calendar(text).unwrap_or(Expiry::AfterMs(ms))),
        }
    }
}

impl FromStr for Expiry {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        Expiry::read(text.trim(), None)
    }
}

/// For how many milliseconds from `now` a code or an offer holds that ends as `text` says. A duration is a fixed length here.
///
/// # Errors
/// Why it says nothing of that, or several things.
pub fn valid_for_ms(text: &str, now: Timestamp) -> Result<u64, String> {
    match text.parse::<Expiry>()? {
        Expiry::After { .. } => cell::duration_ms(text.trim()),
        other => Ok(other.ahead(None, now)?.instant.since_ms(now)),
    }
}

/// When something was awarded, which has come.
pub(super) fn awarded_at(text: &str, order: Option<Order>, now: Timestamp) -> Result<LocalTime, String> {
    let read = cell::instant(text, order);
    let (date, _) = read.ok_or_else(|| format!("`{}` is not a date: write 2026-06-30", shown(text)))??;
    let at = match text.parse::<LocalTime>() {
        Ok(at) => Some(at).filter(|at| at.instant <= now),
        Err(_) => zone().award_on(Day::nearest(date), now),
    };
    at.ok_or_else(|| format!("the award date {date} is in the future"))
}

/// A duration that has only whole years, months, weeks and days.
fn by_calendar(text: &str) -> Option<Expiry> {
    let numbers =
        text.split(|c: char| c.is_alphabetic() || c.is_whitespace()).filter(|part| !part.is_empty());
    let units = text.split(|c: char| !c.is_alphabetic()).filter(|part| !part.is_empty());
    let (mut months, mut days) = (0_u32, 0_u32);
    for (number, unit) in numbers.zip(units) {
        let (sum, each) = match humantime::parse_duration(&format!("1{unit}")).ok()?.as_secs() / 86_400 {
            0 => return None,
            365.. => (&mut months, 12),
            28.. => (&mut months, 1),
            length => (&mut days, u32::try_from(length).ok()?),
        };
        *sum = sum.saturating_add(number.parse::<u32>().ok()?.saturating_mul(each));
    }
    Some(Expiry::After { months, days })
}
