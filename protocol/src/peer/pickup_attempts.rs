//! The rate limit of collecting, which a class behind one address does not use up.

use super::{
    contact::Contact,
    party::{Party, Rate, Turns},
};
use crate::{
    limits::{BUDGETS_MAX, PICKUP_FAILURES_BURST, PICKUP_FAILURES_EVERY_MS},
    time::Timestamp,
};

const FAILURES: Rate = Rate { burst: PICKUP_FAILURES_BURST, every_ms: PICKUP_FAILURES_EVERY_MS };

/// A budget for each party's attempts that issue nothing. Those that do are bounded by the issuer's pickups.
#[derive(Clone, Debug, Default)]
pub struct PickupAttempts {
    failures: Turns,
}

impl PickupAttempts {
    /// Whether an attempt is looked at. Nothing is charged.
    pub fn admits(&self, from: &Contact, now: Timestamp) -> bool {
        self.failures.has(Party::of(from), 1, FAILURES, now, BUDGETS_MAX)
    }

    /// Charges an attempt that issued nothing: a refusal, or a repeat.
    pub fn charge(&mut self, from: &Contact, now: Timestamp) {
        self.failures.take(Party::of(from), 1, FAILURES, now, BUDGETS_MAX);
    }
}
