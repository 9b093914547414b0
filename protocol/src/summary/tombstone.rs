//! The tombstone, which withdraws a view's summaries.
//!
//! Specification: `spec/summary.md`, "Withdrawal".

use serde::{Deserialize, Serialize};

use super::{Summary, SummaryError, is_current};
use crate::{
    key::PublicKey,
    limits::{LEASE_MAX_MS, TOMBSTONE_GRACE_MS},
    signed::Statement,
    time::Timestamp,
};

/// Withdraws every summary of a view up to a sequence.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "TombstoneDraft", deny_unknown_fields)]
pub struct Tombstone {
    view: PublicKey,
    ceiling: u64,
    issued: Timestamp,
    until: Timestamp,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct TombstoneDraft {
    view: PublicKey,
    ceiling: u64,
    issued: Timestamp,
    until: Timestamp,
}

impl TryFrom<TombstoneDraft> for Tombstone {
    type Error = SummaryError;

    fn try_from(d: TombstoneDraft) -> Result<Self, SummaryError> {
        if d.until.since_ms(d.issued) > LEASE_MAX_MS {
            return Err(SummaryError::Lease);
        }
        Ok(Tombstone { view: d.view, ceiling: d.ceiling, issued: d.issued, until: d.until })
    }
}

impl Tombstone {
    /// Withdraws `summary` and everything before it. `until` is the greatest expiry that the view ever signed.
    pub fn new(summary: &Summary, until: Timestamp, now: Timestamp) -> Self {
        Tombstone::up_to(summary.view, summary.sequence, until.max(summary.expires), now)
    }

    /// Withdraws whatever the view signed up to a sequence, known here or not. `until` is the greatest expiry that the view may have signed.
    pub fn up_to(view: PublicKey, ceiling: u64, until: Timestamp, now: Timestamp) -> Self {
        Tombstone { view, ceiling, issued: now, until: until.min(now.plus_ms(LEASE_MAX_MS)) }
    }

    /// The view withdrawn.
    pub fn view(&self) -> PublicKey {
        self.view
    }

    /// Summaries of the view up to this sequence are withdrawn.
    pub fn ceiling(&self) -> u64 {
        self.ceiling
    }

    /// When it was signed.
    pub fn issued(&self) -> Timestamp {
        self.issued
    }

    /// Until when it must be kept: the greatest signed expiry and a grace for slow clocks.
    pub fn kept_until(&self) -> Timestamp {
        self.until.plus_ms(TOMBSTONE_GRACE_MS)
    }

    /// Whether it still matters at `now` and was not issued too far ahead of it.
    pub fn is_current(&self, now: Timestamp) -> bool {
        is_current(self.issued, self.kept_until(), now)
    }
}

impl Statement for Tombstone {
    const DOMAIN: &'static str = "tombstone";
    const BYTES_MAX: usize = 256;

    fn signer(&self) -> PublicKey {
        self.view
    }
}
