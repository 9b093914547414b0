//! Members' cards: which are kept, announced and withdrawn.
//!
//! A change only edits rows and makes them due. [`Hub::card_news`] alone decides what the network is told.
//!
//! Specification: `spec/card.md`.

use serde::{Deserialize, Serialize};

use super::{
    Failure, Hub, Result, Work, card_invitations, deposits, hiding,
    marks::DAY_MS,
    require,
    restoration::{self, Replay},
    tables::{ALL, Table, damaged},
};
use crate::{
    hub::{
        card::Card,
        request::Denial,
        series::{Leases, Tombstones},
        storage::Storage,
    },
    id::Id,
    key::PublicKey,
    limits::{CARD_GROUP_MIN, SERIES_MAX_MS, SERIES_STEP_MS},
    signed::{Kept, Signed},
    staff_map::start_of_day,
    summary::{Summary, Tombstone},
    time::Timestamp,
    wire,
};

/// In the log of endings, of a card's key: its member has replaced it, or hides from somebody.
const ENDED: &str = "ended card";
/// In the same log: 1 while the network has it.
const SHOWN: &str = "shown card";

/// The time until the hub looks whether its node has taken a tombstone.
const RETRY_MS: u64 = 60_000;

/// What the hub's node must tell the network.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CardNews {
    /// Leases to announce. One may be a repeat.
    pub leases: Vec<Signed<Summary>>,
    /// Withdrawals to spread.
    pub tombstones: Vec<Tombstones>,
}

/// A card. Its leases have rows of their own.
#[derive(Serialize, Deserialize)]
struct Row {
    key: PublicKey,
    /// Its member's view. An ended card has none, and stays only until it is withdrawn.
    holder: Option<PublicKey>,
    /// The hash of its occupation and country.
    group: Id,
    /// Of the first lease.
    issued: Timestamp,
    count: u8,
    bytes: usize,
    is_standby: bool,
    /// Whether the network has a lease of it.
    is_shown: bool,
    was_shown: bool,
    /// While it is not shown: when it may be.
    turn: Timestamp,
}

fn row_key(card: &PublicKey) -> Vec<u8> {
    Table::Card.key(&[b"c", card.as_bytes()])
}

fn holder_key(view: &PublicKey) -> Vec<u8> {
    Table::Card.key(&[b"v", view.as_bytes()])
}

fn lease_key(card: &PublicKey, position: u8) -> Vec<u8> {
    Table::Card.key(&[b"l", card.as_bytes(), &[position]])
}

fn next_midnight(now: Timestamp) -> Timestamp {
    start_of_day(now).plus_ms(DAY_MS)
}

impl Row {
    fn group_key(&self) -> Vec<u8> {
        Table::Card.key(&[b"g", &self.group.0, self.key.as_bytes()])
    }

    /// The cards that count in its group, as far as the threshold and one further.
    fn group(&self, storage: &dyn Storage) -> Result<Vec<PublicKey>> {
        let rows = storage.rows::<PublicKey>(&Table::Card.key(&[b"g", &self.group.0]), CARD_GROUP_MIN + 1)?;
        Ok(rows.into_iter().map(|(_, card)| card).collect())
    }

    /// Counts it in its group. If that completes a new group, all get their turn at once, so that none stands out.
    fn join(&self, storage: &mut dyn Storage) -> Result<()> {
        if storage.contains(&self.group_key())? {
            return Ok(());
        }
        storage.write(&self.group_key(), &self.key, None)?;
        let mut rows = Vec::new();
        for card in self.group(storage)? {
            rows.extend(storage.read::<Row>(&row_key(&card))?);
        }
        if rows.len() == CARD_GROUP_MIN && rows.iter().all(|row| !row.was_shown) {
            for row in rows {
                Row { turn: Timestamp::EPOCH, ..row }.save(storage, Some(Timestamp::EPOCH))?;
            }
        }
        Ok(())
    }

    fn leave(&self, storage: &mut dyn Storage) -> Result<()> {
        if storage.remove(&self.group_key())? {
            let rest = self.group(storage)?;
            if rest.len() < CARD_GROUP_MIN {
                rest.iter().try_for_each(|card| storage.reschedule(&row_key(card), Timestamp::EPOCH))?;
            }
        }
        Ok(())
    }

    /// The lease of that time, or else the nearest, with its tombstone.
    fn lease(&self, storage: &dyn Storage, now: Timestamp) -> Result<(Signed<Summary>, Signed<Tombstone>)> {
        let step = u8::try_from(now.since_ms(self.issued) / SERIES_STEP_MS).unwrap_or(u8::MAX);
        let bytes = storage.get(&lease_key(&self.key, step.min(self.count - 1)))?;
        let bytes = bytes.ok_or_else(|| damaged("a card is incomplete"))?;
        let (Kept(lease), Kept(tombstone)) =
            wire::decode_kept::<(Kept<Summary>, Kept<Tombstone>)>(&bytes).map_err(damaged)?;
        Ok((lease, tombstone))
    }

    fn save(&self, storage: &mut dyn Storage, due: Option<Timestamp>) -> Result<()> {
        storage.write(&row_key(&self.key), self, due)
    }

    fn delete(&self, storage: &mut dyn Storage) -> Result<()> {
        (0..self.count).try_for_each(|position| storage.delete(&lease_key(&self.key, position)))?;
        storage.remove(&row_key(&self.key))?;
        storage.add_to_total(Table::Lease, -(self.bytes as i64))
    }
}

fn key_of(storage: &dyn Storage, view: &PublicKey) -> Result<Option<PublicKey>> {
    storage.read(&holder_key(view))
}

/// Whose card has this key.
pub(super) fn holder(storage: &dyn Storage, card: &PublicKey) -> Result<Option<PublicKey>> {
    Ok(storage.read::<Row>(&row_key(card))?.and_then(|row| row.holder))
}

/// Has a member's card looked at again, as after a start or when the standby takes over.
pub(super) fn wake(storage: &mut dyn Storage, view: &PublicKey) -> Result<()> {
    key_of(storage, view)?.map_or(Ok(()), |card| storage.reschedule(&row_key(&card), Timestamp::EPOCH))
}

/// A member's series was deleted. Her card ends too, unless the same transaction deposits it again.
pub(super) fn series_ended(storage: &mut dyn Storage, view: &PublicKey) -> Result<()> {
    let Some(card) = key_of(storage, view)? else { return Ok(()) };
    storage.read::<Row>(&row_key(&card))?.map_or(Ok(()), |row| row.leave(storage))?;
    wake(storage, view)
}

/// Ends a member's card, for a reason that the log of endings has already.
pub(super) fn end(storage: &mut dyn Storage, view: &PublicKey) -> Result<()> {
    let Some(card) = key_of(storage, view)? else { return Ok(()) };
    storage.remove(&holder_key(view))?;
    let Some(row) = storage.read::<Row>(&row_key(&card))? else { return Ok(()) };
    row.leave(storage)?;
    Row { holder: None, ..row }.save(storage, Some(Timestamp::EPOCH))
}

impl Hub {
    /// What to tell the network now, of at most `limit` cards. Call it when [`Work::Cards`] is due, and after a change of settings.
    ///
    /// `ceiling` gives the greatest sequence that the node knows a key to have withdrawn.
    pub fn card_news(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        ceiling: &dyn Fn(&PublicKey) -> u64,
        limit: usize,
    ) -> Result<CardNews> {
        let withheld = Table::State.key(&[b"cards withheld"]);
        if storage.contains(&withheld)? != self.settings.members_only {
            for (key, _) in storage.rows::<Row>(&Table::Card.key(&[b"c"]), ALL)? {
                storage.reschedule(&key, Timestamp::EPOCH)?;
            }
            if !storage.remove(&withheld)? {
                storage.write(&withheld, &true, None)?;
            }
        }
        let mut news = CardNews::default();
        for key in storage.due(Work::Cards, now, limit)? {
            let row = storage.read::<Row>(&key)?.ok_or_else(|| damaged("a timer has no row"))?;
            let withdrawn = ceiling(&row.key);
            self.settle_card(storage, now, row, withdrawn, &mut news)?;
        }
        Ok(news)
    }

    fn settle_card(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        row: Row,
        withdrawn: u64,
        news: &mut CardNews,
    ) -> Result<()> {
        let (lease, tombstone) = row.lease(storage, now)?;
        let is_current = lease.body().issued() <= now && now < lease.body().expires();
        let deposit = row.holder.map(|view| deposits::load(storage, &view)).transpose()?.flatten();
        if let (Some(view), None) = (&row.holder, &deposit) {
            end(storage, view)?;
        }
        let is_active = deposit.map_or(Ok(false), |deposit| deposit.is_active(storage))?;
        let counts = is_current && is_active && !self.settings.members_only;
        if counts {
            row.join(storage)?;
        } else {
            row.leave(storage)?;
        }
        // It may have ended, or got its turn by joining.
        let mut row = storage.read::<Row>(&row_key(&row.key))?.unwrap_or(row);
        row.is_shown |= storage.read::<u64>(&self.mark(SHOWN, &[row.key.as_bytes()]))? == Some(1);
        row.turn = row.turn.min(next_midnight(now));

        let is_alive = is_current && withdrawn < lease.body().sequence();
        let may_show = counts && row.group(storage)?.len() >= CARD_GROUP_MIN;
        let must_withdraw = match row.holder {
            // A standby that steps back leaves its lease to be replaced by the first hub's next.
            Some(_) => row.is_shown && !may_show && (is_active || self.settings.members_only),
            // The first hub may be down with a lease in the network, and a restored hub may not know of its own.
            None => row.is_shown || row.is_standby || !self.knows_all_endings(storage, now)?,
        };
        if is_alive && must_withdraw {
            news.tombstones.push(Tombstones::try_from(vec![tombstone]).map_err(damaged)?);
            return row.save(storage, Some(now.plus_ms(RETRY_MS)));
        }
        if row.holder.is_none() {
            return row.delete(storage);
        }
        let is_shown = is_alive && may_show && (row.is_shown || row.turn <= now);
        if is_shown != row.is_shown {
            let mark = self.mark(SHOWN, &[row.key.as_bytes()]);
            storage.remove(&mark)?;
            restoration::record_routine(storage, &mark, is_shown.into(), SERIES_MAX_MS)?;
        }
        let next_lease = lease.body().issued().plus_ms(SERIES_STEP_MS);
        let due = if is_shown && now < next_lease { next_lease } else { next_midnight(now) };
        let due = if is_shown { due.min(lease.body().expires()) } else { due };
        news.leases.extend(is_shown.then_some(lease));
        Row { is_shown, was_shown: row.was_shown || is_shown, turn: next_midnight(now), ..row }
            .save(storage, Some(due))
    }

    /// Replaces the card of a member whose leases and hide list have just been stored.
    pub(super) fn keep_card(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        profile: &Leases,
        is_standby: bool,
        card: Option<&Card>,
    ) -> Result<(), Failure> {
        let view = profile.first().view();
        let hides = self.heed_hiding(storage, &view)?;
        let card = card.filter(|_| profile.all()[0].is_restricted() && !hides);
        if key_of(storage, &view)? != card.map(Card::key) {
            self.end_card(storage, &view)?;
        }
        let Some(card) = card else { return Ok(()) };

        let (key, first) = (card.key(), card.leases.first());
        let earlier = storage.read::<Row>(&row_key(&key))?;
        let rows =
            Vec::from_iter(card.leases.all().iter().zip(&card.tombstones).map(|one| wire::encode(&one)));
        let row = Row {
            key,
            holder: Some(view),
            group: Id::of(&wire::encode(&first.content().card_group())),
            issued: first.issued(),
            count: u8::try_from(rows.len()).map_err(|_| Denial::Illegal)?,
            bytes: rows.iter().map(Vec::len).sum(),
            is_standby,
            is_shown: earlier.as_ref().is_some_and(|row| row.is_shown),
            was_shown: earlier.as_ref().is_some_and(|row| row.was_shown),
            turn: earlier.as_ref().map_or(next_midnight(now), |row| row.turn),
        };
        earlier.map_or(Ok(()), |earlier| earlier.delete(storage))?;
        for (position, bytes) in (0..).zip(&rows) {
            storage.put(&lease_key(&key, position), bytes)?;
        }
        storage.add_to_total(Table::Lease, row.bytes as i64)?;
        storage.write(&holder_key(&view), &key, None)?;
        row.save(storage, Some(Timestamp::EPOCH))?;
        // At once, so that a replacement does not take its group under the threshold.
        let is_active = deposits::load(storage, &view)?.map_or(Ok(false), |one| one.is_active(storage))?;
        if is_active && first.issued() <= now && !self.settings.members_only {
            row.join(storage)?;
        }
        Ok(())
    }

    /// Refuses what is no card of these leases, and another member's card. Call it before a deposit changes anything.
    pub(super) fn check_card(
        &self,
        storage: &dyn Storage,
        profile: &Leases,
        card: Option<&Card>,
    ) -> Result<(), Failure> {
        let Some(card) = card else { return Ok(()) };
        let is_own = holder(storage, &card.key())?.is_none_or(|view| view == profile.first().view());
        let is_legal = is_own && card.is_for(profile) && !self.has_mailbox(storage, &card.key())?;
        Ok(require(is_legal, Denial::Illegal)?)
    }

    /// Says whether a member hides from anybody. If so her card ends, and her invitations, of which one may be that employer's.
    pub(super) fn heed_hiding(&self, storage: &mut dyn Storage, view: &PublicKey) -> Result<bool> {
        let hides = hiding::list_of(storage, view)?.is_some_and(|list| !list.entries.is_empty());
        if hides {
            self.end_card(storage, view)?;
            card_invitations::clear(storage, view)?;
        }
        Ok(hides)
    }

    /// Ends a member's card while her series goes on.
    fn end_card(&self, storage: &mut dyn Storage, view: &PublicKey) -> Result<()> {
        let Some(card) = key_of(storage, view)? else { return Ok(()) };
        self.note(storage, ENDED, &[card.as_bytes()], 0)?;
        end(storage, view)
    }

    pub(super) fn replay_cards(&self, storage: &mut dyn Storage, replay: &Replay) -> Result<()> {
        for (_, row) in storage.rows::<Row>(&Table::Card.key(&[b"c"]), ALL)? {
            if replay.contains_key(&self.mark(ENDED, &[row.key.as_bytes()])) {
                row.holder.map_or(Ok(()), |view| end(storage, &view))?;
            }
        }
        Ok(())
    }
}
