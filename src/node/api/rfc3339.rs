//! Instants in reports: RFC 3339, where the wire has milliseconds.

use knackmesh_protocol::time::Timestamp;
use serde::{Deserialize, Deserializer, Serializer, de::Error};

pub fn serialize<S: Serializer>(t: &Timestamp, s: S) -> Result<S::Ok, S::Error> {
    s.collect_str(t)
}

pub fn deserialize<'de, D: Deserializer<'de>>(d: D) -> Result<Timestamp, D::Error> {
    String::deserialize(d)?.parse().map_err(D::Error::custom)
}

/// The same, or null.
pub mod optional {
    use super::{Deserialize, Deserializer, Error, Serializer, Timestamp};

    pub fn serialize<S: Serializer>(t: &Option<Timestamp>, s: S) -> Result<S::Ok, S::Error> {
        match t {
            Some(t) => s.collect_str(t),
            None => s.serialize_none(),
        }
    }

    pub fn deserialize<'de, D: Deserializer<'de>>(d: D) -> Result<Option<Timestamp>, D::Error> {
        let text = Option::<String>::deserialize(d)?;
        text.map(|t| t.parse().map_err(D::Error::custom)).transpose()
    }
}

/// A day as its first instant in UTC. Any instant is read as the day that is written in it.
pub mod day {
    use knackmesh_protocol::time::Day;

    use super::{Deserialize, Deserializer, Serializer};
    use crate::clock::{LocalTime, Zone};

    pub fn serialize<S: Serializer>(day: &Day, s: S) -> Result<S::Ok, S::Error> {
        s.collect_str(&Zone::UTC.start_of(*day))
    }

    pub fn deserialize<'de, D: Deserializer<'de>>(d: D) -> Result<Day, D::Error> {
        LocalTime::deserialize(d).map(LocalTime::day)
    }
}

/// The same, or null.
pub mod optional_day {
    use knackmesh_protocol::time::Day;

    use super::{Deserialize, Deserializer, Serializer};
    use crate::clock::{LocalTime, Zone};

    pub fn serialize<S: Serializer>(day: &Option<Day>, s: S) -> Result<S::Ok, S::Error> {
        super::optional::serialize(&day.map(|day| Zone::UTC.start_of(day)), s)
    }

    pub fn deserialize<'de, D: Deserializer<'de>>(d: D) -> Result<Option<Day>, D::Error> {
        Ok(Option::<LocalTime>::deserialize(d)?.map(LocalTime::day))
    }
}
