//! How long an employer keeps an application.
//!
//! Specification: `spec/letter.md`, "Retention".

use crate::{limits::RETENTION_DAYS_MAX, terms::Availability, time::Timestamp};

const DAY_MS: u64 = 24 * 3600 * 1000;

/// The retention period of a job that is open from `now` until `closes`, and whose employer keeps applications for
/// `keep_days` after that.
pub fn days(now: Timestamp, closes: Timestamp, keep_days: u32) -> u32 {
    let open = u32::try_from(closes.since_ms(now).div_ceil(DAY_MS)).unwrap_or(u32::MAX);
    open.saturating_add(keep_days).min(RETENTION_DAYS_MAX)
}

/// The last day that a letter which is written at this time can name.
pub fn latest_day(written: Timestamp) -> Availability {
    Availability::from_now(written.plus_ms(u64::from(RETENTION_DAYS_MAX) * DAY_MS))
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: Timestamp = Timestamp::from_unix_ms(1_800_000_000_000);

    #[test]
    fn retention_covers_the_open_days_and_the_period_up_to_a_year() {
        let of = |(open, keep_days)| days(NOW, NOW.plus_ms(open * DAY_MS - 1), keep_days);
        assert_eq!([(70, 180), (1, 30), (70, 365)].map(of), [250, 31, 365]);
    }
}
