//! How a command that runs on is asked to end: Ctrl-C, SIGTERM, and a terminal that is closed.

use tokio::signal::unix::{Signal, SignalKind, signal};

use crate::api::{Error, Exit};

/// The signals that end it, each as cleanly as the others.
pub(super) struct Ending {
    terminate: Signal,
    interrupt: Signal,
    /// `None` where the command was told to outlive its terminal (`nohup`).
    hang_up: Option<Signal>,
}

impl Ending {
    pub fn new() -> Result<Self, Error> {
        let listen = |kind| {
            signal(kind).map_err(|e| {
                Error::new(Exit::Failed, format!("cannot install signal handlers: {e}"), "check the system")
            })
        };
        let hang_up = (!outlives_its_terminal()).then(|| listen(SignalKind::hangup())).transpose()?;
        Ok(Ending {
            terminate: listen(SignalKind::terminate())?,
            interrupt: listen(SignalKind::interrupt())?,
            hang_up,
        })
    }

    /// Waits for the first of them.
    pub async fn asked(&mut self) {
        let Ending { terminate, interrupt, hang_up } = self;
        let hung_up = async {
            match hang_up {
                Some(signal) => drop(signal.recv().await),
                None => std::future::pending().await,
            }
        };
        tokio::select! {
            _ = terminate.recv() => {}
            _ = interrupt.recv() => {}
            () = hung_up => {}
        }
    }
}

/// Whether SIGHUP is ignored, which listening to it would undo. Where the system does not say, it is left as it is.
fn outlives_its_terminal() -> bool {
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let ignored = status.lines().find_map(|line| line.strip_prefix("SigIgn:"));
    ignored.and_then(|mask| u64::from_str_radix(mask.trim(), 16).ok()).is_none_or(|mask| mask & 1 == 1)
}
