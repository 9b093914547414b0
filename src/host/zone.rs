//! Time zones: which day it is, and when a day ends.
//!
//! The rules are the machine's. The program brings its own for a machine that has none; a phone's come from its browser.

use std::{fmt, str::FromStr};

use jiff::tz::TimeZone;
use knackmesh_protocol::{
    credential::Credential,
    time::{Day, NotAnInstant, Offset, Timestamp},
};
use serde::{Deserialize, Serialize};

use crate::simulation;

const AREAS: [&str; 9] =
    ["Africa", "America", "Antarctica", "Asia", "Atlantic", "Australia", "Europe", "Indian", "Pacific"];
/// Every zone's offset is a multiple of this.
const QUARTER_HOUR_MS: u64 = 15 * 60_000;
const DAY_MINUTES: i64 = 24 * 60;

/// A time zone, written as its IANA name: `Pacific/Auckland`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Zone(TimeZone);

/// An instant with the offset from UTC of whoever stated it, so that it names the same day for every reader.
///
/// It is written as RFC 3339: `2028-12-15T23:59:59+13:00`. From a [`Timestamp`] it is in UTC.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct LocalTime {
    /// The instant.
    pub instant: Timestamp,
    /// The offset.
    pub offset: Offset,
}

/// Not a time zone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a time zone has a name such as Europe/Berlin, America/Los_Angeles or UTC")]
pub struct NotAZone;

impl Zone {
    /// Coordinated Universal Time.
    pub const UTC: Zone = Zone(TimeZone::UTC);

    /// The zone that this machine is set to. A simulated machine is in UTC.
    pub fn of_machine() -> Zone {
        if simulation::current().is_some() { Zone::UTC } else { Zone(TimeZone::system()) }
    }

    /// Whether it is a region's. Servers are set to UTC wherever their users are.
    #[doc(hidden)]
    pub fn is_regional(&self) -> bool {
        self.name().and_then(|name| name.split_once('/')).is_some_and(|(area, _)| AREAS.contains(&area))
    }

    /// Its name. A machine may be set to rules without one.
    pub fn name(&self) -> Option<&str> {
        self.0.iana_name()
    }

    /// The day that it is there at an instant.
    pub fn day_at(&self, at: Timestamp) -> Day {
        self.offset_at(at).day_at(at)
    }

    /// How far its clocks are ahead of UTC at an instant.
    pub fn offset_at(&self, at: Timestamp) -> Offset {
        let at = jiff::Timestamp::from_millisecond(at.unix_ms().cast_signed()).unwrap_or_default();
        Offset::of_seconds(self.0.to_offset(at).seconds())
    }

    /// The offset in which a day ends there.
    pub fn offset_ending(&self, day: Day) -> Offset {
        self.through(day).offset
    }

    /// An instant as its clocks show it.
    pub fn local(&self, at: Timestamp) -> LocalTime {
        LocalTime::new(at, self.offset_at(at))
    }

    /// The first instant of a day.
    pub fn start_of(&self, day: Day) -> Timestamp {
        let start = self.0.to_ambiguous_timestamp(day.date().at(0, 0, 0, 0)).compatible();
        let ms = start.map_or(u64::MAX, |start| u64::try_from(start.as_millisecond()).unwrap_or(0));
        Timestamp::from_unix_ms(ms)
    }

    /// The first instant after a day.
    pub fn end_of(&self, day: Day) -> Timestamp {
        self.start_of(day.plus_days(1))
    }

    /// The end of something that is valid through a day: that day's last second, so that it names the day.
    pub fn through(&self, day: Day) -> LocalTime {
        self.local(self.end_of(day).minus_ms(1000))
    }

    /// An end that was stored without its offset. The last second of a day stays that day's, also if it was set in
    /// another zone. Where two zones a day apart fit, it is the one that is nearer to this.
    pub fn ending(&self, end: Timestamp) -> LocalTime {
        let (here, midnight) = (self.local(end), end.unix_ms().cast_signed() + 1000);
        if midnight % QUARTER_HOUR_MS.cast_signed() != 0 {
            return here;
        }
        let behind = -(midnight / 60_000 % DAY_MINUTES);
        let fitting =
            [behind, behind + DAY_MINUTES].into_iter().filter(|one| (-12 * 60..=14 * 60).contains(one));
        let nearest = fitting.min_by_key(|one| one.abs_diff(i16::from(here.offset).into()));
        let offset = nearest.and_then(|minutes| Offset::try_from(i16::try_from(minutes).ok()?).ok());
        LocalTime::new(end, offset.unwrap_or(here.offset))
    }

    /// The last day of something with such an [end](Zone::ending), or that ends at midnight here or in UTC.
    pub fn last_day(&self, end: Timestamp) -> Day {
        let last = end.minus_ms(1);
        let is_utc_midnight = Day::in_utc(last).end_in_utc() == end;
        match self.ending(end) {
            _ if is_utc_midnight => Day::in_utc(last),
            // The clocks may change at that very midnight.
            ending if ending == self.local(end) => self.day_at(last),
            ending => ending.day(),
        }
    }

    /// The beginning of a credential that is awarded on a day, unless that day is still ahead at `now`.
    ///
    /// It is in that day in UTC too if `now` allows, for programs that ignore offsets.
    pub fn award_on(&self, day: Day, now: Timestamp) -> Option<LocalTime> {
        let start = self.start_of(day);
        (start <= now).then(|| self.local(Zone::UTC.start_of(day).min(now).max(start)))
    }

    #[doc(hidden)]
    pub fn rules(&self) -> TimeZone {
        self.0.clone()
    }

    /// The names of the regions' zones, and UTC.
    #[doc(hidden)]
    pub fn names() -> Vec<String> {
        let is_place = |name: &String| name.split_once('/').is_some_and(|(area, _)| AREAS.contains(&area));
        let all = jiff::tz::db().available().map(|name| name.to_string());
        all.filter(is_place).chain(["UTC".to_owned()]).collect()
    }
}

impl LocalTime {
    /// An instant in an offset.
    pub const fn new(instant: Timestamp, offset: Offset) -> Self {
        LocalTime { instant, offset }
    }

    /// When a credential begins to hold, as its issuer wrote it.
    pub fn beginning_of(credential: &Credential) -> Option<Self> {
        credential.valid_from().map(|from| LocalTime::new(from, credential.offsets().from))
    }

    /// When a credential ceases to hold, as its issuer wrote it.
    pub fn end_of(credential: &Credential) -> Option<Self> {
        credential.valid_until().map(|until| LocalTime::new(until, credential.offsets().until))
    }

    /// The day that it names.
    pub fn day(self) -> Day {
        self.offset.day_at(self.instant)
    }

    /// RFC 3339 with whole seconds.
    pub fn to_rfc3339_seconds(self) -> String {
        self.offset.write(self.instant)
    }
}

impl From<Timestamp> for LocalTime {
    fn from(instant: Timestamp) -> Self {
        LocalTime::new(instant, Offset::UTC)
    }
}

impl FromStr for LocalTime {
    type Err = NotAnInstant;

    fn from_str(text: &str) -> Result<Self, NotAnInstant> {
        Ok(LocalTime::new(text.parse()?, Offset::written_in(text)))
    }
}

impl fmt::Display for LocalTime {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (mut text, ms) = (self.to_rfc3339_seconds(), self.instant.unix_ms() % 1000);
        if ms > 0 {
            text.insert_str("2000-01-01T00:00:00".len(), format!(".{ms:03}").trim_end_matches('0'));
        }
        f.write_str(&text)
    }
}

impl TryFrom<String> for LocalTime {
    type Error = NotAnInstant;

    fn try_from(text: String) -> Result<Self, NotAnInstant> {
        text.parse()
    }
}

impl From<LocalTime> for String {
    fn from(time: LocalTime) -> String {
        time.to_string()
    }
}

impl FromStr for Zone {
    type Err = NotAZone;

    fn from_str(name: &str) -> Result<Self, NotAZone> {
        // A machine's database may be older than the program's, or leave out former names.
        let found = TimeZone::get(name).or_else(|_| jiff::tz::TimeZoneDatabase::bundled().get(name));
        found.map(Zone).ok().filter(|zone| zone.name().is_some()).ok_or(NotAZone)
    }
}

impl fmt::Display for Zone {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name().unwrap_or("UTC"))
    }
}

impl TryFrom<String> for Zone {
    type Error = NotAZone;

    fn try_from(name: String) -> Result<Self, NotAZone> {
        name.parse()
    }
}

impl From<Zone> for String {
    fn from(zone: Zone) -> String {
        zone.to_string()
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn days_end_at_midnight_by_the_programs_own_rules_when_the_clocks_change() {
        for (name, day, last_second) in [
            ("Pacific/Auckland", "2028-04-01", "2028-04-01T23:59:59+13:00"),
            ("Pacific/Auckland", "2028-04-02", "2028-04-02T23:59:59+12:00"),
            ("America/Los_Angeles", "2028-03-12", "2028-03-12T23:59:59-07:00"),
            // There the clocks skip midnight, and repeat the hour before it.
            ("America/Santiago", "2025-09-06", "2025-09-06T23:59:59-04:00"),
            ("America/Santiago", "2025-04-05", "2025-04-05T23:59:59-04:00"),
        ] {
            let zone = Zone(jiff::tz::TimeZoneDatabase::bundled().get(name).unwrap());
            let day: Day = day.parse().unwrap();
            assert_eq!(zone.through(day).to_string(), last_second);
            assert_eq!(zone.offset_ending(day).end_of(day), zone.end_of(day));
            assert_eq!(zone.ending(zone.through(day).instant), zone.through(day));
            assert_eq!(zone.ending(Zone::UTC.through(day).instant), Zone::UTC.through(day));
            assert_eq!([&zone, &Zone::UTC].map(|of| zone.last_day(of.end_of(day))), [day; 2]);
            assert_eq!(zone.day_at(zone.end_of(day)), day.plus_days(1));
            for now in [zone.start_of(day), zone.through(day).instant, zone.end_of(day.plus_days(9))] {
                assert_eq!(
                    zone.award_on(day, now).map(|at| (at.day(), at.instant <= now)),
                    Some((day, true))
                );
            }
            assert_eq!(zone.award_on(day, zone.start_of(day).minus_ms(1)), None);
        }
        let morning: Timestamp = "2028-03-12T09:00:00Z".parse().unwrap();
        assert_eq!(Zone::UTC.last_day(morning), Day::in_utc(morning));
        assert_eq!("Mars/Olympus".parse::<Zone>(), Err(NotAZone));
    }
}
