//! The stored records: what erasure, export and a restore do with each setting and each table of `own.db`.
//!
//! `records/table.rs` declares them. Only that table can make a [`Key`] or a [`Prefix`], so an undeclared setting does not
//! compile. The reasons are in `docs/dev/decisions/storage.md`.

mod key;
mod restore;
mod table;
#[cfg(test)]
mod tests;

use knackmesh_protocol::time::Timestamp;
use serde_json::{Map, Value};

pub(crate) use self::restore::skip_given_keys;
pub use self::{
    key::{Address, Entry, Key, Opaque, Prefix},
    restore::Restoration,
    table::*,
};
use crate::{Store, StoreError, database::Database, integer};

/// One row of [`RECORDS`].
pub struct Record {
    pub kind: Kind,
    pub name: &'static str,
    pub erase: Erase,
    pub export: Export,
    pub restore: Restore,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// One row of `settings`.
    Key,
    /// The rows of `settings` whose names begin with it.
    Prefix,
    Table,
}

/// How another person's data leaves a record. The owner's own erasure deletes the whole home.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Erase {
    /// It holds the owner's data, or nobody's.
    WithHome,
    /// The rows with the parent's number are deleted when the parent is erased.
    With(Parent),
    /// The function of this name erases it, on request or when it expires.
    By(&'static str),
    /// It outlives an erasure, for this reason.
    Retained(&'static str),
}

/// What an erasure begins with. Its number follows a prefix, and ends at a `/`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Parent {
    /// In a table, the column `number`.
    Conversation,
    /// In a table, the column `pickup`.
    Pickup,
}

/// Who gets a copy of a record.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Export {
    /// The owner, in this section.
    Owner(Section),
    /// The owner, under this name in [`Section::Preferences`]. For a key whose value has no byte strings.
    Preference(&'static str),
    /// The person whom it is about: the function of this name answers a data request.
    OnRequest(&'static str),
    /// The owner's rows are exported like `Owner`, and those about others like `OnRequest`.
    Both(Section, &'static str),
    /// Nobody: it holds a password, a token or a key.
    Secret,
    /// Nobody: counters, caches, delivery state, public data, or an organisation's configuration.
    Internal,
}

/// The sections of the owner's export, in order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Section {
    Profile,
    Checklist,
    Publication,
    Credentials,
    Collections,
    Enrolments,
    Conversations,
    Applications,
    SavedReply,
    Consents,
    Disclosures,
    ErasureRequests,
    Portfolios,
    Projects,
    Surveys,
    StaffMaps,
    Hubs,
    JoinedHubs,
    Associations,
    ContactRules,
    Trust,
    Organisation,
    Postings,
    Preferences,
}

/// What happens to a record when a home is restored from a backup that may be out of date.
#[derive(Clone, Copy)]
pub enum Restore {
    Keep,
    Delete,
    /// This function changes it during the restore.
    Run(fn(&Store, &Restoration) -> Result<(), StoreError>),
    /// This function skips what the home may have given out since. It also runs after a restore from the journal.
    Skip(fn(&Store, Timestamp) -> Result<(), StoreError>),
    /// The function of this name reconciles it, since that needs the keys or the network.
    Reconcile(&'static str),
}

impl Record {
    /// The functions that its rules name.
    pub fn custom_rules(&self) -> Vec<&'static str> {
        let mut names = Vec::new();
        if let Erase::By(name) = self.erase {
            names.push(name);
        }
        if let Export::OnRequest(name) | Export::Both(_, name) = self.export {
            names.push(name);
        }
        if let Restore::Reconcile(name) = self.restore {
            names.push(name);
        }
        names
    }

    fn has_setting(&self, name: &str) -> bool {
        match self.kind {
            Kind::Key => name == self.name,
            Kind::Prefix => name.starts_with(self.name),
            Kind::Table => false,
        }
    }

    /// The statement that deletes its rows. It ends in a condition, which a caller may narrow.
    fn deletion(&self) -> String {
        let name = self.name;
        match self.kind {
            Kind::Key => format!("delete from settings where name = '{name}'"),
            Kind::Prefix => format!("delete from settings where name glob '{name}*'"),
            Kind::Table => format!("delete from {name} where true"),
        }
    }
}

impl Parent {
    fn children(self) -> impl Iterator<Item = &'static Record> {
        RECORDS.iter().filter(move |record| record.erase == Erase::With(self))
    }

    fn column(self) -> &'static str {
        match self {
            Parent::Conversation => "number",
            Parent::Pickup => "pickup",
        }
    }
}

/// The sections that the records are exported in, each once and in order.
pub fn sections() -> Vec<Section> {
    let section = |record: &Record| match record.export {
        Export::Owner(section) | Export::Both(section, _) => Some(section),
        Export::Preference(_) => Some(Section::Preferences),
        Export::OnRequest(_) | Export::Secret | Export::Internal => None,
    };
    let after =
        |last: Option<Section>| RECORDS.iter().filter_map(section).filter(|one| Some(*one) > last).min();
    std::iter::successors(after(None), |last| after(Some(*last))).collect()
}

impl Database {
    pub(crate) fn erase_children(&self, parent: Parent, number: u64) -> Result<(), StoreError> {
        for record in parent.children() {
            if record.kind == Kind::Table {
                let sql = format!("{} and {} = ?1", record.deletion(), parent.column());
                self.execute(&sql, [integer(number)])?;
            } else {
                // `/` sorts before `0`, so this takes `7` and `7/1`, and not `70`.
                let first = format!("{}{number}", record.name);
                self.remove_between(&first, &format!("{first}0"))?;
            }
        }
        Ok(())
    }

    /// Deletes the children of conversations that are gone.
    pub(crate) fn delete_orphaned_children(&self) -> Result<(), StoreError> {
        for record in Parent::Conversation.children() {
            let number = match record.kind {
                Kind::Table => Parent::Conversation.column().to_owned(),
                Kind::Key | Kind::Prefix => {
                    format!("cast(substr(name, {}) as integer)", record.name.len() + 1)
                }
            };
            self.execute(
                &format!("{} and {number} not in (select number from inquiries)", record.deletion()),
                [],
            )?;
        }
        Ok(())
    }
}

impl Store {
    /// Deletes every record that is declared as [`Erase::With`] this parent.
    #[doc(hidden)]
    pub fn erase_children(&self, parent: Parent, number: u64) -> Result<(), StoreError> {
        self.database.erase_children(parent, number)
    }

    /// The values of the keys that are declared as [`Export::Preference`].
    #[doc(hidden)]
    pub fn preferences(&self) -> Result<Map<String, Value>, StoreError> {
        let mut all = Map::new();
        for record in RECORDS {
            if let Export::Preference(label) = record.export
                && let Some(value) = self.database.decoded::<Value>(record.name)?
            {
                all.insert(label.to_owned(), value);
            }
        }
        Ok(all)
    }

    /// The tables and settings of this store that [`RECORDS`] lacks.
    #[doc(hidden)]
    pub fn undeclared_records(&self) -> Result<Vec<String>, StoreError> {
        let sql = "select name from sqlite_schema where type = 'table' and name != 'settings' and name not glob 'sqlite_*'";
        let mut tables: Vec<String> = self.database.column(sql, [])?;
        tables.retain(|name| !RECORDS.iter().any(|one| one.kind == Kind::Table && one.name == name.as_str()));
        let mut settings: Vec<String> = self.database.column("select name from settings", [])?;
        settings.retain(|name| !RECORDS.iter().any(|one| one.has_setting(name)));
        Ok([tables, settings].concat())
    }
}
