//! What happened to the items of an inquiry, by this node's own clock.
//!
//! A journal holds ids and times only, so it can outlive an erasure. It is a row of `settings`, which earlier releases ignore.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{hub::request::Denial, id::Id, time::Timestamp};
use serde::{Deserialize, Serialize};

use super::{Inquiries, StoreError, records};

#[derive(Debug, Default, Serialize, Deserialize)]
pub struct Journal {
    /// When each item reached its recipient: the inquiry, and letters in both directions.
    pub arrived: BTreeMap<Id, Timestamp>,
    /// When a hub first took each outgoing item.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub at_hub: BTreeMap<Id, Timestamp>,
    /// Outgoing items that a member fetched from a hub. It does not say when.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub fetched: BTreeSet<Id>,
    /// Outgoing letters for which a hub sends no e-mail.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub quiet: BTreeSet<Id>,
    /// Why an outgoing item was given up.
    pub failed: BTreeMap<Id, String>,
    /// Why a hub has not taken what is queued.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub denial: Option<Denial>,
    /// When the other party was last heard from.
    pub heard: Option<Timestamp>,
    /// When the candidate's data was erased, unless they have answered since.
    pub erased: Option<Timestamp>,
    /// How often letters were sent again to a restored employer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub resends: Option<u8>,
    /// The credentials that the owner's acceptance presented.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub presented: BTreeSet<Id>,
    /// The digest of the CV that was sent with it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cv: Option<Id>,
    /// How many e-mails went to the address in the application.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mails: Option<u32>,
    /// Whether the candidate's hub has ceased to deliver the profile that the request was sent to.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_unpublished: bool,
    /// The candidate's latest erasure requests that were carried out.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub recalls: Vec<Id>,
}

impl Inquiries {
    #[doc(hidden)]
    pub fn journal(&self, number: u64) -> Result<Journal, StoreError> {
        Ok(self.0.setting(&records::JOURNALS.at(number))?.unwrap_or_default())
    }

    #[doc(hidden)]
    pub fn record(&self, number: u64, change: impl FnOnce(&mut Journal)) -> Result<(), StoreError> {
        let mut journal = self.journal(number)?;
        change(&mut journal);
        self.0.set(&records::JOURNALS.at(number), &journal)?;
        self.retime_shortlisted(number)
    }

    /// Deletes what belonged to inquiries that are gone.
    pub(super) fn delete_orphans(&self) -> Result<(), StoreError> {
        let sql = "delete from settings where name glob 'journal/*' and name not in (select 'journal/' || number from inquiries)";
        self.0.execute(sql, [])?;
        self.0.delete_orphaned_children()
    }
}
