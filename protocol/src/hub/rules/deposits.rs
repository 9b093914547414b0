//! Deposited leases: which are taken, which are due, and when a standby takes over.

use serde::{Deserialize, Serialize};

use super::{
    Effect, Failure, Hub, Outcome, Result, Work, clock, hiding, mail,
    mailboxes::Account,
    marks::DAY_MS,
    node_key, require,
    restoration::{self, kind},
    retractions::{self, Retraction},
    tables::{ALL, Table, damaged},
};
use crate::{
    hub::{
        HubAddress,
        audience::HideList,
        card::Card,
        request::{Denial, Response},
        series::{Leases, Tombstones},
        storage::Storage,
    },
    id::NodeId,
    key::PublicKey,
    limits::{CLOCK_SKEW_MAX_MS, MAILBOX_IDLE_MS, SERIES_STEP_MS, STANDBY_PROBE_MS, STANDBY_SILENCE_MS},
    message::Acknowledgement,
    signed::Signed,
    summary::Summary,
    time::Timestamp,
    wire,
};

/// How early the first lease is announced. Every node tolerates twice as much.
const EARLY_MS: u64 = CLOCK_SKEW_MAX_MS / 2;

/// The position under which the tombstones for "Hide me" are kept beside the leases.
const TOMBSTONES: u8 = u8::MAX;
/// The same for the word list, which all leases share.
const WORDS: u8 = TOMBSTONES - 1;

/// How far the hub is after its start.
pub(super) enum Announcing {
    /// It may have missed withdrawals.
    Paused,
    /// It announces each current lease once more, and has come to this key.
    Repeating {
        after: Option<Vec<u8>>,
    },
    Running,
}

/// A series. Its leases have rows of their own, so that an announcement reads only one.
#[derive(Serialize, Deserialize)]
pub(super) struct Deposit {
    view: PublicKey,
    /// Of the first lease.
    pub sequence: u64,
    /// Of the first lease.
    issued: Timestamp,
    /// Of the last lease.
    pub expires: Timestamp,
    count: u8,
    bytes: usize,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    has_words: bool,
    pub is_restricted: bool,
    pub standby_for: Option<NodeId>,
    /// `None` until [`Hub::narrow`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub shown: Option<Shown>,
    /// The member's other hub.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    other: Option<HubAddress>,
}

/// Who gets a series.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Shown {
    Everybody,
    Employers,
}

/// The fields of the action `deposit`.
pub(super) struct Offer {
    pub leases: Leases,
    pub tombstones: Tombstones,
    pub standby_for: Option<HubAddress>,
    pub standby: Option<HubAddress>,
    pub partners: bool,
    pub hidden: Option<Signed<HideList>>,
    pub card: Option<Card>,
}

impl Deposit {
    /// The position of the current lease, and when that changes.
    fn position(&self, now: Timestamp) -> (Option<u8>, Timestamp) {
        if now.plus_ms(EARLY_MS) < self.issued {
            return (None, self.issued.minus_ms(EARLY_MS));
        }
        match u8::try_from(now.since_ms(self.issued) / SERIES_STEP_MS) {
            Ok(position) if position < self.count - 1 => {
                (Some(position), self.issued.plus_ms((u64::from(position) + 1) * SERIES_STEP_MS))
            }
            _ => (Some(self.count - 1), self.expires),
        }
    }

    fn lease(&self, storage: &dyn Storage, position: u8) -> Result<Signed<Summary>> {
        let words = if self.has_words { read_lease(storage, &self.view, WORDS)? } else { Vec::new() };
        let words = String::from_utf8(words).map_err(damaged)?;
        Signed::decode_kept_with(&read_lease(storage, &self.view, position)?, words).map_err(damaged)
    }

    pub(super) fn is_active(&self, storage: &dyn Storage) -> Result<bool> {
        let Some(first) = &self.standby_for else { return Ok(true) };
        Ok(storage.read::<First>(&first_key(first))?.is_some_and(|first| first.is_silent))
    }
}

/// A hub for which this one stands by.
#[derive(Serialize, Deserialize)]
struct First {
    address: HubAddress,
    heard: Timestamp,
    is_silent: bool,
}

pub(super) fn deposit_key(view: &PublicKey) -> Vec<u8> {
    Table::Deposit.key(&[view.as_bytes()])
}

fn lease_key(view: &PublicKey, position: u8) -> Vec<u8> {
    Table::Lease.key(&[view.as_bytes(), &[position]])
}

fn first_key(first: &NodeId) -> Vec<u8> {
    Table::First.key(&[&node_key(first)])
}

fn standby_key(first: &NodeId, view: &PublicKey) -> Vec<u8> {
    Table::Standby.key(&[&node_key(first), view.as_bytes()])
}

fn standing_by(storage: &dyn Storage, first: &NodeId, limit: usize) -> Result<Vec<(Vec<u8>, PublicKey)>> {
    storage.rows(&Table::Standby.key(&[&node_key(first)]), limit)
}

fn read_lease(storage: &dyn Storage, view: &PublicKey, position: u8) -> Result<Vec<u8>> {
    storage.get(&lease_key(view, position))?.ok_or_else(|| damaged("a series is incomplete"))
}

fn read_tombstones(storage: &dyn Storage, view: &PublicKey) -> Result<Tombstones> {
    wire::decode_kept(&read_lease(storage, view, TOMBSTONES)?).map_err(damaged)
}

pub(super) fn load(storage: &dyn Storage, view: &PublicKey) -> Result<Option<Deposit>> {
    storage.read(&deposit_key(view))
}

/// The lease of a member's series that is current, or else its first.
pub(super) fn lease_at(
    storage: &dyn Storage,
    now: Timestamp,
    view: &PublicKey,
) -> Result<Option<Signed<Summary>>> {
    let Some(deposit) = load(storage, view)? else { return Ok(None) };
    deposit.lease(storage, deposit.position(now).0.unwrap_or(0)).map(Some)
}

/// The ceiling of a member's last withdrawal; 0 without any.
pub(super) fn ceiling(storage: &dyn Storage, view: &PublicKey) -> Result<u64> {
    Ok(storage.read(&Table::Withdrawn.key(&[view.as_bytes()]))?.unwrap_or(0))
}

/// Deletes a view's series.
pub(super) fn end(storage: &mut dyn Storage, view: &PublicKey) -> Result<()> {
    mail::series_ended(storage, view)?;
    super::cards::series_ended(storage, view)?;
    let Some(deposit) = load(storage, view)? else { return Ok(()) };
    for position in (0..deposit.count).chain([TOMBSTONES]).chain(deposit.has_words.then_some(WORDS)) {
        storage.delete(&lease_key(view, position))?;
    }
    if let Some(first) = &deposit.standby_for {
        storage.remove(&standby_key(first, view))?;
    }
    storage.remove(&deposit_key(view))?;
    storage.add_to_total(Table::Lease, -(deposit.bytes as i64))
}

impl Hub {
    /// Lets the hub announce. Call it once after the start, when tombstones have been reconciled or nobody could be asked.
    pub fn resume(&mut self) {
        self.announcing = Announcing::Repeating { after: None };
    }

    /// The public leases to announce now, of at most `limit` series. After [`Hub::resume`], each current lease comes once more.
    ///
    /// `ceiling` gives the greatest sequence that the node knows a view to have withdrawn. A series under it is deleted.
    pub fn announcements(
        &mut self,
        storage: &mut dyn Storage,
        now: Timestamp,
        ceiling: &dyn Fn(&PublicKey) -> u64,
        limit: usize,
    ) -> Result<Vec<Signed<Summary>>> {
        let mut progress = None;
        let deposits = match &self.announcing {
            Announcing::Paused => Vec::new(),
            Announcing::Running => storage.due_rows::<Deposit>(Work::Leases, now, limit)?,
            Announcing::Repeating { after } => {
                let mut due = storage.due_rows::<Deposit>(Work::Leases, now, limit)?;
                let room = limit - due.len();
                let mut page =
                    storage.rows_after::<Deposit>(&Table::Deposit.key(&[]), after.as_deref(), room)?;
                if page.len() < room {
                    progress = Some(Announcing::Running);
                } else if let Some((key, _)) = page.last() {
                    progress = Some(Announcing::Repeating { after: Some(key.clone()) });
                }
                page.retain(|(key, _)| due.iter().all(|(other, _)| other != key));
                due.append(&mut page);
                due
            }
        };
        let (mut leases, ahead_ms) = (Vec::new(), clock::ahead_ms(storage, now)?);
        for (key, deposit) in deposits {
            let withdrawn = ceiling(&deposit.view);
            if withdrawn >= deposit.sequence {
                self.withdrawn(storage, now, &deposit.view, withdrawn)?;
            } else if deposit.expires.plus_ms(ahead_ms) <= now {
                end(storage, &deposit.view)?;
                mail::series_expired(storage, now.minus_ms(ahead_ms), &deposit.view, deposit.expires)?;
            } else if deposit.expires <= now {
                storage.reschedule(&key, deposit.expires.plus_ms(ahead_ms))?;
            } else {
                let next =
                    if deposit.is_active(storage)? { deposit.position(now).1 } else { deposit.expires };
                storage.reschedule(&key, next)?;
                super::cards::wake(storage, &deposit.view)?;
                if self.shown(&deposit) == Some(Shown::Everybody) {
                    leases.extend(self.current(storage, now, &deposit)?);
                }
            }
        }
        if let Some(progress) = progress {
            self.announcing = progress;
        }
        Ok(leases)
    }

    /// A view's current lease, whoever may read it.
    pub fn lease(
        &self,
        storage: &dyn Storage,
        now: Timestamp,
        view: &PublicKey,
    ) -> Result<Option<Signed<Summary>>> {
        load(storage, view)?.map_or(Ok(None), |deposit| self.current(storage, now, &deposit))
    }

    /// A view's current lease, if it is for employers. It leaves the hub only by [`Hub::read`].
    pub fn profile(
        &self,
        storage: &dyn Storage,
        now: Timestamp,
        view: &PublicKey,
    ) -> Result<Option<Signed<Summary>>> {
        let deposit = load(storage, view)?.filter(|deposit| self.shown(deposit) == Some(Shown::Employers));
        deposit.map_or(Ok(None), |deposit| self.current(storage, now, &deposit))
    }

    /// The views that have a series.
    pub fn depositors(&self, storage: &dyn Storage) -> Result<Vec<PublicKey>> {
        let rows = storage.rows::<Deposit>(&Table::Deposit.key(&[]), ALL)?;
        Ok(rows.into_iter().map(|(_, deposit)| deposit.view).collect())
    }

    /// The view whose [`Hub::profile`], or whose readers, may differ after the row with this key has changed.
    pub fn profile_affected_by(key: &[u8]) -> Option<PublicKey> {
        let view = key.get(1..).filter(|_| Table::Deposit.has(key) || Table::Audience.has(key))?;
        view.try_into().ok().map(PublicKey::from_bytes)
    }

    /// The ceiling of a member's last withdrawal, or 0; `None` while she has a series.
    pub fn withdrawn_up_to(&self, storage: &dyn Storage, view: &PublicKey) -> Result<Option<u64>> {
        load(storage, view)?.map_or_else(|| ceiling(storage, view).map(Some), |_| Ok(None))
    }

    /// Takes note of a member's withdrawal, from wherever it is known, and deletes a series that it covers.
    pub fn withdrawn(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        view: &PublicKey,
        ceiling: u64,
    ) -> Result<()> {
        let Some(account) = Account::load(storage, view)? else { return Ok(()) };
        if load(storage, view)?.map_or(account.series, |deposit| deposit.sequence) <= ceiling {
            end(storage, view)?;
        }
        if ceiling > self::ceiling(storage, view)? {
            let until = now.plus_ms(MAILBOX_IDLE_MS + DAY_MS);
            storage.write(&Table::Withdrawn.key(&[view.as_bytes()]), &ceiling, Some(until))?;
            self.note_lasting(storage, kind::CEILING, view.as_bytes(), ceiling)?;
        }
        Ok(())
    }

    /// The first hubs to probe now. Each is due again after [`STANDBY_PROBE_MS`].
    pub fn due_probes(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        limit: usize,
    ) -> Result<Vec<HubAddress>> {
        let mut addresses = Vec::new();
        for (key, first) in storage.due_rows::<First>(Work::Probes, now, limit)? {
            if standing_by(storage, &first.address.node, 1)?.is_empty() {
                storage.remove(&key)?;
            } else {
                storage.reschedule(&key, now.plus_ms(STANDBY_PROBE_MS))?;
                addresses.push(first.address);
            }
        }
        Ok(addresses)
    }

    /// Takes the result of a probe. A failure after [`STANDBY_SILENCE_MS`] without an answer makes that hub's members' leases due.
    pub fn probed(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        first: &NodeId,
        answered: bool,
    ) -> Result<()> {
        let key = first_key(first);
        let Some(mut probed) = storage.read::<First>(&key)? else { return Ok(()) };
        if answered {
            probed.heard = now;
        }
        let was_silent = probed.is_silent;
        probed.is_silent = now.since_ms(probed.heard) >= STANDBY_SILENCE_MS;
        storage.write(&key, &probed, Some(now.plus_ms(STANDBY_PROBE_MS)))?;
        if probed.is_silent != was_silent {
            for (_, view) in standing_by(storage, first, ALL)? {
                storage.reschedule(&deposit_key(&view), now)?;
            }
        }
        Ok(())
    }

    /// A members-only hub announces nothing, whatever was signed.
    fn shown(&self, deposit: &Deposit) -> Option<Shown> {
        deposit.shown.map(|shown| if self.settings.members_only { Shown::Employers } else { shown })
    }

    fn current(
        &self,
        storage: &dyn Storage,
        now: Timestamp,
        deposit: &Deposit,
    ) -> Result<Option<Signed<Summary>>> {
        let Some(position) = deposit.position(now).0 else { return Ok(None) };
        if !deposit.is_active(storage)? {
            return Ok(None);
        }
        let lease = deposit.lease(storage, position)?;
        Ok((now < lease.body().expires()).then_some(lease))
    }

    pub(super) fn deposit(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        mut account: Account,
        offer: Offer,
    ) -> Result<Vec<Effect>, Failure> {
        let Offer { leases, tombstones, standby_for, standby, partners, hidden, card } = offer;
        let (view, first, last) = (account.view, leases.first(), leases.last());
        let is_restricted = leases.all()[0].is_restricted();
        let is_legal = first.view() == view
            && (is_restricted || !self.settings.members_only)
            && *first.reach().node() == self.id
            && leases.all().iter().all(|lease| lease.is_restricted() == is_restricted)
            && first.issued() <= now.plus_ms(DAY_MS)
            && now < last.expires()
            && tombstones.view() == view
            && tombstones.ceiling() >= last.sequence()
            && first.sequence() >= account.series
            && first.sequence() > ceiling(storage, &view)?
            && standby_for.iter().chain(&standby).all(|other| other.is_legal() && other.node != self.id);
        require(is_legal, Denial::Illegal)?;
        self.check_card(storage, &leases, card.as_ref())?;

        let mut rows: Vec<(u8, Vec<u8>)> =
            (0..WORDS).zip(leases.all().iter().map(Signed::encode_without_words)).collect();
        let count = u8::try_from(rows.len()).map_err(|_| Denial::Illegal)?;
        rows.push((TOMBSTONES, wire::encode(&tombstones)));
        let words = first.content().word_list();
        let has_words = !words.is_empty();
        rows.extend(has_words.then(|| (WORDS, words.as_str().as_bytes().to_vec())));
        let bytes: usize = rows.iter().map(|(_, row)| row.len()).sum();
        let old = load(storage, &view)?;
        let growth = bytes.saturating_sub(old.as_ref().map_or(0, |old| old.bytes));
        require(growth == 0 || self.has_room(storage, growth)?, Denial::Full)?;

        // Leases that 0.6.0 signed for everybody come with `partners`, also to a restored hub that has lost them.
        let is_public = !is_restricted && !partners;
        let mut effects = vec![Effect::LeasesDue];
        if is_restricted && old.is_some_and(|old| !old.is_restricted) {
            // What was public is withdrawn at once, whether or not she says so.
            let tombstones =
                Some(read_tombstones(storage, &view)?).filter(|old| old.ceiling() < first.sequence());
            effects.extend(tombstones.map(|tombstones| Effect::Withdraw { tombstones, is_member: true }));
        }
        // Leases of a members-only hub of 0.6.0 that are renewed without her choice keep their readers.
        if hidden.is_some() || partners || !is_restricted || !hiding::is_undecided(storage, &view)? {
            self.set_audience(storage, now, view, partners || !is_restricted, hidden.as_ref())?;
        }
        if is_restricted {
            self.note_unannounced(storage, &view, first.sequence(), last.expires())?;
        } else {
            self.note_announced(storage, &view)?;
        }

        end(storage, &view)?;
        for (position, row) in &rows {
            storage.put(&lease_key(&view, *position), row)?;
        }
        storage.add_to_total(Table::Lease, bytes as i64)?;
        let deposit = Deposit {
            view,
            sequence: first.sequence(),
            issued: first.issued(),
            expires: last.expires(),
            count,
            bytes,
            has_words,
            is_restricted,
            standby_for: standby_for.as_ref().map(|other| other.node.clone()),
            shown: Some(if is_public { Shown::Everybody } else { Shown::Employers }),
            other: standby.or_else(|| standby_for.clone()),
        };
        storage.write(&deposit_key(&view), &deposit, Some(now))?;
        if let Some(address) = standby_for {
            storage.write(&standby_key(&address.node, &view), &view, None)?;
            let key = first_key(&address.node);
            // A later member changes neither the addresses nor the schedule that others rely on.
            if !storage.contains(&key)? {
                let first = First { address, heard: now, is_silent: false };
                storage.write(&key, &first, Some(now.plus_ms(STANDBY_PROBE_MS)))?;
            }
        }
        restoration::record_routine(
            storage,
            &self.mark(kind::SERIES, &[view.as_bytes()]),
            deposit.sequence,
            0,
        )?;
        account.series = deposit.sequence;
        account.save(storage)?;
        mail::schedule_ending(storage, now, &account)?;
        self.keep_card(storage, now, &leases, deposit.standby_for.is_some(), card.as_ref())?;
        Ok(effects)
    }

    /// Withdraws a series with the tombstones that were deposited with it.
    pub(super) fn withdraw_deposit(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        view: &PublicKey,
    ) -> Result<Option<Effect>> {
        let Some(deposit) = load(storage, view)? else { return Ok(None) };
        let tombstones = read_tombstones(storage, view)?;
        if let Some(to) = deposit.other.filter(|_| deposit.is_restricted) {
            retractions::schedule(storage, now, &Retraction { to, tombstones: tombstones.clone() })?;
        }
        let ceiling = tombstones.ceiling();
        let effect = self.withdrawal(storage, tombstones, true)?;
        self.withdrawn(storage, now, view, ceiling)?;
        Ok(Some(effect))
    }

    pub(super) fn confirm_withdrawal(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        tombstones: Tombstones,
        is_member: bool,
    ) -> Result<Outcome> {
        let confirmation =
            Acknowledgement { node: self.node.public(), tombstone: tombstones.all()[0].id(), at: now };
        let (view, ceiling) = (tombstones.view(), tombstones.ceiling());
        let effect = self.withdrawal(storage, tombstones, is_member)?;
        self.withdrawn(storage, now, &view, ceiling)?;
        Ok(Outcome::new(Response::Withdrawn(Signed::sign(confirmation, &self.node)), vec![effect]))
    }
}
