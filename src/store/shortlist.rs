//! People whom the owner considers for work, each until the end of what the owner undertook towards them.

use std::sync::Arc;

use knackmesh_protocol::{key::PublicKey, limits::SHORTLIST_MAX, time::Timestamp, wire};
use rusqlite::params;
use serde::{Deserialize, Serialize};

use super::{Inquiries, StoreError, database::Database, integer, natural};

/// The shortlist.
pub struct Shortlist(pub(super) Arc<Database>);

/// Somebody on it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Listed {
    /// The holder's DID.
    pub holder: String,
    /// The pseudonym under which they were found.
    pub view: PublicKey,
    /// When what they published ends.
    pub published_until: Timestamp,
    /// When they were put on the list.
    pub at: Timestamp,
    /// Until when they stay on it.
    pub until: Timestamp,
    /// For which query or role.
    pub sought: String,
    /// Where they are reached, if they said so.
    pub contact: Option<String>,
    /// What the owner noted.
    pub note: String,
    /// What was found of them, as JSON: the row of the query.
    pub found: String,
    /// The credentials behind that, encoded, unless a conversation keeps them.
    #[serde(default, with = "wire::bytes", skip_serializing_if = "Vec::is_empty")]
    pub grounds: Vec<u8>,
    /// The hub that keeps their profile, if they are a member.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hub: Option<knackmesh_protocol::id::NodeId>,
    /// Whether that profile is for employers only, so that no tombstone ends it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_restricted: bool,
}

impl Shortlist {
    /// Puts somebody on the list, in place of what was there of them.
    ///
    /// # Errors
    /// When the disk refuses, or the list is full.
    pub fn put(&self, listed: &Listed) -> Result<(), StoreError> {
        let sql = "insert into shortlist (holder, until, value) values (?1, ?2, seal(?3))
            on conflict (holder) do update set until = ?2, value = excluded.value";
        let row = params![listed.holder, integer(listed.until.unix_ms()), wire::encode(listed)];
        let count = "select count(*) from shortlist where holder != ?1";
        let others: i64 = self.0.scalar(count, [&listed.holder])?;
        if natural(others) >= SHORTLIST_MAX as u64 {
            return Err(StoreError::ShortlistFull);
        }
        self.0.execute(sql, row)
    }

    /// Whom the entries name that come from a search, and not from a conversation.
    #[doc(hidden)]
    pub fn found_holders(&self) -> Result<Vec<String>, StoreError> {
        self.0.column("select holder from shortlist where inquiry is null", [])
    }

    /// Deletes such an entry, and says whether there was one. It writes nothing otherwise.
    #[doc(hidden)]
    pub fn remove_found(&self, holder: &str) -> Result<bool, StoreError> {
        const ROW: &str = "shortlist where holder = ?1 and inquiry is null";
        let is_listed: bool = self.0.scalar(&format!("select exists (select 1 from {ROW})"), [holder])?;
        if is_listed {
            self.0.execute(&format!("delete from {ROW}"), [holder])?;
        }
        Ok(is_listed)
    }

    /// Makes a holder's entry last as long as the conversation that it comes from.
    #[doc(hidden)]
    pub fn follow(&self, holder: &str, inquiry: u64) -> Result<(), StoreError> {
        self.0
            .execute("update shortlist set inquiry = ?2 where holder = ?1", params![holder, integer(inquiry)])
    }

    /// The conversation that each entry comes from, by the entry's number.
    #[doc(hidden)]
    pub fn followed(&self) -> Result<std::collections::BTreeMap<u64, u64>, StoreError> {
        let sql = "select number, inquiry from shortlist where inquiry is not null";
        let rows = self.0.rows(sql, [], |row| <(i64, i64)>::try_from(row))?;
        Ok(rows.into_iter().map(|(entry, inquiry)| (natural(entry), natural(inquiry))).collect())
    }

    /// Everybody whose time is not over, oldest first, with their numbers.
    ///
    /// # Errors
    /// When an entry is damaged.
    pub fn all(&self, now: Timestamp) -> Result<Vec<(u64, Listed)>, StoreError> {
        let sql = "select number, unseal(value) from shortlist where until > ?1 order by number";
        self.0.numbered("shortlist", sql, [integer(now.unix_ms())])
    }

    /// Takes somebody off the list. False when there was no such number.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn remove(&self, number: u64) -> Result<bool, StoreError> {
        let sql = "delete from shortlist where number = ?1";
        Ok(self.0.write(|c| c.execute(sql, [integer(number)]))? > 0)
    }

    /// Forgets a holder.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn forget(&self, holder: &str) -> Result<(), StoreError> {
        self.0.execute("delete from shortlist where holder = ?1", [holder])
    }

    /// Forgets everybody whose time is over.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn tidy(&self, now: Timestamp) -> Result<(), StoreError> {
        let sql = "delete from shortlist where until <= ?1";
        self.0.execute(sql, [integer(now.unix_ms())])
    }
}

impl Inquiries {
    /// Gives the entry that follows a conversation the present end of its retention period.
    #[doc(hidden)]
    pub fn retime_shortlisted(&self, number: u64) -> Result<(), StoreError> {
        let sql = "select unseal(value) from shortlist where inquiry = ?1";
        if let Some(listed) = self.0.record::<Listed>("shortlist", sql, [integer(number)])?
            && let Some(thread) = self.get(number)?
            && let Some(until) = self.retention_end(number, &thread)?.filter(|end| *end != listed.until)
        {
            // An applicant's consent is not a lease, and lasts as long.
            let published_until =
                if listed.published_until == listed.until { until } else { listed.published_until };
            Shortlist(self.0.clone()).put(&Listed { until, published_until, ..listed })?;
        }
        Ok(())
    }
}
