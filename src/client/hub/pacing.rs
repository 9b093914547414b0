//! Waiting for as long as a busy server asks in `Retry-After`.

use std::time::Duration;

use knackmesh_protocol::{
    limits::{HUB_RETRY_AFTER_MAX_MS, HUB_RETRY_WAIT_MAX_MS},
    time::Timestamp,
};

/// How long one request waits in all.
pub(crate) const PATIENCE: Duration = Duration::from_millis(HUB_RETRY_WAIT_MAX_MS);

/// Up to a quarter more, so that a server's clients do not all return at once.
pub(crate) fn jittered(time: Duration) -> Duration {
    time + time * (crate::system::random::u32().unwrap_or(0) % 256) / 1024
}

/// The time that a `Retry-After` names, in seconds or as a date: at least a second, and within its bound.
pub fn retry_after(value: &str, now: Timestamp) -> Option<Duration> {
    let asked = crate::fetch::asked_wait(value, now)?;
    Some(asked.clamp(Duration::from_secs(1), Duration::from_millis(HUB_RETRY_AFTER_MAX_MS)))
}
