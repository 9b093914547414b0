//! Exponential backoff: the pause before every retry, in the node and in the client.

use std::time::Duration;

/// Pauses that grow from a first to a longest.
#[derive(Clone, Copy, Debug)]
pub struct Backoff {
    first: Duration,
    longest: Duration,
    percent: u32,
}

impl Backoff {
    /// Each pause is twice the one before.
    pub const fn new(first: Duration, longest: Duration) -> Self {
        Backoff { first, longest, percent: 200 }
    }

    pub const fn seconds(first: u64, longest: u64) -> Self {
        Backoff::new(Duration::from_secs(first), Duration::from_secs(longest))
    }

    /// Each pause is so many percent of the one before. With 110 it is about a tenth of the time waited so far.
    pub const fn with_percent(self, percent: u32) -> Self {
        Backoff { percent, ..self }
    }

    /// The pause that follows `earlier` others.
    pub fn pause(self, earlier: u32) -> Duration {
        let mut pause = self.first;
        for _ in 0..earlier {
            if pause >= self.longest {
                break;
            }
            pause = pause.saturating_mul(self.percent) / 100;
        }
        pause.min(self.longest)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pauses_grow_up_to_the_longest() {
        let pauses =
            |backoff: Backoff| [0, 1, 2, 7, u32::MAX].map(|earlier| backoff.pause(earlier).as_secs());
        assert_eq!(pauses(Backoff::seconds(5, 600)), [5, 10, 20, 600, 600]);
        assert_eq!(pauses(Backoff::seconds(10, 600).with_percent(110)), [10, 11, 12, 19, 600]);
    }
}
