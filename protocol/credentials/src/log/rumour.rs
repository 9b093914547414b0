//! What nodes tell each other of logs, by gossip: the newest state that they checked, evidence of two histories, and disavowals.

use std::fmt;

use super::{Disavowal, Fork, LogError, SignedCheckpoint, VerifierKey};
use crate::limits::GOSSIP_BYTES_MAX;

/// The gossip topic of states, and of evidence of two histories.
pub const TOPIC: &str = "/knack/2/logs";

/// That of disavowals: a node that does not know them would hold them against whoever passes them on.
pub const DISAVOWALS_TOPIC: &str = "/knack/2/disavowals";

/// Something that is known of a log. It was verified when it was read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rumour {
    /// The log.
    pub log: VerifierKey,
    /// What is known.
    pub what: Told,
}

/// What is known of a log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Told {
    /// A state that it signed.
    State(SignedCheckpoint),
    /// Two states that contradict each other.
    Fork(Box<Fork>),
    /// From where on its entries are not its owner's.
    Disavowal(Box<Disavowal>),
}

impl Rumour {
    /// Reads and verifies what a node tells: the log's key in a line, then a state, evidence or a disavowal.
    ///
    /// # Errors
    /// When it is none of them, or the log did not sign it.
    pub fn read(text: &str) -> Result<Self, LogError> {
        if text.len() > GOSSIP_BYTES_MAX {
            return Err(LogError::TooLong(GOSSIP_BYTES_MAX));
        }
        let (log, rest) = text.split_once('\n').ok_or(LogError::Key)?;
        let log: VerifierKey = log.parse()?;
        let what = if Fork::is_one(rest) {
            let fork = Fork::parse(rest)?;
            fork.check(&log)?;
            Told::Fork(Box::new(fork))
        } else if Disavowal::is_one(rest) {
            let disavowal = Disavowal::parse(rest)?;
            disavowal.check(&log)?;
            Told::Disavowal(Box::new(disavowal))
        } else {
            let state = SignedCheckpoint::parse(rest)?;
            state.check(&log)?;
            Told::State(state)
        };
        Ok(Rumour { log, what })
    }

    /// The gossip topic that carries it.
    pub fn topic(&self) -> &'static str {
        match self.what {
            Told::State(_) | Told::Fork(_) => TOPIC,
            Told::Disavowal(_) => DISAVOWALS_TOPIC,
        }
    }

    /// A state, with the log's signature alone.
    pub fn of_state(log: &VerifierKey, state: &SignedCheckpoint) -> Self {
        let mut state = state.clone();
        state.note = state.note.only(log);
        Rumour { log: log.clone(), what: Told::State(state) }
    }
}

impl fmt::Display for Rumour {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{}", self.log)?;
        match &self.what {
            Told::State(state) => state.fmt(f),
            Told::Fork(fork) => fork.fmt(f),
            Told::Disavowal(disavowal) => disavowal.fmt(f),
        }
    }
}
