//! A wrong clock must not make a home delete what it holds.
//!
//! A home records its time. After a step of the clock it cannot tell which reading is right. So whatever cannot be undone follows
//! the earlier one, the [`TrustedTime`], and a hub dates what it writes by the later one ([`ClockRecord::later`]). That ends
//! when the clock returns, or when neighbours or the operator confirm it.

use serde::{Deserialize, Serialize};

use super::{Hub, Result, hosting, tables::Table};
use crate::{
    hub::storage::Storage,
    limits::{HOME_CLOCK_JUMP_MS, HOME_CLOCK_WAIT_MS, HUB_CLOCK_DOUBT_MS, HUB_CLOCK_JUMP_MS},
    peer::ClockDifference,
    time::Timestamp,
};

/// How often the time is written.
const RECORD_EVERY_MS: u64 = 3_600_000;

/// A step of the clock that is not trusted yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClockJump {
    /// How far the clock is ahead of the trusted time.
    pub ahead_ms: u64,
    /// What the clock showed just after the jump.
    pub to: Timestamp,
}

/// The time for whatever cannot be undone. It is never ahead of the clock, and only a [`ClockRecord`] gives it.
#[doc(hidden)]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TrustedTime {
    at: Timestamp,
    ahead_ms: u64,
    is_set_back: bool,
}

impl TrustedTime {
    /// The instant.
    pub fn get(self) -> Timestamp {
        self.at
    }

    /// Whether `end` has certainly come.
    pub fn has_reached(self, end: Timestamp) -> bool {
        end <= self.at
    }

    /// What the clock will show when the trusted time reaches `end`.
    pub fn on_clock(self, end: Timestamp) -> Timestamp {
        end.plus_ms(self.ahead_ms)
    }

    /// How far the clock is ahead of it.
    pub fn ahead_ms(self) -> u64 {
        self.ahead_ms
    }

    /// Whether the clock is neither ahead of it, nor was lately set back far.
    pub fn is_settled(self) -> bool {
        self.ahead_ms == 0 && !self.is_set_back
    }
}

/// What a home knows of its clock.
#[doc(hidden)]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClockRecord {
    at: Timestamp,
    jump: Option<ClockJump>,
    #[serde(default)]
    set_back: Option<SetBack>,
    /// Whether somebody else's clock has contradicted the jump.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    is_disputed: bool,
}

/// A step back. A step ahead of the same size only corrects it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct SetBack {
    by_ms: u64,
    to: Timestamp,
}

impl ClockRecord {
    /// Of a clock that is known to be right, or of which nothing is known.
    pub fn trusting(now: Timestamp) -> Self {
        ClockRecord { at: now, jump: None, set_back: None, is_disputed: false }
    }

    /// The record once the clock shows `now`.
    #[must_use]
    pub fn at(self, now: Timestamp) -> Self {
        let large = |ms: u64| if ms > HUB_CLOCK_JUMP_MS { ms } else { 0 };
        let (forward_ms, back_ms) = (large(now.since_ms(self.at)), self.at.since_ms(now));
        let set_back = self.set_back.filter(|back| self.at.since_ms(back.to) < HUB_CLOCK_DOUBT_MS);
        let behind_ms = set_back.map_or(0, |back| back.by_ms);
        let (gained_ms, lost_ms) =
            (self.ahead_ms().saturating_add(forward_ms), behind_ms.saturating_add(back_ms));
        let (ahead_ms, by_ms) = (gained_ms.saturating_sub(lost_ms), lost_ms.saturating_sub(gained_ms));
        let jumped_to = self.jump.filter(|_| forward_ms == 0).map_or(now, |jump| jump.to.min(now));
        let back_to = set_back.map_or(now, |back| back.to.min(now));
        ClockRecord {
            at: now,
            jump: (ahead_ms > HUB_CLOCK_JUMP_MS).then_some(ClockJump { ahead_ms, to: jumped_to }),
            set_back: (by_ms > HUB_CLOCK_JUMP_MS).then_some(SetBack { by_ms, to: back_to }),
            is_disputed: self.is_disputed && ahead_ms > HUB_CLOCK_JUMP_MS,
        }
    }

    /// The same for a home that is often off: a moderate jump that nobody disputes is trusted once the clock has gone on from it.
    #[must_use]
    pub fn patiently_at(self, now: Timestamp) -> Self {
        let waiting = self.jump.filter(|jump| jump.ahead_ms <= HOME_CLOCK_JUMP_MS && !self.is_disputed);
        let Some(ClockJump { to, .. }) = waiting else { return self.at(now) };
        if now.since_ms(to) >= HOME_CLOCK_WAIT_MS {
            return ClockRecord { jump: None, ..self }.at(now);
        }
        // Further steps must not prolong the wait, or a home that is used every other day would never delete.
        let record = self.at(now);
        ClockRecord { jump: record.jump.map(|jump| ClockJump { to: to.min(now), ..jump }), ..record }
    }

    /// The record once others have named their time.
    #[must_use]
    pub fn compared(self, others: ClockDifference) -> Self {
        match others.is_wrong() {
            true => ClockRecord { is_disputed: self.jump.is_some(), ..self },
            false => ClockRecord::trusting(self.at),
        }
    }

    /// The jump that is distrusted.
    pub fn jump(self) -> Option<ClockJump> {
        self.jump
    }

    /// Whether both have seen the same steps.
    pub fn agrees_with(self, other: ClockRecord) -> bool {
        (self.jump, self.set_back, self.is_disputed) == (other.jump, other.set_back, other.is_disputed)
    }

    /// Whether it is to be written in place of `before`.
    pub fn supersedes(self, before: ClockRecord) -> bool {
        !self.agrees_with(before) || self.at.unix_ms().abs_diff(before.at.unix_ms()) >= RECORD_EVERY_MS
    }

    /// The moment of the record. After a step back, it goes on from before the step.
    pub fn later(self) -> Timestamp {
        self.at.plus_ms(self.behind_ms())
    }

    /// The trusted time at the moment of the record, which the home dates as `now`.
    pub fn trusted(self, now: Timestamp) -> TrustedTime {
        let ahead_ms = self.ahead_ms();
        TrustedTime { at: now.minus_ms(ahead_ms), ahead_ms, is_set_back: self.set_back.is_some() }
    }

    /// How far the clock was set back.
    pub fn behind_ms(self) -> u64 {
        self.set_back.map_or(0, |back| back.by_ms)
    }

    fn ahead_ms(self) -> u64 {
        self.jump.map_or(0, |jump| jump.ahead_ms)
    }
}

fn key() -> Vec<u8> {
    Table::State.key(&[b"clock"])
}

/// A hub's last record. `None` for the storage of a node that never was a hub.
#[doc(hidden)]
pub fn clock_record(storage: &dyn Storage) -> Result<Option<ClockRecord>> {
    storage.read(&key())
}

/// The jump that a hub distrusts at `now`. `None` also for the storage of a node that never was a hub.
pub fn clock_jump(storage: &dyn Storage, now: Timestamp) -> Result<Option<ClockJump>> {
    Ok(clock_record(storage)?.and_then(|record| record.at(now).jump))
}

/// How far `now` is ahead of the trusted time.
pub(super) fn ahead_ms(storage: &dyn Storage, now: Timestamp) -> Result<u64> {
    Ok(clock_jump(storage, now)?.map_or(0, |jump| jump.ahead_ms))
}

/// The trusted time when the clock shows `now`.
pub(super) fn trusted(storage: &dyn Storage, now: Timestamp) -> Result<Timestamp> {
    Ok(now.minus_ms(ahead_ms(storage, now)?))
}

/// How far a recorded jump is ahead, whether or not it has ended since.
pub(super) fn recorded_ahead_ms(storage: &dyn Storage) -> Result<u64> {
    Ok(clock_record(storage)?.map_or(0, ClockRecord::ahead_ms))
}

impl Hub {
    /// Records the time, and returns the jump that the hub distrusts. Call it before all other periodic work.
    ///
    /// `neighbours` must have been measured after the call that first returned a jump.
    pub fn watch_clock(
        &mut self,
        storage: &mut dyn Storage,
        now: Timestamp,
        neighbours: Option<ClockDifference>,
    ) -> Result<Option<ClockJump>> {
        let before = clock_record(storage)?;
        let record = before.map_or(ClockRecord::trusting(now), |one| one.at(now));
        let is_confirmed = before.is_some_and(|one| one.agrees_with(record))
            && neighbours.is_some_and(|clock| !clock.is_wrong());
        let record = if is_confirmed { ClockRecord::trusting(now) } else { record };
        self.record_clock(storage, record)?;
        Ok(record.jump)
    }

    /// The operator says that `now` is right.
    pub fn confirm_clock(&mut self, storage: &mut dyn Storage, now: Timestamp) -> Result<()> {
        self.record_clock(storage, ClockRecord::trusting(now))
    }

    fn record_clock(&mut self, storage: &mut dyn Storage, record: ClockRecord) -> Result<()> {
        let Some(before) = clock_record(storage)? else { return storage.write(&key(), &record, None) };
        if record.supersedes(before) {
            storage.write(&key(), &record, None)?;
        }
        // Leases were scheduled by the other clock.
        if before.ahead_ms() > record.ahead_ms() || before.behind_ms() > record.behind_ms() {
            self.resume();
            hosting::repeat_all(storage, record.later())?;
        }
        Ok(())
    }
}
