//! The names that others state for themselves, and the checks of their websites.

use std::collections::BTreeMap;

use knackmesh_protocol::{credential::Credential, text::shown, wire};
use rusqlite::params;
use serde::{Serialize, de::DeserializeOwned};

use super::{Inquiries, StoreError, Thread, integer};

/// `inquiry_names` ends with its inquiry or its erasure. The other two grow only by what the owner does.
pub(super) const TABLES: &str = "
    create table inquiry_names (number integer primary key, party text not null, name text not null) strict;
    create table organisation_names (party text primary key, name text not null) strict, without rowid;
    create table website_checks (party text primary key, value blob not null) strict, without rowid;";

impl Inquiries {
    /// Indexes the name that an employer states in an inquiry. A candidate's name stays in her conversation.
    pub(super) fn index_name(&self, number: u64, thread: &Thread) -> Result<(), StoreError> {
        self.0.write(|c| {
            match thread.stated_name().filter(|_| !thread.sent) {
                Some(name) => c
                    .prepare_cached("insert or replace into inquiry_names values (?1, ?2, seal(?3))")?
                    .execute(params![integer(number), thread.other().did().as_str(), name]),
                None => c
                    .prepare_cached("delete from inquiry_names where number = ?1")?
                    .execute([integer(number)]),
            }
            .map(drop)
        })
    }

    /// Keeps the name of an organisation that the owner dealt with, beyond any one inquiry.
    #[doc(hidden)]
    pub fn remember_name(&self, party: &str, name: Option<String>) -> Result<(), StoreError> {
        let Some(name) = name.map(|name| shown(&name)).filter(|name| !name.is_empty()) else { return Ok(()) };
        let sql = "insert or replace into organisation_names values (?1, ?2)";
        self.0.execute(sql, [party, name.as_str()])
    }

    /// The same for the issuer of a credential that the owner keeps.
    #[doc(hidden)]
    pub fn remember_issuer(&self, credential: &Credential) -> Result<(), StoreError> {
        self.remember_name(credential.issuer(), credential.issuer_name())
    }

    /// The names that organisations state, by DID; of several, that of the newest inquiry.
    #[doc(hidden)]
    pub fn stated_names(&self) -> Result<BTreeMap<String, String>, StoreError> {
        // Earlier releases indexed candidates too.
        let sql = "select party, name, 0 as number from organisation_names
            union all select party, unseal(name), number from inquiry_names
            where number in (select number from inquiries where not sent) order by number";
        self.0.rows(sql, [], |row| <(String, String)>::try_from(row)).map(BTreeMap::from_iter)
    }

    #[doc(hidden)]
    pub fn put_website_check(&self, party: &str, check: &impl Serialize) -> Result<(), StoreError> {
        let sql = "insert or replace into website_checks values (?1, ?2)";
        self.0.execute(sql, params![party, wire::encode(check)])
    }

    #[doc(hidden)]
    pub fn website_check<T: DeserializeOwned>(&self, party: &str) -> Result<Option<T>, StoreError> {
        let sql = "select value from website_checks where party = ?1";
        self.0.record("website_checks", sql, [party])
    }

    #[doc(hidden)]
    pub fn website_checks<T: DeserializeOwned>(&self) -> Result<BTreeMap<String, T>, StoreError> {
        let sql = "select party, value from website_checks";
        self.0.keyed("website_checks", sql, []).map(BTreeMap::from_iter)
    }
}
