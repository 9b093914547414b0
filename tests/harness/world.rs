//! Virtual time: whole nodes in the test's own process, on a network in memory, with a clock that moves only while the test waits.
//!
//! In a test with `#[virtual_time]`, [`Knack`](super::Knack) runs its commands and its node here instead of in processes.

use std::{
    cell::RefCell,
    path::Path,
    process::{Command, ExitCode},
    rc::Rc,
    time::Duration,
};

use axum::http::{Request, Response};
use knackmesh_cli::internals::Terminal;
use knackmesh_node::{
    fetch::memory,
    simulation::{self, Simulation},
    system,
};
use knackmesh_protocol::time::Timestamp;
use tempfile::TempDir;
use tokio::{
    runtime::{Builder, Runtime},
    task::{JoinHandle, LocalSet},
};
use tracing_subscriber::fmt::format::Writer;

use super::Outcome;

/// Monday, 4 January 2027, 09:00 UTC.
pub const START: Timestamp = Timestamp::from_unix_ms(1_799_053_200_000);
pub const DAY: Duration = Duration::from_secs(86_400);

/// What passes before each command or request, as starting a process would take.
const STEP: Duration = Duration::from_millis(20);
/// A command that takes longer hangs.
const COMMAND_MAX: Duration = Duration::from_secs(600);

thread_local! {
    static WORLD: RefCell<Option<Rc<(LocalSet, Runtime)>>> = const { RefCell::new(None) };
}

pub fn paused_runtime() -> Runtime {
    Builder::new_current_thread().enable_all().start_paused(true).build().expect("a runtime")
}

/// Runs a test in a world of its own.
pub fn run<T: Send>(test: impl FnOnce() -> T + Send) -> T {
    struct End;
    impl Drop for End {
        fn drop(&mut self) {
            WORLD.take();
        }
    }
    if let Ok(filter) = std::env::var("RUST_LOG") {
        let time: fn(&mut Writer<'_>) -> std::fmt::Result =
            |to| to.write_str(&knackmesh::node::now().to_rfc3339_seconds());
        let _ =
            tracing_subscriber::fmt().with_env_filter(filter).with_timer(time).with_test_writer().try_init();
    }
    on_large_stack(|| {
        let runtime = paused_runtime();
        let _entered = Simulation::new(runtime.handle(), START, 1).enter();
        let _end = End;
        WORLD.set(Some(Rc::new((LocalSet::new(), runtime))));
        super::visitor::IN_MEMORY.set(Some(request));
        test()
    })
}

/// Unoptimised futures of whole workflows overflow a test's own stack.
pub fn on_large_stack<T: Send>(work: impl FnOnce() -> T + Send) -> T {
    let name = std::thread::current().name().unwrap_or_default().to_owned();
    let thread = std::thread::Builder::new().name(name).stack_size(64 << 20);
    let ended = std::thread::scope(|scope| thread.spawn_scoped(scope, work).expect("a thread").join());
    ended.unwrap_or_else(|panic| std::panic::resume_unwind(panic))
}

pub fn is_virtual() -> bool {
    simulation::current().is_some()
}

/// A temporary folder. Nothing in a world is killed, so there it is in memory if that has room, and syncs cost nothing.
pub fn folder() -> TempDir {
    let memory = Path::new("/dev/shm");
    let is_in_memory = is_virtual() && system::disk_space(memory).is_some_and(|(free, _)| free > 1 << 30);
    let parent = if is_in_memory { memory.to_owned() } else { std::env::temp_dir() };
    TempDir::with_prefix_in("knack-test-", parent).expect("a temporary folder")
}

pub fn simulation() -> Simulation {
    simulation::current().expect("a test with #[virtual_time]")
}

fn world() -> Rc<(LocalSet, Runtime)> {
    WORLD.with_borrow(Clone::clone).expect("a test with #[virtual_time]")
}

/// Lets the world run until the future is ready. Without a world, the future gets a runtime of its own.
pub fn block_on<T>(future: impl Future<Output = T>) -> T {
    if !is_virtual() {
        return Runtime::new().expect("a runtime").block_on(future);
    }
    let (tasks, runtime) = &*world();
    tasks.block_on(runtime, future)
}

/// Lets time pass: virtual time, if the test has it.
pub fn sleep(time: Duration) {
    match is_virtual() {
        true => block_on(async { tokio::time::sleep(time).await }),
        false => std::thread::sleep(time),
    }
}

/// Lets days pass, in which the running nodes do all that becomes due.
pub fn advance(days: u32) {
    assert!(is_virtual());
    sleep(DAY * days);
}

/// Whole days from the world's start to a moment.
pub fn day_of(at: Timestamp) -> u32 {
    (at.since_ms(START) / DAY.as_millis() as u64) as u32
}

/// Asks one of the world's web servers.
#[track_caller]
pub fn request(request: Request<Vec<u8>>) -> Response<Vec<u8>> {
    sleep(STEP);
    let response = block_on(memory::send(&simulation(), request)).expect("the server answers");
    simulation().note_outside_change();
    response
}

/// A command of the program that runs in the world.
pub struct Task {
    pub terminal: Rc<Terminal>,
    code: JoinHandle<ExitCode>,
}

impl Task {
    pub fn start(command: &Command) -> Task {
        let is_plain =
            command.get_current_dir().is_none() && command.get_envs().all(|(_, value)| value.is_none());
        assert!(is_plain, "a folder or a variable needs a process: {command:?}");
        sleep(STEP);
        let (terminal, arguments) = (Rc::<Terminal>::default(), command.get_args().map(Into::into));
        let running = terminal.clone().run(["knack".into()].into_iter().chain(arguments).collect());
        Task { terminal, code: world().0.spawn_local(running) }
    }

    #[track_caller]
    pub fn finish(self) -> Outcome {
        let ended = block_on(async { tokio::time::timeout(COMMAND_MAX, self.code).await });
        let code = ended.expect("the command ends").expect("no panic");
        simulation().note_outside_change();
        let code = (0..=u8::MAX).find(|number| ExitCode::from(*number) == code).map(i32::from);
        Outcome { code, stdout: self.terminal.stdout.take(), stderr: self.terminal.stderr.take() }
    }
}
