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
pub(crate) fn retry_after(value: &str, now: Timestamp) -> Option<Duration> {
    let asked = crate::fetch::asked_wait(value, now)?;
    Some(asked.clamp(Duration::from_secs(1), Duration::from_millis(HUB_RETRY_AFTER_MAX_MS)))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use proptest::prelude::*;

    use super::*;

    #[test]
    fn seconds_and_dates_are_read() {
        let now: Timestamp = "2026-11-23T17:00:00Z".parse().unwrap();
        let seconds = |value| retry_after(value, now).map(|time| time.as_secs());
        assert_eq!(["30", " 0", "99999999999999999999999"].map(seconds), [Some(30), Some(1), Some(600)]);
        assert_eq!(seconds("Mon, 23 Nov 2026 17:02:00 GMT"), Some(120));
        assert_eq!(seconds("Sun, 22 Nov 2026 17:02:00 GMT"), Some(1));
        assert_eq!(["", "-1", "soon"].map(seconds), [None; 3]);
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn no_value_pauses_beyond_the_bound(value in "[0-9]{0,30}|Mon, 23 Nov [0-9]{4} [0-9:]{8} GMT|.{0,20}") {
            let time = retry_after(&value, Timestamp::EPOCH).unwrap_or_default();
            prop_assert!(time <= Duration::from_millis(HUB_RETRY_AFTER_MAX_MS));
        }
    }
}
