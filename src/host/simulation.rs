//! The surroundings of whole nodes in virtual time: a clock, seeded randomness, and servers in memory.
//!
//! A thread is in a simulation only after [`Simulation::enter`], which tests call. No flag, variable or setting leads here.
//! The runtime must have one thread and a paused clock. Reasons: `docs/dev/decisions/code.md`.

pub mod coroutine;

use std::{
    any::{Any, TypeId},
    cell::RefCell,
    collections::BTreeMap,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use knackmesh_protocol::{hub::rules::ClockRecord, time::Timestamp};
use tokio::{runtime::Handle, sync::watch, time::Instant};

thread_local! {
    static CURRENT: RefCell<Option<Simulation>> = const { RefCell::new(None) };
}

/// One simulation, as the tasks of one runtime see it.
#[derive(Clone)]
pub struct Simulation {
    runtime: Handle,
    /// One moment, by the wall clock and by the runtime's.
    origin: (Timestamp, Instant),
    is_browser: bool,
    shared: Arc<Shared>,
}

#[derive(Default)]
struct Shared {
    seed: u64,
    streams: Mutex<BTreeMap<&'static str, blake3::OutputReader>>,
    parts: Mutex<BTreeMap<TypeId, Box<dyn Any + Send>>>,
    outside_changes: watch::Sender<()>,
    clock_error_ms: std::sync::atomic::AtomicI64,
    /// Of the computer, and of the phones.
    followed_clocks: [Mutex<Option<ClockRecord>>; 2],
}

/// Takes the thread out of the simulation when it is dropped.
#[must_use]
pub struct Entered(Option<Simulation>);

/// The simulation that this thread is in.
#[inline]
pub fn current() -> Option<Simulation> {
    if cfg!(target_os = "wasi") {
        return None;
    }
    CURRENT.try_with(|current| current.borrow().clone()).ok().flatten()
}

impl Simulation {
    pub fn new(runtime: &Handle, start: Timestamp, seed: u64) -> Self {
        let shared = Arc::new(Shared { seed, ..Shared::default() });
        Simulation { runtime: runtime.clone(), origin: (start, instant(runtime)), is_browser: false, shared }
    }

    /// The same for a phone. Like a browser's worker, it has a runtime of its own, which its requests block.
    pub fn browser(&self, runtime: &Handle) -> Self {
        let origin = (self.true_time(), instant(runtime));
        Simulation { runtime: runtime.clone(), origin, is_browser: true, shared: self.shared.clone() }
    }

    pub fn enter(&self) -> Entered {
        Entered(CURRENT.replace(Some(self.clone())))
    }

    pub fn is_browser(&self) -> bool {
        self.is_browser
    }

    pub fn runtime(&self) -> &Handle {
        &self.runtime
    }

    pub fn now(&self) -> Timestamp {
        if self.is_browser {
            return self.true_time();
        }
        let error_ms = self.shared.clock_error_ms.load(std::sync::atomic::Ordering::Relaxed);
        Timestamp::from_unix_ms(self.true_time().unix_ms().saturating_add_signed(error_ms))
    }

    /// Makes the wall clock of all nodes that much too late or too early. Timers and phones stay.
    pub fn set_clock_error(&self, ahead_ms: i64) {
        self.shared.clock_error_ms.store(ahead_ms, std::sync::atomic::Ordering::Relaxed);
        self.note_outside_change();
    }

    pub(crate) fn followed_clock(&self) -> &Mutex<Option<ClockRecord>> {
        &self.shared.followed_clocks[usize::from(self.is_browser)]
    }

    pub fn true_time(&self) -> Timestamp {
        self.origin.0.plus_ms((instant(&self.runtime) - self.origin.1).as_millis() as u64)
    }

    /// Each source file has its own stream, so that a home's keys do not depend on the order of unrelated tasks.
    pub(crate) fn fill(&self, file: &'static str, bytes: &mut [u8]) {
        let seed = self.shared.seed.to_le_bytes();
        let stream = || blake3::Hasher::new().update(&seed).update(file.as_bytes()).finalize_xof();
        lock(&self.shared.streams).entry(file).or_insert_with(stream).fill(bytes);
    }

    /// Works with the simulation's one value of a type, such as its network. `work` must not ask for another.
    pub fn with<P: Any + Default + Send, T>(&self, work: impl FnOnce(&mut P) -> T) -> T {
        let mut parts = lock(&self.shared.parts);
        let part = parts.entry(TypeId::of::<P>()).or_insert_with(|| Box::new(P::default()));
        work(part.downcast_mut().expect("a part is stored under its own type"))
    }

    /// Says that the test may have changed something that nodes find only by [polling](crate::clock::poll).
    pub fn note_outside_change(&self) {
        self.shared.outside_changes.send_replace(());
    }

    pub(crate) fn outside_changes(&self) -> watch::Receiver<()> {
        self.shared.outside_changes.subscribe()
    }
}

impl Drop for Entered {
    fn drop(&mut self) {
        CURRENT.set(self.0.take());
    }
}

fn instant(runtime: &Handle) -> Instant {
    let _context = runtime.enter();
    Instant::now()
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
