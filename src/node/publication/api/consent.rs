//! What a holder asks about consent: the record, who has seen what, and who has deleted it.

use std::fmt;

use knackmesh_protocol::{inquiry::Purpose, time::Timestamp};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    api::{rfc3339, schemas},
    store::{Act, Shared},
};

/// An act by which consent was given, or ended.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Consent")]
pub struct ConsentRow {
    /// Its number in this home.
    pub number: u64,
    /// `published`, `answered`, `accepted`, `presented` or `withdrawn`.
    #[schemars(with = "schemas::Act")]
    pub act: Act,
    /// `network`, a seeker's DID, or a verifier's name.
    pub to: String,
    /// For what.
    pub purpose: String,
    /// The same as a value; absent where somebody stated the purpose in their own words.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<schemas::PurposeKind>")]
    pub purpose_kind: Option<Purpose>,
    /// Where the recipient answers for the data, and who hosts it; empty where nobody said so.
    pub contact: String,
    /// The same without the host.
    pub contact_address: String,
    /// The domain of the hub that hosts the recipient.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hosted_by: Option<String>,
    /// What was shown, in English.
    pub shown: Vec<String>,
    /// The same as values.
    #[schemars(with = "Vec<schemas::SharedItem>")]
    pub items: Vec<Shared>,
    /// When.
    #[serde(with = "rfc3339")]
    #[schemars(with = "schemas::DateTime")]
    pub at: Timestamp,
    /// Until when the recipient may keep it; null where nobody said so.
    #[serde(with = "rfc3339::optional")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub until: Option<Timestamp>,
    /// How it stands.
    pub state: ConsentState,
    /// When the recipient's node signed that it has deleted it.
    #[serde(with = "rfc3339::optional")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub deleted: Option<Timestamp>,
    /// The signed record, where one entry alone is asked for.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub record: Option<serde_json::Value>,
}

/// How consent stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum ConsentState {
    /// It holds.
    Given,
    /// Its time is over.
    Over,
    /// The holder ended it, or something else took its place.
    Ended,
}

impl fmt::Display for ConsentState {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(match self {
            ConsentState::Given => "given",
            ConsentState::Over => "over",
            ConsentState::Ended => "ended",
        })
    }
}

/// Who was asked to delete something since the last withdrawal.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Deletions")]
pub struct DeletionsReport {
    /// Nodes that signed that they have.
    pub confirmed: Vec<DeletionRow>,
    /// Nodes that did not yet: they are asked again until they do, or what they have ends by itself.
    pub waiting: Vec<DeletionRow>,
}

/// A node that was asked to delete something.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Deletion")]
pub struct DeletionRow {
    /// The node.
    pub node: String,
    /// `published` or `presented`.
    #[schemars(extend("enum" = ["published", "presented"]))]
    pub what: String,
    /// To whom it was presented; null for what was published.
    pub to: Option<String>,
    /// Since when it is asked.
    #[serde(with = "rfc3339")]
    #[schemars(with = "schemas::DateTime")]
    pub since: Timestamp,
    /// When it signed.
    #[serde(with = "rfc3339::optional")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub confirmed: Option<Timestamp>,
    /// Why it will not.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub trouble: Option<String>,
}
