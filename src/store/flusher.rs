//! Flushing a database shortly after a change, on a thread that sleeps while nothing changes.

use std::{
    sync::{
        Arc, OnceLock,
        atomic::{AtomicBool, Ordering::SeqCst},
        mpsc,
    },
    thread::{self, JoinHandle},
    time::Duration,
};

/// The longest that a change waits for its flush.
const DELAY: Duration = Duration::from_millis(500);

pub(super) struct Flusher {
    shared: Arc<Shared>,
    /// From the first change on; `None` where there are no threads. It ends when the sender is dropped.
    thread: OnceLock<Option<(mpsc::Sender<()>, JoinHandle<()>)>>,
}

struct Shared {
    flush: Box<dyn Fn() + Send + Sync>,
    is_due: AtomicBool,
}

impl Flusher {
    pub fn new(flush: impl Fn() + Send + Sync + 'static) -> Self {
        let shared = Arc::new(Shared { flush: Box::new(flush), is_due: AtomicBool::new(false) });
        Flusher { shared, thread: OnceLock::new() }
    }

    /// Has a change flushed. False if there is no thread for that: then the caller flushes.
    pub fn schedule(&self) -> bool {
        let Some((wake, _)) = self.thread.get_or_init(|| self.spawn()) else { return false };
        self.shared.is_due.swap(true, SeqCst) || wake.send(()).is_ok()
    }

    fn spawn(&self) -> Option<(mpsc::Sender<()>, JoinHandle<()>)> {
        let (shared, (wake, woken)) = (self.shared.clone(), mpsc::channel());
        let run = move || {
            while woken.recv().is_ok() && woken.recv_timeout(DELAY) == Err(mpsc::RecvTimeoutError::Timeout) {
                shared.is_due.store(false, SeqCst);
                (shared.flush)();
            }
        };
        Some((wake, thread::Builder::new().name("flusher".into()).spawn(run).ok()?))
    }
}

impl Drop for Flusher {
    /// Waits for the thread, so that the database is closed and its lock is free when its owner is gone.
    fn drop(&mut self) {
        if let Some((wake, thread)) = self.thread.take().flatten() {
            drop(wake);
            let _ = thread.join();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn changes_are_flushed_together_and_later_ones_again() {
        let (flushed, flushes) = mpsc::channel();
        let flusher = Flusher::new(move || _ = flushed.send(()));
        for _ in 0..2 {
            assert!(flusher.schedule() && flusher.schedule());
            assert_eq!(flushes.recv(), Ok(()));
        }
        drop(flusher);
        assert_eq!(flushes.recv(), Err(mpsc::RecvError));
    }
}
