//! The node's housekeeping: retention, weekly counts, and what changes unannounced, such as the wall clock after a suspend.

use std::time::Duration;

use futures::future::BoxFuture;
use knackmesh_protocol::time::Timestamp;
use tokio::time::{Instant, timeout_at};

use super::Node;
use crate::{
    clock::{self, now},
    service::inquiry::erasure::SWEEP_INTERVAL,
    socket::Handle,
};

/// The wall clock has jumped when it has gained or lost this much against the timers.
const JUMP_MS: u64 = 5000;

/// When the next sweep is due.
pub(super) struct Sweeps {
    interval: Duration,
    poll: BoxFuture<'static, ()>,
    due: Option<Instant>,
    /// The last sweep, by both clocks.
    last: (Timestamp, Instant),
}

impl Sweeps {
    /// Every request enforces retention first, so the many idle homes of a hub need not sweep as often.
    pub fn new(is_hosted: bool) -> Self {
        let interval = if is_hosted { 12 * SWEEP_INTERVAL } else { SWEEP_INTERVAL };
        Sweeps { interval, poll: Box::pin(async {}), due: None, last: (now(), Instant::now()) }
    }

    pub fn schedule(&mut self) {
        self.due = self.due.into_iter().chain([Instant::now() + self.interval]).min();
    }

    /// Cancel safe. [`Node::sweep`] must follow.
    pub async fn wait(&mut self) {
        match self.due {
            Some(due) => drop(timeout_at(due, &mut self.poll).await),
            None => (&mut self.poll).await,
        }
    }
}

impl Node {
    pub(super) fn sweep(&mut self, sweeps: &mut Sweeps, handle: &Handle) {
        let (at, instant) = std::mem::replace(&mut sweeps.last, (now(), Instant::now()));
        if at.plus_ms(instant.elapsed().as_millis() as u64).unix_ms().abs_diff(now().unix_ms()) >= JUMP_MS {
            handle.note_activity();
        }
        self.own.enforce_retention();
        #[cfg(not(target_os = "wasi"))]
        crate::store::expire_upgrade_backup(&self.own.home, now());
        self.count_postings();
        self.tell_news();
        self.schedule_hub_check();
        let retention = self.own.store.next_sweep().ok().flatten();
        sweeps.due =
            retention.and_then(|at| Instant::now().checked_add(at.until(now()).max(sweeps.interval)));
        sweeps.poll = Box::pin(clock::poll(sweeps.interval));
    }
}
