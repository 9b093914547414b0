//! Calendar days and periods, and the offsets from UTC that join days to instants.

use std::{fmt, str::FromStr};

use jiff::{Span, civil, fmt::temporal::Pieces};
use serde::{Deserialize, Serialize};

use super::Timestamp;

const DAY_MS: i64 = 24 * 3600 * 1000;
const FIRST: civil::Date = civil::date(1970, 1, 1);

/// A day of the calendar, from 1970-01-01 to 9999-12-30. It is the same day for every reader; when it begins and ends
/// depends on an [`Offset`].
///
/// It is encoded as the number of days since 1970-01-01, and written `YYYY-MM-DD`. Arithmetic saturates.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(try_from = "u32", into = "u32")]
pub struct Day(u32);

/// A length of time by the calendar.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Period {
    /// So many days.
    Days(u32),
    /// So many months. From a day that the last month lacks, it ends on that month's last day.
    Months(u32),
}

/// How many minutes a clock is ahead of UTC: less than a day either way.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "i16", into = "i16")]
pub struct Offset(i16);

/// The offsets in which an issuer writes the two ends of a credential's validity. They decide which days these are.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Offsets {
    /// Of its beginning.
    pub from: Offset,
    /// Of its end.
    pub until: Offset,
}

/// Not a day.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a day is written YYYY-MM-DD, from 1970 to 9999")]
pub struct NotADay;

/// Not an offset.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("an offset from UTC is less than a day")]
pub struct NotAnOffset;

impl Day {
    /// 9999-12-30, the last day whose midnight every library can print.
    pub const MAX: Day = Day(2_932_895);

    /// The day that it is in UTC at an instant.
    pub fn in_utc(at: Timestamp) -> Day {
        Offset::UTC.day_at(at)
    }

    /// The first instant after it in UTC.
    pub fn end_in_utc(self) -> Timestamp {
        Offset::UTC.end_of(self)
    }

    /// Days since 1970-01-01.
    pub const fn days(self) -> u32 {
        self.0
    }

    /// The day so many days later.
    pub fn plus_days(self, days: u32) -> Day {
        Day(self.0.saturating_add(days)).min(Day::MAX)
    }

    /// The day so many days earlier.
    pub const fn minus_days(self, days: u32) -> Day {
        Day(self.0.saturating_sub(days))
    }

    /// The last day of a period that begins on this day: two years from 15 December 2026 end on 15 December 2028.
    pub fn plus(self, period: Period) -> Day {
        match period {
            Period::Days(days) => self.plus_days(days),
            Period::Months(months) => {
                let later = Span::new().try_months(months).and_then(|span| self.date().checked_add(span));
                later.map_or(Day::MAX, Day::nearest)
            }
        }
    }

    /// Its year.
    pub fn year(self) -> u16 {
        self.date().year().unsigned_abs()
    }

    /// Its month, from 1 to 12.
    pub fn month(self) -> u8 {
        self.date().month().unsigned_abs()
    }

    #[doc(hidden)]
    pub fn date(self) -> civil::Date {
        FIRST.saturating_add(Span::new().days(self.0))
    }

    /// That date, or the nearest that there is here.
    #[doc(hidden)]
    pub fn nearest(date: civil::Date) -> Day {
        Day::numbered(date.duration_since(FIRST).as_hours() / 24)
    }

    fn numbered(days: i64) -> Day {
        Day(0).plus_days(u32::try_from(days.max(0)).unwrap_or(u32::MAX))
    }
}

impl Period {
    /// So many years.
    pub const fn years(years: u32) -> Period {
        Period::Months(years.saturating_mul(12))
    }
}

impl Offset {
    /// No offset.
    pub const UTC: Offset = Offset(0);

    /// The offset of an RFC 3339 text; UTC where it states none.
    pub fn written_in(text: &str) -> Offset {
        let stated = Pieces::parse(text).ok().and_then(|pieces| pieces.to_numeric_offset());
        stated.map_or(Offset::UTC, |offset| Offset::of_seconds(offset.seconds()))
    }

    /// In whole minutes; UTC for a day or more.
    #[doc(hidden)]
    pub fn of_seconds(seconds: i32) -> Offset {
        i16::try_from(seconds / 60).ok().and_then(|minutes| minutes.try_into().ok()).unwrap_or_default()
    }

    /// Whether it is [`Offset::UTC`].
    pub fn is_utc(&self) -> bool {
        *self == Offset::UTC
    }

    /// The day that such a clock shows at an instant.
    pub fn day_at(self, at: Timestamp) -> Day {
        Day::numbered((at.unix_ms().cast_signed() + self.ms()).div_euclid(DAY_MS))
    }

    /// The first instant after a day.
    pub fn end_of(self, day: Day) -> Timestamp {
        Timestamp::from_unix_ms(((i64::from(day.0) + 1) * DAY_MS - self.ms()).unsigned_abs())
    }

    /// RFC 3339 with whole seconds, as such a clock shows the instant: `2028-12-15T23:59:59+13:00`.
    pub fn write(self, at: Timestamp) -> String {
        let shown = at.unix_ms().checked_add_signed(self.ms()).and_then(|ms| Timestamp::try_from(ms).ok());
        let Some(shown) = shown.filter(|_| !self.is_utc()) else { return at.to_rfc3339_seconds() };
        let (sign, minutes) = (if self.0 < 0 { '-' } else { '+' }, self.0.abs());
        shown.to_rfc3339_seconds().replace('Z', &format!("{sign}{:02}:{:02}", minutes / 60, minutes % 60))
    }

    fn ms(self) -> i64 {
        i64::from(self.0) * 60_000
    }
}

impl Offsets {
    /// Whether both are UTC.
    pub fn are_utc(&self) -> bool {
        *self == Offsets::default()
    }
}

impl FromStr for Day {
    type Err = NotADay;

    fn from_str(s: &str) -> Result<Self, NotADay> {
        let shaped = s.len() == 10
            && s.bytes()
                .enumerate()
                .all(|(i, b)| if i == 4 || i == 7 { b == b'-' } else { b.is_ascii_digit() });
        if !shaped {
            return Err(NotADay);
        }
        format!("{s}T00:00:00Z").parse().map(Day::in_utc).map_err(|_| NotADay)
    }
}

impl fmt::Display for Day {
    /// `YYYY-MM-DD`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.date().to_string())
    }
}

impl TryFrom<u32> for Day {
    type Error = NotADay;

    fn try_from(days: u32) -> Result<Self, NotADay> {
        if days <= Day::MAX.0 { Ok(Day(days)) } else { Err(NotADay) }
    }
}

impl From<Day> for u32 {
    fn from(day: Day) -> u32 {
        day.0
    }
}

impl TryFrom<i16> for Offset {
    type Error = NotAnOffset;

    fn try_from(minutes: i16) -> Result<Self, NotAnOffset> {
        if minutes.unsigned_abs() < 24 * 60 { Ok(Offset(minutes)) } else { Err(NotAnOffset) }
    }
}

impl From<Offset> for i16 {
    fn from(offset: Offset) -> i16 {
        offset.0
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn day(text: &str) -> Day {
        text.parse().unwrap()
    }

    #[test]
    fn days_read_what_they_write() {
        for text in ["1970-01-01", "2026-12-01", "2028-02-29", "9999-12-30"] {
            assert_eq!(day(text).to_string(), text);
        }
        for bad in ["2026-02-29", "2026-1-1", "2026-12-01T", "1969-12-31", "now", "２０２６-12"] {
            assert!(bad.parse::<Day>().is_err(), "{bad}");
        }
        assert_eq!(Day::MAX, day("9999-12-30"));
        assert!(Day::try_from(Day::MAX.days() + 1).is_err());
    }

    #[test]
    fn periods_follow_the_calendar() {
        for (from, period, last) in [
            ("2026-12-15", Period::years(2), "2028-12-15"),
            ("2027-01-08", Period::years(5), "2032-01-08"),
            ("2028-02-29", Period::years(1), "2029-02-28"),
            ("2028-02-29", Period::years(4), "2032-02-29"),
            ("2028-01-31", Period::Months(1), "2028-02-29"),
            ("2028-02-28", Period::Days(2), "2028-03-01"),
            ("2028-02-28", Period::years(u32::MAX), "9999-12-30"),
            ("2028-02-28", Period::Days(u32::MAX), "9999-12-30"),
        ] {
            assert_eq!(day(from).plus(period), day(last), "{from} {period:?}");
        }
    }

    #[test]
    fn a_text_with_an_offset_names_an_instant_and_a_day() {
        for text in ["2028-12-15T23:59:59+13:00", "2028-12-15T23:59:59-09:30", "2028-12-15T23:59:59Z"] {
            let (at, offset) = (text.parse::<Timestamp>().unwrap(), Offset::written_in(text));
            assert_eq!((offset.day_at(at), offset.write(at).as_str()), (day("2028-12-15"), text));
            assert_eq!(offset.end_of(day("2028-12-15")), at.plus_ms(1000));
        }
        assert_eq!(Offset(-480).write(Timestamp::EPOCH), "1970-01-01T00:00:00Z");
        assert_eq!(Offset(-480).day_at(Timestamp::EPOCH), day("1970-01-01"));
        assert!(Offset::try_from(24 * 60).is_err());
    }
}
