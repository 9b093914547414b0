//! Commands as tasks of a test, which reads their output and asks them to end.

use std::{cell::RefCell, ffi::OsString, fmt, pin::Pin, process::ExitCode, rc::Rc};

use tokio::sync::Notify;

tokio::task_local! {
    static TERMINAL: Rc<Terminal>;
}

/// Takes the place of a process's streams and signals.
#[derive(Default)]
pub struct Terminal {
    pub stdout: RefCell<String>,
    pub stderr: RefCell<String>,
    pub termination: Notify,
}

impl Terminal {
    /// Runs a command line, whose first word is the program's name.
    pub fn run(self: Rc<Self>, arguments: Vec<OsString>) -> Pin<Box<dyn Future<Output = ExitCode>>> {
        Box::pin(TERMINAL.scope(self, async move {
            match super::parse(&arguments) {
                Ok((cli, screen)) => super::run(cli, screen).await,
                Err(code) => code,
            }
        }))
    }

    pub(super) fn current() -> Option<Rc<Terminal>> {
        TERMINAL.try_with(Rc::clone).ok()
    }
}

/// Appends a line without its colours.
pub(super) fn append(stream: &RefCell<String>, line: &dyn fmt::Display) {
    stream.borrow_mut().extend(anstream::adapter::strip_str(&format!("{line}\n")));
}
