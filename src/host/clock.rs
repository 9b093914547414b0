//! The system clock.

use std::time::{SystemTime, UNIX_EPOCH};

use knackmesh_protocol::{terms::Availability, time::Timestamp};

/// The time, from the system's clock; before 1970 it is 1970.
pub fn now() -> Timestamp {
    let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    Timestamp::from_unix_ms(u64::try_from(since.as_millis()).unwrap_or(u64::MAX))
}

/// The day, in UTC.
pub fn today() -> Availability {
    Availability::from_now(now())
}
