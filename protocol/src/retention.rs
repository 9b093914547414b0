//! How long an employer keeps an application, and the letters that extend it.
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

/// A step towards keeping an application until a later day.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    /// The employer asks.
    Requested,
    /// The candidate agrees.
    Agreed,
}

impl Step {
    /// The words before and after the day.
    const fn words(self) -> (&'static str, char) {
        match self {
            Step::Requested => ("May we keep your application until ", '?'),
            Step::Agreed => ("I agree that you keep my application until ", '.'),
        }
    }

    /// The text of a letter that takes this step.
    pub fn write(self, until: Availability) -> String {
        let (before, after) = self.words();
        format!("{before}{until}{after}")
    }

    /// The day, if a letter with this text and time takes this step.
    pub fn read(self, text: &str, written: Timestamp) -> Option<Availability> {
        let (before, after) = self.words();
        let until = text.strip_prefix(before)?.strip_suffix(after)?.parse().ok()?;
        (self.write(until) == text && until <= latest_day(written)).then_some(until)
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    const NOW: Timestamp = Timestamp::from_unix_ms(1_800_000_000_000);

    #[test]
    fn retention_covers_the_open_days_and_the_period_up_to_a_year() {
        let of = |(open, keep_days)| days(NOW, NOW.plus_ms(open * DAY_MS - 1), keep_days);
        assert_eq!([(70, 180), (1, 30), (70, 365)].map(of), [250, 31, 365]);
    }

    proptest! {
        #[test]
        fn an_agreement_is_exact_and_at_most_a_year_ahead(ahead in 0..730_u64, at in 0..55_usize, noise in "[ -~\n]{1,4}") {
            let until = Availability::from_now(NOW.plus_ms(ahead * DAY_MS));
            let mut text = Step::Agreed.write(until);
            prop_assert_eq!(Step::Agreed.read(&text, NOW), (ahead <= 365).then_some(until));
            prop_assert_eq!(Step::Agreed.read(&Step::Requested.write(until), NOW), None);
            text.insert_str(at.min(text.len()), &noise);
            prop_assert_eq!(Step::Agreed.read(&text, NOW), None);
        }
    }
}
