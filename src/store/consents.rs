//! What the owner consented to: each act with its signed record, to whom something was shown, and who was asked to delete it.

mod former;

use std::{fmt, sync::Arc};

use knackmesh_protocol::{
    id::{Id, NodeId},
    inquiry::{OrText, Purpose},
    key::PublicKey,
    limits::DISCLOSURES_MAX,
    time::Timestamp,
    wire,
};
use rusqlite::params;
use serde::{Deserialize, Serialize};

use super::{StoreError, database::Database, decode, integer};

pub(super) const TABLES: &str = "
    create table consents (
        number integer primary key autoincrement, id text not null unique, audience text not null, value blob not null
    ) strict;
    create index consents_audience on consents (audience, number);
    create table deletions (
        id blob, node blob, value blob not null, primary key (id, node)
    ) strict, without rowid;
    create table shortlist (
        number integer primary key autoincrement, holder text not null unique, until integer not null, value blob not null
    ) strict;";

/// The audience of a publication.
pub const NETWORK: &str = "network";

/// The owner's record of consent.
pub struct Consents(pub(super) Arc<Database>);

/// An act by which consent was given or ended.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "former::Stored")]
pub struct Consent {
    /// Its name in the signed record.
    pub id: String,
    /// Which act.
    pub act: Act,
    /// [`NETWORK`], a seeker's DID, or a verifier's name.
    pub audience: String,
    /// For what.
    pub purpose: OrText<Purpose>,
    /// Where the recipient answers for the data; empty where that is not known.
    pub contact: String,
    /// The domain of the hub that hosts the recipient.
    pub host: Option<String>,
    /// What is shown.
    pub items: Vec<Shared>,
    /// When.
    pub at: Timestamp,
    /// Until when the recipient may keep it, as far as that was said.
    pub until: Option<Timestamp>,
    /// The record that this one takes the place of.
    pub replaces: Option<String>,
    /// The recipient, as far as it can be asked to delete.
    pub recipient: Option<Recipient>,
    /// The record itself: signed JSON-LD.
    pub record: String,
}

/// Something that the owner showed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Shared {
    /// A skill or a credential, by what it is called.
    Title(String),
    /// The owner's name.
    Name(String),
    /// A CV, by its file name.
    Cv(String),
    /// A reply without a credential, so the recipient knows only the pseudonym.
    NoCredential,
    /// The name and the own words in a portfolio.
    NameAndWords,
    /// The card that everybody gets in place of a profile for employers.
    Card,
    /// The word list of a profile.
    Words,
}

impl fmt::Display for Shared {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Shared::Title(title) => f.write_str(title),
            Shared::Name(name) => write!(f, "name: {name}"),
            Shared::Cv(file) => write!(f, "CV: {file}"),
            Shared::NoCredential => f.write_str("answer and contact, no credential"),
            Shared::Words => f.write_str("the words of the CV"),
            Shared::Card => f.write_str("a card for everybody"),
            Shared::NameAndWords => f.write_str("name and own words"),
        }
    }
}

/// Who has something, and by which node it is reached.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Recipient {
    /// Its key.
    pub seeker: PublicKey,
    /// Its node.
    pub node: NodeId,
}

/// By which act consent was given, or ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Act {
    /// The owner published.
    Published,
    /// The node answered an inquiry, as the owner had said when publishing.
    Answered,
    /// The owner accepted an inquiry.
    Accepted,
    /// The owner made a presentation.
    Presented,
    /// The owner ended the consent.
    Withdrawn,
}

/// A node that was asked to delete something.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Deletion {
    /// Whose node it is; nothing for one that kept what was published.
    pub seeker: Option<PublicKey>,
    /// Since when it is asked.
    pub since: Timestamp,
    /// When it signed that it has deleted it.
    pub confirmed: Option<Timestamp>,
    /// Why it will not.
    pub trouble: Option<String>,
}

impl Consents {
    /// Keeps a record. One that is kept already stays.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn add(&self, consent: &Consent) -> Result<(), StoreError> {
        let sql = "insert or ignore into consents (id, audience, value) values (?1, ?2, ?3)";
        let value = wire::encode(consent);
        self.0.write(|c| {
            c.prepare_cached(sql)?.execute(params![consent.id, consent.audience, value])?;
            let oldest = "delete from consents where number <= (select max(number) from consents) - ?1";
            c.prepare_cached(oldest)?.execute([integer(DISCLOSURES_MAX as u64)]).map(drop)
        })
    }

    /// The newest, newest first, with their numbers; of one audience alone where it is named.
    ///
    /// # Errors
    /// When an entry is damaged.
    pub fn newest(&self, audience: Option<&str>, most: usize) -> Result<Vec<(u64, Consent)>, StoreError> {
        let sql = "select number, value from consents where ?1 is null or audience = ?1 order by number desc limit ?2";
        self.0.numbered("consents", sql, params![audience, integer(most as u64)])
    }

    /// The last of an audience.
    ///
    /// # Errors
    /// When the entry is damaged.
    pub fn last(&self, audience: &str) -> Result<Option<Consent>, StoreError> {
        Ok(self.newest(Some(audience), 1)?.pop().map(|(_, consent)| consent))
    }

    /// Notes that a node is asked to delete what `id` names, or what became of that.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn ask(&self, id: Id, node: &NodeId, deletion: &Deletion) -> Result<(), StoreError> {
        let sql = "insert or replace into deletions (id, node, value) values (?1, ?2, ?3)";
        let row = params![&id.0[..], node.as_bytes(), wire::encode(deletion)];
        self.0.execute(sql, row)
    }

    /// What is noted of a node and what `id` names.
    ///
    /// # Errors
    /// When the entry is damaged.
    pub fn deletion(&self, id: Id, node: &NodeId) -> Result<Option<Deletion>, StoreError> {
        let sql = "select value from deletions where id = ?1 and node = ?2";
        let key = params![&id.0[..], node.as_bytes()];
        self.0.record("deletions", sql, key)
    }

    /// Every node that was asked.
    ///
    /// # Errors
    /// When an entry is damaged.
    pub fn deletions(&self) -> Result<Vec<(NodeId, Deletion)>, StoreError> {
        let rows: Vec<(Vec<u8>, Vec<u8>)> =
            self.0.rows("select node, value from deletions", [], |row| row.try_into())?;
        let read = |(node, value): (Vec<u8>, Vec<u8>)| {
            Ok((
                NodeId::from_bytes(node).ok_or(StoreError::Entry("deletions"))?,
                decode(&value, "deletions")?,
            ))
        };
        rows.into_iter().map(read).collect()
    }

    /// Forgets who was asked to delete an earlier publication: another one has taken its place.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn forget_published(&self) -> Result<(), StoreError> {
        let row = |row: &rusqlite::Row<'_>| Ok((row.get(0)?, row.get(1)?, row.get(2)?));
        let ids: Vec<(Vec<u8>, Vec<u8>, Vec<u8>)> =
            self.0.rows("select id, node, value from deletions", [], row)?;
        for (id, node, value) in ids {
            if decode::<Deletion>(&value, "deletions")?.seeker.is_none() {
                let sql = "delete from deletions where id = ?1 and node = ?2";
                self.0.execute(sql, params![id, node])?;
            }
        }
        Ok(())
    }
}
