//! Blocking work in a simulation. It has a thread, but takes turns with the runtime: only one of them runs at a time.
//!
//! So computing takes no virtual time, and the clock goes on while the work waits in [`block_on`]. Tokio's blocking pool would stop
//! the clock meanwhile, and a request whose server waits for a timer would never end.

use std::{
    cell::{OnceCell, RefCell},
    future::poll_fn,
    panic::resume_unwind,
    pin::pin,
    sync::mpsc::{Receiver, Sender, channel},
    task::{Context, Poll, Waker},
};

use tokio::task::JoinHandle;

use super::Simulation;

/// As a main thread's, since a phone runs its whole app on one.
const STACK_BYTES: usize = 8 << 20;

thread_local! {
    /// How this thread ends its turn, and gets the next.
    static TURNS: OnceCell<(Sender<()>, Receiver<Waker>)> = const { OnceCell::new() };
    /// Of the task that gives this thread its turns. The task's first poll needs no waking.
    static WAKER: RefCell<Waker> = RefCell::new(Waker::noop().clone());
}

/// Runs `work` until it first waits, and the rest as a task.
pub fn spawn<T: Send + 'static>(
    simulation: &Simulation,
    work: Box<dyn FnOnce() -> T + Send>,
) -> JoinHandle<T> {
    if simulation.is_browser() {
        return simulation.runtime().spawn(async { work() });
    }
    let ((pause, paused), (resume, resumed), own) = (channel(), channel(), simulation.clone());
    let thread = std::thread::Builder::new().stack_size(STACK_BYTES).spawn(move || {
        let _context = (own.enter(), own.runtime().enter());
        TURNS.with(|turns| drop(turns.set((pause, resumed))));
        work()
    });
    let thread = thread.expect("a thread for a simulation");
    // Both channels close when the thread ends.
    let _ = paused.recv();
    let turns = poll_fn(move |cx| match resume.send(cx.waker().clone()).is_ok() && paused.recv().is_ok() {
        true => Poll::Pending,
        false => Poll::Ready(()),
    });
    simulation.runtime().spawn(async move {
        turns.await;
        thread.join().unwrap_or_else(|panic| resume_unwind(panic))
    })
}

/// Waits for a future, on a thread of [`spawn`]. The thread unwinds silently if the simulation ends first.
pub fn block_on<F: Future>(future: F) -> F::Output {
    // A phone calls this within a task, whose budget is not renewed meanwhile.
    let mut future = pin!(tokio::task::coop::unconstrained(future));
    loop {
        let waker = WAKER.with_borrow(Waker::clone);
        if let Poll::Ready(output) = future.as_mut().poll(&mut Context::from_waker(&waker)) {
            return output;
        }
        let next = TURNS.with(|turns| {
            let (pause, resumed) = turns.get().expect("only blocking work may block");
            pause.send(()).ok().and_then(|()| resumed.recv().ok())
        });
        WAKER.set(next.unwrap_or_else(|| resume_unwind(Box::new(()))));
    }
}
