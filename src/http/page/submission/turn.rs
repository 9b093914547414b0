//! One action of a home at a time, so that nothing changes between its comparing and its acting.

use std::sync::Arc;

use knackmesh_protocol::limits::FORM_TURN_MS;
use tokio::sync::Mutex;

use super::Timer;
use crate::page::access::Mark;

#[derive(Debug, Default)]
pub(crate) struct Turns(Arc<Mutex<()>>);

/// It ends when it is dropped, or after [`FORM_TURN_MS`]: an action that is still at work by then has long compared, and is waiting
/// for the network. So no request blocks another for good.
pub(crate) struct Turn {
    _end: Timer,
}

impl Turns {
    /// Waits for the turn of a POST with these marks, unless it needs none.
    pub(crate) async fn take(&self, marks: &[Mark]) -> Option<Turn> {
        if marks.contains(&Mark::Independent) {
            return None;
        }
        let held = self.0.clone().lock_owned().await;
        Some(Turn { _end: Timer::after(FORM_TURN_MS, move || drop(held)) })
    }
}
