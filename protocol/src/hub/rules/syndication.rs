//! Partners' jobs on the board. Postings and adverts arrive as any others do; each partner says which of them its board shows.
//!
//! Specification: `spec/hub-postings.md`, "Partners' jobs".

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::{
    Hub, Result, listing, organisations, partners,
    tables::{ALL, Table},
};
use crate::{
    hub::{
        moderation::{Partner, Status},
        storage::Storage,
    },
    id::NodeId,
    key::PublicKey,
    limits::{LEASE_MAX_MS, PARTNER_BOARD_EVERY_MS, PARTNER_BOARD_SILENCE_MS, PARTNER_JOBS_MAX},
    notice::Notice,
    signed::Signed,
    time::Timestamp,
};

/// The pause after the first reading that a posting has caused: gossip can overtake its hosting.
const FIRST_PAUSE_MS: u64 = 15_000;

/// When a partner's board is read.
#[derive(Serialize, Deserialize)]
struct Reading {
    hub: PublicKey,
    /// When a posting that names it last arrived.
    changed: Timestamp,
    answered: Timestamp,
    /// `None` while it has no postings.
    due: Option<Timestamp>,
}

fn reading_key(hub: &[u8]) -> Vec<u8> {
    Table::State.key(&[b"board of ", hub])
}

fn job_key(hub: &PublicKey, posting: &PublicKey) -> Vec<u8> {
    Table::Syndicated.key(&[hub.as_bytes(), posting.as_bytes()])
}

fn replace_jobs(storage: &mut dyn Storage, hub: &PublicKey, jobs: &[PublicKey]) -> Result<()> {
    let mut new: BTreeSet<PublicKey> = jobs.iter().take(PARTNER_JOBS_MAX).copied().collect();
    let prefix = Table::Syndicated.key(&[hub.as_bytes()]);
    for (key, (_, posting)) in storage.rows::<(PublicKey, PublicKey)>(&prefix, ALL)? {
        if !new.remove(&posting) {
            storage.remove(&key)?;
        }
    }
    new.iter().try_for_each(|posting| storage.write(&job_key(hub, posting), &(hub, posting), None))
}

/// A posting that names this hub has arrived. If that is a partner, its board is due.
pub(super) fn note_posting(storage: &mut dyn Storage, now: Timestamp, hub: Option<&NodeId>) -> Result<()> {
    let Some(key) = hub.and_then(NodeId::key).map(|hub| reading_key(hub.as_bytes())) else { return Ok(()) };
    let Some(reading) = storage.read::<Reading>(&key)? else { return Ok(()) };
    storage.write(&key, &Reading { changed: now, due: Some(now), ..reading }, None)
}

#[doc(hidden)]
impl Hub {
    fn shows_jobs_of(&self, partner: &Partner) -> bool {
        partner.terms.jobs && partner.address.url.is_some() && self.settings.board
    }

    /// When the board of each partner is to be read. It forgets the boards that are not shown any more.
    pub fn partner_boards_due(&self, storage: &mut dyn Storage) -> Result<Vec<(Partner, Timestamp)>> {
        let mut unread = self.partners(storage)?;
        unread.retain(|partner| self.shows_jobs_of(partner));
        let mut due = Vec::new();
        for (key, reading) in storage.rows::<Reading>(&reading_key(&[]), ALL)? {
            let node = NodeId::of(&reading.hub);
            if let Some(position) = unread.iter().position(|partner| partner.address.node == node) {
                let partner = unread.swap_remove(position);
                due.extend(reading.due.map(|at| (partner, at)));
            } else {
                replace_jobs(storage, &reading.hub, &[])?;
                storage.remove(&key)?;
            }
        }
        due.extend(unread.into_iter().map(|partner| (partner, Timestamp::EPOCH)));
        Ok(due)
    }

    /// Records the jobs on a partner's board, or with `None` that it did not answer.
    pub fn note_partner_board(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        hub: PublicKey,
        jobs: Option<&[PublicKey]>,
    ) -> Result<()> {
        let key = reading_key(hub.as_bytes());
        let mut reading =
            storage.read::<Reading>(&key)?.unwrap_or(Reading { hub, changed: now, answered: now, due: None });
        if jobs.is_some() {
            reading.answered = now;
        }
        if jobs.is_some() || now.since_ms(reading.answered) >= PARTNER_BOARD_SILENCE_MS {
            replace_jobs(storage, &hub, jobs.unwrap_or_default())?;
        }
        let quiet_ms = now.since_ms(reading.changed);
        let pause_ms = (3 * quiet_ms).clamp(FIRST_PAUSE_MS, PARTNER_BOARD_EVERY_MS);
        reading.due = (quiet_ms < LEASE_MAX_MS).then(|| now.plus_ms(pause_ms));
        storage.write(&key, &reading, None)
    }

    /// A page of what partners have named, as hub and posting. [`Hub::partner_job`] says which of them are shown.
    pub fn partner_postings(
        &self,
        storage: &dyn Storage,
        after: Option<(PublicKey, PublicKey)>,
        limit: usize,
    ) -> Result<Vec<(PublicKey, PublicKey)>> {
        let after = after.map(|(hub, posting)| job_key(&hub, &posting));
        let rows = storage.rows_after(&Table::Syndicated.key(&[]), after.as_deref(), limit)?;
        Ok(rows.into_iter().map(|(_, row)| row).collect())
    }

    /// A partner's job that this board shows.
    pub fn partner_job(
        &self,
        storage: &dyn Storage,
        now: Timestamp,
        posting: &PublicKey,
    ) -> Result<Option<(Signed<Notice>, Partner)>> {
        let Some(lease) = listing::lease_of(storage, posting)? else { return Ok(None) };
        let (notice, details) = (lease.body(), lease.body().details());
        let Some((hub, digest)) = details.hub_node.as_ref().and_then(NodeId::key).zip(details.text) else {
            return Ok(None);
        };
        let is_listed = storage.contains(&job_key(&hub, posting))?
            && now < notice.expires()
            && notice.content().is_role()
            && notice.is_vouched()
            && !self.is_removed(storage, notice)?
            && self.advert(storage, digest)?.is_some();
        if !is_listed {
            return Ok(None);
        }
        let is_backed = match organisations::status_of(storage, notice.by())? {
            Some(Status::Confirmed) => true,
            Some(Status::Declined) => false,
            _ => self.is_partnered(storage, notice.by())? || details.is_endorsed(notice.by()),
        };
        let partner = partners::followed(storage, &hub)?.filter(|one| is_backed && self.shows_jobs_of(one));
        Ok(partner.map(|partner| (lease, partner)))
    }
}
