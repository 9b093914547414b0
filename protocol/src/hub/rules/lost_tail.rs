//! Going on after a restore from the journal, whose last seconds may be lost although clients saw them.
//!
//! Specification: `spec/hub.md`, "Restoring".

use super::{Hub, Result, tables::Table, vaults};
use crate::{hub::storage::Storage, limits::LOST_TAIL_NUMBERS_MAX, time::Timestamp};

/// The counters of messages, cases, decisions and the moderation log. That of postings follows the clock.
const COUNTERS: [&str; 4] = ["number", "cases", "decisions", "log"];

impl Hub {
    /// Advances the counters and the directory's time, and lets devices upload newer vaults.
    #[doc(hidden)]
    pub fn skip_lost_tail(&self, storage: &mut dyn Storage, now: Timestamp) -> Result<()> {
        for counter in COUNTERS {
            let key = Table::State.key(&[counter.as_bytes()]);
            let number = storage.read::<u64>(&key)?.unwrap_or(0);
            storage.write(&key, &(number + LOST_TAIL_NUMBERS_MAX), None)?;
        }
        if let Some(signed) = self.directory(storage, &self.node.public())? {
            let mut directory = signed.body().clone();
            directory.issued = now.max(directory.issued.plus_ms(1));
            self.sign_directory(storage, directory)?;
        }
        vaults::mark_lost_tail(storage, now)
    }
}
