//! Removing from the files what was deleted from the stores: write-ahead logs, and the index's words.
//!
//! The latter rewrites segments. So a first withdrawal is followed within seconds, and the next after a pause that grows with the store.

use std::time::Duration;

use tokio::time::Instant;
use tracing::debug;

use super::Node;
use crate::system::is_browser;

/// Lets the steps of one erasure share a scrub.
const DELAY: Duration = Duration::from_secs(2);
/// The pause after a failure, and the longest one.
const RETRY: Duration = Duration::from_secs(60);
const PAUSE_MAX: Duration = Duration::from_secs(24 * 3600);
/// The bytes that are rewritten on average in a second at most.
const SUMMARIES_BYTES_PER_SECOND: u64 = 256 << 10;

/// When the summaries and `own.db` are scrubbed next.
pub(crate) struct Scrubs {
    summaries: Scrub,
    own: Scrub,
}

struct Scrub {
    due: Option<Instant>,
    earliest: Instant,
}

impl Scrub {
    fn new() -> Self {
        Scrub { due: None, earliest: Instant::now() }
    }

    fn request(&mut self, is_needed: bool) {
        if is_needed {
            self.due.get_or_insert(self.earliest.max(Instant::now() + DELAY));
        }
    }

    fn is_due(&self, is_stopping: bool) -> bool {
        self.due.is_some_and(|due| is_stopping || due <= Instant::now())
    }

    fn record(&mut self, pause: Result<Duration, impl std::fmt::Display>) {
        match pause {
            Ok(pause) => *self = Scrub { due: None, earliest: Instant::now() + pause.min(PAUSE_MAX) },
            Err(error) => {
                debug!(%error, "deleted data is still in a file");
                self.due = Some(Instant::now() + RETRY);
            }
        }
    }
}

impl Node {
    /// A hub may have been killed before a scrub, or have erased a member while it was stopped.
    pub(crate) fn first_scrubs(&self) -> Scrubs {
        let mut scrubs = Scrubs { summaries: Scrub::new(), own: Scrub::new() };
        scrubs.summaries.request(self.hub_server.is_some() && self.shelf.has_deleted());
        scrubs
    }

    /// Carries out what is due, and returns when the next scrub is.
    pub(crate) fn scrub(&mut self, scrubs: &mut Scrubs, is_stopping: bool) -> Option<Instant> {
        if is_browser() {
            return None;
        }
        scrubs.summaries.request(std::mem::take(&mut self.shelf.has_withdrawn));
        scrubs.own.request(std::mem::take(&mut self.own.erasures.has_stale_copies));
        if scrubs.summaries.is_due(is_stopping) {
            self.commit_summaries();
            let pause = |bytes: u64| Duration::from_secs(bytes / SUMMARIES_BYTES_PER_SECOND);
            scrubs.summaries.record(self.shelf.scrub().map(pause));
        }
        if scrubs.own.is_due(is_stopping) {
            scrubs.own.record(self.own.store.flush_erased().map(|()| Duration::ZERO));
        }
        scrubs.summaries.due.into_iter().chain(scrubs.own.due).min()
    }
}
