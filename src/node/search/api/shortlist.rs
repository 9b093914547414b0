//! What an employer asks about the shortlist, and the file by which a score can be reckoned again.

use knackmesh_protocol::{ranking::Term, time::Timestamp};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::{ChecksRow, SkillRow, rfc3339, schemas};

/// Somebody on the shortlist.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Listed")]
pub struct ListedRow {
    /// Their number on it.
    pub number: u64,
    /// The holder's DID.
    pub holder: String,
    /// For which query or role they were found.
    pub sought: String,
    /// What was found of them.
    #[serde(flatten)]
    pub found: FoundRow,
    /// Where they are reached; null where they did not say.
    pub contact: Option<String>,
    /// What was noted.
    pub note: String,
    /// When they were put on the list.
    #[serde(with = "rfc3339")]
    #[schemars(with = "schemas::DateTime")]
    pub added: Timestamp,
    /// When they are taken off: the end of what was undertaken towards them.
    #[serde(with = "rfc3339")]
    #[schemars(with = "schemas::DateTime")]
    pub kept_until: Timestamp,
    /// Whether what they published still stands.
    pub consent: bool,
    /// When that ends.
    #[serde(with = "rfc3339")]
    #[schemars(with = "schemas::DateTime")]
    pub consent_until: Timestamp,
}

/// What is kept of a verified person.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct FoundRow {
    /// What they proved.
    pub skills: Vec<SkillRow>,
    /// Whether every issuer was on the trust list.
    pub recognised: bool,
    /// The score; null for who was not found by a query.
    pub score: Option<i64>,
    /// What it is made of.
    #[schemars(with = "Vec<schemas::Points>")]
    pub explanation: Vec<Term>,
    /// The six checks of each credential.
    pub checks: Vec<ChecksRow>,
}

/// A score with all that it was made from, for whoever wants to reckon it again.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ScoreFile {
    /// The seeker's signed score statement, hexadecimal CBOR.
    pub statement: String,
    /// The holder's signed summary, hexadecimal CBOR.
    pub summary: String,
}
