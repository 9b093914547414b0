//! How a command that runs on is asked to end: Ctrl-C, a request of the system, and a terminal that is closed.

use crate::{
    api::{Error, Exit},
    system::Termination,
};

/// The signals that end it, each as cleanly as the others.
pub(super) struct Ending(Termination);

impl Ending {
    pub fn new() -> Result<Self, Error> {
        Termination::listen().map(Ending).map_err(|e| {
            Error::new(Exit::Failed, format!("cannot install signal handlers: {e}"), "check the system")
        })
    }

    /// Waits for the first of them.
    pub async fn asked(&mut self) {
        self.0.requested().await;
    }
}
