//! Facts and daily counts that expire. Their keys are keyed hashes, so that they name no member, address or conversation.

use super::{Hub, Result, tables::Table};
use crate::{hub::storage::Storage, time::Timestamp};

pub(super) const DAY_MS: u64 = 86_400_000;

/// What a mark counts for in the hub's quota.
pub(super) const MARK_BYTES: u64 = 128;

/// A count that begins anew at midnight, UTC.
pub(super) struct Allowance {
    key: Vec<u8>,
    max: u64,
    until: Timestamp,
}

impl Hub {
    pub(super) fn mark(&self, purpose: &str, parts: &[&[u8]]) -> Vec<u8> {
        Table::Mark.key(&[&self.keyed(purpose, parts).0[..16]])
    }

    pub(super) fn allowance(&self, now: Timestamp, purpose: &str, parts: &[&[u8]], max: u64) -> Allowance {
        let day = now.unix_ms() / DAY_MS;
        let key = self.mark(purpose, &[&day.to_be_bytes(), &parts.concat()]);
        Allowance { key, max, until: Timestamp::from_unix_ms((day + 1) * DAY_MS) }
    }
}

impl dyn Storage + '_ {
    pub(super) fn remember(&mut self, mark: &[u8], until: Timestamp) -> Result<()> {
        self.write(mark, &0_u64, Some(until))
    }

    /// Whether one is left of each.
    pub(super) fn allows(&self, allowances: &[Allowance]) -> Result<bool> {
        for allowance in allowances {
            if self.read::<u64>(&allowance.key)?.unwrap_or(0) >= allowance.max {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// Makes all of it available again.
    pub(super) fn reset(&mut self, allowance: &Allowance) -> Result<()> {
        self.remove(&allowance.key).map(drop)
    }

    /// Takes one of each, or nothing if one is used up.
    pub(super) fn spend(&mut self, allowances: &[Allowance]) -> Result<bool> {
        if !self.allows(allowances)? {
            return Ok(false);
        }
        for allowance in allowances {
            let used = self.read::<u64>(&allowance.key)?.unwrap_or(0);
            self.write(&allowance.key, &(used + 1), Some(allowance.until))?;
        }
        Ok(true)
    }
}
