//! When a duty tries again what is still waiting. Nothing here is durable: after a start everything is due.

use std::collections::BTreeMap;

use tokio::time::Instant;

use super::Pass;
use crate::backoff::Backoff;

/// The attempts at one thing.
#[derive(Clone, Copy, Default)]
pub(crate) struct Retry {
    attempts: u32,
    /// `None` before the first attempt.
    pub due: Option<Instant>,
}

impl Retry {
    /// Whether to try now. If not, the duty runs again in time.
    pub fn is_due(&self, pass: &mut Pass<'_>) -> bool {
        let later = self.due.filter(|due| pass.repeats() && Instant::now() < *due);
        pass.again_by(later);
        later.is_none()
    }

    /// Records an attempt, and has the duty run again for the next.
    pub fn back_off(&mut self, pass: &mut Pass<'_>, backoff: Backoff) {
        self.due = Some(Instant::now() + backoff.pause(self.attempts));
        self.attempts = self.attempts.saturating_add(1);
        pass.again_by(self.due);
    }

    /// Records a success of something that is repeated at `due`.
    pub fn restart_at(&mut self, pass: &mut Pass<'_>, due: Instant) {
        *self = Retry { attempts: 0, due: Some(due) };
        pass.again_by(self.due);
    }
}

/// The attempts at each waiting request of one kind.
pub(crate) struct Retries<K>(BTreeMap<K, Retry>);

impl<K> Default for Retries<K> {
    fn default() -> Self {
        Retries(BTreeMap::new())
    }
}

impl<K: Ord> Retries<K> {
    /// Those of `waiting` to try now. Requests that no longer wait are forgotten.
    pub fn due<T>(&mut self, pass: &mut Pass<'_>, mut waiting: Vec<T>, key: impl Fn(&T) -> K) -> Vec<T> {
        let mut before = std::mem::take(&mut self.0);
        self.0 = waiting.iter().filter_map(|one| before.remove_entry(&key(one))).collect();
        waiting.retain(|one| self.0.get(&key(one)).is_none_or(|retry| retry.is_due(pass)));
        waiting
    }

    pub fn back_off(&mut self, pass: &mut Pass<'_>, key: K, backoff: Backoff) {
        self.0.entry(key).or_default().back_off(pass, backoff);
    }
}
