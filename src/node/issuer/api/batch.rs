//! Reports of batch issuance.

use knackmesh_protocol::skill::Level;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::{Error, IssuedRow, Standing, schemas};

/// What a batch issued into a folder, or would issue.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct BatchReport {
    /// The folder.
    pub out: String,
    /// Whether this is a preview, and nothing was issued.
    pub dry_run: bool,
    /// Credentials that were issued now; none in a preview.
    pub issued: usize,
    /// Those that would be, in a preview.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub would_issue: Option<usize>,
    /// Those that were issued in an earlier run.
    pub issued_before: usize,
    /// Those that were revoked, since new ones replace them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub replaced: Vec<String>,
    /// How many replaced badges have no status, and stay valid.
    #[serde(skip)]
    pub irrevocable: usize,
    /// People who get no badge because of an earlier one.
    pub skipped: Vec<Skipped>,
    /// How the table was read, and what was left out of it.
    pub notes: Vec<String>,
    /// Each column with its role, and each skipped row with the reason.
    pub reading: crate::api::table::TableReading,
    /// The file that lists all credentials in the folder.
    pub manifest: Option<String>,
    /// The rows that get or keep a badge.
    pub credentials: Vec<BatchRow>,
}

/// A row of the table, and its badge.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct BatchRow {
    /// The line of the table.
    pub line: u64,
    /// The holder; empty for a badge that is bound to an e-mail address.
    pub did: String,
    /// The achievement's name.
    pub achievement: String,
    /// The skills, as the template names them.
    pub skills: Vec<String>,
    /// Their level.
    #[schemars(with = "schemas::Level")]
    pub level: Level,
    /// The credential's id.
    pub id: String,
    /// The name of its file.
    pub file: String,
    /// Whether an earlier run issued it.
    pub issued_before: bool,
}

/// A row that gets no badge.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[schemars(rename = "SkippedPerson")]
pub struct Skipped {
    /// The line of the table.
    pub line: u64,
    /// The name, and the address or DID.
    pub person: String,
    /// The earlier badge.
    pub id: String,
    /// Why that badge rules out a new one.
    pub reason: SkipReason,
}

impl Skipped {
    #[doc(hidden)]
    pub fn new(line: u64, person: String, id: String, reason: SkipReason) -> Self {
        Skipped { line, person, id, reason }
    }
}

/// Why an earlier badge rules out a new one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum SkipReason {
    /// It was revoked.
    Revoked,
    /// It is suspended.
    Suspended,
    /// It was issued, but is not in the register: the home was restored, or the record erased.
    Unregistered,
}

impl SkipReason {
    /// Why an earlier badge rules out a new one, if it does.
    #[doc(hidden)]
    pub fn of(earlier: &IssuedRow, award_revoked: bool) -> Option<Self> {
        match earlier.standing {
            Standing::Revoked if !award_revoked => Some(Self::Revoked),
            Standing::Suspended => Some(Self::Suspended),
            _ => None,
        }
    }

    /// What happened to the badge, and what to do about it.
    #[doc(hidden)]
    pub fn explain(self) -> (&'static str, &'static str) {
        let again = "--award-revoked awards a new one";
        match self {
            Self::Revoked => ("the badge was revoked", again),
            Self::Suspended => ("the badge is suspended", "`knack issuer reinstate` ends the suspension"),
            Self::Unregistered => (
                "the badge is in the folder but not in this home's register, so it may have been revoked",
                again,
            ),
        }
    }
}

/// Why the home would not issue a badge.
#[derive(Debug, Serialize, Deserialize)]
pub struct Rejection {
    pub error: Error,
    /// The order's skill that the error is about.
    pub skill: Option<String>,
}
