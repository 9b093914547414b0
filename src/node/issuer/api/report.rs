//! What an issuer is told of what it has issued.

use std::{fmt, str::FromStr};

use knackmesh_protocol::{credential::status::Purpose, time::Timestamp};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    api::{rfc3339, schemas},
    clock::LocalTime,
    store::Registered,
};

/// A credential that this home has issued.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Issued")]
pub struct IssuedRow {
    /// Its `id`.
    pub id: String,
    /// What it is called.
    pub name: Option<String>,
    /// Whom it is about, when that is one DID.
    pub subject: Option<String>,
    /// Who signed it.
    pub issuer: String,
    /// What it is secured by: a cryptosuite, or a kind of token.
    pub format: String,
    /// When it was issued.
    #[serde(with = "rfc3339")]
    #[schemars(with = "schemas::DateTime")]
    pub issued: Timestamp,
    /// When it ceases to hold.
    #[schemars(with = "Option<schemas::DateTime>")]
    pub valid_until: Option<LocalTime>,
    /// How it stands.
    pub standing: Standing,
    /// Whom it is about and what it belongs to, as the issuer remembers it.
    #[serde(default)]
    #[schemars(with = "schemas::Registered")]
    pub registered: Registered,
    /// Its places in status lists; none when it was issued without a status.
    pub status: Vec<StatusRow>,
    /// Who may change it, where the web UI lists a licence of a hub's association.
    #[doc(hidden)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(skip)]
    pub oversight: Option<super::roll::Oversight>,
}

/// How a credential stands with its issuer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Standing {
    /// Neither revoked nor suspended.
    Good,
    /// Suspended.
    Suspended,
    /// Revoked, for good.
    Revoked,
    /// Issued without a status: it can be neither.
    NoStatus,
}

/// A place in a status list.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "StatusPlace")]
pub struct StatusRow {
    /// What the list is for.
    #[schemars(with = "String")]
    pub purpose: Purpose,
    /// Its URL.
    pub list: String,
    /// The place.
    pub index: u64,
    /// Whether it is set.
    pub set: bool,
    /// Since when.
    #[serde(with = "rfc3339::optional")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub since: Option<Timestamp>,
    /// Why, as the issuer noted. It is not published.
    pub reason: Option<String>,
}

/// The result of a revocation, suspension or reinstatement.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct StatusChange {
    /// Whether anything changed.
    pub changed: bool,
    /// The credential as it stands now.
    #[serde(flatten)]
    pub row: IssuedRow,
    /// The URL of the status list that must be published again.
    pub list: String,
}

/// A status list that was written to a file.
#[derive(Clone, Debug, Serialize)]
pub struct ExportedList {
    /// The last part of its URL.
    pub name: String,
    /// Where it must be published.
    pub url: String,
    /// The file.
    pub file: String,
    /// Revocation or suspension.
    pub purpose: Purpose,
    /// How many credentials have an index in it.
    pub credentials: u64,
    /// How many of them it revokes or suspends.
    pub set: u64,
}

impl fmt::Display for Standing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(match self {
            Standing::Good => "good",
            Standing::Suspended => "suspended",
            Standing::Revoked => "revoked",
            Standing::NoStatus => "no status",
        })
    }
}

/// Not the name of a [`Standing`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("it is good, suspended, revoked or no_status")]
pub struct NotAStanding;

impl FromStr for Standing {
    type Err = NotAStanding;

    fn from_str(name: &str) -> Result<Self, NotAStanding> {
        match name {
            "good" => Ok(Standing::Good),
            "suspended" => Ok(Standing::Suspended),
            "revoked" => Ok(Standing::Revoked),
            "no_status" => Ok(Standing::NoStatus),
            _ => Err(NotAStanding),
        }
    }
}
