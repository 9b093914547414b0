//! The weekly counts of job postings, as rows of `settings`: one for each week, and one for each counted posting's tag.

use knackmesh_protocol::wire;
use rusqlite::params;
use serde::{Serialize, de::DeserializeOwned};

use super::{
    Store, StoreError,
    database::Database,
    records::{self, Prefix},
};

/// Where postings came from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    Network,
    Files,
    /// The jobs that the home lists as a hub.
    Hub,
}

/// The counts of one origin. Weeks are numbered from 1970.
pub struct WeeklyCounts<'a> {
    database: &'a Database,
    prefix: Prefix,
}

impl Store {
    #[doc(hidden)]
    pub fn weekly_counts(&self, origin: Origin) -> WeeklyCounts<'_> {
        let prefix = match origin {
            Origin::Network => records::NETWORK_TRENDS,
            Origin::Files => records::IMPORTED_TRENDS,
            Origin::Hub => records::HUB_TRENDS,
        };
        WeeklyCounts { database: &self.database, prefix }
    }
}

impl WeeklyCounts<'_> {
    /// The weeks that have counts, in order.
    pub fn weeks(&self) -> Result<Vec<u32>, StoreError> {
        let sql = "select cast(substr(name, -6) as integer) from settings where name >= ?1 and name <= ?2 order by name";
        self.database.column(sql, [self.week_name(0), self.week_name(999_999)])
    }

    pub fn week<T: DeserializeOwned + Default>(&self, week: u32) -> Result<T, StoreError> {
        Ok(self.database.decoded(&self.week_name(week))?.unwrap_or_default())
    }

    pub fn set_week(&self, week: u32, counts: &impl Serialize) -> Result<(), StoreError> {
        self.database.put(&self.week_name(week), &wire::encode(counts))
    }

    pub fn has_counted(&self, posting: u64) -> Result<bool, StoreError> {
        Ok(self.database.value(&self.posting_name(posting))?.is_some())
    }

    /// The week with which a tag was last marked.
    pub fn marked_week(&self, tag: u64) -> Result<Option<u32>, StoreError> {
        let value = self.database.value(&self.posting_name(tag))?;
        Ok(value.and_then(|bytes| <[u8; 4]>::try_from(bytes).ok()).map(u32::from_be_bytes))
    }

    pub fn mark_counted(&self, posting: u64, week: u32) -> Result<(), StoreError> {
        self.database.put(&self.posting_name(posting), &week.to_be_bytes())
    }

    /// Deletes the weeks before `end` with their postings' tags. Writes nothing if there is none.
    pub fn delete_before(&self, end: u32) -> Result<(), StoreError> {
        if self.weeks()?.first().is_none_or(|first| *first >= end) {
            return Ok(());
        }
        self.database.write(|c| {
            let weeks = [self.week_name(0), self.week_name(end.min(999_999))];
            c.execute("delete from settings where name >= ?1 and name < ?2", weeks)?;
            let tags = params![self.posting_name(0), self.posting_name(u64::MAX), &end.to_be_bytes()[..]];
            c.execute("delete from settings where name >= ?1 and name <= ?2 and unseal(value) < ?3", tags)
                .map(drop)
        })
    }

    fn week_name(&self, week: u32) -> String {
        format!("{}week/{week:06}", self.prefix.name())
    }

    fn posting_name(&self, posting: u64) -> String {
        format!("{}seen/{posting:016x}", self.prefix.name())
    }
}
