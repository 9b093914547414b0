//! How long an employer keeps a candidate's data.
//!
//! Both parties compute one deletion date from signed values. No time zone and no later event moves it, but her
//! agreement or her erasure request.
//!
//! Specification: `spec/letter.md`, "Retention".

use crate::{
    limits::RETENTION_DAYS_MAX,
    time::{Day, Timestamp},
};

const DAY_MS: u64 = 24 * 3600 * 1000;
/// The time (UTC) at which a day ends in the first zone, UTC+14.
const FIRST_MIDNIGHT_MS: u64 = 10 * 3600 * 1000;

/// When data that was given at `start` for `days` is erased. Its [`day`] has ended in no zone by then.
pub fn end(start: Timestamp, days: u32) -> Timestamp {
    let end = start.plus_ms(u64::from(days) * DAY_MS);
    end.min(end_on(day(end)))
}

/// When data with this deletion date is erased at the latest.
pub fn end_on(day: Day) -> Timestamp {
    Timestamp::from_unix_ms(u64::from(day.days()) * DAY_MS + FIRST_MIDNIGHT_MS)
}

/// The deletion date of data that is erased at `end`, for readers in every zone.
pub fn day(end: Timestamp) -> Day {
    Day::in_utc(end.minus_ms(1))
}

/// The retention period of a job that is open from `now` until `closes`, and whose employer keeps applications for
/// `keep_days` after that. Up to the bound, it leads to the same deletion date whenever `now` is.
pub fn days(now: Timestamp, closes: Timestamp, keep_days: u32) -> u32 {
    let open = Day::in_utc(closes).days().saturating_sub(day(now).days());
    open.saturating_add(keep_days).min(RETENTION_DAYS_MAX)
}

/// The last day that a letter which is written at this time can name.
pub fn latest_day(written: Timestamp) -> Day {
    Day::in_utc(written.plus_ms(u64::from(RETENTION_DAYS_MAX) * DAY_MS))
}

#[cfg(test)]
mod tests {
    use super::*;

    const HOUR_MS: u64 = 3600 * 1000;
    /// 2027-01-15, 08:00 UTC.
    const NOW: Timestamp = Timestamp::from_unix_ms(1_800_000_000_000);

    #[test]
    fn retention_covers_the_open_days_and_the_period_up_to_a_year() {
        let of = |(open, keep_days)| days(NOW, NOW.plus_ms(open * DAY_MS - 1), keep_days);
        assert_eq!([(70, 180), (1, 30), (70, 365)].map(of), [250, 31, 365]);
    }

    #[test]
    fn all_who_apply_to_a_job_get_one_date_which_has_ended_nowhere_at_the_erasure() {
        let closes = NOW.plus_ms(23 * DAY_MS + 16 * HOUR_MS);
        for applied in (0..23 * 24).map(|hours| NOW.plus_ms(hours * HOUR_MS)) {
            let days = days(applied, closes, 180);
            let end = end(applied, days);
            assert_eq!(day(end).to_string(), "2027-08-07");
            assert_eq!(day(end.plus_ms(14 * HOUR_MS)), day(end));
            assert!(end <= applied.plus_ms(u64::from(days) * DAY_MS));
        }
    }
}
