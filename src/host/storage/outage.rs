//! Faults of the network or of a busy server, which say nothing about an object, and how long they are waited out.

use std::{
    fmt, io, thread,
    time::{Duration, Instant},
};

use backon::{BackoffBuilder, ExponentialBuilder};
use knackmesh_protocol::limits::{STORAGE_RESTORE_RETRY_MS, STORAGE_RETRY_MS};
use tracing::warn;

const BACKOFF: ExponentialBuilder = ExponentialBuilder::new()
    .with_min_delay(Duration::from_millis(100))
    .with_max_delay(Duration::from_secs(3))
    .with_jitter()
    .without_max_times();

/// Whether the storage could not be reached, so that another attempt may succeed.
pub fn is_outage(error: &io::Error) -> bool {
    error.kind() == io::ErrorKind::NetworkDown
}

pub(super) fn outage(cause: impl fmt::Display) -> io::Error {
    io::Error::new(io::ErrorKind::NetworkDown, cause.to_string())
}

pub(super) fn cut(cause: impl fmt::Display) -> io::Error {
    outage(format!("the connection broke during the answer ({cause})"))
}

/// How long a request is repeated.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Patience {
    /// For a running hub, which must notice an outage, and tries again by itself.
    #[default]
    Brief,
    Restore,
}

impl Patience {
    /// Repeats `attempt` while it meets an outage. The time counts from the first failure.
    pub fn retry<T>(self, mut attempt: impl FnMut() -> io::Result<T>) -> io::Result<T> {
        let mut error = match attempt() {
            Err(error) if is_outage(&error) => error,
            done => return done,
        };
        let limit_ms = if self == Patience::Restore { STORAGE_RESTORE_RETRY_MS } else { STORAGE_RETRY_MS };
        let (since, limit) = (Instant::now(), Duration::from_millis(limit_ms));
        let mut is_told = false;
        for pause in BACKOFF.build().take_while(|pause| since.elapsed() + *pause < limit) {
            if !is_told && since.elapsed() > Duration::from_millis(STORAGE_RETRY_MS) {
                warn!(%error, "waiting for the storage, for up to {} seconds", limit.as_secs());
                is_told = true;
            }
            thread::sleep(pause);
            error = match attempt() {
                Err(error) if is_outage(&error) => error,
                done => return done,
            };
        }
        Err(error)
    }
}
