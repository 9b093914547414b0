//! The node's housekeeping: retention, weekly counts, and what changes unannounced, such as the wall clock after a suspend.

use std::time::Duration;

use futures::future::BoxFuture;
use knackmesh_protocol::{hub::rules::TrustedTime, time::Timestamp};
use tokio::time::{Instant, timeout_at};
use tracing::{debug, warn};

use super::Node;
use crate::{
    api::Error,
    clock::{self, now},
    inquiry::erasure::SWEEP_INTERVAL,
    socket::Handle,
    system::is_browser,
};

/// The wall clock has jumped when it has gained or lost this much against the timers.
const JUMP_MS: u64 = 5000;

/// The pause between two attempts to leave a read-only store, since each copies it.
const REOPEN_PAUSE: Duration = Duration::from_secs(30);

/// When the next sweep is due.
pub(crate) struct Sweeps {
    interval: Duration,
    poll: BoxFuture<'static, ()>,
    due: Option<Instant>,
    /// The last sweep, by both clocks.
    last: (Timestamp, Instant),
    /// How far the clock was ahead of the trusted time then, and whether it was settled.
    doubt: (u64, bool),
    reopen_at: Instant,
}

impl Sweeps {
    /// Every request enforces retention first, so the many idle homes of a hub need not sweep as often.
    pub fn new(is_hosted: bool) -> Self {
        let interval = if is_hosted { 12 * SWEEP_INTERVAL } else { SWEEP_INTERVAL };
        Sweeps {
            interval,
            poll: Box::pin(async {}),
            due: None,
            last: (now(), Instant::now()),
            doubt: (0, true),
            reopen_at: Instant::now(),
        }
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
    pub(crate) fn sweep(&mut self, sweeps: &mut Sweeps, handle: &Handle) {
        let (at, instant) = std::mem::replace(&mut sweeps.last, (now(), Instant::now()));
        if at.plus_ms(instant.elapsed().as_millis() as u64).unix_ms().abs_diff(now().unix_ms()) >= JUMP_MS {
            handle.note_activity();
        }
        if !is_browser() && sweeps.reopen_at <= Instant::now() && self.own.store.can_reopen(&self.own.home) {
            sweeps.reopen_at = Instant::now() + REOPEN_PAUSE;
            if let Err(error) = self.own.reopen_store() {
                warn!(%error, "the home stays read-only");
            }
            handle.note_activity();
        }
        self.own.enforce_retention();
        let time = self
            .review_clock(sweeps, handle)
            .inspect_err(|error| debug!(%error, "the clock was not reviewed"))
            .ok();
        #[cfg(not(target_os = "wasi"))]
        if let Some(time) = time {
            crate::store::expire_upgrade_backup(&self.own.home, time);
            crate::store::replica::expire_damaged_copy(&self.own.home, time);
        }
        self.count_postings();
        self.tell_news();
        self.schedule_hub_check();
        let retention =
            self.own.store.next_sweep().ok().flatten().zip(time).map(|(at, time)| time.on_clock(at));
        sweeps.due =
            retention.and_then(|at| Instant::now().checked_add(at.until(now()).max(sweeps.interval)));
        sweeps.poll = Box::pin(clock::poll(sweeps.interval));
    }

    /// Wakes what has waited for the trusted time, and lets neighbours confirm the clock of a home that is no hub.
    fn review_clock(&mut self, sweeps: &mut Sweeps, handle: &Handle) -> Result<TrustedTime, Error> {
        let time = self.own.trusted_time()?;
        let doubt = (time.ahead_ms(), time.is_settled());
        let has_changed = std::mem::replace(&mut sweeps.doubt, doubt) != doubt;
        if has_changed {
            handle.note_activity();
            self.own.has_posted = true;
        }
        if time.is_settled() || self.own.store.has_hub_clock(&self.own.home)? {
            return Ok(time);
        }
        if has_changed {
            self.peer.forget_clocks();
        } else if let Some(neighbours) = self.peer.clock_difference() {
            let compared = self.own.store.compare_clock(neighbours).map_err(Error::from);
            self.own.commit(compared)?;
        }
        Ok(time)
    }
}
