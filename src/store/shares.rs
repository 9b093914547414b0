//! Shares: the signed documents that this home shows behind links.

use knackmesh_protocol::{
    hub::rules::TrustedTime,
    id::{Id, NodeId},
    share::ControlKey,
    time::Timestamp,
    wire,
};
use rusqlite::{Params, params};
use serde::{Deserialize, Serialize};

use super::{Store, StoreError, database::Database, decode, integer};

/// `hub` is empty unless a hub serves the share.
pub(super) const TABLES: &str = "
    create table shares (
        id blob not null unique, hub text not null, is_due integer not null, is_ended integer not null,
        until integer not null, is_portfolio integer not null, value blob not null
    ) strict;
    create index shares_hub on shares (hub, id);
    create index shares_due on shares (hub) where is_due;
    create index shares_portfolio on shares (until) where is_portfolio;";

pub(super) const INDEXES: &str =
    "create index shares_check_links on shares (until) where not is_portfolio and not is_ended;";

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ShareRecord {
    pub control: ControlKey,
    /// The origin of the site that shows it; `None` for a portfolio that is only a file.
    pub site: Option<String>,
    /// The hub whose site that is, unless it is this home's own.
    pub hub: Option<NodeId>,
    /// The signed document; `None` once the share is ended.
    pub text: Option<String>,
    /// What stays of an ended certificate: its status entries, which name nobody.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub status: Option<String>,
    /// The address that whoever opens its personal link has to prove.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub recipient: Option<String>,
    pub created: Timestamp,
    pub until: Timestamp,
    /// The titles in a portfolio; `None` for a certificate.
    pub portfolio: Option<Vec<String>>,
    /// Set once its first document was replaced.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub replaced: Option<Replaced>,
    /// The share that took its place when it was ended.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub successor: Option<Id>,
    /// Whether a hub's operator has ended it, or one whose place it took.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_barred: bool,
    /// Whether the hub has yet to learn of the share, or of its end.
    #[serde(skip)]
    pub is_due: bool,
}

/// Whose check link a share is, and how often its document was replaced.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Replaced {
    pub pickup: u64,
    pub times: u32,
}

impl ShareRecord {
    pub fn id(&self) -> Id {
        self.control.key().id()
    }
}

pub struct Shares<'s>(&'s Database);

impl Store {
    #[doc(hidden)]
    pub fn shares(&self) -> Shares<'_> {
        Shares(&self.database)
    }
}

impl Shares<'_> {
    pub fn put(&self, record: &ShareRecord) -> Result<(), StoreError> {
        let sql = "insert or replace into shares values (?1, ?2, ?3, ?4, ?5, ?6, seal(?7))";
        let hub = record.hub.as_ref().map(NodeId::to_string).unwrap_or_default();
        let (id, until, value) = (record.id().0, integer(record.until.unix_ms()), wire::encode(record));
        let row =
            params![id, hub, record.is_due, record.text.is_none(), until, record.portfolio.is_some(), value];
        self.0.execute(sql, row)
    }

    pub fn get(&self, id: Id) -> Result<Option<ShareRecord>, StoreError> {
        Ok(self.select("id = ?1", [id.0])?.pop())
    }

    /// Those that have neither expired nor ended at their site, oldest first.
    pub fn portfolios(&self, now: Timestamp) -> Result<Vec<ShareRecord>, StoreError> {
        let condition = "is_portfolio and until > ?1 and (is_due or not is_ended)";
        let mut all = self.select(condition, [integer(now.unix_ms())])?;
        all.sort_by_key(|record| record.created);
        Ok(all)
    }

    /// The working links of certificates that end first.
    pub fn check_links_after(&self, now: Timestamp, most: usize) -> Result<Vec<ShareRecord>, StoreError> {
        let condition = "not is_portfolio and not is_ended and until > ?1 order by until limit ?2";
        self.select(condition, [integer(now.unix_ms()), integer(most as u64)])
    }

    /// Deletes the portfolios that have expired.
    pub fn expire(&self, time: TrustedTime) -> Result<(), StoreError> {
        let sql = "delete from shares where is_portfolio and until <= ?1";
        self.0.execute(sql, [integer(time.get().unix_ms())])
    }

    pub fn of_hub(&self, hub: &NodeId) -> Result<Vec<ShareRecord>, StoreError> {
        self.select("hub = ?1", [hub.to_string()])
    }

    /// Some of those that a hub has yet to learn of. Endings come first.
    pub fn due(&self, hub: &NodeId, most: usize) -> Result<Vec<ShareRecord>, StoreError> {
        let bound = params![hub.to_string(), integer(most as u64)];
        let ended = self.select("hub = ?1 and is_due and is_ended limit ?2", bound)?;
        if ended.is_empty() { self.select("hub = ?1 and is_due limit ?2", bound) } else { Ok(ended) }
    }

    /// The unexpired shares at a hub whose ids are above `after` and at most `last`, and whether each is ended.
    pub fn at_hub(
        &self,
        hub: &NodeId,
        (after, last): (Option<Id>, Id),
        now: Timestamp,
    ) -> Result<Vec<(Id, bool)>, StoreError> {
        let sql = "select id, is_ended from shares where hub = ?1 and id > ?2 and id <= ?3 and until > ?4";
        let after = after.map(|id| id.0.to_vec()).unwrap_or_default();
        let bound = params![hub.to_string(), after, last.0, integer(now.unix_ms())];
        self.0.rows(sql, bound, |row| Ok((Id(row.get(0)?), row.get(1)?)))
    }

    /// Changes nothing if the share was ended meanwhile.
    pub fn set_due(&self, id: Id, is_ended: bool, is_due: bool) -> Result<(), StoreError> {
        let sql = "update shares set is_due = ?3 where id = ?1 and is_ended = ?2";
        self.0.execute(sql, params![id.0, is_ended, is_due])
    }

    fn select(&self, condition: &str, bound: impl Params) -> Result<Vec<ShareRecord>, StoreError> {
        let sql = format!("select is_due, unseal(value) from shares where {condition}");
        let rows: Vec<(bool, Vec<u8>)> = self.0.rows(&sql, bound, |row| row.try_into())?;
        rows.into_iter()
            .map(|(is_due, value)| Ok(ShareRecord { is_due, ..decode(&value, "shares")? }))
            .collect()
    }
}
