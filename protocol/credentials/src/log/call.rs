//! What one home asks another about logs, by the request protocol or by HTTP, and what it is answered.

use serde::{Deserialize, Serialize};

use super::copy::{Hashes, Piece};
use crate::limits::{LOG_ENTRIES_PER_REQUEST, LOG_PAGE};

/// Where a cosigner takes [`Call::Cosign`] over HTTP, as C2SP tlog-witness has it.
pub const COSIGN_PATH: &str = "/add-checkpoint";

/// Where it takes every call, in CBOR.
pub const CALL_PATH: &str = "/knackmesh-log";

/// What is asked. Texts are bounded and verified by whoever reads them; a log is named by its verifier key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Call {
    /// Sign this [`Submission`](super::cosigning::Submission).
    Cosign(String),
    /// What do you hold of this log?
    Held(String),
    /// Add this to your copy.
    Keep {
        /// Of which log.
        log: String,
        /// The next piece of the state that you cosigned last.
        piece: Piece,
    },
    /// Give me entries of your copy.
    Entries {
        /// Of which log.
        log: String,
        /// The place of the first.
        from: u64,
    },
    /// Take in these [`Rumour`](super::rumour::Rumour)s, of which [`LOGS_TOLD_MAX`](crate::limits::LOGS_TOLD_MAX) are read.
    Tell(Vec<String>),
}

impl Call {
    /// As how many further requests it counts against the budget of whoever asks.
    pub fn cost(&self) -> usize {
        match self {
            Call::Cosign(_) | Call::Held(_) => 0,
            Call::Keep { piece, .. } => piece.entries.0.len() / LOG_ENTRIES_PER_REQUEST,
            Call::Entries { .. } => LOG_PAGE / LOG_ENTRIES_PER_REQUEST,
            Call::Tell(rumours) => rumours.len(),
        }
    }
}

/// What is answered.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Answer {
    /// To `Cosign` and `Tell`, and to whatever is refused: what HTTP would say.
    Said {
        /// The status, as C2SP tlog-witness has it.
        status: u16,
        /// A signature's line, a size, or why not.
        body: String,
    },
    /// To `Held` and `Keep`.
    Held {
        /// The state that was cosigned last, with the log's signature.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        state: Option<String>,
        /// How many entries the copy has; nothing where none is kept.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        copied: Option<u64>,
    },
    /// To `Entries`: none where the copy ends.
    Entries(Hashes<LOG_PAGE>),
}

impl Answer {
    /// A status with a line of text.
    pub fn said(status: u16, line: impl std::fmt::Display) -> Self {
        Answer::Said { status, body: format!("{line}\n") }
    }

    /// That of a home that cannot answer now. Why not is not for others to read.
    pub fn unavailable() -> Self {
        Answer::said(503, "the cosigner cannot sign now")
    }
}
