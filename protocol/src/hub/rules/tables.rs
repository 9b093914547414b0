//! The hub's tables, inside the one table of a [`Storage`].
//!
//! A key is a table's letter and parts of fixed length. A value is the instant at which the row is due, then CBOR. Each due row has a
//! timer, whose key begins with that instant. The letters and layouts are stored, so they never change.

use serde::{Serialize, de::DeserializeOwned};

use super::{Result, Work};
use crate::{
    hub::storage::{Storage, StorageError},
    time::Timestamp,
    wire,
};

/// The instant of a row that is never due.
const NEVER: u64 = u64::MAX;

/// A limit for ranges that the rules bound otherwise.
pub(super) const ALL: usize = 1 << 30;

#[derive(Clone, Copy, PartialEq, Eq)]
#[repr(u8)]
pub(super) enum Table {
    /// By digest and posting: an advert's text.
    Advert = b'A',
    /// By view: a job alert. By token: its view.
    Alert = b'%',
    /// By age and posting: the job board.
    Board = b'B',
    /// By a partner's key and posting: the jobs on that hub's board.
    Syndicated = b')',
    /// By name: the bytes of a folder.
    Folder = b'D',
    /// By folder and id.
    FolderEntry = b'E',
    /// By name: the folder of a replaced key.
    FrozenFolder = b'.',
    /// By number: postings and their tombstones, in the order of arrival.
    Listed = b'F',
    /// By posting and position, raw. Its total is the bytes of all hosted postings.
    PostingLease = b'L',
    /// By posting: adverts to fetch.
    MissingAdvert = b'M',
    /// By owner and posting.
    PostingOwner = b'O',
    /// By posting: one that is hosted.
    Posting = b'P',
    /// By posting: what is listed of it.
    Seen = b'S',
    /// By posting: a withdrawal to announce.
    PostingTombstone = b'T',
    /// By kind and id: a share or a status list. Its total is bytes.
    File = b'U',
    /// By node: the name of its folder.
    FolderOwner = b'V',
    /// By the hash of its URL: the copy of a partner's status list. Its total is bytes.
    Mirrored = b'*',
    /// By the hashes of its issuer and its URL: a status list that is hosted or mirrored.
    ListHead = b'+',
    /// By id.
    Vault = b'W',
    /// By vault and hash. Its total is bytes.
    VaultPart = b'X',
    /// By view: the id of its vault.
    VaultOwner = b'Y',
    /// By node and view: members' nodes.
    Admitted = b'a',
    /// By number: the bytes of a message, raw. Its total is bytes.
    Body = b'b',
    /// By table: its total.
    Total = b'c',
    /// By view.
    Deposit = b'd',
    /// By node.
    Employer = b'e',
    /// By node: the first hubs for which this one stands by.
    First = b'f',
    /// By a node's key: the e-mail address of an employer without a mailbox.
    Subscriber = b'g',
    /// By the hash of the replaced DID.
    Succession = b'-',
    /// By view, side, receiver and number: what is known of a message.
    Head = b'h',
    /// By the hash of the code.
    Invitation = b'i',
    /// By token: the view that it hides.
    Token = b'k',
    /// By view and position, raw. Its total is bytes.
    Lease = b'l',
    /// By view.
    Mailbox = b'm',
    /// By view and kind: e-mails to send.
    Notification = b'n',
    /// One row each: the next message's number, the audience, and the clock.
    State = b'o',
    /// By node and view: relayed requests are waiting.
    Queue = b'q',
    /// By a keyed hash: a fact or a daily count, which expires.
    Mark = b'r',
    /// By first hub and view.
    Standby = b's',
    /// By work, instant and the key of the row.
    Timer = b't',
    /// By view: the ceiling.
    Withdrawn = b'w',
    /// By number: endings that the log in the second place lacks.
    Ending = b'x',
    /// By posting: the digest of what the operator approved.
    Approval = b'G',
    /// By reference: when a report is next passed on to another hub.
    Referral = b'&',
    /// By reference: that report.
    ReferralBody = b'(',
    /// By queue and number.
    Case = b'C',
    /// By the hash of a key and age.
    Decision = b'H',
    /// By a hub's key: its signed directory, and its manifest.
    Directory = b'I',
    /// By a case's number: a sealed licence check.
    Document = b'J',
    /// By age: the moderation log.
    Log = b'K',
    /// By queue and number: counts the open cases.
    OpenCase = b'N',
    /// By the hash of a DID.
    Organisation = b'Q',
    /// By node: the DID that it acts for.
    OrganisationKey = b'R',
    /// By sender and id: open cases.
    OwnCase = b'Z',
    /// By a hub's key.
    Partner = b'p',
    /// By a partner's key: its directory is current.
    Partnered = b'u',
    /// By the hash of a DID and a partner's key: what its directory says.
    Verdict = b'#',
    /// By digest: postings that were taken down.
    Removed = b'v',
    /// By view: her hide list, and whether partners' employers read her profile.
    Audience = b'<',
    /// By view and a keyed hash of a DID: the last day on which it received her profile.
    Sighting = b'>',
    /// By a keyed hash: an employer or a partner that has reached a limit.
    LimitReached = b'|',
    /// By key: a card, and raw its leases. By view and by group: its key.
    Card = b'[',
    /// By view and posting.
    CardInvitation = b']',
    /// By a vault's id: its sign-in key, for recovery.
    Escrow = b'j',
    /// By what an escrow is asked for with, and the vault's id.
    EscrowHandle = b'y',
    /// By view: tombstones for her other hub.
    Retraction = b'}',
}

impl Table {
    pub fn key(self, parts: &[&[u8]]) -> Vec<u8> {
        [[self as u8].as_slice(), parts.concat().as_slice()].concat()
    }

    pub fn has(self, key: &[u8]) -> bool {
        key.first() == Some(&(self as u8))
    }
}

/// Tables whose total is their number of rows.
const COUNTED: [Table; 8] = [
    Table::Advert,
    Table::Seen,
    Table::Deposit,
    Table::Employer,
    Table::Head,
    Table::Invitation,
    Table::Mailbox,
    Table::Mark,
];

fn timers(work: Work) -> Vec<u8> {
    Table::Timer.key(&[&[work as u8]])
}

fn timer(key: &[u8], at: u64) -> Vec<u8> {
    let works = [
        (Table::Deposit, Work::Leases),
        (Table::Posting, Work::Postings),
        (Table::PostingTombstone, Work::Postings),
        (Table::MissingAdvert, Work::Adverts),
        (Table::Alert, Work::Alerts),
        (Table::Card, Work::Cards),
        (Table::First, Work::Probes),
        (Table::Retraction, Work::Retractions),
        (Table::Queue, Work::Relays),
        (Table::Notification, Work::Mails),
    ];
    let work = works.into_iter().find(|(table, _)| table.has(key)).map_or(Work::Expiry, |(_, work)| work);
    [timers(work).as_slice(), at.to_be_bytes().as_slice(), key].concat()
}

/// The first key after all that begin with `prefix`.
fn end_of(prefix: &[u8]) -> Vec<u8> {
    let mut end = prefix.to_vec();
    while let Some(last) = end.pop() {
        if last < u8::MAX {
            end.push(last + 1);
            break;
        }
    }
    end
}

pub(super) fn damaged(what: impl std::fmt::Display) -> StorageError {
    StorageError(format!("a row is damaged: {what}"))
}

/// A leading number, and the rest.
fn split(bytes: &[u8]) -> Result<(u64, &[u8])> {
    let (number, rest) = bytes.split_first_chunk::<8>().ok_or_else(|| damaged("it is too short"))?;
    Ok((u64::from_be_bytes(*number), rest))
}

fn decode<T: DeserializeOwned>(value: &[u8]) -> Result<T> {
    wire::decode_kept(split(value)?.1).map_err(damaged)
}

impl dyn Storage + '_ {
    pub(super) fn read<T: DeserializeOwned>(&self, key: &[u8]) -> Result<Option<T>> {
        self.get(key)?.map(|value| decode(&value)).transpose()
    }

    pub(super) fn contains(&self, key: &[u8]) -> Result<bool> {
        Ok(self.get(key)?.is_some())
    }

    /// The rows whose keys begin with `prefix`.
    pub(super) fn rows<T: DeserializeOwned>(&self, prefix: &[u8], limit: usize) -> Result<Vec<(Vec<u8>, T)>> {
        self.rows_after(prefix, None, limit)
    }

    pub(super) fn rows_after<T: DeserializeOwned>(
        &self,
        prefix: &[u8],
        after: Option<&[u8]>,
        limit: usize,
    ) -> Result<Vec<(Vec<u8>, T)>> {
        let from = after.map_or_else(|| prefix.to_vec(), |key| [key, [0].as_slice()].concat());
        let rows = self.range(&from, &end_of(prefix), limit)?;
        rows.into_iter().map(|(key, value)| Ok((key, decode(&value)?))).collect()
    }

    pub(super) fn write<T: Serialize>(&mut self, key: &[u8], row: &T, due: Option<Timestamp>) -> Result<()> {
        self.write_encoded(key, &wire::encode(row), due)
    }

    fn write_encoded(&mut self, key: &[u8], row: &[u8], due: Option<Timestamp>) -> Result<()> {
        let at = due.map_or(NEVER, Timestamp::unix_ms);
        let value = [at.to_be_bytes().as_slice(), row].concat();
        let was_at = match self.get(key)? {
            Some(old) if old == value => return Ok(()),
            Some(old) => split(&old)?.0,
            None => {
                self.count_row(key, 1)?;
                NEVER
            }
        };
        if was_at != at && was_at != NEVER {
            self.delete(&timer(key, was_at))?;
        }
        if was_at != at && at != NEVER {
            // One byte, since some stores take an empty value for none.
            self.put(&timer(key, at), &[0])?;
        }
        self.put(key, &value)
    }

    /// Changes a row, if it exists, and not when it is due.
    pub(super) fn rewrite<T: Serialize>(&mut self, key: &[u8], row: &T) -> Result<()> {
        let Some(value) = self.get(key)? else { return Ok(()) };
        let at = split(&value)?.0;
        self.write(key, row, (at != NEVER).then(|| Timestamp::from_unix_ms(at)))
    }

    /// Changes when a row is due, if it exists.
    pub(super) fn reschedule(&mut self, key: &[u8], due: Timestamp) -> Result<()> {
        let Some(value) = self.get(key)? else { return Ok(()) };
        self.write_encoded(key, split(&value)?.1, Some(due))
    }

    /// Whether the row existed.
    pub(super) fn remove(&mut self, key: &[u8]) -> Result<bool> {
        let Some(value) = self.get(key)? else { return Ok(false) };
        let at = split(&value)?.0;
        if at != NEVER {
            self.delete(&timer(key, at))?;
        }
        self.delete(key)?;
        self.count_row(key, -1)?;
        Ok(true)
    }

    /// The keys of the rows that are due, earliest first.
    pub(super) fn due(&self, work: Work, now: Timestamp, limit: usize) -> Result<Vec<Vec<u8>>> {
        let prefix = timers(work);
        let bound = |at: u64| [prefix.as_slice(), at.to_be_bytes().as_slice()].concat();
        let rows = self.range(&bound(0), &bound(now.unix_ms() + 1), limit)?;
        rows.iter().map(|(timer, _)| Ok(split(&timer[prefix.len()..])?.1.to_vec())).collect()
    }

    /// The rows that are due, earliest first.
    pub(super) fn due_rows<T: DeserializeOwned>(
        &self,
        work: Work,
        now: Timestamp,
        limit: usize,
    ) -> Result<Vec<(Vec<u8>, T)>> {
        let with_row = |key: Vec<u8>| {
            let row = self.read(&key)?.ok_or_else(|| damaged("a timer has no row"))?;
            Ok((key, row))
        };
        self.due(work, now, limit)?.into_iter().map(with_row).collect()
    }

    pub(super) fn first_due(&self, work: Work) -> Result<Option<Timestamp>> {
        let prefix = timers(work);
        let Some((timer, _)) = self.range(&prefix, &end_of(&prefix), 1)?.pop() else { return Ok(None) };
        Ok(Some(Timestamp::from_unix_ms(split(&timer[prefix.len()..])?.0)))
    }

    pub(super) fn total(&self, table: Table) -> Result<u64> {
        let value = self.get(&Table::Total.key(&[&[table as u8]]))?;
        value.map_or(Ok(0), |value| Ok(split(&value)?.0))
    }

    pub(super) fn add_to_total(&mut self, table: Table, change: i64) -> Result<()> {
        let total = self.total(table)?.saturating_add_signed(change);
        self.put(&Table::Total.key(&[&[table as u8]]), &total.to_be_bytes())
    }

    fn count_row(&mut self, key: &[u8], change: i64) -> Result<()> {
        let table = COUNTED.into_iter().find(|table| table.has(key));
        table.map_or(Ok(()), |table| self.add_to_total(table, change))
    }
}
