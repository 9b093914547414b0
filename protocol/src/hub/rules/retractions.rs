//! Withdrawals of restricted series. Their tombstones would tell the network of a member, so only her other hub gets them.
//!
//! Specification: `spec/series.md`, "Withdrawing a restricted series".

use serde::{Deserialize, Serialize};

use super::{Effect, Hub, Result, Work, deposits, tables::Table};
use crate::{
    hub::{HubAddress, series::Tombstones, storage::Storage},
    key::PublicKey,
    limits::{SERIES_MAX_MS, STANDBY_PROBE_MS},
    time::Timestamp,
};

/// Tombstones that a member's other hub has not confirmed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Retraction {
    /// That hub.
    pub to: HubAddress,
    /// What to offer it.
    pub tombstones: Tombstones,
}

fn key(view: &PublicKey) -> Vec<u8> {
    Table::Retraction.key(&[view.as_bytes()])
}

pub(super) fn schedule(storage: &mut dyn Storage, now: Timestamp, retraction: &Retraction) -> Result<()> {
    storage.write(&key(&retraction.tombstones.view()), retraction, Some(now))
}

impl Hub {
    /// Whether tombstones withdraw only what this hub has never announced.
    pub fn is_unannounced(&self, storage: &dyn Storage, tombstones: &Tombstones) -> Result<bool> {
        let view = tombstones.view();
        if let Some(since) = storage.read::<u64>(&self.unannounced(&view))? {
            return Ok(since <= tombstones.ceiling());
        }
        Ok(deposits::load(storage, &view)?.is_some_and(|deposit| deposit.is_restricted))
    }

    /// The retractions to send now. Each is due again until [`Hub::retracted`], or until its leases have ended.
    pub fn due_retractions(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        limit: usize,
    ) -> Result<Vec<Retraction>> {
        let mut due = Vec::new();
        for (key, retraction) in storage.due_rows::<Retraction>(Work::Retractions, now, limit)? {
            if now < retraction.tombstones.kept_until() {
                storage.reschedule(&key, now.plus_ms(STANDBY_PROBE_MS))?;
                due.push(retraction);
            } else {
                storage.remove(&key)?;
            }
        }
        Ok(due)
    }

    /// The other hub has taken a retraction.
    pub fn retracted(&self, storage: &mut dyn Storage, retraction: &Retraction) -> Result<()> {
        let key = key(&retraction.tombstones.view());
        if storage.read::<Retraction>(&key)?.as_ref() == Some(retraction) {
            storage.remove(&key)?;
        }
        Ok(())
    }

    /// What the node does about a withdrawal. Call it before the series is deleted.
    pub(super) fn withdrawal(
        &self,
        storage: &dyn Storage,
        tombstones: Tombstones,
        is_member: bool,
    ) -> Result<Effect> {
        Ok(match self.is_unannounced(storage, &tombstones)? {
            true => Effect::Retract(tombstones),
            false => Effect::Withdraw { tombstones, is_member },
        })
    }

    /// A view's series are restricted from this sequence on. That is remembered beyond the mailbox, since she repeats a
    /// withdrawal until all her hubs have confirmed it.
    pub(super) fn note_unannounced(
        &self,
        storage: &mut dyn Storage,
        view: &PublicKey,
        sequence: u64,
        expires: Timestamp,
    ) -> Result<()> {
        let mark = self.unannounced(view);
        let since = storage.read::<u64>(&mark)?.unwrap_or(sequence);
        storage.write(&mark, &since, Some(expires.plus_ms(SERIES_MAX_MS)))
    }

    pub(super) fn note_announced(&self, storage: &mut dyn Storage, view: &PublicKey) -> Result<()> {
        storage.remove(&self.unannounced(view)).map(drop)
    }

    fn unannounced(&self, view: &PublicKey) -> Vec<u8> {
        self.mark("unannounced", &[view.as_bytes()])
    }
}
