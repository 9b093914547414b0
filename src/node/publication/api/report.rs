//! The results of publishing and withdrawing.

use knackmesh_protocol::{consent::Present, time::Timestamp};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::{ClockRow, ConsentRow, PlacementRow, hub::series::HubReceipt, rfc3339, schemas};

/// A summary that was just published.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Published")]
pub struct PublishReport {
    /// The pseudonym.
    pub view: String,
    /// The end of the lease, or of the series of leases.
    #[serde(with = "rfc3339")]
    #[schemars(with = "schemas::DateTime")]
    pub published_until: Timestamp,
    /// Who gets a presentation at once.
    #[schemars(with = "schemas::Present")]
    pub present: Present,
    /// The number of claims.
    pub claims: usize,
    /// The encoded size, with the signature.
    pub bytes: usize,
    /// Nodes connected at that moment.
    pub peers: usize,
    /// Whether a node runs; otherwise the summary is announced when one starts.
    pub announced: bool,
    /// The number of proofs.
    pub proofs: usize,
    /// Whether the proofs link the pseudonym to the DID, or to an earlier publication.
    pub linked: bool,
    /// Proofs that could not be attached, and why.
    pub left_out: Vec<String>,
    /// How well it is placed so far; null where no node runs or nobody is connected.
    pub placement: Option<PlacementRow>,
    /// How far this machine's clock is from those of others, where that keeps people from finding it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub clock: Option<ClockRow>,
    /// The hubs that are to announce it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub hubs: Vec<HubReceipt>,
    /// The credential whose expiry ends it before the chosen end.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ends_with: Option<String>,
    /// The credentials whose claims leave it before they expire.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub expiring: Vec<String>,
    /// When hubs begin to announce it, if that is still to come.
    #[serde(default, with = "rfc3339::optional", skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub begins: Option<Timestamp>,
    /// Whether she begins to hide with it, under a pseudonym that was public. Copies may remain, so a new one is safer.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub offers_new_number: bool,
}

/// A withdrawal, and the nodes that confirmed it.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Withdrawn")]
pub struct WithdrawReport {
    /// Whether anything was published.
    pub was_published: bool,
    /// Nodes that were asked to delete the summary.
    pub asked: usize,
    /// Nodes that signed that they no longer list it.
    pub acknowledged: usize,
    /// Nodes that refused, or still hold something newer.
    pub refused: usize,
    /// Whether a node runs; otherwise the withdrawal spreads when one starts.
    pub announced: bool,
    /// The hubs among the nodes that were asked.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub hubs: Vec<HubReceipt>,
    /// The erasure requests, if any were ordered.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub recalled: Option<ErasureReport>,
}

/// The recipients whose consent ended.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Erasure")]
pub struct ErasureReport {
    /// Those who are asked to delete what they were shown.
    pub asked: Vec<ConsentRow>,
    /// Those whom the holder must tell.
    pub not_reached: Vec<ConsentRow>,
    /// The date of the backup that this home was restored from: later recipients may be missing.
    #[serde(default, with = "rfc3339::optional", skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub unrecorded_since: Option<Timestamp>,
}

/// The check of one exported consent record.
#[derive(Clone, Debug, Serialize)]
pub struct RecordCheck {
    /// Whether it is unchanged and signed by its data subject.
    pub verified: bool,
    /// The record, only when it is verified.
    pub record: Option<serde_json::Value>,
    /// Why it is not verified.
    pub reason: Option<String>,
}
