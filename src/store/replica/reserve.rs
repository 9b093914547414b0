//! Room that a hub holds on its disk, in the file `reserve`, for the time when something else has filled it.
//!
//! It is lent to one write at a time: an ending, a sign-in, a segment of the journal, or a checkpoint, which needs room before
//! it frees any. What that write leaves is taken back at once, so that neither other writes nor another program get it.

use std::{
    fs,
    path::PathBuf,
    sync::{Arc, Mutex},
};

use knackmesh_protocol::limits::HUB_DISK_HELD_BYTES;
use tracing::debug;

use super::{Replica, lock};
use crate::{
    home::{Home, RESERVE},
    system,
};

/// With less than this part of it, a commit might leave no room for its segment.
const LAST_PART: u64 = 16;

pub(super) struct Reserve {
    dir: PathBuf,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    /// 0 in a home that is no hub.
    size: u64,
    held: u64,
    loans: usize,
}

/// The reserve is free space until this is dropped.
pub(crate) struct Loan(Arc<Reserve>);

fn size_on(disk_bytes: u64) -> u64 {
    HUB_DISK_HELD_BYTES.min(disk_bytes / 20)
}

impl Replica {
    /// Makes a hub's reserve as whole as the disk allows. Returns the free bytes beside it, and those of the disk.
    pub fn hold_reserve(&self) -> Option<(u64, u64)> {
        let (reserve, mut state) = (&self.reserve, lock(&self.reserve.state));
        state.size = size_on(system::disk_space(&reserve.dir)?.1);
        reserve.fill(&mut state);
        let lent = if state.loans > 0 { state.size } else { 0 };
        system::disk_space(&reserve.dir).map(|(free, total)| (free.saturating_sub(lent), total))
    }

    /// Whether the disk has no room for the journal, so that a commit would not reach the replica.
    pub fn is_starved(&self) -> bool {
        let has_journal = self.progress.borrow().based.is_some();
        has_journal && self.reserve.is_spent()
    }
}

impl Reserve {
    pub fn of(root: &Home) -> Arc<Self> {
        let dir = root.dir().to_owned();
        let disk = dir.join("hub.toml").exists().then(|| system::disk_space(&dir)).flatten();
        let size = disk.map_or(0, |(_, total)| size_on(total));
        Arc::new(Reserve { dir, state: Mutex::new(State { size, ..State::default() }) })
    }

    /// `None` while the disk has room without it.
    pub fn lend(self: &Arc<Self>) -> Option<Loan> {
        let mut state = lock(&self.state);
        if state.loans == 0 {
            if !self.has_less_than(state.size) {
                return None;
            }
            if let Err(error) = fs::remove_file(self.dir.join(RESERVE)) {
                debug!(%error, "the hub has no reserve to lend");
            }
            state.held = 0;
        }
        state.loans += 1;
        Some(Loan(self.clone()))
    }

    fn is_spent(&self) -> bool {
        let mut state = lock(&self.state);
        let least = state.size / LAST_PART;
        if state.held >= least || !self.has_less_than(least) {
            return false;
        }
        // This process may not have looked at the file yet.
        self.fill(&mut state);
        state.held < least
    }

    fn has_less_than(&self, bytes: u64) -> bool {
        bytes > 0 && system::disk_space(&self.dir).is_some_and(|(free, _)| free < bytes)
    }

    fn fill(&self, state: &mut State) {
        if state.loans == 0 {
            let held = system::set_aside(&self.dir.join(RESERVE), state.size);
            state.held = held.inspect_err(|error| debug!(%error, "the hub holds no reserve")).unwrap_or(0);
        }
    }
}

impl Drop for Loan {
    fn drop(&mut self) {
        let mut state = lock(&self.0.state);
        state.loans -= 1;
        self.0.fill(&mut state);
    }
}
