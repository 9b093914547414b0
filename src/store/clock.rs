//! Where the record of a home's clock is kept. The rule is [`ClockRecord`].
//!
//! A hub has it in its table, and shares a copy in a file with its workspaces. Any other home has its own.

use std::{fs, path::PathBuf, sync::atomic::Ordering};

use knackmesh_host::{clock::now, system::is_browser};
use knackmesh_protocol::{
    hub::rules::{ClockRecord, TrustedTime, clock_record},
    limits::{HOME_CLOCK_JUMP_MS, HUB_CLOCK_JUMP_MS},
    wire,
};
use tracing::warn;

use crate::{
    Store, StoreError,
    home::{Home, HomeError, private_dir, write_new},
    records,
};

impl Store {
    #[doc(hidden)]
    pub fn trusted_time(&self, home: &Home) -> Result<TrustedTime, StoreError> {
        let record = match self.hub_clock(home)? {
            Some(record) => record.at(now(), HUB_CLOCK_JUMP_MS),
            None => own_clock(self.get(records::CLOCK)?),
        };
        self.database.clock_ahead_ms.store(record.trusted().ahead_ms(), Ordering::Relaxed);
        Ok(record.trusted())
    }

    /// Whether a hub decides on this home's time.
    #[doc(hidden)]
    pub fn has_hub_clock(&self, home: &Home) -> Result<bool, StoreError> {
        Ok(self.hub_clock(home)?.is_some())
    }

    /// Commits a step of the clock, so that the trusted time goes on from it. A hub does that for itself and its workspaces.
    #[doc(hidden)]
    pub fn watch_clock(&self, home: &Home) -> Result<TrustedTime, StoreError> {
        if let Some(before) = self.get(records::CLOCK)?
            && !before.agrees_with(own_clock(Some(before)))
            && !self.has_hub_clock(home)?
        {
            if before.jump().is_none() && own_clock(Some(before)).jump().is_some() {
                warn!(
                    "the clock has jumped, so nothing is deleted by it; if it is right, run `knack node confirm-clock`"
                );
            }
            self.record_clock()?;
            self.flush()?;
        }
        self.trusted_time(home)
    }

    /// Notes the time in the home's own record. A phone has none: no neighbour or command could end its doubt.
    #[doc(hidden)]
    pub fn record_clock(&self) -> Result<(), StoreError> {
        if is_browser() {
            return Ok(());
        }
        self.set_muted(records::CLOCK, &own_clock(self.get(records::CLOCK)?))
    }

    /// Ends the doubt of the home's own record.
    #[doc(hidden)]
    pub fn confirm_clock(&self) -> Result<(), StoreError> {
        self.put(records::CLOCK, &ClockRecord::trusting(now()))
    }

    /// Gives a hub's workspaces its record. If that fails, the earlier one makes them distrust the clock.
    #[doc(hidden)]
    pub fn share_clock(&self, home: &Home) -> Result<(), StoreError> {
        let Some(record) = self.own_hub_clock(home)?.filter(|one| shared_clock(home) != Some(*one)) else {
            return Ok(());
        };
        private_dir(&home.cache())
            .and_then(|()| write_new(&shared_file(home), &wire::encode(&record)))
            .map_err(|error| match error {
                HomeError::Io(path, error) => StoreError::of_file(&path, &error),
                other => StoreError::Refused(other.to_string()),
            })
    }

    fn hub_clock(&self, home: &Home) -> Result<Option<ClockRecord>, StoreError> {
        home.host().map_or_else(|| self.own_hub_clock(home), |hub| Ok(shared_clock(&hub)))
    }

    fn own_hub_clock(&self, home: &Home) -> Result<Option<ClockRecord>, StoreError> {
        if is_browser() {
            return Ok(None);
        }
        let record =
            clock_record(&self.mailboxes()).map_err(|error| StoreError::Refused(error.to_string()))?;
        Ok(record.filter(|_| home.dir().join("hub.toml").exists()))
    }
}

/// The trusted time of a home whose store is not open yet.
#[cfg(not(target_os = "wasi"))]
pub(crate) fn time_before_opening(home: &Home) -> TrustedTime {
    shared_clock(home).map_or(ClockRecord::trusting(now()), |one| one.at(now(), HUB_CLOCK_JUMP_MS)).trusted()
}

fn own_clock(before: Option<ClockRecord>) -> ClockRecord {
    before.map_or(ClockRecord::trusting(now()), |one| one.at(now(), HOME_CLOCK_JUMP_MS))
}

/// A hub writes it anew when it is missing or damaged, before its workspaces start.
fn shared_clock(hub: &Home) -> Option<ClockRecord> {
    wire::decode_kept(&fs::read(shared_file(hub)).ok()?).ok()
}

fn shared_file(hub: &Home) -> PathBuf {
    hub.cache().join("clock")
}
