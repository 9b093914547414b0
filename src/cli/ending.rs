//! How a command that runs on is asked to end: Ctrl-C, a request of the system, and a terminal that is closed.

use std::rc::Rc;

use crate::{
    api::{Error, Exit},
    system::Termination,
    terminal::Terminal,
};

/// The signals that end it, each as cleanly as the others.
pub(super) enum Ending {
    Process(Termination),
    Task(Rc<Terminal>),
}

impl Ending {
    pub fn new() -> Result<Self, Error> {
        if let Some(terminal) = Terminal::current() {
            return Ok(Ending::Task(terminal));
        }
        Termination::listen().map(Ending::Process).map_err(|e| {
            Error::new(Exit::Failed, format!("cannot install signal handlers: {e}"), "check the system")
        })
    }

    /// Waits for the first of them.
    pub async fn asked(&mut self) {
        match self {
            Ending::Process(termination) => termination.requested().await,
            Ending::Task(terminal) => terminal.termination.notified().await,
        }
    }
}
