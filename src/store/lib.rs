//! The store: what a home keeps. Nothing else knows SQLite and sled.
//!
//! `own.db`, of SQLite, has what its owner did: credentials, profile, trust, publications, disclosures, and everything issued. It is lost
//! with its file, so a command is one transaction that is on disk before the command is confirmed ([`Store::flush`]). `network/`, of
//! both, has what other nodes publish ([`Items`]); a damaged one is made anew. What is kept was checked before, so reading decodes
//! without verifying again. What `own.db` holds about other people is encrypted, and so are the CVs in `cvs/` beside it.
//!
//! This crate is internal and promises nothing. The stable API is what `knackmesh` re-exports.

#![allow(missing_docs, reason = "only the re-exported items need them")]

mod adverts;
mod applications;
mod archive;
mod attachments;
mod clock;
mod consents;
mod credentials;
mod cv_files;
mod database;
mod disclosures;
mod encryption;
mod erasure;
pub mod events;
mod flusher;
pub mod hiring_totals;
pub mod hub;
mod inquiries;
#[cfg(not(target_os = "wasi"))]
pub mod inspection;
mod issued;
mod item_table;
mod items;
mod journal;
mod last_query;
pub mod listing;
mod log;
mod lost_tail;
pub mod mails;
#[cfg(not(target_os = "wasi"))]
mod migration;
mod names;
mod own_files;
pub mod pickups;
mod postings;
pub mod records;
pub mod replica;
mod retention;
pub mod roll;
#[cfg(test)]
mod samples;
mod saved_jobs;
mod sealing;
mod settings;
pub mod shares;
mod shortlist;
mod slack;
#[cfg(target_os = "wasi")]
#[path = "memory_trees.rs"]
mod sled;
#[cfg(not(target_os = "wasi"))]
mod sled_items;
mod snapshot;
mod statements;
mod teams;
mod trees;
mod trends;
#[cfg(not(target_os = "wasi"))]
mod upgrade;
pub mod workspace;

use std::{
    io,
    path::{Path, PathBuf},
    sync::Arc,
};

use knackmesh_host::{home, panics, system};
use knackmesh_protocol::{
    credential::{
        TrustList,
        followed::{FollowedList, Trusted},
    },
    inquiry::Inquiry,
    key::PublicKey,
    limits::{CREDENTIALS_MAX, INQUIRIES_MAX, ISSUED_MAX, SHORTLIST_MAX, TEAMS_MAX},
    message::Item,
    peer::{Change, Publication},
    signed::Signed,
    time::Timestamp,
    wire,
};
use serde::{Deserialize, Serialize, de::DeserializeOwned};

pub use self::archive::{FindLog, ProfileNumbers, lost_cvs, unpack_with};
pub use self::attachments::attachment_item;
pub use self::cv_files::{LostCv, RepairedCvs, cv_bytes};
use self::database::{Database, Form};
pub use self::erasure::Erasure;
pub use self::item_table::ItemReader;
pub use self::postings::KeptPosting;
pub use self::records::{CHECK_INS, ENDINGS_FILE, PROFILE_NUMBERS};
pub use self::saved_jobs::applications::{
    Application as JobApplication, Applications as JobApplications, Milestone,
};
pub use self::saved_jobs::scores::{LastSearch, RankedMatch, Verdict};
pub use self::saved_jobs::{Match, MatchFacts};
pub use self::snapshot::parts_folder;
pub use self::trends::Origin;
#[cfg(not(target_os = "wasi"))]
pub use self::upgrade::expire_upgrade_backup;
pub use self::{
    archive::{Restored, add_to_archive, mark_restored, pack, unpack},
    consents::{Act, Consent, Consents, Deletion, NETWORK, Recipient, Shared},
    credentials::{KeptBadge, KeptCopy, KeptCredential, address_of},
    disclosures::{Disclosed, Disclosures},
    hub::mailboxes::Mailboxes,
    inquiries::{Askers, Inquiries, Parcel, Progress, Rules, Thread},
    issued::{Issued, IssuedRecord, Mark, Page, Place, Registered},
    items::{Items, KnownNode, Mended},
    log::{
        Log, Opening, OwnLog, Placed,
        others::{Copied, Cosigned, KnownLog},
    },
    shortlist::{Listed, Shortlist},
    teams::{Joined, OwnSurvey, Team, Teams},
};
use crate::home::Home;

/// `own.db`. Format 1 was a folder of sled's, which [`former`] reads.
const FORM: Form = Form {
    first: 2,
    tables: &[credentials::TABLE, "
        create table settings (name text primary key, value blob not null) strict, without rowid;
        create table disclosures (number integer primary key, at integer not null, value blob not null) strict;
        create index disclosures_at on disclosures (at, number);
        create table issued (number integer primary key, id blob not null unique, value blob not null) strict;
        create table status_pages (number integer primary key, value blob not null) strict;
        create table status_places (page integer, place integer, primary key (page, place)) strict, without rowid;
        create table status_marks (
            purpose text, page integer, place integer, value blob not null, primary key (purpose, page, place)
        ) strict, without rowid;"],
    later: &[
        &[log::TABLES],
        &[inquiries::TABLES],
        &[consents::TABLES],
        &[teams::TABLES],
        &[log::MORE_TABLES],
        &[
            // Format 8.
            saved_jobs::TABLES,
            attachments::TABLES,
            names::TABLES,
            adverts::TABLES,
            applications::TABLES,
            pickups::TABLES,
            hub::routes::TABLES,
            hub::mailboxes::TABLES,
        ],
        &[shares::TABLES, mails::TABLES],
        // Format 10 also keeps out releases that would ignore records, such as a hub's bars.
        &[
            saved_jobs::scores::TABLES,
            saved_jobs::FURTHER,
            hub::routes::INDEXES,
            shares::INDEXES,
            roll::TABLES,
            pickups::UPDATES,
            saved_jobs::applications::TABLES,
            attachments::READINGS,
            events::TABLES,
            own_files::TABLES,
            last_query::TABLES,
        ],
        &[
            // Format 11.
            encryption::TABLES,
            cv_files::TABLES,
        ],
    ],
    convert: saved_jobs::conversion::convert,
};

/// What the owner of a home did. One process has it open at a time.
pub struct Store {
    database: Arc<Database>,
    /// To whom this home showed credentials.
    pub disclosures: Disclosures,
    /// What the owner consented to.
    pub consents: Consents,
    /// People whom the owner considers for work.
    pub shortlist: Shortlist,
    /// Inquiries that wait for people.
    pub inquiries: Inquiries,
    /// What this home has issued.
    pub issued: Issued,
    /// The log of what this home has issued, and the logs that it cosigns.
    pub log: Log,
    /// Contracts of teams, and surveys.
    pub teams: Teams,
}

/// Why the store cannot do as asked.
#[derive(Debug, thiserror::Error)]
pub enum StoreError {
    /// Another process has it open.
    #[error("another process has {0} open")]
    Locked(PathBuf),
    /// The drive has no locks, so nothing would keep two processes from writing at once.
    #[error("the drive of {0} cannot lock files")]
    NoLocks(PathBuf),
    /// The disk is full.
    #[error("there is no space left to write {0}")]
    NoSpace(PathBuf),
    /// The disk or the folder cannot be written to.
    #[error("{0} cannot be written to")]
    ReadOnly(PathBuf),
    /// The system refused.
    #[error("the store: {0}")]
    Refused(String),
    /// A file is damaged.
    #[error("{0} is damaged")]
    Damaged(PathBuf),
    /// An entry cannot be read.
    #[error("the store's table `{0}` holds a damaged entry")]
    Entry(&'static str),
    /// Made by another version.
    #[error("the store is of format {0}; this program reads format {version}", version = FORM.version())]
    Version(u32),
    /// No room for another credential.
    #[error("this home already keeps {CREDENTIALS_MAX} credentials")]
    Full,
    /// No room for another inquiry of the owner.
    #[error("this home already keeps {INQUIRIES_MAX} inquiries of yours")]
    InquiriesFull,
    /// No room for another person on the shortlist.
    #[error("the shortlist already has {SHORTLIST_MAX} people")]
    ShortlistFull,
    /// No room for another contract.
    #[error("this home already holds {TEAMS_MAX} contracts")]
    TeamsFull,
    /// No room for another record of what was issued.
    #[error("this home has issued {ISSUED_MAX} credentials")]
    IssuedFull,
}

impl StoreError {
    /// What to try. It never says to go on without the store: an issuer would publish its revoked credentials as good.
    pub fn hint(&self) -> &'static str {
        match self {
            StoreError::Locked(_) => "wait for the other command to finish, or stop the process that hangs",
            StoreError::NoLocks(_) => "keep the home on a local disk: name it with --home DIR",
            StoreError::NoSpace(_) => "free some space and try again; nothing was changed",
            StoreError::ReadOnly(_) => {
                "check that you own the home folder and that its disk is not mounted read-only; nothing was changed"
            }
            StoreError::Refused(_) => "check the disk and the permissions of the home folder",
            StoreError::Damaged(_) | StoreError::Entry(_) => {
                "on a hub, its operator runs `knack hub replica --repair`; elsewhere, keep the home folder as it is, and restore a backup into another: `knack --home DIR node restore FILE`"
            }
            StoreError::Version(_) => "use the version of knack that made this home",
            StoreError::Full => "remove those you no longer need: `knack credential remove ID`",
            StoreError::InquiriesFull => "wait until some are over, or ask from another home",
            StoreError::ShortlistFull => "remove some: `knack shortlist remove N`",
            StoreError::TeamsFull => "forget those that are over: `knack team forget ID`",
            StoreError::IssuedFull => "issue from another home",
        }
    }

    /// What the system says of a file.
    fn of_file(path: &Path, e: &io::Error) -> Self {
        let owned = path.to_owned();
        match e.kind() {
            io::ErrorKind::StorageFull | io::ErrorKind::QuotaExceeded => StoreError::NoSpace(owned),
            _ if database::is_read_only(e) => StoreError::ReadOnly(owned),
            _ => StoreError::Refused(format!("{}: {e}", path.display())),
        }
    }
}

/// What is remembered of the own publications.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Published {
    /// The one that stands.
    pub publication: Option<Box<Publication>>,
    /// The last sequence that was signed.
    pub last_sequence: u64,
    /// The greatest expiry that was signed.
    pub greatest_expiry: Timestamp,
}

impl Store {
    /// Opens or makes the store of a home. One of an earlier format is migrated, and a hub is backed up before that.
    ///
    /// # Errors
    /// When another process has it open, the disk refuses, or it is of another version.
    pub fn open(home: &Home) -> Result<Self, StoreError> {
        Self::migrated(home)?.unlock(home).map(Self::over)
    }

    /// Whether it is read-only, although the disk would now take writes and a migration.
    #[doc(hidden)]
    pub fn can_reopen(&self, home: &Home) -> bool {
        let is_writable = || match std::fs::File::options().write(true).open(home.own()) {
            Ok(_) => true,
            Err(e) => e.kind() == io::ErrorKind::NotFound,
        };
        self.is_read_only() && items::require_room(home, self.database.size_bytes()).is_ok() && is_writable()
    }

    /// Opens a read-only store anew. No [`Mailboxes`] of it may be left.
    ///
    /// # Errors
    /// As [`Store::open`]. The store then stays readable.
    #[doc(hidden)]
    pub fn reopen(&mut self, home: &Home) -> Result<(), StoreError> {
        let board_changes = self.board_changes();
        let replace = |store: &mut Store, new: Store| {
            new.database.board_changes.store(board_changes + 1, std::sync::atomic::Ordering::Relaxed);
            *store = new;
        };
        // The file has to be closed first: closing it later would end the new lock.
        if !self.database.is_copy() {
            replace(self, Self::over(Database::copied(&home.own(), &FORM)?.unlock(home)?));
        }
        replace(self, Self::open(home)?);
        Ok(())
    }

    fn migrated(home: &Home) -> Result<Database, StoreError> {
        #[cfg(not(target_os = "wasi"))]
        if let Some(elsewhere) = migration::bring(home)? {
            return Database::elsewhere(elsewhere, "own.db", &home.own(), &FORM);
        }
        #[cfg(not(target_os = "wasi"))]
        match upgrade::prepare(home) {
            Err(StoreError::ReadOnly(_) | StoreError::NoSpace(_)) => {
                return Database::unwritable(&home.own(), &FORM);
            }
            prepared => prepared?,
        }
        Database::open(&home.own(), &FORM)
    }

    fn over(database: Database) -> Self {
        let database = Arc::new(database);
        Store {
            disclosures: Disclosures::of(&database),
            consents: Consents(database.clone()),
            shortlist: Shortlist(database.clone()),
            inquiries: Inquiries::of(&database),
            issued: Issued::of(&database),
            log: Log::of(&database),
            teams: Teams::of(&database),
            database,
        }
    }

    /// Makes everything so far durable.
    ///
    /// # Errors
    /// When the disk refuses: then nothing since the last flush is kept.
    pub fn flush(&self) -> Result<(), StoreError> {
        self.database.commit()
    }

    /// The same, and leaves what was deleted in no file.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn flush_erased(&self) -> Result<(), StoreError> {
        if !self.database.read(|c| Ok(c.is_autocommit()))? {
            self.expedite();
        }
        self.flush()?;
        self.database.checkpoint().and(self.database.sweep_cvs())
    }

    /// Marks the next commit as one that must not be lost with a hub's disk: its answer waits briefly for the replica.
    #[doc(hidden)]
    pub fn expedite(&self) {
        self.database.expedite();
    }

    /// Marks the next commit as one that a hub makes even on a full disk, as it does an expedited one.
    #[doc(hidden)]
    pub fn draw_on_reserve(&self) {
        self.database.draw_on_reserve();
    }

    /// Refuses every change until [`Store::thaw`].
    #[doc(hidden)]
    pub fn freeze(&self) {
        self.database.is_frozen.store(true, std::sync::atomic::Ordering::Relaxed);
    }

    /// Takes changes again, and says whether one was refused meanwhile.
    #[doc(hidden)]
    pub fn thaw(&self) -> bool {
        self.database.is_frozen.store(false, std::sync::atomic::Ordering::Relaxed);
        self.database.has_refused.swap(false, std::sync::atomic::Ordering::Relaxed)
    }

    /// Undoes what was changed since the last flush.
    pub fn undo(&mut self) {
        self.database.undo();
        self.issued.recount();
    }

    /// Whether the owner did nothing yet that is kept.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn is_blank(&self) -> Result<bool, StoreError> {
        let sql = "select not exists (select 1 from settings where name not glob 'trends/network/*')
            and not exists (select 1 from credentials)
            and not exists (select 1 from saved_jobs) and not exists (select 1 from disclosures) and not exists (select 1 from issued)
            and not exists (select 1 from hub_rows) and not exists (select 1 from pickups)";
        self.database.scalar(sql, [])
    }

    /// Whether nothing can be changed.
    pub fn is_read_only(&self) -> bool {
        self.database.read_only || self.database.is_frozen.load(std::sync::atomic::Ordering::Relaxed)
    }

    /// Bytes on disk.
    pub fn size_bytes(&self) -> u64 {
        // A table that cannot be read has its own report.
        let sql = "select coalesce(sum(held), 0) from attachments where number in
            (select number from attachment_parts where length(bytes) = 0)";
        self.database.size_bytes() + self.database.scalar(sql, []).map_or(0, natural)
    }

    /// How many rows were changed since the store was opened.
    #[doc(hidden)]
    pub fn changes(&self) -> u64 {
        self.database.changes()
    }

    /// The same without the muted changes. Duties wake when it grows.
    #[doc(hidden)]
    pub fn revision(&self) -> u64 {
        self.changes().saturating_sub(self.database.muted.load(std::sync::atomic::Ordering::Relaxed))
    }

    /// Takes the changes since `revision` out of [`Store::revision`], since no duty depends on them.
    #[doc(hidden)]
    pub fn mute_since(&self, revision: u64) {
        self.database
            .muted
            .store(self.changes().saturating_sub(revision), std::sync::atomic::Ordering::Relaxed);
    }

    /// Applies a change of the peer that is the owner's doing, whose pseudonym is `own`. Another changes nothing here.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn apply(&self, change: &Change, own: &PublicKey) -> Result<(), StoreError> {
        match change {
            Change::Publication { publication, last_sequence, greatest_expiry } => {
                let (last_sequence, greatest_expiry) = (*last_sequence, *greatest_expiry);
                let publication = publication.clone();
                if publication.is_none() {
                    self.note_lapse()?;
                }
                self.put(records::PUBLICATION, &Published { publication, last_sequence, greatest_expiry })
            }
            Change::Invited { inquiry, party, at } => self.invited(inquiry, *party, *at),
            Change::Letter { letter, disclosure, at } => {
                self.inquiries.take_letter(letter, disclosure.as_deref(), *at).map(drop)
            }
            Change::Disclosed { seeker, purpose, contact, credentials, at, .. } => {
                self.disclosed(&Disclosed {
                    seeker: Some(*seeker),
                    verifier: None,
                    purpose: purpose.to_string(),
                    contact: Some(contact.clone()).filter(|contact| !contact.is_empty()),
                    credentials: credentials.clone(),
                    at: *at,
                })
            }
            // A withdrawal must outlive what other nodes published.
            Change::Keep(item) if Self::is_own(change, own) => {
                if self.lapsed()?.is_some_and(|lapsed| withdraws(item, &lapsed)) {
                    self.remove(records::LAPSED)?;
                }
                self.database.put(records::ITEM.name(), &item.encode())
            }
            Change::Forget(_) if Self::is_own(change, own) => self.remove(records::ITEM),
            Change::Keep(_)
            | Change::Forget(_)
            | Change::KeepCell(_)
            | Change::ForgetCell(_)
            | Change::Recalled { .. }
            | Change::Team { .. }
            | Change::Survey { .. } => Ok(()),
        }
    }

    /// Whether a change of the peer is the doing of the owner, whose pseudonym is `own`.
    pub fn is_own(change: &Change, own: &PublicKey) -> bool {
        match change {
            Change::Publication { .. }
            | Change::Disclosed { .. }
            | Change::Invited { .. }
            | Change::Recalled { .. }
            | Change::Letter { .. } => true,
            Change::Keep(item) => item.view() == *own,
            Change::Forget(view) => view == own,
            // The node keeps these itself, since they have to be verified first.
            Change::Team { .. } | Change::Survey { .. } => false,
            Change::KeepCell(_) | Change::ForgetCell(_) => false,
        }
    }

    /// The summary or the tombstone that the owner signed last, as long as it has to be kept.
    ///
    /// # Errors
    /// When the entry is damaged.
    pub fn item(&self) -> Result<Option<Item>, StoreError> {
        let item = self.database.value(records::ITEM.name())?;
        item.map(|bytes| Item::decode_kept(&bytes).map_err(|_| StoreError::Entry("settings"))).transpose()
    }

    /// What is remembered of the own publications.
    ///
    /// # Errors
    /// When the entry is damaged.
    pub fn published(&self) -> Result<Published, StoreError> {
        Ok(self.get(records::PUBLICATION)?.unwrap_or_default())
    }

    /// Records that credentials were shown, which must be durable before they are.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn disclosed(&self, disclosed: &Disclosed) -> Result<(), StoreError> {
        self.disclosures.add(disclosed)
    }

    fn lapsed(&self) -> Result<Option<Box<Publication>>, StoreError> {
        self.get(records::LAPSED)
    }

    /// Remembers the publication that is about to be cleared, unless it was withdrawn.
    fn note_lapse(&self) -> Result<(), StoreError> {
        let item = self.item()?;
        match self.published()?.publication {
            Some(ending) if !item.is_some_and(|item| withdraws(&item, &ending)) => {
                self.put(records::LAPSED, &ending)
            }
            _ => Ok(()),
        }
    }

    /// Takes in an inquiry that waits for the owner, with how the owner can prove what was last published.
    fn invited(&self, inquiry: &Signed<Inquiry>, party: u64, at: Timestamp) -> Result<(), StoreError> {
        let openings = match self.published()?.publication.or(self.lapsed()?) {
            Some(publication) => publication.openings,
            // Published after the backup that this home was restored from.
            None if matches!(self.item()?, Some(Item::Summary(_))) => Vec::new(),
            None => return Ok(()),
        };
        let thread = Thread::received(inquiry, openings, at);
        self.inquiries.receive(&thread, party, &self.rules()?).map(drop)
    }

    /// Who may ask the owner.
    ///
    /// # Errors
    /// When the entry is damaged.
    pub fn rules(&self) -> Result<Rules, StoreError> {
        Ok(self.get(records::INQUIRY_RULES)?.unwrap_or_default())
    }

    /// Whom the owner recognises, and whose lists the home follows.
    ///
    /// # Errors
    /// When it is damaged.
    pub fn trusted(&self) -> Result<Trusted, StoreError> {
        let own: Option<TrustList> = self.get(records::TRUST)?;
        let followed: Option<Vec<FollowedList>> = self.get(records::TRUST_FOLLOWED)?;
        Trusted::new(own.unwrap_or_default(), followed.unwrap_or_default())
            .map_err(|_| StoreError::Entry("settings"))
    }

    /// Keeps them.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn set_trusted(&self, trusted: &Trusted) -> Result<(), StoreError> {
        self.put(records::TRUST, trusted.own())?;
        self.put(records::TRUST_FOLLOWED, &trusted.followed().to_vec())
    }
}

fn withdraws(item: &Item, publication: &Publication) -> bool {
    matches!(item, Item::Tombstone(tombstone) if tombstone.body().ceiling() >= publication.summary.body().sequence())
}

fn decode<T: DeserializeOwned>(bytes: &[u8], table: &'static str) -> Result<T, StoreError> {
    wire::decode_kept(bytes).map_err(|_| StoreError::Entry(table))
}

/// A number as SQLite has it. Nothing here comes near the greatest.
fn integer(number: u64) -> i64 {
    i64::try_from(number).unwrap_or(i64::MAX)
}

/// A number as it was kept.
fn natural(number: i64) -> u64 {
    u64::try_from(number).unwrap_or(0)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use std::collections::BTreeMap;

    use knackmesh_protocol::credential::TrustEntry;

    pub(crate) use super::samples::{summary, tombstone};
    use super::*;

    /// A store in a folder that is removed with the first.
    pub(crate) fn open() -> (tempfile::TempDir, Store) {
        let dir = tempfile::tempdir().unwrap();
        let store = Store::open(&Home::find(Some(dir.path().to_owned())).unwrap()).unwrap();
        (dir, store)
    }

    /// An entry of the trust list as it was kept before entries had scopes and lists were followed.
    #[derive(Serialize)]
    struct EarlierEntry {
        #[serde(skip_serializing_if = "Option::is_none")]
        name: Option<&'static str>,
        #[serde(skip_serializing_if = "std::ops::Not::not")]
        distrusted: bool,
    }

    #[test]
    fn a_trust_list_that_was_kept_earlier_is_the_owners() {
        let (_dir, store) = open();
        assert_eq!(store.trusted().unwrap(), Trusted::default());
        let entries = [
            ("did:web:a.example", EarlierEntry { name: Some("Academy"), distrusted: false }),
            ("did:web:b.example", EarlierEntry { name: None, distrusted: true }),
        ];
        store.set("trust", &BTreeMap::from(entries)).unwrap();
        let mut trusted = store.trusted().unwrap();
        let academy = trusted.own().get(&"did:web:a.example".parse().unwrap()).unwrap();
        assert_eq!(academy, &TrustEntry { name: Some("Academy".into()), ..TrustEntry::default() });
        assert!(trusted.own().get(&"did:web:b.example".parse().unwrap()).unwrap().distrusted);
        assert!(trusted.followed().is_empty());
        let followed = FollowedList {
            keeper: "did:web:k.example".parse().unwrap(),
            name: None,
            signed: Some(Timestamp::from_unix_ms(7)),
            until: None,
            taken: Timestamp::from_unix_ms(8),
            list: trusted.own().clone(),
        };
        trusted.follow(followed).unwrap();
        store.set_trusted(&trusted).unwrap();
        assert_eq!(store.trusted().unwrap(), trusted);
    }
}
