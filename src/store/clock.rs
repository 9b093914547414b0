//! Where the record of a home's clock is kept. The rule is [`ClockRecord`].
//!
//! A hub has it in its table, and shares a copy in a file with its workspaces. Any other home has its own.

use std::sync::atomic::Ordering;

use knackmesh_host::{
    clock::{follow, now, shown},
    system::is_browser,
};
use knackmesh_protocol::{
    hub::rules::{ClockRecord, TrustedTime, clock_record},
    limits::HOME_CLOCK_JUMP_MS,
    peer::ClockDifference,
    wire,
};
use tracing::{debug, warn};

use crate::{
    Store, StoreError,
    home::{Home, HomeError, private_dir, write_new},
    records,
};

impl Store {
    #[doc(hidden)]
    pub fn trusted_time(&self, home: &Home) -> Result<TrustedTime, StoreError> {
        Ok(self.trust(match self.hub_clock(home)? {
            Some(record) => record.at(shown()),
            None => own_clock(self.get(records::CLOCK)?),
        }))
    }

    /// Whether a hub decides on this home's time.
    #[doc(hidden)]
    pub fn has_hub_clock(&self, home: &Home) -> Result<bool, StoreError> {
        Ok(self.hub_clock(home)?.is_some())
    }

    /// Commits a step of the clock, so that the trusted time goes on from it. A hub does that for itself and its workspaces.
    #[doc(hidden)]
    pub fn watch_clock(&mut self, home: &Home) -> Result<TrustedTime, StoreError> {
        if let Some(record) = self.hub_clock(home)? {
            return Ok(self.trust(record.at(shown())));
        }
        let before = self.get(records::CLOCK)?;
        let record = own_clock(before);
        if let Some(before) = before.filter(|before| record.supersedes(*before)) {
            let is_far = |one: ClockRecord| one.jump().is_some_and(|jump| jump.ahead_ms > HOME_CLOCK_JUMP_MS);
            if is_far(record) && !is_far(before) {
                warn!(
                    "the clock has jumped, so nothing is deleted by it; if it is right, run `knack node confirm-clock`"
                );
            }
            // The earlier record gives the same time or an earlier one.
            if let Err(error) = self.set_muted(records::CLOCK, &record).and_then(|()| self.flush()) {
                debug!(%error, "the time was not recorded");
                self.undo();
            }
        }
        Ok(self.trust(record))
    }

    /// Notes the time in the home's own record. A phone has none: no neighbour or command could end its doubt.
    #[doc(hidden)]
    pub fn record_clock(&self) -> Result<(), StoreError> {
        if is_browser() {
            return Ok(());
        }
        self.set_muted(records::CLOCK, &own_clock(self.get(records::CLOCK)?))
    }

    /// Lets others confirm or dispute a step in the home's own record. They must have named their time after it.
    #[doc(hidden)]
    pub fn compare_clock(&self, others: ClockDifference) -> Result<(), StoreError> {
        let Some(before) = self.get(records::CLOCK)? else { return Ok(()) };
        let record = own_clock(Some(before)).compared(others);
        if record.agrees_with(before) { Ok(()) } else { self.put(records::CLOCK, &record) }
    }

    /// Ends the doubt of the home's own record.
    #[doc(hidden)]
    pub fn confirm_clock(&self) -> Result<(), StoreError> {
        self.put(records::CLOCK, &ClockRecord::trusting(shown()))
    }

    /// Gives a hub's record to this process and to its workspaces. If that fails, the earlier one makes them distrust the clock.
    #[doc(hidden)]
    pub fn share_clock(&self, home: &Home) -> Result<(), StoreError> {
        let Some(record) = self.hub_clock(home)? else { return Ok(()) };
        follow(record);
        if home.shared_clock() == Some(record) {
            return Ok(());
        }
        private_dir(&home.cache())
            .and_then(|()| write_new(&home.clock_file(), &wire::encode(&record)))
            .map_err(|error| match error {
                HomeError::Io(path, error) => StoreError::of_file(&path, &error),
                other => StoreError::Refused(other.to_string()),
            })
    }

    fn trust(&self, record: ClockRecord) -> TrustedTime {
        let time = record.trusted(now());
        self.database.clock_ahead_ms.store(time.ahead_ms(), Ordering::Relaxed);
        time
    }

    fn hub_clock(&self, home: &Home) -> Result<Option<ClockRecord>, StoreError> {
        if is_browser() {
            return Ok(None);
        }
        if home.host().is_some() {
            return Ok(home.shared_clock());
        }
        let record =
            clock_record(&self.mailboxes()).map_err(|error| StoreError::Refused(error.to_string()))?;
        Ok(record.filter(|_| home.dir().join("hub.toml").exists()))
    }
}

/// The trusted time of a home whose store is not open yet.
#[cfg(not(target_os = "wasi"))]
pub(crate) fn time_before_opening(home: &Home) -> TrustedTime {
    home.shared_clock().map_or(ClockRecord::trusting(shown()), |one| one.at(shown())).trusted(now())
}

fn own_clock(before: Option<ClockRecord>) -> ClockRecord {
    before.map_or(ClockRecord::trusting(shown()), |one| one.patiently_at(shown()))
}
