//! A wrong clock must not make a home delete what it holds.
//!
//! A home records its time. After a jump, or an outage that looks like one, whatever cannot be undone follows the
//! [`TrustedTime`], which goes on from before the jump. That ends when the clock returns, or when neighbours or the operator
//! confirm it. It never ends by itself.

use serde::{Deserialize, Serialize, de::DeserializeOwned};

use super::{Hub, Result, Work, hosting, tables::Table};
use crate::{
    hub::storage::Storage,
    limits::{HUB_CLOCK_DOUBT_MS, HUB_CLOCK_JUMP_MS},
    peer::ClockDifference,
    time::Timestamp,
};

/// How often the time is written.
const RECORD_EVERY_MS: u64 = 3_600_000;

/// A step of the clock that is not trusted yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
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
        ClockRecord { at: now, jump: None, set_back: None }
    }

    /// The record once the clock shows `now`. A step of up to `step_max_ms` is ordinary.
    #[must_use]
    pub fn at(self, now: Timestamp, step_max_ms: u64) -> Self {
        let large = |ms: u64| if ms > step_max_ms { ms } else { 0 };
        let (forward_ms, back_ms) = (large(now.since_ms(self.at)), self.at.since_ms(now));
        let ahead_ms = self.jump.map_or(0, |jump| jump.ahead_ms);
        let set_back = self.set_back.filter(|back| self.at.since_ms(back.to) < HUB_CLOCK_DOUBT_MS);
        let behind_ms = set_back.map_or(0, |back| back.by_ms);
        let (gained_ms, lost_ms) = (ahead_ms.saturating_add(forward_ms), behind_ms.saturating_add(back_ms));
        let (ahead_ms, by_ms) = (gained_ms.saturating_sub(lost_ms), lost_ms.saturating_sub(gained_ms));
        let jumped_to = self.jump.filter(|_| forward_ms == 0).map_or(now, |jump| jump.to.min(now));
        let back_to = set_back.map_or(now, |back| back.to.min(now));
        ClockRecord {
            at: now,
            jump: (ahead_ms > step_max_ms).then_some(ClockJump { ahead_ms, to: jumped_to }),
            set_back: (by_ms > step_max_ms).then_some(SetBack { by_ms, to: back_to }),
        }
    }

    /// The jump that is distrusted.
    pub fn jump(self) -> Option<ClockJump> {
        self.jump
    }

    /// Whether both have seen the same steps.
    pub fn agrees_with(self, other: ClockRecord) -> bool {
        (self.jump, self.set_back) == (other.jump, other.set_back)
    }

    /// The trusted time at the moment of the record.
    pub fn trusted(self) -> TrustedTime {
        let ahead_ms = self.jump.map_or(0, |jump| jump.ahead_ms);
        TrustedTime { at: self.at.minus_ms(ahead_ms), ahead_ms, is_set_back: self.set_back.is_some() }
    }

    fn behind_ms(self) -> u64 {
        self.set_back.map_or(0, |back| back.by_ms)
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
    Ok(clock_record(storage)?.and_then(|record| record.at(now, HUB_CLOCK_JUMP_MS).jump))
}

/// How far `now` is ahead of the trusted time.
pub(super) fn ahead_ms(storage: &dyn Storage, now: Timestamp) -> Result<u64> {
    Ok(clock_jump(storage, now)?.map_or(0, |jump| jump.ahead_ms))
}

/// The rows that are due, without those that a jump has skipped.
pub(super) fn due_rows<T: DeserializeOwned>(
    storage: &dyn Storage,
    work: Work,
    now: Timestamp,
    limit: usize,
) -> Result<Vec<(Vec<u8>, T)>> {
    let Some(jump) = clock_jump(storage, now)? else { return storage.due_rows(work, now, limit) };
    let trusted = now.minus_ms(jump.ahead_ms);
    let mut keys = storage.due(work, trusted, limit)?;
    keys.extend(storage.due_between(work, jump.to.max(trusted.plus_ms(1)), now, limit - keys.len())?);
    storage.with_rows(keys)
}

/// When [`due_rows`] first returns a row. A row that a jump has skipped is due by the trusted time.
pub(super) fn first_due(storage: &dyn Storage, work: Work) -> Result<Option<Timestamp>> {
    let first = storage.first_due(work)?;
    let Some(jump) = recorded_jump(storage)? else { return Ok(first) };
    let skipped = first.filter(|at| *at < jump.to).map(|at| at.plus_ms(jump.ahead_ms));
    Ok(skipped.into_iter().chain(storage.first_due_from(work, jump.to)?).min())
}

/// How far a recorded jump is ahead, whether or not it has ended since.
pub(super) fn recorded_ahead_ms(storage: &dyn Storage) -> Result<u64> {
    Ok(recorded_jump(storage)?.map_or(0, |jump| jump.ahead_ms))
}

fn recorded_jump(storage: &dyn Storage) -> Result<Option<ClockJump>> {
    Ok(clock_record(storage)?.and_then(ClockRecord::jump))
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
        let record = before.map_or(ClockRecord::trusting(now), |one| one.at(now, HUB_CLOCK_JUMP_MS));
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
        if !before.agrees_with(record) || before.at.unix_ms().abs_diff(record.at.unix_ms()) >= RECORD_EVERY_MS
        {
            storage.write(&key(), &record, None)?;
        }
        // Leases were scheduled by the other clock.
        if before.trusted().ahead_ms > record.trusted().ahead_ms || before.behind_ms() > record.behind_ms() {
            self.resume();
            hosting::repeat_all(storage, record.at)?;
        }
        Ok(())
    }
}
