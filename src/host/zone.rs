//! Time zones: which day it is, and when a day ends.
//!
//! The rules are the machine's. The program brings its own for a machine that has none; a phone's come from its browser.

use std::{fmt, str::FromStr};

use jiff::tz::TimeZone;
use knackmesh_protocol::time::{Day, Offset, Offsets, Timestamp};
use serde::{Deserialize, Serialize};

const HALF_DAY_MS: u64 = 12 * 3600 * 1000;

/// A time zone, written as its IANA name: `Pacific/Auckland`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Zone(TimeZone);

/// Not a time zone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a time zone has a name such as Europe/Berlin, America/Los_Angeles or UTC")]
pub struct NotAZone;

impl Zone {
    /// Coordinated Universal Time.
    pub const UTC: Zone = Zone(TimeZone::UTC);

    /// The zone that this machine is set to.
    pub fn of_machine() -> Zone {
        Zone(TimeZone::system())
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
        self.offset_at(self.last_second(day))
    }

    /// The offsets there at the two ends of a credential's validity.
    pub fn offsets(&self, from: Timestamp, until: Option<Timestamp>) -> Offsets {
        let until = until.map_or(Offset::UTC, |until| self.offset_at(until));
        Offsets { from: self.offset_at(from), until }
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

    /// The end of a credential that is valid through a day. It is a time of that day, so the file names the day.
    pub fn last_second(&self, day: Day) -> Timestamp {
        self.end_of(day).minus_ms(1000)
    }

    /// The beginning of a credential that is awarded on a day, unless that day is still ahead at `now`.
    ///
    /// It is as near to noon in UTC as the day and `now` allow: programs that ignore offsets then show that day too.
    pub fn award_on(&self, day: Day, now: Timestamp) -> Option<Timestamp> {
        let (start, noon) = (self.start_of(day), day.end_in_utc().minus_ms(HALF_DAY_MS));
        (start <= now).then(|| noon.min(self.last_second(day)).min(now).max(start))
    }

    #[doc(hidden)]
    pub fn rules(&self) -> TimeZone {
        self.0.clone()
    }

    /// The names of regions and towns, in order.
    #[doc(hidden)]
    pub fn names() -> Vec<String> {
        const AREAS: [&str; 9] = [
            "Africa",
            "America",
            "Antarctica",
            "Asia",
            "Atlantic",
            "Australia",
            "Europe",
            "Indian",
            "Pacific",
        ];
        let is_place = |name: &String| name.split_once('/').is_some_and(|(area, _)| AREAS.contains(&area));
        let all = jiff::tz::db().available().map(|name| name.to_string());
        let mut names = Vec::from_iter(all.filter(is_place).chain(["UTC".to_owned()]));
        names.sort();
        names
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
            assert_eq!(zone.offset_ending(day).write(zone.last_second(day)), last_second);
            assert_eq!(zone.offset_ending(day).end_of(day), zone.end_of(day));
            assert_eq!(zone.day_at(zone.end_of(day)), day.plus_days(1));
            for now in [zone.start_of(day), zone.last_second(day), zone.end_of(day.plus_days(9))] {
                assert_eq!(zone.award_on(day, now).map(|at| (zone.day_at(at), at <= now)), Some((day, true)));
            }
            assert_eq!(zone.award_on(day, zone.start_of(day).minus_ms(1)), None);
        }
        assert_eq!("Mars/Olympus".parse::<Zone>(), Err(NotAZone));
    }
}
