//! The outbox of the e-mails that an issuer sends, one for each pickup.

use knackmesh_protocol::{time::Timestamp, wire};
use rusqlite::params;
use serde::{Deserialize, Serialize};

use super::{Store, StoreError, database::Database, integer, natural};

/// `due` is null unless the e-mail is queued.
pub(super) const TABLES: &str = "
    create table mails (pickup integer primary key, due integer, value blob not null) strict;
    create index mails_due on mails (due) where due is not null;";

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MailStage {
    Queued,
    /// Stored before the relay gets the message, so that a crash cannot cause a second one.
    HandedOver,
    Sent,
    Failed,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct MailRecord {
    pub stage: MailStage,
    pub at: Timestamp,
    #[serde(rename = "is_german")]
    pub language: MailLanguage,
    /// Why it failed, or why it waits.
    pub problem: Option<String>,
}

/// English and German keep the form that earlier releases read and write.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(untagged)]
pub enum MailLanguage {
    IsGerman(bool),
    Tag(String),
}

impl MailLanguage {
    pub fn of_tag(tag: &str) -> Self {
        if matches!(tag, "en" | "de") { Self::IsGerman(tag == "de") } else { Self::Tag(tag.to_owned()) }
    }

    pub fn tag(&self) -> &str {
        match self {
            Self::IsGerman(true) => "de",
            Self::IsGerman(false) => "en",
            Self::Tag(tag) => tag,
        }
    }
}

pub struct Mails<'s>(&'s Database);

impl Store {
    #[doc(hidden)]
    pub fn mails(&self) -> Mails<'_> {
        Mails(&self.database)
    }
}

impl Mails<'_> {
    pub fn get(&self, pickup: u64) -> Result<Option<MailRecord>, StoreError> {
        let sql = "select unseal(value) from mails where pickup = ?1";
        self.0.record("mails", sql, [integer(pickup)])
    }

    /// A queued one is due at its `at`.
    pub fn put(&self, pickup: u64, record: &MailRecord) -> Result<(), StoreError> {
        let due = (record.stage == MailStage::Queued).then(|| integer(record.at.unix_ms()));
        let row = params![integer(pickup), due, wire::encode(record)];
        self.0.execute("insert or replace into mails values (?1, ?2, seal(?3))", row)
    }

    pub fn remove(&self, pickup: u64) -> Result<(), StoreError> {
        self.0.execute("delete from mails where pickup = ?1", [integer(pickup)])
    }

    /// The pickup whose e-mail is due first.
    pub fn next(&self, now: Timestamp) -> Result<Option<u64>, StoreError> {
        let sql = "select pickup from mails where due <= ?1 order by due, pickup limit 1";
        self.0.cell(sql, [integer(now.unix_ms())]).map(|one| one.map(natural))
    }

    /// When the first queued e-mail is due.
    pub fn next_at(&self) -> Result<Option<Timestamp>, StoreError> {
        let due = self.0.cell("select due from mails where due is not null order by due limit 1", [])?;
        Ok(due.map(natural).map(Timestamp::from_unix_ms))
    }

    /// Makes every queued e-mail due then.
    pub fn reschedule(&self, due: Timestamp) -> Result<(), StoreError> {
        let sql = "update mails set due = ?1 where due is not null";
        self.0.execute(sql, [integer(due.unix_ms())])
    }

    /// Empties the queue of a backup, whose e-mails may have been sent since.
    pub(super) fn restored(&self) -> Result<(), StoreError> {
        self.0.execute("delete from mails where due is not null", [])
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::decode;

    #[test]
    fn english_and_german_are_stored_as_the_flag_of_earlier_releases() {
        for (tag, bytes) in
            [("en", wire::encode(&false)), ("de", wire::encode(&true)), ("fr", wire::encode(&"fr"))]
        {
            assert_eq!(wire::encode(&MailLanguage::of_tag(tag)), bytes);
            assert_eq!(decode::<MailLanguage>(&bytes, "mails").expect("decoded").tag(), tag);
        }
    }
}
