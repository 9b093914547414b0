//! What a verifier says of issuers, whose lists it follows, and what it is told.

pub mod anchors;
pub mod report;
pub mod witnesses;

use knackmesh_protocol::{
    credential::{Format, TrustEntry},
    key::Did,
    time::Timestamp,
};
use serde::{Deserialize, Serialize};

use crate::api::{TrustReport, method::methods, rfc3339};

/// A list to follow.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct FollowOrder {
    /// Its text, as it was signed.
    pub text: String,
    /// Who must have signed it. When absent it is followed only if its keeper already is.
    #[serde(default)]
    pub from: Option<Did>,
    /// Only say what it would change.
    #[serde(default)]
    pub dry: bool,
}

/// What a signed list is, and what it changes.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct FollowReport {
    /// Who signed it.
    pub keeper: Did,
    /// What its keeper calls it.
    pub name: Option<String>,
    /// From when on it holds, as its keeper says.
    #[serde(with = "rfc3339::optional")]
    pub signed: Option<Timestamp>,
    /// From when on it holds no longer; null when it has no end.
    #[serde(with = "rfc3339::optional")]
    pub until: Option<Timestamp>,
    /// How it is signed.
    pub format: String,
    /// How many entries it has.
    pub entries: usize,
    /// Whether its keeper was named, or is followed already.
    pub accepted: bool,
    /// Whether it is followed now.
    pub followed: bool,
    /// What becomes of those whom it names, or whom the list before it named.
    pub changes: Vec<ChangeRow>,
}

/// What becomes of an issuer by a list.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ChangeRow {
    /// The issuer.
    pub issuer: Did,
    /// In one word.
    pub change: Change,
    /// What was thought of it; null when nothing was.
    pub before: Option<TrustEntry>,
    /// What is thought of it with the list; null when nothing is.
    pub after: Option<TrustEntry>,
}

/// What becomes of an issuer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Change {
    /// Nothing was thought of it before.
    Added,
    /// Something else was.
    Changed,
    /// Nothing is thought of it any more.
    Removed,
    /// The issuer stood there as it does now.
    Unchanged,
    /// There is an entry of one's own, which stands.
    OwnStands,
}

methods! {
    ListTrusted "trust.list" {} -> TrustReport => |home, _| home.list_trusted();
    /// Adds an own entry, or changes it. An absent name and empty skills stay as they were.
    AddTrusted "trust.add" { issuer: Did, name: Option<String>, distrusted: bool, skills: Vec<String> } -> TrustReport
        => |home, p| home.add_trusted(p);
    RemoveTrusted "trust.remove" { issuer: Did } -> TrustReport => |home, p| home.remove_trusted(&p.issuer);
    FollowList "trust.follow" (FollowOrder) -> FollowReport => |home, p| Box::pin(home.follow_list(p.0)).await;
    UnfollowList "trust.unfollow" { keeper: Did } -> TrustReport => |home, p| home.unfollow_list(&p.keeper);
    /// Signs the own entries as a list for others, and returns its text.
    ExportTrusted "trust.export" { name: Option<String>, format: Format, valid_for_ms: u64 } -> String
        => |home, p| home.export_trusted(p);
}
