//! Going on after a restore from the journal.
//!
//! The journal's last seconds may be lost although others saw them, so no number or key of theirs may be given out again.
//! The sequences of summaries and postings follow the clock, and need nothing here.

use knackmesh_protocol::{
    hub::{
        HubAddress,
        rules::{Hub, Settings},
    },
    id::NodeId,
    limits::LOST_TAIL_NUMBERS_MAX,
    time::Timestamp,
};
use rusqlite::params;
use serde::{Deserialize, Serialize};

use super::{
    OwnLog, Store, StoreError,
    database::Database,
    integer, natural,
    records::{LOST_TAIL, UPLOADED_LISTS, skip_given_keys},
};
use crate::home::Home;

/// The tables with `autoincrement` whose numbers appear in links and in the API.
const NUMBERED: [&str; 2] = ["inquiries", "saved_jobs"];

/// The restores of a home from the journal.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub struct LostTail {
    pub count: u32,
    /// The time of the last one.
    pub at: Timestamp,
    /// New pickups get greater numbers.
    last_pickup: u64,
}

impl Database {
    fn lost_tail(&self) -> Result<LostTail, StoreError> {
        Ok(self.setting(LOST_TAIL)?.unwrap_or_default())
    }

    /// The greatest number that a pickup may have had.
    pub(super) fn last_pickup(&self) -> Result<u64, StoreError> {
        let stored = natural(self.scalar("select coalesce(max(number), 0) from pickups", [])?);
        Ok(stored.max(self.lost_tail()?.last_pickup))
    }
}

#[doc(hidden)]
impl Store {
    pub fn lost_tail(&self) -> Result<LostTail, StoreError> {
        self.database.lost_tail()
    }

    /// Advances past whatever the home may have given out after its last segment. `series` is random. The caller flushes.
    pub fn skip_lost_tail(&self, home: &Home, now: Timestamp, series: u64) -> Result<(), StoreError> {
        let last_pickup = self.database.last_pickup()? + LOST_TAIL_NUMBERS_MAX;
        self.database
            .set(LOST_TAIL, &LostTail { count: self.lost_tail()?.count + 1, at: now, last_pickup })?;
        for table in NUMBERED {
            let begin = "insert into sqlite_sequence (name, seq) select ?1, 0
                where not exists (select 1 from sqlite_sequence where name = ?1)";
            self.database.execute(begin, [table])?;
            let skip = "update sqlite_sequence set seq = seq + ?2 where name = ?1";
            self.database.execute(skip, params![table, integer(LOST_TAIL_NUMBERS_MAX)])?;
        }
        self.issued.begin_series(series)?;
        // The lists are signed and uploaded again, which also refills the hub's cache for its workspaces.
        self.remove_between(UPLOADED_LISTS, "", "~")?;
        skip_given_keys(self, now)?;
        // The witnesses must say again that they know of no later checkpoint.
        if let Some(own) = self.log.own()? {
            self.log.set_own(&OwnLog { heard: None, ..own })?;
        }
        if !home.dir().join("hub.toml").exists() {
            return Ok(());
        }
        let key = home.keys().map_err(|error| StoreError::Refused(error.to_string()))?.node;
        let settings = Settings::new(HubAddress::of(NodeId::of(&key.public())));
        let mut table = self.mailboxes();
        Hub::new(key, settings).skip_lost_tail(&mut table, now).map_err(|_| StoreError::Entry("hub_rows"))?;
        table.commit()
    }
}
