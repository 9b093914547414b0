//! Postings that the hub renews for their owners, and its job board.

use serde::{Deserialize, Serialize};

use super::{
    Failure, Hub, Result, Work, admission, bars, clock, listing, node_key, organisations, require,
    restoration::{self, Replay, kind},
    tables::{ALL, Table, damaged},
};
use crate::{
    former::notice::NO_PAGE,
    hub::{
        directory::Blocklist,
        moderation::{Approval, PostingRecord, Status},
        postings::{Hosted, Hosting, suits_board},
        request::{Denial, Response},
        storage::Storage,
    },
    id::{Id, NodeId},
    inquiry::contact_line,
    key::PublicKey,
    limits::{
        CLOCK_SKEW_MAX_MS, HOSTED_POSTINGS_PART, MAILBOX_BYTES_MAX, MAILBOX_IDLE_MS, NOTICES_MAX,
        OWN_NOTICES_MAX,
    },
    notice::{Notice, NoticeItem},
    signed::Signed,
    summary::Tombstone,
    time::Timestamp,
    wire,
};

/// A hosted posting. It is due when a lease is, and at its end.
#[derive(Serialize, Deserialize)]
struct Record {
    owner: PublicKey,
    hosted: Hosted,
    /// The sequence of its first lease.
    first: u64,
    /// When each lease is issued.
    issued: Vec<Timestamp>,
    ends: Timestamp,
    posted: Timestamp,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    edited: Option<Timestamp>,
    is_on_board: bool,
    /// What it counts for in the quotas.
    bytes: u64,
}

/// A posting that a hub hosts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HostedPosting {
    /// Its present lease.
    pub lease: Signed<Notice>,
    /// The member's view, or the employer's node key.
    pub owner: PublicKey,
    /// When its last lease ends.
    pub ends: Timestamp,
    /// When it was posted or last edited. A renewal is no edit.
    pub edited: Timestamp,
    /// Whether the job board shows it.
    pub is_on_board: bool,
}

fn record_key(posting: &PublicKey) -> Vec<u8> {
    Table::Posting.key(&[posting.as_bytes()])
}

fn load(storage: &dyn Storage, posting: &PublicKey) -> Result<Option<Record>> {
    storage.read(&record_key(posting))
}

impl Record {
    fn lease_key(&self, position: usize) -> Vec<u8> {
        Table::PostingLease.key(&[self.hosted.posting.as_bytes(), &(position as u64).to_be_bytes()])
    }

    fn owner_key(&self) -> Vec<u8> {
        Table::PostingOwner.key(&[&node_key(&NodeId::of(&self.owner)), self.hosted.posting.as_bytes()])
    }

    /// The newest come first.
    fn board_key(&self) -> Vec<u8> {
        Table::Board.key(&[&(!self.posted.unix_ms()).to_be_bytes(), self.hosted.posting.as_bytes()])
    }

    fn lease_at(&self, storage: &dyn Storage, now: Timestamp) -> Result<Signed<Notice>> {
        let position = self.issued.iter().rposition(|issued| *issued <= now).unwrap_or(0);
        let bytes = storage.get(&self.lease_key(position))?.unwrap_or_default();
        match NoticeItem::decode_kept(&bytes).map_err(damaged)? {
            NoticeItem::Notice(lease) => Ok(lease),
            NoticeItem::Tombstone(_) => Err(damaged("a lease is a tombstone")),
        }
    }

    fn delete(&self, storage: &mut dyn Storage) -> Result<()> {
        for position in 0..self.issued.len() {
            storage.delete(&self.lease_key(position))?;
        }
        for key in [self.owner_key(), self.board_key(), record_key(&self.hosted.posting)] {
            storage.remove(&key)?;
        }
        storage.add_to_total(Table::PostingLease, -self.bytes.cast_signed())
    }
}

/// Each posting of an owner, with its bytes.
pub(super) fn owned(storage: &dyn Storage, owner: &NodeId) -> Result<Vec<(Hosted, u64)>> {
    let rows = storage.rows(&Table::PostingOwner.key(&[&node_key(owner)]), ALL)?;
    Ok(rows.into_iter().map(|(_, row)| row).collect())
}

/// Stops hosting and listing the postings of an owner, who is named as a node. Elsewhere their present leases run out.
pub(super) fn end_all_of(storage: &mut dyn Storage, owner: &NodeId) -> Result<()> {
    for (hosted, _) in owned(storage, owner)? {
        end(storage, &hosted.posting)?;
        listing::forget(storage, &hosted.posting)?;
    }
    Ok(())
}

/// Stops hosting every posting.
pub(super) fn end_all(storage: &mut dyn Storage) -> Result<()> {
    let records = storage.rows::<Record>(&Table::Posting.key(&[]), ALL)?;
    records.iter().try_for_each(|(_, record)| record.delete(storage))
}

/// Makes every hosted posting due.
pub(super) fn repeat_all(storage: &mut dyn Storage, now: Timestamp) -> Result<()> {
    let records = storage.rows::<Record>(&Table::Posting.key(&[]), ALL)?;
    records.iter().try_for_each(|(key, _)| storage.reschedule(key, now))
}

fn end(storage: &mut dyn Storage, posting: &PublicKey) -> Result<()> {
    load(storage, posting)?.map_or(Ok(()), |record| record.delete(storage))
}

fn approval_key(posting: &PublicKey) -> Vec<u8> {
    Table::Approval.key(&[posting.as_bytes()])
}

/// What an approval covers: a job that is edited waits again, and one that is only renewed or extended does not.
pub(super) fn revision(notice: &Notice) -> Id {
    let details = notice.details();
    let facts = (details.town_id, &details.hours, &details.pay_wording);
    Id::of(&wire::encode(&(wording(notice), notice.content(), facts)))
}

/// Approvals before home format 11 are stored as this digest, so its input must stay the same for a notice of either format.
fn wording(notice: &Notice) -> Id {
    let (content, details) = (notice.content(), notice.details());
    let contact = details.contact.as_ref().map(|contact| contact_line(contact, details.host.as_deref()));
    let page = content.page().unwrap_or(NO_PAGE);
    Id::of(&wire::encode(&(content.title(), page, details.text, &details.organisation, contact)))
}

pub(super) fn approve(storage: &mut dyn Storage, notice: &Notice, ends: Timestamp) -> Result<()> {
    storage.write(&approval_key(&notice.view()), &revision(notice), Some(ends.plus_ms(MAILBOX_IDLE_MS)))
}

pub(super) fn has_approval(storage: &dyn Storage, notice: &Notice) -> Result<bool> {
    let stored = storage.read::<Id>(&approval_key(&notice.view()))?;
    Ok(stored.is_some_and(|stored| stored == revision(notice) || stored == wording(notice)))
}

pub(super) fn disapprove(storage: &mut dyn Storage, posting: &PublicKey) -> Result<()> {
    storage.remove(&approval_key(posting)).map(drop)
}

/// Whether this very lease is hosted.
pub(super) fn has_lease(storage: &dyn Storage, lease: &Signed<Notice>) -> Result<bool> {
    let Some(record) = load(storage, &lease.body().view())? else { return Ok(false) };
    Ok(record.lease_at(storage, lease.body().issued())?.id() == lease.id())
}

/// When the last lease of a hosted posting ends.
pub(super) fn ends(storage: &dyn Storage, posting: &PublicKey) -> Result<Option<Timestamp>> {
    Ok(load(storage, posting)?.map(|record| record.ends))
}

impl Hub {
    /// Stops hosting a posting that `item` withdraws or replaces, and says whether it is still hosted.
    pub(super) fn outlasts(&self, storage: &mut dyn Storage, item: &NoticeItem) -> Result<bool> {
        let Some(record) = load(storage, &item.view())? else { return Ok(false) };
        let is_over = match item {
            NoticeItem::Notice(notice) => notice.body().sequence() > record.hosted.last,
            NoticeItem::Tombstone(tombstone) => tombstone.body().ceiling() >= record.first,
        };
        if is_over {
            self.end_posting(storage, &item.view())?;
        }
        Ok(!is_over)
    }

    fn end_posting(&self, storage: &mut dyn Storage, posting: &PublicKey) -> Result<()> {
        self.note(storage, kind::POSTING, &[posting.as_bytes()], 0)?;
        end(storage, posting)
    }

    pub(super) fn replay_postings(&self, storage: &mut dyn Storage, replay: &Replay) -> Result<()> {
        for (_, record) in storage.rows::<Record>(&Table::Posting.key(&[]), ALL)? {
            if replay.contains_key(&self.mark(kind::POSTING, &[record.hosted.posting.as_bytes()])) {
                record.delete(storage)?;
            }
        }
        Ok(())
    }

    /// Members and employers who joined may have postings and folders hosted.
    pub(super) fn require_owner(&self, storage: &dyn Storage, owner: &PublicKey) -> Result<(), Failure> {
        let is_known =
            self.has_mailbox(storage, owner)? || admission::has_joined(storage, &NodeId::of(owner))?;
        Ok(require(is_known, Denial::NotMember)?)
    }

    pub(super) fn hosted_for(
        &self,
        storage: &dyn Storage,
        now: Timestamp,
        owner: &PublicKey,
    ) -> Result<Response, Failure> {
        self.require_owner(storage, owner)?;
        let mut postings = Vec::new();
        for (hosted, _) in owned(storage, &NodeId::of(owner))? {
            let lease =
                load(storage, &hosted.posting)?.map(|record| record.lease_at(storage, now)).transpose()?;
            if !lease.map_or(Ok(false), |lease| self.is_removed(storage, lease.body()))? {
                postings.push(hosted);
            }
        }
        let withdrawn =
            self.withdrawals(storage, now, owner)?.into_iter().map(|(posting, _)| posting).collect();
        let board = self.settings.address.url.clone().filter(|_| self.settings.board);
        Ok(Response::Hosted { postings, withdrawn, board })
    }

    fn withdrawals_key(&self, owner: &PublicKey) -> Vec<u8> {
        self.mark("withdrawn postings", &[owner.as_bytes()])
    }

    /// The postings that an owner has withdrawn here, each with the expiry of its tombstone.
    fn withdrawals(
        &self,
        storage: &dyn Storage,
        now: Timestamp,
        owner: &PublicKey,
    ) -> Result<Vec<(PublicKey, Timestamp)>> {
        let kept: Vec<(PublicKey, Timestamp)> =
            storage.read(&self.withdrawals_key(owner))?.unwrap_or_default();
        Ok(kept.into_iter().filter(|(_, expires)| now < *expires).collect())
    }

    pub(super) fn host(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        owner: PublicKey,
        hosting: &Hosting,
    ) -> Result<Response, Failure> {
        self.require_owner(storage, &owner)?;
        self.keep_hosting(storage, now, owner, hosting, false)
    }

    /// The employer of an outside job does not join the directory, and the board shows such a job without a place too.
    pub(super) fn keep_hosting(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        owner: PublicKey,
        hosting: &Hosting,
        is_outside: bool,
    ) -> Result<Response, Failure> {
        let mandate = hosting.mandate.body();
        require(mandate.owner == owner && hosting.is_legal(&self.id), Denial::Illegal)?;
        let (first, last) = hosting.leases.first().zip(hosting.leases.last()).ok_or(Denial::Illegal)?;
        let (first, last, posting) = (first.body(), last.body(), mandate.posting);
        require(first.issued() <= now.plus_ms(CLOCK_SKEW_MAX_MS) && now < last.expires(), Denial::Illegal)?;
        self.tend_directory(storage, now)?;
        if !is_outside {
            self.register_poster(storage, now, &owner, first)?;
        }
        self.note_takedown(storage, first, last.expires())?;
        let is_barred = organisations::is_barred(storage, &NodeId::of(&owner))?;
        require(!is_barred && !self.is_removed(storage, first)?, Denial::Unsupported)?;
        let earlier = load(storage, &posting)?;
        // Jobs that were open already stay, since an employer may use one text for several.
        if let Some(mark) = self.advert_mark(first).filter(|_| earlier.is_none()) {
            require(storage.read::<u64>(&mark)? != Some(0), Denial::Unsupported)?;
        }
        let is_outdated = earlier.as_ref().is_some_and(|earlier| earlier.hosted.last > last.sequence())
            || listing::supersedes(storage, &posting, first.sequence(), last.sequence())?;
        require(!is_outdated, Denial::Illegal)?;

        let leases: Vec<Vec<u8>> =
            hosting.leases.iter().map(|lease| NoticeItem::Notice(lease.clone()).encode()).collect();
        let bytes = (leases.iter().map(Vec::len).sum::<usize>() + hosting.text.len()) as u64;
        let mut others = owned(storage, &NodeId::of(&owner))?;
        others.retain(|(hosted, _)| hosted.posting != posting);
        let own_bytes = bytes + others.iter().map(|(_, bytes)| bytes).sum::<u64>();
        require(others.len() < OWN_NOTICES_MAX && own_bytes <= MAILBOX_BYTES_MAX as u64, Denial::Full)?;
        // Withdrawn postings leave tombstones, so the list needs a bound of its own.
        require(earlier.is_some() || storage.total(Table::Seen)? < 3 * NOTICES_MAX as u64, Denial::Full)?;
        let more = bytes.saturating_sub(earlier.as_ref().map_or(0, |earlier| earlier.bytes));
        let has_share =
            storage.total(Table::PostingLease)? + more <= self.settings.bytes_max / HOSTED_POSTINGS_PART;
        require(more == 0 || (has_share && self.has_room(storage, more as usize)?), Denial::Full)?;

        let details = first.details();
        let mut edited = Some(first.issued());
        if let Some(earlier) = earlier {
            let old = earlier.lease_at(storage, now)?;
            let is_renewed = old.body().announces_same(first) && earlier.hosted.board == mandate.board;
            if is_renewed {
                edited = earlier.edited;
            }
            if is_renewed { earlier.delete(storage) } else { self.end_posting(storage, &posting) }?;
        }
        let record = Record {
            owner,
            hosted: Hosted { posting, last: last.sequence(), board: mandate.board },
            first: first.sequence(),
            issued: hosting.leases.iter().map(|lease| lease.body().issued()).collect(),
            ends: last.expires(),
            posted: details.posted.map_or(first.issued(), |posted| posted.min(first.issued())),
            edited,
            is_on_board: is_outside || (mandate.board && suits_board(first.content(), details)),
            bytes,
        };
        for (position, lease) in leases.iter().enumerate() {
            storage.put(&record.lease_key(position), lease)?;
        }
        storage.add_to_total(Table::PostingLease, bytes.cast_signed())?;
        storage.write(&record.owner_key(), &(record.hosted, bytes), None)?;
        if record.is_on_board {
            storage.write(&record.board_key(), &posting, None)?;
        }
        storage.write(&record_key(&posting), &record, Some(now))?;
        // A posting that returns after a bar can be withdrawn again.
        let mut withdrawals = self.withdrawals(storage, now, &owner)?;
        let kept_until = withdrawals.iter().map(|(_, expires)| *expires).max();
        if withdrawals.extract_if(.., |(other, _)| *other == posting).count() > 0 {
            storage.write(&self.withdrawals_key(&owner), &withdrawals, kept_until)?;
        }
        let present = record.lease_at(storage, now)?;
        self.saw_posting(storage, now, &NoticeItem::Notice(present))?;
        if let Some(digest) = details.text {
            listing::keep_advert(storage, &posting, digest, &hosting.text, record.ends)?;
        }
        Ok(Response::Done)
    }

    pub(super) fn unhost(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        owner: &PublicKey,
        posting: &PublicKey,
        tombstone: Option<Signed<Tombstone>>,
    ) -> Result<Response, Failure> {
        require(tombstone.as_ref().is_none_or(|signed| signed.body().view() == *posting), Denial::Illegal)?;
        let is_hosted = load(storage, posting)?.is_some_and(|record| record.owner == *owner);
        if is_hosted {
            self.end_posting(storage, posting)?;
            listing::forget(storage, posting)?;
        }
        let Some(item) = tombstone.map(NoticeItem::Tombstone).filter(|item| item.is_current(now)) else {
            return Ok(Response::Done);
        };
        let mut withdrawals = self.withdrawals(storage, now, owner)?;
        withdrawals.retain(|(other, _)| other != posting);
        if withdrawals.len() < OWN_NOTICES_MAX {
            // After a restore the hub does not know the posting, but its readers still hold it.
            if !is_hosted {
                self.require_owner(storage, owner)?;
            }
            withdrawals.push((*posting, item.expires()));
            let last = withdrawals.iter().map(|(_, expires)| *expires).max();
            storage.write(&self.withdrawals_key(owner), &withdrawals, last)?;
        } else {
            require(is_hosted, Denial::Full)?;
        }
        self.saw_posting(storage, now, &item)?;
        storage.write(&Table::PostingTombstone.key(&[posting.as_bytes()]), &(owner, item), Some(now))?;
        Ok(Response::Done)
    }

    /// At most `limit` leases and tombstones of hosted postings that are due to be announced, each with its owner.
    pub fn due_postings(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        limit: usize,
    ) -> Result<Vec<(PublicKey, NoticeItem)>> {
        let mut due = Vec::new();
        for key in storage.due(Work::Postings, now, limit)? {
            if Table::PostingTombstone.has(&key) {
                due.extend(storage.read::<(PublicKey, NoticeItem)>(&key)?);
                storage.remove(&key)?;
                continue;
            }
            let record: Record = storage.read(&key)?.ok_or_else(|| damaged("a timer has no row"))?;
            if record.ends <= now {
                match record.ends.plus_ms(clock::ahead_ms(storage, now)?) {
                    trusted_end if now < trusted_end => storage.reschedule(&key, trusted_end)?,
                    _ => record.delete(storage)?,
                }
                continue;
            }
            let next = record.issued.iter().copied().find(|issued| *issued > now);
            storage.reschedule(&key, next.unwrap_or(record.ends))?;
            let lease = record.lease_at(storage, now)?;
            if !self.is_removed(storage, lease.body())? {
                let item = NoticeItem::Notice(lease);
                self.saw_posting(storage, now, &item)?;
                due.push((record.owner, item));
            }
        }
        Ok(due)
    }

    /// A hosted posting that is open.
    pub fn hosted_posting(
        &self,
        storage: &dyn Storage,
        now: Timestamp,
        posting: &PublicKey,
    ) -> Result<Option<HostedPosting>> {
        let Some(record) = load(storage, posting)?.filter(|record| now < record.ends) else {
            return Ok(None);
        };
        let lease = record.lease_at(storage, now)?;
        if self.is_removed(storage, lease.body())? {
            return Ok(None);
        }
        let is_on_board =
            record.is_on_board && self.settings.board && self.is_approved(storage, lease.body())?;
        let edited = record.edited.unwrap_or(record.posted);
        Ok(Some(HostedPosting { lease, owner: record.owner, ends: record.ends, edited, is_on_board }))
    }

    fn is_approved(&self, storage: &dyn Storage, notice: &Notice) -> Result<bool> {
        let status = organisations::status_of(storage, notice.by())?.filter(|_| notice.is_vouched());
        let is_exempt = match (self.settings.approval, status) {
            (Approval::All, _) => false,
            (_, Some(Status::Confirmed)) | (Approval::Uninvited, Some(Status::Invited)) => true,
            (_, None | Some(Status::Waiting)) => {
                notice.is_vouched() && self.is_partnered(storage, notice.by())?
            }
            _ => false,
        };
        // Until the first directory, the board is that of an earlier release.
        Ok(is_exempt || has_approval(storage, notice)? || self.directory_issued(storage)?.is_none())
    }

    pub(super) fn awaits_approval(
        &self,
        storage: &dyn Storage,
        now: Timestamp,
        posting: &PublicKey,
    ) -> Result<bool> {
        let is_meant =
            load(storage, posting)?.is_some_and(|record| record.is_on_board) && self.settings.board;
        Ok(is_meant && self.hosted_posting(storage, now, posting)?.is_some_and(|hosted| !hosted.is_on_board))
    }

    /// An owner's jobs that wait for approval.
    pub(super) fn held_of(
        &self,
        storage: &dyn Storage,
        now: Timestamp,
        owner: &PublicKey,
    ) -> Result<Vec<PublicKey>> {
        let mut held = Vec::new();
        for (Hosted { posting, .. }, _) in owned(storage, &NodeId::of(owner))? {
            held.extend(self.awaits_approval(storage, now, &posting)?.then_some(posting));
        }
        Ok(held)
    }

    /// A posting that the hub hosts or passes on.
    #[doc(hidden)]
    pub fn posting(
        &self,
        storage: &dyn Storage,
        now: Timestamp,
        key: &PublicKey,
    ) -> Result<Option<PostingRecord>> {
        let hosted = self.hosted_posting(storage, now, key)?;
        let (is_hosted, is_on_board) =
            (hosted.is_some(), hosted.as_ref().is_some_and(|hosted| hosted.is_on_board));
        let lease =
            hosted.map_or_else(|| listing::lease_of(storage, key), |hosted| Ok(Some(hosted.lease)))?;
        let is_on_board = is_on_board || (!is_hosted && self.partner_job(storage, now, key)?.is_some());
        let awaits_approval = self.awaits_approval(storage, now, key)?;
        Ok(lease.map(|lease| PostingRecord {
            revision: revision(lease.body()),
            lease,
            is_hosted,
            is_on_board,
            awaits_approval,
        }))
    }

    /// The mandate and the posting's own signature show that its owner acts for its DID.
    fn register_poster(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        owner: &PublicKey,
        notice: &Notice,
    ) -> Result<()> {
        let details = notice.details();
        let [name, contact] =
            [&details.organisation, &details.contact].map(|text| text.as_deref().unwrap_or_default());
        match notice.is_vouched() {
            true => self.register(storage, now, owner, notice.by(), [name, "", contact]),
            false => Ok(()),
        }
    }

    /// Keeps the jobs of an earlier release on the board.
    pub(super) fn adopt_hosted(&self, storage: &mut dyn Storage, now: Timestamp) -> Result<()> {
        for (_, record) in storage.rows::<Record>(&Table::Posting.key(&[]), ALL)? {
            let lease = record.lease_at(storage, now)?;
            self.register_poster(storage, now, &record.owner, lease.body())?;
            if record.is_on_board {
                approve(storage, lease.body(), record.ends)?;
            }
        }
        Ok(())
    }

    /// Takes a posting down, or undoes that. One that is hosted stays stored, so that it can return by itself.
    pub(super) fn set_removed(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        notice: &Notice,
        is_removed: bool,
    ) -> Result<()> {
        for mark in self.removal_marks(notice).into_iter().chain(self.advert_mark(notice)) {
            storage.write(&mark, &u64::from(!is_removed), None)?;
            restoration::record(storage, &mark, u64::from(!is_removed), u64::MAX)?;
        }
        for digest in Blocklist::digests(notice) {
            match is_removed {
                true => storage.write(&organisations::removed_key(digest), &(now, digest), None)?,
                false => _ = storage.remove(&organisations::removed_key(digest))?,
            }
        }
        if is_removed {
            listing::hide(storage, &notice.view())?;
        }
        self.relist(storage, now)
    }

    /// Has each hosted posting listed and announced again, unless it is removed. Its advert stays for as long as it is hosted.
    pub(super) fn relist(&self, storage: &mut dyn Storage, now: Timestamp) -> Result<()> {
        let all = self.organisations(storage)?;
        bars::note_reach(storage, now, &all)?;
        for (key, record) in storage.rows::<Record>(&Table::Posting.key(&[]), ALL)? {
            let lease = record.lease_at(storage, now)?;
            self.note_takedown(storage, lease.body(), record.ends)?;
            if self.is_removed(storage, lease.body())? {
                listing::hide(storage, &record.hosted.posting)?;
            } else if listing::lease_of(storage, &record.hosted.posting)?.is_none() {
                storage.reschedule(&key, now)?;
            }
        }
        Ok(())
    }

    /// A page of the keys of all hosted postings, in their order.
    pub fn hosted_postings(
        &self,
        storage: &dyn Storage,
        after: Option<&PublicKey>,
        limit: usize,
    ) -> Result<Vec<PublicKey>> {
        let after = after.map(record_key);
        let rows = storage.rows_after::<Record>(&Table::Posting.key(&[]), after.as_deref(), limit)?;
        Ok(rows.into_iter().map(|(_, record)| record.hosted.posting).collect())
    }

    /// Whether a change of this row can change the board's jobs, or how their employers are shown.
    #[doc(hidden)]
    pub fn affects_board(key: &[u8]) -> bool {
        use Table::{Approval, Board, Directory, Organisation, Partner, Partnered, Posting, Removed};
        [Approval, Board, Directory, Organisation, Partner, Partnered, Posting, Removed]
            .iter()
            // Each change to a partner's posting rewrites or deletes its advert.
            .chain(&[Table::Syndicated, Table::Advert])
            .any(|table| table.has(key))
    }

    /// A page of the keys of the jobs on the board, newest first. It is the first page if `after` is no longer hosted.
    pub fn board(
        &self,
        storage: &dyn Storage,
        after: Option<&PublicKey>,
        limit: usize,
    ) -> Result<Vec<PublicKey>> {
        if !self.settings.board {
            return Ok(Vec::new());
        }
        let after = after.map(|posting| load(storage, posting)).transpose()?.flatten();
        let (mut after, mut shown) = (after.map(|record| record.board_key()), Vec::new());
        while shown.len() < limit {
            let rows = storage.rows_after(&Table::Board.key(&[]), after.as_deref(), limit - shown.len())?;
            let Some((last, _)) = rows.last() else { break };
            after = Some(last.clone());
            for record in rows.iter().filter_map(|(_, posting)| load(storage, posting).transpose()) {
                let lease = record?.lease_at(storage, Timestamp::EPOCH)?;
                if !self.is_removed(storage, lease.body())? && self.is_approved(storage, lease.body())? {
                    shown.push(lease.body().view());
                }
            }
        }
        Ok(shown)
    }

    /// Removes a hosted posting for the operator, and says whether it existed. The hub never again hosts or lists its key, or
    /// its title or advert from the same organisation.
    pub fn remove_posting(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        posting: &PublicKey,
    ) -> Result<bool> {
        let Some(record) = load(storage, posting)? else { return Ok(false) };
        let lease = record.lease_at(storage, now)?;
        self.end_posting(storage, posting)?;
        self.set_removed(storage, now, lease.body(), true)?;
        self.publish(storage, now).map(|()| true)
    }

    pub(super) fn is_removed(&self, storage: &dyn Storage, notice: &Notice) -> Result<bool> {
        for mark in self.removal_marks(notice) {
            if storage.read::<u64>(&mark)? == Some(0) {
                return Ok(true);
            }
        }
        for digest in Blocklist::digests(notice) {
            if storage.contains(&organisations::removed_key(digest))? {
                return Ok(true);
            }
        }
        Ok(storage.contains(&self.takedown_key(notice))? || bars::covers_posting(storage, notice)?)
    }

    /// Anybody can state a DID that is no `did:key`, so such a posting has only the first.
    fn removal_marks(&self, notice: &Notice) -> Vec<Vec<u8>> {
        let (title, by) = (notice.content().title(), notice.by().as_str().as_bytes());
        let title = Id::of(title.to_lowercase().as_bytes());
        let by_title = notice.is_vouched().then(|| self.mark("removed title", &[&title.0, by]));
        [self.mark("removed posting", &[notice.view().as_bytes()])].into_iter().chain(by_title).collect()
    }

    /// Keeps a posting that was taken down from returning with a new key and title.
    fn advert_mark(&self, notice: &Notice) -> Option<Vec<u8>> {
        let text = notice.details().text.filter(|_| notice.is_vouched())?;
        Some(self.mark("removed advert", &[&text.0, notice.by().as_str().as_bytes()]))
    }
}
