//! A clock that jumps ahead must not make a hub delete what it holds.
//!
//! The hub records its time. After a jump, or an outage that looks like one, things expire by the *trusted* time, which goes on
//! from before the jump. That ends when the clock returns, when neighbours confirm it, or after [`HUB_CLOCK_DOUBT_MS`].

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

/// A step of the clock that the hub does not trust yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ClockJump {
    /// How far the clock is ahead of the trusted time.
    pub ahead_ms: u64,
    /// What the clock showed just after the jump.
    pub to: Timestamp,
    /// When the hub trusts the clock again, unless neighbours contradict it.
    pub until: Timestamp,
}

#[derive(Clone, Copy, Serialize, Deserialize)]
struct Recorded {
    at: Timestamp,
    jump: Option<ClockJump>,
}

impl Recorded {
    fn jump_at(self, now: Timestamp) -> Option<ClockJump> {
        let (forward_ms, back_ms) = (now.since_ms(self.at), self.at.since_ms(now));
        let latest = now.plus_ms(HUB_CLOCK_DOUBT_MS);
        let jump = match self.jump {
            earlier if forward_ms > HUB_CLOCK_JUMP_MS => {
                let ahead_ms = earlier.map_or(0, |jump| jump.ahead_ms).saturating_add(forward_ms);
                ClockJump { ahead_ms, to: now, until: latest }
            }
            Some(ClockJump { ahead_ms, to, until }) => ClockJump {
                ahead_ms: ahead_ms.saturating_sub(back_ms),
                to: to.min(now),
                until: until.min(latest),
            },
            None => return None,
        };
        (jump.ahead_ms > HUB_CLOCK_JUMP_MS && now < jump.until).then_some(jump)
    }
}

fn key() -> Vec<u8> {
    Table::State.key(&[b"clock"])
}

/// The jump that a hub distrusts at `now`. `None` also for the storage of a node that never was a hub.
pub fn clock_jump(storage: &dyn Storage, now: Timestamp) -> Result<Option<ClockJump>> {
    Ok(storage.read::<Recorded>(&key())?.and_then(|recorded| recorded.jump_at(now)))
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

/// When [`due_rows`] first returns a row. A row that a jump has skipped is due by the trusted time, or when the doubt ends.
pub(super) fn first_due(storage: &dyn Storage, work: Work) -> Result<Option<Timestamp>> {
    let first = storage.first_due(work)?;
    let Some(jump) = recorded_jump(storage)? else { return Ok(first) };
    let skipped = first.filter(|at| *at < jump.to).map(|at| at.plus_ms(jump.ahead_ms).min(jump.until));
    Ok(skipped.into_iter().chain(storage.first_due_from(work, jump.to)?).min())
}

/// How far a recorded jump is ahead, whether or not it has ended since.
pub(super) fn recorded_ahead_ms(storage: &dyn Storage) -> Result<u64> {
    Ok(recorded_jump(storage)?.map_or(0, |jump| jump.ahead_ms))
}

fn recorded_jump(storage: &dyn Storage) -> Result<Option<ClockJump>> {
    Ok(storage.read::<Recorded>(&key())?.and_then(|recorded| recorded.jump))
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
        let recorded = storage.read::<Recorded>(&key())?;
        let (before, mut jump) =
            (recorded.and_then(|one| one.jump), recorded.and_then(|one| one.jump_at(now)));
        let neighbours = neighbours.filter(|_| jump == before);
        jump.take_if(|_| neighbours.is_some_and(|clock| !clock.is_wrong()));
        let is_due = recorded.is_none_or(|one| one.at.unix_ms().abs_diff(now.unix_ms()) >= RECORD_EVERY_MS);
        if is_due || jump != before {
            if let (Some(jump), Some(_)) = (&mut jump, neighbours) {
                jump.until = now.plus_ms(HUB_CLOCK_DOUBT_MS);
            }
            storage.write(&key(), &Recorded { at: now, jump }, None)?;
        }
        // Leases were scheduled by the other clock.
        if before.map(|jump| jump.ahead_ms) > jump.map(|jump| jump.ahead_ms) {
            self.resume();
            hosting::repeat_all(storage, now)?;
        }
        Ok(jump)
    }
}
